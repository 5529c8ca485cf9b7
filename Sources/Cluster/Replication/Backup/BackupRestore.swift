import Consensus
import Contract
import Foundation
import Law
package import NodeBase
import Storage
import StoreBase
import TerritoryShard
import Vault

/// Restores a node from a backup into a new directory. The startup checks treat the result as copied files, so a node
/// never mistakes an older state for the newest.
package struct BackupRestore {
    /// Latest moment or position that the restored node may show.
    package enum Limit: Hashable, Sendable {
        /// Milliseconds since 1970.
        case moment(UInt64)
        case position(UInt64)
    }

    /// Description of the chosen backup.
    package struct Choice: Sendable {
        package var head: BackupHead
        package var place: String
        /// Newest backup of the folder, if it is a later one.
        package var newest: BackupHead?
        package var keysMadeAt: String
        /// Faults that the restored node will have.
        package var lacks: [String]
        /// True if a fault is a loss that the cluster does not repair by itself.
        package var isIncomplete: Bool
    }

    private let backup: OpenedBackup
    private let keys: OpenedKeys
    package let choice: Choice

    /// Chooses and opens the backup. Changes nothing.
    ///
    /// - Parameters:
    ///   - key: file with the private key.
    ///   - keysPath: file or folder with the key backup.
    package init(
        from path: String, key: String, keys keysPath: String, limit: Limit?
    ) throws(NodeError) {
        let secret = try BackupKey.readSecret(key)
        let folder = BackupFolder(path)
        let owner = try folder.owner()
        let content = try folder.content()
        let head = try Self.choice(content, limit, path)
        let keys = try OpenedKeys(keysPath, with: secret)
        try keys.file.requireOwner(owner)
        let backup = try OpenedBackup(head, in: folder, with: secret, keys.sealing)
        let last = content.backups.last
        // The time of an unreadable backup is unknown, so it can be within the limit unless a readable one precedes it.
        let next = content.backups.first { $0.number > head.number }?.number ?? .max
        let unread = content.damaged.filter { BackupFolder.number($0).map { $0 > head.number && $0 < next } ?? false }
        choice = Choice(
            head: head, place: "\(path)/\(try folder.name(of: head.number))",
            newest: last?.number == head.number ? nil : last,
            keysMadeAt: Moments.text(milliseconds: keys.file.head.moment),
            lacks: Self.faults(of: keys, for: backup)
                + unread.map { "The later backup \($0) is skipped, because its head cannot be read." },
            isIncomplete: !unread.isEmpty || backup.content.behindSince != nil
                || !keys.missingAuthors(of: backup.content).isEmpty || !keys.areComplete(for: backup.content))
        try Self.checkKeys(keys, for: backup.content) { [keys] in
            content.backups.last { head in
                let data = try? OpenedBackup(head, in: folder, with: secret, keys.sealing)
                return data.map { keys.open($0.content) } ?? false
            }
        }
        self.keys = keys
        self.backup = backup
    }

    /// Throws if the keys do not decrypt the data.
    ///
    /// - Parameter fitting: returns the newest data that the keys decrypt.
    private static func checkKeys(
        _ keys: OpenedKeys, for content: BackupContent, fitting: () -> BackupHead?
    ) throws(NodeError) {
        guard let lack = keys.lack(for: content) else { return }
        throw NodeError(
            .refused, "\(keys.file.path) \(lack). Nothing was changed.",
            remedy: "Give a later backup of the keys"
                + (fitting().map { ", or restore the newest data that these keys open: `--to \($0.timeForOption)`." }
                    ?? "."),
            field: "keys")
    }

    /// True for the data of a territory that are newer than the keys. The keys can lack those that the centre has sent
    /// with records of other territories.
    private static func isNewer(_ head: BackupHead, than keys: OpenedKeys) -> Bool {
        head.owner.role == NodeConfiguration.Role.territory.rawValue && keys.file.head.moment < head.moment
    }

    private static func faults(of keys: OpenedKeys, for backup: OpenedBackup) -> [String] {
        let (head, content) = (backup.head, backup.content)
        var faults: [String] = []
        if let since = content.behindSince {
            faults.append(
                "The node was behind its group: its data are those of \(Moments.text(milliseconds: since)). A backup "
                    + "of another member can have later data.")
        }
        if content.configuration.role == .centre, content.needs.map({ $0.replacements < keys.replacements }) ?? false {
            faults.append(
                "The authority was replaced after these data were backed up. The restored centre decides nothing "
                    + "until a territory has brought the replacement back. Prefer later data.")
        }
        let missing = keys.missingAuthors(of: content)
        if !missing.isEmpty {
            let authors = missing.map(String.init).joined(separator: ", ")
            faults.append(
                "The backup of the keys lacks those of authors \(authors), so their personal data cannot be opened.")
        }
        if !keys.areComplete(for: content) {
            faults.append(
                "The backup of the keys can lack later passwords and keys of bundles. Prefer a later one, or make them "
                    + "again: `esep officer reset`, `esep bundle rekey`.")
        }
        if isNewer(head, than: keys) {
            faults.append(
                "The backup of the keys is older than the data. Personal data in later records of other territories "
                    + "stay closed until the centre has sent these records again.")
        }
        return faults
    }

    /// Returns the newest backup within the limit.
    ///
    /// The optimiser of Swift 6.3.1 must not put this loop into a function with a typed error. It then kept the place
    /// of the found backup in the register that tells the caller of an error, so that every restore crashed.
    @inline(never)
    private static func newest(of backups: [BackupHead], within limit: Limit?) -> BackupHead? {
        backups.last { head in
            switch limit {
            case nil: true
            case .moment(let moment): head.moment <= moment
            case .position(let position): head.position <= position
            }
        }
    }

    private static func choice(
        _ content: BackupFolder.Content, _ limit: Limit?, _ path: String
    ) throws(NodeError) -> BackupHead {
        if let fitting = newest(of: content.backups, within: limit) { return fitting }
        guard let first = content.backups.first else {
            throw NodeError(
                .notFound, "\(path) holds no complete backup. Nothing was changed.",
                remedy: "Give another folder of `esep backup create --to`.")
        }
        throw NodeError(
            .notFound,
            "\(path) holds no backup that early. The first one is from \(first.timeForOption) (UTC+5), position "
                + "\(first.position).",
            remedy: "Give a later time or position: `esep backup list` shows them.", field: "to")
    }

    // MARK: The new directory

    /// The operator's secret in the backup of the keys.
    package var secret: [UInt8]? { keys.files.first { $0.0 == KeysFile.secretName }?.1 }

    /// Returns the next step if this backup was restored to the directory, and the node has not accepted data since.
    package func stepAfterEarlierRun(to path: String, secretFile: String?) throws(NodeError) -> String? {
        let (directory, saved) = (NodeDirectory(path), backup.content.configuration)
        guard let own = try? NodeConfiguration.load(directory), own.secretFile == secretFile,
            (own.cluster, own.author, own.name) == (saved.cluster, saved.author, saved.name),
            try CentreDirectoryTrust(directory: directory, configuration: own).isRestored(),
            let noted = LastBackup.load(directory).keys,
            noted.opens == backup.head.moment, noted.moment == keys.file.head.moment
        else { return nil }
        return next(directory, own)
    }

    /// Makes the checks of `run`. SQLite checks only files, so the store is written and deleted again.
    package func check(
        to path: String, secretFile: String?, acceptsDamage: Bool, progress: (UInt64, UInt64) -> Void
    ) throws(NodeError) {
        let directory = NodeDirectory(path)
        let existing = Self.existingPart(of: directory)
        let newSecretFile = self.newSecretFile(secretFile, directory)
        try Self.prepare(directory, newSecretFile)
        defer {
            Self.clear(directory)
            var folder = directory.root
            while folder.path != existing, rmdir(folder.path) == 0 { folder.deleteLastPathComponent() }
        }
        try Self.requireWritable(secretFile: newSecretFile)
        try writeCheckedStore(directory, acceptsDamage: acceptsDamage, progress)
    }

    /// Call this after the directory is created, because the file's folder can be a new ancestor of it.
    private static func requireWritable(secretFile: String?) throws(NodeError) {
        guard let secretFile else { return }
        let folder = URL(fileURLWithPath: secretFile).deletingLastPathComponent().path
        guard access(folder + "/", W_OK) != 0 else { return }
        throw .unwritableSecret(secretFile)
    }

    private func writeCheckedStore(
        _ directory: NodeDirectory, acceptsDamage: Bool, _ progress: (UInt64, UInt64) -> Void
    ) throws(NodeError) {
        try checkSpace(directory)
        try NodeError.translated(SmallFile.replace(Self.mark(directory), with: []))
        try writeStore(directory, progress)
        if !acceptsDamage { try checkStore(directory) }
    }

    /// The secret usually survives the loss of the directory. Its file then serves, and outlives a failed restore.
    private func newSecretFile(_ file: String?, _ directory: NodeDirectory) -> String? {
        guard let file, secret == nil || (try? directory.read(file)) != secret else { return nil }
        return file
    }

    /// Writes the directory of the node.
    ///
    /// - Parameters:
    ///   - secretFile: place for the operator's secret; nil for the directory itself.
    ///   - acceptsDamage: true to restore a database in which SQLite finds damage.
    ///   - progress: called with the bytes of the store that are written, and all of them.
    /// - Returns: next step for the operator.
    package func run(
        to path: String, secretFile: String?, acceptsDamage: Bool = false,
        progress: (UInt64, UInt64) -> Void = { _, _ in }
    ) throws(NodeError) -> String {
        let directory = NodeDirectory(path)
        let newSecretFile = self.newSecretFile(secretFile, directory)
        try Self.prepare(directory, newSecretFile)
        do throws(NodeError) {
            try Self.requireWritable(secretFile: newSecretFile)
            try writeCheckedStore(directory, acceptsDamage: acceptsDamage, progress)
            try writeIndex(directory)
            var configuration = backup.content.configuration
            configuration.secretFile = secretFile
            try writeKeys(directory, secretFile)
            try noteKeys(directory)
            try NodeError.translating { () throws(StorageError) in
                // The stores remember another file under this name, so the start finds that they were copied.
                try SmallFile.replace(directory.place, with: CentreDirectoryTrust.restoredMark)
                try markCopied(directory, configuration)
            }
            do {
                // A directory counts as a node's when it has this file. So the file is written last.
                try configuration.save(directory)
            } catch {
                throw .unwritable(directory.configuration)
            }
            try NodeError.translated(SmallFile.remove([Self.mark(directory)]))
            return next(directory, configuration)
        } catch {
            Self.clear(directory)
            if let newSecretFile { unlink(newSecretFile) }
            throw error
        }
    }

    private static func mark(_ directory: NodeDirectory) -> String {
        directory.root.appendingPathComponent("restoring").path
    }

    /// Returns the path, or its nearest ancestor that exists.
    private static func existingPart(of directory: NodeDirectory) -> String {
        var place = directory.root
        for _ in place.pathComponents where !FileManager.default.fileExists(atPath: place.path) {
            place.deleteLastPathComponent()
        }
        return place.path
    }

    /// Throws unless the directory is new, is empty, or holds an interrupted restore.
    private static func requireFree(_ directory: NodeDirectory, _ secretFile: String?) throws(NodeError) {
        let path = directory.root.path
        guard !directory.isInitialised else {
            throw NodeError(
                .conflict, "\(path) already contains a node. Nothing was changed.",
                remedy: "Give another directory.", field: "data")
        }
        let names = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
        if !SmallFile.exists(mark(directory)), let other = names.first(where: { $0 != "lost+found" }) {
            throw NodeError(
                .conflict, "\(path) holds something else: \(other). Nothing was changed.",
                remedy: "Give a new or an empty directory.", field: "data")
        }
        if let secretFile, FileManager.default.fileExists(atPath: secretFile) {
            throw NodeError(
                .conflict, "\(secretFile) exists. Nothing was changed.", remedy: "Give a new file.",
                field: "secret-file")
        }
        // The separator at the end makes the check fail for a file.
        if access(existingPart(of: directory) + "/", W_OK) != 0 {
            throw uncreatable(path, String(cString: strerror(errno)))
        }
    }

    /// Creates the directory, or clears one in which a restore was interrupted.
    private static func prepare(_ directory: NodeDirectory, _ secretFile: String?) throws(NodeError) {
        try requireFree(directory, secretFile)
        if SmallFile.exists(mark(directory)) { clear(directory) }
        do { try directory.create() } catch { throw uncreatable(directory.root.path, error.localizedDescription) }
    }

    private static func uncreatable(_ path: String, _ reason: String) -> NodeError {
        NodeError(
            .refused, "\(path) cannot be created or written: \(reason).",
            remedy: "Give a directory that this user can write.", field: "data")
    }

    /// Deletes everything that a restore has written.
    private static func clear(_ directory: NodeDirectory) {
        let manager = FileManager.default
        for name in (try? manager.contentsOfDirectory(atPath: directory.root.path)) ?? [] where name != "lost+found" {
            try? manager.removeItem(at: directory.root.appendingPathComponent(name))
        }
    }

    private func checkSpace(_ directory: NodeDirectory) throws(NodeError) {
        let needed = backup.head.bytes + (backup.head.index?.bytes ?? 0) + DiskSpace.needed
        guard let free = DiskSpace.free(at: Self.existingPart(of: directory)), free < needed else { return }
        throw NodeError(
            .readOnly,
            "The store needs \(needed >> 20) MiB on the disk of \(directory.root.path), and \(free >> 20) MiB are "
                + "free. Nothing was restored.",
            remedy: "Free space there, or give a directory on another disk.", field: "data")
    }

    private func writeStore(
        _ directory: NodeDirectory, _ progress: (UInt64, UInt64) -> Void
    ) throws(NodeError) {
        let store = try BackupFile(new: directory.store)
        try backup.read(.store) { piece, done throws(NodeError) in
            try store.append(piece)
            progress(done, backup.head.bytes)
        }
        try store.sync()
    }

    /// Writes the search index. The node makes a new one if the backup has none, or a damaged one.
    private func writeIndex(_ directory: NodeDirectory) throws(NodeError) {
        guard backup.head.index != nil else { return }
        let index = try BackupFile(new: directory.index)
        do throws(NodeError) {
            try backup.read(.index) { piece, _ throws(NodeError) in try index.append(piece) }
            try index.sync()
        } catch  where error.code == .damaged {
            try NodeError.translated(SmallFile.remove([directory.index]))
        }
    }

    private func checkStore(_ directory: NodeDirectory) throws(NodeError) {
        let findings = try NodeError.translated(DatabaseCheck(directory.store).run())
        guard let finding = findings.first else { return }
        throw NodeError.damagedDatabase(in: backup.head, finding)
    }

    private func writeKeys(_ directory: NodeDirectory, _ secretFile: String?) throws(NodeError) {
        for (name, bytes) in keys.files {
            let own = directory.root.appendingPathComponent(name).path
            let path = name == KeysFile.secretName ? secretFile ?? own : own
            if path != own, SmallFile.exists(path) { continue }
            try NodeError.translated(SmallFile.replace(path, with: bytes))
        }
    }

    /// Notes that the given keys decrypt the restored data. Otherwise `--keep` could delete the only data that they
    /// decrypt.
    private func noteKeys(_ directory: NodeDirectory) throws(NodeError) {
        var last = LastBackup()
        // Keys that lack passwords must not be mistaken for complete ones.
        let mark = backup.content.needs.map {
            keys.areComplete(for: backup.content) ? $0.mark : String(KeyringFingerprint(text: $0.mark).dataPart)
        }
        last.keys = LastBackup.Keys(
            moment: keys.file.head.moment, place: keys.file.path, mark: mark,
            opens: backup.head.moment)
        try last.save(directory)
    }

    /// Identity of a file that never exists. A store that remembers it was copied.
    private static let nowhere = InodeMark(inode: 1, born: 1, written: 1)

    private func markCopied(_ directory: NodeDirectory, _ configuration: NodeConfiguration) throws(StorageError) {
        guard configuration.role == .centre else {
            let store = try TerritoryStore(
                path: directory.store, seat: configuration.territorySeat, formers: configuration.logs)
            try store.keep(Self.nowhere)
            if Self.isNewer(backup.head, than: keys) { try store.restartDownlink() }
            return try store.close()
        }
        guard let head = backup.content.log?.head else {
            throw .damaged(file: directory.raftLog, what: "the backup lacks the head of the Raft log")
        }
        try RaftStore.make(
            directory.raftLog, owner: configuration.owner,
            stored: StoredState(
                hardState: HardState(term: head.mark.term, vote: nil, last: head.mark.index), base: head,
                last: head.mark.index, terms: [], memberships: [], applied: 0))
        try RaftDirectoryMark(log: directory.raftLog).keep(Self.nowhere)
        try SmallFile.replace(directory.storeMark, with: [])
    }

    private func next(_ directory: NodeDirectory, _ configuration: NodeConfiguration) -> String {
        let data = directory.root.path.shellWord
        guard configuration.role == .centre else {
            return """
                Start it: esep node start --data \(data)
                Once connected, it gets a new seat, and later entries back from the centre. Until then it is read-only.
                """
        }
        do throws(NodeError) {
            try CentreDirectoryTrust(directory: directory, configuration: configuration).check()
            return "Start it: esep node start --data \(data)"
        } catch {
            let lost = "If all members of the centre are lost, continue from this one: esep centre recover plan --data "
            let isAlone = (backup.content.log?.head?.membership.members.count ?? 0) < 2
            return error.remedy.text + (isAlone ? "" : "\n\(lost)\(data)")
        }
    }
}

extension OpenedKeys {
    /// Returns the reason why a node cannot be restored with these keys, as a clause; nil if it can.
    func lack(for content: BackupContent) -> String? {
        guard !open(content) else { return nil }
        let missing = missingAuthors(of: content)
        if content.needs.map({ $0.replacements > replacements }) ?? false {
            return "is from before the replacement of the authority, and does not open the cards since then"
        }
        if content.configuration.role == .centre, !missing.isEmpty {
            let authors = missing.map(String.init).joined(separator: ", ")
            return "lacks the keys of later seats (authors \(authors)), and a centre does not start without them"
        }
        if missing.contains(content.configuration.author) {
            return "is older than the node's present seat and lacks its keys"
        }
        // A stored backup can lack `needs`. Missing keys of other seats then cause only a warning.
        return content.needs == nil ? nil : "lacks keys that these data need"
    }
}

extension BackupHead {
    /// Moment of the backup in the form and the zone of the option `--to`, exact to the millisecond.
    fileprivate var timeForOption: String {
        String(Moments.text(milliseconds: moment + 5 * 3_600_000).dropLast())
    }
}
