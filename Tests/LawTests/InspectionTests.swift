import Law
import Testing

/// Checks what the rules of inspections and fines accept at the limits.
@Suite struct InspectionTests {
    private func errors(_ kind: String, _ changes: (String, JSONValue?)...) throws -> [String] {
        var desk = try Desk()
        let document = try Self.document(kind, changes, desk)
        return desk.codes(document).filter { !$0.hasPrefix("V103") && !$0.hasPrefix("V006") }
    }

    /// Returns the example with changes. An act of appointment is registered and delivered.
    private static func document(
        _ kind: String, _ changes: [(String, JSONValue?)], _ desk: Desk
    ) throws -> JSONValue {
        ((kind == "IN-1" ? deliveredAct : []) + changes).reduce(try desk.example(kind)) { $0.setting($1.0, $1.1) }
    }

    @Test func aRefusedActIsRecordedAsItWas() throws {
        #expect(
            try errors(
                "IN-1", ("registration_decision", .text("REFUSED")), ("registration_no", nil),
                ("refusal_codes", .array([.text("IA-02"), .text("IA-03")])), ("signer", nil), ("subject", nil),
                ("term.to", .text("2026-08-01"))) == [])
        #expect(
            try errors("IN-1", ("registration_decision", .text("REFUSED")), ("registration_no", nil))
                == ["V009 refusal_codes"])
    }

    @Test func theLastDayOfATermIsAccepted() throws {
        #expect(try errors("IN-1", ("term.to", .text("2026-05-20"))) == [])
        #expect(try errors("IN-2", ("new_end", .text("2026-06-11"))) == [])
        #expect(try errors("IN-2", ("notice_delivered_on", .text("2026-05-19"))) == [])
        #expect(try errors("IN-3", ("delivered_on", .text("2026-06-11"))) == [])
        #expect(
            try errors(
                "IN-3",
                ("requirements", .array([.object([("text", .text("Т")), ("until", .text("2026-06-20"))])]))) == [])
        #expect(try errors("PL-1", ("approved_on", .text("2025-12-01")), ("posted_on", .text("2025-12-20"))) == [])
    }

    /// The mark of receipt exists only after the act is registered and delivered.
    @Test func anActThatIsNotDeliveredYetNeedsNoMarkOfReceipt() throws {
        #expect(try errors("IN-1", ("receipt_mark", nil), ("delivered_at", nil)) == [])
        #expect(try errors("IN-1", ("receipt_mark", nil)) == ["V701 receipt_mark"])
    }

    /// If the card were refused, no record would show the violation.
    @Test func aPlanThatWasApprovedTooLateIsAcceptedWithAWarning() throws {
        var desk = try Desk()
        let late = try desk.example("PL-1").setting("approved_on", .text("2025-12-02"))
        guard case .accepted(let document) = desk.check(late) else {
            Issue.record("the plan was refused")
            return
        }
        #expect(document.warnings.map(\.code) == ["V712"])
    }

    /// Returns the problems of a correction that sets a field of an example.
    private func corrected(
        _ kind: String, _ changes: [(String, JSONValue?)] = [], set path: String, to value: Value
    ) throws -> [String] {
        var desk = try Desk()
        let registered = try Self.document(kind, changes, desk)
        guard case .accepted(var document) = desk.check(registered) else { return ["refused"] }
        document.changes = [.set(try #require(document.kind.field(path: path)).number, value)]
        return document.problems(correcting: document.values).map { $0.code + " " + $0.path }
    }

    /// Corrections follow the same rules as new cards.
    @Test func aCorrectionFollowsTheRulesOfANewCard() throws {
        let december = Value.day(Day(year: 2025, month: 12, day: 2))
        #expect(try corrected("PL-1", set: "approved_on", to: december) == [])
        // 2026-05-04, 09:30 in UTC+5.
        let delivery = Value.time(1_777_869_000_000)
        #expect(try corrected("IN-1", set: "delivered_at", to: delivery) == [])
        let undelivered: [(String, JSONValue?)] = [("receipt_mark", nil), ("delivered_at", nil)]
        #expect(try corrected("IN-1", undelivered, set: "delivered_at", to: delivery) == ["V701 receipt_mark"])
    }

    @Test func noticeAWholeDayBeforeIsEnough() throws {
        #expect(try errors("IN-1", ("notice_at", .text("2026-05-03T09:30:00+05:00"))) == [])
    }

    @Test func anUnscheduledInspectionWithGroundAndDocumentPasses() throws {
        #expect(
            try errors(
                "IN-1", ("control_form", .text("INSP-U")), ("plan_ref", nil), ("inspection_ground", .text("3")),
                ("ground_document.name", .text("Прокурор талабы")), ("ground_document.no", .text("2-014")),
                ("ground_document.date", .text("2026-04-20"))) == [])
    }

    @Test func aFineAtTheLimitsOfItsArticlePasses() throws {
        for amount in ["21625.00", "259500.00"] {
            #expect(try errors("AD-1", ("fine.amount", .text(amount))) == [], "\(amount)")
        }
    }

    @Test func theIndexIsThatOfTheYearTheCaseWasOpened() throws {
        let opened2024: [(String, JSONValue?)] = [
            ("offence_at", .text("2024-12-30")), ("protocol_at", .text("2024-12-31")),
        ]
        var desk = try Desk()
        let document = opened2024.reduce(try desk.example("AD-1")) { $0.setting($1.0, $1.1) }
        // Five indices of 2024 are 18,460 tenge.
        #expect(!desk.codes(document.setting("fine.amount", .text("18460.00"))).contains("V502 fine.amount"))
        #expect(desk.codes(document.setting("fine.amount", .text("18459.99"))).contains("V502 fine.amount"))
    }

    @Test func aViolationOfATermIsAcceptedWithAWarning() throws {
        var desk = try Desk()
        for (kind, path, day) in [("IN-3", "extended_to", "2026-06-09"), ("PL-1", "posted_on", "2025-12-22")] {
            let late = try desk.example(kind).setting(path, .text(day))
            guard case .accepted(let document) = desk.check(late) else {
                Issue.record("\(kind) is refused")
                continue
            }
            #expect(document.warnings.count == 1)
        }
    }

    @Test func workingDaysAreTheSameWhenCountedOneByOne() throws {
        let calendar = try Catalogue.embedded().newest.calendar
        let start = Day(year: 2024, month: 2, day: 1)
        for shift in stride(from: 0, to: 900, by: 7) {
            let from = start.adding(days: shift)
            var count = 0
            for length in 0..<40 {
                let to = from.adding(days: length)
                if length > 0, calendar.isWorking(to) { count += 1 }
                #expect(calendar.workingDays(after: from, through: to) == count, "\(from.text) to \(to.text)")
            }
        }
        #expect(calendar.workingDays(after: start, through: start.adding(days: -3)) == 0)
    }

    @Test(arguments: [("REG", false, "UNCONFIRMED"), ("REG", true, "REG"), ("REFUSED", false, "REFUSED")])
    func aStatedRegistrationIsValidOnlyOnAMigratedAct(decision: String, isMigrated: Bool, code: String) throws {
        let edition = try Desk().catalogue.newest
        let kind = try #require(edition.kind("IN-1"))
        let field = try #require(kind.field(path: "registration_decision"))
        let act = ProceedingCard(
            name: "INSP/A1", kind: kind, values: Values([FieldValue(field: field.number, value: .text(decision))]),
            accepted: edition.from, order: .init(isSuspect: false, stamp: 1, address: 1))
        let proceeding = edition.proceedings.first { $0.code == "INSPECTION" }
        let state = try #require(proceeding?.state(of: act, after: [], in: edition))
        let heading = state.heading(among: [act], on: edition.from, in: edition, isMigrated: isMigrated)?.heading
        #expect(heading?.code == code && heading?.isValid == isMigrated)
        #expect(state.isClosed == (decision == "REFUSED") && (state.until == nil) == state.isClosed)
    }
}
