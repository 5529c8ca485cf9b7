// Facts that a question about a person can give instead of a birth date and of names.

extension Day {
    /// Years in which a card can state a birth.
    package static let birthYears = 1800...2100

    /// Reads a year of birth. Returns nil for any other text, such as a date.
    package static func birthYear(_ text: String) -> Int? {
        Int(text.filter { !$0.isWhitespace }).flatMap { birthYears.contains($0) ? $0 : nil }
    }
}

extension PartyIdentity.Name {
    /// Removes the initials from a question, and returns them. They can stand in their own fields, or behind the name
    /// before them: `Ким О. И.`
    package mutating func removeInitials() -> (name: String?, father: String?) {
        func remove(from text: inout String) -> [String] {
            let words = text.split { $0.isWhitespace || $0 == "." }.map(String.init)
            let letters = words.filter { $0.count == 1 && $0.contains(where: \.isLetter) }
            if !letters.isEmpty { text = words.filter { !letters.contains($0) }.joined(separator: " ") }
            return letters
        }
        // A surname can have one letter: Ю.
        let leading = (Names.hasWord(surname) ? remove(from: &surname) : []) + remove(from: &name)
        let last = remove(from: &patronymic)
        let hasName = Names.hasWord(name)
        let father = last.first ?? leading.dropFirst(hasName ? 0 : 1).first
        return (hasName ? nil : leading.first, Names.hasWord(patronymic) ? nil : father)
    }
}
