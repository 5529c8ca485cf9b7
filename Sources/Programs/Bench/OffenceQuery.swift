import Law

/// Derives the states of offences in SQL, into a temporary table that the queries of one form share.
///
/// It lacks the rules that generated cards never need: acquittals, the prosecutor's registrations, chains and ends of
/// joins, and a return from abroad. It takes the first cited article as the gravest one. All this saves the other store
/// work.
struct OffenceQuery {
    static let table = "offence"

    private let rules: OffenceRules
    private let days: ClosedRange<Day>
    /// First accounting day of the offences that the form reads; nil if it reads all.
    var since: Day?
    private(set) var facts: Set<OffenceFact> = []
    /// Columns of the fact tables that `statement` has read, by card kind.
    private(set) var columns: [String: Set<PlanQueries.Column>] = [:]

    /// Number that stands for a join that removes a duplicate, after those of `OffenceRules.State`.
    private static let duplicate = 7

    init(for column: OffenceColumn, since: Day?) {
        (rules, days, self.since) = (column.rules, column.days, since)
    }

    var kind: String { rules.kind }

    /// Returns the name of a derived column in the table.
    mutating func use(_ column: OffenceColumn) -> String {
        precondition(column.days == days, "a form derives the states of one period")
        facts.insert(column.fact)
        return "d_" + column.fact.rawValue
    }

    /// - Parameter copied: columns of the offences' own table that the queries read.
    mutating func statement(copying copied: [String]) -> String {
        for name in ["record", "day", "territory"] {
            for kind in rules.kinds { _ = cell(name, isNumber: name != "territory", of: kind) }
        }
        let (first, last) = (days.lowerBound.number, days.upperBound.number)
        let chosen = "\(PlanQueries.table(of: kind)) WHERE day >= \(since?.number ?? .min)"
        let (own, main) = (cell(rules.registrations.caseNumber), cell(rules.registrations.mainCase))
        let registered = "floor((\(cell(rules.registrations.registered)) + 18000000) / 86400000.0)"
        let derived = OffenceFact.allCases.filter(facts.contains).map { "\(value(of: $0)) AS d_\($0.rawValue)" }
        let (cards, removal) = (cards(), statedRemoval())
        func year(_ day: String) -> String { "extract(year FROM DATE '1970-01-01' + CAST(\(day) AS integer))" }
        // `step` holds the place in the order of decisions, the state and the point, so that `max` finds all three.
        return """
            CREATE TEMP TABLE \(Self.table) AS
            WITH card AS (\(cards)),
            link AS (
              SELECT record, day AS since, \(own) AS case_no, 0 AS level, -1000000 AS first_date FROM \(chosen)
              UNION ALL
              SELECT record, greatest(day, joined.entered), \(main), 1,
                coalesce(joined.dated, CAST(\(registered) AS bigint), day)
              FROM (SELECT * FROM \(chosen) AND \(main) <> \(own)) AS own LEFT JOIN (
                SELECT case_no, max(dated) AS dated, max(entered) AS entered FROM card WHERE is_join GROUP BY 1
              ) AS joined ON joined.case_no = \(own)),
            ordered AS (
              SELECT link.record, greatest(since, entered) AS entered, office, effect,
                row_number() OVER (PARTITION BY link.record ORDER BY dated, level, entered, card.record) AS place
              FROM link JOIN card ON card.case_no = link.case_no AND dated >= first_date
              WHERE since <= \(last) AND entered <= \(last)),
            course AS (
              SELECT record, entered, office, place, max(place * 128 + effect) OVER entry AS step,
                lead(entered) OVER entry AS until,
                max(CASE WHEN office IS NOT NULL THEN place END) OVER (PARTITION BY record) AS holder
              FROM ordered WINDOW entry AS (PARTITION BY record ORDER BY entered, place)),
            result AS (
              SELECT record, (max(step) & 127) >> 4 AS decided, max(step) & 15 AS ground,
                max(office) FILTER (WHERE place = holder) AS office,
                bit_or(1 << CAST((step & 127) >> 4 AS integer)) FILTER (WHERE entered < \(first)
                  AND (until IS NULL OR until >= \(first) OR \(year("entered")) < \(year("until")))) AS earlier
              FROM course GROUP BY record)
            SELECT \((copied + derived).joined(separator: ", "))
            FROM (SELECT *, \(removal) AS stated FROM \(chosen)) AS own LEFT JOIN result USING (record);
            """
    }

