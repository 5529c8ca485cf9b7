#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#endif

/// Reads the intact pages of a closed database and of its write-ahead log without SQLite. A damaged root page or
/// schema hides all rows from SQLite, although their own pages are intact.
///
/// Release it only after SQLite has closed the file, because closing any descriptor drops the locks of the process.
package final class IntactPages {
    private static let pageBytes = 4096
    private static let format = PageFormat(size: pageBytes, hasChecksums: true)
    private static let logHeaderBytes = 32
    private static let frameHeaderBytes = 24

    private let file: Int32
    private let log: Int32
    /// Place of the newest intact version of each page.
    private var places: [UInt32: (descriptor: Int32, offset: Int)] = [:]
    /// Pages whose newest version is damaged.
    private var damaged: Set<UInt32> = []
    /// True if SQLite would drop committed transactions of the log.
    private var hasDamagedLog = false

    /// Reads the whole file once. Its pages must have 4 KiB.
    package init(path: String) throws(StorageError) {
        let (length, logLength) = (try SmallFile.length(path), try SmallFile.length(path + "-wal"))
        let file = open(path, O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { throw SmallFile.failure(path) }
        self.file = file
        log = open(path + "-wal", O_RDONLY | O_CLOEXEC)
        for place in 0..<Int(length) / Self.pageBytes {
            note(UInt32(place + 1), in: file, at: place * Self.pageBytes)
        }
        guard log >= 0 else { return }
        readLog(of: Int(logLength))
        hasDamagedLog = (try? LeftWAL.check(database: path)) == nil
    }

    deinit {
        close(file)
        if log >= 0 { close(log) }
    }

    /// True if some pages are damaged. False for a file without checksums, in which no page counts as intact.
    package var hasDamage: Bool { (hasDamagedLog || !damaged.isEmpty) && !places.isEmpty }

    package var numbers: [UInt32] { places.keys.sorted() }

    /// Returns the rows of a page that have an integer key and one blob. The page can belong to any table, or be free.
    package func rows(onPage number: UInt32) -> [(key: Int64, blob: [UInt8])] {
        guard let page = content(of: number) else { return [] }
        // An older version of an overflow page can belong to another row.
        return TableLeaf(page: page) { [self] in damaged.contains($0) ? nil : content(of: $0) }.rows
    }

    /// Notes the committed frames (https://sqlite.org/fileformat.html, "The Write-Ahead Log"). Unlike SQLite, it
    /// continues after a damaged frame.
    private func readLog(of length: Int) {
        guard let salts = Self.bytes(8, in: log, at: 16) else { return }
        let frameBytes = Self.frameHeaderBytes + Self.pageBytes
        var uncommitted: [(number: UInt32, offset: Int)] = []
        for offset in stride(from: Self.logHeaderBytes, through: length - frameBytes, by: frameBytes) {
            guard let header = Self.bytes(16, in: log, at: offset) else { continue }
            // Frames of an earlier use of the log have other salts. One different bit is damage.
            let difference: Int = zip(header[8...], salts).reduce(0) { $0 + ($1.0 ^ $1.1).nonzeroBitCount }
            guard difference <= 1 else { continue }
            uncommitted.append((bigEndianNumber(header[..<4]), offset + Self.frameHeaderBytes))
            guard bigEndianNumber(header[4..<8]) > 0 else { continue }
            for (number, offset) in uncommitted { note(number, in: log, at: offset) }
            uncommitted = []
        }
    }

    private func note(_ number: UInt32, in descriptor: Int32, at offset: Int) {
        if Self.content(of: number, in: descriptor, at: offset) == nil {
            damaged.insert(number)
        } else {
            damaged.remove(number)
            places[number] = (descriptor, offset)
        }
    }

    private func content(of number: UInt32) -> [UInt8]? {
        places[number].flatMap { Self.content(of: number, in: $0.descriptor, at: $0.offset) }
    }

    /// Returns a page without its checksum; nil if the page is damaged or the disk cannot read it.
    private static func content(of number: UInt32, in descriptor: Int32, at offset: Int) -> [UInt8]? {
        guard let page = bytes(pageBytes, in: descriptor, at: offset),
            number > 0,
            page.withUnsafeBytes({ format.firstMismatch(in: $0, at: Int64(number - 1) * Int64(pageBytes)) }) == nil
        else { return nil }
        return Array(page.dropLast(Int(PageFormat.reservedBytes)))
    }

    private static func bytes(_ count: Int, in descriptor: Int32, at offset: Int) -> [UInt8]? {
        var bytes = [UInt8](repeating: 0, count: count)
        let read = bytes.withUnsafeMutableBytes { pread(descriptor, $0.baseAddress, $0.count, off_t(offset)) }
        return read == count ? bytes : nil
    }
}
