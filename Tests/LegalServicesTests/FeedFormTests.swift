import Law
@testable import LegalServices
import Testing
import Vault

/// Values in the form that a database outside the centre gets.
struct FeedFormTests {
    private static let edition = Result { try Catalogue.embedded().newest }
    private let numbering = ShortHash(Token(high: 1, low: 2))

    private func form(_ kind: String, _ path: String) throws -> FeedForm? {
        FeedForm(try #require(try Self.edition.get().kind(kind)?.field(path: path), "\(kind).\(path)"))
    }

    @Test func textsAndNumbersOfCasesStayAtTheCentre() throws {
        let fields = [
            ("CR-1", "case_no"), ("CR-1", "joined_case_no"), ("CR-1", "case_user"), ("CF-1", "asset_no"),
            ("CV-2", "previous_case_no"), ("DS-1", "body"), ("CR-2", "person.iin"), ("CR-1", "split_from_case_no"),
        ]
        for (kind, path) in fields { #expect(try form(kind, path) == nil, "\(kind).\(path)") }
    }

    @Test func anAgeIsAGroup() throws {
        let ages: [(kind: String, path: String, age: Int64, group: String)] = [
            ("CR-2", "age_on_act", 17, "16-17"), ("CR-2", "age_on_act", 18, "18-20"),
            ("CR-2", "victim_age", 3, "0-13"), ("UP-1", "age.min", 59, "50-59"), ("UP-1", "age.max", 60, "60+"),
        ]
        for one in ages {
            #expect(try form(one.kind, one.path)?.text(.integer(one.age), numbering) == one.group, "\(one)")
        }
    }

    /// Earlier releases accepted `0001-01-01T00:00:00+05:00`, which is in the year 0 in UTC. PostgreSQL lacks it.
    @Test func aStoredTimeOfTheYearOneStopsNoFeed() {
        let midnight = Int64(Day(year: 1, month: 1, day: 1).number) * 86_400_000
        #expect(FeedForm.hour.text(.integer(midnight - 5 * 3_600_000), numbering) == nil)
        #expect(FeedForm.hour.text(.integer(midnight + 1), numbering) == "0001-01-01T00:00:00Z")
    }

    @Test func othersHaveTheFormOfTheirType() throws {
        #expect(try form("CR-1", "severity")?.text(.text("GRAVE"), numbering) == "GRAVE")
        #expect(try form("CR-1", "victims_count")?.text(.integer(2), numbering) == "2")
        #expect(try form("CR-1", "victim_minor")?.text(.integer(1), numbering) == "t")
        #expect(try form("CR-1", "victim_minor")?.text(.absent, numbering) == nil)
        // 2026-03-03 12:59 in UTC+5.
        let time = FactValue.integer(1_772_521_200_000 + 59 * 60_000)
        #expect(try form("CR-1", "registered_at")?.text(time, numbering) == "2026-03-03T07:00:00Z")
        #expect(FeedForm.day.text(.integer(20_515), numbering) == "2026-03-03")
        #expect(FeedForm.day.text(.integer(-800_000), numbering) == nil, "PostgreSQL has no such date")
        #expect(FeedForm.decimal(scale: 2).text(.integer(1_250), numbering) == "12.50")
        #expect(FeedForm.code.array(.text(",CC-188,CC-190,"), numbering) == #"{"CC-188","CC-190"}"#)
    }

    @Test func aCardHasAnotherNumberInAnotherDatabase() throws {
        let reference = try #require(try form("CR-1", "accident_ref"))
        let name = "POL-KZ-75/ra1-000001"
        #expect(reference.text(.text(name), numbering) == numbering.number(of: name))
        #expect(numbering.number(of: name) != ShortHash(Token(high: 1, low: 3)).number(of: name))
    }

    @Test func clickHouseGetsTextOnlyInQuotes() {
        let cases: [(form: FeedForm, value: FactValue, isSet: Bool, literal: String)] = [
            (.code, .text("NULL"), false, "'NULL'"), (.code, .absent, false, "NULL"), (.code, .absent, true, "[]"),
            (.code, .text(",a',b,"), true, #"['a\x27','b']"#), (.integer, .text("now()"), false, "'now()'"),
            (.flag, .integer(1), false, "1"), (.day, .integer(-1), false, "'1969-12-31'"),
            (.decimal(scale: 2), .integer(-1_250), false, "-12.50"),
        ]
        for one in cases { #expect(one.form.clickHouseLiteral(one.value, isSet: one.isSet, numbering) == one.literal) }
    }
}