    /// Returns the decisions and the returns from court. Their `effect` is 16 times the state, plus the point.
    private mutating func cards() -> String {
        let (own, acts) = (rules.decisions, rules.courtActs)
        let (decision, code) = (cell(own.decision, of: own.kind), cell(own.code, of: own.kind))
        func has(_ effect: OffenceRules.Effect) -> String {
            Self.isOne(decision, of: own.effects.filter { $0.value == effect }.keys.sorted())
        }
        func effect(_ state: OffenceRules.State) -> Int { 16 * Int(state.rawValue) }
        let points = [code, decision].flatMap { cell in
            own.points.sorted { $0.key < $1.key }.map { "WHEN \(cell) = '\($0.key)' THEN \($0.value)" }
        }
        let (date, personsOnly) = (cell(own.date, of: own.kind), cell(own.personsOnly, of: own.kind))
        let (ownCase, actCase) = (cell(own.caseNumber, of: own.kind), cell(acts.caseNumber, of: acts.kind))
        let isReturn = Self.isOne(cell(acts.outcome, of: acts.kind), of: acts.returns)
        let (actDate, isFirst) = (cell(acts.date, of: acts.kind), holds(acts.firstInstance, of: acts.kind))
        return """
            SELECT record, \(ownCase) AS case_no, coalesce(\(date), day) AS dated, day AS entered, territory AS office,
              \(has(.join)) AS is_join, CASE
              WHEN \(has(.court)) THEN \(effect(.court)) WHEN \(has(.termination)) THEN \(effect(.terminated))
              WHEN \(has(.removal)) THEN \(effect(.removed))
              WHEN \(has(.interruption)) THEN \(effect(.interrupted)) + CASE \(points.joined(separator: " ")) ELSE 0 END
              WHEN \(has(.join)) AND \(Self.isOne(code, of: own.duplicateCodes)) THEN \(16 * Self.duplicate)
              WHEN \(has(.transfer)) AND \(Self.isOne(code, of: own.abroadCodes)) THEN \(effect(.abroad))
              WHEN \(has(.join)) OR \(has(.resumption)) THEN \(effect(.open)) END AS effect
            FROM \(PlanQueries.table(of: own.kind)) WHERE \(decision) IS NOT NULL AND coalesce(\(personsOnly), 0) = 0
            UNION ALL SELECT record, \(actCase), coalesce(\(actDate), day), day, NULL, FALSE, \(effect(.open))
            FROM \(PlanQueries.table(of: acts.kind)) WHERE \(isReturn) AND \(isFirst)
            """
    }

    /// Returns the removal that the offence's own card states.
    private mutating func statedRemoval() -> String {
        let own = rules.registrations
        let (forPerson, forOffence) = (holds(own.splitForPerson), holds(own.splitForOffence))
        let isSplit = "\(forPerson) OR \(cell(own.splitFrom)) IS NOT NULL AND (\(forOffence)) IS NOT TRUE"
        let causes: [(String, OffenceRules.Removal)] = [
            (holds(own.duplicate), .duplicate), (holds(own.privateProsecution), .private), (isSplit, .split),
        ]
        return "CASE " + causes.map { "WHEN \($0) THEN '\($1.code)'" }.joined(separator: " ") + " END"
    }

    private mutating func value(of fact: OffenceFact) -> String {
        typealias State = OffenceRules.State
        let names = State.allCases.map { "WHEN \($0.rawValue) THEN '\($0.code)'" }.joined(separator: " ")
        let isLater = "WHEN day > \(days.upperBound.number) THEN NULL"
        switch fact {
        case .state:
            return """
                CASE \(isLater) WHEN stated IS NOT NULL OR decided = \(Self.duplicate) THEN '\(State.removed.code)' \
                ELSE CASE decided \(names) ELSE '\(State.open.code)' END END
                """
        case .removal:
            return """
                CASE \(isLater) ELSE coalesce(stated, CASE decided \
                WHEN \(State.removed.rawValue) THEN '\(OffenceRules.Removal.termination.code)' \
                WHEN \(Self.duplicate) THEN '\(OffenceRules.Removal.duplicate.code)' END) END
                """
        case .outcome:
            return """
                CASE WHEN stated IS NULL AND decided <> \(State.open.rawValue) \
                AND (coalesce(earlier, 0) >> CAST(decided AS integer)) & 1 = 0 THEN CASE decided \(names) END END
                """
        case .point: return "CAST(nullif(ground, 0) AS text)"
        case .office: return "coalesce(office, territory)"
        case .firstOffice: return "territory"
        case .article: return "split_part(\(cell(rules.registrations.articles)), ',', 2)"
        case .lastDecision, .lastCode, .procedure, .suspectUnknown, .term, .termStated, .acquittal:
            preconditionFailure("only sections read \(fact.rawValue)")
        }
    }

    // MARK: Words

    private static func isOne(_ cell: String, of codes: [String]) -> String {
        codes.isEmpty ? "FALSE" : "\(cell) IN (\(codes.map { "'\($0)'" }.joined(separator: ", ")))"
    }

    private mutating func holds(_ match: OffenceRules.Match, of kind: String? = nil) -> String {
        Self.isOne(cell(match.column, of: kind), of: match.codes)
    }

    private mutating func cell(_ column: FactColumn?, of kind: String? = nil) -> String {
        guard let column else { return "NULL" }
        return cell("f_" + column.name, isNumber: ![.text, .textSet].contains(column.storage), of: kind ?? self.kind)
    }

    private mutating func cell(_ name: String, isNumber: Bool, of kind: String) -> String {
        columns[kind, default: []].insert(PlanQueries.Column(name: name, isNumber: isNumber))
        return name
    }
}
