package import Consensus
package import Contract
import Dispatch
package import Logging
package import NodeBase
import Roles
import Storage
import Synchronization
package import Transport
import Uplink
import Vault
package import Wire

/// Connections between this node of the centre and the others.
///
/// Each node dials every node to which it has no connection. The certificate alone proves the number of the other node.
/// Both ends send on any open connection, because Raft tolerates loss, repetition and reordering. A connection without
/// a byte for `silence` is closed and dialled again: messages in a half-open connection would arrive too late.
package final class Peers: Sendable {
    /// Handlers of incoming messages and of changes of the connections.
    struct Handlers: Sendable {
        var raft: @Sendable (RaftMessage) -> Void
        var message: @Sendable (PeerMessage, ReplicaID) -> Void
        /// Called when the first connection to a node opens.
        var up: @Sendable (ReplicaID) -> Void
        /// Called with the time of the other node's clock at the beginning of each connection.
        var clock: @Sendable (ReplicaID, _ wallMilliseconds: UInt64) -> Void = { _, _ in }
        /// Called when the last connection to a node has closed.
        var down: @Sendable (ReplicaID) -> Void
        /// Answers a query that an officer asked at another node of the centre.
        var question: @Sendable (_ bytes: [UInt8], _ node: ReplicaID, _ name: String) async -> [UInt8]
        /// Checks a greeting. Returns why the connection is refused, or nil if it is accepted.
        var greeting: @Sendable (Greeting, ReplicaID) -> String?
        /// The level of the group, which this node sends in its greeting.
        var groupLevel: @Sendable () -> Level
        /// The last index of this node's log, which it sends in its greeting.
        var logEnd: @Sendable () -> UInt64
    }

    /// Node of the centre as the Raft log or a configuration describes it.
    package struct KnownNode: Hashable, Sendable {
        package var replica: ReplicaID
        package var name: String
        package var address: String

        package init(replica: ReplicaID, name: String, address: String) {
            self.replica = replica
            self.name = name
            self.address = address
        }
    }

    /// Time without a byte after which a connection is closed.
    static let silence = Duration.milliseconds(2_500)
    /// Interval between two reports of this node's state on each connection. A leader that waits for an answer behind a
    /// long message needs a report in each election timeout.
    static let reportInterval = Duration.milliseconds(200)
    private static let round = Duration.milliseconds(100)
    /// Time limit for the answer to a forwarded query.
    private static let patience = Duration.seconds(30)

    package let own: KnownNode
    private let certificate: OwnCertificate
    private let logger: Logger
    private let refusals: RefusalLog
    private let faults: LinkFaults
    private let state: Mutex<PeerTable>
    private let questions = Replies<[UInt8]?>()

    package init(own: KnownNode, certificate: OwnCertificate, firstAddresses: [String], logger: Logger) {
        self.own = own
        self.certificate = certificate
        self.logger = logger
        refusals = RefusalLog(logger: logger)
        faults = LinkFaults(logger: logger)
        state = Mutex(PeerTable(firstAddresses: firstAddresses.filter { $0 != own.address }))
    }

    /// Makes the connections of the member that has these files.
    package convenience init(_ files: OpenedFiles, certificate: OwnCertificate, logger: Logger) {
        let configuration = files.configuration
        let own = KnownNode(
            replica: ReplicaID(UInt64(configuration.author)), name: configuration.name,
            address: HostAndPort.announced(configuration.listen ?? ""))
        self.init(own: own, certificate: certificate, firstAddresses: configuration.centre, logger: logger)
    }

    /// Sets the handlers. Call this before the first connection.
    func begin(_ handlers: Handlers) { state.withLock { $0.handlers = handlers } }

    /// Number of refused messages since the start. A refused message changes nothing.
    package var refused: UInt64 { refusals.count }

    package func refuse(_ peer: ReplicaID, _ reason: String) {
        refusals.note(name(of: peer) ?? "number \(peer)", reason)
    }

    /// Records a refused message of a sender outside the centre. `sender` is the name of a territory, or the address of
    /// a connection that did not become a session.
    func refuse(from sender: String, _ reason: String) { refusals.note(sender, reason) }

    // MARK: Known nodes

    /// Stores the nodes of the centre as the Raft log lists them.
    func learn(_ members: [KnownNode], retired: Set<ReplicaID>) {
        state.withLock { state in
            for member in members { state.known[member.replica] = member }
            state.retired = retired
        }
    }

    package func name(of replica: ReplicaID) -> String? {
        replica == own.replica
            ? own.name : state.withLock { $0.known[replica]?.name ?? $0.states[replica]?.state.name }
    }

    /// Returns the major version of a node's program, or nil if the node has no connection now.
    package func level(of replica: ReplicaID) -> Level? { newest(replica)?.greeting.level }

    package func address(of replica: ReplicaID) -> String? {
        replica == own.replica
            ? own.address : state.withLock { $0.known[replica]?.address ?? $0.states[replica]?.state.address }
    }

    /// Returns the last report of a node, or nil if the node has not reported since the start or has no connection now.
    package func lastState(of replica: ReplicaID) -> PeerState? {
        state.withLock { $0.hasLine(replica) ? $0.states[replica]?.state : nil }
    }

    /// Returns true while only a part of a message of this node has arrived.
    func isReceiving(from replica: ReplicaID) -> Bool {
        state.withLock { ($0.lines[replica] ?? []).contains { $0.connection.traffic.pendingIn > 0 } }
    }

    /// Returns true if more of an incomplete message of this node has arrived since the last call.
    func isReceivingMore(from replica: ReplicaID) -> Bool { state.withLock { $0.isReceivingMore(from: replica) } }

    /// Reasons why this node has no connection to other nodes of the centre.
    package var lineFaults: [LineFaultAnswer] { faults.answers(for: state.withLock { $0.missing(from: own) }) }

    /// Certificates that should have been renewed when their node last opened a connection.
    func overdue() -> [PeerCertificate] {
        state.withLock { $0.overdueCertificates }
    }

    /// Returns the nodes that have a connection to this node now.
    package func connected() -> [ReplicaID] {
        state.withLock { state in state.lines.keys.filter(state.hasLine).sorted() }
    }

    package var traffic: Traffic {
        state.withLock { $0.traffic }
    }

    // MARK: Sending

    package func send(_ message: RaftMessage) {
        newest(message.to)?.post(.consensus(message), message.priority)
    }

    /// Sends a message. Returns false if there is no connection.
    @discardableResult
    package func post(_ message: PeerMessage, to replica: ReplicaID) -> Bool {
        guard let connection = newest(replica) else { return false }
        let isData =
            if case .copyPart = message { true } else { false }
        connection.post(.peer(message), isData ? .data : .control)
        return true
    }

    private func newest(_ replica: ReplicaID) -> Transport.Connection? {
        state.withLock { $0.lines[replica]?.last?.connection }
    }

    /// Passes an officer's query to another node of the centre. Returns nil without a connection or without an answer
    /// within `timeout`, which defaults to `patience`.
    ///
    /// - Parameter isAwaited: true while the answer is still wanted after the usual time.
    package func ask(
        _ replica: ReplicaID, _ bytes: [UInt8], timeout: Duration? = nil,
        while isAwaited: @escaping @Sendable () -> Bool = { false }
    ) async -> [UInt8]? {
        guard let connection = newest(replica) else { return nil }
        let (number, reply) = questions.open()
        state.withLock { _ = $0.asked[replica, default: []].insert(number) }
        defer { state.withLock { _ = $0.asked[replica]?.remove(number) } }
        connection.post(.uplink(.question(number: number, bytes: bytes)), .control)
        let questions = questions
        let giveUp = Task {
            try await Task.sleep(for: timeout ?? Self.patience)
            while isAwaited() { try await Task.sleep(for: .seconds(1)) }
            questions.give(number, nil)
        }
        defer { giveUp.cancel() }
        return await reply.value()
    }

    /// Returns the disk, version, certificate and backup of a member; nil if the member is disconnected.
    package func report(of replica: ReplicaID) -> NodeReportAnswer? {
        let now = SystemClock.wallMilliseconds
        if replica == own.replica {
            let report = state.withLock { $0.ownState }?().report
            return report.map { NodeReportAnswer($0, release: Release.software, level: .newest, now: now) }
        }
        guard let report = lastState(of: replica)?.report, let greeting = newest(replica)?.greeting else { return nil }
        return NodeReportAnswer(report, release: greeting.software, level: greeting.level, now: now)
    }

    /// Returns the time of the last backup of a member's keys; nil if the member is disconnected.
    package func keysSaved(at replica: ReplicaID) -> UInt64? {
        if replica == own.replica { return state.withLock { $0.ownState }?().keysSavedMilliseconds }
        return lastState(of: replica)?.keysSavedMilliseconds
    }

    /// Returns the time of the oldest backup of a member's keys; 0 if there is none, or if the member does not report
    /// it.
    package func oldestKeys(at replica: ReplicaID) -> UInt64 {
        let known = replica == own.replica ? state.withLock { $0.ownState }?() : lastState(of: replica)
        return known?.oldestKeysMilliseconds ?? 0
    }

    // MARK: Connections

    /// Dials, reports the state of this node, and closes silent connections, until the task is cancelled.
    func run(state ownState: @escaping @Sendable () -> PeerState) async {
        state.withLock { $0.ownState = ownState }
        await withDiscardingTaskGroup { group in
            var sinceReport = Duration.zero
            while !Task.isCancelled {
                for address in state.withLock({ $0.startDialling(from: own) }) {
                    group.addTask { await self.dial(address) }
                }
                if sinceReport >= Self.reportInterval {
                    sinceReport = .zero
                    let own = ownState()
                    for connection in state.withLock(\.connections) { connection.report(own) }
                }
                closeSilent()
                do {
                    try await Task.sleep(for: Self.round)
                } catch {
                    break
                }
                sinceReport += Self.round
            }
            group.cancelAll()
            closeAll()
        }
    }

    private func dial(_ address: String) async {
        defer { state.withLock { _ = $0.dialling.remove(address) } }
        guard let (host, port) = HostAndPort.parse(address) else { return }
        guard let groupLevel = state.withLock({ $0.handlers })?.groupLevel else { return }
        var configuration = Configuration(groupLevel: groupLevel)
        configuration.logEnd = { self.state.withLock { $0.handlers }?.logEnd() ?? 0 }
        configuration.connectMilliseconds = 1_500
        let identity = certificate.identity
        do throws(TransportError) {
            let connection = try await Dialer.connect(
                host: host, port: port, cluster: identity.cluster, identity: identity,
                trust: .authorities(identity.authorities), configuration: configuration)
            guard let peer = connection.peer, let replica = peer.replica, replica != own.replica else {
                connection.close("not another node of the centre")
                let reason = "the program at this address is not another node of the centre"
                faults.note(address, LinkFault(cause: .notOfCentre, reason: reason))
                return await pause()
            }
            if isOfLaterAuthority(connection) {
                let reason =
                    "it has a later authority and refuses this node's certificate. If this lasts, this node has missed "
                    + "`esep centre member rekey`: join a new node, then `esep centre member replace`"
                faults.note(address, node: peer.name, LinkFault(cause: .rejected, reason: reason))
            }
            await serve(connection, replica, name: peer.name)
        } catch {
            faults.note(address, node: state.withLock { $0.name(at: address) }, LinkFault(error))
        }
        await pause()
    }

    /// True if a CA that followed this node's has signed the peer's certificate.
    private func isOfLaterAuthority(_ connection: Transport.Connection) -> Bool {
        guard let held = connection.certificate else { return false }
        let own = certificate.identity
        return (try? PeerCertificate(der: held.bytes, cluster: own.cluster, authorities: own.authorities)) == nil
    }

    /// Waits between two dials of one address.
    private func pause() async {
        try? await Task.sleep(for: .milliseconds(Int64.random(in: 100...300)))
    }

    /// Returns the message for an operator if a node runs on copied or older files, otherwise nil.
    package func trouble(with replica: ReplicaID) -> String? {
        let (hasCopy, hasOlderFiles) = state.withLock { state in
            (
                state.lives[replica]?.hasCopy(now: .now) ?? false,
                state.positions[replica]?.hasOlderFiles(now: .now) ?? false
            )
        }
        guard hasCopy || hasOlderFiles else { return nil }
        let name = name(of: replica) ?? "number \(replica)"
        let new = NodeReplacementCommands(former: name, address: "").name
        guard hasCopy else {
            return "\(name) runs on older files than before, for example on the restored image of its machine, and its "
                + "messages are refused: stop it and replace it by a new node "
                + "(esep centre member replace \(name) \(new))"
        }
        return "two processes run as \(name), one of them on copied files, and the messages of both are refused: stop "
            + "the copy. If you do not know which one is the copy, stop both and replace them by a new node "
            + "(esep centre member replace \(name) \(new))"
    }

    /// Returns false for a process on older files, and closes its connection. Returns false, too, if another process
    /// runs under the same number, and then closes the connections to both.
    private func admits(_ connection: Transport.Connection, _ replica: ReplicaID, name: String) -> Bool {
        let isAdmitted = state.withLock { state in
            state.lives[replica, default: DuplicatePeers()].admits(
                connection.greeting.life, isConnected: state.hasLine(replica), now: .now)
        }
        if isAdmitted {
            let greeting = connection.greeting
            let holdsAll = state.withLock { state in
                state.positions[replica, default: ReportedPosition()].admits(
                    life: greeting.life, logEnd: LogIndex(greeting.logEnd), now: .now)
            }
            if !holdsAll, let reason = trouble(with: replica) {
                refusals.note(name, reason)
                connection.close(reason)
            }
            return holdsAll
        }
        let reason = trouble(with: replica)
        if let reason { refusals.note(name, reason) }
        close(replica, reason: reason ?? "another process greets under its number")
        connection.close(reason ?? "another process greeted under its number")
        return false
    }

    /// Reads the messages of a connection whose certificate names a node of the centre, until the connection closes.
    func serve(_ connection: Transport.Connection, _ replica: ReplicaID, name: String) async {
        guard let handlers = state.withLock({ $0.isClosed ? nil : $0.handlers }) else {
            return connection.close("this node stops")
        }
        if let refusal = handlers.greeting(connection.greeting, replica) {
            refusals.note(name, refusal)
            if let address = address(of: replica) {
                faults.note(address, node: name, LinkFault(cause: .rejected, reason: refusal))
            }
            return connection.close(refusal)
        }
        guard admits(connection, replica, name: name) else { return }
        let isFirst = state.withLock { state in
            defer { state.lines[replica, default: []].append(PeerTable.Line(connection)) }
            return !state.hasLine(replica)
        }
        handlers.clock(replica, connection.greeting.wallMilliseconds)
        if let ownState = state.withLock({ $0.ownState }) { connection.report(ownState()) }
        if isFirst {
            if let address = address(of: replica), !isOfLaterAuthority(connection) { faults.clear(address) }
            logger.info("connected to another node of the centre", metadata: ["node": "\(name)"])
            handlers.up(replica)
        }
        connection.deliverConsensus { message in
            guard case .consensus(let raft) = message else { return }
            self.deliver(raft, replica, name, handlers)
        }
        do throws(TransportError) {
            var messages = connection.messages.makeAsyncIterator()
            while let message = try await messages.next() {
                guard await handle(message, replica, name, connection, handlers) else { break }
            }
        } catch {
            if error.isBadInput { refusals.note(name, "\(error)") }
            logger.info("a connection to another node of the centre has ended: \(error)", metadata: ["node": "\(name)"])
        }
        let isLast = state.withLock { state in
            state.lines[replica]?.removeAll { $0.connection === connection }
            state.past.add(connection.traffic)
            return !state.hasLine(replica)
        }
        guard isLast else { return }
        for number in state.withLock({ $0.asked[replica] ?? [] }).sorted() { questions.give(number, nil) }
        handlers.down(replica)
    }

    /// Handles one message. Returns false, and closes the connection, if no node of the centre sends such a message.
    private func handle(
        _ message: Message, _ replica: ReplicaID, _ name: String, _ connection: Transport.Connection,
        _ handlers: Handlers
    ) async -> Bool {
        switch message {
        case .consensus(let raft): deliver(raft, replica, name, handlers)
        case .peer(.state(let report)):
            guard report.replica == replica, report.name == name else {
                refusals.note(name, "it calls itself \(report.name), number \(report.replica)")
                return true
            }
            state.withLock { state in
                state.states[replica] = (report, .now)
                state.positions[replica, default: ReportedPosition()].report(
                    applied: report.applied, by: connection.greeting.life)
            }
            handlers.message(.state(report), replica)
        case .peer(let peer): handlers.message(peer, replica)
        case .uplink(.question(let number, let bytes)):
            Task {
                let answer = await handlers.question(bytes, replica, name)
                connection.post(.uplink(.answer(number: number, bytes: answer)), Priority(ofResponse: answer))
            }
        case .uplink(.answer(let number, let bytes)): questions.give(number, bytes)
        default:
            refusals.note(name, "it sent a message that no node of the centre sends to another")
            connection.close("a message that no node of the centre sends to another")
            return false
        }
        return true
    }

    /// Passes a Raft message on if sender and receiver match the certificates.
    private func deliver(_ raft: RaftMessage, _ replica: ReplicaID, _ name: String, _ handlers: Handlers) {
        guard raft.from == replica, raft.to == own.replica else {
            return refusals.note(
                name,
                "it sent a message from number \(raft.from) to number \(raft.to), but its certificate says \(replica)")
        }
        handlers.raft(raft)
    }

    private func closeSilent() {
        let silent = state.withLock { $0.silentConnections(at: .now) }
        for connection in silent { connection.close("no data came on this connection") }
    }

    /// Closes the connections to a node, for instance one that has been removed.
    func close(_ replica: ReplicaID, reason: String) {
        for line in state.withLock({ $0.lines[replica] ?? [] }) { line.connection.close(reason) }
    }

    private func closeAll() {
        state.withLock { state in
            state.isClosed = true
            // These closures hold the node, and the node holds this object.
            (state.handlers, state.ownState) = (nil, nil)
        }
        for connection in state.withLock(\.connections) { connection.close("the node stops") }
        questions.close(nil)
    }
}
