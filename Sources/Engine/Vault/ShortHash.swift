/// SipHash-2-4, a keyed hash of short texts (J.-P. Aumasson, D. J. Bernstein, 2012).
///
/// The names, numbers and dates of one person need some 40 hashes. HMAC-SHA-256 takes ten times as long.
package struct ShortHash: Sendable {
    private let key: Token

    package init(_ key: Token) {
        self.key = key
    }

    package func hash(_ bytes: [UInt8]) -> UInt64 {
        bytes.withUnsafeBytes { bytes in
            var state = State(key)
            var start = 0
            while start + 8 <= bytes.count {
                state.add(UInt64(littleEndian: bytes.loadUnaligned(fromByteOffset: start, as: UInt64.self)))
                start += 8
            }
            var last = UInt64(truncatingIfNeeded: bytes.count) << 56
            for place in start..<bytes.count { last |= UInt64(bytes[place]) << UInt64((place - start) * 8) }
            state.add(last)
            return state.end()
        }
    }

    private struct State {
        private var words: (UInt64, UInt64, UInt64, UInt64)

        init(_ key: Token) {
            words = (
                key.high ^ 0x736F_6D65_7073_6575, key.low ^ 0x646F_7261_6E64_6F6D, key.high ^ 0x6C79_6765_6E65_7261,
                key.low ^ 0x7465_6462_7974_6573
            )
        }

        mutating func add(_ word: UInt64) {
            words.3 ^= word
            for _ in 0..<2 { mix() }
            words.0 ^= word
        }

        mutating func end() -> UInt64 {
            words.2 ^= 0xFF
            for _ in 0..<4 { mix() }
            return words.0 ^ words.1 ^ words.2 ^ words.3
        }

        private mutating func mix() {
            words.0 &+= words.1
            words.2 &+= words.3
            words.1 = Self.turned(words.1, 13) ^ words.0
            words.3 = Self.turned(words.3, 16) ^ words.2
            words.0 = Self.turned(words.0, 32)
            words.2 &+= words.1
            words.0 &+= words.3
            words.1 = Self.turned(words.1, 17) ^ words.2
            words.3 = Self.turned(words.3, 21) ^ words.0
            words.2 = Self.turned(words.2, 32)
        }

        private static func turned(_ word: UInt64, _ bits: UInt64) -> UInt64 { word << bits | word >> (64 - bits) }
    }
}
