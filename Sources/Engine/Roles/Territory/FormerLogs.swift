package import Records
package import Uplink
package import Vault

/// Progress of downloading a former seat's log from the centre (design, "Lost data"), or of replicating a log that
/// another node of the territory writes.
package struct LogCopyProgress: Hashable, Sendable {
    package enum Kind: UInt8, Hashable, Sendable {
        /// An earlier seat that this node continues.
        case continued = 0
        /// A seat in use by another node.
        case partner = 1
        /// An ended seat of another node.
        case ended = 2
    }

    package var author: AuthorNumber
    package var seat: UInt32
    /// Last entry up to which the stored log and the centre's log are equal, and the chained digest there.
    package var held: EntryIndex
    package var digest: Digest
    /// Last entry of this log that is stored here. Entries after `held` are compared when the centre's entries arrive.
    package var local: EntryIndex
    /// Last entry of the centre's log of this author. That log no longer grows.
    /// For a copy: its end when the copy began.
    package var goal: EntryIndex
    /// Highest index that the log's node ever reported.
    package var told: EntryIndex
    package var kind = Kind.continued
    /// Name of the seat's node and digest of its key, as the centre knows them. Unused for a continued log.
    package var name = ""
    package var key: Digest?
    /// Last entry of this log that the centre has. Nil for a continued log.
    package var frontier: Frontier?
    /// Last entry of this node's log that this log's node is known to have.
    package var acknowledged: EntryIndex = 0

    package init(
        author: AuthorNumber, seat: UInt32, held: EntryIndex, digest: Digest, local: EntryIndex, goal: EntryIndex,
        told: EntryIndex
    ) {
        self.author = author
        self.seat = seat
        self.held = held
        self.digest = digest
        self.local = local
        self.goal = goal
        self.told = told
    }

    /// True if the stored entries are compared with the centre's log as far as both go.
    package var isCompared: Bool { held >= min(local, goal) }

    /// True if this node has the centre's whole log of this author and no other entries of it.
    package var isWhole: Bool { held >= goal && local <= held }

    /// True if the stored entry after the last common one has these bytes.
    func isStored(_ bytes: [UInt8], _ offset: Int, _ work: TurnContext) -> Bool {
        guard held < local else { return false }
        return offset < work.local.count && work.local[offset] == bytes
    }

    /// Quarantines the entries after `index`, which only this node has. They are appended under the new author later.
    mutating func setAside(after index: EntryIndex, _ work: inout TurnContext) {
        guard local > index else { return }
        work.turn.taken.append(.setAside(after: LogAddress(author: author, index: index), last: local))
        work.turn.remarks.append(
            """
            entries \(index + 1) to \(local) of author \(author.number) are quarantined: the centre's log of this \
            author differs
            """)
        local = index
        work.quarantinedAfter[author] = index
    }
}

extension [LogCopyProgress] {
    /// Quarantines the entries after the end of the centre's log. They never reached the centre, so no request is
    /// needed. Returns true if there were any.
    mutating func quarantineTails(_ work: inout TurnContext) -> Bool {
        let places = indices.filter {
            self[$0].kind == .continued && self[$0].held >= self[$0].goal && !self[$0].isWhole
        }
        for place in places { self[place].setAside(after: self[place].goal, &work) }
        guard !places.isEmpty else { return false }
        work.turn.formers = self
        work.turn.isDurable = true
        return true
    }
}

/// Entry of a diverged log, ready to be appended to the present log. Its references are rewritten, and its blocks are
/// encrypted again.
package struct MovedEntry: Sendable {
    /// Row of the entry in the table `aside`.
    package var row: Int64
    package var origin: Origin
    package var entry: Entry
    /// Data of a document: its id, a blind token of its content if that could be decrypted, and those of its search
    /// terms.
    package var identity: RecordID?
    package var content: Token?
    package var tokens: [Token]
    /// True if the document's number belongs to the present seat's series and is kept.
    package var keepsNumber: Bool
    /// Address of the entry if a log of this territory already contains it. Such an entry is not appended again.
    package var stands: LogAddress?

    package init(
        row: Int64, origin: Origin, entry: Entry, identity: RecordID?, content: Token?, tokens: [Token],
        keepsNumber: Bool
    ) {
        self.row = row
        self.origin = origin
        self.entry = entry
        self.identity = identity
        self.content = content
        self.tokens = tokens
        self.keepsNumber = keepsNumber
    }

    /// Creates the value for an entry that a log already contains.
    package init(row: Int64, origin: Origin, entry: Entry, stands: LogAddress) {
        self.init(
            row: row, origin: origin, entry: entry, identity: nil, content: nil, tokens: [],
            keepsNumber: false)
        self.stands = stands
    }
}

/// New address of a quarantined entry.
package struct MovedRow: Hashable, Sendable {
    package var row: Int64
    /// Nil for an entry that is not moved: the start of a node with its salt has no meaning in another log.
    package var to: LogAddress?
}
