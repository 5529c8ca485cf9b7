import Foundation
import Terminal

/// Measures a territory beside other stores on the same disk. They take turns in each round, store cards of the same
/// size, and sync every commit.
struct PeersBench {
    let stage: Stage
    let sizes: BenchSizes

    static let rounds = 5
    private static let programs = ["etcd", "etcdctl", "h2load", "initdb", "postgres", "pgbench", "psql"]

    /// Speed of one store in one round.
    private struct Speed {
        /// Cards per second in one stream; nil for etcd, which has no streams.
        var stream: Double?
        /// Cards per second of many clients, with a commit for each card.
        var many: Double
        /// Median milliseconds of one client.
        var one: Double
    }

    private struct Round {
        var own: Speed
        var sqlite: Speed
        var etcd: Speed
        var postgres: Speed
    }

    func run() async throws -> [Figure] {
        let missing = Self.programs.filter { PeerProgram.find($0) == nil }
        guard missing.isEmpty else {
            throw Failure(
                "These programs are not installed: \(missing.joined(separator: ", ")). Nothing was measured.",
                remedy: "On Debian: apt-get install etcd-server etcd-client nghttp2-client postgresql")
        }
        BenchRun.showStep("peers: starting a territory, etcd and PostgreSQL")
        let centre = try stage.centre()
        let territory = try stage.territory("KZ-75", of: centre)
        centre.end()
        let etcd = try EtcdPeer(on: stage, nodes: 1)
        let postgres = try await PostgresPeer(on: stage)
        var rounds: [Round] = []
        for round in 1...Self.rounds {
            BenchRun.showStep("peers: round \(round) of \(Self.rounds)")
            rounds.append(try await measure(round, territory, etcd, postgres))
        }
        return figures(rounds, beside: "plain SQLite, one writer", \.sqlite)
            + figures(rounds, beside: "etcd, one node", \.etcd) + figures(rounds, beside: "PostgreSQL", \.postgres)
    }

    private func measure(
        _ round: Int, _ territory: StageNode, _ etcd: EtcdPeer, _ postgres: PostgresPeer
    ) async throws -> Round {
        let clients = TerritoryBench.clients
        let (many, few) = (clients * max(1, sizes.peers / 64), max(100, sizes.peers / 40))
        let file = try stage.documents("KZ-75", count: sizes.peers, seed: 60 + round)
        let cards = try Load.lines(
            stage.documents("KZ-75", count: many + few, seed: 80 + round), limit: many + few)
        let bytes = cards.reduce(0) { $0 + $1.count } / cards.count
        let own = try await territory.withClient { client in
            Speed(
                stream: try await Load.stream(file, count: sizes.peers, to: client).rate,
                many: try await Load.singles(Array(cards.prefix(many)), clients: clients, to: client).rate,
                one: try await Load.singles(Array(cards.dropFirst(many)), clients: 1, to: client).latencies.median)
        }
        let etcdSpeed = Speed(
            many: try await etcd.put(count: many, bytes: bytes, clients: clients).rate,
            one: try await etcd.put(count: few, bytes: bytes, clients: 1).latencies.median)
        let postgresSpeed = Speed(
            stream: try postgres.copy(file, count: sizes.peers),
            many: try postgres.insert(count: many, bytes: bytes, clients: clients).rate,
            one: try postgres.insert(count: few, bytes: bytes, clients: 1).latencies.median)
        territory.end()
        let stored = Double(round * (sizes.peers + cards.count))
        let inserted = stored / (try MachineLimits.secondsToInsert(rowsOf: territory.store, in: stage.folder))
        let commits = try MachineLimits.commits(of: Array(cards.dropFirst(many)), in: stage.folder)
        try territory.start()
        return Round(
            own: own, sqlite: Speed(stream: inserted, many: commits.rate, one: commits.latencies.median),
            etcd: etcdSpeed, postgres: postgresSpeed)
    }

    private func figures(_ rounds: [Round], beside other: String, _ store: (Round) -> Speed) -> [Figure] {
        let others = rounds.map(store)
        func figure(_ name: String, _ unit: String, _ value: (Speed) -> Double?) -> Figure {
            Figure(
                .peers, name, unit, rounds: rounds.compactMap { value($0.own) }, beside: other,
                others.compactMap(value))
        }
        let figures = [
            figure("one stream", "documents/s") { $0.stream },
            figure("\(TerritoryBench.clients) clients", "documents/s") { $0.many },
            figure("1 client, p50", "ms") { $0.one },
        ]
        return figures.filter { $0.limit != nil }
    }
}
