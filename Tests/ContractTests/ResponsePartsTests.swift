import Contract
import NodeBase
import Synchronization
import Testing

@testable import Portal

@Suite(.timeLimit(.minutes(5)))
struct ResponsePartsTests {
    private static let key = ForwardedClients.Key(asker: .territory("KZ-75"), ticket: "a")
    private static let response = (0..<100_000).map { UInt8($0 % 251) }

    private func holds(_ parts: ResponseParts, for asker: ForwardingPeer = Self.key.asker) -> Bool {
        parts.part(for: Array("part\na 0 1".utf8), from: asker) != Array("part\n".utf8)
    }

    @Test(arguments: [NodeIdentity.Role.territory("KZ-75"), .centre])
    func aCheckPassesBetweenThePartsOfLargeLists(role: NodeIdentity.Role) async throws {
        let centre = Answering(node: try FakeNode(findingCount: 20_000))
        let asker: ForwardingPeer = role == .centre ? .centre("centre-2") : Self.key.asker
        let (requests, requested) = AsyncStream.makeStream(of: CheckedContinuation<Void, Never>.self)
        let inTransit = Mutex(0)
        let node = try FakeNode(role: role) { request in
            let response = await Forwarding.answer(request, from: asker, by: centre)
            guard response.count > PartSize.smallest else { return response }
            inTransit.withLock { $0 += 1 }
            await withCheckedContinuation { requested.yield($0) }
            inTransit.withLock { $0 -= 1 }
            return response
        }
        let answering = Answering(node: node)
        let list = try Question("GET", "/v1/findings")
        let check = try Question(
            "POST", "/v1/persons/find", #"{"iin":"850707100017","basis":"case 1","purpose":"check"}"#)
        let lists = Task {
            defer { requested.finish() }
            async let other = answering.answer(list)
            return await [answering.answer(list), other]
        }
        var count = 0
        for await part in requests {
            #expect(await answering.answer(check).status == 200)
            let parts = inTransit.withLock { $0 }
            #expect(parts == 1)
            count += 1
            part.resume()
        }
        #expect(count >= 6)
        let expected = await centre.answer(list).body
        for reply in await lists.value { #expect(reply.status == 200 && reply.body == expected) }
    }

    @Test func aResponseIsHeldOnlyForItsReceiverAndUntilItsLastPart() async throws {
        let parts = ResponseParts(capacity: Self.response.count)
        let node = try FakeNode(role: .territory("KZ-75")) { parts.part(for: $0, from: Self.key.asker) ?? [] }
        let offer = parts.offer(Self.response, as: Self.key)
        #expect(!holds(parts, for: .territory("KZ-39")) && holds(parts))
        #expect(parts.offer(Self.response, as: .init(asker: Self.key.asker, ticket: "b")) == Self.response)
        #expect(try await parts.complete(offer, ticket: "a", through: node, for: nil) == Self.response)
        let error = await #expect(throws: NodeError.self) {
            try await parts.complete(offer, ticket: "a", through: node, for: nil)
        }
        #expect(error?.code == .timedOut)
    }

    @Test func aTransferEndsWhenItsClientLeaves() async throws {
        let (centre, client) = (ForwardedClients(), ClientPresence())
        let node = try FakeNode(role: .territory("KZ-75")) { request in
            #expect(!client.hasLeft)
            client.leave()
            return centre.parts.part(for: request, from: Self.key.asker) ?? []
        }
        let offer = centre.parts.offer(Self.response, as: Self.key)
        await #expect(throws: NodeError.self) {
            try await ResponseParts().complete(offer, ticket: "a", through: node, for: client)
        }
        #expect(centre.cancel(ForwardedClients.cancellation(of: "a"), from: Self.key.asker))
        #expect(!holds(centre.parts))
    }

    @Test func anAbandonedResponseExpires() async throws {
        let parts = ResponseParts(lifetime: .zero)
        #expect(parts.offer(Self.response, as: Self.key) != Self.response)
        while holds(parts) { try await Task.sleep(for: .milliseconds(10)) }
    }

    @Test(arguments: [(32, 50, 16), (1_000, 20, 256), (1_000, 600, 512), (100_000, 1, 1_024)])
    func partsFollowTheSpeedOfTheLink(bytesPerMillisecond: Int, latency: Int, kibibytes: Int) {
        var size = PartSize()
        var largest = 0
        for _ in 0..<20 {
            size.adapt(to: .milliseconds(latency + size.bytes / bytesPerMillisecond))
            largest = max(largest, size.bytes)
        }
        #expect(largest == kibibytes << 10 && size.bytes >= largest / 2)
    }
}
