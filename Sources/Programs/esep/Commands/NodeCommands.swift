import ArgumentParser
import Client
import ClientCommands
import Contract
import Law
import Node
import NodeBase
import Synchronization
import Terminal

struct NodeCommands: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "node", abstract: "Create, start, stop, show and verify a node.",
        subcommands: [
            NodeInit.self, NodeJoin.self, NodeStart.self, NodeStop.self, NodeStatusCommand.self, NodeVerify.self,
            NodeAdopt.self, NodeMoved.self, NodeAddress.self, NodeSecret.self, NodeTrustClock.self, NodeReport.self,
        ])
}

struct NodeInit: Command {
    static let configuration = CommandConfiguration(
        commandName: "init",
        abstract: "Create a new cluster: its certificate authority and the first centre node.",
        discussion: """
            esep node init --role centre --data /var/lib/esep/centre-1 \\
              --listen 10.0.0.1:7510

            If the directory has this node already, nothing is changed, and the exit code is 0.
            """)

    @Option(help: "Always centre.") var role: String
    @Option(help: ArgumentHelp("An empty or new directory for the node.", valueName: "dir")) var data: String
    @Option(help: "The node's name.") var name = "centre-1"
    @Option(help: ArgumentHelp("The node's address for other nodes.", valueName: "host:port"))
    var listen = "127.0.0.1:7510"
    @Option(help: ArgumentHelp("Also serve the HTTP API at this address.", valueName: "host:port")) var http: String?
    @Option(help: NewSecretFile.help)
    var secretFile: String?
    @Flag(help: "Print JSON.") var json = false

    mutating func validate() throws {
        guard role == "centre" else {
            throw ValidationError("--role is centre. For a territory, use `esep node join --token`.")
        }
        try checkListening(listen, "--listen")
        if let http { try checkAddress(http, "--http") }
    }

    func execute() async throws {
        Secrecy.begin()
        let (house, directory, secretFile) = (Wiring.house, absolute(data), secretFile.map(absolute))
        if let present = try house.initialisedCentre(
            directory: directory, name: name, listen: listen, http: http, secretFile: secretFile)
        {
            return say(present, isChanged: false, json: json)
        }
        let secret = try NewSecretFile(secretFile, data: data)
        let identity = try await house.initCentre(
            directory: directory, name: name, listen: listen, http: http, secretFile: secret.path)
        warnOfWildcard(listen)
        secret.announce()
        guard !json else { return say(identity, isChanged: true, json: true) }
        Console.say("\(identity.name): a new centre of cluster \(identity.cluster), in \(identity.directory)")
        Console.say("Start it with: esep node start --data \(data)")
    }
}

/// Prints the node that `init` or `join` has made or found.
private func say(_ node: NodeIdentity, isChanged: Bool, json: Bool) {
    let territory: String? = if case .territory(let code) = node.role { code } else { nil }
    guard json else {
        let place = territory.map { "territory \($0)" } ?? "the centre"
        Console.say("\(node.name): a node of \(place) in cluster \(node.cluster), in \(node.directory)")
        if !isChanged { Console.say("The directory has this node already. Nothing was changed.") }
        return
    }
    Console.say(
        .members([
            "name": .string(node.name), "role": .string(territory == nil ? "centre" : "territory"),
            "territory": territory.map { .string($0) } ?? .null, "cluster": .string(node.cluster),
            "directory": .string(node.directory), "changed": .bool(isChanged),
        ]))
}

struct NodeJoin: Command {
    static let configuration = CommandConfiguration(
        commandName: "join", abstract: "Join a new territory node or centre node to the cluster with a token.",
        discussion: """
            The token contains the centre's address and the fingerprint of its certificate authority. It works once. \
            The node's key is created here and never leaves this machine. Create the directory in its final place: \
            after a copy or a move, a territory node assigns no numbers until it reaches the centre (see esep node \
            moved).

              token=$(esep cluster token --territory KZ-75 --data centre)
              esep node join --token "$token" --data /var/lib/esep/kz-75-1

            After a failure, repeat the command with the same token and directory. If the directory has such a node \
            already, nothing is changed, and the exit code is 0.

            After the loss of a territory's disk, use --rebuild. The new node replaces the lost one and restores all \
            its records from the centre. It can register documents at once. Older records can be read when all of them \
            are restored.

              esep node join --rebuild --token "$token" --data /var/lib/esep/kz-75-2

            The new node replaces all nodes of the territory. If one of them is still connected, --rebuild is refused. \
            To replace it anyway, name it with --replace. The centre then fences it. Without --rebuild, --replace \
            replaces the named node alone, and restores only its records. Both options are refused if the last \
            report of a node shows a backlog. Unreported entries stay in its directory for `esep node adopt`.

            With --partner, the new node and a node of the same territory replicate each other's logs, so that every \
            document is on two disks. That node needs an address (`esep node address`), and must reach the centre once \
            after the join, over the network or by bundle.

              esep node join --token "$token" --listen 10.0.75.2:7511 \\
                --partner 10.0.75.1:7511 --data /var/lib/esep/kz-75-2

            A centre node needs a name and an address. After the join, promote it at a member of the centre. It \
            then receives the group's keys.

              token=$(esep cluster token --role centre --data centre-1)
              esep node join --token "$token" --name centre-2 --listen 10.0.0.2:7510 \\
                --data /var/lib/esep/centre-2
              esep node start --data /var/lib/esep/centre-2 &
              esep centre member promote centre-2 --data /var/lib/esep/centre-1
            """)

