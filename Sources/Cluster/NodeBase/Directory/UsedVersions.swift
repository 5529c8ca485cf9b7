import CentreState
import Contract
import Storage
import Wire

/// Versions with which a node's directory was used. A node refuses files that a newer program has written, and files
/// that already work at a level above its own, before it changes anything.
struct UsedVersions {
    let directory: NodeDirectory
    let configuration: NodeConfiguration

    /// The level of the centre's group is in the store, so `CentreStore` checks it.
    ///
    /// - Parameter highest: highest level of this node.
    func check(highest: Level) throws(NodeError) {
        let isCentre = configuration.role == .centre
        let newer = SchemaVersions.newerFile(
            keyring: directory.keyring, store: directory.store, isCentre: isCentre)
        if case .newer(let file, let known, let found)? = newer {
            throw NodeError(
                .refused,
                "\(file) was written by \(program ?? "a newer version") (schema \(found)), and this program, "
                    + "\(Release.software), knows it up to schema \(known). Nothing was changed.",
                remedy: "Install \(program ?? "the newer version") or a later release, then start the node again.")
        }
        if let level = configuration.centreLevel.map({ Level(number: $0) }), level > highest {
            throw refusal("\(configuration.name) has worked at level \(level.number)", level, highest)
        }
    }

    /// Stores the name of this program, so that an older one can name it in a refusal. The node also starts without it,
    /// for example on a full disk.
    func noteProgram() {
        guard configuration.program != Release.software else { return }
        _ = try? NodeConfiguration.change(directory) { $0.program = Release.software }
    }

    /// Program that last used the directory, unless it is this one.
    private var program: String? { configuration.program == Release.software ? nil : configuration.program }

    private func refusal(_ what: String, _ level: Level, _ highest: Level) -> NodeError {
        guard level > .newest else {
            return NodeError(
                .refused,
                "\(what), so this node cannot work at level \(highest.number). Nothing was changed.",
                remedy: "Start it with \(Release.software), without `--highest-level \(highest.number)`.",
                field: "highest-level")
        }
        return NodeError(
            .refused,
            "\(what), and this program, \(Release.software), knows the levels up to \(Level.newest.number). "
                + "Nothing was changed.",
            remedy: "Install \(program ?? "esep \(level.number).0.0") or a later release, then start the node again.")
    }
}
