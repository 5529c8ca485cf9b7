import Foundation
import Law
import Terminal

/// Measures how fast a territory registers documents without a line.
struct TerritoryBench {
    let stage: Stage
    let sizes: BenchSizes

    static let clients = 16

    func run(_ cases: Set<BenchCase>) async throws -> [Figure] {
        BenchRun.showStep("a territory joins, then its centre stops")
        let centre = try stage.centre()
        let territory = try stage.territory("KZ-75", of: centre)
        centre.end()
        var streamed: [Figure] = []
        var single: [Figure] = []
        if cases.contains(.registration) { streamed = try await registration(territory) }
        if cases.contains(.single) { single = try await singles(territory) }
        territory.end()
        BenchRun.showStep("measuring the machine's limits")
        return try streamed.isEmpty
            ? withSyncs(single) : withInserts(streamed, documents: sizes.registration, territory) + withSyncs(single)
    }

    // MARK: Registration

    private func registration(_ territory: StageNode) async throws -> [Figure] {
        BenchRun.showStep("registration: \(sizes.registration) documents")
        let file = try stage.documents("KZ-75", count: sizes.registration, seed: 1)
        let stream = try await territory.withClient {
            try await Load.stream(file, count: sizes.registration, to: $0)
        }
        let memory = try territory.memory()
        let last = stream.marks.count * Load.Stream.window
        let early = stream.rate(at: 50_000)
        let late = stream.rate(at: last)
        var figures = [
            Figure(.registration, "the whole stream", stream.rate, "documents/s")
        ]
        if let early { figures.append(Figure(.registration, "at the 50 000th", early, "documents/s")) }
        if let late {
            figures.append(
                Figure(
                    .registration, "at the \(DisplayText.grouped(UInt64(last)))th", late, "documents/s"))
        }
        if let early, let late {
            figures.append(Figure(.registration, "late to early", late / early, "of it", goal: .atLeast(0.8)))
        }
        figures.append(Figure(.registration, "memory at most", memory.peak, "MB", goal: .atMost(250)))
        figures.append(Figure(.registration, "memory at the end", memory.now, "MB", goal: .atMost(250)))
        return figures
    }

    /// Adds the limits of a stream: the same rows by SQLite alone, and the same bytes by LZ4 and AES-GCM-SIV alone.
    private func withInserts(_ figures: [Figure], documents: Int, _ territory: StageNode) throws -> [Figure] {
        let inserted =
            Double(documents) / (try MachineLimits.secondsToInsert(rowsOf: territory.store, in: stage.folder))
        let lines = try Load.lines(stage.path("KZ-75-1.ndjson"), limit: 50_000)
        let dictionary = (try? Catalogue.embedded())?.newest.kinds.first?.dictionary ?? []
        let sealing = MachineLimits.sealing(of: lines, dictionary: dictionary)
        let count = Double(sealing.documents)
        let limit = Figure.Limit(name: "plain SQLite insert, one transaction", value: inserted)
        return figures.map { figure in
            guard figure.unit == "documents/s" else { return figure }
            var figure = figure
            figure.limit = limit
            return figure
        } + [
            Figure(
                .registration, "whole stream beside LZ4 alone", figures[0].value, "documents/s",
                limit: .init(name: "LZ4 of each document, one core", value: count / sealing.packSeconds)),
            Figure(
                .registration, "whole stream beside AES alone", figures[0].value, "documents/s",
                limit: .init(name: "key and AES-GCM-SIV of each document, one core", value: count / sealing.sealSeconds)
            ),
            Figure(
                .registration, "LZ4 alone", Double(sealing.bytes) / sealing.packSeconds / 1_000_000, "MB/s"),
            Figure(
                .registration, "AES-256-GCM-SIV alone", Double(sealing.packedBytes) / sealing.sealSeconds / 1_000_000,
                "MB/s"),
        ]
    }

    // MARK: Single documents

    private func singles(_ territory: StageNode) async throws -> [Figure] {
        BenchRun.showStep("single: \(sizes.single) documents")
        let few = max(200, sizes.single / 10)
        let file = try stage.documents("KZ-75", count: sizes.single + few, seed: 2)
        let documents = try Load.lines(file, limit: sizes.single + few)
        return try await territory.withClient { client in
            let one = try await Load.singles(Array(documents.prefix(few)), clients: 1, to: client)
            let many = try await Load.singles(Array(documents.dropFirst(few)), clients: Self.clients, to: client)
            let memory = try territory.memory()
            return [
                Figure(.single, "16 clients", many.rate, "documents/s"),
                Figure(.single, "16 clients, p50", many.latencies.median, "ms"),
                Figure(.single, "16 clients, p99", many.latencies.p99, "ms"),
                Figure(.single, "1 client, p50", one.latencies.median, "ms"),
                Figure(.single, "memory at most", memory.peak, "MB", goal: .atMost(250)),
            ]
        }
    }

    /// Adds the limit of single documents. Each one waits for a sync, which concurrent clients share.
    private func withSyncs(_ figures: [Figure]) throws -> [Figure] {
        guard !figures.isEmpty else { return [] }
        let syncs = try MachineLimits.syncsPerSecond(in: stage.folder)
        return figures.map { figure in
            var figure = figure
            switch figure.unit {
            case "documents/s":
                figure.limit = .init(name: "syncs/s × clients", value: syncs * Double(Self.clients))
            case "ms": figure.limit = .init(name: "one sync", value: 1000 / syncs)
            default: break
            }
            return figure
        }
    }
}
