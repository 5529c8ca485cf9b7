package import Contract
package import NodeBase
import Vault

/// One-time code with which an officer has signed in.
package struct UsedCode: Hashable, Sendable {
    var login: String
    /// Id of the credential to which the code belongs. A new secret has codes of its own.
    var credential: [UInt8]
    var step: UInt64
}

/// One-time codes that officers have used. A code is valid once.
struct UsedCodes {
    /// Last code of each officer, by login.
    private var last: [String: UsedCode] = [:]

    /// Returns the step of the officer's last code of this credential, or nil if there is none.
    func lastStep(of login: String, _ credential: [UInt8]) -> UInt64? {
        last[login].flatMap { $0.credential == credential ? $0.step : nil }
    }

    /// Remembers a code. Returns false if this code or a later one was used before.
    mutating func use(_ code: UsedCode) -> Bool {
        if let step = lastStep(of: code.login, code.credential), step >= code.step { return false }
        last[code.login] = code
        return true
    }

    /// Counts the officer's last code as used with a new credential, too, which has the same one-time secret.
    mutating func keepLast(of login: String, for credential: [UInt8]) { last[login]?.credential = credential }
}

/// Question of a node to the centre about a sign-in. It travels like a forwarded request, but the HTTP API never
/// answers it.
package enum OfficerQuestion: Sendable {
    /// A territory's node asks for the pass of an officer who has just signed in there.
    case pass(SignInRequest, address: String)
    /// A node of the centre asks the leader to write a line of the journal.
    case journal(action: String, Caller)
    /// A node of the centre asks the leader to remember a one-time code.
    case code(UsedCode)
    /// A node tells how many wrong one-time codes it knows. The centre answers a territory in the same way.
    case wrongCodes([CodePauses.WrongCodes])
    /// A member of the centre replicates sessions to another.
    case sessions([SessionUpdate])

    /// First bytes of each question. A forwarded request begins with `{`.
    private static let mark = Array("officer\n".utf8)
    /// Largest size of a caller's address: an IPv6 address with the name of an interface.
    private static let addressBytes = 64
    /// Answer to `journal` after the line is committed, and to `code` if the code was not used before.
    static let done = Array("done".utf8)
    /// Answer to `code` if the code was used before.
    static let used = Array("used".utf8)

    var bytes: [UInt8] {
        let value: JSONValue =
            switch self {
            case .pass(let request, let address): .members(["sign_in": request.json, "address": .string(address)])
            case .journal(let action, let caller):
                .members([
                    "action": .string(action), "officer": .string(caller.officer), "what": .string(caller.purpose),
                    "basis": .string(caller.basis),
                ])
            case .code(let code):
                .members([
                    "login": .string(code.login), "credential": .string(Hex.encode(code.credential)),
                    "step": .count(code.step),
                ])
            case .sessions(let updates): .members(["sessions": .array(updates.map(\.json))])
            case .wrongCodes(let codes): .members(["wrong_codes": .array(codes.map(\.json))])
            }
        return Self.mark + value.bytes()
    }

    /// Returns nil for bytes that are another question, or unreadable.
    package init?(_ bytes: [UInt8]) {
        guard bytes.starts(with: Self.mark),
            let value = try? JSONReader.read(Array(bytes.dropFirst(Self.mark.count))),
            let fields = try? JSONFields(value)
        else { return nil }
        if let request = fields.value("sign_in").flatMap({ try? SignInRequest(json: $0) }),
            let address = try? fields.text("address"), address.utf8.count <= Self.addressBytes
        {
            self = .pass(request, address: address)
        } else if let action = try? fields.text("action"), let officer = try? fields.text("officer"),
            let what = try? fields.text("what")
        {
            let basis = (try? fields.text("basis")) ?? ""
            self = .journal(action: action, Caller(officer: officer, basis: basis, purpose: what))
        } else if let login = try? fields.text("login"), let step = try? fields.count("step"),
            let credential = (try? fields.text("credential")).flatMap(Hex.decode)
        {
            self = .code(UsedCode(login: login, credential: credential, step: step))
        } else if case .array(let updates)? = fields.value("sessions") {
            self = .sessions(updates.compactMap { SessionUpdate(json: $0) })
        } else if case .array(let codes)? = fields.value("wrong_codes") {
            self = .wrongCodes(codes.compactMap { CodePauses.WrongCodes(json: $0) })
        } else {
            return nil
        }
    }
}

extension CodePauses.WrongCodes {
    fileprivate var json: JSONValue {
        let members = counts.map { node, count in JSONValue.Member("\(node)", .count(UInt64(clamping: count))) }
        return .members([
            "credential": .string(Hex.encode(credential)), "counts": .object(members), "age": .count(age),
        ])
    }

    fileprivate init?(json: JSONValue) {
        guard let fields = try? JSONFields(json), case .object(let members)? = fields.value("counts"),
            let age = try? fields.count("age"),
            let credential = (try? fields.text("credential")).flatMap(Hex.decode)
        else { return nil }
        self.init(credential: credential, counts: [:], age: age)
        for member in members {
            // Numbers are added up. With the largest ones from another node, that would end this process.
            guard let node = UInt64(member.name), case .integer(let count) = member.value,
                let small = UInt32(exactly: count)
            else { return nil }
            counts[node] = Int(small)
        }
    }
}

/// Answer to `OfficerQuestion.pass`.
enum PassAnswer: Sendable, Equatable {
    case pass(String)
    /// The centre does not accept the credentials.
    case refused
    /// The login must wait after too many wrong one-time codes at another node.
    case stopped(milliseconds: UInt64)
    /// The centre cannot decide now, or does not know the question.
    case unavailable

    var bytes: [UInt8] {
        switch self {
        case .pass(let word): Array("pass \(word)".utf8)
        case .refused: Array("refused".utf8)
        case .stopped(let milliseconds): Array("stopped \(milliseconds)".utf8)
        case .unavailable: []
        }
    }

    init(_ bytes: [UInt8]) {
        let words = String(decoding: bytes.prefix(4_096), as: UTF8.self).split(separator: " ")
        switch (words.first, words.count) {
        case ("pass", 2): self = .pass(String(words[1]))
        case ("refused", 1): self = .refused
        case ("stopped", 2): self = UInt64(words[1]).map { PassAnswer.stopped(milliseconds: $0) } ?? .unavailable
        default: self = .unavailable
        }
    }
}
