import Law

/// Display names of audit log actions. `AuditLogTexts` has the sentences that the node stores with them.
enum AuditLogActions {
    /// Actions that show persons and records. `act.naming` finds acts that name a person.
    static let looks = [
        "person.find", "record.show", "record.list", "record.history", "account.show", "account.list",
        "discrepancy.show", "discrepancy.list", "person.conflicts", "person.candidates", "person.disclose",
        "journal.show", "feed.read", "record.export", "query.count", "query.list",
        "officer.signed-in", "officer.refused", "act.naming",
    ]

    /// Choices of the filter by action.
    static let filters = looks + ["access.refused", refused, "approval.given"]

    /// Begins the action of an operation that the centre has refused after its commit.
    private static let refused = "act.refused"

    /// Returns the name of an action. An unknown action keeps its code.
    static func name(_ action: String, _ visit: Visit) -> String {
        // Some actions have details after the code: `candidate.judge reviewed 2026/1 2026/2`.
        let code = String(action.prefix { $0 != " " })
        if code == refused, action != code {
            return visit.name(of: .action, code) + ": " + name(String(action.dropFirst(code.count + 1)), visit)
        }
        // Each proceeding of the catalogue has these two under its own code.
        let ending = code.split(separator: ".").last.flatMap { CodeNames.known(.action, String($0)) }
        return (CodeNames.known(.action, code) ?? ending).map { visit($0) } ?? action
    }
}
