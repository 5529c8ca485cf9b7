import Accounts
import CentreState
import Law
import Records
import Reports
import Storage
import Testing

/// Decisions of officials about who is who, and the cards that come after them.
extension PersonStoreTests {
    @Test func anAnswerHoldsForLaterCardsAndCanBeTakenBack() throws {
        try want("W1", StatedPerson(Self.ali, iin: Self.one))
        try want("W2", StatedPerson(Self.ali, iin: Self.two))
        let pair = SubjectBonds.Bond(try fixture.subject(of: "W1"), try fixture.subject(of: "W2"))
        #expect(try fixture.store.subjects.conflictList(limit: 9).pairs.map(\.pair) == [pair])
        #expect(try fixture.act(.link(pair)) == .recorded)
        #expect(try fixture.act(.link(pair)) == .refused("linked"))
        #expect(try openFindings("V110") == [])
        // A card that says less is another subject.
        try want("W3", StatedPerson("Дауренов Алан Бекзатович", iin: Self.two), at: kostanay)
        try want("W4", StatedPerson("Daurenov Alan", iin: Self.one))
        for isRebuilt in [false, true] {
            try check(rebuilding: isRebuilt)
            #expect(try find(.iin(Self.one)).map(\.records.count) == [4])
        }
        #expect(try find(.iin(Self.one)).map(\.bonds) == [[pair]])

        #expect(try fixture.act(.unlink(pair)) == .recorded)
        #expect(try fixture.act(.unlink(pair)) == .refused("not-linked"))
        try want("W5", StatedPerson("Дауренов Алан", iin: Self.two))
        for isRebuilt in [false, true] {
            try check(rebuilding: isRebuilt)
            #expect(try find(.iin(Self.one)).map(\.records.count) == [2])
            #expect(try find(.iin(Self.two)).map(\.records.count) == [3])
            #expect(try fixture.store.subjects.conflictList(limit: 9).pairs.isEmpty)
        }
    }

    @Test func figuresCountPersonsAndNameTheOpenQuestions() throws {
        let plan = CountPlan(
            kind: "WN-1", test: .always, accounted: nil, joins: [], measure: .distinctSubjects(slot: 1), groups: [])
        func counted() throws -> [Int64] {
            let (position, answers) = try fixture.store.count([plan])
            return [answers[0].first?.value ?? 0, Int64(position.openQuestions)]
        }
        try want("W1", StatedPerson(Self.ali, iin: Self.one))
        try want("W2", StatedPerson("Daurenov Alan", iin: Self.one), at: kostanay)
        try want("W3", StatedPerson(Self.ali, iin: Self.two))
        #expect(try counted() == [2, 1])
        let pair = SubjectBonds.Bond(try fixture.subject(of: "W1"), try fixture.subject(of: "W3"))
        #expect(try fixture.act(.link(pair)) == .recorded)
        #expect(try counted() == [1, 0])
    }

    @Test func subjectsAreSeparatedOnlyWhereADecisionLinkedThem() throws {
        let numbers = [Self.one, Self.two, "800507100036"]
        for (place, iin) in numbers.enumerated() { try want("W\(place)", StatedPerson(Self.ali, iin: iin)) }
        let subjects = try (0..<3).map { try fixture.subject(of: "W\($0)") }
        let (first, second) = (
            SubjectBonds.Bond(subjects[0], subjects[1]), SubjectBonds.Bond(subjects[1], subjects[2])
        )
        #expect(try fixture.act(.link(first)) == .recorded)
        #expect(try fixture.act(.link(second)) == .recorded)
        #expect(try fixture.persons().count == 1)
        let ends = SubjectBonds.Bond(subjects[0], subjects[2])
        #expect(try fixture.act(.unlink(ends)) == .refused("joined"))
        #expect(try fixture.act(.unlink(second)) == .recorded)
        #expect(try fixture.persons().count == 2)
        #expect(try fixture.store.subjects.conflictList(limit: 9).pairs.isEmpty)
        #expect(try fixture.act(.link(SubjectBonds.Bond(subjects[0], SubjectNumber(999)))) == .refused("no-subject"))
    }

