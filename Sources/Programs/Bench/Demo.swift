import Client
import Contract
import Foundation
import Generator
package import Law
package import Node
import Terminal

/// Runs a temporary cluster with two years of synthetic cards, until the process is interrupted.
package struct Demo {
    private let stage: Stage
    /// Card generator of each territory. The first territory also serves the web UI.
    private let generators: [DocumentGenerator]
    /// Signed totals of each territory, in the order of `generators`.
    private let figures: [DemoFigures]
    private let first: Day
    private let today: Day
    private let isInterrupted = OfflineBench.Flag()

    /// Territory of the registrars.
    private static let office = "KZ-75"
    private var act: ActFields { ActFields(number: "1", date: today.text, basis: "demo") }

    /// - Parameters:
    ///   - cards: number of cards in the whole country. Each territory gets its share.
    ///   - territories: number of territories to start; nil for all.
    package init(cards: Int, territories: Int?, today: Day, in parent: String, house: LocalNodeFactory) throws {
        let catalogue = try Catalogue.embedded()
        let codes = [Self.office] + catalogue.newest.regions.map(\.code).filter { $0 != Self.office }.sorted()
        guard (1...codes.count).contains(territories ?? 1) else {
            throw Failure("The demo was not started.", remedy: "Give --territories from 1 to \(codes.count).", exit: 64)
        }
        let first = Day(year: today.civil.year - 2, month: today.civil.month, day: 1)
        generators = try codes.prefix(territories ?? codes.count).map { code in
            var settings = GeneratorSettings(territory: code, count: cards, seed: 1, from: first, to: today)
            settings.size = .shareOfCountry
            settings.hasHistories = true
            // Each sender costs signed decisions that every node applies.
            settings.usesFirstBodiesOnly = true
            return try DocumentGenerator(catalogue: catalogue, settings: settings)
        }
        figures = try generators.map {
            try DemoFigures(catalogue: catalogue, territory: $0.settings.territory, today: today)
        }
        self.first = first
        self.today = today
        let name = "esep-demo-\(UUID().uuidString.prefix(8).lowercased())"
        // The demo stops between steps, because a running `node join` would create its directory again.
        stage = try Stage(in: parent, named: name, house: house) { [isInterrupted] in isInterrupted.set() }
    }

    package func run() async throws {
        defer { stage.discard() }
        let log = stage.path("nodes.log")
        do {
            try stage.redirectErrors(to: log)
            Console.say(try await prepare().text)
            while !isInterrupted.isSet { try await Task.sleep(for: .milliseconds(200)) }
        } catch  where !isInterrupted.isSet {
            let lines = ((try? String(contentsOfFile: log, encoding: .utf8)) ?? "").split(separator: "\n")
            for line in lines.suffix(5) { Console.complain(String(line.trimmingPrefix("esep: "))) }
            Console.complain("The demo could not start, and removes its nodes. Correct the cause, and run it again.")
            throw error
        } catch {
            // The interrupt has cancelled a step.
        }
        Console.say("\nStopping the nodes and removing \(stage.folder).")
    }

    private func prepare() async throws -> DemoWelcome {
        let cards = generators.reduce(0) { $0 + $1.count } + figures.reduce(0) { $0 + $1.cards.count }
        Console.say("Starting a cluster with \(cards) synthetic cards. Ctrl-C cancels.")
        stage.servesNetwork = true
        let centre = try stage.centre()
        let accounts = try await centre.withClient { client in
            let accounts = try await addOfficers(client)
            try await registerSenders(client)
            return accounts
        }
        var nodes: [StageNode] = []
        var counts: [String: UInt64] = [:]
        for (generator, totals) in zip(generators, figures) {
            try checkInterrupt()
            BenchRun.showStep("loading \(generator.settings.territory), \(nodes.count + 1) of \(generators.count)")
            stage.servesNetwork = nodes.isEmpty
            let node = try stage.territory(generator.settings.territory, of: centre)
            counts.merge(try await node.withClient { try await load(generator, totals, $0) }, uniquingKeysWith: +)
            nodes.append(node)
        }
        for node in nodes {
            try await node.withClient { client in
                try await wait(for: "the cards of \(node.name)") { try await NationBench.log(client).backlog == 0 }
            }
        }
        try await centre.withClient { try await closeLoads(counts, $0) }
        try await nodes[0].withClient { try await openProceedings($0) }
        return DemoWelcome(centre: centre, office: nodes[0], accounts: accounts, today: today)
    }

    /// Adds two officers of each role, because some actions need the approval of a second officer.
    private func addOfficers(_ client: Client) async throws -> [OfficerSecretsAnswer] {
        var accounts: [OfficerSecretsAnswer] = []
        for role in OfficerRole.allCases {
            for number in 1...2 {
                try checkInterrupt()
                let request = OfficerChangeRequest(
                    verb: "add", login: "\(role.rawValue)\(number)", name: "Demo \(role.rawValue) \(number)",
                    post: role.rawValue, body: "Demo", role: role.rawValue,
                    territory: role == .registrar ? Self.office : nil, act: act)
                accounts.append(try await client.ask(.changeOfficer, request))
            }
        }
        return accounts
    }

    /// Declares the cards as imports from legacy registers. Otherwise reports would count every card today.
    private func registerSenders(_ client: Client) async throws {
        for request in figures.flatMap(\.registrations) {
            try checkInterrupt()
            _ = try await client.bytes(.registerSender, body: request.bytes)
        }
        for code in generators.flatMap(\.firstBodies) {
            try checkInterrupt()
            let request = SenderRegisterRequest(code: code, before: today.text, act: act)
            _ = try await client.bytes(.registerSender, body: request.bytes)
        }
    }

    private func closeLoads(_ counts: [String: UInt64], _ client: Client) async throws {
        for generator in generators {
            for code in generator.firstBodies {
                try checkInterrupt()
                let request = SenderCloseRequest(
                    territories: [generator.settings.territory], cards: counts[code] ?? 0, completeFrom: first.text,
                    act: act)
                _ = try await client.bytes(.closeSender, of: ["code": code], body: request.bytes)
                try await wait(for: "the statistics of \(code)") {
                    let status: NodeStatusAnswer = try await client.ask(.showNode)
                    return status.derivedPercent == nil
                }
            }
        }
    }

    /// Registers the catalogue's examples of a request and of a claim, so that officers have something to decide.
    private func openProceedings(_ client: Client) async throws {
        let edition = try Catalogue.embedded().newest
        let own = [
            "event_date": today.text, "doc_date": today.text, "region": Self.office,
            "sender_subject": "DESK-" + Self.office,
            "asked_period": String(today.civil.year - 1),
        ]
        let request = edition.proceedings.first { $0.steps.contains { $0.answer?.content == .figures } }
        for proceeding in [request, edition.proceedings.first(where: \.isAboutOwnData)].compactMap(\.self) {
            let example = edition.kind(proceeding.opening)?.example ?? ""
            var card = try JSONSerialization.jsonObject(with: Data(example.utf8)) as? [String: Any] ?? [:]
            for (name, value) in own where card[name] != nil { card[name] = value }
            card["settlement"] = nil
            let file = stage.path("opening.ndjson")
            try (JSONSerialization.data(withJSONObject: card) + [UInt8(ascii: "\n")]).write(
                to: URL(fileURLWithPath: file))
            _ = try await Load.stream(file, count: 1, to: client)
        }
    }

    /// Registers the cards, and returns how many of each sender are dated before today.
    private func load(
        _ generator: DocumentGenerator, _ totals: DemoFigures, _ client: Client
    ) async throws -> [String: UInt64] {
        var generator = generator
        var bytes: [UInt8] = []
        for _ in 0..<generator.count { _ = generator.next(into: &bytes) }
        for card in totals.cards { bytes += card + [UInt8(ascii: "\n")] }
        let file = stage.path("cards.ndjson")
        try Data(bytes).write(to: URL(fileURLWithPath: file))
        // A territory would mark the cards of an unknown sender as late. Decisions arrive in order.
        let last = generator.firstBodies.last
        try await wait(for: "the senders of \(generator.settings.territory)") {
            let senders: [SenderAnswer] = try await client.list(.listSenders)
            return senders.contains { $0.code == last && $0.before != nil }
        }
        _ = try await Load.stream(file, count: generator.count + totals.cards.count, to: client)
        try FileManager.default.removeItem(atPath: file)
        var counts: [String: UInt64] = [:]
        for line in bytes.split(separator: UInt8(ascii: "\n")) {
            let card = try JSONFields(JSONReader.read(Array(line)))
            if try card.text("kind") == DocumentKind.new.rawValue, try card.text("doc_date") < today.text {
                counts[try card.text("sender_subject"), default: 0] += 1
            }
        }
        return counts
    }

    private func wait(for subject: String, _ isDone: () async throws -> Bool) async throws {
        try await NationBench.untilTrue(subject) {
            try checkInterrupt()
            return try await isDone()
        }
    }

    private func checkInterrupt() throws {
        if isInterrupted.isSet { throw CancellationError() }
    }
}
