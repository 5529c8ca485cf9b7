import Consensus
import Contract
import Foundation
import Law
package import NodeBase
import Records
import Replication
import Roles
import Storage
import StoreBase
import TerritoryShard
import Transport
import Uplink
import Vault
import Wire

/// Secrets that a joining node draws and stores before it asks the centre. A repeated attempt presents the same ones,
/// and the centre gives it the same seat.
struct JoinAttempt: Codable {
    private static let name = "join attempt"

    var seed: [UInt8]
    var keyPEM: String
    var signingRequest: [UInt8]

    /// Returns the attempt that the keyring holds, after storing a new one if there is none.
    init(in keyring: Keyring, name: String) throws {
        if let stored = try keyring.secret(Self.name) {
            self = try JSONDecoder().decode(Self.self, from: Data(stored))
            return
        }
        seed = SystemRandom.secret().bytes
        (keyPEM, signingRequest) = try NodeKey.make(name: name)
        try keyring.store(Array(try JSONEncoder().encode(self)), name: Self.name)
    }

    /// Erases the attempt of a node that has joined. Its seed would open blocks whose keys are destroyed later.
    static func forget(in keyring: Keyring) throws(StorageError) {
        if try keyring.secret(name) != nil { try keyring.remove(name) }
    }
}

extension NodeDirectory {
    /// File with the hash of the token with which the node joins or has joined.
    var joinedWith: String { root.appendingPathComponent("joined-with").path }

    func isJoined(with token: JoinToken) throws(NodeError) -> Bool {
        try NodeError.translated(SmallFile.read(joinedWith, limit: 1_000)) == token.mark
    }
}

extension JoinToken {
    fileprivate var mark: [UInt8] { Array((Self.hash(of: secret).hex + "\n").utf8) }

    /// Place of the node that joins with this token, as in `NodeConfiguration`.
    var place: String { role == .centre ? AuthorName.centre.place : territory }

    static func read(_ word: String) throws(NodeError) -> JoinToken {
        do throws(JoinToken.Failure) {
            return try JoinToken(word: word)
        } catch {
            throw NodeError(
                .invalid, "The token cannot be read (\(error)).",
                remedy: "Copy the whole line that `esep cluster token` printed.", field: "token")
        }
    }
}

extension LocalNodeFactory {
    /// Free space for the files that a node writes after the centre's answer.
    private static let joinBytes: UInt64 = 1 << 20

