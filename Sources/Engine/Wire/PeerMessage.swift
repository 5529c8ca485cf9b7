package import Consensus
package import Vault

/// A message between two nodes of the centre that is not part of Raft. The centre accepts it only from its own nodes.
package enum PeerMessage: Hashable, Sendable {
    /// State of the node that sends the message. First message on every connection, then repeated as a sign of life.
    case state(PeerState)
    /// Request to store these keys durably and to answer `keysKept` with the same number.
    case keys(number: UInt64, KeyringCopy)
    case keysKept(number: UInt64)
    /// Request for all keys, because an entry needs a key that this node lacks.
    case keysWanted
    /// Offer of a copy of the store that is ready to be fetched.
    case copyOffered(StoreSnapshot)
    /// Request for the copy with this digest, from this offset on.
    case copyWanted(digest: Digest, offset: UInt64)
    case copyPart(digest: Digest, offset: UInt64, bytes: [UInt8])
    /// Report that the follower has the whole copy and that its digest is right.
    case copyStaged(digest: Digest)
    /// Answer that the copy no longer exists. The follower waits for the next offer.
    case copyGone(digest: Digest)
    /// Reason why the sender works with the receiver no more.
    case refused(PeerRefusal)
}

/// Reason why one node of the centre refuses another for good.
package struct PeerRefusal: Hashable, Sendable {
    package enum Code: UInt32, Hashable, Sendable, CaseIterable {
        /// The group has removed the receiver. Its number never returns.
        case removed = 1
        /// The receiver belongs to a recovery of the centre that was made while the centre had its quorum.
        case voidRecovery = 2
        /// The receiver belongs to a recovery of the centre, and the sender has a quorum without it. Nothing proves
        /// that the centre had its quorum when the recovery was made.
        case rivalQuorum = 3
    }

    package var code: Code
    /// Time of the act that removed the receiver, in Unix milliseconds; 0 if it is not known.
    package var milliseconds: UInt64

    package init(_ code: Code, milliseconds: UInt64 = 0) {
        self.code = code
        self.milliseconds = milliseconds
    }
}

package struct PeerState: Hashable, Sendable {
    package var replica: ReplicaID
    package var name: String
    /// HOST:PORT.
    package var address: String
    package var applied: LogIndex
    package var term: Term
    package var leader: ReplicaID?
    /// Same count as `CentreMap.generation`.
    package var generation: UInt32
    /// Number of the last order to delete a key that the node has carried out.
    package var erased: UInt64
    /// Address at which the node listens after its next start; empty if it stays the same.
    package var nextAddress: String
    /// Time of the centre's last recovery, in Unix milliseconds; 0 if there was none.
    package var recoveredMilliseconds: UInt64
    /// Last sums over the node's derived tables, oldest first.
    package var sums: [StateSum] = []
    /// True if the node needs the leader's store: its derived tables differ from those of most voters, or it is behind.
    package var wantsCopy = false
    /// First end of a certificate that the operator gave for HTTPS, in Unix milliseconds, if it is near. Otherwise 0.
    package var webEndMilliseconds: UInt64 = 0
    /// True until the node's search index is complete.
    package var lacksIndex = false
    /// True if the node does not trust its clock, and refuses the lead.
    package var hasWrongClock = false
    /// Time of the last backup of the node's keys; 0 if there is none.
    package var keysSavedMilliseconds: UInt64 = 0
    /// Time of the oldest such backup that still exists.
    package var oldestKeysMilliseconds: UInt64 = 0
    /// True while the node's turns stand still.
    package var isStalled = false
    /// True while committed entries wait long for the node's applier.
    package var isLagging = false
    /// True if the node has been lagging for a second or more.
    package var isSlow = false
    /// Index of the batch that the node failed to apply; 0 if none.
    package var failedBatch: LogIndex = 0
    /// Index of the last committed `BatchRejection`; 0 if none.
    package var lastRejection: LogIndex = 0
    package var upgrade = UpgradeState.current
    /// True while the node waits for a snapshot to replace its damaged store, and takes no part in Raft. `applied` is
    /// then the lowest index that the snapshot may have.
    package var hasDamagedStore = false
    /// Disk, certificate and backup of the node; nil if the node does not report them.
    package var report: NodeReport?
    /// True if the node has files without page checksums, and could stop now to rewrite them.
    package var awaitsRewrite = false
    /// Member that may stop now to rewrite its files. Only the leader's value counts.
    package var rewriteTurn: ReplicaID?

    package init(
        replica: ReplicaID, name: String, address: String, applied: LogIndex, term: Term, leader: ReplicaID?,
        generation: UInt32 = 0, erased: UInt64 = 0, nextAddress: String = "", recoveredMilliseconds: UInt64 = 0
    ) {
        self.nextAddress = nextAddress
        self.recoveredMilliseconds = recoveredMilliseconds
        self.generation = generation
        self.erased = erased
        self.replica = replica
        self.name = name
        self.address = address
        self.applied = applied
        self.term = term
        self.leader = leader
    }
}

