import Basics
import CSQLite
import Synchronization

#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#endif

/// SQLite's access to files (its VFS). It lets SQLite's Unix functions open a file, and then puts a `FileFilter`
/// between SQLite and each database or write-ahead log.
package enum FileLayer {
    typealias File = UnsafeMutablePointer<sqlite3_file>

    /// `SQLITE_IOERR_DATA`, a macro that Swift cannot import.
    static let mismatch: Int32 = SQLITE_IOERR | 32 << 8
    /// `SQLITE_IOERR_SHORT_READ`. SQLite continues with the zeros that fill the rest.
    static let shortRead: Int32 = SQLITE_IOERR | 2 << 8

    /// Makes this layer SQLite's default.
    static func register() { _ = systems }

    /// Keeps the index of the write-ahead log in the memory of the process instead of a mapped file (`-shm`), for all
    /// databases that are opened from now on. Other processes are then refused, and none may open the files of a
    /// running node anyway.
    package static func keepLogIndexInMemory() { isExclusive.store(true, ordering: .releasing) }

    /// Returns the URI of a database.
    static func uri(_ path: String, _ parameters: String) -> String {
        "file:\(path.escaping(["%": "%25", "?": "%3f", "#": "%23"]))?\(parameters)"
    }

    /// Returns the URI of a new database that is filled in one transaction. SQLite writes its header last, so the
    /// URI must say whether the pages have checksums.
    static func uri(ofNew path: String, hasChecksums: Bool) -> String { uri(path, "checksums=\(hasChecksums)") }

    /// Returns the filter of a connection's database.
    static func filter(of connection: OpaquePointer?) -> DatabaseFilter? {
        var file: File?
        sqlite3_file_control(connection, "main", SQLITE_FCNTL_FILE_POINTER, &file)
        guard let file, file.pointee.pMethods != nil else { return nil }
        return extra(file).pointee.filter?.takeUnretainedValue() as? DatabaseFilter
    }

    private static let isExclusive = Atomic(false)

    /// Function tables of SQLite, which never change and live as long as the process.
    private struct Systems: @unchecked Sendable {
        let standard = find("unix")
        let exclusive = find("unix-excl")
        /// Functions that do not lock files. SQLite's usual locks need a file that is open for writing.
        let unlocked = find("unix-none")

        /// Offset of `Extra` in the memory of an open file.
        var extraOffset: Int { (Int(standard.pointee.szOsFile) + 15) & ~15 }

        private static func find(_ name: String) -> UnsafeMutablePointer<sqlite3_vfs> {
            guard let found = sqlite3_vfs_find(name) else { preconditionFailure("SQLite was built without \(name)") }
            return found
        }
    }

    /// Data that follow SQLite's own in the memory of an open file.
    private struct Extra {
        var methods: sqlite3_io_methods
        var filter: Unmanaged<FileFilter>?
    }

    private static let systems: Systems = {
        let systems = Systems()
        let layer = UnsafeMutablePointer<sqlite3_vfs>.allocate(capacity: 1)
        layer.initialize(to: systems.standard.pointee)
        layer.pointee.pNext = nil
        layer.pointee.zName = UnsafePointer(strdup("esep"))
        layer.pointee.szOsFile = Int32(systems.extraOffset + MemoryLayout<Extra>.size)
        layer.pointee.xOpen = { _, name, file, flags, given in FileLayer.open(name, file, flags, given) }
        layer.pointee.xAccess = { _, name, flags, result in
            let standard = FileLayer.systems.standard
            return ReadOnlyFile.withLogCopy(name) { standard.pointee.xAccess(standard, $0, flags, result) }
        }
        layer.pointee.xDelete = { _, name, syncs in
            let standard = FileLayer.systems.standard
            return ReadOnlyFile.withLogCopy(name) { standard.pointee.xDelete(standard, $0, syncs) }
        }
        let code = sqlite3_vfs_register(layer, 1)
        precondition(code == SQLITE_OK, "SQLite refuses the functions for opening files: \(code)")
        return systems
    }()

    private static func extra(_ file: File) -> UnsafeMutablePointer<Extra> {
        (UnsafeMutableRawPointer(file) + systems.extraOffset).assumingMemoryBound(to: Extra.self)
    }

    private static func filter(_ file: File?) -> Unmanaged<FileFilter> {
        guard let file, let filter = extra(file).pointee.filter else { preconditionFailure("a closed file is called") }
        return filter
    }

    private static func open(
        _ name: UnsafePointer<CChar>?, _ file: File?, _ flags: Int32, _ given: UnsafeMutablePointer<Int32>?
    ) -> Int32 {
        let code = openPlain(name, file, flags, given)
        guard code == SQLITE_OK, let file, let own = file.pointee.pMethods else { return code }
        let extra = extra(file)
        extra.initialize(to: Extra(methods: own.pointee))
        guard let name else { return code }
        let filter: FileFilter
        if flags & SQLITE_OPEN_MAIN_DB != 0 {
            let declared = sqlite3_uri_parameter(name, "checksums").map { String(cString: $0) == "true" }
            filter = DatabaseFilter(file, own, path: String(cString: name), declaresChecksums: declared)
        } else if flags & SQLITE_OPEN_WAL != 0 {
            filter = WALFilter(file, own, database: Self.filter(sqlite3_database_file_object(name)))
        } else {
            return code
        }
        extra.pointee.filter = .passRetained(filter)
        install(&extra.pointee.methods)
        file.pointee.pMethods = UnsafeRawPointer(extra).assumingMemoryBound(to: sqlite3_io_methods.self)
        return code
    }

    private static func install(_ methods: inout sqlite3_io_methods) {
        methods.xRead = { file, bytes, count, offset in
            let bytes = UnsafeMutableRawBufferPointer(start: bytes, count: Int(count))
            return FileLayer.filter(file).takeUnretainedValue().read(bytes, at: offset)
        }
        methods.xWrite = { file, bytes, count, offset in
            let bytes = UnsafeMutableRawBufferPointer(start: .init(mutating: bytes), count: Int(count))
            return FileLayer.filter(file).takeUnretainedValue().write(bytes, at: offset)
        }
        methods.xClose = { FileLayer.filter($0).takeRetainedValue().close() }
        // A mapped page would bypass the filter. Without a mapping, SQLite reads the page.
        methods.xFetch = { _, _, _, page in
            page?.pointee = nil
            return SQLITE_OK
        }
    }

    private static func openPlain(
        _ name: UnsafePointer<CChar>?, _ file: File?, _ flags: Int32, _ given: UnsafeMutablePointer<Int32>?
    ) -> Int32 {
        let usual = isExclusive.load(ordering: .acquiring) ? systems.exclusive : systems.standard
        let path = name.map { String(cString: $0) } ?? ""
        if flags & SQLITE_OPEN_WAL != 0, let log = ReadOnlyFile.logCopy(path) {
            // SQLite uses the name as long as the file is open, so it is never freed.
            return usual.pointee.xOpen(usual, strdup(log), file, flags, given)
        }
        guard flags & SQLITE_OPEN_MAIN_DB != 0, ReadOnlyFile.logCopy(path + "-wal") != nil else {
            return usual.pointee.xOpen(usual, name, file, flags, given)
        }
        let reading = flags & ~(SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE) | SQLITE_OPEN_READONLY
        let code = systems.unlocked.pointee.xOpen(systems.unlocked, name, file, reading, given)
        // SQLite deletes a log without valid frames by its name, which denotes the original once the copy is released.
        var persists: Int32 = 1
        if code == SQLITE_OK {
            _ = file?.pointee.pMethods?.pointee.xFileControl(file, SQLITE_FCNTL_PERSIST_WAL, &persists)
        }
        // SQLite may write: all changes go to the log's copy.
        given?.pointee = flags
        return code
    }
}

/// Reads and writes of a file that a connection has open. This class passes them on unchanged.
class FileFilter {
    private let file: FileLayer.File
    private let own: UnsafePointer<sqlite3_io_methods>

    init(_ file: FileLayer.File, _ own: UnsafePointer<sqlite3_io_methods>) {
        self.file = file
        self.own = own
    }

    func read(_ bytes: UnsafeMutableRawBufferPointer, at offset: Int64) -> Int32 { readPlain(bytes, at: offset) }

    func write(_ bytes: UnsafeMutableRawBufferPointer, at offset: Int64) -> Int32 {
        own.pointee.xWrite(file, bytes.baseAddress, Int32(bytes.count), offset)
    }

    func close() -> Int32 { own.pointee.xClose(file) }

    /// Records damage, and returns the result code for it.
    func report(_ detail: String) -> Int32 { FileLayer.mismatch }

    final func readPlain(_ bytes: UnsafeMutableRawBufferPointer, at offset: Int64) -> Int32 {
        own.pointee.xRead(file, bytes.baseAddress, Int32(bytes.count), offset)
    }

    final func length(_ length: inout Int64) -> Int32 { own.pointee.xFileSize(file, &length) }
}
