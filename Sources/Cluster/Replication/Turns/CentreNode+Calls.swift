package import Consensus
package import NodeBase
import Records
package import Roles

/// Calls whose replies come from later turns.
extension CentreNode {
    /// Submits administrative operations to the next turn. The reply comes when all are committed and applied.
    package nonisolated func act(_ acts: [OwnAct]) -> Reply<[OwnOutcome]> {
        let (ticket, reply) = self.acts.open()
        give(.submit(Ticket(ticket), acts))
        return reply
    }

    /// Submits audit log entries for data that was read already. The reply is nil once all entries are committed,
    /// otherwise the reason why they are not.
    nonisolated func look(_ entries: [AccessEntry]) -> Reply<OwnOutcome?> {
        let (ticket, reply) = looks.open()
        give(.submit(Ticket(ticket), entries.map { .look($0) }))
        return reply
    }

    /// Returns an applied index once a query without audit log entry may be answered from it. Returns nil if no leader
    /// confirms the index.
    package nonisolated func readable(_ scope: ReadScope) async -> LogIndex? {
        let (ticket, reply) = reads.open()
        give(.read(Ticket(ticket), scope))
        return await reply.value()
    }

    /// Submits a change of the group or a leadership transfer. The reply comes when the change is applied or refused.
    package nonisolated func change(_ input: (Ticket) -> CentreInput) -> Reply<GroupOutcome> {
        let (ticket, reply) = changes.open()
        give(input(Ticket(ticket)))
        return reply
    }
}
