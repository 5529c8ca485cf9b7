import Accounts
import Law
import Records
import Storage
import StoreBase
import TestSupport
import Testing

@testable import CentreState

/// Tests that a card costs no more in a large case or among many namesakes, and has the same effect.
struct LargeCaseTests {
    /// Returns a valid IIN of a man who was born on 7 July 1985.
    private static func iin(_ place: Int) -> String {
        func completed(_ serial: Int) -> String? {
            let digits = "8507073\(1_000 + serial)"
            let sum = digits.utf8.enumerated().reduce(0) { $0 + ($1.offset + 1) * (Int($1.element) - 48) }
            return sum % 11 == 10 ? nil : digits + String(sum % 11)
        }
        return completed(2 * place) ?? completed(2 * place + 1) ?? ""
    }

    private static func person(_ place: Int, hasPaper: Bool = true) -> StatedPerson {
        StatedPerson(
            "Хан Али", birth: Day(year: 1950 + place % 50, month: 1, day: 1).adding(days: place / 50).text,
            paper: hasPaper ? "AB\(1_000_000 + place)" : nil)
    }

    private static func namesake(_ place: Int) -> StatedPerson {
        StatedPerson("Бөкенов Досым Серікұлы", birth: "1985-07-07", iin: iin(place))
    }

    enum Pile: CaseIterable {
        case suspects, verdicts, suspectsWithVerdicts, decisions, namesakes
    }

    private func cards(_ pile: Pile, _ place: Int) -> [StoryCard] {
        let person = Self.person(place)
        return switch pile {
        case .suspects: [.suspect("P\(place)", person)]
        case .verdicts: [.verdict("C\(place)", person, "FINE")]
        case .suspectsWithVerdicts: [.suspect("P\(place)", person), .verdict("C\(place)", person, "FINE")]
        case .decisions: [.decision("D\(place)", person)]
        case .namesakes: [.suspect("P\(place)", Self.namesake(place), in: "75-\(place)")]
        }
    }

    /// Returns the steps of all statements of the writing connection.
    private func steps(_ centre: StoryCentre) throws -> Int64 {
        let sum = "SELECT sum(nstep) FROM sqlite_stmt WHERE sql NOT LIKE '%sqlite_stmt%'"
        return try centre.fixture.store.file.transaction(synced: false) { try $0.row(sum) { $0.integer(0) } ?? 0 }
    }

    @Test(arguments: Pile.allCases) func aFurtherCardCostsTheSame(pile: Pile) throws {
        let centre = try StoryCentre(.asWritten, [])
        var costs: [Int64] = []
        for place in 0..<300 {
            let before = try steps(centre)
            for card in cards(pile, place) { try centre.send(card) }
            costs.append(try steps(centre) - before)
        }
        // Some proposals also hash rows for the comparison of voters.
        let (early, late) = (costs[80..<100].sorted()[10], costs[280..<300].sorted()[10])
        #expect(early > 100 && late < early * 5 / 4, "\(early), then \(late)")
        #expect(try centre.fixture.store.check.accounts().differences == [])
    }

    private func recordReads(_ centre: StoryCentre) throws -> Int64 {
        let sum = """
            SELECT sum(run) FROM sqlite_stmt
            WHERE sql LIKE '%day, first_number, high, low,%' AND sql NOT LIKE '%sqlite_stmt%'
            """
        return try centre.fixture.store.file.transaction(synced: false) { try $0.row(sum) { $0.integer(0) } ?? 0 }
    }

    enum Followed: CaseIterable {
        case notice, fine, missingPerson, missingPersonWithHeldEnds

        var opening: StoryCard {
            let (person, day) = (LargeCaseTests.namesake(0), "2025-03-03")
            let missing = ["case_no": "75-1", "missing_kind": "MISS", "last_seen_at": day, "doc_date": day]
            return switch self {
            case .notice: .search("S", person)
            case .fine: StoryCard("AD-1", "S", person, ["case_no": "75-1", "outcome": "FINE", "in_force": day])
            case .missingPerson, .missingPersonWithHeldEnds: StoryCard("MS-1", "S", person, missing)
            }
        }

