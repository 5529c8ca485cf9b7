import Contract
import Foundation
import Vault

/// Places of the operator's secret. It lies outside the directory, so that a copy of the directory opens nothing.
extension NodeDirectory {
    /// Folders in which the package's service expects a node and its secret.
    private static let ofService = (nodes: "/var/lib/esep", secrets: "/etc/esep")
    /// The largest number of other nodes' secrets that a restore passes over.
    private static let passedMost = 100

    private var parent: URL { root.standardized.deletingLastPathComponent() }
    private var name: String { root.standardized.lastPathComponent }
    private var secretBeside: String { parent.appendingPathComponent(name + ".secret").path }

    /// Returns the file for the secret of a node that is created without `--secret-file`. Writes nothing.
    ///
    /// An existing file can belong to a directory that was moved aside, so it is never replaced. A new node uses its
    /// content, as a repeated join must.
    ///
    /// - Parameter restored: the secret of a backup. A file with other content is passed over, except in the service's
    ///   folder, where only one name works.
    package func newSecretFile(holding restored: [UInt8]? = nil) throws(NodeError) -> String {
        let manager = FileManager.default
        let isOfService = parent.path == Self.ofService.nodes && manager.isWritableFile(atPath: Self.ofService.secrets)
        let others = (2...Self.passedMost).map { parent.appendingPathComponent("\(name).\($0).secret").path }
        let files = isOfService ? ["\(Self.ofService.secrets)/\(name).secret"] : [secretBeside] + others
        let file = files.first { restored == nil || !manager.fileExists(atPath: $0) || (try? read($0)) == restored }
        let path = file ?? files[0]
        var status = stat()
        if stat(path, &status) == 0 {
            guard status.st_mode & 0o077 == 0, [0, geteuid()].contains(status.st_uid) else {
                throw NodeError(
                    .conflict, "\(path) exists, and other users can open it. Nothing was changed.",
                    remedy: "Give a new file.", field: "secret-file")
            }
        } else if !isOfService, manager.fileExists(atPath: parent.path), !manager.isWritableFile(atPath: parent.path) {
            throw .unwritableSecret(path)
        }
        return path
    }

    /// Returns the file with the secret of an existing node: the configured one, or one that was moved together with
    /// the directory. Among several, the one that opens the keys wins.
    package func secretFile(configured: String?) -> String {
        let first = configured ?? secret
        let moved = configured.map { parent.appendingPathComponent(URL(fileURLWithPath: $0).lastPathComponent).path }
        var found: [(path: String, secret: [UInt8])] = []
        for path in [first, secretBeside, moved ?? first] {
            guard let bytes = try? read(path), !found.contains(where: { $0.secret == bytes }) else { continue }
            found.append((path, bytes))
        }
        // A trial derives a key, which is slow by design.
        guard found.count > 1, let slot = try? read(epochSlot) else { return found.first?.path ?? first }
        return found.first { (try? EpochSlot.open(slot, secret: $0.secret)) != nil }?.path ?? first
    }
}

extension NodeError {
    package static func unwritableSecret(_ path: String) -> NodeError {
        NodeError(
            .refused, "The node's secret cannot be written to \(path). Nothing was changed.",
            remedy: "Give --secret-file a file outside the directory, in a folder that this user can write.",
            field: "secret-file")
    }
}
