import Crypto

/// 32 secret bytes, such as the seed of a key tree, the key of a block or an epoch key. Never printed.
package struct Secret: Hashable, Sendable, CustomStringConvertible {
    package static let byteCount = 32

    private var value = Digest()

    /// Creates a secret of zeros, for a message before it is read.
    package init() {}

    /// Returns nil unless there are exactly 32 bytes.
    package init?(_ bytes: [UInt8]) {
        guard let value = Digest(bytes) else { return nil }
        self.value = value
    }

    init(_ digest: SHA256.Digest) { value = Digest(digest) }

    package var bytes: [UInt8] { value.bytes }

    package func withBytes<Answer>(_ body: (UnsafeRawBufferPointer) throws -> Answer) rethrows -> Answer {
        try value.withBytes(body)
    }

    var symmetricKey: SymmetricKey {
        withBytes { SymmetricKey(data: $0) }
    }

    /// Fixed word, so that no secret reaches a log.
    package var description: String { "secret" }
}