        func follower(_ name: String, on day: String = "2025-09-01") -> StoryCard {
            let found = ["start_ref": "MVD/S", "case_no": "75-1", "outcome": "FOUND-A", "date": day]
            let paid = ["decision_ref": "MVD/S", "case_no": "75-1", "state": "PAID", "due": "2025-10-01", "paid": day]
            return switch self {
            case .notice: .end(name, of: "S", "DETAINED", on: day)
            case .fine: StoryCard("AD-2", name, nil, paid)
            case .missingPerson: StoryCard("MS-2", name, nil, found)
            case .missingPersonWithHeldEnds: StoryCard("MS-2", name, nil, found.merging(["case_no": "75-9"]) { $1 })
            }
        }
    }

    @Test(arguments: Followed.allCases) func aFurtherFollowerReadsNoEarlierOnes(followed: Followed) throws {
        let centre = try StoryCentre(.asWritten, [followed.opening])
        var reads: [Int64] = []
        for place in 0..<30 {
            let before = try recordReads(centre)
            try centre.send(followed.follower("F\(place)"))
            reads.append(try recordReads(centre) - before)
        }
        #expect(reads[25..<30].sorted()[2] <= reads[5..<10].sorted()[2], "\(reads)")
        try centre.send(followed.follower("early", on: "2025-06-02"))
        #expect(try centre.fixture.store.check.accounts().differences == [])
        let before = try recordReads(centre)
        try centre.cancel("early")
        #expect(try recordReads(centre) > before)
        #expect(try centre.fixture.store.check.accounts().differences == [])
    }

    @Test func eachStepOfAProceedingIsDecryptedOnce() throws {
        let (keys, today) = (RememberingKeys(), ProceedingStoreTests.today)
        let fixture = try CentreFixture(opening: keys)
        let almaty = try fixture.seat("KZ-75")
        almaty.register(
            "IN-1", "A", sender: "INSP",
            [
                ("doc_date", .day(today)), ("regime", .text("94V")), ("control_form", .text("INSP-U")),
                ("body", .text("Инспекция")), ("term.from", .day(today)), ("subject.bin", .text("940740000109")),
                ("subject.name_kk", .text("«Дала» ЖШС")),
            ])
        let opening = almaty.last
        for place in 0..<20 {
            almaty.register(
                "IN-5", "D\(place)", sender: "KZ-75",
                [
                    ("act_ref", .text("INSP/A")), ("decision", .text("REG")), ("doc_date", .day(today)),
                    ("seen", .text("INSP/A")),
                ])
            try fixture.send(almaty)
        }
        // The newest step can come from its own transaction.
        let opened = try #require(keys.memories?.memory(of: opening, documents: 20)).work.opened
        #expect((19...20).contains(opened), "\(opened)")
        // This voter has no memory.
        let other = try CentreFixture(isStarted: false)
        try other.replay(fixture.history, inGroupsOf: 5, reopening: false)
        let digests = try [fixture, other].map { try $0.store.check.stateDigests().tables.map(\.digest) }
        #expect(digests[0] == digests[1])
    }

    @Test func aPaymentAfterManyRemindersCounts() throws {
        let unpaid = ["decision_ref": "MVD/S", "case_no": "75-1", "state": "UNPAID", "due": "2025-08-01"]
        let reminders = (0..<260).map { StoryCard("AD-2", "U\($0)", nil, unpaid) }
        let centre = try StoryCentre(.asWritten, [Followed.fine.opening] + reminders + [Followed.fine.follower("P")])
        #expect(try centre.entry("6", of: "S").until?.text == "2026-09-01")
    }

