import Client
import Contract
import Foundation

/// Measures how long a new node needs to restore a territory's shard from the centre after a lost disk.
struct RebuildBench {
    let stage: Stage
    let sizes: BenchSizes

    func run() async throws -> [Figure] {
        BenchRun.showStep("rebuild: a territory of \(sizes.rebuild) records loses its disk")
        let centre = try stage.centre()
        let lost = try stage.territory("KZ-75", of: centre)
        let file = try stage.documents("KZ-75", count: sizes.rebuild, seed: 21)
        let last = try await lost.withClient { client in
            let stream = try await Load.stream(file, count: sizes.rebuild, to: client)
            try await NationBench.awaitEmptyBacklog(client)
            return stream.lastNumber
        }
        lost.end()
        try FileManager.default.removeItem(atPath: lost.directory)
        let begun = ContinuousClock.now
        let node = try stage.territory("KZ-75", of: centre, number: 2)
        let ready = ContinuousClock.now
        return try await node.withClient { client in
            // The node reopens all its files when the downlink is complete, and answers no request during that time.
            try await NationBench.untilTrue("the shard to be whole") {
                let status: NodeStatusAnswer? = try? await client.ask(.showNode)
                return status?.seating?.state == "restored"
            }
            // The downlink is restored, too, when the node knows the last document's confirmed number again.
            try await NationBench.untilTrue("the last receipt") {
                let record: RecordAnswer? = try? await client.ask(.showRecord, of: ["number": last])
                return record?.number != nil
            }
            let whole = ContinuousClock.now
            let memory = (centre: try centre.memory(), territory: try node.memory())
            for ended in [node, centre] { ended.end() }
            let seconds = (whole - begun) / .seconds(1)
            return [
                Figure(
                    .rebuild, "whole again, for each 200 000 records", seconds * 200_000 / Double(sizes.rebuild), "s",
                    goal: .atMost(30)),
                Figure(.rebuild, "whole again, all of them", seconds, "s"),
                Figure(.rebuild, "documents are taken again after", (ready - begun) / .seconds(1), "s"),
                Figure(.rebuild, "centre's memory at most", memory.centre.peak, "MB", goal: .atMost(300)),
                Figure(.rebuild, "territory's memory at most", memory.territory.peak, "MB", goal: .atMost(250)),
            ]
        }
    }
}
