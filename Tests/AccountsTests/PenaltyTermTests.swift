import Accounts
import Law
import Records
import Testing

/// Administrative penalties end by time. The register entry and the standing agree, in any order of the cards.
struct PenaltyTermTests {
    private let derivation: Derivation

    init() throws { derivation = Derivation(try Catalogue.embedded()) }

    private static func decision(_ outcome: String, _ more: (String, Value)...) -> Card {
        Card("AD-1", "A", [text("outcome", outcome), on("in_force", "2024-02-22")] + more)
    }

    private static func report(_ state: String, _ field: String, _ day: String) -> Card {
        Card("AD-2", state, [text("decision_ref", "S/A"), text("state", state), on(field, day)], parties: [:])
    }

    private static let fine = decision("FINE")
    private static let paid = report("PAID", "paid", "2024-04-10")
    private static let unpaid = report("UNPAID", "due", "2024-03-25")
    private static let ban = (text("deprivation.kind", "DRIVE"), on("deprivation.until", "2025-02-22"))
    private static let enforcement = Card(
        "ED-1", "E", [text("document_kind", "ADM"), text("decision_ref", "S/A"), on("opened", "2024-05-06")])
    private static let collected = Card(
        "ED-2", "F", [text("enforcement_ref", "S/E"), text("end_ground", "PAID"), on("date", "2024-09-02")],
        parties: [:])

    private func article(_ code: String) throws -> (String, Value) {
        let members = derivation.catalogue.newest.kind("AD-1")?.field(path: "articles")?.members
        let member = try #require(members?.first { $0.path == "code" })
        return ("articles", .group([Value.Member(field: member.number, value: .text(code))]))
    }

    private func penalty(_ cards: [Card], in type: String = "6") throws -> ConvictionCase {
        let entry = try #require(derivation.entries(cards, type: type).first)
        let behind = cards.enumerated().map { place, card in
            ConvictionCase.Card(
                kind: card.kind, number: Serial(year: 2026, serial: UInt32(place + 1)),
                values: derivation.values(of: card, on: entry.opened), edition: derivation.catalogue.newest)
        }
        return ConvictionCase(entry: entry, cards: behind.filter { entry.basis.contains($0.number) })
    }

    private func standing(_ penalty: ConvictionCase, _ on: String) -> Standing {
        Accounts.standing(ofPenalty: penalty, on: day(on), in: derivation.catalogue)
    }

    private func expect(
        _ cards: [Card], last: String, in types: [String] = ["6"], _ place: SourceLocation = #_sourceLocation
    ) throws {
        let (last, next) = (day(last), day(last).adding(days: 1))
        for (order, code) in [cards, cards.reversed()].flatMap({ order in types.map { (order, $0) } }) {
            let penalty = try penalty(order, in: code)
            let (entry, type) = (penalty.entry, try #require(derivation.rules.type(code, on: last)))
            let states = [last, next].map { type.state(entry.state, isEnded: false, until: entry.until, on: $0) }
            #expect(states == ["PENALTY", "TERM-END"] && !entry.isConflict, sourceLocation: place)
            #expect(standing(penalty, last.text) == .atLiberty(until: last), sourceLocation: place)
            #expect(standing(penalty, next.text) == .ended(since: next, .term), sourceLocation: place)
        }
    }

    @Test func eachTermEndsAfterItsLastDay() throws {
        let (large, pollution) = (("large_business", Value.flag(true)), try article("AC-328"))
        try expect([Self.fine, Self.paid], last: "2025-04-10")
        try expect([Self.decision("FINE", ("minor", .flag(true))), Self.paid], last: "2024-10-10")
        try expect([Self.decision("FINE", text("marks", "CORR")), Self.paid], last: "2027-04-10", in: ["6", "9"])
        try expect([Self.decision("FINE", text("marks", "TERR")), Self.paid], last: "2025-04-10", in: ["6", "10-1"])
        try expect([Self.decision("FINE", text("marks", "EXTR")), Self.paid], last: "2025-04-10", in: ["6", "11"])
        try expect([Self.decision("FINE", large, pollution), Self.paid], last: "2027-04-10")
        try expect([Self.decision("FINE", large, article("AC-592")), Self.paid], last: "2025-04-10")
        for (offence, last) in [("2021-06-30", "2025-02-22"), ("2021-07-01", "2027-02-22")] {
            try expect([Self.decision("WARN", large, pollution, on("offence_at", offence))], last: last)
        }
    }

    @Test func theTermCountsFromTheEndOfTheLastPart() throws {
        let (right, until) = Self.ban
        try expect([Self.decision("WARN")], last: "2025-02-22")
        try expect([Self.decision("DEPR", right, until)], last: "2026-02-22")
        try expect([Self.decision("DEPR", right, until, on("deprivation.lifted_on", "2024-08-01"))], last: "2025-08-01")
        try expect([Self.decision("FINE", right, until), Self.paid], last: "2026-02-22")
        try expect([Self.decision("ARR", on("executed_on", "2024-03-01"))], last: "2025-03-01")
        try expect([Self.decision("FINE", on("executed_on", "2024-03-01"))], last: "2025-03-01")
        try expect([Self.fine, Self.report("PAID", "paid", "2024-02-15")], last: "2025-02-22")
        try expect([Self.fine, Self.unpaid, Self.report("RELEASED", "released", "2024-07-02")], last: "2025-07-02")
        try expect([Self.fine, Self.unpaid, Self.paid], last: "2025-04-10")
        try expect([Self.fine, Self.unpaid, Self.enforcement, Self.collected], last: "2025-09-02")
        #expect(
            standing(try penalty([Self.decision("DEPR", right, until)]), "2025-02-21") == .serving(isInCustody: false))
    }

