import Crypto
import CryptoExtras

/// Slow hash of an officer's password, by scrypt.
package struct PasswordHash: Hashable, Sendable {
    package static let saltLength = 32
    package static let byteCount = 3 + saltLength + hashLength
    private static let hashLength = 32

    private let cost: EpochSlot.Cost
    private let salt: [UInt8]
    private let hash: [UInt8]

    /// Computes the hash. This takes about a tenth of a second and 32 MiB at the standard cost.
    package init(of password: String, salt: [UInt8], cost: EpochSlot.Cost = .standard) {
        precondition(salt.count == Self.saltLength && cost.isAllowed)
        self.cost = cost
        self.salt = salt
        hash = Self.hash(of: password, salt: salt, cost: cost)
    }

    /// Returns a hash that no known password has.
    ///
    /// - Parameter draw: returns the given number of random bytes.
    package static func unmatched(_ draw: (Int) -> [UInt8], cost: EpochSlot.Cost = .standard) -> PasswordHash {
        PasswordHash(cost: cost, salt: draw(saltLength), hash: draw(hashLength))
    }

    private init(cost: EpochSlot.Cost, salt: [UInt8], hash: [UInt8]) {
        (self.cost, self.salt, self.hash) = (cost, salt, hash)
    }

    /// Reads `bytes`. Returns nil for another length or a cost that this program does not allow.
    init?(bytes: ArraySlice<UInt8>) {
        let bytes = Array(bytes)
        guard bytes.count == Self.byteCount else { return nil }
        cost = EpochSlot.Cost(logRounds: bytes[0], blockSize: bytes[1], parallelism: bytes[2])
        guard cost.isAllowed else { return nil }
        salt = Array(bytes[3..<3 + Self.saltLength])
        hash = Array(bytes[(3 + Self.saltLength)...])
    }

    /// The cost (3 bytes), the salt (32) and the hash (32).
    var bytes: [UInt8] { [cost.logRounds, cost.blockSize, cost.parallelism] + salt + hash }

    /// Returns true if this is the password. Takes as long as `init(of:)`, and equally long for every password.
    package func verifies(_ password: String) -> Bool {
        ConstantTime.areEqual(Self.hash(of: password, salt: salt, cost: cost), hash)
    }

    private static func hash(of password: String, salt: [UInt8], cost: EpochSlot.Cost) -> [UInt8] {
        // HMAC, which scrypt uses, treats a password and the same password with zeros appended as equal. Their hashes
        // differ.
        let digest = Array(
            SHA256.hash(data: Array("esep password".utf8) + Array(GeneratedPassword.plain(password).utf8)))
        do {
            let key = try KDF.Scrypt.deriveKey(
                from: digest, salt: salt, outputByteCount: hashLength, rounds: 1 << Int(cost.logRounds),
                blockSize: Int(cost.blockSize), parallelism: Int(cost.parallelism), maxMemory: 2 << 30)
            return key.withUnsafeBytes { Array($0) }
        } catch {
            preconditionFailure("scrypt failed at an allowed cost: \(error)")
        }
    }
}

/// Randomly generated password. Users copy and type it, so it has no look-alike characters.
package enum GeneratedPassword {
    /// Letters without i, l, o, q and v. Each one adds 4.4 bits.
    private static let letters = Array("abcdefghjkmnprstuwxyz".utf8)
    private static let groups = 6
    private static let groupLength = 3

    /// Draws a password of 79 bits, such as `hkm-rtw-pzc-xne-abd-fgh`.
    ///
    /// - Parameter draw: returns the given number of random bytes.
    package static func draw(_ draw: (Int) -> [UInt8]) -> String {
        // Greater bytes would make the first letters of the alphabet more frequent.
        let limit = 256 / letters.count * letters.count
        var drawn: [UInt8] = []
        while drawn.count < groups * groupLength {
            drawn += draw(groups * groupLength).filter { $0 < limit }.map { letters[Int($0) % letters.count] }
        }
        return grouped(Array(drawn.prefix(groups * groupLength)))
    }

    /// Returns the first half of a password, such as `hkm-rtw-pzc`. It follows from secret bytes.
    package static func firstHalf(from secret: [UInt8]) -> String {
        var rest = secret.prefix(8).reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
        var drawn: [UInt8] = []
        while drawn.count < groups / 2 * groupLength {
            drawn.append(letters[Int(rest % UInt64(letters.count))])
            rest /= UInt64(letters.count)
        }
        return grouped(drawn)
    }

    /// Returns the second half of a password from `draw`.
    package static func secondHalf(of password: String) -> String {
        password.split(separator: "-").suffix(groups / 2).joined(separator: "-")
    }

    private static func grouped(_ drawn: [UInt8]) -> String {
        stride(from: 0, to: drawn.count, by: groupLength)
            .map { String(decoding: drawn[$0..<$0 + groupLength], as: UTF8.self) }.joined(separator: "-")
    }

    /// Returns the password as it is hashed. Hyphens, spaces and capital letters do not count, because people type them
    /// differently.
    static func plain(_ password: String) -> String {
        password.lowercased().filter { $0 != "-" && !$0.isWhitespace }
    }
}

/// Comparison of secret values. Its time does not depend on the place of the first difference.
package enum ConstantTime {
    package static func areEqual(_ left: [UInt8], _ right: [UInt8]) -> Bool {
        guard left.count == right.count else { return false }
        return zip(left, right).reduce(into: UInt8(0)) { $0 |= $1.0 ^ $1.1 } == 0
    }
}