/// Raft snapshot: the leader's store at an applied index, followed by the search index. A follower fetches it if the
/// leader has compacted the Raft entries that the follower lacks.
package struct StoreSnapshot: Hashable, Sendable {
    package var head: SnapshotHead
    package var bytes: UInt64
    /// Length of the search index at the end of `bytes`. At 0 the follower rebuilds the index from the store.
    package var indexBytes: UInt64
    /// SHA-256 of all bytes.
    package var digest: Digest

    package init(head: SnapshotHead, bytes: UInt64, indexBytes: UInt64 = 0, digest: Digest) {
        self.head = head
        self.bytes = bytes
        self.indexBytes = indexBytes
        self.digest = digest
    }
}

// These types refuse unknown fields. A node must not confirm keys or a copy of which it has read only a part.

extension PeerMessage: FieldChoice {
    func put(into writer: inout ProtoWriter) {
        switch self {
        case .state(let state): writer.present(1, state)
        case .keys: writer.message(2, self)
        case .keysKept(let number): writer.present(3, number)
        case .keysWanted: writer.present(4, true)
        case .copyOffered(let copy): writer.present(5, copy)
        case .copyWanted: writer.message(6, self)
        case .copyPart: writer.message(7, self)
        case .copyStaged: writer.message(8, self)
        case .copyGone: writer.message(9, self)
        case .refused(let refusal): writer.present(10, refusal)
        }
    }

    init?(_ tag: ProtoReader.Tag, reading reader: inout ProtoReader) throws(WireError) {
        switch (tag.field, tag.form) {
        case (1, ProtoWriter.lengthForm): self = .state(try reader.value("state"))
        case (2, ProtoWriter.lengthForm): self = try reader.fill(.keys(number: 0, KeyringCopy()))
        case (3, ProtoWriter.varintForm): self = .keysKept(number: try reader.value("number"))
        case (4, ProtoWriter.varintForm):
            guard try reader.value("flag") else { throw .outOfRange("flag") }
            self = .keysWanted
        case (5, ProtoWriter.lengthForm): self = .copyOffered(try reader.value("copy"))
        case (6, ProtoWriter.lengthForm): self = try reader.fill(.copyWanted(digest: Digest(), offset: 0))
        case (7, ProtoWriter.lengthForm): self = try reader.fill(.copyPart(digest: Digest(), offset: 0, bytes: []))
        case (8, ProtoWriter.lengthForm): self = try reader.fill(.copyStaged(digest: Digest()))
        case (9, ProtoWriter.lengthForm): self = try reader.fill(.copyGone(digest: Digest()))
        case (10, ProtoWriter.lengthForm): self = .refused(try reader.value("refusal"))
        default: return nil
        }
    }

    init(reading reader: inout ProtoReader) throws(WireError) {
        guard let tag = try reader.next() else { throw .missing("peer") }
        guard let message = try PeerMessage(tag, reading: &reader), reader.isAtEnd else {
            throw .unknownField(tag.field, of: "Peer")
        }
        self = message
    }
}

