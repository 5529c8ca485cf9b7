import ArgumentParser
import Contract
import Terminal

struct OfficerSuspend: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "suspend", abstract: "Suspend an officer's access on one territory node. Audited.",
        discussion: """
            Use this on a node that cannot receive `esep officer disable` in time, because it is offline. The \
            officer's sessions end, and this node refuses the password, the certificate and the tokens until `esep \
            officer resume`. Other nodes, including its partner, are not affected.

              esep officer suspend a.serikova --act 30-k --basis "dismissal" \\
                --data kz-75
            """)

    @Argument(help: "The officer's login.") var login: String
    @OptionGroup var act: ActOptions
    @OptionGroup var target: NodeOptions

    func execute() async throws { try await send(SuspensionRequest(verb: .suspend, login: login, act: act.fields)) }
}

struct OfficerResume: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "resume", abstract: "Lift the suspension of an officer at this node. Audited.",
        discussion: """
            An officer whom the centre has disabled stays disabled.

              esep officer resume a.serikova --act 31-k --basis "return" --data kz-75
            """)

    @Argument(help: "The officer's login.") var login: String
    @OptionGroup var act: ActOptions
    @OptionGroup var target: NodeOptions

    func execute() async throws { try await send(SuspensionRequest(verb: .resume, login: login, act: act.fields)) }
}

extension NodeCommand {
    fileprivate func send(_ request: SuspensionRequest) async throws {
        guard let answer: SuspensionAnswer = try await fetch(.suspendOfficer, request) else { return }
        Console.say(OfficerText.text(answer))
    }
}

extension OfficerText {
    /// Returns what has changed, and where nothing has.
    static func text(_ answer: SuspensionAnswer) -> String {
        var lines = ["\(answer.login) is \(answer.isSuspended ? "suspended" : "no longer suspended") at this node."]
        if !answer.otherNodes.isEmpty {
            lines.append(
                "This does not reach \(answer.otherNodes.joined(separator: ", ")): run the command there, too.")
        }
        if answer.isDisabled {
            lines.append("The centre has disabled the officer. Only `esep officer reset` there ends that.")
        } else if answer.isSuspended {
            lines.append("The centre accepts the officer until it runs `esep officer disable \(answer.login)`.")
        }
        return lines.joined(separator: "\n")
    }
}
