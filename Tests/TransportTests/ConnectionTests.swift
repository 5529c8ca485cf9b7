import TestSupport
import Testing
import Transport
import Uplink
import Vault
import Wire

@Suite(.serialized, .timeLimit(.minutes(2)))
struct ConnectionTests {
    /// Created once, because the tests measure the line and not the creation of bytes.
    static let noise: [UInt8] = {
        var dice = Dice(seed: 1)
        let block = (0..<65_536).map { _ in UInt8(truncatingIfNeeded: dice.next()) }
        // Every 64 KiB are changed throughout, so LZ4 finds nothing in its window.
        return (0..<64).flatMap { step in block.map { $0 ^ UInt8(step) } }
    }()

    static func question(_ number: UInt64, _ count: Int = 10) -> Message {
        .uplink(.question(number: number, bytes: Array(noise.prefix(count))))
    }

    @Test func bothEndsKnowEachOtherByTheirCertificates() async throws {
        let cluster = try Cluster()
        let (listener, centre, caller) = try await cluster.pair(as: cluster.territory())
        #expect(centre.peer == PeerName(cluster: cluster.id, role: .territory, place: "KZ-75", name: "kz-75-1"))
        #expect(caller.peer == PeerName(cluster: cluster.id, role: .centre, place: "centre", name: "centre-1"))
        #expect(centre.greeting.version == Limits.version)
        caller.close("done")
        await centre.waitUntilClosed()
        await listener.close()
    }

    /// The leader raises the group's level based on the levels that members send here.
    @Test func bothEndsSendTheirLevels() async throws {
        let cluster = try Cluster()
        var configuration = Configuration()
        configuration.level = Level(number: 2)
        configuration.groupLevel = { Level(number: 2) }
        let (listener, centre, caller) = try await cluster.pair(as: cluster.territory(), configuration: configuration)
        #expect(caller.greeting.level == Level(number: 2) && caller.greeting.groupLevel == Level(number: 2))
        #expect(centre.greeting.level == .newest && centre.greeting.groupLevel == .first)
        caller.close("done")
        await listener.close()
    }

    @Test(arguments: [CompressionEffort.quick, .dense])
    func messagesArriveWholeAndInOrderBothWays(density: CompressionEffort) async throws {
        let cluster = try Cluster()
        let (listener, centre, caller) = try await cluster.pair(as: cluster.territory(), density: density)
        var dice = Dice(seed: 8)
        let sent = (0..<60).map {
            Self.question(UInt64($0), [1, 50, 5_000, 70_000, 300_000, 3_000_000][dice.below(6)])
        }
        async let echo: Void = {
            for try await message in centre.messages { try await centre.send(message) }
        }()
        async let writing: Void = {
            for message in sent { try await caller.send(message) }
        }()
        var received: [Message] = []
        for try await message in caller.messages {
            received.append(message)
            if received.count == sent.count { break }
        }
        try await writing
        #expect(received == sent)
        let traffic = caller.traffic
        #expect(traffic.framesOut == sent.count + 1)
        #expect(traffic.rawOut == traffic.rawIn)
        #expect(traffic.wireOut < traffic.rawOut, "repeated words compress")
        caller.close("done")
        _ = try? await echo
        await listener.close()
    }

    /// The history is refilled many times, by frames of all sizes in mixed order, some of them uncompressed.
    @Test(arguments: 1...4 as ClosedRange<UInt64>)
    func denseFramesReadBackWhenTheHistoryIsRefilled(seed: UInt64) async throws {
        let cluster = try Cluster()
        let (listener, centre, caller) = try await cluster.pair(as: cluster.territory(), density: .dense)
        var dice = Dice(seed: seed)
        let sizes = [1, 20, 900, 30_000, 65_520, 65_536, 65_560, 200_000]
        let sent = (0..<120).map {
            Message.uplink(.question(number: UInt64($0), bytes: dice.material(sizes[dice.below(sizes.count)])))
        }
        async let writing: Void = {
            for message in sent { try await caller.send(message) }
        }()
        var received: [Message] = []
        for try await message in centre.messages {
            received.append(message)
            if received.count == sent.count { break }
        }
        try await writing
        #expect(received == sent, "seed \(seed)")
        await listener.close()
    }

