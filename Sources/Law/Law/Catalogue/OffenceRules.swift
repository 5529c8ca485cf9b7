/// A fact of a registered offence that follows from the cards of its case. The raw value is its path in conditions,
/// cuts and queries.
package enum OffenceFact: String, CaseIterable, Sendable {
    case state, removal, outcome, office
    case firstOffice = "first_office"
    case lastDecision = "last_decision"
    case lastCode = "last_code"
    case point
    case procedure = "case_procedure"
    case suspectUnknown = "suspect_unknown"
    case term
    case termStated = "term_stated"
    case acquittal, article

    package var isFlag: Bool { self == .suspectUnknown || self == .termStated }
}

/// A fact of offences in one period. No table stores such a column.
package struct OffenceColumn: Hashable, Sendable {
    package var fact: OffenceFact
    package var days: ClosedRange<Day>
    /// Day of the count. A term cannot have expired after it, although the period goes on.
    package var today: Day
    package var rules: OffenceRules

    package init(fact: OffenceFact, days: ClosedRange<Day>, today: Day, rules: OffenceRules) {
        (self.fact, self.days, self.today, self.rules) = (fact, days, today, rules)
    }
}

/// The kinds, fields and codes from which the state of an offence follows. `OffenceHistories` applies them.
///
/// Rules compare by identity, because plans that contain them are hashed often. A nil column is empty in all cards.
package final class OffenceRules: Hashable, Sendable {
    /// Values of the facts `state` and `outcome`.
    package enum State: UInt8, OffenceCode { case open = 1, interrupted, terminated, court, removed, abroad }
    package enum Removal: UInt8, OffenceCode { case termination = 1, acquittal, duplicate, split, `private` }
    package enum Term: UInt8, OffenceCode { case running = 1, expired }

    /// Value of the fact `acquittal` for an act that names no ground.
    package static let unstatedGround = "UNSTATED"

    /// Meaning of a decision for the state. A decision without an effect keeps the state.
    package enum Effect: String, CaseIterable, Sendable {
        case court, termination, removal, interruption, resumption, join, transfer, acceptance
    }

    /// Test that a column has one of some codes.
    package struct Match: Sendable {
        package var column: FactColumn?
        package var codes: [String]

        package init(_ column: FactColumn? = nil, _ codes: [String] = []) {
            (self.column, self.codes) = (column, codes)
        }
    }

    /// Cards that register one offence each.
    package struct Registrations: Sendable {
        package var kind: String
        package var caseNumber: FactColumn
        package var mainCase: FactColumn?
        /// Moment of the registration.
        package var registered: FactColumn?
        package var procedure: FactColumn?
        package var byProsecutor = Match()
        package var duplicate = Match()
        package var privateProsecution = Match()
        package var removedByCourt = Match()
        package var splitFrom: FactColumn?
        package var splitForPerson = Match()
        package var splitForOffence = Match()
        /// Set of the codes of the articles.
        package var articles: FactColumn?
        /// `CardKind.articleParts`.
        package var articleParts: FactColumn?
        package var severity: FactColumn?
        /// Preparation or attempt.
        package var unfinished = Match()

        package init(kind: String, caseNumber: FactColumn) { (self.kind, self.caseNumber) = (kind, caseNumber) }
    }

    /// Cards with a decision of the office that holds a case.
    package struct Decisions: Sendable {
        package var kind: String
        package var caseNumber: FactColumn
        package var decision: FactColumn?
        /// The official code, which refines the decision.
        package var code: FactColumn?
        package var date: FactColumn?
        package var procedure: FactColumn?
        package var extendedUntil: FactColumn?
        package var suspectUnknown: FactColumn?
        package var personsOnly: FactColumn?
        /// Effects by decision.
        package var effects: [String: Effect] = [:]
        /// Points of an interruption, from 1 to 9, by official code or else by decision.
        package var points: [String: Int] = [:]
        /// Official codes of a join that removes a duplicate.
        package var duplicateCodes: [String] = []
        /// Official codes of a transfer to another country.
        package var abroadCodes: [String] = []

        package init(kind: String, caseNumber: FactColumn) { (self.kind, self.caseNumber) = (kind, caseNumber) }
    }

    package struct CourtActs: Sendable {
        package var kind: String
        package var caseNumber: FactColumn
        package var date: FactColumn?
        package var inForce: FactColumn?
        package var articles: FactColumn?
        package var firstInstance = Match()
        package var outcome: FactColumn?
        /// Outcomes that return the case to the prosecutor.
        package var returns: [String] = []
        package var acquittals: [String] = []
        package var convictions: [String] = []
        /// Grounds of an acquittal that remove the offence. The column has all grounds.
        package var noEvent = Match()
        /// Reviews that set an act aside and pass none in its place.
        package var annuls = Match()
        /// Reviews that set an act aside and pass another one.
        package var replaces = Match()

        package init(kind: String, caseNumber: FactColumn) { (self.kind, self.caseNumber) = (kind, caseNumber) }
    }

    /// Terms of an investigation, in months.
    package struct Months: Sendable {
        package var usual: Int
        package var byProcedure: [String: Int]
        /// Term after a resumption or a return from court.
        package var resumed: Int

        package init(usual: Int, byProcedure: [String: Int], resumed: Int) {
            (self.usual, self.byProcedure, self.resumed) = (usual, byProcedure, resumed)
        }
    }

    /// Data for the choice of the one article under which an offence counts.
    package struct Articles: Sendable {
        /// The list that cards cite, without the codes of `unfinished`.
        package var list: CodeList
        /// Severities, the mildest first.
        package var severities: [String]
        /// Articles that only say that an offence is unfinished.
        package var attempts: [String]
        /// Code under which an unfinished offence counts, by its article.
        package var unfinished: [String: String]

        package init(list: CodeList, severities: [String], attempts: [String], unfinished: [String: String]) {
            (self.list, self.severities, self.attempts, self.unfinished) = (list, severities, attempts, unfinished)
        }
    }

    package let registrations: Registrations
    package let decisions: Decisions
    package let courtActs: CourtActs
    package let months: Months
    package let articles: Articles
    /// Derived fields of the registrations. The path of each is the raw value of an `OffenceFact`.
    package let fields: [Field]

    package init(
        registrations: Registrations, decisions: Decisions, courtActs: CourtActs, months: Months, articles: Articles,
        fields: [Field]
    ) {
        (self.registrations, self.decisions, self.courtActs) = (registrations, decisions, courtActs)
        (self.months, self.articles, self.fields) = (months, articles, fields)
    }

    /// Kind of the cards that have the derived fields.
    package var kind: String { registrations.kind }

    /// Kinds on which the derived fields depend.
    package var kinds: [String] { [registrations.kind, decisions.kind, courtActs.kind] }

    package func field(_ fact: OffenceFact) -> Field? { fields.first { $0.path == fact.rawValue } }

    package func column(_ fact: OffenceFact, days: ClosedRange<Day>, today: Day) -> FactColumn {
        var column = FactColumn(
            name: fact.rawValue, path: FieldPath(field: field(fact)?.number ?? 0),
            storage: fact.isFlag ? .integer : .text)
        column.offence = OffenceColumn(fact: fact, days: days, today: today, rules: self)
        return column
    }

    package static func == (left: OffenceRules, right: OffenceRules) -> Bool { left === right }

    package func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(self)) }
}

/// A value of a derived field that the program computes. Raw values count from 1, in the order of the cases.
package protocol OffenceCode: CaseIterable, Hashable, Sendable, RawRepresentable<UInt8> {}

extension OffenceCode {
    /// The name of the case in capitals, as the field's code list has it.
    package var code: String { String(describing: self).uppercased() }
}
