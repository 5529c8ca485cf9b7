import CentreState
import Contract
package import Logging
package import NodeBase
import Roles
import Storage
import StoreBase
import TerritoryShard
import Transport
import Uplink
import Wire

/// Connection of a territory's node to the centre. It dials when `Roles.Territory` requests a connection, and passes
/// incoming messages to the node.
///
/// Only one connection is open at a time.
package struct CentreLink: Sendable {
    let node: TerritoryNode
    let certificate: OwnCertificate
    package let credentials: ReceivedCredentials
    package let addresses: CentreAddresses
    package let faults: LinkFaults
    package let reporting: NodeReporting
    let reseating: TerritoryReseating
    let logger: Logger

    package init(
        node: TerritoryNode, certificate: OwnCertificate, credentials: ReceivedCredentials, addresses: CentreAddresses,
        faults: LinkFaults, reporting: NodeReporting, reseating: TerritoryReseating, logger: Logger
    ) {
        self.node = node
        self.certificate = certificate
        self.credentials = credentials
        self.addresses = addresses
        self.faults = faults
        self.reporting = reporting
        self.reseating = reseating
        self.logger = logger
    }

    /// Runs until its task is cancelled.
    package func run() async {
        var tickets: [String: [UInt8]] = [:]
        for await order in node.dialing {
            switch order {
            case .wait(let pause):
                do { try await Task.sleep(for: .milliseconds(pause)) } catch { return }
                tickets = [:]
                addresses.refresh()
                node.give(.dialDue(DialPlan.Addresses(current: addresses.dialled, former: addresses.former)))
            case .call(let call):
                guard !Task.isCancelled else { return }
                guard let outcome = await dial(call, &tickets) else { continue }
                node.countTraffic()
                node.give(.called(outcome))
            }
        }
    }

    /// Installs a renewed certificate. Returns false, and logs the reason, if the certificate cannot be used.
    func install(_ next: [UInt8], isLogged: Bool = true) -> Bool {
        do throws(NodeError) {
            try certificate.renew(by: next)
            return true
        } catch {
            if isLogged { logger.error("\(error)") }
            return false
        }
    }

    /// Installs the certificates of a new CA and the keys of later blocks. New keys need a restart of the node.
    ///
    /// - Returns: true if the node can connect again at once.
    func follow(_ copy: KeyringCopy) -> Bool {
        do {
            guard try reseating.follow(copy, certificate) else { return true }
            reseating.reopen()
            return false
        } catch {
            logger.error("\(error)")
            return false
        }
    }

    /// Installs a renewed certificate. Tries again while the disk is full, because the centre sends it only once on a
    /// connection.
    private func keepInstalling(_ next: [UInt8]) async {
        var isInstalled = install(next)
        while !isInstalled {
            do { try await Task.sleep(for: .seconds(5)) } catch { return }
            isInstalled = install(next, isLogged: false)
        }
    }

    /// Notes whether the centre accepts this node.
    private func note(_ message: UplinkMessage, from address: String) {
        switch message {
        case .welcome: faults.clearAll()
        case .refused(let refusal) where refusal.code == .badBatch:
            faults.note(address, LinkFault(cause: .rejected, reason: "the centre refuses this log: \(refusal.reason)"))
        case .refused(let refusal) where refusal.code.isLasting || refusal.reason == Rollback.reason:
            faults.note(
                address, LinkFault(cause: .rejected, reason: "the centre refuses this node: \(refusal.reason)"))
        default: return
        }
    }

    func converse(_ line: Line) async {
        let connection = line.connection
        let session = node.lines.add(connection)
        node.give(.linkUp(session))
        logger.info("connected to the centre", metadata: ["address": "\(connection.remoteAddress)"])
        var renewal: Task<Void, Never>?
        var reports: Task<Void, Never>?
        defer { for task in [renewal, reports] { task?.cancel() } }
        do throws(TransportError) {
            var messages = line.messages
            loop: while let message = try await messages.next() {
                switch message {
                case .uplink(let uplink):
                    note(uplink, from: line.address)
                    // A copy of this node gets no welcome, so it cannot report in the name of this one.
                    if case .welcome = uplink, reports == nil { reports = Task { await reporting.run(on: connection) } }
                    node.give(.received(session, uplink))
                case .lineCap(let cap): node.give(.capped(session, cap))
                case .certificate(let next):
                    renewal?.cancel()
                    renewal = Task { await keepInstalling(next) }
                case .webCertificate(let next): reporting.web.install(next, logger)
                case .peer(.keys(_, let copy)):
                    // The decision that names a new password can arrive much later. Until then the old one is valid.
                    credentials.replace(with: copy, keeping: node.law.current.credentialNames(ofOfficersIn: copy))
                case .centre(let map):
                    guard addresses.admits(map) else {
                        connection.close("the centre was recovered without this node")
                        break loop
                    }
                    addresses.learn(map, at: line.address)
                    if !map.isLeader { connection.close("this node no longer leads the centre") }
                default:
                    connection.close("a territory does not accept this type of message")
                    break loop
                }
            }
            logger.info("the centre closed the connection")
        } catch {
            logger.info("the connection to the centre is down: \(error)")
        }
        node.lines.remove(session)
        // No other connection is open, so all these queries were sent on this one.
        node.questions.giveAll(nil)
        node.countTraffic()
        node.give(.linkDown(session))
    }
}
