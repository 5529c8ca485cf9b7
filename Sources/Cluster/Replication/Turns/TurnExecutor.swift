import Dispatch

/// Runs the jobs of one actor in order, on a thread that may block. A turn waits for its sync, and the shared pool has
/// only one thread per core, none of which may block.
package final class TurnExecutor: SerialExecutor {
    private let queue: DispatchQueue

    package init(label: String) {
        queue = DispatchQueue(label: label, qos: .userInitiated)
    }

    /// Runs a job that no task awaits, in order with the other jobs.
    package func run(_ job: @escaping @Sendable () -> Void) {
        queue.async(execute: job)
    }

    /// Ends the process if the caller is not a job of this executor.
    package func checkIsolated() {
        dispatchPrecondition(condition: .onQueue(queue))
    }

    package func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        queue.async { job.runSynchronously(on: self.asUnownedSerialExecutor()) }
    }
}
