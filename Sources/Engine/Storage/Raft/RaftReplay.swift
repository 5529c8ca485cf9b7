import Consensus

/// Position of the next frame, and the numbers that its header must contain.
struct RaftEnd: Sendable {
    var segment: RaftSegment
    var offset: Int
    /// Number of the next frame.
    var number: UInt64
    var before: UInt64
    /// Offset up to which the segment is synced.
    var syncedOffset: Int
    /// Number of the last synced frame.
    var synced: UInt64
    var tag: RaftTag
}

/// Reads all frames of a Raft log from its folder.
///
/// Bytes after the last complete frame were being written when the machine stopped, and were never acknowledged. Any
/// other unreadable frame was lost by the disk. It had been synced if a later frame, a later segment or the last
/// orderly stop says so.
struct RaftReplay {
    private let folder: String
    private let owner: FileOwner
    /// Tag of the log; nil for a stored log that has none yet.
    let tag: RaftTag?
    private(set) var image: RaftImage?
    private(set) var end: RaftEnd?
    private(set) var segments: [UInt64: RaftSegment] = [:]
    /// Segments without a readable first frame. They were being created when the machine stopped, or their content is
    /// lost.
    private(set) var remains: [String] = []
    /// Last entry that the log is known to have held, if the disk has lost frames after `end`; otherwise nil.
    private(set) var lostEnd: LogIndex?
    /// True if the head of the last segment is damaged, so that only earlier segments hold its content.
    private(set) var hasDamagedHead = false
    /// Names of the files with synced bytes that cannot be read, whether or not the node still needs those bytes.
    private(set) var damagedFiles: [String] = []
    /// True if frames before this point are lost. The next frame then cannot be compared with its predecessor.
    private var hasGap = true

    init(folder: String, owner: FileOwner, isReadOnly: Bool) throws(StorageError) {
        self.folder = folder
        self.owner = owner
        let tag = try RaftTag.read(in: folder)
        self.tag = tag
        if tag == nil, SmallFile.exists(RaftTag.path(in: folder)) { noteDamage(in: RaftTag.path(in: folder)) }
        let numbers = try RaftSegment.numbers(in: folder)
        for (place, number) in numbers.enumerated() {
            let next = place + 1 < numbers.count ? numbers[place + 1] : nil
            try read(try RaftSegment(number: number, folder: folder, isReadOnly: isReadOnly), next: next)
        }
        if image == nil, !numbers.isEmpty {
            throw .damagedLog(folder: folder, what: "nothing of the Raft log can be read")
        }
        if lostEnd == nil, let end { lostEnd = lastEntry(ifStopped: end.number) }
        // A segment begins only after the one before it is complete.
        if lostEnd == nil, hasGap { lostEnd = image?.log.hardState.last }
    }

    /// - Parameter next: number of the following segment, which was begun only after this one was completely synced.
    ///   Nil for the last segment.
    private mutating func read(_ segment: RaftSegment, next: UInt64?) throws(StorageError) {
        let bytes = try segment.read(at: 0, count: try segment.size())
        var offset = 0
        var number = segment.number
        while let frame = bytes.withUnsafeBytes({ RaftFrame(UnsafeRawBufferPointer(rebasing: $0.dropFirst(offset))) }),
            frame.number == number, hasGap || offset == 0 || frame.before == end?.before
        {
            let position = RaftImage.Position(segment: segment.number, offset: offset, size: frame.size)
            if let records = try records(of: frame, in: bytes, at: offset, segment) {
                try take(records, frame, at: position, segment)
            } else {
                guard next != nil || lastEntry(ifSynced: frame.number, in: bytes, after: offset) != nil else { break }
                noteDamage(in: segment.path)
                if let run = frame.entries {
                    image?.addDamaged(run, frame.hardState, at: position)
                } else if offset > 0 || hasGap {
                    break
                } else {
                    // The frame is a head, which repeats what the earlier segments contain.
                    hasDamagedHead = next == nil
                }
            }
            hasGap = false
            offset += frame.size
            number += 1
            end = RaftEnd(
                segment: segment, offset: offset, number: number, before: frame.headerSum, syncedOffset: 0,
                synced: frame.synced, tag: tag ?? .drawn())
        }
        if let next {
            hasGap = number != next
        } else {
            lostEnd = lastEntry(ifSynced: number, in: bytes, after: offset)
        }
        if next == nil ? lostEnd != nil : hasGap { noteDamage(in: segment.path) }
        if offset > 0 { segments[segment.number] = segment } else { remains.append(segment.path) }
    }

    private mutating func noteDamage(in path: String) {
        let name = String(path.dropFirst(folder.count + 1))
        if damagedFiles.last != name { damagedFiles.append(name) }
    }

    private func records(
        of frame: RaftFrame, in bytes: [UInt8], at offset: Int, _ segment: RaftSegment
    ) throws(StorageError) -> [RaftRecord]? {
        do {
            return try bytes.withUnsafeBytes { bytes throws(RaftFrame.NewerForm) in
                try frame.records(in: UnsafeRawBufferPointer(rebasing: bytes[offset...]))
            }
        } catch {
            throw .newer(file: segment.path, known: Int(RaftSegmentHeader.form), found: Int(RaftSegmentHeader.form) + 1)
        }
    }

    private mutating func take(
        _ records: [RaftRecord], _ frame: RaftFrame, at position: RaftImage.Position, _ segment: RaftSegment
    ) throws(StorageError) {
        if position.offset == 0 {
            guard case .head(let head)? = records.first else {
                throw .damagedLog(folder: segment.path, what: "its first frame is not the head of a segment")
            }
            guard head.owner == owner else {
                throw .foreign(file: segment.path, expected: owner.sentence, found: head.owner.sentence)
            }
            if image == nil { image = RaftImage(head) }
        }
        image?.take(records, frame.hardState, at: position)
    }

    /// Returns the last known entry of the log if a later frame or the last orderly stop proves that this frame was
    /// synced. Nil if nothing proves it.
    ///
    /// An overwritten file can still hold older frames, but those have lower numbers. Content that looks like a frame
    /// lacks the tag of the log.
    private func lastEntry(ifSynced number: UInt64, in bytes: [UInt8], after offset: Int) -> LogIndex? {
        bytes.withUnsafeBytes { bytes in
            var last = lastEntry(ifStopped: number)
            for place in stride(from: offset + 8, to: bytes.count - RaftFrame.headerBytes + 1, by: 8) {
                let rest = UnsafeRawBufferPointer(rebasing: bytes[place...])
                guard RaftFrame.begins(rest), let frame = RaftFrame(rest), frame.number > number,
                    frame.synced >= number, frame.isOwn(tag: tag?.number, in: rest)
                else { continue }
                last = max(last ?? 0, frame.hardState.last)
            }
            return last
        }
    }

    /// Returns the last entry at the last orderly stop if the log then held this frame.
    private func lastEntry(ifStopped number: UInt64) -> LogIndex? {
        tag.flatMap { $0.lastFrame >= number ? $0.lastEntry : nil }
    }
}