    /// The first notices began on another day, so the end card cannot mean them.
    @Test func anEndThatFitsALateAccompliceIsHeld() throws {
        let others = (0..<66).map { place in
            let birth = Day(year: 1950, month: 1, day: 2).adding(days: 40 * place).text
            let other = StatedPerson("Омаров Ерлан", birth: birth, paper: "CD\(1_000_000 + 1_111 * place)")
            return StoryCard.search("N\(place)", other, from: "2025-02-03")
        }
        var end = StoryCard.end("E", of: "W1", "DETAINED", on: "2025-09-01")
        end.fields.append(("started", .day(Day(year: 2025, month: 3, day: 3))))
        let centre = try StoryCentre(
            .asWritten, others + [.search("W1", Self.namesake(0)), .search("W2", Self.person(1)), end])
        #expect(try centre.findings("R360") == ["R360 E"])
        try centre.cancel("W2")
        #expect(try centre.findings("R360") == [])
    }

    @Test func theDuplicateOfALateCardIsFound() throws {
        let cards = (Array(0..<67) + [66]).enumerated().map { place, days in
            let day = Day(year: 2025, month: 1, day: 10).adding(days: days).text
            return StoryCard("CF-1", "C\(place)", nil, ["asset_no": "17", "amount_kind": "CONF", "date": day])
        }
        #expect(try StoryCentre(.asWritten, cards).findings("V230") == ["V230 C67"])
    }

    @Test func manyLaterCardsHideNoDeath() throws {
        let person = Self.namesake(0)
        let dead = StoryCard.suspect("D", person, in: "10-7", on: "2025-06-09", ["person.death.date": "2025-06-02"])
        let later = (0..<66).map { StoryCard.suspect("P\($0)", person, in: "20-\($0 + 1)") }
        let centre = try StoryCentre(.asWritten, [dead] + later + [.search("W", person)])
        #expect(try centre.findings("V405") == ["V405 W"])
    }

    @Test(arguments: ["R318", "R345"]) func aLateCardConcernsEveryDebtOfItsPerson(code: String) throws {
        let person = Self.namesake(0)
        let debts = (0..<70).map { place in
            StoryCard(
                "ED-1", "D\(place)", person,
                [
                    "enforcement_no": "7-\(place + 1)", "decision_ref": "MVD/absent", "category": "STATE",
                    "act_date": "2025-02-03", "opened": "2025-03-03",
                ])
        }
        let centre = try StoryCentre(.asWritten, [.suspect("P", person)] + debts)
        let amnesty = StoryCard("CT-2", "A", person, ["case_no": "75-1", "event": "AMNESTY", "date": "2025-06-02"])
        try centre.send(code == "R318" ? .decision("T", person) : amnesty)
        #expect(try centre.fixture.store.findings.list(.init(code: code, isOpen: true)).count == 70)
    }

    /// Decisions without the paper mean a suspect who is another person for the nation.
    @Test(arguments: Sweep.seeds(2, of: 1...6)) func aLargeCaseEqualsItsDerivationFromScratch(seed: UInt64) throws {
        var dice = Dice(seed: seed)
        let centre = try StoryCentre(.asWritten, (0..<70).map { .suspect("P\($0)", Self.person($0)) })
        var valid = (0..<70).map { "P\($0)" }
        for turn in 0..<60 {
            let place = dice.below(3) == 0 ? 0 : dice.below(turn < 30 ? 70 : 80)
            let person = Self.person(place, hasPaper: turn < 30 || dice.below(4) > 0)
            let (name, day) = ("X\(turn)", Day(year: 2025, month: 3, day: 1).adding(days: dice.below(200)).text)
            let prints = ["case_no": "75-1", "reason": "DETAINED", "taken_at": day]
            let cards: [StoryCard] = [
                .suspect(name, person, on: day), .verdict(name, person, "FINE", on: day),
                .decision(name, person, on: day), .decision(name, person, on: day, "RESUME"),
                .decision(name, on: day, turn.isMultiple(of: 2) ? "TERM-N" : "RESUME"),
                StoryCard("FP-1", name, person, prints),
            ]
            switch dice.below(8) {
            case 0: try centre.cancel(valid.remove(at: dice.below(valid.count)))
            case 1: try centre.correct(valid.remove(at: dice.below(valid.count)), "case_no", to: "75-2")
            default:
                try centre.send(cards[dice.below(cards.count)])
                valid.append(name)
            }
            guard turn % 6 == 5 else { continue }
            #expect(try centre.fixture.store.check.accounts().differences == [], "seed \(seed), turn \(turn)")
        }
        // This voter loses its cache after each transaction.
        let other = try CentreFixture(isStarted: false)
        try other.replay(centre.fixture.history, inGroupsOf: 25, reopening: true)
        let (own, theirs) = (try centre.fixture.store.check.stateDigests(), try other.store.check.stateDigests())
        for (left, right) in zip(own.tables, theirs.tables) {
            #expect(left.digest == right.digest, "\(left.name), seed \(seed)")
        }
    }

