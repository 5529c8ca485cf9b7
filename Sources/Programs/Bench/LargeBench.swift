import Client
import Contract
import Foundation
import Storage
import Terminal

/// Measures a large centre beside an empty one: a backlog at both, acts during a backlog, and new voters.
///
/// A fifth of the cards are real. For the others, copies fill the places where cards land at random: the accounts of
/// cases and the search index.
struct LargeBench {
    let stage: Stage
    let sizes: BenchSizes

    private static let rounds = 3
    /// Cards that the store stands for, for each real one.
    private static let growth = 5
    /// Cards with one circle of people who occur often. A single circle would give each of them hundreds of cards.
    private static let cardsOfCircle = 50_000
    /// Pauses between acts, in milliseconds. An act ends the open transaction, so some pauses let it reach full length.
    private static let pauses = [10, 40, 20, 100, 10, 30, 700, 20, 60, 10]

    private var real: Int { max(1, sizes.large / Self.growth) }
    private var backlog: Int { max(100, min(30_000, sizes.large / 10)) }

    /// Cost of a card in one backlog, in seconds.
    private struct Cost {
        var time: Double
        var processor: Double
    }

    func run() async throws -> [Figure] {
        let centre = try stage.centre()
        let territory = try stage.territory("KZ-75", of: centre)
        try await grow(centre, by: territory)
        var (empty, large, inserts): ([Cost], [Cost], [Double]) = ([], [], [])
        for round in 0..<Self.rounds {
            BenchRun.showStep("large: round \(round + 1) of \(Self.rounds)")
            let file = try stage.documents("KZ-75", count: backlog, seed: 900 + round, circle: 390 + round)
            let other = try stage.cluster(named: "empty-\(round)")
            let new = try other.centre()
            empty.append(try await apply(file, count: backlog, from: try other.territory("KZ-75", of: new), at: new))
            inserts.append(try secondsOfPlainInsert(file))
            try territory.start()
            large.append(try await apply(file, count: backlog, from: territory, at: centre))
        }
        try territory.start()
        let acts = try await actsDuringBacklog(from: territory, at: centre)
        let stored = "\(DisplayText.grouped(UInt64(real))) cards, padded to \(DisplayText.grouped(UInt64(sizes.large)))"
        func each(_ one: [Double], of other: [Double]) -> [Double] { zip(one, other).map { $0 / $1 } }
        return [
            Figure(
                .large, "backlog beside \(stored)", "cards/s",
                rounds: large.map { 1 / $0.time }, beside: "an empty centre", empty.map { 1 / $0.time }
            ) { .atLeast(0.8 * $0) },
            Figure(
                .large, "a card at the empty centre", "plain inserts",
                rounds: each(empty.map(\.processor), of: inserts), goal: .atMost(22)),
            Figure(
                .large, "a card at the large one", "plain inserts", rounds: each(large.map(\.processor), of: inserts)),
            Figure(.large, "act during a backlog, p50", acts.median, "ms"),
            Figure(.large, "act during a backlog, p99", acts.p99, "ms", goal: .atMost(150)),
        ] + (try await newVoters(of: centre))
    }

    // MARK: Growing

    /// Registers the real cards and adds the copies. Both nodes are stopped afterwards.
    private func grow(_ centre: StageNode, by territory: StageNode) async throws {
        BenchRun.showStep("large: \(real) real cards")
        try await territory.withClient { client in
            for (run, first) in stride(from: 0, to: real, by: Self.cardsOfCircle).enumerated() {
                let count = min(Self.cardsOfCircle, real - first)
                let file = try stage.documents("KZ-75", count: count, seed: 1_000 + run, circle: run % 390)
                _ = try await Load.stream(file, count: count, to: client)
                try FileManager.default.removeItem(atPath: file)
                try await NationBench.awaitEmptyBacklog(client)
            }
        }
        for node in [territory, centre] { node.end() }
        BenchRun.showStep("large: copies for \(sizes.large - real) further cards")
        try StartsBench.fillIndex(of: centre, cards: sizes.large - real)
        let connection = try Storage.Connection(path: centre.store)
        try connection.execute("PRAGMA cache_size=-500000; PRAGMA synchronous=OFF; \(Self.originals)")
        guard try connection.holds("SELECT 1 FROM temp.entry") else { throw Failure("No register entry was copied.") }
        for _ in 1..<Self.growth { try connection.execute(Self.copy) }
        try connection.close()
    }

    private static let originals = """
        CREATE TEMP TABLE event AS SELECT * FROM account_event WHERE scope > '~';
        CREATE TEMP TABLE entry AS SELECT * FROM account WHERE scope > '~';
        CREATE TEMP TABLE renamed(scope TEXT PRIMARY KEY, new TEXT) WITHOUT ROWID;
        INSERT INTO renamed(scope) SELECT DISTINCT scope FROM event;
        """

