package import Consensus
package import Records

/// Decision that every member skips a committed batch, because the voters failed to apply it.
package struct BatchRejection: Hashable, Sendable {
    /// Index of the batch in the Raft log.
    package var batch: LogIndex
    package var author: AuthorNumber
    package var first: EntryIndex
    package var last: EntryIndex
    /// Start of the leader's error message.
    package var reason: String

    private static let reasonScalars = 250

    package init(batch: LogIndex, author: AuthorNumber, first: EntryIndex, last: EntryIndex, reason: String) {
        self.batch = batch
        self.author = author
        self.first = first
        self.last = last
        self.reason = String(String.UnicodeScalarView(reason.unicodeScalars.prefix(Self.reasonScalars)))
    }

    /// Returns nil for any other entry, without decoding its payload.
    package init?(in entry: RaftEntry) {
        guard case .proposal(let bytes) = entry.payload, Proposal.payloadField(in: bytes) == 5,
            case .rejection(let rejection)? = (try? Proposal(decoding: bytes))?.payload
        else { return nil }
        self = rejection
    }
}

extension BatchRejection: WireMessage {
    static var blank: Self { Self(batch: 0, author: AuthorNumber(0), first: 0, last: 0, reason: "") }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &batch, "batch")
        try coder.author(2, &author.number)
        try coder.index(3, &first)
        try coder.index(4, &last)
        try coder.value(5, &reason, "reason", limit: 4 * Self.reasonScalars)
    }
}
