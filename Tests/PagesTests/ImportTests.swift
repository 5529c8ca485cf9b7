import Contract
import Law
import Sheets
import Testing

@testable import Pages

struct ImportTests {
    /// Severity that the list does not have (V010).
    private static let wrong: [String: JSONValue] = ["severity": .string("HUGE")]

    private func part(_ run: ImportRun, _ desk: ClerkDesk, query: [String: String] = [:]) async throws -> PageReply {
        try await ImportPart().show(desk.visit("import/" + run.key, ["part": run.key], query: query))
    }

    @Test func goodRowsAreRegisteredAlthoughOthersAreRefused() async throws {
        let desk = try ClerkDesk()
        let documents = try (1...100).map { try desk.document("a-\($0)", changing: $0 % 10 == 0 ? Self.wrong : [:]) }
        let run = await desk.run(desk.file(documents))
        #expect(run.present.registered == 90)
        #expect(run.present.refusedInOrder.map(\.source.line) == stride(from: 11, through: 101, by: 10).map { $0 })
        #expect(desk.node.count == 90)
    }

    /// A file has the words that a clerk also types into a form.
    @Test func articlesByNumberAndSettlementsByNameAreRegistered() async throws {
        let desk = try ClerkDesk()
        let theft = JSONValue.members(["code": .string("188"), "part": .string("2")])
        let written: [String: JSONValue] = ["articles": .array([theft]), "settlement": .string("Қостанай")]
        let run = await desk.run(desk.file([try desk.document("o-1", changing: written)]))
        #expect(run.present.refusedInOrder.flatMap(\.problems) == [])
        #expect(run.present.registered == 1)
    }

    @Test func theSameFileLoadedAgainRegistersNothingTwice() async throws {
        let desk = try ClerkDesk()
        let file = desk.file(try (1...40).map { try desk.document("b-\($0)") })
        _ = await desk.run(file)
        let again = await desk.run(file)
        #expect(again.present.registered == 0)
        #expect(again.present.repeated == 40)
        #expect(desk.node.count == 40)
    }

    @Test func aRefusedRowIsRepairedInPlace() async throws {
        let desk = try ClerkDesk()
        let run = await desk.run(desk.file([try desk.document("c-1"), try desk.document("c-2", changing: Self.wrong)]))
        let page = try CardDesk.content(try await part(run, desk))
        #expect(page.text.contains("<code>V010</code>"))
        let form = BrowserForm.fields(of: page)
        #expect(form.value("severity") == "HUGE")
        func repair(_ form: [FormField]) async throws -> PageReply {
            let path = "import/" + run.key
            return try await ImportPart().act(desk.visit(path, ["part": run.key], form: form.pressing("repair")))
        }
        guard case .page(_, let refused, 422) = try await repair(form) else {
            Issue.record("The same error was accepted.")
            return
        }
        #expect(BrowserForm.fields(of: refused).value("severity") == "HUGE")
        #expect(try await repair(form.changing("severity", to: "MEDIUM")) == .redirect("/kk/import/\(run.key)#repair"))
        #expect(run.present.refused.isEmpty)
        let sent = try #require(desk.node.checking.questions.last?.body)
        #expect(sent["case_no"] == (try desk.document("c-2"))["case_no"])
        #expect(sent["articles"] == (try desk.document("c-2"))["articles"])
    }

    @Test func theReasonsNameFieldsByTheirLabels() async throws {
        var desk = try ClerkDesk()
        desk.language = .en
        let late: [String: JSONValue] = ["act_to": .string("2026-03-04")]
        let run = await desk.run(desk.file(try (1...4).map { try desk.document("q-\($0)", changing: late) }))
        let page = try CardDesk.content(try await part(run, desk)).text
        let reasons = try #require(page.firstRange(of: "Most frequent errors")).upperBound
        #expect(page[reasons...].contains("«Act until» and «Registered»."))
    }

    @Test func theReasonsNameNoCommand() async throws {
        let desk = try ClerkDesk()
        let wrong = ["articles": JSONValue.array([.members(["code": .string("угон")])])]
        let run = await desk.run(desk.file(try (1...4).map { try desk.document("r-\($0)", changing: wrong) }))
        #expect(run.present.refusedInOrder.flatMap(\.problems).contains { $0.remedy.contains("`esep ") })
        let page = try CardDesk.content(try await part(run, desk)).text
        #expect(page.contains("<code>V010</code>") && !page.contains("`esep "))
    }

