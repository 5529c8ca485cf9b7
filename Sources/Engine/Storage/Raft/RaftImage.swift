import Consensus
import Records

/// State of the Raft log in memory: everything except the entries, and the position of each entry in the files.
///
/// Writing a turn and reading a log update it by the same code.
struct RaftImage: Sendable {
    private(set) var log: StoredLog
    private(set) var seats: [AuthorNumber: OwnSeat]
    /// Positions of the entries, ascending. Gaps exist only where entries are lost.
    private(set) var places: [Place] = []

    /// Consecutive entries in one frame. The frame may also hold entries that a later write removed.
    struct Place: Hashable, Sendable {
        var first: LogIndex
        var last: LogIndex
        var at: Position
        /// True if the bytes are damaged.
        var isDamaged = false
    }

    /// Position of a frame: number of the segment, offset, and size.
    struct Position: Hashable, Sendable {
        var segment: UInt64
        var offset: Int
        var size: Int
    }

    init(_ head: RaftSegmentHeader) {
        log = StoredLog(head.stored)
        seats = Dictionary(uniqueKeysWithValues: head.seats.map { ($0.author, $0) })
    }

    /// Replaces the state by the head of a segment. Writes between the two may be lost, so the position of an earlier
    /// entry is kept only if the head names the same index and term, which identify its content.
    mutating func begin(_ head: RaftSegmentHeader) {
        let former = self
        self = RaftImage(head)
        places = former.places
        while let last = places.last?.last, former.log.mark(at: last) != log.mark(at: last) { cutPlaces(from: last) }
        cutPlaces(through: log.base)
    }

    /// Returns the head for the next segment.
    func head(of owner: FileOwner) -> RaftSegmentHeader {
        var stored = log.stored(applied: 0)
        stored.hardState = .zero
        return RaftSegmentHeader(owner: owner, stored: stored, seats: seats.values.sorted { $0.author < $1.author })
    }

    mutating func take(_ records: [RaftRecord], _ hardState: HardState, at position: Position) {
        for record in records {
            switch record {
            case .entry(let entry):
                if case .membership(let membership, _) = entry.payload {
                    log.append(entry.mark, membership: membership)
                } else {
                    log.append(entry.mark)
                }
                place(entry.index, at: position)
            case .truncate(let index): truncate(from: index)
            case .compact(let index): compact(through: index)
            case .seat(let seat): seats[seat.author] = seat.following(seats[seat.author])
            case .head(let head): begin(head)
            }
        }
        log.hardState = hardState
    }

    /// Records the entries of a frame whose records are damaged. The header names them.
    mutating func addDamaged(_ run: RaftFrame.EntryRun, _ hardState: HardState, at position: Position) {
        for place in 0..<run.count {
            log.append(LogPosition(index: run.first.advanced(by: place), term: run.term))
        }
        places.append(
            Place(first: run.first, last: run.first.advanced(by: run.count - 1), at: position, isDamaged: true))
        log.hardState = hardState
    }

    private mutating func place(_ index: LogIndex, at position: Position) {
        if let last = places.last, last.at == position, last.last.next == index {
            places[places.count - 1].last = index
        } else {
            places.append(Place(first: index, last: index, at: position))
        }
    }

    /// Removes the entries from `index` on, which the disk has lost. If the store has applied some of them, the log
    /// continues after the last applied one. Its term is not known, and the current term is the greatest possible.
    mutating func end(before index: LogIndex, applied: LogIndex?) {
        truncate(from: index)
        guard let applied, applied > log.last else { return }
        var stored = log.stored(applied: 0)
        stored.base = SnapshotHead(
            mark: LogPosition(index: applied, term: stored.hardState.term), membership: stored.membership)
        (stored.last, stored.terms, stored.memberships) = (applied, [], [])
        (log, places) = (StoredLog(stored), [])
    }

    private mutating func truncate(from index: LogIndex) {
        guard index <= log.last else { return }
        log.truncate(from: index)
        cutPlaces(from: index)
    }

    private mutating func cutPlaces(from index: LogIndex) {
        while let last = places.last, last.last >= index {
            if last.first >= index {
                places.removeLast()
            } else {
                places[places.count - 1].last = index.previous
            }
        }
    }

    private mutating func compact(through index: LogIndex) {
        guard index > log.base else { return }
        log.compact(through: index)
        cutPlaces(through: index)
    }

    private mutating func cutPlaces(through index: LogIndex) {
        places.removeFirst(place(of: index.next))
        if let first = places.first, first.first <= index { places[0].first = index.next }
    }

    /// Returns the position in `places` of the first item that ends at this index or after it.
    private func place(of index: LogIndex) -> Int {
        var (low, high) = (0, places.count)
        while low < high {
            let middle = (low + high) / 2
            if places[middle].last < index { low = middle + 1 } else { high = middle }
        }
        return low
    }

    /// Returns the positions of these entries, in order.
    func places(from first: LogIndex, through last: LogIndex) -> some Sequence<Place> {
        places[place(of: first)...].lazy.prefix { $0.first <= last }
    }

    /// Entries after the base that are lost or damaged.
    var missing: [ClosedRange<LogIndex>] {
        var missing: [ClosedRange<LogIndex>] = []
        var next = log.base.next
        for place in places {
            if place.first > next { missing.append(next...place.first.previous) }
            if place.isDamaged { missing.append(place.first...place.last) }
            next = place.last.next
        }
        if next <= log.last { missing.append(next...log.last) }
        return missing
    }

    /// Divides the log up to an index into ranges of about `bytes`, and returns the last entry of each range.
    func stretches(of bytes: Int, through index: LogIndex) -> [LogIndex] {
        var ends: [LogIndex] = []
        var sum = 0
        for place in places where place.last <= index {
            sum += place.at.size
            guard sum >= bytes else { continue }
            ends.append(place.last)
            sum = 0
        }
        return ends
    }
}
