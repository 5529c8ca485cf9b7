import Contract
import Foundation
import NodeBase

/// Separate threads for queries. A query reads the store and can take seconds.
package final class QuestionThreads: Sendable {
    let threads: WorkThreads

    /// - Parameters:
    ///   - threads: number of queries that run at the same time.
    ///   - waitingMost: maximum number of queries that run or wait. Further ones are refused.
    package init(_ name: String, threads: Int, waitingMost: Int) {
        self.threads = WorkThreads(name, threads: threads, waitingMost: waitingMost)
    }

    /// Runs `body` on these threads, or refuses it if too many queries wait.
    package func answer(_ body: @Sendable () async -> Reply) async -> Reply {
        guard let reply = await threads.run(body) else {
            return .problem(
                NodeError(
                    .busy, "\(threads.waitingMost) queries are waiting already. This one was refused.",
                    remedy: "Try again in a moment."
                ).problem)
        }
        return reply
    }
}

extension QuestionThreads {
    private static let cores = ProcessInfo.processInfo.activeProcessorCount

    /// Threads for long national queries. Only two run at the same time, so that other queries can still read the
    /// store.
    private static let counts = QuestionThreads("counts", threads: 2, waitingMost: Limits.questions)
    /// Threads for web pages. A page can read a file of thousands of cards.
    static let pages = QuestionThreads("pages", threads: max(4, 2 * cores), waitingMost: Limits.questions)
    private static let reads = QuestionThreads("reads", threads: max(4, 2 * cores), waitingMost: Limits.questions)

    static func of(_ row: OperationRow) -> QuestionThreads { row.traits.contains(.isLong) ? counts : reads }
}
