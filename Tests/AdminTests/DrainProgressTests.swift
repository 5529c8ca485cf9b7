import Contract
import NodeBase
import Testing

@testable import Admin

struct DrainProgressTests {
    private let drained = DrainProgress(
        leader: .init(name: "centre-2", applied: 90),
        followers: [
            .init(name: "centre-1", applied: 90), .init(name: "centre-3"), .init(name: "standby", applied: 90),
        ],
        index: 90, isFinal: true)

    @Test func theLeaderStopsLastAndAnAbsentMemberIsOnlyNamed() {
        let expected = DrainAnswer(
            index: 90, leader: "centre-2", stopOrder: ["centre-1", "standby", "centre-2"], absent: ["centre-3"],
            endsAfterSeconds: 120, isDone: true)
        #expect(drained.answer(endsAfterSeconds: 120) == expected)
    }

    @Test func eachConnectedMemberMustHaveTheLeadersStore() {
        let cases: [(name: String, change: (inout DrainProgress) -> Void)] = [
            ("centre-1", { $0.followers[0].applied = 89 }), ("standby", { $0.followers[2].applied = 0 }),
            ("centre-1", { $0.followers[0].isBehind = true }), ("centre-2", { $0.leader.applied = 89 }),
            ("centre-2", { $0.isFinal = false }),
        ]
        for (name, change) in cases {
            var progress = drained
            change(&progress)
            #expect(!progress.isComplete && !progress.answer(endsAfterSeconds: 120).isDone, "\(name)")
            #expect(progress.timeout.code == .timedOut && progress.timeout.sentence.contains("90 yet: \(name)."))
        }
    }
}
