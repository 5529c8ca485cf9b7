import ArgumentParser
import Bench
import ClientCommands
import Foundation

struct BenchCommand: Command {
    static let configuration = CommandConfiguration(
        commandName: "bench", abstract: "Run benchmarks and compare the results with this machine's limits.",
        discussion: """
            Starts its own nodes in a temporary folder and stops them afterwards. Each result is shown with its goal \
            and with the machine's limit in the same run: SQLite inserts of the same rows in one transaction, fsyncs \
            per second, LZ4 and AES-GCM-SIV on the same bytes. Only a release build gives meaningful results.

              registration   one NDJSON stream at an offline territory: documents per second, early and late
              single         single documents over HTTP, 16 clients and one
              partner        single documents and a stream at a node with and without a partner
              catchup        a backlog after a reconnect: sent, archived, merged, accounted and acknowledged
              person         person find by IIN at the centre
              report         all forms and a trend while cards arrive; against DuckDB and PostgreSQL, if installed
              accounts       node verify --accounts: all special accounts of the centre derived again
              offline        a month's backlog arrives during queries for persons: total time and query latency
              rebuild        a territory's shard restored to an empty disk
              derive         CPU time of a centre that applies cards, and that derives all of them again
              merge          corrections from other authors, merged in memory and into a full shard
              law            catalogue loaded, documents checked, a card compared with 50,000; without a node
              many           twenty territories reconnect at once, each with a backlog
              centre         wanted checks with three voters and twenty territories; against etcd, if installed
              wanted         CPU time and memory of checks among --count notices; against PostgreSQL, if installed
              destroy        personal data destroyed at a centre of three, while a territory registers documents
              starts         centre start-up and person queries, with the search index of a million cards
              large          a backlog at a large centre and at an empty one; admin operations during a backlog; new \
            voters
              peers          a territory, etcd and PostgreSQL, which must be installed: five alternating rounds
              years          twenty territories over years of growing stores, until 5 million cards: corrections, weeks
                             offline, restarts, new editions. The folder esep-years is kept for the next run.
              stored         all forms and a query over the cards in esep-years; against DuckDB, if installed

              esep bench
              esep bench registration --count 300000
              esep bench --full --json figures.json
              esep bench years --years 11 --in /srv
            """)

    @Argument(help: "What to measure. Default: all but peers, years and stored.") var cases: [BenchCase] = []
    @Option(help: "Number of documents for the named cases.") var count: Int?
    @Flag(help: "Measure at the goals' full size: a million documents, half an hour, 6 GB of disk.") var full = false
    @Option(
        help: """
            The last simulated year of the `years` benchmark, 1 to 11. Default: 6. Year 11 ends with 10 million cards.
            """)
    var years: Int?
    @Option(help: ArgumentHelp("Also write the results here.", valueName: "file")) var json: String?
    @Option(name: .customLong("in"), help: ArgumentHelp("Where to create the temporary folder.", valueName: "dir"))
    var parent = NSTemporaryDirectory()

    mutating func validate() throws {
        if let count, count < 100 { throw ValidationError("--count is at least 100.") }
        if count != nil, cases.isEmpty { throw ValidationError("Name the cases that --count applies to.") }
        guard let years else { return }
        guard cases.contains(.years) else { throw ValidationError("--years belongs to the case years.") }
        guard (1...BenchRun.mostYears).contains(years) else {
            throw ValidationError("--years is from 1 to \(BenchRun.mostYears).")
        }
    }

    func execute() async throws {
        let run = BenchRun(
            cases: cases.isEmpty ? BenchCase.usual : Set(cases), count: count, isFull: full, years: years ?? 6,
            file: json, parent: absolute(parent), house: Wiring.house)
        if try await run.execute() > 0 { throw ExitCode(2) }
    }
}

extension BenchCase: ExpressibleByArgument {}
