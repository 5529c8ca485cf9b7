import Client
import Contract
import Foundation
import Generator
import Law
import Terminal

/// Plays years of a whole country on one machine, and measures after each. The nodes stay in their folder, so a later
/// run continues after the last whole year. A year that was interrupted is played again: its documents have the same
/// ids and content, so the nodes store only those that they lack.
struct YearsBench {
    let stage: Stage
    let sizes: BenchSizes
    /// Year after which the run ends.
    let years: Int

    /// Days from which the cards of a year are. The days of the last year end when the first run began.
    static let daysOfYear = 60
    static let queries = 200
    static let folder = "esep-years"
    /// Number of times that starts and forms are measured.
    static let rounds = 3

    private struct Seat {
        var territory: String
        var node: StageNode
    }

    /// Files of documents with their numbers of lines.
    private typealias Files = [(path: String, count: Int)]

    func run() async throws -> [Figure] {
        let file = stage.path("progress")
        let stored = try PlayedYears(file: file)
        if stored == nil, try !FileManager.default.contentsOfDirectory(atPath: stage.folder).isEmpty {
            throw Failure(
                "The nodes in \(stage.folder) are not complete. Nothing was measured.",
                remedy: "If no other benchmark is creating them, delete the folder and repeat the command.")
        }
        var progress = stored ?? PlayedYears(begun: Self.today, first: sizes.years)
        guard progress.first == sizes.years else {
            throw Failure(
                "The first year in \(stage.folder) has \(progress.first) cards. Nothing was measured.",
                remedy: "Continue with --count \(progress.first), or delete the folder.")
        }
        guard progress.years < years else {
            throw Failure(
                "\(progress.years) years are played in \(stage.folder). Nothing was measured.",
                remedy: "Play more with --years, or delete the folder.")
        }
        BenchRun.showStep("years: starting a centre and its territories")
        let codes = try Catalogue.embedded().newest.regions.map(\.code).sorted()
        let centre = try stage.centre()
        let seats = try codes.prefix(max(1, min(ManyBench.territories, sizes.years / 50))).map {
            Seat(territory: $0, node: try stage.territory($0, of: centre))
        }
        if stored == nil {
            try progress.write(to: file)
            stage.keep()
        }
        var figures: [Figure] = []
        while progress.years < years {
            let played = try await play(progress.years + 1, since: progress.begun, centre, seats)
            progress.years += 1
            try progress.write(to: file)
            // An interrupt of the next year must not lose these.
            if progress.years < years { Console.say(Figure.table(played)) }
            figures += played
        }
        return figures
    }

    private static var today: Day { Day(milliseconds: UInt64(Date().timeIntervalSince1970 * 1000)) }

    /// Returns the number of cards after a year: with the usual first year 0.1 million, then 1, 2, 3 million.
    private func cards(after year: Int) -> Int {
        year == 0 ? 0 : sizes.years * max(1, 10 * (year - 1))
    }

    // MARK: One year

    private func play(_ year: Int, since begun: Day, _ centre: StageNode, _ seats: [Seat]) async throws -> [Figure] {
        BenchRun.showStep("years: year \(year), until \(cards(after: year)) cards")
        // Enacted before its first day, as in a real year.
        let edition = Day(year: begun.civil.year + year, month: 1, day: 1)
        try await stage.enactEdition(from: edition.text, at: centre)
        let first = begun.adding(days: Self.daysOfYear * (year - 1 - BenchRun.mostYears))
        let days = [first.text, first.adding(days: Self.daysOfYear - 1).text]
        let count = (cards(after: year) - cards(after: year - 1)) / seats.count
        let files = try seats.enumerated().map { place, seat in
            // With the same people everywhere and always, some would have thousands of cards.
            let circle = (year * seats.count + place) % People.circles
            return try documents(of: seat.territory, year, count: count, days: days, circle: circle)
        }
        let persons = try Load.lines(files[0][0].path, limit: 4_000).compactMap { NationBench.number(in: $0) }
            .filter { $0.allSatisfy(\.isNumber) }
        guard !persons.isEmpty else { throw Failure("No generated document names an IIN.") }
        let asked = ContinuousClock.now
        let processor = AccountsBench.childrensProcessorSeconds()
        let stored = try await register(files, centre, seats)
        let seconds = (ContinuousClock.now - asked) / .seconds(1)
        for file in files.joined() { try FileManager.default.removeItem(atPath: file.path) }
        let name = "\(DisplayText.grouped(UInt64(cards(after: year)))) cards: "
        // Forms count by the day of accounting, so the cards of all years are in the month of the run.
        let month = String(Self.today.text.prefix(7))
        let memory = try self.memory(centre, seats.map(\.node), name)
        let applying = try centre.processorSeconds()
        // Only the time of ended processes is known.
        for node in [centre] + seats.map(\.node) { node.end() }
        let used = AccountsBench.childrensProcessorSeconds() - processor
        let times = [
            Figure(.years, name + "time for each card", 1_000_000 * seconds / Double(stored), "µs"),
            Figure(.years, name + "processor time for each card", 1_000_000 * used / Double(stored), "µs"),
            Figure(.years, name + "the centre's part of that", 1_000_000 * applying / Double(stored), "µs"),
        ]
        let restarted = try restart(centre, seats.map(\.node), name)
        let queries = try await ask(centre, persons, month: month, name)
        let measured = stored > 0 ? times : []
        return measured + memory + restarted + queries
    }

