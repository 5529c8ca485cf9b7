import Foundation
import Law
import Reports
import Terminal

/// Another store that counts forms by SQL, from the same facts.
struct FactPeer {
    let name: String
    /// Returns the statements that fill a table from a file with tabs, and that prepare searches by these columns.
    private let loading: (_ table: String, _ file: String, _ keys: [String]) -> [String]
    /// Runs the statements in a file. Returns a line for each row, with `|` between the values.
    private let run: (_ script: String) throws -> String
    private let script: String

    /// Returns nil if DuckDB is not installed.
    static func duckDB(on stage: Stage) -> FactPeer? {
        guard PeerProgram.find("duckdb") != nil else { return nil }
        let database = stage.path("facts.duckdb")
        return FactPeer(
            name: "DuckDB",
            loading: { table, file, _ in ["COPY \(table) FROM '\(file)' (DELIMITER '\t', AUTO_DETECT false, QUOTE '');"]
            },
            run: {
                try PeerProgram.run("duckdb", ["-bail", "-list", "-noheader", "-nullvalue", "", "-f", $0, database])
            },
            script: stage.path("duckdb.sql"))
    }

    /// Returns nil if PostgreSQL is not installed.
    static func postgres(on stage: Stage) async throws -> FactPeer? {
        guard ["initdb", "postgres", "psql"].allSatisfy({ PeerProgram.find($0) != nil }) else { return nil }
        // Memory as for reports. Compiling short queries takes longer than it saves.
        let server = try await PostgresPeer(on: stage, settings: ["shared_buffers=1GB", "work_mem=256MB", "jit=off"])
        return FactPeer(
            name: "PostgreSQL",
            loading: { table, file, keys in
                ["\\copy \(table) FROM '\(file)' (NULL '')"]
                    + (["day"] + keys).map { "CREATE INDEX ON \(table)(\($0));" }
                    + ["VACUUM ANALYZE \(table);"]
            }, run: { try server.run(["-At", "-f", $0]) }, script: stage.path("postgres.sql"))
    }

    func load(_ kind: String, _ columns: [PlanQueries.Column], keys: [String], from file: String) throws {
        let table = PlanQueries.table(of: kind)
        let declared = columns.map { $0.name + ($0.isNumber ? " bigint" : " text") }.joined(separator: ", ")
        _ = try rows(of: ["CREATE TABLE \(table)(\(declared));"] + loading(table, file, keys))
    }

    /// Counts a form several times in one session. The times are those of the store's clock.
    ///
    /// - Returns: milliseconds of each round, and the figures without a breakdown.
    func count(
        _ form: FormCounting, by queries: [String], rounds: Int
    ) throws -> (milliseconds: [Double], figures: [Reports.Figure]) {
        let (milliseconds, rows) = try timed(queries, rounds: rounds)
        let answers = Dictionary(grouping: rows) { Int($0[0]) }
        let report = form.report(territories: []) { plan in
            guard plan.groups.allSatisfy({ $0 == .territory }), let place = form.plans.firstIndex(of: plan) else {
                return []
            }
            return (answers[place] ?? []).map { row in
                CountRow(groups: plan.groups.map { _ in .text(String(row[2])) }, value: Int64(row[1]) ?? 0)
            }
        }
        return (milliseconds, report.figures.filter { $0.cut == nil })
    }

    /// Returns the milliseconds of each round, and the rows of the first one.
    func timed(_ queries: [String], rounds: Int) throws -> (milliseconds: [Double], rows: [[Substring]]) {
        let clock = "SELECT 'clock', extract(epoch FROM now());"
        let all = try rows(of: [clock] + (0..<rounds).flatMap { _ in queries + [clock] })
        let moments = all.filter { $0[0] == "clock" }.compactMap { Double($0[1]) }
        guard moments.count == rounds + 1 else { throw Failure("\(name) did not finish its queries.") }
        let first = Array(all.dropFirst().prefix { $0[0] != "clock" })
        return (zip(moments, moments.dropFirst()).map { 1000 * ($1 - $0) }, first)
    }

    private func rows(of statements: [String]) throws -> [[Substring]] {
        try Data((statements.joined(separator: "\n") + "\n").utf8).write(to: URL(fileURLWithPath: script))
        return try run(script).split(separator: "\n").map { $0.split(separator: "|", omittingEmptySubsequences: false) }
    }
}
