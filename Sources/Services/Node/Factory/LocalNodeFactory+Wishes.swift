import Contract
import Foundation
package import NodeBase
import Storage
import Vault

/// Recognition of a repeated `esep node init` or `esep node join`, so that a script can run them any number of times.
extension LocalNodeFactory {
    /// Returns the node of the directory if `initCentre` with these options would make such a node, and nil if the
    /// directory has none. Throws if it has another node.
    package func initialisedCentre(
        directory: String, name: String, listen: String, http: String?, secretFile: String?
    ) throws(NodeError) -> NodeIdentity? {
        try node(in: NodeDirectory(directory)) { own in
            [
                ("role", own.role.rawValue, "centre"), ("name", own.name, name), ("--listen", own.listen, listen),
                ("--http", own.http, http), ("--secret-file", own.secretFile, secretFile),
            ]
        }
    }

    /// Returns the node of the directory if `join` with these options would make such a node, and nil if the directory
    /// has none. Throws if it has another node. The token is not sent, so it can be spent or expired.
    package func joinedNode(_ options: JoinOptions) throws(NodeError) -> NodeIdentity? {
        let (token, directory) = (try JoinToken.read(options.token), NodeDirectory(options.directory))
        // With a new token, a rebuild asks for a new node in place of the present ones, this one included.
        let replaces = options.isRebuild || options.replaces != nil
        if replaces, try !directory.isJoined(with: token) { return nil }
        return try node(in: directory) { own in
            [
                ("cluster", own.cluster, Hex.encode(token.cluster)), ("place", own.place, token.place),
                ("name", own.name, options.name), ("--listen", own.listen, options.listen),
                ("--partner", own.partner, options.partner), ("--http", own.http, options.http),
                ("--secret-file", own.secretFile, options.secretFile),
            ]
        }
    }

    /// - Parameter settings: what the node has and what is wished for. A wish of nil fits every value.
    private func node(
        in directory: NodeDirectory, settings: (NodeConfiguration) -> [(what: String, has: String?, wish: String?)]
    ) throws(NodeError) -> NodeIdentity? {
        // A node that can never start again fulfils no wish.
        guard let own = try? NodeConfiguration.load(directory), directory.end == nil else { return nil }
        guard let other = settings(own).first(where: { $0.wish != nil && $0.wish != $0.has }) else {
            return identity(of: own, directory)
        }
        throw NodeError(
            .conflict,
            "\(directory.root.path) already contains a node, \(own.name), whose \(other.what) is "
                + "\(other.has ?? "not set") and not \(other.wish ?? ""). Nothing was changed.",
            remedy: "Give another directory, or start that node. `esep node address` changes its addresses.",
            field: "data")
    }
}
