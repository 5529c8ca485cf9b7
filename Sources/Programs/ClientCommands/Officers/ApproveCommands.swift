package import ArgumentParser
import Client
import Contract
import Foundation
import Terminal

package struct ApproveCommands: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "approve", abstract: "Review and approve requests that need two-person approval.",
        discussion: """
            Some requests need two officers of the same role, as soon as the role has two. The first officer's command \
            exits with status 3 and prints the command for the second officer. Nothing changes before the approval. \
            Requests expire after seven days.

              esep approve list --data centre
              esep approve 7 --data centre
              esep approve withdraw 7 --data centre
            """,
        subcommands: [ApproveRequest.self, ApproveList.self, ApproveWithdraw.self],
        defaultSubcommand: ApproveRequest.self)

    package init() {}
}

struct ApproveRequest: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "request", abstract: "Approve and execute a request. `esep approve 7` does the same.",
        discussion: """
            Review the request first, with `esep approve list 7`. This command repeats the description on standard \
            error, and prints what the original command would have printed. \
            For a change to a user account, the command asks for your password and an unused TOTP code.

              esep approve request 7 --data centre

            For a certificate or a list of officers, give --out. The folder gets cert.pem, key.pem and authority.pem, \
            or one file of passwords for each territory.
            """)

    @Argument(help: "The request's number in `esep approve list`.") var number: UInt32
    @Option(
        help: ArgumentHelp("Write keys and passwords to this folder, readable only by your OS user.", valueName: "dir"))
    var out: String?
    @Option(help: "Maximum time to wait until the new voters of a membership change have caught up: 30s, 10m, 1h.")
    var wait = Span(seconds: 600)
    @OptionGroup var own: OwnPassword
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        // Read before the approval, because the centre then deletes the request.
        let waiting: [ApprovalAnswer] = try await connection.withClient { try await $0.list(.listApprovals) }
        let approval = waiting.first { $0.number == number }
        let operation = approval?.known
        // A consent cannot be repeated, so the folder comes first.
        let folder = try out.map { try SecretFolder($0, mustBeEmpty: operation == .changeOfficers) }
        if approval?.state == "waiting", !json { await connection.printDescription(ofRequest: UInt64(number)) }
        let answer = try await own.proving { password, code in
            try await send(ApprovalRequest(verb: "approve", password: password, code: code))
        }
        let value = try JSONReader.read(answer)
        SetupText.announceEnd(if: value["ends_setup"] == .bool(true))
        let text = ApprovedText.text(value, of: approval?.operation ?? "", approval?.request ?? .null)
        if let folder {
            let files = ApprovedText.files(value, of: operation) ?? [("request-\(number).txt", text + "\n")]
            try folder.write(files, isQuiet: json)
        }
        guard !json else { return Console.say(value) }
        guard folder == nil else { return }
        Console.say(text)
        if operation == .changeOfficer, let secrets = try? OfficerSecretsAnswer(json: value) { QRCode.show(secrets) }
    }

    /// Sends the approval, and repeats it while the centre waits for new voters.
    private func send(_ consent: ApprovalRequest) async throws -> [UInt8] {
        let end = ContinuousClock.now + .seconds(wait.seconds)
        var reported: Sentence?
        while true {
            do {
                // Before a destruction, the centre searches its whole journal.
                return try await connection.withClient {
                    try await $0.waiting(atMost: 3_600).bytes(
                        .decideApproval, of: ["approval": String(number)], body: consent.bytes)
                }
            } catch let problem as ProblemAnswer where problem.awaitsNewVoters && ContinuousClock.now < end {
                if reported != problem.detail { Console.complain("\(problem.detail) Waiting up to \(wait.text).") }
                reported = problem.detail
                try await Task.sleep(for: .milliseconds(500))
            }
        }
    }
}

struct ApproveWithdraw: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "withdraw", abstract: "Reject or withdraw a request without executing it.",
        discussion: "esep approve withdraw 7 --data centre")

    @Argument(help: "The request's number in `esep approve list`.") var number: UInt32
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        let answer: ApprovalAnswer? = try await fetch(
            .decideApproval, of: ["approval": String(number)], ApprovalRequest(verb: "withdraw"))
        guard answer != nil else { return }
        Console.say("Request \(number) is withdrawn. It can no longer be approved.")
    }
}

struct ApproveList: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List the requests that await approval, with their content.",
        discussion: """
            Describes each waiting request as the web UI does: for example both persons, or the quorum before and \
            after. Reading persons and cards is audited. With --json, only a request that you name is described.

              esep approve list --data centre
              esep approve list 7 --data centre
            """)

    @Argument(help: "Show only the request with this number.") var number: UInt32?
    @OptionGroup var words: WordsOption
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        let approvals: [ApprovalAnswer] = try await connection.withClient { client in
            if let number { return [try await client.describedRequest(UInt64(number), query: words.query)] }
            var all: [ApprovalAnswer] = try await client.list(.listApprovals)
            for (index, one) in all.enumerated() where !json && one.state == "waiting" && one.request != .null {
                all[index] = try await client.describedRequest(one.number, query: words.query)
            }
            return all
        }
        if json { Console.say(.values(approvals)) } else { Console.say(Self.text(approvals)) }
    }

    /// Returns a table of all requests, then the content of each waiting one. The content is complete, because the
    /// second officer answers for it.
    static func text(_ approvals: [ApprovalAnswer]) -> String {
        guard !approvals.isEmpty else { return "No request needs a second officer." }
        var table = Table(
            .number("number"), .text("operation"), .text("role"), .text("asked by"), .text("state"), .text("until"),
            .text("decided by"))
        for one in approvals {
            table.add(
                String(one.number), one.operation, one.role, one.officer, one.state, one.until, one.decidedBy)
        }
        let waiting = approvals.filter { $0.state == "waiting" && $0.request != .null }
        return ([table.text] + waiting.map(content)).joined(separator: "\n\n")
    }

    private static func content(of approval: ApprovalAnswer) -> String {
        guard case .object(let members) = approval.request else {
            return "Request \(approval.number): \(FieldText.text(approval.request))"
        }
        let isList = approval.known == .changeOfficers
        let lines = members.flatMap { member -> [String] in
            guard isList || member.name == "changes", case .array(let elements) = member.value else {
                return ["  \(member.name): \(DisplayText.printable(FieldText.text(member.value)))"]
            }
            // The description has a table of these elements.
            return ["  \(member.name): \(elements.count)"]
                + (approval.description.isEmpty ? elements : []).map {
                    "    " + DisplayText.printable(FieldText.text($0))
                }
        }
        var note: [String] = []
        if isList || approval.known == .issueCertificate {
            note = ["  The answer has secrets: `esep approve \(approval.number) --out FOLDER` writes them to files."]
        }
        if approval.operation == Contract.Operation.changePersonal.id {
            let data = approval.request["matter"].map { "--matter \($0.line)" } ?? "--record NUMBER"
            note = ["  Destroyed data cannot be restored. `esep personal plan \(data)` shows whose they are."]
        }
        if approval.request["act"] != nil {
            note.append("  Every node shows `act` and `basis` for ever. Withdraw the request if they name a person.")
        }
        let sent = (["As submitted:"] + lines + note).joined(separator: "\n")
        return RequestText.text(approval) + "\n\n" + sent
    }
}
