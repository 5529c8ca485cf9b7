package import Admin
package import CentreState
package import Logging
import NodeBase
import Records
package import Replication
package import StoreBase

/// Background task that blocks late cards of blocked and destroyed persons (`RestrictionPropagation`).
package struct LateCardRestriction {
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

    /// Time between two searches for late cards.
    private static let pause = Duration.milliseconds(500)

    package func tendLateCards() async {
        while !Task.isCancelled {
            do {
                if node.published.openTerm != nil { try await blockLateCards() }
                try await Task.sleep(for: Self.pause)
            } catch is CancellationError {
                return
            } catch {
                logger.error("a later card of a blocked or destroyed person is not blocked yet: \(error)")
                try? await Task.sleep(for: .seconds(5))
            }
        }
    }

    /// Blocks late cards by the act that has closed the other data of the person. An officer then decides about them.
    ///
    /// - Throws: the reason why an act was refused. The cards of all other matters are blocked nevertheless.
    private func blockLateCards() async throws {
        var refused: [UInt32: NodeError] = [:]
        var count = 0
        repeat {
            count = refused.count
            let late = try store.personalData.lateCards(except: Set(refused.keys))
            for (number, cards) in Dictionary(grouping: late, by: \.matter).sorted(by: { $0.key < $1.key }) {
                do throws(NodeError) {
                    try await block(cards.flatMap(\.line.parts), of: number)
                } catch {
                    // Without a quorum, the other acts would fail, too.
                    guard error.code == .refused || error.code == .invalid else { throw error }
                    refused[number] = error
                }
            }
        } while refused.count > count
        if let refusal = refused.min(by: { $0.key < $1.key }) { throw refusal.value }
    }

    /// Blocks these parts of late cards by the act of a matter.
    private func block(_ late: [PersonalAct.Part], of number: UInt32) async throws(NodeError) {
        let register = law.current.personal
        guard let matter = register.matters[number] else { return }
        var parts: [PersonalAct.Part] = []
        for part in late where !parts.contains(part) { parts.append(part) }
        let act = PersonalAct(
            .block, number: register.next, parts: parts, ground: matter.ground, day: SystemClock.today)
        try await decisions.decide(
            [.personal(act)],
            ActRequest(number: matter.begun.number, date: matter.begun.date, basis: matter.begun.basis),
            Caller(officer: "node"))
        logger.notice("blocked later cards of restriction case \(number) as restriction case \(act.number)")
    }
}
