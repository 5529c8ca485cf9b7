import Consensus
import Dispatch
import Law
import Storage

#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#endif

/// Columns of the fact tables in memory, within a budget. A column is loaded when a count first needs it.
///
/// The columns and their files belong to one node. Nothing in the store or in a message depends on them.
final class FactColumns {
    struct Progress: Equatable {
        /// Number of rows that were changed or scanned, and so can be missing in the files.
        var rows = 0
        /// Number of times that columns were dropped because changes were too many or unknown.
        var losses = 0
    }

    private(set) var progress = Progress()
    /// Bytes that columns may keep between two counts.
    let budget: Int
    /// Columns by the name of their table.
    private(set) var tables: [String: TableColumns] = [:]
    private(set) var persons: PersonCodes?
    /// Derived columns. Each edition has rules of its own.
    private(set) var offences: [OffenceRules: OffenceColumns] = [:]
    /// Codes of all columns that are keys of joins.
    private var keys: [ValueCodes.Form: ValueCodes] = [:]
    private var counts = 0
    let memory = StepMemory()

    init(budget: Int) { self.budget = budget }

    var bytes: Int {
        var values = [ObjectIdentifier: Int]()
        for column in tables.values.flatMap(\.columns.values) {
            values[ObjectIdentifier(column.values)] = column.values.bytes
        }
        let derived = offences.values.reduce(0) { $0 + $1.bytes }
        return values.values.reduce(persons?.bytes ?? 0, +) + tables.values.reduce(derived) { $0 + $1.bytes }
    }

    /// Takes the changes up to the snapshot of a connection. Rows are read again only when a count needs their table.
    func take(_ notes: [DirtyFactRows.Note], _ connection: Connection) throws {
        for note in notes {
            switch note {
            case .row(let anchor, let table): tables[table]?.stale.insert(anchor)
            case .person(let subject): try persons?.refresh(subject, connection)
            }
        }
        guard !notes.isEmpty else { return }
        progress.rows += notes.count
        let kept = tables.filter { $0.value.stale.count <= TableColumns.staleLimit(rows: $0.value.records.count) }
        guard kept.count < tables.count else { return }
        tables = kept
        progress.losses += 1
        dropUnusedCodes()
    }

    /// Brings these columns to the snapshot of a connection. They stay until the next call, whatever the budget.
    func prepare(_ needed: [(FactTable, Set<FactCell>)], _ source: FactSource, _ connection: Connection) throws {
        counts += 1
        for (table, cells) in needed {
            for cell in cells { tables[table.name]?.columns[cell]?.lastUse = counts }
        }
        for (table, cells) in needed {
            let loaded = tables[table.name] ?? TableColumns(number: counts)
            try loaded.refresh(table, connection)
            var new: [FactCell: CodeColumn] = [:]
            for cell in cells where loaded.columns[cell] == nil {
                new[cell] = CodeColumn(try values(of: cell, source, connection))
                new[cell]?.lastUse = counts
            }
            guard !new.isEmpty else { continue }
            try load(new, of: table, into: loaded, source, connection)
            tables[table.name] = loaded
            shrink(usedBefore: counts)
        }
    }

    /// Derives columns from those of the last `prepare`.
    func derive(_ derived: [OffenceColumn], tables: [String: FactTable]) {
        for (rules, own) in Dictionary(grouping: derived, by: \.rules) {
            let columns = offences[rules] ?? OffenceColumns(by: rules)
            offences[rules] = columns
            columns.prepare(own, from: LoadedOffences(loaded: self, tables: tables), count: counts)
        }
        // An amendment of the law makes new rules, and no count asks for the former ones again.
        while offences.count > Self.offenceRulesKept, dropOffences(usedBefore: counts) {}
    }

    private static let offenceRulesKept = 3

    /// Drops the least recently used derived columns. Returns false if all have been used since a count.
    private func dropOffences(usedBefore count: Int) -> Bool {
        guard let oldest = offences.min(by: { $0.value.lastUse < $1.value.lastUse }), oldest.value.lastUse < count
        else { return false }
        offences[oldest.key] = nil
        return true
    }

    private func load(
        _ new: [FactCell: CodeColumn], of table: FactTable, into loaded: TableColumns, _ source: FactSource,
        _ connection: Connection
    ) throws {
        if let store = source.savedBy, let files = try ColumnFiles(in: store, connection) {
            let isFirst = loaded.columns.isEmpty
            let changed = try loaded.restore(new, of: table, from: files, connection)
            if isFirst { progress.rows += changed }
        }
        let missing = new.filter { loaded.columns[$0.key] == nil }
        guard !missing.isEmpty else { return }
        try loaded.load(missing, of: table, source, connection)
        progress.rows += loaded.records.count
    }

