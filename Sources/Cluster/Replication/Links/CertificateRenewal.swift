package import CentreState
import Law
package import Logging
package import NodeBase
import Records
import Roles
import Storage
import StoreBase
import TerritoryShard
package import Transport
import Uplink
import Vault
import Wire

/// Renewal of certificates over open connections, from two thirds of their life on.
///
/// A node of the centre signs its own certificate, because it has the CA's key. The leader sends each territory the
/// next certificate. A territory whose certificate has expired, or whose CA was replaced, can still connect, but only
/// to receive the next one.
package struct CertificateRenewal {
    let own: OwnCertificate
    /// Certificate of this node's network API; nil if the node signs none.
    let api: APICertificate?
    let authority: Authority
    let keys: CentreKeys
    let store: CentreStore
    let node: CentreNode
    let peers: Peers
    /// True if this node has no key of the CA yet.
    let awaitsKeys: Bool
    let logger: Logger

    package init(
        own: OwnCertificate, api: APICertificate?, authority: Authority, keys: CentreKeys, store: CentreStore,
        node: CentreNode, peers: Peers, awaitsKeys: Bool, logger: Logger
    ) {
        self.own = own
        self.api = api
        self.authority = authority
        self.keys = keys
        self.store = store
        self.node = node
        self.peers = peers
        self.awaitsKeys = awaitsKeys
        self.logger = logger
    }

    /// Renews due certificates every second until the task is cancelled.
    ///
    /// - Parameter follow: changes this node to a new CA, if there is one.
    func keepCertificates(_ listener: Listener, follow: @Sendable () throws -> Void) async {
        while !Task.isCancelled {
            own.watch()
            var pause = Duration.seconds(1)
            do {
                if let identity = try renewOwn() { try listener.use(identity) }
                try api?.renewIfDue()
                renewTerritories()
                try follow()
            } catch {
                logger.error("certificates cannot be renewed now: \(error)")
                pause = .seconds(60)
            }
            do {
                try await Task.sleep(for: pause)
            } catch {
                return
            }
        }
    }

    /// Renews the certificate of this node if it is due. Returns the new identity, or nil if nothing was due.
    @discardableResult
    func renewOwn() throws -> Transport.Identity? {
        let (identity, now) = (own.identity, SystemClock.wallSeconds)
        guard !awaitsKeys, identity.life.isDue(at: now) else { return nil }
        return try own.renew(by: try authority.renewed(try identity.certificate, nowSeconds: now))
    }

    private func renewTerritories() {
        let now = SystemClock.wallSeconds
        for (session, connection) in node.lines.all {
            guard let held = connection.certificate, held.life.isDue(at: now), node.lines.life(of: session) == nil
            else {
                continue
            }
            var life = held.life
            do {
                let next = try next(after: held)
                connection.post(.certificate(next), .control)
                life = CertificateLife(signed: now, end: now + Authority.nodeLifeSeconds)
            } catch {
                peers.refuse(from: held.name.name, "\(error)")
            }
            node.lines.setLife(life, of: session)
        }
    }

    /// Warnings about the certificates of this node and of the CA, and about all overdue certificates that this node
    /// knows.
    package var warnings: [String] {
        let now = SystemClock.wallSeconds
        let territories = node.lines.all.compactMap { session, connection in
            connection.certificate.flatMap {
                CertificateWarning(of: $0.name.name, node.lines.life(of: session) ?? $0.life, at: now)
            }
        }
        let members = peers.overdue().compactMap { CertificateWarning(of: $0.name.name, $0.life, at: now) }
        return own.warnings + (members + territories).map(\.sentence)
    }

    /// Signs the next certificate of a territory's node. Throws the reason if the node gets none.
    private func next(after held: PeerCertificate) throws -> [UInt8] {
        guard held.name.role == .territory else {
            throw NotRenewed("the certificate of a node of the centre is renewed there: `esep cert renew`")
        }
        guard !awaitsKeys, try isSeated(held) else {
            throw NotRenewed(
                "\(held.name.name) has no seat in \(held.name.place) any more: join a new node, and run `esep node "
                    + "adopt` there with this directory")
        }
        return try authority.renewed(held, nowSeconds: SystemClock.wallSeconds)
    }

    /// Answers a territory with the next certificate of its network API, if `esep cert issue` made the present one.
    func renew(web text: [UInt8], on connection: Transport.Connection) {
        guard let holder = connection.certificate, let next = renewed(web: text, of: holder) else { return }
        connection.post(.webCertificate(next), .control)
    }

    /// Returns the next certificate of a territory's network API; nil if the node gets none.
    func renewed(web text: [UInt8], of holder: PeerCertificate) -> [UInt8]? {
        guard !awaitsKeys, let held = NodeCertificates.certificates(String(decoding: text, as: UTF8.self)).first
        else { return nil }
        do {
            guard try isSeated(holder),
                let next = try authority.renewed(ofServer: held, nowSeconds: SystemClock.wallSeconds)
            else { return nil }
            logger.notice("the certificate of a network API is renewed", metadata: ["node": "\(holder.name.name)"])
            return NodeCertificates.text(of: next)
        } catch {
            peers.refuse(from: holder.name.name, "the certificate of its network API cannot be renewed: \(error)")
            return nil
        }
    }

    /// Returns true if the holder of this certificate has a seat that is still in use.
    private func isSeated(_ node: PeerCertificate) throws(StorageError) -> Bool {
        try store.seats().contains { seat in
            seat.territory == node.name.place && seat.isInUse
                && seat.key.map { $0 == node.keyDigest } ?? (seat.name == node.name.name)
        }
    }

    /// Name of the certificates that a territory gets with a `KeyringCopy`, in PEM form.
    package static let chainName = "certificates"

    /// Returns the credentials that a receipt delivers to a possibly offline territory node: a renewed certificate if
    /// one is due, or the certificates and keys of a CA rotation. Returns nil if the node needs nothing.
    func carried(to held: PeerCertificate) throws -> KeyringCopy? {
        guard authority.hasSigned(held) else { return try following.successor(of: held) }
        guard held.life.isDue(at: SystemClock.wallSeconds), !awaitsKeys, try isSeated(held) else { return nil }
        return try following.certificates(after: held)
    }

    private var following: NextCertificates {
        NextCertificates(own: own, authority: authority, keys: keys, awaitsKeys: awaitsKeys)
    }

    /// Sends the next certificate to a peer whose certificate has expired, or is of an earlier CA. The peer then
    /// connects again.
    func renew(_ held: PeerCertificate, on connection: Transport.Connection) async {
        do {
            let answer: Message
            if authority.hasSigned(held) {
                answer = .certificate(try next(after: held))
            } else {
                answer = .peer(.keys(number: 0, try following.successor(of: held)))
            }
            logger.notice("a certificate that had ended is renewed", metadata: ["node": "\(held.name.name)"])
            try await connection.send(answer, .control)
            // The peer closes the connection when it has read the answer.
            var messages = connection.messages.makeAsyncIterator()
            _ = try await messages.next()
        } catch {
            let last = Day(milliseconds: held.life.end * 1_000).text
            peers.refuse(from: held.name.name, "the last day of its certificate is \(last): \(error)")
            if let reason = error as? NotRenewed, held.name.role == .territory {
                let refusal = Refusal(code: .wrongName, reason: reason.description)
                // The peer dials again if the reason does not reach it.
                try? await connection.send(.uplink(.refused(refusal)), .control)
            }
        }
        connection.close("the certificate has ended")
    }
}
