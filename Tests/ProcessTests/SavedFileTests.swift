import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Files as people, Windows and spreadsheets save them, registered at a real node. Each file is read correctly or
    /// refused with a message that names the cause. `SampleFileTests` load the same files on the pages.
    @Suite(.serialized) struct SavedFiles {
        private static func copy(_ name: String, into folder: TemporaryFolder) throws -> String {
            let path = folder.path(name)
            try TestFile.write(
                TestFile.bytes(Repository.root.appendingPathComponent("Tests/Samples/\(name)").path), to: path)
            return path
        }

        @Test func eachFileIsReadTruthfullyOrRefusedWithItsCause() throws {
            let cluster = try TestCluster()
            for territory in Set(SampleFile.all.map(\.territory)).sorted() { try cluster.join(territory) }
            for one in SampleFile.all {
                let seat = try #require(cluster.territories[one.territory])
                let path = try Self.copy(one.file, into: cluster.folder)
                var words = ["register", "--kind", one.kind, "--file", path, "--receipts", path + ".receipts"]
                if let skip = one.skip {
                    let refused = try seat.run(words)
                    #expect(refused.status == 2 && refused.errors.contains("--skip \(skip)."), "\(refused)")
                    #expect(((try? TestFile.lines(path + ".receipts")) ?? []).isEmpty)
                    words += ["--skip", skip]
                }
                let result = try seat.run(words)
                let wanted: Int32 = !one.refused.isEmpty ? 2 : one.accepted > 0 ? 0 : one.emptyStatus
                #expect(result.status == wanted, "\(one): \(result)")
                for word in one.words { #expect((result.output + result.errors).contains(word), "\(one): \(result)") }
                let receipts = (try? TestFile.lines(path + ".receipts")) ?? []
                #expect(receipts.count == one.accepted, "\(one): \(result)")
                let numbers = try receipts.compactMap { try Reading($0)["number"].text }
                if one.file.hasSuffix(".ndjson") { try Self.sendAgain(one, to: seat, expecting: numbers) }
                if let number = numbers.first {
                    let fields = try seat.json(["record", "show", number])["fields"]
                    for (name, value) in one.read {
                        let found = fields[name]
                        #expect(found.text ?? found.integer.map { "\($0)" } == value, "\(one): \(name) in \(fields)")
                    }
                }
                if !one.refused.isEmpty {
                    let reject = try Reading(try TestFile.lines(path + ".rejected.ndjson")[0])
                    let all = reject["problems"].exists ? reject["problems"].list : [reject]
                    #expect(
                        all.map { "\($0["code"].text ?? "") \($0["field"].text ?? "")" } == one.refused,
                        "\(one): \(reject)")
                }
            }
            for seat in cluster.territories.values { try seat.waitForEmptyBacklog() }
            try Self.findsWhatIsMisspelt(cluster.centre)
        }

        /// Sends the cards of a file one by one, as a program does. The node knows them by the numbers that the command
        /// was given.
        private static func sendAgain(_ file: SampleFile, to seat: Seat, expecting numbers: [String]) throws {
            let found = try file.bytes.split(separator: UInt8(ascii: "\n")).compactMap { card in
                let answer = try RawHTTP.exchange(socket: seat.socket, "POST", "/v1/documents", body: Array(card))
                return try answer.json["number"].text
            }
            #expect(found == numbers, "\(file)")
        }

        /// `latin-letter.csv` has a Latin C in the surname.
        private static func findsWhatIsMisspelt(_ centre: Seat) throws {
            try untilTrue("the centre finds Сафронов") {
                let found = try centre.json([
                    "person", "find", "--surname", "Сафронов", "--name", "Қайрат", "--basis", "b", "--purpose", "p",
                ])
                return found["subjects"].list.count == 1
            }
        }

        /// Registers the same cards as workbook, CSV and JSON, after a spreadsheet has saved them again. They are
        /// duplicates.
        @Test func theSameContentInAnotherSpellingIsARepeat() throws {
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75")
            let path = try Self.copy("00-clean-cr1.csv", into: cluster.folder)
            let text = String(decoding: try TestFile.bytes(path), as: UTF8.self)
            func register(_ text: String) throws -> Reading {
                try TestFile.write(text.utf8, to: path)
                return try seat.run(["register", "--kind", "CR-1", "--file", path, "--json"]).json
            }
            #expect(try register(text)["accepted"].integer == 1)
            let russian = text.replacing("2026-12-02;", with: "02.12.2026;").replacing("185000.50", with: "185 000,5")
            let copied = text.replacing("Тіркеу бөлімі", with: "Тіркеу\u{A0}бөлі\u{200B}мі")
            for spelling in [russian, copied] {
                #expect(spelling != text)
                #expect(try register(spelling)["duplicates"].integer == 1)
            }
            let other = try register(text.replacing("185000.50", with: "185000.51"))
            #expect(other["rejected"].integer == 1)
        }

        @Test func aLongTableIsTakenWholeAndItsRejectsAreCountedAndMended() throws {
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75")
            let path = try Self.copy("title-row.csv", into: cluster.folder)
            let lines = String(decoding: try TestFile.bytes(path), as: UTF8.self).split(separator: "\r\n").map(
                String.init)
            let rows = (0..<300).map {
                lines[2].replacing("-b-1", with: "-b-\($0)").replacing("-b-r1", with: "-b-r\($0)")
            }
            func write(_ rows: [String]) throws {
                try TestFile.write((lines[..<2] + rows).joined(separator: "\r\n").utf8, to: path)
            }
            let arguments = ["register", "--kind", "CR-1", "--file", path]
            try write(rows.map { $0.replacing(";2026-12-02;2026-12-03;KZ-75", with: ";02/12/2026;2026-12-03;KZ-75") })
            let wrong = try seat.run(arguments + ["--language", "ru"])
            #expect(wrong.status == 2)
            #expect(wrong.output.contains("300 × D002 event_date"), "\(wrong)")
            #expect(wrong.output.contains("2026-12-02 или 2026-02-12"), "\(wrong)")

            let rejects = path + ".rejected.ndjson"
            let mended = String(decoding: try TestFile.bytes(rejects), as: UTF8.self)
                .replacing("02/12/2026", with: "02.12.2026")
            try TestFile.write(mended.utf8, to: rejects)
            let again = try seat.run(["register", "--kind", "auto", "--file", rejects, "--json"])
            #expect(again.status == 0, "\(again)")
            #expect(try again.json["accepted"].integer == 300)

            try write(rows)
            let receipts = path + ".receipts"
            let repeated = try seat.run(arguments + ["--json", "--receipts", receipts])
            #expect(try repeated.json["duplicates"].integer == 300, "\(repeated)")
            let numbered = try TestFile.lines(receipts).map { try Reading($0) }
            #expect(numbered.map { $0["line"].integer } == Array(1...300))
            #expect(numbered.map { $0["row"].integer } == Array(3...302), "the title and the header are rows, too")
            #expect(FileManager.default.fileExists(atPath: rejects + ".edited-1"), "the edited rejects are gone")
            #expect(!FileManager.default.fileExists(atPath: rejects))
        }

        @Test func receiptsAndRejectsNameTheSheet() throws {
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75")
            let path = try Self.copy("two-sheets.xlsx", into: cluster.folder)
            #expect(try seat.run(["register", "--kind", "MS-1", "--file", path]).status == 2)
            func places(_ suffix: String, _ row: String) throws -> [String] {
                try TestFile.lines(path + suffix).map { try Reading($0) }
                    .map { "\($0["sheet"].text ?? "") \($0[row].integer ?? 0)" }
            }
            #expect(try places(".receipts", "row") == ["Алмалы 2", "Алмалы 3", "Алмалы 4", "Медеу 2", "Медеу 4"])
            #expect(try places(".rejected.ndjson", "line") == ["Медеу 3"])
        }

        @Test func aBodyWithoutANodeChecksItsCards() throws {
            let folder = try TemporaryFolder()
            let path = folder.path("cards.ndjson")
            let card = try Program.run(["catalogue", "show", "WN-1", "--example"]).output
            try TestFile.write((card + "\n{\"form_code\":\"WN-1\"}\n").utf8, to: path)
            let check = ["register", "--check", "--file", path, "--json", "--kind"]
            let result = try Program.run(check + ["auto"])
            #expect(result.status == 2, "\(result)")
            #expect(try result.json["accepted"].integer == 1 && result.json["rejected"].integer == 1, "\(result)")
            #expect(try TestFile.lines(path + ".rejected.ndjson").count == 1)
            let other = try Program.run(check + ["CR-1"])
            #expect(try other.json["accepted"].integer == 0, "\(other)")
        }

        @Test func aCheckNamesTheOwnColumnsOfAFileAndOfAStream() throws {
            let folder = try TemporaryFolder()
            let path = try Self.copy("00-clean-fp1.csv", into: folder)
            let rows = String(decoding: try TestFile.bytes(path), as: UTF8.self).split(separator: "\r\n")
            let table = Array("\(rows[0]);Remarks\r\n\(rows[1]);x\r\n".utf8)
            try TestFile.write(table, to: path)
            for file in [path, "-"] {
                let result = try Program.run(
                    ["register", "--check", "--csv", "--kind", "FP-1", "--file", file], input: table)
                #expect(result.errors.contains("The column «Remarks» is left out"), "\(file): \(result)")
                #expect(result.status == 2 && result.errors.contains("--skip unknown-columns"), "\(result)")
            }
        }

        @Test func anEmptyFileIsRegisteredWithZeroCounts() throws {
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75")
            let (lines, table) = (cluster.folder.path("cards.ndjson"), cluster.folder.path("cards.csv"))
            for path in [lines, table] { try TestFile.write([UInt8](), to: path) }
            for file in [[lines], [table], [table, "--csv"], ["-"], ["-", "--csv"]] {
                let result = try seat.run(["register", "--kind", "auto", "--json", "--file"] + file, input: [])
                #expect(result.status == 0, "\(result)")
                for count in ["accepted", "rejected", "duplicates"] {
                    #expect(try result.json[count].integer == 0, "\(result)")
                }
            }
        }

        @Test func aWrongKindAndWrongTotalsAreToldOnce() throws {
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75")
            let path = try Self.copy("00-clean-fp1.csv", into: cluster.folder)
            func register(_ arguments: String...) throws -> Program.Result {
                try seat.run(["register", "--file", path] + arguments)
            }
            for kind in ["fp-1", "FP1", "FР-1"] {
                let result = try register("--kind", kind)
                #expect(result.status == 64, "\(result)")
                #expect(result.errors.contains("write FP-1"), "\(result)")
            }
            let auto = try register("--kind", "auto")
            #expect(auto.status == 1 && auto.errors.contains("form_code"), "\(auto)")
            let totals = try register("--kind", "FP-1", "--control", "documents=1, amount=1,250")
            #expect(totals.status == 64 && totals.errors.contains("amount=1,250"), "\(totals)")
            let control = cluster.folder.path("control.txt")
            try TestFile.write("documents=1\r\npersons=1\r\n".utf8, to: control)
            #expect(try register("--kind", "FP-1", "--control", control).status == 0)

            // The message names the defect of the table, not the wrong total that follows from it.
            try TestFile.write("x;y\n1;2\n".utf8, to: path)
            let broken = try register("--kind", "FP-1", "--control", "documents=5")
            #expect(broken.status == 1 && broken.errors.contains("No row names the fields"), "\(broken)")
        }

        @Test func aRunThatReachesNoNodeKeepsTheNumbersOfTheLastRun() throws {
            let folder = try TemporaryFolder()
            let (cards, numbers) = (folder.path("cards.ndjson"), Array("{\"line\":1}\n".utf8))
            let made = try Program.run(["generate", "--territory", "KZ-75", "--count", "1", "--seed", "1"])
            try TestFile.write(made.bytes, to: cards)
            try TestFile.write(numbers, to: cards + ".receipts")
            let result = try Program.run(
                ["register", "--kind", "auto", "--file", cards, "--data", folder.path("no-node")])
            #expect(result.status == 1 && !result.output.contains(".receipts"), "\(result)")
            #expect(try TestFile.bytes(cards + ".receipts") == numbers)
        }

        /// A program reads the file that it named, and takes its lines for the numbers of this run.
        @Test(arguments: [false, true])
        func aNamedFileOfNumbersIsEmptyAfterARunThatRegistersNothing(isDamaged: Bool) throws {
            let folder = try TemporaryFolder()
            let (cards, numbers) = (folder.path("cards.ndjson"), folder.path("numbers"))
            let damaged = Array("{\"a\":\"".utf8) + [0xCF, 0xF0] + Array("\"}\n".utf8)
            try TestFile.write(isDamaged ? damaged : Array("{}\n".utf8), to: cards)
            try TestFile.write(Array("{\"line\":1}\n".utf8), to: numbers)
            let result = try Program.run([
                "register", "--kind", "auto", "--file", cards, "--data", folder.path("no-node"), "--receipts", numbers,
            ])
            #expect(result.status == 1 && result.errors.contains("UTF-8") == isDamaged, "\(result)")
            #expect(!result.output.contains(numbers), "\(result)")
            #expect(try TestFile.bytes(numbers).isEmpty)
        }

        @Test func aCertificateIsReadAsWindowsAndMailSaveIt() throws {
            let cluster = try TestCluster()
            func register(_ name: String) throws -> Program.Result {
                let file = Repository.root.appendingPathComponent("Tests/Samples/cert/\(name)").path
                return try cluster.centre.run([
                    "sender", "register", "POLICE-75", "--cert", file, "--act", "1", "--basis", "b",
                ])
            }
            #expect(try register("police-der.cer").status == 0)
            #expect(try register("trailing-spaces.pem").status == 0)
            let chain = try register("chain.pem")
            #expect(chain.status == 1 && chain.errors.contains("own certificate alone"), "\(chain)")
        }
    }
}