    /// Copies the accounts of all cases under new tokens. The copies name no person, so no rule reads them.
    private static let copy = """
        UPDATE renamed SET new = '~' || lower(hex(randomblob(16)));
        INSERT INTO account_event SELECT new, type, record, part, effect, state, 0, day, until, year, serial, stamp,
            cancelled, act FROM event JOIN renamed USING(scope);
        INSERT OR IGNORE INTO account SELECT type, new, 0, year, serial, part, state, 1, opened, ended, until, conflict
            FROM entry JOIN renamed USING(scope);
        """

    // MARK: Backlogs

    /// Registers cards while the centre is down, and measures the centre from its first acknowledgement to its last.
    /// Both nodes are stopped afterwards.
    ///
    /// - Parameter meanwhile: work beside the backlog. It ends when its flag is set.
    private func apply(
        _ file: String, count: Int, from territory: StageNode, at centre: StageNode,
        meanwhile: @escaping @Sendable (OfflineBench.Flag) async throws -> Void = { _ in }
    ) async throws -> Cost {
        centre.end()
        defer { for node in [territory, centre] { node.end() } }
        return try await territory.withClient { client in
            _ = try await Load.stream(file, count: count, to: client)
            let before = try await NationBench.log(client).frontier
            try centre.start()
            var left = UInt64(count)
            try await NationBench.untilTrue("the first batch") {
                let log = try await NationBench.log(client)
                left = log.backlog
                return log.frontier > before
            }
            // A tiny backlog can fit into one transaction.
            guard left > 0 || count < 10_000 else { throw Failure("The backlog ended before it could be measured.") }
            let (begun, processor) = (ContinuousClock.now, try centre.processorSeconds())
            let isIn = OfflineBench.Flag()
            async let other: Void = meanwhile(isIn)
            try await NationBench.awaitEmptyBacklog(client)
            let cards = Double(max(1, left))
            let cost = Cost(
                time: (ContinuousClock.now - begun) / .seconds(1) / cards,
                processor: (try centre.processorSeconds() - processor) / cards)
            isIn.set()
            try await other
            return cost
        }
    }

    /// Issues tokens during a backlog. Such an act is tried, committed and applied before its answer.
    private func actsDuringBacklog(from territory: StageNode, at centre: StageNode) async throws -> Samples {
        BenchRun.showStep("large: acts during a backlog")
        let file = try stage.documents("KZ-75", count: 4 * backlog, seed: 910, circle: 399)
        let (times, input) = AsyncStream.makeStream(of: Double.self)
        _ = try await apply(file, count: 4 * backlog, from: territory, at: centre) { isIn in
            let request = TokenIssueRequest(role: "territory", territory: "KZ-10", ttlSeconds: 60)
            try await centre.withClient { client in
                var count = 0
                repeat {
                    let asked = ContinuousClock.now
                    let _: TokenAnswer = try await client.ask(.issueToken, request)
                    input.yield((ContinuousClock.now - asked) / .milliseconds(1))
                    try await Task.sleep(for: .milliseconds(Self.pauses[count % Self.pauses.count]))
                    count += 1
                } while !isIn.isSet
            }
        }
        input.finish()
        return Samples(await times.reduce(into: []) { $0.append($1) })
    }

    /// Returns the processor time of a plain insert: a card as one row with a unique index of sender and id, and 500
    /// rows in a synced commit.
    private func secondsOfPlainInsert(_ file: String) throws -> Double {
        let path = stage.path("plain.sqlite")
        defer { ScratchStore.remove(path) }
        let cards = try Load.lines(file, limit: backlog)
        let table = "CREATE TABLE card(sender TEXT NOT NULL, id TEXT NOT NULL, bytes BLOB NOT NULL, UNIQUE(sender, id))"
        let store = try ScratchStore.open(path, tables: [table])
        let names = cards.indices.map { (sender: "KZ-75-ADM-\($0 % 20)", id: "kz-75-all-\($0)") }
        let begun = clock()
        for first in stride(from: 0, to: cards.count, by: 500) {
            try store.transaction { connection in
                let insert = try connection.statement("INSERT INTO card(sender, id, bytes) VALUES(?, ?, ?)")
                for place in first..<min(first + 500, cards.count) {
                    try insert.run(names[place].sender, names[place].id, cards[place])
                }
            }
            if store.logGrowth >= 4 * DatabaseFile.logStep { try store.checkpoint() }
        }
        try store.close()
        return Double(clock() - begun) / 1_000_000 / Double(cards.count)
    }

    // MARK: Voters

    private func newVoters(of centre: StageNode) async throws -> [Figure] {
        BenchRun.showStep("large: two new voters")
        let bytes = try SmallFile.length(centre.store) + SmallFile.length(centre.directory + "/index.sqlite")
        try centre.start()
        let begun = ContinuousClock.now
        _ = try await stage.centreOfThree(from: centre)
        let seconds = (ContinuousClock.now - begun) / .seconds(1)
        return [
            Figure(.large, "two new voters, from their join until they vote", seconds, "s"),
            Figure(.large, "store and index that each has copied", Double(bytes) / 1_000_000, "MB"),
        ]
    }
}
