import Law

/// Reads the rows of registered offences.
struct RegistrationColumns {
    let anchors: [Int64]
    let keys: PackedCodes
    let articles: CodedColumn
    let entered: RowLookup<Int32>
    let offices: RowLookup<UInt16>
    let procedures: RowLookup<UInt16>
    let byProsecutor: RowLookup<Bool>
    private let mainKeys, splitFrom: PackedCodes
    private let registered: RowLookup<Int32>
    private let duplicate, isPrivate, removedByCourt, forPerson, forOffence: RowLookup<Bool>
    /// Months of the term, by the number of the procedure.
    private let months: [Int]
    /// Last day of the term for each code of `registered` and each procedure.
    private let termEnds: [Int32]

    init(_ all: OffenceRules, _ source: any OffenceSource, _ words: OffenceWords) {
        let rules = all.registrations
        let table = KindColumns(source: source, kind: rules.kind)
        (anchors, articles) = (table.anchors, table[rules.articles])
        (keys, mainKeys) = (table.keys(rules.caseNumber).codes, table.keys(rules.mainCase).codes)
        entered = table[FactColumn.accountingDay].days
        offices = table[FactColumn.territory].byText(words.offices.number)
        procedures = table[rules.procedure].byText(words.procedures.number)
        (byProsecutor, removedByCourt) = (table[rules.byProsecutor], table[rules.removedByCourt])
        (duplicate, isPrivate) = (table[rules.duplicate], table[rules.privateProsecution])
        (forPerson, forOffence) = (table[rules.splitForPerson], table[rules.splitForOffence])
        splitFrom = table[rules.splitFrom].codes
        let days = table[all.registeredDay].days
        let months = [all.months.usual] + words.procedures.texts.map { all.months.byProcedure[$0] ?? all.months.usual }
        termEnds = days.table.flatMap { day in months.map { Day(day).adding(months: $0).number } }
        (registered, self.months) = (days, months)
    }

    @inline(__always) func counts(_ row: Int) -> Bool { entered.codes[row] != 0 }

    /// Returns the code of the case that the card names as the main one; 0 if it names no other case.
    @inline(__always) func mainKey(_ row: Int) -> Int { mainKeys[row] == keys[row] ? 0 : mainKeys[row] }

    func registeredDay(_ row: Int) -> Int32 { registered[row] == .never ? entered[row] : registered[row] }

    /// Returns the last day of the term without extensions.
    @inline(__always) func termEnd(_ row: Int, procedure: UInt16) -> Int32 {
        let code = registered.codes[row]
        guard code != 0 else { return Day(entered[row]).adding(months: months[Int(procedure)]).number }
        return termEnds[code * months.count + Int(procedure)]
    }

    /// Returns the removal that the card itself states.
    @inline(__always) func removal(_ row: Int) -> OffenceRules.Removal? {
        if duplicate[row] { return .duplicate }
        if isPrivate[row] { return .private }
        if forPerson[row] || splitFrom[row] != 0 && !forOffence[row] { return .split }
        return removedByCourt[row] ? .acquittal : nil
    }

    /// Returns true if a card was entered before another one, or if there is no other one.
    func precedes(_ row: Int, _ other: Int?) -> Bool {
        guard let other else { return true }
        return (entered[row], offices[row], anchors[row]) < (entered[other], offices[other], anchors[other])
    }
}
