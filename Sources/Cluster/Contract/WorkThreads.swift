import Foundation
import Synchronization

/// Fixed number of threads for work that keeps a core busy or waits for the disk.
///
/// Swift's shared threads are only as many as the machine's cores, and heartbeats and the registration of documents
/// need them. An `OperationQueue` takes its threads from the same pool, so it would occupy them, too. These threads run
/// until the process ends.
package final class WorkThreads: TaskExecutor {
    package let waitingMost: Int
    private let name: String
    private let waiting = Atomic<Int>(0)
    private let jobs = Mutex<[UnownedJob]>([])
    private let added = DispatchSemaphore(value: 0)

    /// - Parameters:
    ///   - threads: number of pieces of work that run at the same time.
    ///   - waitingMost: maximum number of pieces of work that run or wait. `run` refuses further ones.
    package init(_ name: String, threads: Int, waitingMost: Int) {
        self.name = name
        self.waitingMost = waitingMost
        for _ in 0..<threads {
            Thread.detachNewThread {
                Thread.current.name = name
                self.runJobs()
            }
        }
    }

    /// True if the caller runs on one of these threads.
    package var isCurrent: Bool { Thread.current.name == name }

    package func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        jobs.withLock { $0.append(job) }
        added.signal()
    }

    private func runJobs() {
        while true {
            added.wait()
            let job = jobs.withLock { $0.removeFirst() }
            job.runSynchronously(on: asUnownedTaskExecutor())
        }
    }

    /// Runs `body` on these threads. Returns nil at once if too much work waits.
    package func run<Value: Sendable, Failure: Error>(
        _ body: @Sendable () async throws(Failure) -> Value
    ) async throws(Failure) -> Value? {
        defer { waiting.subtract(1, ordering: .relaxed) }
        guard waiting.add(1, ordering: .relaxed).newValue <= waitingMost else { return nil }
        let value = try await withTaskExecutorPreference(self, operation: body)
        return value
    }
}
