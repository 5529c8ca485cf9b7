import Accounts
import Law
import Records
import Testing

/// Opens, changes and ends an entry of every account type with the cards that the law names. A type of the catalogue
/// without a case fails the test.
struct AccountTypeTableTests {
    private static let catalogue = Result { try Catalogue.embedded() }
    private let catalogue: Catalogue
    private let rules: AccountRules
    private let derivation: Derivation

    init() throws {
        catalogue = try Self.catalogue.get()
        derivation = Derivation(catalogue)
        rules = derivation.rules
    }

    private func entries(_ cards: [Card], type: String) -> [AccountEntry] {
        derivation.entries(cards, type: type)
    }

    @Test func everyTypeOfTheCatalogueIsOpenedChangedAndEnded() {
        var lines = ["type | opened | changed | ended"]
        var active = 0
        for type in catalogue.newest.accountTypes where type.status != .excluded {
            active += type.status == .active ? 1 : 0
            let on = type.from.map { max($0, day("2026-03-01")) } ?? day("2026-03-01")
            let cases = TypeCase.all.filter {
                $0.type == type.code && catalogue.newest.accountType(type.code, on: $0.on) == type
            }
            #expect(cases.count == 1, "type \(type.code) in force on \(on.text) has \(cases.count) cases")
            for one in cases { lines.append(row(one, type)) }
        }
        print(lines.joined(separator: "\n"))
        #expect(active == 24)
    }

