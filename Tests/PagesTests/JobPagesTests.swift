import Contract
import Law
import Testing

@testable import Pages

/// Checks that work starts from the job: the choice of a card, short forms, names in lists, and reasons that are asked
/// once.
struct JobPagesTests {
    private static let claim = "KZ-39/2026/PD-1/000001-P"
    private static let iin = "850707100017"
    private static let reasons = ["basis": "4-12/119", "purpose": "check of the data"]

    /// Officer with a session of their own.
    private struct Officer {
        let role: OfficerRole
        let node: PreparedNode
        let desk: CardDesk

        init(
            _ role: OfficerRole, _ answers: [Contract.Operation: JSONValue] = [:],
            refusing: [Contract.Operation: ProblemAnswer] = [:]
        ) throws {
            (self.role, desk) = (role, try CardDesk())
            node = PreparedNode(answers, refusing: refusing, now: desk.node.now)
        }

        func visit(
            _ path: String, _ names: [String: String] = [:], query: [String: String] = [:], form: [FormField] = []
        ) -> Visit {
            var visit = desk.visit(path, names, query: query, form: form)
            (visit.node, visit.language) = (node, .en)
            if role != .registrar {
                visit.visitor = Visitor(login: "a", name: "A", role: role, territory: nil, place: nil)
            }
            return visit
        }

        func card(_ kind: String, form: [FormField] = []) -> Visit {
            visit("cards/" + kind, ["kind": kind], query: [NewCard.document: "page-abcdefghijklmnopqrst"], form: form)
        }

        func text(_ page: some Page, _ visit: Visit) async throws -> String {
            try CardDesk.content(try await page.show(visit)).text
        }

        func giveReasons(at visit: Visit, to page: some Page) async throws {
            var visit = visit
            visit.form = JobPagesTests.reasons.map { FormField("reading-" + $0.key, $0.value) }.pressing("reading")
            #expect(try await page.act(visit) == .redirect("/en/" + visit.path))
        }

        func queries(of operation: Contract.Operation) -> [[String: String]] {
            node.questions.filter { $0.operation == operation }.map(\.query)
        }
    }

    /// Returns the kinds to whose forms a text has links.
    private static func linked(_ text: some StringProtocol) -> [String] {
        String(text).split(separator: "href=\"/en/cards/").dropFirst().map { String($0.prefix { $0 != "\"" }) }
    }

    // MARK: New card

    @Test(arguments: [OfficerRole.registrar, .supervisor, .analyst, .dpo])
    func eachRoleIsOfferedItsDailyCardsFirstAndNoStep(_ role: OfficerRole) async throws {
        let officer = try Officer(role)
        let edition = officer.desk.catalogue.newest
        let page = try await officer.text(ChooseKind(), officer.visit("cards"))
        #expect(Self.linked(page.split(separator: "<details")[0]) == edition.presentation.daily[role.rawValue])
        let offered = Self.linked(page)
        #expect(!offered.contains(where: edition.isStep) && Set(offered).count == offered.count)
        let expected = edition.kinds.map(\.code).filter { code in
            role == .registrar
                ? !edition.isStep(code) && !["IX-1", "RF-1"].contains(code) : edition.isOpened(code, by: role.rawValue)
        }
        #expect(Set(offered) == Set(expected))
    }

    @Test(arguments: [("розыска", "WN-1"), ("іздеу жариялау", "WN-1"), ("archive", "CR-4"), ("cr-2", "CR-2")])
    func aCardIsFoundByAWordOfItsNameInAnyLanguage(_ words: String, _ kind: String) async throws {
        let officer = try Officer(.registrar)
        let page = try await officer.text(ChooseKind(), officer.visit("cards", query: ["find": words]))
        let found = Self.linked(page.split(separator: "<details")[0])
        #expect(found.contains(kind) && found.count < 6, "\(found)")
    }

    @Test func aTextThatFindsNoCardComesIntoNoAddress() async throws {
        let officer = try Officer(.registrar)
        let reply = try await ChooseKind().act(officer.visit("cards", form: [FormField("find", "Ахметов")]))
        #expect(try CardDesk.content(reply).text.contains("No card available to your role"))
    }

    @Test func theFormOfAStepLeadsToItsProceedingsAndThatOfAnotherRoleIsRefused() async throws {
        let (clerk, dpo) = (try Officer(.registrar), try Officer(.dpo))
        #expect(try await NewCard().show(clerk.card("IN-5")) == .redirect("/en/proceedings?proceeding=INSPECTION"))
        guard case .page(_, _, 403) = try await NewCard().show(dpo.card("CR-1")) else {
            Issue.record("A dpo gets the form of an offence.")
            return
        }
    }

