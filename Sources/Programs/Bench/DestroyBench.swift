import Client
import Contract
import Foundation
import Generator
import Law
import LegalServices
import NodeBase
import Records
import Replication
import Terminal

/// Measures how fast a centre of three voters destroys personal data, and how long registrations take meanwhile.
///
/// The leader runs in this process, because a request over HTTP would need two officers. The time begins when the
/// second officer has agreed. It ends when all three nodes have deleted the keys.
///
/// The audit log is almost empty. `ops/bench country` measures a destruction with a million audit entries.
struct DestroyBench {
    let stage: Stage
    let sizes: BenchSizes

    /// Persons whose data can be due in one night, and the seconds of that night.
    static let goalPersons = 100_000.0
    static let goalSeconds = 8.0 * 3_600
    /// Persons for the first receipt. Each has 25 records with two blocks: the person and the free text.
    static let singles = 5
    static let recordsOfOne = 25
    static let blocksOfOne: UInt64 = 50
    static let quietRegistrations = 500
    /// Pause between two registrations.
    static let pause = Duration.milliseconds(20)

    func run() async throws -> [Figure] {
        BenchRun.showStep("destroy: a centre and three territories, \(sizes.beside) documents")
        let first = try stage.centre()
        let territory = try stage.territory("KZ-75", of: first)
        let others = try NationBench.others.map { try stage.territory($0, of: first) }
        let kind = try Self.kind()
        let cards = try stage.documents("KZ-75", kind: kind, count: sizes.destroyed, seed: 51)
        let persons = try Load.lines(cards, limit: Self.singles)
        let last = try await Self.register(cards, count: sizes.destroyed, at: territory)
        _ = try await Self.register(
            try copies(of: persons), count: persons.count * (Self.recordsOfOne - 1), at: territory)
        let beside = try stage.documents(NationBench.others[0], count: sizes.beside, seed: 52)
        _ = try await Self.register(beside, count: sizes.beside, at: others[0])
        BenchRun.showStep("destroy: two more nodes join the centre")
        let names = try await stage.centreOfThree(from: first)
        let documents = try Load.lines(
            stage.documents("KZ-75", kind: kind, count: Self.quietRegistrations, seed: 53),
            limit: Self.quietRegistrations)
        var figures: [Figure] = []
        try await stage.withNode(names[0]) { node in
            guard let centre = node as? any DestructionAccess, let journal = node as? any AuditLogWriting else {
                throw Failure("\(names[0].name) is no node of the centre.")
            }
            try await stage.makeLeader(names[0], journal, through: names[1])
            figures += [try await receipts(for: persons, centre)]
            figures += try await territory.withClient { client in
                try await night(Self.numbers(sizes.destroyed, as: last), centre, Registering(documents, client))
            }
        }
        for node in names + [territory] + others { node.end() }
        return figures
    }

    // MARK: Documents

    /// Returns the first card kind that the generator can write, and that describes one person and nobody else.
    private static func kind() throws -> String {
        let written = try Stories.embedded().kinds
        let found = try Catalogue.embedded().newest.kinds.filter { kind in
            kind.fields.count { $0.role == .iin } == 1 && !kind.fields.contains { $0.role == .bin }
        }
        guard let first = found.map(\.code).filter(written.contains).min() else {
            throw Failure("No card kind describes one person.")
        }
        return first
    }

    /// Registers a file and waits until the centre has applied it.
    ///
    /// - Returns: the last provisional number.
    private static func register(_ file: String, count: Int, at node: StageNode) async throws -> String {
        try await node.withClient { client in
            let stream = try await Load.stream(file, count: count, to: client)
            try await NationBench.awaitEmptyBacklog(client)
            return stream.lastNumber
        }
    }

    /// Writes a file with further cards about the same persons.
    private func copies(of cards: [[UInt8]]) throws -> String {
        let file = stage.path("copies.ndjson")
        let lines = (1..<Self.recordsOfOne).flatMap { copy in cards.map { Self.renamed($0, "copy-\(copy)") } }
        guard FileManager.default.createFile(atPath: file, contents: Data(lines.joined(separator: [0x0A])) + [0x0A])
        else { throw Failure("\(file) cannot be written.") }
        return file
    }

    /// Returns a card as another document about another case.
    fileprivate static func renamed(_ card: [UInt8], _ name: String) -> [UInt8] {
        var text = String(decoding: card, as: UTF8.self)
        for member in ["\"doc_id\":\"", "\"case_no\":\""] {
            text = text.replacingOccurrences(of: member, with: member + name + "-")
        }
        return Array(text.utf8)
    }

    /// Returns the numbers of the territory's first cards, which are all about persons.
    private static func numbers(_ count: Int, as last: String) throws -> [String] {
        guard let known = ProvisionalNumber(last), Int(known.number.serial) == count else {
            throw Failure("\(last) is not the number of the last card.")
        }
        return (1...count).map { serial in
            var number = known
            number.number.serial = UInt32(serial)
            return number.text
        }
    }

    // MARK: One person

