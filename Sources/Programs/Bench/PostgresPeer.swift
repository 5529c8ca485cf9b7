import Foundation
import Terminal

/// New server of PostgreSQL, for comparison. It listens on loopback, and syncs every commit, which is the default.
struct PostgresPeer {
    private let folder: String
    /// Options by which its clients reach it. The password keeps out other accounts of this machine.
    private let address: String
    /// The same options for the local socket.
    private let socketAddress: String
    private let processID: Int32
    /// The server refuses to run as root.
    private static let account = "postgres"

    /// - Parameter settings: settings of the server, as `name=value`.
    init(on stage: Stage, settings: [String] = []) async throws {
        folder = stage.path("postgres")
        let (port, password) = (try LoopbackPort.reserve(), UUID().uuidString)
        let options = "port=\(port) user=esep dbname=postgres sslmode=disable passfile='\(folder)/pass'"
        (address, socketAddress) = ("host=127.0.0.1 " + options, "host='\(folder)' " + options)
        try PeerProgram.run(
            "install", ["-d", "-m", "700"] + (getuid() == 0 ? ["-o", Self.account] : []) + [folder])
        _ = FileManager.default.createFile(atPath: folder + "/password", contents: Data(password.utf8))
        _ = FileManager.default.createFile(
            atPath: folder + "/pass", contents: Data("*:*:*:*:\(password)".utf8), attributes: [.posixPermissions: 0o600]
        )
        do {
            try PeerProgram.run(
                "initdb",
                ["-D", folder + "/data", "-U", "esep", "-A", "scram-sha-256", "--pwfile", folder + "/password"] + [
                    "-E", "UTF8", "--locale", "C",
                ],
                as: Self.account)
        } catch {
            throw Failure(
                "PostgreSQL could not create a database in \(folder).",
                remedy: "Name a folder that the account \(Self.account) may enter, with --in DIR.")
        }
        let server = try PeerProgram.start(
            "postgres",
            ["-D", folder + "/data", "-k", folder, "-h", "127.0.0.1", "-p", "\(port)"]
                + settings.flatMap { ["-c", $0] }, as: Self.account)
        stage.end(with: server)
        processID = server.processIdentifier
        for _ in 0..<300 {
            let table = "CREATE TABLE card (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, body text NOT NULL)"
            if (try? run(["-c", table])) != nil { return }
            try await Task.sleep(for: .milliseconds(100))
        }
        throw Failure("PostgreSQL did not start within 30 seconds.")
    }

    /// Stores the lines of a file in one transaction.
    ///
    /// - Returns: lines per second.
    func copy(_ file: String, count: Int) throws -> Double {
        let begun = ContinuousClock.now
        // No line contains these two characters, so each line is one value.
        let said = try run([
            "-c", #"\copy card (body) FROM '\#(file)' WITH (FORMAT csv, QUOTE E'\x01', DELIMITER E'\x02')"#,
        ])
        let seconds = (ContinuousClock.now - begun) / .seconds(1)
        guard said.contains("COPY \(count)\n") else {
            throw Failure("PostgreSQL did not store all \(count) lines.")
        }
        return Double(count) / seconds
    }

    /// Inserts texts of this size, each in a transaction of its own.
    ///
    /// - Parameter count: a multiple of `clients`.
    /// - Returns: transactions per second.
    func insert(count: Int, bytes: Int, clients: Int) throws -> Double {
        let body = String(decoding: (0..<bytes).map { _ in UInt8.random(in: 97...122) }, as: UTF8.self)
        return try pgbench(
            "INSERT INTO card (body) VALUES (:body);\n", count: count, clients: clients, ["body=\(body)"], at: address)
    }

    /// Runs a script of `pgbench` over the local socket.
    ///
    /// - Parameters:
    ///   - count: number of transactions, a multiple of `clients`.
    ///   - variables: first values of the script's variables, as `name=value`.
    func repeating(_ script: String, count: Int, clients: Int, with variables: [String]) throws {
        _ = try pgbench(script, count: count, clients: clients, variables, at: socketAddress)
    }

    /// Returns the user and system time of all processes of the server so far.
    func processorSeconds() throws -> Double {
        guard let seconds = ProcessorTime.withChildren(of: processID) else { throw Failure("PostgreSQL does not run.") }
        return seconds
    }

    /// - Returns: transactions per second.
    private func pgbench(
        _ script: String, count: Int, clients: Int, _ variables: [String], at address: String
    ) throws -> Double {
        let file = folder + "/script.sql"
        try Data(script.utf8).write(to: URL(fileURLWithPath: file))
        let options = ["-n", "-M", "prepared", "-c", "\(clients)", "-t", "\(count / clients)", "-f", file]
        let said = try PeerProgram.run("pgbench", options + variables.flatMap { ["-D", $0] } + [address])
        // The rate without the time for connections: `tps = 812.3 (…)`.
        let words = said.split(whereSeparator: \.isWhitespace)
        guard words.contains("\(count)/\(count)"), let place = words.firstIndex(of: "tps"),
            let rate = Double(words[place + 2])
        else { throw Failure("PostgreSQL did not commit all \(count) transactions.") }
        return rate
    }

    /// Runs `psql` and returns its output.
    func run(_ arguments: [String]) throws -> String {
        try PeerProgram.run("psql", ["-X", "-v", "ON_ERROR_STOP=1"] + arguments + [address])
    }
}
