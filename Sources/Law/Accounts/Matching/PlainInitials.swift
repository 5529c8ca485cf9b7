import Law

/// The initials that a statement gives instead of words. Each is a `PlainWord.initials`, or 0 for none.
struct PlainInitials: Sendable {
    private var surname: UInt64 = 0
    private var name: UInt64 = 0
    private var patronymic: UInt64 = 0

    /// Letters that can be a whole surname: Ю, О.
    private static let vowels = "аеёиоуыэюяәөүұіaeiouy"

    init() {}

    /// Takes the initials out of a name. A surname of one vowel stays, because it can be a word too.
    init(removingFrom full: inout PartyIdentity.Name) {
        let texts = [full.surname, full.name, full.patronymic]
        guard texts.contains(where: Self.mayHaveInitial), !texts.joined().unicodeScalars.contains(where: \.isSyllable)
        else { return }
        let letters = Names.hasWord(full.surname) ? [] : Self.words(of: full.surname)
        if let first = letters.first {
            surname = Self.sounds(of: first)
            if full.surname != first || !first.lowercased().allSatisfy(Self.vowels.contains) {
                full.surname = ""
            }
            if letters.count > 1, Self.words(of: full.name).isEmpty {
                full.name = letters.dropFirst().joined(separator: ".")
            }
        }
        let given = Self.words(of: full.name)
        if given.count == 2, !Names.hasWord(given[0]), Names.isPatronymic(given[1]), !Names.hasWord(full.patronymic) {
            (full.name, full.patronymic) = (given[0], given[1])
        }
        // A letter that begins a first name is a syllable: Ким Ю Ин.
        if full.name.dropFirst().first == " ", Names.hasWord(full.name) { return }
        let removed = full.removeInitials()
        (name, patronymic) = (Self.sounds(of: removed.name), Self.sounds(of: removed.father))
    }

    var count: Int { (surname == 0 ? 0 : 1) + (name == 0 ? 0 : 1) + (patronymic == 0 ? 0 : 1) }
    var isEmpty: Bool { surname | name | patronymic == 0 }

    subscript(place: PlainName.Place) -> UInt64 {
        switch place {
        case .surname: surname
        case .name: name
        case .patronymic: patronymic
        }
    }

    private static func sounds(of initial: String?) -> UInt64 { initial.flatMap { PlainWord.word($0)?.initials } ?? 0 }

    private static func words(of text: String) -> [String] {
        text.split { $0.isWhitespace || $0 == "." }.filter { $0.contains(where: \.isLetter) }.map(String.init)
    }

    /// False for a single word, which most fields are. Dividing a text into words takes longer than this test.
    private static func mayHaveInitial(_ text: String) -> Bool {
        !text.isEmpty && (!Names.hasWord(text) || text.unicodeScalars.contains { $0 == "." || Blanks.isBlank($0) })
    }
}