    @Option(help: "A token from `esep cluster token`; - reads it from standard input.") var token: String
    @Option(help: ArgumentHelp("An empty or new directory for the node.", valueName: "dir")) var data: String
    @Option(help: "The node's name. Default: the territory's code and seat, such as kz-75-1.") var name: String?
    @Option(
        help: ArgumentHelp("The node's address for other nodes. At a territory: for a partner.", valueName: "host:port")
    )
    var listen: String?
    @Option(help: ArgumentHelp("The address of the territory's node that becomes the partner.", valueName: "host:port"))
    var partner: String?
    @Option(help: ArgumentHelp("Also serve the HTTP API at this address.", valueName: "host:port")) var http: String?
    @Option(
        help: ArgumentHelp(
            "The centre's address, if it differs from the token's. Separate several by commas.",
            valueName: "host:port"))
    var peer: String?
    @Flag(help: "Replace a territory's lost node and restore its records from the centre.")
    var rebuild = false
    @Option(
        help: ArgumentHelp(
            "Replace only this node. With --rebuild: the connected nodes to replace, separated by commas.",
            valueName: "name"))
    var replace: String?
    @Option(help: NewSecretFile.help)
    var secretFile: String?
    @Flag(help: "Print JSON.") var json = false

    mutating func validate() throws {
        if let listen { try checkListening(listen, "--listen") }
        if let partner { try checkPartner(partner) }
        guard replace?.isEmpty != true else { throw ValidationError("--replace needs the name of a node.") }
        for (address, option) in [(http, "--http"), (peer, "--peer")] {
            for one in address?.split(separator: ",") ?? [] { try checkAddress(String(one), option) }
        }
    }

    func execute() async throws {
        Secrecy.begin()
        let token = try SecretWord.read(token, "--token")
        var options = JoinOptions(
            directory: absolute(data), token: token, name: name, listen: listen, http: http, peer: peer,
            secretFile: secretFile.map(absolute), isRebuild: rebuild, replaces: replace, partner: partner)
        if let present = try Wiring.house.joinedNode(options) { return say(present, isChanged: false, json: json) }
        let secret = try NewSecretFile(secretFile, data: data)
        options.secretFile = secret.path
        let identity = try await Wiring.house.join(options)
        say(identity, isChanged: true, json: json)
        secret.announce()
        if identity.role == .centre, let listen { warnOfWildcard(listen) }
        guard !json else { return }
        if rebuild || replace != nil {
            Console.say(
                """
                Entries that a replaced node had not sent are only in its directory. If that directory still exists, \
                deliver them before this node's first start. Stop the replaced node, and run
                  esep node adopt OLD-DIRECTORY --data \(data)
                If no territory has reported to a restored centre, it serves no user until the adopted decisions arrive.
                """)
        }
        let inherited = try NodeConfiguration.load(NodeDirectory(identity.directory)).httpAuthorityNames?.first
        let names = (http == nil ? [] : inherited ?? []).map { " --http-name " + $0.shellWord }.joined()
        Console.say("Start it with: esep node start --data \(data)\(names)")
        if identity.role == .centre {
            Console.say("Then, at a member of the centre: esep centre member promote \(identity.name) --data DIR")
            Console.say("For a learner without a vote: esep centre member add \(identity.name) --data DIR")
        }
    }
}

struct NodeStop: Command {
    static let configuration = CommandConfiguration(
        commandName: "stop", abstract: "Stop a running node cleanly.")

    @OptionGroup var connection: Connection

    func execute() async throws {
        _ = try await connection.withClient { try await $0.bytes(.stopNode, body: Array("{}".utf8)) }
        Console.say("stopping")
    }
}

