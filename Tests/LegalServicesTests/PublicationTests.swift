import Contract
import Records
import TestSupport
import Testing

@testable import Accounts
@testable import Law
@testable import LegalServices
@testable import NodeBase

/// Tests of who may be in the public list, and what the list shows.
struct PublicationTests {
    private static let catalogue = Result { try Catalogue.embedded() }
    private static let today = Day(year: 2026, month: 9, day: 21)
    private static let verdict = "COURT-KZ-39/ct1-000102"

    private let proceeding: Proceeding
    private let publication: Proceeding.Publication
    private var cards: ProceedingCards

    init() throws {
        let catalogue = try Self.catalogue.get()
        proceeding = try #require(catalogue.newest.proceedings.first { $0.publication != nil })
        publication = try #require(proceeding.publication)
        cards = ProceedingCards(catalogue)
        _ = try cards.addExample(
            proceeding.opening, on: Self.today.adding(days: -9), [("COURT-KZ-39/ct1-000001", Self.verdict)])
    }

    /// Adds a step.
    ///
    /// - Parameter place: place of the card that its author saw as the last one; nil for the last one.
    private mutating func decide(_ outcome: String, daysAgo: Int, after place: Int? = nil) throws {
        let opening = try #require(cards.cards.first?.documents.first?.entry)
        var values: [(String, String)] = [
            ("publication_ref", opening.sender + "/" + opening.document), ("outcome", outcome),
        ]
        let seen = place ?? cards.cards.count - 1
        if seen > 0 {
            let last = cards.cards[seen].documents[0].entry
            values.append(("seen", last.sender + "/" + last.document))
        }
        try cards.add(
            proceeding.stepKinds[0], "step-\(cards.cards.count)", sender: "centre",
            on: Self.today.adding(days: -Int(daysAgo)), texts: values)
    }

