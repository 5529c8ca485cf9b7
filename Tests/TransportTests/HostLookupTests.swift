import Foundation
import Synchronization
import Testing
import Transport

/// Host names with several addresses, and resolvers that are slow or down.
@Suite(.timeLimit(.minutes(2)))
struct HostLookupTests {
    private func dial(_ port: Int, _ cluster: Cluster, resolvingTo addresses: [String]?) async throws -> Connection {
        var configuration = Configuration()
        configuration.lookup = HostLookup { _ in addresses }
        return try await Dialer.connect(
            host: "centre.test", port: port, cluster: cluster.id, identity: cluster.territory(),
            trust: .authorities([cluster.authority.certificate]), configuration: configuration)
    }

    @Test func aClosedPortAndAForeignServerDoNotHideTheNextAddress() async throws {
        let cluster = try Cluster()
        let listener = try await cluster.listen()
        let foreign = try await Listener.bind(host: "127.0.0.3", port: listener.port, identity: Cluster(2).centre())
        let connection = try await dial(listener.port, cluster, resolvingTo: ["127.0.0.2", "127.0.0.3", "127.0.0.1"])
        #expect(connection.peer?.cluster == cluster.id)
        connection.close("done")
        for one in [listener, foreign] { await one.close() }
    }

    @Test(arguments: [[String]?.none, []]) func aFailedLookupIsAnUnknownHost(result: [String]?) async throws {
        let error = await #expect(throws: TransportError.self) { try await dial(1, Cluster(), resolvingTo: result) }
        #expect(error?.description.contains("the host name is unknown") == true)
    }

    @Test func aHungResolverRunsOnceAndKnownAddressesStayInUse() async {
        let (calls, release) = (Counter(), DispatchSemaphore(value: 0))
        let lookup = HostLookup { _ in
            if calls.value.add(1, ordering: .relaxed).newValue > 1 { release.wait() }
            return ["127.0.0.1", "127.0.0.2"]
        }
        #expect(await lookup.addresses(of: "a.test") == ["127.0.0.1", "127.0.0.2"])
        lookup.prefer("127.0.0.2", for: "a.test")
        for _ in 0..<3 { #expect(await lookup.addresses(of: "a.test") == ["127.0.0.2", "127.0.0.1"]) }
        let count = calls.value.load(ordering: .relaxed)
        #expect(count <= 2)
        release.signal()
    }

    @Test func aFirstLookupEndsAtItsTimeLimit() async {
        let release = DispatchSemaphore(value: 0)
        let lookup = HostLookup(timeout: .milliseconds(20)) { _ in
            release.wait()
            return ["127.0.0.1"]
        }
        #expect(await lookup.addresses(of: "a.test") == [])
        release.signal()
    }

    @Test(arguments: [
        ("a.test", "192.0.2.1 127.0.0.2 127.0.0.3", true, "127.0.0.2 127.0.0.3"),
        ("a.test", "127.0.1.1", false, "0.0.0.0"), ("a.test", "127.0.0.1", true, "0.0.0.0"),
        ("alias.test", "127.0.0.1", false, "127.0.0.1"), ("localhost", "127.0.0.1", true, "127.0.0.1"),
        ("127.0.1.1", "", true, "127.0.1.1"),
    ])
    func aServerListensWhereOthersReachItsName(host: String, resolved: String, isForNodes: Bool, bound: String) async {
        let lookup = HostLookup { _ in resolved.split(separator: " ").map(String.init) }
        #expect(await lookup.listenAddresses(for: host, isForNodes: isForNodes).joined(separator: " ") == bound)
    }

    private final class Counter: Sendable { let value = Atomic(0) }
}
