package import Admin
package import CentreState
package import Logging
import NodeBase
import Records
package import Replication
import Roles
import Storage
import Synchronization
package import TerritoryShard

/// Blocks and destructions that a recovered centre has lost. Territories bring them back with their reports, and the
/// leader decides them again.
package struct ReturnedDestructions {
    let store: CentreStore
    let law: LawInForce
    let node: CentreNode
    let decisions: DecisionOperations
    let logger: Logger

    package init(store: CentreStore, law: LawInForce, node: CentreNode, decisions: DecisionOperations, logger: Logger) {
        self.store = store
        self.law = law
        self.node = node
        self.decisions = decisions
        self.logger = logger
    }

    /// Time between two looks for acts that came back.
    private static let returnPause = Duration.milliseconds(500)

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
                if round != .notLeading, isReported { node.knownLostActs.withLock { $0 = false } }
                try await Task.sleep(for: Self.returnPause)
            } catch is CancellationError {
                return
            } catch {
                logger.error("acts about personal data that the centre has lost are not back yet: \(error)")
                try? await Task.sleep(for: .seconds(5))
            }
        }
    }

    private enum Round {
        /// Another node must decide.
        case notLeading
        /// Destructions wait for records that territories send again.
        case waiting
        case complete
    }

    /// Decides the returned acts that are not in force.
    ///
    /// - Parameter reported: acts whose refusal is in the log of this node already.
    private func decideAgain(_ reported: inout Set<String>) async throws -> Round {
        let awaitsEntries = try store.seats().contains(where: \.isAwaited)
        var acts = ReturnedActs()
        var round = Round.complete
        for decision in try store.returnedActs() {
            guard case .personal(let lost) = decision.matter else { continue }
            switch acts.step(lost, by: decision.act, in: law.current.personal) {
            case .inForce: continue
            case .refused(let refusal):
                let name = "\(lost.verb.action) of matter \(lost.number), act \(decision.act.number)"
                guard reported.insert(name).inserted else { continue }
                logger.error(
                    "the centre has lost \(name), and cannot decide it again: \(refusal.reason); \(refusal.remedy)")
            case .decide(let act):
                guard node.published.openTerm != nil else { return .notLeading }
                if act.verb == .destroy, awaitsEntries, try !hasRecords(of: act.number) {
                    round = .waiting
                    continue
                }
                try await decisions.decide(
                    [.personal(act)],
                    ActRequest(number: decision.act.number, date: decision.act.date, basis: decision.act.basis),
                    Caller(officer: decision.act.officer))
                logger.notice("decided again what the centre had lost: \(act.verb.action), matter \(act.number)")
                // Later acts of the matter need its new number.
                _ = acts.step(lost, by: decision.act, in: law.current.personal)
            }
        }
        return round
    }

    /// Returns true if the centre has all records of a matter.
    private func hasRecords(of matter: UInt32) throws(StorageError) -> Bool {
        let records = Set(law.current.personal.matters[matter]?.parts.map(\.record) ?? [])
        return try store.index.known(records.sorted()).count == records.count
    }

    /// Returns true if the node may answer questions about persons once the returned acts are in force: a territory has
    /// reported, or no territory is awaited.
    private func isReported() throws(StorageError) -> Bool {
        guard node.knownLostActs.withLock({ $0 ?? true }) else { return true }
        let seats = try store.seats()
        return !seats.contains(where: \.isAwaited) || seats.contains { $0.gathering?.told != nil }
    }
}
