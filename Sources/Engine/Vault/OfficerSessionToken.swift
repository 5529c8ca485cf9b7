import Crypto

/// Session token (a *pass*) that proves an officer's sign-in at the centre. A territory's node attaches it to requests
/// that it forwards for the officer. Only the centre's nodes have the key, so no territory can forge a token.
///
/// Base64url over the bytes below. Numbers are big-endian.
///
///     bytes   content
///         1   version: 1
///         4   revision of the officer at the sign-in. The pass ends with the next change of the officer
///         8   end, seconds since 1970
///      rest   login
///        32   HMAC-SHA-256 over all bytes before
package struct OfficerSessionToken: Hashable, Sendable {
    package var login: String
    package var revision: UInt32
    package var endSeconds: UInt64

    package init(login: String, revision: UInt32, endSeconds: UInt64) {
        self.login = login
        self.revision = revision
        self.endSeconds = endSeconds
    }

    /// Key that authenticates passes.
    package struct Key: Sendable {
        fileprivate let key: SymmetricKey

        /// Derives the key from a secret that all nodes of the centre share: the search key, and after a replacement of
        /// the authority the secret that came with it.
        package init(searchKey: Secret) {
            key = HKDF<SHA256>.deriveKey(
                inputKeyMaterial: searchKey.symmetricKey, info: Array("esep officer-pass".utf8), outputByteCount: 32)
        }
    }

    private static let version: UInt8 = 1
    private static let headLength = 13
    private static let macLength = 32

    package func word(_ key: Key) -> String {
        let body = [Self.version] + bigEndianBytes(revision) + bigEndianBytes(endSeconds) + Array(login.utf8)
        return Base64URL.encode(body + Array(HMAC<SHA256>.authenticationCode(for: body, using: key.key)))
    }

    /// Reads a pass. Returns nil if it is malformed or not authentic. The caller compares login, revision and end.
    package init?(word: String, _ key: Key) {
        guard let bytes = Base64URL.decode(word), bytes.count > Self.headLength + Self.macLength else { return nil }
        let body = Array(bytes.dropLast(Self.macLength))
        guard
            HMAC<SHA256>.isValidAuthenticationCode(bytes.suffix(Self.macLength), authenticating: body, using: key.key),
            body[0] == Self.version, let login = String(validating: body[Self.headLength...], as: UTF8.self)
        else { return nil }
        self.login = login
        revision = body[1..<5].reduce(0) { $0 << 8 | UInt32($1) }
        endSeconds = body[5..<13].reduce(0) { $0 << 8 | UInt64($1) }
    }
}
