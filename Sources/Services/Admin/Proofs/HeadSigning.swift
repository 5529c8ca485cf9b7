package import Logging
import NodeBase
package import Replication

/// Background task that signs the head of the tree over all logs.
package struct HeadSigning {
    let node: CentreNode
    let lead: GroupLeadership
    let heads: HeadOperations
    let logger: Logger

    package init(node: CentreNode, lead: GroupLeadership, heads: HeadOperations, logger: Logger) {
        self.node = node
        self.lead = lead
        self.heads = heads
        self.logger = logger
    }

    /// Time between two looks whether a head is due.
    private static let headPause = Duration.seconds(300)

    /// Signs a head every hour while this node leads, until the task is cancelled.
    ///
    /// - Parameter isAuthorityReplaced: true to look as soon as the node leads. Auditors cannot check a head of the
    ///   former authority with the present certificate.
    package func tendHeads(isAuthorityReplaced: Bool) async {
        var pause = isAuthorityReplaced ? .milliseconds(250) : Self.headPause
        while !Task.isCancelled {
            do {
                try await Task.sleep(for: pause)
                guard node.published.openTerm != nil, lead.isOpen else { continue }
                pause = Self.headPause
                let last = try heads.lastSigned() ?? 0
                if SystemClock.wallMilliseconds >= last + HeadOperations.periodMilliseconds {
                    _ = try await heads.sign()
                }
            } catch is CancellationError {
                return
            } catch {
                logger.error("the head of the tree over all logs was not signed: \(error)")
            }
        }
    }
}
