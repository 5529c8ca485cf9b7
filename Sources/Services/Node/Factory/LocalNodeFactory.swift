import Consensus
import Contract
import Foundation
import Law
package import Logging
package import NodeBase
import Records
import Replication
import Roles
import Storage
import StoreBase
import TerritoryShard
import Transport
import Vault
import Wire

/// Functions that make a node, join one to a cluster, open one and verify one.
package struct LocalNodeFactory: Sendable {
    let logger: Logger

    package init(logger: Logger) {
        self.logger = logger
    }

    // MARK: A new centre

    /// Creates a centre with one voter in an empty directory, with a new cluster and its authority.
    ///
    /// - Parameter listen: `HOST:PORT` at which other nodes connect.
    package func initCentre(
        directory path: String, name: String, listen: String, http: String?, secretFile: String?
    ) async throws(NodeError) -> NodeIdentity {
        try Self.requireAddress(listen, field: "listen")
        let cluster = SystemRandom.bytes(JoinToken.clusterLength)
        let configuration = NodeConfiguration(
            name: name, role: .centre, place: "centre", cluster: Hex.encode(cluster),
            author: AuthorName.centreNumber, seat: 1, listen: listen, http: http,
            centre: [HostAndPort.announced(listen)], secretFile: secretFile)
        let peer = PeerName(cluster: cluster, replica: CentreService.firstReplica, name: name)
        guard peer.isWellFormed else {
            throw NodeError(
                .invalid, "\(name) is not a node's name.",
                remedy: "Give up to 64 ASCII letters, digits, dots, underscores and dashes.", field: "name")
        }
        let directory = try newDirectory(path)
        try clear(directory, keepingKeys: false)
        let seed = SystemRandom.secret()
        let keyring = try OpenedFiles.makeKeyring(
            directory, configuration: configuration, seed: seed)
        do {
            let now = SystemClock.wallMilliseconds / 1000
            let authority = try Authority(cluster: cluster, nowSeconds: now)
            try keyring.store(Array(try authority.keyPEM().utf8), name: CentreNode.authorityKeyName)
            let (key, request) = try NodeKey.make(name: name)
            let certificate = try authority.sign(request: request, as: peer, nowSeconds: now)
            try NodeCertificates.save(
                directory, keyring, keyPEM: key, certificates: [certificate, authority.certificate],
                authority: authority.certificate)
            try keyring.close()
            // A directory counts as a node's when it has this file. So the file is written last.
            try configuration.save(directory)
        } catch {
            throw NodeError(.inner, "The centre could not be created in \(path): \(error).")
        }
        return identity(of: configuration, directory)
    }

    // MARK: Opening

    /// Opens and locks a directory. The node serves once a service group runs it.
    package func open(_ options: OpenOptions) async throws(NodeError) -> any RunningNode {
        do throws(NodeError) {
            return try await openNode(options)
        } catch {
            let remedy = DamageRemedy(ofTerritory: NodeDirectory(options.directory))?.text(after: error.sentence.text)
            guard error.code == .damaged, let remedy else { throw error }
            throw NodeError(.damaged, error.sentence, remedy: Sentence(remedy))
        }
    }

    private func openNode(_ options: OpenOptions) async throws(NodeError) -> any RunningNode {
        for (folder, isClosed) in NodeDirectory(options.directory).closeToOthers() {
            if isClosed {
                logger.warning("\(folder) was open to other users of this machine. Its mode is now 700")
            } else {
                logger.error("\(folder) is open to other users of this machine: run chmod 700 on it")
            }
        }
        var files = try await KeyringRecovery.open(options, logger: logger)
        if files.configuration.role == .territory, options.httpNames?.isEmpty == false || options.httpAuthority != nil {
            throw .namesNeedAuthority
        }
        if options.copies > 1 { try Self.requirePartner(files.configuration) }
        do throws(StorageError) {
            try NodeCertificates.sealKey(files)
        } catch {
            // The node also works with the clear key. The next start tries again.
            logger.error("the node's private key stays unencrypted in \(files.directory.clearKey): \(error)")
        }
        try NodeError.translated(JoinAttempt.forget(in: files.keyring))
        if let warning = SQLiteRelease.warning { logger.debug("\(warning)") }
        if FileSystem(of: files.directory.root.path).copiesOnWrite { logger.warning("\(Self.copyOnWriteWarning)") }
        let catalogue = try Self.catalogue()
        let hadIndex = SmallFile.exists(files.directory.index)
        do throws(NodeError) {
            return try makeNode(&files, options, catalogue)
        } catch {
            // The start has met damage in the search index, and has deleted the file.
            guard error.code == .damaged, hadIndex, !SmallFile.exists(files.directory.index) else { throw error }
            logger.error("\(error.sentence.text)")
            return try makeNode(&files, options, catalogue)
        }
    }

    private func makeNode(
        _ files: inout OpenedFiles, _ options: OpenOptions, _ catalogue: Catalogue
    ) throws(NodeError) -> any RunningNode {
        switch files.configuration.role {
        case .territory:
            return try TerritoryService(
                files, catalogue: catalogue, peer: options.peer, copies: options.copies, logger: logger)
        case .centre:
            if let authority = options.httpAuthority { try APICertificate.choose(authority, &files) }
            let names = try APICertificate.names(options.httpNames, &files)
            return try openCentre(files, catalogue: catalogue, httpNames: names)
        }
    }

    private static let copyOnWriteWarning = """
        the node's directory is on btrfs, where a full disk can also refuse changes that need no new space: use ext4 \
        or XFS for nodes
        """

    static func catalogue() throws(NodeError) -> Catalogue {
        do throws(CatalogueDefect) {
            return try Catalogue.embedded()
        } catch {
            throw NodeError(.damaged, "The catalogue cannot be loaded: \(error.file) \(error.place): \(error.reason).")
        }
    }

    /// Checks digests, numbers and indexes in the files of a stopped node. Changes nothing. Throws `.busy` if the node
    /// runs.
    ///
    /// - Parameters:
    /// - accountsOnly: True to check only the accounts of a centre.
    /// - progress: Receives the numbers of rows read and rows to read while the accounts are derived again.
    package func verify(
        _ options: OpenOptions, accountsOnly: Bool, progress: @escaping @Sendable (UInt64, UInt64) -> Void
    ) async throws(NodeError) -> VerifyReport {
        let databases = accountsOnly ? [] : try DatabaseVerification(options.directory).run()
        let files: OpenedFiles
        do throws(NodeError) {
            files = try OpenedFiles.open(options, isReadOnly: true)
        } catch {
            guard databases.contains(where: { !$0.passed }) else { throw error }
            return VerifyReport(
                checks: databases + [VerifyReport.Check(name: "keyring", passed: false, finding: error.sentence.text)])
        }
        var checks =
            databases + [
                VerifyReport.Check(
                    name: "keyring", passed: true,
                    finding: "opens with the operator's secret, epoch \(files.keyring.epochNumber)"
                        + (files.directory.secretWarning.map { ". " + $0 } ?? ""))
            ]
        if let end = files.directory.end {
            checks.append(VerifyReport.Check(name: "group", passed: true, finding: "\(end)"))
        }
        switch files.configuration.role {
        case .territory where accountsOnly:
            throw NodeError(
                .wrongRole, "A territory has no registers.", remedy: "Run this at a node of the centre.")
        case .territory:
            checks += TerritoryVerification(files: files, catalogue: try Self.catalogue()).run()
        case .centre:
            checks += CentreVerification(files: files, catalogue: try Self.catalogue())
                .run(accountsOnly: accountsOnly, progress: progress)
        }
        return VerifyReport(checks: checks)
    }

    // MARK: Directories

    /// Creates the folders of a new node. Throws if they contain a node.
    func newDirectory(_ path: String) throws(NodeError) -> NodeDirectory {
        let directory = NodeDirectory(path)
        if directory.isInitialised {
            throw NodeError(
                .conflict, "\(path) already contains a node. Nothing was changed.",
                remedy: "Give another directory, or start that node.", field: "data")
        }
        do { try directory.create() } catch { throw .notWritable(directory, error) }
        return directory
    }

    /// Deletes the files of an interrupted attempt. Without `node.json` they belong to no node.
    func clear(_ directory: NodeDirectory, keepingKeys: Bool) throws(NodeError) {
        let keys = keepingKeys ? [] : [directory.joinedWith, directory.keyring, directory.epochSlot]
        let stale = (keys + [directory.store, directory.index, directory.clearKey]).flatMap {
            [$0, $0 + "-wal", $0 + "-shm"]
        }
        do {
            for path in stale where SmallFile.exists(path) { try FileManager.default.removeItem(atPath: path) }
        } catch {
            throw .notWritable(directory, error)
        }
    }

    static func requireAddress(_ address: String, field: String) throws(NodeError) {
        guard HostAndPort.parse(address) == nil else { return }
        throw NodeError(.invalid, "\(address) is not an address.", remedy: "Give HOST:PORT.", field: field)
    }

    func identity(of configuration: NodeConfiguration, _ directory: NodeDirectory) -> NodeIdentity {
        NodeIdentity(configuration, directory)
    }
}

extension NodeError {
    fileprivate static func notWritable(_ directory: NodeDirectory, _ error: any Error) -> NodeError {
        NodeError(
            .refused, "\(directory.root.path) cannot be created or written: \(error.localizedDescription).",
            remedy: "Give a directory that this user can write.", field: "data")
    }
}

extension NodeIdentity {
    init(_ configuration: NodeConfiguration, _ directory: NodeDirectory, _ own: OwnCertificate? = nil) {
        let role: Role =
            switch configuration.role {
            case .centre: .centre
            case .territory: .territory(configuration.place)
            }
        self.init(
            name: configuration.name, role: role, cluster: configuration.cluster, directory: directory.root.path,
            http: configuration.http, certificateFile: directory.certificate, keyPEM: own?.identity.keyPEM,
            routes: configuration.routes)
    }
}

extension LocalNodeFactory {
    /// Mends damaged indexes in the databases of a stopped node. Returns what was done. Throws if a table is damaged.
    package func repairDatabases(in directory: String) async throws(NodeError) -> [String] {
        try DatabaseVerification(directory).repair()
    }
}
