import Client
import Contract
import Foundation
import Law
import Reports
import Terminal

/// Measures all forms at a centre while cards arrive, beside DuckDB and PostgreSQL if they are installed.
///
/// The other stores get the same facts, must give the same figures, and receive no cards meanwhile.
struct FormsBench {
    let stage: Stage
    let sizes: BenchSizes

    private static let rounds = 3
    /// Most cards that are really registered. The other facts are copies of theirs.
    private static let realCards = 25_000
    private static let arriving = (cards: 20_000, pause: Duration.milliseconds(50))
    static let usualForm = "1-M"
    private static let monthsOfTrend = 120

    private struct Question {
        var counting: FormCounting
        var queries: [String]
        /// Answer before any further card has arrived.
        var answer: ReportRunAnswer
        var firstMilliseconds: Double
    }

    func run() async throws -> [Figure] {
        let today = Day(milliseconds: UInt64(Date().timeIntervalSince1970 * 1000))
        let facts = CopiedFacts(
            store: stage.path("centre-1/store.sqlite"), edition: try Catalogue.embedded().newest, folder: stage.folder)
        let centre = try stage.centre()
        let territory = try stage.territory("KZ-75", of: centre)
        try await fill(centre, territory, facts, today: today)
        var translation = PlanQueries()
        let forms = Self.forms(of: facts.edition, holding: today.adding(days: -180))
        let queries = forms.map { translation.queries(of: $0.plans) }
        // Cards that arrive during the run count today, so they change no figure.
        let query = try QueryBench(facts.edition, until: today.adding(days: -1), &translation)
        let peers = [FactPeer.duckDB(on: stage), try await FactPeer.postgres(on: stage)].compactMap(\.self)
        try load(facts, translation, into: peers)
        try centre.start()
        try territory.start()
        let cards = try Load.lines(
            stage.documents("KZ-75", count: min(sizes.facts, Self.arriving.cards), seed: 42), limit: Self.arriving.cards
        )
        return try await centre.withClient { client in
            let questions = try await Self.askFirst(forms, queries, client)
            let arrivals = Task { try await Self.submit(cards, to: territory) }
            defer { arrivals.cancel() }
            var figures: [Figure] = []
            for question in questions { figures += try await measure(question, client, beside: peers) }
            figures += try await trend(of: forms, until: today, client)
            figures += try await query.measure(client, beside: peers)
            arrivals.cancel()
            let first = questions.map(\.firstMilliseconds)
            let filled = questions.count { Self.largestFigure(in: $0.answer) > 0 }
            let offences = questions.first { $0.counting.form.key == Self.usualForm }.map(\.answer)
            // A month has about one offence for 450 cards. Far fewer mean that the copies are lost.
            guard 1_000 * (offences.map(Self.largestFigure) ?? 0) >= Double(sizes.facts) else {
                throw Failure("Form \(Self.usualForm) counted too few offences for \(sizes.facts) cards.")
            }
            return figures + [
                Figure(.report, "forms with a figure above zero", Double(filled), "forms"),
                Figure(.report, "counted by 1-M", offences.map(Self.largestFigure) ?? 0, "offences"),
                Figure(.report, "slowest first question after a start", first.max() ?? 0, "ms"),
                Figure(.report, "cards that arrived meanwhile", Double(try await arrivals.value), "cards"),
                Figure(.report, "centre's memory at most", try centre.memory().peak, "MB"),
            ]
        }
    }

