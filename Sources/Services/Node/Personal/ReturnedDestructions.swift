import Logging
import Records
import Roles
import Storage
import Synchronization

/// Blocks and destructions that a recovered centre has lost. Territories bring them back with their reports, and the
/// leader decides them again.
extension CentreService {
    /// Time between two looks for acts that came back.
    private static let returnPause = Duration.milliseconds(500)

    func tendReturnedActs() async {
        // Number of the acts for which nothing is left to do.
        var settled = 0
        var reported: Set<String> = []
        while !Task.isCancelled {
            do {
                // Before the acts are counted, because they come with the report. The entry about a recovery is applied
                // before this node leads or answers its first question.
                let isKnown = node.said.openTerm != nil || node.knownLostActs.withLock { $0 != nil }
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
                guard node.said.openTerm != nil else { return .notLeading }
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

/// Late cards of blocked and destroyed persons (`BlockWork`).
extension CentreService {
    func tendLateCards() async {
        while !Task.isCancelled {
            do {
                if node.said.openTerm != nil { try await blockLateCards() }
                try await Task.sleep(for: Self.returnPause)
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
        logger.notice("blocked later cards of matter \(number) as matter \(act.number)")
    }
}

extension CentreNode {
    /// Returns true while a recovered centre can have data in clear that were blocked or destroyed after its last
    /// entry. Call this only after the node has confirmed a position to read from.
    nonisolated func awaitsLostActs() throws(StorageError) -> Bool {
        if let known = knownLostActs.withLock({ $0 }) { return known }
        let isAwaiting = try store.seats().contains(where: \.isAwaited)
        return knownLostActs.withLock { known in
            known = known ?? isAwaiting
            return known ?? isAwaiting
        }
    }
}
