import Contract
import Foundation
package import NodeBase
import Storage
import Vault

extension LocalNodeFactory {
    /// Moves the operator's secret to a file outside the node's directory. The node may run.
    package func moveSecret(of path: String, to file: String) async throws(NodeError) {
        let directory = NodeDirectory(path)
        guard directory.isInitialised else { throw .noNode(path) }
        try directory.requireOutside(file, field: "to")
        do {
            // The old file is deleted last, so that the node finds its secret after any interruption.
            try NodeConfiguration.change(directory) { configuration in
                let secret = try directory.read(directory.secretFile(configured: configuration.secretFile))
                // Check that this secret opens the keyring before it becomes the only one.
                _ = try EpochSlot.open(try directory.read(directory.epochSlot), secret: secret)
                if FileManager.default.fileExists(atPath: file) {
                    guard try directory.read(file) == secret else { throw NodeError.holdsOtherThings(file) }
                } else {
                    try directory.write(secret, to: file)
                }
                configuration.secretFile = file
            }
            try SmallFile.remove([directory.secret])
            try SmallFile.syncFolder(of: directory.secret)
        } catch let error as NodeError {
            throw error
        } catch {
            throw NodeError(
                .refused, "The secret could not be moved to \(file): \(error). The node can still use it.",
                remedy: "Give a file in a folder that the node's user can write, then repeat the command.", field: "to")
        }
    }
}

extension NodeDirectory {
    /// Warning if the directory contains the operator's secret, otherwise nil. A copy of the directory then opens all
    /// keys.
    package var secretWarning: String? {
        guard FileManager.default.fileExists(atPath: secret) else { return nil }
        return "A copy of \(root.path) opens everything that this node can open, because it contains the operator's "
            + "secret. Move the secret out: `esep node secret --to FILE --data \(root.path)`."
    }

    /// Throws if the file for a secret is in the directory, where every copy would include it.
    package func requireOutside(_ file: String, field: String) throws(NodeError) {
        let folder = URL(fileURLWithPath: file).deletingLastPathComponent().resolvingSymlinksInPath().path
        guard (folder + "/").hasPrefix(root.resolvingSymlinksInPath().path + "/") else { return }
        throw NodeError(
            .invalid, "\(file) is in the node's directory. Nothing was changed.",
            remedy: "Give a file outside the directory.", field: field)
    }
}

extension NodeError {
    fileprivate static func holdsOtherThings(_ file: String) -> NodeError {
        NodeError(
            .conflict, "\(file) exists and contains something else. Nothing was changed.", remedy: "Give a new file.",
            field: "to")
    }
}
