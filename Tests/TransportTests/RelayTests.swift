import TestSupport
import Testing
import Transport
import Uplink
import Wire

/// Connections that pass through one listener to another.
@Suite(.timeLimit(.minutes(5)))
struct RelayTests {
    private static let ticket = [UInt8](repeating: 7, count: Relays.ticketBytes)

    private func dial(_ follower: Transport.Listener, _ ticket: [UInt8], _ cluster: Cluster) async throws -> Connection
    {
        try await Dialer.connect(
            host: "127.0.0.1", port: follower.port, cluster: cluster.id, identity: cluster.territory(),
            trust: .authorities([cluster.authority.certificate]), ticket: ticket)
    }

    @Test func theLeaderSeesTheTerritorysOwnCertificateAndAllItsBytes() async throws {
        let cluster = try Cluster()
        let (follower, leader) = (try await cluster.listen(), try await cluster.listen())
        follower.relays.offer(Self.ticket, to: "kz-75-1", host: "127.0.0.1", port: leader.port)
        async let accepted = Cluster.first(of: leader)
        let caller = try await dial(follower, Self.ticket, cluster)
        let centre = try #require(await accepted)
        #expect(centre.peer?.role == .territory)

        // More than the buffers of the sockets hold, so the relay must pause its reads.
        var dice = Dice(seed: 7)
        let noise = (0..<1_000_000).map { _ in UInt8(truncatingIfNeeded: dice.next()) }
        let sent = (1...24).map { Message.uplink(.question(number: $0, bytes: noise)) }
        for message in sent { caller.post(message) }
        var upward = centre.messages.makeAsyncIterator()
        for message in sent { #expect(try await upward.next() == message) }

        let refusal = Message.uplink(.refused(Refusal(code: .overloaded, reason: "last words")))
        centre.post(refusal)
        centre.close("done")
        var downward = caller.messages.makeAsyncIterator()
        #expect(try await downward.next() == refusal)
        await caller.waitUntilClosed()
        for listener in [follower, leader] { await listener.close() }
    }

    @Test func onlyTheNewestTicketOfAHolderWorksAndOnlyOnce() async throws {
        let cluster = try Cluster()
        let (follower, leader) = (try await cluster.listen(), try await cluster.listen())
        let newer = Self.ticket.map { $0 + 1 }
        for ticket in [Self.ticket, newer] {
            follower.relays.offer(ticket, to: "kz-75-1", host: "127.0.0.1", port: leader.port)
        }
        await #expect(throws: TransportError.self) { try await dial(follower, Self.ticket, cluster) }
        try await dial(follower, newer, cluster).close("done")
        await #expect(throws: TransportError.self) { try await dial(follower, newer, cluster) }
        for listener in [follower, leader] { await listener.close() }
    }

    @Test func aRelayToAStoppedLeaderFailsAndItsBytesAreCounted() async throws {
        let cluster = try Cluster()
        let (follower, leader) = (try await cluster.listen(), try await cluster.listen())
        await leader.close()
        follower.relays.offer(Self.ticket, to: "kz-75-1", host: "127.0.0.1", port: leader.port)
        var wasted = Traffic()
        let connection = try? await Dialer.connect(
            host: "127.0.0.1", port: follower.port, cluster: cluster.id, identity: cluster.territory(),
            trust: .authorities([cluster.authority.certificate]), ticket: Self.ticket, onFailure: { wasted = $0 })
        #expect(connection == nil)
        #expect(wasted.wireOut > 100)
        await follower.close()
    }
}
