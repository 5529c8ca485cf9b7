import Contract
import Foundation
import Glibc
import Law
package import NodeBase

/// Result of the last rehearsal of a node's backups (`BackupRehearsal`), in the file `rehearsal.json` beside the
/// backups. The node keeps its own copy, because the folder of the backups can be out of reach.
package struct RehearsalNote: Codable, Hashable, Sendable {
    /// `BackupOwner.mark` of the node.
    package var mark: String
    /// End of the rehearsal, and the moment that the backup shows.
    package var moment: UInt64
    var shows: UInt64
    package var position: UInt64
    package var seconds: UInt64
    /// Fault that the rehearsal found; nil if the backup can be restored.
    package var fault: String?

    package init(mark: String, moment: UInt64, shows: UInt64, position: UInt64, seconds: UInt64, fault: String? = nil) {
        self.mark = mark
        self.moment = moment
        self.shows = shows
        self.position = position
        self.seconds = seconds
        self.fault = fault
    }

    private static let name = "/rehearsal.json"

    /// Returns nil if there was no rehearsal.
    static func load(_ directory: NodeDirectory) throws(UnreadableBackupNote) -> RehearsalNote? {
        try UnreadableBackupNote.value(at: directory.root.path + name)
    }

    /// Returns the warning about a result that cannot be read.
    static func warning(_ unread: UnreadableBackupNote) -> String {
        "The result of the last rehearsal is unknown, because \(unread.path) cannot be read. \(again)"
    }

    /// Writes the file as the owner of the folder, because the node must read it.
    package func save(in folder: String) throws(NodeError) {
        let path = folder + Self.name
        try BackupFile.save(try BackupJSON.bytes(self), to: path)
        var status = stat()
        if geteuid() == 0, stat(folder, &status) == 0 { _ = lchown(path, status.st_uid, status.st_gid) }
    }

    /// Copies a later result from the folder of the backups to the node's directory. Returns a warning if this fails.
    static func take(from folder: BackupFolder, to directory: NodeDirectory) -> String? {
        do {
            // A sound result replaces one that cannot be read.
            guard let found: RehearsalNote = try UnreadableBackupNote.value(at: folder.path + name),
                found.mark == (try folder.owner().mark), found.moment > (try? load(directory))?.moment ?? 0
            else { return nil }
            try found.save(in: directory.root.path)
            return nil
        } catch let unread as UnreadableBackupNote {
            return warning(unread)
        } catch {
            return "The result of the last rehearsal was not copied from \(folder.path): \(error)"
        }
    }

    var answer: RehearsalAnswer {
        RehearsalAnswer(
            at: Moments.text(milliseconds: moment), madeAt: Moments.text(milliseconds: shows), position: position,
            seconds: seconds, fault: fault)
    }

    /// Days after which operators are reminded of the next rehearsal.
    private static let patienceDays: UInt64 = 100
    private static let again = "Repeat it: `esep backup rehearse`."

    func warning(now: UInt64) -> String? {
        let days = (now - min(now, moment)) / 86_400_000
        if let fault {
            let what = fault.hasSuffix(".") ? String(fault.dropLast()) : fault
            return "The last rehearsal of a restore found a fault: \(what). \(Self.again)"
        }
        return days < Self.patienceDays ? nil : "The last rehearsal of a restore was \(days) days ago. \(Self.again)"
    }
}
