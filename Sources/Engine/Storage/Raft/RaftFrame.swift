import Consensus
import Vault

/// Bytes that one turn wrote: a header of twelve little-endian words, the records (`RaftRecord`) with the tag of the
/// log as the last one, and zeros up to the next multiple of eight bytes.
///
///     0  "esRL", then the records' length (u32)
///     1  number: frames count from 1, without gaps, across segments
///     2  sum of the previous frame's header
///     3  number of the last frame that was certainly synced when this one was written
///     4  first entry   5  number of entries   6  their term; zeros unless all records before the tag are entries of
///        one term
///     7  term   8  vote, 0 for none   9  last acknowledged entry: the hard state after this turn
///     10 sum of the records   11 sum of words 0 to 10
///
/// A sum is the first eight bytes of SHA-256. Word 3 distinguishes a write that a power loss tore, which was never
/// acknowledged, from a frame that the disk lost after a sync: a later frame proves that it had been synced. Words 4 to
/// 6 name the entries of a frame with damaged records, so the terms and the length of the log stay known.
struct RaftFrame: Hashable, Sendable {
    var number: UInt64
    /// Sum of the previous frame's header, which covers the sum of its records.
    var before: UInt64
    var synced: UInt64
    /// Entries in the frame. Nil if the frame has other records or none.
    var entries: EntryRun?
    var hardState: HardState
    var length: Int
    private var sum: UInt64

    /// Consecutive entries of one term without a change of membership.
    struct EntryRun: Hashable, Sendable {
        var first: LogIndex
        var count: Int
        var term: Term
    }

    static let headerBytes = 12 * 8
    private static let magic: UInt64 = 0x4C52_7365

    /// Number of bytes in the segment, with padding.
    var size: Int { (Self.headerBytes + length + 7) & ~7 }

    /// Appends a frame with these records.
    ///
    /// - Parameter tag: number of the log (`RaftTag`).
    /// - Returns: header of the frame, and the sum that the next frame must contain.
    static func append(
        _ records: [RaftRecord], hardState: HardState, number: UInt64, before: UInt64, synced: UInt64, tag: UInt64,
        to bytes: inout [UInt8]
    ) -> (frame: RaftFrame, sum: UInt64) {
        let start = bytes.count
        bytes.append(contentsOf: repeatElement(0, count: headerBytes))
        for record in records { record.write(to: &bytes) }
        RaftRecord.tag(tag).write(to: &bytes)
        let length = bytes.count - start - headerBytes
        precondition(length <= Int(UInt32.max), "a turn writes less than 4 GiB")
        let sum = bytes.withUnsafeBytes { Self.sum(UnsafeRawBufferPointer(rebasing: $0[(start + headerBytes)...])) }
        let frame = RaftFrame(
            number: number, before: before, synced: synced, entries: EntryRun(records), hardState: hardState,
            length: length, sum: sum)
        let words = frame.words
        for (place, word) in words.enumerated() { bytes.put(word, at: start + place * 8) }
        bytes.append(contentsOf: repeatElement(0, count: start + frame.size - bytes.count))
        return (frame, words[11])
    }

    /// True if these bytes can be the start of a header. Requires at least eight bytes.
    static func begins(_ bytes: UnsafeRawBufferPointer) -> Bool {
        UInt64(littleEndian: bytes.loadUnaligned(as: UInt64.self)) & 0xFFFF_FFFF == magic
    }

    /// Reads a header. Returns nil if there is no intact header.
    init?(_ bytes: UnsafeRawBufferPointer) {
        guard bytes.count >= Self.headerBytes, Self.begins(bytes) else { return nil }
        let words = (0..<12).map { UInt64(littleEndian: bytes.loadUnaligned(fromByteOffset: $0 * 8, as: UInt64.self)) }
        guard Self.sum(words) == words[11], let count = Int(exactly: words[5]) else { return nil }
        number = words[1]
        before = words[2]
        synced = words[3]
        entries = count == 0 ? nil : EntryRun(first: LogIndex(words[4]), count: count, term: Term(words[6]))
        hardState = HardState(
            term: Term(words[7]), vote: words[8] == 0 ? nil : ReplicaID(words[8]), last: LogIndex(words[9]))
        length = Int(words[0] >> 32)
        sum = words[10]
    }

    private init(
        number: UInt64, before: UInt64, synced: UInt64, entries: EntryRun?, hardState: HardState, length: Int,
        sum: UInt64
    ) {
        self.number = number
        self.before = before
        self.synced = synced
        self.entries = entries
        self.hardState = hardState
        self.length = length
        self.sum = sum
    }

    /// Sum of this header, which the next frame contains.
    var headerSum: UInt64 { words[11] }

    private var words: [UInt64] {
        let vote = hardState.vote?.number ?? 0
        precondition(hardState.vote == nil || vote > 0, "replicas count from 1")
        var words = [
            Self.magic | UInt64(length) << 32, number, before, synced, entries?.first.number ?? 0,
            UInt64(entries?.count ?? 0), entries?.term.number ?? 0, hardState.term.number, vote, hardState.last.number,
            sum,
        ]
        words.append(Self.sum(words))
        return words
    }

    /// Returns the records of a complete frame with this header. Nil if their bytes are damaged.
    func records(in frame: UnsafeRawBufferPointer) throws(NewerForm) -> [RaftRecord]? {
        guard frame.count >= Self.headerBytes + length else { return nil }
        let body = UnsafeRawBufferPointer(rebasing: frame[Self.headerBytes..<Self.headerBytes + length])
        guard Self.sum(body) == sum else { return nil }
        guard let records = RaftRecord.all(in: body) else { throw NewerForm() }
        return records
    }

    /// True if this is a complete frame of the log with this tag, and not content that looks like a header.
    ///
    /// Stored frames can lack a tag. In such a log, intact records are the proof: in text, the length has
    /// no zero byte, so it exceeds the size of a segment.
    ///
    /// - Parameter tag: nil if the log has no tag yet.
    func isOwn(tag: UInt64?, in frame: UnsafeRawBufferPointer) -> Bool {
        guard let records = try? records(in: frame) else { return false }
        return tag.map { records.last == .tag($0) } ?? true
    }

    /// Error for intact records in a format that this program does not know.
    struct NewerForm: Error {}

    private static func sum(_ words: [UInt64]) -> UInt64 {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(88)
        for word in words.prefix(11) { bytes.put(word) }
        return bytes.withUnsafeBytes { sum($0) }
    }

    private static func sum(_ bytes: UnsafeRawBufferPointer) -> UInt64 {
        var running = RunningDigest()
        running.add(bytes)
        return running.digest.withBytes { UInt64(littleEndian: $0.loadUnaligned(as: UInt64.self)) }
    }
}

extension RaftFrame.EntryRun {
    fileprivate init?(_ records: [RaftRecord]) {
        guard case .entry(let first)? = records.first else { return nil }
        for record in records {
            guard case .entry(let entry) = record, entry.term == first.term else { return nil }
            if case .membership = entry.payload { return nil }
        }
        self.init(first: first.index, count: records.count, term: first.term)
    }
}
