import Accounts
import Law
import Records
import TestSupport
import Testing

/// Checks that the newest court act of a case decides who is on its accounts.
struct CourtActTests {
    private static let catalogue = Result { try Catalogue.embedded() }
    private let derivation: Derivation

    init() throws {
        derivation = Derivation(try Self.catalogue.get())
    }

    private func card(_ kind: String, _ name: String, _ on: (String, String), _ more: (String, String)...) -> Card {
        Card(
            kind, name,
            [("case_no", .text("75-1")), (on.0, .day(day(on.1)))] + more.map { ($0.0, .text($0.1)) })
    }

    private func accused(_ on: String, mark: String? = nil) -> Card {
        var card = card("CR-2", "P1", ("doc_date", on), ("status", "ACCU"))
        if let mark { card.fields.append(("marks", .text(mark))) }
        return card
    }

    private func act(_ name: String, _ outcome: String, _ on: String, inForce: String? = nil, mark: String? = nil)
        -> Card
    {
        var card = card("CT-1", name, ("court.act_date", on), ("outcome", outcome))
        if outcome == "CONV" { card.fields.append(("court.in_force", .day(day(inForce ?? on)))) }
        if let mark { card.fields.append(("marks", .text(mark))) }
        return card
    }

    private func decision(_ name: String, _ decision: String, _ on: String) -> Card {
        var card = card("CR-3", name, ("decision_date", on), ("decision", decision))
        card.parties = [:]
        return card
    }

    /// Accounts of criminal cases, and the mark that a card needs for each.
    private static let accounts: [(type: String, mark: String?)] = [
        ("1", nil), ("9", "CORR"), ("10-1", "TERR"), ("11", "EXTR"), ("16", "LAUN"), ("16-1", "SEXMIN"),
    ]

    @Test(arguments: accounts.indices)
    func aPersonAcquittedAndThenConvictedEntersTheAccountAgain(place: Int) throws {
        let (type, mark) = Self.accounts[place]
        let cards = [accused("2026-01-10", mark: mark), act("A1", "ACQ", "2026-02-10")]
        #expect(derivation.entries(cards, type: type).map(\.state) == ["ACQ"])
        // An appeal act without marks does not say of which offence the person was convicted. Rule R302 reports it.
        let unmarked = (act("A2", "CONV", "2026-03-05"), mark == nil ? "CONV" : "ACCU")
        for (appeal, state) in [(act("A2", "CONV", "2026-03-05", mark: mark), "CONV"), unmarked] {
            for order in [cards + [appeal], [appeal] + cards.reversed()] {
                let entry = try #require(derivation.entries(order, type: type).first)
                #expect(entry.state == state && !entry.isEnded && !entry.isConflict, "account \(type)")
                #expect(entry.ended == nil && entry.opened == day("2026-01-10"))
            }
        }
    }

    @Test func aConvictedPersonOfAReturnedCaseIsAccusedAgain() throws {
        let cards = [accused("2026-01-10"), act("A1", "CONV", "2026-02-10"), act("A2", "RETURN", "2026-03-05")]
        #expect(derivation.entries(cards, type: "1").map(\.state) == ["ACCU"])
        // Later cards apply to the returned case.
        let tried = card("CR-2", "P2", ("doc_date", "2026-04-01"), ("status", "DEF"))
        #expect(derivation.entries(cards + [tried], type: "1").map(\.state) == ["DEF"])
        #expect(derivation.entries(cards + [tried, act("A3", "ACQ", "2026-05-01")], type: "1").map(\.state) == ["ACQ"])
    }

    /// The day of force of a sentence can be later than the act that set the sentence aside.
    @Test func actsAreComparedByTheirOwnDaysAndNotByTheDaysOfForce() {
        let convicted = act("A1", "CONV", "2026-02-10", inForce: "2026-03-20")
        let cards = [accused("2026-01-10"), convicted, act("A2", "ACQ", "2026-03-05")]
        #expect(derivation.entries(cards, type: "1").map(\.state) == ["ACQ"])
    }

