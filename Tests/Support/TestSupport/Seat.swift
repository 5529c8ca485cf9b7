/// Directory of a node, and the process while the node runs.
package final class Seat {
    package let name: String
    package let directory: String
    /// Arguments of `node start` after the directory.
    package var extra: [String] = []
    package var environment: [String: String] = [:]
    package private(set) var node: NodeProcess?

    package init(name: String, directory: String) {
        self.name = name
        self.directory = directory
    }

    /// - Parameter isAwaited: if false, returns before the node is ready.
    package func start(isAwaited: Bool = true) throws {
        precondition(node?.isRunning != true, "\(name) runs already")
        node = try NodeProcess(directory: directory, extra: extra, environment: environment, isAwaited: isAwaited)
    }

    /// Kills the node, as a crash would.
    package func kill() {
        node?.kill()
        node = nil
    }

    @discardableResult
    package func stop() -> Int32? {
        defer { node = nil }
        return node?.stop()
    }

    package var socket: String { directory + "/esep.sock" }
    package var log: String { NodeProcess.log(of: directory) }

    // MARK: Commands at this node

    /// Runs a command on this node's directory and accepts every exit status.
    package func run(_ arguments: [String], input: [UInt8]? = nil, seconds: Int = 120) throws -> Program.Result {
        try Program.run(arguments + ["--data", directory], input: input, seconds: seconds)
    }

    /// Runs a command and throws if it fails.
    package func done(_ arguments: [String], input: [UInt8]? = nil) throws -> Program.Result {
        let result = try run(arguments, input: input)
        guard result.status == 0 else { throw Child.Failure(description: "\(name): \(result)") }
        return result
    }

    package func json(_ arguments: [String]) throws -> Reading {
        try done(arguments + ["--json"]).json
    }

    /// Registers a file of documents. Exit status 2 is accepted: the node refused some of the documents.
    package func register(_ file: String, receipts: String? = nil) throws -> Reading {
        let result = try run(
            ["register", "--kind", "auto", "--file", file, "--json"] + (receipts.map { ["--receipts", $0] } ?? []))
        guard result.status == 0 || result.status == 2 else { throw Child.Failure(description: "\(name): \(result)") }
        return try result.json
    }

    /// Asks the node over its socket, which costs less than a run of the program.
    package func ask(_ target: String) throws -> Reading { try Reading(exchange("GET", target)) }

    /// Sends a request over the node's socket, and returns the body of the response. Throws if the request fails.
    package func exchange(_ method: String, _ target: String, body: [UInt8] = []) throws -> [UInt8] {
        let note = try? TestFile.bytes(directory + "/esep.sock.path")
        let path = note.map { String(decoding: $0, as: UTF8.self) } ?? socket
        let answer = try RawHTTP.exchange(socket: path, method, target, body: body)
        guard (200..<300).contains(answer.status) else {
            let problem = String(decoding: answer.body, as: UTF8.self)
            throw Child.Failure(description: "\(name): \(answer.head)\n\(problem)")
        }
        return answer.body
    }

    package func status() throws -> Reading { try ask("/v1/status") }

    package func nodeStatus() throws -> Reading { try ask("/v1/node") }

    package func backlog() throws -> Int? { try status()["log"]["backlog"].integer }

    /// Waits until the centre has everything that was registered here.
    package func waitForEmptyBacklog(tries: Int = 600) throws {
        try untilTrue("\(name): an empty backlog", tries: tries) { try backlog() == 0 }
    }

    /// Returns the provisional and the confirmed number of each record here, except for records without a confirmed
    /// number.
    package func confirmed(territory: String? = nil) throws -> [(provisional: String, number: String)] {
        try records(territory: territory).compactMap { line in
            guard let provisional = line["provisional"].text, let number = line["number"].text else { return nil }
            return (provisional, number)
        }
    }

    package func records(territory: String? = nil) throws -> [Reading] {
        let result = try done(["record", "list", "--json"] + (territory.map { ["--territory", $0] } ?? []))
        return try result.lines
    }

    /// Counts the records without a run of the program. Use it for polling: it throws while the node restarts.
    package func recordCount(territory: String? = nil) throws -> Int { try listed(territory: territory).count }

    /// Counts the records with a confirmed number, as `recordCount` does.
    package func confirmedCount(territory: String? = nil) throws -> Int {
        try listed(territory: territory).count { $0["number"].exists }
    }

    private func listed(territory: String?) throws -> [Reading] {
        // A page must fit into the megabyte that `RawHTTP` reads.
        let target = "/v1/records?limit=1000" + (territory.map { "&territory=" + $0 } ?? "")
        var (records, after): ([Reading], String) = ([], "")
        for _ in 0..<1_000 {
            let page = try ask(target + after)
            records += page["records"].list
            guard let next = page["next"].text else { return records }
            after = "&after=" + next.utf8.map { ($0 < 16 ? "%0" : "%") + String($0, radix: 16) }.joined()
        }
        throw Child.Failure(description: "\(name): the list of records does not end")
    }
}

