import CentreState
import Consensus
import Law
import Records
import Reports
import Roles
import Storage
import StoreBase
import TerritoryShard
import Testing
import Uplink
import Wire

/// Tests that the centre finds the state of each proceeding from its cards, and that accounts, facts and findings of
/// the opening card follow.
struct ProceedingStoreTests {
    /// 2026-03-03, a Tuesday: the day of the fixture's clock.
    static let today = Day(year: 2026, month: 3, day: 3)

    let fixture: CentreFixture
    let almaty: TestTerritory
    let shymkent: TestTerritory
    private let abai: TestTerritory

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
        shymkent = try fixture.seat("KZ-79")
        abai = try fixture.seat("KZ-10")
    }

    // MARK: Cards

    /// Registers an act that appoints an inspection. `INSP/` and the document id name it.
    @discardableResult
    private func appoint(
        _ document: String, on day: Day = Self.today, by territory: TestTerritory, body: String = "Инспекция",
        form: String = "INSP-U", _ more: [(String, Value)] = []
    ) -> String {
        territory.register(
            "IN-1", document, sender: "INSP",
            [
                ("doc_date", .day(day)), ("regime", .text("94V")), ("control_form", .text(form)),
                ("body", .text(body)), ("term.from", .day(Self.today)), ("subject.bin", .text("940740000109")),
                ("subject.name_kk", .text("«Дала» ЖШС")),
            ] + more)
    }

    /// Registers a decision on an act. `seen` names the step before it; nil means the act itself.
    @discardableResult
    private func decide(
        _ document: String, on act: String, _ decision: String, after seen: String? = nil, by territory: TestTerritory
    ) -> String {
        territory.register(
            "IN-5", document, sender: territory.territory,
            [
                ("act_ref", .text("INSP/" + act)), ("decision", .text(decision)), ("doc_date", .day(Self.today)),
                ("seen", .text(seen ?? "INSP/" + act)),
            ])
    }

    /// Registers a movement of a terminated case.
    @discardableResult
    private func move(
        _ document: String, _ file: String, to state: String, sender: String? = nil, by territory: TestTerritory
    ) -> String {
        territory.register(
            "CR-5", document, sender: sender ?? territory.territory,
            [
                ("case_ref", .text("MVD/" + file)), ("movement", .text(state)), ("doc_date", .day(Self.today)),
                ("seen", .text("MVD/" + file)),
            ])
    }

    // MARK: What the store says

    /// Returns state, `closed` and `forked` of each proceeding, in the order of their opening cards.
    private func states() throws -> [[String]] {
        try fixture.rows("SELECT state, closed, forked FROM proceeding ORDER BY record")
    }

    private func account() throws -> [[String]] {
        try fixture.rows("SELECT scope, state FROM account WHERE type = '10' ORDER BY scope")
    }

    func findings(_ number: String) throws -> [String] {
        try #require(try fixture.store.records.find(number)).findings.map(\.finding.code).sorted()
    }

    private func pass(days: Int) throws {
        fixture.leaderMilliseconds += UInt64(days) * 86_400_000
        try fixture.apply([.own([])])
    }

    @Test func onlyADecisionConfirmsAnInspectionAndAnExtensionReopensIt() throws {
        func standing() throws -> [String] {
            try fixture.send(almaty)
            return try states()[0] + fixture.rows("SELECT count(f_confirmed_decision) FROM fact_in_1")[0]
        }
        appoint("A1", by: almaty, [("registration_decision", .text("REG")), ("term.to", .day(Self.today))])
        #expect(try standing() == ["STATED-REG", "0", "0", "0"])
        decide("D1", on: "A1", "REG", by: almaty)
        #expect(try standing() == ["REG", "1", "0", "1"])
        almaty.register(
            "IN-2", "X1", sender: "INSP",
            [("appointment_ref", .text("INSP/A1")), ("new_end", .day(Self.today.adding(days: 9)))])
        #expect(try standing() == ["TERM-FILED", "0", "0", "1"])
        decide("D2", on: "A1", "REG", after: "KZ-75/D1", by: almaty)
        #expect(try standing() == ["REG", "1", "0", "1"])
    }

    // MARK: Order

    /// The act states a decision itself, as older senders do. So it has an account before its steps are known.
    @Test(arguments: [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]])
    func stepsInAnyOrderGiveTheSameState(order: [Int]) throws {
        appoint(
            "A1", by: almaty, [("registration_decision", .text("REFUSED")), ("registered_on", .day(Self.today))])
        decide("D1", on: "A1", "REFUSED", by: shymkent)
        decide("D2", on: "A1", "REG", after: "KZ-79/D1", by: abai)
        let last = abai.last.packed
        let batches = [almaty, shymkent, abai].map { $0.batch() }
        for place in order { try fixture.apply([batches[place]]) }
        #expect(try fixture.rows("SELECT state, last, forked FROM proceeding") == [["REG", "\(last)", "0"]])
        #expect(try fixture.rows("SELECT f_registration_decision FROM fact_in_1") == [["REG"]])
        #expect(try account() == [["=INSP/A1", "REG"]])
        #expect(try fixture.store.check.accounts().holds)
    }

    @Test func votersWithOtherTransactionsStoreTheSameProceedings() throws {
        appoint("A1", by: almaty)
        decide("D1", on: "A1", "REFUSED", by: shymkent)
        decide("D2", on: "A1", "REG", by: abai)
        try fixture.send(shymkent)
        almaty.register("CR-4", "F1", [("case_no", .text("75-1"))])
        try fixture.send(almaty)
        move("M1", "F1", to: "ISSUED", by: shymkent)
        move("M2", "F1", to: "HELD", by: abai)
        try fixture.apply([abai.batch(), shymkent.batch()])
        almaty.amend(.cancel, "IN-1", record: ("INSP", "A1"), "A1-x", [])
        shymkent.amend(.cancel, "CR-5", record: ("KZ-79", "M1"), "M1-x", [])
        try fixture.apply([shymkent.batch(), almaty.batch()])
        try pass(days: 9)
        let wanted = try fixture.store.check.stateDigests()
        #expect(wanted.tables.contains { $0.name == "proceeding" })
        for (group, restarts) in [(1, false), (1000, false), (3, true)] {
            let other = try CentreFixture(isStarted: false)
            try other.replay(fixture.history, inGroupsOf: group, reopening: restarts)
            for (own, theirs) in zip(wanted.tables, try other.store.check.stateDigests().tables) {
                #expect(own.name == theirs.name && own.digest == theirs.digest, "\(own.name), groups of \(group)")
            }
        }
    }

    /// The copy that was registered first decides which of two steps came first, whichever copy arrives first.
    @Test(arguments: [false, true]) func aStepThroughTwoTerritoriesCountsFromItsFirstCopy(isLateCopyFirst: Bool) throws
    {
        almaty.register("CR-4", "F1", [("case_no", .text("75-1"))])
        try fixture.send(almaty)
        move("M1", "F1", to: "ISSUED", sender: "ARCHIVE", by: shymkent)
        abai.stamp = Stamp(milliseconds: CentreFixture.noon + 1_000)
        move("M2", "F1", to: "HELD", by: abai)
        almaty.stamp = Stamp(milliseconds: CentreFixture.noon + 2_000)
        move("M1", "F1", to: "ISSUED", sender: "ARCHIVE", by: almaty)
        let copies = isLateCopyFirst ? [almaty, shymkent] : [shymkent, almaty]
        for territory in copies + [abai] { try fixture.send(territory) }
        #expect(try states() == [["ISSUED", "0", "1"]])
    }

    // MARK: Facts, accounts and reports

    @Test func factsAccountsAndReportsFollowTheStandingStep() throws {
        func figures() throws -> [String?] {
            let edition = fixture.catalogue.newest
            let counting = try FormCounting(
                form: try #require(edition.form("1-P-INSP")), edition: edition,
                period: try #require(ReportPeriod("2026-Q1")))
            let answers = try fixture.store.count(counting.plans).answers
            let all = counting.report(territories: [], answers: answers).figures
            return ["IP.01.REG", "IP.01.REFUSED"].map { code in
                all.first { $0.indicator == code && $0.territory == nil && $0.cut == nil }?.text
            }
        }
        appoint("A1", by: almaty)
        try fixture.send(almaty)
        #expect(try figures() == ["0", "0"])
        #expect(try account() == [])
        decide("D1", on: "A1", "REFUSED", by: almaty)
        try fixture.send(almaty)
        #expect(try figures() == ["0", "1"])
        #expect(try account() == [["=INSP/A1", "REFUSED"]])
        decide("D2", on: "A1", "REG", after: "KZ-75/D1", by: almaty)
        try fixture.send(almaty)
        #expect(try figures() == ["1", "0"])
        #expect(try account() == [["=INSP/A1", "REG"]])
        almaty.amend(.cancel, "IN-5", record: ("KZ-75", "D2"), "D2-x", [])
        try fixture.send(almaty)
        #expect(try figures() == ["0", "1"])
        #expect(try account() == [["=INSP/A1", "REFUSED"]])
        #expect(try fixture.store.check.accounts().holds)
    }

    @Test(arguments: [false, true]) func aCancelledActKeepsItsAccountAndLeavesTheDesk(isCancelledFirst: Bool) throws {
        appoint("A1", by: almaty)
        try fixture.send(almaty)
        decide("D1", on: "A1", "REG", by: shymkent)
        almaty.amend(.cancel, "IN-1", record: ("INSP", "A1"), "A1-x", [])
        for territory in isCancelledFirst ? [almaty, shymkent] : [shymkent, almaty] { try fixture.send(territory) }
        #expect(try states() == [["REG", "1", "0"]])
        #expect(try account().count == 1)
        #expect(try fixture.store.proceedings.open(codes: nil, lateOn: nil, after: nil, limit: 9).isEmpty)
        #expect(try fixture.store.check.accounts().holds)
    }

    @Test func aStepWithACorrectedReferenceLeavesTheFirstProceeding() throws {
        appoint("A1", by: almaty)
        appoint("A2", by: almaty)
        decide("D1", on: "A1", "REFUSED", by: almaty)
        let opening = almaty.last
        try fixture.send(almaty)
        #expect(try states() == [["REFUSED", "1", "0"], ["FILED", "0", "0"]])
        let kind = almaty.kind("IN-5")
        let writes = try [("act_ref", UInt16(0)), ("seen", 3)].enumerated().map { place, one in
            Write(
                field: try #require(kind.field(path: one.0)).number, place: UInt16(place), value: .text("INSP/A2"),
                replaces: [Dot(at: opening, place: one.1)])
        }
        almaty.amend(.correct, "IN-5", record: ("KZ-75", "D1"), "D1-c", writes.sorted { $0.field < $1.field })
        try fixture.send(almaty)
        #expect(try states() == [["FILED", "0", "0"], ["REFUSED", "1", "0"]])
        #expect(try account() == [["=INSP/A2", "REFUSED"]])
        #expect(try fixture.store.check.accounts().holds)
    }

    // MARK: Findings

    @Test func aForkIsReportedUntilOneStepIsCancelled() throws {
        almaty.register("CR-4", "F1", [("case_no", .text("75-1"))])
        try fixture.send(almaty)
        let first = move("M1", "F1", to: "ISSUED", by: shymkent)
        abai.stamp = Stamp(milliseconds: CentreFixture.noon + 1_000)
        let second = move("M2", "F1", to: "HELD", by: abai)
        try fixture.send(abai)
        #expect(try states() == [["HELD", "0", "0"]])
        try fixture.send(shymkent)
        #expect(try states() == [["ISSUED", "0", "1"]])
        #expect(try findings(first) == [] && findings(second) == ["P006"])
        shymkent.amend(.cancel, "CR-5", record: ("KZ-79", "M1"), "M1-x", [])
        try fixture.send(shymkent)
        #expect(try states() == [["HELD", "0", "0"]])
        #expect(try findings(second) == [])
    }

    /// Sends an entry of the present day, as a territory does in the morning.
    private func hear(_ territory: TestTerritory) throws {
        territory.stamp = Stamp(milliseconds: fixture.leaderMilliseconds)
        territory.append(.control(.started(nonceSalt: 5, software: "test")))
        try fixture.send(territory)
    }

    /// The last day of the act is the next day.
    @Test func aMissedTermIsReportedAsSoonAsTheTerritoryIsHeard() throws {
        let act = appoint("A1", by: almaty)
        try fixture.send(almaty)
        try pass(days: 1)
        try hear(almaty)
        #expect(try !findings(act).contains("P009"), "the last day is not over")
        try pass(days: 1)
        #expect(try !findings(act).contains("P009"), "the decision may be on the way")
        try hear(shymkent)
        #expect(try !findings(act).contains("P009"), "another territory proves nothing")
        try hear(almaty)
        #expect(try findings(act).contains("P009"))
        decide("D1", on: "A1", "REG", by: almaty)
        try fixture.send(almaty)
        #expect(try !findings(act).contains("P009"))
    }

    /// The decision on an old act was due long before the act came in.
    @Test func anActOfAnEarlierRegisterAwaitsNoDecision() throws {
        let until = Day(year: 2026, month: 1, day: 1)
        try fixture.own(.control(.decision(TestAuthority.decided(.earlierRegister(sender: "INSP", until: until)))))
        let old = appoint("2010-17", on: Day(year: 2010, month: 5, day: 4), by: almaty)
        let present = appoint("A1", by: almaty)
        try fixture.send(almaty)
        #expect(try states() == [["FILED", "1", "0"], ["FILED", "0", "0"]])
        try pass(days: 2)
        try hear(almaty)
        #expect(try !findings(old).contains("P009"))
        #expect(try findings(present).contains("P009"))
    }

    /// The centre enacts an edition with a moved day off while a decision is awaited.
    @Test func aNewCalendarMovesTheLastDayOfAnOpenProceeding() throws {
        appoint("A1", by: almaty)
        try fixture.send(almaty)
        func until() throws -> [[String]] { try fixture.rows("SELECT until FROM proceeding") }
        let next = Self.today.adding(days: 1)
        #expect(try until() == [["\(next.number)"]])
        let waiting = fixture.store.waiting(upTo: 9)
        #expect(try waiting.lateProceedings(on: next, of: nil).number == 0, "the last day is not over")
        #expect(try waiting.lateProceedings(on: next.adding(days: 1), of: "KZ-75") == .init(number: 1, since: next))
        #expect(try waiting.lateProceedings(on: next.adding(days: 1), of: "KZ-10").number == 0)
        func due(on day: Day, _ codes: [String]) throws -> Int {
            try waiting.lateProceedings(on: day.adding(days: 1), from: day, codes: codes, of: nil).number
        }
        #expect(try due(on: next, ["CLAIM", "INSPECTION"]) == 1)
        #expect(try due(on: next, ["CLAIM", "REQUEST"]) == 0, "other roles decide on inspections")
        #expect(try due(on: next.adding(days: 1), ["INSPECTION"]) == 0, "it is late")
        #expect(try fixture.store.proceedings.open(codes: ["CLAIM"], lateOn: nil, after: nil, limit: 9).isEmpty)
        #expect(
            try fixture.store.proceedings.open(codes: ["CLAIM", "INSPECTION"], lateOn: nil, after: nil, limit: 9).count
                == 1)
        var source = try #require(EditionSource.embedded().last)
        source.from = next
        let days = String(decoding: try #require(source.files["calendar.json"]), as: UTF8.self)
        let moved = "\"days\":[\n[\"\(next.text)\",\"holiday\",\"Moved\",\"Moved\",\"Moved\"],"
        source.files["calendar.json"] = Array(days.replacing("\"days\":[", with: moved).utf8)
        let outcome = try fixture.own(.control(.decision(TestAuthority.decided(.editionEnacted(source.text)))))
        guard case .recorded = outcome else {
            Issue.record("the edition was not enacted: \(outcome)")
            return
        }
        #expect(try until() == [["\(next.adding(days: 1).number)"]])
    }

    /// The first batch of the day arrives before the centre has looked at the term.
    @Test func aDecisionInTheFirstBatchAfterTheTermPreventsTheReport() throws {
        let (late, decided) = (appoint("A1", by: almaty), appoint("A2", by: almaty))
        try fixture.send(almaty)
        fixture.leaderMilliseconds += 2 * 86_400_000
        almaty.stamp = Stamp(milliseconds: fixture.leaderMilliseconds)
        decide("D1", on: "A2", "REG", by: almaty)
        try fixture.send(almaty)
        #expect(try findings(late).contains("P009"))
        #expect(try !findings(decided).contains("P009"))
    }

    /// The plan is unknown, which is an error of an act that may still be registered.
    @Test(arguments: [false, true]) func aRefusedActHasNoFindingOnItsPlan(isOneBatch: Bool) throws {
        let act = appoint("A1", by: almaty, form: "INSP-P", [("plan_ref", .text("INSP/P1"))])
        if !isOneBatch {
            try fixture.send(almaty)
            #expect(try findings(act).contains("V705"))
        }
        decide("D1", on: "A1", "REFUSED", by: almaty)
        try fixture.send(almaty)
        #expect(try !findings(act).contains("V705"))
    }

    /// The term is above the limit, which an officer must notice before a decision only.
    @Test func aRefusedActIsNoDoubtfulCard() throws {
        appoint("A1", by: almaty, [("term.to", .day(Self.today.adding(days: 60)))])
        try fixture.send(almaty)
        func doubts() throws -> [String] {
            try fixture.store.doubts.list(FindingFilter(code: "V702"), isOfDamage: false).map(\.finding.path)
        }
        #expect(try doubts() == ["term.to"])
        decide("D1", on: "A1", "REFUSED", by: almaty)
        try fixture.send(almaty)
        #expect(try doubts() == [])
    }

    @Test func aRefusedActDisturbsNoOtherInspection() throws {
        appoint("A1", by: almaty, body: "Инспекция")
        try fixture.send(almaty)
        let other = appoint("A2", by: shymkent, body: "Салық органы")
        try fixture.send(shymkent)
        #expect(try findings(other).contains("V711"))
        decide("D1", on: "A1", "REFUSED", by: almaty)
        try fixture.send(almaty)
        #expect(try !findings(other).contains("V711"))
    }
}
