import Foundation
import Records
import Roles
@testable import Storage
import StoreFixtures
import Synchronization
import Testing
import Vault

@Suite struct IndexTests {
    /// Sizes with which merges of two levels come from some 4,000 documents.
    private static let small: IndexLimits = {
        var limits = IndexLimits()
        (limits.stagedDocuments, limits.blockBytes, limits.blocksPerSlice) = (64, 1_000, 64)
        return limits
    }()

    @Test func theFilterOfASmallRunPassesItsKeysAndFewOthers() {
        let keys = (0..<40_000).map { IndexKey(Fixture.identity($0)) }
        var filter = IndexFilter(rows: 20_000)
        for key in keys.prefix(20_000) { filter.insert(key) }
        let (own, others) = (keys.prefix(20_000).filter(filter.mayHold), keys.suffix(20_000).filter(filter.mayHold))
        #expect(own.count == 20_000)
        #expect(others.count < 50)
    }

    @Test func rowsThatAnEarlierReleaseAddsAreRecognised() throws {
        let scratch = try Scratch()
        let index = try open(scratch, Self.small)
        try index.insert([document(0)], upTo: [address(1)])
        try index.close()
        let again = try open(scratch, Self.small)
        #expect(!index.hasRowsOfEarlierRelease && !again.hasRowsOfEarlierRelease)
        try again.file.transaction { try $0.execute("UPDATE covered SET upto = 2 WHERE author = 4") }
        try again.close()
        #expect(try open(scratch, Self.small).hasRowsOfEarlierRelease)
    }

    @Test func lookupsAreExactThroughMemoryRunsAndMerges() throws {
        let scratch = try Scratch()
        let index = try open(scratch, Self.small)
        let count = 64 * 8 * 4 * 2 + 64 * 9 + 5
        var next = 0
        while next < count {
            let end = min(next + 50, count)
            try index.insert((next..<end).map(document), upTo: [address(end)])
            if next % 1_000 == 0 { while try index.work() {} }
            next = end
        }
        try check(index, upTo: count)
        while try index.work() {}
        try check(index, upTo: count)
        try index.close()
        let again = try open(scratch, Self.small)
        #expect(again.indexedUpTo(AuthorNumber(4)) == UInt64(count), "an orderly stop writes all rows")
        // A killed node inserts the last documents again from its log, some of them twice.
        try again.insert((count - 500..<count).map(document), upTo: [address(count)])
        try check(again, upTo: count)
    }

    /// The deleted terms fill whole blocks, and lie in memory, in runs and in a merge that has begun.
    @Test(arguments: [0, 9, 17, 1_000]) func deletedTermsStayDeletedThroughMergesAndARestart(slices: Int) throws {
        let scratch = try Scratch()
        var limits = Self.small
        (limits.stagedTerms, limits.blockBytes) = (64, 60)
        let index = try open(scratch, limits)
        let terms = (0..<530).map { NodeIndex.Term(token: Fixture.token($0 % 100), value: UInt64($0)) }
        for term in terms { try index.insert([], terms: [term], upTo: []) }
        for _ in 0..<slices { try index.work() }
        let (gone, kept) = (terms.filter { $0.value % 3 > 0 }, terms.filter { $0.value % 3 == 0 })
        try index.delete(gone)
        func values(_ index: NodeIndex) throws -> [UInt64] {
            try index.values(of: (0..<100).map(Fixture.token)).joined().sorted()
        }
        #expect(try values(index) == kept.map(\.value))
        for _ in 0..<1_000 { try index.work() }
        #expect(try values(index) == kept.map(\.value))
        try index.close()
        #expect(try values(open(scratch, limits)) == kept.map(\.value))
    }

