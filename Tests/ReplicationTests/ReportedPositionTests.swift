import Consensus
@testable import Replication
import TestSupport
import Testing

/// Detection of a node of the centre that has restarted on older files.
struct ReportedPositionTests {
    private let now = ContinuousClock.now

    @Test func aProcessWithAShorterLogThanReportedIsRefused() {
        var position = ReportedPosition()
        position.report(applied: 100, by: 1)
        #expect(!changing(&position) { $0.admits(life: 2, logEnd: 99, now: now) })
        #expect(position.hasOlderFiles(now: now))
        #expect(!changing(&position) { $0.admits(life: 2, logEnd: 99, now: now + .seconds(60)) })
        #expect(!position.hasOlderFiles(now: now + .seconds(60) + DuplicatePeers.patience))
    }

    @Test func aRestartedNodeWithItsWholeLogIsAccepted() {
        var position = ReportedPosition()
        position.report(applied: 100, by: 1)
        #expect(changing(&position) { $0.admits(life: 2, logEnd: 100, now: now) })
        // After a power loss the node applies the end of its log again, so it reports a lower index.
        position.report(applied: 40, by: 2)
        #expect(!changing(&position) { $0.admits(life: 3, logEnd: 99, now: now) })
        #expect(changing(&position) { $0.admits(life: 3, logEnd: 120, now: now) })
        #expect(!position.hasOlderFiles(now: now + DuplicatePeers.patience))
    }

    @Test func aSecondConnectionOfOneProcessAndAnOlderProgramAreAccepted() {
        var position = ReportedPosition()
        position.report(applied: 100, by: 1)
        #expect(changing(&position) { $0.admits(life: 1, logEnd: 90, now: now) })
        #expect(changing(&position) { $0.admits(life: 0, logEnd: 0, now: now) })
    }
}
