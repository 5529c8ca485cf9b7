import Contract
import Foundation
package import NodeBase
import Storage
import Vault

/// Check of all backups in a folder. Without keys it compares every byte with the digests. With keys it also decrypts
/// every piece, lets SQLite check the database, and compares the keys with those that the data need.
package struct BackupCheck {
    /// Result for one backup.
    package struct Verdict: Sendable {
        package var head: BackupHead
        package var place: String
        /// Fault; nil if the check found none.
        package var fault: String?
        /// Reason why a check with keys has left out the database; otherwise nil.
        package var unchecked: String?
    }

    private let folder: BackupFolder
    private let opening: (secret: Secret, keys: OpenedKeys)?
    private let scratch: String?

    /// - Parameters:
    ///   - key: file with the private key; nil to compare only digests.
    ///   - keys: file or folder with the key backup.
    ///   - scratch: folder for a temporary copy of each database; nil to compare only bytes.
    package init(_ path: String, key: String?, keys: String?, scratch: String? = nil) throws(NodeError) {
        folder = BackupFolder(path)
        self.scratch = scratch
        let owner = try folder.owner()
        guard let key, let keys else {
            opening = nil
            return
        }
        let secret = try BackupKey.readSecret(key)
        let opened = try OpenedKeys(keys, with: secret)
        try opened.file.requireOwner(owner)
        opening = (secret, opened)
    }

    /// Returns a verdict for each backup, ascending, and the names of those whose heads cannot be read.
    ///
    /// - Parameter progress: called with the bytes that are read, and all of them.
    package func run(
        progress: (UInt64, UInt64) -> Void = { _, _ in }
    ) throws(NodeError) -> (verdicts: [Verdict], damaged: [String]) {
        let content = try folder.content()
        let total = content.backups.reduce(0) { $0 + (opening == nil ? $1.newBytes : $1.bytes) }
        var done: UInt64 = 0
        /// Results for the files of pieces, by the number of their backup. Each file is read only once.
        var intact: [UInt32: Bool] = [:]
        var verdicts: [Verdict] = []
        for head in content.backups {
            let place = "\(folder.path)/\(try folder.name(of: head.number))"
            var verdict = Verdict(head: head, place: place)
            do throws(NodeError) {
                for number in [head.number] + head.uses {
                    // This head holds the key that decrypts the pieces.
                    let source = try folder.head(of: number)
                    if intact[number] == nil { intact[number] = isIntact(source) }
                }
                try comparePieces(of: head, place, suspect: Set(intact.filter { !$0.value }.keys))
                if let opening {
                    let begun = done
                    let backup = try OpenedBackup(head, in: folder, with: opening.secret, opening.keys.sealing)
                    verdict.unchecked = try read(backup) { progress(begun + $0, total) }
                    verdict.fault = opening.keys.lack(for: backup.content).map { "\(opening.keys.file.path) \($0)." }
                    if verdict.fault == nil, !opening.keys.areComplete(for: backup.content) {
                        verdict.fault = "\(opening.keys.file.path) can lack later passwords and keys of bundles."
                    }
                }
            } catch {
                verdict.fault = error.sentence.text
            }
            done += opening == nil ? head.newBytes : head.bytes
            progress(done, total)
            verdicts.append(verdict)
        }
        return (verdicts, content.damaged)
    }

    /// Decrypts every piece, and checks the database in a temporary file. Returns the reason if the database could not
    /// be checked.
    private func read(_ backup: OpenedBackup, progress: (UInt64) -> Void) throws(NodeError) -> String? {
        try backup.read(.index) { _, _ in }
        let needed = backup.head.bytes + DiskSpace.needed
        guard let scratch, let free = DiskSpace.free(at: scratch), free >= needed else {
            try backup.read(.store) { _, read in progress(read) }
            return scratch.map { "the database was not checked: \($0) has no \(needed >> 20) MiB free" }
        }
        let temporary = try NodeError.translated(SmallFile.makeTemporaryFolder(in: scratch))
        defer { try? FileManager.default.removeItem(atPath: temporary) }
        let store = try BackupFile(new: temporary + "/store")
        try backup.read(.store) { piece, read throws(NodeError) in
            try store.append(piece)
            progress(read)
        }
        let findings = try NodeError.translated(DatabaseCheck(store.path).run())
        guard let finding = findings.first else { return nil }
        throw .damagedDatabase(in: backup.head, finding)
    }

    /// Compares the tables, and every piece in a file that is not intact. A backup is good if it needs none of the
    /// damaged ones.
    private func comparePieces(of head: BackupHead, _ place: String, suspect: Set<UInt32>) throws(NodeError) {
        let files = PieceFiles(folder)
        for part in BackupPart.allCases {
            guard let (_, tableDigest) = head.content(of: part) else { continue }
            let table = part.table(in: place)
            var rows = try PieceRows(path: table)
            while let row = try rows.row() {
                if suspect.contains(row.source) { _ = try files.stored(row) }
            }
            guard rows.digest.digest.hex == tableDigest else { throw .damagedBackup(table, "it was changed") }
        }
    }

    private func isIntact(_ head: BackupHead) -> Bool {
        do throws(NodeError) {
            let file = try BackupFile(reading: "\(folder.path)/\(try folder.name(of: head.number))/pieces")
            var digest = RunningDigest()
            var position: UInt64 = 0
            while position < file.length {
                let count = Int(min(1 << 20, file.length - position))
                digest.add(try file.read(at: position, count: count))
                position += UInt64(count)
            }
            return digest.digest.hex == head.piecesDigest
        } catch {
            return false
        }
    }
}

extension NodeError {
    static func damagedDatabase(in head: BackupHead, _ finding: String) -> NodeError {
        NodeError(
            .damaged,
            "Backup \(head.number) holds what the node had, but SQLite finds damage in its database: \(finding).",
            remedy: "Restore an earlier one with --to: `esep backup verify` with --key and --keys names sound ones.")
    }
}
