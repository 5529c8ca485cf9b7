package import Law

/// The cards and fields that some plans read. Reports and queries state how many of these cards are held.
package struct PlanInputs: Sendable {
    private var fields: [String: [ClosedRange<Day>: Set<FieldNumber>]] = [:]

    /// - Parameter days: accounting days for the plans and joins that choose none themselves.
    package init(of plans: [CountPlan], on days: ClosedRange<Day>, in edition: Edition) {
        for plan in plans where plan.kind != CountPlan.duties {
            var read = plan.test.columns + plan.resolvedGroups.compactMap(\.column)
            var slots: [UInt16] = []
            switch plan.measure {
            case .rows: break
            case .sum(let column), .distinctValues(let column), .distinctNamed(let column, _, _): read.append(column)
            case .distinctSubjects(let slot): slots = [slot]
            case .shortfall(let quotas): read += quotas.map(\.stated)
            }
            add(plan.kind, plan.accounted ?? days, read, slots, edition)
            add(plan.joins, of: plan.kind, on: plan.accounted ?? days, otherwise: days, edition)
        }
    }

    package var kinds: Set<String> { Set(fields.keys) }

    /// Returns true if the plans would count or read a card otherwise without its holds.
    ///
    /// - Parameter held: the fields with a held value; nil if the whole card is held.
    package func areAffected(by kind: String, countedOn day: Day, held: Set<FieldNumber>?) -> Bool {
        fields[kind]?.contains { days, read in days.contains(day) && held?.isDisjoint(with: read) != true } ?? false
    }

    private mutating func add(
        _ joins: [FactJoin], of kind: String, on own: ClosedRange<Day>, otherwise days: ClosedRange<Day>,
        _ edition: Edition
    ) {
        for join in joins.flatMap(\.all) {
            let other = join.accounted ?? days
            add(kind, own, join.ownTest.columns + [join.later?.own].compactMap(\.self), [], edition)
            add(join.kind, other, join.test.columns + [join.later?.other].compactMap(\.self), [], edition)
            for key in join.keys {
                switch key {
                case .columns(let ownColumn, let column):
                    add(kind, own, [ownColumn], [], edition)
                    add(join.kind, other, [column], [], edition)
                case .reference(let column): add(join.kind, other, [column], [], edition)
                case .subject(let ownSlot, let slot):
                    add(kind, own, [], [ownSlot], edition)
                    add(join.kind, other, [], [slot], edition)
                }
            }
            add(join.joins, of: join.kind, on: other, otherwise: days, edition)
        }
    }

    private mutating func add(
        _ kind: String, _ days: ClosedRange<Day>, _ columns: [FactColumn], _ slots: [UInt16], _ edition: Edition
    ) {
        var read = columns.map(\.path.field)
        for derived in columns.compactMap(\.offence) {
            let rules = derived.rules
            guard derived.fact != .article else {
                read += rules.registrations.ofArticle.compactMap { $0?.path.field }
                continue
            }
            read += rules.registrations.ofState.compactMap { $0?.path.field }
            // A decision follows the registration of its offence.
            let later = min(days.lowerBound, derived.days.upperBound)...derived.days.upperBound
            add(rules.decisions.kind, later, rules.decisions.columns.compactMap(\.self), [], edition)
            add(rules.courtActs.kind, later, rules.courtActs.columns.compactMap(\.self), [], edition)
        }
        for slot in slots {
            read += edition.kind(kind)?.fields.filter { $0.placement == .person(slot: slot) }.map(\.number) ?? []
        }
        fields[kind, default: [:]][days, default: []].formUnion(read)
    }
}

extension CountPlan {
    /// The derived columns that the plan tests or groups by, apart from those of its joins.
    package var offenceColumns: [OffenceColumn] {
        (test.columns + resolvedGroups.compactMap(\.column)).compactMap(\.offence)
    }

    /// The counted kind, and that of the decisions if the plan reads the state of offences.
    package var countedKinds: [String] {
        [kind] + offenceColumns.filter { $0.fact != .article }.prefix(1).map(\.rules.decisions.kind)
    }
}

extension OffenceRules.Registrations {
    fileprivate var ofArticle: [FactColumn?] { [articles, severity, unfinished.column] }

    fileprivate var ofState: [FactColumn?] {
        let matches = [byProsecutor, duplicate, privateProsecution, removedByCourt, splitForPerson, splitForOffence]
        return [caseNumber, mainCase, registered, procedure, splitFrom] + matches.map(\.column)
    }
}

extension OffenceRules.Decisions {
    fileprivate var columns: [FactColumn?] {
        [caseNumber, decision, code, date, procedure, extendedUntil, suspectUnknown, personsOnly]
    }
}

extension OffenceRules.CourtActs {
    fileprivate var columns: [FactColumn?] {
        [caseNumber, date, inForce, articles, outcome] + [firstInstance, noEvent, annuls, replaces].map(\.column)
    }
}

extension CountPlan.Group {
    fileprivate var column: FactColumn? {
        switch self {
        case .column(let column), .elements(let column), .buckets(let column, _), .pairs(let column, _): column
        case .territory, .sender, .kind: nil
        }
    }
}

extension FactTest {
    var columns: [FactColumn] {
        switch self {
        case .always, .isLate: []
        case .all(let parts), .any(let parts): parts.flatMap(\.columns)
        case .not(let part): part.columns
        case .present(let column), .isOneOf(let column, _): [column]
        case .compare(let left, _, let right): left.columns + right.columns
        }
    }
}

extension FactTerm {
    fileprivate var columns: [FactColumn] {
        switch self {
        case .column(let column), .count(let column): [column]
        case .constant: []
        case .sum(let parts): parts.flatMap(\.columns)
        case .offset(let inner, _): inner.columns
        }
    }
}
