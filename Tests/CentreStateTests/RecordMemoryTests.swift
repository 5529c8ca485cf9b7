import Law
import Records
import StoreBase
import TestSupport
import Testing
import Wire

/// Tests that a record has the same merge and the same versions with and without a `RecordMemory`.
struct RecordMemoryTests {
    private struct Document: OpenedDocument {
        var at: LogAddress
        var stamp: Stamp
        var entry: DocumentEntry
        var opened: [OpenedBlock] = []
        var memory: RecordMemory?
    }

    private let law: NationLaw
    private let kind: CardKind

    init() throws {
        let catalogue = try Catalogue.embedded()
        law = NationLaw(catalogue: catalogue, cluster: [], authorities: [])
        kind = try #require(catalogue.newest.kind("WN-1"))
    }

    private func view(_ documents: [Document]) -> Records.RecordView {
        law.view(of: documents, as: kind) { _ in false }
    }

    /// Draws concurrent corrections, cancellations, restorations, wrong clocks and copies of moved entries.
    private func history(_ dice: inout Dice) throws -> [Document] {
        let fields = try ["case_no", "address_text"].map { try #require(kind.field(path: $0)).number }
        var all: [Document] = []
        for number in 1...30 {
            let at = LogAddress(author: AuthorNumber(UInt32(2 + dice.below(3))), index: EntryIndex(number))
            if number > 1, dice.below(12) == 0 {
                var moved = all[dice.below(all.count)]
                moved.at = at
                all.append(moved)
                continue
            }
            let seen = dice.below(5) == 0 ? Array(all.prefix(1 + dice.below(number))) : all
            let shown = view(seen)
            let act: DocumentAct = number == 1 ? .register : dice.below(10) == 0 ? .cancel : .correct
            let value: Value? = number > 1 && dice.below(5) == 0 ? nil : .text("75-\(dice.below(4))")
            let changes: [Change] = [.set(fields[dice.below(2)], value)] + (shown.isCancelled ? [.restore] : [])
            var writes = act == .cancel ? [] : try shown.correction(changes)
            if dice.below(3) > 0 { writes = StableEntryNames(seen).added(to: writes) }
            let entry = DocumentEntry(
                act: act, record: RecordID(high: 1, low: 1), kind: kind.code, edition: law.catalogue.newest.from,
                number: Serial(year: 2026, serial: UInt32(number)), sender: "MVD", document: "d\(number)",
                writes: writes, blocks: [])
            let time = dice.below(8) == 0 ? 1 + dice.below(30) : number
            all.append(Document(at: at, stamp: Stamp(milliseconds: UInt64(time)), entry: entry))
        }
        return all
    }

    private func compare(_ plain: [Document], with memory: RecordMemory) throws {
        var kept = plain
        kept[0].memory = memory
        let expected = view(plain)
        try #require(view(kept) == expected)
        try #require(kept.resolvingNames.map(\.entry) == plain.resolvingNames.map(\.entry))
        let writes = plain.flatMap(\.entry.writes)
        try #require(StableEntryNames(kept).added(to: writes) == StableEntryNames(plain).added(to: writes))
        try #require(kept.resolvingNames.merged(as: kind) == expected)
        let ordered = plain.sorted { ($0.stamp, $0.at) < ($1.stamp, $1.at) }
        let versions = (1..<ordered.count).map { Values(view(Array(ordered.prefix($0))).shownValues) }
        try #require(kept.formerValues(as: kind) { _ in false } == versions)
    }

    @Test(arguments: 0..<UInt64(12), [false, true])
    func aMemoryChangesNoResult(seed: UInt64, isShuffled: Bool) throws {
        var dice = Dice(seed: seed)
        var documents = try history(&dice)
        if isShuffled { documents.shuffle(using: &dice) }
        let (memory, undone) = (RecordMemory(), try history(&dice))
        for count in 1...documents.count {
            var present = Array(documents.prefix(count))
            switch dice.below(10) {
            // A transaction that is rolled back, a reader of an earlier snapshot, and a restriction.
            case 0:
                var other = undone[count - 1]
                other.at = present[count - 1].at
                try compare(Array(present.dropLast()) + [other], with: memory)
            case 1: try compare(Array(present.prefix(1 + dice.below(count))), with: memory)
            case 2: present[dice.below(count)].entry.writes = []
            default: break
            }
            try compare(present, with: memory)
        }
    }

    @Test func aMappedValueIsReusedOnlyAfterEqualInputsInAnEqualContext() {
        let memory = RecordMemory()
        func sums(_ inputs: [Int], from start: Int) -> [Int] {
            memory.map(inputs, in: start) { inputs[...$0].reduce(start, +) }
        }
        #expect(sums([1, 2], from: 0) == [1, 3])
        #expect(sums([1, 2, 3], from: 0) == [1, 3, 6])
        #expect(sums([1], from: 0) == [1])
        #expect(memory.work.mapped == 3)
        #expect(sums([1, 5, 3], from: 0) == [1, 6, 9])
        #expect(sums([1, 5, 3], from: 1) == [2, 7, 10])
    }

    private func document(_ number: Int, _ writes: [Write]) -> Document {
        let entry = DocumentEntry(
            act: number == 1 ? .register : .correct, record: RecordID(high: 1, low: 1), kind: kind.code,
            edition: law.catalogue.newest.from, number: Serial(year: 2026, serial: UInt32(number)), sender: "MVD",
            document: "d\(number)", writes: writes, blocks: [])
        return Document(
            at: LogAddress(author: AuthorNumber(2), index: EntryIndex(number)),
            stamp: Stamp(milliseconds: UInt64(number)), entry: entry)
    }

    @Test func anEarlierVersionHasTheReasonsOfAllItsCorrections() throws {
        let reason = try #require(kind.field(role: .correctionReason)).number
        let documents = (1...50).map { number in
            document(number, [Write(field: reason, place: 0, value: .text(number < 45 ? "ERR" : "OTHER"))])
        }
        let last = try #require(documents.formerValues(as: kind) { _ in false }.last)
        #expect(last[reason].map(\.value) == [.text("ERR"), .text("OTHER")])
    }

    private func read(_ bytes: [UInt8], into memory: RecordMemory) {
        let one = document(1, [])
        _ = memory.document(at: one.at, bytes: bytes, salt: 0) { (one.stamp, one.entry, []) }
    }

    @Test func recordsWithLargeDocumentsAreEvictedBySize() throws {
        let (memories, bytes) = (RecordMemories(), [UInt8](repeating: 0, count: 2 << 20))
        for index in 1...EntryIndex(10) {
            let opening = LogAddress(author: AuthorNumber(2), index: index)
            read(bytes, into: try #require(memories.memory(of: opening, documents: 8)))
        }
        #expect(memories.count == 3)
    }

    @Test func aReaderThatKeepsAForgottenMemoryDecryptsAgain() throws {
        let memories = RecordMemories()
        let memory = try #require(memories.memory(of: document(1, []).at, documents: 8))
        for _ in 1...2 { read([1], into: memory) }
        #expect(memory.work.opened == 1)
        memories.forget()
        for _ in 1...2 { read([1], into: memory) }
        #expect(memory.work.opened == 2)
    }

    @Test func onlyTheLatestLargeRecordsAreKept() {
        let memories = RecordMemories()
        func memory(_ index: EntryIndex, _ documents: Int) -> RecordMemory? {
            memories.memory(of: LogAddress(author: AuthorNumber(2), index: index), documents: documents)
        }
        #expect(memory(1, 2) == nil)
        let first = memory(1, 1_000)
        #expect(memory(1, 1_001) === first)
        for index in 2...EntryIndex(20) { _ = memory(index, 1_000) }
        #expect(memories.count == 5)
        #expect(memory(1, 1_001) !== first)
    }
}
