/// Article of a law with its part and point in one text, as clerks write it: `188 ч.2`, `п. 1 ч. 2 ст. 188`,
/// `188-бап 2-бөлігі`, `ст. 188 УК РК`.
package struct WrittenArticle: Sendable {
    package let number: String
    /// Empty if the text names no part.
    package let part: String
    /// Empty if the text names no point.
    package let point: String

    /// Returns nil for any other text, such as a number alone or two articles, and for an article of another law.
    ///
    /// - Parameter prefix: beginning of the codes for the articles of this law, such as `CC-`.
    package init?(_ text: String, prefix: String) {
        guard text.utf8.count <= 100, let (pieces, namesLaw) = Self.pieces(of: text, prefix),
            pieces.count > (namesLaw ? 0 : 1)
        else { return nil }
        var found: [Unit: String] = [:]
        var rest = pieces[...]
        // The article can stand first without a word: `188 ч.2`.
        if pieces.count % 2 == 1 {
            guard case .number(let article) = rest.removeFirst() else { return nil }
            found[.article] = article
        }
        while let first = rest.popFirst(), let second = rest.popFirst() {
            switch (first, second) {
            case (.word(let unit, isBehind: false), .number(let number)),
                (.number(let number), .word(let unit, isBehind: true)):
                guard found.updateValue(number, forKey: unit) == nil else { return nil }
            default: return nil
            }
        }
        guard let article = found[.article] else { return nil }
        number = article
        part = found[.part] ?? ""
        point = found[.point] ?? ""
    }

    private enum Unit: Hashable, Sendable {
        case article, part, point
    }

    private enum Piece {
        case number(String)
        /// A word for a unit. Kazakh words are behind their number.
        case word(Unit, isBehind: Bool)
    }

    private static let words: [(unit: Unit, before: [String], behind: [String])] = [
        (.article, ["ст", "статья", "статьи", "статье", "article", "art"], ["бап", "бабы", "баптың", "бабының"]),
        (.part, ["ч", "часть", "части", "part"], ["бөлік", "бөлігі", "бөлігінің"]),
        (.point, ["п", "пункт", "пункта", "point"], ["тармақ", "тармағы"]),
    ]

    /// Short names of the laws, by the beginning of their codes.
    private static let laws = ["CC-": ["ук", "қк"], "AC-": ["коап", "әқбтк"]]
    /// The country, and the Kazakh ending of a short name: `ҚР ҚК-нің`.
    private static let besideLaw = ["рк", "қр", "нің"]

    /// Splits a text into numbers and words for units, and finds the name of the law. Returns nil if the text has any
    /// other word or sign.
    private static func pieces(of text: String, _ prefix: String) -> (pieces: [Piece], namesLaw: Bool)? {
        var namesLaw = false
        let scalars: [Unicode.Scalar] = text.unicodeScalars.map { WrittenNumbers.isDash($0) ? "-" : $0 }
        var pieces: [Piece] = []
        var rest = scalars[...]
        while let first = rest.first {
            let isNumber = isDigit(first)
            guard isNumber || first.properties.isAlphabetic else {
                guard Blanks.isBlank(first) || first == "." || first == "," || first == "-" || first == ")" else {
                    return nil
                }
                rest = rest.dropFirst()
                continue
            }
            // `188-1` is one number. In `188-бап`, the dash joins number and word.
            let run = rest.prefix { isNumber ? isDigit($0) || $0 == "-" : $0.properties.isAlphabetic }
            rest = rest.dropFirst(run.count)
            let text = String(String.UnicodeScalarView(run))
            if isNumber {
                let number = text.split(separator: "-").joined(separator: "-")
                guard number.utf8.count <= 8 else { return nil }
                pieces.append(.number(number))
            } else if let word = words.first(where: { $0.before.contains { LookAlikes.readSame($0, text) } }) {
                pieces.append(.word(word.unit, isBehind: false))
            } else if let word = words.first(where: { $0.behind.contains { LookAlikes.readSame($0, text) } }) {
                pieces.append(.word(word.unit, isBehind: true))
            } else if laws[prefix, default: []].contains(where: { LookAlikes.readSame($0, text) }) {
                namesLaw = true
            } else if !besideLaw.contains(where: { LookAlikes.readSame($0, text) }) {
                return nil
            }
        }
        return (pieces, namesLaw)
    }

    private static func isDigit(_ scalar: Unicode.Scalar) -> Bool { (0x30...0x39).contains(scalar.value) }
}