    /// Fills an empty directory with a node that the centre has seated. All that can fail on this machine comes before
    /// the request, and an attempt that fails later can be repeated with its token.
    package func join(_ options: JoinOptions) async throws(NodeError) -> NodeIdentity {
        let token = try JoinToken.read(options.token)
        let addresses = options.peers ?? token.addresses
        if token.role == .centre { try Self.checkCentreOptions(options) }
        for address in addresses { try Self.requireAddress(address, field: "peer") }
        let isRepeat = try NodeDirectory(options.directory).isJoined(with: token)
        // The centre decides on a repeat: the first attempt can have spent the token in time.
        if !isRepeat, token.expirySeconds < SystemClock.wallSeconds {
            throw NodeError(
                .forbidden, "The token expired at \(Moments.text(milliseconds: token.expirySeconds * 1_000)).",
                remedy: "Get a new one at the centre: `esep cluster token`. If it is new, check this machine's clock.",
                field: "token")
        }
        let directory = try newDirectory(options.directory)
        let lock = try NodeError.translated(DirectoryLock(directory: directory.root.path))
        defer { withExtendedLifetime(lock) {} }
        try clear(directory, keepingKeys: isRepeat)
        var configuration = NodeConfiguration(
            name: options.name ?? token.name, role: token.role == .centre ? .centre : .territory, place: token.place,
            cluster: Hex.encode(token.cluster), author: 0, seat: 0, listen: options.listen, http: options.http,
            centre: addresses, centreIsPinned: options.peer == nil ? nil : true, secretFile: options.secretFile)
        configuration.partner = options.partner
        try Self.checkPartner(configuration)
        let (keyring, attempt, seed) = try prepare(directory, configuration, token, isRepeat: isRepeat)
        defer { try? keyring.close() }
        let (answer, extras) = try await seat(
            JoinRequest(
                cluster: token.cluster, secret: token.secret, name: configuration.name,
                signingRequest: attempt.signingRequest, treeSeed: seed,
                address: options.listen.map { HostAndPort.announced($0) } ?? "",
                wallMilliseconds: SystemClock.wallMilliseconds, isRebuild: options.isRebuild,
                replaces: options.replaces ?? ""), token: token, addresses: addresses)
        (configuration.name, configuration.author, configuration.seat) = (answer.name, answer.author, answer.seat)
        configuration.centre = options.peers ?? answer.peers.map(\.address)
        if token.role == .centre { configuration.awaitsKeys = true }
        configuration.httpAuthorityNames = extras.webAuthorityNames.map { [$0] }
        if extras.keys != nil, !answer.formers.isEmpty { configuration.formers = answer.formers }
        let omitted = answer.others + (extras.keys == nil ? answer.formers : [])
        if !omitted.isEmpty {
            configuration.omittedAuthors = omitted.map(\.author)
        }
        do {
            if token.role == .territory, try !keyring.authors().contains(answer.author) {
                _ = try keyring.lastingSecret(OpenedFiles.blindKeyName)
                try keyring.plant(author: answer.author, seed: seed)
            }
            if let keys = extras.keys { _ = try keyring.merge(keys) }
            if let key = extras.bundleKey { try BundleKeys(keyring: keyring).learn(key.number, key: key.key) }
            guard let authority = answer.certificates.dropFirst().first else {
                throw TransportError.badCertificate("the answer holds no certificate")
            }
            try NodeCertificates.save(
                directory, keyring, keyPEM: attempt.keyPEM, certificates: answer.certificates, authority: authority)
            if token.role == .territory { try makeShard(directory, configuration) }
            try configuration.save(directory)
        } catch {
            throw NodeError(
                .inner, "The centre accepted the node, but its files could not be written: \(error).",
                remedy: "Fix the cause. Then repeat the command with the same token and directory.", isDefinite: false)
        }
        // If this fails, the node's first start does it.
        try? JoinAttempt.forget(in: keyring)
        return identity(of: configuration, directory)
    }

    /// Writes the operator's secret, the keyring and the secrets of the attempt, or reads those of an earlier attempt.
    private func prepare(
        _ directory: NodeDirectory, _ configuration: NodeConfiguration, _ token: JoinToken, isRepeat: Bool
    ) throws(NodeError) -> (keyring: Keyring, attempt: JoinAttempt, seed: Secret) {
        do {
            let keyring = try OpenedFiles.makeKeyring(directory, configuration: configuration, seed: nil)
            let attempt = try JoinAttempt(in: keyring, name: configuration.place)
            guard let seed = Secret(attempt.seed) else {
                throw StorageError.damaged(file: directory.keyring, what: "the seed of the first attempt")
            }
            if let free = DiskSpace.free(at: directory.root.path), free < Self.joinBytes {
                throw NodeError(.readOnly, "The disk of \(directory.root.path) is full.", remedy: "Make room.")
            }
            if !isRepeat { try directory.write(token.mark, to: directory.joinedWith) }
            return (keyring, attempt, seed)
        } catch {
            var problem =
                error as? NodeError ?? (error as? StorageError).map { NodeError($0) } ?? NodeError(.inner, "\(error)")
            if isRepeat, problem.code == .forbidden {
                problem.remedy = "Give the --secret-file of the first attempt with this token."
            }
            problem.remedy += " The centre was not asked. Repeat the command with the same token."
            throw problem
        }
    }

