import Client
import Contract
import Foundation
import Terminal

/// Compares the processor time in which a centre applies cards with the time in which it derives all of them again.
struct DeriveBench {
    let stage: Stage
    let sizes: BenchSizes

    func run() async throws -> [Figure] {
        BenchRun.showStep("derive: \(sizes.catchup) cards are applied")
        let centre = try stage.centre()
        let territory = try stage.territory("KZ-75", of: centre)
        let file = try stage.documents("KZ-75", count: sizes.catchup, seed: 3)
        // The cards arrive as a backlog, which is the cheapest way to apply them.
        centre.end()
        let applying = try await territory.withClient { client in
            _ = try await Load.stream(file, count: sizes.catchup, to: client)
            try centre.start()
            return try await seconds(of: centre) {
                try await NationBench.awaitEmptyBacklog(client)
            }
        }
        territory.end()
        BenchRun.showStep("derive: two editions")
        // Each account gets a state, and the calendar a day. So all cards and all account entries are derived.
        let whole = try await seconds(of: centre) {
            try await stage.enactEdition(
                from: "2024-01-02", dated: "2024-01-02", at: centre,
                changing: [
                    ("account_types.json", #""states":[["#, #""states":[["UNUSED","unused","бос","пусто",1,1],["#),
                    ("calendar.json", #""days":["#, #""days":[["2023-12-29","holiday","Day","Күн","День"],"#),
                ])
            // A small store can finish before the status is read.
            if sizes.catchup >= 10_000, try await !isDeriving(centre) {
                throw Failure("The edition started no derivation.")
            }
        }
        let names = try await seconds(of: centre) {
            try await stage.enactEdition(
                from: "2024-01-03", dated: "2024-01-03", at: centre,
                changing: [("forms.json", #""labels":[""#, #""labels":["New "#)])
        }
        let perCard = 1_000_000 / Double(sizes.catchup)
        // Each edition is checked and loaded, whatever the number of cards.
        let deriving = whole - names
        return [
            Figure(.derive, "applying a card", applying * perCard, "µs of CPU"),
            Figure(.derive, "deriving it again", deriving * perCard, "µs of CPU"),
            Figure(.derive, "deriving, as a share of applying", 100 * deriving / applying, "%"),
            Figure(.derive, "an edition with other names", names, "s of CPU"),
        ]
    }

    /// Returns the processor time of a node during some work, and afterwards until the node is idle.
    private func seconds(of node: StageNode, _ work: () async throws -> Void) async throws -> Double {
        let before = try node.processorSeconds()
        try await work()
        var last = try node.processorSeconds()
        for _ in 0..<Self.longestWaitSeconds {
            try await Task.sleep(for: .seconds(1))
            let now = try node.processorSeconds()
            if now - last < 0.04, try await !isDeriving(node) { return last - before }
            last = now
        }
        throw Failure("The centre did not become idle.", remedy: "Run the case with a smaller --count.")
    }

    private func isDeriving(_ node: StageNode) async throws -> Bool {
        let status: NodeStatusAnswer = try await node.withClient { try await $0.ask(.showNode) }
        return status.derivedPercent != nil
    }

    private static let longestWaitSeconds = 3_600
}
