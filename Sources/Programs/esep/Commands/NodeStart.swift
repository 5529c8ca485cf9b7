import Admin
import ArgumentParser
import Client
import ClientCommands
import Foundation
import Logging
import Node
import NodeBase
import Portal
import Terminal

struct NodeStart: Command {
    static let configuration = CommandConfiguration(
        commandName: "start", abstract: "Run a node in the foreground until it is stopped.",
        discussion: """
            Prints one line "ready …" on stdout when the node is ready. Logs go to stderr. SIGTERM and SIGINT stop the \
            node cleanly. A territory node waits up to five seconds for the centre. Until then it answers queries, and \
            documents wait. If the node's files were copied, it refuses documents until the centre has assigned it a \
            new seat.

            The network API uses HTTPS beyond 127.0.0.1. A centre node signs its own certificate with the names by \
            which clients reach it. A territory node needs files from `esep cert issue`.

              esep node start --http-name centre.example.kz --http-name 10.0.0.1 \\
                --data centre-1
              esep node start --http-cert cert.pem --http-key key.pem --data kz-75-1

            A changed certificate is used without a restart.

            If the partner of a territory node is unreachable, the node continues, and new documents have only one \
            copy. With --copies 2 it refuses documents instead.

            After an upgrade to a new major version, the centre elects a leader only when all voters run that version. \
            If a voter cannot come back, start the others without waiting for it. If it was the leader, results of its \
            last seconds can change. It fetches a snapshot when it returns.

              esep node start --without-absent-voters --data centre-1
            """)

    @Option(help: ArgumentHelp("The node's directory.", valueName: "dir")) var data: String
    @Option(help: ArgumentHelp("The operator's secret, if its file has moved.", valueName: "file"))
    var secretFile: String?
    @Option(
        help: ArgumentHelp(
            "The centre's address, if it has changed. The node saves it once the centre has responded there.",
            valueName: "host:port"))
    var peer: String?
    @Option(
        help: ArgumentHelp(
            "Routes that the network API serves: public (catalogue, API description and status) or all.",
            valueName: "public|all"))
    var httpRoutes: String?
    @Option(
        help: ArgumentHelp(
            """
            Require client certificates from this CA on the network API. Needed beyond 127.0.0.1 until the cluster has \
            officers.
            """, valueName: "pem"))
    var httpClients: String?
    @Option(
        help: ArgumentHelp(
            """
            Name or IP address by which clients reach the network API. A centre node signs a certificate with it, and \
            keeps the names for later starts. Can be repeated; '' removes the names.
            """,
            valueName: "host"))
    var httpName: [String] = []
    @Flag(help: "Derive the CA from exactly the --http-name values. By default, a member keeps the CA that it has.")
    var httpExactNames = false
    @Option(
        help: ArgumentHelp(
            """
            The CA that signs this certificate and those of `esep cert issue`: a CA limited to their names, or the \
            cluster's CA. A centre node saves the choice for later starts.
            """,
            valueName: "limited|cluster"))
    var httpAuthority: String?
    @Option(
        help: ArgumentHelp(
            "Certificate of the network API. It must name the host that clients use.", valueName: "pem"))
    var httpCert: String?
    @Option(help: ArgumentHelp("The private key of --http-cert.", valueName: "pem")) var httpKey: String?
    @Option(
        help: ArgumentHelp(
            "IP address of a reverse proxy in front of this node. X-Forwarded-For is trusted only from this address.",
            valueName: "address"))
    var httpBehind: String?
    @Flag(help: "At the centre: elect the first leader after an upgrade without waiting for absent voters.")
    var withoutAbsentVoters = false
    @Option(
        help: ArgumentHelp(
            "At a territory: with 2, refuse documents while they cannot be replicated to the partner.", valueName: "1|2"
        ))
    var copies = 1
    @Flag(help: "At the centre: start no deferred work. Use this if such work stops the node.")
    var holdWork = false
    @Option(help: "The least severe messages to log: debug, info, notice, warning, error.") var logLevel = "info"

