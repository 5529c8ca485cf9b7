package import Records
package import Uplink
package import Vault
package import Wire

/// Input of a territory's role. One turn receives all waiting inputs, in order of arrival.
package enum TerritoryInput: Sendable {
    /// The first input after a start: the random salt for the nonces of this run, and the program's version.
    case started(nonceSalt: UInt64, software: String)
    case submit(Ticket, [Draft])
    /// An audit entry for the audit log. The caller is answered after the entry is durable.
    case access(Ticket, AccessEntry)
    /// A connection to the centre is open, and the centre's certificate is valid.
    case linkUp(Session)
    /// The connection is closed.
    case linkDown(Session)
    /// The pause of `dial` is over, and the node knows these addresses of the centre.
    case dialDue(DialPlan.Addresses)
    /// The dial of `call` has opened no session.
    case called(DialPlan.Outcome)
    /// Bytes on all connections to the centre since the start, with handshakes and failed dials.
    case traffic(sent: Int, received: Int)
    case received(Session, UplinkMessage)
    /// Part of a message has arrived.
    case partialMessage(Session)
    /// Bandwidth cap for this connection. The centre sends it before the welcome.
    case capped(Session, BandwidthCap)
    /// Entries of this node's log from `first` on, as requested or as many as exist. Answers `readLog`.
    case logRead(Session, first: EntryIndex, entries: [[UInt8]])
    /// The chained digest after the requested entry. Answers `readDigest`.
    case digestRead(Session, Frontier)
    /// Confirmed numbers of own entries, for a recovered centre, in one or more messages. Answers
    /// `readReceivedNumbers`.
    case receivedNumbersRead(Session, [ReceivedNumbers])
    /// Entries of the copy of another node's log. Answers `CopyRead.entries`.
    case copyRead(Session, first: LogAddress, entries: [[UInt8]])
    /// A receipt that arrived as a file: the centre's frontier and downlink items. The caller has compared the digest
    /// of the frontier with this node's log. `EffectAfterCommit.carried` answers.
    case carried(Ticket, Frontier, Downlink)
    /// Message of the centre in a receipt, other than downlink items. `EffectAfterCommit.carried` answers.
    case carriedMessage(Ticket, UplinkMessage)
    /// True if the disk has space again, false if it is full.
    case space(Bool)
    /// The stored seed of a new author's key tree. Answers `drawSeed`.
    case seed(Secret)
    /// Quarantined entries, re-encrypted for the log indices from `first` on. Answers `moveQuarantined`.
    case moved(first: EntryIndex, [MovedEntry])
    /// Time of the centre's clock, from a node of the centre to which no connection can be opened.
    case clockHeard(wallMilliseconds: UInt64)
    /// The operator confirms this machine's clock against all other clocks.
    case clockTrusted
    /// The search index is complete. It was not at the start.
    case indexed
    case partner(PartnerInput)
    case tick
}

/// Rows that the store looks up before a turn, for `Territory.step`.
package struct TerritoryRows: Sendable {
    package var documents: [RecordID: KnownDocument]
    /// Entries in the range of `formerReads`.
    package var local: [[UInt8]]
    /// Documents whose indexed address now holds a different entry. Looked up only while
    /// `Territory.mayIndexQuarantined`.
    package var setAside: Set<RecordID>
    /// Chained digests after the entries that `copyReads` names.
    package var digests: [LogAddress: Digest]

    package init(
        documents: [RecordID: KnownDocument] = [:], local: [[UInt8]] = [], setAside: Set<RecordID> = [],
        digests: [LogAddress: Digest] = [:]
    ) {
        self.documents = documents
        self.local = local
        self.setAside = setAside
        self.digests = digests
    }
}

