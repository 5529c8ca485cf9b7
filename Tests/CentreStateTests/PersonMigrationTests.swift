import Accounts
import CentreState
import Law
import Records
import Roles
import Storage
import Testing
import Wire

/// Migration of a store whose persons release 3 has found.
struct PersonMigrationTests {
    private static let (one, two) = ("800507100014", "800507100025")
    private static let ali = "Дәуренов Алан Бекзатұлы"

    private let fixture: CentreFixture
    private let almaty: TestTerritory

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
    }

    private func want(_ document: String, _ person: StatedPerson) throws {
        almaty.register(
            "WN-1", document, person.fields + [("wanted_ground", .text("INQ")), ("started", .day(Day(20_515)))])
        try fixture.send(almaty)
    }

    private func find(_ iin: String) throws -> [StoredSubject] { try fixture.store.subjects.find(.iin(iin)) }

    private func migrate(joining joined: [[String]] = []) throws {
        try fixture.rewindToLevelThree(joining: joined)
        try fixture.finishDeferredWork()
        #expect(try fixture.store.check.accounts().holds)
    }

    /// For release 3, a name and "1 January" were enough to join three men.
    @Test func personsWhoFallApartAreListedOnce() throws {
        for (document, paper, country) in [("W1", "P1234567", "AF"), ("W2", "K7654321", "IR"), ("W3", "N11", "TJ")] {
            try want(document, StatedPerson("Ахмади Мохаммад", birth: "1890-01-01", paper: paper, country: country))
        }
        try want("W4", StatedPerson(Self.ali, iin: Self.one))
        let former = try fixture.subject(of: "W1")
        try look(at: former)
        try migrate(joining: [["W1", "W2", "W3"]])
        let subjects = try ["W1", "W2", "W3"].map { try fixture.subject(of: $0) }
        #expect(subjects[0] == former && Set(subjects).count == 3)
        let pairs = subjects.dropFirst().map { SubjectBonds.Bond(former, $0) }
        #expect(try fixture.store.subjects.divided(limit: 9).map(\.pair) == pairs)
        let visible = try fixture.store.subjects.divided(except: [subjects[1]], limit: 9).map(\.pair)
        #expect(visible == [pairs[1]], "no count shows that somebody is blocked")
        #expect(try fixture.act(.unlink(pairs[0])) == .recorded)
        #expect(try fixture.store.subjects.divided(limit: 9).map(\.pair) == [pairs[1]], "a decision ends the question")
        #expect(try fixture.act(.link(pairs[1])) == .recorded)
        #expect(try fixture.store.subjects.divided(limit: 9).isEmpty)
        #expect(try fixture.act(.unlink(pairs[1])) == .recorded)
        #expect(try find(Self.one).map(\.records.count) == [1])
        // The officer who looked at the former person has seen all three cards.
        fixture.leaderMilliseconds += 60_000
        try look(at: former)
        func looks(at subject: SubjectNumber) throws -> Int {
            try fixture.store.journal.rows(action: "person.find", subjects: [subject], limit: 9).count
        }
        #expect(try subjects.map(looks) == [2, 1, 1])
    }

    /// The answer sheet of one person can have had data of the others.
    @Test func personsWhoseDataWereGivenOutAreListedFirst() throws {
        for (place, name) in ["Ахмади Мохаммад", "Каримов Али"].enumerated() {
            for country in ["AF", "IR"] {
                let person = StatedPerson(
                    name, birth: "1890-01-01", paper: "\(country)123456\(place)", country: country)
                try want("W\(place)-\(country)", person)
            }
        }
        let former = try (0...1).map { try fixture.subject(of: "W\($0)-AF") }
        try look(at: former[1], action: "person.disclose")
        try migrate(joining: [["W0-AF", "W0-IR"], ["W1-AF", "W1-IR"]])
        #expect(try fixture.store.subjects.divided(limit: 9).map(\.pair.first) == [former[1], former[0]])
    }

    private func look(at subject: SubjectNumber, action: String = "person.find") throws {
        try fixture.own(
            .access(
                AccessEntry(
                    officer: "officer", action: action, subjects: [subject.number], position: 1, block: nil)))
    }

    @Test func decisionsOfOfficialsStayInForce() throws {
        try want("W1", StatedPerson(Self.ali, iin: Self.one))
        try want("W2", StatedPerson(Self.ali, iin: Self.two))
        try want("W3", StatedPerson("Ким Олег Иванович", iin: "800507100036"))
        try want("W4", StatedPerson("Ким Олег Иванович", iin: "800507100047"))
        let subjects = try (1...4).map { try fixture.subject(of: "W\($0)") }
        let (same, different) = (
            SubjectBonds.Bond(subjects[0], subjects[1]), SubjectBonds.Bond(subjects[2], subjects[3])
        )
        #expect(try fixture.act(.link(same)) == .recorded)
        #expect(try fixture.act(.unlink(different)) == .recorded)
        try migrate()
        #expect(try find(Self.one).map(\.bonds) == [[same]])
        #expect(try find(Self.one).map(\.records.count) == [2])
        #expect(try fixture.store.subjects.conflictList(limit: 9).pairs.isEmpty)
        #expect(try fixture.store.findings.list(.init(code: "V110", isOpen: true, limit: 9)).isEmpty)
        #expect(try fixture.act(.unlink(same)) == .recorded)
        #expect(try find(Self.one).map(\.records.count) == [1])
    }

    /// Nothing is left of the person of the first matter. That of the second one is still known.
    @Test func aPersonWhoWasBlockedBeforeTheMigrationIsRecognisedOnANewCard() throws {
        try want("W1", StatedPerson("Ким Олег Иванович", iin: Self.two))
        try want("W2", StatedPerson(Self.ali, iin: Self.one))
        for (matter, iin) in [Self.two, Self.one].enumerated() {
            let person = try #require(try find(iin).first)
            let parts = try fixture.parts(of: person)
            for verb in matter == 0 ? [PersonalAct.Verb.block, .destroy] : [.block] {
                let act = PersonalAct(
                    verb, number: UInt32(matter + 1), parts: verb == .block ? parts : [], ground: "94-V/24/1/4",
                    day: Day(20_515))
                try fixture.decide(act)
            }
        }
        try migrate()
        #expect(try fixture.store.personalData.forgotten() == [1])
        try want("W3", StatedPerson("Ким Олег Иванович", iin: Self.two))
        try want("W4", StatedPerson(Self.ali, iin: Self.one))
        let late = try fixture.store.personalData.lateCards()
        #expect(try late.map(\.line.confirmed) == [fixture.number(of: "W4")] && late.map(\.matter) == [2])
    }

    /// Registers a card about a person, and blocks it.
    private func wantAndBlock(_ document: String, _ person: StatedPerson) throws {
        try want(document, person)
        let found = try #require(try find(person.iin ?? "").first)
        let parts = try fixture.parts(of: found)
        try fixture.decide(PersonalAct(.block, number: 1, parts: parts, ground: "94-V/24/1/4", day: Day(20_515)))
    }

    /// The derivation of a large centre takes hours.
    @Test func aCardThatArrivesDuringTheMigrationIsLateOnceTheFormerActsAreRead() throws {
        try wantAndBlock("W1", StatedPerson(Self.ali, iin: Self.one))
        try fixture.rewindToLevelThree()
        try want("W2", StatedPerson(Self.ali, iin: Self.one))
        while try fixture.store.isDerivingPersons() { try fixture.apply([.own([])]) }
        try want("W3", StatedPerson(Self.ali, iin: Self.one))
        try want("W4", StatedPerson("Ким Олег Иванович", iin: Self.two))
        try fixture.finishDeferredWork()
        let late = try fixture.store.personalData.lateCards()
        #expect(try late.map(\.line.confirmed) == [fixture.number(of: "W2"), fixture.number(of: "W3")])
        #expect(late.map(\.matter) == [1, 1])
        #expect(try fixture.store.personalData.blocksOfLateCards().isEmpty)
    }

    /// - Parameter isDerived: true if the centre has found the person by the new rules before the destruction.
    @Test(arguments: [false, true])
    func cardsOfAPersonWhoseDataAreDestroyedDuringTheMigrationAreLate(isDerived: Bool) throws {
        let (ali, kim) = (StatedPerson(Self.ali, iin: Self.one), StatedPerson("Ким Олег Иванович", iin: Self.two))
        try wantAndBlock("W1", ali)
        try want("W2", kim)
        let opening = almaty.last
        try fixture.rewindToLevelThree()
        if isDerived { try fixture.apply([.own([])]) }
        try want("W3", ali)
        try fixture.decide(PersonalAct(.destroy, number: 1, parts: [], ground: "94-V/24/1/4", day: Day(20_515)))
        try want("W4", ali)
        almaty.correct("WN-1", "W2", as: "W2-c", at: opening, from: kim.fields, to: ali.fields)
        try fixture.send(almaty)
        try fixture.finishDeferredWork()
        let late = try fixture.store.personalData.lateCards()
        #expect(try late.map(\.line.confirmed) == ["W2", "W3", "W4"].map(fixture.number))
        #expect(late.map(\.matter) == [1, 1, 1])
        #expect(try fixture.store.personalData.forgotten().isEmpty)
    }

    @Test func aCardIsLateOnceACorrectionDuringTheMigrationPutsABlockedPersonOnIt() throws {
        let (ali, kim) = (StatedPerson(Self.ali, iin: Self.one), StatedPerson("Ким Олег Иванович", iin: Self.two))
        try wantAndBlock("W1", ali)
        try want("W2", kim)
        let wrong = almaty.last
        try want("W3", ali)
        let left = almaty.last
        try fixture.rewindToLevelThree()
        almaty.correct("WN-1", "W2", as: "W2-c", at: wrong, from: kim.fields, to: ali.fields)
        let short = StatedPerson("Дәуренов Алан", iin: Self.one)
        almaty.correct("WN-1", "W3", as: "W3-c", at: left, from: ali.fields, to: short.fields)
        try fixture.send(almaty)
        try fixture.finishDeferredWork()
        let late = try fixture.store.personalData.lateCards()
        #expect(try late.map(\.line.confirmed) == [fixture.number(of: "W2")], "W3 was about the person before")
    }

    /// The officer writes the number that he saw yesterday.
    @Test func aFormerNumberLeadsToThePersonWhoHasTheCards() throws {
        try want("W1", StatedPerson(iin: Self.one))
        try want("W2", StatedPerson("Петренко Олег", birth: "1881-06-08", iin: Self.two))
        try want("W3", StatedPerson(Self.ali, birth: nil))
        try want("W4", StatedPerson(Self.ali, iin: Self.one))
        let former = try (1...4).map { try fixture.subject(of: "W\($0)") }
        try migrate()
        for (place, number) in former.enumerated() {
            let card = try fixture.number(of: "W\(place + 1)")
            #expect(try fixture.store.subjects.subject(number).records.map(\.confirmed).contains(card))
        }
    }

    /// An empty answer would say that nobody is wanted.
    @Test func nothingAboutPersonsIsAnsweredUntilAllAreDerived() throws {
        try want("W1", StatedPerson(Self.ali, iin: Self.one))
        try fixture.rewindToLevelThree()
        for isConfirmed in [false, true] {
            if isConfirmed { try fixture.applyUpgradeEntry() }
            #expect(throws: StorageError.derivingPersons) { try find(Self.one) }
            #expect(throws: StorageError.derivingPersons) { try fixture.store.accounts.list(limit: 9) }
            #expect(throws: StorageError.derivingPersons) { try fixture.store.subjects.conflictList(limit: 9).pairs }
            #expect(try fixture.store.derivedPercent() != nil)
            #expect(try fixture.store.check.accounts().obstacle == .deriving)
        }
        try want("W2", StatedPerson(Self.ali, iin: Self.one))
        try fixture.finishDeferredWork()
        #expect(try find(Self.one).map { $0.accounts.count { $0.state == "WANTED" } } == [2])
    }

    /// Release 3 has committed these entries, and stopped before this node applied them.
    @Test func entriesThatWereNotAppliedBeforeTheUpgradeCount() throws {
        try want("W1", StatedPerson(Self.ali, iin: Self.one))
        try want("W2", StatedPerson(Self.ali, iin: Self.two))
        let pair = SubjectBonds.Bond(try fixture.subject(of: "W1"), try fixture.subject(of: "W2"))
        try fixture.rewindToLevelThree()
        #expect(try fixture.act(.link(pair)) == .recorded)
        try want("W3", StatedPerson("Ким Олег Иванович", iin: "800507100036"))
        try fixture.applyUpgradeEntry()
        try want("W4", StatedPerson("Омаров Ерлан", iin: "800507100047"))
        try fixture.finishDeferredWork()
        #expect(try find(Self.one).map(\.records.count) == [2])
        #expect(try find("800507100036").map(\.accounts.count) == [1])
        #expect(try fixture.store.check.accounts().holds)
    }

    /// An official has said that the men of W1 and W2 are one. Then W2 turns out to be about a third man.
    @Test(arguments: [false, true]) func aCardCorrectedToAnotherManInheritsNoDecision(isConfirmed: Bool) throws {
        let (before, after) = (StatedPerson(Self.ali, iin: Self.two), StatedPerson("Ким Олег", iin: "800507100036"))
        try want("W1", StatedPerson(Self.ali, iin: Self.one))
        try want("W2", before)
        let opening = almaty.last
        let pair = SubjectBonds.Bond(try fixture.subject(of: "W1"), try fixture.subject(of: "W2"))
        #expect(try fixture.act(.link(pair)) == .recorded)
        try fixture.rewindToLevelThree()
        if isConfirmed { try fixture.applyUpgradeEntry() }
        almaty.correct("WN-1", "W2", as: "W2-c", at: opening, from: before.fields, to: after.fields)
        try fixture.send(almaty)
        if !isConfirmed { try fixture.applyUpgradeEntry() }
        try fixture.finishDeferredWork()
        #expect(try find(Self.one).map(\.records.count) == [1])
        #expect(try find("800507100036").map(\.records.count) == [1])
    }

    @Test func aDecisionDuringTheDerivationIsTakenOver() throws {
        for number in 0..<120 { try want("C\(number)", StatedPerson("Ким Олег\(number)")) }
        try want("W1", StatedPerson(Self.ali, iin: Self.one))
        try want("W2", StatedPerson(Self.ali, iin: Self.two))
        let pair = SubjectBonds.Bond(try fixture.subject(of: "W1"), try fixture.subject(of: "W2"))
        try fixture.rewindToLevelThree()
        #expect(try fixture.act(.part([fixture.number(of: "W1")], of: pair.first, to: nil)) == .refused("deriving"))
        try fixture.apply([.own([])])
        let percent = try #require(try fixture.store.derivedPercent())
        #expect((1...49).contains(percent))
        #expect(try fixture.act(.link(pair)) == .recorded)
        try fixture.reopen(withoutIndex: true)
        try fixture.finishDeferredWork()
        #expect(try find(Self.one).map(\.records.count) == [2])
        #expect(try fixture.store.check.accounts().holds)
    }
}
