/// The number of an author: one seat of a territory's node, or the centre. The centre assigns each number once.
package struct AuthorNumber: Hashable, Comparable, Sendable {
    package var number: UInt32

    package init(_ number: UInt32) {
        self.number = number
    }

    package static func < (left: AuthorNumber, right: AuthorNumber) -> Bool {
        left.number < right.number
    }

    /// The first author of a cluster is its centre.
    package static let centre = AuthorNumber(1)
}

/// The position of an entry in its author's log, counted from 1.
package typealias EntryIndex = UInt64

/// A position in the stream from the centre to a territory, counted from 1; 0 if nothing has been received.
package typealias DownlinkPosition = UInt64

/// The address of an entry: author and index in one integer, `author << 40 | index`. It is the key of every stored
/// entry.
///
/// 40 bits are enough for 10^12 entries of one author, 23 bits for eight million seats. The sign bit is always 0.
package struct LogAddress: Hashable, Comparable, Sendable {
    package var author: AuthorNumber
    package var index: EntryIndex

    package init(author: AuthorNumber, index: EntryIndex) {
        precondition(index < 1 << 40 && author.number < 1 << 23, "log address out of range: \(author.number)/\(index)")
        self.author = author
        self.index = index
    }

    package init(packed: Int64) {
        author = AuthorNumber(UInt32(packed >> 40))
        index = EntryIndex(packed & (1 << 40 - 1))
    }

    package var packed: Int64 {
        Int64(author.number) << 40 | Int64(index)
    }

    package static func < (left: LogAddress, right: LogAddress) -> Bool {
        left.packed < right.packed
    }
}

/// The identifier of one written value: author, index and place in the entry. It is unique and never changes (design,
/// "Merge").
package struct Dot: Hashable, Comparable, Sendable {
    package var at: LogAddress
    package var place: UInt16

    package init(at: LogAddress, place: UInt16) {
        self.at = at
        self.place = place
    }

    package static func < (left: Dot, right: Dot) -> Bool {
        left.at == right.at ? left.place < right.place : left.at < right.at
    }
}

/// The id of a record: the first 16 bytes of SHA-256 over the sender and the sender's document id. So a document that
/// arrives through two territories is one record.
package struct RecordID: Hashable, Comparable, Sendable {
    package var high: UInt64
    package var low: UInt64

    /// Placeholder id for the blocks of access entries, which belong to no record.
    package static let none = RecordID(high: 0, low: 0)

    package init(high: UInt64, low: UInt64) {
        self.high = high
        self.low = low
    }

    package static func < (left: RecordID, right: RecordID) -> Bool {
        left.high == right.high ? left.low < right.low : left.high < right.high
    }
}

/// A time of a hybrid logical clock: 48 bits of milliseconds since 1970 (UTC) and a 16-bit counter that carries over
/// into the milliseconds.
package struct Stamp: Hashable, Comparable, Sendable {
    package var bits: UInt64

    package init(bits: UInt64) {
        self.bits = bits
    }

    package init(milliseconds: UInt64, counter: UInt16 = 0) {
        bits = milliseconds << 16 | UInt64(counter)
    }

    package var milliseconds: UInt64 { bits >> 16 }

    /// Returns the next stamp at the wall time `milliseconds`. It is always later than this stamp, even if the clock
    /// stands still or goes back.
    package func next(now milliseconds: UInt64) -> Stamp {
        Stamp(bits: max(bits + 1, milliseconds << 16))
    }

    package static func < (left: Stamp, right: Stamp) -> Bool {
        left.bits < right.bits
    }
}
