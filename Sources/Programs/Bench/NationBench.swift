import Client
import Contract
import Foundation
import Terminal

/// Measures a centre that applies a backlog and then answers national queries.
struct NationBench {
    let stage: Stage
    let sizes: BenchSizes

    static let queries = 1_000
    static let others = ["KZ-71", "KZ-10"]

    func run(_ cases: Set<BenchCase>) async throws -> [Figure] {
        BenchRun.showStep("a centre and \(Self.others.count + 1) territories")
        let centre = try stage.centre()
        let territory = try stage.territory("KZ-75", of: centre)
        let others = try Self.others.map { try stage.territory($0, of: centre) }
        // They join first, so that only the backlog is in progress during the measurement.
        for node in others { node.end() }
        let file = try stage.documents("KZ-75", count: sizes.catchup, seed: 3)
        var caught = try await catchUp(centre, territory, file)
        var files = [file]
        var national: [Figure] = []
        if cases.contains(.person) {
            files += try await fill(others, from: sizes.catchup, to: sizes.nation, seed: 4)
            national = try await centre.withClient { try await persons($0, Self.numbers(in: files)) }
        }
        var documents = files.count > 1 ? sizes.nation : sizes.catchup
        if cases.contains(.accounts) {
            _ = try await fill(others, from: documents, to: sizes.accounts, seed: 14)
            documents = max(documents, sizes.accounts)
        }
        for node in [centre, territory] + others { node.end() }
        if cases.contains(.accounts) {
            national += try await AccountsBench(centre: centre, documents: documents).run()
        }
        BenchRun.showStep("measuring the machine's limits")
        let inserted = Double(documents) / (try MachineLimits.secondsToInsert(rowsOf: centre.store, in: stage.folder))
        let syncs = try MachineLimits.syncsPerSecond(in: stage.folder)
        for index in caught.indices where caught[index].unit == "documents/s" {
            caught[index].limit = .init(name: "plain SQLite insert of the centre's rows", value: inserted)
        }
        for index in national.indices where national[index].benchCase == BenchCase.person.rawValue {
            national[index].limit = .init(name: "one sync: the access entry's", value: 1000 / syncs)
        }
        return (cases.contains(.catchup) ? caught : []) + national
    }

    // MARK: Catch-up

    /// Registers documents while the centre is down. Then starts the centre and waits until all are applied and
    /// acknowledged.
    private func catchUp(_ centre: StageNode, _ territory: StageNode, _ file: String) async throws -> [Figure] {
        BenchRun.showStep("catchup: \(sizes.catchup) documents registered offline")
        centre.end()
        return try await territory.withClient { client in
            let stream = try await Load.stream(file, count: sizes.catchup, to: client)
            let before = try await Self.log(client).frontier
            let returned = ContinuousClock.now
            try centre.start()
            try await Self.untilTrue("the first batch") { try await Self.log(client).frontier > before }
            let begun = ContinuousClock.now
            try await Self.awaitEmptyBacklog(client)
            // The territory knows the last document's confirmed number, so the document is merged, accounted and
            // acknowledged.
            try await Self.untilTrue("the last receipt") {
                let record: RecordAnswer = try await client.ask(.showRecord, of: ["number": stream.lastNumber])
                return record.number != nil
            }
            let ended = ContinuousClock.now
            let status: NodeStatusAnswer = try await client.ask(.showNode)
            let size = try FileManager.default.attributesOfItem(atPath: file)[.size] as? Int ?? 0
            let memory = (centre: try centre.memory(), territory: try territory.memory())
            return [
                Figure(
                    .catchup, "applied and acknowledged", Double(sizes.catchup) / ((ended - begun) / .seconds(1)),
                    "documents/s"),
                Figure(
                    .catchup, "from the centre's start on", Double(sizes.catchup) / ((ended - returned) / .seconds(1)),
                    "documents/s"),
                Figure(.catchup, "reconnect to first batch", (begun - returned) / .seconds(1), "s"),
                Figure(
                    .catchup, "bytes on the network, both ways", 100 * Double(status.lineBytesSent) / Double(size),
                    "% of JSON", goal: .atMost(40)),
                Figure(.catchup, "centre's memory at most", memory.centre.peak, "MB", goal: .atMost(250)),
                Figure(.catchup, "territory's memory at most", memory.territory.peak, "MB", goal: .atMost(250)),
            ]
        }
    }

