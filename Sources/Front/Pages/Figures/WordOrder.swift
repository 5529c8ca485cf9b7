import Law

extension Visit {
    private static let letters = "аәбвгғдеёжзийкқлмнңоөпрстуұүфхһцчшщъыіьэюя"
    private static let places = Dictionary(
        uniqueKeysWithValues: letters.unicodeScalars.enumerated().map { ($1, UInt32(0x0430 + $0)) })

    /// True if a name comes before another in the alphabet. Unicode has the Kazakh letters after all Russian ones.
    func isInOrder(_ one: String, _ other: String) -> Bool {
        func key(_ text: String) -> [UInt32] { text.lowercased().unicodeScalars.map { Self.places[$0] ?? $0.value } }
        return key(one).lexicographicallyPrecedes(key(other))
    }
}