    @Test func oneCorrectionMendsAllRowsWithTheSameError() async throws {
        let desk = try ClerkDesk()
        var rows = try (1...5).map { try desk.document("p-\($0)", changing: Self.wrong) }
        rows.append(try desk.document("p-6", changing: ["severity": .string("TINY")]))
        let run = await desk.run(desk.file(rows))
        let page = try CardDesk.content(try await part(run, desk))
        #expect(page.text.contains("value=\"all\""))
        let form = BrowserForm.fields(of: page).changing("severity", to: "MEDIUM").pressing("all")
        _ = try await ImportPart().act(desk.visit("import/" + run.key, ["part": run.key], form: form))
        while run.present.isRunning { await Task.yield() }
        #expect(run.present.registered == 5)
        #expect(run.present.refusedInOrder.map(\.source.line) == [7], "this row has another value")
    }

    /// Clerks write one text for all days that they do not know.
    @Test func aDayOfOneCardIsNotWrittenIntoOthers() async throws {
        let desk = try ClerkDesk()
        let rows = try (1...3).map { try desk.document("o-\($0)", changing: ["event_date": .string("31.06.2026")]) }
        let run = await desk.run(desk.file(rows))
        #expect(run.present.refused.count == 3)
        let page = try CardDesk.content(try await part(run, desk))
        let form = BrowserForm.fields(of: page).changing("event_date", to: "02.03.2026").pressing("all")
        _ = try await ImportPart().act(desk.visit("import/" + run.key, ["part": run.key], form: form))
        while run.present.isRunning { await Task.yield() }
        #expect(run.present.registered == 1)
        #expect(run.present.refusedInOrder.map(\.source.line) == [3, 4], "nobody has said when these events were")
    }

    /// In the first days of a month, no date of a file shows whether the day or the month comes first.
    @Test(arguments: [false, true]) func aCorrectedDateShowsWhatTheOthersOfItsColumnMean(isMixed: Bool) async throws {
        let desk = try ClerkDesk()
        let rows = try ["02/03/2026", "01/03/2026", "31.06.2026"].enumerated().map { place, day in
            try desk.document("s-\(isMixed)-\(place)", changing: ["event_date": .string(day)])
        }
        var file = desk.file(rows)
        if isMixed { file.remarks.note(.mixedDays("02/03/2026", path: "event_date"), at: FilePosition(line: 2)) }
        let run = await desk.run(file)
        #expect(run.present.refused.count == 3)
        let page = try CardDesk.content(try await part(run, desk))
        let form = BrowserForm.fields(of: page).changing("event_date", to: "02.03.2026").pressing("all")
        _ = try await ImportPart().act(desk.visit("import/" + run.key, ["part": run.key], form: form))
        while run.present.isRunning { await Task.yield() }
        #expect(run.present.refusedInOrder.map(\.source.line) == (isMixed ? [3, 4] : [4]))
        let sent = desk.node.checking.questions.compactMap { $0.body?["event_date"] }
        #expect(sent.contains(.string("2026-03-01")) != isMixed)
    }

    @Test func fieldsThatTheClerkDidNotChangeStayAsTheyWereLoaded() async throws {
        let desk = try ClerkDesk()
        let loaded: [String: JSONValue] = [
            "reported_at": .string("2026-03-02T18:40:21+05:00"), "means": .null, "severity": .string("HUGE"),
            "victim_minor": .string("ЛОЖЬ"),
        ]
        let row = try desk.document("n-1", changing: loaded)
        let run = await desk.run(desk.file([row]))
        let form = BrowserForm.fields(of: try CardDesk.content(try await part(run, desk, query: ["whole": "true"])))
        #expect(form.value("reported_at") == "02.03.2026 18:40")
        let path = "import/" + run.key
        let repaired = form.changing("severity", to: "MEDIUM").changing("victims_count", to: "2").pressing("repair")
        let reply = try await ImportPart().act(desk.visit(path, ["part": run.key], form: repaired))
        #expect(reply == .redirect("/kk/\(path)#repair"))
        let sent = try #require(desk.node.checking.questions.last?.body)
        guard case .object(let members) = row else {
            Issue.record("the row is no object")
            return
        }
        for member in members where !["severity", "victims_count"].contains(member.name) {
            #expect(sent[member.name] == member.value, "\(member.name)")
        }
        #expect(sent["severity"] == .string("MEDIUM") && sent["victims_count"] == .string("2"))
    }

