import Accounts
import Foundation
import Law
import Records
import Roles
import Storage
import StoreBase
import StoreFixtures
import TestSupport
import Testing
import Vault
import Wire

@testable import CentreState

/// Tests that damage in the pages of a centre's files gives the right answers or an error.
struct CentreBitFlipTests {
    private static let persons = [
        "Абенов", "Жақыпбеков", "Иванов", "Ким", "Мұратов", "Нұрланов", "Оспанов", "Петренко", "Сейтқали", "Тоқтаров",
        "Шмидт", "Юсупов",
    ].enumerated().map { place, surname in (surname: surname, iin: "8005071000\(10 + place)", card: "W\(place)") }

    private let flips: BitFlips
    private let rootOfRuns: Int

    init() throws {
        let fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        for one in Self.persons {
            let search: [(String, Value)] = [("wanted_ground", .text("INQ")), ("started", .day(Day(20_515)))]
            almaty.register("WN-1", one.card, StatedPerson(one.surname + " Бауыржан", iin: one.iin).fields + search)
        }
        try fixture.send(almaty)
        try fixture.finishDeferredWork()
        try fixture.log.close()
        try fixture.store.close()
        try fixture.index.close()
        rootOfRuns = try BitFlips.rootPage(of: "runs", in: fixture.indexPath)
        flips = try BitFlips(folder: fixture.folder.path, questions: Self.ask)
    }

    private static func ask(_ scratch: Scratch, _ answers: inout BitFlips.Answers) throws {
        let index = try NodeIndex(path: scratch.file("index.sqlite"), owner: CentreFixture.owner)
        defer { try? index.close() }
        let store = try CentreStore(
            path: scratch.file("store.sqlite"), owner: CentreFixture.owner, centre: "centre-1",
            catalogue: try Catalogue.embedded(), authorities: [TestAuthority.key.publicKey],
            blind: BlindIndexKey(Secret(Array(repeating: 3, count: 32))!), opening: MirrorOpening(), index: index)
        defer { try? store.close() }
        func searches(_ query: SubjectQuery) throws -> [String] {
            try store.subjects.find(query).flatMap(\.accounts).filter(\.isOpenSearch).map(\.number.text).sorted()
        }
        for one in persons {
            answers.ask("wanted \(one.card)") { try searches(.iin(one.iin)) }
            let id = RecordName.id(sender: "MVD", document: one.card)
            answers.ask("document \(one.card)") {
                try index.known([RecordID(high: id.high, low: id.low)]).values.map(\.at.index)
            }
        }
        answers.ask("by name") {
            try searches(
                .name(
                    surname: persons[1].surname, name: "Бауыржан", birth: Day(text: "1880-05-07"), patronymic: "",
                    document: "", iin: nil, year: nil))
        }
        answers.ask("watch list") {
            try store.watch.read { $0.persons.flatMap(\.statements).compactMap(\.identity.iin).sorted() }
        }
        answers.ask("counts") { try store.counts() }
        answers.ask("open entries") { try store.accounts.openCounts().map { "\($0.key) \($0.value)" }.sorted() }
        answers.ask("seats") { try store.seats().map { "\($0.name) \($0.frontier)" } }
    }

    @Test func noFlippedBitGivesAWrongAnswer() throws {
        let tally = try flips.run(seeds: Sweep.of(0..<100, long: 0..<500))
        #expect(tally.wrong == [])
        let least = Sweep.of(0, long: 50)
        #expect(tally.refusing > least && tally.answering > least, "\(tally.refusing), \(tally.answering)")
    }

    /// Without its list of runs, the index would find none of the wanted persons.
    @Test func anIndexWhoseListOfRunsCountsNoCellsIsRebuilt() throws {
        let right = try flips.answers()
        #expect(right.errors == [] && right.values.filter { $0.value == "[]" && !$0.key.hasPrefix("key") } == [:])
        let found = try flips.answers(changing: "index.sqlite") { bytes in
            let cells = (rootOfRuns - 1) * BitFlips.pageBytes(of: bytes) + 4
            #expect(bytes[cells] > 0)
            bytes[cells] = 0
        }
        #expect(found.errors == [] && found.values == right.values)
    }
}
