import CentreState
import Records
import Testing

/// Lookups by document id across an upgrade.
@Suite struct DocumentTermTests {
    @Test(arguments: [4, 5])
    func theIndexIsUsedOnceItHasTheIDsOfAllDocuments(release: Int) throws {
        let fixture = try CentreFixture()
        let territory = try fixture.seat("KZ-75")
        func count(_ id: String) throws -> Int? { try fixture.store.records.anchors(document: id)?.count }
        territory.registerWanted("Cape Coxcomb 1")
        territory.amend(.cancel, "WN-1", record: ("MVD", "Cape Coxcomb 1"), "Order-7", [])
        try fixture.send(territory)
        try fixture.upgrade(from: release)
        #expect(try count("Order-7") == nil, "the derivation has not ended")
        try fixture.finishDeferredWork()
        territory.registerWanted("cAPE cOXCOMB 1")
        try fixture.send(territory)
        #expect(try ["САРЕ coxcomb 1", "order-7", "Order-8"].map(count) == [2, 1, 0])
        #expect(try fixture.store.check.accounts().holds)
    }
}
