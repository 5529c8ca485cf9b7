import Records
import Roles
import StoreFixtures
import TerritoryShard
import Testing

struct DiscrepancyCandidateTests {
    @Test func aDismissedRecordReturnsOnlyAfterAChange() throws {
        let scratch = try Scratch()
        var bench = try StoreBench(scratch)
        let store = bench.store
        func page(after: LogAddress = LogAddress(packed: 0), editions: Int = 1) throws -> TerritoryStore.CandidatePage {
            try store.discrepancyCandidates(after: after, limit: 9, editions: editions)
        }
        func dismissAll(_ page: TerritoryStore.CandidatePage) -> [EntryIndex] {
            for opening in page.openings { store.dismiss(opening, of: page) }
            return page.openings.map(\.index)
        }
        _ = try bench.submit([
            Fixture.draft(0), Fixture.draft(1), Fixture.draft(3, act: .correct, of: 0),
            Fixture.draft(4, act: .correct, of: 1),
        ])
        #expect(try dismissAll(page(after: LogAddress(author: AuthorNumber(4), index: 1))) == [2])
        let stale = try page()
        _ = try bench.submit([Fixture.draft(6, act: .correct, of: 0)])
        #expect(dismissAll(stale) == [1, 2])
        #expect(try dismissAll(page()) == [1], "the record has changed while it was read")
        #expect(try page().openings.isEmpty)
        var loss = TerritoryTurn()
        loss.taken = [.givenUp(after: LogAddress(author: .centre, index: 0))]
        try store.commit(loss)
        #expect(try dismissAll(page()) == [1, 2])
        #expect(try dismissAll(page(editions: 2)) == [1, 2])
    }
}
