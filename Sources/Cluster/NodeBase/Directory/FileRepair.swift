package import Logging
package import Storage
import Synchronization

/// Restart of a node after damage that its next start repairs: in the search index, or in the keyring of a member of
/// the centre. The node does not close its files, so the restart is as safe as one after a crash.
package final class FileRepair: Sendable {
    private let files: OpenedFiles
    private let logger: Logger
    private let isOrdered = Atomic(false)

    package init(_ files: OpenedFiles, logger: Logger) {
        self.files = files
        self.logger = logger
    }

    package var wantsRestart: Bool { isOrdered.load(ordering: .sequentiallyConsistent) }

    /// Throws as soon as any reader has met damage in the keyring. Runs until the task is cancelled.
    package func watchKeyring() async throws(StorageError) {
        while (try? await Task.sleep(for: .milliseconds(200))) != nil {
            if let damage = files.keyring.damage { throw damage }
        }
    }

    /// Decides on a restart after the node has failed. Returns false if the process must end.
    package func orderRestart(index: NodeIndex) -> Bool {
        let keyringDamage = files.configuration.role == .centre ? files.keyring.damage : nil
        guard index.isDeleted || keyringDamage != nil else { return false }
        if keyringDamage != nil {
            do throws(StorageError) {
                try KeyringRepair.mark(files.directory.keyring)
            } catch {
                logger.error("the keyring cannot be marked as damaged, so the start must find the damage: \(error)")
            }
        }
        let name = keyringDamage == nil ? "the search index" : "the keyring"
        let note = NoteFile(files.directory.repairs, loss: "repairs of files are not counted", logger: logger)
        var history = RepairHistory(text: note.read() ?? "")
        // Without the count, a failing disk could restart the node for ever.
        guard history.admit(at: SystemClock.wallSeconds), note.write(history.text) else {
            logger.critical("\(name) is damaged, and the disk keeps failing: the node stops. Check the disk (`dmesg`)")
            return false
        }
        logger.error("\(name) is damaged: the node restarts to repair it")
        isOrdered.store(true, ordering: .sequentiallyConsistent)
        return true
    }
}