    private func row(_ one: TypeCase, _ type: AccountType) -> String {
        let last = one.opened[one.opened.count - 1]
        let opened = entries(one.opened, type: type.code)
        #expect(opened.count == 1, "type \(type.code), opened")
        #expect(opened.first?.state == one.openState, "type \(type.code), opened")
        #expect(opened.first?.isEnded == false, "type \(type.code), opened")
        let changed = entries(one.opened + [one.changed], type: type.code)
        #expect(changed.map(\.state) == [one.changeState], "type \(type.code), changed")
        #expect(changed.first?.isEnded == false, "type \(type.code), changed")
        if one.changesDay {
            #expect(
                changed.first?.opened != opened.first?.opened || changed.first?.until != opened.first?.until,
                "type \(type.code): the change shows nowhere")
        } else {
            #expect(changed.first?.state != opened.first?.state, "type \(type.code): the change shows nowhere")
        }
        let cards = one.opened + [one.changed] + (one.ended.map { [$0] } ?? [])
        // If the last card cancels the record, the changing card is left out.
        let all = one.ended?.isCancelled ?? false ? one.opened + [one.ended].compactMap(\.self) : cards
        let ended = entries(all, type: type.code)
        let after = day("2099-01-01")
        let states = ended.map { type.state($0.state, isEnded: $0.isEnded, until: $0.until, on: after) }
        #expect(states == [one.endState], "type \(type.code), ended")
        #expect(ended.first?.isEnded(on: after) == true, "type \(type.code), ended")
        #expect(ended.first?.basis.isEmpty == false && ended.first?.history.isEmpty == false)
        return [
            type.code, "\(last.text) → \(one.openState)", "\(one.changed.text) → \(one.changeState)",
            "\(one.ended?.text ?? "term") → \(one.endState)",
        ].joined(separator: " | ")
    }

    /// A state that a rule names and the type lacks would have no label.
    @Test func everyStateARuleNamesHasALabel() {
        for type in catalogue.newest.accountTypes {
            let codes = Set(type.states.map(\.code))
            #expect(codes.count == type.states.count, "type \(type.code) names a state twice")
            for rule in type.rules {
                if case .constant(let state) = rule.effect.state {
                    #expect(codes.contains(state), "type \(type.code), \(rule.kind): \(state)")
                }
                if case .end(.constant(let state)) = rule.effect {
                    #expect(type.states.first { $0.code == state }?.isEnd == true, "type \(type.code): \(state)")
                }
            }
            if let termState = type.termState { #expect(codes.contains(termState)) }
        }
    }

    @Test func excludedTypesOpenNothingAndStayReadable() throws {
        for code in ["6-1", "19", "20"] {
            let type = try #require(catalogue.newest.accountTypes.first { $0.code == code })
            #expect(type.status == .excluded)
            #expect(catalogue.newest.accountType(code, on: day("2026-03-10")) == nil)
            #expect(rules.type(code, on: day("2020-01-01"))?.labels.en.isEmpty == false)
        }
        // Type 6-1 was excluded on a known day. Its rules apply only before that day.
        let type = try #require(catalogue.newest.accountTypes.first { $0.code == "6-1" })
        #expect(type.isInForce(on: day("2022-11-17")) && !type.isInForce(on: day("2022-11-18")))
    }

    @Test func typeTwelveChangesItsEditionOnTheFirstOfJanuary() throws {
        let edition = catalogue.newest
        let old = try #require(edition.accountType("12", on: day("2026-12-31")))
        let new = try #require(edition.accountType("12", on: day("2027-01-01")))
        #expect(old.to == day("2026-12-31") && new.from == day("2027-01-01"))
        let dismissed = Card("DS-2", "D1", [("order_date", .day(day("2026-12-30")))])
        #expect(entries([dismissed], type: "12").map(\.state) == ["ORDER"])
        // An entry that was opened under one version and ended under the other is a single entry.
        let annulled = Card(
            "DS-2", "D1",
            [("order_date", .day(day("2026-12-30"))), ("annulled.on", .day(day("2027-02-01")))])
        #expect(entries([annulled], type: "12").map(\.state) == ["ANNULLED"])
    }

    /// The law has changed the wording of most types. The registers are older than the wording.
    @Test func anOldMatterThatIsRegisteredTodayIsOnAccount() {
        func states(_ type: String, _ card: Card) -> [String] {
            derivation.entries([card], type: type).map(\.state)
        }
        let search = Card("WN-1", "W1", [("wanted_ground", .text("INQ")), ("started", .day(day("2021-05-01")))])
        #expect(states("3", search) == ["WANTED"])
        let prints = Card("FP-1", "F1", [("reason", .text("CUSTODY")), ("taken_at", .day(day("2012-05-01")))])
        #expect(states("2", prints) == ["CUSTODY"])
        // The law added this type later, with no earlier matters.
        let abroad = Card("FC-1", "B1", [("stage", .text("PROS")), ("doc_date", .day(day("2022-11-17")))])
        #expect(states("6-2", abroad) == [])
        func accused(_ on: String) -> Card {
            Card(
                "CR-2", "P1",
                [
                    ("case_no", .text("75-1")), ("status", .text("ACCU")), ("marks", .text("SEXMIN")),
                    ("doc_date", .day(day(on))),
                ])
        }
        // The public list covers offences since 1991 (Convicted Rules, para. 101).
        #expect(states("16-1", accused("2015-12-31")) == ["ACCU"] && states("16-1", accused("2016-01-01")) == ["ACCU"])
        #expect(states("1", accused("2015-12-31")) == ["ACCU"])
    }

    @Test func aRefusedInspectionIsAnEndedEntry() {
        let refused = Card(
            "IN-1", "I1",
            [("registration_decision", .text("REFUSED")), ("registered_on", .day(day("2026-03-10")))], parties: [:])
        let entries = entries([refused], type: "10")
        #expect(entries.map(\.state) == ["REFUSED"])
        #expect(entries.first?.isEnded == true)
    }

    @Test func aCourtsBanIsOnAccountUntilItIsLifted() {
        for (mark, type) in [("TERR", "10-1"), ("EXTR", "11")] {
            let banned: [(String, Value)] = [("mark", .text(mark)), ("court.in_force", .day(day("2026-03-10")))]
            #expect(entries([Card("CO-1", "O1", banned, parties: [:])], type: type).map(\.state) == ["BANNED"])
            let lifted = Card("CO-1", "O1", banned + [("lifted_on", .day(day("2026-09-10")))], parties: [:])
            #expect(entries([lifted], type: type).map(\.state) == ["LIFTED"])
        }
    }

    @Test func aDebtorOfAnEnforcementIsOnAccountUntilItEnds() {
        let opened = Card("ED-1", "D1", [("opened", .day(day("2026-03-10")))])
        #expect(entries([opened], type: "14").map(\.state) == ["OWES"])
        let ended = Card(
            "ED-2", "D2",
            [
                ("enforcement_ref", .text("S/D1")), ("end_ground", .text("RETURNED")),
                ("date", .day(day("2026-05-10"))),
            ], parties: [:])
        #expect(entries([opened, ended], type: "14").map(\.state) == ["RETURNED"])
    }

    @Test func aDecisionThatACourtAnnulledLeavesNoDeprivationAndNoDebt() {
        let unpaid = Card(
            "AD-2", "F1",
            [("decision_ref", .text("S/A1")), ("due", .day(day("2026-03-10"))), ("state", .text("UNPAID"))],
            parties: [:])
        func states(_ outcome: String, _ type: String, fine: Bool = false) -> [String] {
            let decided = Card(
                "AD-1", "A1",
                [
                    ("outcome", .text(outcome)), ("in_force", .day(day("2026-02-01"))),
                    ("deprivation.kind", .text("DRIVE")),
                ] + (fine ? [("fine.tenge", .decimal(unscaled: 4_325_000, scale: 2))] : []))
            return derivation.entries([decided, unpaid], type: type).map(\.state)
        }
        #expect(states("FINE", "8") == ["DEPRIVED"] && states("FINE", "14") == ["OWES"])
        #expect(states("NONE", "8") == [] && states("NONE", "14") == [])
        #expect(states("NONE", "14", fine: true) == [])
        // A fine can be added to another penalty.
        #expect(states("DEPR", "14") == [] && states("DEPR", "14", fine: true) == ["OWES"])
    }

    @Test func theEnforcementOfAnAnnulledFineLeavesNoDebt() {
        func states(_ decisions: [Card], of document: String = "ADM", slot: UInt16 = 1)
            -> [String]
        {
            let enforced = Card(
                "ED-1", "D1",
                [
                    ("document_kind", .text(document)), ("decision_ref", .text("S/A1")),
                    ("opened", .day(day("2026-03-10"))),
                ], parties: [slot: 1])
            return derivation.entries(decisions + [enforced], type: "14")
                .map(\.state)
        }
        let fine = Card("AD-1", "A1", [("outcome", .text("FINE"))])
        let annulled = Card("AD-1", "A1", [("outcome", .text("NONE"))])
        for slot: UInt16 in [1, 2] {
            #expect(states([fine], slot: slot) == ["OWES"])
            #expect(states([annulled], slot: slot) == [])
            #expect(states([fine.cancelled], slot: slot) == ["CANCELLED"])
        }
        #expect(states([]) == ["OWES"], "the card of the enforcement names its debtor without the decision")
        #expect(states([annulled], of: "WRIT") == ["OWES"], "the debt has another ground")
        let judged = Card("CT-1", "A1", [("conditional", .flag(true))])
        #expect(states([judged]) == ["OWES"], "the condition is about decisions, not about court acts")
    }

    @Test func aFineThatAnAgentCollectedIsNoDebt() {
        let fined = Card("AD-1", "A1", [("outcome", .text("FINE"))])
        func fine(_ name: String, _ state: String, paid: String? = nil) -> Card {
            Card(
                "AD-2", name,
                [("decision_ref", .text("S/A1")), ("due", .day(day("2026-03-10"))), ("state", .text(state))]
                    + (paid.map { [("paid", .day(day($0)))] } ?? []), parties: [:])
        }
        let enforced = Card(
            "ED-1", "D1",
            [
                ("document_kind", .text("ADM")), ("decision_ref", .text("S/A1")), ("opened", .day(day("2026-04-10"))),
            ])
        func ended(_ ground: String) -> Card {
            Card(
                "ED-2", "E1",
                [("enforcement_ref", .text("S/D1")), ("end_ground", .text(ground)), ("date", .day(day("2026-05-10")))],
                parties: [:])
        }
        func entries(_ more: Card...) -> [AccountEntry] {
            derivation
                .entries([fined, fine("F1", "UNPAID"), enforced] + more, type: "14")
        }
        // The first entry is that of the fine, the second one that of the enforcement.
        #expect(entries().map(\.state) == ["OWES", "OWES"])
        let paid = entries(ended("PAID"))
        #expect(paid.map(\.state) == ["PAID", "PAID"] && paid.allSatisfy { !$0.isConflict })
        #expect(paid.map(\.ended) == [day("2026-05-10"), day("2026-05-10")])
        #expect(paid.first?.basis.map(\.serial) == [2, 4], "the card of the agent ends the debt")
        // An agent who collected only a part returns the document.
        #expect(entries(ended("RETURNED")).map(\.state) == ["OWES", "RETURNED"])
        // The debtor died, for example.
        #expect(entries(ended("ENDED")).map(\.state) == ["ENDED", "ENDED"])
        // The debt returns when the card of the agent is corrected or cancelled.
        #expect(entries(ended("PAID"), ended("RETURNED")).map(\.state) == ["OWES", "RETURNED"])
        #expect(entries(ended("PAID").cancelled).map(\.state) == ["OWES", "OWES"])
        // The body reports the payment, too, with a later day.
        let reported = entries(ended("PAID"), fine("F2", "PAID", paid: "2026-05-12"))
        #expect(reported.map(\.state) == ["PAID", "PAID"] && reported.allSatisfy { !$0.isConflict })
    }

    @Test(arguments: [("MISS", "4"), ("LOST", "16-2")])
    func aCorpseThatIsAMissingPersonEndsHisSearch(kind: String, type: String) {
        let missing = Card("MS-1", "M1", [("missing_kind", .text(kind)), ("doc_date", .day(day("2026-03-10")))])
        func corpse(_ outcome: String) -> Card {
            Card(
                "UC-2", "E1",
                [
                    ("missing_ref", .text("S/M1")), ("outcome", .text(outcome)), ("date", .day(day("2026-05-10"))),
                ])
        }
        #expect(entries([missing, corpse("IDENT")], type: type).map(\.state) == ["FOUND-D"])
        #expect(entries([missing, corpse("BURIED")], type: type).map(\.state) == ["WANTED"])
        // The clerk typed the number of another search.
        var brother = corpse("IDENT")
        brother.parties = [1: 2]
        #expect(entries([missing, brother], type: type).map(\.state) == ["WANTED"])
    }

    /// The program's own editions have no term of retention, but another edition can.
    @Test func aTermOfRetentionEndsAnEntryByItself() throws {
        var types = catalogue.newest.accountTypes
        let place = try #require(types.firstIndex { $0.code == "6" })
        types[place].rules = types[place].rules.map {
            var rule = $0
            rule.months = 12
            return rule
        }
        let newest = catalogue.newest
        let edition = Edition(
            from: newest.from, kinds: newest.kinds, codeLists: newest.codeLists, accountTypes: types, forms: [],
            rules: newest.rules, regions: newest.regions, settlements: newest.settlements, calendar: newest.calendar)
        let termed = Catalogue(editions: [edition])
        let card = Card("AD-1", "A1", [("outcome", .text("FINE")), ("in_force", .day(day("2026-03-05")))])
        let entry = try #require(Derivation(termed).entries([card], type: "6").first)
        #expect(entry.until == day("2027-03-05"))
        #expect(!entry.isEnded(on: day("2027-03-05")) && entry.isEnded(on: day("2027-03-06")))
    }
}
