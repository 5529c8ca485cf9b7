package import Consensus
package import Records
package import Storage
package import Vault
import Wire

/// Files of a stopped node of the centre, read to plan a recovery after a lost quorum.
///
/// Only the Raft log, the authors and the digests of the archive are read. Nothing is applied or derived, so a store
/// that could not start can still be read. If the disk has lost a part of the Raft log, the log ends before that part.
package struct StoppedCentreFiles {
    /// Author of a log, and the part of the log that this store holds.
    package struct Author: Hashable, Sendable {
        package var number: AuthorNumber
        package var role: String
        package var territory: String
        package var name: String
        package var frontier: EntryIndex
        package var digest: Digest
        /// Last entry including entries in the Raft log that are not applied.
        package var logged: EntryIndex
    }

    /// Entry of the Raft log without its bytes.
    package struct Line: Hashable, Sendable {
        package enum Content: Hashable, Sendable {
            case nothing
            /// `audit` describes the audit log entries of the change.
            case membership(Membership, audit: [String] = [])
            case batch(author: AuthorNumber, first: EntryIndex, last: EntryIndex)
            /// Entries of the centre itself, each described in a few words.
            case own([String])
            /// The bytes are damaged or have an unknown format.
            case unreadable
        }

        package var index: LogIndex
        package var term: Term
        package var content: Content
    }

    let file: DatabaseFile
    let log: RaftStore
    private let cluster: [UInt8]

    /// - Parameters:
    ///   - path: path of the store.
    ///   - log: path of the Raft log.
    ///   - isReadOnly: true to open both read-only. If the log has not begun, both are opened for writing.
    package init(path: String, log: String, owner: FileOwner, isReadOnly: Bool) throws(StorageError) {
        guard SmallFile.exists(path) else { throw .damaged(file: path, what: "it is missing") }
        cluster = owner.cluster
        let hasSegments = try !RaftSegment.numbers(in: log).isEmpty
        let isReadOnly = isReadOnly && hasSegments
        let file = try DatabaseFile(
            path: path, schema: CentreSchema.schema, owner: owner, durability: .durable,
            pageSize: CentreSchema.pageBytes,
            isReadOnly: isReadOnly)
        self.file = file
        let applied = try file.read { try CentreStore.applied($0) }
        let opened =
            try isReadOnly
            ? RaftStore(folder: log, owner: owner, applied: applied, use: .readOnly)
            : RaftStore(path: log, owner: owner, founding: .joining, store: file, use: .recovering)
        self.log = opened
    }

    /// Part of the Raft log that the disk has lost; nil if the node can vote.
    package var damage: RaftDamage? { log.damage }

    package func close() throws(StorageError) {
        try log.close()
        try file.close()
    }

    /// Copies the store and its log. Called before a recovery changes them.
    package func copy(to path: String, log other: String) throws(StorageError) {
        try SmallFile.remove([path, path + "-wal", path + "-shm", path + "-journal"])
        try file.copy(to: path)
        try SmallFile.sync(path)
        try log.copy(to: other)
        try SmallFile.syncFolder(of: path)
    }

    /// Returns the state with which the replica would start.
    package func stored() throws(StorageError) -> StoredState {
        log.stored(applied: try file.read { try CentreStore.applied($0) })
    }

    /// Returns the generation of the last recovery, even if that is not applied yet.
    package func generation() throws(StorageError) -> UInt32 {
        var (generation, applied) = try file.read { (try CentreStore.generation($0), try CentreStore.applied($0)) }
        for case .recovered(let recovery) in try log.controls(after: applied) {
            generation = max(generation, recovery.generation)
        }
        return generation
    }

    /// Returns the greatest applied stamp and the latest time of a leader.
    package func clock() throws(StorageError) -> (stamp: Stamp, leaderMilliseconds: UInt64) {
        try file.read { connection in
            let select = try connection.statement("SELECT stamp, leader FROM applied WHERE id = 1")
            defer { select.reset() }
            guard try select.next() else { return (Stamp(bits: 0), 0) }
            return (Stamp(bits: UInt64(bitPattern: select.integer(0))), UInt64(bitPattern: select.integer(1)))
        }
    }

    /// Returns all authors, ascending.
    package func authors() throws(StorageError) -> [Author] {
        var (authors, applied) = try file.read { (try Self.applied($0), try CentreStore.applied($0)) }
        for line in try lines(after: applied, limit: Int(Int32.max)) {
            switch line.content {
            case .batch(let author, let first, let last):
                guard let place = authors.firstIndex(where: { $0.number == author }),
                    authors[place].logged + 1 == first
                else { continue }
                authors[place].logged = last
            case .own(let words), .membership(_, let words):
                if let place = authors.firstIndex(where: { $0.number == .centre }) {
                    authors[place].logged += EntryIndex(words.count)
                }
            case .nothing, .unreadable: continue
            }
        }
        return authors
    }

    private static func applied(_ connection: Connection) throws -> [Author] {
        let rows = try connection.statement(
            "SELECT number, role, territory, name, last, digest FROM author ORDER BY number")
        var authors: [Author] = []
        while try rows.next() {
            let number = AuthorNumber(UInt32(rows.integer(0)))
            guard let digest = Digest(rows.bytes(5)) else {
                throw StorageError.damaged(file: connection.file, what: "the digest of author \(number.number)")
            }
            authors.append(
                Author(
                    number: number, role: rows.text(1), territory: rows.text(2), name: rows.text(3),
                    frontier: EntryIndex(rows.integer(4)), digest: digest, logged: EntryIndex(rows.integer(4))))
        }
        return authors
    }

    /// Returns the officers by all applied decisions.
    package func officers() throws(StorageError) -> OfficerRegister {
        var officers = OfficerRegister()
        for taken in try file.read({ try CentreStore.decisions($0) }) { officers.apply(taken.decision) }
        return officers
    }

    /// Returns the last entries of the Raft log after an index, at most `limit`, ascending.
    package func lines(after index: LogIndex, limit: Int) throws(StorageError) -> [Line] {
        try log.lines(after: index, limit: limit).map { mark, entry in
            Line(index: mark.index, term: mark.term, content: Line.Content(entry))
        }
    }

    /// Returns the digest of an author's chain after an entry. Nil if this store does not hold the entry.
    package func digest(of author: AuthorNumber, at index: EntryIndex) throws(StorageError) -> Digest? {
        try file.read { try CentreStore.digest(of: author, at: index, cluster: cluster, $0) }
    }

    /// Appends the entries of a recovery to the log durably. They replace the entries from their first index on.
    package func append(_ entries: [RaftEntry], hardState: HardState) throws(StorageError) {
        let seats = try file.read { try Self.applied($0) }.filter { $0.role == "territory" }
        try log.removeDamage()
        let last = try stored().last
        let replaced = entries.prefix(1).filter { $0.index <= last }.map { RaftRecord.truncate(from: $0.index) }
        // The last leader issued the current passes, and this node may not know them, so the next hello may show any
        // pass.
        try log.write(
            replaced + entries.map(RaftRecord.entry) + seats.map { .seat(OwnSeat(forgetting: $0.number)) },
            hardState: hardState,
            synced: true)
    }
}

