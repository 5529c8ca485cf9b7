import Contract
import Foundation
package import NodeBase
import Roles
import Uplink

extension TerritoryNode {
    /// Sends a query to the centre and returns the answer.
    package nonisolated func askCentre(_ question: [UInt8], patience: Duration) async throws(NodeError) -> [UInt8] {
        guard let session = lines.newest else {
            var unsent = NodeError.noLine
            unsent.isDefinite = true
            throw unsent
        }
        let (number, reply) = questions.open()
        let begun = ContinuousClock.now
        lines.send(.question(number: number, bytes: question), to: session)
        // If the connection closed before the query was registered, the close did not cancel the query.
        if lines.newest != session { questions.give(number, nil) }
        let questions = questions
        let giveUp = Task {
            try await Task.sleep(for: patience)
            questions.give(number, nil)
        }
        defer { giveUp.cancel() }
        guard let answer = await reply.value() else {
            throw ContinuousClock.now - begun < patience ? .noLine : .centreTimedOut
        }
        return answer
    }
}

extension NodeError {
    fileprivate static let centreTimedOut = NodeError(
        .timedOut, "The centre did not answer within 30 seconds.",
        remedy: "Ask for less, for example a smaller limit, or repeat the query later.", isDefinite: false)
}