struct NodeStatusCommand: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "status", abstract: "Show the state, size, connection and certificate of one node.",
        discussion: """
            With --nagios, the exit status is 0 if the node is healthy, 1 if it works but needs attention soon, 2 if \
            it is failing or not running, and 3 (unknown) if it refuses your request.

              esep node status --nagios --data kz-75-1
            """)

    @OptionGroup var target: NodeOptions
    @Flag(help: "Print one line and exit like a Nagios plugin.") var nagios = false

    func execute() async throws {
        let status: NodeStatusAnswer
        do {
            status = try await connection.withClient { client in
                try await client.waiting(atMost: nagios ? PluginResult.patience : nil).ask(.showNode)
            }
        } catch let error where nagios {
            return try PluginResult("NODE", error: error).say()
        }
        guard !nagios else { return try PluginResult(status).say() }
        guard !json else { return Console.say(status.json) }
        var table = Table(.text("node"), .text(status.name))
        table.add("role", status.territory.map { "\(status.role) \($0)" } ?? status.role)
        table.add("cluster", status.cluster)
        table.add("version", status.version)
        if status.isInSetup { table.add("setup", SetupWords.running.en) }
        if let upgrade = status.upgrade { table.add("upgrade", upgrade.rawValue) }
        for row in DerivationText.rows(status.derivationPasses) { table.add(row.name, row.text) }
        table.add("state", status.reason.isEmpty ? status.state : "\(status.state): \(status.reason)")
        if let hindrance = status.health?.hindrance, status.reason.isEmpty { table.add("cannot answer", hindrance) }
        table.add("up", DisplayText.age(status.uptimeSeconds))
        // After a restore, a territory counts from zero, although it has all earlier records.
        let scope = status.territory == nil || status.seating == nil ? "" : " of this seat"
        table.add("records\(scope)", DisplayText.grouped(status.records))
        table.add("entries\(scope)", DisplayText.grouped(status.entries))
        table.add("traffic", lineText(raw: status.lineBytesRaw, sent: status.lineBytesSent))
        for fault in status.lineFaults { table.add(LinkFaultText.title, LinkFaultText.text(fault)) }
        if let copies = status.copies, let partner = status.partner { Self.add(partner, copies: copies, to: &table) }
        if let cap = status.cap { table.add("cap", FreshnessText.text(cap)) }
        table.add("memory", DisplayText.bytes(status.residentBytes))
        table.add("disk free", DisplayText.bytes(status.diskFreeBytes))
        table.add("certificate", "\(status.certificateDays) days")
        if let backup = status.backup { table.add("last backup", "\(LocalTime.text(backup.madeAt)), \(backup.place)") }
        if let rehearsal = status.rehearsal {
            let result = rehearsal.fault == nil ? "passed" : "failed"
            table.add("last rehearsal", "\(LocalTime.text(rehearsal.at)), \(result)")
        }
        if let pass = status.pageScan {
            let unchecked = pass.uncheckedFiles.joined(separator: ", ")
            let gap = unchecked.isEmpty ? "" : ", except files without checksums: \(unchecked)"
            table.add("last page scan", LocalTime.text(pass.completedAt) + gap)
        }
        if status.role == "centre" { table.add("refused messages", DisplayText.grouped(status.refusedMessages)) }
        Console.say(table.text)
        for warning in status.warnings { Console.say("warning: \(warning)") }
        if let seating = status.seating { Console.say("\n" + SeatingText.text(seating, of: status.name, all: true)) }
    }

    private static func add(_ partner: PartnerAnswer, copies: UInt64, to table: inout Table) {
        let since = partner.oneCopySince.map { " since \(LocalTime.text($0)) (UTC+5)" } ?? ""
        table.add("copies", "\(copies)\(since)" + (partner.requiredCopies > 1 ? "; 2 are required" : ""))
        if !partner.node.isEmpty { table.add("partner", partner.node) }
        table.add("pairing", partner.reason.isEmpty ? partner.state : "\(partner.state): \(partner.reason)")
        guard copies < 2 else { return }
        if let heard = partner.lastContact { table.add("partner known until", "\(LocalTime.text(heard)) (UTC+5)") }
        table.add("partner's backlog here", DisplayText.grouped(partner.backlog))
    }
}

struct NodeVerify: Command {
    static let configuration = CommandConfiguration(
        commandName: "verify", abstract: "Check all files of a node without changing them.",
        discussion: """
            The node must be stopped. Only --accounts also works at a running centre, which then recomputes its \
            registers in the background. --repair first rebuilds damaged indexes from their tables. Exit status 1 \
            means that something is wrong or could not be compared.

              esep node verify --accounts --data centre
            """)

