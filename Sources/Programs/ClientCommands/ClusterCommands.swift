package import ArgumentParser
import Client
import Contract
import Terminal

package struct ClusterCommands: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "cluster", abstract: "Show and configure the cluster, and issue join tokens for new nodes.",
        subcommands: [ClusterStatusCommand.self, ClusterToken.self, ClusterCheckCommand.self, ClusterConfig.self])

    package init() {}
}

struct ClusterStatusCommand: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "status", abstract: "Show the centre's members and the replication progress of each territory.")

    @OptionGroup var target: NodeOptions

    func execute() async throws {
        try await connection.withClient { client in
            let status: ClusterStatusAnswer = try await client.ask(.showStatus)
            guard !json else { return Console.say(status.json) }
            let node: NodeStatusAnswer = try await client.ask(.showNode)
            Console.say(Self.text(status))
            Console.say("traffic: \(lineText(raw: node.lineBytesRaw, sent: node.lineBytesSent))")
            if node.isInSetup { Console.say(SetupText.running) }
            if let cap = node.cap { Console.say("cap: \(FreshnessText.text(cap))") }
            for warning in node.warnings { Console.say("warning: \(warning)") }
        }
    }

    static func text(_ status: ClusterStatusAnswer) -> String {
        switch status {
        case .centre(let centre):
            var table = Table(
                .text("member"), .text("role"), .text("state"), .number("applied"), .number("release"),
                .text("upgrade"))
            for member in centre.members {
                table.add(
                    member.name, member.role, member.state, GroupText.applied(member.applied, state: member.state),
                    DisplayText.majorVersion(member.highestLevel), GroupText.stage(member.upgrade))
            }
            let troubles = centre.members.compactMap { one in one.trouble.map { "\n\(one.name): \($0)" } }
            let seatings = centre.territories.compactMap { one in
                one.seating.map { "\n" + SeatingText.text($0, of: one.territory) }
            }
            let drain = centre.isDraining ? ", drained" : ""
            let release = DisplayText.majorVersion(centre.level)
            return """
                leader \(centre.leader ?? "none"), term \(centre.term), release \(release)\(drain)
                \(table.text)\(troubles.joined())\(LinkFaultText.lines(centre.lineFaults))\
                \(missingVoters(centre))\
                \(DerivationText.passes(centre.derivationPasses))

                \(NodeReportText.table(members: centre.members.map { ($0.name, $0.report) }))

                \(TerritoryList.text(centre.territories.urgentFirst))
                """ + seatings.joined()
        case .territory(let node):
            var table = Table(.text("territory"), .text(node.territory))
            table.add("last entry", DisplayText.grouped(node.last))
            table.add("at the centre", DisplayText.grouped(node.frontier))
            table.add("backlog", DisplayText.grouped(node.backlog))
            table.add("centre", "\(node.centreAddress), \(node.isConnected ? "connected" : "offline")")
            return table.text + LinkFaultText.lines(node.lineFaults)
                + (node.seating.map { "\n\n" + SeatingText.text($0, of: node.territory) } ?? "")
        }
    }
}

extension ClusterStatusCommand {
    /// Returns a line with the voters that an election needs; empty if there is a leader, or if none is missing.
    private static func missingVoters(_ centre: CentreStatusAnswer) -> String {
        guard centre.awaitedVoters.isEmpty else {
            return "\nThe first election after the upgrade waits for \(centre.awaitedVoters.joined(separator: ", "))."
        }
        let voters = centre.members.filter { $0.role == "voter" }
        let away = voters.filter { $0.state == "unreachable" }.map(\.name)
        guard centre.leader == nil, let missing = MissingVoters(voters: voters.count, away: away) else { return "" }
        return "\n\(missing.count): start \(missing.names)."
    }
}

struct ClusterCheckCommand: Command {
    static let configuration = CommandConfiguration(
        commandName: "check", abstract: "Check whether a centre node can be restarted safely now.",
        discussion: """
            The exit status is 0 if every checked node can be restarted, and 1 otherwise. With --nagios, 0 means \
            healthy; 1 means that the centre tolerates no further failure or has a warning, such as a certificate that \
            expires within 60 days; 2 means no quorum, no leader, or that the centre refuses a territory's log; 3 \
            means that the node refused the request, for example because your session expired. Permissive security \
            settings are listed, but do not affect the exit status.

              esep cluster check --node centre-2 --data centre-1

            With --wait, the command polls until the restart is safe, even while the node is starting or the centre \
            has no leader. On timeout, it prints the last result.

              esep cluster check --node centre-2 --wait 10m --data centre-1
            """)

    @Option(help: "Check only this node: its name or number.") var node: String?
    @Flag(help: "Print JSON.") var json = false
    @Flag(help: "Print one line and exit like a Nagios plugin.") var nagios = false
    @Option(help: "Wait at most this long until the restart is safe: 90s, 10m.") var wait: Span?
    @OptionGroup var connection: Connection

    mutating func validate() throws {
        guard wait == nil || !nagios else { throw ValidationError("A plugin does not wait: give --wait or --nagios.") }
    }

    private func ask() async throws -> ClusterCheckAnswer {
        try await connection.withClient { client in
            try await client.waiting(atMost: nagios ? PluginResult.patience : nil)
                .ask(.checkCluster, query: [("node", node)])
        }
    }

