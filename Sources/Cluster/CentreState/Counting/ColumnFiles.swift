import Storage
import Vault
import Wire

/// Copy of the column cache on disk, which loads much faster than the fact tables. Each table has a file with its
/// anchors, and one for each column.
///
/// A file starts with the stamp of a log position (`FeedHistory`), and ends with a checksum. Readers skip a file that
/// is missing, damaged or from another history, and read the fact table instead.
struct ColumnFiles {
    /// Anchors in the order of the codes in the column files.
    struct Rows {
        var anchors: [Int64]
        /// Checksum of their file, which is part of the names of the column files.
        fileprivate var checksum: UInt64
    }

    /// Change this number whenever the content of a file changes its meaning.
    private static let format = 1

    private let folder: String
    private let key: ShortHash
    /// Text that differs whenever all files are outdated. A destruction changes it, because the files link records to
    /// their former persons. So does a migration.
    private let layout: String
    private let connection: Connection

    static func folder(ofStore path: String) -> String { path + ".columns" }

    /// Returns nil for a store that is not migrated, because its tables follow the rules of another release.
    init?(of store: CentreStore, _ connection: Connection) throws {
        try self.init(at: Self.folder(ofStore: store.file.path), format: "\(Self.format)", of: store, connection)
    }

    /// Uses another folder, for other data that are valid under the same conditions.
    init?(at folder: String, format: String, of store: CentreStore, _ connection: Connection) throws {
        guard store.isMigrated else { return nil }
        let destroyed = try connection.row("SELECT count(*) FROM closed") { $0.integer(0) } ?? 0
        self.folder = folder
        key = ShortHash(store.blind.token("column files", ""))
        layout = "format \(format), release \(Level.newest.number), destroyed \(destroyed)\n"
        self.connection = connection
    }

    /// Returns nil at once if the store has no files.
    init?(in store: CentreStore, _ connection: Connection) throws {
        guard SmallFile.exists(Self.folder(ofStore: store.file.path)) else { return nil }
        try self.init(of: store, connection)
    }

    private var layoutPath: String { folder + "/layout" }

    /// False if the folder is missing or outdated.
    var areCurrent: Bool { (try? SmallFile.read(layoutPath, limit: 200)) == Array(layout.utf8) }

    private func name(of cell: FactCell, in table: FactTable, _ rows: Rows) -> String {
        let hash = key.hash(Array("\(cell.form) \(cell.expression(in: table))".utf8))
        return "\(table.name).\(rows.checksum).\(hash)"
    }

    private func checksum(of bytes: [UInt8], in name: String) -> UInt64 {
        key.hash(Array("\(name) \(key.hash(bytes))".utf8))
    }

    // MARK: Reading

    /// Returns the saved rows of a table, and the records whose facts can have changed since. Returns nil if a scan of
    /// the table is faster than reading those records.
    func rows(of table: FactTable) throws -> (rows: Rows, changed: [Int64])? {
        guard let file = try read(table.name) else { return nil }
        let anchors = ColumnEncoding.integers(in: file.content)
        let limit = TableColumns.staleLimit(rows: anchors.count)
        guard let changed = try file.position.changedRecords(in: table.name, limit: limit, connection) else {
            return nil
        }
        return (Rows(anchors: anchors, checksum: file.checksum), changed)
    }

    /// Returns the `ColumnEncoding` of a column.
    func column(_ cell: FactCell, of table: FactTable, _ rows: Rows) throws -> ArraySlice<UInt8>? {
        try read(name(of: cell, in: table, rows))?.content
    }

    func read(_ name: String) throws -> (position: FeedHistory.Point, content: ArraySlice<UInt8>, checksum: UInt64)? {
        let path = folder + "/" + name
        guard var bytes = try? SmallFile.read(path, limit: Int(SmallFile.length(path))),
            bytes.count >= FeedHistory.stampBytes + 8
        else { return nil }
        let stored = UInt64(bitPattern: ColumnEncoding.integers(in: bytes.suffix(8))[0])
        bytes.removeLast(8)
        let stamp = String(decoding: bytes.prefix(FeedHistory.stampBytes), as: UTF8.self)
        guard stored == checksum(of: bytes, in: name),
            let position = try FeedHistory.point(of: stamp, key, layout, connection)
        else { return nil }
        return (position, bytes.dropFirst(FeedHistory.stampBytes), stored)
    }

    // MARK: Writing

    /// Content of a file. It is written after the snapshot has ended, so that the disk delays no count.
    struct File {
        fileprivate var folder: String
        fileprivate var name: String
        fileprivate var bytes: [UInt8]
        fileprivate var checksum: UInt64

        /// A file of anchors also deletes the columns of its predecessors, so write it after its own columns.
        func write() throws(StorageError) {
            try SmallFile.replace(folder + "/" + name, with: bytes)
            let (any, own) = ("\(name).", "\(name).\(checksum).")
            let earlier = try SmallFile.names(in: folder).filter { $0.hasPrefix(any) && !$0.hasPrefix(own) }
            try SmallFile.remove(earlier.map { folder + "/" + $0 })
        }
    }

    /// Replaces a missing or outdated folder with an empty one.
    func makeCurrent() throws(StorageError) {
        guard !areCurrent else { return }
        try SmallFile.renewFolder(folder)
        try SmallFile.replace(layoutPath, with: Array(layout.utf8))
    }

    func file(of anchors: [Int64], in table: FactTable) throws -> (File, Rows)? {
        try file(table.name) { ColumnEncoding.append(anchors, to: &$0) }
            .map { ($0, Rows(anchors: anchors, checksum: $0.checksum)) }
    }

    /// - Parameter order: row in the column of each saved row.
    func file(
        of column: CodeColumn, _ cell: FactCell, in table: FactTable, _ rows: Rows, order: [Int]
    ) throws -> File? {
        try file(name(of: cell, in: table, rows)) { ColumnEncoding.append(column, order, to: &$0) }
    }

    /// Returns nil if the folder has become outdated.
    func file(_ name: String, content: (inout [UInt8]) -> Void) throws -> File? {
        guard areCurrent, let stamp = try FeedHistory.stamp(key, layout, connection) else { return nil }
        var bytes = Array(stamp.utf8)
        content(&bytes)
        let sum = checksum(of: bytes, in: name)
        ColumnEncoding.append([Int64(bitPattern: sum)], to: &bytes)
        return File(folder: folder, name: name, bytes: bytes, checksum: sum)
    }
}
