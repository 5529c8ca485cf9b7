import Records
import Roles
import Testing
import Uplink
import Vault
import Wire

/// Tests of nodes that cannot be partners, or only with a warning.
@Suite struct PartnerAdmissionTests {
    private func expectRefusal(_ bench: inout PartnerBench, naming words: String) {
        bench.pass(10_000)
        #expect(bench.phases == [.alone, .alone])
        #expect(bench.reason(0).contains(words) && bench.reason(1).contains(words), "\(bench.reason(0))")
        #expect(bench.nodes[0].remarks.count { $0.contains(words) } == 1)
        #expect(bench.calls <= 6)
        #expect(bench.outcome(of: TerritoryBench.draft("a"), at: 0)?.shownEntry != nil)
        #expect(bench.nodes[0].copied.isEmpty)
    }

    @Test func aNodeOfAnotherTerritoryIsRefused() {
        var bench = PartnerBench()
        var seat = PartnerBench.seat(1)
        seat.territory = "KZ-10"
        bench.start(1, PartnerBench.state(of: 1), seat: seat)
        expectRefusal(&bench, naming: "KZ-10")
    }

    @Test func anImageOfTheNodeItselfIsRefused() {
        var bench = PartnerBench()
        bench.restart(1, from: bench.nodes[0])
        expectRefusal(&bench, naming: "runs twice")
    }

    @Test(arguments: ["has ended", "another key", "does not know"])
    func onlyTheNodeOfASeatInUseIsAdmitted(_ words: String) {
        var bench = PartnerBench()
        var state = PartnerBench.state(of: 0)
        switch words {
        case "has ended": state.formers[0].kind = .ended
        case "another key": state.formers[0].key = Digest.of([0])
        default: state.formers = []
        }
        bench.start(0, state)
        expectRefusal(&bench, naming: words)
    }

    @Test func aPartnerWithAFullDiskIsReportedAndPairsAgainWithSpace() {
        var bench = PartnerBench.paired()
        let ticket = bench.submit(TerritoryBench.draft("a"), at: 0)
        let stored = bench.nodes[1].role.state
        bench.nodes[1].inbox.insert(.space(false), at: 0)
        bench.pass(2_000)
        #expect(bench.nodes[0].answers[ticket] != nil && bench.reason(0).contains("is full"))
        bench.pass(10_000)
        #expect(bench.nodes[1].role.state == stored && bench.phases[0] == .alone)
        #expect(bench.nodes[0].journal.last == "partner.alone")
        bench.nodes[1].inbox.append(.space(false))
        bench.nodes[1].inbox.append(.space(true))
        bench.pass(3_000)
        #expect(bench.phases == [.paired, .paired] && bench.areCopiesWhole)
    }

    @Test func aPartnersWrongClockIsReportedAndDoesNotChangeTheYear() {
        var bench = PartnerBench.paired()
        bench.nodes[1].clockLead = 380 * 86_400_000
        #expect(bench.outcome(of: TerritoryBench.draft("a"), at: 1)?.shownEntry != nil)
        bench.pass(1_000)
        #expect(bench.nodes[0].role.pairing?.clockOffset == Int64(bench.nodes[1].clockLead))
        #expect(bench.nodes[0].remarks.count { $0.contains("380 days ahead") } == 1)
        guard case .registered(_, let number)? = bench.outcome(of: TerritoryBench.draft("b"), at: 0) else {
            Issue.record("the document was not registered")
            return
        }
        #expect(number.year == 2026 && bench.areCopiesWhole)
    }

    @Test(arguments: ["runs twice", "has a partner already"])
    func aThirdNodeDoesNotDisplaceThePartner(_ words: String) {
        var bench = PartnerBench()
        bench.start(0, PartnerBench.state(of: 0, seats: 3))
        bench.pass(1_000)
        bench.addresses[2] = 0
        if words == "runs twice" {
            bench.restart(2, from: bench.nodes[1])
        } else {
            bench.start(2, PartnerBench.state(of: 2, seats: 3))
        }
        bench.pass(10_000)
        #expect(bench.phases == [.paired, .paired, .alone] && bench.areCopiesWhole)
        #expect(bench.reason(2).contains(words))
        #expect(bench.nodes[0].remarks.count { $0.contains(words) } == 1)
    }

    @Test func nodesThatBothDialKeepOneConnection() {
        var bench = PartnerBench()
        bench.addresses[0] = 1
        bench.restart(0)
        bench.pass(5_000)
        #expect(bench.phases == [.paired, .paired] && bench.connections == 1 && bench.calls == 2)
    }
}
