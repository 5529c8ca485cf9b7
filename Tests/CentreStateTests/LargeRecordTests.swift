import CentreState
import Law
import Records
import StoreBase
import StoreFixtures
import TestSupport
import Testing
import Vault
import Wire

/// Opens blocks as `MirrorOpening` does, and keeps large records as a node does.
struct RememberingKeys: BlockDecryptor {
    private let mirror = MirrorOpening()
    let memories: RecordMemories? = RecordMemories()

    func open(_ entry: DocumentEntry, at address: LogAddress, salt: UInt64) -> [OpenedBlock] {
        mirror.open(entry, at: address, salt: salt)
    }

    func open(_ entry: AccessEntry, at address: LogAddress, salt: UInt64) -> [Write]? {
        mirror.open(entry, at: address, salt: salt)
    }

    func leafKey(author: AuthorNumber, leaf: UInt64) -> Secret? { mirror.leafKey(author: author, leaf: leaf) }

    func learn(_ catalogue: Catalogue) {}
}

/// Tests of a record with many corrections at the centre.
struct LargeRecordTests {
    private static let asel = StatedPerson("Абенова Асель Маратовна", birth: "1985-07-07", iin: "850707400018")

    private let keys = RememberingKeys()
    private let fixture: CentreFixture
    private let almaty: TestTerritory

    init() throws {
        fixture = try CentreFixture(opening: keys)
        almaty = try fixture.seat("KZ-75")
    }

    private func fields(of kind: String) -> [(String, Value)] {
        let card = kind == "WN-1" ? StoryCard.search("R", Self.asel) : StoryCard.suspect("R", Self.asel)
        return card.fields
    }

    @Test(arguments: ["WN-1", "CR-2"]) func eachCorrectionIsOpenedAndMergedAFewTimes(kind: String) throws {
        almaty.register(kind, "R", fields(of: kind))
        let opening = almaty.last
        let field = try #require(almaty.kind(kind).field(path: "address_text")).number
        var work: [Int] = []
        for number in 1...60 {
            let replaced = number == 1 ? [] : [Dot(at: almaty.last, place: 0)]
            let write = Write(field: field, place: 0, value: .text("Абая \(number)"), replaces: replaced)
            almaty.amend(.correct, kind, record: ("MVD", "R"), "R-\(number)", [write])
            try fixture.send(almaty)
            guard number.isMultiple(of: 20) else { continue }
            let done = try #require(keys.memories?.memory(of: opening, documents: number + 1)).work
            work.append(done.opened + done.merged + done.mapped)
        }
        #expect(work[1] > work[0])
        #expect(work[2] - work[1] <= work[1] - work[0] + 10, "\(work)")
        #expect(work[2] <= 8 * 60)
    }

    @Test func aRequestKeepsTheMergeOfALargeRecordToItself() throws {
        almaty.register("WN-1", "R", fields(of: "WN-1"))
        let opening = almaty.last
        let field = try #require(almaty.kind("WN-1").field(path: "address_text")).number
        for number in 1...10 {
            let write = Write(field: field, place: 0, value: .text("Абая \(number)"))
            almaty.amend(.correct, "WN-1", record: ("MVD", "R"), "R-\(number)", [write])
        }
        try fixture.send(almaty)
        func read() throws -> RecordMemory? {
            try fixture.store.records.record(at: opening.packed)?.documents.first?.memory
        }
        let cards = OpenedCards()
        let (first, second, shared) = try (cards.use(read), cards.use(read), read())
        let own = try #require(first)
        #expect(own === second && own !== shared)
        #expect(own.work.opened == 0)
    }

    @Test(arguments: ["WN-1", "CR-2"], 0..<UInt64(2))
    func aVoterWithoutMemoryStoresTheSameRows(kind: String, seed: UInt64) throws {
        var dice = Dice(seed: seed)
        let fields = fields(of: kind)
        let offices = [almaty, try fixture.seat("KZ-39")]
        let paths = ["case_no", "doc_date", try #require(fields.first { $0.1 == .text("Абенова") }).0]
        var dots: [String: [Dot]] = [:]
        for office in offices {
            office.register(kind, "R", fields)
            for (place, field) in fields.enumerated() {
                dots[field.0, default: []].append(Dot(at: office.last, place: UInt16(place)))
            }
            try fixture.send(office)
        }
        var cancellations: [Dot] = []
        for number in 1...24 {
            let (office, path) = (offices[dice.below(2)], paths[dice.below(paths.count)])
            if dice.below(8) == 0 {
                office.amend(.cancel, kind, record: ("MVD", "R"), "R-\(number)", [])
                cancellations.append(Dot(at: office.last, place: .max))
            } else {
                let text = path == "case_no" ? "75-\(dice.below(3))" : ["Абенова", "Омарова", "Бекова"][dice.below(3)]
                let value: Value = path == "doc_date" ? .day(Day(Int32(20_150 + dice.below(3)))) : .text(text)
                // An author that has not seen the last value writes a concurrent one.
                let seen = dots[path, default: []].dropLast(dice.below(4) == 0 ? 1 : 0).suffix(3).sorted()
                let field = try #require(office.kind(kind).field(path: path)).number
                var writes = [Write(field: field, place: 0, value: value, replaces: seen)]
                if !cancellations.isEmpty, dice.below(2) == 0 {
                    writes.insert(
                        Write(field: RecordField.cancelled, place: 1, value: nil, replaces: cancellations.sorted()),
                        at: 0)
                    cancellations = []
                }
                office.amend(.correct, kind, record: ("MVD", "R"), "R-\(number)", writes)
                dots[path, default: []].append(Dot(at: office.last, place: 0))
            }
            try fixture.send(office)
        }
        #expect(keys.memories?.count == 1)
        let other = try CentreFixture(isStarted: false)
        try other.replay(fixture.history, inGroupsOf: 5, reopening: false)
        let digests = try [fixture, other].map {
            try $0.store.check.stateDigests().tables.map { "\($0.name) \($0.digest.hex)" }
        }
        #expect(digests[0] == digests[1])
    }
}
