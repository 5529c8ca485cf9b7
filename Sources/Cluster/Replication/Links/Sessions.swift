import Consensus
package import Logging
import NodeBase
import Records
package import Roles
import Storage
package import StoreBase
import TerritoryShard
package import Transport
package import Uplink
import Vault
package import Wire

/// Server for incoming connections of a centre's node. The certificate of the peer decides what the peer may do. A peer
/// without a certificate may only join, and one whose certificate has expired may only renew it.
package struct Sessions {
    let law: LawInForce
    let node: CentreNode
    let peers: Peers
    let addresses: GroupAddresses
    let renewal: CertificateRenewal
    let rivals: RivalCentres
    let rollbacks: RollbackWatch
    let joining: Joining
    let logger: Logger
    /// Notes that a node uses a certificate of the present CA.
    let noteRenewal: @Sendable (PeerCertificate) -> Void
    /// Returns the bandwidth cap of a territory's connection; nil if it has none.
    let lineCap: @Sendable (_ territory: String) -> BandwidthCap?
    /// Stores a territory's report about its node. Returns false for any other message.
    let takeReport: @Sendable (Message, CentrePeer, Greeting) -> Bool

    package init(
        law: LawInForce, node: CentreNode, peers: Peers, addresses: GroupAddresses,
        renewal: CertificateRenewal, rivals: RivalCentres, rollbacks: RollbackWatch, joining: Joining, logger: Logger,
        noteRenewal: @escaping @Sendable (PeerCertificate) -> Void,
        lineCap: @escaping @Sendable (_ territory: String) -> BandwidthCap?,
        takeReport: @escaping @Sendable (Message, CentrePeer, Greeting) -> Bool
    ) {
        self.law = law
        self.node = node
        self.peers = peers
        self.addresses = addresses
        self.renewal = renewal
        self.rivals = rivals
        self.rollbacks = rollbacks
        self.joining = joining
        self.logger = logger
        self.noteRenewal = noteRenewal
        self.lineCap = lineCap
        self.takeReport = takeReport
    }

    private static let passLength = 16

    func run(_ listener: Listener) async {
        await withDiscardingTaskGroup { group in
            for await connection in listener.connections {
                group.addTask { await serve(connection, listener.relays) }
            }
        }
    }

    private func serve(_ connection: Transport.Connection, _ relays: Relays) async {
        guard let peer = connection.peer else {
            if let ended = connection.certificate {
                // A removed node can have missed the CA rotation.
                if let removed = ended.name.replica, node.published.isRetired(removed) {
                    return await rivals.dismiss(connection, removed, name: ended.name.name)
                }
                return await renewal.renew(ended, on: connection)
            }
            return await joining.serve(connection)
        }
        if peer.role == .centre {
            guard let replica = peer.replica, replica != peers.own.replica else {
                return connection.close("the certificate names no other node of the centre")
            }
            guard !node.published.isRetired(replica) else {
                return await rivals.dismiss(connection, replica, name: peer.name)
            }
            return await peers.serve(connection, replica, name: peer.name)
        }
        let standing = node.published.standing
        var map = addresses.map(standing)
        if !map.isLeader, let leader = standing?.leader {
            map.relayTicket = ticket(to: leader, for: peer.name, on: connection, relays)
        }
        connection.post(.centre(map), .control)
        guard map.isLeader else { return connection.close("this node does not lead the centre now") }
        node.lines.releases.note(connection.greeting, of: peer.name, in: peer.place)
        if let refusal = connection.greeting.refusalOfTerritory(release: Release.software) {
            peers.refuse(from: peer.name, refusal)
            connection.post(.uplink(.refused(Refusal(code: .wrongVersion, reason: refusal))), .control)
            return connection.close(refusal)
        }
        if let certificate = connection.certificate { noteRenewal(certificate) }
        let key = connection.certificate?.keyDigest
        await converse(connection, CentrePeer(name: peer.name, territory: peer.place, key: key))
    }

    /// Returns a ticket with which a territory reaches the leader through this node; empty if it gets none.
    private func ticket(
        to leader: ReplicaID, for name: String, on connection: Transport.Connection, _ relays: Relays
    ) -> [UInt8] {
        guard !law.current.authority.isRefused(connection.certificate?.keyDigest.hex ?? ""),
            let (host, port) = peers.address(of: leader).flatMap(HostAndPort.parse)
        else { return [] }
        let ticket = SystemRandom.bytes(Relays.ticketBytes)
        relays.offer(ticket, to: name, host: host, port: port)
        return ticket
    }

    private func converse(_ connection: Transport.Connection, _ peer: CentrePeer) async {
        let session = node.lines.add(connection)
        if let cap = lineCap(peer.territory) { connection.post(.lineCap(cap), .control) }
        node.give(.linkUp(session, peer, pass: SystemRandom.bytes(Self.passLength)))
        let key = peer.key?.hex ?? ""
        // Digest at the end of the last batch. The digests of the next batch are computed here from it, so that the
        // node's turn does not have to.
        var end: Digest?
        // Releasing the iterator closes the connection, which a refusal still needs.
        var messages = connection.messages.makeAsyncIterator()
        defer { withExtendedLifetime(messages) {} }
        do throws(TransportError) {
            while let message = try await messages.next() {
                // Until this node follows the new CA, TLS still accepts the certificate of a stolen node.
                if law.current.authority.isRefused(key) {
                    let reason = "it was named as stolen or lost when the authority was replaced"
                    peers.refuse(from: peer.name, reason)
                    connection.close(reason)
                    break
                }
                if takeReport(message, peer, connection.greeting) { continue }
                if case .webCertificate(let text) = message {
                    renewal.renew(web: text, on: connection)
                    continue
                }
                guard case .uplink(let uplink) = message else {
                    let reason = "the centre does not accept this type of message from a territory"
                    peers.refuse(from: peer.name, reason)
                    connection.close(reason)
                    break
                }
                if let fault = uplink.batch?.fault {
                    refuseUnreadable(fault, copyOf: uplink.copiedAuthor, from: peer, session, connection)
                    if uplink.copiedAuthor != nil { continue }
                    break
                }
                if let refusal = await rollbacks.refusal(of: uplink, from: peer.name) {
                    connection.post(.uplink(.refused(refusal)), .control)
                    connection.close(refusal.reason)
                    break
                }
                if case .hello(let hello) = uplink { noteUndelivered(hello, of: peer) }
                var digests: ChainDigests?
                if case .batch(let batch) = uplink {
                    digests = end.map { ChainDigests(before: $0, batch.entries) }
                    end = batch.digest
                }
                node.give(.received(session, uplink, digests: digests))
            }
        } catch {
            if error.isBadInput { refuseUnreadable("\(error)", copyOf: nil, from: peer, session, connection) }
            logger.info("the connection to a territory has ended: \(error)", metadata: ["node": "\(peer.name)"])
        }
        node.lines.remove(session)
        node.give(.linkDown(session))
    }

    private func noteUndelivered(_ hello: Hello, of peer: CentrePeer) {
        do throws(StorageError) {
            try node.note(hello, of: peer)
        } catch {
            logger.error("the hello of \(peer.name) was not checked for undelivered entries: \(error)")
        }
    }

    /// Reports a refused log. If it is the node's own, tells the node why and closes the connection.
    private func refuseUnreadable(
        _ fault: String, copyOf author: AuthorNumber?, from peer: CentrePeer, _ session: Session,
        _ connection: Transport.Connection
    ) {
        peers.refuse(from: peer.name, fault)
        node.give(.unreadable(session, copyOf: author, reason: fault))
        guard author == nil else { return }
        connection.post(.uplink(.refused(Refusal(code: .badBatch, reason: fault))), .control)
        connection.close(fault)
    }
}

extension UplinkMessage {
    fileprivate var copiedAuthor: AuthorNumber? {
        if case .carried(let piece) = self { AuthorNumber(piece.author) } else { nil }
    }

    /// Entries that a node sends in this message, of its own log or of another.
    fileprivate var batch: Batch? {
        switch self {
        case .batch(let batch): batch
        case .carried(let piece):
            Batch(author: piece.author, first: piece.first, entries: piece.entries, digest: piece.digest)
        default: nil
        }
    }
}
