package import CentreState
import Consensus
package import Logging
package import NodeBase
package import Records
package import Roles
import Storage
package import Transport
import Uplink
package import Vault
import Wire

/// Answer to a request to join (design, "Link").
///
/// The Raft log makes sure that a token is used once. The seed of the new key tree is on a quorum before the log
/// assigns the author number. The seed also proves that a request repeats the one that spent the token.
package struct Joining {
    let files: OpenedFiles
    let own: OwnCertificate
    let authority: Authority
    let store: CentreStore
    let node: CentreNode
    let acts: CentreActs
    let peers: Peers
    let keys: CentreKeys
    let addresses: GroupAddresses
    let epochs: BundleEpochs
    let lead: GroupLeadership
    let logger: Logger
    /// Names of the CA for HTTPS, which a new member inherits.
    let webAuthorityNames: [String]
    /// Throws if the officer who issued a token has been disabled since.
    let requireIssuer: @Sendable (StoredToken, _ hash: [UInt8]) throws -> Void
    /// Returns the names of a territory's nodes.
    let nodesOfTerritory: @Sendable (String) throws -> (all: [String], connected: [String])
    /// Returns the entries that the centre lacks according to a node's last report, by line or bundle.
    let reportedBacklog: @Sendable (CentreSeat) -> UInt64
    /// Stores the seed of a new key tree on a quorum. Returns nil if too few nodes are reachable.
    let spreadSeed: @Sendable (Secret, _ hash: [UInt8]) async throws -> SeedName?
    /// Binds a new author to the key of its certificate.
    let certify: @Sendable (AuthorNumber, _ name: String, _ key: Digest) -> Void

    package init(
        files: OpenedFiles, own: OwnCertificate, authority: Authority, store: CentreStore, node: CentreNode,
        acts: CentreActs, peers: Peers, keys: CentreKeys, addresses: GroupAddresses, epochs: BundleEpochs,
        lead: GroupLeadership, logger: Logger, webAuthorityNames: [String],
        requireIssuer: @escaping @Sendable (StoredToken, _ hash: [UInt8]) throws -> Void,
        nodesOfTerritory: @escaping @Sendable (String) throws -> (all: [String], connected: [String]),
        reportedBacklog: @escaping @Sendable (CentreSeat) -> UInt64,
        spreadSeed: @escaping @Sendable (Secret, _ hash: [UInt8]) async throws -> SeedName?,
        certify: @escaping @Sendable (AuthorNumber, _ name: String, _ key: Digest) -> Void
    ) {
        self.files = files
        self.own = own
        self.authority = authority
        self.store = store
        self.node = node
        self.acts = acts
        self.peers = peers
        self.keys = keys
        self.addresses = addresses
        self.epochs = epochs
        self.lead = lead
        self.logger = logger
        self.webAuthorityNames = webAuthorityNames
        self.requireIssuer = requireIssuer
        self.nodesOfTerritory = nodesOfTerritory
        self.reportedBacklog = reportedBacklog
        self.spreadSeed = spreadSeed
        self.certify = certify
    }

    func serve(_ connection: Transport.Connection) async {
        var isAnswered = false
        do throws(TransportError) {
            var messages = connection.messages.makeAsyncIterator()
            guard case .join(let request)? = try await messages.next() else {
                connection.close("a node without a certificate may only join")
                return
            }
            for message in await answer(request, connection.greeting) { try await connection.send(message, .control) }
            isAnswered = true
            // The joiner closes when it has read the answer.
            _ = try await messages.next()
        } catch  where !isAnswered {
            logger.notice(
                "a request to join ended early: \(error)", metadata: ["from": "\(connection.remoteAddress)"])
        } catch {}
        connection.close("joined")
    }

    private func answer(_ request: JoinRequest, _ greeting: Greeting) async -> [Message] {
        do {
            if let refusal = JoinRefusal(joiner: greeting) { throw refusal }
            return try await seat(request)
        } catch let refusal as JoinRefusal {
            logger.notice("a request to join is refused: \(refusal.reason)")
            return [.joinRefused(refusal)]
        } catch {
            logger.error("a request to join failed: \(error)")
            return [.joinRefused(JoinRefusal(code: .badRequest, reason: "\(error)"))]
        }
    }

    private func seat(_ request: JoinRequest) async throws -> [Message] {
        let configuration = files.configuration
        guard request.cluster == configuration.clusterBytes else {
            throw JoinRefusal(code: .wrongCluster, reason: "the token is of another cluster")
        }
        if await lead.asksLeader() {
            let leader = node.published.standing?.leader.flatMap { peers.name(of: $0) }
            let who = leader.map { "\($0) does" } ?? "and no other node does now"
            throw JoinRefusal(code: .notLeader, reason: "this node does not lead the centre, \(who)")
        }
        let hash = JoinToken.hash(of: request.secret).bytes
        guard let token = try store.tokens.find(hash: hash) else {
            throw JoinRefusal(code: .unknownToken, reason: "this centre did not issue this token")
        }
        try requireIssuer(token, hash)
        let user = try repeatedUser(of: token, hash, request)
        guard token.role == "centre" else { return try await seat(request, hash, token, repeating: user) }
        let joined = try await seatCentre(request, hash, repeating: user)
        guard !webAuthorityNames.isEmpty else { return joined }
        return [.uplink(.answer(number: 1, bytes: Array(webAuthorityNames.joined(separator: " ").utf8)))] + joined
    }

    /// Time after a token expires in which its node may retry a join whose response was lost.
    private static let repeatMilliseconds: UInt64 = 24 * 3_600_000

    /// Returns the node that the token has seated, if this request comes from that node; nil for an unused token.
    /// Throws for every other request with a spent token, and once the node has begun its work.
    private func repeatedUser(
        of token: StoredToken, _ hash: [UInt8], _ request: JoinRequest
    ) throws -> StoredToken.User? {
        guard let user = token.user else { return nil }
        let replica = ReplicaID(UInt64(user.author.number))
        let isUnused =
            try store.seat(of: user.author).map { $0.isInUse && $0.frontier == 0 }
            ?? !(node.published.isMember(replica) || node.published.isRetired(replica))
        guard isUnused, SystemClock.wallMilliseconds <= token.expiresMilliseconds + Self.repeatMilliseconds,
            let number = try store.tokens.seed(of: user.author)?.name,
            try keys.secret(SeedName(tokenHash: hash, seed: number).text) == request.treeSeed.bytes
        else { throw JoinRefusal.used }
        guard request.name.isEmpty || request.name == user.name else {
            throw JoinRefusal(
                code: .nameTaken, reason: "this token has seated the node as \(user.name): repeat with that --name")
        }
        return user
    }

    private func spread(_ request: JoinRequest, _ hash: [UInt8]) async throws -> SeedName {
        guard let seed = try await spreadSeed(request.treeSeed, hash) else {
            throw JoinRefusal(
                code: .overloaded, reason: "too few nodes of the centre have stored the new key: try again")
        }
        return seed
    }

    /// Throws if the new node would replace a connected node of the territory that the request does not name. A token
    /// alone must not stop a working node, and a rebuild replaces all nodes of the territory.
    private func checkReplacement(in territory: String, by request: JoinRequest) throws {
        let nodes = try nodesOfTerritory(territory)
        let named = Set(request.replaces.split { ", ".contains($0) }.map(String.init))
        guard !nodes.all.isEmpty else { return }
        let option = "`--replace \(nodes.connected.joined(separator: ","))`"
        let unknown = named.subtracting(nodes.all).sorted()
        guard unknown.isEmpty else {
            throw JoinRefusal(
                code: .badRequest,
                reason: """
                    the nodes of \(territory) are \(nodes.all.joined(separator: ", ")), not \
                    \(unknown.joined(separator: ", ")). The token was not used: join \
                    \(nodes.connected.isEmpty ? "without `--replace`" : "with \(option)")
                    """)
        }
        guard let running = nodes.connected.first(where: { !named.contains($0) }) else { return }
        throw JoinRefusal(
            code: .badRequest,
            reason: """
                \(running) is connected and registers documents for \(territory). A new node would replace it. The \
                token was not used. To replace all nodes of \(territory) anyway, join with \(option). If the machine \
                of \(running) has just failed, try again in a minute
                """)
    }

    private func seat(
        _ request: JoinRequest, _ hash: [UInt8], _ token: StoredToken, repeating user: StoredToken.User?
    ) async throws -> [Message] {
        let seats = try store.seats().filter { $0.territory == token.territory }.count
        let name = user?.name ?? (request.name.isEmpty ? "\(token.territory.lowercased())-\(seats + 1)" : request.name)
        let peer = PeerName(cluster: request.cluster, role: .territory, place: token.territory, name: name)
        // Sign before the log spends the token: a request that cannot be signed must not use up the token.
        let certificate = try sign(request, as: peer)
        let signed = try PeerCertificate(
            der: certificate, cluster: request.cluster, authorities: [authority.certificate])
        let epoch = try await epochs.current()
        let (author, seat): (AuthorNumber, UInt32)
        if let user {
            (author, seat) = (user.author, user.seat)
            try requireSameRequest(request, key: signed.keyDigest, as: author)
        } else if let former = try replaced(in: token.territory, by: request) {
            try requireDelivered(replacing: former, in: token.territory)
            let seed = try await spread(request, hash)
            (author, seat) = try await seated(
                .reseated(
                    secretHash: seed.tokenHash, name: name, territory: token.territory, former: former, cause: .rebuilt,
                    author: AuthorNumber(0), seat: seed.seed))
        } else {
            (author, seat) = try await spend(
                spread(request, hash), name: name, role: token.role, territory: token.territory)
        }
        certify(author, name, signed.keyDigest)
        let formers = try store.seating.formers(of: token.territory, before: author)
        let others = try store.seating.others(beside: author)
        var joined = JoinAnswer(
            certificates: [certificate] + own.identity.certificates.dropFirst(), cluster: request.cluster, name: name,
            role: token.role, territory: token.territory, author: author.number, seat: seat,
            catalogue: [], peers: centre(), formers: formers)
        joined.others = others
        // The bundle key goes first, because the joining node disconnects after it has read `joined`.
        let answer: [Message] = [.bundleKey(BundleKey(number: epoch.number, key: epoch.key)), .joined(joined)]
        let logs = formers + joined.others
        guard !logs.isEmpty else { return answer }
        let parts = try keys.copy(of: Set(logs.map(\.author))).parts
        // Each part names the number of parts that follow.
        return answer + parts.enumerated().map { .peer(.keys(number: UInt64(parts.count - 1 - $0), $1)) }
    }

    /// Throws while a node or its partner delivers a log that the new node would end. Its entries keep their numbers
    /// only in that log.
    private func requireDelivered(replacing former: AuthorNumber, in territory: String) throws {
        let deliveries = node.published.deliveries
        for seat in try store.seats()
        where seat.territory == territory && [0, seat.author.number].contains(former.number) {
            if let delivery = deliveries[seat.author], delivery.waiting > 0 {
                throw JoinRefusal(
                    code: .badRequest,
                    reason: """
                        \(delivery.node) still delivers \(delivery.waiting) entries of \(seat.name). The token was not \
                        used: join again when `esep territory list` shows no backlog for \(seat.name)
                        """)
            }
            let backlog = node.published.contacts[seat.author]?.backlog(at: seat.frontier) ?? reportedBacklog(seat)
            guard seat.isInUse, backlog > 0 else { continue }
            throw JoinRefusal(
                code: .badRequest,
                reason: """
                    \(seat.name) still has to send \(backlog) entries. The token was not used: let the node deliver \
                    them, and join again. If it is lost, first run \
                    `esep territory reseat \(territory) --node \(seat.name)` with --force-unsafe
                    """)
        }
    }

    /// Throws if a retry asks for more than the first request got: another key, or the keys of the former logs.
    private func requireSameRequest(_ request: JoinRequest, key: Digest, as author: AuthorNumber) throws {
        guard let seat = try store.seat(of: author), seat.key ?? key == key else { throw JoinRefusal.used }
        let wasRebuild = try store.seating.report(of: seat, limit: 0) != nil
        guard wasRebuild != (request.isRebuild || !request.replaces.isEmpty) else { return }
        let how = wasRebuild ? "with" : "without"
        throw JoinRefusal(
            code: .badRequest,
            reason:
                "this token has seated \(seat.name) \(how) --rebuild or --replace: repeat it so"
        )
    }

    /// Returns the author whose seat the new node replaces: 0 for all of its territory, nil for none. The token proves
    /// that an operator wants this.
    private func replaced(in territory: String, by request: JoinRequest) throws -> AuthorNumber? {
        if request.isRebuild {
            try checkReplacement(in: territory, by: request)
            return AuthorNumber(0)
        }
        guard !request.replaces.isEmpty else { return nil }
        let seats = try store.seats().filter { $0.territory == territory && $0.successor == nil }
        let named = seats.filter { $0.isCalled(request.replaces) }
        if named.count == 1 { return named[0].author }
        let known = seats.map { "\($0.name) (seat \($0.seat))" }.joined(separator: ", ")
        throw JoinRefusal(
            code: .badRequest,
            reason: """
                \(territory) has no single node \(request.replaces). The token was not used: give `--replace` one name \
                or seat of these: \(known.isEmpty ? "none" : known)
                """)
    }

    /// Seats a new node of the centre. Its certificate contains the author number as the node's number. The node
    /// becomes a member of the group, and gets the group's keys, only when an operator adds it.
    private func seatCentre(
        _ request: JoinRequest, _ hash: [UInt8], repeating user: StoredToken.User?
    ) async throws -> [Message] {
        let members = try store.members()
        guard HostAndPort.parse(request.address) != nil else {
            throw JoinRefusal(
                code: .badRequest, reason: "a node of the centre needs an address for the others: --listen HOST:PORT")
        }
        guard !request.name.isEmpty else {
            throw JoinRefusal(code: .badRequest, reason: "a node of the centre needs a name: --name centre-2")
        }
        let live = members.filter { !node.published.isRetired($0.replica) }
        let names = Set(live.map(\.name) + [files.configuration.name])
        guard user != nil || !names.contains(request.name) else {
            throw JoinRefusal(
                code: .nameTaken, reason: nameTaken(request, names, live.first { $0.name == request.name }))
        }
        // The log assigns the number. Signing with a trial number shows, before the token is spent, that the request
        // can be signed.
        let trial = PeerName(cluster: request.cluster, replica: ReplicaID(UInt64(UInt32.max)), name: request.name)
        _ = try sign(request, as: trial)
        let (author, seat): (AuthorNumber, UInt32)
        if let user {
            (author, seat) = (user.author, user.seat)
        } else {
            (author, seat) = try await spend(
                spread(request, hash), name: request.name, role: "centre", territory: AuthorName.centre.place)
        }
        let replica = ReplicaID(UInt64(author.number))
        let listens = ControlEntry.member(
            action: "listens", number: replica.number, name: request.name, address: request.address,
            officer: request.name)
        _ = try await acts.commit([.control(listens)])
        let certificate = try sign(
            request, as: PeerName(cluster: request.cluster, replica: replica, name: request.name))
        let answer = JoinAnswer(
            certificates: [certificate] + own.identity.certificates.dropFirst(), cluster: request.cluster,
            name: request.name, role: "centre", territory: AuthorName.centre.place, author: author.number, seat: seat,
            catalogue: [], peers: centre())
        return [.joined(answer)]
    }

    /// Describes what to do if the requested name is in use. A node whose disk was lost needs a new name, because its
    /// number must not vote again. The token was not spent.
    private func nameTaken(_ request: JoinRequest, _ names: Set<String>, _ member: CentreStore.StoredMember?) -> String
    {
        let isVoter = member.map { node.published.membership?.isVoter($0.replica) ?? false } ?? true
        let replacement = NodeReplacementCommands(
            former: request.name, isVoter: isVoter, address: request.address, taken: names)
        return "the centre already has a node called \(request.name). If that node is lost, join under another name, "
            + "with this token or a new one, and replace the lost node:\n\(replacement.commands)"
    }

    private func sign(_ request: JoinRequest, as peer: PeerName) throws -> [UInt8] {
        guard peer.isWellFormed else {
            throw JoinRefusal(code: .badRequest, reason: "\(peer.name) is not a node's name")
        }
        return try authority.sign(
            request: request.signingRequest, as: peer, nowSeconds: SystemClock.wallSeconds)
    }

    /// Spends the token in the log, and returns the new author number and seat.
    private func spend(
        _ seed: SeedName, name: String, role: String, territory: String
    ) async throws -> (AuthorNumber, UInt32) {
        try await seated(
            .seated(
                tokenHash: seed.tokenHash, name: name, role: role, territory: territory, author: AuthorNumber(0),
                seat: seed.seed))
    }

    private func seated(_ entry: ControlEntry) async throws -> (AuthorNumber, UInt32) {
        switch try await acts.commit([.control(entry)])[0] {
        case .seated(_, let author, let seat): return (author, seat)
        case .refused(let code, let reason):
            throw JoinRefusal(code: JoinRefusal.Code(code), reason: reason)
        case .indefinite(let reason):
            throw JoinRefusal(code: .notLeader, reason: reason)
        case .document, .recorded:
            preconditionFailure("a request for a seat got the answer to an act of another kind")
        }
    }

    /// Returns the addresses of the centre's nodes.
    private func centre() -> [JoinAnswer.Peer] {
        addresses.map(node.published.standing).addresses.map { JoinAnswer.Peer(name: "", address: $0) }
    }
}

extension JoinRefusal {
    /// Returns the refusal of a joining program that has another major version than this centre; otherwise nil.
    init?(joiner greeting: Greeting) {
        guard greeting.level.isOlder || greeting.level.isNewer else { return nil }
        self.init(
            code: .badRequest,
            reason: """
                the joining program (\(greeting.software)) has another major version than the centre \
                (\(Release.software)). The token was not used: install \(Release.software) on that machine, then join \
                with the same token
                """)
    }

    fileprivate static let used = JoinRefusal(code: .usedToken, reason: "the token has been used: issue another one")
}

extension JoinRefusal.Code {
    fileprivate init(_ code: String) {
        switch code {
        case "token-used": self = .usedToken
        case "token-expired": self = .expiredToken
        case "token-unknown": self = .unknownToken
        case "name-taken": self = .nameTaken
        case "not-leader", "not-now": self = .notLeader
        default: self = .badRequest
        }
    }
}
