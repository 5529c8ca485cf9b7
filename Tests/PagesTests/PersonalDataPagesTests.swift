import Contract
import Law
import Pages
import Testing

/// Checks the pages on which a data-protection officer blocks and destroys data.
struct PersonalDataPagesTests {
    private static let number = "2026/00000123"
    private static let other = "2026/00000456"

    private static func matter(_ state: String, holders: [PersonalMatterAnswer.Holder] = []) -> PersonalMatterAnswer {
        PersonalMatterAnswer(
            matter: 12, state: state, ground: "94-V/25/2/8", act: "12-p", date: "2026-03-31",
            until: state == "held" ? "2027-03-31" : nil, due: state == "blocked" ? "2026-04-01" : nil,
            records: [number], holders: holders)
    }

    private static let plan: PersonalPlanAnswer = {
        let text = PersonalTextAnswer(
            field: "address_text",
            pieces: [
                .init(text: "Ахметов", owner: PersonalTextAnswer.person), .init(text: " және ", owner: nil),
                .init(text: "Серікова", owner: PersonalTextAnswer.other),
            ], cleaned: "*** және Серікова")
        return PersonalPlanAnswer(records: [
            .init(number: number, kind: "CR-1", territory: "KZ-39", namesOthers: true, restrictions: [], texts: [text]),
            .init(number: other, kind: "CR-2", territory: "KZ-39", namesOthers: false, restrictions: []),
        ])
    }()

    @Test(arguments: Language.allCases)
    func theListSaysHowFarEachMatterIsAndNamesNobody(language: Language) async throws {
        var destroyed = Self.matter("destroyed")
        destroyed.isDestroyedAtCentre = true
        let node = PreparedNode([.listPersonal: .values([Self.matter("held"), destroyed])])
        var session = NationSession(node: node, language: language, role: .dpo, login: "matters")
        let page = try await session.open("personal")
        #expect(page.html.contains("31.03.2027") && page.html.contains("94-V/25/2/8"))
        #expect(page.html.contains("/\(language.rawValue)/personal/12\""))
        #expect(page.html.contains("/\(language.rawValue)/personal/new\""))
        session.role = .auditor
        #expect(!(try await session.open("personal").html.contains("personal/new")))
    }

    @Test func aDestructionThatCouldNotReachAllLooksSaysSo() async throws {
        var destroyed = Self.matter("destroyed")
        destroyed.isDestroyedEverywhere = true
        for areLeft in [false, true] {
            destroyed.areLooksLeft = areLeft
            let node = PreparedNode([.listPersonal: .values([destroyed])])
            let page = try await NationSession(node: node, language: .en, role: .dpo, login: "looks").open("personal")
            #expect(page.html.contains("Earlier audit log entries may still name the person") == areLeft)
        }
    }

