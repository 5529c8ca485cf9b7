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
import TerritoryShard
import Uplink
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
        let directory = try emptyDirectory(path)
        guard HostAndPort.parse(listen) != nil else {
            throw NodeError(
                .invalid, "\(listen) is not an address.", remedy: "Give HOST:PORT.", field: "listen")
        }
        let cluster = SystemRandom.bytes(JoinToken.clusterLength)
        var configuration = NodeConfiguration(
            name: name, role: .centre, place: "centre", cluster: Hex.encode(cluster),
            author: AuthorName.centreNumber, seat: 1, listen: listen, http: http,
            centre: [listen], secretFile: secretFile)
        configuration.catalogueLevel = NodeConfiguration.releasedCatalogue
        let peer = PeerName(cluster: cluster, replica: CentreService.firstReplica, name: name)
        guard peer.isWellFormed else {
            throw NodeError(
                .invalid, "\(name) is not a node's name.",
                remedy: "Give up to 64 ASCII letters, digits, dots, underscores and dashes.", field: "name")
        }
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

    // MARK: Joining

    /// Creates a key, uses the token, and fills an empty directory with the answer of the centre.
    package func join(_ options: JoinOptions) async throws(NodeError) -> NodeIdentity {
        let token: JoinToken
        do throws(JoinToken.Failure) {
            token = try JoinToken(word: options.token)
        } catch {
            throw NodeError(
                .invalid, "The token cannot be read (\(error)).",
                remedy: "Copy the whole line that `esep cluster token` printed.", field: "token")
        }
        if token.expirySeconds < SystemClock.wallMilliseconds / 1000 {
            throw NodeError(
                .forbidden, "The token expired at \(Moments.text(milliseconds: token.expirySeconds * 1_000)).",
                remedy: "Get a new one at the centre: `esep cluster token`. If it is new, check this machine's clock.",
                field: "token")
        }
        let directory = try emptyDirectory(options.directory)
        let seed = SystemRandom.secret()
        let key: (keyPEM: String, signingRequest: [UInt8])
        do throws(TransportError) {
            key = try NodeKey.make(name: options.name ?? token.territory)
        } catch {
            throw NodeError(.inner, "The key of the node could not be made: \(error).")
        }
        if token.role == .centre { try Self.checkCentreOptions(options) }
        let addresses = options.peers ?? token.addresses
        let (answer, extras) = try await seat(
            JoinRequest(
                cluster: token.cluster, secret: token.secret, name: options.name ?? token.name,
                signingRequest: key.signingRequest, treeSeed: seed, address: options.listen ?? "",
                wallMilliseconds: SystemClock.wallMilliseconds, isRebuild: options.isRebuild,
                replaces: options.replaces ?? ""), token: token, addresses: addresses)
        let (isCentre, keys, bundleKey) = (token.role == .centre, extras.keys, extras.bundleKey)
        var configuration = NodeConfiguration(
            name: answer.name, role: isCentre ? .centre : .territory, place: answer.territory,
            cluster: Hex.encode(answer.cluster),
            author: answer.author, seat: answer.seat, listen: options.listen, http: options.http,
            centre: options.peers ?? answer.peers.map(\.address), centreIsPinned: options.peer == nil ? nil : true,
            secretFile: options.secretFile)
        configuration.catalogueLevel = answer.catalogue.first
        if !isCentre { configuration.joinedLevel = extras.level.number }
        if isCentre, keys == nil { configuration.awaitsKeys = true }
        if options.isRebuild {
            configuration.formers = answer.formers
        } else if !answer.formers.isEmpty {
            configuration.omittedAuthors = answer.formers.map(\.author)
        }
        let keyring = try OpenedFiles.makeKeyring(
            directory, configuration: configuration, seed: isCentre ? nil : seed)
        do {
            if let keys { _ = try keyring.merge(keys) }
            if let bundleKey { try BundleKeys(keyring: keyring).learn(bundleKey.number, key: bundleKey.key) }
            guard let authority = answer.certificates.dropFirst().first else {
                throw TransportError.badCertificate("the answer holds no certificate")
            }
            try NodeCertificates.save(
                directory, keyring, keyPEM: key.keyPEM, certificates: answer.certificates, authority: authority)
            try keyring.close()
            if !isCentre { try makeShard(directory, configuration) }
            try configuration.save(directory)
        } catch {
            throw NodeError(
                .inner, "The centre accepted the node, but its files could not be written: \(error).",
                remedy: "Empty the directory and join with a new token.", isDefinite: false)
        }
        return identity(of: configuration, directory)
    }

    /// Throws if a new node of the centre cannot join with these options.
    private static func checkCentreOptions(_ options: JoinOptions) throws(NodeError) {
        if options.isRebuild {
            throw NodeError(
                .invalid,
                "--rebuild is only for territories. A new node of the centre gets a copy of the leader's store.",
                remedy: "Join without --rebuild, then replace the lost node: `esep centre member replace`.",
                field: "rebuild")
        }
        if options.listen.flatMap(HostAndPort.parse) == nil || options.name == nil {
            throw NodeError(
                .invalid, "A node of the centre needs a name, and an address for the other nodes.",
                remedy: "Give --name centre-2 and --listen HOST:PORT.", field: "listen")
        }
    }

    /// Creates the shard and the mark of its place. This happens before the first start, so that a copy of a directory
    /// that never started is recognised, too.
    private func makeShard(_ directory: NodeDirectory, _ configuration: NodeConfiguration) throws(StorageError) {
        let store = try TerritoryStore(
            path: directory.store, seat: configuration.territorySeat, formers: configuration.logs)
        try DirectoryMark(directory: directory).make(in: store)
        try store.close()
    }

    /// Data that the centre sends beside its answer to a node that joins.
    private struct JoinExtras {
        var level: Level
        var keys: KeyringCopy?
        var bundleKey: BundleKey?
    }

    /// Sends the request to the centre's nodes, one after another, until one of them accepts or refuses it.
    private func seat(
        _ request: JoinRequest, token: JoinToken, addresses: [String]
    ) async throws(NodeError) -> (JoinAnswer, JoinExtras) {
        var reasons: [String] = []
        var refused: NodeError?
        for address in addresses {
            guard let (host, port) = HostAndPort.parse(address) else {
                throw NodeError(.invalid, "\(address) is not an address.", remedy: "Give HOST:PORT.", field: "peer")
            }
            do throws(TransportError) {
                let (first, extras) = try await ask(request, host: host, port: port, token: token)
                switch first {
                case .joined(let answer):
                    guard extras.keys != nil || !request.isRebuild else {
                        throw TransportError.badMessage("the answer contains no keys")
                    }
                    return (answer, extras)
                case .joinRefused(let refusal) where refusal.code == .notLeader:
                    reasons.append("\(address): \(refusal.reason)")
                case .joinRefused(let refusal) where refusal.code == .nameTaken:
                    refused = NodeError(.conflict, "The node was not joined: \(refusal.reason)", field: "name")
                case .greeting(let greeting):
                    refused = NodeError(
                        .refused,
                        "The centre works at level \(greeting.groupLevel.number), and this program knows the levels up "
                            + "to \(Level.newest.number). Nothing was changed, and the token was not used.",
                        remedy: "Install \(greeting.software) or a later release here, then join with the same token.")
                case .joinRefused(let refusal): refused = NodeError(refusal)
                default: reasons.append("\(address): it did not answer the request to join")
                }
            } catch {
                reasons.append("\(address): \(error)")
            }
            if let refused { throw refused }
        }
        throw NodeError(
            .noLine, "No node of the centre could be joined: \(reasons.joined(separator: "; ")).",
            remedy: "Check the line and the address. `--peer HOST:PORT` gives another address.", isDefinite: false)
    }

    /// Sends the request to one node.
    ///
    /// - Returns: the answer, with the keys and the bundle key if they came. If this program does not support the level
    ///   of the centre, the centre's greeting instead of an answer.
    private func ask(
        _ request: JoinRequest, host: String, port: Int, token: JoinToken
    ) async throws(TransportError) -> (Message?, JoinExtras) {
        let connection = try await Dialer.connect(
            host: host, port: port, cluster: token.cluster, identity: nil, trust: .pinned(token.authority),
            configuration: Configuration(level: .newest))
        defer { connection.close("the answer is read") }
        var extras = JoinExtras(level: connection.greeting.groupLevel)
        guard extras.level <= .newest else { return (.greeting(connection.greeting), extras) }
        connection.post(.join(request), .control)
        var messages = connection.messages.makeAsyncIterator()
        var first = try await messages.next()
        if case .bundleKey(let key)? = first {
            extras.bundleKey = key
            first = try await messages.next()
        }
        // A node of the centre gets its keys when it is added to the group.
        guard request.isRebuild, case .joined? = first else { return (first, extras) }
        var parts: [KeyringCopy] = []
        // After many destructions the keys need several messages. Each names the number of those that follow.
        var left = UInt64(KeyringCopy.mostParts)
        while left > 0 {
            guard case .peer(.keys(let following, let part))? = try await messages.next(), following < left else {
                return (first, extras)
            }
            parts.append(part)
            left = following
        }
        extras.keys = KeyringCopy(joining: parts)
        return (first, extras)
    }

    // MARK: Opening

    /// Opens and locks a directory. The node serves once a service group runs it.
    package func open(_ options: OpenOptions) async throws(NodeError) -> any RunningNode {
        for (folder, isClosed) in NodeDirectory(options.directory).closeToOthers() {
            if isClosed {
                logger.warning("\(folder) was open to other users of this machine. Its mode is now 700")
            } else {
                logger.error("\(folder) is open to other users of this machine: run chmod 700 on it")
            }
        }
        var files = try OpenedFiles.open(options)
        if files.configuration.role == .territory, options.httpNames?.isEmpty == false || options.httpAuthority != nil {
            throw .namesNeedAuthority
        }
        do throws(StorageError) {
            try NodeCertificates.sealKey(files)
        } catch {
            // The node also works with the clear key. The next start tries again.
            logger.error("the node's private key stays in clear in \(files.directory.clearKey): \(error)")
        }
        if let warning = SQLiteRelease.warning { logger.info("\(warning)") }
        if FileSystem(of: files.directory.root.path).copiesOnWrite { logger.warning("\(Self.copyOnWriteWarning)") }
        let catalogue = try Self.catalogue()
        switch files.configuration.role {
        case .territory: return try TerritoryService(files, catalogue: catalogue, peer: options.peer, logger: logger)
        case .centre:
            if let authority = options.httpAuthority { try APICertificate.choose(authority, &files) }
            let names = try APICertificate.names(options.httpNames, files)
            return try CentreService(files, catalogue: catalogue, httpNames: names, logger: logger)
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
                .wrongRole, "A territory has no accounts.", remedy: "Run this at a node of the centre.")
        case .territory:
            checks += TerritoryVerification(files: files, catalogue: try Self.catalogue()).run()
        case .centre:
            checks += CentreVerification(files: files, catalogue: try Self.catalogue())
                .run(accountsOnly: accountsOnly, progress: progress)
        }
        return VerifyReport(checks: checks)
    }

    // MARK: Directories

    /// Creates a directory for a new node, or clears one in which an earlier attempt was interrupted.
    private func emptyDirectory(_ path: String) throws(NodeError) -> NodeDirectory {
        let directory = NodeDirectory(path)
        if directory.isInitialised {
            throw NodeError(
                .conflict, "\(path) already contains a node. Nothing was changed.",
                remedy: "Give another directory, or start that node.", field: "data")
        }
        do {
            try directory.create()
            // Without `node.json` these files belong to an interrupted attempt, not to a node.
            for stale in [
                directory.keyring, directory.epochSlot, directory.store, directory.index, directory.clearKey,
            ] {
                for suffix in ["", "-wal", "-shm"] where FileManager.default.fileExists(atPath: stale + suffix) {
                    try FileManager.default.removeItem(atPath: stale + suffix)
                }
            }
        } catch {
            throw NodeError(
                .refused, "\(path) cannot be created or written: \(error.localizedDescription).",
                remedy: "Give a directory that this user can write.", field: "data")
        }
        return directory
    }

    func identity(of configuration: NodeConfiguration, _ directory: NodeDirectory) -> NodeIdentity {
        NodeIdentity(configuration, directory)
    }
}

extension NodeError {
    fileprivate init(_ refusal: JoinRefusal) {
        switch refusal.code {
        case .usedToken, .expiredToken, .unknownToken:
            self.init(
                .forbidden, "The centre refuses the token: \(refusal.reason).",
                remedy: "Get a new one at the centre: `esep cluster token`.", field: "token")
        default: self.init(.forbidden, "The centre refuses this node: \(refusal.reason).", field: "token")
        }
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