    @Test func denseBytesAreFewerThanQuickOnes() async throws {
        var sent: [CompressionEffort: Int] = [:]
        for density in [CompressionEffort.quick, .dense] {
            let cluster = try Cluster()
            let (listener, centre, caller) = try await cluster.pair(as: cluster.territory(), density: density)
            var dice = Dice(seed: 6)
            let words = (0..<200).map { _ in (0..<12).map { _ in UInt8(truncatingIfNeeded: dice.next()) } }
            let text = (0..<40_000).flatMap { _ in words[dice.below(words.count)] }
            try await caller.send(.uplink(.question(number: 1, bytes: text)))
            for try await _ in centre.messages { break }
            sent[density] = caller.traffic.wireOut
            await listener.close()
        }
        let (quick, dense) = (try #require(sent[.quick]), try #require(sent[.dense]))
        #expect(dense * 10 < quick * 9, "\(dense) and \(quick)")
    }

    /// The counts include all bytes of TCP: the handshake, TLS records and frame headers.
    @Test func bothEndsCountTheSameBytesOnTheLine() async throws {
        let cluster = try Cluster()
        let (listener, centre, caller) = try await cluster.pair(as: cluster.territory())
        let before = caller.traffic.wireOut
        #expect(before > 500, "certificates were shown")
        try await caller.send(Self.question(1, 50_000))
        for try await _ in centre.messages { break }
        #expect(caller.traffic.wireOut - before > 50_000 + 9 + 3 * 22)
        #expect(centre.traffic.wireIn == caller.traffic.wireOut)
        await listener.close()
    }

    @Test func aSlowReaderDelaysTheSender() async throws {
        let cluster = try Cluster()
        let (listener, centre, caller) = try await cluster.pair(as: cluster.territory())
        let total = 200
        let sending = Task {
            for number in 0..<total { try await caller.send(Self.question(UInt64(number), 400_000)) }
        }
        // There is no reader yet. 80 MB do not fit into sockets and 8 messages, so the sender must wait. The reader
        // later finds every message.
        var numbers: [UInt64] = []
        for try await case .uplink(.question(let number, _)) in centre.messages {
            numbers.append(number)
            if numbers.count == 1 { #expect(caller.traffic.framesOut < total) }
            if numbers.count == total { break }
        }
        try await sending.value
        #expect(numbers == Array(0..<UInt64(total)))
        await listener.close()
    }

    @Test func controlGoesBeforeDataThatWaits() async throws {
        let cluster = try Cluster()
        let (listener, centre, caller) = try await cluster.pair(as: cluster.territory())
        // There is no reader yet. 8 messages wait for the reader and about 10 MB fit into sockets. All others wait in
        // the queue, even if posting them is slow.
        for number in 1...15 { caller.post(Self.question(UInt64(number), 4_000_000), .data) }
        caller.post(Self.question(99), .control)
        var order: [UInt64] = []
        for try await case .uplink(.question(let number, _)) in centre.messages {
            order.append(number)
            if order.count == 16 { break }
        }
        let place = try #require(order.firstIndex(of: 99))
        #expect(place < 15, "\(order)")
        #expect(order.filter { $0 != 99 } == Array(1...15))
        await listener.close()
    }

    @Test func aSenderWithTooLargeABacklogIsDisconnected() async throws {
        let cluster = try Cluster()
        let (listener, centre, caller) = try await cluster.pair(as: cluster.territory())
        for number in 1...60 { caller.post(Self.question(UInt64(number), 4_000_000), .data) }
        await caller.waitUntilClosed()
        await #expect(throws: TransportError.backlogFull) {
            for try await _ in caller.messages {}
        }
        _ = centre
        await listener.close()
    }

    @Test func aSilentPeerIsDisconnected() async throws {
        let cluster = try Cluster()
        var configuration = Configuration()
        configuration.silenceMilliseconds = 100
        let (listener, centre, caller) = try await cluster.pair(as: cluster.territory(), configuration: configuration)
        await #expect(throws: TransportError.silent(milliseconds: 100)) {
            for try await _ in centre.messages {}
        }
        await caller.waitUntilClosed()
        await listener.close()
    }

    @Test func aMessageAboveTheFrameIsRefusedAtItsSender() async throws {
        let cluster = try Cluster()
        let (listener, centre, caller) = try await cluster.pair(as: cluster.territory())
        await #expect(throws: TransportError.self) {
            let large = [UInt8](repeating: 1, count: Limits.frameBytes)
            try await caller.send(.uplink(.question(number: 1, bytes: large)))
        }
        try await caller.send(Self.question(2))
        var iterator = centre.messages.makeAsyncIterator()
        #expect(try await iterator.next() == Self.question(2))
        await listener.close()
    }

    @Test func anUnreachableAddressIsReported() async throws {
        let cluster = try Cluster()
        let listener = try await cluster.listen()
        let port = listener.port
        await listener.close()
        let error = await #expect(throws: TransportError.self) {
            try await cluster.dial(port, as: cluster.territory())
        }
        guard case .cannotReach = try #require(error) else {
            Issue.record("\(String(describing: error))")
            return
        }
    }

    @Test func aPortInUseIsReported() async throws {
        let cluster = try Cluster()
        let listener = try await cluster.listen()
        await #expect(throws: TransportError.self) {
            try await Transport.Listener.bind(host: "127.0.0.1", port: listener.port, identity: cluster.centre())
        }
        await listener.close()
    }
}
