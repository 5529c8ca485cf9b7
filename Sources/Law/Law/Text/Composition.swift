/// Brings text to composed form (NFC), for the letters of names and addresses in Kazakhstan.
///
/// Some keyboards and systems send `й` as `и` with a combining breve. Readers see the same text, but the store would
/// see another. So texts are composed once, at intake. Encyclopedias mark the stress of a name, `Ива́нов`, which is
/// left out. Other marks that the table below does not have are refused.
enum Composition {
    /// Returns the composed text, or nil if a combining mark cannot be composed.
    static func composed(_ text: String) -> String? {
        guard text.unicodeScalars.contains(where: { isMark($0) }) else { return text }
        var scalars = String.UnicodeScalarView()
        var last: Unicode.Scalar?
        for scalar in text.unicodeScalars {
            if isMark(scalar) {
                guard let base = last else { return nil }
                if let whole = pairs[UInt64(base.value) << 32 | UInt64(scalar.value)] {
                    last = whole
                } else if scalar != stress || !cyrillicVowels.contains(base) {
                    return nil
                }
            } else {
                if let last { scalars.append(last) }
                last = scalar
            }
        }
        if let last { scalars.append(last) }
        return String(scalars)
    }

    private static func isMark(_ scalar: Unicode.Scalar) -> Bool {
        (0x300...0x36F).contains(scalar.value)
    }

    private static let stress: Unicode.Scalar = "\u{301}"
    private static let cyrillicVowels = Set("аәеёиіоөуұүыэюяАӘЕЁИІОӨУҰҮЫЭЮЯ".unicodeScalars)

    private static let pairs: [UInt64: Unicode.Scalar] = {
        let table: [(Unicode.Scalar, String, String)] = [
            ("\u{306}", "иИуУaAgGuU", "йЙўЎăĂğĞŭŬ"), ("\u{308}", "еЕиИaAoOuUeEiIyY", "ёЁӥӤäÄöÖüÜëËïÏÿŸ"),
            ("\u{301}", "гГкКaAoOuUnNiIgGeEyYcCsSzZ", "ѓЃќЌáÁóÓúÚńŃíÍǵǴéÉýÝćĆśŚźŹ"),
            ("\u{304}", "иИуУuUaAeE", "ӣӢӯӮūŪāĀēĒ"),
            ("\u{303}", "nNaAoO", "ñÑãÃõÕ"), ("\u{327}", "sScC", "şŞçÇ"), ("\u{300}", "aAeEiIoOuU", "àÀèÈìÌòÒùÙ"),
            ("\u{302}", "aAeEiIoOuU", "âÂêÊîÎôÔûÛ"), ("\u{30C}", "cCsSzZrRnNeE", "čČšŠžŽřŘňŇěĚ"),
            ("\u{30A}", "aAuU", "åÅůŮ"),
            ("\u{307}", "IzZeE", "İżŻėĖ"), ("\u{328}", "aAeEiIuU", "ąĄęĘįĮųŲ"), ("\u{30B}", "oOuU", "őŐűŰ"),
        ]
        var pairs: [UInt64: Unicode.Scalar] = [:]
        for (mark, bases, wholes) in table {
            for (base, whole) in zip(bases.unicodeScalars, wholes.unicodeScalars) {
                pairs[UInt64(base.value) << 32 | UInt64(mark.value)] = whole
            }
        }
        return pairs
    }()
}
