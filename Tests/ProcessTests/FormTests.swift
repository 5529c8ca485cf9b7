import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Statistical forms, run with the commands of users.
    @Suite struct Forms {
        /// Some figures are counted by the bodies themselves (card RF-1). Only a registered body may submit them.
        @Test func aNewClusterRunsAllTwentySixForms() throws {
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75")
            let centre = cluster.centre
            let scheduled = try centre.json(["report", "list"]).list.filter { $0["due_day"].integer != nil }
            #expect(scheduled.count == 26 && scheduled.allSatisfy { $0["lacks"].text == nil })
            let example = try Self.example(centre)
            let returns = try Returns(cluster, example: example)
            #expect(try returns.register(at: seat)["rejected"].integer == Returns.figures.count, "nobody owes them yet")
            _ = try centre.done(
                ["sender", "register", Returns.body, "--cert", returns.certificate, "--owes", "RF-1"]
                    + ["--territory", "KZ-75"] + Acts.grounds)
            try untilTrue("the territory hears of the body") { try !seat.json(["sender", "list"]).list.isEmpty }
            let taken = try returns.register(at: seat)
            let reasons = returns.reasons()
            #expect(taken["accepted"].integer == Returns.figures.count, "\(reasons)")
            try seat.waitForEmptyBacklog()

            for form in try centre.json(["report", "list"]).list where form["due_day"].integer != nil {
                let name = form["form"].text ?? ""
                let period = form["frequency"].text == "month" ? Ended.month : Ended.quarter
                let report = try centre.json(["report", "run", name, "--period", period.name])
                #expect(!report["figures"].list.isEmpty, "\(name) has no figures")
                guard let code = ["1-OL": "OL.01", "PROS-SUPERV": "PS.01", "2-G": "F2G.02"][name] else { continue }
                let figure = report["figures"].list.first { $0["indicator"].text == code }
                #expect(figure?["value"].number == 100, "\(name): \(report)")
            }
            try Self.wrongFiguresAreToldByTheirRule(cluster, seat, example)
        }

        /// The collection on drugs has figures of one form only.
        @Test func aCollectionOfFiledFiguresIsHandedOverOnce() throws {
            let cluster = try TestCluster()
            let (centre, period) = (cluster.centre, Ended.quarter.name)
            let folder = cluster.folder.path("collections")
            let take = ["collection", "take", "DRUGS", folder, "--period", period]
            let early = try centre.run(take)
            #expect(early.status == 1 && early.errors.contains("is not filed"), "\(early)")
            _ = try centre.done(["report", "place", "1-N", "--period", period] + Acts.grounds)
            // As on a full disk, the journal has noted the copies, and the workbook cannot be written.
            try TestFile.write([UInt8](), to: folder)
            let lost = try centre.run(take)
            let recipients = lost.errors.matches(of: /--again (\S+)/).flatMap { ["--again", String($0.output.1)] }
            #expect(lost.status == 1 && recipients.count == 4, "\(lost)")
            try FileManager.default.removeItem(atPath: folder)
            _ = try centre.done(take + recipients)
            let checked = try Tool(["sh", "-c", "cd '\(folder)' && sha256sum -c DRUGS_\(period).xlsx.sha256"])
            #expect(checked.status == 0, "\(checked)")
            let again = try centre.run(take)
            #expect(again.status == 1 && again.errors.contains("waits for this"), "\(again)")
            _ = try centre.done([
                "collection", "confirm", "DRUGS", "--period", period, "--by", "GPO-LEAD", "--proof", "letter 7",
            ])
            let states = try centre.json(["collection", "list"])["copies"].list
                .filter { $0["collection"].text == "DRUGS" && $0["period"].text == period }.map { $0["state"].text }
            #expect(states == ["received", "taken", "unclear", "unclear", "unclear"])

            // The filed figures are still those without this territory, and not its zeros.
            _ = try cluster.join("KZ-75")
            func territories(_ form: String) throws -> [String?] {
                try centre.json(["report", "run", form, "--period", period])["figures"].list.map {
                    $0["territory"].text
                }
            }
            try untilTrue("the centre counts the territory") { try territories("1").contains("KZ-75") }
            #expect(try Set(territories("1-N")) == ["KZ"])
            let missing = try centre.json(["report", "run", "1-N", "--period", period])["missing"].list
            #expect(missing.contains { $0["code"].text == "KZ-75" }, "\(missing.count) territories are missing")
        }

        private static func wrongFiguresAreToldByTheirRule(
            _ cluster: TestCluster, _ seat: Seat, _ example: [String: Any]
        ) throws {
            let today = Today.text(daysAgo: 0)
            let wrongCards: [(String, [String: Any])] = [("negative", ["value": -1]), ("early", ["period_to": today])]
            for (name, changes) in wrongCards {
                let wrong = try Returns(cluster, example: example, name: name, figures: ["OL-FWD"], changes: changes)
                #expect(try wrong.register(at: seat)["rejected"].integer == 1)
                #expect(wrong.reasons().contains("V808"), "\(name): \(wrong.reasons())")
            }
            let again = try Returns(cluster, example: example, name: "again", figures: ["OL-REC"])
            #expect(try again.register(at: seat)["accepted"].integer == 1)
            try untilTrue("the centre finds the figure that was handed in twice") {
                try !cluster.centre.json(["finding", "list", "--code", "V809"]).list.isEmpty
            }
        }

        private static func example(_ centre: Seat) throws -> [String: Any] {
            let shown = try centre.done(["catalogue", "show", "RF-1", "--example"])
            return try #require(
                JSONSerialization.jsonObject(with: Data(shown.bytes)) as? [String: Any], "\(shown)")
        }
    }
}

