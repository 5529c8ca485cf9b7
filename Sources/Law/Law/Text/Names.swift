import Alphabets

/// Makes the search keys of names. The same name can be written in Kazakh Cyrillic, in Russian Cyrillic and in several
/// Latin spellings, which get the same key. Different names can get the same key, too, so results are compared again.
package enum Names {
    /// Returns the search key of a name: letters A–Z, and letters without a Latin reading. It is empty for a
    /// text without letters.
    ///
    /// 1. Each letter becomes its Latin group (`қ`, `к`, `q`, `k` → K; `ә`, `а`, `a` → A; `ұ`, `ү`, `у`, `u` → U, …).
    /// 2. Latin pairs become one letter (`zh` → J, `kh` → H, `gh` → G, `iy`, `yi` → I, …).
    /// 3. Soft and hard signs are removed, and doubled letters become one.
    package static func fold(_ name: String) -> String {
        String(decoding: joined(Letters.read(name)), as: UTF8.self)
    }

    /// Returns the key of surname and name. Terms of the domains `name` and `name+birth` begin with this key.
    package static func key(surname: String, name: String) -> String {
        fold(surname) + "|" + fold(name)
    }

    /// Returns the readings of letters as UTF-8, with Latin capitals for all sounds.
    private static func capitals(of readings: [Unicode.Scalar]) -> [UInt8] {
        var letters: [UInt8] = []
        letters.reserveCapacity(readings.count + 4)
        for reading in readings {
            switch reading {
            case "a"..."z": letters.append(UInt8(reading.value - 32))
            case "ж": letters.append(UInt8(ascii: "J"))
            case "х": letters.append(UInt8(ascii: "H"))
            case "ц": letters.append(UInt8(ascii: "S"))
            case "ч", "ç": letters += "CH".utf8
            case "ш", "щ", "ş": letters += "SH".utf8
            case "ы": letters.append(UInt8(ascii: "I"))
            case "ю": letters += "IU".utf8
            case "я": letters += "IA".utf8
            case "ь": continue
            default: letters += reading.utf8
            }
        }
        return letters
    }

    /// Replaces Latin pairs for one sound by one letter, and doubled letters by one.
    ///
    /// - Parameter readings: a result of `Letters.read`.
    static func joined(_ readings: [Unicode.Scalar]) -> [UInt8] {
        let letters = capitals(of: readings)
        var key: [UInt8] = []
        key.reserveCapacity(letters.count)
        var at = 0
        while at < letters.count {
            let letter = letters[at]
            let next = at + 1 < letters.count ? letters[at + 1] : 0
            var folded = letter
            var width = 1
            switch (letter, next) {
            case (0x5A, 0x48), (0x44, 0x4A): (folded, width) = (0x4A, 2)  // ZH, DJ
            case (0x4B, 0x48): (folded, width) = (0x48, 2)  // KH
            case (0x47, 0x48): (folded, width) = (0x47, 2)  // GH
            case (0x54, 0x53): (folded, width) = (0x53, 2)  // TS
            case (0x51, _): folded = 0x4B  // Q
            case (0x57, _): folded = 0x56  // W
            case (0x58, _): folded = 0x48  // X
            case (0x59, _): folded = 0x49  // Y
            default: break
            }
            // A letter equal to the one before is dropped. So `iy`, `yi` and `ii` become I.
            if key.last != folded || folded >= 0x80 { key.append(folded) }
            at += width
        }
        return key
    }
}
