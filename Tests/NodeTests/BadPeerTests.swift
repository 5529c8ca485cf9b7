@testable import CentreState
import Consensus
import Contract
import Foundation
import Logging
@testable import Node
@testable import NodeBase
import Records
import ServiceLifecycle
import Storage
import Synchronization
import TestSupport
import Testing
import Transport
import Uplink
import Vault
import Wire

/// Forbidden messages to a node of the centre. Each one is refused and counted, has no effect, and is logged once a
/// minute for each reason of a sender.
///
/// The tests connect by TLS to a real node, mostly with a certificate of its authority.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct BadPeerTests {
    /// Captured lines of a node's log.
    final class CapturedLog: Sendable {
        private struct Line {
            var message: String
            var metadata: String
        }

        private let lines = Mutex<[Line]>([])

        func add(_ message: String, metadata: String) {
            lines.withLock { $0.append(Line(message: message, metadata: metadata)) }
        }

        func messages(with text: String) -> [String] {
            lines.withLock { $0.map(\.message).filter { $0.contains(text) } }
        }

        /// Returns true if messages of this sender were refused, and each reason was logged once.
        func hasEachRefusalOnce(of sender: String) -> Bool {
            let refusals = lines.withLock { lines in
                lines.filter { $0.message.contains("is refused") && $0.metadata.contains(sender) }.map(\.message)
            }
            return !refusals.isEmpty && Set(refusals).count == refusals.count
        }
    }

    struct Handler: LogHandler {
        let captured: CapturedLog
        var metadata: Logger.Metadata = [:]
        var logLevel = Logger.Level.notice

        subscript(metadataKey key: String) -> Logger.Metadata.Value? {
            get { metadata[key] }
            set { metadata[key] = newValue }
        }

        func log(event: LogEvent) {
            captured.add("\(event.message)", metadata: event.metadata.map { "\($0)" } ?? "")
        }
    }

    /// Centre with one node that runs in this process, and the key of its authority.
    final class Centre {
        let folder: TemporaryFolder
        let port: Int
        let captured = CapturedLog()
        let house: LocalNodeFactory
        let node: any RunningNode
        let cluster: [UInt8]
        let authority: Authority
        private let running: Task<Void, any Error>

        static var now: UInt64 { UInt64(Date().timeIntervalSince1970) }

        /// - Parameter life: life of the node's first certificate, or nil for a new certificate.
        init(life: CertificateLife? = nil, doesOwnWork: Bool = true) async throws {
            let folder = try TemporaryFolder()
            self.folder = folder
            port = try Ports.free()
            let captured = captured
            house = LocalNodeFactory(logger: Logger(label: "test") { _ in Handler(captured: captured) })
            let path = folder.path("centre-1")
            let made = try await house.initCentre(
                directory: path, name: "centre-1", listen: "127.0.0.1:\(port)", http: nil, secretFile: nil)
            cluster = try #require(Hex.decode(made.cluster))
            let directory = NodeDirectory(path)
            let keyring = try Keyring(
                path: directory.keyring, slot: directory.epochSlot,
                owner: FileOwner(cluster: cluster, node: "centre centre"),
                secret: try TestFile.bytes(directory.secret),
                draw: { count in (0..<count).map { _ in UInt8.random(in: 0...255) } })
            let key = String(decoding: try #require(try keyring.secret("authority")), as: UTF8.self)
            try keyring.close()
            let pem = String(decoding: try TestFile.bytes(directory.authority), as: UTF8.self)
            let base64 = pem.split(separator: "\n").filter { !$0.hasPrefix("-----") }.joined()
            authority = try Authority(
                cluster: cluster, certificate: [UInt8](try #require(Data(base64Encoded: base64))), keyPEM: key)
            if let life { try authority.date(directory, cluster: cluster, life) }
            let node = try await house.open(OpenOptions(directory: path, doesOwnWork: doesOwnWork))
            self.node = node
            running = Task { try await node.run() }
            // The first entries are an empty one, the start of the lead and the node's address.
            try await until("the centre leads and has applied its first three entries") {
                let (standing, status) = (try await self.standing(), try await node.nodeStatus())
                return standing.leader == "centre-1" && standing.members.allSatisfy { $0.applied >= 3 }
                    && status.state == "serving"
            }
        }

        func close() async throws {
            await node.stop()
            try await running.value
        }

        func standing() async throws -> CentreStatusAnswer {
            guard case .centre(let status) = try await node.clusterStatus() else { throw Wrong() }
            return status
        }

        struct Wrong: Error {}

        /// Also waits for the end of the running apply, whose rows are readable before the search index has them.
        func until(_ what: String, _ holds: () async throws -> Bool) async throws {
            for _ in 0..<400 {
                if try await holds() {
                    // A trial waits for the applier. It fails if the test has closed or damaged the store.
                    try? (node as? CentreService)?.store.undoing { _ in }
                    return
                }
                try await Task.sleep(for: .milliseconds(25))
            }
            Issue.record("this did not happen in time: \(what)")
        }

        func untilConnected(_ territory: any RunningNode) async throws {
            try await until("the territory is connected") {
                guard case .territory(let status) = try await territory.clusterStatus() else { throw Wrong() }
                return status.isConnected
            }
        }

        func refused() async throws -> UInt64 { try await node.nodeStatus().refusedMessages }

        /// Returns the identity of a node of the centre, signed by this cluster's authority or by `other`.
        func identity(number: UInt64, name: String, by other: Authority? = nil) throws -> Identity {
            let authority = other ?? authority
            let key = try NodeKey.make(name: name)
            let certificate = try authority.sign(
                request: key.signingRequest,
                as: PeerName(cluster: cluster, role: .centre, place: "centre.\(number)", name: name),
                nowSeconds: Self.now)
            return try Identity(
                cluster: cluster, certificates: [certificate, authority.certificate], keyPEM: key.keyPEM,
                authorities: [self.authority.certificate])
        }

        func dial(_ identity: Identity) async throws -> Transport.Connection {
            try await Dialer.connect(
                host: "127.0.0.1", port: port, cluster: cluster, identity: identity,
                trust: .authorities([authority.certificate]))
        }

        /// Sends messages on one connection, and waits until all of them are refused.
        func expectRefusal(of messages: [Message], from identity: Identity) async throws {
            let before = try await refused()
            let line = try await dial(identity)
            for message in messages { line.post(message, .control) }
            try await until("\(messages.count) are refused") {
                try await refused() >= before + UInt64(messages.count)
            }
            #expect(try await refused() == before + UInt64(messages.count))
            line.close("all messages are refused")
        }

        /// Returns a token with which one node can join.
        func token(_ role: String = "territory", _ territory: String = "KZ-75") async throws -> String {
            let request = TokenIssueRequest(role: role, territory: territory, ttlSeconds: 600)
            return try TokenAnswer(json: try await ask(.issueToken, request)).token
        }

        /// Joins centre-2, which never runs.
        func joinSecond() async throws {
            _ = try await house.join(
                JoinOptions(
                    directory: folder.path("centre-2"), token: try await token("centre", ""), name: "centre-2",
                    listen: "127.0.0.1:\(try Ports.free())", http: nil, peer: nil, secretFile: nil))
        }

        /// Adds centre-2 as a learner and returns its number. The test sends messages in its name.
        func learner() async throws -> UInt64 {
            try await joinSecond()
            try await add("centre-2")
            let members = try GroupMemberAnswer.list(try await ask(.listMembers))
            return try #require(members.first { $0.name == "centre-2" }).number
        }

        func add(_ member: String) async throws {
            _ = try await ask(
                .changeMembers, MemberChangeRequest(verb: .add, nodes: [member], isDryRun: false, force: ""))
        }

        func ask(
            _ operation: Contract.Operation, _ request: (any ContractValue)? = nil
        ) async throws -> JSONValue {
            try await node.ask(ServiceCall(operation, body: request?.bytes ?? [], caller: Self.operatorsOwn))
        }

        static let operatorsOwn = Caller(officer: "operator", basis: "", purpose: "")
    }

    static func raft(
        from: UInt64 = 9, to: UInt64 = 1, term: UInt64, _ body: RaftMessage.Body
    ) -> Message {
        .consensus(RaftMessage(from: ReplicaID(from), to: ReplicaID(to), term: Term(term), body: body))
    }

    static func append(at index: UInt64, term: UInt64) -> RaftMessage.Body {
        let previous = LogPosition(index: LogIndex(index), term: Term(term))
        return .append(
            .init(
                previous: previous,
                entries: [RaftEntry(index: previous.index.next, term: Term(term), payload: .proposal([1]))],
                commit: previous.index.next, acknowledged: 0))
    }

    @Test func messagesFromAnUnknownNumberChangeNothing() async throws {
        let centre = try await Centre()
        let before = try await centre.standing()
        let stranger = try centre.identity(number: 9, name: "centre-9")
        let last = LogPosition(index: LogIndex(1 << 40), term: 40)
        let digest = Digest.of([1])
        try await centre.expectRefusal(
            of: [
                Self.raft(term: before.term + 3, .requestVote(last: last, transfer: true)),
                Self.raft(term: before.term + 3, .requestPreVote(last: last)),
                Self.raft(term: before.term + 3, Self.append(at: 1, term: 1)),
                Self.raft(term: before.term + 3, .heartbeat(.init(commit: 3, acknowledged: 0, round: 1))),
                Self.raft(term: before.term + 3, .timeoutNow),
                Self.raft(term: before.term, .staleTerm),
                .peer(.keys(number: 1, KeyringCopy(secrets: [.init(name: "authority", bytes: [1])]))),
                .peer(.keysWanted), .peer(.copyWanted(digest: digest, offset: 0)),
                .peer(
                    .copyOffered(
                        StoreSnapshot(
                            head: SnapshotHead(mark: last, membership: Membership(voters: [9])), bytes: 1,
                            digest: digest))),
            ], from: stranger)
        let after = try await centre.standing()
        #expect(after.term == before.term && after.leader == "centre-1")
        #expect(after.members.map(\.applied) == before.members.map(\.applied))
        #expect(
            centre.captured.hasEachRefusalOnce(of: "number 9") || centre.captured.hasEachRefusalOnce(of: "centre-9"))
        try await centre.close()
    }

    @Test func messagesUnderANumberOrNameOfAnotherNodeAreRefused() async throws {
        let centre = try await Centre()
        let term = try await centre.standing().term
        let nine = try centre.identity(number: 9, name: "centre-9")
        let lies: [Message] = [
            Self.raft(from: 1, term: term, .staleTerm), Self.raft(from: 2, term: term + 1, Self.append(at: 1, term: 1)),
            Self.raft(to: 5, term: term, .vote(granted: true)),
            .peer(.state(PeerState(replica: 1, name: "centre-9", address: "h:1", applied: 1, term: 1, leader: 9))),
            .peer(
                .state(
                    PeerState(
                        replica: 9, name: "centre-1", address: "h:1", applied: 1, term: 1, leader: 9, generation: 7))),
        ]
        try await centre.expectRefusal(of: lies + lies + lies, from: nine)
        #expect(centre.captured.hasEachRefusalOnce(of: "centre-9"))
        #expect(try await centre.standing().term == term)
        // A node refuses its own number, even in a certificate of the right authority.
        let line = try await centre.dial(try centre.identity(number: 1, name: "centre-1"))
        await line.waitUntilClosed()
        try await centre.close()
    }

    @Test func impossibleMessagesOfAMemberAreRefusedAndRepeatedOnesAreIgnored() async throws {
        let centre = try await Centre()
        let number = try await centre.learner()
        let identity = try centre.identity(number: number, name: "centre-2")
        let before = try await centre.standing()
        let term = before.term
        try await centre.expectRefusal(
            of: [
                Self.raft(from: number, term: 1 << 50, .staleTerm),
                Self.raft(from: number, term: 1 << 50, Self.append(at: 1, term: 1 << 50)),
                Self.raft(from: number, term: term, .appended(match: LogIndex(1 << 40))),
                Self.raft(from: number, term: term, Self.append(at: 1, term: term)),
                Self.raft(from: number, term: term, .heartbeat(.init(commit: 1, acknowledged: 0, round: 1))),
            ], from: identity)
        // Old and repeated messages are normal in Raft. They are ignored and not counted as refused.
        let line = try await centre.dial(identity)
        for _ in 0..<200 {
            line.post(Self.raft(from: number, term: term, .appended(match: 0)), .control)
            line.post(Self.raft(from: number, term: 0, .vote(granted: true)), .control)
        }
        line.close("all messages are sent")
        // A term above the limit of the format cannot be decoded, so the node closes the connection.
        let refused = try await centre.refused()
        let broken = try await centre.dial(identity)
        broken.post(Self.raft(from: number, term: 1 << 60, .staleTerm), .control)
        await broken.waitUntilClosed()
        try await centre.until("it is counted") { try await centre.refused() == refused + 1 }
        let after = try await centre.standing()
        #expect(after.term == term && after.leader == "centre-1")
        #expect(centre.captured.hasEachRefusalOnce(of: "centre-2"))
        try await centre.close()
    }

    @Test func aMessageOfAWrongTypeClosesTheConnection() async throws {
        let centre = try await Centre()
        let nine = try centre.identity(number: 9, name: "centre-9")
        let before = try await centre.refused()
        let wrong: [Message] = [
            .uplink(.keepAlive(wallMilliseconds: 1, backlog: 0)), .centre(CentreMap(addresses: [], isLeader: true)),
        ]
        for message in wrong {
            let line = try await centre.dial(nine)
            line.post(message, .control)
            await line.waitUntilClosed()
        }
        try await centre.until("both are counted") { try await centre.refused() == before + 2 }
        #expect(centre.captured.hasEachRefusalOnce(of: "centre-9"))
        try await centre.close()
    }

    @Test func aCertificateOfAnotherAuthorityIsRefusedAndLoggedOnce() async throws {
        let centre = try await Centre()
        let before = try await centre.refused()
        let foreign = try Authority(cluster: centre.cluster, nowSeconds: Centre.now)
        let identity = try centre.identity(number: 9, name: "centre-9", by: foreign)
        for _ in 0..<5 {
            await #expect(throws: TransportError.self) { try await centre.dial(identity) }
        }
        try await centre.until("each is counted") { try await centre.refused() == before + 5 }
        #expect(centre.captured.hasEachRefusalOnce(of: "127.0.0.1"))
        try await centre.close()
    }
}
