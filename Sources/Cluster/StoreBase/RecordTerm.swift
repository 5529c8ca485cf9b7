package import Law
package import Records

/// Plaintext value by which both stores index records, as a hash. The hash is a stored format.
///
/// A row of such an index has a term, the number of a *word* of 64 consecutive positions, and a bit for each position.
/// A bit only selects a candidate, so no bit of a value is ever cleared.
package struct RecordTerm: Hashable, Sendable {
    package let number: Int64

    /// Marks positions that still wait for their terms.
    package static let pending = RecordTerm(number: 0)
    /// Marks entries that cannot be decoded, so that every search reports them.
    package static let corrupt = RecordTerm(number: 1)

    package static func day(_ day: Day) -> RecordTerm { hashing("d\(day.number)") }
    package static func sender(_ code: String) -> RecordTerm { hashing("s" + LookAlikes.folded(code)) }
    package static func kind(_ code: String, in territory: String) -> RecordTerm { hashing("k\(code)/\(territory)") }

    package static func all(of document: DocumentEntry, at stamp: Stamp) -> [RecordTerm] {
        [.day(Day(milliseconds: stamp.milliseconds)), .sender(document.sender)]
    }

    /// FNV-1a. A collision only adds candidates.
    private static func hashing(_ text: String) -> RecordTerm {
        let hash = text.utf8.reduce(0xCBF2_9CE4_8422_2325 as UInt64) { ($0 ^ UInt64($1)) &* 0x100_0000_01B3 }
        return RecordTerm(number: Int64(bitPattern: hash | 2))
    }
}