    @Test func aLateCardOfTheInquiryDoesNotUndoAnAcquittal() throws {
        let late = card("CR-2", "P2", ("doc_date", "2026-04-01"), ("status", "ACCU"))
        let entry = try #require(
            derivation.entries([accused("2026-01-10"), act("A1", "ACQ", "2026-03-05"), late], type: "1").first)
        #expect(entry.state == "ACQ" && entry.isEnded && entry.isConflict)
    }

    @Test(arguments: accounts.indices)
    func aLateCardOfTheInquiryDoesNotOverrideTheNewestCourtAct(place: Int) throws {
        let (type, mark) = Self.accounts[place]
        func late(_ status: String) -> Card {
            var card = card("CR-2", "P2", ("doc_date", "2026-03-10"), ("status", status))
            if let mark { card.fields.append(("marks", .text(mark))) }
            return card
        }
        let convicted = act("A1", "CONV", "2026-02-10", mark: mark)
        let acquittedFirst = [act("A1", "ACQ", "2026-02-10"), act("A2", "CONV", "2026-03-05", mark: mark)]
        let returned = [convicted, act("A2", "RETURN", "2026-03-05")]
        let cases: [(acts: [Card], status: String, state: String, isConflict: Bool)] = [
            (acquittedFirst, "ACQ", "CONV", true), ([convicted], "TERM", "CONV", true),
            ([convicted], "CONV", "CONV", false), (returned, "CONV", "ACCU", true), (returned, "ACQ", "ACCU", true),
            // After the return the inquiry can decide again.
            (returned, "DEF", "DEF", false), (returned, "TERM", "TERM-U", false),
        ]
        for one in cases {
            let cards = [accused("2026-01-10", mark: mark)] + one.acts + [late(one.status)]
            let entry = try #require(derivation.entries(cards, type: type).first)
            #expect(entry.state == one.state, "account \(type), \(one.status)")
            #expect(entry.isConflict == one.isConflict, "account \(type), \(one.status)")
        }
    }

    @Test func aCancelledActDecidesNothing() {
        let cards = [accused("2026-01-10"), act("A1", "ACQ", "2026-02-10"), act("A2", "CONV", "2026-03-05").cancelled]
        #expect(derivation.entries(cards, type: "1").map(\.state) == ["ACQ"])
    }

    @Test func aTerminationOnARehabilitatingGroundEndsTheEntryOfAConvictedPerson() {
        let cards = [accused("2026-01-10"), act("A1", "CONV", "2026-02-10"), act("A2", "TERM", "2026-03-05")]
        // The act does not say on which ground. Rule R301 reports it.
        #expect(derivation.entries(cards, type: "1").map(\.state) == ["TERM-U"])
        #expect(
            derivation.entries(cards + [decision("D1", "TERM-R", "2026-03-05")], type: "1").map(\.state) == ["TERM"])
        #expect(
            derivation.entries(cards + [decision("D1", "TERM-N", "2026-03-05")], type: "1").map(\.state) == ["TERM-N"])
    }

    /// The body need not name the person whose conviction the court set aside.
    @Test(arguments: accounts.indices)
    func aTerminationThatNamesNobodyLeavesTheOtherConvictedPersonsOfTheCase(place: Int) {
        let (type, mark) = Self.accounts[place]
        var cards = [accused("2026-01-10", mark: mark), act("A1", "CONV", "2026-02-10", mark: mark)]
        for var card in cards {
            (card.name, card.parties) = (card.name + "-2", [1: 2])
            cards.append(card)
        }
        cards.append(act("A3", "TERM", "2026-03-05"))
        for day in ["2026-03-05", "2026-03-09"] {
            var ended = decision("D1", "TERM-R", day)
            let entries = derivation.entries(cards + [ended], type: type)
            #expect(entries.map(\.state) == ["TERM", "CONV"], "account \(type)")
            #expect(entries.map(\.isConflict) == [false, true], "account \(type)")
            // A termination that names the person counts, although the court's card is missing.
            ended.parties = [1: 2]
            #expect(
                derivation.entries(cards + [ended], type: type).map(\.state) == ["TERM-U", "TERM"], "account \(type)")
        }
    }

    @Test(arguments: accounts.indices)
    func aPersonWhoseSentenceWasSetAsideIsNotShownAsConvicted(place: Int) {
        let (type, mark) = Self.accounts[place]
        let opened = accused("2026-01-10", mark: mark)
        let convicted = act("A1", "CONV", "2026-02-10", mark: mark)
        func states(_ acts: Card...) -> [String] {
            derivation.entries([opened] + acts, type: type).map(\.state)
        }
        for (outcome, state) in [("TERM", "TERM-U"), ("MED", "MED")] {
            let ended = act("A2", outcome, "2026-03-05")
            #expect(states(convicted, ended) == [state], "account \(type)")
            #expect(states(convicted, ended, act("A3", "CONV", "2026-04-05", mark: mark)) == ["CONV"])
            // The newest act decides, also after an acquittal.
            #expect(states(act("A1", "ACQ", "2026-02-10"), ended) == [state])
        }
    }

    @Test func aResumedCaseOpensTheEntriesThatItsTerminationEnded() throws {
        let ended = [accused("2026-01-10"), decision("D1", "TERM-R", "2026-02-10")]
        #expect(derivation.entries(ended, type: "1").map(\.state) == ["TERM"])
        let entry = try #require(derivation.entries(ended + [decision("D2", "RESUME", "2026-03-05")], type: "1").first)
        #expect(entry.state == "ACCU" && !entry.isEnded && !entry.isConflict)
        #expect(entry.history.map(\.state) == ["ACCU", "TERM", "ACCU"])
        // A resumption does not change other entries, and does not undo an acquittal.
        let tried = [accused("2026-01-10"), decision("D2", "RESUME", "2026-02-10")]
        #expect(derivation.entries(tried, type: "1").map(\.state) == ["ACCU"])
        let acquitted = tried.prefix(1) + [act("A1", "ACQ", "2026-02-01"), decision("D2", "RESUME", "2026-02-10")]
        #expect(derivation.entries(Array(acquitted), type: "1").map(\.isEnded) == [true])
    }

    /// A case is resumed because another suspect was found. The body need not name the persons whom this concerns.
    @Test func aResumedCaseDoesNotAccuseAPersonWhoWasClearedByName() throws {
        var other = accused("2026-01-10")
        (other.name, other.parties) = ("P2", [1: 2])
        var cleared = decision("D1", "TERM-R", "2026-02-10")
        cleared.parties = [1: 1]
        var resumed = decision("D2", "RESUME", "2026-03-05")
        let cards = [accused("2026-01-10"), other, cleared]
        let entries = derivation.entries(cards + [resumed], type: "1")
        #expect(entries.map(\.state) == ["TERM", "ACCU"])
        #expect(entries.map(\.isConflict) == [true, false])
        resumed.parties = [1: 1]
        #expect(derivation.entries(cards + [resumed], type: "1").map(\.state) == ["ACCU", "ACCU"])
    }

    @Test func aCaseTerminatedAndResumedOnOneDayStaysOpen() throws {
        let opened = accused("2026-01-10")
        let day = [decision("D1", "TERM-R", "2026-02-10"), decision("D2", "RESUME", "2026-02-10")]
        for cards in [[opened] + day, [opened] + day.reversed()] {
            let entry = try #require(derivation.entries(cards, type: "1").first)
            #expect(entry.state == "ACCU" && !entry.isEnded && !entry.isConflict)
        }
        // If the case was terminated before, the resumption undoes that termination, and the new one stays.
        let before = decision("D0", "TERM-R", "2026-01-20")
        #expect(derivation.entries([opened, before] + day, type: "1").map(\.state) == ["TERM"])
    }

    @Test func fingerprintsFollowTheNewestCourtAct() {
        let taken = card("FP-1", "F1", ("taken_at", "2026-01-10"), ("reason", "DETAINED"))
        let acquitted = act("A1", "ACQ", "2026-02-10")
        #expect(derivation.entries([taken, acquitted], type: "2").map(\.state) == ["ACQ"])
        #expect(
            derivation.entries([taken, acquitted, act("A2", "CONV", "2026-03-05")], type: "2").map(\.state) == [
                "CONVICTED"
            ]
        )
        #expect(
            derivation.entries([taken, decision("D1", "TERM-R", "2026-03-05")], type: "2").map(\.state) == ["REHAB"])
        let ends = [
            ("CONV", "RETURN", "DETAINED"), ("ACQ", "RETURN", "DETAINED"), ("CONV", "TERM", "TERM-U"),
            ("CONV", "MED", "MED"),
        ]
        for (first, last, state) in ends {
            let cards = [taken, act("A1", first, "2026-02-10"), act("A2", last, "2026-03-05")]
            #expect(derivation.entries(cards, type: "2").map(\.state) == [state])
        }
    }

    @Test func aRightIsReturnedWhenTheSentenceIsSetAside() {
        var sentence = act("A1", "CONV", "2026-02-10")
        sentence.fields.append(("deprivation.kind", .text("POST")))
        #expect(derivation.entries([sentence], type: "8").map(\.state) == ["DEPRIVED"])
        for outcome in ["RETURN", "TERM", "MED"] {
            #expect(
                derivation.entries([sentence, act("A2", outcome, "2026-03-05")], type: "8").map(\.state) == ["QUASHED"])
        }
        var again = sentence
        again.name = "A3"
        again.fields = again.fields.map { $0.0.hasPrefix("court.") ? ($0.0, .day(day("2026-04-05"))) : $0 }
        #expect(
            derivation.entries([sentence, act("A2", "ACQ", "2026-03-05"), again], type: "8").map(\.state) == [
                "DEPRIVED"
            ])
    }

    /// The card of a review has the deprivation, too (rule R303), with a term from the day of the review.
    @Test func aReviewDoesNotBeginTheTermOfALostRightAgain() throws {
        func sentence(_ name: String, _ inForce: String, until: String) -> Card {
            var card = act(name, "CONV", inForce)
            card.fields += [("deprivation.kind", .text("POST")), ("deprivation.until", .day(day(until)))]
            return card
        }
        let first = sentence("A1", "2024-03-01", until: "2027-03-01")
        let review = sentence("A2", "2025-09-01", until: "2028-09-01")
        func until(_ cards: Card...) -> [Day?] {
            derivation.entries(cards, type: "8").map(\.until)
        }
        #expect(until(first, review) == [day("2027-03-01")])
        #expect(until(review, first, sentence("A3", "2025-12-31", until: "2028-12-31")) == [day("2027-03-01")])
        // The review can change the length of the term.
        #expect(until(first, sentence("A2", "2025-09-01", until: "2026-09-01")) == [day("2025-03-01")])
        // A new sentence after one that was set aside has a term of its own.
        #expect(until(first, act("A0", "RETURN", "2025-01-10"), review) == [day("2028-09-01")])
    }

    /// No card tells the release. So the centre expects it at the end of the sentence (Criminal Code, Art. 50).
    @Test func theTermOfABanBeginsAfterTheArrestOrTheImprisonment() throws {
        func sentence(_ kind: String, _ length: (String, Int64)..., name: String = "A1", on: String = "2024-03-01")
            -> Card
        {
            var card = act(name, "CONV", on)
            card.fields += [
                ("deprivation.kind", .text("POST")), ("deprivation.until", .day(day(on).adding(months: 36))),
                ("sentence_kind", .text(kind)),
            ]
            card.fields += length.map { ($0.0, .integer($0.1)) }
            return card
        }
        func until(_ cards: Card...) -> [Day?] {
            derivation.entries(cards, type: "8").map(\.until)
        }
        let prison = sentence("PRISON", ("sentence_months", 24))
        #expect(until(prison) == [day("2029-03-01")])
        #expect(until(sentence("LIFE")) == [nil])
        #expect(until(sentence("LIFE", ("sentence_months", 300))) == [nil])
        #expect(until(sentence("PRISON")) == [day("2027-03-01")], "the card lacks the length")
        #expect(until(sentence("PRISON", ("sentence_months", 1_000_000_000_000))).count == 1)
        #expect(until(sentence("RESTRICTION", ("sentence_months", 24))) == [day("2027-03-01")])
        var conditional = prison
        conditional.fields.append(("conditional", .flag(true)))
        #expect(until(conditional) == [day("2027-03-01")])
        // An appeal that confirms the sentence does not begin the terms again.
        let confirmed = sentence("PRISON", ("sentence_months", 24), name: "A2", on: "2024-09-01")
        #expect(until(prison, confirmed) == [day("2029-03-01")])
        #expect(until(sentence("ARREST", ("sentence_days", 60))) == [day("2027-04-30")])
    }

    // MARK: Accounts of one kind of offence

    private func convicted(_ name: String, _ on: String, of article: String, mark: String? = nil) throws -> Card {
        var card = act(name, "CONV", on, mark: mark)
        let articles = try #require(Self.catalogue.get().newest.kind("CT-1")?.field(path: "articles"))
        let code = try #require(articles.members.first { $0.path == "code" })
        card.fields.append(("articles", .group([.init(field: code.number, value: .text(article))])))
        return card
    }

    /// Accounts with their mark, and an article of their group.
    private static let offences = [
        ("9", "CORR", "CC-190"), ("10-1", "TERR", "CC-255"), ("11", "EXTR", "CC-182"), ("16", "LAUN", "CC-218"),
        ("16-1", "SEXMIN", "CC-120"),
    ]

    @Test(arguments: offences)
    func onlyACourtActWithTheMarkShowsAPersonAsConvicted(type: String, mark: String, article: String) throws {
        let accused = accused("2026-01-10", mark: mark)
        func states(_ acts: Card...) -> [String] { derivation.entries([accused] + acts, type: type).map(\.state) }
        let guilty = try convicted("A1", "2026-02-10", of: article, mark: mark)
        let theft = try convicted("A2", "2026-03-05", of: "CC-188")
        #expect(states(guilty) == ["CONV"])
        #expect(states(theft) == ["OTHER"])
        // The appeal court found another offence.
        #expect(states(guilty, theft) == ["OTHER"])
        #expect(states(guilty, try convicted("A2", "2026-03-05", of: article, mark: "GROUP")) == ["OTHER"])
        // The article fits the mark, but the act has no mark. Rule R302 reports it, and nothing changes.
        let unclear = try convicted("A2", "2026-03-05", of: article)
        #expect(states(unclear) == ["ACCU"])
        #expect(states(guilty, unclear) == ["CONV"])
        // A card of the inquiry cannot add the mark to the verdict.
        var reported = card("CR-2", "P2", ("doc_date", "2026-03-05"), ("status", "CONV"))
        reported.fields.append(("marks", .text(mark)))
        #expect(states(unclear, reported) == ["ACCU"])
        // A second conviction of theft, after an acquittal, does not open the entry again.
        let again = try convicted("A4", "2026-03-09", of: article)
        #expect(states(theft, act("A3", "ACQ", "2026-03-07"), again) == ["OTHER"])
        #expect(states(theft, act("A3", "RETURN", "2026-03-07")) == ["ACCU"])
        #expect(derivation.entries([accused, theft], type: "1").map(\.state) == ["CONV"])
    }

    // MARK: Account 17

    private func confiscated(_ kind: String, act: String? = nil, account: String? = nil) -> Card {
        var card = Card(
            "CF-1", "K1",
            [("asset_no", .text("A-7")), ("amount_kind", .text(kind)), ("date", .day(day("2026-03-10")))], parties: [:])
        if let act { card.fields.append(("decision_ref", .text(act))) }
        if let account { card.fields.append(("account_types", .text(account))) }
        return card
    }

    @Test func onlyAMarkedConfiscationComesOnAccountSeventeen() {
        let laundering = act("A1", "CONV", "2026-02-10", mark: "LAUN")
        let theft = act("A1", "CONV", "2026-02-10", mark: "DRUG")
        #expect(
            derivation.entries([confiscated("CONF", act: "S/A1"), laundering], type: "17").map(\.state) == ["CONF"])
        #expect(derivation.entries([confiscated("CONF", account: "17")], type: "17").map(\.state) == ["CONF"])
        #expect(derivation.entries([confiscated("CONF", act: "S/A1"), theft], type: "17").isEmpty)
        #expect(derivation.entries([confiscated("CONF", act: "S/A1")], type: "17").isEmpty)
        #expect(derivation.entries([confiscated("CONF")], type: "17").isEmpty)
        // Sums that must be returned to the country are on this account for any crime.
        #expect(derivation.entries([confiscated("DUE")], type: "17").map(\.state) == ["DUE"])
    }
}
