import Foundation
import Terminal

/// Measures a territory beside other stores on the same disk. They take turns in each round, get cards of the same size
/// from stock programs over TCP, and sync every commit.
struct PeersBench {
    let stage: Stage
    let sizes: BenchSizes

    static let rounds = 5
    private static let programs = ["etcd", "etcdctl", "h2load", "wrk", "curl", "initdb", "postgres", "pgbench", "psql"]

    /// Cards per second of one store in one round.
    private struct Speed {
        /// Nil for etcd, which has no streams.
        var stream: Double?
        /// Many clients, with a commit for each card.
        var many: Double
        var one: Double
    }

    private struct Round {
        var own: Speed
        var etcd: Speed
        var postgres: Speed
    }

    func run() async throws -> [Figure] {
        let missing = Self.programs.filter { PeerProgram.find($0) == nil }
        guard missing.isEmpty else {
            throw Failure(
                "These programs are not installed: \(missing.joined(separator: ", ")). Nothing was measured.",
                remedy: "On Debian: apt-get install etcd-server etcd-client nghttp2-client wrk curl postgresql")
        }
        BenchRun.showStep("peers: starting a territory, etcd and PostgreSQL")
        stage.servesNetwork = true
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
        return figures(rounds, beside: "etcd, one node", \.etcd) + figures(rounds, beside: "PostgreSQL", \.postgres)
    }

    private func measure(
        _ round: Int, _ territory: StageNode, _ etcd: EtcdPeer, _ postgres: PostgresPeer
    ) async throws -> Round {
        let clients = TerritoryBench.clients
        let (many, few) = (clients * max(1, sizes.peers / 64), max(100, sizes.peers / 40))
        let file = try stage.documents("KZ-75", count: sizes.peers, seed: 60 + round)
        let (ofMany, ofOne) = (many + clients + 1, few + 2)
        let cards = try Load.lines(
            stage.documents("KZ-75", count: ofMany + ofOne, seed: 80 + round), limit: ofMany + ofOne)
        let bytes = cards.reduce(0) { $0 + $1.count } / cards.count
        let load = NetworkLoad(folder: stage.folder)
        return Round(
            own: Speed(
                stream: try load.stream(file, count: sizes.peers, to: territory.address),
                many: try load.submit(cards.prefix(ofMany), count: many, clients: clients, to: territory.address),
                one: try load.submit(cards.suffix(ofOne), count: few, clients: 1, to: territory.address)),
            etcd: Speed(
                many: try await etcd.put(count: many, bytes: bytes, clients: clients).rate,
                one: try await etcd.put(count: few, bytes: bytes, clients: 1).rate),
            postgres: Speed(
                stream: try postgres.copy(file, count: sizes.peers),
                many: try postgres.insert(count: many, bytes: bytes, clients: clients),
                one: try postgres.insert(count: few, bytes: bytes, clients: 1)))
    }

    private func figures(_ rounds: [Round], beside other: String, _ store: (Round) -> Speed) -> [Figure] {
        let others = rounds.map(store)
        func figure(_ name: String, _ value: (Speed) -> Double?) -> Figure {
            Figure(
                .peers, name, "documents/s", rounds: rounds.compactMap { value($0.own) }, beside: other,
                others.compactMap(value))
        }
        let figures = [
            figure("one stream") { $0.stream },
            figure("\(TerritoryBench.clients) clients") { $0.many },
            figure("1 client") { $0.one },
        ]
        return figures.filter { $0.limit != nil }
    }
}