/// Fields of the cases with plain values.
extension PeerMessage: FieldList {
    func refusal(of field: Int) -> WireError? {
        if case .keys = self { .unknownField(field, of: "Keys") } else { .unknownField(field, of: "Copy") }
    }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        switch self {
        case .keys(var number, var copy):
            try coder.value(1, &number, "number")
            try coder.value(2, &copy, "keys")
            self = .keys(number: number, copy)
        case .copyWanted(var digest, var offset):
            try coder.required(1, &digest, "digest")
            try coder.offset(&offset)
            self = .copyWanted(digest: digest, offset: offset)
        case .copyPart(var digest, var offset, var bytes):
            try coder.required(1, &digest, "digest")
            try coder.offset(&offset)
            try coder.value(3, &bytes, "bytes", limit: Limits.frameBytes)
            self = .copyPart(digest: digest, offset: offset, bytes: bytes)
        case .copyStaged(var digest):
            try coder.required(1, &digest, "digest")
            self = .copyStaged(digest: digest)
        case .copyGone(var digest):
            try coder.required(1, &digest, "digest")
            self = .copyGone(digest: digest)
        case .state, .keysKept, .keysWanted, .copyOffered, .refused: return
        }
    }
}

extension FieldCoder {
    fileprivate mutating func offset(_ offset: inout UInt64) throws(WireError) {
        try value(2, &offset, "offset")
        try check(offset < 1 << 56, .outOfRange("offset"))
    }

    /// Passes a time that fits into a stamp.
    fileprivate mutating func milliseconds(_ field: Int, _ value: inout UInt64) throws(WireError) {
        try self.value(field, &value, "time")
        try check(value < 1 << 47, .outOfRange("time"))
    }
}

extension PeerRefusal.Code: NumberValue {}

extension PeerState: StrictMessage {
    static var blank: PeerState { PeerState(replica: 0, name: "", address: "", applied: 0, term: 0, leader: nil) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &replica, "replica")
        try coder.value(2, &name, "name")
        try coder.value(3, &address, "address")
        try coder.value(4, &applied, "applied")
        try coder.value(5, &term, "term")
        try coder.value(6, &leader, "leader")
        try coder.value(7, &generation, "generation")
        try coder.value(8, &erased, "erased")
        try coder.value(9, &nextAddress, "next address")
        try coder.milliseconds(10, &recoveredMilliseconds)
        try coder.list(11, &sums, "sums", most: Limits.stateSums)
        try coder.value(12, &wantsCopy, "copy")
        try coder.milliseconds(13, &webEndMilliseconds)
        try coder.value(14, &lacksIndex, "index")
        try coder.value(15, &hasWrongClock, "clock")
        try coder.value(17, &isStalled, "standstill")
        try coder.milliseconds(18, &keysSavedMilliseconds)
        try coder.milliseconds(19, &oldestKeysMilliseconds)
        try coder.value(20, &isLagging, "lag")
        try coder.value(21, &isSlow, "slowness")
        try coder.value(22, &failedBatch, "failed batch")
        try coder.value(23, &lastRejection, "rejection")
        try upgrade.code(&coder, pending: 24, behind: 25)
        try coder.value(26, &hasDamagedStore, "damage")
        try coder.value(30, &report, "report")
        try coder.value(31, &awaitsRewrite, "rewrite")
        try coder.value(32, &rewriteTurn, "rewrite turn")
    }
}

extension StateSum: StrictMessage {
    static var blank: StateSum { StateSum(index: 0, sum: 0) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &index, "index")
        try coder.value(2, &sum, "sum")
    }
}

extension PeerRefusal: StrictMessage {
    static var blank: PeerRefusal { PeerRefusal(.removed) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.required(1, &code, "refusal")
        try coder.milliseconds(2, &milliseconds)
    }
}

extension StoreSnapshot: StrictMessage {
    static var blank: StoreSnapshot { StoreSnapshot(head: .blank, bytes: 0, digest: Digest()) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &head.mark.index, "index")
        try coder.value(2, &head.mark.term, "term")
        try coder.required(3, &head.membership, "membership")
        try coder.value(4, &bytes, "bytes")
        try coder.required(5, &digest, "digest")
        try coder.value(6, &indexBytes, "index bytes")
        try coder.check(bytes > indexBytes, .outOfRange("copy"))
    }
}
