package import Law

/// The values of the derived facts, by the numbers that histories hold. Number 0 stands for no value.
package struct OffenceWords: Sendable {
    /// Texts in ascending order, so that their numbers compare alike at every node.
    struct List {
        let texts: [String]
        private let numbers: [String: UInt16]

        init(_ columns: [CodedColumn], and extra: [String] = []) {
            texts = Set(columns.flatMap { column in (0..<column.count).compactMap(column.text) } + extra).sorted()
            numbers = Dictionary(uniqueKeysWithValues: texts.enumerated().map { ($1, UInt16(clamping: $0 + 1)) })
        }

        func number(of text: String?) -> UInt16 { text.flatMap { numbers[$0] } ?? 0 }
    }

    let offices: List
    let decisions: List
    let codes: List
    let procedures: List
    let grounds: List

    init(_ rules: OffenceRules, _ source: any OffenceSource) {
        let tables = rules.kinds.map { KindColumns(source: source, kind: $0) }
        offices = List(tables.map { $0[FactColumn.territory] })
        decisions = List([tables[1][rules.decisions.decision]])
        codes = List([tables[1][rules.decisions.code]])
        procedures = List([tables[0][rules.registrations.procedure], tables[1][rules.decisions.procedure]])
        grounds = List([tables[2][rules.courtActs.noEvent.column]], and: [OffenceRules.unstatedGround])
    }

    /// Returns the distinct values of a fact, from number 1 on. `CountedArticles` has those of the article.
    package func values(of fact: OffenceFact) -> [FactValue] {
        let texts: [String]
        switch fact {
        case .suspectUnknown, .termStated: return [.integer(0), .integer(1)]
        case .state, .outcome: texts = OffenceRules.State.allCases.map(\.code)
        case .removal: texts = OffenceRules.Removal.allCases.map(\.code)
        case .term: texts = OffenceRules.Term.allCases.map(\.code)
        case .point: texts = (1...9).map { String($0) }
        case .office, .firstOffice: texts = offices.texts
        case .lastDecision: texts = decisions.texts
        case .lastCode: texts = codes.texts
        case .procedure: texts = procedures.texts
        case .acquittal: texts = grounds.texts
        case .article: texts = []
        }
        return texts.map { .text($0) }
    }
}
