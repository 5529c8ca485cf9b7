package import Contract
import Terminal

/// Texts about the centre's group and its changes.
package enum GroupText {
    /// Returns a table of members, a line for each fault, and a table of their disks and backups.
    package static func table(_ members: [GroupMemberAnswer]) -> String {
        var table = Table(
            .text("member"), .number("number"), .text("role"), .text("state"), .number("applied"), .number("behind"),
            .text("address"))
        for member in members {
            let applied = applied(member.applied, state: member.state)
            table.add(
                member.name, String(member.number), member.role, member.state, applied,
                applied == unknown ? unknown : member.behind.map(DisplayText.grouped) ?? "", member.address)
        }
        let troubles = members.compactMap { one in one.trouble.map { "\(one.name): \($0)" } }
        let reports = NodeReportText.table(members: members.map { ($0.name, $0.report) })
        return ([table.text] + troubles + ["", reports]).joined(separator: "\n")
    }

    private static let unknown = "?"

    /// Formats a member's applied index. Answers have 0 for a member that has no line.
    static func applied(_ index: UInt64, state: String) -> String {
        index == 0 && state == "unreachable" ? unknown : DisplayText.grouped(index)
    }

    static func stage(_ stage: UpgradeStage?) -> String { stage?.rawValue ?? unknown }

    package static func text(_ answer: DrainAnswer) -> String {
        let order = answer.stopOrder.joined(separator: ", ")
        var lines =
            answer.isDone
            ? ["drained: all connected members have applied entry \(answer.index)"]
            : ["\(answer.leader) leads, and its log ends at entry \(answer.index); nothing was changed"]
        lines.append("Stop the members in this order, the leader last: \(order)")
        if !answer.absent.isEmpty {
            lines.append(
                "warning: not connected: \(answer.absent.joined(separator: ", ")). After an upgrade, the first "
                    + "election waits for absent voters, and absent members fetch a snapshot.")
        }
        if answer.isDone {
            lines.append("The drain ends by itself in \(answer.endsAfterSeconds) s. Repeat the command to extend it.")
        }
        return lines.joined(separator: "\n")
    }

    package static func text(_ answer: MemberChangeAnswer) -> String {
        let (before, after) = (answer.before, answer.after)
        var table = Table(.text(""), .text("before"), .text("after"))
        table.add("voters", before.voters.joined(separator: " "), after.voters.joined(separator: " "))
        table.add("learners", before.learners.joined(separator: " "), after.learners.joined(separator: " "))
        table.add("quorum", "\(before.quorum)", "\(after.quorum)")
        table.add("failures tolerated", "\(before.tolerated)", "\(after.tolerated)")
        table.add("voters connected now", "\(before.live)", "\(after.live)")
        let warning = answer.warning.isEmpty ? [] : ["warning: \(answer.warning)"]
        let unchanged = answer.isDone ? "done: the change was already in effect" : "nothing was changed"
        return ([table.text] + warning + [answer.isChanged ? "done" : unchanged]).joined(separator: "\n")
    }

    /// Returns the text for the end of a recovery, which changes no member.
    package static func recoveryText(_ answer: MemberChangeAnswer) -> String {
        guard !answer.warning.isEmpty else { return "The centre waits for no territory. Nothing was changed." }
        return answer.isDone ? "Done: \(answer.warning)." : "Nothing was changed. It would mean: \(answer.warning)."
    }
}
