import Consensus
import Law
package import Records
import Roles
package import Storage
import StoreBase
import Wire

/// Applies decisions and keys that hold for every node, and sends them to all territories.
struct NationalDecisions: ApplyComponent {
    let apply: CentreApply

    /// Applies a decision. A decision without effect is refused; its entry stays in the log.
    func decide(_ decision: Decision, at: LogAddress, index: LogIndex) throws -> OwnOutcome {
        var nation = law.nation
        if let refusal = try ReturnedActRows(apply: apply).refusal(of: decision, in: &nation) {
            return .refused(code: refusal.code, reason: "\(refusal)")
        }
        if case .editionEnacted = decision.matter,
            let table = FactTable.all(of: nation.catalogue).first(where: { !$0.isPossible })
        {
            return .refused(code: "edition", reason: "\(table.kind) has more facts than a table has columns")
        }
        let before = law.nation
        apply.move(to: nation)
        if case .editionEnacted(let text) = decision.matter {
            try makeTables()
            try ReturnedActRows(apply: apply).noteEnacted(text)
            try apply.proceedings.moveTerms(from: text.from)
        }
        try apply.inPlaceDerivation.begin(since: before)
        try apply.senderHolds.note(decision, since: before)
        let insert = try connection.statement("INSERT INTO decision(at) VALUES(?)")
        try insert.run(at.packed)
        if case .personal(let act) = decision.matter {
            try PersonalDataErasure(apply: apply).take(act, index: index)
            try RestrictionPropagation(apply: apply).take(act)
        }
        try apply.registryActs.repeatClosure(in: decision, at: at, index: index)
        try apply.sendToAll(entry: at)
        return .recorded(at: at, index: index)
    }

    /// Adds a key for bundles. Key numbers have no gaps, so the second of two concurrent requests is refused.
    func begin(_ epoch: BundleEpoch, at: LogAddress, index: LogIndex) throws -> OwnOutcome {
        let last = try CentreStore.bundleEpochs(connection).last?.number ?? 0
        guard epoch.number == last + 1 else {
            return .refused(
                code: "bundle-epoch", reason: "epoch \(last + 1) of the bundles' keys comes next, not \(epoch.number)")
        }
        let insert = try connection.statement(
            "INSERT INTO bundle_epoch(number, key, open_from, at) VALUES(?, ?, ?, ?)")
        try insert.run(Int64(epoch.number), epoch.key, Int64(epoch.openFrom), at.packed)
        try apply.sendToAll(entry: at)
        return .recorded(at: at, index: index)
    }

    /// Creates the tables and columns of all editions.
    func makeTables() throws {
        for (_, table) in law.tables.sorted(by: { $0.key < $1.key }) {
            try table.make(in: connection)
            let needsIndex = !table.termColumns.isEmpty && !apply.isTrial
            if needsIndex { try table.makeIndexes(in: connection) }
            guard statements.sets.contains(.next) else { continue }
            try table.make(in: connection, set: .next)
            if needsIndex { try table.makeIndexes(in: connection, set: .next) }
        }
        statements.forgetFacts()
    }

    /// Sends all decisions to a territory that is seated for the first time, before anything else.
    func sendAll(to territory: String) throws {
        let addresses: [LogAddress] = try connection.rows("SELECT at FROM decision ORDER BY at") {
            LogAddress(packed: $0.integer(0))
        }
        for at in addresses { try apply.downlinks.send(entry: at, to: territory) }
    }
}

extension CentreStore {
    /// A decision with the address and time of its entry.
    package struct TakenDecision: Hashable, Sendable {
        package var at: LogAddress
        package var stamp: Stamp
        package var decision: Decision
    }

    /// Returns all decisions in the order of their entries.
    package func decisions() throws(StorageError) -> [TakenDecision] {
        try file.read { try Self.decisions($0) }
    }

    static func decisions(_ connection: Connection) throws -> [TakenDecision] {
        // A plain JOIN would read the whole archive, because it has the wanted order, too.
        let select = try connection.statement(
            """
            SELECT archive.at, archive.bytes FROM decision CROSS JOIN archive ON archive.at = decision.at
            ORDER BY decision.at
            """)
        var decisions: [TakenDecision] = []
        while try select.next() {
            let entry = try EntryCodec.decode(select.bytes(1))
            guard case .control(.decision(let decision)) = entry.body else {
                throw StorageError.damaged(file: connection.file, what: "a row of `decision` names another entry")
            }
            decisions.append(
                TakenDecision(at: LogAddress(packed: select.integer(0)), stamp: entry.stamp, decision: decision))
        }
        return decisions
    }

    /// Returns the law after all stored decisions.
    ///
    /// - Parameters:
    ///   - base: the law by the program's own editions.
    ///   - verified: nil to verify all signatures.
    static func law(
        _ base: NationLaw, _ verified: VerifiedDecisions?, _ connection: Connection
    ) throws -> NationLaw {
        var law = base
        let all = try decisions(connection)
        let count = verified?.count(in: all.map(\.decision)) ?? 0
        law.prepare(for: all.map(\.decision))
        for (place, taken) in all.enumerated() {
            do throws(NationLaw.Refusal) {
                try law.replay(taken.decision, isVerified: place < count)
            } catch {
                throw StorageError.damaged(
                    file: connection.file, what: "decision \(taken.decision.act.number) cannot be applied: \(error)")
            }
        }
        verified?.note(all.map(\.decision), after: count)
        return law
    }
}
