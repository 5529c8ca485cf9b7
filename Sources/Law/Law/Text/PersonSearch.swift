/// Search for one person in many texts.
package struct PersonSearch: Sendable {
    private let marks: PersonMarks
    /// Cache of words that do not match the person. To compare a word is slow, and texts repeat their words.
    private var others: Set<String> = []
    private static let othersMost = 100_000

    package init(for person: [PartyIdentity]) {
        marks = PersonMarks(person: person, others: [])
    }

    /// Returns true if a text identifies the person.
    package mutating func isNamed(in text: String) -> Bool {
        let words = text.split { !$0.isLetter && !$0.isNumber }
        return words.contains { mayName(String($0)) } && marks.isPersonIdentified(in: text)
    }

    private mutating func mayName(_ word: String) -> Bool {
        if others.contains(word) { return false }
        if marks.isOfPerson(word) { return true }
        if others.count < Self.othersMost { others.insert(word) }
        return false
    }
}
