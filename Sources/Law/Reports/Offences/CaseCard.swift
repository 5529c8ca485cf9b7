import Law

/// A decision in a case, or the return of the case by a court. Texts are numbers of `OffenceWords`.
struct CaseCard {
    enum Step {
        case none, court, termination, removal, interruption, resumption, join, duplicate, transfer, abroad, acceptance
        case courtReturn
    }

    var date: Int32 = 0
    /// The accounting day.
    var entered: Int32 = 0
    /// Day until which the card lets the investigation run.
    var termEnd = Int32.min
    var row: Int32 = 0
    var office: UInt16 = 0
    var decision: UInt16 = 0
    var code: UInt16 = 0
    var procedure: UInt16 = 0
    var step = Step.none
    var point: UInt8 = 0
    /// Number of the flag's value: 0 if it is not stated, 1 for no and 2 for yes.
    var suspectUnknown: UInt8 = 0
    var isExtension = false

    /// Returns true if the card shows that its case goes on alone. A join can need a transfer on its own date.
    func separates(after join: CaseCard) -> Bool {
        switch step {
        case .courtReturn: false
        case .none, .transfer, .acceptance: date > join.date
        default: date > join.date || office == join.office
        }
    }
}

/// The decisions and returns of all cases. Those of one case are adjacent, in order of date, office, accounting day and
/// anchor.
struct CaseCards {
    let all: [CaseCard]
    /// Position of the first card of each case, followed by the number of all cards.
    private let starts: [UInt32]

    /// - Parameter keys: number of the codes of case numbers.
    init(_ rules: OffenceRules, _ source: any OffenceSource, _ words: OffenceWords, _ acts: CourtActColumns, keys: Int)
    {
        let decisions = DecisionColumns(rules, source, words)
        let returns = acts.returns
        // After the counting sort below, each element has moved from the end of its case to the start.
        var starts = [UInt32](repeating: 0, count: keys + 1)
        for row in decisions.anchors.indices where decisions.counts(row) { starts[decisions.keys[row]] += 1 }
        for row in returns { starts[acts.keys[row]] += 1 }
        for key in 0..<keys { starts[key + 1] += starts[key] }
        var all = [CaseCard](repeating: CaseCard(), count: Int(starts[keys]))
        for row in returns.reversed() {
            starts[acts.keys[row]] -= 1
            all[Int(starts[acts.keys[row]])] = acts.returnCard(row)
        }
        for row in decisions.anchors.indices.reversed() where decisions.counts(row) {
            starts[decisions.keys[row]] -= 1
            all[Int(starts[decisions.keys[row]])] = decisions.card(row)
        }
        func precedes(_ left: CaseCard, _ right: CaseCard) -> Bool {
            func anchor(_ card: CaseCard) -> Int64 {
                card.step == .courtReturn ? acts.anchors[Int(card.row)] : decisions.anchors[Int(card.row)]
            }
            if left.date != right.date { return left.date < right.date }
            return (left.office, left.entered, anchor(left)) < (right.office, right.entered, anchor(right))
        }
        all.withUnsafeMutableBufferPointer { cards in
            for key in 0..<keys where starts[key + 1] - starts[key] > 1 {
                var own = UnsafeMutableBufferPointer(rebasing: cards[Int(starts[key])..<Int(starts[key + 1])])
                if (1..<own.count).contains(where: { precedes(own[$0], own[$0 - 1]) }) { own.sort(by: precedes) }
            }
        }
        (self.all, self.starts) = (all, starts)
    }

    @inline(__always) func range(of key: Int) -> Range<Int> { Int(starts[key])..<Int(starts[key + 1]) }

    /// Applies the cards of the first date in a range that are entered by a day, and removes that date from the range.
    @inline(__always) func applyFirstDate(of range: inout Range<Int>, on day: Int32, to status: inout OffenceStatus) {
        let first = range.lowerBound
        var end = first + 1
        while end < range.upperBound, all[end].date == all[first].date { end += 1 }
        if all[first].office == all[end - 1].office {
            for place in first..<end where all[place].entered <= day { status.apply(all[place]) }
        } else {
            applyInTurns(all[first..<end].filter { $0.entered <= day }, to: &status)
        }
        range = end..<range.upperBound
    }