    @Test func aRepairWithAnAnswerBesideATickedBoxIsNotSent() async throws {
        let desk = try ClerkDesk()
        let run = await desk.run(desk.file([try desk.document("m-1", changing: Self.wrong)]))
        let asked = desk.node.checking.questions.count
        let form = BrowserForm.fields(of: try CardDesk.content(try await part(run, desk, query: ["whole": "true"])))
            .changing("severity", to: "MEDIUM").changing("event_date~unknown", to: "unknown").pressing("repair")
        let reply = try await ImportPart().act(desk.visit("import/" + run.key, ["part": run.key], form: form))
        guard case .page(_, let page, 422) = reply else {
            Issue.record("The row was registered: \(reply)")
            return
        }
        #expect(page.text.contains("бірақ «белгісіз» деген де белгіленген"))
        #expect(BrowserForm.fields(of: page).value("severity") == "MEDIUM")
        #expect(desk.node.checking.questions.count == asked)
    }

    @Test func aRowCorrectedOnThePageIsRecognisedInTheSameFile() async throws {
        let desk = try ClerkDesk()
        let file = desk.file([try desk.document("h-1"), try desk.document("h-2", changing: Self.wrong)])
        let first = await desk.run(file)
        let form = BrowserForm.fields(of: try CardDesk.content(try await part(first, desk)))
            .changing("severity", to: "MEDIUM").pressing("repair")
        _ = try await ImportPart().act(desk.visit("import/" + first.key, ["part": first.key], form: form))
        let second = await desk.run(file)
        #expect((second.present.repeated, second.present.refused.count) == (2, 0))
        #expect(desk.node.count == 2)
    }

    @Test func refusedRowsAreDownloadedWithTheirErrorsAndUnchangedValues() async throws {
        let desk = try ClerkDesk()
        let run = await desk.run(desk.file([try desk.document("d-1", changing: Self.wrong)]))
        guard case .file("refused.xlsx", _, let bytes) = try await part(run, desk, query: ["file": "refused"]) else {
            Issue.record("There is no file.")
            return
        }
        let rows = try #require(try Workbook(ZipFile(bytes))).sheets[0].rows.map(\.texts)
        #expect(rows.count == 2 && rows[0].first == "қате" && rows[1][0].hasPrefix("V010 Ауырлығы"))
        let values = Dictionary(zip(rows[0], rows[1])) { first, _ in first }
        #expect(values["Іс нөмірі"] == "263900031000017" && values["Баптар: Бап"] == "CC-188")
    }

