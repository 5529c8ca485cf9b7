import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Input is used, refused or named in a warning.
    @Suite struct WholeInput {
        private static let find = ["person", "find", "--iin", "-", "--basis", "list 7", "--purpose", "check"]

        @Test func everyLineOfAListIsCheckedAndAuditedAndWantedPersonsComeFirst() throws {
            let cluster = try TestCluster()
            let desk = try Desk(cluster.join("KZ-39"))
            _ = try desk.open("WN-1")
            try desk.seat.waitForEmptyBacklog()
            let list = Array("\u{FEFF}900101300017\r\n\r\n850707100017\r\n".utf8)
            let results = try cluster.centre.done(Self.find + ["--json"], input: list).lines
            #expect(results.map { $0["line"].integer } == [1, 3])
            #expect(results.map { $0["wanted"]["searches"].list.count } == [0, 1])
            try untilTrue("two audit entries") {
                try cluster.centre.json(["journal", "show", "--basis", "list 7"]).list.count == 2
            }
            let partial = try cluster.centre.run(Self.find, input: list + Array("IIN\n".utf8))
            #expect(partial.output.hasPrefix("850707100017 (line 3): "), "\(partial)")
            #expect(partial.status == 1 && partial.output.contains("IIN (line 4): NOT CHECKED"), "\(partial)")

            let quick = try cluster.centre.done(
                Self.find + ["--wanted", "--language", "ru"], input: Array("850707100017".utf8))
            #expect(quick.output.hasPrefix("В РОЗЫСКЕ"), "\(quick)")
            let file = cluster.folder.path("staff.csv")
            let rows = [
                "ФИО;Дата рождения;ИИН;Телефон", "Ли Анна;01.01.1990;900101300017;1", "Ли Анна;1.1.90;;",
                "Әбдірахманов Қайрат;07.07.1985;;", "Әбдірахманов Қайрат;07.07.1985;8,5E+11;",
            ]
            try rows.joined(separator: "\n").write(toFile: file, atomically: false, encoding: .utf8)
            let check = ["person", "find", "--file", file, "--basis", "list 8", "--purpose", "check"]
            let staff = try cluster.centre.run(check + ["--json"])
            #expect(try staff.lines.map { $0["wanted"]["state"].text } == ["no_open_search", nil, "wanted", "wanted"])
            #expect(try staff.lines.map { $0["error"].exists } == [false, true, false, true] && staff.status == 1)
            let text = try cluster.centre.run(check).output
            #expect(text.hasPrefix("Әбдірахманов Қайрат, 07.07.1985 (line 4): WANTED"), "\(text)")
            #expect(text.contains("Columns not compared: «Телефон»"), "\(text)")
        }

        @Test func leftOverLinesAreRefusedAndRepeatedOptionsAreNamed() throws {
            let seat = Seat(name: "none", directory: "/nowhere")
            let commands: [[String]] = [
                Self.find + ["--surname", "Ахметов"], ["journal", "show", "--iin", "-"],
                ["sign-in", "dana", "--password", "-"],
            ]
            for command in commands {
                let refused = try seat.run(command, input: Array("1\n2\n3\n".utf8))
                #expect(refused.status == 64 && refused.errors.contains("belongs to no option"), "\(refused)")
            }
            let twice = try seat.run(Self.find + ["--iin", "850707100017"])
            #expect(twice.errors.contains("--iin is given more than once"), "\(twice)")
        }

        @Test func aSeriesHasBreakdownsAndIgnoredParametersAreNamed() throws {
            let cluster = try TestCluster()
            let desk = try Desk(cluster.join("KZ-39"))
            let year = try #require(Int(Today.month.prefix(4)))
            _ = try desk.open("CR-1")
            try desk.seat.waitForEmptyBacklog()
            for period in [["\(year)..\(year + 1)"], ["\(year + 1)", "--compare", "\(year)"]] {
                let command = ["report", "run", "1-M", "--cuts", "--period"] + period
                let parts = try cluster.centre.json(command)["parts"].list
                #expect(!parts.isEmpty && parts.allSatisfy { $0["period"].exists })
                #expect(try cluster.centre.done(command).output.contains("severity"))
            }
            func head(_ query: String) throws -> String {
                try RawHTTP.exchange(socket: cluster.centre.socket, "GET", "/v1/records?" + query).head
            }
            let warned = try head("a%0D%0Ab=1&case_number=1&limit=1&limit=2&newest=1")
            for text in ["parameter a%0D%0Ab", "parameter case_number", "every limit after", "newest, which must"] {
                #expect(warned.contains(text), "\(warned)")
            }
            #expect(try !head("limit=1&newest=true").contains("Ignored"))
        }
    }
}
