import Logging
import TestSupport
import Testing
import Wire

@testable import NodeBase
@testable import Replication

/// Addresses of the centre's nodes.
struct CentreAddressTests {
    @Test(arguments: [("10.0.0.9:7510", "10.0.0.9", 7510), ("[::1]:80", "::1", 80), ("centre.kz:0", "centre.kz", 0)])
    func anAddressIsAHostAndAPort(text: String, host: String, port: Int) {
        let address = HostAndPort.parse(text)
        #expect(address?.host == host && address?.port == port)
    }

    @Test(arguments: ["", "centre", "centre:", ":7510", "[]:7510", "centre:65536", "centre:-1", "centre:port"])
    func aMalformedAddressIsRefused(text: String) {
        #expect(HostAndPort.parse(text)?.host == nil)
    }

    private let territory = NodeConfiguration(
        name: "kz-75-1", role: .territory, place: "KZ-75", cluster: "", author: 4, seat: 1, listen: nil, http: nil,
        centre: ["a:1"])

    @Test func centreUpdatesAreSavedLaterAfterAFailedWrite() throws {
        let folder = try TemporaryFolder()
        let directory = NodeDirectory(folder.path("kz-75-1"))
        try directory.create()
        let addresses = CentreAddresses(
            given: nil, territory, in: directory, logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
        let map = CentreMap(addresses: ["b:1"], isLeader: true, generation: 2)
        addresses.learn(map, at: "a:1")
        #expect(addresses.all == ["b:1"], "known, although there is no node.json to change")
        try territory.save(directory)
        addresses.learn(map, at: "a:1")
        let stored = try NodeConfiguration.load(directory)
        #expect(stored.centre == ["b:1"] && stored.centreGeneration == 2)
    }

    /// The given address stays the first, because it can be a tunnel. The others serve after a change of the leader.
    @Test func aGivenAddressIsDialledFirstAndThoseOfOtherNodesAfterIt() throws {
        let folder = try TemporaryFolder()
        let directory = NodeDirectory(folder.path("kz-75-1"))
        try directory.create()
        var pinned = territory
        (pinned.centre, pinned.centreIsPinned) = (["tunnel:1"], true)
        try pinned.save(directory)
        func opened(given: [String]? = nil) throws -> CentreAddresses {
            CentreAddresses(
                given: given, try NodeConfiguration.load(directory), in: directory,
                logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
        }
        let addresses = try opened()
        addresses.learn(CentreMap(addresses: ["a:1", "b:1", "c:1"], isLeader: true), at: "tunnel:1")
        #expect(addresses.dialled == ["tunnel:1", "b:1", "c:1"], "the tunnel leads to a:1")
        #expect(try opened().dialled == ["tunnel:1", "b:1", "c:1"], "the next start knows them")
        #expect(try opened(given: ["d:1"]).dialled == ["d:1"], "an operator can keep a copy away from the centre")
        addresses.learn(CentreMap(addresses: ["b:1", "a:1", "c:1"], isLeader: true), at: "b:1")
        #expect(addresses.dialled == ["tunnel:1", "b:1", "a:1", "c:1"])
        #expect(try NodeConfiguration.load(directory).centre == ["tunnel:1"])
    }

    @Test func aTerritoryKeepsTheLastFourFormerAddresses() {
        var configuration = territory
        for address in ["b:1", "c:1", "d:1", "e:1", "f:1"] { configuration.move(centreTo: [address]) }
        #expect(configuration.centre == ["f:1"])
        #expect(configuration.formerCentre == ["e:1", "d:1", "c:1", "b:1"])
        configuration.move(centreTo: ["d:1"])
        #expect(configuration.formerCentre == ["f:1", "e:1", "c:1", "b:1"], "an address in use is no former one")
    }
}
