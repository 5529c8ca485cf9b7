import Law

/// A way to break one rule with one card: fields that are left out or get another value.
package struct RuleFault: Hashable, Sendable {
    package struct Change: Hashable, Sendable {
        package enum Value: Hashable, Sendable {
            case nothing
            case json(String)
            /// This number of days after the document's day.
            case day(Int)
        }

        /// Field or group of the card, or another member that is added to the document.
        package let path: String
        package let value: Value
    }

    /// Rule that must refuse the line. A national rule reports it at the centre instead.
    package let code: String
    package let kind: String
    package let changes: [Change]
    /// Earlier card of the run that is repeated with the changes, if one card alone cannot break the rule; else nil.
    package let echo: Echo?

    package struct Echo: Hashable, Sendable {
        /// True if the repeated card keeps the id of the earlier document.
        package let isSameDocument: Bool
        /// Codes that the earlier card must have, by path.
        package let holding: [String: String]
        /// Kind that must not follow the earlier card in its life.
        package let unlessFollowed: String?
    }

    /// True if only a card about a natural person can be changed in this way.
    var isOfPerson: Bool { changes.contains { $0.path.hasPrefix("person.") } }
}

/// Reads `faults.json`.
struct FaultLoader {
    let proof: StoryValidator?

    func faults(_ root: Cell) throws(CatalogueDefect) -> [RuleFault] {
        try root.allow("about", "faults")
        var faults: [RuleFault] = []
        for cell in try root.elements("faults") { faults.append(try fault(cell)) }
        return faults
    }

    private func fault(_ cell: Cell) throws(CatalogueDefect) -> RuleFault {
        try cell.allow("rule", "kind", "without", "days", "put", "again")
        let kind = try cell.text("kind")
        let rule = try cell.text("rule")
        proof?.kind(kind, cell)
        proof?.rule(rule, cell)
        var changes: [RuleFault.Change] = []
        for (path, value) in try cell.member("put")?.members() ?? [] {
            changes.append(RuleFault.Change(path: path, value: .json(value.written)))
        }
        for (path, value) in try cell.member("days")?.members() ?? [] {
            changes.append(RuleFault.Change(path: path, value: .day(try value.integer(-1000...1000))))
        }
        for path in try cell.elements("without") {
            changes.append(RuleFault.Change(path: try path.text(), value: .nothing))
        }
        let echo = try cell.member("again").map { cell throws(CatalogueDefect) in try self.echo(cell, of: kind) }
        guard !changes.isEmpty || echo?.isSameDocument == false else { throw cell.defect("the fault changes nothing") }
        guard Set(changes.map(\.path)).count == changes.count else { throw cell.defect("a path occurs twice") }
        for change in changes { proof?.path(change.path, of: kind, cell) }
        return RuleFault(code: rule, kind: kind, changes: changes, echo: echo)
    }

    private func echo(_ cell: Cell, of kind: String) throws(CatalogueDefect) -> RuleFault.Echo {
        try cell.allow("document", "holding", "unless_followed")
        let document = try cell.text("document")
        guard ["same", "new"].contains(document) else { throw cell.defect("`document` must be `same` or `new`") }
        var holding: [String: String] = [:]
        for (path, code) in try cell.member("holding")?.members() ?? [] {
            holding[path] = try code.text()
            proof?.code(try code.text(), at: path, of: kind, code)
        }
        var follower: String?
        if let other = cell.member("unless_followed") {
            follower = try other.text()
            proof?.kind(try other.text(), other)
        }
        return RuleFault.Echo(isSameDocument: document == "same", holding: holding, unlessFollowed: follower)
    }
}
