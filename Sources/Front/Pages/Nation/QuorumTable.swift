import Contract
import Law

/// Table of the centre's group before and after a membership change.
struct QuorumTable {
    let plan: MemberChangeAnswer

    func html(_ visit: Visit) -> HTML {
        func row(_ name: Labels, _ value: (GroupAnswer) -> String) -> SideBySide.Row {
            SideBySide.Row(name: visit(name), cells: [plan.before, plan.after].map { "\(value($0))" })
        }
        let rows = [
            row(Self.voters) { $0.voters.joined(separator: ", ") },
            row(Self.learners) { $0.learners.joined(separator: ", ") },
            row(Self.quorum) { String($0.quorum) },
            row(Self.tolerated) { String($0.tolerated) },
            row(Self.connected) { String($0.live) },
        ]
        let table = SideBySide(heads: [visit(Self.before), visit(Self.after)], rows: rows)
        return table.html(visit) + ApprovalWords.html(.members(["warning": .string(plan.warning)]), visit)
    }

    private static let before = Labels(en: "Before", kk: "Бұрын", ru: "Было")
    private static let after = Labels(en: "After the change", kk: "Өзгерістен кейін", ru: "После изменения")
    private static let voters = Labels(en: "Voters", kk: "Дауыс беруші тораптар", ru: "Голосующие узлы")
    private static let learners = Labels(en: "Learners", kk: "Дауыссыз тораптар", ru: "Узлы без голоса")
    private static let quorum = Labels(en: "Votes for a quorum", kk: "Кворумға қажет дауыс", ru: "Голосов для кворума")
    private static let tolerated = Labels(en: "Failures tolerated", kk: "Төзімді ақау саны", ru: "Допустимо отказов")
    private static let connected = Labels(
        en: "Voters connected now", kk: "Байланыстағы дауыс берушілер", ru: "Голосующих узлов на связи")
}
