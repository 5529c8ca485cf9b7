import Crypto
import CryptoExtras

/// Context to which an encrypted block is bound. Decryption fails with any other context.
///
/// Its bytes are the additional authenticated data: record id (16 bytes) ‖ author (4) ‖ slot (2), big-endian.
package struct SealingContext: Hashable, Sendable {
    package var recordHigh: UInt64
    package var recordLow: UInt64
    package var author: UInt32
    package var slot: UInt16

    package init(recordHigh: UInt64, recordLow: UInt64, author: UInt32, slot: UInt16) {
        self.recordHigh = recordHigh
        self.recordLow = recordLow
        self.author = author
        self.slot = slot
    }

    fileprivate func withBytes<Answer>(_ body: (UnsafeRawBufferPointer) throws -> Answer) rethrows -> Answer {
        try withUnsafeTemporaryAllocation(byteCount: 22, alignment: 8) { bytes in
            bytes.storeBytes(of: recordHigh.bigEndian, toByteOffset: 0, as: UInt64.self)
            bytes.storeBytes(of: recordLow.bigEndian, toByteOffset: 8, as: UInt64.self)
            bytes.storeBytes(of: author.bigEndian, toByteOffset: 16, as: UInt32.self)
            bytes.storeBytes(of: slot.bigEndian, toByteOffset: 20, as: UInt16.self)
            return try body(UnsafeRawBufferPointer(bytes))
        }
    }
}

/// Reason why sealed bytes do not open.
package enum SealingError: Error, Hashable, Sendable {
    /// The bytes are shorter than the tag.
    case truncated
    /// The key or the place is wrong, or the bytes were changed. The cipher cannot tell which.
    case notAuthentic
}

/// Seals the compressed plaintext of a block (design, "Formats").
///
/// The nonce has 12 bytes: the salt that the author drew at the last start (8, big-endian) ‖ the low 4 bytes of the
/// leaf's number. A leaf's key is meant to be used once. After a crash, or in a restored or copied directory, a leaf
/// can be used again. The new salt then prevents the same pair of key and nonce. A resumed memory snapshot repeats the
/// salt too, which only `Cipher.gcmSIV` tolerates.
///
/// The sealed bytes are ciphertext ‖ tag (16). The nonce is not stored, because it can be derived again.
///
/// The cipher is not stored either: the tag verifies under only one of them. An older node can therefore store and
/// relay a block that it cannot open.
package enum Sealing {
    package enum Cipher: Sendable, CaseIterable {
        /// AES-256-GCM. A repeated pair of key and nonce reveals the XOR of both plaintexts.
        case gcm
        /// AES-256-GCM-SIV (RFC 8452). A repeated pair reveals only whether both plaintexts are equal.
        case gcmSIV
    }

    package static let tagLength = 16
    private static let nonceLength = 12

    package static func seal(
        _ plain: [UInt8], key: Secret, leaf: UInt64, salt: UInt64, at place: SealingContext, cipher: Cipher = .gcmSIV
    ) throws(SealingError) -> [UInt8] {
        let key = key.symmetricKey
        do {
            return try place.withBytes { place in
                switch cipher {
                case .gcm:
                    let nonce = try withNonce(leaf: leaf, salt: salt) { try AES.GCM.Nonce(data: $0) }
                    return joined(try AES.GCM.seal(plain, using: key, nonce: nonce, authenticating: place))
                case .gcmSIV:
                    let nonce = try withNonce(leaf: leaf, salt: salt) { try AES.GCM._SIV.Nonce(data: $0) }
                    let box = try AES.GCM._SIV.seal(plain, using: key, nonce: nonce, authenticating: place)
                    return Array(box.combined.dropFirst(nonceLength))
                }
            }
        } catch {
            // Both ciphers accept any input below 64 GiB with a key of 32 bytes and a nonce of 12.
            preconditionFailure("encrypting \(plain.count) bytes failed: \(error)")
        }
    }

    /// Opens a block of either cipher.
    package static func open(
        _ sealed: [UInt8], key: Secret, leaf: UInt64, salt: UInt64, at place: SealingContext
    ) throws(SealingError) -> [UInt8] {
        guard sealed.count >= tagLength else { throw .truncated }
        let key = key.symmetricKey
        do {
            return try place.withBytes { place in
                // `SealedBox` holds nonce, ciphertext and tag in one piece of memory. Combined here, they are copied
                // only once.
                var combined: [UInt8] = []
                combined.reserveCapacity(nonceLength + sealed.count)
                withNonce(leaf: leaf, salt: salt) { combined.append(contentsOf: $0) }
                combined.append(contentsOf: sealed)
                if let plain = try? AES.GCM._SIV.open(.init(combined: combined), using: key, authenticating: place) {
                    return Array(plain)
                }
                return Array(try AES.GCM.open(.init(combined: combined), using: key, authenticating: place))
            }
        } catch {
            throw .notAuthentic
        }
    }

    private static func withNonce<Answer>(
        leaf: UInt64, salt: UInt64, _ body: (UnsafeRawBufferPointer) throws -> Answer
    ) rethrows -> Answer {
        try withUnsafeTemporaryAllocation(byteCount: nonceLength, alignment: 8) { bytes in
            bytes.storeBytes(of: salt.bigEndian, toByteOffset: 0, as: UInt64.self)
            bytes.storeBytes(of: UInt32(truncatingIfNeeded: leaf).bigEndian, toByteOffset: 8, as: UInt32.self)
            return try body(UnsafeRawBufferPointer(bytes))
        }
    }

    /// Returns ciphertext ‖ tag. They follow the nonce in the memory of the box, so one copy is enough.
    static func joined(_ box: AES.GCM.SealedBox) -> [UInt8] {
        guard let combined = box.combined else { preconditionFailure("a nonce has \(nonceLength) bytes") }
        return Array(combined.dropFirst(nonceLength))
    }
}
