import Law
import Testing

/// Checks values that programs and spreadsheets have changed on their way to a card.
@Suite struct ProgramValueTests {
    private func values(_ card: JSONValue) throws -> [FieldValue]? {
        var desk = try Desk()
        guard case .accepted(let checked) = desk.check(card) else { return nil }
        return checked.values
    }

    /// pandas writes a column of whole numbers as fractions if one of its cells is empty.
    @Test(arguments: [
        ("CR-1", "case_no", "263900031000017"), ("CR-1", "registration_no", "4711"), ("CR-1", "ground", "1"),
        ("CR-1", "victim_minor", "0"), ("CR-1", "settlement", "1519928"), ("FP-1", "person.iin", "850707100017"),
    ])
    func digitsWithAFractionOfZeroAreTheseDigits(kind: String, path: String, digits: String) throws {
        let card = try Desk().example(kind)
        let plain = try #require(try values(card.setting(path, .text(digits))))
        #expect(try values(card.setting(path, .text(digits + ".0"))) == plain)
    }

    @Test(arguments: [
        ("FP-1", "person.patronymic", "NA"), ("FP-1", "person.patronymic", "<NA>"),
        ("FP-1", "person.patronymic", "undefined"), ("CR-1", "sender_unit", "NaN"), ("CR-1", "official", "\\N"),
        ("CR-1", "registration_no", "None"), ("CR-1", "case_no", "9007199254740992.0"), ("CR-2", "offence", "17.0"),
        ("CR-1", "case_no", "Dec-26"), ("CR-1", "case_no", "12-Mar"), ("CR-1", "case_no", "12.мар"),
        ("CR-1", "case_no", "01.12.2026"), ("CR-1", "case_no", "2026-12-01"),
        ("CR-1", "registration_no", "2026-12-01 00:00:00"),
    ])
    func aDamagedValueIsRefused(kind: String, path: String, text: String) throws {
        var desk = try Desk()
        #expect(desk.codes(try desk.example(kind).setting(path, .text(text))).contains("D006 " + path))
    }

    @Test(arguments: [
        ("FP-1", "person.surname", "Na"), ("CR-1", "sender_unit", "None"), ("CR-1", "case_no", "MAR-12"),
        ("CR-1", "case_no", "№ 2026-12-01"), ("CR-1", "case_no", "2026-75-01"), ("CR-1", "case_no", "12.10"),
        ("CR-1", "doc_id", "17.0"), ("CR-1", "official", "2.0"),
    ])
    func aValueThatOnlyResemblesDamageIsStoredAsWritten(kind: String, path: String, text: String) throws {
        let stored = try values(try Desk().example(kind).setting(path, .text(text)))
        #expect(stored?.contains { $0.value == .text(text) } == true)
    }

    @Test func aStoredWordForAMissingValueIsADoubt() throws {
        let desk = try Desk()
        let edition = desk.catalogue.newest
        let kind = try #require(edition.kind("FP-1"))
        let name = try #require(kind.field(path: "person.name")).number
        let stored = try #require(try values(desk.example("FP-1"))).map { value in
            value.field == name ? FieldValue(field: name, value: .text("undefined")) : value
        }
        let doubts = edition.doubts(about: Values(stored), kind: kind, accounted: Day(20_515))
        #expect(doubts.contains { $0.code == "D006" })
    }
}