    @Test func aCorrectedCardKeepsWhatAnOfficialHasDecided() throws {
        try want("W1", StatedPerson(Self.ali, iin: Self.one))
        let before = StatedPerson(Self.ali)
        let opening = try want("W2", before, at: kostanay)
        func pair() throws -> SubjectBonds.Bond {
            SubjectBonds.Bond(try fixture.subject(of: "W1"), try fixture.subject(of: "W2"))
        }
        let first = try pair()
        #expect(try fixture.act(.unlink(first)) == .recorded)
        // By the rules, the corrected card would be about the citizen with this name.
        var after = before
        after.country = "KZ"
        kostanay.correct("WN-1", "W2", as: "W2-a", at: opening, from: before.fields, to: after.fields)
        try fixture.send(kostanay)
        #expect(try pair() != first)
        for isRebuilt in [false, true] {
            try check(rebuilding: isRebuilt)
            #expect(try find(.iin(Self.one)).map(\.records.count) == [1])
            #expect(try fixture.store.subjects.conflictList(limit: 9).pairs.isEmpty)
        }
        // Now the sender states the citizen's number, too.
        let former = after
        after.iin = Self.one
        kostanay.correct("WN-1", "W2", as: "W2-b", at: opening, from: former.fields, to: after.fields)
        try fixture.send(kostanay)
        #expect(try fixture.persons().count == 2)
        #expect(try fixture.store.subjects.conflictList(limit: 9).pairs.map(\.pair) == [pair()])
        #expect(try openFindings("V110") == [fixture.number(of: "W2")])
        #expect(try fixture.act(.unlink(pair())) == .recorded, "he confirms the decision")
        #expect(try fixture.store.subjects.conflictList(limit: 9).pairs.isEmpty && openFindings("V110").isEmpty)
        #expect(try fixture.act(.link(pair())) == .recorded, "he takes it back")
        for isRebuilt in [false, true] {
            try check(rebuilding: isRebuilt)
            #expect(try find(.iin(Self.one)).map(\.records.count) == [2])
        }
    }

    @Test func aCorrectedCardStaysWithThePersonToWhomAnOfficialHasLinkedIt() throws {
        try want("W1", StatedPerson(Self.ali, iin: Self.one))
        let before = StatedPerson(Self.ali, iin: Self.two)
        let opening = try want("W2", before, at: kostanay)
        let first = SubjectBonds.Bond(try fixture.subject(of: "W1"), try fixture.subject(of: "W2"))
        #expect(try fixture.act(.link(first)) == .recorded)
        var after = before
        after.country = "KZ"
        kostanay.correct("WN-1", "W2", as: "W2-c", at: opening, from: before.fields, to: after.fields)
        try fixture.send(kostanay)
        let present = SubjectBonds.Bond(first.first, try fixture.subject(of: "W2"))
        for isRebuilt in [false, true] {
            try check(rebuilding: isRebuilt)
            #expect(try find(.iin(Self.one)).map(\.bonds) == [[present]])
            #expect(try find(.iin(Self.one)).map(\.records.count) == [2])
        }
        #expect(try fixture.act(.unlink(first)) == .recorded, "the former number still names the card")
        #expect(try find(.iin(Self.one)).map(\.records.count) == [1])
    }

    /// The card was corrected while the official still read about the man whom it named before.
    @Test func aDecisionReachesNobodyWhoHasTakenThePlaceOfAnotherOnACard() throws {
        try want("W1", StatedPerson(Self.ali, iin: Self.one))
        let wrong = StatedPerson(Self.ali, iin: Self.two)
        let right = StatedPerson("Ким Олег Иванович", birth: "1881-06-08", iin: "810608100036")
        let opening = try want("W2", wrong, at: kostanay)
        try want("W3", StatedPerson("Дауренов Хасан", iin: "800507100036"))
        let subjects = try ["W1", "W2", "W3"].map { try fixture.subject(of: $0) }
        let pair = SubjectBonds.Bond(subjects[0], subjects[1])
        kostanay.correct("WN-1", "W2", as: "W2-c", at: opening, from: wrong.fields, to: right.fields)
        try fixture.send(kostanay)
        #expect(try fixture.act(.link(pair)) == .refused("no-subject"))
        #expect(try fixture.act(.unlink(pair)) == .refused("no-subject"))
        let card = try fixture.number(of: "W1")
        #expect(try fixture.act(.part([card], of: subjects[0], to: subjects[1])) == .refused("no-subject"))
        #expect(try fixture.persons().count == 3)
    }

