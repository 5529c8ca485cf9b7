import Consensus
import NodeBase
package import Roles
import Synchronization
package import Transport
package import Uplink
import Wire

/// Open connections of this node by session. A session number is never used again.
///
/// Sending never waits. The windows of `Uplink` limit the data in flight, and `Transport` closes the connection to a
/// peer that does not read.
package final class OpenConnections: Sendable {
    private struct State {
        var next: UInt64 = 1
        var open: [UInt64: Connection] = [:]
        /// Traffic of closed connections.
        var past = Traffic()
        /// Received bytes of each incomplete message at the last call of `partialMessage()`.
        var pending: [UInt64: Int] = [:]
        /// Validity of certificates after a renewal over the connection, or after a failed one. The connection itself
        /// keeps the first certificate.
        var lives: [UInt64: CertificateLife] = [:]
        /// Time at which the first connection opened or the last one closed, in Unix milliseconds.
        var changed: UInt64?
    }

    private let state = Mutex(State())
    /// Programs of the territories that have greeted this node of the centre, refused ones included.
    let releases = GreetedReleases()

    func add(_ connection: Connection) -> Session {
        state.withLock { state in
            defer { state.next += 1 }
            if state.open.isEmpty { state.changed = SystemClock.wallMilliseconds }
            state.open[state.next] = connection
            return Session(state.next)
        }
    }

    func remove(_ session: Session) {
        state.withLock { state in
            guard let gone = state.open.removeValue(forKey: session.number) else { return }
            state.pending[session.number] = nil
            state.lives[session.number] = nil
            state.past.add(gone.traffic)
            if state.open.isEmpty { state.changed = SystemClock.wallMilliseconds }
        }
    }

    /// Adds the traffic of a dial that has opened no session.
    func count(wasted traffic: Traffic) { state.withLock { $0.past.add(traffic) } }

    package func send(_ message: UplinkMessage, to session: Session) {
        state.withLock { $0.open[session.number] }?.post(.uplink(message), message.priority)
    }

    func send(_ message: PartnerMessage, to session: Session) {
        // Acknowledgements and keep-alives must not wait behind this node's own entries.
        let priority: Priority = if case .entries = message { .data } else { .control }
        state.withLock { $0.open[session.number] }?.post(.partner(message), priority)
    }

    /// Sends a message on every open connection.
    func broadcast(_ message: Message) {
        for connection in state.withLock({ Array($0.open.values) }) { connection.post(message, .control) }
    }

    func close(_ session: Session, reason: String) {
        state.withLock { $0.open[session.number] }?.close(reason)
    }

    package func closeAll(reason: String) {
        for connection in state.withLock({ Array($0.open.values) }) { connection.close(reason) }
    }

    /// Returns the major version of the program at the other end, or the first level if the connection has ended.
    func level(of session: Session) -> Level {
        state.withLock { $0.open[session.number]?.greeting.level ?? .first }
    }

    /// Newest session, or nil without a connection.
    var newest: Session? {
        state.withLock { $0.open.keys.max() }.map(Session.init)
    }

    /// Returns the sessions whose incomplete incoming message has changed since the last call. Their peers still send.
    package func partialMessage() -> [Session] {
        state.withLock { state in
            var sessions: [Session] = []
            for (number, connection) in state.open.sorted(by: { $0.key < $1.key }) {
                let pending = connection.traffic.pendingIn
                if pending != state.pending[number] ?? 0 { sessions.append(Session(number)) }
                state.pending[number] = pending
            }
            return sessions
        }
    }

    package var count: Int { state.withLock { $0.open.count } }

    /// True if a connection is open, and the time since which this is so, in Unix milliseconds. There is no time before
    /// the first connection.
    package var line: (isOpen: Bool, since: UInt64?) { state.withLock { (!$0.open.isEmpty, $0.changed) } }

    /// Returns the validity of the peer's renewed certificate, or nil if no renewal was tried on this connection.
    func life(of session: Session) -> CertificateLife? { state.withLock { $0.lives[session.number] } }

    func setLife(_ life: CertificateLife, of session: Session) {
        state.withLock { state in
            if state.open[session.number] != nil { state.lives[session.number] = life }
        }
    }

    /// Open connections, the oldest first.
    package var all: [(session: Session, connection: Connection)] {
        state.withLock { $0.open.sorted { $0.key < $1.key }.map { (Session($0.key), $0.value) } }
    }

    /// Bytes of all connections since the node started.
    package var traffic: Traffic {
        state.withLock { state in
            state.open.values.reduce(into: state.past) { $0.add($1.traffic) }
        }
    }
}

extension UplinkMessage {
    /// Priority on the connection. Control messages overtake data, so that a backlog delays neither keep-alives nor
    /// acknowledgements.
    var priority: Priority {
        switch self {
        case .hello, .welcome, .refused, .frontier, .downlinkTaken, .keepAlive, .question, .reseat, .reseated,
            .formerAsked, .recovered, .logs, .copies:
            .control
        case .answer(_, let bytes): Priority(ofResponse: bytes)
        case .batch, .downlink, .former, .told, .carried: .data
        }
    }
}

extension Priority {
    /// Lets a short response, such as that to a wanted check, overtake queued lists and reports.
    init(ofResponse bytes: [UInt8]) { self = bytes.count <= 64 << 10 ? .control : .data }
}

extension RaftMessage {
    /// Appends are sent in order, also one without entries. If it overtook another on a slow link, the follower would
    /// lack the entries before it and refuse it, and the leader would send them twice.
    var priority: Priority {
        if case .append = body { .data } else { .control }
    }
}

extension Traffic {
    package mutating func add(_ other: Traffic) {
        wireIn += other.wireIn
        rawIn += other.rawIn
        wireOut += other.wireOut
        rawOut += other.rawOut
        framesIn += other.framesIn
        framesOut += other.framesOut
    }
}