    private var decision: PublicationDecision? {
        get throws { try PublicationDecision(try #require(cards.cards.first), proceeding, publication, cards) }
    }

    private func verdict(_ edits: [(String, String)] = []) throws -> ReadRecord {
        var cards = ProceedingCards(cards.catalogue)
        _ = try cards.addExample(publication.kind, on: Self.today.adding(days: -30), edits)
        return try #require(cards.cards.first)
    }

    // MARK: Decision of officers

    @Test mutating func aProposalAloneIsNoEntry() throws {
        #expect(try decision == nil)
        try decide("REFUSED", daysAgo: 5)
        #expect(try decision == nil)
    }

    @Test mutating func aWithdrawnPublicationEndsOnTheDayOfItsStep() throws {
        try decide("PUBLISHED", daysAgo: 5)
        #expect(try #require(try decision).ended == nil)
        try decide("WITHDRAWN", daysAgo: 2)
        #expect(try #require(try decision).ended == Self.today.adding(days: -2))
    }

    /// Two supervisors agreed to the publication, and one officer withdrew it.
    @Test mutating func cancellingAWithdrawalCannotPublishThePersonAgain() throws {
        try decide("PUBLISHED", daysAgo: 5)
        #expect(try cards.problemOfCancellation(cards.cards[1]) == nil, "one officer can undo a publication")
        try decide("WITHDRAWN", daysAgo: 2)
        #expect(try cards.problemOfCancellation(cards.cards[2])?.code == "P004")
        #expect(try cards.problemOfChange(cards.cards[2], bySender: nil) == nil, "its reason can be corrected")
        try decide("WITHDRAWN", daysAgo: 1, after: 1)
        #expect(try cards.problemOfCancellation(cards.cards[2]) == nil, "the other step of the fork replaces this one")
        #expect(try cards.problemOfCancellation(cards.cards[3]) == nil)
    }

    @Test mutating func aTerritoryCannotChangeAStepOfTheCentre() throws {
        cards.judgingNode = .holder
        try decide("REFUSED", daysAgo: 5)
        #expect(try cards.problemOfChange(cards.cards[1], bySender: nil)?.code == "P003")
        #expect(try cards.problemOfChange(cards.cards[1], bySender: "centre")?.code == "P003")
        #expect(try cards.problemOfChange(cards.cards[0], bySender: nil) == nil)
    }

    // MARK: Verdict and account

    @Test func aConvictedAdultIsPublished() throws {
        var check = PublicationCheck(today: Self.today)
        check.note(try verdict(), publication)
        check.note(Self.entry("CONV"), publication, changed: nil)
        #expect(check.isPublished && check.withdrawn == nil)
    }

    @Test(arguments: [
        (#""birth_date":"1985-07-07""#, #""birth_date":"2009-07-07""#), (#""outcome":"CONV""#, #""outcome":"ACQ""#),
        (#","in_force":"2026-06-20""#, ""),
    ])
    func aMinorAndAPersonWithoutAConvictionInForceAreNot(old: String, new: String) throws {
        var edits = [(old, new)]
        // The IIN contains the birth date.
        if old.contains("birth") { edits.append(("850707100017", "090707500012")) }
        var check = PublicationCheck(today: Self.today)
        check.note(try verdict(edits), publication)
        #expect(!check.isPublished && check.withdrawn == Self.today.adding(days: -30))
    }

    @Test(arguments: ["ACQ", "TERM", "ACCU", "OTHER"])
    func anOverturnedVerdictWithdrawsTheEntry(state: String) {
        var check = PublicationCheck(today: Self.today)
        check.note(Self.entry(state), publication, changed: Self.today.adding(days: -1))
        #expect(!check.isPublished && check.withdrawn == Self.today.adding(days: -1))
        check.withdraw(on: nil)
        #expect(check.withdrawn == Self.today.adding(days: -1), "a reason without a day hides no other day")
    }

    @Test func withoutVerdictOrAccountNobodyIsPublished() {
        var (first, second) = (PublicationCheck(today: Self.today), PublicationCheck(today: Self.today))
        first.note(nil, publication)
        second.note(nil, publication, changed: nil)
        #expect(!first.isPublished && !second.isPublished)
    }

    /// Release 3.0.0 let two supervisors publish a thief. Nobody ever saw the name.
    @Test func whoWasNeverInTheListIsNotCalledWithdrawn() throws {
        let convicted = try verdict()
        #expect(publication.hasAdmitted(convicted, hasEntry: true, Self.today))
        #expect(!publication.hasAdmitted(convicted, hasEntry: false, Self.today), "no account has the person")
        let acquitted = try verdict([(#""outcome":"CONV""#, #""outcome":"ACQ""#)])
        #expect(!publication.hasAdmitted(acquitted, hasEntry: true, Self.today))

        // A convicted person whom a correction acquits was in the list.
        var corrected = convicted
        var correction = convicted.documents[0]
        let old = try #require(
            correction.entry.writes.first { convicted.kind.field($0.field)?.path == "outcome" })
        correction.entry.act = .correct
        correction.entry.writes = [
            Write(
                field: old.field, place: 0, value: .text("ACQ"), replaces: [Dot(at: correction.at, place: old.place)])
        ]
        correction.opened = []
        correction.at.index += 1_000
        corrected.documents.append(correction)
        #expect(!publication.admits(corrected, Self.today))
        #expect(publication.hasAdmitted(corrected, hasEntry: true, Self.today))
    }

    private static func entry(_ state: String) -> AccountEntry {
        let serial = Serial(year: 2026, serial: 7)
        return AccountEntry(
            scope: AccountScope(type: "16-1", key: "case"), subject: SubjectNumber(1),
            number: AccountNumber(type: "16-1", serial: serial, part: 1), state: state,
            isEnded: !["CONV", "ACCU"].contains(state), opened: today.adding(days: -60), ended: nil, until: nil,
            isConflict: false, history: [])
    }

    // MARK: Content

    @Test(arguments: Language.allCases) func theListShowsNameYearAndVerdictAlone(language: Language) throws {
        let record = try verdict()
        let person = try #require(PublishedPerson(record: record, publication: publication).answer(in: language))
        #expect(person.name == "Әбдірахманов Қайрат Нұрланұлы" && person.birthYear == 1985)
        #expect(person.facts.map(\.path) == ["articles.code", "court.code", "court.in_force"])
        #expect(person.facts.last?.value == "20.06.2026")
        let text = String(decoding: person.bytes, as: UTF8.self)
        for hidden in ["850707100017", "07-07", "Абай", "039911225", "Абдрахманов", "Ысқақова"] {
            #expect(!text.contains(hidden), "\(hidden)")
        }
    }

    @Test func anOfficerGetsOneJournalEntryADayForEachPerson() {
        let looks = PublicListReads()
        let (one, two) = (SubjectNumber(1), SubjectNumber(2))
        #expect(looks.missing([one], by: "a", on: Self.today) == [one])
        looks.add([one], by: "a", on: Self.today)
        #expect(looks.missing([one, two], by: "a", on: Self.today) == [two])
        #expect(looks.missing([one], by: "b", on: Self.today) == [one])
        #expect(looks.missing([one], by: "a", on: Self.today.adding(days: 1)) == [one])
    }
}
