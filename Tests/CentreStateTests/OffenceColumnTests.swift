import Consensus
import Law
import Records
import Reports
@testable import CentreState
import Storage
import Testing
import Wire

/// Tests that the derived columns of offences follow the cards, today and at earlier positions.
struct OffenceColumnTests {
    @Test func theStateFollowsNewCorrectedAndCancelledCards() throws {
        let fixture = try CentreFixture()
        let (almaty, astana) = (try fixture.seat("KZ-75"), try fixture.seat("KZ-71"))
        let rules = try #require(fixture.catalogue.newest.offences)
        let plans = try ["2026-02", "2026-03", "2026"].map { period in
            let days = try #require(ReportPeriod(period)).days
            var plan = CountPlan(
                kind: "CR-1", test: .always, accounted: days, joins: [], measure: .rows,
                groups: [.territory, .column(rules.column(.state, days: days, today: days.upperBound))])
            plan.territory = rules.column(.office, days: days, today: days.upperBound)
            return plan
        }
        func expect(_ office: String, _ state: OffenceRules.State, _ moment: String) throws {
            for territory in [almaty, astana] where territory.territory == office { try fixture.send(territory) }
            let row = CountRow(groups: [.text(office), .text(state.code)], value: 1)
            #expect(try fixture.store.count(plans).answers == [[], [row], [row]], "\(moment)")
            try fixture.judge(plans, moment)
        }
        func decision(_ code: String) -> [(String, Value)] { [("case_no", .text("n1")), ("decision", .text(code))] }
        almaty.register("CR-1", "theft", [("case_no", .text("n1"))])
        try expect("KZ-75", .open, "registered")
        let before = try fixture.store.count(plans)
        astana.register("CR-3", "end", decision("COURT"))
        let opening = astana.last
        try expect("KZ-71", .court, "decided")
        astana.correct("CR-3", "end", as: "end-c", at: opening, from: decision("COURT"), to: decision("TERM-R"))
        try expect("KZ-71", .removed, "corrected")

        let number = try fixture.number(of: "theft")
        for (territory, listed) in [("KZ-71", [number]), ("KZ-75", [number]), ("KZ-39", [])] {
            let question = PastCountQuestion(
                position: before.position.index.number, plans: plans, figures: [.init(name: "all", plans: plans)],
                territory: territory, limit: 10)
            let past = try fixture.store.recount(question).get()
            #expect(past.answers == before.answers)
            #expect(past.cards.map(\.number) == listed && past.cards.allSatisfy { $0.cause == .related })
        }

        astana.amend(.cancel, "CR-3", record: ("MVD", "end"), "end-x", [])
        try fixture.send(astana)
        #expect(try fixture.store.count(plans).answers == before.answers)
        let small = LiveFactColumns(budget: 1)
        #expect(try fixture.judge(plans, "cancelled", by: small) == 2 && small.columns.bytes == 0)
    }
}
