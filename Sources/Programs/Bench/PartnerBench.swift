import Contract
import Terminal

/// Measures what the second copy costs. A node with a partner and a node without one take turns, both without a line.
struct PartnerBench {
    let stage: Stage
    let sizes: BenchSizes

    private static let rounds = 5

    /// Values of one node in each round.
    private struct Rounds {
        var milliseconds: [Double] = []
        var rates: [Double] = []
    }

    func run() async throws -> [Figure] {
        BenchRun.showStep("two partners and a single node join, then their centre stops")
        let centre = try stage.centre()
        let single = try stage.territory("KZ-71", of: centre)
        let paired = try await stage.partners("KZ-75", of: centre)
        centre.end()
        var (alone, both) = (Rounds(), Rounds())
        for round in 1...Self.rounds {
            BenchRun.showStep("partner: round \(round) of \(Self.rounds)")
            try await measure(single, "KZ-71", round, &alone)
            try await measure(paired, "KZ-75", round, &both)
        }
        let other = "a territory of one node"
        return [
            Figure(.partner, "1 client, p50", "ms", rounds: both.milliseconds, beside: other, alone.milliseconds) {
                .atMost(2 * $0)
            },
            Figure(.partner, "a stream", "documents/s", rounds: both.rates, beside: other, alone.rates) {
                .atLeast(0.7 * $0)
            },
        ]
    }

    private func measure(_ node: StageNode, _ code: String, _ round: Int, _ values: inout Rounds) async throws {
        let few = max(20, sizes.peers / 50)
        let cards = try Load.lines(try stage.documents(code, count: few, seed: 2 * round), limit: few)
        let file = try stage.documents(code, count: sizes.peers, seed: 2 * round + 1)
        let (single, stream) = try await node.withClient { client in
            (
                try await Load.singles(cards, clients: 1, to: client),
                try await Load.stream(file, count: sizes.peers, to: client)
            )
        }
        guard stream.withOneCopy == 0 else {
            throw Failure("\(stream.withOneCopy) numbers had one copy, so the figures would be too good.")
        }
        values.milliseconds.append(single.latencies.median)
        values.rates.append(stream.rate)
    }
}
