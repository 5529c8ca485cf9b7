import Contract
import Law
import Records
import StoreBase
import TerritoryShard
import Testing

@testable import NodeBase

/// The list of what ends soon.
struct ExpiryWarningTests {
    private let office: SignInsTests.Office
    private let today = Day(milliseconds: SignInsTests.Office.start)

    init() throws { office = try SignInsTests.Office() }

    private func warnings(after days: Int) -> [ExpiryWarning] {
        ExpiryWarning.all(in: office.law.current, on: today.adding(days: days))
            .filter { $0.kind != .holidays && $0.kind != .list }
    }

    @Test func aTokenIsListedWithItsOwnerBeforeItEndsAndWhileItsDocumentsStayAway() throws {
        let last = today.adding(days: 100)
        office.add("police") { officer in
            officer.tokens = [
                AgencyToken(hash: [1], sender: "POL-KZ-75", to: today.adding(days: 7)),
                AgencyToken(hash: [2], sender: "POL-KZ-75", to: last),
            ]
        }
        for (days, count) in [(0, 0), (69, 0), (70, 1), (100, 1), (130, 1), (131, 0)] {
            #expect(warnings(after: days).count == count, "after \(days) days")
        }
        let warning = try #require(warnings(after: 100).first)
        #expect(warning.kind == .token)
        for part in ["police", "POL-KZ-75", last.text] { #expect(warning.sentence.contains(part)) }
    }

    @Test func aLoginIsListedInTheLastQuarterOfItsTime() {
        office.add("deputy") { $0.to = $0.from.adding(days: 20) }
        office.add("guest") { $0.to = $0.from.adding(days: 400) }
        office.add("off") { ($0.to, $0.isDisabled) = ($0.from.adding(days: 20), true) }
        for (days, count) in [(14, 0), (15, 1), (20, 1), (21, 0), (369, 0), (370, 1), (400, 1), (401, 0)] {
            #expect(warnings(after: days).count == count, "after \(days) days")
        }
    }

    /// Later holidays would count as working days, and terms of proceedings would end too early.
    @Test func theEndOfTheKnownHolidaysIsListedUntilAnEditionHasLaterOnes() throws {
        let last = try #require(office.law.catalogue.newest.calendar.lastKnownDay)
        #expect(last.civil.month == 12 && last.civil.day == 31)
        for (days, count) in [(-61, 0), (-60, 1), (0, 1), (400, 1)] {
            let warnings = ExpiryWarning.all(in: office.law.current, on: last.adding(days: days))
            #expect(warnings.count { $0.kind == .holidays && $0.sentence.contains(last.text) } == count, "\(days)")
            // Supervisors enact editions, and do not see the list. Their desk has the day.
            let due = ExpiryWarning.dueDayOfHolidays(in: office.law.catalogue.newest, on: last.adding(days: days))
            #expect(due == (count == 1 ? last.adding(days: -60) : nil))
        }
    }

    @Test func theEndOfTheIndexForFinesIsOneWarningFromAMonthBefore() throws {
        let last = try #require(office.law.catalogue.newest.codeList("mci")?.lastDay)
        for (days, count) in [(-31, 0), (-30, 1), (0, 1), (400, 1)] {
            let warnings = ExpiryWarning.all(in: office.law.current, on: last.adding(days: days))
            let lists = warnings.filter { $0.kind == .list }.map(\.sentence)
            #expect(lists.count == count && lists.allSatisfy { $0.contains("mci is \(last.text)") }, "\(days)")
        }
    }

    /// Only supervisors register the next certificate, and their desk counts such senders.
    @Test func theLastCertificateOfASenderIsNearItsEndForAMonthBeforeAndAfter() throws {
        let last = today.adding(days: 100)
        let act = Decision.Act(number: "1", date: today, basis: "Order 1", officer: "test")
        var register = SenderRegister()
        for (id, end) in [("a", today.adding(days: 10)), ("b", last)] {
            let certificate = SenderCertificate(id: id, key: [1], bytes: [], from: today, to: end)
            let registration = SenderRegistration(code: "POL-KZ-75", name: "", certificate: certificate)
            register.apply(Decision(act: act, matter: .senderRegistered(registration)))
        }
        let sender = try #require(register.sender("POL-KZ-75"))
        for (days, isNear) in [(10, false), (69, false), (70, true), (130, true), (131, false)] {
            let end = ExpiryWarning.certificateEnd(of: sender, on: today.adding(days: days))
            #expect(end == (isNear ? last : nil), "after \(days) days")
        }
    }

    @Test func metricsCountTheListWithoutItsNames() {
        let family = ExpiryWarning.family(of: [
            ExpiryWarning(kind: .token, sentence: "a"), ExpiryWarning(kind: .token, sentence: "b"),
        ])
        let text = MetricFamily.text(of: [family])
        #expect(text.contains("\nesep_expiring{kind=\"token\"} 2\n") && text.contains("{kind=\"login\"} 0\n"))
    }
}