    /// The desk leads here.
    @Test func aBlockThatWaitsTooLongIsFirst() async throws {
        let matters = (1...4).map { number in
            var matter = Self.matter(number < 3 ? "blocked" : "unblocked")
            matter.matter = UInt64(number)
            return matter
        }
        let node = PreparedNode([.listPersonal: .values(matters)])
        let page = try await NationSession(node: node, role: .dpo, login: "late").open("personal")
        let places = try [1, 2, 4, 3].map { try #require(page.html.firstRange(of: "personal/\($0)\"")).lowerBound }
        #expect(places == places.sorted())
    }

    @Test(arguments: Language.allCases)
    func dataAreBlockedAndAReadTextStaysWithoutThePerson(language: Language) async throws {
        let node = PreparedNode([.planPersonal: Self.plan.json, .changePersonal: Self.matter("blocked").json])
        let session = NationSession(node: node, language: language, role: .dpo, login: "blocks")
        let found = try await session.send("personal/new", PersonPagesTests.asked(["iin": PersonPagesTests.iin]))
        #expect(found.html.contains("<mark>Ахметов</mark>") && found.html.contains("*** және Серікова"))
        #expect(found.html.contains("<u>Серікова</u>") && !found.address.contains(PersonPagesTests.iin))

        let key = try #require(found.address.split(separator: "=").last.map(String.init))
        var fields = [
            "answer": key, "part": "data", "decision": "block", "record": Self.number, "keep": Self.number,
            "basis": "claim 12", "ground": "94-V/25/2/8",
        ]
        let refused = try await session.send("personal/new", fields)
        #expect(refused.status == 422 && refused.html.contains("value=\"claim 12\""))
        #expect(node.questions.count == 1, "an act without a number reaches no node")

        fields["act"] = "12-p"
        let blocked = try await session.send("personal/new", fields)
        #expect(blocked.html.contains("remark done") && !blocked.html.contains("name=\"ground\""))
        let request = PersonalChangeRequest(
            verb: "block", iin: PersonPagesTests.iin, records: [Self.number], ground: "94-V/25/2/8",
            keptTexts: [Self.number], act: ActFields(number: "12-p", date: "2026-12-21", basis: "claim 12"))
        #expect(node.questions.last?.body == request.json)
        // A double click blocks once.
        #expect(try await session.send("personal/new", fields).html == blocked.html)
        #expect(node.questions.count == 2)
    }

    @Test func aSupervisorBarsTheDestructionOfABlockedPersonWhoseRecordsHeDoesNotSee() async throws {
        var plan = PersonalPlanAnswer(records: [])
        plan.blocks = [RestrictionAnswer(matter: 4, state: "blocked", act: "60-p", date: "2026-12-21")]
        let node = PreparedNode([.planPersonal: plan.json, .holdPersonal: Self.matter("held").json])
        let session = NationSession(node: node, language: .en, role: .supervisor, login: "holds-blocked")
        let found = try await session.send("personal/new", PersonPagesTests.asked(["iin": PersonPagesTests.iin]))
        #expect(found.html.contains("Blocked by order 60-p") && !found.html.contains("<table"))
        let key = try #require(found.address.split(separator: "=").last.map(String.init))
        let fields = [
            "answer": key, "part": "data", "decision": "hold", "basis": "order 3", "ground": "510/9/3", "act": "3-c",
            "until": "2027-03-31",
        ]
        #expect(try await session.send("personal/new", fields).html.contains("remark done"))
        #expect(node.questions.last?.body?["iin"] == .string(PersonPagesTests.iin))
    }

    /// An act does not reach these subjects, so each is shown beside the person whom it may describe.
    @Test(arguments: Language.allCases)
    func eachPersonIsShownWithThoseWhoArePerhapsTheSame(language: Language) async throws {
        var plan = Self.plan
        plan.persons = ["Ахметов", "Серікова"].map { name in
            PersonalPlanAnswer.Person(
                subject: "17", names: [name], number: nil, birth: nil, records: [Self.number], accounts: [])
        }
        plan.persons[1].perhaps = ["204", "205"]
        plan.persons[1].misused = ["2026/00000999"]
        plan.areMisusedCut = true
        let node = PreparedNode([.planPersonal: plan.json])
        let session = NationSession(node: node, language: language, role: .dpo, login: "undecided")
        let found = try await session.send("personal/new", PersonPagesTests.asked(["iin": PersonPagesTests.iin]))
        let perhaps = FactWords.perhaps[language]
        #expect(found.html.contains("Серікова<span class=\"remark warn block\">\(perhaps): 204, 205</span>"))
        #expect(!found.html.contains("Ахметов<span"))
        #expect(found.html.contains("2026/00000999"), "a card about a thief who had the papers")
        let older = ["en": "Older cards", "kk": "ескі карточкалар", "ru": "Более старые карточки"]
        let cut = try #require(older[language.rawValue])
        #expect(found.html.contains(cut), "not all cards were compared")
    }

    @Test(arguments: [
        ("matter-12-blocked", "Дело № 12"), ("recall-12-unblocked", "Дело № 12"), ("2026-00000131", "2026/00000131"),
        ("ending-2026-00000131", "2026/00000131"), ("asked-2026-12-18-7", "Сообщение № 7"), ("look-9", "Сообщение № 9"),
    ])
    func theOutboxShowsNumbersInPlaceOfIDs(id: String, shown: String) async throws {
        let message = OutboxAnswer.Message(
            id: id, kind: "blocked", day: "2026-12-18", until: "2026-12-21", state: "due")
        let node = PreparedNode([.listOutbox: OutboxAnswer(messages: [message]).json])
        let session = NationSession(node: node, language: .ru, role: .dpo, login: "numbers")
        #expect(try await session.open("outbox").html.contains(">\(shown)</span>"))
    }

    @Test func theOutboxNamesTheAddresseesOfPrintedLettersOnRequest() async throws {
        func message(_ id: String, _ state: String) -> OutboxAnswer.Message {
            .init(id: id, kind: "blocked", day: "2026-12-18", until: "2026-12-21", state: state)
        }
        var printed = message("look-1", "taken")
        let list = OutboxAnswer(messages: [printed, message("look-2", "due"), message("look-3", "withheld")])
        printed.papers = [.init(to: "Ахметов", text: "Хабарлама\nДеректер бұғатталды.")]
        let node = PreparedNode([.listOutbox: list.json, .changeOutbox: OutboxAnswer(messages: [printed]).json])
        let session = NationSession(node: node, language: .ru, role: .dpo, login: "addressees")
        let page = try await session.open("outbox").html
        let asked = list.messages.map { page.contains("type=\"hidden\" name=\"message\" value=\"\($0.id)\"") }
        #expect(asked == [true, false, false])
        let named = try await session.send("outbox", ["verb": "identify", "message": printed.id]).html
        #expect(named.contains("Кому: Ахметов") && !named.contains("бұғатталды") && !page.contains("Ахметов"))
        let again = OutboxRequest(verb: "take", messages: [printed.id], basis: "94-V/8-1", purpose: "notices")
        #expect(node.questions.filter { $0.operation == .changeOutbox }.map(\.body) == [again.json])
    }

    @Test(arguments: Language.allCases)
    func noticesArePrintedOnceAndConfirmedWithTheirProof(language: Language) async throws {
        var message = OutboxAnswer.Message(
            id: "matter-12-blocked", kind: "blocked", day: "2026-12-18", until: "2026-12-21", state: "due")
        let list = OutboxAnswer(messages: [message])
        message.papers = [.init(to: "Ахметов", text: "Хабарлама\nАхметовке\n\nДеректер бұғатталды.")]
        let node = PreparedNode([.listOutbox: list.json, .changeOutbox: OutboxAnswer(messages: [message]).json])
        var session = NationSession(node: node, language: language, role: .dpo, login: "letters")
        #expect(try await session.open("outbox").html.contains("value=\"matter-12-blocked\""))
        let taken = try await session.send("outbox", ["verb": "take"])
        #expect(taken.html.contains("Деректер бұғатталды.") && !taken.address.contains("Ахметов"))
        let reloaded = try await session.open("outbox", taken.address)
        #expect(reloaded.html.contains("Деректер бұғатталды."))
        let proof = ["verb": "confirm", "message": message.id, "basis": "receipt 4-77"]
        #expect(try await !session.send("outbox", proof).html.contains("Ахметов"))
        let changes = node.questions.filter { $0.operation == .changeOutbox }.map(\.body)
        let taking = OutboxRequest(verb: "take", basis: "94-V/8-1", purpose: "notices")
        let confirming = OutboxRequest(
            verb: "confirm", messages: [message.id], basis: "receipt 4-77", purpose: "delivered")
        #expect(changes == [taking.json, confirming.json], "a reload takes nothing")
        session.role = .auditor
        #expect(try await !session.open("outbox").html.contains("<input type=\"checkbox\""))
    }

    @Test(arguments: Language.allCases)
    func expiredDataAreDestroyedTogetherWithTheirCase(language: Language) async throws {
        let ready = PersonalExpiredAnswer.Record(
            number: Self.number, kind: "CR-1", expired: "2026-01-10", state: "ready", together: [Self.other])
        let held = PersonalExpiredAnswer.Record(
            number: "2026/00000789", kind: "CR-2", expired: "2026-02-11", state: "held", matter: 7)
        let list = PersonalExpiredAnswer(records: [ready, held], terms: 1, next: "17")
        let node = PreparedNode([.listExpired: list.json, .changePersonal: Self.matter("destroyed").json])
        var session = NationSession(node: node, language: language, role: .dpo, login: "expired")
        let found = try await session.send("personal/expired", PersonPagesTests.reasons)
        #expect(found.html.contains("10.01.2026") && found.html.contains("2026/00000789"))
        let key = try #require(found.address.split(separator: "=").last.map(String.init))
        let fields = [
            "answer": key, "part": "expired", "decision": "destroy", "act": "20-p", "basis": "order 7",
        ]
        #expect(try await session.send("personal/expired", fields).html.contains("remark done"))
        let request = PersonalChangeRequest(
            verb: "destroy", records: [Self.number, Self.other], isExpired: true,
            act: ActFields(number: "20-p", date: "2026-12-21", basis: "order 7"))
        #expect(node.questions.last?.body == request.json)
        _ = try await session.send("personal/expired", PersonPagesTests.reasons.merging(["after": "17"]) { $1 })
        #expect(node.questions.last?.query["after"] == "17")
        session.role = .supervisor
        let seen = try await session.send("personal/expired", PersonPagesTests.reasons)
        #expect(!seen.html.contains("value=\"destroy\""), "only the officer who protects data destroys them")
    }

    @Test func theOfficerWhoProtectsDataIsNamedWithThePost() async throws {
        var officer = OfficerAnswer(
            login: "omarova", name: "С. Омарова", post: "бас маман", body: "Комитет", role: "dpo", territory: "",
            deputyFor: "", from: "2026-01-12", to: "", isDisabled: false, hasPassword: true, hasCertificate: false,
            tokens: [], act: ActFields(number: "3-k", date: "2026-01-09", basis: "94-V/25/3"))
        let node = PreparedNode([.listOfficers: .values([officer])])
        let page = try await NationSession(node: node, language: .en, role: .auditor, login: "o").open("officers")
        #expect(page.html.contains("<th scope=\"col\">Officer</th>"))
        for text in ["С. Омарова", "бас маман, Комитет", "data-protection officer", "12.01.2026"] {
            #expect(page.html.contains(text), "\(text) is missing")
        }
        #expect(!page.html.contains("No officer is responsible"))
        officer.isDisabled = true
        let alone = NationSession(
            node: PreparedNode([.listOfficers: .values([officer])]), language: .en, role: .auditor, login: "o")
        #expect(try await alone.open("officers").html.contains("No officer is responsible"))
    }

    @Test func aClaimOfThePersonIsBlockedOnlyIfTheOfficerTicksIt() async throws {
        let claim = PersonalPlanAnswer.Record(
            number: Self.other, kind: "CR-2", territory: "KZ-39", namesOthers: false, isClaim: true, restrictions: [])
        let plan = PersonalPlanAnswer(records: Self.plan.records.prefix(1) + [claim])
        let session = NationSession(
            node: PreparedNode([.planPersonal: plan.json]), language: .en, role: .dpo, login: "claims")
        let found = try await session.send("personal/new", PersonPagesTests.asked(["iin": PersonPagesTests.iin]))
        let boxes = found.html.split(separator: "<input").filter { $0.contains("name=\"record\"") }
        #expect(boxes.map { $0.prefix { $0 != ">" }.contains("checked") } == [true, false])
        #expect(found.html.contains("tick a claim only after it is answered"))
    }

    @Test(arguments: Language.allCases)
    func theOfficerChoosesOneOfSeveralPersonsWithOneNumber(language: Language) async throws {
        var plan = Self.plan
        plan.persons = [("17", "Ахметов", Self.number), ("204", "Омаров", Self.other)].map { subject, name, record in
            .init(
                subject: subject, names: [name], number: PersonPagesTests.iin, birth: "1985-07-07", records: [record],
                accounts: subject == "17" ? [.init(type: "3", number: "3/\(record)", state: "WANTED")] : [])
        }
        let node = PreparedNode([.planPersonal: plan.json])
        let session = NationSession(node: node, language: language, role: .dpo, login: "chooses")
        var fields = PersonPagesTests.asked(["iin": PersonPagesTests.iin])
        let several = try await session.send("personal/new", fields)
        #expect(several.html.contains("Омаров") && several.html.contains("name=\"subject\" value=\"204\""))
        #expect(several.html.contains("3/\(Self.number)"), "an open search")
        #expect(!several.html.contains("name=\"ground\""), "nothing can be blocked before the choice")
        fields["subject"] = "17"
        let one = try await session.send("personal/new", fields)
        #expect(node.questions.last?.body?["subject"] == .integer(17) && one.html.contains("name=\"ground\""))
    }

    @Test func theSecondOfficerSeesWhoseDataAreDestroyed() async throws {
        let request = JSONValue.members([
            "matter": .integer(12), "person_count": .integer(1), "act": .string("12-p"),
            "kinds": .texts(["CR-2: 2"]), "accounts": .texts(["3 WANTED: 1"]),
        ])
        var plan = Self.plan
        plan.persons = [
            .init(
                subject: "17", names: ["Ахметов Ержан"], number: nil, birth: nil, records: [Self.number], accounts: [])
        ]
        let node = PreparedNode([
            .listApprovals: .values([ApprovalAnswer(.changePersonal, request, role: .dpo)]), .planPersonal: plan.json,
        ])
        let session = NationSession(node: node, language: .en, role: .dpo, login: "agrees")
        let page = try await session.openRequest()
        #expect(page.html.contains("cannot be restored") && page.html.contains("Ахметов Ержан"))
        #expect(page.html.contains("<dt>Number of persons</dt><dd>1</dd>"))
        #expect(!page.html.contains("3 WANTED") && !page.html.contains("CR-2: 2"))
        #expect(page.html.contains("if they name a person"), "the words of an act stay")
        let look = node.questions.last?.body
        #expect(look?["matter"] == .integer(12) && look?["basis"] == .string("Second officer, № 7"))
        let fields = ["matter": "12", "basis": "Second officer, № 7", "purpose": "check before a decision"]
        #expect(try await !session.send("personal/new", fields).html.contains("name=\"ground\""))
    }

    @Test func aSupervisorBarsTheDestructionUntilADay() async throws {
        let node = PreparedNode([.planPersonal: Self.plan.json, .holdPersonal: Self.matter("held").json])
        let session = NationSession(node: node, language: .ru, login: "holds")
        let found = try await session.send("personal/new", PersonPagesTests.asked(["records": Self.number]))
        let key = try #require(found.address.split(separator: "=").last.map(String.init))
        var fields = [
            "answer": key, "part": "data", "decision": "hold", "record": Self.number, "basis": "иск 12",
            "ground": "COURT", "act": "12-p",
        ]
        #expect(try await session.send("personal/new", fields).status == 422)
        fields["until"] = "31.03.2027"
        #expect(try await session.send("personal/new", fields).html.contains("remark done"))
        #expect(node.questions.last?.body?["until"] == .string("2027-03-31"))
    }

    @Test(arguments: Language.allCases)
    func aDestructionWaitsForTheSecondOfficer(language: Language) async throws {
        let problem = ProblemAnswer.waiting
        let node = PreparedNode([.showPersonal: Self.matter("blocked").json], refusing: [.changePersonal: problem])
        let session = NationSession(node: node, language: language, role: .dpo, login: "destroys")
        let names = ["matter": "12"]
        let page = try await session.open("personal/{matter}", names: names)
        #expect(page.html.contains("value=\"destroy\"") && page.html.contains("value=\"unblock\""))
        #expect(page.html.contains("remark warn") && page.html.contains("01.04.2026"), "the term has passed")
        let fields = ["verb": "destroy", "act": "15-p", "basis": "court act 2-114"]
        let waits = try await session.send("personal/{matter}", fields, names: names)
        #expect(waits.address == "/\(language.rawValue)/approvals/7")
        #expect(node.questions.contains { $0.body?["matter"] == .integer(12) })
        let refused = try await session.send("personal/{matter}", ["verb": "destroy", "act": "15-p"], names: names)
        #expect(refused.status == 422 && refused.html.contains("value=\"15-p\""))
    }

    @Test func afterTheConsentThePageLeadsToTheMatter() async throws {
        let node = PreparedNode([
            .decideApproval: Self.matter("destroyed").json, .listApprovals: .values([] as [ApprovalAnswer]),
        ])
        let session = NationSession(node: node, language: .ru, role: .dpo, login: "agrees")
        let page = try await session.answerRequest(["verb": "approve"])
        #expect(page.html.contains("href=\"/ru/personal/12\"") && !page.html.contains("destroyed_at_centre"))
    }

    @Test func aNodeWithoutALineIsShownAsLate() async throws {
        let holders = [
            PersonalMatterAnswer.Holder(name: "centre-1", state: "done"), .init(name: "KZ-39", state: "offline"),
        ]
        let node = PreparedNode([.showPersonal: Self.matter("destroyed", holders: holders).json])
        let session = NationSession(node: node, language: .en, role: .auditor, login: "holders")
        let page = try await session.open("personal/{matter}", names: ["matter": "12"])
        #expect(page.html.contains("centre-1") && page.html.contains("can still be decrypted there"))
        #expect(!page.html.contains("name=\"verb\""))
    }
}
