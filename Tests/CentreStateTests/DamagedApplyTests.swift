import Consensus
import Foundation
import Roles
import Storage
import Testing
import Wire

@testable import CentreState

/// Applying entries to a store with a damaged page.
struct DamagedApplyTests {
    /// Returns a centre in which the page of the table `member` is damaged. An empty proposal does not read that table.
    private func damagedCentre() throws -> CentreFixture {
        let centre = try CentreFixture()
        let page = try #require(
            UInt64(try centre.rows("SELECT rootpage FROM sqlite_schema WHERE name = 'member'")[0][0]))
        try centre.reopen {
            let file = try FileHandle(forWritingTo: URL(fileURLWithPath: centre.storePath))
            try file.seek(toOffset: (page - 1) * UInt64(CentreSchema.pageBytes) + 4)
            try file.write(contentsOf: Data([0x55]))
            try file.close()
        }
        return centre
    }

    @Test func onlyAStoreWithCopiesStopsAtDamageThatAQueryHasMet() throws {
        let centre = try damagedCentre()
        #expect(throws: StorageError.self) { try centre.store.members() }
        try centre.apply([.own([])])
        let applied = try centre.store.applied()
        centre.store.stopApplyingAtDamage(true)
        let error = #expect(throws: StorageError.self) { try centre.apply([.own([])]) }
        #expect(error?.isPageDamage == true)
        #expect(try centre.store.applied() == applied)
    }

    @Test func aTransactionThatHasDroppedTheErrorDoesNotCommit() throws {
        let centre = try damagedCentre()
        let before = try centre.rows("SELECT stamp FROM applied")
        let error = #expect(throws: StorageError.self) {
            try centre.store.file.transaction { connection in
                _ = try? CentreStore.members(connection)
                try connection.execute("UPDATE applied SET stamp = stamp + 1")
            }
        }
        #expect(error?.isPageDamage == true)
        #expect(try centre.rows("SELECT stamp FROM applied") == before)
    }
}