    /// Measures on the cards that `YearsBench` has left on the stage. They count in the period of its run.
    func runOnStoredCards() async throws -> [Figure] {
        guard let day = try PlayedYears(file: stage.path("progress"))?.begun else {
            throw Failure(
                "\(stage.folder) has no cards. Nothing was measured.", remedy: "Run `esep bench years` first.")
        }
        try? FileManager.default.removeItem(atPath: stage.path("peers"))
        let scratch = try stage.cluster(named: "peers")
        defer { try? FileManager.default.removeItem(atPath: scratch.folder) }
        let edition = try Catalogue.embedded().newest
        var translation = PlanQueries()
        let forms = Self.forms(of: edition, holding: day)
        let queries = forms.map { translation.queries(of: $0.plans) }
        let query = try QueryBench(edition, until: day, &translation)
        let peers = [FactPeer.duckDB(on: scratch)].compactMap(\.self)
        let facts = CopiedFacts(store: stage.path("centre-1/store.sqlite"), edition: edition, folder: scratch.folder)
        try load(facts, translation, into: peers)
        let centre = try stage.centre()
        return try await centre.withClient { client in
            let questions = try await Self.askFirst(forms, queries, client)
            var figures: [Figure] = []
            for question in questions { figures += try await measure(question, client, beside: peers) }
            figures += try await query.measure(client, beside: peers)
            let first = questions.map(\.firstMilliseconds).max() ?? 0
            let filled = questions.count { Self.largestFigure(in: $0.answer) > 0 }
            return figures + [
                Figure(.report, "forms with a figure above zero", Double(filled), "forms"),
                Figure(.report, "slowest first form after a start", first, "ms"),
                Figure(.report, "centre's memory at most", try centre.memory().peak, "MB"),
            ]
        }
    }

    private static func forms(of edition: Edition, holding day: Day) -> [FormCounting] {
        edition.forms.compactMap { form in
            let period = ReportSchedule.period(of: form, holding: day)
            return try? FormCounting(form: form, edition: edition, period: period)
        }
    }

    /// Registers the cards of a year, stops the nodes, and copies the facts.
    private func fill(_ centre: StageNode, _ territory: StageNode, _ facts: CopiedFacts, today: Day) async throws {
        BenchRun.showStep("report: a centre with the facts of \(sizes.facts) cards")
        let times = (sizes.facts + Self.realCards - 1) / Self.realCards
        let count = sizes.facts / times
        let file = try stage.documents(
            "KZ-75", count: count, seed: 41, days: [today.adding(days: -364).text, today.text])
        try await territory.withClient { client in
            _ = try await Load.stream(file, count: count, to: client)
            try await NationBench.awaitEmptyBacklog(client)
        }
        for node in [territory, centre] { node.end() }
        try facts.multiply(by: times)
    }

    private func load(_ facts: CopiedFacts, _ translation: PlanQueries, into peers: [FactPeer]) throws {
        for (kind, used) in translation.columns where !peers.isEmpty {
            BenchRun.showStep("report: the other stores load the facts of \(kind)")
            let columns = used.sorted { $0.name < $1.name }
            let file = try facts.export(kind, columns: columns.map(\.name))
            for peer in peers { try peer.load(kind, columns, keys: translation.keys[kind]?.sorted() ?? [], from: file) }
            try FileManager.default.removeItem(atPath: file)
        }
    }

    /// Submits one card after the other until the task is cancelled. Returns how many the node has registered.
    private static func submit(_ cards: [[UInt8]], to territory: StageNode) async throws -> Int {
        try await territory.withClient { client in
            for (count, card) in cards.enumerated() {
                do {
                    try await Load.register(card, at: client)
                    try await Task.sleep(for: arriving.pause)
                } catch  where Task.isCancelled {
                    return count
                }
            }
            return cards.count
        }
    }

    // MARK: Questions

    private static func askFirst(
        _ forms: [FormCounting], _ queries: [[String]], _ client: Client
    ) async throws -> [Question] {
        var questions: [Question] = []
        for (form, queries) in zip(forms, queries) {
            let first = try await ask(form.form.key, over: form.period.text, client)
            questions.append(
                Question(
                    counting: form, queries: queries, answer: try ReportRunAnswer(bytes: first.answer),
                    firstMilliseconds: first.milliseconds))
        }
        return questions
    }

