import Accounts
import CentreState
import Law
import Records
import Storage
import Testing
import Wire

/// Tests that the number of an account entry never passes to somebody else when a card is corrected to somebody else.
@Suite(FollowedByFeed()) struct ReplacedPersonTests {
    private let fixture: CentreFixture
    private let almaty: TestTerritory

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
    }

    // No two of them have a fact in common.
    private static let alan = StatedPerson("Дәуренов Алан Бекзатұлы", iin: "800507100014")
    private static let oleg = StatedPerson("Ким Олег Иванович", birth: "1881-06-08", iin: "810608100036")
    private static let asel = StatedPerson("Әбенова Әсел Маратқызы", birth: "1885-07-07", iin: "850707100017")

    private static func organisation(_ bin: String, _ name: String) -> [(String, Value)] {
        [("entity.bin", .text(bin)), ("entity.name_kk", .text(name))]
    }

    private static let fine: [(String, Value)] = [("outcome", .text("FINE")), ("in_force", .day(Day(20_500)))]

    /// Registers a card whose first fields are those of a person. Returns its address.
    private func register(
        _ kind: String, _ document: String, _ person: [(String, Value)], _ fields: [(String, Value)]
    ) throws -> LogAddress {
        almaty.register(kind, document, person + fields)
        try fixture.send(almaty)
        return almaty.last
    }

    private func suspect(_ person: StatedPerson) throws -> LogAddress {
        try register(
            "CR-2", "P1", person.fields,
            [("case_no", .text("75-1")), ("status", .text("SUSP")), ("doc_date", .day(Day(20_500)))])
    }

    /// Corrects the fields that the entry at this address has written. Returns the address of the correction.
    @discardableResult
    private func correct(
        _ kind: String, _ document: String, at: LogAddress, from before: [(String, Value)], to after: [(String, Value)]
    ) throws -> LogAddress {
        almaty.correct(kind, document, as: "\(document)-\(at.index)", at: at, from: before, to: after)
        try fixture.send(almaty)
        return almaty.last
    }

    private func entries(_ type: String) throws -> [StoredAccount] {
        #expect(try fixture.store.check.accounts().differences == [])
        return try fixture.store.accounts.list(type: type, limit: 9)
    }

    /// Returns the entry to which a number leads that somebody was given.
    private func entry(_ given: StoredAccount) throws -> AccountEntry {
        try #require(try fixture.store.accounts.entry(type: given.scope.type, number: given.number.text))
    }

    /// A card named the wrong man, whose paper has the number of the entry. A typing error is no other person.
    @Test(arguments: [false, true]) func theNumberGivenToAWrongPersonLeadsToNobodyElse(isOther: Bool) throws {
        let typed = StatedPerson("Дәуренов Алан Бекзатұлы", iin: "800507100025")
        let opening = try suspect(Self.alan)
        let given = try #require(try entries("1").first)
        try correct("CR-2", "P1", at: opening, from: Self.alan.fields, to: (isOther ? Self.oleg : typed).fields)
        let subject = try fixture.subject(of: "P1")
        #expect(try entries("1").map(\.state) == (isOther ? ["CANCELLED", "SUSP"] : ["SUSP"]))
        #expect(try entries("1").last?.subject == subject)
        let kept = try entry(given)
        #expect(kept.number == given.number && kept.subject == (isOther ? nil : subject))
        #expect(kept.isEnded == isOther && (kept.ended != nil) == isOther)
    }

    @Test func noNumberPassesToTheThirdPersonOfACard() throws {
        let opening = try suspect(Self.alan)
        let first = try #require(try entries("1").first)
        let correction = try correct("CR-2", "P1", at: opening, from: Self.alan.fields, to: Self.oleg.fields)
        let second = try #require(try entries("1").last)
        try correct("CR-2", "P1", at: correction, from: Self.oleg.fields, to: Self.asel.fields)
        let third = try #require(try entries("1").last)
        #expect(third.state == "SUSP")
        #expect(try third.subject == fixture.subject(of: "P1"))
        #expect(Set([first, second, third].map(\.number)).count == 3)
        for given in [first, second] {
            let kept = try entry(given)
            #expect(kept.subject == nil && kept.state == "CANCELLED" && kept.ended != nil)
        }
    }

    /// A clerk corrected the wrong card, and then took the correction back.
    @Test func aPersonWhoReturnsToACardGetsTheFirstNumberBack() throws {
        let opening = try suspect(Self.alan)
        let given = try #require(try entries("1").first)
        let correction = try correct("CR-2", "P1", at: opening, from: Self.alan.fields, to: Self.oleg.fields)
        let wrong = try #require(try entries("1").last)
        try correct("CR-2", "P1", at: correction, from: Self.oleg.fields, to: Self.alan.fields)
        #expect(try entry(given).subject == given.subject)
        #expect(try entry(given).state == "SUSP")
        #expect(try entry(wrong).subject == nil)
    }

    /// The card is about a victim now, who was never a suspect.
    @Test func aPersonGetsNoEntryForWhatTheCardSaidAboutAnother() throws {
        let status: [(String, Value)] = [("status", .text("SUSP"))]
        let before = Self.alan.fields + status
        let opening = try register(
            "CR-2", "P1", before, [("case_no", .text("75-1")), ("doc_date", .day(Day(20_500)))])
        try correct("CR-2", "P1", at: opening, from: before, to: Self.oleg.fields + [("status", .text("VICT"))])
        let left = try entries("1")
        #expect(left.map(\.state) == ["CANCELLED"])
        #expect(left.map(\.subject) == [nil])
    }

    @Test func theEntryOfAPersonWhomACorrectionRemovesIsCancelled() throws {
        let opening = try suspect(Self.alan)
        let given = try #require(try entries("1").first)
        try correct("CR-2", "P1", at: opening, from: Self.alan.fields, to: [])
        #expect(try entries("1").map(\.state) == ["CANCELLED"])
        #expect(try entry(given).number == given.number)
        #expect(try entry(given).subject == nil)
    }

    /// The fine was for the company, and not for its director.
    @Test func theEntryOfAPersonWhoWasFinedForAnOrganisationIsCancelled() throws {
        let company = Self.organisation("960440000016", "ТОО Алтын")
        let opening = try register("AD-1", "A1", Self.alan.fields, Self.fine)
        let given = try #require(try entries("6").first)
        try correct("AD-1", "A1", at: opening, from: Self.alan.fields + Self.fine, to: company + Self.fine)
        #expect(try entries("6").map(\.state) == ["CANCELLED", "PENALTY"])
        #expect(try entry(given).subject == nil)
        #expect(try entries("6").last?.number != given.number)
    }

    /// Another spelling of the name is no other organisation.
    @Test(arguments: [("960440000016", false), ("010640000025", true)])
    func theNumberGivenToAnOrganisationLeadsToNoOther(bin: String, isOther: Bool) throws {
        let company = Self.organisation("960440000016", "ТОО Алтын")
        let opening = try register("AD-1", "A1", company, Self.fine)
        let given = try #require(try entries("6").first)
        try correct("AD-1", "A1", at: opening, from: company, to: Self.organisation(bin, "ТОО Күміс"))
        #expect(try entries("6").map(\.state) == (isOther ? ["CANCELLED", "PENALTY"] : ["PENALTY"]))
        #expect(try entry(given).number == given.number)
        #expect(try entry(given).subject == (isOther ? nil : given.subject))
    }

    private func owe(_ document: String, for decision: String) throws -> LogAddress {
        try register(
            "AD-2", document, [("decision_ref", .text("MVD/" + decision))],
            [("due", .day(Day(20_500))), ("state", .text("UNPAID"))])
    }

    /// The debt is another card than the decision with the wrong person. A later debt never was that person's.
    @Test func theDebtFromAFineOfAWrongPersonIsCancelled() throws {
        let opening = try register("AD-1", "A1", Self.alan.fields, Self.fine)
        _ = try owe("F1", for: "A1")
        let given = try #require(try entries("14").first)
        try correct("AD-1", "A1", at: opening, from: Self.alan.fields, to: Self.oleg.fields)
        let subject = try fixture.subject(of: "A1")
        #expect(try entries("14").map(\.state) == ["CANCELLED", "OWES"])
        #expect(try entries("14").map(\.subject) == [nil, subject])
        #expect(try entry(given).subject == nil)
        _ = try owe("F2", for: "A1")
        #expect(try entries("14").count == 2)
        #expect(try entry(given).basis == [given.number.serial])
    }

    /// An official has decided that the fined man had the papers of another.
    @Test func theOwnerOfStolenPapersHasNoEntryFromALaterDebt() throws {
        _ = try register("AD-1", "A1", Self.alan.fields, Self.fine)
        let owner = try fixture.subject(of: "A1")
        #expect(try fixture.act(.part([fixture.number(of: "A1")], of: owner, to: nil)) == .recorded)
        _ = try owe("F1", for: "A1")
        let thief = try fixture.subject(of: "A1")
        #expect(thief != owner)
        #expect(try entries("14").map(\.state) == ["OWES"])
        #expect(try entries("14").map(\.subject) == [thief])
    }

    /// The card about the debt named the decision on somebody else.
    @Test func theDebtFromAWrongDecisionIsCancelled() throws {
        _ = try register("AD-1", "A1", Self.alan.fields, Self.fine)
        _ = try register("AD-1", "A2", Self.oleg.fields, Self.fine)
        let opening = try owe("F1", for: "A1")
        let given = try #require(try entries("14").first)
        try correct(
            "AD-2", "F1", at: opening, from: [("decision_ref", .text("MVD/A1"))],
            to: [("decision_ref", .text("MVD/A2"))])
        let subject = try fixture.subject(of: "A2")
        #expect(try entries("14").map(\.state) == ["CANCELLED", "OWES"])
        #expect(try entries("14").map(\.subject) == [nil, subject])
        #expect(try entry(given).subject == nil)
    }
}