    @Test func aFurtherNoticeDerivesNoOtherSuspect() throws {
        let centre = try StoryCentre(.asWritten, [])
        var medians: [Int64] = []
        for places in [0..<70, 70..<210] {
            for place in places { try centre.send(cards(.suspects, place)[0]) }
            var costs: [Int64] = []
            for place in places.suffix(5) {
                let (before, day) = (try steps(centre), Day(year: 2025, month: 3, day: 1).adding(days: place))
                try centre.send(.search("W\(place)", Self.person(place), from: day.text))
                costs.append(try steps(centre) - before)
            }
            medians.append(costs.sorted()[2])
        }
        #expect(medians[1] < medians[0] * 2, "\(medians)")
        #expect(try centre.fixture.store.check.accounts().differences == [])
    }

    @Test func rulesFindTheCardsOfALateSuspect() throws {
        let centre = try StoryCentre(.asWritten, (0..<70).flatMap { cards(.suspects, $0) })
        for place in [0, 69] {
            try centre.send(.suspect("A\(place)", Self.person(place), on: "2025-03-05", ["status": "ACCU"]))
            try centre.send(.suspect("S\(place)", Self.person(place), on: "2025-04-07"))
        }
        #expect(try centre.findings("V207") == ["V207 S0", "V207 S69"])
        let person = try centre.fixture.subject(of: "P69")
        let own = try centre.fixture.store.records.records(
            kind: "CR-2", path: "case_no", text: WrittenNumbers.compared("75-1"), about: [person], limit: 16)
        #expect(own.count == 3)
    }

    /// The first transfer of a case counts for a suspect with a later card in another case.
    @Test func onlyAnEarlierTransferChangesAMovedSuspect() throws {
        let event = ["event_date": "2025-01-10"]
        let centre = try StoryCentre(
            .asWritten, (0..<6).map { .suspect("P\($0)", Self.person($0), event) })
        try centre.send(.suspect("M", Self.person(5), in: "75-2", on: "2025-05-05", event))
        for (place, day) in ["06-02", "06-03", "06-04", "06-05", "06-06", "04-07", "04-08"].enumerated() {
            try centre.send(.decision("T\(place)", on: "2025-" + day, "TRANS"))
            #expect(try centre.fixture.store.check.accounts().differences == [], "transfer \(place)")
        }
        #expect(try centre.says("1", of: "P5").hasPrefix("MOVED"))
    }

    @Test func aTransferAfterManyDecisionsMovesASuspect() throws {
        let event = ["event_date": "2025-01-10"]
        let centre = try StoryCentre(.asWritten, [.suspect("P", Self.person(0), event)])
        try centre.send(.suspect("M", Self.person(0), in: "75-2", on: "2025-05-05", event))
        for place in 0..<260 { try centre.send(.decision("D\(place)", on: "2025-03-03", "RESUME")) }
        try centre.send(.decision("T", on: "2025-04-07", "TRANS"))
        #expect(try centre.says("1", of: "P").hasPrefix("MOVED"))
    }

