import Law
import Testing

@testable import CentreState

@Suite final class ConflictIndexTests {
    private struct ReadFailure: Error {}

    private let index = ConflictIndex(limit: 3)
    private var plates: [Int64: String] = [1: "A1", 2: "B2"]
    private var reads: [Int64] = []
    private var isFailing = false

    @Test func aLookupReadsOnlyTheRecordsThatHaveChanged() throws {
        #expect(try find("A1").anchors == [1])
        #expect(try find("B2").anchors == [2] && reads.isEmpty)
        commit(2, "A1")
        #expect(try find("A1").anchors == [1, 2] && reads == [2])
        commit(1, nil)
        #expect(try find("A1").anchors == [2] && find("B2").anchors.isEmpty)
    }

    @Test func neitherAnOpenTransactionNorAFailedReadLosesAChange() throws {
        index.noteChange(of: 3)
        #expect(try find("C3").anchors.isEmpty)
        plates[3] = "C3"
        #expect(try find("C3").anchors == [3])
        commit(1, "C3")
        isFailing = true
        #expect(throws: ReadFailure.self) { try self.find("C3") }
        isFailing = false
        #expect(try find("C3").anchors == [1, 3])
    }

    @Test func resultsArePartialWhileThereAreTooManyConflicts() throws {
        commit(3, "C3")
        commit(4, "D4")
        #expect(try find("D4").isPartial)
        commit(1, nil)
        _ = try find("D4")
        #expect(try find("D4").anchors == [4] && !find("D4").isPartial)
    }

    @Test func aLookupReadsOnlyTheRecordsThatTheBackgroundTaskHasNotLoaded() throws {
        func load() -> Bool {
            index.load(1, list: { _ in [1, 2] }, read: { .init(terms: [.plate(plates[$0] ?? "")], isComplete: true) })
        }
        #expect(load())
        #expect(try find("A1").anchors == [1] && reads.count == 1)
        commit(2, "A1")
        #expect(!load())
        #expect(try find("A1").anchors == [1, 2] && reads.isEmpty)
    }

    private func commit(_ anchor: Int64, _ plate: String?) {
        index.noteChange(of: anchor)
        plates[anchor] = plate
        index.endTransaction()
    }

    private func find(_ plate: String) throws -> (anchors: [Int64], isPartial: Bool) {
        func list(_ limit: Int) throws -> [Int64] { Array(plates.keys.sorted().prefix(limit)) }
        func read(_ anchor: Int64) throws -> ConflictIndex.Content? {
            if isFailing { throw ReadFailure() }
            reads.append(anchor)
            return plates[anchor].map { ConflictIndex.Content(terms: [.plate($0)], isComplete: true) }
        }
        reads = []
        return try index.candidates(with: [.plate(plate)], list: list, read: read)
    }
}
