/// Operation of `/v1`, declared once, with its row, in the files beside this one.
package struct Operation: Sendable {
    /// The `operationId` of the API description. Programs rely on it.
    package let id: String
    package let row: OperationRow

    init(_ id: String, _ row: OperationRow) {
        self.id = id
        self.row = row
    }

    /// Sections of the reference page.
    package static let sections: [(title: String, operations: [Operation])] = [
        ("Documents and records", records), ("Proceedings", proceedings),
        ("Persons and accounts", subjects), ("Personal data", personal), ("Rights of persons", rights),
        ("Held cards", held), ("Standings", standings),
        ("Findings and reports", reports), ("Queries", queries),
        ("Officers", officers), ("Senders, bodies, editions and rules", acts), ("Catalogue", catalogue),
        ("Nodes and the centre's group", nodes), ("Proofs for auditors", proofs), ("Bundles", bundles),
    ]

    package static let all = sections.flatMap(\.operations)

    /// True if the operation only reads, so that a caller can repeat it after any failure.
    package var isRead: Bool { row.effect == .reads }

    package func has(_ trait: OperationRow.Trait) -> Bool { row.traits.contains(trait) }

    /// True if the request has the member `dry_run`, with which it is checked in full and changes nothing.
    package var hasDryRun: Bool {
        guard case .one(let type)? = row.request else { return false }
        return type.schema.shape.json["properties"]?["dry_run"] != nil
    }

    package func isDryRun(_ body: [UInt8]) -> Bool {
        hasDryRun && (try? JSONReader.read(body))?["dry_run"] == .bool(true)
    }

    /// Header field that marks an answer which can lack records. Lists and files have no place for a member.
    package static let incompleteField = "Esep-Incomplete"
    /// Value of that field at a territory's node that still lacks records of its territory.
    package static let rebuildingMark = "rebuilding"
    /// Header field with the damaged records that a list omits.
    package static let unreadableField = "Esep-Unreadable"
    /// Header field of a list of account entries, with the number of acts that keep entries off such lists.
    package static let blocksField = "Esep-Blocks"

    /// Header field of `/readyz` with the cluster's id. A territory's node appends a slash and the territory.
    package static let clusterField = "Esep-Cluster"

    // Values for the examples of requests.
    static let exampleAct = ActFields(number: "17-o", date: "2026-03-31", basis: "Order 25, item 4")
    static let exampleBasis = "case 75-1"
    static let examplePurpose = "check before a trial"

    /// Returns the request path with these names filled in. Slashes of a number stay.
    package func path(_ names: [String: String] = [:]) -> String {
        let parts = row.path.split(separator: "/").map { part in
            guard part.hasPrefix("{") else { return String(part) }
            let name = String(part.dropFirst().dropLast())
            return PercentCoding.encode(names[name] ?? "", keepSlashes: name == "number")
        }
        return "/" + parts.joined(separator: "/")
    }

    /// Returns the decoded parts of the request path, with these names filled in.
    package func segments(_ names: [String: String]) -> [String] {
        row.path.split(separator: "/").flatMap { part -> [String] in
            guard part.hasPrefix("{") else { return [String(part)] }
            let name = String(part.dropFirst().dropLast())
            let value = names[name] ?? ""
            return name == "number" ? value.split(separator: "/").map(String.init) : [value]
        }
    }
}

extension Operation: Hashable {
    package static func == (one: Operation, other: Operation) -> Bool { one.id == other.id }

    package func hash(into hasher: inout Hasher) { hasher.combine(id) }
}
