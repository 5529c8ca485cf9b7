import CSQLite

/// Verifies each page that SQLite reads from a write-ahead log, by the checksum of its frame. A checkpoint would
/// otherwise give a damaged page a valid checksum in the database file.
final class WALFilter: FileFilter {
    /// Filter of the same connection's database. SQLite closes the log first.
    private let database: Unmanaged<FileFilter>
    private var format: WALFormat?
    /// Room for a frame and the one before it.
    private var frames: [UInt8] = []
    /// End of the last frame header that this connection wrote.
    private var headerEnd: Int64 = 0
    /// Offsets of pages that a transaction has overwritten. SQLite corrects their checksums at the commit.
    private var overwritten: Set<Int64> = []

    init(_ file: FileLayer.File, _ own: UnsafePointer<sqlite3_io_methods>, database: Unmanaged<FileFilter>) {
        self.database = database
        super.init(file, own)
    }

    override func write(_ bytes: UnsafeMutableRawBufferPointer, at offset: Int64) -> Int32 {
        if bytes.count == WALFormat.frameHeaderLength {
            headerEnd = offset + Int64(bytes.count)
            overwritten.remove(headerEnd)
        } else {
            if offset != headerEnd { overwritten.insert(offset) }
            headerEnd = 0
        }
        return super.write(bytes, at: offset)
    }

    override func read(_ bytes: UnsafeMutableRawBufferPointer, at offset: Int64) -> Int32 {
        // Pages have a power of two as their size. Other reads are those of headers and of whole frames.
        guard bytes.count > WALFormat.headerLength, bytes.count.nonzeroBitCount == 1 else {
            return readPlain(bytes, at: offset)
        }
        let state = readFormat()
        guard state == SQLITE_OK else { return state }
        guard let format, format.isPage(offset: offset, count: bytes.count), !overwritten.contains(offset) else {
            return readPlain(bytes, at: offset)
        }
        let start = Int(offset) - WALFormat.frameHeaderLength
        let isFirst = start == WALFormat.headerLength
        let before = isFirst ? WALFormat.headerLength : format.frameLength
        return frames.withUnsafeMutableBytes { room in
            let both = UnsafeMutableRawBufferPointer(rebasing: room[..<(before + format.frameLength)])
            let code = readPlain(both, at: Int64(start - before))
            guard code == SQLITE_OK else {
                return code == FileLayer.shortRead ? report("the write-ahead log is cut short") : code
            }
            let previous = UnsafeRawBufferPointer(rebasing: both[..<before])
            let frame = WALFormat.Frame(bytes: UnsafeRawBufferPointer(rebasing: both[before...]))
            bytes.copyMemory(from: UnsafeRawBufferPointer(rebasing: frame.bytes[WALFormat.frameHeaderLength...]))
            if frame.lacksChecksum || !isFirst && WALFormat.Frame(bytes: previous).lacksChecksum { return code }
            let sum = frame.checksum(after: WALFormat.Checksum(storedIn: previous, at: isFirst ? 24 : 16))
            if sum == frame.stored { return code }
            return report("in the write-ahead log, " + PageDamage.mismatch(ofPage: Int(frame.page)))
        }
    }

    override func report(_ detail: String) -> Int32 { database.takeUnretainedValue().report(detail) }

    private func readFormat() -> Int32 {
        guard format == nil else { return SQLITE_OK }
        var header = [UInt8](repeating: 0, count: WALFormat.headerLength)
        let code = header.withUnsafeMutableBytes { readPlain($0, at: 0) }
        guard code == SQLITE_OK || code == FileLayer.shortRead else { return code }
        guard let found = header.withUnsafeBytes({ WALFormat(header: $0) }) else {
            return report("the header of the write-ahead log does not match its checksum")
        }
        format = found
        frames = [UInt8](repeating: 0, count: 2 * found.frameLength)
        return SQLITE_OK
    }
}
