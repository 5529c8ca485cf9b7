import Client
import Contract
import Foundation
import Terminal

/// Compares wanted checks in a cluster of three voters and twenty territories with puts on three etcd nodes. Both use
/// TLS between their nodes, sync every commit, and get their requests from `h2load` over TCP, in alternating rounds.
///
/// A territory forwards the check. The centre searches, commits an encrypted audit entry of 1 KB, and returns the
/// wanted notice. etcd commits a value of the same size, which its leader receives over gRPC.
struct CentreBench {
    let stage: Stage
    let sizes: BenchSizes

    static let clients = 64
    static let bytes = 1000
    static let rounds = 5
    private static let cards = 2_000
    private static let unknownIIN = "900101300126"

    private typealias Speed = (latencies: Samples, rate: Double)

    private struct Round {
        var many: Speed
        var one: Speed
        /// Rate of the cheapest commit: a check at the leader that finds no person.
        var directRate: Double
    }

    func run() async throws -> [Figure] {
        guard PeerProgram.find("h2load") != nil else {
            Console.say("The case centre is left out: it needs h2load (Debian: nghttp2-client).")
            return []
        }
        BenchRun.showStep("starting three voters and \(ManyBench.territories) territories")
        stage.servesNetwork = true
        let first = try stage.centre()
        let codes = try ManyBench.territoryCodes()
        let territories = try codes.map { try stage.territory($0, of: first) }
        let wanted = try await registerWantedPerson(in: codes[1], at: territories[1], checkedAt: territories[0])
        let nodes = try await stage.centreOfThree(from: first)
        var ours: [Round] = []
        var theirs: [Round] = []
        let peer = EtcdPeer.isInstalled ? try EtcdPeer(on: stage, nodes: 3) : nil
        if peer == nil { BenchRun.showStep(EtcdPeer.missing) }
        let (many, few) = (max(Self.clients, sizes.commits), max(200, sizes.commits / 20))
        for round in 1...Self.rounds {
            BenchRun.showStep("round \(round) of \(Self.rounds)")
            let leading = try await leader(of: nodes)
            try await require("wanted", of: wanted, at: territories[0])
            try await require("no_open_search", of: Self.unknownIIN, at: leading)
            ours.append(
                Round(
                    many: try check(wanted, at: territories[0], count: many, clients: Self.clients),
                    one: try check(wanted, at: territories[0], count: few, clients: 1),
                    directRate: try check(Self.unknownIIN, at: leading, count: many, clients: Self.clients).rate))
            guard let peer else { continue }
            let puts = try await peer.put(count: many, bytes: Self.bytes, clients: Self.clients)
            let single = try await peer.put(count: few, bytes: Self.bytes, clients: 1)
            theirs.append(Round(many: puts, one: single, directRate: puts.rate))
        }
        return figures(ours, theirs)
    }

    /// Registers generated cards. Returns the first IIN in them that a check at another territory reports as wanted.
    private func registerWantedPerson(
        in code: String, at territory: StageNode, checkedAt other: StageNode
    ) async throws -> String {
        let file = try stage.documents(code, count: Self.cards, seed: 61)
        try await territory.withClient { client in
            _ = try await Load.stream(file, count: Self.cards, to: client)
            try await NationBench.awaitEmptyBacklog(client)
        }
        let numbers = try Load.lines(file, limit: Self.cards).compactMap(NationBench.number)
        return try await other.withClient { client in
            for iin in numbers {
                let response = try JSONReader.read(try await client.bytes(.findPersons, body: Self.query(iin)))
                if response["wanted"]?["state"] == .string("wanted") { return iin }
            }
            throw Failure("The \(Self.cards) generated cards name no wanted person.")
        }
    }

    /// Checks one response, because `h2load` reads only the status.
    private func require(_ state: String, of iin: String, at node: StageNode) async throws {
        let response = try await node.withClient { try await $0.bytes(.findPersons, body: Self.query(iin)) }
        guard try JSONReader.read(response)["wanted"]?["state"] == .string(state) else {
            throw Failure("A check at \(node.name) did not return \(state).")
        }
    }

    private static func query(_ iin: String) -> [UInt8] {
        // Random letters cannot be compressed, so the entry is as large as the value that etcd gets.
        let reason = String(decoding: (0..<bytes / 2).map { _ in UInt8.random(in: 97...122) }, as: UTF8.self)
        return JSONValue.members([
            "iin": .string(iin), "basis": .string(reason), "purpose": .string(String(reason.reversed())),
        ]).bytes()
    }

    private func check(_ iin: String, at node: StageNode, count: Int, clients: Int) throws -> Speed {
        try NetworkLoad(folder: stage.folder).repeating(
            Self.query(iin), to: node.address + "/v1/persons/find",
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
            figure("miss at the leader, 64 clients", "commits/s", goal: { .atLeast($0) }, { $0.directRate }),
            figure("hit through a territory, 64 clients", "commits/s") { $0.many.rate },
            figure("hit, 64 clients, p50", "ms") { $0.many.latencies.median },
            figure("hit, 64 clients, p99", "ms") { $0.many.latencies.p99 },
            figure("hit, 1 client, p50", "ms") { $0.one.latencies.median },
            figure("hit, 1 client, p99", "ms") { $0.one.latencies.p99 },
        ]
    }
}
