import Contract
import Logging
import NodeBase
import Roles
import Storage
import Transport
import Uplink
import Wire

/// Dials the centre once, and reads the first message of the other end. `DialPlan` has chosen the route.
extension CentreLink {
    /// Connection whose first message has been read. The messages of a connection can have only one reader, so
    /// `converse` continues with the same iterator.
    struct Line {
        /// Address of the leader that was dialled; empty for a relay.
        var address: String
        var connection: Transport.Connection
        var messages: Messages.AsyncIterator
    }

    enum Answer {
        case leads(Line)
        /// A node of the centre answered, but does not lead.
        case follows(CentreMap)
        /// This node has changed its certificate, and must greet again.
        case renewed
        /// Connecting by this route failed. There is no fault to show if this node itself is the cause.
        case failed(LinkFault?)
    }

    /// Time limit for the first message after the greeting.
    private static let firstMessage = Duration.seconds(5)

    /// Dials, and serves the connection until it ends. Otherwise records why the route failed.
    ///
    /// - Parameter tickets: the newest ticket of each follower in this round.
    /// - Returns: nil after a session.
    func dial(_ call: DialPlan.Call, _ tickets: inout [String: [UInt8]]) async -> DialPlan.Outcome? {
        let address = call.route.address
        let isRelayed = call.route != .direct(address)
        let begun = ContinuousClock.now
        let answer = await answer(to: call, ticket: isRelayed ? tickets.removeValue(forKey: address) : nil)
        switch answer {
        case .leads(let line):
            if isRelayed { logger.notice("no direct connection to the leader: the node at \(address) relays this one") }
            await converse(line)
            return nil
        case .renewed: return .renewed
        case .follows(let map):
            faults.note(address, LinkFault(cause: .notLeader, reason: "the node there does not lead the centre"))
            tickets[address] = map.relayTicket
            return .follows(leader: map.addresses.first, relays: map.relayTicket.count == Relays.ticketBytes)
        case .failed(var fault):
            let isSlow = .now - begun >= .milliseconds(UplinkLimits.hurriedMilliseconds)
            if isRelayed, let reason = fault?.reason {
                fault?.reason = "the node there does not lead, and its way to the leader fails: \(reason)"
            }
            if let fault { faults.note(address, fault) }
            return isSlow ? .timedOut : .failed
        }
    }

    private func answer(to call: DialPlan.Call, ticket: [UInt8]?) async -> Answer {
        guard let (host, port) = HostAndPort.parse(call.route.address) else {
            return .failed(LinkFault(cause: .unknownHost, reason: "it does not have the form HOST:PORT"))
        }
        let connection: Transport.Connection
        do throws(TransportError) {
            connection = try await connect(host, port, ticket: ticket, hasShortTimeout: call.hasShortTimeout)
        } catch .refused where call.hasShortTimeout {
            // A second without a handshake says nothing about the program there.
            return .failed(LinkFault(cause: .noAnswer, reason: "there is no answer"))
        } catch {
            return .failed(LinkFault(error))
        }
        let answer = await read(connection, at: ticket == nil ? call.route.address : "")
        if case .leads = answer { return answer }
        hangUp(connection)
        return answer
    }

    func connect(
        _ host: String, _ port: Int, ticket: [UInt8]? = nil, hasShortTimeout: Bool = false
    ) async throws(TransportError) -> Transport.Connection {
        var configuration = Configuration.ofThisRelease
        configuration.connectMilliseconds = 2_000
        if hasShortTimeout {
            let limit = Int64(UplinkLimits.hurriedMilliseconds)
            configuration.connectMilliseconds = limit
            configuration.handshakeMilliseconds = limit
            configuration.greetingMilliseconds = limit
        }
        configuration.density = .dense
        // If this machine's clock is a year ahead, the centre's certificate seems to have expired. The centre's time
        // then shows the error.
        configuration.takesLapsed = true
        let identity = certificate.identity
        return try await Dialer.connect(
            host: host, port: port, cluster: identity.cluster, identity: identity,
            trust: .authorities(identity.authorities), configuration: configuration, ticket: ticket,
            onFailure: node.lines.count(wasted:))
    }

    /// Closes a connection that has not become a session, and counts its bytes.
    func hangUp(_ connection: Transport.Connection) {
        connection.close("the answer is read")
        node.lines.count(wasted: connection.traffic)
    }

    private func read(_ connection: Transport.Connection, at address: String) async -> Answer {
        if connection.peer == nil, let lapsed = connection.certificate, lapsed.name.role == .centre {
            return .failed(LinkFault(cause: .clock, reason: takeTime(of: lapsed, connection.greeting)))
        }
        guard connection.peer?.role == .centre else { return .stranger("a node of a territory answers there") }
        var messages = connection.messages.makeAsyncIterator()
        let first: Message?
        do throws(TransportError) {
            let limit = Task {
                try await Task.sleep(for: Self.firstMessage)
                connection.close("no message followed the greeting")
            }
            defer { limit.cancel() }
            first = try await messages.next()
        } catch {
            return .failed(LinkFault(error))
        }
        switch first {
        case .certificate(let next): return install(next) ? .renewed : .failed(nil)
        case .peer(.keys(_, let copy)): return follow(copy) ? .renewed : .failed(nil)
        case .uplink(.refused(let refusal)):
            return .failed(LinkFault(cause: .rejected, reason: "the centre refuses this node: \(refusal.reason)"))
        case .centre(let map):
            return await judge(map, Line(address: address, connection: connection, messages: messages))
        default: return .stranger("the node there did not send the list of the centre's nodes")
        }
    }

    private func judge(_ map: CentreMap, _ line: Line) async -> Answer {
        guard addresses.admits(map) else {
            return .stranger(
                "the node there speaks for a centre that was given up, because the centre was recovered without it")
        }
        if addresses.isLater(map), await hasEarlierQuorum(beside: line.address) {
            return .stranger(
                "the node there was recovered as a centre of its own, but the centre has its quorum without it")
        }
        addresses.learn(map, at: line.address)
        guard map.isLeader else { return .follows(map) }
        if let refusal = line.connection.greeting.refusalOfCentre(release: Release.software) {
            return .failed(LinkFault(cause: .rejected, reason: refusal))
        }
        return .leads(line)
    }

    /// Passes on the time of a node whose certificate is not valid by this machine's clock, and nothing else.
    ///
    /// - Returns: sentence about the clock or the certificate.
    private func takeTime(of lapsed: PeerCertificate, _ greeting: Greeting) -> String {
        // Zero means that the greeting has no time.
        if greeting.wallMilliseconds > 0 { node.give(.clockHeard(wallMilliseconds: greeting.wallMilliseconds)) }
        return InvalidCentreCertificate(lapsed.name.name, lapsed.life, centreMilliseconds: greeting.wallMilliseconds)
            .sentence
    }
}

extension CentreLink.Answer {
    fileprivate static func stranger(_ reason: String) -> Self {
        .failed(LinkFault(cause: .notOfCentre, reason: reason))
    }
}
