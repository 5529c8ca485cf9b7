import Contract
import Law
@testable import Pages
import Testing

struct SitePagesTests {
    private static let status = ClusterStatusAnswer.centre(
        CentreStatusAnswer(
            leader: "centre-1", term: 3,
            members: [
                MemberAnswer(name: "centre-1", role: "voter", state: "leader", applied: 12_528),
                MemberAnswer(name: "centre-2", role: "voter", state: "follower", applied: 12_528, report: member),
                MemberAnswer(name: "centre-3", role: "voter", state: "unreachable", applied: 12_000),
            ],
            territories: [
                TerritoryAnswer(
                    territory: "KZ-39", node: "kz-39-1", state: "connected", frontier: 900, backlog: 0,
                    lastContactSeconds: 1),
                TerritoryAnswer(
                    territory: "KZ-62", node: "kz-62-1", state: "away", frontier: 100, backlog: 1204,
                    lastContactSeconds: 3 * 86_400, report: report),
            ], level: 8))
    private static let member = NodeReportAnswer(at: "2026-12-19T18:00:00.000Z", release: "esep 8.0.1", highestLevel: 8)
    private static var report: NodeReportAnswer {
        var report = NodeReportAnswer(at: "2026-12-19T18:00:00.000Z", release: "esep 3.9.9", highestLevel: 3)
        report.diskFreeBytes = 700_000_000
        report.backup = .init(succeededAt: "2026-12-18T18:00:00.000Z", hasFailedSince: true)
        report.lastError = LogMessageAnswer(at: "2026-12-19T17:00:00.000Z", level: "error", text: "the disk hangs")
        return report
    }
    private static let node = NodeStatusAnswer(
        name: "centre-1", role: "centre", territory: nil, cluster: "0", version: "3.0.0", uptimeSeconds: 7200,
        lineBytesRaw: 0, lineBytesSent: 0, residentBytes: 90_000_000, diskFreeBytes: 71_000_000_000,
        certificateDays: 212)
    private static let answers = [Contract.Operation.showStatus: status.json, .showNode: backedUp.json]
    private static var backedUp: NodeStatusAnswer {
        var answer = node
        answer.backup = LastBackupAnswer(
            madeAt: "2026-12-20T18:00:00.000Z", position: 7, place: "/srv/000001-2026-12-20",
            verified: "2026-12-20T18:01:00.000Z")
        return answer
    }

