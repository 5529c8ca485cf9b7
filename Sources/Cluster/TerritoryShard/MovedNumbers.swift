import Records
import Roles
import Storage
import StoreBase
import Synchronization
import Wire

/// Finds the present numbers of documents that were set aside and moved. Looks and references name the old numbers,
/// which other documents can have at the centre.
final class MovedNumbers: Sendable {
    private struct Key: Hashable {
        var author: AuthorNumber
        var kind: String
        var number: Serial
    }

    private struct State {
        /// Old and first addresses of the documents that were set aside. Copies of one log can have used a number for
        /// several documents.
        var documents: [Key: [(at: LogAddress, origin: Origin)]] = [:]
        /// Last row that was read.
        var last: Int64 = 0
    }

    private let store: TerritoryStore
    private let state = Mutex(State())
    private static let rowsAtOnce = 1_000

    init(store: TerritoryStore) {
        self.store = store
    }

    /// Returns the present number of a document that an entry of the same log names. Returns the old number if the
    /// document was not set aside. Returns nil if the document has no new number yet.
    ///
    /// - Parameter isMoving: returns true if the entry with this first address moves in the same turn.
    func present(
        _ old: String, namedBy row: QuarantineEntry, _ isMoving: (Origin) -> Bool
    ) throws(StorageError) -> String? {
        guard let number = ProvisionalNumber(old), number.territory == store.seat.territory,
            number.seat == seat(of: row.at.author)
        else { return old }
        let key = Key(author: row.at.author, kind: number.kind, number: number.number)
        for document in try documents(key) {
            guard let root = try store.aside.entry(named: document.at, by: row), root.origin == document.origin else {
                continue
            }
            if isMoving(root.origin) { return nil }
            guard let at = try store.aside.currentAddress(of: root), let seat = seat(of: at.author),
                let bytes = try store.entry(at)?.bytes,
                case .document(let moved)? = (try? EntryCodec.decode(bytes))?.body
            else { return old }
            return ProvisionalNumber(
                territory: number.territory, kind: moved.kind, number: moved.number, seat: seat
            ).text
        }
        return old
    }

    /// Frees the memory after the last entry.
    func forget() {
        state.withLock { $0 = State() }
    }

    private func seat(of author: AuthorNumber) -> UInt32? {
        store.seat.number(of: author, store.formers)
    }

    private func documents(_ key: Key) throws(StorageError) -> [(at: LogAddress, origin: Origin)] {
        try state.withLock { state throws(StorageError) in
            while true {
                let rows = try store.aside.all(after: state.last, limit: Self.rowsAtOnce)
                guard let last = rows.last else { return state.documents[key] ?? [] }
                for row in rows {
                    guard let entry = try? EntryCodec.decode(row.bytes), case .document(let document) = entry.body
                    else { continue }
                    let root = RootEntry(entry, at: row.at, digest: row.digest, bytes: row.bytes)
                    let key = Key(author: row.at.author, kind: document.kind, number: document.number)
                    state.documents[key, default: []].append((row.at, root.origin))
                }
                state.last = last.row
            }
        }
    }
}
