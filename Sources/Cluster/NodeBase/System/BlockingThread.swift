package import Dispatch

/// Runs tasks that wait for the disk on a thread of their own. The shared pool has only one thread per core, none of
/// which may block, because registrations need them.
package final class BlockingThread: TaskExecutor {
    private let queue: DispatchQueue

    package init(_ label: String, qos: DispatchQoS = .utility) {
        queue = DispatchQueue(label: label, qos: qos)
    }

    package func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        queue.async { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
    }

    /// Thread that deletes the keys of destroyed data. Each deletion needs several syncs.
    package static let erasures = BlockingThread("esep.erasures")
    /// Thread that completes the search index after a start.
    package static let indexing = BlockingThread("esep.indexing")
}
