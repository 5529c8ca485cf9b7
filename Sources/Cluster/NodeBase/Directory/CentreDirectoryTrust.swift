import Consensus
import Contract
import Foundation
package import Logging
package import Storage

/// Check that prevents the start of a centre's node on files that were copied or restored from a backup.
///
/// After the copy was made, the original node may have acknowledged entries or given votes that the copy does not
/// contain. The copy could contradict them. So a new node must replace it. If the node was the only voter, no other
/// node has the missing entries. Its operator can then continue from the copy under a new number
/// (`LocalNodeFactory.declareMoved`). Only an operator can know that a copy is the node's last state, as after a move
/// to another disk (`LocalNodeFactory.declareComplete`).
package struct CentreDirectoryTrust {
    package let directory: NodeDirectory
    let configuration: NodeConfiguration

    package init(directory: NodeDirectory, configuration: NodeConfiguration) {
        self.directory = directory
        self.configuration = configuration
    }

    private var place: RaftDirectoryMark { RaftDirectoryMark(log: directory.raftLog) }
    private var own: UInt64 { UInt64(configuration.author) }

    package func isCopied() throws(NodeError) -> Bool {
        try NodeError.translated(!DirectoryMark(directory: directory).isInPlace(place))
    }

    /// Content of the mark in a directory that was restored from a backup.
    package static let restoredMark = Array("Written by a restore.\n".utf8)

    package func isRestored() throws(NodeError) -> Bool {
        try NodeError.translated(SmallFile.read(directory.place, limit: 1_000)) == Self.restoredMark
    }

    /// Writes a new mark at each start, before the node votes or acknowledges anything. A copy made later is then
    /// recognised.
    package func take() throws(StorageError) { try DirectoryMark(directory: directory).make(in: place) }

    /// Writes a new mark every hour until the task is cancelled, or until a sync fails.
    package func keepTaking(_ logger: Logger) async throws(StorageError) {
        while true {
            do { try await Task.sleep(for: .seconds(3_600)) } catch { return }
            try takeAgain(logger)
        }
    }

    /// Writes a new mark while the node runs, and when it stops. A copy made before is then recognised even if it is
    /// written over the original files, which keeps their inodes.
    ///
    /// Throws only if a sync has failed. The node must then end as after any failed sync.
    package func takeAgain(_ logger: Logger) throws(StorageError) {
        do throws(StorageError) {
            guard try DirectoryMark(directory: directory).renew(in: place) else {
                return logger.error(
                    "the files of this directory were replaced while the node ran: its next start will refuse them")
            }
        } catch {
            if case .failedSync = error { throw error }
            logger.warning("the mark that reveals a copy of this directory was not renewed: \(error)")
        }
    }

    /// Throws the reason and the remedy if the files were copied. Changes nothing.
    package func check() throws(NodeError) {
        guard try isCopied() else { return }
        throw refusal(voters: try NodeError.translated(voters()))
    }

    /// Throws like `check` if the centre can continue without this node.
    package func checkUnlessSoleVoter() throws(NodeError) {
        guard let voters = try? voters(), !voters.isEmpty, voters != [own] else { return }
        try check()
    }

    /// Numbers of the last known voters.
    func voters() throws(StorageError) -> Set<UInt64> {
        let log = try RaftStore(
            folder: directory.raftLog, owner: configuration.owner, applied: nil, use: .readOnly)
        let membership = log.stored(applied: 0).membership
        return Set((membership.voters + membership.outgoing).map(\.number))
    }

    /// Opens the files of the node. If the Raft log is damaged, the error names the commands that help.
    package func opening<Files>(_ open: () throws(StorageError) -> Files) throws(NodeError) -> Files {
        do throws(StorageError) {
            return try open()
        } catch {
            guard case .damagedLog(_, let what) = error, let voters = try? voters() else { throw NodeError(error) }
            throw damage(what, voters: voters)
        }
    }

    private func damage(_ what: String, voters: Set<UInt64>) -> NodeError {
        NodeError(
            .damaged,
            "The disk of \(configuration.name) is damaged: \(what). The node may have acknowledged what is lost, so it "
                + "must not vote again. It was not started, and nothing was changed.",
            remedy: voters == [own]
                ? "Continue from what is left. This shows what is lost: "
                    + "esep centre recover plan --data \(directory.root.path.shellWord)"
                : "If the other nodes have a quorum, they continue to work. Replace this one by a new node, which gets "
                    + "their data:\n\(replacement(voters).commands)\n"
                    + "If they have no quorum, see esep centre recover --help.")
    }

    private func replacement(_ voters: Set<UInt64>) -> NodeReplacementCommands {
        NodeReplacementCommands(
            former: configuration.name, isVoter: voters.contains(own), address: configuration.listen ?? "HOST:PORT",
            folder: directory.root.deletingLastPathComponent().path)
    }

    /// Returns the refusal to start, with the remedy for a group of these voters.
    package func refusal(voters: Set<UInt64>) -> NodeError {
        let what: Sentence = "The files of \(configuration.name) were copied here, or put back from a backup. "
        let move: Sentence =
            (try? isRestored()) ?? true
            ? ""
            : "\nIf the stopped node was only moved, and has not run since: "
                + "esep node moved --complete --data \(directory.root.path.shellWord)"
        guard voters != [own] else {
            return NodeError(
                .refused,
                what + "After the copy was made, the node may have assigned numbers that are missing here. It was not "
                    + "started, and nothing was changed.",
                remedy: "If no other copy of the node runs, continue from these files: "
                    + "esep node moved --data \(directory.root.path.shellWord)" + move)
        }
        return NodeError(
            .refused,
            what + "After the copy was made, the node may have acknowledged entries that are missing here, so it must "
                + "not vote again. It was not started, and nothing was changed.",
            remedy: "If the other members have no quorum, run `esep centre recover plan`. "
                + "If they still work, replace this one by a new node, which gets their data:\n"
                + Sentence(replacement(voters).commands) + move)
    }
}
