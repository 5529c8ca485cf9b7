package import Records
import Roles
package import Storage
package import StoreBase
import Wire

/// Decisions of the nation that this territory has received.
extension TerritoryStore {
    package struct ReceivedDecision: Hashable, Sendable {
        package var at: LogAddress
        package var decision: Decision
        /// Reason why the decision has no effect here. Nil if it has effect.
        package var refused: String?
    }

    /// Returns the decisions in the order in which the centre made them.
    package func decisions() throws(StorageError) -> [ReceivedDecision] {
        try file.read { connection in
            return try connection.rows(
                "SELECT at, bytes, refused FROM decisions WHERE at >= ? ORDER BY at", LostActs.end
            ) { select in
                guard case .control(.decision(let decision)) = try EntryCodec.decode(select.bytes(1)).body else {
                    throw StorageError.damaged(file: connection.file, what: "a row of `decisions` holds another entry")
                }
                return ReceivedDecision(
                    at: LogAddress(packed: select.integer(0)), decision: decision,
                    refused: select.isNull(2) ? nil : select.text(2))
            }
        }
    }

    /// Stores the reasons why decisions have no effect here. Nil removes the reason. One transaction for all of them,
    /// because each needs a sync.
    package func mark(_ decisions: [(at: LogAddress, refused: String?)]) throws(StorageError) {
        guard !decisions.isEmpty else { return }
        try file.transaction { connection in
            let update = try connection.statement("UPDATE decisions SET refused = ? WHERE at = ?")
            for (at, refused) in decisions {
                try update.run(refused, at.packed)
            }
        }
    }

    /// Applies all received decisions on top of the program's own editions. Decisions that an earlier start refused are
    /// tried again, because a newer program may know them. Editions that the centre has lost stay in force.
    ///
    /// Removes the index if an edition comes into force late: cards that arrived before were indexed without the terms
    /// of their edition. The caller opens the index afterwards and completes it.
    ///
    /// - Parameters:
    ///   - index: path of the index. No connection may have it open.
    ///   - verified: note of the decisions whose signatures need no further check; nil to verify all.
    /// - Returns: decisions without effect, and the reasons.
    package func restore(
        _ law: LawInForce, index: String, verified: VerifiedDecisions? = nil
    ) throws(StorageError) -> [(at: LogAddress, refusal: NationLaw.Refusal)] {
        var refusals: [(at: LogAddress, refusal: NationLaw.Refusal)] = []
        var accepted: [(at: LogAddress, refused: String?)] = []
        var hasLateEdition = false
        // A refused decision changes nothing, so all of them can share a copy.
        var nation = law.current
        let all = try decisions()
        let count = verified?.count(in: all.map(\.decision)) ?? 0
        nation.prepare(for: all.map(\.decision))
        for (place, received) in all.enumerated() {
            do throws(NationLaw.Refusal) {
                guard received.refused != nil else {
                    try nation.replay(received.decision, isVerified: place < count)
                    continue
                }
                try nation.takeFromCentre(received.decision)
                accepted.append((received.at, nil))
                if case .editionEnacted = received.decision.matter { hasLateEdition = true }
            } catch {
                refusals.append((received.at, error))
            }
        }
        nation.keep(lost: try lostDecisions(beside: nation))
        law.replace(with: nation)
        if refusals.isEmpty { verified?.note(all.map(\.decision), after: count) }
        // The refusals are cleared last. After a crash in between, the next start removes the index again.
        if hasLateEdition { try NodeIndex.remove(path: index) }
        try mark(accepted)
        return refusals
    }

    /// Returns the decisions that this node keeps for a centre that has lost them. Changes nothing.
    package func keptDecisions() throws(StorageError) -> [Decision] {
        try file.read { try LostActs.kept($0).map(\.decision) }
    }

    /// Returns the decisions that the centre has lost and not decided again.
    private func lostDecisions(beside nation: NationLaw) throws(StorageError) -> [Decision] {
        guard recovered.hasLostDecisions else { return [] }
        return try file.transaction { connection in
            try LostActs.settle(hasDownlink: !recovered.awaitsDownlink, connection) { decision in
                decision.editionText.map { !nation.readsCards(of: $0) } ?? false
            }
        }
    }
}
