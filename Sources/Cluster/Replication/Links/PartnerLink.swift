import Contract
package import Logging
package import NodeBase
import Records
package import Roles
import StoreBase
import Synchronization
import TerritoryShard
import Transport
import Uplink
import Vault
import Wire

extension PartnerSettings {
    /// Returns nil if the node has neither a partner's address nor an address at which it listens for one.
    package init?(_ configuration: NodeConfiguration, copies: Int) {
        guard configuration.listen != nil || configuration.partner != nil else { return nil }
        self.init(dials: configuration.partner != nil, requiresCopy: copies > 1)
    }
}

/// Connections of a territory's node to its partner. It listens, dials when `Roles.Territory` requests it, and passes
/// incoming messages to the node.
///
/// The certificate proves territory and key of the other node. The role compares that key with the seats in use.
package final class PartnerLink: Sendable {
    private let node: TerritoryNode
    private let addresses: (listen: String?, partner: String?)
    private let certificate: OwnCertificate
    private let logger: Logger
    private let refusals: RefusalLog
    private let portFault = Mutex<String?>(nil)

    package init(
        node: TerritoryNode, _ configuration: NodeConfiguration, certificate: OwnCertificate, logger: Logger
    ) {
        self.node = node
        addresses = (configuration.listen, configuration.partner)
        self.certificate = certificate
        self.logger = logger
        refusals = RefusalLog(logger: logger)
    }

    /// Sentence about a port that cannot be opened; nil if it is open, or if the node has none.
    package var warning: String? { portFault.withLock { $0 } }

    /// Connections that were refused since the start.
    package var refusedCount: UInt64 { refusals.count }

    /// Runs until its task is cancelled.
    package func run() async {
        await withDiscardingTaskGroup { group in
            if let address = addresses.listen { group.addTask { await self.listen(at: address) } }
            if let address = addresses.partner {
                group.addTask { for await _ in self.node.partnerCalls { await self.call(address) } }
            }
            while !Task.isCancelled {
                node.give(periodic: .partner(.tick))
                try? await Task.sleep(for: .milliseconds(PartnerLimits.tickMilliseconds))
            }
        }
    }

    private var configuration: Configuration {
        var configuration = Configuration.ofThisRelease
        configuration.admitsByKey = true
        configuration.connectMilliseconds = 2_000
        // The partner needs one connection, and a second one while both dial.
        configuration.connectionLimit = 32
        configuration.strangerLimit = 16
        configuration.strangerLimitOfAddress = 8
        return configuration
    }

    // MARK: Listening

    /// Keeps the port open. A port in use does not stop the node, because clerks can work without a partner.
    private func listen(at address: String) async {
        while !Task.isCancelled {
            do throws(TransportError) {
                let (host, port) = try Self.parts(of: address)
                let listener = try await Listener.bind(
                    host: host, port: port, identity: certificate.identity, configuration: configuration
                ) { [refusals] remote, reason in refusals.note(remote, "\(reason)") }
                portFault.withLock { $0 = nil }
                await serve(listener)
            } catch {
                let sentence =
                    "The node cannot listen for its partner at \(address). " + error.bindFailure.remedy.text
                    + " To use another address, run `esep node address HOST:PORT`."
                if warning == nil { logger.warning("\(sentence)", metadata: ["reason": "\(error)"]) }
                portFault.withLock { $0 = sentence }
            }
            try? await Task.sleep(for: .seconds(2))
        }
    }

    /// Accepts connections until the port is closed. The listener keeps its first certificate: a renewal changes no
    /// key, and the partner does not check expiry.
    private func serve(_ listener: Listener) async {
        await withDiscardingTaskGroup { group in
            group.addTask { _ = await listener.closesByItself() }
            for await connection in listener.connections {
                group.addTask { await self.converse(connection, isDialled: false) }
            }
            await listener.close()
        }
    }

    // MARK: Dialling

    private func call(_ address: String) async {
        let identity = certificate.identity
        do throws(TransportError) {
            let (host, port) = try Self.parts(of: address)
            let connection = try await Dialer.connect(
                host: host, port: port, cluster: identity.cluster, identity: identity,
                trust: .authorities(identity.authorities + identity.earlierAuthorities), configuration: configuration)
            await converse(connection, isDialled: true)
        } catch {
            node.give(.partner(.callFailed("at \(address), \(Self.reason(error))")))
        }
    }

    private static func parts(of address: String) throws(TransportError) -> (host: String, port: Int) {
        guard let parts = HostAndPort.parse(address) else { throw .cannotReach(address: address, reason: .unknownHost) }
        return parts
    }

    private static func reason(_ error: TransportError) -> String {
        switch error {
        case .cannotReach(_, .refused):
            "no program listens. The partner must run, and have this address (`esep node address`)"
        case .cannotReach(_, let failure): "\(failure)"
        case .closed, .silent: "there is no answer (\(error))"
        default: "no node of this cluster answers (\(error)). Correct `esep node address --partner`"
        }
    }

    // MARK: Connections

    /// Returns why the other end cannot be a partner, whatever it says.
    private func refusal(of connection: Transport.Connection) -> String? {
        guard let peer = connection.peer, let key = connection.certificate?.keyDigest else {
            return "the other end has no certificate of a node"
        }
        guard peer.role == .territory, peer.place == node.seat.territory else {
            let place = peer.role == .centre ? "the centre" : peer.place
            return "\(peer.name) is a node of \(place), not of \(node.seat.territory). "
                + "Correct `esep node address --partner`"
        }
        guard connection.greeting.level.isServedTerritory else {
            return "\(peer.name) runs \(connection.greeting.software), which is too old for a partner of this node. "
                + "Install \(Release.software) there: the nodes then copy what they lack"
        }
        guard node.law.current.authority.isRefused(key.hex) else { return nil }
        return "\(peer.name) was named as stolen or lost when the authority was replaced"
    }

    private func converse(_ connection: Transport.Connection, isDialled: Bool) async {
        if let reason = refusal(of: connection) {
            connection.close(reason)
            guard isDialled else { return refusals.note(connection.peer?.name ?? "a stranger", reason) }
            return node.give(.partner(.callFailed(reason)))
        }
        let session = node.partnerConnections.add(connection)
        node.give(.partner(.up(session, key: connection.certificate?.keyDigest, isDialled: isDialled)))
        do throws(TransportError) {
            var messages = connection.messages.makeAsyncIterator()
            // A node can be named as stolen while its connection is open.
            while case .partner(let message)? = try await messages.next(), refusal(of: connection) == nil {
                node.give(.partner(.received(session, message)))
            }
        } catch {
            if error.isBadInput { refusals.note(connection.peer?.name ?? "", "\(error)") }
        }
        connection.close("the session has ended")
        node.partnerConnections.remove(session)
        node.give(.partner(.down(session)))
    }
}
