import Foundation
import Terminal

/// New server of PostgreSQL, for comparison. It listens on no port, and syncs every commit, which is the default.
struct PostgresPeer {
    private let folder: String
    /// The server refuses to run as root.
    private static let account = "postgres"

    init(on stage: Stage) async throws {
        folder = stage.path("postgres")
        try PeerProgram.run(
            "install", ["-d", "-m", "700"] + (getuid() == 0 ? ["-o", Self.account] : []) + [folder])
        do {
            try PeerProgram.run(
                "initdb",
                ["-D", folder + "/data", "-U", "esep", "-A", "trust", "-E", "UTF8", "--locale", "C"],
                as: Self.account)
        } catch {
            throw Failure(
                "PostgreSQL could not create a database in \(folder).",
                remedy: "Name a folder that the account \(Self.account) may enter, with --in DIR.")
        }
        stage.end(
            with: try PeerProgram.start(
                "postgres", ["-D", folder + "/data", "-k", folder, "-c", "listen_addresses="], as: Self.account))
        for _ in 0..<300 {
            let table = "CREATE TABLE card (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, body text NOT NULL)"
            if (try? run(table)) != nil { return }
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
        let said = try run(#"\copy card (body) FROM '\#(file)' WITH (FORMAT csv, QUOTE E'\x01', DELIMITER E'\x02')"#)
        let seconds = (ContinuousClock.now - begun) / .seconds(1)
        guard said.contains("COPY \(count)\n") else {
            throw Failure("PostgreSQL did not store all \(count) lines.")
        }
        return Double(count) / seconds
    }

    /// Inserts texts of this size, each in a transaction of its own.
    ///
    /// - Parameter count: a multiple of `clients`.
    /// - Returns: milliseconds of each transaction, and transactions per second.
    func insert(count: Int, bytes: Int, clients: Int) throws -> (latencies: Samples, rate: Double) {
        let script = folder + "/insert.sql"
        let logs = folder + "/logs"
        let body = String(decoding: (0..<bytes).map { _ in UInt8.random(in: 97...122) }, as: UTF8.self)
        try Data("INSERT INTO card (body) VALUES (:body);\n".utf8).write(to: URL(fileURLWithPath: script))
        try? FileManager.default.removeItem(atPath: logs)
        try FileManager.default.createDirectory(atPath: logs, withIntermediateDirectories: false)
        let said = try PeerProgram.run(
            "pgbench",
            [
                "-h", folder, "-U", "esep", "-n", "-M", "prepared", "-c", "\(clients)", "-t", "\(count / clients)",
                "-f", script, "-D", "body=\(body)", "-l", "--log-prefix=\(logs)/insert", "postgres",
            ])
        var latencies: [Double] = []
        for name in try FileManager.default.contentsOfDirectory(atPath: logs) {
            for line in try String(contentsOfFile: "\(logs)/\(name)", encoding: .utf8).split(separator: "\n") {
                // The third column has the microseconds of a transaction.
                let columns = line.split(separator: " ")
                if columns.count > 2, let time = Double(columns[2]) { latencies.append(time / 1000) }
            }
        }
        // The rate without the time for connections: `tps = 812.3 (…)`.
        let words = said.split { $0 == " " || $0 == "\n" }
        guard let place = words.firstIndex(of: "tps"), let rate = Double(words[place + 2]), latencies.count == count
        else {
            throw Failure("PostgreSQL stored \(latencies.count) of \(count) rows.")
        }
        return (Samples(latencies), rate)
    }

    /// Runs a command of `psql` and returns its output.
    @discardableResult
    private func run(_ command: String) throws -> String {
        try PeerProgram.run(
            "psql", ["-h", folder, "-U", "esep", "-X", "-v", "ON_ERROR_STOP=1", "-c", command, "postgres"])
    }
}
