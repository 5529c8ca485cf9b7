import Consensus

// Fields of Raft messages (`Schema/message.proto`).

extension RaftMessage: WireMessage {
    static var blank: RaftMessage { RaftMessage(from: 0, to: 0, term: 0, body: .staleTerm) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &from, "from")
        try coder.value(2, &to, "to")
        try coder.value(3, &term, "term")
        try coder.choice(&body)
        guard coder.has(0) else { throw .missing("body") }
    }
}

extension RaftMessage.Body: FieldChoice {
    func put(into writer: inout ProtoWriter) {
        switch self {
        case .requestPreVote(let last): writer.present(4, last)
        case .preVote(let granted): writer.present(5, granted)
        case .requestVote: writer.message(6, self)
        case .vote(let granted): writer.present(7, granted)
        case .append(let append): writer.present(8, append)
        case .appended(let match): writer.present(9, match)
        case .appendRefused: writer.message(10, self)
        case .heartbeat(let heartbeat): writer.present(11, heartbeat)
        case .heartbeatResponse(let round): writer.present(12, round)
        case .staleTerm: writer.present(13, true)
        case .snapshot(let head): writer.present(14, head)
        case .timeoutNow: writer.present(15, true)
        }
    }

    init?(_ tag: ProtoReader.Tag, reading reader: inout ProtoReader) throws(WireError) {
        switch (tag.field, tag.form) {
        case (4, ProtoWriter.lengthForm): self = .requestPreVote(last: try reader.value("last"))
        case (5, ProtoWriter.varintForm): self = .preVote(granted: try reader.value("vote"))
        case (6, ProtoWriter.lengthForm): self = try reader.fill(.requestVote(last: .zero, transfer: false))
        case (7, ProtoWriter.varintForm): self = .vote(granted: try reader.value("vote"))
        case (8, ProtoWriter.lengthForm): self = .append(try reader.value("append"))
        case (9, ProtoWriter.varintForm): self = .appended(match: try reader.value("match"))
        case (10, ProtoWriter.lengthForm): self = try reader.fill(.appendRefused(at: 0, hint: .zero))
        case (11, ProtoWriter.lengthForm): self = .heartbeat(try reader.value("heartbeat"))
        case (12, ProtoWriter.varintForm): self = .heartbeatResponse(round: try reader.value("round"))
        case (13, ProtoWriter.varintForm), (15, ProtoWriter.varintForm):
            let _: Bool = try reader.value("flag")
            self = tag.field == 13 ? .staleTerm : .timeoutNow
        case (14, ProtoWriter.lengthForm): self = .snapshot(try reader.value("snapshot"))
        default: return nil
        }
    }
}

/// Fields of the cases with several values.
extension RaftMessage.Body: FieldList {
    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        switch self {
        case .requestVote(var last, var transfer):
            try coder.value(1, &last, "last")
            try coder.value(2, &transfer, "transfer")
            self = .requestVote(last: last, transfer: transfer)
        case .appendRefused(var at, var hint):
            try coder.value(1, &at, "index")
            try coder.value(2, &hint, "hint")
            self = .appendRefused(at: at, hint: hint)
        default: return
        }
    }
}

extension RaftMessage.Heartbeat: WireMessage {
    static var blank: Self { Self(commit: 0, acknowledged: 0, round: 0) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &commit, "commit")
        try coder.value(2, &acknowledged, "told")
        try coder.value(3, &round, "round")
    }
}

extension SnapshotHead: WireMessage {
    static var blank: SnapshotHead { SnapshotHead(mark: .zero, membership: .empty) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &mark, "position")
        try coder.required(2, &membership, "membership")
    }
}

extension RaftMessage.Append: WireMessage {
    static var blank: Self { Self(previous: .zero, entries: [], commit: 0, acknowledged: 0) }

    init(reading reader: inout ProtoReader) throws(WireError) {
        self = try reader.message(.blank)
        // The index of an entry follows from its place in the message.
        var index = previous.index
        for place in entries.indices {
            index = index.next
            entries[place].index = index
        }
    }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &previous, "previous")
        try coder.value(2, &commit, "commit")
        try coder.value(3, &acknowledged, "told")
        try coder.list(4, &entries, "append", most: Limits.batchEntries)
    }
}

extension RaftEntry: WireMessage {
    static var blank: RaftEntry { RaftEntry(index: 0, term: 0, payload: .nothing) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &term, "term")
        var (kind, bytes) = (payload.kind, payload.bytes)
        try coder.value(2, &kind, "Raft entry")
        try coder.value(3, &bytes, "Raft entry", limit: Limits.frameBytes)
        guard let payload = Payload(kind: kind, bytes: bytes) else { throw .outOfRange("Raft entry") }
        self.payload = payload
    }
}

extension LogPosition: WireMessage {
    static var blank: LogPosition { .zero }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &index, "index")
        try coder.value(2, &term, "term")
    }
}
