/// Password hash and one-time secret of an officer. Only keyrings hold it, under the name `officer HEX(id)`.
///
///     offset  bytes  content
///          0      1  version: 1
///          1      3  scrypt: log2 of the rounds, block size, parallelism
///          4     32  scrypt: salt
///         36     32  scrypt: hash of the password
///         68     20  secret for one-time codes
package struct OfficerCredential: Hashable, Sendable {
    private static let version: UInt8 = 1

    package var password: PasswordHash
    package var oneTimeSecret: [UInt8]

    package init(password: PasswordHash, oneTimeSecret: [UInt8]) {
        precondition(oneTimeSecret.count == OneTimeCode.secretLength)
        self.password = password
        self.oneTimeSecret = oneTimeSecret
    }

    /// Returns nil for bytes of a later version or another length.
    package init?(bytes: [UInt8]) {
        let split = 1 + PasswordHash.byteCount
        guard bytes.count == split + OneTimeCode.secretLength, bytes[0] == Self.version,
            let password = PasswordHash(bytes: bytes[1..<split])
        else { return nil }
        self.password = password
        oneTimeSecret = Array(bytes[split...])
    }

    package var bytes: [UInt8] { [Self.version] + password.bytes + oneTimeSecret }
}
