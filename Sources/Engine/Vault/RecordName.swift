import Crypto

/// Derives the id of a record from the sender and the sender's document id (design, "Formats").
///
/// Cards of several territories can have one sender and document id, and different content. The centre keeps them as
/// records of their own. The first one has the name `SENDER/DOCUMENT`. In the names of the others, a mark and the
/// territory that opened the record follow the document id.
package enum RecordName {
    /// No sender can write this character, because a card with a control character is refused.
    private static let mark: Character = "\u{1F}"

    /// Returns the first 16 bytes, big-endian, of SHA-256("esep record" ‖ for each part: length, 4 bytes big-endian ‖
    /// UTF-8).
    ///
    /// The length in front of each part gives ("ab", "c") and ("a", "bc") different ids.
    ///
    /// - Parameter document: the sender's document id, or the result of `document(_:openedBy:)`.
    package static func id(sender: String, document: String) -> (high: UInt64, low: UInt64) {
        if document.utf8.contains(0x1F), let mark = document.firstIndex(of: mark) {
            let common = id(sender: sender, document: String(document[..<mark]))
            return id(sharing: common, openedBy: String(document[mark...].dropFirst()))
        }
        var message: [UInt8] = []
        message.reserveCapacity(128)
        message += "esep record".utf8
        for part in [sender, document] {
            message += bigEndianBytes(UInt32(part.utf8.count))
            message += part.utf8
        }
        return words(of: SHA256.hash(data: message))
    }

    /// Returns the id of a record whose sender and document id an earlier record of another territory has, too.
    ///
    /// It is the first 16 bytes, big-endian, of SHA-256("esep shared record" ‖ the common id, 16 bytes big-endian ‖
    /// UTF-8 of the territory's code).
    ///
    /// - Parameter territory: the territory that opened the record.
    package static func id(
        sharing common: (high: UInt64, low: UInt64), openedBy territory: String
    ) -> (high: UInt64, low: UInt64) {
        let message: [UInt8] =
            Array("esep shared record".utf8) + bigEndianBytes(common.high) + bigEndianBytes(common.low)
            + Array(territory.utf8)
        return words(of: SHA256.hash(data: message))
    }

    /// Returns the document id in the name of a record that shares its id with an earlier one.
    package static func document(_ document: String, openedBy territory: String) -> String {
        document + String(mark) + territory
    }

    /// Returns a name or document id as its sender wrote it.
    package static func plain(_ name: String) -> String {
        name.firstIndex(of: mark).map { String(name[..<$0]) } ?? name
    }

    private static func words(of digest: SHA256.Digest) -> (high: UInt64, low: UInt64) {
        digest.withUnsafeBytes { bytes in
            (
                UInt64(bigEndian: bytes.loadUnaligned(fromByteOffset: 0, as: UInt64.self)),
                UInt64(bigEndian: bytes.loadUnaligned(fromByteOffset: 8, as: UInt64.self))
            )
        }
    }
}