    /// An official has told twins apart, and given a card with the number of one twin to the other. Then the sender
    /// corrects the name on this card, and not the number.
    @Test func aCorrectionNeverJoinsTwoPersonsWhomAnOfficialHasParted() throws {
        let first = StatedPerson("Дәуренов Хасан Бекзатұлы", iin: Self.one)
        let second = StatedPerson("Дәуренов Хусан Бекзатұлы", iin: Self.two)
        var wrong = second
        wrong.iin = Self.one
        try want("W1", first)
        try want("W2", second)
        let opening = try want("W3", wrong, at: kostanay)
        let subjects = try ["W1", "W2", "W3"].map { try fixture.subject(of: $0) }
        let twins = SubjectBonds.Bond(subjects[0], subjects[1])
        #expect(try fixture.act(.unlink(twins)) == .recorded)
        #expect(try fixture.act(.link(SubjectBonds.Bond(subjects[1], subjects[2]))) == .recorded)
        #expect(try fixture.store.subjects.conflictList(limit: 9).pairs.isEmpty)

        kostanay.correct("WN-1", "W3", as: "W3-c", at: opening, from: wrong.fields, to: first.fields)
        try fixture.send(kostanay)
        #expect(try fixture.store.subjects.conflictList(limit: 9).pairs.map(\.pair) == [twins])
        for isRebuilt in [false, true] {
            try check(rebuilding: isRebuilt)
            #expect(try find(.iin(Self.one)).map(\.records.count) == [2])
            #expect(try find(.iin(Self.two)).map(\.records.count) == [1])
        }
        #expect(try fixture.act(.unlink(twins)) == .recorded, "he confirms the decision")
        #expect(try fixture.store.subjects.conflictList(limit: 9).pairs.isEmpty)
    }

    /// A thief had the papers of another man.
    @Test func aCardCanBeAboutSomebodyElseThanItSays() throws {
        try want("W1", StatedPerson(Self.ali, iin: Self.one))
        let opening = try want("W2", StatedPerson(Self.ali, iin: Self.one), at: kostanay)
        let card = try fixture.number(of: "W2")
        let owner = try fixture.subject(of: "W1")
        #expect(try fixture.act(.part([card], of: owner, to: nil)) == .recorded)
        #expect(try find(.iin(Self.one)).map(\.records.count) == [1])
        // A later card with the same data is about their owner.
        try want("W3", StatedPerson(Self.ali, iin: Self.one))
        // A correction of the card changes nothing but asks again.
        var corrected = StatedPerson(Self.ali, iin: Self.one)
        corrected.patronymic = "Болатұлы"
        kostanay.correct(
            "WN-1", "W2", as: "W2-c", at: opening, from: StatedPerson(Self.ali, iin: Self.one).fields,
            to: corrected.fields)
        try fixture.send(kostanay)
        for isRebuilt in [false, true] {
            try check(rebuilding: isRebuilt)
            #expect(try find(.iin(Self.one)).map(\.records.count) == [2])
        }
        #expect(try fixture.act(.restore([card])) == .recorded)
        #expect(try fixture.act(.restore([card])) == .refused("no-card"))
        for isRebuilt in [false, true] {
            try check(rebuilding: isRebuilt)
            #expect(try find(.iin(Self.one)).map(\.records.count) == [3])
        }
        // The same card can also be given to a known person.
        try want("W4", StatedPerson("Ким Олег Иванович", birth: "1881-01-09", iin: Self.two))
        #expect(try fixture.act(.part([card], of: owner, to: fixture.subject(of: "W4"))) == .recorded)
        for isRebuilt in [false, true] {
            try check(rebuilding: isRebuilt)
            #expect(try find(.iin(Self.two)).map(\.records.count) == [2])
        }
    }

    @Test func theListOfCardsAboutOthersSaysThatItIsCut() throws {
        for name in ["W1", "W2", "W3"] { try want(name, StatedPerson(Self.ali, iin: Self.one)) }
        let cards = try ["W2", "W3"].map { try fixture.number(of: $0) }
        #expect(try fixture.act(.part(cards, of: fixture.subject(of: "W1"), to: nil)) == .recorded)
        let whole = try fixture.store.subjects.partedCards(limit: 2)
        #expect(whole.cards.map { $0.number } == cards && !whole.isCut)
        let first = try fixture.store.subjects.partedCards(limit: 1)
        #expect(first.cards.count == 1 && first.isCut)
    }

