import CentreState
import Contract
import Logging
package import NodeBase
import Storage
import Wire

extension LocalNodeFactory {
    /// Gives the files of a stopped node back to programs whose highest level is `level`. Throws without a change if
    /// the node or the centre works above this level.
    package func downgrade(_ options: OpenOptions, to number: UInt32) async throws(NodeError) -> NodeIdentity {
        let level = Level(number: number)
        var options = options
        options.highestLevel = number
        let files = try Self.files(options)
        let directory = files.directory
        guard files.configuration.decided <= max(level, .oldest) else {
            throw NodeError(
                .refused,
                "An operator has raised the level to \(files.configuration.decided.number). Nothing was changed.",
                remedy: "Continue with \(Release.software). The level never falls.", field: "to-level")
        }
        // `OpenedFiles` refuses a territory that has worked above the level.
        if files.configuration.role == .centre {
            try CentreDirectoryTrust(directory: directory, configuration: files.configuration).check()
            do throws(StorageError) {
                try CentreDowngrade.run(path: directory.store, log: directory.raftLog, owner: files.owner, to: level)
            } catch .heldBack(_, let group) {
                throw NodeError(
                    .refused,
                    "The centre's group works at level \(group), so a program of level \(number) could not read its "
                        + "log. Nothing was changed.",
                    remedy: "Continue with \(Release.software). The level never falls.", field: "to-level")
            } catch {
                throw NodeError(error)
            }
        }
        try NodeError.translated(files.keyring.close())
        do {
            try NodeConfiguration.change(directory) { $0.program = nil }
        } catch {
            logger.warning("\(directory.configuration) still names this program: \(error)")
        }
        files.lock.closeInOrder()
        return NodeIdentity(files.configuration, directory)
    }

    private static func files(_ options: OpenOptions) throws(NodeError) -> OpenedFiles {
        do throws(NodeError) {
            return try OpenedFiles.open(options)
        } catch let error where error.field == "highest-level" {
            // The remedy for a start is to leave out an option that this command does not have.
            throw NodeError(
                error.code, error.sentence, remedy: "Continue with \(Release.software). The level never falls.",
                field: "to-level")
        }
    }
}
