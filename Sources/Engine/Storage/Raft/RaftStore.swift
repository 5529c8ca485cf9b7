package import Consensus
import Records
package import Roles
import Synchronization

/// Raft log of one node of the centre, with the term, the vote, and what only this node knows about territories' seats.
///
/// The log is a folder of segments beside the centre's store. Each turn appends one frame (`RaftFrame`) to the last
/// segment and syncs the file. The centre's store needs no sync for committed entries, because the log can repeat them.
/// A caller therefore waits only until the bytes of the entry are on the disk.
///
/// Commits come from a single thread. Any thread may read at the same time.
package final class RaftStore: Sendable {
    private struct OpenLog {
        var image: RaftImage
        var segments: [UInt64: RaftSegment]
    }

    private let folder: String
    private let owner: FileOwner
    /// Size from which on a turn begins the next segment.
    private let segmentBytes: Int
    private let isReadOnly: Bool
    private let held: Mutex<OpenLog>
    private let end: Mutex<RaftEnd>
    private let spares: Mutex<SpareSegments>
    /// Segments without content, which the next write replaces.
    private let remains: [String]
    /// Damaged entries found at the start that are applied. They are cut away unless the log is opened read-only.
    package let mended: [ClosedRange<LogIndex>]
    /// True if the last segment's head was damaged at the start. A new segment follows unless the log is read-only.
    package let hasDamagedHead: Bool
    /// Names of all files in which the start found damage, also where the node needs none of the damaged bytes.
    package let damagedFiles: [String]
    /// Lost part of the log that the node needs to vote. This object shows only the log before it.
    package let damage: RaftDamage?

    /// Purpose for which a log is opened.
    package enum Use: Sendable {
        /// A node votes and acknowledges entries with the log. A damaged log is refused.
        case voting
        /// The files stay unchanged.
        case readOnly
        /// A recovery continues from what can be read. `removeDamage` comes before the first write.
        case recovering
    }

    /// - Parameter applied: last index that the node's store has applied. Nil if it is unknown, so that missing entries
    ///   are no damage.
    package init(
        folder: String, owner: FileOwner, applied: LogIndex?, use: Use = .voting,
        segmentBytes: Int = RaftSegment.bytes
    ) throws(StorageError) {
        self.folder = folder
        self.segmentBytes = segmentBytes
        isReadOnly = use == .readOnly
        self.owner = owner
        let replay = try RaftReplay(folder: folder, owner: owner, isReadOnly: isReadOnly)
        guard var image = replay.image, var end = replay.end else {
            throw .damagedLog(folder: folder, what: "the Raft log is missing")
        }
        let missing = image.missing
        let damage = RaftDamage(missing: missing, applied: applied, end: image.log.last, lostEnd: replay.lostEnd)
        if let damage {
            guard use != .voting else { throw .damagedLog(folder: folder, what: "\(damage)") }
            image.end(before: damage.first, applied: applied)
        }
        if isReadOnly {
            end.syncedOffset = end.offset
        } else if replay.tag == nil {
            try end.tag.save(in: folder)
        }
        held = Mutex(OpenLog(image: image, segments: replay.segments))
        self.end = Mutex(end)
        let spares = try SpareSegments(folder: folder, isReadOnly: isReadOnly)
        self.spares = Mutex(spares)
        remains = replay.remains
        mended = missing.compactMap { range in
            applied.flatMap { range.lowerBound <= $0 ? range.lowerBound...min(range.upperBound, $0) : nil }
        }
        self.damage = damage
        hasDamagedHead = replay.hasDamagedHead
        damagedFiles = replay.damagedFiles
        if use == .voting { try removeDamage() }
    }

    /// Removes from the files what cannot be read, so that the next frame can follow.
    package func removeDamage() throws(StorageError) {
        if damage != nil {
            // The log ends earlier from here on.
            try end.withLock { end throws(StorageError) in
                (end.tag.lastFrame, end.tag.lastEntry) = (0, 0)
                try end.tag.save(in: folder)
            }
        }
        try end.withLock { end throws(StorageError) in
            // A killed process may have written frames without a sync. The node relies on them from here on, so they
            // are synced now.
            try end.segment.cut(at: end.offset)
            try end.segment.sync()
            end.synced = end.number - 1
            end.syncedOffset = end.offset
        }
        try SmallFile.remove(remains)
        // The next segment's head describes the log without the lost part, and stays when earlier segments are freed.
        if damage != nil || hasDamagedHead { try end.withLock { end throws(StorageError) in try beginSegment(&end) } }
        if let last = mended.last {
            try write([.compact(through: last.upperBound)], hardState: nil, synced: true)
        }
    }

    /// Syncs the log and notes its last frame. If that frame is missing at the next start, the disk has lost it.
    package func close() throws(StorageError) {
        try end.withLock { end throws(StorageError) in
            if end.syncedOffset < end.offset { try end.segment.sync() }
            end.syncedOffset = end.offset
            guard !isReadOnly, end.tag.lastFrame < end.number - 1 else { return }
            (end.tag.lastFrame, end.tag.lastEntry) = (end.number - 1, held.withLock { $0.image.log.last })
            do throws(StorageError) {
                try end.tag.save(in: folder)
            } catch {
                // Without space, the note of an earlier stop stays. It is still true.
                guard case .full = error else { throw error }
            }
        }
    }

    // MARK: Turns

    /// Stores the log changes and seats of one turn, all or none. If the disk is full, it throws `.full` and stores
    /// nothing; fatal errors pass through.
    ///
    /// - Parameter synced: false if no effect waits for this commit.
    package func commit(_ writes: [LogWrite], seats: [CentreSeat], synced: Bool) throws(StorageError) {
        try write(
            writes.flatMap(RaftRecord.records) + seats.map { .seat(OwnSeat($0)) }, hardState: writes.last?.hardState,
            synced: synced)
    }

    /// - Parameter hardState: nil if it does not change.
    package func write(_ records: [RaftRecord], hardState: HardState?, synced: Bool) throws(StorageError) {
        let hardState = hardState ?? held.withLock { $0.image.log.hardState }
        try end.withLock { end throws(StorageError) in
            if end.offset >= segmentBytes { try beginSegment(&end) }
            var bytes: [UInt8] = []
            let (frame, sum) = RaftFrame.append(
                records, hardState: hardState, number: end.number, before: end.before, synced: end.synced,
                tag: end.tag.number, to: &bytes)
            try end.segment.write(bytes, at: end.offset)
            if synced { try end.segment.sync() }
            let position = RaftImage.Position(segment: end.segment.number, offset: end.offset, size: frame.size)
            held.withLock { $0.image.take(records, hardState, at: position) }
            end.offset += frame.size
            end.number += 1
            end.before = sum
            guard synced else { return }
            end.synced = frame.number
            end.syncedOffset = end.offset
            // The turn is stored, so it must not fail any more. A file that was not freed goes after the next start.
            try? freeSegments()
        }
    }

    /// Begins the next segment with a `RaftSegmentHeader`. The new file is synced before any later frame relies on it.
    private func beginSegment(_ end: inout RaftEnd) throws(StorageError) {
        if end.syncedOffset < end.offset { try end.segment.sync() }
        end.syncedOffset = end.offset
        end.synced = end.number - 1
        try spares.withLock { spares throws(StorageError) in try spares.take(for: end.number) }
        let segment = try RaftSegment(number: end.number, folder: folder)
        let image = held.withLock { $0.image }
        var bytes: [UInt8] = []
        let (frame, sum) = RaftFrame.append(
            [.head(image.head(of: owner))], hardState: image.log.hardState, number: end.number, before: end.before,
            synced: end.synced, tag: end.tag.number, to: &bytes)
        do throws(StorageError) {
            try segment.write(bytes, at: 0)
            try segment.sync()
            try SmallFile.syncFolder(of: segment.path)
        } catch {
            try? SmallFile.remove([segment.path])
            throw error
        }
        held.withLock { $0.segments[segment.number] = segment }
        end = RaftEnd(
            segment: segment, offset: frame.size, number: frame.number + 1, before: sum, syncedOffset: frame.size,
            synced: frame.number, tag: end.tag)
    }

    /// Removes segments that hold no needed entry, or keeps their files as spares.
    private func freeSegments() throws(StorageError) {
        let freed = held.withLock { held -> [(path: String, isRead: Bool)] in
            guard let last = held.segments.keys.max() else { return [] }
            let first = held.image.places.first?.at.segment ?? last
            return held.segments.keys.filter { $0 < min(first, last) }.sorted().compactMap { number in
                guard var segment = held.segments.removeValue(forKey: number) else { return nil }
                // A thread that is reading the segment can finish, because an open file stays readable after its name
                // is removed.
                return (segment.path, !isKnownUniquelyReferenced(&segment))
            }
        }
        for segment in freed {
            if segment.isRead {
                try SmallFile.remove([segment.path])
            } else {
                try spares.withLock { spares throws(StorageError) in try spares.keep(segment.path) }
            }
        }
    }

    /// Creates a file for the next segment if there is none, so that no turn waits for it. Call it on another thread
    /// than the turns; it returns at once if there is nothing to do. If the disk is full, no file is created and the
    /// next segment grows as it is written.
    package func prepare() {
        guard let path = spares.withLock({ $0.beginMaking() }) else { return }
        do throws(StorageError) {
            try SpareSegments.make(path)
            spares.withLock { $0.endMaking(path) }
        } catch {
            try? SmallFile.remove([path])
            spares.withLock { $0.endMaking(nil) }
        }
    }

    // MARK: Reading

    /// Returns the state with which the replica starts.
    ///
    /// - Parameter applied: last index that the centre's store has applied.
    package func stored(applied: LogIndex) -> StoredState { held.withLock { $0.image.log.stored(applied: applied) } }

    /// Divides the applied part of the log into ranges of about `bytes`, and returns the last index of each range.
    package func stretches(of bytes: Int, applied: LogIndex) -> [LogIndex] {
        held.withLock { $0.image.stretches(of: bytes, through: applied) }
    }

    /// Adds to the seats what only this node knows about them.
    package func completed(_ seats: [CentreSeat]) -> [CentreSeat] {
        let own = held.withLock { $0.image.seats }
        return seats.map { own[$0.author]?.completing($0) ?? $0 }
    }

    /// Returns consecutive entries for a follower that lags, or entries that are no longer in memory. Stops when their
    /// cost or the size of their frames exceeds the limit, but returns at least one if there is one.
    package func entries(
        from first: LogIndex, through last: LogIndex, costLimit: Int = .max
    ) throws(StorageError) -> [RaftEntry] {
        var entries: [RaftEntry] = []
        var cost = 0
        for place in places(from: first, through: last, bytes: costLimit) {
            for entry in try self.entries(in: place) where entry.index >= first && entry.index <= last {
                cost += entry.cost
                if cost > costLimit, !entries.isEmpty { return entries }
                entries.append(entry)
            }
        }
        return entries
    }

    /// Returns the last entries after an index, at most `limit`. An entry is nil if its bytes are damaged.
    package func lines(after index: LogIndex, limit: Int) throws(StorageError) -> [(
        mark: LogPosition, entry: RaftEntry?
    )] {
        let log = held.withLock { $0.image.log }
        let first = max(index, log.base, LogIndex(log.last.number - min(log.last.number, UInt64(limit)))).next
        var found: [LogIndex: RaftEntry] = [:]
        for place in places(from: first, through: log.last, bytes: .max) where !place.place.isDamaged {
            for entry in try entries(in: place) { found[entry.index] = entry }
        }
        return first > log.last
            ? []
            : (first...log.last).compactMap { index in
                log.mark(at: index).map { ($0, found[index]) }
            }
    }

    private typealias FoundMark = (place: RaftImage.Place, segment: RaftSegment)

    /// Finds the frames of these entries, until their size exceeds `bytes` but at least one. The result holds the
    /// segments, so that their files are not reused meanwhile.
    private func places(from first: LogIndex, through last: LogIndex, bytes: Int) -> [FoundMark] {
        held.withLock { held in
            var sum = 0
            var found: [FoundMark] = []
            for place in held.image.places(from: first, through: last) {
                guard found.isEmpty || sum < bytes, let segment = held.segments[place.at.segment] else { break }
                found.append((place, segment))
                sum += place.at.size
            }
            return found
        }
    }

    private func entries(in found: FoundMark) throws(StorageError) -> [RaftEntry] {
        let (place, segment) = found
        let bytes = try segment.read(at: place.at.offset, count: place.at.size)
        let records = bytes.withUnsafeBytes { bytes in RaftFrame(bytes).flatMap { try? $0.records(in: bytes) } }
        guard let records else {
            throw .damaged(
                file: segment.path,
                what: "entry \(place.first) of the Raft log is not what was written, nor what follows to \(place.last)")
        }
        // A frame may hold the same index twice: the turn then removed the first entry and wrote another.
        var entries: [RaftEntry] = []
        for case .entry(let entry) in records {
            while let last = entries.last, last.index >= entry.index { entries.removeLast() }
            entries.append(entry)
        }
        return entries.filter { $0.index >= place.first && $0.index <= place.last }
    }

    // MARK: Whole logs

    /// Copies the files of the log, damaged ones too.
    package func copy(to other: String) throws(StorageError) {
        try SmallFile.renewFolder(other)
        for number in try RaftSegment.numbers(in: folder) {
            let segment = try RaftSegment(number: number, folder: folder, isReadOnly: true)
            try SmallFile.replace(
                RaftSegment.path(number, in: other), with: try segment.read(at: 0, count: try segment.size()))
        }
        try RaftTag.read(in: folder)?.save(in: other)
        try RaftDirectoryMark(log: folder).copy(to: RaftDirectoryMark(log: other))
    }

    /// Current segment file, its size, and the number of synced bytes, which a power loss preserves.
    package var written: (file: String, bytes: Int, synced: Int) {
        end.withLock { ($0.segment.path, $0.offset, $0.syncedOffset) }
    }

    /// Creates a log that begins after `stored` and holds no entry.
    /// After a crash, the folder is either complete or missing.
    package static func make(_ path: String, owner: FileOwner, stored: StoredState) throws(StorageError) {
        let new = path + ".new"
        try SmallFile.renewFolder(new)
        let head = RaftSegmentHeader(owner: owner, stored: stored, seats: [])
        var bytes: [UInt8] = []
        let tag = RaftTag.drawn()
        _ = RaftFrame.append(
            [.head(head)], hardState: stored.hardState, number: 1, before: 0, synced: 0, tag: tag.number, to: &bytes)
        try tag.save(in: new)
        try SmallFile.replace(RaftSegment.path(1, in: new), with: bytes)
        try RaftStore(folder: new, owner: owner, applied: stored.base.mark.index).close()
        try SmallFile.syncFolder(of: new + "/")
        try SmallFile.removeFolder(path)
        try SmallFile.move(new, to: path)
    }
}
