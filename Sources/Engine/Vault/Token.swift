/// A search token: the first 16 bytes of HMAC-SHA-256 over a normalised term, under a search key. Without the key,
/// nobody can use a token to confirm a guessed term (design, "Formats").
package struct Token: Hashable, Comparable, Sendable {
    package var high: UInt64
    package var low: UInt64

    package init(high: UInt64, low: UInt64) {
        self.high = high
        self.low = low
    }

    /// The 16 bytes, high half first.
    package var bytes: [UInt8] { bigEndianBytes(high) + bigEndianBytes(low) }
    package var hex: String { Hex.encode(bytes) }

    package static func < (left: Token, right: Token) -> Bool {
        left.high == right.high ? left.low < right.low : left.high < right.high
    }
}
