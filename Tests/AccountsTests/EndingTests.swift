import Accounts
import Law
import Records
import TestSupport
import Testing

/// Checks how each kind of ending shows on each account, in whatever order the cards arrive.
struct EndingTests {
    private let catalogue: Catalogue
    private let derivation: Derivation

    init() throws {
        catalogue = try Catalogue.embedded()
        derivation = Derivation(catalogue)
    }

    private func expect(
        _ cards: [Card], _ states: [String: [String]], _ name: String, _ place: SourceLocation = #_sourceLocation
    ) {
        var dice = Dice(seed: 7)
        for order in [cards, cards.reversed()] + (0..<4).map({ _ in cards.shuffled(using: &dice) }) {
            for (type, states) in states {
                let entries = derivation.entries(order, type: type)
                #expect(
                    entries.map(\.state).sorted() == states.sorted(), "\(name), account \(type)", sourceLocation: place)
            }
        }
    }

    // MARK: Criminal cases

    private static func card(_ kind: String, _ name: String, _ on: (String, String), _ more: (String, Value)...) -> Card
    {
        Card(kind, name, [("case_no", .text("75-1")), (on.0, .day(day(on.1)))] + more)
    }

    private static func decided(_ decision: String, _ on: String, names: Bool = true) -> Card {
        var card = card("CR-3", "D-\(decision)-\(on)", ("decision_date", on), ("decision", .text(decision)))
        card.parties = names ? [1: 1] : [:]
        return card
    }

    private static func court(_ outcome: String, _ on: String, _ more: (String, Value)...) -> Card {
        var card = card("CT-1", "C-\(on)", ("court.act_date", on), ("outcome", .text(outcome)))
        card.fields += [("court.in_force", .day(day(on)))] + more
        return card
    }

    /// A criminal case and its end, with the states of the accounts 1 and 2 and of the ban.
    private static let ends: [(name: String, cards: [Card], one: String, two: String, ban: String)] = [
        ("acquitted", [court("ACQ", "2026-03-05")], "ACQ", "ACQ", "ACQ"),
        ("terminated as unfounded", [decided("TERM-R", "2026-03-05")], "TERM", "REHAB", "QUASHED"),
        ("terminated by a court", [court("TERM", "2026-03-05")], "TERM-U", "TERM-U", "QUASHED"),
        (
            "terminated by a court on another ground", [court("TERM", "2026-03-05"), decided("TERM-N", "2026-03-06")],
            "TERM-N", "TERM-N", "QUASHED"
        ),
        (
            "terminated by a court as unfounded", [court("TERM", "2026-03-05"), decided("TERM-R", "2026-03-05")],
            "TERM", "REHAB", "QUASHED"
        ),
        ("medical measures", [court("MED", "2026-03-05")], "MED", "MED", "QUASHED"),
        (
            "educational measure", [court("TERM", "2026-03-05", ("compulsory_measures", .text("EDU")))], "TERM-N",
            "TERM-N", "QUASHED"
        ),
        ("returned to the prosecutor", [court("RETURN", "2026-03-05")], "ACCU", "DETAINED", "QUASHED"),
        (
            "the ban is lifted", [court("CONV", "2026-03-05", ("deprivation.lifted", .flag(true)))], "CONV",
            "CONVICTED", "LIFTED"
        ),
    ]

    private static let printed = card("FP-1", "F1", ("taken_at", "2026-01-10"), ("reason", .text("DETAINED")))
    private static let accused = card("CR-2", "P1", ("doc_date", "2026-01-10"), ("status", .text("ACCU")))
    private static let banned = court("CONV", "2026-02-10", ("deprivation.kind", .text("POST")))

    @Test(arguments: ends.indices)
    func theEndOfACaseAfterAVerdictShowsOnEveryAccount(place: Int) {
        let end = Self.ends[place]
        expect(
            [Self.accused, Self.printed, Self.banned] + end.cards, ["1": [end.one], "2": [end.two], "8": [end.ban]],
            end.name)
    }

    /// Events that can follow a sentence, with the states of the accounts 1 and 2.
    private static let events: [(String, String, String)] =
        ["SERVED", "EARLY", "EXEMPT", "PARDON", "AMNESTY", "DIED", "SPENT", "REMOVED"].map { ($0, $0, $0) }
        + [("REPLACED", "CONV", "CONVICTED"), ("REVOKED", "CONV", "CONVICTED")]

    private static func served(_ event: String) -> Card {
        card("CT-2", "S1", ("date", "2026-03-05"), ("event", .text(event)))
    }

    /// The card about an old sentence has the number of the new case.
    @Test func aReleaseLongBeforeTheFirstCourtActIsAConflict() {
        let release = Self.card("CT-2", "S1", ("date", "2025-10-05"), ("event", .text("SERVED")))
        let entries = derivation.entries([Self.accused, release, Self.banned], type: "1")
        #expect(entries.map(\.state) == ["CONV"] && entries.allSatisfy(\.isConflict))
    }

    @Test func theCourseOfASentenceShowsOnTheAccountOfFingerprints() {
        for (event, one, two) in Self.events {
            expect(
                [Self.accused, Self.printed, Self.banned, Self.served(event)], ["1": [one], "2": [two]], event)
        }
    }

    @Test(arguments: [("9", "CORR"), ("10-1", "TERR"), ("11", "EXTR"), ("16", "LAUN"), ("16-1", "SEXMIN")])
    func theAccountOfAKindOfOffenceFollowsTheCase(type: String, mark: String) {
        func expectMarked(_ later: [Card], _ state: String, _ name: String) {
            var cards = [Self.accused, Self.banned] + later
            for place in cards.indices where ["CR-2", "CT-1"].contains(cards[place].kind) {
                cards[place].fields.append(("marks", .text(mark)))
            }
            expect(cards, [type: [state]], name)
        }
        for end in Self.ends { expectMarked(end.cards, end.one, end.name) }
        for (event, one, _) in Self.events { expectMarked([Self.served(event)], one, event) }
    }

    @Test func aCaseThatEndsBeforeAVerdictLeavesNobodySuspect() {
        let opened = [Self.accused, Self.printed]
        for names in [true, false] {
            expect(
                opened + [Self.decided("TERM-N", "2026-03-05", names: names)], ["1": ["TERM-N"], "2": ["TERM-N"]], "")
            expect(opened + [Self.decided("TERM-R", "2026-03-05", names: names)], ["1": ["TERM"], "2": ["REHAB"]], "")
        }
        let resumed = [Self.decided("TERM-N", "2026-03-05"), Self.decided("RESUME", "2026-03-08")]
        expect(opened + resumed, ["1": ["ACCU"], "2": ["DETAINED"]], "resumed")
    }

    @Test func aConvictionReturnsWithItsBanWhenTheCaseIsResumed() {
        let convicted = [Self.accused, Self.printed, Self.banned]
        let resumed = Self.decided("RESUME", "2026-03-08")
        expect(
            convicted + [Self.decided("TERM-R", "2026-03-05"), resumed],
            ["1": ["CONV"], "2": ["CONVICTED"], "8": ["DEPRIVED"]], "resumed")
        // A court set the sentence aside, and the inquiry goes on.
        let returned = convicted + [Self.court("RETURN", "2026-03-05"), resumed]
        expect(returned, ["1": ["ACCU"], "8": ["QUASHED"]], "returned")
        let ban = derivation.entries(returned, type: "8").first
        #expect(ban?.isConflict == false && ban?.history.map(\.state) == ["DEPRIVED", "QUASHED"])
    }

    @Test func aReconciliationOfOneSuspectLeavesTheOther() {
        var other = Self.accused
        (other.name, other.parties) = ("P2", [1: 2])
        expect([Self.accused, other, Self.decided("TERM-N", "2026-03-05")], ["1": ["ACCU", "TERM-N"]], "two suspects")
    }

    /// Stored cards can have such texts in place of the number.
    @Test(arguments: ["Б/Н", "НЕТ", "-"])
    func aCaseWithoutANumberEndsOnlyForThoseWhomItsCardNames(text: String) throws {
        func unnumbered(_ card: Card) -> Card {
            var card = card
            card.fields[0] = ("case_no", .text(text))
            return card
        }
        var stranger = Self.accused
        (stranger.name, stranger.parties) = ("P2", [1: 2])
        let suspects = [unnumbered(Self.accused), unnumbered(stranger)]
        let ended = unnumbered(Self.decided("TERM-R", "2026-03-05", names: false))
        expect(suspects + [ended], ["1": ["ACCU", "ACCU"]], "nobody")
        expect(suspects + [unnumbered(Self.decided("TERM-R", "2026-03-05"))], ["1": ["ACCU", "TERM"]], "one")
        let unrenewed = Derivation(try ReleasedLaw.catalogue(at: 3))
        #expect(unrenewed.entries(suspects + [ended], type: "1").map(\.state) == ["ACCU", "ACCU"])
    }

    /// The rules R311, R312, R319 and R321 report such cards.
    @Test func aWrongTerminationLeavesOneState() {
        let (cleared, ended) = (Self.decided("TERM-R", "2026-03-05"), Self.decided("TERM-N", "2026-03-05"))
        expect([cleared], ["1": []], "nobody was suspected")
        expect([Self.accused, ended, Self.decided("TERM-N", "2026-03-08")], ["1": ["TERM-N"]], "twice")
        for other in [ended, Self.decided("TERM-N", "2026-03-04"), Self.decided("TERM-N", "2026-03-08")] {
            expect([Self.accused, cleared, other], ["1": ["TERM"]], "two outcomes")
        }
        expect([Self.accused, Self.decided("TERM-N", "2026-01-05")], ["1": ["TERM-N"]], "before the suspicion")
        var other = ended
        other.parties = [1: 2]
        expect([Self.accused, other], ["1": ["ACCU"]], "another person")
        var mistyped = Self.decided("TERM-R", "2026-03-05", names: false)
        mistyped.fields[0] = ("case_no", .text("75-11"))
        expect([Self.accused, mistyped], ["1": ["ACCU"]], "another case")
    }

    /// Only a court can undo a conviction. A card of the inquiry that says otherwise is reported.
    @Test func aTerminationOnAnotherGroundDoesNotUndoAConviction() {
        let entries = derivation.entries(
            [Self.accused, Self.banned, Self.decided("TERM-N", "2026-03-05")], type: "1")
        #expect(entries.map(\.state) == ["CONV"] && entries.allSatisfy(\.isConflict))
    }

    @Test func theGroundOfACourtsTerminationIsNoConflict() {
        for decision in ["TERM-R", "TERM-N"] {
            let cards = [Self.accused, Self.court("TERM", "2026-03-05"), Self.decided(decision, "2026-03-20")]
            let entry = derivation.entries(cards, type: "1").first
            #expect(entry?.isConflict == false && entry?.ended == day("2026-03-05"))
        }
    }

    /// The person was cleared, but the court terminated the case on a ground that a later card states.
    @Test func anEarlierTerminationIsNotTheGroundOfACourts() {
        let cards = [
            Self.accused, Self.decided("TERM-R", "2026-02-01"), Self.court("TERM", "2026-03-05"),
            Self.decided("TERM-N", "2026-03-20"),
        ]
        expect(cards, ["1": ["TERM-N"]], "terminated twice")
        #expect(derivation.entries(cards, type: "1").first?.isConflict == false)
    }

    @Test func aCaseThatMovesBackLeavesOneOpenEntry() {
        func suspect(_ name: String, _ on: String, in number: String, from former: String? = nil) -> Card {
            Card(
                "CR-2", name,
                [("case_no", .text(number)), ("status", .text("SUSP")), ("doc_date", .day(day(on)))]
                    + (former.map { [("former_case_no", .text($0))] } ?? []))
        }
        let moved = [suspect("P1", "2026-01-10", in: "75-1"), suspect("P2", "2026-02-10", in: "10-7", from: "75-1")]
        expect(moved, ["1": ["MOVED", "SUSP"]], "moved")
        // The first body hands in a late card.
        expect(moved + [suspect("P3", "2026-02-12", in: "75-1")], ["1": ["MOVED", "SUSP"]], "late")
        let back = moved + [suspect("P3", "2026-03-01", in: "75-1", from: "10-7")]
        expect(back, ["1": ["MOVED", "SUSP"]], "moved back")
        #expect(derivation.entries(back, type: "1").first { !$0.isEnded }?.scope.key == "#75-1")
        expect([back[0], back[1].cancelled], ["1": ["CANCELLED", "SUSP"]], "the card of the new case is cancelled")
    }

    @Test func aCaseThatNamesItsOwnNumberAsTheFormerOneGoesOn() {
        var suspect = Self.accused
        suspect.fields.append(("former_case_no", .text("75-1")))
        expect([suspect], ["1": ["ACCU"]], "the same number")
    }

    @Test func aBanForLifeHasNoLastDay() {
        let banned = Self.court(
            "CONV", "2026-02-10", ("deprivation.kind", .text("POST")), ("deprivation.for_life", .flag(true)))
        let entry = derivation.entries([banned], type: "8").first
        #expect(entry?.state == "DEPRIVED" && entry?.until == nil)
    }

    // MARK: Other accounts

    @Test(arguments: [("3", "WN", "INQ"), ("15", "WN", "ALIM"), ("4", "MS", "MISS"), ("16-2", "MS", "LOST")])
    func aSearchEndsWithEachOutcomeThatItsCardCanState(type: String, series: String, ground: String) throws {
        let (reason, first) = series == "WN" ? ("wanted_ground", "started") : ("missing_kind", "doc_date")
        let search = Card(series + "-1", "W1", [(reason, .text(ground)), (first, .day(day("2026-03-10")))])
        let field = try #require(catalogue.newest.kind(series + "-2")?.field(path: "outcome"))
        let list = try #require(field.codeList.flatMap { catalogue.newest.codeList($0) })
        for outcome in list.codes.map(\.code) {
            let end = Card(
                series + "-2", "E1",
                [("start_ref", .text("S/W1")), ("outcome", .text(outcome)), ("date", .day(day("2026-03-12")))],
                parties: [:])
            expect([search, end], [type: [outcome]], outcome)
            #expect(derivation.entries([search, end], type: type).map(\.isEnded) == [true], "\(outcome)")
        }
    }

    @Test func anInspectionThatIsCalledOffEnds() {
        let inspection = Card(
            "IN-1", "I1", [("registration_decision", .text("REG")), ("registered_on", .day(day("2026-03-10")))],
            parties: [:])
        let cancelled = Card(
            "IN-4", "I2",
            [("appointment_ref", .text("S/I1")), ("change", .text("CANCEL")), ("date", .day(day("2026-03-12")))],
            parties: [:])
        expect([inspection, cancelled], ["10": ["CANCEL"]], "called off")
    }

    @Test(arguments: ["FULL", "PART", "REFUSED", "RECALLED"])
    func aRequestForLegalHelpEndsWithItsResult(result: String) {
        let request = Card(
            "MR-1", "M1",
            [("sent", .day(day("2026-03-10"))), ("done", .day(day("2026-07-01"))), ("result", .text(result))],
            parties: [:])
        expect([request], ["18": [result]], result)
    }

    @Test func aPenaltyThatACourtAnnulledStaysVisibleAndEnded() {
        let annulled = Card(
            "AD-1", "A1",
            [
                ("outcome", .text("NONE")), ("in_force", .day(day("2026-02-01"))), ("marks", .text("CORR")),
                ("deprivation.kind", .text("DRIVE")), ("penalised_on", .day(day("2026-02-03"))),
                ("annulled_on", .day(day("2026-04-01"))),
            ])
        let unpaid = Card(
            "AD-2", "F1",
            [("decision_ref", .text("S/A1")), ("due", .day(day("2026-03-10"))), ("state", .text("UNPAID"))],
            parties: [:])
        let enforced = Card(
            "ED-1", "E1",
            [("document_kind", .text("ADM")), ("decision_ref", .text("S/A1")), ("opened", .day(day("2026-03-20")))])
        expect(
            [annulled, unpaid, enforced],
            ["6": ["ANNULLED"], "8": ["QUASHED"], "9": ["ANNULLED"], "14": ["ANNULLED", "ANNULLED"]], "annulled")
    }

    @Test func onlyAFineThatIsNotPaidInTimeIsADebt() {
        let fine = Card("AD-1", "A1", [("outcome", .text("FINE")), ("in_force", .day(day("2026-02-22")))])
        func payment(_ name: String, _ state: String, _ more: (String, Value)...) -> Card {
            Card(
                "AD-2", name,
                [("decision_ref", .text("S/A1")), ("state", .text(state)), ("due", .day(day("2026-03-25")))] + more,
                parties: [:])
        }
        let paid = payment("B1", "PAID", ("paid", .day(day("2026-03-20"))))
        expect([fine, paid], ["6": ["PENALTY"], "14": []], "paid in time")
        expect([fine, payment("B1", "UNPAID"), payment("B2", "UNPAID")], ["14": ["OWES"]], "paid in part")
    }

    @Test func aDebtThatIsReturnedUnpaidStaysOpen() {
        let debt = Card("ED-1", "D1", [("opened", .day(day("2026-03-10")))])
        for (ground, isEnded) in [("PAID", true), ("ENDED", true), ("RETURNED", false)] {
            let end = Card(
                "ED-2", "D2",
                [("enforcement_ref", .text("S/D1")), ("end_ground", .text(ground)), ("date", .day(day("2026-05-10")))],
                parties: [:])
            #expect(derivation.entries([debt, end], type: "14").map(\.isEnded) == [isEnded], "\(ground)")
        }
    }

    @Test func theStagesOfOneForeignCaseAreOneEntry() {
        func stage(_ name: String, _ stage: String, _ on: String, _ more: (String, Value)...) -> Card {
            Card(
                "FC-1", name,
                [("stage", .text(stage)), ("doc_date", .day(day(on))), ("foreign_case_no", .text("77-1"))] + more)
        }
        let cards = [stage("B1", "PROS", "2025-02-24"), stage("B2", "CONV", "2025-09-24")]
        expect(cards, ["6-2": ["CONV"]], "convicted")
        expect(
            cards + [stage("B3", "SERV", "2025-10-01", ("served", .day(day("2026-02-01"))))], ["6-2": ["SERVED"]], "")
        let cleared = stage("B2", "PROS", "2025-09-24", ("cleared", .day(day("2025-09-10"))))
        let entry = derivation.entries([cards[0], cleared], type: "6-2").first
        #expect(entry?.state == "CLEARED" && entry?.isConflict == false, "the card is later than the acquittal")
    }

    @Test func anInjuredPersonWhoDiesLaterCountsAsDead() {
        let accident = Card(
            "RA-1", "R1", [("dead", .integer(0)), ("injured", .integer(1)), ("doc_date", .day(day("2026-03-01")))],
            parties: [:])
        let victim = Card(
            "RA-2", "V1",
            [("accident_ref", .text("S/R1")), ("injury", .text("DEAD-30")), ("died_at", .day(day("2026-03-09")))])
        expect([accident, victim], ["13": ["DEATH"]], "died later")
        for late in [("event_date", Value.day(day("2026-02-06"))), ("death_link", .flag(false))] {
            let fields: [(String, Value)] = [
                ("accident_ref", .text("S/R1")), ("injury", .text("DEAD-30")), ("died_at", .day(day("2026-03-09"))),
            ]
            expect([accident, Card("RA-2", "V1", fields + [late])], ["13": ["INJURY"]], "no road death")
        }
    }
}