    /// The owner of the papers has been given the number of the entry.
    @Test func noNumberThatTheOwnerOfThePapersHadLeadsToTheThief() throws {
        let before = StatedPerson("Дәуренов Алан", iin: Self.one)
        let opening = try want("W1", before)
        let former = try fixture.subject(of: "W1")
        almaty.correct(
            "WN-1", "W1", as: "W1-c", at: opening, from: before.fields, to: StatedPerson(Self.ali, iin: Self.one).fields
        )
        try fixture.send(almaty)
        let (owner, card) = (try fixture.subject(of: "W1"), try fixture.number(of: "W1"))
        #expect(owner != former)
        let given = try #require(try fixture.store.accounts.list(type: "3", limit: 9).first)
        #expect(try fixture.act(.part([card], of: owner, to: nil)) == .recorded)
        for isRebuilt in [false, true] {
            try check(rebuilding: isRebuilt)
            let entries = try fixture.store.accounts.list(type: "3", limit: 9)
            #expect(entries.map(\.state) == ["CANCELLED", "WANTED"])
            #expect(try entries.map(\.subject) == [nil, fixture.subject(of: "W1")])
            let kept = try #require(try fixture.store.accounts.entry(type: "3", number: given.number.text))
            #expect(kept.number == given.number && kept.subject == nil)
            #expect(try fixture.store.subjects.subject(former).records.isEmpty)
        }
        #expect(try fixture.act(.restore([card])) == .recorded)
        try check(rebuilding: false)
        #expect(try fixture.store.accounts.list(type: "3", limit: 9).map(\.number) == [given.number])
        #expect(try fixture.store.subjects.subject(former).records.map(\.confirmed) == [card])
    }

    /// Otherwise the cards that were destroyed with this one would be about another person than it.
    @Test func aCorrectionLeavesADestroyedThiefWhoHeIs() throws {
        let before = StatedPerson(Self.ali, iin: Self.one)
        let openings = try ["W1", "W2"].map { try want($0, before) }
        let cards = try ["W1", "W2"].map { try fixture.number(of: $0) }
        #expect(try fixture.act(.part(cards, of: fixture.subject(of: "W1"), to: nil)) == .recorded)
        let thief = try fixture.store.subjects.subject(fixture.subject(of: "W1"))
        #expect(thief.records.count == 2)
        try fixture.destroy(fixture.parts(of: thief))
        let nameless = try fixture.subject(of: "W1")
        var after = before
        after.country = "KZ"
        almaty.correct("WN-1", "W2", as: "W2-c", at: openings[1], from: before.fields, to: after.fields)
        try fixture.send(almaty)
        #expect(try fixture.subject(of: "W2") == nameless)
        try check(rebuilding: false)
    }

    /// A correction takes the thief off the list. The next person then has the thief's place.
    @Test func aDecisionAboutSomebodyInAListReachesNoNeighbour() throws {
        let kind = almaty.kind("CR-3")
        let list = try #require(kind.field(path: "per_person"))
        let persons = try [
            ListLinkingTests.person(Self.one, "Абенова", "1885-07-07", of: list),
            ListLinkingTests.person(Self.two, "Омарова", "1852-03-14", of: list),
        ]
        almaty.register("CR-3", "C1", [("decision", .text("SUSP-WANT"))] + persons.map { ("per_person", $0) })
        let opening = almaty.last
        try fixture.send(almaty)
        let owner = try #require(try find(.iin(Self.one)).first)
        #expect(try fixture.act(.part([fixture.number(of: "C1")], of: owner.number, to: nil)) == .recorded)
        let decision = try #require(kind.field(path: "decision")).number
        for (document, write) in [
            ("C1-a", Write(field: list.number, place: 0, value: nil, replaces: [Dot(at: opening, place: 1)])),
            ("C1-b", Write(field: decision, place: 0, value: .text("SUSP"), replaces: [Dot(at: opening, place: 0)])),
        ] {
            almaty.amend(.correct, "CR-3", record: ("MVD", "C1"), document, [write])
            try fixture.send(almaty)
        }
        for isRebuilt in [false, true] {
            try check(rebuilding: isRebuilt)
            #expect(try find(.iin(Self.one)).isEmpty)
            #expect(try find(.iin(Self.two)).map(\.records.count) == [1])
        }
    }
}
