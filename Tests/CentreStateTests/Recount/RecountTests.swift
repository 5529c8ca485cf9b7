import CentreState
import Foundation
import Generator
import Law
import Records
import Reports
import Storage
import Testing

/// Seven months of generated cards from two territories, and all 26 forms for the second quarter. The centre's store
/// counts the figures, and `Recount` counts them again from the senders' lines.
struct GeneratedMonths: Sendable {
    static let run = Result { try GeneratedMonths() }
    static let territories = ["KZ-10", "KZ-75"]
    private static let from = Day(year: 2026, month: 1, day: 5)
    /// July is included because agencies then submit figures of the quarter, and courts decide cases from it.
    private static let to = Day(year: 2026, month: 7, day: 31)

    private(set) var reports: [FinishedReport] = []
    /// Figures of the store without breakdown, by indicator and territory. The nation is `KZ`.
    private(set) var counted: [String: [String: Int?]] = [:]
    /// The same figures, counted from the senders' lines.
    private(set) var recounted: [String: [String: Int?]] = [:]
    /// Section 1 of form 1-M, as the store counts it.
    private(set) var section: SectionTable?
    /// Some of its columns, counted from the senders' lines: the articles of each offence, by territory and column.
    private(set) var recountedSection: [String: [Int: [[String]]]] = [:]
    /// Reasons for refused lines, each with an example.
    private(set) var refused: [String: String] = [:]

    init() throws {
        let fixture = try CentreFixture()
        fixture.leaderMilliseconds = Self.noon(of: Self.to) + 3_600_000
        var cards: [PlainCard] = []
        for (number, code) in Self.territories.enumerated() {
            cards += try register(fixture, try fixture.seat(code), seed: UInt64(number) + 1)
        }
        let period = try #require(ReportPeriod("2026-Q2"))
        let edition = fixture.catalogue.newest
        let forms = edition.forms.filter { !$0.indicators.isEmpty }
        let countings = try forms.map { try FormCounting(form: $0, edition: edition, period: period) }
        var answers = try fixture.store.count(countings.flatMap(\.plans)).answers[...]
        for counting in countings {
            reports.append(
                counting.report(
                    territories: Self.territories, answers: Array(answers.prefix(counting.plans.count))))
            answers = answers.dropFirst(counting.plans.count)
        }
        for figure in reports.flatMap(\.figures) where figure.cut == nil {
            counted[figure.indicator, default: [:]].updateValue(
                figure.unscaled.map { Int($0) }, forKey: figure.territory ?? "KZ")
        }
        let offences = try SectionCounting(
            section: try #require(edition.form("1-M")?.sections.first), edition: edition, period: period)
        section = offences.table(answers: try fixture.store.count(offences.plans).answers)
        recount(cards, period)
    }

    private mutating func recount(_ cards: [PlainCard], _ period: ReportPeriod) {
        var recounts = Recounts()
        recounts.addInvestigation()
        recounts.addCourts()
        recounts.addOthers()
        recounts.addAgencies()
        for territory in [nil] + Self.territories {
            let count = Recount(
                cards, territory: territory, first: Int(period.firstDay.number), last: Int(period.lastDay.number))
            for (code, figure) in recounts.figures {
                recounted[code, default: [:]].updateValue(figure(count), forKey: territory ?? "KZ")
            }
            let columns = [
                1: count.inProceedings, 2: count.registered, 7: count.offences(reaching: "COURT"),
                13: count.offences(reaching: "TERM-R"), 15: count.offences(reaching: "SUSP", by: "SUSP-UNK"),
            ]
            recountedSection[territory ?? "KZ"] = columns.mapValues { $0.map { $0.list("articles") } }
        }
    }

    /// Takes the officer's step without which the form counts no inspection.
    private func confirm(_ order: CheckedDocument, at territory: TestTerritory) {
        territory.register(
            "IN-5", "reg-" + order.document, sender: territory.territory,
            [
                ("act_ref", .text(order.sender + "/" + order.document)), ("decision", .text("REG")),
                ("doc_date", .day(order.documentDay)),
            ])
    }

    /// Returns noon of a day in UTC+5.
    private static func noon(of day: Day) -> UInt64 { UInt64(day.number) * 86_400_000 + 7 * 3_600_000 }

    /// Registers generated lines at a territory, each on its own day, and sends them.
    private mutating func register(
        _ fixture: CentreFixture, _ territory: TestTerritory, seed: UInt64
    ) throws -> [PlainCard] {
        let settings = GeneratorSettings(
            territory: territory.territory, count: 3_000, seed: seed, from: Self.from, to: Self.to, signs: true,
            rareLives: 1000)
        // Few lives of the long run fall into July. So a second run has each ready-made figure of the quarter.
        var figures = settings
        (figures.kind, figures.count, figures.from) = ("RF-1", 72, Day(year: 2026, month: 7, day: 1))
        var generator = try DocumentGenerator(catalogue: fixture.catalogue, settings: settings)
        var second = try DocumentGenerator(catalogue: fixture.catalogue, settings: figures)
        var checker = Checker(catalogue: fixture.catalogue)
        let context = CheckContext(
            territory: territory.territory, receivedMilliseconds: Self.noon(of: Self.to) + 86_400_000)
        var lines: [(document: CheckedDocument, card: PlainCard)] = []
        var buffer: [UInt8] = []
        while generator.next(into: &buffer) != nil || second.next(into: &buffer) != nil {
            let line = String(decoding: buffer, as: UTF8.self)
            switch checker.check(Array(buffer.dropLast()), in: context) {
            case .accepted(let document):
                lines.append((document, try PlainCard(territory: territory.territory, line: line)))
            case .refused(let problems):
                for problem in problems where problem.severity == .error {
                    refused["\(problem.code) \(problem.path)"] = line
                }
            }
            buffer.removeAll(keepingCapacity: true)
        }
        let order = lines.enumerated().sorted {
            ($0.element.document.documentDay, $0.offset) < ($1.element.document.documentDay, $1.offset)
        }
        for (place, line) in order.map(\.element).enumerated() {
            territory.stamp = Stamp(milliseconds: Self.noon(of: line.document.documentDay) + UInt64(place))
            territory.register(
                line.document.kind, line.document.document, sender: line.document.sender, line.document.values)
            if line.document.kind.code == "IN-1", line.card.is("registration_decision", "REG") {
                confirm(line.document, at: territory)
            }
            if place % 500 == 499 { try fixture.send(territory) }
        }
        try fixture.send(territory)
        return lines.map(\.card)
    }
}

/// Compares every figure of every form with a count that does not use the product's code.
struct RecountTests {
    /// Indicators that only `HandMadeMonth` checks, because they need the calendar of working days or the senders'
    /// duties.
    private static let byHand: Set<String> = ["DTP.03", "IP.03.DAYS", "DI.01", "DI.01.ALL", "DI.02"]

