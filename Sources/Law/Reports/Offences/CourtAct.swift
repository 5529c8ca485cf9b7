import Law

/// A court act, as far as it can make or undo an acquittal.
struct CourtAct {
    enum Outcome { case none, acquittal, conviction, courtReturn, other }

    var date: Int32
    var entered: Int32
    var inForce: Int32
    var anchor: Int64
    var office: UInt16
    /// Code of the set of its articles.
    var articles: Int
    var outcome: Outcome
    /// Number of the ground of an acquittal; 0 if it is not stated.
    var ground: UInt16
    var isNoEvent: Bool
    var isFirstInstance: Bool
    var setsAside: Bool

    /// Orders acts by date. A conviction is the last act of its day, so that it outweighs an acquittal of that day.
    func precedes(_ other: CourtAct) -> Bool {
        (date, outcome == .conviction ? 1 : 0, entered, office, anchor)
            < (other.date, other.outcome == .conviction ? 1 : 0, other.entered, other.office, other.anchor)
    }
}

/// The acquittal that the court acts about an offence leave.
struct Acquittal {
    private(set) var ground: UInt16 = 0
    private(set) var isNoEvent = false
    private(set) var inForce = Int32.never
    private var exists = false

    mutating func apply(_ act: CourtAct) {
        if act.setsAside { self = Acquittal() }
        switch act.outcome {
        case .conviction, .courtReturn, .other: self = Acquittal()
        case .none: if exists { inForce = min(inForce, act.inForce) }
        case .acquittal:
            // A higher court that upholds an acquittal need not repeat its ground.
            if act.isFirstInstance { self = Acquittal() }
            (exists, inForce) = (true, min(inForce, act.inForce))
            if act.ground != 0 { (ground, isNoEvent) = (act.ground, act.isNoEvent) }
        }
    }
}

/// Reads the rows of court acts.
struct CourtActColumns {
    let anchors: [Int64]
    let keys: PackedCodes
    let articles: CodedColumn
    private let entered, dates, inForce: RowLookup<Int32>
    private let offices, grounds: RowLookup<UInt16>
    private let outcomes: RowLookup<CourtAct.Outcome>
    private let firstInstance, noEvent, annuls, replaces: RowLookup<Bool>
    private let resumedMonths: Int

    init(_ all: OffenceRules, _ source: any OffenceSource, _ words: OffenceWords) {
        let rules = all.courtActs
        let table = KindColumns(source: source, kind: rules.kind)
        (anchors, keys, resumedMonths) = (table.anchors, table.keys(rules.caseNumber).codes, all.months.resumed)
        articles = table[rules.articles]
        entered = table[FactColumn.accountingDay].days
        (dates, inForce) = (table[rules.date].days, table[rules.inForce].days)
        offices = table[FactColumn.territory].byText(words.offices.number)
        grounds = table[rules.noEvent.column].byText(words.grounds.number)
        outcomes = table[rules.outcome].byText { text in
            guard let text else { return .none }
            if rules.acquittals.contains(text) { return .acquittal }
            return rules.convictions.contains(text) ? .conviction : rules.returns.contains(text) ? .courtReturn : .other
        }
        (firstInstance, noEvent) = (table[rules.firstInstance], table[rules.noEvent])
        (annuls, replaces) = (table[rules.annuls], table[rules.replaces])
    }

    func counts(_ row: Int) -> Bool { keys[row] != 0 && entered.codes[row] != 0 }

    /// Rows that return a whole case. If the court has convicted or acquitted another defendant on the same date, and
    /// that act is not entered later, the offence stays with the court.
    var returns: [Int] {
        let all = anchors.indices.filter { outcomes[$0] == .courtReturn && firstInstance[$0] && counts($0) }
        let returned = Set(all.map { keys[$0] })
        let verdicts = anchors.indices.filter { row in
            (outcomes[row] == .conviction || outcomes[row] == .acquittal) && returned.contains(keys[row])
                && firstInstance[row] && counts(row)
        }
        let byCase = Dictionary(grouping: verdicts) { keys[$0] }
        return all.filter { row in
            !byCase[keys[row], default: []].contains { date($0) == date(row) && entered[$0] <= entered[row] }
        }
    }

    func isAcquittal(_ row: Int) -> Bool { outcomes[row] == .acquittal && counts(row) }

    func returnCard(_ row: Int) -> CaseCard {
        CaseCard(
            date: date(row), entered: entered[row], termEnd: Day(date(row)).adding(months: resumedMonths).number,
            row: Int32(row), office: offices[row], step: .courtReturn)
    }

    func act(_ row: Int) -> CourtAct {
        CourtAct(
            date: date(row), entered: entered[row], inForce: inForce[row], anchor: anchors[row], office: offices[row],
            articles: articles.codes[row], outcome: annuls[row] ? .other : outcomes[row], ground: grounds[row],
            isNoEvent: noEvent[row], isFirstInstance: firstInstance[row], setsAside: replaces[row])
    }

    private func date(_ row: Int) -> Int32 { dates[row] == .never ? entered[row] : dates[row] }
}
