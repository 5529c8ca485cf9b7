import Contract
import Foundation
import Generator
import NodeBase
import Records
import Roles
import Storage
import Terminal
import Vault

/// Measures starts and questions of a centre whose search index is as large as that of many more cards.
///
/// With the store, only the index makes a start longer. Its rows are random ones, so hundreds of millions are made in
/// minutes instead of days.
struct StartsBench {
    let stage: Stage
    let sizes: BenchSizes

    /// Real cards, about whose persons the benchmark asks.
    private static let cards = 5_000
    private static let queries = 200
    private static let rounds = 3
    /// Search terms of a hundred cards, as in the index of 100,000 generated ones.
    private static let termsOfHundred = 656
    private static let cardsAtOnce = 10_000

    func run() async throws -> [Figure] {
        BenchRun.showStep("starts: a centre with an index of \(sizes.starts) cards")
        let centre = try stage.centre()
        let territory = try stage.territory("KZ-75", of: centre)
        let file = try stage.documents("KZ-75", count: Self.cards, seed: 31)
        try await territory.withClient { client in
            _ = try await Load.stream(file, count: Self.cards, to: client)
            try await NationBench.awaitEmptyBacklog(client)
        }
        territory.end()
        centre.end()
        try Self.fillIndex(of: centre, cards: sizes.starts)
        let starts = try (0..<Self.rounds).map { _ in try centre.restart() }
        let persons = try NationBench.numbers(in: [file])
        let answers = try await centre.withClient {
            try await NationBench.findPersons(persons, queries: Self.queries, $0)
        }
        let memory = try centre.memory()
        centre.end()
        // The terms of a card alone take over 100 bytes.
        guard Double(try SmallFile.length(NodeDirectory(centre.directory).index)) > 100 * Double(sizes.starts) else {
            throw Failure("The centre has replaced the padded index.")
        }
        return [
            Figure(
                .starts, "start after an orderly stop", "s", rounds: starts,
                goal: .atMost(sizes.starts > 10_000_000 ? 5 : 1)),
            Figure(.starts, "person by IIN, p50", answers.median, "ms"),
            Figure(.starts, "person by IIN, p99", answers.p99, "ms", goal: .atMost(10)),
            Figure(.starts, "memory at most", memory.peak, "MB"),
        ]
    }

    /// Adds rows of cards that do not exist to the index of a stopped centre.
    static func fillIndex(of centre: StageNode, cards: Int) throws {
        let directory = NodeDirectory(centre.directory)
        let index = try NodeIndex(path: directory.index, owner: try NodeConfiguration.load(directory).owner)
        var random = SeededRandom(seed: 1)
        var made = 0
        while made < cards {
            let count = min(Self.cardsAtOnce, cards - made)
            let documents = (0..<count).map { _ in
                let record = RecordID(high: random.next(), low: random.next())
                let at = LogAddress(packed: Int64(random.next() >> 2))
                return NodeIndex.Document(
                    identity: record,
                    known: KnownDocument(
                        at: at, content: nil, record: record, opening: at, number: Serial(year: 2000, serial: 1),
                        kind: "made for the benchmark"),
                    terms: [])
            }
            let terms = (0..<count * Self.termsOfHundred / 100).map { _ in
                NodeIndex.Term(token: Token(high: random.next(), low: random.next()), value: random.next())
            }
            try index.insert(documents, terms: terms, upTo: [])
            while try index.work() {}
            made += count
        }
        try index.close()
    }
}