    static func log(_ client: Client) async throws -> (frontier: UInt64, backlog: UInt64) {
        let status: ClusterStatusAnswer = try await client.ask(.showStatus)
        guard case .territory(let territory) = status else {
            throw Failure("A territory answered as a centre.")
        }
        return (territory.frontier, territory.backlog)
    }

    /// Waits until the centre has all entries of a territory.
    static func awaitEmptyBacklog(_ client: Client) async throws {
        try await untilTrue("an empty backlog") { try await log(client).backlog == 0 }
    }

    /// Checks a condition repeatedly, for at most ten minutes.
    static func untilTrue(
        _ what: String, every pause: Duration = .milliseconds(20), _ holds: () async throws -> Bool
    ) async throws {
        for _ in 0..<Int(Duration.seconds(600) / pause) {
            if try await holds() { return }
            try await Task.sleep(for: pause)
        }
        throw Failure("Waited ten minutes without success for \(what).")
    }

    /// Registers documents at the other territories until the centre has `wanted` documents.
    ///
    /// - Returns: the files with these documents.
    private func fill(_ others: [StageNode], from held: Int, to wanted: Int, seed: Int) async throws -> [String] {
        BenchRun.showStep("filling the centre: \(wanted) documents")
        var files: [String] = []
        let rest = max(0, wanted - held)
        for (index, node) in others.enumerated() {
            let count = rest / others.count + (index < rest % others.count ? 1 : 0)
            guard count > 0 else { continue }
            let file = try stage.documents(Self.others[index], count: count, seed: seed + index)
            files.append(file)
            try node.start()
            try await node.withClient { client in
                _ = try await Load.stream(file, count: count, to: client)
                try await Self.untilTrue("an empty backlog of \(node.name)") { try await Self.log(client).backlog == 0 }
            }
            node.end()
        }
        return files
    }

    // MARK: Queries

    private func persons(_ client: Client, _ numbers: [String]) async throws -> [Figure] {
        BenchRun.showStep("person: \(Self.queries) queries")
        let samples = try await Self.findPersons(numbers, queries: Self.queries, client)
        return [
            Figure(.person, "by IIN, p50", samples.median, "ms"),
            Figure(.person, "by IIN, p99", samples.p99, "ms", goal: .atMost(10)),
        ]
    }

    /// Searches for registered persons, one after the other. Returns the milliseconds of each answer.
    static func findPersons(_ numbers: [String], queries: Int, _ client: Client) async throws -> Samples {
        guard !numbers.isEmpty else { throw Failure("No generated document names an IIN.") }
        var latencies: [Double] = []
        for query in 0..<queries {
            latencies.append(try await findPerson(numbers[query * 7919 % numbers.count], client))
        }
        return Samples(latencies)
    }

    /// Searches for a registered person.
    ///
    /// - Returns: milliseconds until the answer arrived.
    static func findPerson(_ iin: String, _ client: Client) async throws -> Double {
        let body = JSONValue.members([
            "iin": .string(iin), "basis": .string("benchmark"), "purpose": .string("measuring"),
        ])
        let asked = ContinuousClock.now
        let answer = try await client.bytes(.findPersons, body: body.bytes())
        let milliseconds = (ContinuousClock.now - asked) / .milliseconds(1)
        guard try !PersonFindAnswer(bytes: answer).subjects.isEmpty else {
            throw Failure("A registered person was not found by IIN.")
        }
        return milliseconds
    }

    /// Returns IINs from generated documents, spread over each file.
    static func numbers(in files: [String]) throws -> [String] {
        try files.flatMap { file in
            try Load.lines(file, limit: 40_000).enumerated().compactMap { position, line in
                position.isMultiple(of: 8) ? number(in: line) : nil
            }
        }
    }

    /// Returns the first IIN of a document.
    static func number(in line: [UInt8]) -> String? {
        line.firstRange(of: Array("\"iin\":\"".utf8)).map {
            String(decoding: line[$0.upperBound...].prefix(12), as: UTF8.self)
        }
    }
}
