import Contract
import Storage

/// Versions with which a node's directory was used. A node refuses files that a later release has written, before it
/// changes anything.
struct UsedVersions {
    let directory: NodeDirectory
    let configuration: NodeConfiguration

    /// Throws if a file has a later schema. Each major release adds a step to the schema of a territory. At the centre,
    /// `CentreStore` also checks the release that has migrated the store.
    func check() throws(NodeError) {
        let isCentre = configuration.role == .centre
        let newer = SchemaVersions.newerFile(
            keyring: directory.keyring, store: directory.store, isCentre: isCentre)
        guard case .newer(let file, let known, let found)? = newer else { return }
        throw NodeError(
            .refused,
            "\(file) was written by \(program ?? "a newer version") (schema \(found)), and this program, "
                + "\(Release.software), knows it up to schema \(known). Nothing was changed.",
            remedy: "Install \(program ?? "the newer version") or a later release, then start the node again.")
    }

    /// Stores the name of this program, so that another release can name it in a refusal. The node also starts without
    /// it, for example on a full disk.
    func noteProgram() {
        guard configuration.program != Release.software else { return }
        _ = try? NodeConfiguration.change(directory) { $0.program = Release.software }
    }

    /// Program that last used the directory, unless it is this one.
    private var program: String? { configuration.program == Release.software ? nil : configuration.program }
}
