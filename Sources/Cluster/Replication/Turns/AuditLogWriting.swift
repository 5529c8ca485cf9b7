package import NodeBase

/// Node of the centre that lets code in the same process write to the audit log.
package protocol AuditLogWriting: Sendable {
    /// Encrypts `terms` into an audit log entry. Returns when a quorum holds the entry and this node has applied it.
    /// - Throws: If this node does not lead, or if the outcome is unknown.
    func writeJournal(_ action: String, terms: String, _ caller: Caller) async throws(NodeError)
}
