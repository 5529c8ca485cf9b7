import CentreState
import Law
import Records
import Roles
import Storage
import TestSupport
import Testing
import Wire

/// Tests of cards from a territory that did not know of an edition yet.
struct UnknownEditionTests {
    private let fixture: CentreFixture
    /// Checks its cards by the program's own edition.
    private let almaty: TestTerritory

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
        let text = TestAuthority.edition(from: Day(year: 2026, month: 3, day: 2)) { files in
            let field = #""path":"declared_by","#
            files["MS-1.json"] = files["MS-1.json"]?.replacing(field, with: field + #""req":true,"#)
            let test = #"{"on":"WN-1","if":["all",["present","initiator"],["present","case_no"]]"#
            let double =
                #"{"on":"MS-1","find":{"kind":"MS-1","by":["dna_ref","dna_ref"]},"fires":"found","path":"dna_ref"}"#
            files["rules.json"] = files["rules.json"]?.replacing(test, with: double + "," + test, maxReplacements: 1)
            #expect(files["rules.json"]?.contains(double) == true, "V402 has another text")
        }
        let outcome = try fixture.own(.control(.decision(TestAuthority.decided(.editionEnacted(text)))))
        guard case .recorded = outcome else {
            Issue.record("the edition was not enacted: \(outcome)")
            return
        }
    }

    private func register(_ document: String, on day: Day, _ more: [(String, Value)] = []) throws {
        almaty.register("MS-1", document, [("missing_kind", .text("MISS")), ("doc_date", .day(day))] + more)
        try fixture.send(almaty)
    }

    private func findings(_ code: String = "V009") throws -> [String] {
        try fixture.store.findings.list(.init(code: code, isOpen: true)).map(\.finding.path)
    }

    @Test func aCardIsJudgedByTheEditionOfItsDay() throws {
        try register("M1", on: Day(year: 2026, month: 3, day: 1))
        #expect(try findings() == [], "the edition was not in force")
        try register("M2", on: Day(year: 2026, month: 3, day: 3), [("declared_by", .text("анасы"))])
        #expect(try findings() == [], "the card has the field")
        try register("M3", on: Day(year: 2026, month: 3, day: 3))
        #expect(try findings() == ["declared_by"])
        let field = try #require(almaty.kind("MS-1").field(path: "declared_by")).number
        almaty.amend(
            .correct, "MS-1", record: ("MVD", "M3"), "M3-c", [Write(field: field, place: 0, value: .text("әкесі"))])
        try fixture.send(almaty)
        #expect(try findings() == [])
    }

    @Test func rulesAboutOtherCardsFollowTheEditionOfTheCardsDay() throws {
        let relatives: [(String, Value)] = [("dna_ref", .text("ДНҚ-77")), ("declared_by", .text("анасы"))]
        try register("M1", on: Day(year: 2026, month: 3, day: 1), relatives)
        try register("M2", on: Day(year: 2026, month: 3, day: 1), relatives)
        #expect(try findings("V402") == [], "the edition was not in force")
        try register("M3", on: Day(year: 2026, month: 3, day: 3), relatives)
        #expect(try findings("V402") == ["dna_ref"])
        for double in ["M1", "M2"] {
            almaty.amend(.cancel, "MS-1", record: ("MVD", double), double + "-x", [])
            try fixture.send(almaty)
        }
        #expect(try findings("V402") == [], "the card is the only one with these relatives")
    }
}
