package import Consensus
package import Contract
import Foundation
import Law
package import NodeBase
package import Storage
import Wire

/// Steps of one backup on the caller's thread: check the databases, write the data, then the keys, and delete old ones.
package struct BackupRun: Sendable {
    /// Store as it was at a position. The centre also needs the head of its Raft log there.
    package struct Held: Sendable {
        var file: PinnedDatabaseFile
        /// Search index, held shortly before; nil if it is not complete.
        var index: PinnedDatabaseFile?
        var position: UInt64
        var log: SnapshotHead?
        var moment = SystemClock.wallMilliseconds
        /// Time of the last entry in the store of a member that is behind its group; nil for a store that is current.
        var behindSince: UInt64?
        /// True if the member followed no leader, however new its last entry is.
        var isCutOff = false

        package init(file: PinnedDatabaseFile, index: PinnedDatabaseFile? = nil, position: UInt64, log: SnapshotHead?) {
            self.file = file
            self.index = index
            self.position = position
            self.log = log
        }

        package func close() {
            file.close()
            index?.close()
        }
    }

    private let files: OpenedFiles
    private let order: BackupOrder

    /// Throws if the request is refused. Nothing is begun.
    package init(_ files: OpenedFiles, _ request: BackupRequest) throws(NodeError) {
        self.files = files
        order = try BackupOrder(request, files)
    }

    /// Makes the whole backup.
    package func make(_ held: Held) throws -> BackupAnswer {
        try judge(try DatabaseCheck(held.file).run())
        var answer = BackupAnswer(state: .done)
        try write(held, &answer) { _, _, _ in }
        return answer
    }

    /// Records whether SQLite found damage in the store or the keyring, and throws if it did. A backup of damaged data
    /// would replace the last intact one.
    func judge(_ findings: [String]) throws {
        let found =
            try findings.first.map { ("store.sqlite", $0) }
            ?? files.keyring.findings().first.map { ("keyring.sqlite", $0) }
        try note(found.map { LastBackup.Damage(file: $0.0, finding: $0.1) })
        guard let (file, finding) = found else { return }
        throw NodeError(
            .damaged, "SQLite finds damage in \(file) of this node: \(finding). No backup was deleted.",
            remedy: "Stop the node, then run `esep node verify`: it says what to do.")
    }

    func note(_ damage: LastBackup.Damage?) throws(NodeError) {
        var last = LastBackup.load(files.directory)
        last.damage = damage
        try last.save(files.directory)
    }

    /// - Parameters:
    ///   - answer: gets the result of each finished step, also if a later step throws.
    ///   - goesOn: as for `BackupWriter`.
    func write(
        _ held: Held, _ answer: inout BackupAnswer,
        goesOn: @escaping (String, UInt64, UInt64) throws(NodeError) -> Void
    ) throws {
        let directory = files.directory
        var last = LastBackup.load(directory)
        // The store's state is already pinned, so the current keys decrypt all of it.
        let replacements = try files.replacements()
        let mark = try files.keyring.mark(replacements: replacements)
        // The keys can have changed during the check of the store.
        try order.requireKeys(last, for: mark)
        let isOpenedByLastKeys = order.lack(of: last.keys, for: mark) == nil
        try files.keyring.noteMark(mark)
        let facts = BackupWriter.Facts(
            owner: order.owner, configuration: try NodeConfiguration.load(directory),
            authors: try files.keyring.plantedAuthors(), position: held.position, moment: held.moment,
            log: held.log, needs: .init(mark: mark.text, replacements: replacements), behindSince: held.behindSince)
        let writer = BackupWriter(
            folder: order.folder, sealing: order.sealing, publicKey: order.publicKey, goesOn: goesOn)
        let (head, path) = try writer.write(held.file, index: held.index, facts)
        // A rehearsal on another machine leaves its result beside the backups.
        let rehearsalWarning = RehearsalNote.take(from: order.folder, to: directory)
        last.earlier = last.restorable
        last.data = LastBackup.Data(
            moment: held.moment, position: head.position, place: path, verified: SystemClock.wallMilliseconds,
            behindSince: held.behindSince)
        if isOpenedByLastKeys { last.keys?.opens = held.moment }
        try last.save(directory)
        answer.backup = last.data?.answer
        (answer.bytes, answer.newBytes) = (head.bytes, head.newBytes)
        // Old data must not displace the backups that were made while the node was current.
        let keep = held.behindSince == nil && !held.isCutOff ? order.keep : nil
        if let folder = order.keysFolder { try writeKeys(to: folder, keep: keep, opening: held.moment, &last) }
        answer.keys = last.keys?.place
        answer.keysMadeAt = last.keys.map { Moments.text(milliseconds: $0.moment) }
        let present = try files.keyMark()
        answer.warnings = [last.keyWarning(present) ?? last.keylessWarning, last.behindWarning, rehearsalWarning]
            .compactMap(\.self)
        if held.isCutOff {
            answer.warnings.append(
                "This member follows no leader, so the backup may be stale: the other members can have later data. "
                    + "Older backups were kept. Repeat it when the member has caught up, or back up the leader.")
        }
        guard let keep else { return }
        answer.deleted = try order.folder.prune(keep: keep, oldKeys: last.oldKeys(present))
    }

    /// Backs up the keys after the data, so that they decrypt everything in it.
    ///
    /// - Parameter moment: time of that data.
    private func writeKeys(to folder: String, keep: Int?, opening moment: UInt64, _ last: inout LastBackup) throws {
        let (mark, now) = (try files.keyMark(), SystemClock.wallMilliseconds)
        let head = KeysFile.Head(
            owner: order.owner, moment: now, authors: try files.keyring.plantedAuthors(), publicKey: order.publicKey)
        let path = try KeysFile.write(try KeysFile.files(files), head, to: folder)
        let before = last.keys
        last.keys = LastBackup.Keys(
            moment: now, place: path, mark: mark.text, opens: moment, oldest: before.map { $0.oldest ?? $0.moment },
            oldestPlace: before.map { $0.oldestPlace ?? $0.place })
        try last.save(files.directory)
        if let keep { try KeysFile.prune(folder, of: order.owner.mark, keep: keep) }
        let oldest = try KeysFile.oldest(in: folder, of: order.owner.mark, or: last.keys?.oldestPlace)
        last.keys?.oldest = oldest?.head.moment
        last.keys?.oldestPlace = oldest?.path
        try last.save(files.directory)
    }
}

extension OpenedFiles {
    /// Returns the present mark of the node's keys.
    package func keyMark() throws -> KeyringFingerprint { try keyring.mark(replacements: try replacements()) }

    fileprivate func replacements() throws -> UInt32 {
        KeysFile.replacements(in: try directory.read(directory.certificate))
    }
}
