import Foundation
import NodeBase
import Replication
import Terminal

/// Measures the Raft log of a centre with three voters, and etcd under the same load. Both use TLS between their nodes
/// and sync every commit. They take turns within one run.
///
/// The leader runs in this process and gets notes of 1 KB at the interface of `Node`, as from a portal. Each note is
/// sealed, proposed, stored on a quorum, applied and written to the journal before it is acknowledged. etcd gets values
/// of the same size over gRPC.
struct CentreBench {
    let stage: Stage
    let sizes: BenchSizes

    static let clients = 64
    static let bytes = 1024
    static let rounds = 5

    private struct Round {
        var many: (latencies: Samples, rate: Double)
        var one: (latencies: Samples, rate: Double)
    }

    func run() async throws -> [Figure] {
        BenchRun.showStep("starting a centre of three nodes")
        let names = try await stage.centreOfThree()
        var ours: [Round] = []
        var theirs: [Round] = []
        let peer = EtcdPeer.isInstalled ? try EtcdPeer(on: stage, nodes: 3) : nil
        if peer == nil { BenchRun.showStep(EtcdPeer.missing) }
        try await stage.withNode(names[0]) { node in
            guard let journal = node as? any JournalWriting else {
                throw Failure("\(names[0].name) is no node of the centre.")
            }
            try await stage.makeLeader(names[0], journal, through: names[1])
            for round in 1...Self.rounds {
                BenchRun.showStep("round \(round) of \(Self.rounds)")
                ours.append(
                    Round(
                        many: try await commit(sizes.commits, clients: Self.clients, journal),
                        one: try await commit(max(200, sizes.commits / 20), clients: 1, journal)))
                guard let peer else { continue }
                theirs.append(
                    Round(
                        many: try await peer.put(count: sizes.commits, bytes: Self.bytes, clients: Self.clients),
                        one: try await peer.put(count: max(200, sizes.commits / 20), bytes: Self.bytes, clients: 1)))
            }
        }
        for node in names { node.end() }
        return figures(ours, theirs)
    }

    private func commit(
        _ count: Int, clients: Int, _ journal: any JournalWriting
    ) async throws -> (latencies: Samples, rate: Double) {
        // Random text cannot be compressed, so the entry is as large as the value that etcd gets.
        let note = String(decoding: (0..<Self.bytes).map { _ in UInt8.random(in: 33...126) }, as: UTF8.self)
        return try await Load.clients(clients, count: count) { _ in try await journal.commit(note: note) }
    }

    private func figures(_ ours: [Round], _ theirs: [Round]) -> [Figure] {
        func figure(
            _ name: String, _ unit: String, goal: (Double) -> Figure.Goal?, _ value: (Round) -> Double
        ) -> Figure {
            Figure(
                .centre, name, unit, rounds: ours.map(value), beside: "etcd, three nodes", theirs.map(value),
                goal: goal)
        }
        return [
            figure("64 clients, 1 KB", "commits/s", goal: { .atLeast(1.5 * $0) }, { $0.many.rate }),
            figure("64 clients, p50", "ms", goal: { .atMost($0) }, { $0.many.latencies.median }),
            figure("64 clients, p99", "ms", goal: { .atMost($0) }, { $0.many.latencies.p99 }),
            figure("1 client, p50", "ms", goal: { .atMost(1.5 * $0) }, { $0.one.latencies.median }),
            figure("1 client, p99", "ms", goal: { .atMost(1.5 * $0) }, { $0.one.latencies.p99 }),
        ]
    }
}

extension JournalWriting {
    /// Commits one entry of the journal.
    func commit(note: String) async throws(NodeError) {
        try await writeJournal("bench", terms: note, Caller(officer: "bench"))
    }
}
