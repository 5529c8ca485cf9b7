import Accounts
package import Contract
package import Law
import Reports

/// Call of one operation of `/v1`, with everything that the caller gave.
package struct ServiceCall: Sendable {
    package var operation: Contract.Operation
    /// Values of the names in the path, such as `form`.
    package var names: [String: String]
    package var query: [String: String]
    package var body: [UInt8]
    package var caller: Caller

    package init(
        _ operation: Contract.Operation, names: [String: String] = [:], query: [String: String] = [:],
        body: [UInt8] = [], caller: Caller
    ) {
        self.operation = operation
        self.names = names
        self.query = query
        self.body = body
        self.caller = caller
    }

    /// Value of a name in the path. The router fills in every name of the operation's row. The number of a record is
    /// read as people type it.
    package func name(_ name: String) -> String {
        let text = names[name] ?? ""
        return name == "number" ? WrittenNumbers.record(text) : text
    }

    /// Card kind that a list is limited to: `CR-1`, also for `cr-1`.
    package var kind: String? { query["kind"].map(WrittenNumbers.printed) }

    /// Reads the body of the request.
    package func request<Request: ContractValue>() throws(NodeError) -> Request {
        do throws(ContractError) {
            return try Request(bytes: body)
        } catch {
            throw NodeError(
                .invalid, Sentence(error.sentence), remedy: "`/v1/openapi.json` describes the request.",
                field: error.field)
        }
    }

    /// Reads the verb of a change. An unknown verb is refused with the list of known ones.
    package static func verb<Verb: RawRepresentable<String> & CaseIterable>(
        _ text: String
    ) throws(NodeError) -> Verb {
        guard let verb = Verb(rawValue: text) else {
            let known = Verb.allCases.map(\.rawValue).joined(separator: ", ")
            throw NodeError(.invalid, "verb is \(text).", remedy: "Give one of \(known).", field: "verb")
        }
        return verb
    }

    package func required(_ name: String, _ meaning: String) throws(NodeError) -> String {
        guard let value = query[name] else {
            throw NodeError(.invalid, "\(name) is missing.", remedy: "Give \(meaning).", field: name)
        }
        return value
    }

    package func limit() throws(NodeError) -> Int {
        guard let text = query["limit"] else { return Limits.listLines }
        guard let limit = Int(text), (1...Limits.listLinesMost).contains(limit) else {
            throw NodeError(
                .invalid, "limit is \(text).", remedy: "Give a whole number from 1 to \(Limits.listLinesMost).",
                field: "limit")
        }
        return limit
    }

    /// Returns the place after which the page begins: `next` of the page before, or 0 for the first page.
    package func after() throws(NodeError) -> Int64 {
        guard let text = query["after"] else { return 0 }
        guard let place = Int64(text) else { throw .wrongCursor(text) }
        return place
    }

    /// Returns the number of lines before the page that the caller wants.
    package func skip() throws(NodeError) -> Int {
        guard let text = query["skip"] else { return 0 }
        guard let skip = Int(text), (0...Limits.skippedLinesMost).contains(skip) else {
            throw NodeError(
                .invalid, "skip is \(text).", remedy: "Give a whole number from 0 to \(Limits.skippedLinesMost).",
                field: "skip")
        }
        return skip
    }

    package func day(_ name: String) throws(NodeError) -> Day? {
        guard let text = query[name] else { return nil }
        return try Day(text, of: name)
    }

    /// Reads the language of messages to people.
    package func language() throws(NodeError) -> Language { try Language(query: query["language"]) }
}

extension Language {
    /// Reads the query parameter `language`. English is the default.
    package init(query text: String?) throws(NodeError) {
        guard let language = Language(rawValue: text ?? "en") else {
            throw NodeError(.invalid, "language must be en, kk or ru.", field: "language")
        }
        self = language
    }
}

extension Day {
    /// Reads the day in a field of a request.
    package init(_ text: String, of field: String) throws(NodeError) {
        guard let day = Day(written: text) else {
            throw NodeError(
                .invalid, "\(field) is not a date: \(text).", remedy: "Give a date like 2026-03-31.", field: field)
        }
        self = day
    }
}

extension ReportPeriod {
    /// Reads the period in a field of a request.
    package init(_ text: String, of field: String) throws(NodeError) {
        guard let period = ReportPeriod(text) else {
            throw NodeError(
                .invalid, "\(text) is not a period.", remedy: "Give 2026-03, 2026-Q1, 2026-H1 or 2026.", field: field)
        }
        self = period
    }
}

extension ServiceCall {
    /// True if documents are only checked and not stored. Throws for an unknown value, because its sender probably does
    /// not want the documents stored.
    package func isOnlyChecked() throws(NodeError) -> Bool {
        guard let text = query["check"] else { return false }
        guard text == "only" else {
            throw NodeError(
                .invalid, "check is \(text). Nothing was stored.",
                remedy: "Give check=only, or leave it out to store.", field: "check")
        }
        return true
    }

    /// Returns the control totals that the sender declares for a stream of documents.
    package func control() throws(NodeError) -> ControlTotals? {
        guard let text = query["control"] else { return nil }
        guard let control = ControlTotals(text) else {
            throw NodeError(
                .invalid, "control is \(text).", remedy: "Give documents=N,persons=N,amount=N.NN, or some of these.",
                field: "control")
        }
        return control
    }
}
