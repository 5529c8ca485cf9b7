import Foundation
import NodeBase
import Storage
import Vault

/// Backup that was decrypted with the private key and a key backup. A node with these keys wrote its head.
struct OpenedBackup {
    let folder: BackupFolder
    let head: BackupHead
    let content: BackupContent
    let sealing: PieceSealing
    /// Keys of the pieces, by the number of their backup.
    private let pieceKeys: [UInt32: Secret]

    init(
        _ head: BackupHead, in folder: BackupFolder, with secret: Secret, _ sealing: PieceSealing
    ) throws(NodeError) {
        self.folder = folder
        self.head = head
        self.sealing = sealing
        var contents: [UInt32: BackupContent] = [:]
        for number in [head.number] + head.uses {
            let path = "\(folder.path)/\(try folder.name(of: number))"
            let one = number == head.number ? head : try folder.head(of: number)
            contents[number] = try one.open(with: secret, in: path)
            guard try one.isProven(by: sealing) else {
                throw .damagedBackup(path + "/head.json", "the node with these keys has not written it")
            }
        }
        guard let content = contents[head.number] else { throw .damagedBackup(folder.path, "a head is missing") }
        self.content = content
        pieceKeys = contents.compactMapValues(\.pieceKey)
    }

    /// Reads and checks all pieces of a part in their order. Does nothing if the backup lacks the part.
    ///
    /// - Parameter take: called with each piece.
    func read(
        _ part: BackupPart, _ take: (_ piece: [UInt8], _ done: UInt64) throws(NodeError) -> Void
    ) throws(NodeError) {
        guard let (bytes, tableDigest) = head.content(of: part) else { return }
        let path = "\(folder.path)/\(try folder.name(of: head.number))"
        let table = part.table(in: path)
        var rows = try PieceRows(path: table)
        guard rows.count == PieceRow.count(forBytes: bytes) else {
            throw .damagedBackup(table, "it has another length")
        }
        let files = PieceFiles(folder)
        var number: UInt64 = 0
        while let row = try rows.row() {
            let length = PieceRow.rawLength(ofRow: number, storeBytes: bytes)
            number += 1
            guard let key = pieceKeys[row.source],
                let piece = sealing.open(try files.stored(row), row, key: key, rawLength: length)
            else { throw .damagedBackup(path, "a piece does not open") }
            try take(piece, min(bytes, number * UInt64(PieceRow.pieceBytes)))
        }
        guard rows.digest.digest.hex == tableDigest else {
            throw .damagedBackup(table, "it was changed")
        }
    }
}

/// Keys of a node from their backup, decrypted for a restore.
struct OpenedKeys {
    let file: KeysFile
    let files: KeysFile.Files
    let sealing: PieceSealing
    /// Number of CA rotations that the node had applied.
    let replacements: UInt32
    /// Marks of all data that these keys decrypt.
    private let marks: Set<KeyringFingerprint>

    /// Returns true if the keys decrypt all data of a backup.
    func open(_ content: BackupContent) -> Bool {
        guard let needs = content.needs else { return missingAuthors(of: content).isEmpty }
        return marks.contains { $0.dataPart == KeyringFingerprint(text: needs.mark).dataPart }
    }

    /// Returns true if the keys also have all passwords and keys of bundles that a backup names.
    func areComplete(for content: BackupContent) -> Bool {
        content.needs.map { marks.contains(KeyringFingerprint(text: $0.mark)) } ?? true
    }

    /// Returns the authors of a backup whose key trees are not here, ascending.
    func missingAuthors(of content: BackupContent) -> [UInt32] {
        Set(content.authors).subtracting(file.head.authors).sorted()
    }

    /// Opens the keyring in a temporary folder to find its marks and the secret that names pieces.
    init(_ path: String, with secret: Secret) throws(NodeError) {
        let file = try KeysFile.newest(path)
        self.file = file
        files = try file.open(with: secret)
        let owner = file.head.owner
        let temporary = FileManager.default.temporaryDirectory.path
        let folder = try NodeError.translated(SmallFile.makeTemporaryFolder(in: temporary))
        defer { try? FileManager.default.removeItem(atPath: folder) }
        guard let operators = files.first(where: { $0.name == KeysFile.secretName })?.bytes else {
            throw .damagedBackup(path, "the operator's secret is missing")
        }
        let replacements = KeysFile.replacements(in: files.first { $0.name == KeysFile.certificateName }?.bytes ?? [])
        self.replacements = replacements
        let (held, marks) = try NodeError.translating {
            [files] () throws(StorageError) -> ([UInt8]?, Set<KeyringFingerprint>) in
            for (name, bytes) in files where name == "keyring.sqlite" || name == "epoch.slot" {
                try SmallFile.replace(folder + "/" + name, with: bytes)
            }
            let keyring = try Keyring(
                path: folder + "/keyring.sqlite", slot: folder + "/epoch.slot",
                owner: FileOwner(cluster: Hex.decode(owner.cluster) ?? [], node: "\(owner.role) \(owner.place)"),
                secret: operators, draw: SystemRandom.bytes)
            defer { try? keyring.close() }
            return (try keyring.secret(PieceSealing.secretName), try keyring.coveredMarks(replacements: replacements))
        }
        self.marks = marks
        guard let named = held.flatMap({ Secret($0) }) else { throw .damagedBackup(path, "it lacks a key") }
        sealing = PieceSealing(named)
    }
}
