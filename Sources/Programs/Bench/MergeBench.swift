import Foundation
import Node
import NodeBase
import Terminal

/// Measures how fast a territory merges corrections by other authors: in memory, and into a full shard.
///
/// The territory's node runs in this process. It gets the corrections through the interface for receipts on files.
struct MergeBench {
    let stage: Stage
    let sizes: BenchSizes

    func run() async throws -> [Figure] {
        BenchRun.showStep("merge: a shard of \(sizes.merge) records")
        let centre = try stage.centre()
        let territory = try stage.territory("KZ-75", of: centre)
        centre.end()
        let file = try stage.documents("KZ-75", count: sizes.merge, seed: 41)
        try await territory.withClient { _ = try await Load.stream(file, count: sizes.merge, to: $0) }
        var rates: [(memory: MergeRate, stored: MergeRate)] = []
        try await stage.withNode(territory) { node in
            guard let shard = node as? any ShardAccess else {
                throw Failure("\(territory.name) is no node of a territory.")
            }
            let load = MergeLoad(shard: shard, catalogue: node.catalogue)
            BenchRun.showStep("merge: \(sizes.corrections) corrections")
            rates.append(
                (
                    try await load.mergeInMemory(corrections: sizes.corrections),
                    try await load.mergeStored(corrections: sizes.corrections)
                ))
        }
        guard let (memory, stored) = rates.first else { throw Failure("Nothing was merged.") }
        return [
            Figure(
                .merge, "in memory, one core", memory.fieldsPerSecond, "field corrections/s", goal: .atLeast(300_000)),
            Figure(
                .merge, "into the stored shard", stored.fieldsPerSecond, "field corrections/s", goal: .atLeast(60_000)),
            Figure(
                .merge, "into the stored shard, whole corrections", Double(stored.corrections) / stored.seconds,
                "documents/s"),
            Figure(
                .merge, "fields of a correction", Double(stored.fields) / Double(stored.corrections), "on average"),
        ]
    }
}
