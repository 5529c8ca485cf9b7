import Contract
import Foundation
import Law
package import NodeBase
import Storage

/// Last verified backup of a node, last backup of its keys, and damage that prevents further ones, in the file
/// `backup.json` of its directory.
package struct LastBackup: Codable, Hashable, Sendable {
    struct Data: Codable, Hashable, Sendable {
        var moment: UInt64
        var position: UInt64
        var place: String
        var verified: UInt64
        /// Time of the last entry if the node was behind its group; otherwise nil.
        var behindSince: UInt64?

        var answer: LastBackupAnswer {
            LastBackupAnswer(
                madeAt: Moments.text(milliseconds: moment), position: position, place: place,
                verified: Moments.text(milliseconds: verified))
        }
    }

    struct Keys: Codable, Hashable, Sendable {
        var moment: UInt64
        var place: String
        /// Text of its `KeyringFingerprint`; nil if a program before the fifth release has made it.
        var mark: String?
        /// Time of the newest data backup that these keys decrypt; nil if that is the last one made before them.
        var opens: UInt64?
        /// Moment and place of the oldest key backup that existed beside it; nil if they are not known.
        var oldest: UInt64?
        var oldestPlace: String?
    }

    /// Result of SQLite's own check, which each backup begins with.
    struct Damage: Codable, Hashable, Sendable {
        var moment = SystemClock.wallMilliseconds
        /// Name of the file, and the first finding in SQLite's words.
        var file: String
        var finding: String

        var answer: DamageAnswer {
            DamageAnswer(foundAt: Moments.text(milliseconds: moment), file: file, finding: finding)
        }

        var warning: String {
            "SQLite finds damage in \(file): \(finding). No backup is made until it is repaired, and none is deleted. "
                + "Stop the node, then run `esep node verify`: it says what to do."
        }
    }

    var data: Data?
    /// Last backup before `data` that the keys open. It counts instead while they do not open `data`.
    var earlier: Data?
    var keys: Keys?
    /// Damage that the last check found; nil after a check without findings.
    var damage: Damage?

    /// True if the file exists, but cannot be read. The next backup writes it again.
    private var isUnread = false

    private enum CodingKeys: CodingKey { case data, earlier, keys, damage }

    package static func load(_ directory: NodeDirectory) -> LastBackup {
        do {
            return try UnreadableBackupNote.value(at: directory.lastBackup) ?? LastBackup()
        } catch {
            var last = LastBackup()
            last.isUnread = true
            return last
        }
    }

    func save(_ directory: NodeDirectory) throws(NodeError) {
        let bytes = try BackupJSON.bytes(self)
        try NodeError.translated(directory.write(bytes, to: directory.lastBackup))
    }

    /// Moment of the oldest known key backup, which decrypts all data that were destroyed since; 0 for none.
    var oldestKeys: UInt64 { keys.map { $0.oldest ?? $0.moment } ?? 0 }

    /// True if no known backup of the keys opens the newest backup.
    var isKeyless: Bool {
        guard let data else { return false }
        return keys.map { ($0.opens ?? $0.moment) < data.moment } ?? true
    }

    /// Newest backup that a backup of the keys opens. Only this one counts for the status and the alerts.
    var restorable: Data? { isKeyless ? earlier : data }

    package var keylessWarning: String? {
        guard isKeyless else { return nil }
        return "The newest backup does not count, because no known backup of the keys opens it. " + Self.keysRemedy
    }

    /// Days without a backup after which operators are warned.
    private static let patienceDays: UInt64 = 7
    private static let millisecondsOfDay: UInt64 = 86_400_000

    /// Returns a warning if the last backup is old or unknown.
    ///
    /// - Parameter began: time at which the node got its keys. A new node is not warned at once.
    func warning(now: UInt64, began: UInt64) -> String? {
        if isUnread {
            return "The last backup is unknown, because backup.json cannot be read. Make one: `esep backup create`."
        }
        let days = (now - min(now, restorable?.moment ?? began)) / Self.millisecondsOfDay
        guard days >= Self.patienceDays else { return behindWarning }
        let what =
            restorable == nil
            ? "This node has existed for \(days) days without a backup" : "The last backup is \(days) days old"
        return "\(what). Make one: `esep backup create`."
    }

    /// Warning if the last backup has older data than its day suggests.
    var behindWarning: String? {
        data?.behindSince.map { since in
            "The last backup has the data of \(Moments.text(milliseconds: since)), because this node was behind its "
                + "group. Older backups were kept. Repeat it when the node has caught up, or back up another member."
        }
    }

    /// Returns a warning if no key backup decrypts everything; otherwise nil.
    ///
    /// - Parameter present: mark of the keys that the node has now.
    func keyWarning(_ present: KeyringFingerprint) -> String? {
        guard let keys else {
            return "The keys of this node were never backed up, and without them no backup can be opened. "
                + Self.keysRemedy
        }
        guard let mark = keys.mark else {
            return "The last backup of the keys does not say which keys it has, and may lack some. " + Self.keysRemedy
        }
        guard mark != present.text else { return nil }
        return "The last backup of the keys lacks later keys or passwords. " + Self.keysRemedy
    }

    private static let keysRemedy = "Back them up: `esep backup create --keys-to`."

    /// Returns the moment of the newest data that the last key backup decrypts; nil if it decrypts everything.
    func oldKeys(_ present: KeyringFingerprint) -> UInt64? {
        guard let keys, keys.mark != present.text || isKeyless else { return nil }
        // Without a mark, a stored `opens` can have advanced past a CA rotation.
        return keys.mark == nil ? keys.moment : keys.opens ?? keys.moment
    }
}

extension NodeStatusAnswer {
    /// Adds the last backup, and warnings if it is old or cannot be decrypted.
    package mutating func add(_ last: LastBackup, _ files: OpenedFiles) {
        backup = last.restorable?.answer
        damage = last.damage?.answer
        if let warning = last.damage?.warning { warnings.append(warning) }
        do {
            let rehearsed = try RehearsalNote.load(files.directory)
            rehearsal = rehearsed?.answer
            if let warning = rehearsed?.warning(now: SystemClock.wallMilliseconds) { warnings.append(warning) }
        } catch {
            warnings.append(RehearsalNote.warning(error))
        }
        let slot = try? FileManager.default.attributesOfItem(atPath: files.directory.epochSlot)
        let began =
            (slot?[.modificationDate] as? Date)?.timeIntervalSince1970 ?? Date.distantFuture.timeIntervalSince1970
        if let warning = last.warning(now: SystemClock.wallMilliseconds, began: UInt64(max(0, began) * 1000)) {
            warnings.append(warning)
        }
        // A node without any backup gets the warning above, after some days.
        guard last.data != nil else { return }
        do {
            if let warning = last.keyWarning(try files.keyMark()) ?? last.keylessWarning { warnings.append(warning) }
        } catch {
            warnings.append("The keys of this node cannot be compared with their backup: \(error)")
        }
    }
}
