import Consensus
import Logging
import Records
import Roles
import Storage
import Transport
import Uplink
import Vault
import Wire

/// Server for incoming connections of a centre's node. The certificate of the peer decides what the peer may do. A peer
/// without a certificate may only join, and one whose certificate has ended may only renew it.
struct Sessions {
    let service: CentreService

    private static let passLength = 16

    func run(_ listener: Listener) async {
        await withDiscardingTaskGroup { group in
            for await connection in listener.connections {
                group.addTask { await serve(connection) }
            }
        }
    }

    private func serve(_ connection: Transport.Connection) async {
        guard let peer = connection.peer else {
            if let ended = connection.certificate {
                // A removed node can have missed the replacement of the authority.
                if let removed = ended.name.replica, service.node.said.isRetired(removed) {
                    return await service.dismiss(connection, removed, name: ended.name.name)
                }
                return await service.renewal.renew(ended, on: connection)
            }
            return await Joining(service: service).serve(connection)
        }
        if peer.role == .centre {
            guard let replica = peer.replica, replica != service.replica else {
                return connection.close("the certificate names no other node of the centre")
            }
            guard !service.node.said.isRetired(replica) else {
                return await service.dismiss(connection, replica, name: peer.name)
            }
            return await service.peers.serve(connection, replica, name: peer.name)
        }
        let map = service.addresses.map(service.node.said.standing)
        connection.post(.centre(map), .control)
        guard map.isLeader else { return connection.close("this node does not lead the centre now") }
        if let refusal = connection.greeting.refusalOfTerritory(release: Release.software) {
            service.peers.refuse(from: peer.name, refusal)
            connection.post(.uplink(.refused(Refusal(code: .wrongVersion, reason: refusal))), .control)
            return connection.close(refusal)
        }
        if let certificate = connection.certificate { service.noteRenewal(of: certificate) }
        let key = connection.certificate?.keyDigest
        await converse(connection, CentrePeer(name: peer.name, territory: peer.place, key: key))
    }

    private func converse(_ connection: Transport.Connection, _ peer: CentrePeer) async {
        let node = service.node
        let session = node.lines.add(connection)
        if let cap = service.bodies.lineCap(of: peer.territory) { connection.post(.lineCap(cap), .control) }
        node.give(.linkUp(session, peer, pass: SystemRandom.bytes(Self.passLength)))
        let key = peer.key?.hex ?? ""
        // Digest at the end of the last batch. The digests of the next batch are computed here from it, so that the
        // node's turn does not have to.
        var end: Digest?
        do throws(TransportError) {
            var messages = connection.messages.makeAsyncIterator()
            while let message = try await messages.next() {
                // Until this node follows the new authority, TLS still accepts the certificate of a stolen node.
                if service.law.current.authority.isRefused(key) {
                    let reason = "it was named as stolen or lost when the authority was replaced"
                    service.peers.refuse(from: peer.name, reason)
                    connection.close(reason)
                    break
                }
                if service.nodeReports.take(message, of: peer, connection.greeting) { continue }
                guard case .uplink(let uplink) = message else {
                    let reason = "the centre does not accept this type of message from a territory"
                    service.peers.refuse(from: peer.name, reason)
                    connection.close(reason)
                    break
                }
                var digests: ChainDigests?
                if case .batch(let batch) = uplink {
                    if let fault = service.levelInForce.fault(in: batch) {
                        service.peers.refuse(from: peer.name, fault)
                        connection.post(.uplink(.refused(Refusal(code: .badBatch, reason: fault))), .control)
                        connection.close(fault)
                        break
                    }
                    digests = end.map { ChainDigests(before: $0, batch.entries) }
                    end = batch.digest
                }
                node.give(.received(session, uplink, digests: digests))
            }
        } catch {
            if error.isBadInput { service.peers.refuse(from: peer.name, "\(error)") }
            service.logger.info("the connection to a territory has ended: \(error)", metadata: ["node": "\(peer.name)"])
        }
        node.lines.remove(session)
        node.give(.linkDown(session))
    }
}

