package import Contract
package import Logging
package import NodeBase

/// Journal lines about requests that signed-in officers had no right to make.
package struct RefusedRequests {
    let journal: any SignInAuditLog
    let logger: Logger

    package init(journal: any SignInAuditLog, logger: Logger) {
        self.journal = journal
        self.logger = logger
    }

    package func note(_ operation: Contract.Operation, _ caller: Caller) async {
        var caller = caller
        caller.purpose = operation.id
        do throws(NodeError) {
            try await journal.write("access.refused", caller)
        } catch {
            logger.warning("a refused request of \(caller.officer) is not in the audit log: \(error)")
        }
    }
}
