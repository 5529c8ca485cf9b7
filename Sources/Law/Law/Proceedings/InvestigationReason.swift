/// Test of whether the typed reasons of a look name a case or an investigation. Such looks are withheld from the person
/// (Law 510, Art. 9(2); Law 94-V, Art. 9(1)).
///
/// It judges looks from before the list of grounds (`AuditedReadGround`), which have only typed reasons. A look that is
/// withheld by mistake can be shown later. A look that is shown by mistake can warn a suspect. So each word that can
/// mean an investigation counts.
package struct InvestigationReason: Sendable {
    /// Numbers of digits that a criminal case number can have.
    private let caseDigits: Set<Int>
    /// Cards with which investigators ask for persons.
    private let questions: Set<String>

    package init(edition: Edition) {
        let counts = edition.codeLists.flatMap(\.codes).flatMap { $0.attribute("case_digits") }
        caseDigits = Set(counts.compactMap { Int($0) })
        questions = Set(
            edition.proceedings.filter { $0.steps.contains { $0.answer?.content == .person } }.map(\.opening))
    }

    package func isNamed(in reasons: String...) -> Bool {
        reasons.contains { text in
            let words = text.lowercased().split { !$0.isLetter && !$0.isNumber }.map(String.init)
            return words.contains(where: isOfCase) || namesQuestion(text) || Self.namesLaw(text)
        }
    }

    private func isOfCase(_ word: String) -> Bool {
        if word.allSatisfy(\.isNumber) { return caseDigits.contains(word.count) }
        return Self.words.contains(word) || Self.beginnings.contains(where: word.hasPrefix)
    }

    /// Returns true for the number of a question about a person, such as `KZ-39/2026/…/000001-P`.
    private func namesQuestion(_ text: String) -> Bool {
        text.split { $0 == "/" || $0.isWhitespace }.contains { questions.contains(String($0)) }
    }

    /// Returns true for the ground code `94-V/9/1`.
    private static func namesLaw(_ text: String) -> Bool {
        let words = text.uppercased().split { $0.isWhitespace || $0 == "," || $0 == ";" }
        return words.contains { $0 == "94-V/9/1" }
    }

    private static let words: Set<String> = [
        "case", "cases", "іс", "ісі", "істің", "ісінің", "іске", "ісіне", "істі", "ісін", "істе", "ісінде", "істер",
        "дело", "дела", "делу", "делом", "деле", "дел", "делам",
    ]
    private static let beginnings = [
        "investigat", "inquir", "criminal", "detect", "тергеу", "тергеп", "анықтау", "қылмыст", "жедел", "расслед",
        "следств", "следоват", "дозна", "уголовн", "розыск", "оперативн",
    ]
}
