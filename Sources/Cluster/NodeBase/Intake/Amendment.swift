import Contract
import JSON
package import Law
package import Records

/// Correction or cancellation that an officer makes by the number of a record. It becomes an ordinary document, with
/// the officer's body as sender, and is checked, sealed and journaled like every other document.
package struct Amendment {
    package let record: ReadRecord
    /// Body of the officer: the code of the territory, or `centre`.
    let body: String
    let officer: String
    let today: Day

    package init(record: ReadRecord, body: String, officer: String, today: Day) {
        self.record = record
        self.body = body
        self.officer = officer
        self.today = today
    }

    /// Returns a document that replaces fields of the record.
    ///
    /// - Parameter changes: JSON object with the new values, as in a correction of a sender.
    /// - Throws: if `changes` names a member that describes a document and not the record, such as `doc_id`.
    package func correction(reason: String, changes: [UInt8]) throws(NodeError) -> [UInt8] {
        if let field = ownField(in: changes) {
            throw NodeError(
                .invalid,
                "\(field) belongs to the submitted document, not to the record. Nothing was changed.",
                remedy: "If it is wrong, cancel the record and submit the card again with another doc_id.",
                field: field)
        }
        var bytes = head(act: .correction)
        append("correction_reason", reason, to: &bytes)
        let inner = changes.drop { $0 != UInt8(ascii: "{") }.dropFirst()
        let isEmpty = inner.first { !Self.isSpace($0) } == UInt8(ascii: "}")
        if !isEmpty { bytes.append(UInt8(ascii: ",")) }
        bytes += inner
        return bytes
    }

    /// Returns a document that cancels the record.
    package func cancellation(reason: String) -> [UInt8] {
        var bytes = head(act: .cancellation)
        append("correction_reason", reason, to: &bytes)
        bytes.append(UInt8(ascii: "}"))
        return bytes
    }

    /// Identity of the document that opened the record. The amendment supersedes this document, although its sender is
    /// usually another one.
    package var target: RecordID {
        Drafter.identity(sender: record.documents[0].entry.sender, document: record.documents[0].entry.document)
    }

    /// Region of the record, whose clocks showed its times.
    package var region: String? {
        record.kind.field(role: .region).flatMap { record.values.text($0.number) }
    }

    /// Returns the members that describe the document itself. The document id is random, because an officer's act never
    /// repeats an earlier one.
    private func head(act: DocumentKind) -> [UInt8] {
        var bytes: [UInt8] = [UInt8(ascii: "{")]
        let opening = record.documents[0].entry
        let members = [
            ("form_code", opening.kind), ("kind", act.rawValue), ("doc_id", "act-" + Self.drawnWord()),
            ("sender_subject", body), ("sender_unit", body), ("official", officer),
            ("supersedes", opening.document), ("doc_date", today.text),
        ]
        for (name, value) in members {
            if bytes.count > 1 { bytes.append(UInt8(ascii: ",")) }
            bytes += "\"\(name)\":".utf8
            JSONWriting.append(value, to: &bytes)
        }
        return bytes
    }

    /// Returns the first member of `changes` that describes a document, or nil if there is none.
    private func ownField(in changes: [UInt8]) -> String? {
        changes.withUnsafeBufferPointer { bytes -> String? in
            var tape = Tape()
            // The check of the whole document refuses invalid JSON.
            guard (try? tape.scan(bytes)) != nil, tape.nodes[0].kind == .object else { return nil }
            var at = 1
            while at < tape.nodes.count {
                let name = Tape.string(tape.nodes[at], in: bytes)
                if record.kind.field(path: name)?.isOfAct == true { return name }
                at = Int(tape.nodes[at + 1].next)
            }
            return nil
        }
    }

    private func append(_ name: String, _ value: String, to bytes: inout [UInt8]) {
        bytes += ",\"\(name)\":".utf8
        JSONWriting.append(value, to: &bytes)
    }

    /// Returns a random word of letters. Digits could form a person's number.
    package static func drawnWord() -> String {
        String(SystemRandom.bytes(16).map { Character(UnicodeScalar(UInt8(ascii: "a") + $0 % 26)) })
    }

    private static func isSpace(_ byte: UInt8) -> Bool {
        byte == UInt8(ascii: " ") || byte == UInt8(ascii: "\n") || byte == UInt8(ascii: "\t")
            || byte == UInt8(ascii: "\r")
    }
}
