package import Admin
package import CentreState
package import Logging
import NodeBase
import Records
package import Replication
import Roles
import Storage
import Synchronization

/// Decisions that a recovered centre has lost. Territories bring them back with their reports, and the leader decides
/// them again (`LostDecisionReplay`).
package struct ReturnedDecisions {
    let store: CentreStore
    let node: CentreNode
    let keys: CentreKeys
    let decisions: DecisionOperations
    let logger: Logger

    package init(store: CentreStore, node: CentreNode, keys: CentreKeys, decisions: DecisionOperations, logger: Logger)
    {
        self.store = store
        self.node = node
        self.keys = keys
        self.decisions = decisions
        self.logger = logger
    }

    /// Time between two looks for acts that came back.
    private static let returnPause = Duration.milliseconds(500)
    private static let failurePause = Duration.seconds(5)

    package func tendReturnedActs() async {
        // Number of the acts for which nothing is left to do.
        var settled = 0
        var reported: Set<String> = []
        while !Task.isCancelled {
            do {
                // Before the acts are counted, because they come with the report. The entry about a recovery is applied
                // before this node leads or answers its first question.
                let isKnown = node.published.openTerm != nil || node.knownLostActs.withLock { $0 != nil }
                let isReported = try isKnown && isReported()
                let count = try store.returnedActCount()
                let round = count > settled ? try await decideAgain(&reported) : .complete
                if round == .complete { settled = count }
                if round != .notLeading { node.examinedLostActs.withLock { $0 = count } }
                if round != .notLeading, isReported { node.knownLostActs.withLock { $0 = false } }
                try await Task.sleep(for: round == .failed ? Self.failurePause : Self.returnPause)
            } catch is CancellationError {
                return
            } catch {
                logger.error("decisions that the centre has lost are not back yet: \(error)")
                try? await Task.sleep(for: Self.failurePause)
            }
        }
    }

    private enum Round {
        /// Another node must decide.
        case notLeading
        /// Destructions wait for records that territories send again.
        case waiting
        /// A decision was refused. The next round tries it again, after a longer pause.
        case failed
        case complete
    }

    /// Decides the returned acts that are not in force.
    ///
    /// - Parameter reported: acts whose refusal is in the log of this node already.
    private func decideAgain(_ reported: inout Set<String>) async throws -> Round {
        var round = try LostDecisionReplay(store: store, credentials: keys.credentials(), isOwnKey: decisions.signs)
        var failed: [UnrestoredDecision] = []
        while let step = try round.next() {
            do throws(NodeError) {
                switch step {
                case .refused: continue
                case .decide(let decision), .commit(let decision):
                    guard node.published.openTerm != nil else { return .notLeading }
                    if case .commit = step { try await decisions.commit(decision) } else { try await sign(decision) }
                    logger.notice(
                        "decided again what the centre had lost: \(decision.matter.action), act \(decision.act.number)")
                }
            } catch {
                // A refused edition or sender must not keep the blocks after it from coming back.
                guard error.code == .refused, case .decide(let decision) = step else { throw error }
                if case .personal = decision.matter { throw error }
                failed.append(UnrestoredDecision(decision, reason: "\(error)"))
            }
        }
        let unrestored = round.unrestored + failed
        node.unrestored.withLock { $0 = unrestored }
        for one in unrestored where reported.insert(one.name).inserted {
            logger.error("the centre has lost \(one.name), and cannot decide it again: \(one.reason)")
        }
        return !failed.isEmpty ? .failed : round.isWaiting ? .waiting : .complete
    }

    private func sign(_ decision: Decision) async throws(NodeError) {
        let act = decision.act
        try await decisions.decide(
            [decision.matter], ActRequest(number: act.number, date: act.date, basis: act.basis),
            Caller(officer: act.officer))
    }

    /// Returns true if the node may answer questions about persons once the returned acts are in force: a territory has
    /// reported, or no territory is awaited.
    private func isReported() throws(StorageError) -> Bool {
        guard node.knownLostActs.withLock({ $0 ?? true }) else { return true }
        return try !store.awaitsLostDecisions()
    }
}