    /// Regression: the order of the runs decided. It changed with each merge and with each start.
    @Test(arguments: [1, 10, 400]) func theNewestRowOfADocumentWinsHoweverItsRunsAreMerged(pause: Int) throws {
        let scratch = try Scratch()
        let index = try open(scratch, Self.small)
        var newest = document(0)
        for lot in 0..<130 {
            // The document moves to an earlier address now and then, so the greatest address is not the newest.
            newest.known.at = address(lot % 3 == 0 ? 10_000 - lot : 20_000 + lot)
            newest.known.opening = newest.known.at
            try index.insert([newest] + (1...64).map { document(lot * 64 + $0) }, upTo: [address(lot + 1)])
            if lot % pause == 0 { while try index.work() {} }
            let found = try index.known([newest.identity])[newest.identity]
            try #require(found?.at == newest.known.at, "lot \(lot)")
        }
        try index.close()
        let again = try open(scratch, Self.small)
        #expect(try again.known([newest.identity])[newest.identity] == newest.known)
        while try again.work() {}
        #expect(try again.known([newest.identity])[newest.identity] == newest.known)
    }

    /// A lookup reads each block once for all its documents.
    @Test func allDocumentsOfABlockAreFoundInOneLookup() throws {
        let scratch = try Scratch()
        let index = try open(scratch, Self.small)
        let documents = (0..<640).map(document)
        try index.insert(documents, upTo: [address(640)])
        while try index.work() {}
        let known = try index.known(documents.map(\.identity))
        #expect(documents.allSatisfy { known[$0.identity] == $0.known })
    }

    @Test func aTokenFindsAllItsNumbersInManyBlocks() throws {
        let scratch = try Scratch()
        let index = try open(scratch)
        let shared = Fixture.token(-7)
        for lot in 0..<12 {
            let terms = (0..<30_000).map { place in
                NodeIndex.Term(
                    token: place % 10 == 0 ? shared : Fixture.token(lot * 30_000 + place),
                    value: UInt64(lot * 30_000 + place))
            }
            try index.insert([], terms: terms, upTo: [address(lot + 1)])
            while try index.work() {}
        }
        let values = try index.values(of: [shared, Fixture.token(3), Fixture.token(-8)], limit: 100_000)
        #expect(values[0] == (0..<36_000).map { UInt64($0 * 10) })
        #expect(values[1] == [3])
        #expect(values[2].isEmpty)
        #expect(try index.values(of: [shared], limit: 5)[0].count == 5)
    }

    /// Voters base decisions on the answers of their indexes. These three contain the same numbers: one in memory, one
    /// partly in a run, and one that was rebuilt and received most numbers twice.
    @Test func answersDependOnlyOnTheInsertedNumbers() throws {
        let shared = Fixture.token(-7)
        let count = 10_100
        // The numbers are not ascending, like records of several territories.
        let terms = (0..<count).map { NodeIndex.Term(token: shared, value: UInt64($0 * 7 % count)) }
        let (half, overlap) = (count / 2, count / 4)
        let scratches = (try Scratch(), try Scratch(), try Scratch())
        let kept = try open(scratches.0)
        try kept.insert([], terms: terms, upTo: [])
        let written = try open(scratches.1)
        try written.insert([], terms: Array(terms[..<half]), upTo: [])
        try written.copy(to: scratches.1.file("copy.sqlite"))
        try written.insert([], terms: Array(terms[half...]), upTo: [])
        let rebuilt = try open(scratches.2)
        for start in [0, overlap, half] {
            try rebuilt.insert([], terms: Array(terms[start...]), upTo: [])
            try rebuilt.copy(to: scratches.2.file("copy.sqlite"))
        }
        let answers = try [kept, written, rebuilt].map { try $0.values(of: [shared])[0] }
        #expect(answers[0] == (0..<10_000).map { UInt64($0) })
        #expect(answers[1] == answers[0])
        #expect(answers[2] == answers[0])
        #expect(try written.values(of: [shared], limit: count + 1)[0].count == count)
    }

    @Test func aCorrectionIsKnownWithItsRecord() throws {
        let scratch = try Scratch()
        let index = try open(scratch)
        var correction = document(5)
        correction.known.record = Fixture.identity(1)
        correction.known.opening = address(2)
        try index.insert([document(1), correction], upTo: [address(6)])
        let known = try index.known([Fixture.identity(5), Fixture.identity(1), Fixture.identity(9)])
        #expect(known[Fixture.identity(5)] == correction.known)
        #expect(known[Fixture.identity(1)] == document(1).known)
        #expect(known.count == 2)
    }

