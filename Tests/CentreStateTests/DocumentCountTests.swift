import Testing

@testable import CentreState
@testable import Storage

extension CentreFixture {
    /// Compares the number of documents in memory with the table.
    func compareDocumentCount() {
        _ = try? store.file.read { connection in
            let counted = try connection.row("SELECT count(*) FROM confirmed") { UInt64($0.integer(0)) }
            #expect(try store.documentCount.read(connection) == counted)
        }
    }
}

struct DocumentCountTests {
    /// The test deletes the rows itself, so only a new scan would miss them.
    @Test func theExportCountsTheDocumentsOnlyOnceAfterAStart() throws {
        let fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        for name in ["W1", "W2"] { _ = almaty.registerWanted(name) }
        try fixture.send(almaty)
        try fixture.reopen()
        #expect(try CentreExport(fixture.store).documentCount() == 2)
        try fixture.damage("DELETE FROM confirmed")
        #expect(try CentreExport(fixture.store).documentCount() == 2)
        try fixture.reopen()
        #expect(try CentreExport(fixture.store).documentCount() == 0)
    }
}
