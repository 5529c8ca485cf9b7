import NodeBase
import Vault

/// Reads the pieces of backups in one folder.
final class PieceFiles {
    private let folder: BackupFolder
    /// Folder of the backup that is being made, which has no final name yet.
    private let partial: (number: UInt32, path: String)?
    private var open: [UInt32: BackupFile] = [:]
    private static let openMost = 32

    init(_ folder: BackupFolder, partial: (number: UInt32, path: String)? = nil) {
        self.folder = folder
        self.partial = partial
    }

    func file(of number: UInt32) throws(NodeError) -> BackupFile {
        if let file = open[number] { return file }
        if open.count >= Self.openMost { open = [:] }
        let path =
            if let partial, partial.number == number { partial.path } else {
                "\(folder.path)/\(try folder.name(of: number))"
            }
        let file = try BackupFile(reading: path + "/pieces")
        open[number] = file
        return file
    }

    /// Returns the stored bytes of a piece. Throws if they are not what was written.
    func stored(_ row: PieceRow) throws(NodeError) -> [UInt8] {
        let file = try file(of: row.source)
        // A damaged row can have any numbers, so their sum could overflow.
        guard row.length <= 2 * PieceRow.pieceBytes, row.offset <= file.length,
            UInt64(row.length) <= file.length - row.offset
        else {
            throw .damagedBackup(file.path, "its end is missing")
        }
        let bytes = try file.read(at: row.offset, count: Int(row.length))
        guard PieceRow.sum(of: bytes) == row.sum else {
            throw .damagedBackup(file.path, "the piece at byte \(row.offset) was changed")
        }
        return bytes
    }
}

/// Pieces of one part of the newest backup, to which the next backup can refer. A page of a database never changes its
/// offset, so only the piece in the same offset is compared.
struct EarlierPieces {
    private var rows: PieceRows
    private let files: PieceFiles
    /// Backups whose pieces are not reused. Either the head, which holds the key of the pieces, is damaged, or most
    /// pieces are outdated. Storing the few live pieces again lets such a backup be deleted eventually.
    private let worn: Set<UInt32>

    /// Returns nil if no backup can be used. A backup under another public key cannot, because the new private key
    /// would not decrypt its pieces.
    init?(
        _ part: BackupPart, in folder: BackupFolder, publicKey: [UInt8], _ sealing: PieceSealing
    ) throws(NodeError) {
        guard let newest = try folder.content().backups.last(where: { $0.publicKey == Hex.encode(publicKey) }),
            let name = try? folder.name(of: newest.number),
            let rows = try? PieceRows(path: part.table(in: "\(folder.path)/\(name)"))
        else { return nil }
        self.rows = rows
        files = PieceFiles(folder)
        var used: [UInt32: UInt64] = [:]
        for one in BackupPart.allCases {
            guard let content = newest.content(of: one) else { continue }
            let digest = try? Self.add(PieceRows(path: one.table(in: "\(folder.path)/\(name)")), to: &used)
            if one == part, digest != content.tableDigest { return nil }
        }
        var worn: Set<UInt32> = []
        for (source, bytes) in used {
            let whole = try? files.file(of: source).length
            let isOpenable = (try? folder.head(of: source).isProven(by: sealing)) ?? false
            if !isOpenable || bytes * 2 < whole ?? .max { worn.insert(source) }
        }
        self.worn = worn
    }

    /// Adds the stored bytes of all pieces of a table to their backups. Returns the digest of the table.
    private static func add(_ rows: PieceRows, to bytes: inout [UInt32: UInt64]) throws(NodeError) -> String {
        var rows = rows
        while let row = try rows.row() { bytes[row.source, default: 0] += UInt64(row.length) }
        return rows.digest.digest.hex
    }

    /// Returns the row of the next piece if it has this name and its bytes are still what was written.
    mutating func next(named name: Token) throws(NodeError) -> PieceRow? {
        guard let row = try rows.row(), row.name == name, !worn.contains(row.source),
            (try? files.stored(row)) != nil
        else { return nil }
        return row
    }
}
