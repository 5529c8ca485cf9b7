import Crypto

/// Computes search tokens: the first 16 bytes of HMAC-SHA-256 under a search key (design, "Formats").
///
/// The input is the length of the domain (1 byte) ‖ domain ‖ term. So terms of different domains never have the same
/// input.
package struct BlindIndexKey: Sendable {
    private let keyed: KeyedHash
    private let shortHash: ShortHash

    package init(_ secret: Secret) {
        keyed = KeyedHash(secret)
        shortHash = ShortHash(Self.token("short hash", "".utf8, keyed))
    }

    /// Returns 64 bits that reveal nothing about the text without the key. Two texts rarely have the same.
    package func short(_ bytes: [UInt8]) -> UInt64 { shortHash.hash(bytes) }

    /// Returns the token of a term. The term must already have its search form: folded, in upper case, without
    /// separators.
    ///
    /// A domain has at most 255 bytes.
    package func token(_ domain: String, _ term: String) -> Token { Self.token(domain, term.utf8, keyed) }

    /// Returns the token of bytes, such as the content of a document or the id of a record.
    package func token(_ domain: String, bytes: [UInt8]) -> Token { Self.token(domain, bytes, keyed) }

    private static func token(_ domain: String, _ term: some Collection<UInt8>, _ keyed: KeyedHash) -> Token {
        let length = domain.utf8.count
        precondition(length <= 255, "a token's domain has at most 255 bytes: \(domain)")
        return withUnsafeTemporaryAllocation(byteCount: 1 + length + term.count, alignment: 1) { message in
            message[0] = UInt8(length)
            UnsafeMutableRawBufferPointer(rebasing: message[1...]).copyBytes(from: domain.utf8)
            UnsafeMutableRawBufferPointer(rebasing: message[(1 + length)...]).copyBytes(from: term)
            return keyed.token(of: UnsafeRawBufferPointer(message))
        }
    }
}

/// HMAC-SHA-256 (RFC 2104) under one key, whose two hash blocks are computed only once.
///
/// A card has some ten tokens of short terms. `HMAC` reaches SHA-256 through generic code, which takes longer than to
/// hash such a term.
private struct KeyedHash: Sendable {
    private var inner = SHA256()
    private var outer = SHA256()

    init(_ key: Secret) {
        let block = key.bytes + [UInt8](repeating: 0, count: SHA256.blockByteCount - Secret.byteCount)
        inner.update(data: block.map { $0 ^ 0x36 })
        outer.update(data: block.map { $0 ^ 0x5C })
    }

    func token(of message: UnsafeRawBufferPointer) -> Token {
        var (inner, outer) = (self.inner, self.outer)
        inner.update(bufferPointer: message)
        inner.finalize().withUnsafeBytes { outer.update(bufferPointer: $0) }
        return outer.finalize().withUnsafeBytes { bytes in
            Token(
                high: UInt64(bigEndian: bytes.loadUnaligned(fromByteOffset: 0, as: UInt64.self)),
                low: UInt64(bigEndian: bytes.loadUnaligned(fromByteOffset: 8, as: UInt64.self)))
        }
    }
}