    @Option(help: ArgumentHelp("The node's directory.", valueName: "dir")) var data: String
    @Flag(help: "Only recompute the centre's registers and compare them with the stored tables.")
    var accounts = false
    @Flag(help: "First rebuild damaged indexes. Changes nothing if a table is damaged.") var repair = false
    @Option(help: ArgumentHelp("The operator's secret, if its file has moved.", valueName: "file"))
    var secretFile: String?
    @Flag(help: "Print JSON.") var json = false

    func execute() async throws {
        Secrecy.begin()
        if repair {
            for sentence in try await Wiring.house.repairDatabases(in: absolute(data)) { Console.complain(sentence) }
        }
        let report = try await report()
        if json {
            Console.say(.array(report.checks.map(\.json)))
        } else {
            var table = Table(.text("check"), .text("verdict"), .text("finding"))
            for check in report.checks { table.add(check.name, check.verdict.rawValue, check.finding) }
            Console.say(table.text)
        }
        if report.checks.contains(where: { !$0.passed }) { throw ExitCode(1) }
    }

    private func report() async throws -> VerifyReport {
        let shown = ShownProgress(unit: "rows")
        defer { shown.finish() }
        do {
            return try await Wiring.house.verify(
                OpenOptions(directory: absolute(data), secretFile: secretFile.map(absolute)), accountsOnly: accounts,
                progress: shown.update)
        } catch {
            guard accounts, error.code == .conflict else { throw error }
        }
        return try await reportOfRunningNode()
    }

    /// Lets the running node derive its accounts, and polls its progress until it is done.
    private func reportOfRunningNode() async throws -> VerifyReport {
        var bar = ProgressBar(total: nil, unit: "rows")
        defer { bar.finish() }
        let connection = try Connection.parse(["--data", data])
        let answer = try await connection.withClient { client in
            var answer: AccountsCheckAnswer = try await client.ask(.startAccountsCheck)
            while answer.state == "running" {
                bar.total = answer.total
                bar.update(done: answer.done, count: answer.done)
                try await Task.sleep(for: .milliseconds(200))
                answer = try await client.ask(.showAccountsCheck)
            }
            return answer
        }
        let (verdict, finding): (VerifyReport.Check.Verdict, String) =
            switch answer.state {
            case "agree": (.good, "\(answer.compared) register entries derived again; all agree")
            case "deriving": (.notCompared, VerifyReport.Check.deriving)
            case "failed": (.notCompared, "not compared: " + answer.differences.joined(separator: "; "))
            case "cut":
                (
                    .notCompared,
                    "not finished in \(answer.seconds) s while the node was running: stop the node and verify its files"
                )
            default:
                (
                    .damaged,
                    "\(answer.compared) register entries derived again; " + answer.differences.joined(separator: "; ")
                )
            }
        return VerifyReport(checks: [.init(name: "accounts", verdict: verdict, finding: finding)])
    }
}

/// Throws if an address does not have the form HOST:PORT.
func checkAddress(_ address: String, _ option: String) throws {
    guard let colon = address.lastIndex(of: ":"), colon != address.startIndex,
        let port = Int(address[address.index(after: colon)...]), (0...65535).contains(port)
    else { throw ValidationError("\(option) must have the form HOST:PORT, not \(address).") }
}

/// Throws unless other nodes can dial a node that listens at this address.
func checkListening(_ address: String, _ option: String) throws {
    try checkAddress(address, option)
    guard HostAndPort.isDialable(HostAndPort.announced(address)) else {
        throw ValidationError("\(option): no node can dial \(address). Give an address of this machine, and a port.")
    }
}

/// Throws unless a node can dial its partner at this address.
func checkPartner(_ address: String) throws {
    try checkAddress(address, "--partner")
    guard HostAndPort.isDialable(address) else {
        throw ValidationError(
            "--partner: no node can dial \(address). Give the address of the other machine, and a port.")
    }
}

func warnOfWildcard(_ listen: String) {
    let announced = HostAndPort.announced(listen)
    guard announced != listen else { return }
    Console.complain(
        "warning: no node can dial \(listen), so other nodes get \(announced). If they cannot reach that name, set "
            + "this machine's address: esep node address HOST:PORT")
}

/// Progress bar that another thread updates.
final class ShownProgress: Sendable {
    private let bar: Mutex<ProgressBar>

    init(unit: String) { bar = Mutex(ProgressBar(total: nil, unit: unit)) }

    func update(_ done: UInt64, _ total: UInt64) {
        bar.withLock { bar in
            bar.total = total
            bar.update(done: done, count: done)
        }
    }

    func finish() { bar.withLock { $0.finish() } }
}

extension VerifyReport.Check {
    var json: JSONValue { .members(["check": .string(name), "passed": .bool(passed), "finding": .string(finding)]) }
}
