import Contract
package import Logging
package import NodeBase
import Roles
package import Storage
import TerritoryShard
import Transport
import Uplink
package import Wire

/// Connection of a territory's node to the centre. It dials when `Roles.Territory` requests a connection, and passes
/// incoming messages to the node.
///
/// Only one connection is open at a time. The addresses of the centre's nodes are tried in turn.
package struct CentreLink: Sendable {
    let node: TerritoryNode
    let certificate: OwnCertificate
    package let credentials: ReceivedCredentials
    package let addresses: CentreAddresses
    package let faults: LineFaults
    let level: LevelInForce
    package let reporting: NodeReporting
    let reseating: TerritoryReseating
    let logger: Logger

    package init(
        node: TerritoryNode, certificate: OwnCertificate, credentials: ReceivedCredentials, addresses: CentreAddresses,
        faults: LineFaults, level: LevelInForce, reporting: NodeReporting, reseating: TerritoryReseating, logger: Logger
    ) {
        self.node = node
        self.certificate = certificate
        self.credentials = credentials
        self.addresses = addresses
        self.faults = faults
        self.level = level
        self.reporting = reporting
        self.reseating = reseating
        self.logger = logger
    }

    /// Number of rounds over all addresses while some nodes answer but none leads. An election takes about a second.
    private static let rounds = 30
    private static let pause = Duration.milliseconds(100)

    /// Runs until its task is cancelled.
    package func run() async {
        for await pause in node.dialing {
            do {
                try await Task.sleep(for: .milliseconds(pause))
                addresses.refresh()
                guard let line = try await leader() else {
                    node.give(.dialFailed)
                    continue
                }
                await converse(line)
            } catch {
                return
            }
        }
    }

    /// Connection whose first message has been read. The messages of a connection can have only one reader, so
    /// `converse` continues with the same iterator.
    private struct Line {
        var address: String
        var connection: Transport.Connection
        var messages: Messages.AsyncIterator
    }

    private enum Answer {
        case leads(Line)
        /// A node of the centre answered, but does not lead. It names the leader, if it knows one.
        case follows(leader: String?)
        /// The address gave no usable answer.
        case silent
    }

    /// Connects to the leader of the centre. Returns nil if no leader answers. Throws only if the task is cancelled.
    private func leader() async throws -> Line? {
        for _ in 0..<Self.rounds {
            var answer = await ask(addresses.dialled)
            if case .silent = answer { answer = await ask(addresses.former) }
            switch answer {
            case .leads(let line): return line
            case .follows: try await Task.sleep(for: Self.pause)
            case .silent: return nil
            }
        }
        return nil
    }

    /// Asks each address once, until the leader answers. The leader that a follower names is asked next.
    private func ask(_ addresses: [String]) async -> Answer {
        // A dial of a dead machine takes a whole time limit.
        var waiting = addresses.filter { !faults.isSilent($0) } + addresses.filter(faults.isSilent)
        var asked: Set<String> = []
        var best = Answer.silent
        while !waiting.isEmpty {
            let address = waiting.removeFirst()
            guard asked.insert(address).inserted else { continue }
            switch await ask(address) {
            case .leads(let line): return .leads(line)
            case .follows(let leader):
                best = .follows(leader: leader)
                // The other nodes are asked again soon, and one of them leads. So no dead machine is dialled now.
                waiting.removeAll(where: faults.isSilent)
                if let leader { waiting.insert(leader, at: 0) }
            case .silent: break
            }
        }
        return best
    }

    private func ask(_ address: String) async -> Answer {
        guard let (host, port) = HostAndPort.parse(address) else {
            return fault(address, .unknownHost, "it does not have the form HOST:PORT")
        }
        do throws(TransportError) {
            let connection = try await connect(host, port)
            if connection.peer == nil, let lapsed = connection.certificate, lapsed.name.role == .centre {
                connection.close("the certificate is not valid by this node's clock")
                return fault(address, .clock, takeTime(of: lapsed, connection.greeting))
            }
            guard connection.peer?.role == .centre else {
                connection.close("not a centre's node")
                return fault(address, .notOfCentre, "a node of a territory answers there")
            }
            var messages = connection.messages.makeAsyncIterator()
            let first = try await messages.next()
            if case .certificate(let next)? = first {
                connection.close("the node reconnects with its new certificate")
                return install(next) ? .follows(leader: nil) : .silent
            }
            if case .peer(.keys(_, let copy))? = first {
                connection.close("the node reconnects with its new certificate")
                return follow(copy) ? .follows(leader: nil) : .silent
            }
            if case .uplink(.refused(let refusal))? = first {
                connection.close("the centre refuses the certificate")
                return fault(address, .rejected, "the centre refuses this node: \(refusal.reason)")
            }
            guard case .centre(let map)? = first else {
                connection.close("the first message was not the list of the centre's nodes")
                return fault(address, .notOfCentre, "the node there did not send the list of the centre's nodes")
            }
            guard addresses.admits(map) else {
                connection.close("the centre was recovered without this node")
                return fault(
                    address, .notOfCentre,
                    "the node there speaks for a centre that was given up, because the centre was recovered without it")
            }
            if addresses.isLater(map), await hasEarlierQuorum(beside: address) {
                connection.close("the centre has its quorum without this node")
                return fault(
                    address, .notOfCentre,
                    "the node there was recovered as a centre of its own, but the centre has its quorum without it")
            }
            addresses.learn(map, at: address)
            guard map.isLeader else {
                connection.close("another node leads")
                _ = fault(address, .notLeader, "the node there does not lead the centre")
                return .follows(leader: map.addresses.first)
            }
            if let refusal = connection.greeting.refusalOfCentre(by: level.current, release: Release.software) {
                connection.close(refusal)
                return fault(address, .rejected, refusal)
            }
            raiseLevel(to: connection.greeting.groupLevel)
            return .leads(Line(address: address, connection: connection, messages: messages))
        } catch {
            faults.note(address, LineFault(error))
            return .silent
        }
    }

    /// Notes why an address gives no line.
    private func fault(_ address: String, _ cause: LineFaultAnswer.Cause, _ reason: String) -> Answer {
        faults.note(address, LineFault(cause: cause, reason: reason))
        return .silent
    }

    func connect(_ host: String, _ port: Int) async throws(TransportError) -> Transport.Connection {
        var configuration = Configuration(level: level.highest)
        configuration.connectMilliseconds = 2_000
        configuration.density = .dense
        // If this machine's clock is a year ahead, the centre's certificate seems to have ended. The centre's time then
        // shows the error.
        configuration.takesLapsed = true
        let identity = certificate.identity
        return try await Dialer.connect(
            host: host, port: port, cluster: identity.cluster, identity: identity,
            trust: .authorities(identity.authorities), configuration: configuration)
    }

    /// Passes on the time of a node whose certificate is not valid by this machine's clock, and nothing else.
    ///
    /// - Returns: sentence about the clock or the certificate.
    private func takeTime(of lapsed: PeerCertificate, _ greeting: Greeting) -> String {
        // An older program sends no time.
        if greeting.wallMilliseconds > 0 { node.give(.clockHeard(wallMilliseconds: greeting.wallMilliseconds)) }
        return LapsedCentre(lapsed.name.name, lapsed.life, centreMilliseconds: greeting.wallMilliseconds).sentence
    }

    /// Installs a renewed certificate. Returns false, and logs the reason, if the certificate cannot be used.
    private func install(_ next: [UInt8], isLogged: Bool = true) -> Bool {
        do throws(NodeError) {
            try certificate.renew(by: next)
            return true
        } catch {
            if isLogged { logger.error("\(error)") }
            return false
        }
    }

    /// Takes over the certificates of a new authority and the keys of later blocks. New keys need a restart of the
    /// node.
    ///
    /// - Returns: true if the node can connect again at once.
    private func follow(_ copy: KeyringCopy) -> Bool {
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

    /// Raises the level in force to that of a leader's greeting or of a receipt. Greetings of other nodes do not count,
    /// because this node sends its entries only to the leader.
    package func raiseLevel(to group: Level) {
        guard level.raise(to: group) else { return }
        addresses.keep(level.current)
        node.law.raise(to: level.current)
        logger.notice("the centre works at level \(group.number)")
        guard group > level.highest else { return }
        let next =
            group > .newest
            ? "Install esep \(group.number).0.0 or a later release" : "Start the node without --highest-level"
        logger.warning(
            """
            this node supports the levels up to \(level.highest.number). Documents are still registered and sent, but \
            the centre holds back data of later levels. \(next)
            """)
    }

    /// Notes whether the centre accepts this node.
    private func note(_ message: UplinkMessage, from address: String) {
        switch message {
        case .welcome: faults.clearAll()
        case .refused(let refusal) where refusal.code.isLasting:
            faults.note(
                address, LineFault(cause: .rejected, reason: "the centre refuses this node: \(refusal.reason)"))
        default: return
        }
    }

    private func converse(_ line: Line) async {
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
        // No other line is open, so all these questions were sent on this one.
        node.questions.giveAll(nil)
        node.give(.linkDown(session))
    }
}