    /// Writes the cards of a territory for one year, and corrections of some of them.
    private func documents(
        of territory: String, _ year: Int, count: Int, days: [String], circle: Int
    ) throws -> Files {
        let edition = try Catalogue.embedded().newest
        let cards = try stage.documents(territory, count: count, seed: year, days: days, circle: circle)
        let corrections = try Load.lines(cards, limit: max(20, count / 50)).compactMap {
            Self.correction(of: try JSONReader.read($0), edition)
        }
        let file = cards + ".corrections"
        try Data(corrections.joined()).write(to: URL(fileURLWithPath: file))
        return [(cards, count), (file, corrections.count)]
    }

    /// Returns a line with a correction by the card's sender; nil for cards of proceedings, which only steps change.
    private static func correction(of card: JSONValue, _ edition: Edition) -> [UInt8]? {
        guard case .string(let kind)? = card["form_code"], case .string(let document)? = card["doc_id"],
            edition.proceeding(openedBy: kind) == nil, edition.proceeding(withStep: kind) == nil
        else { return nil }
        let copied = ["form_code", "sender_subject", "sender_unit", "doc_date"].map { name in
            JSONValue.Member(name, card[name] ?? .null)
        }
        let own: [(name: String, text: String)] = [
            ("doc_id", document + "-c"), ("kind", "COR"), ("supersedes", document), ("correction_reason", "ERR"),
            ("official", "Archive"), ("case_body", "Archive"),
        ]
        let members = copied + own.map { JSONValue.Member($0.name, .string($0.text)) }
        return JSONValue.object(members).bytes() + [UInt8(ascii: "\n")]
    }

    /// Registers files at their territories, the first half of them while the centre is down. Returns when the centre
    /// has applied all.
    ///
    /// - Returns: number of documents that were new.
    private func register(_ files: [Files], _ centre: StageNode, _ seats: [Seat]) async throws -> Int {
        centre.end()
        var stored = 0
        for (place, seat) in seats.enumerated() {
            if place == seats.count / 2 { try centre.start() }
            stored += try await seat.node.withClient { client in
                var new = 0
                for file in files[place] {
                    let stream = try await Load.stream(file.path, count: file.count, to: client, allowsRepeats: true)
                    new += stream.documents - stream.repeated
                }
                return new
            }
        }
        for seat in seats { try await settle(seat.node) }
        return stored
    }

    /// Waits until the centre has applied all documents of a territory, for at most an hour.
    private func settle(_ node: StageNode) async throws {
        try await node.withClient { client in
            for _ in 0..<18_000 {
                if try await NationBench.log(client).backlog == 0 { return }
                try await Task.sleep(for: .milliseconds(200))
            }
            throw Failure("\(node.name) still has a backlog after an hour.")
        }
    }

    // MARK: Measurements

    private func memory(_ centre: StageNode, _ territories: [StageNode], _ name: String) throws -> [Figure] {
        let territory = try territories.map { try $0.memory().peak }.max() ?? 0
        return [
            Figure(.years, name + "centre's memory at most", try centre.memory().peak, "MB"),
            Figure(.years, name + "a territory's memory at most", territory, "MB"),
        ]
    }

