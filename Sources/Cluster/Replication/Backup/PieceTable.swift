import NodeBase
import Vault

/// Row of a backup's table: name, offset and checksum of one piece of the store. The rows are in the order of the
/// store.
struct PieceRow: Hashable, Sendable {
    /// Length of a piece of the store. The last piece can be shorter.
    static let pieceBytes = 64 << 10
    /// Length of a row in the file.
    static let bytes = 40

    /// Keyed hash of the piece under the node's secret. Equal pieces have equal names.
    var name: Token
    /// First 8 bytes of SHA-256 over the stored bytes. The node compares them without the private key.
    var sum: UInt64
    /// Number of the backup that holds the piece, offset in its file of pieces, and stored length.
    var source: UInt32
    var length: UInt32
    var offset: UInt64

    static func sum(of stored: [UInt8]) -> UInt64 {
        Digest.of(stored).withBytes { UInt64(bigEndian: $0.loadUnaligned(as: UInt64.self)) }
    }

    /// Number of rows for a store of this length.
    static func count(forBytes bytes: UInt64) -> UInt64 { (bytes + UInt64(pieceBytes) - 1) / UInt64(pieceBytes) }

    /// Length of the piece in row `row` of a store of this length.
    static func rawLength(ofRow row: UInt64, storeBytes: UInt64) -> Int {
        Int(min(UInt64(pieceBytes), storeBytes - row * UInt64(pieceBytes)))
    }

    /// Numbers are big-endian.
    var encoded: [UInt8] {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(Self.bytes)
        for word in [name.high, name.low, sum, UInt64(source) << 32 | UInt64(length), offset] {
            withUnsafeBytes(of: word.bigEndian) { bytes.append(contentsOf: $0) }
        }
        return bytes
    }

    init(name: Token, sum: UInt64, source: UInt32, length: UInt32, offset: UInt64) {
        self.name = name
        self.sum = sum
        self.source = source
        self.length = length
        self.offset = offset
    }

    /// - Parameter bytes: at least one row.
    init(_ bytes: UnsafeRawBufferPointer) {
        func word(_ place: Int) -> UInt64 {
            UInt64(bigEndian: bytes.loadUnaligned(fromByteOffset: place * 8, as: UInt64.self))
        }
        self.init(
            name: Token(high: word(0), low: word(1)), sum: word(2), source: UInt32(truncatingIfNeeded: word(3) >> 32),
            length: UInt32(truncatingIfNeeded: word(3)), offset: word(4))
    }
}

/// File of a node in a backup. Each has its own table, and the tables share the pieces.
enum BackupPart: String, CaseIterable, Sendable {
    case store = "table"
    case index = "index-table"

    /// Path of the table in the folder of a backup.
    func table(in folder: String) -> String { folder + "/" + rawValue }
}

extension BackupHead {
    /// Length of a part and SHA-256 of its table; nil if the backup lacks the part.
    func content(of part: BackupPart) -> (bytes: UInt64, tableDigest: String)? {
        switch part {
        case .store: (bytes, tableDigest)
        case .index: index.map { ($0.bytes, $0.tableDigest) }
        }
    }

    mutating func note(_ part: BackupPart, bytes: UInt64, tableDigest: String) {
        switch part {
        case .store: (self.bytes, self.tableDigest) = (bytes, tableDigest)
        case .index: index = Index(bytes: bytes, tableDigest: tableDigest)
        }
    }
}

/// Rows of a table in order. Only a few are in memory.
struct PieceRows {
    private let file: BackupFile
    private var held: [UInt8] = []
    private var next = 0
    private var position: UInt64 = 0
    /// Digest over the rows that were read from the file.
    private(set) var digest = RunningDigest()
    private static let rowsHeld = 4096

    init(path: String) throws(NodeError) {
        let file = try BackupFile(reading: path)
        self.file = file
        guard file.length % UInt64(PieceRow.bytes) == 0 else { throw .damagedBackup(path, "its end is missing") }
    }

    var count: UInt64 { file.length / UInt64(PieceRow.bytes) }

    mutating func row() throws(NodeError) -> PieceRow? {
        if next == held.count {
            let count = min(UInt64(Self.rowsHeld * PieceRow.bytes), file.length - position)
            guard count > 0 else { return nil }
            held = try file.read(at: position, count: Int(count))
            digest.add(held)
            position += count
            next = 0
        }
        defer { next += PieceRow.bytes }
        return held.withUnsafeBytes { PieceRow(UnsafeRawBufferPointer(rebasing: $0[next...])) }
    }
}
