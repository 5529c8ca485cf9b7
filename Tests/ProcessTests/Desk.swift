import Foundation
import TestSupport

/// Desk of a node, used with the commands that an officer types.
struct Desk {
    let seat: Seat
    private let folder: TemporaryFolder

    init(_ seat: Seat) throws {
        self.seat = seat
        folder = try TemporaryFolder()
    }

    /// Waits until the node has the card kind of a new edition.
    func waitForKind(_ kind: String) throws {
        try untilTrue("\(seat.name) has the card \(kind)") { try seat.ask("/v1/catalogue/\(kind)/example").exists }
    }

    // MARK: Cards

    /// Returns the catalogue's example of a card, with a new document id and the present day.
    ///
    /// - Parameters:
    ///   - changes: members that replace the same members of the example.
    ///   - removed: members to leave out.
    func card(_ kind: String, _ changes: [String: Any] = [:], without removed: [String] = []) throws -> [UInt8] {
        // The command costs more than the request, but waits for a node that restarts.
        let requested = try? seat.exchange("GET", "/v1/catalogue/\(kind)/example")
        let example = try requested ?? seat.done(["catalogue", "show", kind, "--example"]).bytes
        guard var members = try JSONSerialization.jsonObject(with: Data(example)) as? [String: Any] else {
            throw Child.Failure(description: "the example of \(kind) is no object")
        }
        for name in removed { members[name] = nil }
        let today = Today.text(daysAgo: 0)
        members["doc_id"] = "t-\(UUID().uuidString.prefix(8))"
        members["doc_date"] = today
        members["event_date"] = today
        // The examples end on fixed days, which pass.
        if members["valid_to"] != nil { members["valid_to"] = Today.text(daysAgo: -365) }
        members.merge(changes) { $1 }
        return Array(try JSONSerialization.data(withJSONObject: members, options: [.withoutEscapingSlashes])) + [10]
    }

    /// Changes to the example of a verdict, after which the law makes the convict public. He is on probation.
    static var publicVerdict: [String: Any] {
        let court = [
            "code": "3910", "judge": "Ысқақова Г. М.", "act_no": "3910-26-00-1/204",
            "act_date": Today.text(daysAgo: 40), "in_force": Today.text(daysAgo: 20),
        ]
        return [
            "marks": ["SEXMIN"], "articles": [["code": "CC-121", "part": "1"]], "victim_age": 9, "sentence_months": 72,
            "event_date": Today.text(daysAgo: 100), "court": court,
        ]
    }

    /// Registers one card that the node must accept.
    ///
    /// - Returns: its provisional number.
    func register(_ card: [UInt8], kind: String = "auto") throws -> String {
        let result = try handIn(card, kind: kind, rejects: folder.path("rejected.ndjson"))
        guard result.status == 0, let number = try result.json["first"].text else {
            let reason = (try? TestFile.bytes(folder.path("rejected.ndjson"))) ?? []
            throw Child.Failure(description: "\(seat.name): \(result)\(String(decoding: reason, as: UTF8.self))")
        }
        return number
    }

    /// Hands in one card.
    ///
    /// - Returns: the codes of its refusal; nothing if the node accepts the card.
    func refusal(_ card: [UInt8]) throws -> [String] {
        let rejects = folder.path("\(UUID().uuidString).ndjson")
        guard try handIn(card, kind: "auto", rejects: rejects).status == 2 else { return [] }
        let reject = try Reading(try TestFile.bytes(rejects))
        let all = reject["problems"].list.compactMap { $0["code"].text }
        return all.isEmpty ? [reject["code"].text ?? ""] : all
    }

    private func handIn(_ card: [UInt8], kind: String, rejects: String) throws -> Program.Result {
        try seat.run(["register", "--kind", kind, "--file", "-", "--rejects", rejects, "--json"], input: card)
    }

    /// Registers a changed example of a card.
    ///
    /// - Returns: its provisional number.
    func open(_ kind: String, _ changes: [String: Any] = [:], without removed: [String] = []) throws -> String {
        // With `--kind`, the command would load the embedded catalogue.
        try register(try card(kind, changes.merging(["form_code": kind]) { given, _ in given }, without: removed))
    }

    // MARK: Proceedings

    func show(_ number: String) throws -> Reading { try seat.json(["desk", "show", number]) }

    func state(_ number: String) throws -> String? { try show(number)["state"].text }

    /// Takes a step and accepts every exit status.
    func take(_ number: String, _ fields: String...) throws -> Program.Result { try take(number, fields) }

    func take(_ number: String, _ fields: [String]) throws -> Program.Result {
        try seat.run(["desk", "take", number] + fields + ["--json"])
    }

    /// Takes a step that must succeed.
    ///
    /// - Returns: the number of the step.
    @discardableResult
    func done(_ number: String, _ fields: String...) throws -> String {
        let result = try seat.done(["desk", "take", number] + fields + ["--json"])
        guard let step = try result.json["number"].text else { throw Child.Failure(description: "\(result)") }
        return step
    }

    func letter(_ number: String, _ language: String) throws -> String {
        try seat.done(["desk", "letter", number, "--language", language]).output
    }

    /// Asks for the answer that leaves through the release gate, and accepts every exit status.
    func answer(_ number: String) throws -> Program.Result {
        try seat.run(["desk", "answer", number, "--basis", "Law 510", "--purpose", "an answer to the asker"])
    }

    /// Returns the provisional numbers of open proceedings.
    func list(_ options: String...) throws -> [String] {
        try seat.done(["desk", "list", "--json"] + options).lines.compactMap { $0["provisional"].text }
    }
}

extension Today {
    /// Present quarter, such as `2026-Q3`.
    static var quarter: String {
        let day = text(daysAgo: 0)
        return "\(day.prefix(4))-Q\(((Int(day.dropFirst(5).prefix(2)) ?? 1) + 2) / 3)"
    }
}
