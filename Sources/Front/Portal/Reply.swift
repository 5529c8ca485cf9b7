package import Contract
import Law
import NodeBase

/// Answer without the details of HTTP. Web pages read its JSON; programs and other nodes get its bytes.
package struct Reply: Hashable, Sendable {
    private enum Content: Hashable, Sendable {
        case json(JSONValue)
        case bytes([UInt8])
    }

    package var status: Int
    package var contentType: String
    /// True if the answer rests on records, and the centre cannot read some of them.
    package var isIncomplete = false
    /// Damaged records that a list omits, separated by commas.
    var unreadable: String?
    /// True if the response rests on the records of a territory's node that still lacks some.
    var isRebuilding = false
    /// Number of acts that block persons, if the answer is a list that leaves out their entries.
    package var blockCount: UInt64 = 0
    /// Values of the header fields of a `ListPage`.
    package var cursor: String?
    package var total: UInt64?
    var uncompared: UInt64 = 0
    private let content: Content

    package init(status: Int, contentType: String, body: [UInt8]) {
        self.status = status
        self.contentType = contentType
        content = .bytes(body)
    }

    private init(status: Int, contentType: String = "application/json", _ json: JSONValue) {
        self.status = status
        self.contentType = contentType
        content = .json(json)
    }

    package var body: [UInt8] {
        switch content {
        case .json(let json): json.bytes() + [UInt8(ascii: "\n")]
        case .bytes(let bytes): bytes
        }
    }

    /// Reads the bytes only if another node has sent them.
    func json() throws(ContractError) -> JSONValue {
        switch content {
        case .json(let json): json
        case .bytes(let bytes): try JSONReader.read(bytes)
        }
    }

    static func json(_ json: JSONValue, status: Int = 200) -> Reply { Reply(status: status, json) }

    static func json(_ value: some ContractValue, status: Int = 200) -> Reply { Reply(status: status, value.json) }

    package static func problem(_ problem: ProblemAnswer) -> Reply {
        Reply(status: problem.status, contentType: ProblemAnswer.contentType, problem.json)
    }
}

extension Reply {
    /// - Parameters:
    ///   - status: HTTP status of the operation's success. An acknowledgement has its own.
    ///   - copies: disks that have an acknowledged document, as in `NodeCondition`.
    init(_ answer: Answer, status: Int, copies: @autoclosure () -> Int?) {
        switch answer {
        case .value(let value):
            self = .json(value, status: status)
            guard let page = value as? ListPage else { return }
            (cursor, total, blockCount) = (page.next ?? ListPage.end, page.total, page.blockCount)
            uncompared = page.uncompared
        case .json(let json): self = .json(json, status: status)
        case .text(let bytes, let type): self.init(status: status, contentType: type, body: bytes)
        case .document(let outcome, let language): self = .acknowledgement(outcome, copies(), in: language)
        }
    }

    private static func acknowledgement(_ outcome: SubmissionOutcome, _ copies: Int?, in language: Language) -> Reply {
        switch outcome {
        case .registered(let number, let warnings):
            let answer = acknowledgement(number, isRepeat: false).with(copies: copies)
            return .json(answer.with(warnings: warnings.map { $0.answer(in: language) }), status: 201)
        case .repeated(let number): return .json(acknowledgement(number, isRepeat: true).with(copies: copies))
        case .refused(let problems): return .problem(.refused(problems, in: language))
        case .sound(let warnings):
            return .json(.members(["sound": .bool(true)]).with(warnings: warnings.map { $0.answer(in: language) }))
        }
    }

    /// Returns the JSON of an `AcknowledgementAnswer`. Each card gets one, and `Codable` takes many times as long.
    private static func acknowledgement(_ number: String, isRepeat: Bool) -> JSONValue {
        .members(["number": .string(number), "repeat": .bool(isRepeat)])
    }
}
