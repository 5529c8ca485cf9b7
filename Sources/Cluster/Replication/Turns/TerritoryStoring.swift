import Law
package import Logging
package import NodeBase
package import Records
package import Roles
package import Storage
package import StoreBase
package import TerritoryShard
import Uplink
package import Vault

/// Reads what a turn of a territory needs, and stores what the turn has decided: in keyring, shard, law and index.
package struct TerritoryStoring: Sendable {
    let store: TerritoryStore
    let index: NodeIndex
    let keyring: Keyring
    let opener: BlockOpener
    let law: LawInForce
    private let blind: BlindIndexKey
    private let logger: Logger

    package struct Commit {
        /// Entries of the turn: the node's own, those of other authors, and those of former logs.
        var logs: [[AppendedEntry]]
        /// Marks that the caller must store with `TerritoryStore.mark`.
        package var marks: [(at: LogAddress, refused: String?)]
        /// Time of the shard's transaction.
        var duration: Duration
    }

    package init(
        store: TerritoryStore, index: NodeIndex, keyring: Keyring, opener: BlockOpener, law: LawInForce,
        blind: BlindIndexKey, logger: Logger
    ) {
        self.store = store
        self.index = index
        self.keyring = keyring
        self.opener = opener
        self.law = law
        self.blind = blind
        self.logger = logger
    }

    package func rows(for inputs: [TerritoryInput], _ role: Territory) throws(StorageError) -> TerritoryRows {
        let documents = try index.known(role.reads(for: inputs))
        return TerritoryRows(
            documents: documents,
            local: try role.formerReads(for: inputs).map { wanted throws(StorageError) in
                try store.entries(from: wanted.first, count: wanted.count)
            } ?? [],
            setAside: role.mayIndexQuarantined ? try store.aside.displaced(among: documents) : [],
            digests: try store.digests(of: role.copyReads(for: inputs)))
    }

    /// Returns nil if the turn stores nothing.
    ///
    /// - Parameters:
    ///   - downlink: position of the downlink after the turn.
    ///   - stored: called when the shard has the turn, before the index gets it.
    package func commit(
        _ turn: TerritoryTurn, downlink: DownlinkPosition, stored: () -> Void = {}
    ) throws(StorageError) -> Commit? {
        try keepKeys(of: turn)
        if turn.storesNothing { return nil }
        let decisions = try newDecisions(of: turn)
        let decided = ContinuousClock.now
        try store.commit(turn)
        let duration = ContinuousClock.now - decided
        stored()
        // The decisions come first: an entry of the same turn can need a new edition for its search terms.
        let marks = putInForce(decisions)
        let logs = [turn.appended, foreign(of: turn)] + (try formers(of: turn))
        // Foreign entries come first: a card that this turn has both received and registered must keep its own row.
        for entries in [logs[1], logs[0]] + logs.dropFirst(2) {
            // An incomplete index would record these entries as its latest, and never get the missing rows. The node
            // appends no documents until the index is complete.
            if index.lacks == 0 { try index.insert(entries) }
        }
        if index.lacks == 0, !logs[1].isEmpty {
            // The downlink can deliver a partner's entry beyond the end of the local copy, without extending the copy.
            let copies = store.formers.filter { $0.kind != .continued }
            try index.insert([], upTo: copies.map { LogAddress(author: $0.author, index: $0.local) })
        }
        if index.lacks == 0, !turn.taken.isEmpty, store.formers.contains(where: { $0.kind != .continued }) {
            let indexing = TerritoryIndexing(
                store: store, index: index, opener: opener, blind: blind, catalogue: law.catalogue)
            try indexing.follow(logs.dropFirst().flatMap { $0 })
            if decisions.contains(where: { $0.decision.editionText != nil }) {
                try indexing.retryUnread(isStart: false)
            }
        }
        if !turn.taken.isEmpty { try index.cover(downlink: downlink) }
        return Commit(logs: logs, marks: marks, duration: duration)
    }

    /// Returns other authors' entries that arrived in this turn, in order, with their search terms.
    private func foreign(of turn: TerritoryTurn) -> [AppendedEntry] {
        turn.taken.compactMap { item in
            guard case .entry(let entry, let salt, _) = item else { return nil }
            return TerritoryIndexing.withTerms(
                entry, salt: salt, opener: opener, blind: blind, catalogue: law.catalogue)
        }
    }

    /// Returns the entries of the territory's other logs that arrived in this turn, log by log. Those of another node
    /// get their content and search terms. Those of a former seat stay encrypted until the downlink is complete.
    private func formers(of turn: TerritoryTurn) throws(StorageError) -> [[AppendedEntry]] {
        try turn.formers.map { log throws(StorageError) in
            let entries = turn.taken.compactMap { item in
                if case .former(let entry, _) = item, entry.at.author == log.author { entry } else { nil }
            }
            guard log.kind != .continued, let first = entries.first else { return entries }
            let catalogue = law.catalogue
            var salt = try store.salt(of: first.at) ?? 0
            return entries.map { entry in
                if case .control(.started(let next, _)) = entry.entry.body { salt = next }
                return TerritoryIndexing.withTerms(
                    entry, salt: salt, opener: opener, blind: blind, catalogue: catalogue)
            }
        }
    }

    /// Returns the received decisions that this node does not know. A downlink that starts again also brings known
    /// ones, which must not replace later ones.
    private func newDecisions(of turn: TerritoryTurn) throws(StorageError) -> [(at: LogAddress, decision: Decision)] {
        var decisions: [(at: LogAddress, decision: Decision)] = []
        for case .decision(let at, _, let decision) in turn.taken {
            if try !store.holdsDecision(at) { decisions.append((at, decision)) }
        }
        return decisions
    }

    /// Applies the centre's decisions to the law in force here.
    ///
    /// - Returns: marks for the store: which decisions have no effect, and why. If a mark is not stored, the next start
    ///   checks the decision again.
    private func putInForce(
        _ decisions: [(at: LogAddress, decision: Decision)]
    ) -> [(at: LogAddress, refused: String?)] {
        var marks: [(at: LogAddress, refused: String?)] = []
        for (at, decision) in decisions {
            let refusal = law.refusal(of: decision)
            marks.append((at, refusal.map { "\($0)" }))
            if let refusal {
                logger.error("decision \(at.index) of the centre has no effect here: \(refusal)")
            } else {
                logger.notice("in force: \(decision.matter.action), act \(decision.act.number)")
            }
        }
        if !marks.isEmpty { opener.learn(law.catalogue) }
        return marks
    }

    /// Stores granted keys. This must happen before the turn stores the entries that the keys decrypt.
    private func keepKeys(of turn: TerritoryTurn) throws(StorageError) {
        for case .entry(_, _, let keys) in turn.taken where !keys.isEmpty {
            try keyring.grant(keys.map { ($0.author.number, $0.leaf, $0.key) })
            for key in keys { opener.grant(author: key.author.number, leaf: key.leaf, key: key.key) }
        }
        if !turn.keys.isEmpty { try keyring.complete(with: turn.keys.map { ($0.author, $0.node) }) }
        for author in Set(turn.keys.map(\.author)) { opener.learn(author: author, tree: try keyring.tree(of: author)) }
        for case .bundleEpoch(let epoch) in turn.taken {
            try BundleKeys(keyring: keyring).learn(epoch.number, key: epoch.key)
        }
    }
}