    @Test func anEmptyFormIsNotTitledAsRegistered() async throws {
        let officer = try Officer(.registrar)
        let page = try await officer.text(NewCard(), officer.card("CR-1"))
        #expect(page.contains("<h1>Criminal offence</h1>") && page.contains("/cards/CR-1/zero\""))
    }

    @Test(arguments: [OfficerRole.supervisor, .analyst, .dpo])
    func aRoleOpensEachOfItsProceedingsWithoutAFieldAboutEventOrSender(_ role: OfficerRole) async throws {
        let officer = try Officer(role, [.listRecords: RecordListAnswer(records: [], next: nil).json])
        let edition = officer.desk.catalogue.newest
        for kind in edition.kinds where edition.isOpened(kind.code, by: role.rawValue) {
            var form = BrowserForm.fields(of: try CardDesk.content(try await NewCard().show(officer.card(kind.code))))
            for name in ["event_date", "settlement", "lat", "sender_subject", "official"] {
                #expect(form.value(name) == nil, "\(kind.code) asks for \(name)")
            }
            let own = kind.fields.filter { $0.isOwn || $0.role == .caseNumber && kind.demands($0) }
            var draft = try CardDraft(officer.card(kind.code), kind: kind.code, typed: TypedCard(form: form))
            let example = TypedCard(values: try officer.desk.example(kind.code), of: kind, in: .en).only(own)
            let empty = draft.typed
            draft.typed = example
            draft.typed.fill(from: empty)
            form = BrowserForm.fields(of: try CardDesk.content(CardPage(draft: draft).reply()))
            let reply = try await NewCard().act(officer.card(kind.code, form: form.pressing("register")))
            guard case .redirect(let address) = reply, address.hasPrefix("/en/proceedings/") else {
                Issue.record("\(kind.code): \(try officer.node.questions.last?.body.map(officer.node.check) as Any)")
                continue
            }
            let sent = try #require(officer.node.questions.last)
            #expect(sent.operation == .openProceeding && sent.body?["sender_subject"] == .string("centre"))
            #expect(sent.body?["event_date"] == sent.body?["doc_date"] && sent.body?["region"] == .string("KZ-71"))
        }
        #expect(officer.node.questions.allSatisfy { AccessTable.grant(of: $0.operation, for: role) != nil })
    }

    // MARK: Lists

    private static var lists: [Contract.Operation: JSONValue] {
        var person = RecordListAnswer.Line(
            number: nil, provisional: claim, kind: "PD-1", territory: "KZ-39", state: "registered")
        person.about = .members(["asks": .string("BLOCK")])
        var offence = RecordListAnswer.Line(
            number: nil, provisional: PreparedNode.number, kind: "CR-1", territory: "KZ-39", state: "registered")
        offence.about = .members(["articles": .array([.members(["code": .string("CC-188"), "part": .string("2")])])])
        let name = JSONValue.members(["person.surname": .string("Ахметов"), "person.name": .string("Ержан")])
        return [
            .listRecords: RecordListAnswer(records: [person, offence], next: nil).json,
            .describeRecords: .values([RecordDescriptionAnswer(number: claim, about: name)]),
        ]
    }

    @Test func aRegistrarsListNamesPersonsByALookAtTheirRecordsAlone() async throws {
        let officer = try Officer(.registrar, Self.lists)
        let page = try await officer.text(RecordList(), officer.visit("records"))
        #expect(page.contains("<b>Ахметов Ержан</b>") && page.contains("188 "))
        #expect(officer.queries(of: .describeRecords) == [["numbers": Self.claim, "purpose": "Read a list"]])
    }

    @Test func aSupervisorsListNamesPersonsOnlyWithReasonsForThisList() async throws {
        let officer = try Officer(.supervisor, Self.lists)
        try await officer.giveReasons(at: officer.visit("records/1", ["number": "1"]), to: RecordPage())
        let closed = try await officer.text(RecordList(), officer.visit("records"))
        #expect(closed.contains("Show names") && closed.contains("188 ") && !closed.contains("Ахметов"))
        try await officer.giveReasons(at: officer.visit("records"), to: RecordList())
        #expect(try await officer.text(RecordList(), officer.visit("records")).contains("Ахметов"))
        #expect(officer.queries(of: .describeRecords) == [Self.reasons.merging(["numbers": Self.claim]) { $1 }])
    }

