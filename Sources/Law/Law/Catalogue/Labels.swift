/// A text in the three languages of the program. Official texts that have Russian also have Kazakh (V018).
package struct Labels: Hashable, Sendable {
    package var en: String
    package var kk: String
    package var ru: String

    package init(en: String, kk: String, ru: String) {
        self.en = en
        self.kk = kk
        self.ru = ru
    }

    /// Makes the text of each language with one call of a function.
    init(_ text: (Language) -> String) {
        self.init(en: text(.en), kk: text(.kk), ru: text(.ru))
    }

    /// Returns the text with the label of its group in front: `Handed over by: Post`.
    package func prefixed(by group: Labels) -> Labels {
        Labels(en: group.en + ": " + en, kk: group.kk + ": " + kk, ru: group.ru + ": " + ru)
    }

    package static func word(for flag: Bool) -> Labels { flag ? yes : no }
    private static let yes = Labels(en: "yes", kk: "иә", ru: "да")
    private static let no = Labels(en: "no", kk: "жоқ", ru: "нет")

    package subscript(language: Language) -> String {
        switch language {
        case .en: en
        case .kk: kk
        case .ru: ru
        }
    }
}

package enum Language: String, Hashable, Sendable, CaseIterable {
    case en
    case kk
    case ru
}