    @Test(arguments: [
        (Language.en, ["one more failure will stop it", "3 days ago", "offline", "12,528"]),
        (.kk, ["тағы бір торап істен шықса, ол тоқтайды", "3 күн бұрын", "байланыс жоқ", "12\u{A0}528"]),
        (.ru, ["ещё один отказ остановит его", "3 дн. назад", "нет связи", "12\u{A0}528"]),
    ])
    func theClusterNamesTheWorstTerritoryFirst(language: Language, texts: [String]) async throws {
        let html = try await Cluster().show(try .ofOperator(language, "cluster", answers: Self.answers)).html
        let reported = [
            "esep 3.9.9", "<span class=\"remark warn\">700 \(language == .en ? "MB" : "МБ")</span>", "18.12.2026 23:00",
        ]
        for text in texts + ["20.12.2026 23:00"] + reported { #expect(html.contains(text), "\(text)") }
        let lost = try #require(html.firstRange(of: "<th scope=\"row\">centre-3")).lowerBound
        let leader = try #require(html.firstRange(of: "<th scope=\"row\">centre-1")).lowerBound
        #expect(lost < leader && !html.contains(language == .en ? "12,000" : "12\u{A0}000"))
        let away = try #require(html.firstRange(of: "/cluster/KZ-62")).lowerBound
        let connected = try #require(html.firstRange(of: "/cluster/KZ-39")).lowerBound
        #expect(away < connected)
        #expect(html.contains("esep 8.0.1") && html[lost..<leader].contains(FieldWords.notKnown[language]))
    }

    @Test(arguments: [
        (
            Language.en,
            ["search registers: 27 %. Time left: ≈ 4 min", "“Not wanted”", "0 %. Time left: not known yet."]
        ),
        (.kk, ["Іздеу есептері қайта құрылып жатыр: 27 %", "≈ 4 ", "әзірге белгісіз", "анықтамалар берілмейді"]),
        (.ru, ["Розыскные учёты формируются заново: 27 %", "≈ 4 ", "пока неизвестно", "справки не выдаются"]),
    ])
    func theClusterShowsEachPassOfADerivation(language: Language, texts: [String]) async throws {
        var centre = CentreStatusAnswer(leader: "centre-1", term: 3, members: [], territories: [], level: 8)
        func page() async throws -> String {
            let answers = Self.answers.merging([.showStatus: ClusterStatusAnswer.centre(centre).json]) { $1 }
            return try await Cluster().show(try .ofOperator(language, "cluster", answers: answers)).html
        }
        #expect(try await !page().contains(texts[0]))
        centre.derivationPasses = [
            DerivationPassAnswer(pass: .search, percent: 27, remainingSeconds: 250),
            DerivationPassAnswer(pass: .other, percent: 0, remainingSeconds: nil),
        ]
        let html = try await page()
        for text in texts { #expect(html.contains(text), "\(text)") }
    }

    @Test(arguments: [(Language.en, "Pending entries"), (.kk, "Күтіп тұрған жазбалар"), (.ru, "Ожидают отправки")])
    func aTerritoryHasAPageOfItsOwn(language: Language, text: String) async throws {
        let path = "cluster/KZ-62"
        let visit = try Visit.ofOperator(language, path, names: ["territory": "KZ-62"], answers: Self.answers)
        let html = try await ClusterTerritory().show(visit).html
        #expect(html.contains(text) && html.contains("19.12.2026 22:00: the disk hangs"))
        let unknown = try Visit.ofOperator(language, path, names: ["territory": "KZ-00"], answers: Self.answers)
        await #expect(throws: ProblemAnswer.self) { try await ClusterTerritory().show(unknown) }
    }

    @Test(arguments: Language.allCases)
    func aBodyIsClosedAfterATrialThatShowsWhatWouldBeLost(language: Language) async throws {
        let tried = BodyAnswer(
            territory: "KZ-39", isDone: false,
            closes: [.init(name: "kz-39-1", author: 2, frontier: 900, backlog: 1204)], records: 12_528, warning: "",
            token: nil)
        let node = PreparedNode([.changeBody: tried.json])
        let session = NationSession(node: node, language: language, role: .operator, login: "closes")
        let (path, names) = ("cluster/{territory}/close", ["territory": "KZ-39"])
        let fields = ["successor": "KZ-10", "act": "12-o", "basis": "decree 887", "verb": "trial"]
        let page = try await session.send(path, fields, names: names)
        for text in ["kz-39-1", language == .en ? "1,204" : "1\u{A0}204", "value=\"12-o\""] {
            #expect(page.html.contains(text), "\(text) is missing")
        }
        let request = BodyChangeRequest(
            verb: .retire, territory: "KZ-39", successor: "KZ-10", isDryRun: true,
            act: ActFields(number: "12-o", date: "2026-12-21", basis: "decree 887"))
        #expect(node.questions.map(\.body) == [request.json])
        let problem = ProblemAnswer.waiting
        let waiting = NationSession(
            node: PreparedNode(refusing: [.changeBody: problem]), language: .en, role: .operator, login: "closes")
        let closing = fields.merging(["verb": ""]) { $1 }
        #expect(try await waiting.send(path, closing, names: names).address == "/en/approvals/7")
        let territory = try Visit.ofOperator(
            language, "cluster/KZ-62", names: ["territory": "KZ-62"], answers: Self.answers)
        #expect(try await ClusterTerritory().show(territory).html.contains("/cluster/KZ-62/close\""))
    }

    @Test(arguments: [(Language.en, "Restart now?"), (.kk, "Қайта іске қосу?"), (.ru, "Перезапустить?")])
    func aNodeIsShownWithTheVerdictOnItsRestart(language: Language, text: String) async throws {
        let member = GroupMemberAnswer(
            name: "centre-1", number: 1, address: "127.0.0.1:7510", role: "voter", state: "leader", applied: 5,
            behind: nil)
        let check = ClusterCheckAnswer(
            leader: "centre-1", quorum: 2, tolerated: 1, live: 3,
            verdicts: [.init(node: "centre-1", isSafe: false, why: "It leads. See `esep cluster status`.")])
        let answers = [Contract.Operation.listMembers: JSONValue.values([member]), .checkCluster: check.json]
        let html = try await ClusterMembers().show(try .ofOperator(language, "cluster/members", answers: answers)).html
        #expect(html.contains(text))
        #expect(html.contains("It leads. See <code class=\"command\">esep cluster status</code>."))
        #expect(
            html.contains("<div class=\"scroll\" tabindex=\"0\" role=\"group\" aria-label="), "a keyboard can scroll it"
        )
    }

    @Test(arguments: Language.allCases)
    func aWarningHasNamesInPlaceOfCodesAndKeepsCommandsAndPaths(language: Language) throws {
        let visit = try Visit.ofOperator(language, "cluster", answers: [:])
        let warnings = [
            "The last day of the rates or codes in the list mci is 2026-12-31: `esep catalogue enact` brings an "
                + "edition with the next ones.",
            "The last day of the collection CRIME for 2026-Q3 is 2026-12-31: `esep collection take` makes it and "
                + "lists who waits.",
            "The last day of the card 2026/00000007 (IX-2) of POL-KZ-39 is 2026-12-31: hand in the next one, or end "
                + "this one with a step (`esep desk show 2026/00000007`).",
        ]
        for html in warnings.map({ ClusterWords.warning($0, visit).text }) {
            #expect(html.contains("«") && html.contains("31.12.2026") && !html.contains("lang="), "\(html)")
            #expect(!["mci", "CRIME", "Q3", "IX-2"].contains { html.contains($0) }, "\(html)")
        }
        let kept = ClusterWords.warning("See /copies/2026-12-31 and `esep journal show --to 2026-12-31`.", visit)
        #expect(kept.text.ranges(of: "2026-12-31").count == 2)
    }

    @Test func aRefusedPageNamesOnlyRolesThatCanOpenIt() {
        let html = ProblemText.page(withoutRightTo: .listRecords, and: EvidencePage().operations, in: .en).text
        #expect(html.contains(" data-protection officer, auditor.") && !html.contains("registrar"), "\(html)")
    }

    @Test(arguments: Language.allCases)
    func anOperatorChangesTheRulesOfAccessByAnAct(language: Language) async throws {
        let config = ConfigAnswer(
            takesUnregisteredSenders: true, answersLooksWithoutBasis: false, requiresOfficers: true)
        let node = PreparedNode([.showConfig: config.json, .changeConfig: config.json])
        var session = NationSession(node: node, language: language, role: .operator, login: "settings")
        let fields = [
            "takes_unregistered_senders": "false", "answers_looks_without_basis": "", "requires_officers": "true",
            "act": "5-o", "basis": "Law 510",
        ]
        let page = try await session.send("cluster/settings", fields)
        #expect(page.html.contains("<dd>\(Labels.word(for: true)[language])</dd>"))
        let request = ConfigRequest(
            takesUnregisteredSenders: false, requiresOfficers: true,
            act: ActFields(number: "5-o", date: "2026-12-21", basis: "Law 510"))
        #expect(node.questions.first?.body == request.json)
        let refused = try await session.send("cluster/settings", fields.merging(["act": ""]) { $1 })
        #expect(refused.status == 422 && refused.html.contains("value=\"Law 510\""))
        session.role = .auditor
        #expect(try await !session.open("cluster/settings").html.contains("<form"))
    }

    @Test(arguments: [
        (Language.en, "What to do when…"), (.kk, "Мынадай жағдайда не істеу керек"), (.ru, "Что делать, если…"),
    ])
    func helpIsForEverybody(language: Language, text: String) async throws {
        #expect(try await Help().show(try .ofOperator(language, "help")).html.contains(text))
        #expect(Help().operations.isEmpty)
    }

    @Test(arguments: Language.allCases)
    func anEditionIsEnactedFromItsChangedFilesAlone(language: Language) async throws {
        let before = EditionFilesAnswer(
            from: "2024-01-01",
            files: ["edition.json", "forms.json", "rules.json"].map { EditionFile(name: $0, text: "old " + $0) })
        let edition = EditionAnswer(from: "2027-01-01", kinds: 33, rules: 200, act: "5-q", date: "2026-12-21")
        let node = PreparedNode([
            .showEdition: before.json, .listEditions: .values([edition]), .enactEdition: edition.json,
        ])
        var visit = try Visit.ofOperator(language, "help/editions")
        visit.node = node
        visit.visitor.role = .supervisor
        let supervisor = visit
        func send(_ bytes: [UInt8]) async throws -> PageReply {
            var sent = supervisor
            sent.form = [
                FormField("from", "1.1.2027"), FormField("act", "5-q"), FormField("basis", "Law 510"),
                FormField("files", "", file: .init(name: "rules.json", bytes: bytes)),
            ]
            return try await EditionsPage().act(sent)
        }
        #expect(try await send(Array("\u{FEFF}new".utf8)) == .redirect("/\(language.rawValue)/help/editions"))
        let request = EditionEnactRequest(
            from: "2027-01-01",
            files: [
                EditionFile(name: "forms.json", text: "old forms.json"), EditionFile(name: "rules.json", text: "new"),
            ],
            act: ActFields(number: "5-q", date: "2026-12-21", basis: "Law 510"))
        #expect(node.questions.last?.body == request.json)
        // Another encoding would change letters of the law.
        let refused = try await send([0xE0, 0x20]).html
        #expect(refused.contains("UTF-8") && node.questions.count { $0.operation == .enactEdition } == 1)
        visit.query = ["at": "2024-01-01", "file": "rules.json"]
        let file = try await EditionsPage().show(visit)
        #expect(file == .file(name: "rules.json", type: "application/json", Array("old rules.json".utf8)))
    }

    @Test(arguments: Language.allCases) func eachRuleIsExplainedInTheWordsOfTheCatalogue(language: Language)
        async throws
    {
        let visit = try Visit.ofOperator(language, "help/v208", names: ["code": "v208"])
        let rule = try #require(visit.catalogue.newest.rule("V208"))
        let html = try await HelpOnRule().show(visit).html
        #expect(html.contains(rule.message[language].dropFirst()))
        let field = try #require(visit.catalogue.newest.kind("CR-2")?.field(path: "victim_age"))
        #expect(html.contains("«\(field.labels[language].capitalizedFirst)»") && !html.contains("victim_age"))
        let list = try await HelpOnRules().show(visit).html
        #expect(list.contains("/\(language.rawValue)/help/V208"))
    }

    @Test(arguments: [
        (Language.en, "There is no such page"), (.kk, "Мұндай бет жоқ"), (.ru, "Такой страницы нет"),
    ])
    func aWrongAddressIsExplainedInTheLanguageOfThePage(language: Language, text: String) async throws {
        let visit = try Visit.ofOperator(language, "help/V999", names: ["code": "V999"])
        let problem = try await #require(throws: ProblemAnswer.self) { try await HelpOnRule().show(visit) }
        let html = ProblemText.page(problem, in: language).text
        #expect(problem.status == 404 && html.contains(text))
        #expect(!html.contains("lang=\"en\"") && !html.contains("V999"))
    }

    @Test func aRoleSeesOnlyTheMenuOfItsRights() throws {
        let visitor = try Visit.ofOperator(.kk, "cluster").visitor
        let menu = MenuItem.menu(for: visitor, at: "cluster/KZ-62")
        #expect(menu.contains { $0.path == "cluster" && $0.isCurrent })
        var clerk = visitor
        clerk.role = .registrar
        #expect(!MenuItem.menu(for: clerk, at: "").contains { $0.path == "cluster" })
        #expect(MenuItem.menu(for: clerk, at: "help").contains { $0.path == "help" && $0.isCurrent })
    }

    @Test func theMostExactPageAnswersAnAddress() throws {
        let pages: [any Page] = [Named("r/{number}"), Named("r/{number}/correct"), Named("r/list")]
        func path(_ segments: String...) -> String? { PageMatch.find(segments, in: pages)?.page.path }
        #expect(path("r", "KZ-39", "2026", "CR-1", "000417-P") == "r/{number}")
        #expect(path("r", "2026", "00000001", "correct") == "r/{number}/correct")
        #expect(path("r", "list") == "r/list")
        #expect(path("r") == nil)
        #expect(PageMatch.find(["r", "2026", "1", "correct"], in: pages)?.names == ["number": "2026/1"])
    }

    private struct Named: Page {
        let path: String
        let operations: [Contract.Operation] = []
        init(_ path: String) { self.path = path }
        func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply { .redirect("/") }
    }
}
