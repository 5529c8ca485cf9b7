import Foundation
import Law

/// Measures twenty territories that reconnect at the same time, each with its own backlog.
struct ManyBench {
    let stage: Stage
    let sizes: BenchSizes

    static let territories = 20
    /// Longest pause of a node between two attempts to connect.
    static let longestDialPause = Duration.seconds(6)

    func run() async throws -> [Figure] {
        let edition = try Catalogue.embedded().newest
        let codes = edition.regions.map(\.code).sorted().prefix(Self.territories)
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
        for seat in seats { seat.resume() }
        let begun = ContinuousClock.now
        let ends = try await withThrowingTaskGroup(of: Double.self) { tasks in
            for seat in seats {
                tasks.addTask {
                    try await seat.withClient { client in
                        try await NationBench.untilTrue("an empty backlog of \(seat.name)") {
                            try await NationBench.log(client).backlog == 0
                        }
                    }
                    return (ContinuousClock.now - begun) / .seconds(1)
                }
            }
            return try await tasks.reduce(into: []) { $0.append($1) }.sorted()
        }
        let memory = try centre.memory()
        for seat in seats + [centre] { seat.end() }
        let (first, last) = (ends[0], ends[ends.count - 1])
        return [
            Figure(.many, "all backlogs taken in", Double(sizes.each * seats.count) / last, "documents/s"),
            Figure(.many, "the first has sent all after", first, "s"),
            Figure(.many, "the last has sent all after", last, "s"),
            Figure(.many, "last to finish, of the first", last / first, "times", goal: .atMost(1.5)),
            Figure(.many, "centre's memory at most", memory.peak, "MB", goal: .atMost(300)),
        ]
    }
}
