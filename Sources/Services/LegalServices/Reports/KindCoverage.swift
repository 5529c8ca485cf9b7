import CentreState
import Contract
import Law
import NodeBase
import Records
import Reports

/// Coverage of each card kind. A closed load covers only the kinds of which it has a card.
struct KindCoverage {
    let anyKind: StatedCoverage
    private var byKind: [String: StatedCoverage] = [:]

    /// - Parameters:
    ///   - first: first day that will be asked about; nil for all.
    ///   - held: cards that were loaded, although they can lack facts.
    init(
        of kinds: Set<String>, since first: Day?, held: [HeldCount], at position: CountPosition,
        _ store: some PlanCounter
    )
        throws(NodeError)
    {
        anyKind = StatedCoverage(at: position)
        let loads = position.closedLoads.filter { $0.completeFrom != nil && $0.until > first ?? Day(.min) }
        guard !loads.isEmpty else { return }
        let (cutovers, kinds) = (Array(Dictionary(grouping: loads, by: \.until)), Array(kinds))
        let plans = kinds.flatMap { kind in
            cutovers.map { until, loads in
                CountPlan(
                    kind: kind, test: .isOneOf(.sender, loads.map { .text($0.sender) }),
                    accounted: Day(.min)...until.adding(days: -1), joins: [], measure: .rows, groups: [.sender])
            }
        }
        let answers = try store.rows(of: plans)
        for kind in kinds {
            let senders = Set(zip(plans, answers).filter { $0.0.kind == kind }.flatMap { $0.1.map { $0.groups[0] } })
            var own = position
            own.closedLoads = loads.filter { load in
                senders.contains(.text(load.sender))
                    || held.contains { $0.kind == kind && $0.sender == load.sender && $0.day < load.until }
            }
            byKind[kind] = StatedCoverage(at: own)
        }
    }

    subscript(kind: String) -> StatedCoverage { byKind[kind] ?? anyKind }

    /// Returns the territories that have a load of these days, but none with this kind.
    func unloaded(_ kind: String, in days: ClosedRange<Day>) -> Set<String> {
        guard let own = byKind[kind] else { return [] }
        return own.uncovered(in: days).subtracting(anyKind.uncovered(in: days)).filter { !own.isInferred($0) }
    }

    /// Returns the kinds that each territory lacks for a form.
    func gaps(in counting: FormCounting) -> [ReportRunAnswer.MissingKinds] {
        let (form, period) = (counting.form, counting.period)
        var lacking: [String: Set<String>] = [:]
        for kind in byKind.keys {
            for territory in unloaded(kind, in: period.days) { lacking[territory, default: []].insert(kind) }
        }
        let read =
            lacking.isEmpty ? [] : form.indicators.map { (code: $0.code, kinds: $0.countedKinds(in: counting.edition)) }
        return lacking.sorted { $0.key < $1.key }.map { territory, kinds in
            .init(
                period: period.text, territory: territory, kinds: kinds.sorted(),
                indicators: read.filter { !$0.kinds.isDisjoint(with: kinds) }.map(\.code))
        }.filter { !$0.indicators.isEmpty }
    }
}

extension FormSection {
    /// Returns the kinds whose cards the section reads.
    func countedKinds(in edition: Edition) -> Set<String> {
        Indicator.countedKinds(of: columns.flatMap(\.sources).map(\.cards), in: edition).union([kind])
    }

    /// Returns the names by which follow-ups refer to the columns.
    func columnNames(in form: Form) -> [String] {
        columns.map { ExpectedCards.name(ofColumn: $0.number, in: code, of: form.key) }
    }
}

extension Indicator {
    /// Returns the kinds whose cards the indicator reads. Figures that agencies submit name their own gaps.
    func countedKinds(in edition: Edition) -> Set<String> { Self.countedKinds(of: sources, in: edition) }

    fileprivate static func countedKinds(of sources: [Source], in edition: Edition) -> Set<String> {
        func kinds(_ join: Join) -> [String] {
            // A join that accepts both the absence of all such cards and some of them gives a figure without them.
            let isOptional =
                !join.exists && join.condition == .always && !join.alternatives.isEmpty
                && join.alternatives.allSatisfy { $0.exists && $0.kind == join.kind }
            return isOptional ? [] : [join.kind] + (join.joins + join.alternatives).flatMap(kinds)
        }
        var found: Set<String> = []
        for source in sources where source.handedInBy == nil {
            found.formUnion([source.kind].compactMap(\.self) + source.joins.flatMap(kinds))
            if case .share(_, let join?) = source.measure { found.formUnion(kinds(join)) }
            if source.readsOffenceState, let rules = edition.offences { found.insert(rules.decisions.kind) }
        }
        return found
    }
}
