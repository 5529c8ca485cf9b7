package import CentreState
import Contract
package import Logging
package import NodeBase
import Records
import Roles
import Storage
package import Transport
import Uplink
import Wire

/// Compares the checkpoint in each hello with the store, before the role sees the hello (design, "Centre behind").
package struct RollbackWatch: Sendable {
    let checkpoints: Checkpoints
    private let node: CentreNode
    private let logger: Logger

    package init(checkpoints: Checkpoints, node: CentreNode, logger: Logger) {
        self.checkpoints = checkpoints
        self.node = node
        self.logger = logger
    }

    /// Returns the refusal of a message that opens a session; nil if the role may process the message.
    func refusal(of message: UplinkMessage, from name: String) async -> Refusal? {
        let shown: [UInt8]
        switch message {
        case .hello(let hello): shown = hello.checkpoint
        case .reseat: shown = []
        default: return nil
        }
        // With this code the territory keeps registering, and connects soon after the recovery.
        do throws(NodeError) {
            return try await isRolledBack(shown, from: name) ? Refusal(code: .overloaded, reason: Rollback.reason) : nil
        } catch {
            return Refusal(code: .overloaded, reason: "\(error)")
        }
    }

    /// Returns true if a rollback is known, or if this checkpoint proves one. The proof is then committed.
    ///
    /// - Parameter isDryRun: true to throw in place of committing a new proof.
    func isRolledBack(_ shown: [UInt8], from name: String, isDryRun: Bool = false) async throws(NodeError) -> Bool {
        let store = node.store
        // A new leader can lack committed entries in its store: those of the checkpoint, a rollback or a recovery.
        if node.published.openTerm == nil { try await catchUp() }
        if try NodeError.translated(store.rollback()) != nil { return true }
        guard try NodeError.translated(checkpoints.evidence(in: shown, from: name)) != nil else { return false }
        // A deposed leader lacks the entries of its successor.
        try await catchUp()
        guard let entry = try NodeError.translated(checkpoints.evidence(in: shown, from: name)) else { return false }
        if isDryRun {
            throw NodeError(
                NodeError.rolledBack.code,
                "This bundle proves that the centre was reset to an older state. Nothing was changed.",
                remedy: NodeError.rolledBack.remedy, field: "checkpoint")
        }
        logger.critical("\(name) has proved that \(Rollback.reason)")
        // If the entry is not committed, the next hello of the refused node proposes it again.
        _ = await node.act([.control(entry)]).value()
        for (_, connection) in node.lines.all where connection.peer?.name != name { connection.close(Rollback.reason) }
        return true
    }

    private func catchUp() async throws(NodeError) {
        guard await node.readable(.journal) == nil else { return }
        throw NodeError(.noLeader, "This node does not lead the centre now. Nothing was done.", remedy: "Try again.")
    }
}

extension Checkpoints {
    package init(store: CentreStore, _ authority: Authority) throws(NodeError) {
        let key: String
        do throws(TransportError) {
            key = try authority.keyPEM()
        } catch {
            throw NodeError(.inner, "The key of the authority cannot be read: \(error).")
        }
        self.init(store: store, authorityKey: key)
    }
}