    @Test(arguments: [
        ("12.50", #""=""12.50""""#), ("850707100017", #""=""850707100017""""#), ("007", #""=""007""""#),
        ("+7 701", #""=""+7 701""""#), ("417", "417"), ("Ұрлық; кеш", #""Ұрлық; кеш""#), ("-", #""=""-""""#),
        ("2 \"а\"", #""2 ""а""""#), ("1\"\u{301};=1+1;3", "\"1\"\"\u{301};=1+1;3\""),
        ("=\u{301}1", "\"=\"\"=\u{301}1\"\"\""),
    ]) func spreadsheetsShowEachValueAsItIs(text: String, cell: String) {
        #expect(CardTable.cell(text) == cell)
    }

    @Test func correctionsAndRepeatedIdsKeepTheOrderOfTheFile() throws {
        let desk = try ClerkDesk()
        let sender = ImportSender(desk.visit("import"), kind: nil)
        let correction = try desk.document("e-3", changing: ["kind": .string("COR")])
        let rows = desk.file([
            try desk.document("e-1"), try desk.document("e-2"), correction, try desk.document("e-1"),
        ]).rows
        #expect(sender.countSentTogether(rows[...]) == 2)
        #expect(sender.countSentTogether(rows[2...]) == 1)
        #expect(sender.countSentTogether([rows[0], rows[3]]) == 1)
    }

    @Test func aCheckRegistersNothingAndCanBeFollowedByTheImport() async throws {
        let desk = try ClerkDesk()
        let file = desk.file([try desk.document("f-1"), try desk.document("f-2", changing: Self.wrong)])
        let check = await desk.run(file, isCheck: true)
        #expect((check.present.sound, check.present.refused.count) == (1, 1))
        #expect(desk.node.count == 0)
        let form = [FormField("do", "register")]
        let reply = try await ImportPart().act(desk.visit("import/" + check.key, ["part": check.key], form: form))
        let run = try #require(desk.imports.all(for: desk.visit("import")).first)
        #expect(reply == .redirect("/kk/import/" + run.key))
        while run.present.isRunning { await Task.yield() }
        #expect(desk.node.count == 1)
    }

    @Test(arguments: Language.allCases) func theImportHasPagesInEachLanguage(language: Language) async throws {
        var desk = try ClerkDesk("import-\(language.rawValue)")
        desk.language = language
        let documents = try (1...3).map { try desk.document("g-\($0)", changing: Self.wrong) }
        let run = await desk.run(desk.file(documents))
        let start = try CardDesk.content(try await ImportPage().show(desk.visit("import")))
        #expect(start.text.contains(ImportPage.title[language]))
        #expect(start.text.contains("cards.csv"))
        let page = try CardDesk.content(try await part(run, desk))
        #expect(page.text.contains(ImportReport.refused[language]))
        let message = try #require(desk.catalogue.newest.rule("V010")).message[language]
        #expect(page.text.contains(("\(message.capitalizedFirst)" as HTML).text))
    }

    @Test func anImportOfAnotherOfficerIsNotShown() async throws {
        let owner = try ClerkDesk("owner")
        let run = await owner.run(owner.file([]))
        var stranger = try ClerkDesk("stranger")
        stranger.imports = owner.imports
        guard case .page(_, _, 404) = try await part(run, stranger) else {
            Issue.record("A stranger sees the import.")
            return
        }
    }

    @Test func aRowSentTwiceAtTheSameTimeCountsOnce() async throws {
        let desk = try ClerkDesk()
        let file = desk.file([try desk.document("j-1")])
        let run = await desk.run(file)
        _ = await run.send(file.rows[0], by: ImportSender(desk.visit("import"), kind: nil))
        #expect((run.present.registered, run.present.repeated, run.present.numbers.count) == (1, 0, 1))
    }

    @Test func anImportIsGoneAfterADay() async throws {
        let desk = try ClerkDesk()
        let run = await desk.run(desk.file([try desk.document("k-1", changing: Self.wrong)]))
        var visit = desk.visit("import")
        #expect(desk.imports.run(run.key, for: visit) != nil)
        visit.now += 24 * 3600 * 1000
        #expect(desk.imports.run(run.key, for: visit) == nil)
        #expect(desk.imports.all(for: visit).isEmpty)
    }

    @Test func anImportEndsWhenAnotherPersonHasItsLogin() async throws {
        let desk = try ClerkDesk()
        _ = await desk.run(desk.file([try desk.document("m-1", changing: Self.wrong)]))
        var visit = desk.visit("import")
        #expect(desk.imports.all(for: visit).count == 1)
        visit.visitor.person = "0a1c"
        #expect(desk.imports.all(for: visit).isEmpty)
    }

    @Test(arguments: [false, true])
    func aBlockOrADestructionTakesTheRowsThatWait(isCheck: Bool) async throws {
        let disk = UnsentFormTests.Disk()
        var desk = try ClerkDesk()
        (desk.unsent, desk.language) = (UnsentForms(disk), .en)
        let file = desk.file([try desk.document("n-1"), try desk.document("n-2", changing: Self.wrong)])
        let run = await desk.run(file, isCheck: isCheck)
        #expect(try await part(run, desk).html.contains("V010") && run.byteCount > 0)
        disk.acts = 1
        let page = try await part(run, desk).html
        #expect(page.contains("the pending rows were deleted") && !page.contains("V010"))
        #expect(run.present.refused.isEmpty && run.byteCount == 0 && run.checkedFile.rows.isEmpty)
        #expect(run.present.refusedCount == 1 && run.present.numbers.count == (isCheck ? 0 : 1))
        let again = await desk.run(file)
        #expect(try await part(again, desk).html.contains("V010"), "the file can be loaded again")
    }

    @Test func theOldestRowsLeaveTheMemoryWhenItIsFull() throws {
        let desk = try ClerkDesk()
        let file = desk.file([try desk.document("l-1", changing: Self.wrong)])
        let imports = Imports(bytesMost: file.rows[0].document.count * 2)
        let visit = desk.visit("import")
        let runs = (1...3).map { _ in imports.start(file, kind: nil, isCheck: true, for: visit) }
        #expect(imports.all(for: visit).map(\.key) == [runs[2].key, runs[1].key])
    }

    @Test func controlTotalsThatDifferAreNamedWithBothNumbers() throws {
        let desk = try ClerkDesk()
        let file = desk.file([try desk.document("i-1"), try desk.document("i-2")])
        func check(_ totals: [String: String]) throws {
            let form = totals.map { FormField($0.key, $0.value) }
            try ImportTotals(visit: desk.visit("import", form: form)).check(file)
        }
        try check([:])
        try check(["documents": "2", "amount": "370 000,00"])
        let problem = try #require(throws: FileProblem.self) { try check(["documents": "3", "persons": "0"]) }
        #expect(problem.message.kk.contains("3 ≠ 2"))
        #expect(throws: FileProblem.self) { try check(["documents": "екі"]) }
    }
}
