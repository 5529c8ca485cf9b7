import Client
import Contract
import Foundation
import Terminal

/// Measures the Raft log of a centre with three voters, and etcd under the same load. Both use TLS between their nodes,
/// sync every commit, and get their requests from `h2load` over TCP. They take turns within one run.
///
/// The centre is asked for a person, with reasons of 1 KB. It searches, and answers when the look is sealed, stored on
/// a quorum and applied. etcd gets values of the same size over gRPC.
struct CentreBench {
    let stage: Stage
    let sizes: BenchSizes

    static let clients = 64
    static let bytes = 1000
    static let rounds = 5

    private struct Round {
        var many: (latencies: Samples, rate: Double)
        var one: (latencies: Samples, rate: Double)
    }

    func run() async throws -> [Figure] {
        guard PeerProgram.find("h2load") != nil else {
            Console.say("The case centre is left out: it needs h2load (Debian: nghttp2-client).")
            return []
        }
        BenchRun.showStep("starting a centre of three nodes")
        stage.servesNetwork = true
        let nodes = try await stage.centreOfThree()
        var ours: [Round] = []
        var theirs: [Round] = []
        let peer = EtcdPeer.isInstalled ? try EtcdPeer(on: stage, nodes: 3) : nil
        if peer == nil { BenchRun.showStep(EtcdPeer.missing) }
        let (many, few) = (sizes.commits, max(200, sizes.commits / 20))
        for round in 1...Self.rounds {
            BenchRun.showStep("round \(round) of \(Self.rounds)")
            ours.append(
                Round(
                    many: try await look(count: many, clients: Self.clients, nodes),
                    one: try await look(count: few, clients: 1, nodes)))
            guard let peer else { continue }
            theirs.append(
                Round(
                    many: try await peer.put(count: many, bytes: Self.bytes, clients: Self.clients),
                    one: try await peer.put(count: few, bytes: Self.bytes, clients: 1)))
        }
        return figures(ours, theirs)
    }

    private func look(
        count: Int, clients: Int, _ nodes: [StageNode]
    ) async throws -> (latencies: Samples, rate: Double) {
        // Random letters cannot be compressed, so the entry is as large as the value that etcd gets.
        let reason = String(decoding: (0..<Self.bytes / 2).map { _ in UInt8.random(in: 97...122) }, as: UTF8.self)
        let question = JSONValue.members([
            "iin": .string("900101300126"), "basis": .string(reason), "purpose": .string(String(reason.reversed())),
        ])
        return try NetworkLoad(folder: stage.folder).repeating(
            question.bytes(), to: try await leader(of: nodes).address + "/v1/persons/find",
            options: ["--h1", "-H", "content-type: application/json"], count: count, clients: clients)
    }

    private func leader(of nodes: [StageNode]) async throws -> StageNode {
        for _ in 0..<300 {
            for node in nodes {
                let status = try await node.withClient { try JSONReader.read(try await $0.bytes(.showNode)) }
                if status["health"]?["group"]?["leads"] == .bool(true) { return node }
            }
            try await Task.sleep(for: .milliseconds(100))
        }
        throw Failure("The centre has no leader after 30 seconds.")
    }

    private func figures(_ ours: [Round], _ theirs: [Round]) -> [Figure] {
        func figure(
            _ name: String, _ unit: String, goal: (Double) -> Figure.Goal? = { _ in nil }, _ value: (Round) -> Double
        ) -> Figure {
            Figure(
                .centre, name, unit, rounds: ours.map(value), beside: "etcd, three nodes", theirs.map(value),
                goal: goal)
        }
        return [
            figure("64 clients, 1 KB", "commits/s", goal: { .atLeast($0) }, { $0.many.rate }),
            figure("64 clients, p50", "ms") { $0.many.latencies.median },
            figure("64 clients, p99", "ms") { $0.many.latencies.p99 },
            figure("1 client, p50", "ms") { $0.one.latencies.median },
            figure("1 client, p99", "ms") { $0.one.latencies.p99 },
        ]
    }
}
