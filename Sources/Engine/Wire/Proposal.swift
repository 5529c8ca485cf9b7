package import Records
package import Uplink
package import Vault

/// Content of one Raft entry, on which the nodes of the centre agree.
package struct Proposal: Hashable, Sendable {
    /// Clock of the leader at the proposal, in milliseconds since 1970. All voters use it as the time of applying the
    /// entry.
    package var leaderMilliseconds: UInt64
    package var payload: Payload

    package enum Payload: Hashable, Sendable {
        /// Consecutive entries of one territory's author. Checked against the author's frontier again when applied.
        case batch(Batch)
        /// Entries of the centre's author. They get index and digest when applied.
        case own([[UInt8]])
        /// Confirmed numbers that a territory received for entries that the centre has lost.
        case told(ReceivedNumbers)
        case rejection(BatchRejection)
    }

    package struct Batch: Hashable, Sendable {
        package var author: AuthorNumber
        package var first: EntryIndex
        /// Digest of the chain before the first entry.
        package var previous: Digest
        package var entries: [[UInt8]]
        /// Digest of the chain after the last entry.
        package var digest: Digest

        package init(
            author: AuthorNumber, first: EntryIndex, previous: Digest, entries: [[UInt8]], digest: Digest
        ) {
            self.author = author
            self.first = first
            self.previous = previous
            self.entries = entries
            self.digest = digest
        }
    }

    package init(leaderMilliseconds: UInt64, payload: Payload) {
        self.leaderMilliseconds = leaderMilliseconds
        self.payload = payload
    }
}

extension Proposal: WireMessage {
    static var blank: Proposal { Proposal(leaderMilliseconds: 0, payload: .own([])) }

    package func encoded() -> [UInt8] { encodedFields }

    package init(decoding bytes: [UInt8]) throws(WireError) {
        guard bytes.count <= Limits.frameBytes else { throw .tooLarge("proposal", limit: Limits.frameBytes) }
        self = try ProtoReader.reading(bytes, Proposal.init(reading:))
    }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &leaderMilliseconds, "time")
        try coder.choice(&payload)
        guard coder.has(0) else { throw .missing("payload") }
    }

    /// Returns the entries of a proposal of the centre itself. Returns nil for a territory's batch, without reading its
    /// entries, and for bytes that hold no proposal.
    package static func ownEntries(in bytes: [UInt8]) -> [[UInt8]]? {
        guard payloadField(in: bytes) == 3, case .own(let entries)? = (try? Proposal(decoding: bytes))?.payload else {
            return nil
        }
        return entries
    }

    /// Returns the field number of the payload; nil for bytes that hold no proposal.
    static func payloadField(in bytes: [UInt8]) -> Int? {
        try? ProtoReader.reading(bytes) { (reader: inout ProtoReader) throws(WireError) -> Int? in
            while let tag = try reader.next() {
                guard tag.field == 1, tag.form == ProtoWriter.varintForm else { return Int(tag.field) }
                _ = try reader.varint()
            }
            return nil
        }
    }
}

extension Proposal.Payload: FieldChoice {
    func put(into writer: inout ProtoWriter) {
        switch self {
        case .batch(let batch): writer.present(2, batch)
        case .own(let entries): writer.present(3, OwnEntries(entries: entries))
        case .told(let numbers): writer.present(4, numbers)
        case .rejection(let rejection): writer.present(5, rejection)
        }
    }

    init?(_ tag: ProtoReader.Tag, reading reader: inout ProtoReader) throws(WireError) {
        switch (tag.field, tag.form) {
        case (2, ProtoWriter.lengthForm): self = .batch(try reader.value("batch"))
        case (3, ProtoWriter.lengthForm): self = .own(try (reader.value("entries") as OwnEntries).entries)
        case (4, ProtoWriter.lengthForm): self = .told(try reader.value("numbers"))
        case (5, ProtoWriter.lengthForm): self = .rejection(try reader.value("rejection"))
        default: return nil
        }
    }
}

private struct OwnEntries: WireMessage {
    var entries: [[UInt8]]

    static var blank: OwnEntries { OwnEntries(entries: []) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.entries(1, &entries, limit: Limits.decisionBytes)
    }
}

extension Proposal.Batch: WireMessage {
    static var blank: Self {
        Self(author: AuthorNumber(0), first: 0, previous: Digest(), entries: [], digest: Digest())
    }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.author(1, &author.number)
        try coder.index(2, &first)
        try coder.required(3, &previous, "digest")
        try coder.required(4, &digest, "digest")
        try coder.entries(5, &entries)
    }
}
