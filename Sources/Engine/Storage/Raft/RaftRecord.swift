package import Consensus

/// Change of the Raft log, or of a territory's seat, made by a turn. The frame that holds the records of the turn also
/// holds its hard state.
///
/// A record consists of its kind (u8), the length of its content (u32), and the content. Numbers are little-endian:
///
///     0, 1, 2  entry      u64 index, u64 term, then bytes by the same kind as `RaftEntry.Payload`
///     3        truncate   u64 index
///     4        compact    u64 index
///     5        seat       as `OwnSeat`
///     6        head       as `RaftSegmentHeader`
package enum RaftRecord: Hashable, Sendable {
    case entry(RaftEntry)
    /// Removes the entries from this index on.
    case truncate(from: LogIndex)
    /// Removes the entries up to this index, which becomes the base.
    case compact(through: LogIndex)
    case seat(OwnSeat)
    /// Complete state at the beginning of a segment, except the entries.
    case head(RaftSegmentHeader)

    /// Last record of each frame: the number of the log (`RaftTag`), written as an index that no entry reaches. So the
    /// record removes nothing.
    static func tag(_ number: UInt64) -> RaftRecord { .truncate(from: LogIndex(number)) }
}

/// Header record of each segment. With it, older segments are needed only for their entries.
package struct RaftSegmentHeader: Hashable, Sendable {
    var owner: FileOwner
    /// State of the log. The frame contains the hard state, and the store knows the applied index, so both are unset
    /// here.
    var stored: StoredState
    /// Seats, ascending by author.
    var seats: [OwnSeat]

    /// Version of the format. A program refuses a greater number than its own.
    static let form: UInt32 = 1
}

extension RaftRecord {
    static func records(of write: LogWrite) -> [RaftRecord] {
        precondition(write.install == nil, "an installed snapshot needs a new log")
        var records = write.entries.map { RaftRecord.entry($0) }
        if let from = write.truncateFrom { records.insert(.truncate(from: from), at: 0) }
        if let head = write.compact { records.append(.compact(through: head.mark.index)) }
        return records
    }

    func write(to bytes: inout [UInt8]) {
        bytes.append(kind)
        let start = bytes.count
        bytes.put(UInt32(0))
        switch self {
        case .entry(let entry):
            bytes.put(entry.index.number)
            bytes.put(entry.term.number)
            bytes.append(contentsOf: entry.payload.bytes)
        case .truncate(let index), .compact(let index): bytes.put(index.number)
        case .seat(let seat): seat.write(to: &bytes)
        case .head(let head): head.write(to: &bytes)
        }
        bytes.put(UInt32(bytes.count - start - 4), at: start)
    }

    private var kind: UInt8 {
        switch self {
        case .entry(let entry): entry.payload.kind
        case .truncate: 3
        case .compact: 4
        case .seat: 5
        case .head: 6
        }
    }

    /// Returns all records of a frame. Nil if a record has an unknown format.
    static func all(in bytes: UnsafeRawBufferPointer) -> [RaftRecord]? {
        var rest = ByteCursor(bytes)
        var records: [RaftRecord] = []
        while !rest.isAtEnd {
            guard let kind: UInt8 = rest.number(), let length: UInt32 = rest.number(),
                let body = rest.part(Int(length)), let record = RaftRecord(kind: kind, body)
            else { return nil }
            records.append(record)
        }
        return records
    }

    private init?(kind: UInt8, _ body: UnsafeRawBufferPointer) {
        var rest = ByteCursor(body)
        switch kind {
        case 0...2:
            guard let mark = rest.mark(), let payload = RaftEntry.Payload(kind: kind, bytes: rest.remainder()) else {
                return nil
            }
            self = .entry(RaftEntry(index: mark.index, term: mark.term, payload: payload))
        case 3, 4:
            guard let index: UInt64 = rest.number() else { return nil }
            self = kind == 3 ? .truncate(from: LogIndex(index)) : .compact(through: LogIndex(index))
        case 5:
            guard let seat = OwnSeat(&rest) else { return nil }
            self = .seat(seat)
        case 6:
            guard let head = RaftSegmentHeader(&rest) else { return nil }
            self = .head(head)
        default: return nil
        }
        guard rest.isAtEnd else { return nil }
    }
}

// MARK: - The head

