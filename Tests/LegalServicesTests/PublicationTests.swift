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
    private let limits: PublicationLimits
    private var cards: ProceedingCards

    init() throws {
        let catalogue = try Self.catalogue.get()
        proceeding = try #require(catalogue.newest.proceedings.first { $0.publication != nil })
        publication = try #require(proceeding.publication)
        limits = try #require(catalogue.publicationLimits(on: Self.today))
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

    private func check(_ note: (inout PublicationCheck) -> Void) -> PublicationCheck {
        var check = PublicationCheck(limits, today: Self.today)
        note(&check)
        return check
    }

    @Test(
        arguments: [
            ([13], nil), ([14], .victimTooOld), ([], .victimAgeUnknown), ([9, 13], nil), ([13, 14], .victimAgesDiffer),
        ] as [([Int64], PublicationBar.Reason?)])
    func everyStatedVictimMustBeUnderFourteen(ages: [Int64], reason: PublicationBar.Reason?) {
        #expect(check { $0.note(victimAges: ages.map { ("", $0) }) }.refusal?.reason == reason)
    }

    @Test func anAppealThatMakesTheOffenderAMinorEndsThePublication() {
        #expect(check { $0.note(offenderAge: 18, others: [18]) }.isPublished)
        #expect(check { $0.note(offenderAge: 18, others: [17]) }.refusal?.reason == .minor)
        #expect(check { $0.note(offenderAge: nil, others: [30]) }.refusal?.reason == .offenderAgeUnknown)
    }

    @Test func aPrisonerCanBeApprovedButAnUndecidedPersonCannot() {
        let prisoner = check { $0.note(.serving(isInCustody: true), of: "1") }
        #expect(prisoner.isWaiting && prisoner.refusal == nil)
        for standing in [Standing.undecided([]), nil] {
            #expect(check { $0.note(standing, of: "1") }.refusal?.reason == .undecided)
        }
        #expect(check { $0.note(custody: .ended(since: Self.today, .term), of: "2") }.isPublished)
    }

    @Test func aBlockHidesTheOtherReasonsAndTheFirstDayCounts() {
        let blocked = check {
            $0.bar(.convictionEnded, on: Self.today.adding(days: -1))
            $0.bar(.blocked, on: Self.today)
            $0.bar(.otherPerson)
        }
        #expect(blocked.reasons.map(\.reason) == [.blocked] && !blocked.isWaiting)
        #expect(blocked.withdrawn == Self.today.adding(days: -1))
    }

    @Test func thePublicDayIsNeitherPrivateNorBeforeTheApproval() {
        let (long, known) = (Self.today.adding(days: -90), Self.today.adding(days: -5))
        #expect(check { $0.note(.ended(since: long, .card), of: "1", known: known) }.withdrawn == nil)
        var late = check { $0.note(.ended(since: long, .term), of: "1", known: known) }
        #expect(late.withdrawn == known)
        late.approvedOn = Self.today
        #expect(late.withdrawn == Self.today)
    }

    @Test func storedDuplicatesNameThePersonOnceAndEndTogether() throws {
        func decided(_ steps: (outcome: String, daysAgo: Int)...) throws -> PublicationDecision {
            var other = try Self()
            for step in steps { try other.decide(step.outcome, daysAgo: step.daysAgo) }
            return try #require(try other.decision)
        }
        func reasons(_ own: PublicationDecision?, _ others: PublicationDecision...) -> [PublicationBar.Reason] {
            check { $0.note(own: own, others: others.map { ("2", $0) }) }.reasons.map(\.reason)
        }
        let (old, new) = (try decided(("PUBLISHED", 6)), try decided(("PUBLISHED", 1)))
        let withdrawn = try decided(("PUBLISHED", 7), ("WITHDRAWN", 3))
        #expect(reasons(old, new) == [.duplicate] && reasons(new, old) == [] && reasons(nil, old) == [.duplicate])
        #expect(reasons(old, withdrawn) == [.duplicateWithdrawn])
        #expect(reasons(nil, old, withdrawn) == [] && reasons(new, old, withdrawn) == [])
    }

    @Test func noFieldOfTheResidenceNamesAHouseOrFlat() {
        for path in limits.residence where path != limits.building {
            for text in ["Абай даңғылы", "ул. 8 Марта", "5-й микрорайон", "Қостанай облысы, Рудный", ""] {
                #expect(!limits.namesDwelling(text, at: path), "\(text)")
            }
            for text in ["Абая 12", "Абая, 12 а", "Абай, 12-үй", "кв. 4, ул. Абая", "Абая 12/4", "Абая 12, Рудный"] {
                #expect(limits.namesDwelling(text, at: path), "\(text)")
            }
        }
        for text in ["12", "12а", "12/1"] { #expect(!limits.namesDwelling(text, at: limits.building), "\(text)") }
        for text in ["12-4", "12, 4", "кв.4", "1/2/3"] {
            #expect(limits.namesDwelling(text, at: limits.building), "\(text)")
        }
    }

    @Test func anEditionWithoutLimitsTakesTheBuiltInOnes() throws {
        let newest = cards.catalogue.newest
        var old = proceeding
        old.publication?.limits = nil
        let edition = Edition(
            from: newest.from, kinds: newest.kinds, codeLists: newest.codeLists, accountTypes: newest.accountTypes,
            forms: [], rules: newest.rules, regions: newest.regions, settlements: [], calendar: newest.calendar,
            proceedings: [old])
        #expect(Catalogue(editions: [edition]).publicationLimits(on: Self.today) == limits)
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

    // MARK: Content

    @Test func theListShowsNoFactOfTheVerdictAndNoAddressOfACard() throws {
        let shown = PublishedPerson(verdict: try verdict(), proposal: cards.cards[0], limits: limits)
        let person = try #require(shown.answer)
        #expect(person.name == "Әбдірахманов Қайрат Нұрланұлы" && person.birthYear == 1985)
        #expect(person.birthDate == "1985-07-07" && person.residence == nil && person.facts.isEmpty)
        let text = String(decoding: person.bytes, as: UTF8.self)
        for hidden in ["850707100017", "188", "3910", "Абай", "039911225", "Абдрахманов", "Ысқақова"] {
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
