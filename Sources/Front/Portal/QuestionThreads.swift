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
    /// Each thread can keep a connection to each database, so the limit of open files bounds this number.
    private static let cores = min(32, max(2, ProcessInfo.processInfo.activeProcessorCount))

    private static let checks = QuestionThreads("checks", threads: max(4, cores), waitingMost: Limits.questions)
    private static let short = QuestionThreads("reads", threads: max(4, cores), waitingMost: Limits.questions)
    private static let monitoring = QuestionThreads(
        "monitoring", threads: max(4, cores / 4), waitingMost: Limits.questions)
    private static let lists = QuestionThreads("lists", threads: max(2, cores / 2), waitingMost: Limits.heavyQuestions)
    private static let counts = QuestionThreads(
        "counts", threads: max(2, cores / 4), waitingMost: Limits.heavyQuestions)
    /// Threads for web pages. A page can read a file of thousands of cards.
    static let pages = QuestionThreads(
        "pages", threads: max(4, 2 * ProcessInfo.processInfo.activeProcessorCount), waitingMost: Limits.questions)

    static func of(_ operation: Contract.Operation) -> QuestionThreads {
        switch operation.workload {
        case .checks: checks
        case .short: short
        case .monitoring: monitoring
        case .lists: lists
        case .counts: counts
        }
    }

    /// Runs `body` on the operation's threads. An interruptible operation ends when its client leaves.
    static func answer(_ operation: Contract.Operation, _ body: @Sendable () async -> Reply) async -> Reply {
        let pool = of(operation)
        guard let client = ClientPresence.current, operation.isInterruptible else { return await pool.answer(body) }
        return await pool.answer {
            if client.hasLeft { return .problem(NodeError.clientLeft.problem) }
            let reply = await client.interruptingReads(on: pool.threads, body)
            // An interrupted read must appear neither as a server fault nor as a shorter result.
            return client.hasLeft ? .problem(NodeError.clientLeft.problem) : reply
        }
    }

    /// Encodes a response. A long list must not occupy Swift's shared threads, which accept the wanted checks.
    static func encode<Encoded: Sendable>(
        _ reply: Reply, of operation: Contract.Operation, with encode: @Sendable (Reply) -> Encoded
    ) async -> Encoded {
        guard reply.status == 200, operation.isHeavy else { return encode(reply) }
        return await withTaskExecutorPreference(pages.threads) { encode(reply) }
    }
}

extension NodeError {
    static let clientLeft = NodeError(
        .refused, "The client closed the connection, so the query was stopped.",
        remedy: "Keep the connection open until the response arrives.")
}
