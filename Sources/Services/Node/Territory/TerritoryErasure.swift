import Contract
import Law
import LegalServices
import Logging
import NodeBase
import Records
import Replication
import Roles
import Storage
import StoreBase
import Synchronization
import TerritoryShard
import Vault

/// Rounds through all destroyed data of a territory's node: one at the start, and then one each hour. A correction can
/// arrive after the confirmation of a destruction, and the keyring can come from a backup.
///
/// A round also follows when the copy of another node's log has grown, because that can bring a destroyed block.
struct ErasureRounds {
    static let pause = Duration.seconds(3_600)
    /// Pause between rounds for growing copies, as a multiple of the time that the last round took.
    static let restFactor = 20
    private var next: ContinuousClock.Instant?
    private var restsUntil: ContinuousClock.Instant?
    private var copied: EntryIndex = 0

    /// Runs a round if it is due. A round that throws, or returns false because it must wait, stays due.
    ///
    /// - Parameter copied: number of entries in the copies of other nodes' logs.
    mutating func run(
        at now: ContinuousClock.Instant, copied: EntryIndex = 0, _ erase: () throws(NodeError) -> Bool
    ) throws(NodeError) {
        let hasGrown = copied != self.copied && restsUntil.map { now >= $0 } ?? true
        if let next, now < next, !hasGrown { return }
        let begun = ContinuousClock.now
        guard try erase() else { return }
        (next, restsUntil, self.copied) = (now + Self.pause, now + (.now - begun) * Self.restFactor, copied)
    }
}

/// Deletion of the keys of destroyed data at a territory's node.
///
/// The node confirms each destruction in its own log. A log is ordered, so the confirmation also proves that the centre
/// has everything that the node wrote before.
extension TerritoryService {
    /// Name in the keyring of the number of destructions that this node has confirmed.
    private static let confirmedName = "erased matters"
    /// Time between two looks for new destructions.
    private static let erasurePause = Duration.seconds(1)

    func runErasures() async {
        // A node that never hears the centre must still be able to stop.
        while !node.settled.isReached {
            do { try await Task.sleep(for: Self.erasurePause) } catch { return }
        }
        var rounds = ErasureRounds()
        while !Task.isCancelled {
            do {
                let copied = node.store.formers.reduce(0) { $0 + ($1.kind == .continued ? 0 : $1.held) }
                try rounds.run(at: .now, copied: copied) { () throws(NodeError) in try eraseAll() }
                try await confirmNext()
                try await Task.sleep(for: Self.erasurePause)
            } catch is CancellationError {
                return
            } catch {
                logger.error("a destruction of personal data is not complete here; the node tries again: \(error)")
                try? await Task.sleep(for: .seconds(30))
            }
        }
    }

    /// Deletes the keys of everything that was ever destroyed. Returns false if this must wait.
    ///
    /// With a line, also deletes the used keys of receipts. A receipt from before a destruction can arrive after it,
    /// and contains the destroyed keys. Without a line, other parts of a receipt can still be on their way.
    @discardableResult
    func eraseAll() throws(NodeError) -> Bool {
        let register = law.current.personal
        guard !register.destroyed.isEmpty else { return true }
        guard try erase(register.destroyed.compactMap { register.matters[$0] }) else { return false }
        if node.lines.line.isOpen { try dropUsedReplyKeys() }
        return true
    }

    private func dropUsedReplyKeys() throws(NodeError) {
        try NodeError.translated(BundleKeys(keyring: files.keyring).dropUsed())
    }

    /// True if another part of a receipt can follow at once. All parts have one key, which must stay until then.
    var isTakingReceipt: Bool { lastReceipt.withLock { $0 }.map { .now - $0 < .seconds(5) } ?? false }

    private func confirmNext() async throws(NodeError) {
        guard !isTakingReceipt else { return }
        let register = law.current.personal
        let destroyed = register.destroyed
        let confirmed = try NodeError.translated(
            files.keyring.secret(Self.confirmedName).map { $0.reduce(0) { $0 << 8 | Int($1) } } ?? 0)
        // A centre that lost data, or an older copy of the shard, has fewer. Later ones are then confirmed again.
        if confirmed > destroyed.count { try noteConfirmed(destroyed.count) }
        // The node has the keys of its partner's blocks before the blocks, and finds them only through the entries.
        if confirmed < destroyed.count, await node.standing.lacksCopiedEntries { return }
        for (place, number) in destroyed.enumerated().dropFirst(confirmed) {
            // Clerks can write between the deletion and the confirmation, and these keys stay until the next round. So
            // each matter is confirmed at once.
            guard let matter = register.matters[number], try erase([matter]) else { return }
            // Receipts from before the destruction contain the deleted keys.
            try dropUsedReplyKeys()
            try await ownJournal.write(
                PersonalAct.erasedAction, "matter \(number)", at: UInt64(number), Caller(officer: "node"))
            try noteConfirmed(place + 1)
        }
    }

    private func noteConfirmed(_ count: Int) throws(NodeError) {
        try NodeError.translated(files.keyring.store(bigEndianBytes(UInt64(count)), name: Self.confirmedName))
    }

    /// Deletes the keys of all blocks that these matters name and this node holds. Returns false if this must wait.
    private func erase(_ matters: [PersonalRegister.Matter]) throws(NodeError) -> Bool {
        try NodeError.translating { () throws(StorageError) in
            try TerritoryReseating.dropUsedSeeds(files)
            let blocks = DestroyedBlocks(in: node.store, node.index)
            guard let keys = try blocks.keys(of: matters.flatMap(\.parts), rewritten: rewrittenPersons) else {
                return false
            }
            for (author, own) in keys.sorted(by: { $0.key < $1.key }) {
                let held = own.sorted().filter { node.opener.leafKey(author: AuthorNumber(author), leaf: $0) != nil }
                guard !held.isEmpty else { continue }
                // The keyring comes first: if this throws, the next try finds the same keys in memory.
                try files.keyring.puncture(author: author, leaves: held)
                node.opener.puncture(author: author, held)
            }
            // An earlier run can have deleted keys whose bytes are still in the keyring's log.
            try files.keyring.eraseDestroyed()
            return true
        }
    }

    /// Returns the blocks in which corrections of a record have written destroyed persons of a list anew.
    private func rewrittenPersons(_ entries: [StoredEntry]) -> [RewrittenPersons.Block] {
        guard entries.count > 1 else { return [] }
        let documents = entries.compactMap { document($0) }
        guard let first = documents.first?.entry, let kind = catalogue.edition(on: first.edition).kind(first.kind)
        else { return [] }
        let destroyed = law.current.personal.closures(of: first.record).filter { $0.state == .destroyed }
        return ReadRecord.rewritten(in: documents, destroyed, kind)
    }
}