    @Test(arguments: [OfficerRole.registrar, .supervisor])
    func findingsNamePersonsByALookAtTheShownRecordsAlone(_ role: OfficerRole) async throws {
        // Eleven rules have eleven findings each, and the page shows the ten oldest of a rule.
        let findings = (0..<121).map { place in
            FindingAnswer(
                code: "V\(place / 11)", severity: "error", message: "", territory: "KZ-39", body: "POL-KZ-39",
                kind: "PD-1", number: place == 120 ? Self.claim : "2026/\(place)", field: "", other: "",
                raised: "2026-03-02", withdrawn: nil, days: UInt64(place))
        }
        let officer = try Officer(role, Self.lists.merging([.listFindings: .values(findings)]) { $1 })
        if role == .supervisor {
            try await officer.giveReasons(at: officer.visit("records/1", ["number": "1"]), to: RecordPage())
            #expect(try await !officer.text(FindingList(), officer.visit("findings")).contains("Ахметов"))
            try await officer.giveReasons(at: officer.visit("findings"), to: FindingList())
        }
        #expect(try await officer.text(FindingList(), officer.visit("findings")).contains("<b>Ахметов Ержан</b>"))
        let counts = officer.queries(of: .describeRecords).map { $0["numbers"]?.split(separator: ",").count }
        #expect(counts == [Limits.listLines, 110 - Limits.listLines])
    }

    @Test func aListSaysSoIfTheLookFails() async throws {
        let officer = try Officer(.registrar, Self.lists, refusing: [.describeRecords: .invalid("No.")])
        let page = try await officer.text(RecordList(), officer.visit("records"))
        #expect(page.contains("The list is shown without names") && page.contains(Self.claim))
    }

    // MARK: Reasons

    private static func claimant() throws -> Officer {
        let line = ProceedingListAnswer.Line(
            number: "2026/00000007", provisional: claim, kind: "PD-1", proceeding: "CLAIM", name: "claim",
            state: "OPEN", stateName: "open", until: nil, term: "open", isForked: false)
        let found = ProceedingAnswer(line: line, law: "94-V", isClosed: false, steps: [], grounds: [], next: [])
        let card = RecordAnswer(
            number: nil, provisional: claim, kind: "PD-1", territory: "KZ-39", state: "accounted",
            fields: .members(["person.iin": .string(iin)]), discrepancies: [], findings: [])
        return try Officer(.dpo, [.showProceeding: found.json, .showRecord: card.json])
    }

    @Test func reasonsAreAskedOnceForAProceedingAndGoWithEachLook() async throws {
        let officer = try Self.claimant()
        func visit(_ number: String, _ part: String = "") -> Visit {
            officer.visit("proceedings/" + number + part, ["number": number])
        }
        let closed = try await officer.text(ProceedingPage(), visit(Self.claim))
        #expect(closed.contains("reading-basis") && !closed.contains(Self.iin))
        #expect(officer.queries(of: .showRecord).isEmpty)
        try await officer.giveReasons(at: visit(Self.claim), to: ProceedingPage())
        // A reload is no second look.
        for number in [Self.claim, Self.claim, "2026/00000007"] {
            #expect(try await officer.text(ProceedingPage(), visit(number)).contains(Self.iin))
        }
        #expect(officer.queries(of: .showRecord) == [Self.reasons, Self.reasons])
        #expect(try await officer.text(LetterPage(), visit(Self.claim, "/letter")).contains("value=\"4-12/119\""))
        let other = try await officer.text(LetterPage(), visit("2026/00000008", "/letter"))
        #expect(!other.contains("4-12/119"), "another proceeding has its own reasons")
    }

    @Test func aClaimLeadsToItsAnswerSheetWithIINAndReasonsAndInNoAddress() async throws {
        let officer = try Self.claimant()
        let visit = officer.visit("proceedings/" + Self.claim, ["number": Self.claim])
        #expect(try await !officer.text(ProceedingPage(), visit).contains("/en/disclose"))
        try await officer.giveReasons(at: visit, to: ProceedingPage())
        let page = try await officer.text(ProceedingPage(), visit)
        let form = try #require(page.split(separator: "<form").first { $0.contains("action=\"/en/disclose\"") })
        for (name, value) in Self.reasons.merging(["iin": Self.iin, "for": Self.claim], uniquingKeysWith: { $1 }) {
            #expect(form.contains(AuditedReadForm.hidden(name, value).text), "\(name)")
        }
    }
}
