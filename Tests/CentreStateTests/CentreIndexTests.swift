import Accounts
import Consensus
import Law
import Records
import Roles
import Storage
import StoreBase
import Testing
import Vault
import Wire

@testable import CentreState

/// Search indexes of the centre that a start finds incomplete.
struct CentreIndexTests {
    private let fixture: CentreFixture
    private let almaty: TestTerritory
    private let shymkent: TestTerritory

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
        shymkent = try fixture.seat("KZ-79")
    }

    @Test func aDeletedIndexIsRebuiltFromTheBlocks() throws {
        almaty.registerWanted("W1")
        almaty.registerDetained("E1", of: "MVD/W1")
        try fixture.send(almaty)
        let before = try fixture.store.subjects.find(.iin("850707100017")).map(\.number)
        try fixture.reopen(withoutIndex: true)
        #expect(try fixture.store.subjects.find(.iin("850707100017")).map(\.number) == before)
        shymkent.registerWanted("W2")
        try fixture.send(shymkent)
        #expect(try fixture.store.subjects.find(.iin("850707100017")).count == 1)
    }

    @Test(arguments: [0, 1])
    func aStartAddsTheKeysOfRepeatedSoundsThatAnEarlierReleaseOmitted(indexedBeforeRollback: Int) throws {
        for (document, father) in [("W1", "Болатұлы"), ("W2", "Серікұлы")] {
            let name = ["surname": "Ахметов", "name": "Ахмет", "patronymic": father].sorted(by: <)
            let person = name.map { ("person." + $0.key, Value.text($0.value)) }
            almaty.register("WN-1", document, [("wanted_ground", .text("INQ")), ("case_no", .text("75-1"))] + person)
        }
        try fixture.send(almaty)
        func found() throws -> [UInt64] {
            let query = SubjectQuery.name(surname: "Ахметов", name: "Ахмет", birth: nil)
            return try fixture.store.subjects.search(query).subjects.map(\.number.number).sorted()
        }
        let (store, subjects) = (fixture.store, try found())
        try #require(subjects.count == 2)
        for subject in subjects[indexedBeforeRollback...] {
            let said = try store.file.read { try SearchRows(store, $0).statement(of: SubjectNumber(subject)) }
            let tokens = try #require(said).repeatedSoundKeys.map { store.blind.token($0) }
            try store.index.delete(tokens.map { NodeIndex.Term(token: $0, value: subject) })
        }
        #expect(store.index.indexedUpTo(.repeatedSounds) == subjects[1])
        let mark = LogAddress(author: .repeatedSounds, index: subjects[indexedBeforeRollback] - 1)
        try store.index.insert([], upTo: [mark])
        #expect(try found().count == indexedBeforeRollback)
        try fixture.reopen()
        #expect(try found() == subjects)
    }

    /// A start must not take hours after a restore. So the node runs without its index until that is complete.
    @Test func aLostIndexIsMadeBesideTheRunningNode() throws {
        let number = almaty.registerWanted("W1")
        try fixture.send(almaty)
        let before = try fixture.store.subjects.find(.iin("850707100017")).map(\.number)
        var limits = IndexLimits()
        limits.rowsAtStart = 0
        try fixture.reopen(withoutIndex: true, limits: limits)
        let store = fixture.store
        let lacks = store.index.lacks
        #expect(lacks > 0)
        #expect(throws: StorageError.incompleteIndex(lacks: lacks)) { try store.subjects.find(.iin("850707100017")) }
        #expect(throws: StorageError.incompleteIndex(lacks: lacks)) {
            try store.apply([.nothing(LogPosition(index: 1_000, term: 1))])
        }
        #expect(try store.records.find(number) != nil, "a number needs no index")
        let stop = StorageError.failed(file: "", code: 0, message: "the node stops")
        #expect(throws: stop) { try store.completeIndex({ _ in }) { () throws(StorageError) in throw stop } }
        #expect(store.index.lacks > 0)
        try store.completeIndex { _ in }
        #expect(store.index.lacks == 0)
        #expect(try store.subjects.find(.iin("850707100017")).map(\.number) == before)
        shymkent.registerWanted("W2")
        try fixture.send(shymkent)
        #expect(try store.subjects.find(.iin("850707100017")).count == 1)
    }

    /// An operator sees what a restored node is waiting for.
    @Test func theLogSaysHowManyRowsTheIndexLacks() throws {
        for number in 1...4 { almaty.registerWanted("W\(number)") }
        try fixture.send(almaty)
        let rows = try fixture.rows("SELECT sum(last) + (SELECT COUNT(*) FROM subject) FROM author")[0]
        var limits = IndexLimits()
        (limits.rowsAtStart, limits.notedRows) = (0, 2)
        try fixture.reopen(withoutIndex: true, limits: limits)
        var left: [EntryIndex] = []
        try fixture.store.completeIndex { left.append($0) }
        #expect(left.first.map { "\($0)" } == rows[0])
    }
}
