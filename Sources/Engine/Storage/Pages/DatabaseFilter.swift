import CSQLite

/// Writes a checksum into each page of a database file, and verifies it at each read.
final class DatabaseFilter: FileFilter {
    private let path: String
    private let identity: PageDamage.File?
    /// Format of a new file, from its URI.
    private let declaresChecksums: Bool?
    /// Nil until the file has a page. The format of a file never changes.
    private var known: PageFormat?
    /// Last mismatch of this connection. SQLite passes on only the result code.
    private(set) var lastMismatch: String?

    init(_ file: FileLayer.File, _ own: UnsafePointer<sqlite3_io_methods>, path: String, declaresChecksums: Bool?) {
        self.path = path
        self.declaresChecksums = declaresChecksums
        identity = PageDamage.File(path)
        if let identity { PageDamage.opened(identity) }
        super.init(file, own)
    }

    /// Nil for a file without a page.
    var format: PageFormat? {
        _ = readFormat()
        return known
    }

    override func read(_ bytes: UnsafeMutableRawBufferPointer, at offset: Int64) -> Int32 {
        let code = readPlain(bytes, at: offset)
        // SQLite reads parts of the header before it knows the page size, and later reads the whole page.
        guard code == SQLITE_OK || code == FileLayer.shortRead, bytes.count > PageFormat.headerLength else {
            return code
        }
        let state = readFormat()
        guard state == SQLITE_OK else { return state }
        guard let known, known.hasChecksums, known.isAligned(offset: offset, count: bytes.count),
            let page = known.firstMismatch(in: UnsafeRawBufferPointer(bytes), at: offset)
        else { return code }
        return report(PageDamage.mismatch(ofPage: page))
    }

    override func write(_ bytes: UnsafeMutableRawBufferPointer, at offset: Int64) -> Int32 {
        if known == nil, let declaresChecksums {
            known = PageFormat(size: bytes.count, hasChecksums: declaresChecksums)
        } else if known == nil, offset == 0 {
            known = PageFormat(header: UnsafeRawBufferPointer(bytes))
        }
        let state = readFormat()
        guard state == SQLITE_OK else { return state }
        guard let known, bytes.count == known.size else { return SQLITE_MISUSE }
        // The checksum goes into SQLite's own buffer, in bytes that SQLite ignores.
        if known.hasChecksums { known.seal(bytes, at: offset) }
        return super.write(bytes, at: offset)
    }

    override func close() -> Int32 {
        if let identity { PageDamage.closed(identity) }
        return super.close()
    }

    override func report(_ detail: String) -> Int32 {
        lastMismatch = detail
        note(detail)
        return super.report(detail)
    }

    func note(_ detail: String) { PageDamage.note(detail, in: identity) }

    /// Result of `scan`.
    enum Scan {
        /// The pages match. `next` is nil at the end of the file.
        case sound(next: Int?)
        case mismatch(page: Int)
    }

    /// Verifies pages as the file holds them, and records nothing. A mismatch is damage only if the write-ahead log has
    /// no newer version of the page.
    func scan(from first: Int, count: Int) throws(StorageError) -> Scan {
        guard let format, format.hasChecksums else { return .sound(next: nil) }
        var end: Int64 = 0
        var code = length(&end)
        let offset = Int64((first - 1) * format.size)
        let left = max(0, Int(end - offset) + format.size - 1) / format.size
        var bytes = [UInt8](repeating: 0, count: min(count, left) * format.size)
        if code == SQLITE_OK, !bytes.isEmpty { code = bytes.withUnsafeMutableBytes { readPlain($0, at: offset) } }
        guard code == SQLITE_OK || code == FileLayer.shortRead else {
            throw StorageError(sqlite: code, message: "it cannot be read", file: path)
        }
        if let page = bytes.withUnsafeBytes({ format.firstMismatch(in: $0, at: offset) }) {
            return .mismatch(page: page)
        }
        return .sound(next: left > count ? first + count : nil)
    }

    private func readFormat() -> Int32 {
        guard known == nil else { return SQLITE_OK }
        var header = [UInt8](repeating: 0, count: PageFormat.headerLength)
        let code = header.withUnsafeMutableBytes { readPlain($0, at: 0) }
        guard code == SQLITE_OK else { return code == FileLayer.shortRead ? SQLITE_OK : code }
        known = header.withUnsafeBytes { PageFormat(header: $0) }
        return known == nil ? report("the header is that of no database") : SQLITE_OK
    }
}