/// Decisions of one turn. The shell executes them in this order:
/// 1. `immediateEffects` can start at once.
/// 2. `appended`, `taken`, `moved`, `formers` and `state` are stored in one transaction.
/// 3. `effectsAfterCommit` are released.
///
/// If the disk is full, the shell restores the role's value from before the turn, and runs the same inputs again after
/// `space(false)`.
package struct TerritoryTurn: Sendable {
    /// Entries of this node's own log, in order.
    package var appended: [AppendedEntry] = []
    /// Changes to the shard other than own entries, in order.
    package var taken: [ShardChange] = []
    /// New addresses of quarantined entries. `appended` holds the entries.
    package var moved: [MovedRow] = []
    /// Progress of the former logs, if it has changed.
    package var formers: [LogCopyProgress] = []
    /// Keys of other nodes of the territory. They are in the keyring before the turn is committed.
    package var keys: [Reseated.Key] = []
    /// State to store in the same transaction; nil if it has not changed.
    package var state: TerritoryState?
    /// False if no effect depends on the commit. It then needs no sync.
    package var isDurable = false
    package var effectsAfterCommit: [EffectAfterCommit] = []
    package var immediateEffects: [ImmediateEffect] = []
    /// Messages for the operator's log.
    package var remarks: [String] = []
    /// Inputs that did not fit into this turn. They come first in the next turn, which follows at once.
    package var deferred: [TerritoryInput] = []

    package init() {}

    /// True if the turn has nothing to store.
    package var storesNothing: Bool { appended.isEmpty && taken.isEmpty && moved.isEmpty && state == nil }
}

extension TerritoryTurn {
    /// Effect that must wait until the turn is committed. The order matters.
    package enum EffectAfterCommit: Sendable {
        /// Outcomes of the ticket's drafts, one for each. An audit entry that cannot be stored has the single outcome
        /// `unavailable`.
        case answer(Ticket, [SubmitOutcome])
        /// The audit entry of this ticket is durable.
        case recorded(Ticket, at: LogAddress)
        case carried(Ticket, ReceiptOutcome)
        case send(Session, UplinkMessage)
        /// Read at most `UplinkLimits.batchEntries` entries of the log. `logRead` returns them.
        case readLog(Session, first: EntryIndex, maximumBytes: Int)
        /// Look up the chained digest after this entry. `digestRead` returns it.
        case readDigest(Session, EntryIndex)
        /// Look up the confirmed numbers of own entries after this one. `receivedNumbersRead` returns them.
        case readReceivedNumbers(Session, after: EntryIndex)
        case readCopy(CopyRead)
        /// Close the connection after its last message has left. `linkDown` need not follow.
        case close(Session, reason: String)
        /// The node has a new seat. Store the new author's key tree, then the new identity. Then restart the process.
        case reseated(Reseated)
        /// Restart the process on the stored files. It rebuilds the index and can decrypt earlier blocks.
        case restartProcess
        /// The check after the start has ended: the node assigns numbers, or refuses to.
        case startDecided
        case partner(PartnerEffect)
    }
}

/// Outcome of a receipt that arrived as a file.
package enum ReceiptOutcome: Hashable, Sendable {
    case stored
    /// An item cannot be stored, for this reason.
    case refused(String)
    /// Nothing of the receipt is stored, because the disk is full.
    case diskFull
    /// Nothing of the receipt is stored, because the search index is not complete yet.
    case indexing
}

extension TerritoryTurn {
    /// Effect that does not depend on the turn's commit.
    package enum ImmediateEffect: Sendable {
        /// The answer to a query that this node has forwarded.
        case answered(question: UInt64, bytes: [UInt8])
        /// Wait for a random time within this range of milliseconds. `dialDue` follows.
        case dial(after: ClosedRange<UInt64>)
        /// Dial this route. `linkUp` or `called` follows.
        case call(DialPlan.Call)
        /// Check if the disk has space again. `space` returns the result.
        case probeSpace
        /// Draw and store the seed of a new author's key tree, or find the seed that was drawn for this log before.
        /// `seed` returns it.
        case drawSeed
        /// Decrypt the next quarantined entries. Rewrite and re-encrypt them for the indices after the log's end as of
        /// this turn. `moved` must return them before any other input.
        case moveQuarantined
    }
}

