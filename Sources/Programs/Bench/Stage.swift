import Client
import Contract
import Dispatch
import Foundation
import Logging
import Node
import NodeBase
import Replication
import ServiceLifecycle
import Synchronization
import Terminal

/// A temporary folder with real nodes for a benchmark or the demo. Its processes and files end with the run, also after
/// an error or an interrupt.
final class Stage {
    let folder: String
    /// True if the nodes that are created from now on also answer all requests over TCP on loopback.
    var servesNetwork = false
    /// Standard error of the nodes from `centre` and `territory`, and of the commands that create them.
    private var errors = FileHandle.standardError
    private let house: LocalNodeFactory
    private let nodes: StageNodes
    private let interrupts: [any DispatchSourceSignal]

    /// - Parameters:
    ///   - name: name of the folder; nil for a new name. A folder that exists already is not deleted at the end.
    ///   - house: opens the nodes that run in this process.
    ///   - onInterrupt: called instead of closing the stage and exiting, also when the terminal closes.
    init(
        in parent: String, named name: String? = nil, house: LocalNodeFactory,
        onInterrupt: (@Sendable () -> Void)? = nil
    ) throws {
        self.house = house
        folder = parent + "/" + (name ?? "esep-bench-\(getpid())-\(UInt32.random(in: 0...9999))")
        let isOld = FileManager.default.fileExists(atPath: folder)
        do {
            try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        } catch {
            throw Failure("No folder can be made in \(parent).", remedy: "Name another with --in DIR.")
        }
        let nodes = StageNodes(folder: folder)
        if isOld { nodes.isKept.set() }
        self.nodes = nodes
        interrupts = ([SIGINT, SIGTERM] + (onInterrupt == nil ? [] : [SIGHUP])).map { number in
            signal(number, SIG_IGN)
            return DispatchSource.makeSignalSource(signal: number, queue: .global())
        }
        for source in interrupts {
            source.setEventHandler {
                if let onInterrupt { return onInterrupt() }
                nodes.close()
                exit(1)
            }
            source.resume()
        }
    }

    private init(folder: String, on stage: Stage) {
        self.folder = folder
        (house, nodes, interrupts) = (stage.house, stage.nodes, [])
    }

    /// Returns a stage for another cluster in a folder of this one. It ends with this stage, and needs no `close`.
    func cluster(named name: String) throws -> Stage {
        try FileManager.default.createDirectory(atPath: path(name), withIntermediateDirectories: true)
        return Stage(folder: path(name), on: self)
    }

    func close() {
        nodes.close()
        for source in interrupts { source.cancel() }
        // Otherwise no signal would end the benchmarks that follow without a stage.
        for number in [SIGINT, SIGTERM] { signal(number, SIG_DFL) }
    }

    /// Closes the stage without waiting for an orderly shutdown of its nodes.
    func discard() {
        nodes.kill()
        close()
    }

    func redirectErrors(to file: String) throws {
        try Data().write(to: URL(fileURLWithPath: file))
        errors = try FileHandle(forWritingTo: URL(fileURLWithPath: file))
    }

    func path(_ name: String) -> String { folder + "/" + name }

    /// Keeps the folder when the stage ends.
    func keep() { nodes.isKept.set() }

    /// Ends a process of another program together with the stage.
    func end(with process: Process) { nodes.add(process) }

    // MARK: Nodes

    /// Starts a centre, and creates it first if a kept folder has none.
    func centre() throws -> StageNode {
        let node = try StageNode(name: "centre-1", directory: path("centre-1"), servesNetwork: servesNetwork)
        if !FileManager.default.fileExists(atPath: path("centre-1")) {
            let port = try LoopbackPort.reserve()
            try Self.run(
                [
                    "node", "init", "--role", "centre", "--data", path("centre-1"), "--listen", "127.0.0.1:\(port)",
                ] + node.networkOptions, errors: errors)
        }
        nodes.add(node)
        try node.start(errors: errors)
        return node
    }

