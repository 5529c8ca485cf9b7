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

    private let file: Int32
    private let log: Int32
    /// Place of the newest intact version of each page.
    private var places: [UInt32: (descriptor: Int32, offset: Int)] = [:]
    /// Pages whose newest version is damaged.
    private var damaged: Set<UInt32> = []
    /// True if SQLite would drop committed frames of the log.
    private var hasDamagedLog = false

    /// Reads the whole file once. Its pages must have 4 KiB.
    package init(path: String) throws(StorageError) {
        let (length, logLength) = (try SmallFile.length(path), try SmallFile.length(path + "-wal"))
        let file = open(path, O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { throw SmallFile.failure(path) }
        self.file = file
        log = open(path + "-wal", O_RDONLY | O_CLOEXEC)
        for place in 0..<Int(length) / Self.pageBytes {
            let (number, offset) = (UInt32(place + 1), place * Self.pageBytes)
            note(number, in: file, at: offset, isIntact: Self.sealedPage(number, in: file, at: offset) != nil)
        }
        guard log >= 0, !places.isEmpty else { return }
        readLog(of: Int(logLength))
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
    /// continues after a damaged frame. A page in the log has only the checksum of its frame.
    private func readLog(of length: Int) {
        guard let header = Self.bytes(WALFormat.headerLength, in: log, at: 0) else { return }
        let salt = header.withUnsafeBytes { $0.loadUnaligned(fromByteOffset: 16, as: UInt64.self) }
        // The damage can lie in the summed bytes or in the stored checksum, so a frame may continue either sum.
        var (computed, stored) = header.withUnsafeBytes { bytes in
            (WALFormat.Checksum().adding(bytes[..<24]), WALFormat.Checksum(storedIn: bytes, at: 24))
        }
        var isReadBySQLite = computed == stored
        let frameBytes = WALFormat.frameHeaderLength + Self.pageBytes
        var uncommitted: [(number: UInt32, offset: Int, isIntact: Bool)] = []
        for offset in stride(from: WALFormat.headerLength, through: length - frameBytes, by: frameBytes) {
            guard let content = Self.bytes(frameBytes, in: log, at: offset) else {
                hasDamagedLog = true
                continue
            }
            content.withUnsafeBytes { (bytes: UnsafeRawBufferPointer) -> Void in
                let frame = WALFormat.Frame(bytes: bytes)
                let sum = frame.checksum(after: stored)
                let isIntact = sum == frame.stored || frame.checksum(after: computed) == frame.stored
                (computed, stored) = (sum, frame.stored)
                if sum != frame.stored || frame.salt != salt { isReadBySQLite = false }
                // Frames of an earlier use of the log have other salts. One different bit is damage.
                guard (frame.salt ^ salt).nonzeroBitCount <= 1 else { return }
                uncommitted.append((frame.page, offset + WALFormat.frameHeaderLength, isIntact))
                guard frame.isCommit else { return }
                if !isReadBySQLite { hasDamagedLog = true }
                for page in uncommitted { note(page.number, in: log, at: page.offset, isIntact: page.isIntact) }
                uncommitted = []
            }
        }
    }

    private func note(_ number: UInt32, in descriptor: Int32, at offset: Int, isIntact: Bool) {
        if isIntact {
            damaged.remove(number)
            places[number] = (descriptor, offset)
        } else {
            damaged.insert(number)
        }
    }

    /// Returns a page without its reserved bytes; nil if the page is damaged or the disk cannot read it.
    private func content(of number: UInt32) -> [UInt8]? {
        guard let (descriptor, offset) = places[number] else { return nil }
        let page =
            descriptor == log
            ? Self.bytes(Self.pageBytes, in: log, at: offset) : Self.sealedPage(number, in: file, at: offset)
        return page.map { Array($0.dropLast(Int(PageFormat.reservedBytes))) }
    }

    /// Returns a page of the database file if it matches its checksum.
    private static func sealedPage(_ number: UInt32, in descriptor: Int32, at offset: Int) -> [UInt8]? {
        guard let page = bytes(pageBytes, in: descriptor, at: offset),
            page.withUnsafeBytes({ format.firstMismatch(in: $0, at: Int64(number - 1) * Int64(pageBytes)) }) == nil
        else { return nil }
        return page
    }

    private static func bytes(_ count: Int, in descriptor: Int32, at offset: Int) -> [UInt8]? {
        var bytes = [UInt8](repeating: 0, count: count)
        let read = bytes.withUnsafeMutableBytes { pread(descriptor, $0.baseAddress, $0.count, off_t(offset)) }
        return read == count ? bytes : nil
    }
}