    /// Applies the cards of several offices and one date. The holder begins, and each transfer passes the turn on.
    private func applyInTurns(_ cards: [CaseCard], to status: inout OffenceStatus) {
        var (left, turn) = (cards, status.office)
        while !left.isEmpty {
            let card = left.remove(at: left.firstIndex { $0.office == turn } ?? 0)
            status.apply(card)
            let receiver = card.step == .transfer ? left.first { $0.office != card.office } : nil
            turn = receiver?.office ?? card.office
        }
    }

    /// Returns the first accounting day in a range after a day.
    @inline(__always) func nextEntry(in range: Range<Int>, after day: Int32) -> Int32 {
        var next = Int32.never
        for place in range where all[place].entered > day { next = min(next, all[place].entered) }
        return next
    }
}

/// Reads the rows of decisions.
private struct DecisionColumns {
    let anchors: [Int64]
    let keys: PackedCodes
    private let entered, dates, extensions: RowLookup<Int32>
    private let offices, procedures: RowLookup<UInt16>
    /// Each of these cards has only the properties that follow from its column.
    private let decisions, codes: RowLookup<CaseCard>
    private let suspectUnknown: RowLookup<UInt8>
    private let personsOnly: RowLookup<Bool>
    private let resumedMonths: Int

    init(_ all: OffenceRules, _ source: any OffenceSource, _ words: OffenceWords) {
        let rules = all.decisions
        let table = KindColumns(source: source, kind: rules.kind)
        func point(_ text: String) -> UInt8 { rules.points[text].map { (1...9).contains($0) ? UInt8($0) : 0 } ?? 0 }
        (anchors, keys, resumedMonths) = (table.anchors, table.keys(rules.caseNumber).codes, all.months.resumed)
        entered = table[FactColumn.accountingDay].days
        dates = table[rules.date].days
        extensions = table[rules.extendedUntil].days
        offices = table[FactColumn.territory].byText(words.offices.number)
        procedures = table[rules.procedure].byText(words.procedures.number)
        decisions = table[rules.decision].byText { text in
            guard let text else { return CaseCard() }
            return CaseCard(
                decision: words.decisions.number(of: text), step: Self.step(rules.effects[text]), point: point(text))
        }
        codes = table[rules.code].byText { text in
            guard let text else { return CaseCard() }
            let step: CaseCard.Step =
                rules.duplicateCodes.contains(text) ? .duplicate : rules.abroadCodes.contains(text) ? .abroad : .none
            return CaseCard(code: words.codes.number(of: text), step: step, point: point(text))
        }
        suspectUnknown = table[rules.suspectUnknown].lookup { $0 == .absent ? 0 : $0 == .integer(0) ? 1 : 2 }
        personsOnly = table[rules.personsOnly].lookup { $0 == .integer(1) }
    }

    private static func step(_ effect: OffenceRules.Effect?) -> CaseCard.Step {
        switch effect {
        case nil: .none
        case .court: .court
        case .termination: .termination
        case .removal: .removal
        case .interruption: .interruption
        case .resumption: .resumption
        case .join: .join
        case .transfer: .transfer
        case .acceptance: .acceptance
        }
    }

    /// Returns false for a cancelled card, and for one whose case or decision is held.
    @inline(__always) func counts(_ row: Int) -> Bool {
        keys[row] != 0 && entered.codes[row] != 0 && decisions.codes[row] != 0 && !personsOnly[row]
    }

    @inline(__always) func card(_ row: Int) -> CaseCard {
        var card = decisions[row]
        let code = codes[row]
        if card.step == .join && code.step == .duplicate || card.step == .transfer && code.step == .abroad {
            card.step = code.step
        }
        if code.point != 0 { card.point = code.point }
        (card.row, card.entered, card.code) = (Int32(row), entered[row], code.code)
        (card.office, card.procedure, card.suspectUnknown) = (offices[row], procedures[row], suspectUnknown[row])
        card.date = dates[row] == .never ? card.entered : dates[row]
        if extensions[row] != .never { (card.termEnd, card.isExtension) = (extensions[row], true) }
        if card.step == .resumption {
            card.termEnd = max(card.termEnd, Day(card.date).adding(months: resumedMonths).number)
        }
        return card
    }
}