/// Answer to a request to join (design, "Link").
///
/// The Raft log makes sure that a token is used once. The seed of the new key tree is on a quorum before the log
/// assigns the author number.
struct Joining {
    let service: CentreService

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
            service.logger.notice(
                "a request to join ended early: \(error)", metadata: ["from": "\(connection.remoteAddress)"])
        } catch {}
        connection.close("joined")
    }

    private func answer(_ request: JoinRequest, _ greeting: Greeting) async -> [Message] {
        do {
            try requireLevel(of: greeting)
            return try await seat(request, greeting)
        } catch let refusal as JoinRefusal {
            service.logger.notice("a request to join is refused: \(refusal.reason)")
            return [.joinRefused(refusal)]
        } catch {
            service.logger.error("a request to join failed: \(error)")
            return [.joinRefused(JoinRefusal(code: .badRequest, reason: "\(error)"))]
        }
    }

    /// Refuses a new node whose program does not support the group's level. Its token stays valid.
    private func requireLevel(of greeting: Greeting) throws(JoinRefusal) {
        let level = service.levelInForce.current
        guard greeting.level < level else { return }
        throw JoinRefusal(
            code: .badRequest,
            reason: """
                the joining program knows the levels up to \(greeting.level.number), and the centre works at level \
                \(level.number). The token was not used: install \(Release.software) or a later release on that \
                machine, then join with the same token
                """)
    }

    private func seat(_ request: JoinRequest, _ greeting: Greeting) async throws -> [Message] {
        let configuration = service.files.configuration
        guard request.cluster == configuration.clusterBytes else {
            throw JoinRefusal(code: .wrongCluster, reason: "the token is of another cluster")
        }
        if await service.asksLeader() {
            let leader = service.node.said.standing?.leader.flatMap { service.peers.name(of: $0) }
            let who = leader.map { "\($0) does" } ?? "and no other node does now"
            throw JoinRefusal(code: .notLeader, reason: "this node does not lead the centre, \(who)")
        }
        let hash = JoinToken.hash(of: request.secret).bytes
        guard let token = try service.store.tokens.find(hash: hash) else {
            throw JoinRefusal(code: .unknownToken, reason: "this centre did not issue this token")
        }
        try service.tokens.requireIssuer(of: token, hash: hash)
        guard token.role == "centre" else { return try await seat(request, hash, token) }
        return try await seatCentre(request, hash)
    }

    /// Throws if the new node would replace a connected node of the territory that the request does not name. A token
    /// alone must not stop a working node, and a new seat replaces all nodes of the territory.
    private func checkReplacement(in territory: String, by request: JoinRequest) throws {
        let nodes = try service.overview.nodes(of: territory)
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
        _ request: JoinRequest, _ hash: [UInt8], _ token: StoredToken
    ) async throws -> [Message] {
        if request.isRebuild { try checkReplacement(in: token.territory, by: request) }
        let seats = try service.store.seats().filter { $0.territory == token.territory }.count
        let name = request.name.isEmpty ? "\(token.territory.lowercased())-\(seats + 1)" : request.name
        let peer = PeerName(cluster: request.cluster, role: .territory, place: token.territory, name: name)
        // Sign before the log spends the token: a request that cannot be signed must not use up the token.
        let certificate = try sign(request, as: peer)
        let signed = try PeerCertificate(
            der: certificate, cluster: request.cluster, authorities: [service.authority.certificate])
        guard let seed = try await service.seats.spread(request.treeSeed, secret: hash) else {
            throw JoinRefusal(
                code: .overloaded, reason: "too few nodes of the centre have stored the new key: try again")
        }
        let epoch = try await service.epochs.current()
        let (author, seat) =
            request.isRebuild
            ? try await rebuild(seed, name: name, territory: token.territory)
            : try await spend(seed, name: name, role: token.role, territory: token.territory)
        service.seats.certify(author, name: name, key: signed.keyDigest)
        // Without a rebuild, the node only notes which logs it lacks.
        let formers = try service.store.seating.formers(of: token.territory, before: author)
        let answer: [Message] = [
            // The bundle key goes first, because the joining node disconnects after it has read `joined`.
            .bundleKey(BundleKey(number: epoch.number, key: epoch.key)),
            .joined(
                JoinAnswer(
                    certificates: [certificate] + service.own.identity.certificates.dropFirst(),
                    cluster: request.cluster, name: name, role: token.role, territory: token.territory,
                    author: author.number, seat: seat,
                    catalogue: catalogueLevel, peers: centre(), formers: formers)),
        ]
        guard request.isRebuild else { return answer }
        let parts = try service.keys.copy(of: Set(formers.map(\.author))).parts
        // Each part names the number of parts that follow.
        return answer + parts.enumerated().map { .peer(.keys(number: UInt64(parts.count - 1 - $0), $1)) }
    }

    /// Seats a node that replaces all earlier nodes of a territory. The token proves that an operator wants this.
    private func rebuild(
        _ seed: SeedName, name: String, territory: String
    ) async throws -> (AuthorNumber, UInt32) {
        try await seated(
            .reseated(
                secretHash: seed.tokenHash, name: name, territory: territory, former: AuthorNumber(0), cause: .rebuilt,
                author: AuthorNumber(0), seat: seed.seed))
    }

    /// Seats a new node of the centre. Its certificate contains the author number as the node's number. The node
    /// becomes a member of the group, and gets the group's keys, only when an operator adds it.
    private func seatCentre(_ request: JoinRequest, _ hash: [UInt8]) async throws -> [Message] {
        let members = try service.store.members()
        guard HostAndPort.parse(request.address) != nil else {
            throw JoinRefusal(
                code: .badRequest, reason: "a node of the centre needs an address for the others: --listen HOST:PORT")
        }
        guard !request.name.isEmpty else {
            throw JoinRefusal(code: .badRequest, reason: "a node of the centre needs a name: --name centre-2")
        }
        let live = members.filter { !service.node.said.isRetired($0.replica) }
        let names = Set(live.map(\.name) + [service.files.configuration.name])
        guard !names.contains(request.name) else {
            throw JoinRefusal(
                code: .nameTaken, reason: nameTaken(request, names, live.first { $0.name == request.name }))
        }
        // The log assigns the number. Signing with a trial number shows, before the token is spent, that the request
        // can be signed.
        let trial = PeerName(cluster: request.cluster, replica: ReplicaID(UInt64(UInt32.max)), name: request.name)
        _ = try sign(request, as: trial)
        let (author, seat) = try await spend(
            SeedName(tokenHash: hash, seed: 0), name: request.name, role: "centre", territory: AuthorName.centre.place)
        let replica = ReplicaID(UInt64(author.number))
        let listens = ControlEntry.member(
            action: "listens", number: replica.number, name: request.name, address: request.address,
            officer: request.name)
        _ = try await service.acts.commit([.control(listens)])
        let certificate = try sign(
            request, as: PeerName(cluster: request.cluster, replica: replica, name: request.name))
        let answer = JoinAnswer(
            certificates: [certificate] + service.own.identity.certificates.dropFirst(), cluster: request.cluster,
            name: request.name, role: "centre", territory: AuthorName.centre.place, author: author.number, seat: seat,
            catalogue: catalogueLevel, peers: centre())
        return [.joined(answer)]
    }

    /// Level of the catalogue in the form of `JoinAnswer.catalogue`.
    private var catalogueLevel: [UInt8] { service.files.configuration.catalogueLevel.map { [$0] } ?? [] }

    /// Describes what to do if the requested name is in use. A node whose disk was lost needs a new name, because its
    /// number must not vote again. The token was not spent.
    private func nameTaken(_ request: JoinRequest, _ names: Set<String>, _ member: CentreStore.StoredMember?) -> String
    {
        let isVoter = member.map { service.node.said.membership?.isVoter($0.replica) ?? false } ?? true
        let replacement = Replacement(
            former: request.name, isVoter: isVoter, address: request.address, taken: names)
        return "the centre already has a node called \(request.name). If that node is lost, join under another name, "
            + "with this token or a new one, and replace the lost node:\n\(replacement.commands)"
    }

    private func sign(_ request: JoinRequest, as peer: PeerName) throws -> [UInt8] {
        guard peer.isWellFormed else {
            throw JoinRefusal(code: .badRequest, reason: "\(peer.name) is not a node's name")
        }
        return try service.authority.sign(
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
        switch try await service.acts.commit([.control(entry)])[0] {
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
        service.addresses.map(service.node.said.standing).addresses.map { JoinAnswer.Peer(name: "", address: $0) }
    }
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
