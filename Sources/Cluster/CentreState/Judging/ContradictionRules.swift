import Law
import Records
import Storage

/// The rules about cards that contradict the record to which they refer.
///
/// The open findings of these rules are an input of the registers: they suspend the effect of their cards.
struct ContradictionRules: Sendable {
    let codes: Set<String>
    /// Tests that compare case numbers, and the cards that connect such numbers.
    let caseTests: [NationalTest]
    let caseLinks: [NationalTest.Moves]
    private let kinds: Set<String>

    init(_ catalogue: Catalogue) {
        let tests = catalogue.editions.flatMap(\.nationalTests).filter(\.isContradiction)
        codes = Set(tests.map(\.code))
        kinds = Set(tests.map(\.kind))
        caseTests = tests.filter { !$0.caseLinks.isEmpty }
        caseLinks = caseTests.flatMap(\.caseLinks).reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
    }

    /// Returns the names of the records that a card contradicts.
    func targets(of anchor: Int64, kind: String, _ connection: Connection) throws -> Set<String> {
        guard kinds.contains(kind) else { return [] }
        let open = try connection.rows(
            "SELECT code, other FROM finding WHERE record = ? AND +withdrawn IS NULL", anchor
        ) {
            (code: $0.text(0), other: $0.text(1))
        }
        return Set(open.filter { codes.contains($0.code) }.map(\.other))
    }
}