    /// Creates a centre of three voters, each in its own process. The first node leads until it is stopped.
    ///
    /// - Parameter first: centre of one node, from which the others copy the store; nil for a new one.
    func centreOfThree(from first: StageNode? = nil) async throws -> [StageNode] {
        let first = try first ?? centre()
        var nodes = [first]
        for number in 2...3 {
            let node = try StageNode(
                name: "centre-\(number)", directory: path("centre-\(number)"), servesNetwork: servesNetwork)
            let token = try Self.run(["cluster", "token", "--role", "centre", "--data", first.directory])
            try Self.run(
                [
                    "node", "join", "--token", token.trimmingCharacters(in: .whitespacesAndNewlines), "--data",
                    node.directory, "--name", node.name, "--listen", "127.0.0.1:\(try LoopbackPort.reserve())",
                ] + node.networkOptions)
            self.nodes.add(node)
            try node.start()
            nodes.append(node)
        }
        try Self.run(["centre", "member", "add", "centre-2", "centre-3", "--data", first.directory])
        try await Self.untilDone(["centre", "member", "promote", "centre-2", "centre-3", "--data", first.directory])
        return nodes
    }

    /// Makes a node of this process the leader, by commands to another node. The node itself answers no command, so
    /// only a successful commit shows that it leads.
    func makeLeader(_ node: StageNode, _ journal: any AuditLogWriting, through other: StageNode) async throws {
        for _ in 0..<120 {
            if (try? await journal.writeJournal("bench", terms: "lead", Caller(officer: "bench"))) != nil { return }
            _ = try? Self.run(
                ["centre", "member", "transfer", node.name, "--data", other.directory], errors: .nullDevice)
            try await Task.sleep(for: .milliseconds(250))
        }
        throw Failure("\(node.name) did not become the leader.")
    }

    /// Sets up the logging of this process, once. Warnings go to standard error, like those of the nodes' own
    /// processes.
    private static let logging: Void = LoggingSystem.bootstrap { label in
        var handler = StreamLogHandler.standardError(label: label)
        handler.logLevel = .warning
        return handler
    }

    /// Runs a node in this process instead of its own process.
    func withNode(_ node: StageNode, _ body: (any RunningNode) async throws -> Void) async throws {
        node.end()
        Self.logging
        let inner = try await house.open(OpenOptions(directory: node.directory))
        let running = Task { try await inner.run() }
        do {
            try await body(inner)
        } catch {
            await inner.stop()
            _ = await running.result
            throw error
        }
        await inner.stop()
        try await running.value
    }

    /// Repeats a command until it succeeds. A group refuses commands for a moment after each change, and promotes a
    /// node only when the node has copied the store.
    private static func untilDone(_ arguments: [String]) async throws {
        var left = 1_200
        while true {
            do {
                try run(arguments, errors: .nullDevice)
                return
            } catch {
                left -= 1
                if left == 0 { throw error }
                try await Task.sleep(for: .milliseconds(250))
            }
        }
    }

    /// Starts the node of a territory, and creates it first if a kept folder has none.
    ///
    /// - Parameter number: number of the node in its territory. Each node after the first restores the shard of the
    ///   earlier ones.
    func territory(_ code: String, of centre: StageNode, number: Int = 1) throws -> StageNode {
        let name = code.lowercased() + "-\(number)"
        let node = try StageNode(name: name, directory: path(name), servesNetwork: servesNetwork)
        if !FileManager.default.fileExists(atPath: path(name)) {
            let token = try Self.run(
                ["cluster", "token", "--territory", code, "--data", centre.directory], errors: errors)
            try Self.run(
                [
                    "node", "join", "--token", token.trimmingCharacters(in: .whitespacesAndNewlines), "--data",
                    path(name),
                ] + (number > 1 ? ["--rebuild", "--name", name] : []) + node.networkOptions, errors: errors)
        }
        nodes.add(node)
        try node.start(errors: errors)
        return node
    }

    /// Starts two partners of a territory. Returns the first one when both are paired.
    func partners(_ code: String, of centre: StageNode) async throws -> StageNode {
        let first = try territory(code, of: centre)
        let address = "127.0.0.1:\(try LoopbackPort.reserve())"
        try Self.run(["node", "address", address, "--data", first.directory])
        first.end()
        try first.start()
        let second = try StageNode(name: code.lowercased() + "-2", directory: path(code.lowercased() + "-2"))
        let token = try Self.run(
            ["cluster", "token", "--territory", code, "--data", centre.directory], errors: .nullDevice)
        // The centre can still be starting.
        try await Self.untilDone([
            "node", "join", "--token", token.trimmingCharacters(in: .whitespacesAndNewlines), "--partner", address,
            "--data", second.directory,
        ])
        nodes.add(second)
        try second.start()
        for _ in 0..<600 {
            // A node that gets the keys of its partner can restart meanwhile.
            let status: NodeStatusAnswer? = try? await first.withClient { try await $0.ask(.showNode) }
            if status?.copies == 2 { return first }
            try await Task.sleep(for: .milliseconds(100))
        }
        throw Failure("\(first.name) and \(second.name) were not paired within a minute.")
    }