    @Test func anUnknownExecutionNeedsAnOfficerAfterTheEarliestEnd() throws {
        for cards in [
            [Self.fine], [Self.decision("ARR")], [Self.fine, Self.paid.cancelled],
            [Self.fine, Self.enforcement.cancelled, Self.collected],
        ] {
            let penalty = try penalty(cards)
            #expect(penalty.entry.until == nil)
            #expect(standing(penalty, "2025-02-22") == .atLiberty(until: day("2025-02-22")))
            #expect(standing(penalty, "2025-02-23").gaps.map(\.reason) == [.noExecution])
        }
        #expect(try penalty([Self.decision("FINE", Self.ban.0, Self.ban.1)]).entry.until == nil)
        #expect(standing(try penalty([Self.fine, Self.unpaid]), "2030-01-01") == .serving(isInCustody: false))
    }

    @Test func aMissingOrHeldFactNeedsAnOfficer() throws {
        let company = try penalty([Self.decision("WARN", text("offender", "ENTITY"), article("AC-328"))])
        #expect(standing(company, "2025-02-22") == .atLiberty(until: day("2025-02-22")))
        for day in ["2025-02-23", "2027-02-22"] {
            #expect(standing(company, day).gaps.map(\.path) == ["large_business"])
        }
        #expect(standing(company, "2027-02-23").isEnded)

        var held = try penalty([Self.fine, Self.paid])
        held.cards[0].held = [try #require(derivation.catalogue.newest.kind("AD-1")?.field(path: "marks")).number]
        #expect(standing(held, "2026-01-01").gaps.map(\.reason) == [.held])
    }

    @Test func anExecutionBeforeTheChargeIsImpossible() throws {
        let (offence, charge) = (on("offence_at", "2024-02-01"), on("protocol_at", "2024-02-05"))
        let fine = Self.decision("FINE", offence, charge)
        for cards in [
            [fine, Self.report("PAID", "paid", "2024-02-04")],
            [Self.decision("FINE", offence), Self.report("PAID", "paid", "2020-01-01")],
            [Self.decision("ARR", offence, on("executed_on", "2024-01-31"))],
        ] {
            #expect(standing(try penalty(cards), "2026-01-01").gaps.map(\.reason) == [.impossibleDates])
        }
        try expect([fine, Self.report("PAID", "paid", "2024-02-05")], last: "2025-02-22")
    }

    @Test func aReleaseAfterTheDeathIsNoConflict() throws {
        let died = Self.decision("FINE", text("ended.ground", "DECEASED"), on("ended.on", "2024-05-01"))
        let penalty = try penalty([died, Self.report("RELEASED", "released", "2024-07-02")])
        #expect(!penalty.entry.isConflict && standing(penalty, "2024-08-01") == .ended(since: day("2024-05-01"), .card))
    }
}
