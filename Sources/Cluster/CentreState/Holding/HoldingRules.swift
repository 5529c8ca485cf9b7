import Accounts
import Law
import StoreBase

/// The rules whose open findings hold something of a card, across all editions.
struct HoldingRules: Sendable {
    /// Codes of these rules. One rule can hold at one field and not at another (`Edition.hold`).
    let codes: Set<String>
    /// Tests that compare case numbers, and the cards that connect such numbers.
    let caseTests: [NationalTest]
    let caseLinks: [NationalTest.Moves]
    /// Tests that find another card only by its person, by the kind of that card. It can arrive last.
    let subjectTests: [String: [NationalTest]]
    /// The registers of wanted and missing persons.
    let searchTypes: Set<String>
    /// Card kinds that open an entry in one of these registers.
    let noticeKinds: Set<String>
    /// Card kinds that end the entry of the record that they refer to.
    let endKinds: Set<String>
    private let unconfirmable: [NationalTest]

    init(_ catalogue: Catalogue) {
        let tests = catalogue.editions.flatMap(\.nationalTests).filter(\.holdsAnything)
        codes = Set(catalogue.editions.flatMap(\.holdingCodes)).union(Hold.senderCodes)
        caseTests = tests.filter { !$0.caseLinks.isEmpty }
        caseLinks = caseTests.flatMap(\.caseLinks).reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
        subjectTests = tests.reduce(into: [:]) { tests, test in
            guard case .found(let search) = test.probe, search.subject != nil, search.key == nil,
                search.reference == nil
            else { return }
            tests[search.kind, default: []].append(test)
        }
        endKinds = Set(tests.filter { $0.evidence != nil }.map(\.kind))
        unconfirmable = tests.filter { !$0.isConfirmable }
        searchTypes = SearchInputs(catalogue).types
        let rules = catalogue.editions.flatMap(\.accountTypes).flatMap(\.rules)
        noticeKinds = Set(rules.filter { $0.effect == .open(.constant(StoredAccount.wanted)) }.map(\.kind))
    }

    /// Returns false if only a correction helps: a confirmation would give the card no effect, or opposite effects on
    /// one person.
    func isConfirmable(_ finding: Law.Finding, on kind: String) -> Bool {
        finding.code != CardKind.repeatedPersonCode
            && !unconfirmable.contains { $0.code == finding.code && $0.path == finding.path && $0.kind == kind }
    }
}

extension NationalTest {
    var holdsAnything: Bool { holds != .nothing }
}
