import Consensus
import NodeBase
import Transport
import Wire

/// Connections of this node to the other nodes of the centre, and the last report of each of them.
struct PeerTable {
    /// Connection to one node, with the time of its last bytes.
    struct Line {
        let connection: Transport.Connection
        /// True if the certificate of the other node should have been renewed before this connection.
        let isOverdue: Bool
        private var bytes = 0
        private var lastBytesAt = ContinuousClock.now
        /// Received bytes of an incomplete message at the last call of `isReceivingMore()`.
        private var pending = 0

        init(_ connection: Transport.Connection) {
            self.connection = connection
            isOverdue = connection.certificate?.life.isDue(at: SystemClock.wallSeconds) ?? false
        }

        /// Returns the time since the last byte, not since the last message: a slow link can need longer than
        /// `Peers.silence` for one message.
        mutating func silence(at now: ContinuousClock.Instant) -> Duration {
            let all = connection.traffic.wireIn
            if all != bytes { (bytes, lastBytesAt) = (all, now) }
            return now - lastBytesAt
        }

        /// Returns true if more of an incomplete message has arrived since the last call.
        mutating func isReceivingMore() -> Bool {
            let former = pending
            pending = connection.traffic.pendingIn
            return pending > 0 && pending != former
        }
    }

    var handlers: Peers.Handlers?
    var lines: [ReplicaID: [Line]] = [:]
    var lives: [ReplicaID: DuplicatePeers] = [:]
    var positions: [ReplicaID: ReportedPosition] = [:]
    var states: [ReplicaID: (state: PeerState, at: ContinuousClock.Instant)] = [:]
    var known: [ReplicaID: Peers.KnownNode] = [:]
    /// Numbers that are no longer members. These nodes are not dialled.
    var retired: Set<ReplicaID> = []
    /// Returns the state that this node reports at the beginning of each connection.
    var ownState: (@Sendable () -> PeerState)?
    /// Addresses of the centre in `node.json`: those at the time when this node joined, and new ones that other nodes
    /// have announced since. They are dialled while no other node is connected.
    var firstAddresses: [String]
    var dialling: Set<String> = []
    /// Open queries to each node. They end without an answer when the last connection to the node closes.
    var asked: [ReplicaID: Set<UInt64>] = [:]
    var isClosed = false
    /// Bytes of closed connections.
    var past = Traffic()

    func hasLine(_ replica: ReplicaID) -> Bool { !(lines[replica] ?? []).isEmpty }

    var connections: [Transport.Connection] {
        lines.sorted { $0.key < $1.key }.flatMap { $0.value.map(\.connection) }
    }

    var traffic: Traffic { connections.reduce(into: past) { $0.add($1.traffic) } }

    /// Certificates that should have been renewed when their node last connected.
    var overdueCertificates: [PeerCertificate] {
        lines.sorted { $0.key < $1.key }.compactMap { $0.value.last }.filter(\.isOverdue)
            .compactMap(\.connection.certificate)
    }

    /// Returns the addresses of nodes without a connection that are not being dialled, and marks them as being dialled.
    mutating func startDialling(from own: Peers.KnownNode) -> [String] {
        missing(from: own).filter { dialling.insert($0).inserted }
    }

    /// Returns the addresses of nodes without a connection.
    func missing(from own: Peers.KnownNode) -> [String] {
        let members = known.values.sorted { $0.replica < $1.replica }
            .filter { $0.replica != own.replica && !hasLine($0.replica) && !retired.contains($0.replica) }
            .map(\.address)
        let first = lines.values.allSatisfy(\.isEmpty) ? firstAddresses.filter { !members.contains($0) } : []
        return (members + first).filter { $0 != own.address }
    }

    /// Returns the name of the node at an address; empty if it is not known.
    func name(at address: String) -> String { known.values.first { $0.address == address }?.name ?? "" }

    /// Returns true if more of an incomplete message of this node has arrived since the last call.
    mutating func isReceivingMore(from replica: ReplicaID) -> Bool {
        var isReceiving = false
        for place in (lines[replica] ?? []).indices where lines[replica]?[place].isReceivingMore() == true {
            isReceiving = true
        }
        return isReceiving
    }

    /// Returns the connections on which no byte has come for longer than `Peers.silence`.
    mutating func silentConnections(at now: ContinuousClock.Instant) -> [Transport.Connection] {
        var silent: [Transport.Connection] = []
        for replica in lines.keys.sorted() {
            for place in (lines[replica] ?? []).indices {
                guard let connection = lines[replica]?[place].connection,
                    let silence = lines[replica]?[place].silence(at: now), silence > Peers.silence
                else { continue }
                silent.append(connection)
            }
        }
        return silent
    }
}

extension Transport.Connection {
    /// Sends the state of this node in the form that the program at the other end can read.
    func report(_ state: PeerState) {
        post(.peer(.state(state)), .control)
    }
}