extension RaftStore {
    /// Returns the control entries of the centre after an index, in the order of the log.
    func controls(after index: LogIndex) throws(StorageError) -> [ControlEntry] {
        try ownEntries(after: index).compactMap { if case .control(let control) = $0.body { control } else { nil } }
    }

    /// Returns the centre's own entries after an index, in the order of the log.
    func ownEntries(after index: LogIndex) throws(StorageError) -> [Entry] {
        let stored = stored(applied: index)
        var own: [Entry] = []
        var next = stored.applied.next
        while next <= stored.last {
            let entries = try entries(from: next, through: stored.last, costLimit: 4 << 20)
            guard let last = entries.last else { break }
            for payload in entries.compactMap(\.payload.proposedBytes) {
                own += (Proposal.ownEntries(in: payload) ?? []).compactMap { try? EntryCodec.decode($0) }
            }
            next = last.index.next
        }
        return own
    }
}

extension StoppedCentreFiles.Line.Content {
    init(_ entry: RaftEntry?) {
        switch entry?.payload {
        case nil: self = .unreadable
        case .nothing: self = .nothing
        case .membership(let membership, let proposal):
            let audit = proposal.isEmpty ? nil : Proposal.ownEntries(in: proposal)
            self = .membership(membership, audit: (audit ?? []).map(Self.words))
        case .proposal(let bytes):
            switch (try? Proposal(decoding: bytes))?.payload {
            case nil: self = .unreadable
            // A lost report does no harm, because the territory is asked again.
            case .told: self = .nothing
            case .rejection(let rejection): self = .own(["the rejection of entry \(rejection.batch)"])
            case .own(let entries): self = .own(entries.map(Self.words))
            case .batch(let batch):
                self = .batch(
                    author: batch.author, first: batch.first, last: batch.first + EntryIndex(batch.entries.count) - 1)
            }
        }
    }

    /// Description without personal data.
    var summary: String {
        switch self {
        case .own([]): "deferred work of the centre"
        case .own(let acts):
            acts.prefix(3).joined(separator: "; ") + (acts.count > 3 ? "; and \(acts.count - 3) more" : "")
        case .batch(let author, let first, let last): "entries \(first) to \(last) of author \(author.number)"
        case .nothing: "a territory's report of its confirmed numbers"
        case .membership, .unreadable: "no proposal that can be read"
        }
    }

    /// Describes an entry of the centre without personal data.
    static func words(_ bytes: [UInt8]) -> String {
        guard let entry = try? EntryCodec.decode(bytes) else { return "an entry that cannot be read" }
        switch entry.body {
        case .document(let document):
            return "\(document.act) \(document.kind) \(document.number.year)/\(document.number.serial) of the centre"
        case .access(let access): return "journal: \(access.action) by \(access.officer)"
        case .control(.started): return "the start of a leader"
        case .control(.tokenIssued(_, _, let territory, _, let officer)):
            return "a token for \(territory) by \(officer)"
        case .control(.seated(_, let name, _, let territory, _, _)): return "the seating of \(name) at \(territory)"
        case .control(.reseated(_, let name, let territory, let former, _, _, _)):
            return "the seating of \(name) at \(territory) in place of author \(former.number)"
        case .control(.member(let action, let number, let name, _, _)):
            return "member \(action): \(name), number \(number)"
        case .control(.decision(let decision)):
            return "decision \(decision.act.number) by \(decision.act.officer): \(decision.matter.action)"
        case .control(.territory(let act)): return "\(act.verb.action) \(act.territory) by \(act.act.officer)"
        case .control(.transferred(let transfer)): return "a record to \(transfer.to) by \(transfer.act.officer)"
        case .control(.bundleEpoch(let epoch)): return "epoch \(epoch.number) of bundles by \(epoch.officer)"
        case .control(.recovered(let recovery)): return "recovery \(recovery.generation) of the centre"
        case .control(.levelRaised(let raise)): return "the upgrade to release \(raise.level) by \(raise.software)"
        }
    }
}
