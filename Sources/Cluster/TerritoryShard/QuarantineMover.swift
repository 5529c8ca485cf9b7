package import Law
package import Records
package import Roles
package import Storage
package import StoreBase
import Synchronization
package import Vault
package import Wire

/// Prepares quarantined entries for the new log. It decrypts their blocks with the old log's keys, rewrites their
/// references, and re-encrypts them for the new author. Each call handles a bounded batch.
///
/// An entry with a damaged block is never re-encrypted without that block. The entry and the later documents of its
/// record stay quarantined until the missing edition or key arrives.
package final class QuarantineMover: Sendable {
    /// Returns the content of every block of an entry. The arguments are the entry, its old address and its salt.
    package typealias Opening = @Sendable (Entry, LogAddress, UInt64) -> [(slot: UInt16, plain: BlockPlain)]
    /// Seals a block again for an entry of this node's own log. The last argument is nil if the block belongs to no
    /// document.
    package typealias Sealing = @Sendable (BlockPlain, UInt16, DocumentEntry?) throws(StorageError) -> SealedBlock
    /// Returns the cause if one of these blocks, which did not open, is not destroyed (`ShardBlocks.damage`).
    package typealias Judging =
        @Sendable ([SealedBlock], DocumentEntry?, LogAddress) throws(StorageError) ->
        UnreadableCause?

    /// Entries that stay aside. They are the first ones in the order of moving.
    private struct Held {
        var unread = UnreadableData()
        var records: [RecordID: UnreadableCause] = [:]
        /// Number of calls until the entries are tried again; nil while other entries wait.
        var pause: Int?

        mutating func add(_ row: QuarantineEntry, _ cause: UnreadableCause) {
            unread.add("entry \(row.at.index) of author \(row.at.author.number)", cause)
            if let record = EntryCodec.record(of: row.bytes) { records[record] = cause }
        }
    }

    private let store: TerritoryStore
    private let blind: BlindIndexKey
    private let catalogue: @Sendable () -> Catalogue
    private let damage: Judging
    private let open: Opening
    private let seal: Sealing
    private let numbers: MovedNumbers
    private let held = Mutex(Held())

    /// Number of entries in one turn. Opening and sealing them takes tens of milliseconds.
    private static let entriesPerTurn = 256

    package init(
        store: TerritoryStore, blind: BlindIndexKey, catalogue: @escaping @Sendable () -> Catalogue,
        damage: @escaping Judging = { _, _, _ in nil },
        open: @escaping Opening, seal: @escaping Sealing
    ) {
        self.store = store
        self.blind = blind
        self.catalogue = catalogue
        self.damage = damage
        self.open = open
        self.seal = seal
        numbers = MovedNumbers(store: store)
    }

    /// Entries that stay aside because they cannot be read.
    package var unread: UnreadableData { held.withLock { $0.unread } }

    /// Returns the next entries, to be appended after `last`. Nil if none waits, and no entries if all waiting ones
    /// cannot be read.
    package func next(after last: EntryIndex) throws(StorageError) -> TerritoryInput? {
        var state = held.withLock { $0 }
        if let pause = state.pause, pause > 0 {
            held.withLock { $0.pause = pause - 1 }
            return .moved(first: last + 1, [])
        }
        if state.pause != nil { state = Held() }
        var moved: [MovedEntry] = []
        while moved.isEmpty, state.pause == nil {
            let waiting = try store.aside.next(limit: Self.entriesPerTurn + 1, skipping: state.unread.count)
            // Many entries are tried less often, because no turn runs meanwhile.
            if waiting.isEmpty { state.pause = state.unread.count / Self.entriesPerTurn }
            moved = try move(waiting.prefix(Self.entriesPerTurn), after: last, &state)
            if moved.count == waiting.count { numbers.forget() }
        }
        held.withLock { [state] in $0 = state }
        return moved.isEmpty && state.unread.count == 0 ? nil : .moved(first: last + 1, moved)
    }

    /// Prepares the first entries that can be read. It ends before an entry that must stay aside, unless that entry is
    /// the first one. So the held entries keep their places in the order, even if the role appends nothing.
    private func move(
        _ waiting: ArraySlice<QuarantineEntry>, after last: EntryIndex, _ state: inout Held
    ) throws(StorageError) -> [MovedEntry] {
        var group: [Origin: LogAddress] = [:]
        var index = last
        var moved: [MovedEntry] = []
        for row in waiting {
            let entry: Entry
            do throws(WireError) {
                entry = try EntryCodec.decode(row.bytes)
            } catch {
                guard moved.isEmpty else { break }
                state.add(row, .undecodable("\(error)"))
                continue
            }
            let root = RootEntry(entry, at: row.at, digest: row.digest, bytes: row.bytes)
            if let current = try place(of: root, group) {
                moved.append(MovedEntry(row: row.row, origin: root.origin, entry: entry, stands: current))
                continue
            }
            if let cause = try hindrance(to: entry, row, state) {
                guard moved.isEmpty else { break }
                state.add(row, cause)
                continue
            }
            guard let renamed = try numbers(namedIn: entry, row, group) else {
                // No correction may overtake its document.
                if case .document = entry.body { break }
                continue
            }
            moved.append(try move(entry, row, root, Rebase(places: places(namedIn: entry, row, group)), renamed))
            if case .control = entry.body { continue }
            index += 1
            group[root.origin] = LogAddress(author: store.seat.author, index: index)
        }
        return moved
    }

    /// Returns the reason why an entry must stay aside; nil if it can move.
    private func hindrance(to entry: Entry, _ row: QuarantineEntry, _ state: Held) throws(StorageError)
        -> UnreadableCause?
    {
        var document: DocumentEntry?
        var blocks: [SealedBlock] = []
        switch entry.body {
        case .control: return nil
        case .access(let access): blocks = [access.block, access.terms].compactMap(\.self)
        case .document(let own):
            if let cause = state.records[own.record] { return cause }
            (document, blocks) = (own, own.blocks)
        }
        let slots = Set(open(entry, row.at, row.salt).map(\.slot))
        let unopened = blocks.filter { !slots.contains($0.slot) }
        return unopened.isEmpty ? nil : try damage(unopened, document, row.at)
    }

    /// Returns the present numbers of the documents that a look or a card names, by their old numbers. Nil if one of
    /// them moves in the same group: it gets its number when the group is appended, so the entry waits for the next.
    private func numbers(
        namedIn entry: Entry, _ row: QuarantineEntry, _ group: [Origin: LogAddress]
    ) throws(StorageError) -> [Substring: String]? {
        var writes: [Write] = []
        switch entry.body {
        case .access(let access) where AuditedReadCounts.recordActions.contains(where: access.action.hasPrefix):
            writes = open(entry, row.at, row.salt).flatMap(\.plain.writes).filter {
                $0.field == AuditedReadCounts.termsField
            }
        case .document(let document): writes = document.writes.filter { isReference($0, in: document) }
        default: break
        }
        var numbers: [Substring: String] = [:]
        for write in writes {
            guard case .text(let text)? = write.value else { continue }
            for old in text.split(separator: " ") {
                let number = try self.numbers.present(String(old), namedBy: row) { group[$0] != nil }
                guard let number else { return nil }
                numbers[old] = number
            }
        }
        return numbers
    }

    private func isReference(_ write: Write, in document: DocumentEntry) -> Bool {
        let field = catalogue().edition(on: document.edition).kind(document.kind)?.field(write.field)
        return if case .reference? = field?.type { true } else { false }
    }

    /// Returns the current addresses of the entries that this entry refers to, by their old addresses.
    private func places(
        namedIn entry: Entry, _ row: QuarantineEntry, _ group: [Origin: LogAddress]
    ) throws(StorageError) -> [LogAddress: LogAddress] {
        let plains = open(entry, row.at, row.salt).map(\.plain)
        let named = Set((entry.clear + plains.flatMap(\.writes)).flatMap(\.replaces).map(\.at))
        var places: [LogAddress: LogAddress] = [:]
        for place in named.sorted() {
            guard let root = try store.aside.entry(named: place, by: row) else { continue }
            places[place] = try self.place(of: root, group)
        }
        return places
    }

    /// Returns the places of a document up to now, so that the centre finds it by the numbers that it had there.
    private func formerPlaces(
        of document: DocumentEntry, _ entry: Entry, _ row: QuarantineEntry, _ root: RootEntry
    ) throws(StorageError) -> [FormerPlace] {
        var places = Set(try store.aside.waitingPlaces(of: root) + entry.formerPlaces + [row.place(of: document)])
        // A stored entry can have been moved here without naming its first place.
        if entry.formerPlaces.isEmpty, let first = entry.origin, let place = try store.aside.place(at: first) {
            places.insert(place)
        }
        // A later log has a greater author number.
        return Array(places.sorted { $0.at < $1.at }.suffix(Limits.formerPlaces))
    }

    private func place(of root: RootEntry, _ group: [Origin: LogAddress]) throws(StorageError) -> LogAddress? {
        if let place = group[root.origin] { return place }
        return try store.aside.currentAddress(of: root)
    }

    private func move(
        _ entry: Entry, _ row: QuarantineEntry, _ root: RootEntry, _ rebase: Rebase, _ renamed: [Substring: String]
    ) throws(StorageError) -> MovedEntry {
        let plains = open(entry, row.at, row.salt)
        var document: DocumentEntry?
        if case .document(let held) = entry.body { document = held }
        let bound = document
        var blocks: [SealedBlock] = []
        for (slot, plain) in plains {
            var plain = plain
            plain.writes = rebase.moved(plain.writes)
            if bound == nil, !renamed.isEmpty {
                plain.writes = plain.writes.map { $0.field == AuditedReadCounts.termsField ? $0.naming(renamed) : $0 }
            }
            blocks.append(try seal(plain, slot, bound))
        }
        var entry = entry
        switch entry.body {
        case .control: break
        case .access(var access):
            access.block = blocks.first { $0.slot == 0 }
            access.terms = blocks.first { $0.slot == AccessEntry.termsSlot }
            entry.body = .access(access)
        case .document(var moved):
            moved.writes = rebase.moved(moved.writes).map { [moved] in
                isReference($0, in: moved) ? $0.naming(renamed) : $0
            }
            moved.blocks = blocks
            document = moved
            entry.body = .document(moved)
            entry.formerPlaces = try formerPlaces(of: moved, entry, row, root)
        }
        let content = plains.first { $0.slot == 0 }?.plain.content
        let opened = plains.flatMap(\.plain.writes)
        return MovedEntry(
            row: row.row, origin: root.origin, entry: entry,
            identity: document?.identity,
            content: content.map { blind.token("content", bytes: $0.bytes) },
            tokens: document.map {
                TerritoryIndexing.tokens(of: $0, opened, blind: blind, catalogue: catalogue())
            } ?? [], keepsNumber: false)
    }
}

extension Entry {
    /// Values that are stored outside the blocks.
    fileprivate var clear: [Write] {
        if case .document(let document) = body { document.writes } else { [] }
    }
}

extension Write {
    /// Returns the write with other numbers of records, if it contains such numbers.
    fileprivate func naming(_ numbers: [Substring: String]) -> Write {
        guard case .text(let text)? = value else { return self }
        var write = self
        write.value = .text(text.split(separator: " ").map { numbers[$0] ?? String($0) }.joined(separator: " "))
        return write
    }
}