    @Test func aDamagedIndexIsReplaced() throws {
        let scratch = try Scratch()
        try Data(repeating: 0x33, count: 20_000).write(to: URL(fileURLWithPath: scratch.file("index.sqlite")))
        let index = try open(scratch)
        #expect(index.indexedUpTo(AuthorNumber(4)) == 0)
        try index.insert([document(1)], upTo: [address(2)])
        #expect(try index.known([Fixture.identity(1)]).count == 1)
    }

    /// A changed byte was a wrong answer: the document was another one, or unknown.
    @Test func aChangedByteInABlockIsNoAnswer() throws {
        let scratch = try Scratch()
        let path = scratch.file("index.sqlite")
        let index = try open(scratch)
        let documents = (0..<3).map(document)
        try index.insert(documents, upTo: [address(3)])
        try index.close()
        // The first key of a block is also listed elsewhere.
        let middle = documents.map(\.identity).sorted { $0.high < $1.high }[1]
        let key = [middle.high, middle.low].flatMap { word in
            (0..<8).map { UInt8(truncatingIfNeeded: word >> ($0 * 8)) }
        }
        // The page gets a valid checksum, so only the block's own sum shows the change.
        let file = try Connection(path: path)
        var changed = 0
        for (id, block) in try file.rows("SELECT id, bytes FROM blocks", read: { ($0.integer(0), $0.bytes(1)) }) {
            guard let place = Data(block).range(of: Data(key)) else { continue }
            var bytes = block
            bytes[place.lowerBound] ^= 1
            try file.statement("UPDATE blocks SET bytes = ? WHERE id = ?").run(bytes, id)
            changed += 1
        }
        try file.close()
        #expect(changed > 0)
        let damaged = try open(scratch)
        let error = #expect(throws: StorageError.self) { try damaged.known([middle]) }
        #expect("\(try #require(error))".contains("is not what was written. No answer used this part."))
        #expect(throws: StorageError.self, "the node learns of it also if a query found the damage") {
            try damaged.work()
        }
        try damaged.close()
        let again = try open(scratch)
        #expect(again.indexedUpTo(AuthorNumber(4)) == 0)
        try again.insert(documents, upTo: [address(3)])
        #expect(try again.known([middle]).count == 1)
    }

    @Test func anIndexOfAnEarlierReleaseIsMadeAgain() throws {
        let scratch = try Scratch()
        let path = scratch.file("index.sqlite")
        let tables = """
            CREATE TABLE blocks(id INTEGER PRIMARY KEY, bytes BLOB NOT NULL);
            CREATE TABLE runs(
                run INTEGER PRIMARY KEY, tab INTEGER NOT NULL, level INTEGER NOT NULL, row_count INTEGER NOT NULL,
                fences BLOB NOT NULL, filter BLOB NOT NULL);
            CREATE TABLE covered(author INTEGER PRIMARY KEY, upto INTEGER NOT NULL);
            CREATE TABLE kinds(number INTEGER PRIMARY KEY, code TEXT NOT NULL);
            INSERT INTO covered VALUES(4, 7);
            """
        let former = try DatabaseFile(
            path: path, schema: Schema(kind: "index", steps: [tables]), owner: Fixture.owner, durability: .rebuildable)
        try former.close()
        let index = try open(scratch)
        #expect(index.deletion == "its format has no sums")
        #expect(index.indexedUpTo(AuthorNumber(4)) == 0)
        try index.close()
        #expect(try open(scratch).deletion == nil)
    }

    /// Regression: runs of half a million documents were never merged, and every lookup tests the filters of all runs.
    @Test func manyDocumentsMakeFewRuns() throws {
        let scratch = try Scratch()
        var limits = IndexLimits()
        limits.stagedDocuments = 4
        let index = try open(scratch, limits)
        let count = 4 * 8 * 4 * 16
        for start in stride(from: 0, to: count, by: 4) {
            try index.insert((start..<start + 4).map(document), upTo: [address(start + 4)])
            while try index.work() {}
        }
        #expect(index.state.withLock { $0.runs.map(\.count) } == [1, 0, 1], "documents, amendments, terms")
        try check(index, upTo: count)
    }

    @Test func tenTimesTheDocumentsLessThanDoubleTheMergingForEach() throws {
        let scratch = try Scratch()
        var limits = Self.small
        (limits.stagedDocuments, limits.blocksPerSlice) = (16, 2)
        let index = try open(scratch, limits)
        let slices = try [0..<512, 512..<5_120].map { places in
            for start in stride(from: places.lowerBound, to: places.upperBound, by: 16) {
                try index.insert((start..<start + 16).map(document), upTo: [address(start + 16)])
                while try index.work() {}
            }
            return index.worker.withLock { $0.slices }
        }
        #expect(slices[1] < 20 * slices[0], "\(slices)")
    }

    /// An orderly stop waits for the lots, and a merge of millions of documents takes minutes.
    @Test func aFullLotIsWrittenBeforeAMergeEnds() throws {
        let scratch = try Scratch()
        let index = try open(scratch, Self.small)
        let count = 64 * 8 * 4
        for start in stride(from: 0, to: count, by: 64) {
            try index.insert((start..<start + 64).map(document), upTo: [address(start + 64)])
        }
        func isMerging() -> Bool { index.worker.withLock { if case .merge? = $0.job { true } else { false } } }
        while !isMerging() { try #require(try index.work()) }
        try index.insert((count..<count + 64).map(document), upTo: [address(count + 64)])
        // The first slice writes the documents, and the second the terms.
        for _ in 0..<2 { try index.work() }
        #expect(index.indexedUpTo(AuthorNumber(4)) == UInt64(count + 64))
        #expect(index.worker.withLock { $0.paused != nil })
        while try index.work() {}
        try check(index, upTo: count + 64)
    }

    @Test func lookupsWorkWhileRunsAreMerged() async throws {
        let scratch = try Scratch()
        var limits = IndexLimits()
        limits.stagedDocuments = 1_024
        let index = try open(scratch, limits)
        let count = 1_024 * 32
        for start in stride(from: 0, to: count, by: 1_024) {
            try index.insert((start..<start + 1_024).map(document), upTo: [address(start + 1_024)])
            if start % 16_384 == 0 { while try index.work() {} }
        }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { while try index.work() {} }
            for reader in 0..<2 {
                group.addTask {
                    for number in stride(from: reader, to: count, by: 997) {
                        let known = try index.known([Fixture.identity(number)])
                        #expect(known[Fixture.identity(number)]?.at.index == UInt64(number + 1))
                    }
                }
            }
            try await group.waitForAll()
        }
    }

    private func open(_ scratch: Scratch, _ limits: IndexLimits = IndexLimits()) throws -> NodeIndex {
        try NodeIndex(path: scratch.file("index.sqlite"), owner: Fixture.owner, limits: limits)
    }

    private func address(_ index: Int) -> LogAddress {
        LogAddress(author: AuthorNumber(4), index: UInt64(index))
    }

    private func document(_ number: Int) -> NodeIndex.Document {
        let at = address(number + 1)
        let known = KnownDocument(
            at: at, content: Fixture.token(-number - 1), record: Fixture.identity(number), opening: at,
            number: Serial(year: 2026, serial: UInt32(number + 1)), kind: number % 2 == 0 ? "CR-1" : "AD-1")
        return NodeIndex.Document(
            identity: Fixture.identity(number), known: known,
            terms: [NodeIndex.Term(token: Fixture.token(number), value: UInt64(number))])
    }

    private func check(_ index: NodeIndex, upTo count: Int) throws {
        let probe = Array(stride(from: 0, to: count, by: 61)) + [count - 1]
        let known = try index.known(probe.map(Fixture.identity))
        for number in probe { #expect(known[Fixture.identity(number)] == document(number).known) }
        let absent = (count..<count + 2_000).map(Fixture.identity)
        #expect(try index.known(absent).isEmpty)
        let values = try index.values(of: probe.map(Fixture.token))
        #expect(values == probe.map { [UInt64($0)] })
    }
}
