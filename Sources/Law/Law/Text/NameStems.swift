/// A letter of a key.
private protocol KeyLetter: Hashable, Sendable {
    var code: UInt32 { get }
}

extension UInt8: KeyLetter {
    fileprivate var code: UInt32 { UInt32(self) }
}

extension Unicode.Scalar: KeyLetter {
    fileprivate var code: UInt32 { value }
}

/// Replaces the beginnings of names that Russian documents spell too differently for rules about letters: Чолпан for
/// Шолпан, Юсуп for Жүсіп.
enum NameStems {
    /// The spellings of each name, the Kazakh one first. Surnames begin with the same stems: Юсупов, Валиханова.
    private static let spellings = [
        "Жүсіп Юсуп Юсуф", "Жүніс Юнус", "Жақып Жакуп Якуп Якуб", "Шолпан Чолпан Чулпан", "Шыңғыс Чингис Чингиз Шингиз",
        "Шоқан Чокан", "Шағатай Чагатай", "Ескендір Искендер Искандер Искандар", "Ибраһим Ибрагим Ибраим",
        "Ыбырай Ибрай", "Әбдірахман Абдрахман Абдурахман", "Әбдірашит Абдрашит Абдурашит Абдирашид Абдрашид Абдурашид",
        "Әбілқайыр Абулхаир", "Әбілқасым Абулкасым", "Бауыржан Бауржан", "Болат Булат", "Мұхаммед Мухаммад",
        "Мұстафа Мустапа", "Жапар Джафар", "Рүстем Рустам", "Сүлеймен Сулейман", "Уәлихан Валихан",
        "Зейнеп Зейнаб Зайнап Зайнаб", "Хадиша Хадича Хадиджа", "Тоқтамыс Тохтамыш",
    ]

    /// Spellings as keys of one kind, with the key of the Kazakh name.
    private struct Table<Letter: KeyLetter>: Sendable {
        /// Stems by their first letters. In each group the longest come first.
        private let stems: [UInt32: [(key: [Letter], kazakh: [Letter])]]

        /// - Parameter keys: returns the keys of a spelling, at least one.
        init(keys: (String) -> [[Letter]]) {
            var stems: [(key: [Letter], kazakh: [Letter])] = []
            for names in spellings.map({ $0.split(separator: " ").map(String.init) }) {
                let kazakh = keys(names[0])[0]
                for name in names.dropFirst() { stems += keys(name).map { ($0, kazakh) } }
            }
            self.stems = Dictionary(grouping: stems.sorted { $0.key.count > $1.key.count }) { Self.beginning($0.key) }
        }

        /// Returns up to four letters as one number. Each name is looked up by it, and most names have no stem.
        private static func beginning(_ key: [Letter]) -> UInt32 { key.prefix(4).reduce(0) { $0 << 8 | $1.code } }

        func kazakh(_ key: [Letter]) -> [Letter] {
            guard let stem = stems[Self.beginning(key)]?.first(where: { key.starts(with: $0.key) }) else { return key }
            return stem.kazakh + key.dropFirst(stem.key.count)
        }
    }

    private static let folded = Table { NameSpellings.letterKeys(of: $0) }
    private static let spelled = Table { [Names.stem($0)] }

    /// Returns a search key with the Kazakh stem in place of another spelling.
    static func kazakh(_ key: [UInt8]) -> [UInt8] { folded.kazakh(key) }

    /// Does the same for the keys of `Names.spell`.
    static func common(_ key: [Unicode.Scalar]) -> [Unicode.Scalar] { spelled.kazakh(key) }
}