    /// Destroys the data of persons one after the other, and returns the longest time until the centre's receipt.
    private func receipts(for persons: [[UInt8]], _ centre: any DestructionAccess) async throws -> Figure {
        BenchRun.showStep("destroy: \(persons.count) persons with \(Self.blocksOfOne) blocks each")
        var seconds: [Double] = []
        for card in persons {
            guard let iin = NationBench.number(in: card) else { throw Failure("A generated card has no IIN.") }
            let matter = try await centre.block(iin: iin, records: [])
            let begun = ContinuousClock.now
            try await centre.destroy(matter)
            var status = try centre.status(of: matter)
            while !status.isDestroyedAtCentre {
                try await Task.sleep(for: .milliseconds(10))
                status = try centre.status(of: matter)
            }
            seconds.append((ContinuousClock.now - begun) / .seconds(1))
            guard status.destroyedRecords >= Self.recordsOfOne else {
                throw Failure("The centre destroyed \(status.destroyedRecords) records of a person, not all.")
            }
        }
        return Figure(
            .destroy, "one person, \(Self.blocksOfOne) blocks, short audit log, slowest of \(seconds.count)",
            Samples(seconds).quantile(1),
            "s", goal: .atMost(2))
    }

    // MARK: Many persons

    /// Destroys the data of many persons, and measures registrations until all nodes have deleted the keys.
    private func night(
        _ records: [String], _ centre: any DestructionAccess, _ registering: Registering
    ) async throws -> [Figure] {
        BenchRun.showStep("destroy: \(Self.quietRegistrations) registrations without other work")
        let quiet = try await registering.run { $0 == Self.quietRegistrations }
        BenchRun.showStep("destroy: \(records.count) persons")
        let isDone = OfflineBench.Flag()
        async let measured = registering.run { _ in isDone.isSet }
        let (seconds, acts) = try await Self.destroy(records, centre)
        isDone.set()
        let meanwhile = try await measured
        return [
            Figure(
                .destroy, "many persons, short audit log, until every node's receipt", Double(records.count) / seconds,
                "persons/s",
                goal: .atLeast(Self.goalPersons / Self.goalSeconds)),
            Figure(.destroy, "one act about \(Limits.expiredRecords) persons, p50", acts.median, "ms"),
            Figure(.destroy, "registration meanwhile, p50", meanwhile.median, "ms"),
            Figure(
                .destroy, "registration meanwhile, p99", meanwhile.p99, "ms",
                limit: .init(name: "the same without destructions", value: quiet.p99)),
            Figure(
                .destroy, "longest registration meanwhile, over the quiet median",
                meanwhile.quantile(1) - quiet.median, "ms", goal: .atMost(100),
                limit: .init(name: "the same without destructions", value: quiet.quantile(1) - quiet.median)),
        ]
    }

    /// Destroys the data of records in acts of the size that a destruction by term has.
    ///
    /// - Returns: seconds until the centre and all territories have deleted the keys, and milliseconds until each act
    ///   was in force.
    private static func destroy(
        _ records: [String], _ centre: any DestructionAccess
    ) async throws -> (seconds: Double, acts: Samples) {
        let begun = ContinuousClock.now
        var last: UInt64 = 0
        var acts: [Double] = []
        var cases: [UInt64] = []
        for start in stride(from: 0, to: records.count, by: Limits.expiredRecords) {
            let act = records[start..<min(start + Limits.expiredRecords, records.count)]
            last = try await centre.block(iin: nil, records: Array(act))
            let asked = ContinuousClock.now
            try await centre.destroy(last)
            acts.append((ContinuousClock.now - asked) / .milliseconds(1))
            cases.append(last)
        }
        // Nodes carry out destructions in their order.
        try await NationBench.untilTrue("the receipts of all nodes") {
            try centre.status(of: last).isDestroyedEverywhere
        }
        let seconds = (ContinuousClock.now - begun) / .seconds(1)
        for number in cases where try centre.status(of: number).destroyedRecords == 0 {
            throw Failure("Restriction case \(number) destroyed no record.")
        }
        return (seconds, Samples(acts))
    }
}

/// Registers documents one after the other, with a pause between them. The documents come again under new names.
private struct Registering: Sendable {
    private let documents: [[UInt8]]
    private let client: Client
    /// The leader runs in this process, and its work must not delay the clock.
    private let thread = BlockingThread("bench.registrations", qos: .userInteractive)

    init(_ documents: [[UInt8]], _ client: Client) {
        self.documents = documents
        self.client = client
    }

    /// - Returns: milliseconds of each registration.
    func run(until isEnough: @Sendable (Int) -> Bool) async throws -> Samples {
        try await withTaskExecutorPreference(thread) { try await register(until: isEnough) }
    }

    private func register(until isEnough: @Sendable (Int) -> Bool) async throws -> Samples {
        let name = String(UInt32.random(in: 0...UInt32.max), radix: 36)
        var latencies: [Double] = []
        repeat {
            let (round, place) = latencies.count.quotientAndRemainder(dividingBy: documents.count)
            let document = DestroyBench.renamed(documents[place], "\(name)-\(round)")
            let asked = ContinuousClock.now
            try await Load.register(document, at: client)
            latencies.append((ContinuousClock.now - asked) / .milliseconds(1))
            try await Task.sleep(for: DestroyBench.pause)
        } while !isEnough(latencies.count)
        return Samples(latencies)
    }
}
