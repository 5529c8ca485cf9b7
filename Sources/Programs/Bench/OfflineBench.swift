import Client
import Contract
import Foundation
import Synchronization
import Terminal

/// Measures a territory that reconnects with a large backlog, while officers still search for persons.
struct OfflineBench {
    let stage: Stage
    let sizes: BenchSizes

    /// Number of documents in the goal, and the seconds allowed for them.
    static let goalDocuments = 1_000_000.0
    static let goalSeconds = 90.0
    /// Documents that the centre has before. The queries search for their persons.
    static let known = 20_000
    static let quietQuestions = 1_000
    /// Pause between two queries.
    static let pause = Duration.milliseconds(20)

    func run() async throws -> [Figure] {
        let centre = try stage.centre()
        let other = try stage.territory("KZ-71", of: centre)
        let territory = try stage.territory("KZ-75", of: centre)
        territory.end()
        let heldFile = try stage.documents("KZ-71", count: Self.known, seed: 31)
        try await other.withClient { client in
            _ = try await Load.stream(heldFile, count: Self.known, to: client)
            try await NationBench.awaitEmptyBacklog(client)
        }
        other.end()
        let persons = try NationBench.numbers(in: [heldFile])
        guard !persons.isEmpty else { throw Failure("No generated document names an IIN.") }
        BenchRun.showStep("offline: \(Self.quietQuestions) queries without other work")
        let quiet = try await centre.withClient { client in
            try await Self.questions(persons, client, until: { $0 == Self.quietQuestions })
        }
        BenchRun.showStep("offline: as many queries while other threads use every core")
        let spinning = try await centre.withClient { client in
            let isEnough = Flag()
            defer { isEnough.set() }
            for _ in 0..<ProcessInfo.processInfo.activeProcessorCount { Self.spin(until: isEnough) }
            return try await Self.questions(persons, client, until: { $0 == Self.quietQuestions })
        }
        centre.end()
        BenchRun.showStep("offline: \(sizes.offline) documents registered offline")
        try territory.start()
        let file = try stage.documents("KZ-75", count: sizes.offline, seed: 32)
        return try await territory.withClient { client in
            let stream = try await Load.stream(file, count: sizes.offline, to: client)
            BenchRun.showStep("offline: the centre starts and receives the backlog")
            try centre.start()
            let begun = ContinuousClock.now
            let isIn = Flag()
            let (asked, seconds) = try await centre.withClient { questioner in
                async let meanwhile = Self.questions(persons, questioner) { _ in isIn.isSet }
                let seconds: Double
                do {
                    seconds = try await Self.secondsUntilIn(client, last: stream.lastNumber, since: begun)
                } catch {
                    isIn.set()
                    throw error
                }
                isIn.set()
                return (try await meanwhile, seconds)
            }
            let memory = (centre: try centre.memory(), territory: try territory.memory())
            for node in [territory, centre] { node.end() }
            return figures(quiet: quiet, spinning: spinning, meanwhile: asked, seconds: seconds, memory)
        }
    }

    /// A signal to stop measuring.
    final class Flag: Sendable {
        private let state = Atomic(false)
        var isSet: Bool { state.load(ordering: .relaxed) }
        func set() { state.store(true, ordering: .relaxed) }
    }

    /// Keeps a core busy, but yields it to any other thread.
    private static func spin(until isEnough: Flag) {
        Thread.detachNewThread {
            setpriority(__priority_which_t(PRIO_PROCESS.rawValue), 0, 19)
            while !isEnough.isSet {}
        }
    }

    /// Returns the seconds until the centre has acknowledged all documents and the last confirmed number has arrived.
    private static func secondsUntilIn(
        _ client: Client, last: String, since begun: ContinuousClock.Instant
    ) async throws -> Double {
        try await NationBench.awaitEmptyBacklog(client)
        try await NationBench.untilTrue("the last receipt") {
            let record: RecordAnswer = try await client.ask(.showRecord, of: ["number": last])
            return record.number != nil
        }
        return (ContinuousClock.now - begun) / .seconds(1)
    }

    /// Sends queries one after the other, with a pause between them.
    ///
    /// - Returns: milliseconds of each query.
    private static func questions(
        _ persons: [String], _ client: Client, until isEnough: @Sendable (Int) -> Bool
    ) async throws -> Samples {
        var latencies: [Double] = []
        repeat {
            latencies.append(
                try await NationBench.findPerson(persons[latencies.count * 7919 % persons.count], client))
            try await Task.sleep(for: pause)
        } while !isEnough(latencies.count)
        return Samples(latencies)
    }

    private func figures(
        quiet: Samples, spinning: Samples, meanwhile: Samples, seconds: Double,
        _ memory: (centre: (peak: Double, now: Double), territory: (peak: Double, now: Double))
    ) -> [Figure] {
        let scale = Self.goalDocuments / Double(sizes.offline)
        return [
            Figure(
                .offline, "all in, for each million documents", seconds * scale, "s", goal: .atMost(Self.goalSeconds)),
            Figure(.offline, "all in, all of them", seconds, "s"),
            Figure(.offline, "centre's memory at most", memory.centre.peak, "MB", goal: .atMost(300)),
            Figure(.offline, "territory's memory at most", memory.territory.peak, "MB", goal: .atMost(250)),
            Figure(.offline, "person by IIN, quiet, p50", quiet.median, "ms"),
            Figure(.offline, "person by IIN, quiet, p99", quiet.p99, "ms"),
            Figure(.offline, "person by IIN meanwhile, p50", meanwhile.median, "ms"),
            Figure(
                .offline, "person by IIN meanwhile, p99", meanwhile.p99, "ms",
                limit: .init(name: "the same while every core spins", value: spinning.p99)),
            Figure(.offline, "p99 meanwhile, of the quiet one", meanwhile.p99 / quiet.p99, "times", goal: .atMost(2)),
        ]
    }
}