/// Centre and territories on loopback, each in a real process. All of it is deleted together with this value.
package final class TestCluster {
    package let folder: TemporaryFolder
    package let centre: Seat
    package let centreAddress: String
    package private(set) var territories: [String: Seat] = [:]

    /// Creates and starts a centre.
    ///
    /// - Parameter environment: environment in which the centre is created and started.
    package init(centreDirectory: String? = nil, environment: [String: String] = [:]) throws {
        folder = try TemporaryFolder()
        centreAddress = "127.0.0.1:\(try Ports.free())"
        centre = Seat(name: "centre-1", directory: centreDirectory ?? folder.path("centre-1"))
        let made = try Program.run(
            [
                "node", "init", "--role", "centre", "--data", centre.directory, "--name", "centre-1", "--listen",
                centreAddress,
            ], environment: environment)
        guard made.status == 0 else { throw Child.Failure(description: "\(made)") }
        centre.environment = environment
        try centre.start()
    }

    package func token(_ territory: String, ttl: String? = nil) throws -> String {
        let printed = try centre.done(
            ["cluster", "token", "--role", "territory", "--territory", territory] + (ttl.map { ["--ttl", $0] } ?? []))
        return printed.output.split(separator: "\n").first.map(String.init) ?? ""
    }

    /// Joins a territory and starts its node. The node connects to `peer`, or else to the centre's own address.
    ///
    /// - Parameter environment: environment in which the node joins and is started.
    @discardableResult
    package func join(
        _ territory: String, peer: String? = nil, directory: String? = nil, environment: [String: String] = [:],
        starting: Bool = true
    ) throws -> Seat {
        let name = territory.lowercased() + "-1"
        let seat = Seat(name: name, directory: directory ?? folder.path(name))
        let joined = try Program.run(
            ["node", "join", "--token", try token(territory), "--data", seat.directory, "--name", name]
                + (peer.map { ["--peer", $0] } ?? []), environment: environment)
        guard joined.status == 0 else { throw Child.Failure(description: "\(joined)") }
        seat.environment = environment
        territories[territory] = seat
        if starting { try seat.start() }
        return seat
    }

    package func generate(
        _ territory: String, count: Int, seed: Int, kind: String = "all", faults: Double = 0
    ) throws -> String {
        let file = folder.path("\(territory)-\(kind)-\(seed).ndjson")
        let made = try Program.run(
            ["generate", "--kind", kind, "--territory", territory, "--count", "\(count)", "--seed", "\(seed)"]
                + ["--from", Today.text(daysAgo: 60), "--to", Today.text(daysAgo: 0)]
                + (faults > 0 ? ["--faults", "\(faults)"] : []))
        guard made.status == 0 else { throw Child.Failure(description: "\(made)") }
        try TestFile.write(made.bytes, to: file)
        return file
    }

    /// Directories and logs of all nodes.
    package var places: [String] {
        ([centre] + territories.values.sorted { $0.name < $1.name }).flatMap { [$0.directory, $0.directory + ".log"] }
    }
}
