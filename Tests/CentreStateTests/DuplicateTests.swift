import CentreState
import Generator
import Law
import Records
import Testing

/// The centre holds exactly the later of two equal cards, and no valid card of the generator.
struct DuplicateTests {
    private let fixture: CentreFixture
    private let almaty: TestTerritory
    private static let from = Day(year: 2026, month: 1, day: 5)
    private static let to = Day(year: 2026, month: 3, day: 2)

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
    }

    private func generated(_ settings: GeneratorSettings) throws -> [CheckedDocument] {
        var generator = try DocumentGenerator(catalogue: fixture.catalogue, settings: settings)
        var checker = Checker(catalogue: fixture.catalogue)
        let context = CheckContext(territory: settings.territory, receivedMilliseconds: CentreFixture.noon)
        var documents: [CheckedDocument] = []
        var buffer: [UInt8] = []
        while generator.next(into: &buffer) != nil {
            switch checker.check(Array(buffer.dropLast()), in: context) {
            case .accepted(let document): documents.append(document)
            case .refused(let problems): Issue.record("\(problems.map(\.code))")
            }
            buffer.removeAll(keepingCapacity: true)
        }
        return documents
    }

    private func held() throws -> [StoredHold] {
        try fixture.store.holds.queue(HoldFilter(), after: nil, limit: 100)
    }

    @discardableResult
    private func register(_ card: CheckedDocument, as document: String, _ changes: [String: Value] = [:]) -> Int64 {
        let changes = changes.merging(["doc_id": .text(document)]) { first, _ in first }
        let values = card.values.map { value in
            FieldValue(field: value.field, value: changes[card.kind.field(value.field)?.path ?? ""] ?? value.value)
        }
        return almaty.register(card.kind, document, sender: card.sender, values).packed
    }

    private func settings(_ kind: String?, count: Int) -> GeneratorSettings {
        GeneratorSettings(
            kind: kind, territory: "KZ-75", count: count, seed: 7, from: Self.from, to: Self.to, rareLives: 1000)
    }

    @Test func noLifeOfTheGeneratorIsHeld() throws {
        for card in try generated(settings(nil, count: 1_500)) { register(card, as: card.document) }
        try fixture.send(almaty)
        #expect(try held().map { "\($0.kind) \($0.finding.code) \($0.finding.path)" } == [])
    }

    @Test func noArticleOfTheRealYearIsHeld() throws {
        var year = settings("CR-1", count: 0)
        year.size = .realYear(percent: 1)
        let cards = try generated(year)
        #expect(cards.contains { $0.warnings.contains { $0.code == "V214" } })
        for card in cards { register(card, as: card.document) }
        try fixture.send(almaty)
        #expect(try held().map { "\($0.finding.code) \($0.finding.path)" } == [])
    }

    @Test(arguments: [
        ("CR-1", "V205"), ("WN-1", "V402"), ("RF-1", "V809"), ("IN-2", "V707"), ("AD-1", "V230"), ("ED-1", "V230"),
        ("CF-1", "V230"), ("RA-1", "V230"), ("RA-2", "V230"),
    ])
    func theLaterCardOfOneBatchIsHeldUntilTheFirstIsCancelled(kind: String, code: String) throws {
        let card = try #require(try generated(settings(kind, count: 1)).first)
        let anchors = ["z", "m", "a"].map { register(card, as: $0) }
        try fixture.send(almaty)
        func duplicates() throws -> [Int64] {
            try held().filter { $0.finding.code == code && $0.extent == .card }.map(\.anchor).sorted()
        }
        #expect(try duplicates() == Array(anchors[1...]))
        almaty.amend(.cancel, kind, record: (card.sender, "z"), "z-x", [])
        try fixture.send(almaty)
        #expect(try duplicates() == [anchors[2]])
    }

    @Test(arguments: [["CONV", "ACQ"], ["ACQ", "CONV"]])
    func twoOutcomesOfOneCourtActAreBothHeld(outcomes: [String]) throws {
        let card = try #require(try generated(settings("CT-1", count: 1)).first)
        for outcome in outcomes {
            register(card, as: outcome, ["outcome": .text(outcome)])
            try fixture.send(almaty)
        }
        #expect(try held().map(\.finding.code) == ["R312", "R312"])
        almaty.amend(.cancel, "CT-1", record: (card.sender, "CONV"), "x", [])
        try fixture.send(almaty)
        #expect(try held().isEmpty)
    }

    @Test(arguments: [false, true]) func theFirstSenderKeepsItsCaseNumberInAnyOrder(isLate: Bool) throws {
        let other = try fixture.seat("KZ-39")
        func report(_ place: Int, in territory: TestTerritory, by sender: String) {
            let numbers: [(String, Value)] = [("case_no", .text("75-1")), ("registration_no", .text("9-\(place)"))]
            territory.register("CR-1", "R\(place)", sender: sender, numbers)
        }
        report(100, in: other, by: "POLICE")
        almaty.stamp = Stamp(milliseconds: CentreFixture.noon + 1_000)
        for place in 1...70 { report(place, in: almaty, by: "MVD") }
        for territory in isLate ? [almaty, other] : [other, almaty] { try fixture.send(territory) }
        let found = try fixture.store.findings.list(.init(code: "V205", isOpen: true))
        #expect(found.map(\.body) == Array(repeating: "MVD", count: 70))
    }

    @Test func aFigureIsFoundAgainBehindManyOthersOfItsBody() throws {
        let card = try #require(try generated(settings("RF-1", count: 1)).first)
        func figure(_ name: String, month: Int) -> Int64 {
            let changes: [String: Value] = [
                "period_to": .day(Self.from.adding(months: -month)), "return_no": .text(name + "-1"),
                "place_in_return": .text("month \(month)"),
            ]
            return register(card, as: name, changes)
        }
        for month in 1...70 { _ = figure("r\(month)", month: month) }
        let again = figure("again", month: 70)
        try fixture.send(almaty)
        #expect(try held().filter { $0.finding.code == "V809" }.map(\.anchor) == [again])
    }
}