    private func values(of cell: FactCell, _ source: FactSource, _ connection: Connection) throws -> ValueCodes {
        if cell.isSubject {
            let persons = try persons ?? PersonCodes(source, connection)
            self.persons = persons
            return persons.subjects
        }
        guard cell.isKey else { return ValueCodes(cell.form) }
        let shared = keys[cell.form] ?? ValueCodes(cell.form)
        keys[cell.form] = shared
        return shared
    }

    /// Drops the least recently used columns until the others fit into the budget.
    ///
    /// - Parameter count: number of the first count whose columns stay.
    func shrink(usedBefore count: Int = .max) {
        while bytes > budget {
            let all = tables.flatMap { name, table in table.columns.map { (name: name, cell: $0, use: $1.lastUse) } }
            let oldest = all.min { $0.use < $1.use }
            // Deriving a column again is faster than loading one.
            if dropOffences(usedBefore: min(count, oldest.map { $0.use + 1 } ?? count)) { continue }
            guard let oldest, oldest.use < count else { return }
            tables[oldest.name]?.columns[oldest.cell] = nil
            tables = tables.filter { !$0.value.columns.isEmpty }
            dropUnusedCodes()
        }
    }

    /// - Parameter isLoss: false after a read error, which another preload would only repeat.
    func dropAll(isLoss: Bool = false) {
        if isLoss { progress.losses += 1 }
        (tables, offences) = ([:], [:])
        dropUnusedCodes()
    }

    private func dropUnusedCodes() {
        let used = Set(tables.values.flatMap(\.columns.values).map { ObjectIdentifier($0.values) })
        keys = keys.filter { used.contains(ObjectIdentifier($0.value)) }
        if let subjects = persons?.subjects, !used.contains(ObjectIdentifier(subjects)) { persons = nil }
    }

    /// A quarter of the machine's memory, or of the limit of this process's control group if that is less.
    static let defaultBudget: Int = {
        func text(_ path: String) -> Substring {
            String(decoding: (try? SmallFile.read(path, limit: 4_096)) ?? [], as: UTF8.self).dropLast()
        }
        let group = text("/proc/self/cgroup").split(separator: "\n").first { $0.hasPrefix("0::") }?.dropFirst(3)
        let limit = Int(text("/sys/fs/cgroup\(group ?? "")/memory.max")) ?? .max
        return min(limit, sysconf(Int32(_SC_PHYS_PAGES)) * sysconf(Int32(_SC_PAGESIZE))) / 4
    }()
}

/// In-memory fact columns that track a store's commits, and serve one count at a time.
///
/// `lock` guards its properties, and no reference to a column outlives a count. The compiler can check neither,
/// so the class is `@unchecked`.
final class LiveFactColumns: @unchecked Sendable {
    let columns: FactColumns
    private let lock = DispatchSemaphore(value: 1)
    /// Position of the log up to which the columns know of all changes.
    private var index: LogIndex = 0

    init(budget: Int = FactColumns.defaultBudget) { columns = FactColumns(budget: budget) }

    /// Runs `body` with a count and a connection that see the same position of the log.
    func read<Result>(
        _ store: CentreStore, _ body: (FactCount, Connection) throws -> Result
    ) throws(StorageError) -> Result {
        try read(store, body, then: { result, _ in result })
    }

    /// Runs `rest` after `body` on the same snapshot. Other counts do not wait for it, so it must use no column.
    func read<Part, Result>(
        _ store: CentreStore, _ body: (FactCount, Connection) throws -> Part,
        then rest: (Part, Connection) throws -> Result
    ) throws(StorageError) -> Result {
        // The snapshot begins inside the lock, so it is never older than the columns.
        lock.wait()
        var isLocked = true
        defer { if isLocked { lock.signal() } }
        return try store.file.read { connection in
            let part = try run(body, on: store, connection)
            isLocked = false
            lock.signal()
            return try rest(part, connection)
        }
    }

    private func run<Result>(
        _ body: (FactCount, Connection) throws -> Result, on store: CentreStore, _ connection: Connection
    ) throws -> Result {
        defer { columns.shrink() }
        // Otherwise clients with a short timeout would keep a large column from ever being loaded.
        return try ReadInterruption.suspended {
            try follow(store.pendingNotes, connection)
            var source = FactSource.present
            source.savedBy = store
            return try body(FactCount(columns, of: store.tables, from: source, connection), connection)
        }
    }

    func release() {
        lock.wait()
        defer { lock.signal() }
        columns.dropAll()
        columns.memory.shrink(to: 0)
    }

    private func follow(_ pending: DirtyFactQueue, _ connection: Connection) throws {
        let applied = try CentreStore.applied(connection)
        let notes = pending.take(after: index, upTo: applied)
        index = applied
        guard let notes else { return columns.dropAll(isLoss: true) }
        do {
            try columns.take(notes, connection)
        } catch {
            // The remaining notes are lost.
            columns.dropAll()
            throw error
        }
    }
}
