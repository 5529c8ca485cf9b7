import Crypto
import Foundation
import NodeBase

/// Secret of a session that each of its forms sends back. Pages of other sites cannot know it.
///
/// It also proves which officer got the form, without naming the officer. Half of it is random. The other half is a
/// code of both by the node's key, so nobody can make a form in the name of another officer.
struct FormSecret: Hashable, Sendable {
    private static let half = 16

    private var bytes: [UInt8]

    /// Makes the secret of a new session.
    init(login: String, key: FormKey) {
        let random = SystemRandom.bytes(Self.half)
        bytes = random + key.code(of: login, random).prefix(Self.half)
    }

    /// Reads the secret from a cookie.
    init?(text: some StringProtocol) {
        guard let data = Data(base64Encoded: String(text)), data.count == 2 * Self.half else { return nil }
        bytes = Array(data)
    }

    /// Reads the secret from a form.
    init?(token: String) {
        guard let data = Data(base64Encoded: token), data.count == 4 * Self.half else { return nil }
        bytes = zip(data.prefix(2 * Self.half), data.suffix(2 * Self.half)).map { $0 ^ $1 }
    }

    var text: String { Data(bytes).base64EncodedString() }

    /// The secret for one page. It looks different in each page, so that the length of packed answers does not betray
    /// it.
    var token: String {
        let mask = SystemRandom.bytes(bytes.count)
        return Data(mask + zip(mask, bytes).map { $0 ^ $1 }).base64EncodedString()
    }

    /// Name of the session for the memory of pages. It opens nothing.
    var name: String { Data(SHA256.hash(data: bytes)).base64EncodedString() }

    func belongs(to login: String, by key: FormKey) -> Bool {
        let code = key.code(of: login, Array(bytes.prefix(Self.half)))
        return Self.areEqual(Array(bytes.suffix(Self.half)), Array(code.prefix(Self.half)))
    }

    static func == (one: FormSecret, other: FormSecret) -> Bool { areEqual(one.bytes, other.bytes) }

    /// Compares in a time that does not depend on the first difference.
    private static func areEqual(_ one: [UInt8], _ other: [UInt8]) -> Bool {
        one.count == other.count && zip(one, other).reduce(0) { $0 | ($1.0 ^ $1.1) } == 0
    }
}