/// Byte format of the head: u32 version; cluster after its length (u8); node name after its length (u16); index and
/// term of the base; membership of the base after its length (u32); u64 last entry; number of terms (u32) and the first
/// index and term of each; number of later memberships (u32), each with its u64 index and its bytes after their length
/// (u32); then the seats.
extension RaftSegmentHeader {
    fileprivate func write(to bytes: inout [UInt8]) {
        bytes.put(Self.form)
        bytes.append(UInt8(owner.cluster.count))
        bytes.append(contentsOf: owner.cluster)
        bytes.put(UInt16(owner.node.utf8.count))
        bytes.append(contentsOf: owner.node.utf8)
        bytes.put(stored.base.mark)
        bytes.put(counted: stored.base.membership.bytes)
        bytes.put(stored.last.number)
        bytes.put(UInt32(stored.terms.count))
        for mark in stored.terms { bytes.put(mark) }
        bytes.put(UInt32(stored.memberships.count))
        for change in stored.memberships {
            bytes.put(change.index.number)
            bytes.put(counted: change.membership.bytes)
        }
        for seat in seats { seat.write(to: &bytes) }
    }

    fileprivate init?(_ rest: inout ByteCursor) {
        guard rest.number() == Self.form, let clusterBytes: UInt8 = rest.number(),
            let cluster = rest.part(Int(clusterBytes)), let nameBytes: UInt16 = rest.number(),
            let name = rest.part(Int(nameBytes)), let mark = rest.mark(), let members = rest.membership(),
            let last: UInt64 = rest.number(), let termCount: UInt32 = rest.number()
        else { return nil }
        owner = FileOwner(cluster: Array(cluster), node: String(decoding: name, as: UTF8.self))
        stored = StoredState(
            hardState: .zero, base: SnapshotHead(mark: mark, membership: members), last: LogIndex(last), terms: [],
            memberships: [], applied: 0)
        for _ in 0..<termCount {
            guard let mark = rest.mark() else { return nil }
            stored.terms.append(mark)
        }
        guard let changes: UInt32 = rest.number() else { return nil }
        for _ in 0..<changes {
            guard let index: UInt64 = rest.number(), let membership = rest.membership() else { return nil }
            stored.memberships.append(.init(index: LogIndex(index), membership: membership))
        }
        seats = []
        while !rest.isAtEnd {
            guard let seat = OwnSeat(&rest) else { return nil }
            seats.append(seat)
        }
    }
}

// MARK: - Numbers and bytes

extension [UInt8] {
    mutating func put(_ number: some FixedWidthInteger) {
        Swift.withUnsafeBytes(of: number.littleEndian) { append(contentsOf: $0) }
    }

    /// Overwrites the bytes at `offset`.
    mutating func put(_ number: some FixedWidthInteger, at offset: Int) {
        withUnsafeMutableBytes { bytes in
            Swift.withUnsafeBytes(of: number.littleEndian) { bytes[offset..<offset + $0.count].copyBytes(from: $0) }
        }
    }

    fileprivate mutating func put(_ mark: LogPosition) {
        put(mark.index.number)
        put(mark.term.number)
    }

    fileprivate mutating func put(counted bytes: [UInt8]) {
        put(UInt32(bytes.count))
        append(contentsOf: bytes)
    }
}

/// Reads little-endian numbers and byte ranges in sequence. Returns nil after the end. The bytes must outlive the
/// cursor.
struct ByteCursor {
    private var rest: UnsafeRawBufferPointer

    init(_ bytes: UnsafeRawBufferPointer) { rest = bytes }

    var isAtEnd: Bool { rest.isEmpty }

    mutating func number<Number: FixedWidthInteger>() -> Number? {
        guard let part = part(MemoryLayout<Number>.size) else { return nil }
        return Number(littleEndian: part.loadUnaligned(as: Number.self))
    }

    mutating func part(_ count: Int) -> UnsafeRawBufferPointer? {
        guard count <= rest.count else { return nil }
        defer { rest = UnsafeRawBufferPointer(rebasing: rest.dropFirst(count)) }
        return UnsafeRawBufferPointer(rebasing: rest.prefix(count))
    }

    mutating func remainder() -> [UInt8] { part(rest.count).map { Array($0) } ?? [] }

    mutating func mark() -> LogPosition? {
        guard let index: UInt64 = number(), let term: UInt64 = number() else { return nil }
        return LogPosition(index: LogIndex(index), term: Term(term))
    }

    fileprivate mutating func membership() -> Membership? {
        guard let count: UInt32 = number(), let bytes = part(Int(count)) else { return nil }
        return Membership(bytes: Array(bytes))
    }
}
