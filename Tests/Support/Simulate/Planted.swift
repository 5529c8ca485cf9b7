import Foundation
import Simulation
import SystemSimulation
import TestSupport

/// Table of the planted bugs with the number of seeds that it takes to find each, from several bases. A simulator that
/// finds no known bug proves nothing when it passes.
struct Planted {
    private let options: Options

    /// Search without a result: it was ended from outside, or could not begin.
    struct Broken: Error, CustomStringConvertible {
        var bug: String
        var status: Int32
        var description: String { "the search for \(bug) ended with status \(status)" }
    }

    /// - Throws: if no bug has the requested name.
    init(_ options: Options) throws(Options.UsageError) {
        self.options = options
        guard let name = options.bug, !Self.bugs(options.rung).contains(name) else { return }
        throw Options.UsageError(sentence: "no bug \(name) is planted in the \(options.rung.rawValue) rung")
    }

    static func bugs(_ rung: Options.Rung) -> [String] {
        switch rung {
        case .consensus: ConsensusWorld.bugs
        case .system: SystemWorld.bugs
        }
    }

    private static func fails(_ rung: Options.Rung, _ seed: UInt64, _ bug: String?) -> Bool {
        switch rung {
        case .consensus: ConsensusWorld(seed: seed, planted: bug).run() != nil
        case .system: SystemRung.report(seed, planted: bug).violation != nil
        }
    }

    /// Checks the recorded seeds and the list of unfound bugs against the bugs of this build. Returns true if each bug
    /// is either caught by its seed or in the list.
    static func prove(jobs: Int) async throws -> Bool {
        var caught = 0
        var unfound: [String] = []
        let listed = Set(try SeedTable.rows(SeedTable.unfound).map(\.0))
        let planted = Set(bugs(.consensus) + bugs(.system))
        var faults = listed.subtracting(planted).sorted().map {
            "\($0) is listed in \(SeedTable.unfound), but is no planted bug"
        }
        for (rung, table) in [(Options.Rung.consensus, "planted.txt"), (.system, "planted-system.txt")] {
            let seeds = Dictionary(uniqueKeysWithValues: try SeedTable.rows(table))
            let proof = PlantedProof(bugs: bugs(rung), seeds: seeds, unfound: listed) { fails(rung, $0, $1) }
            let outcome = await proof.run(jobs: jobs)
            caught += outcome.caught
            unfound += outcome.unfound
            faults += outcome.faults
            for bug in seeds.keys.sorted() where !bugs(rung).contains(bug) {
                faults.append("\(bug) is listed in \(table), but is no planted bug")
            }
        }
        for fault in faults { Simulate.say(fault) }
        Simulate.say("left to direct tests: \(unfound.joined(separator: ", "))")
        Simulate.say(
            "planted bugs: \(caught) caught by their seeds, \(unfound.count) without a seed, \(faults.count) faults")
        return faults.isEmpty
    }

    /// Prints the table. The last line says whether every bug was found from every base.
    func run() throws -> Bool {
        let first = options.seed ?? Simulate.drawnSeed()
        let bases = (0..<options.bases).map { first &+ UInt64($0) &* 1_000_000 }
        Simulate.say(
            "seeds needed, from the bases \(bases.map(String.init).joined(separator: ", ")), at most \(limit) each; "
                + "!: within so many seeds, a check in the replica itself stopped the process")
        var missed = 0
        for bug in Self.bugs(options.rung) where options.bug ?? bug == bug {
            var row = bug.padding(toLength: 34, withPad: " ", startingAt: 0)
            for base in bases {
                let needed = try search(bug, from: base)
                if needed == nil { missed += 1 }
                row += (needed ?? "none").padding(toLength: 10, withPad: " ", startingAt: 0)
            }
            Simulate.say(row)
        }
        Simulate.say(missed == 0 ? "every bug is found from every base" : "\(missed) not found")
        return missed == 0
    }

    private var limit: UInt64 { options.seeds ?? (options.rung == .system ? 500 : 20_000) }

    /// Searches in a separate process, because a check in the core itself ends the process. Returns nil if no seed
    /// finds the bug.
    private func search(_ bug: String, from base: UInt64) throws -> String? {
        let search = Process()
        search.executableURL = URL(fileURLWithPath: "/proc/self/exe").resolvingSymlinksInPath()
        search.arguments = [
            "--search", "--rung", options.rung.rawValue, "--bug", bug, "--seed", "\(base)", "--seeds", "\(limit)",
            "--jobs", "\(options.jobs ?? Simulate.cores)",
        ]
        let output = Pipe()
        search.standardOutput = output
        try search.run()
        let lines = String(decoding: output.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
            .split(separator: "\n")
        search.waitUntilExit()
        switch (search.terminationReason, search.terminationStatus) {
        case (.exit, 0): return lines.last.map(String.init)
        case (.exit, 1): return nil
        case (.uncaughtSignal, SIGILL), (.uncaughtSignal, SIGTRAP): return lines.last.map { "\($0)!" }
        default: throw Broken(bug: bug, status: search.terminationStatus)
        }
    }

    /// Searches for one bug. Prints the number of seeds before each round, and at the end the number that it took.
    /// Returns false if no seed finds the bug.
    func searchOne() async -> Bool {
        guard let bug = options.bug, let base = options.seed else { return false }
        let rung = options.rung
        let jobs = options.jobs ?? Simulate.cores
        var start = base
        var width = UInt64(jobs)
        while start < base &+ limit {
            let count = min(width, base &+ limit - start)
            Simulate.say("\(start + count - base)")
            let total = await Campaign(base: start, seeds: count, jobs: jobs).run { seed in
                // A seed that fails without the bug proves nothing.
                let isFound = Self.fails(rung, seed, bug) && !Self.fails(rung, seed, nil)
                return SeedReport(
                    seed: seed, violation: isFound ? Violation(bug, "found") : nil, virtualSeconds: 0, counts: [])
            }
            // The lowest seed counts, whichever job ran it.
            if let seed = total.failures.map(\.seed).min() {
                Simulate.say("\(seed - base + 1)")
                return true
            }
            start += count
            width = min(width * 2, 1_024)
        }
        return false
    }
}
