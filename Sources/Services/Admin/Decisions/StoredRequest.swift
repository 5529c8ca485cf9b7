package import Contract
package import NodeBase
import Vault

/// Request that waits for a second officer. The keyrings of the centre hold it as a line of JSON, followed by the
/// body. A change of an officer is stored without the password of the officer who asks, because others read it.
package struct StoredRequest: Hashable, Sendable {
    package var operation: Contract.Operation
    package var names: [String: String]
    package var query: [String: String]
    package var body: [UInt8]
    package var basis: String
    package var purpose: String

    package init(_ call: ServiceCall) {
        operation = call.operation
        names = call.names
        query = call.query
        body = call.operation.changesOfficers ? Self.withoutPassword(call.body) : call.body
        basis = call.caller.basis
        purpose = call.caller.purpose
    }

    /// Returns nil if the bytes are invalid, or if this release does not have the operation.
    package init?(bytes: [UInt8]) {
        guard let end = bytes.firstIndex(of: UInt8(ascii: "\n")),
            let head = try? JSONFields(JSONReader.read(Array(bytes[..<end]))), let id = try? head.text("operation"),
            let operation = Contract.Operation.all.first(where: { $0.id == id }),
            let names = Self.texts(head.value("names")), let query = Self.texts(head.value("query")),
            let basis = try? head.text("basis"), let purpose = try? head.text("purpose")
        else { return nil }
        self.operation = operation
        self.names = names
        self.query = query
        self.basis = basis
        self.purpose = purpose
        body = Array(bytes[(end + 1)...])
    }

    private static func withoutPassword(_ body: [UInt8]) -> [UInt8] {
        guard case .object(let members)? = try? JSONReader.read(body) else { return body }
        return JSONValue.object(members.filter { !["password", "code"].contains($0.name) }).bytes()
    }

    /// Equal requests have equal bytes.
    package var bytes: [UInt8] {
        let head = JSONValue.members([
            "operation": .string(operation.id), "names": Self.json(names), "query": Self.json(query),
            "basis": .string(basis), "purpose": .string(purpose),
        ])
        return head.bytes() + [UInt8(ascii: "\n")] + body
    }

    /// Change of an officer that is requested; nil if the request does something else.
    package var officerChange: OfficerChangeRequest? {
        guard operation == .changeOfficer else { return nil }
        return try? OfficerChangeRequest(bytes: body)
    }

    /// Returns the request as a call of the first officer.
    ///
    /// - Parameter caller: the second officer, whose rights have just been checked.
    package func call(of officer: String, approvedBy caller: Caller) -> ServiceCall {
        var caller = caller
        caller.officer = officer
        caller.basis = basis
        caller.purpose = purpose
        return ServiceCall(operation, names: names, query: query, body: body, caller: caller)
    }

    /// The request as the second officer sees it: the names in its path, such as the number of a proceeding, and its
    /// body. Long texts, such as the files of an edition, are replaced by their digests, which the officer can compare
    /// with `sha256sum`.
    package var shown: JSONValue {
        guard let json = try? JSONReader.read(body) else { return Self.json(names) }
        guard case .object(let members) = json else { return Self.shortened(json) }
        // A name replaces the body's member, as it does when the request runs. JSON must not repeat a name.
        let whole = JSONValue.object(Self.members(names) + members.filter { names[$0.name] == nil })
        // The officer must read the reasons of a step. The fields of its card limit their length.
        return operation == .takeStep ? whole : Self.shortened(whole)
    }

    private static let shownBytes = 1 << 10

    private static func shortened(_ json: JSONValue) -> JSONValue {
        switch json {
        case .string(let text) where text.utf8.count > shownBytes:
            .string("\(text.utf8.count) bytes, SHA-256 \(Digest.of(Array(text.utf8)).hex)")
        case .array(let values): .array(values.map(shortened))
        case .object(let members): .object(members.map { JSONValue.Member($0.name, shortened($0.value)) })
        default: json
        }
    }

    private static func json(_ texts: [String: String]) -> JSONValue { .object(members(texts)) }

    private static func members(_ texts: [String: String]) -> [JSONValue.Member] {
        texts.sorted { $0.key < $1.key }.map { JSONValue.Member($0.key, .string($0.value)) }
    }

    private static func texts(_ json: JSONValue?) -> [String: String]? {
        guard case .object(let members)? = json else { return nil }
        var texts: [String: String] = [:]
        for member in members {
            guard case .string(let text) = member.value else { return nil }
            texts[member.name] = text
        }
        return texts
    }
}