    private func measure(_ question: Question, _ client: Client, beside peers: [FactPeer]) async throws -> [Figure] {
        let (form, period) = (question.counting.form.key, question.counting.period.text)
        BenchRun.showStep("report: form \(form)")
        var own: [Double] = []
        for _ in 0..<Self.rounds {
            try await Task.sleep(for: Self.arriving.pause * 2)
            let (response, milliseconds) = try await Self.ask(form, over: period, client)
            let largest = Self.largestFigure(in: try ReportRunAnswer(bytes: response))
            guard largest > 0 || Self.largestFigure(in: question.answer) == 0 else {
                throw Failure("Form \(form) became empty during the measurement.")
            }
            own.append(milliseconds)
        }
        let goal = Figure.Goal.atMost(form == Self.usualForm ? 50 : 500)
        return try [Figure(.report, "form \(form)", "ms", rounds: own, goal: goal)]
            + peers.map { peer in
                let counted = try peer.count(question.counting, by: question.queries, rounds: Self.rounds)
                try Self.compare(counted.figures, of: peer, with: question.answer)
                return Figure(.report, "form \(form)", "ms", rounds: own, beside: peer.name, counted.milliseconds) {
                    peer.name == "DuckDB" ? .atMost(form == Self.usualForm ? $0 / 2 : $0) : nil
                }
            }
    }

    private static func compare(_ figures: [Reports.Figure], of peer: FactPeer, with answer: ReportRunAnswer) throws {
        for figure in figures where figure.unscaled != nil {
            let territory = figure.territory ?? "KZ"
            let own = answer.figures.first { $0.indicator == figure.indicator && $0.territory == territory }
            // A figure that no body has submitted is unknown, and no zero.
            if own?.value == .null, figure.unscaled == 0 { continue }
            let text = own.map(Self.text)
            guard text != figure.text else { continue }
            throw Failure(
                "\(figure.indicator) of \(territory) is \(text ?? "missing") here, and \(figure.text) in \(peer.name).")
        }
    }

    /// Measures the trend of each indicator of the usual form. Returns the slowest one.
    private func trend(of forms: [FormCounting], until today: Day, _ client: Client) async throws -> [Figure] {
        let (year, month) = (today.civil.year, today.civil.month)
        let before = ReportPeriod(
            holding: Day(year: year - Self.monthsOfTrend / 12, month: month, day: 1), length: .month)
        let months = "\(before.next.text)..\(ReportPeriod(holding: today, length: .month).text)"
        var trends: [Figure] = []
        for head in forms.filter({ $0.form.key == Self.usualForm }).flatMap(\.heads) {
            var times: [Double] = []
            for _ in 0..<Self.rounds {
                let trend = try await Self.ask(Self.usualForm, over: months, only: head.code, client)
                guard trend.answer.firstRange(of: Array(before.next.text.utf8)) != nil else {
                    throw Failure("The trend of \(head.code) lacks its first month.")
                }
                times.append(trend.milliseconds)
            }
            let name = "slowest trend of \(Self.monthsOfTrend) months: \(head.code)"
            trends.append(Figure(.report, name, "ms", rounds: times, goal: .atMost(1000)))
        }
        return trends.max { $0.value < $1.value }.map { [$0] } ?? []
    }

    /// Returns 0 for an empty period, whose time says nothing about the form.
    static func largestFigure(in answer: ReportRunAnswer) -> Double {
        answer.figures.compactMap { Double(text(of: $0)) }.max() ?? 0
    }

    private static func text(of figure: ReportRunAnswer.Figure) -> String {
        String(decoding: figure.value.bytes(), as: UTF8.self).filter { $0 != "\"" }
    }

    /// Returns the figures of a form, and the milliseconds until they arrived.
    static func ask(
        _ form: String, over period: String, only indicator: String? = nil, _ client: Client
    ) async throws -> (answer: [UInt8], milliseconds: Double) {
        let asked = ContinuousClock.now
        let query = [("period", period)] + (indicator.map { [("indicator", $0)] } ?? [])
        let answer = try await client.bytes(.runReport, of: ["form": form], query: query)
        return (answer, (ContinuousClock.now - asked) / .milliseconds(1))
    }
}