    /// Enacts the edition in force once more, from another day on, unless an edition begins on that day already.
    ///
    /// - Parameters:
    ///   - date: day of the act; nil for today.
    ///   - changes: texts that are replaced in the files of the edition.
    func enactEdition(
        from day: String, dated date: String? = nil, at centre: StageNode,
        changing changes: [(file: String, text: String, new: String)] = []
    ) async throws {
        let editions: [EditionAnswer] = try await centre.withClient { try await $0.list(.listEditions) }
        guard !editions.contains(where: { $0.from == day }) else { return }
        let folder = path(day)
        try? FileManager.default.removeItem(atPath: folder)
        try Self.run(["catalogue", "export", folder, "--data", centre.directory])
        for change in changes {
            let file = folder + "/" + change.file
            let text = try String(contentsOfFile: file, encoding: .utf8)
            guard text.contains(change.text) else { throw Failure("\(change.file) lacks \(change.text).") }
            try text.replacingOccurrences(of: change.text, with: change.new)
                .write(toFile: file, atomically: false, encoding: .utf8)
        }
        try Self.run(
            [
                "catalogue", "enact", folder, "--from", day, "--act", "1", "--basis", "benchmark", "--data",
                centre.directory,
            ] + (date.map { ["--date", $0] } ?? []))
        try FileManager.default.removeItem(atPath: folder)
    }

    /// Writes a file of generated documents.
    ///
    /// - Parameters:
    ///   - kind: a card kind, or `all`.
    ///   - days: first and last possible day of a document; nil for the last sixty days.
    ///   - circle: the people who occur often.
    func documents(
        _ territory: String, kind: String = "all", count: Int, seed: Int, days: [String]? = nil, circle: Int = 0
    ) throws -> String {
        let file = path("\(territory)-\(seed).ndjson")
        let days =
            days
            ?? [60, 0].map { ago in
                String(Date().addingTimeInterval(5 * 3600 - Double(ago) * 86_400).ISO8601Format().prefix(10))
            }
        try Self.run(
            [
                "generate", "--kind", kind, "--territory", territory, "--count", "\(count)", "--seed", "\(seed)",
                "--from", days[0], "--to", days[1], "--circle", "\(circle)",
            ], output: file)
        return file
    }

    /// Runs this program with other arguments and returns its output.
    @discardableResult
    private static func run(
        _ arguments: [String], output file: String? = nil, errors: FileHandle = .standardError
    ) throws -> String {
        let process = Process()
        process.executableURL = URL(fileURLWithPath: StageNode.program)
        process.arguments = arguments
        process.standardInput = FileHandle.nullDevice
        process.standardError = errors
        let pipe = Pipe()
        if let file {
            _ = FileManager.default.createFile(atPath: file, contents: nil)
            process.standardOutput = try FileHandle(forWritingTo: URL(fileURLWithPath: file))
        } else {
            process.standardOutput = pipe
        }
        try process.run()
        let said = file == nil ? try pipe.fileHandleForReading.readToEnd() ?? Data() : Data()
        process.waitUntilExit()
        guard process.terminationStatus == 0 else {
            throw Failure("esep \(arguments.prefix(2).joined(separator: " ")) ended with \(process.terminationStatus).")
        }
        return String(decoding: said, as: UTF8.self)
    }
}

/// The processes and files of a stage, which must end with it.
private final class StageNodes: Sendable {
    private let folder: String
    private let nodes = Mutex<[StageNode]>([])
    private let others = Mutex<[Process]>([])
    let isKept = OfflineBench.Flag()

    init(folder: String) {
        self.folder = folder
    }

    func add(_ node: StageNode) {
        nodes.withLock { $0.append(node) }
    }

    func add(_ other: Process) {
        others.withLock { $0.append(other) }
    }

    func kill() {
        for node in nodes.withLock({ $0 }) { node.signal(SIGKILL) }
    }

    func close() {
        others.withLock { others in
            for process in others where process.isRunning {
                process.terminate()
                // After the first signal alone, PostgreSQL waits for the end of its sessions.
                process.interrupt()
                process.waitUntilExit()
            }
            others = []
        }
        nodes.withLock { nodes in
            for node in nodes { node.close() }
            nodes = []
        }
        if !isKept.isSet { try? FileManager.default.removeItem(atPath: folder) }
    }
}