/// Period that has ended.
struct Ended {
    var name: String
    var first: String
    var last: String

    static let month: Ended = {
        let last = lastDay { String($0.prefix(7)) }
        return Ended(name: String(last.prefix(7)), first: last.prefix(8) + "01", last: last)
    }()

    static let quarter: Ended = {
        let last = lastDay(quarter)
        let month = (Int(last.dropFirst(5).prefix(2)) ?? 3) - 2
        return Ended(
            name: quarter(last), first: last.prefix(5) + (month < 10 ? "0\(month)" : "\(month)") + "-01", last: last)
    }()

    private static func quarter(_ day: String) -> String {
        "\(day.prefix(4))-Q\(((Int(day.dropFirst(5).prefix(2)) ?? 1) + 2) / 3)"
    }

    /// Returns the last day of the previous period.
    private static func lastDay(_ period: (String) -> String) -> String {
        let today = period(Today.text(daysAgo: 0))
        return (1...92).lazy.map { Today.text(daysAgo: $0) }.first { period($0) != today } ?? ""
    }
}

/// Signed figures of one body. Every total is 100, and every part of a total is 5.
private struct Returns {
    static let body = "AKIM-KZ-75"
    static let figures = [
        "OL-REC", "OL-REP", "OL-CONS", "OL-SAT", "OL-EXPL", "PS-CHECK", "PS-VIOL", "G-REC", "G-CONS", "G-CONV",
    ]
    private static let parts: Set<String> = ["OL-REP", "OL-SAT", "OL-EXPL", "G-CONV"]

    let certificate: String
    private let file: String

    /// - Parameter changes: members that replace the same members of each card.
    init(
        _ cluster: TestCluster, example: [String: Any], name: String = "return", figures: [String] = Self.figures,
        changes: [String: Any] = [:]
    ) throws {
        certificate = cluster.folder.path("body.pem")
        file = cluster.folder.path("\(name).ndjson")
        let key = cluster.folder.path("body.key")
        try TestFile.write(Array(SenderBench.certificatePEM.utf8), to: certificate)
        try TestFile.write(Array(SenderBench.keyPEM.utf8), to: key)
        var lines: [UInt8] = []
        for figure in figures {
            var members = example
            for path in ["part", "signature", "cert_id", "whole", "settlement"] { members[path] = nil }
            let period = figure.hasPrefix("OL") ? Ended.month : Ended.quarter
            let texts = [
                "doc_id": "\(name)-\(figure)", "sender_subject": Self.body, "body": Self.body, "region": "KZ-75",
                "doc_date": Today.text(daysAgo: 0), "event_date": period.last, "figure": figure,
                "period_from": period.first, "period_to": period.last, "return_no": String(figure.prefix(2)),
            ]
            members.merge(texts) { $1 }
            members["value"] = Self.parts.contains(figure) ? 5 : 100
            members.merge(changes) { $1 }
            lines += try JSONSerialization.data(withJSONObject: members, options: [.withoutEscapingSlashes]) + [10]
        }
        let signed = try Program.run(["sender", "sign", "--key", key, "--cert", certificate], input: lines)
        guard signed.status == 0 else { throw Child.Failure(description: "\(signed)") }
        try TestFile.write(signed.bytes, to: file)
    }

    func register(at seat: Seat) throws -> Reading {
        try? FileManager.default.removeItem(atPath: file + ".rejected.ndjson")
        return try seat.register(file)
    }

    /// Returns the reasons of refused documents, or an empty text if all were accepted.
    func reasons() -> String {
        String(decoding: (try? TestFile.bytes(file + ".rejected.ndjson")) ?? [], as: UTF8.self)
    }
}
