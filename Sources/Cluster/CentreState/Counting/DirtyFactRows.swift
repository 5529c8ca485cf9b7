import Accounts
import Consensus
import Synchronization

/// Rows that one transaction has written and that statistics depend on.
///
/// A note holds no values, because `FactColumns` rereads the row. A redundant note therefore costs only a read.
struct DirtyFactRows {
    enum Note {
        /// Row of a record in the fact table with this name.
        case row(Int64, table: String)
        case person(ofSubject: Int64)
    }

    private(set) var notes: [Note] = []
    /// True if any row can have changed.
    private(set) var isEverything = false
    /// True while a destruction regroups persons.
    var isDestroying = false

    mutating func noteRow(_ anchor: Int64, of table: FactTable) { notes.append(.row(anchor, table: table.name)) }

    mutating func notePerson(of subject: SubjectNumber) { notes.append(.person(ofSubject: Int64(subject.number))) }

    mutating func noteEverything() { isEverything = true }
}

/// Queue of dirty rows from the applier to the next count. The applier never waits for a count.
///
/// A transaction enqueues its rows before it commits, so a reader learns of every change in its snapshot.
final class DirtyFactQueue: Sendable {
    private struct State {
        var notes: [(index: LogIndex, note: DirtyFactRows.Note)] = []
        /// Index of the last transaction whose changes `notes` lacks.
        var lost: LogIndex = 0
    }

    private let limit: Int
    private let state = Mutex(State())

    /// - Parameter limit: number of notes that can wait, 16 MiB by default. After more changes without a count, loading
    ///   the columns again takes about as long as reading each changed row.
    init(limit: Int = 400_000) { self.limit = limit }

    /// Adds the notes of a transaction that ends at this index of the log.
    func add(_ new: DirtyFactRows, at index: LogIndex) {
        state.withLock { state in
            guard !new.isEverything, state.notes.count + new.notes.count <= limit else {
                // An undone transaction can have left a later index.
                state = State(lost: max(state.lost, index))
                return
            }
            for note in new.notes { state.notes.append((index, note)) }
        }
    }

    /// Removes and returns the notes that lead from one position of the log to a later one. Returns nil if some of them
    /// are lost. Call this after the snapshot at `index` is taken.
    func take(after known: LogIndex, upTo index: LogIndex) -> [DirtyFactRows.Note]? {
        state.withLock { state in
            let due = state.notes.filter { $0.index <= index }
            state.notes.removeAll { $0.index <= index }
            return state.lost <= known ? due.map(\.note) : nil
        }
    }
}
