import Law
import Testing

/// Limits that refuse a card, and assumed ones that only warn.
struct LimitTests {
    private var desk: Desk

    init() throws { desk = try Desk() }

    private mutating func refusals(_ document: JSONValue) -> [Problem] {
        let context = Desk.context(for: document.setting("doc_date", nil))
        guard case .refused(let problems) = desk.check(document, in: context) else { return [] }
        return problems.filter { $0.severity == .error }
    }

    @Test(arguments: [("а", 100, true), ("а", 101, false), ("a", 101, false), ("𝒜", 100, true)])
    mutating func theLimitOfATextCountsLetters(letter: String, count: Int, isAccepted: Bool) throws {
        let found = refusals(try desk.example("AD-1").setting("body", .text(String(repeating: letter, count: count))))
        #expect(found.prefix(1).map(\.remedy.en) == (isAccepted ? [] : ["write at most 100 letters"]))
    }

    @Test mutating func noDayAndNoTimeOfAnyCardIsBeforeTheYear1800() throws {
        var checked = 0
        for kind in desk.catalogue.newest.kinds {
            var document = try desk.example(kind.code)
            let fields = kind.fields.filter { field in
                [.day, .time].contains(field.type) && !field.isSet
                    && ![.computed, .assigned].contains(field.requirement)
            }
            for field in fields {
                document = document.setting(
                    field.path, .text(field.type == .day ? "1753-01-01" : "0001-01-01T00:00:00+05:00"))
            }
            let early = refusals(document).filter {
                $0.code == "D003" && $0.message.en.hasSuffix("before the year 1800")
            }
            #expect(Set(early.map(\.path)) == Set(fields.map(\.path)), "\(kind.code)")
            checked += fields.count
        }
        #expect(checked > 300)
    }

    @Test(arguments: [("settlement", "address_text"), ("person.residence.settlement", "person.residence.text")])
    mutating func aVillageThatTheListLacksIsKeptInTheAddress(path: String, text: String) throws {
        let document = try desk.example("CR-2").setting(path, .text("с. Малые Ключи")).setting(text, .text("Абай 5"))
        guard case .accepted(let card) = desk.check(document) else { throw Refused(codes: desk.codes(document)) }
        #expect(card.warnings.map { $0.code + " " + $0.path } == ["V019 " + path])
        #expect(card.valuesByField.text(try #require(card.kind.field(path: text)).number) == "с. Малые Ключи, Абай 5")
        #expect(card.valuesByField.first(try #require(card.kind.field(path: path)).number) == nil)
    }

    private struct Refused: Error {
        let codes: [String]
    }

    /// Law 94-V sets these terms. Those of inspections under other laws are assumptions.
    @Test(arguments: [("IN-2", "new_end", "2026-12-01", "V707"), ("IN-2", "notice_delivered_on", "2026-12-01", "V708")])
    mutating func anAssumedTermOfAnInspectionOnlyWarns(kind: String, path: String, day: String, code: String) throws {
        let late = try desk.example(kind).setting(path, .text(day))
        #expect(refusals(late.setting("regime", .text("94V"))).map(\.code) == [code])
        let other = late.setting("regime", .text("BUSINESS"))
        #expect(refusals(other).isEmpty && desk.codes(other).contains(code + " " + path))
    }

    @Test mutating func aMissingPersonWithFewMarksIsRegistered() throws {
        let card = try desk.example("MS-1").setting("description", .object([("hair", .text("қара"))]))
        #expect(refusals(card).isEmpty && desk.codes(card) == ["D004 description"])
        #expect(refusals(card.setting("description", nil)).map(\.code) == ["D004"])
    }
}