    /// Starts the stopped nodes, the centre several times.
    private func restart(_ centre: StageNode, _ territories: [StageNode], _ name: String) throws -> [Figure] {
        let disk = (centre: try Self.size([centre]), territories: try Self.size(territories))
        let centreStarts = try (0..<Self.rounds).map { _ in try centre.restart() }
        let starts = try territories.map { try $0.restart() }
        return [
            Figure(.years, name + "disk of the centre", disk.centre, "MB"),
            Figure(.years, name + "disk of all territories", disk.territories, "MB"),
            Figure(.years, name + "start of the centre", "s", rounds: centreStarts, goal: .atMost(1)),
            Figure(.years, name + "slowest start of a territory", starts.max() ?? 0, "s", goal: .atMost(1)),
        ]
    }

    /// Returns the size of all files of stopped nodes in MB.
    private static func size(_ nodes: [StageNode]) throws -> Double {
        var bytes = 0
        for node in nodes {
            // The directory can be a link to another disk.
            let directory = URL(fileURLWithPath: node.directory).resolvingSymlinksInPath().path
            for file in try FileManager.default.subpathsOfDirectory(atPath: directory) {
                let attributes = try FileManager.default.attributesOfItem(atPath: directory + "/" + file)
                bytes += attributes[.size] as? Int ?? 0
            }
        }
        return Double(bytes) / 1_000_000
    }

    private func ask(
        _ centre: StageNode, _ persons: [String], month: String, _ name: String
    ) async throws -> [Figure] {
        try await centre.withClient { client in
            let samples = try await NationBench.findPersons(persons, queries: Self.queries, client)
            var forms: [(answer: [UInt8], milliseconds: Double)] = []
            for _ in 0..<Self.rounds { forms.append(try await FormsBench.ask("1-M", over: month, client)) }
            let offences = FormsBench.largestFigure(in: try ReportRunAnswer(bytes: forms[0].answer))
            let slowest = try await Self.slowestForm(client, month: month)
            return [
                Figure(.years, name + "person by IIN, p50", samples.median, "ms"),
                Figure(.years, name + "person by IIN, p99", samples.p99, "ms", goal: .atMost(10)),
                Figure(.years, name + "1-M, one month", "ms", rounds: forms.map(\.milliseconds)),
                Figure(.years, name + "counted by 1-M", offences, "offences", goal: .atLeast(1)),
                Figure(.years, name + "slowest form: \(slowest.form)", slowest.milliseconds, "ms"),
            ]
        }
    }

    /// Runs each form once, for a month or its quarter.
    private static func slowestForm(
        _ client: Client, month: String
    ) async throws -> (form: String, milliseconds: Double) {
        let quarter = "\(month.prefix(4))-Q\(((Int(month.suffix(2)) ?? 1) + 2) / 3)"
        let forms: [ReportFormAnswer] = try await client.list(.listReports)
        var slowest = (form: "", milliseconds: 0.0)
        for form in forms where form.lacks == nil {
            let period = form.frequency == "month" ? month : quarter
            let milliseconds = try await FormsBench.ask(form.form, over: period, client).milliseconds
            if milliseconds > slowest.milliseconds { slowest = (form.form, milliseconds) }
        }
        return slowest
    }
}

/// Progress in a folder with years. It is stored when all nodes are created, and after each year.
struct PlayedYears {
    /// Day on which the first run began. The days of all cards follow from it.
    var begun: Day
    /// Number of cards in the first year.
    var first: Int
    var years = 0

    init(begun: Day, first: Int) {
        self.begun = begun
        self.first = first
    }

    /// Returns nil if there is no such file.
    init?(file: String) throws {
        guard FileManager.default.fileExists(atPath: file) else { return nil }
        let words = try String(contentsOfFile: file, encoding: .utf8).split(separator: " ").map { String($0) }
        guard words.count == 3, let begun = Day(text: words[0]), let first = Int(words[1]), let years = Int(words[2])
        else { throw Failure("\(file) is damaged.", remedy: "Delete its folder and repeat the command.") }
        self.begun = begun
        self.first = first
        self.years = years
    }

    func write(to file: String) throws {
        try Data("\(begun.text) \(first) \(years)".utf8).write(to: URL(fileURLWithPath: file), options: .atomic)
    }
}