/// Change to a territory's shard other than an own entry. Most come from the downlink.
package enum ShardChange: Sendable {
    /// Confirmed serials of own entries from `first` on, with 0 for access and control entries. `serials` is empty if
    /// the receipt has only findings.
    case receipts(first: LogAddress, year: UInt16, serials: [UInt32], findings: [ReceivedFinding])
    /// An entry of another author on a record that this territory holds, with its nonce salt and block keys. The keys
    /// are in the keyring before the turn is committed.
    case entry(AppendedEntry, nonceSalt: UInt64, keys: [GrantedKey])
    /// A decision of the centre, with the bytes of its entry. The shell puts it into effect.
    case decision(at: LogAddress, bytes: [UInt8], Decision)
    /// The numbers of a record that was transferred to this territory.
    case held(TransferredRecord)
    /// A new key of the centre to which bundles are encrypted. It is stored in the keyring.
    case bundleEpoch(BundleEpoch)
    /// A message from the centre for the operator.
    case notice(code: String, text: String)
    /// Replaces the stored checkpoint of the centre.
    case checkpoint([UInt8])
    /// The centre has lost its own entries after this one. The territory discards everything that it derived from them.
    /// It quarantines the documents among them, so that they return to the centre.
    case givenUp(after: LogAddress)
    /// An entry of a former log, received back from the centre, or of the copy of another node's log.
    case former(AppendedEntry, seat: UInt32)
    /// Removes the entries of a former log after this one, up to `last`, and keeps them in the table `aside`.
    case setAside(after: LogAddress, last: EntryIndex)
}

/// Finding of a national rule about an own entry.
package struct ReceivedFinding: Hashable, Sendable {
    package var at: LogAddress
    package var code: String
    package var field: String
    package var severity: Finding.Severity
    /// True if the finding was reported before and no longer applies.
    package var isWithdrawn: Bool

    package init(
        at: LogAddress, code: String, field: String, severity: Finding.Severity, isWithdrawn: Bool = false
    ) {
        self.isWithdrawn = isWithdrawn
        self.at = at
        self.code = code
        self.field = field
        self.severity = severity
    }
}

/// Key of one block, given to a holder of the record.
package struct GrantedKey: Hashable, Sendable {
    package var author: AuthorNumber
    package var leaf: UInt64
    package var key: Secret
}

/// State of a territory's role between turns. It is stored with each turn that changes it, and read at the start.
package struct TerritoryState: Hashable, Sendable {
    /// The last own entry and the chain's digest after it.
    package var last: EntryIndex
    package var digest: Digest
    package var stamp: Stamp
    /// The last provisional serial per kind and year, ascending.
    package var counters: [SerialCounter]
    /// Last downlink position that is stored.
    package var downlink: DownlinkPosition
    /// Latest session token from the centre; empty before the first one.
    package var pass: [UInt8]
    /// Last entry that the centre has confirmed, and the chained digest there.
    package var frontier: EntryIndex
    package var frontierDigest: Digest
    /// Reason that the centre gave when it refused this log permanently; nil without such a refusal.
    package var fence: String?
    /// True if the centre refused this directory as a second copy. Only an operator can end that.
    package var isCloned = false
    /// Logs of the territory's other seats, ascending by author.
    package var formers: [LogCopyProgress] = []
    /// True if this node has the centre's logs of all former seats, and no other entries of them.
    package var hasAllFormerLogs: Bool { formers.allSatisfy { $0.kind != .continued || $0.isWhole } }
    /// True after a new seat, until the node has received the downlink as of its welcome.
    package var awaitsDownlink = false
    /// True if the next start must rebuild the index. Only then does the node decrypt the downloaded entries.
    package var mustRebuildIndex = false
    /// Number of quarantined entries that are not moved yet.
    package var aside: UInt64 = 0
    /// True if the node had decisions at its start that the centre may lack. It reports them after each welcome.
    package var hasLostDecisions = false
    /// Checkpoint of the newest downlink items. Each hello returns it, so that a centre notices if it has lost them.
    package var checkpoint: [UInt8] = []
    /// True if entries from before a restore may still enter this log, with their old timestamps. Until the restart
    /// after the downlink, their number is unknown, so this is true even if `aside` is 0.
    package var isRestoring: Bool { aside > 0 || awaitsDownlink || mustRebuildIndex }

    package init(genesis digest: Digest) {
        last = 0
        self.digest = digest
        stamp = Stamp(bits: 0)
        counters = []
        downlink = 0
        pass = []
        frontier = 0
        frontierDigest = digest
        fence = nil
    }

    mutating func keep(_ acknowledged: Frontier) {
        frontier = acknowledged.index
        frontierDigest = acknowledged.digest
    }
}

/// Last provisional serial of one card kind and year.
package struct SerialCounter: Hashable, Sendable {
    package var kind: String
    package var year: UInt16
    package var last: UInt32

    package init(kind: String, year: UInt16, last: UInt32) {
        self.kind = kind
        self.year = year
        self.last = last
    }
}