    /// Returns the first answer that allows the restart, or the answer at the end of `wait`.
    private func lastAnswer() async throws -> ClusterCheckAnswer {
        let (begun, limit) = (ContinuousClock.now, Duration.seconds(wait?.seconds ?? 0))
        var lastReason = ""
        while ContinuousClock.now - begun < limit {
            let reason: String
            do {
                let check = try await ask()
                guard let unsafe = check.verdicts.first(where: { !$0.isSafe }) else { return check }
                reason = "\(unsafe.node): \(unsafe.why)"
            } catch let problem as ProblemAnswer {
                // A wrong name or a missing right stays wrong.
                guard problem.status >= 500 else { throw problem }
                reason = "\(problem.detail)"
            } catch let failure as Failure where failure.exit != 64 {
                reason = failure.sentence
            }
            if reason != lastReason { Console.complain("waiting: \(reason)") }
            lastReason = reason
            try await Task.sleep(for: .milliseconds(500))
        }
        return try await ask()
    }

    func execute() async throws {
        let check: ClusterCheckAnswer
        do {
            check = try await lastAnswer()
        } catch let error where nagios {
            return try PluginResult("CENTRE", error: error).say()
        }
        if nagios { return try PluginResult(check).say() }
        if json {
            Console.say(check.json)
        } else {
            for problem in check.critical { Console.say("CRITICAL: \(problem)") }
            for failure in check.failures { Console.say(failure) }
            var table = Table(.text("restart now?"), .text("node"), .text("upgrade"), .text("why"))
            for verdict in check.verdicts {
                table.add(
                    verdict.isSafe ? "yes" : "NO", verdict.node, GroupText.stage(verdict.upgrade), verdict.why)
            }
            Console.say(table.text)
            Console.say(
                "\(check.leader) leads; voters connected: \(check.live), needed for a quorum: \(check.quorum), "
                    + "can still fail: \(check.tolerated)")
            if let arrivals = check.arrivals { Console.say(arrivals) }
            for warning in check.otherWarnings { Console.say("warning: \(warning)") }
            for setting in check.lenientSettings { Console.say("setting: \(setting)") }
        }
        if check.verdicts.contains(where: { !$0.isSafe }) { throw ExitCode(1) }
    }
}

struct ClusterToken: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "token", abstract: "Issue a token that lets one node join. Centre only.",
        discussion: """
            Prints only the token to stdout. A token works once and only until it expires. The centre stores its hash, \
            so a lost token cannot be shown again.

              esep cluster token --territory KZ-75 --ttl 1h --data centre
              esep cluster token --role centre --data centre
            """)

    @Option(help: "The new node's role: territory, or centre for another centre node.") var role = "territory"
    @Option(help: "The territory's code: KZ-75.") var territory: String?
    @Option(help: "Time until the token expires: 30m, 1h, 2d.") var ttl = Span(seconds: 3600)
    @OptionGroup var target: NodeOptions

    mutating func validate() throws {
        guard role == "territory" || role == "centre" else { throw ValidationError("--role is territory or centre.") }
        guard role == "centre" || territory != nil else { throw ValidationError("Give --territory: KZ-75.") }
    }

    func execute() async throws {
        let request = TokenIssueRequest(role: role, territory: territory ?? "", ttlSeconds: ttl.seconds)
        try await connection.withClient { client in
            let answer: TokenAnswer = try await client.ask(.issueToken, request)
            if json { Console.say(answer.json) } else { Console.say(answer.token) }
            if !answer.connected.isEmpty { Console.complain(Self.warning(of: answer.connected)) }
        }
    }

    /// Returns a warning with the two ways to use a token for a territory that has connected nodes.
    private static func warning(of nodes: [String]) -> String {
        let isOne = nodes.count == 1
        return """
            The territory has \(isOne ? "a running node" : "running nodes"): \(nodes.joined(separator: ", ")).
              `esep node join` adds another node beside \(isOne ? "it, and both" : "them, and all") register documents.
              `esep node join --partner HOST:PORT` also keeps each number on two machines.
              `esep node join --rebuild --replace \(nodes.joined(separator: ","))` replaces \(isOne ? "it" : "them").
            """
    }
}

/// Duration in the form 90s, 30m, 1h or 2d.
package struct Span: ExpressibleByArgument, Hashable, Sendable {
    package var seconds: UInt64

    /// The largest unit comes first.
    private static let units: [(name: Character, seconds: UInt64)] = [("d", 86_400), ("h", 3600), ("m", 60), ("s", 1)]

    package init(seconds: UInt64) {
        self.seconds = seconds
    }

    package init?(argument: String) {
        guard let unit = Self.units.first(where: { $0.name == argument.last })?.seconds,
            let count = UInt64(argument.dropLast()), count > 0, !count.multipliedReportingOverflow(by: unit).overflow
        else { return nil }
        seconds = count * unit
    }

    /// The duration as an argument, in the largest unit that divides it.
    package var text: String {
        let unit = Self.units.first { seconds.isMultiple(of: $0.seconds) }
        return unit.map { "\(seconds / $0.seconds)\($0.name)" } ?? "\(seconds)s"
    }

    package var defaultValueDescription: String { text }
}

/// Returns a text with the bytes of both directions together, before and after compression.
package func lineText(raw: UInt64, sent: UInt64) -> String {
    guard sent > 0 else { return "none yet" }
    // On a quiet line, handshakes and keep-alives outweigh the messages.
    guard raw > sent else { return "\(DisplayText.bytes(sent)) sent and received" }
    let ratio = (Double(raw) / Double(sent) * 10).rounded() / 10
    return "\(DisplayText.bytes(raw)) packed into \(DisplayText.bytes(sent)) sent and received, \(ratio) : 1"
}