    /// Throws if a new node of the centre cannot join with these options.
    private static func checkCentreOptions(_ options: JoinOptions) throws(NodeError) {
        if options.isRebuild || options.replaces != nil {
            throw NodeError(
                .invalid,
                "--rebuild is only for territories. A new node of the centre gets a Raft snapshot.",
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
        var keys: KeyringCopy?
        var bundleKey: BundleKey?
        /// Names of the CA that the clients of the centre trust.
        var webAuthorityNames: [String]?

        /// True if the keys of the territory's logs follow the answer.
        func awaitsKeys(of answer: JoinAnswer, _ request: JoinRequest) -> Bool {
            request.isRebuild || !(answer.formers + answer.others).isEmpty
        }
    }

    /// Sends the request to the centre's nodes, one after another, until one of them accepts or refuses it.
    private func seat(
        _ request: JoinRequest, token: JoinToken, addresses: [String]
    ) async throws(NodeError) -> (JoinAnswer, JoinExtras) {
        var reasons: [String] = []
        var refused: NodeError?
        for address in addresses {
            guard let (host, port) = HostAndPort.parse(address) else { continue }
            do throws(TransportError) {
                let (first, extras) = try await ask(request, host: host, port: port, token: token)
                switch first {
                case .joined(let answer):
                    guard extras.keys != nil || !extras.awaitsKeys(of: answer, request) else {
                        throw TransportError.badMessage("the answer contains no keys")
                    }
                    return (answer, extras)
                case .joinRefused(let refusal) where refusal.code == .notLeader:
                    reasons.append("\(address): \(refusal.reason)")
                case .joinRefused(let refusal) where refusal.code == .nameTaken:
                    refused = NodeError(.conflict, "The node was not joined: \(refusal.reason)", field: "name")
                case .greeting(let greeting): refused = NodeError(joining: greeting)
                case .joinRefused(let refusal): refused = NodeError(refusal)
                default: reasons.append("\(address): it did not answer the request to join")
                }
            } catch {
                reasons.append("\(address): \(error)")
            }
            if let refused { throw refused }
        }
        // The peer has presented the token's authority, but a successor has signed its certificate.
        let outdated = reasons.count { $0.contains(TransportError.otherAuthority) }
        if outdated > 0 {
            throw NodeError(
                .forbidden, "The centre has replaced its authority since the token was issued, and refuses the token.",
                remedy: "Issue a new token at the centre: `esep cluster token`.", field: "token",
                isDefinite: outdated == reasons.count)
        }
        throw NodeError(
            .noLine, "No node of the centre could be joined: \(reasons.joined(separator: "; ")).",
            remedy: """
                Check the connection and the address. `--peer HOST:PORT` gives another address. Then repeat the \
                command with the same token and directory.
                """, isDefinite: false)
    }

    /// Sends the request to one node.
    ///
    /// - Returns: the answer, with the keys and the bundle key if they came. If the centre has another major
    ///   version, its greeting instead of an answer.
    private func ask(
        _ request: JoinRequest, host: String, port: Int, token: JoinToken
    ) async throws(TransportError) -> (Message?, JoinExtras) {
        let connection = try await Dialer.connect(
            host: host, port: port, cluster: token.cluster, identity: nil, trust: .pinned(token.authority),
            configuration: .ofThisRelease)
        defer { connection.close("the answer is read") }
        var extras = JoinExtras()
        let greeting = connection.greeting
        // An older centre would spend the token on a node that then sends it nothing.
        if greeting.level.isOlder || greeting.level.isNewer { return (.greeting(greeting), extras) }
        connection.post(.join(request), .control)
        var messages = connection.messages.makeAsyncIterator()
        var first = try await messages.next()
        if case .uplink(.answer(_, let names))? = first {
            extras.webAuthorityNames = String(decoding: names, as: UTF8.self).split(separator: " ").map(String.init)
            first = try await messages.next()
        }
        if case .bundleKey(let key)? = first {
            extras.bundleKey = key
            first = try await messages.next()
        }
        // A node of the centre gets its keys when it is added to the group.
        guard case .joined(let answer)? = first, extras.awaitsKeys(of: answer, request) else { return (first, extras) }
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
}

extension NodeError {
    /// Creates the error for a centre of another major version.
    fileprivate init(joining centre: Greeting) {
        let upgrade = centre.level.isOlder ? ", or upgrade the centre first" : ""
        self.init(
            .refused,
            "The centre runs \(centre.software), and this program, \(Release.software), has another major version. "
                + "Nothing was changed, and the token was not used.",
            remedy: "Install \(centre.software) here\(upgrade). Then join with the same token.")
    }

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