    /// Indicator of a decision that these months lack. `SectionTests` counts it.
    private static let ungenerated = "1E.02.SUSP"

    private static let places = ["KZ"] + GeneratedMonths.territories

    @Test func everyIndicatorEqualsAPlainRecountAndIsAboveZero() throws {
        let run = try GeneratedMonths.run.get()
        var compared = 0
        for head in run.reports.flatMap(\.heads) where !Self.byHand.contains(head.code) {
            let counted = try #require(run.counted[head.code])
            let recounted = try #require(run.recounted[head.code], "`Recount` lacks \(head.code)")
            #expect(counted == recounted, "\(head.code): \(head.labels.en)")
            let nation = recounted["KZ"] ?? nil
            #expect(nation ?? 0 > 0 || head.code == Self.ungenerated, "\(head.code) is zero: \(head.labels.en)")
            compared += counted.count
        }
        #expect(compared == 3 * (371 - Self.byHand.count))
    }

    @Test(arguments: places) func everyArticleOfSection1EqualsAPlainRecount(place: String) throws {
        let run = try GeneratedMonths.run.get()
        let table = try #require(run.section)
        let values = table.values(in: place == "KZ" ? nil : place)
        for (column, offences) in try #require(run.recountedSection[place]) {
            var counted: [String: Int] = [:]
            for (row, figures) in zip(table.rows, values) where row.code.hasPrefix("CC-") {
                counted[row.code.replacing("-ATTEMPT", with: ""), default: 0] += Int(figures[column - 1] ?? 0)
            }
            #expect(values[0][column - 1] == Int64(offences.count) && !offences.isEmpty, "column \(column)")
            #expect(counted.values.reduce(0, +) == offences.count, "column \(column)")
            // An offence with several articles counts under one of them.
            let wrong = counted.filter { code, figure in
                figure < offences.count(where: { $0 == [code] })
                    || figure > offences.count(where: { $0.contains(code) })
            }
            #expect(wrong.isEmpty, "column \(column)")
        }
    }

    @Test func everyGeneratedLineIsValid() throws {
        for (reason, line) in try GeneratedMonths.run.get().refused { Issue.record("\(reason): \(line)") }
    }

    @Test func noFormBreaksARuleOfReports() throws {
        for report in try GeneratedMonths.run.get().reports { #expect(report.defects() == [], "\(report.form.key)") }
    }

    /// Figures of different forms with the same meaning. Several codes stand for their sum.
    @Test(arguments: [
        (["1M.01"], ["CIS1.01"]), (["1M.02"], ["CIS1.01.CRIME"]), (["1M.03"], ["CIS1.04.COURT"]),
        (["1M.05"], ["CIS1.04.TERM-N"]), (["1E.04"], ["CIS1.05"]), (["1E.04.MINOR"], ["CIS1.05.MINOR"]),
        (["1E.07"], ["CIS1.04.UNK"]), (["F10.02.CONV"], ["F11.01"]), (["F12.01"], ["F11.02.14"]),
        (["1M.01.GROSS"], ["1M.01", "1M.01.REMOVED"]),
        (["F11.03"], ["CIS3.05"]), (["F2.03"], ["F2.02.SAT", "F2.02.PART", "F2.02.DENY"]),
        (["F2.01"], ["F2.05.D60", "F2.05.D180", "F2.05.MORE"]),
        (["F2.01"], ["F2.02.SAT", "F2.02.PART", "F2.02.DENY", "F2.02.TERM", "F2.02.LEFT"]),
        (["F2.01", "F2.02.RETURN"], ["F2.20.ENDED"]), (["F10.21"], ["F10.02.CONV"]),
        (["F7.01"], ["F7.02.SAT", "F7.02.PART", "F7.02.DENY", "F7.02.TERM", "F7.02.LEFT"]),
        (["F7K.01"], ["F7K.02.SAT", "F7K.02.PART", "F7K.02.DENY", "F7K.02.TERM", "F7K.02.LEFT"]),
    ])
    func formsThatShareDataAgree(some: [String], others: [String]) throws {
        let run = try GeneratedMonths.run.get()
        for place in Self.places {
            func sum(_ codes: [String]) -> Int { codes.reduce(0) { $0 + ((run.counted[$1]?[place] ?? nil) ?? 0) } }
            #expect(sum(some) == sum(others) && sum(some) > 0, "\(some) and \(others), \(place)")
        }
    }
}
