import Foundation
import TestSupport
import Testing

extension ProcessTests {
    @Suite struct Benching {
        static let hasPeers = (try? Tool(["which", "etcd", "etcdctl", "h2load", "wrk", "pg_ctlcluster"]))?.status == 0

        @Test func aComparisonWithoutTheOtherStoresNamesTheirPackages() throws {
            let refused = try Program.run(["bench", "peers"], environment: ["PATH": "/nowhere"])
            #expect(refused.status == 1 && refused.output.isEmpty, "\(refused)")
            #expect(refused.errors.contains("apt-get install etcd-server"), "\(refused)")
        }

        @Test(
            .enabled(if: LongRun.isWanted, LongRun.reason),
            .enabled(if: hasPeers, "needs etcd, h2load, wrk and PostgreSQL"))
        func aTerritoryIsComparedWithOtherStoresInFiveRounds() throws {
            let folder = try TemporaryFolder()
            let file = folder.path("figures.json")
            let run = try Program.run(["bench", "peers", "--count", "100", "--json", file], seconds: 600)
            #expect(run.status == 0, "\(run)")
            let figures = try Reading(TestFile.bytes(file))["figures"].list
            let stores = ["etcd, one node", "PostgreSQL"]
            #expect(Set(figures.compactMap { $0["limit"].text }) == Set(stores))
            #expect(figures.count == 5, "etcd has no streams")
            #expect(figures.allSatisfy { $0["ratios"].list.count == 5 && $0["values"].list.count == 5 }, "\(figures)")
        }

        @Test(
            .enabled(if: LongRun.isWanted, LongRun.reason),
            .enabled(if: hasPeers, "needs etcd, h2load, wrk and PostgreSQL"))
        func postgreSQLCountsTheSameFiguresOnAllForms() throws {
            let folder = try TemporaryFolder()
            let file = folder.path("figures.json")
            let run = try Program.run(["bench", "report", "--count", "1000", "--json", file], seconds: 900)
            // Exit 1 would name a figure that differs. Exit 2 depends on the speed of the machine.
            try #require([0, 2].contains(run.status), "\(run)")
            let compared = try Reading(TestFile.bytes(file))["figures"].list.filter { $0["limit"].text == "PostgreSQL" }
            #expect(compared.count >= 27, "\(run)")
            #expect(try countedOffences(in: file) > 0, "\(run)")
        }

        private func countedOffences(in file: String) throws -> Double {
            let figures = try Reading(TestFile.bytes(file))["figures"].list
            return try #require(figures.first { $0["unit"].text == "offences" }?["value"].number)
        }

        @Test(.enabled(if: LongRun.isWanted, LongRun.reason)) func theGoalsOfPartnersAreJudgedByTheShownRatios() throws
        {
            let folder = try TemporaryFolder()
            let file = folder.path("figures.json")
            let run = try Program.run(["bench", "partner", "--count", "100", "--json", file], seconds: 600)
            try #require([0, 2].contains(run.status), "\(run)")
            let written = try JSONSerialization.jsonObject(with: Data(TestFile.bytes(file))) as? [String: Any]
            let figures = try #require(written?["figures"] as? [[String: Any]])
            let ratios = figures.compactMap { $0["ratio"] as? Double }
            try #require(ratios.count == 2)
            #expect(figures.map { $0["holds"] as? Bool } == [ratios[0] <= 2, ratios[1] >= 0.7], "\(figures)")
        }

        @Test(.enabled(if: LongRun.isWanted, LongRun.reason)) func aLargeCentreIsComparedWithAnEmptyOne() throws {
            let folder = try TemporaryFolder()
            let file = folder.path("figures.json")
            let run = try Program.run(["bench", "large", "--count", "3000", "--json", file], seconds: 600)
            try #require([0, 2].contains(run.status), "\(run)")
            let figures = try Reading(TestFile.bytes(file))["figures"].list
            #expect(figures.count == 7)
            #expect(figures.first?["limit"].text == "an empty centre" && figures.first?["ratios"].list.count == 3)
        }

        @Test(
            .enabled(if: LongRun.isWanted, LongRun.reason),
            arguments: [
                "registration", "single", "catchup", "person", "accounts", "offline", "rebuild", "derive", "merge",
                "many", "centre", "wanted", "destroy", "starts",
            ])
        func eachOtherCaseRunsToItsEnd(name: String) throws {
            let run = try Program.run(["bench", name, "--count", "200"], seconds: 600)
            #expect([0, 2].contains(run.status), "\(run)")
        }

        @Test func aYearIsPlayedAndInTheLongFormALaterRunContinuesAfterIt() throws {
            let folder = try TemporaryFolder()
            let file = folder.path("figures.json")
            func play(until year: Int, first count: Int = 100) throws -> Program.Result {
                let size = ["--count", "\(count)", "--years", "\(year)"]
                return try Program.run(
                    ["bench", "years"] + size + ["--in", folder.url.path, "--json", file], seconds: 600)
            }
            func cards() throws -> Set<String> {
                let names = try Reading(TestFile.bytes(file))["figures"].list.compactMap { $0["figure"].text }
                return Set(names.compactMap { $0.components(separatedBy: " cards: ").first })
            }

            let first = try play(until: 1)
            // Exit 2: a goal is missed, which depends on the speed of the machine.
            #expect([0, 2].contains(first.status), "\(first)")
            #expect(try cards() == ["100"])
            let repeated = try Reading(TestFile.bytes(file))["figures"].list.filter { $0["values"].list.count == 3 }
            #expect(
                repeated.compactMap { $0["figure"].text?.components(separatedBy: ": ").last }.sorted() == [
                    "1-M, one month", "start of the centre",
                ])
            let firstOffences = try countedOffences(in: file)
            // The second year has ten times the cards.
            guard LongRun.isWanted else { return }
            let second = try play(until: 2)
            #expect([0, 2].contains(second.status), "\(second)")
            #expect(try cards() == ["1\u{A0}000"], "the first year was played again")
            // A month can end during one of the runs.
            #expect(try firstOffences + countedOffences(in: file) > 0)

            let stored = try Program.run(["bench", "stored", "--in", folder.url.path], seconds: 600)
            #expect([0, 2].contains(stored.status) && stored.output.contains("form 1-M"), "\(stored)")

            let again = try play(until: 2)
            #expect(again.status == 1 && again.errors.contains("2 years are played"), "\(again)")
            let other = try play(until: 3, first: 200)
            #expect(other.status == 1 && other.errors.contains("--count 100"), "\(other)")
        }
    }
}
