import Foundation
import Law

/// Measures twenty territories that reconnect at the same time, each with its own backlog.
///
/// The 21 nodes share the machine, so only the centre's processor time shows the capacity of a centre.
struct ManyBench {
    let stage: Stage
    let sizes: BenchSizes

    static let territories = 20
    /// Longest pause of a node between two attempts to connect.
    static let longestDialPause = Duration.seconds(6)
    /// Frequent status requests of twenty clients would take the processor from the nodes.
    private static let pollPause = Duration.milliseconds(500)

    static func territoryCodes() throws -> [String] {
        Array(try Catalogue.embedded().newest.regions.map(\.code).sorted().prefix(territories))
    }

    func run() async throws -> [Figure] {
        let codes = try Self.territoryCodes()
        BenchRun.showStep("a centre and \(codes.count) territories, \(sizes.each) documents each")
        let centre = try stage.centre()
        let seats = try codes.map { try stage.territory($0, of: centre) }
        for seat in seats { seat.end() }
        centre.end()
        for (seat, code) in zip(seats, codes) {
            let file = try stage.documents(code, count: sizes.each, seed: 11)
            try seat.start()
            try await seat.withClient { _ = try await Load.stream(file, count: sizes.each, to: $0) }
        }
        BenchRun.showStep("all territories reconnect")
        // Nodes dial at different times. They are suspended until the pause of each one is over, so that all dial at
        // once.
        for seat in seats { seat.suspend() }
        try centre.start()
        try await Task.sleep(for: Self.longestDialPause)
        let processorAtStart = try centre.processorSeconds()
        for seat in seats { seat.resume() }
        let begun = ContinuousClock.now
        let ends = try await withThrowingTaskGroup(of: Double.self) { tasks in
            for seat in seats {
                tasks.addTask {
                    try await seat.withClient { client in
                        try await NationBench.untilTrue("an empty backlog of \(seat.name)", every: Self.pollPause) {
                            try await NationBench.log(client).backlog == 0
                        }
                    }
                    return (ContinuousClock.now - begun) / .seconds(1)
                }
            }
            return try await tasks.reduce(into: []) { $0.append($1) }.sorted()
        }
        let processor = try centre.processorSeconds() - processorAtStart
        let documents = Double(sizes.each * seats.count)
        let memory = try centre.memory()
        for seat in seats + [centre] { seat.end() }
        let (first, last) = (ends[0], ends[ends.count - 1])
        return [
            Figure(.many, "centre's processor time per document", 1_000_000 * processor / documents, "µs"),
            Figure(.many, "all backlogs, with all nodes on this machine", documents / last, "documents/s"),
            Figure(.many, "the first has sent all after", first, "s"),
            Figure(.many, "the last has sent all after", last, "s"),
            Figure(.many, "last to finish, of the first", last / first, "times", goal: .atMost(1.5)),
            Figure(.many, "centre's memory at most", memory.peak, "MB", goal: .atMost(300)),
        ]
    }
}
