package import Logging
package import Storage
import Synchronization

/// Log of a file without which a node can work. A failure is an error, which the status shows. It is logged once until
/// the file works again, because the node can try every second.
package final class FailureLog: Sendable {
    private let loss: String
    private let logger: Logger
    private let hasFailed = Atomic(false)

    /// - Parameter loss: consequence of a failure.
    package init(_ loss: String, logger: Logger) {
        self.loss = loss
        self.logger = logger
    }

    package func watching<Value>(_ work: () throws(StorageError) -> Value) throws(StorageError) -> Value {
        do throws(StorageError) {
            let value = try work()
            hasFailed.store(false, ordering: .relaxed)
            return value
        } catch {
            if !hasFailed.exchange(true, ordering: .relaxed) { logger.error("\(loss): \(error)") }
            throw error
        }
    }
}
