import Storage
import TestSupport
import Testing

@testable import Node
@testable import NodeBase
@testable import Replication

struct UsedSeedTests {
    @Test func seedsOfEarlierSeatsAreDeletedAndThatOfTheNextSeatStays() async throws {
        let centre = try await BadPeerTests.Centre()
        let territory = try await CertificateTests.Territory(at: centre)
        try await territory.start()
        let files = try #require(territory.node as? TerritoryService).files
        let next = "seat after \(files.configuration.author)"
        for name in [next, next + " at copy", next + "0", "seat after 1"] { _ = try files.keyring.lastingSecret(name) }
        try TerritoryReseating.dropUsedSeeds(files)
        #expect(try files.keyring.names(withPrefix: "seat after ") == [next, next + " at copy"])
        try await territory.stop()
        try await centre.close()
    }
}