    /// The last notice lacks the passport, so only the case number leads from the decision to it.
    @Test(arguments: [20, 260]) func aDecisionReachesTheLastOfManyNotices(count: Int) throws {
        let centre = try StoryCentre(.asWritten, [])
        for place in 0..<count {
            let birth = Day(year: 1950, month: 1, day: 2).adding(days: 40 * place).text
            let other = StatedPerson("Омаров Ерлан", birth: birth, paper: "CD\(1_000_000 + 1_111 * place)")
            if count == 20 { try centre.send(.suspect("S\(place)", other)) }
            try centre.send(.search("N\(place)", other))
        }
        let foreigner = StatedPerson("Хан Али", birth: "1990-01-01", paper: "AB1234567", country: "AF")
        let listed = StatedPerson("Хан Али", birth: "1990-01-01")
        for card in [StoryCard.suspect("P", foreigner), .search("W", listed), .decision("D", listed)] {
            try centre.send(card)
        }
        try centre.fixture.finishDeferredWork()
        #expect(try centre.findings("R306") == ["R306 W"])
    }

    private func transfers(_ count: Int) -> [StoryCard] {
        (0..<count).map { .decision("T\($0)", on: "2025-02-10", "TRANS") }
    }

    @Test func aJoinAfterManyDecisionsConcernsEverySuspect() throws {
        let centre = try StoryCentre(.asWritten, (0..<70).flatMap { cards(.suspects, $0) } + transfers(70))
        try centre.send(.decision("J", on: "2025-04-07", "JOIN"))
        #expect(try centre.fixture.store.findings.list(.init(code: "R305", isOpen: true)).count == 70)
    }

    @Test func aLateDecisionOfALargeCaseEndsAndExplainsFindings() throws {
        let (centre, person) = (try StoryCentre(.asWritten, transfers(70)), Self.person(0))
        let ended = ["case_no": "75-1", "instance": "FIRST", "outcome": "TERM", "court.act_date": "2025-06-02"]
        try centre.send(StoryCard("CT-1", "C", Self.person(1), ended))
        #expect(try centre.findings("R301") == ["R301 C"])
        try centre.send(.decision("E", on: "2025-02-20", "TERM-N"))
        try centre.send(.decision("R", on: "2025-02-25", "RESUME"))
        try centre.send(.suspect("A", person, on: "2025-03-05", ["status": "ACCU"]))
        try centre.send(.suspect("S", person, on: "2025-04-07"))
        #expect(try centre.findings("R301", "V207") == [])
    }

    @Test func manyFinesHideNoOtherCardOfTheirPerson() throws {
        let person = Self.namesake(0)
        let centre = try StoryCentre(.asWritten, (0..<70).map { StoryCard("AD-1", "F\($0)", person, [:]) })
        try centre.send(.suspect("A", person, on: "2025-03-05", ["status": "ACCU"]))
        try centre.send(.suspect("S", person, on: "2025-04-07"))
        #expect(try centre.findings("V207") == ["V207 S"])
    }

    @Test func aCardWithoutANumberJoinsNoneOfManyNamesakes() throws {
        let unnumbered = StatedPerson("Бөкенов Досым Серікұлы", birth: "1985-07-07")
        let centre = try StoryCentre(.asWritten, (0..<30).flatMap { cards(.namesakes, $0) })
        try centre.send(.suspect("U", unnumbered, in: "75-900"))
        for place in 30..<40 { try centre.send(cards(.namesakes, place)[0]) }
        // This card has the number of an earlier one, so it takes no shortcut.
        try centre.send(
            .suspect("S", StatedPerson("Бөкенов Досым", birth: "1985-07-07", iin: Self.iin(35)), in: "75-901"))
        #expect(try centre.fixture.persons().count == 41)
        #expect(try centre.fixture.store.check.accounts().differences == [])
    }
}