/// A node of the stage: its directory, and the process that runs it now.
final class StageNode: Sendable {
    let name: String
    let directory: String
    private let servesNetwork: Bool
    private let port: UInt16
    private let process = Mutex<Process?>(nil)
    private let isClosed = OfflineBench.Flag()

    static let program = (try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")) ?? "esep"

    init(name: String, directory: String, servesNetwork: Bool = false) throws {
        self.name = name
        self.directory = directory
        self.servesNetwork = servesNetwork
        port = servesNetwork ? try LoopbackPort.reserve() : 0
    }

    /// Address of the API of a node that serves the network.
    var address: String { "http://127.0.0.1:\(port)" }
    /// Options of the command that creates the node.
    var networkOptions: [String] { servesNetwork ? ["--http", "127.0.0.1:\(port)"] : [] }

    var store: String { directory + "/store.sqlite" }

    /// Starts the node. Returns when the node has printed `ready`.
    func start(errors: FileHandle = .standardError) throws {
        let started = Process()
        started.executableURL = URL(fileURLWithPath: Self.program)
        started.arguments = ["node", "start", "--data", directory, "--log-level", "warning"]
        if servesNetwork { started.arguments? += ["--http-routes", "all"] }
        started.standardInput = FileHandle.nullDevice
        let output = Pipe()
        started.standardOutput = output
        started.standardError = errors
        try process.withLock { process in
            guard !isClosed.isSet else { throw Failure("The benchmark was stopped.") }
            try started.run()
            process = started
        }
        var line: [UInt8] = []
        while let byte = try output.fileHandleForReading.read(upToCount: 1)?.first, byte != UInt8(ascii: "\n") {
            line.append(byte)
        }
        guard line.starts(with: "ready".utf8) else {
            end()
            throw Failure("The node \(name) did not become ready.", remedy: "Read its log above.")
        }
    }

    /// Restarts the node, or starts a stopped one. Returns the seconds until it was ready.
    func restart() throws -> Double {
        end()
        let begun = ContinuousClock.now
        try start()
        return (ContinuousClock.now - begun) / .seconds(1)
    }

    /// Stops the node for good. An interrupt does so while the benchmark may be starting nodes.
    func close() {
        isClosed.set()
        end()
    }

    /// Stops the node. Kills the process if it still runs after 30 seconds.
    func end() {
        process.withLock { process in
            guard let running = process else { return }
            kill(running.processIdentifier, SIGCONT)
            running.terminate()
            let watch = DispatchSource.makeTimerSource()
            watch.schedule(deadline: .now() + 30)
            watch.setEventHandler { kill(running.processIdentifier, SIGKILL) }
            watch.resume()
            running.waitUntilExit()
            watch.cancel()
            process = nil
        }
    }

    /// Suspends the process, like a machine that sleeps.
    func suspend() { signal(SIGSTOP) }

    func resume() { signal(SIGCONT) }

    func signal(_ number: Int32) {
        process.withLock { if let running = $0 { kill(running.processIdentifier, number) } }
    }

    /// Returns the user and system time of the process so far.
    func processorSeconds() throws -> Double {
        guard let id = process.withLock({ $0?.processIdentifier }), let seconds = ProcessorTime.of(id) else {
            throw Failure("\(name) does not run.")
        }
        return seconds
    }

    /// Returns the resident memory in MB: the peak and the current value.
    func memory() throws -> (peak: Double, now: Double) {
        guard let id = process.withLock({ $0?.processIdentifier }), let memory = Self.memory(of: id) else {
            throw Failure("\(name) does not run.")
        }
        return memory
    }

    /// Returns nil if the process no longer exists.
    static func memory(of id: Int32) -> (peak: Double, now: Double)? {
        guard let text = try? String(contentsOfFile: "/proc/\(id)/status", encoding: .utf8) else { return nil }
        func megabytes(_ name: String) -> Double {
            let line = text.split(separator: "\n").first { $0.hasPrefix(name) } ?? ""
            return (line.split { $0 == " " || $0 == "\t" }.compactMap { Double($0) }.first ?? 0) * 1024 / 1_000_000
        }
        return (megabytes("VmHWM:"), megabytes("VmRSS:"))
    }

    /// Opens a client with enough connections for all requests of a benchmark.
    func withClient<Value>(_ body: (Client) async throws -> Value) async throws -> Value {
        // A machine that runs twenty nodes can take seconds to accept a connection.
        try await Client.connected(
            to: .directory(directory), name: directory, connections: 64, connectSeconds: 10, body)
    }
}