    mutating func validate() throws {
        if let httpRoutes, NodeIdentity.Routes(rawValue: httpRoutes) == nil {
            throw ValidationError("--http-routes is public or all.")
        }
        if let httpAuthority, SigningAuthority(rawValue: httpAuthority) == nil {
            throw ValidationError("--http-authority is limited or cluster.")
        }
        if let httpBehind, ClientMachine.bytes(of: httpBehind) == nil {
            throw ValidationError("--http-behind is an IP address, such as 127.0.0.1.")
        }
        guard (httpCert == nil) == (httpKey == nil) else {
            throw ValidationError("Give --http-cert and --http-key together.")
        }
        guard httpName.isEmpty || httpCert == nil else {
            throw ValidationError("Give --http-name or --http-cert: a certificate already contains its names.")
        }
        guard !httpExactNames || !httpName.isEmpty else {
            throw ValidationError("--http-exact-names needs --http-name.")
        }
        guard (1...2).contains(copies) else { throw ValidationError("--copies is 1 or 2.") }
        guard Logger.Level(rawValue: logLevel) != nil else {
            throw ValidationError("--log-level is debug, info, notice, warning or error.")
        }
        for one in peer?.split(separator: ",") ?? [] { try checkAddress(String(one), "--peer") }
    }

    func execute() async throws {
        Secrecy.begin()
        StoreMemory.leaveUncounted()
        FreedMemory.limit()
        let level = Logger.Level(rawValue: logLevel) ?? .info
        LoggingSystem.bootstrap { _ in LineLog(level: level) }
        Instruments.begin()
        let logger = Logger(label: "esep")
        let files = OpenFileLimit.raise()
        if files.isShort {
            logger.warning(
                """
                this process can open only \(files.total) files, so the node accepts fewer connections. Raise the \
                limit to \(OpenFileLimit.wanted) with LimitNOFILE of the service or `ulimit -n`
                """)
        }
        ServiceManager.feedWatchdog()
        let node = try await Wiring.house.open(
            OpenOptions(
                directory: absolute(data), secretFile: secretFile.map(absolute), peer: peer,
                httpNames: httpCert == nil ? (httpExactNames ? [""] : []) + httpName : nil,
                httpAuthority: httpAuthority.flatMap { SigningAuthority(rawValue: $0) },

                doesOwnWork: !holdWork, copies: copies, waitsForAbsentVoters: !withoutAbsentVoters))
        let identity = node.identity
        let restart = Restart(directory: absolute(data))
        let access = NetworkAccess(
            routes: httpRoutes.flatMap { .init(rawValue: $0) } ?? identity.routes,
            clientAuthorityFile: httpClients.map(absolute),
            certificate: httpCert.flatMap { chain in
                httpKey.map { CertificateFiles(chain: absolute(chain), key: absolute($0)) }
            }, webServer: httpBehind)
        let portal = Portal(
            node: node, access: access, logger: logger,
            onReady: { addresses in
                restart.isDone()
                let network = addresses.network.map { " \($0)" } ?? ""
                // A separate task, because the server already answers queries while the node waits for the centre.
                Task {
                    await node.settled()
                    guard !node.isStopping else { return }
                    restart.say(ready: "ready \(identity.name) \(addresses.socket)\(network)")
                    ServiceManager.reportReady()
                    // A stop has its own time limit, and a node that installs a store runs no turns.
                    ServiceManager.starve { !node.isStopping && !node.condition.isAlive }
                }
            })
        let mustRestart: Bool
        do {
            mustRestart = try await NodeRun(node: node, portal: portal, restart: restart, logger: logger).execute()
        } catch {
            Console.complain("\(error)")
            restart.isDone()
            // Closing the files would run a checkpoint and sync data again after a failed sync. So the process ends
            // without closing them.
            _exit(1)
        }
        if mustRestart { restart.now() }
        restart.isDone()
    }
}
