import Law
import Testing

/// Proceedings of the program's own edition.
struct ProceedingTests {
    static let catalogue = Result { try Catalogue.embedded() }

    private var edition: Edition {
        get throws { try Self.catalogue.get().newest }
    }

    /// Makes a step or an opening card from the paths and values of its clear fields.
    static func card(
        _ kind: CardKind, _ name: String, seen: String? = nil, on day: Day = Day(year: 2026, month: 3, day: 2),
        at order: Int64 = 0, _ fields: [String: Value]
    ) throws -> ProceedingCard {
        var values = try fields.map { path, value in
            FieldValue(field: try #require(kind.field(path: path)?.number, "\(path)"), value: value)
        }
        if let seen, let field = kind.field(role: .seenStep) {
            values.append(FieldValue(field: field.number, value: .text(seen)))
        }
        return ProceedingCard(
            name: name, kind: kind, values: Values(values), accepted: day,
            order: .init(isSuspect: false, stamp: UInt64(order), address: order))
    }

    private func kind(_ code: String) throws -> CardKind {
        let edition = try edition
        return try #require(edition.kind(code))
    }

    private func proceeding(_ code: String) throws -> Proceeding {
        let edition = try edition
        return try #require(edition.proceedings.first { $0.code == code })
    }

    private func file() throws -> (Proceeding, opening: ProceedingCard, kind: CardKind) {
        let proceeding = try proceeding("CASEFILE")
        return (proceeding, try Self.card(kind(proceeding.opening), "A/file", [:]), try kind(proceeding.stepKinds[0]))
    }

    private func move(
        _ kind: CardKind, _ name: String, after seen: String, to state: String, at order: Int64,
        back: Day? = nil
    ) throws -> ProceedingCard {
        var fields: [String: Value] = ["movement": .text(state), "case_ref": .text("A/file")]
        if let back { fields["return_by"] = .day(back) }
        return try Self.card(kind, name, seen: seen, at: order, fields)
    }

    @Test func onlyOfficersRegisterClaimsRequestsAndStepsOnThem() throws {
        let kinds = try edition.kindsOfOfficers
        #expect(kinds.isSuperset(of: ["PD-1", "PD-2", "CN-1", "RQ-1", "CR-5", "IN-5"]))
        #expect(kinds.isDisjoint(with: ["CR-1", "CR-4", "IN-1", "IX-1", "IN-6"]))
    }

    @Test func aRoleDecidesOnlyInTheProceedingsWithItsSteps() throws {
        let catalogue = try Self.catalogue.get()
        #expect(catalogue.proceedings(decidedBy: "analyst") == ["OBSERVATION", "REQUEST"])
        #expect(catalogue.proceedings(decidedBy: "registrar")?.contains("REQUEST") == false, "it only opens them")
        #expect(catalogue.proceedings(decidedBy: "auditor") == nil && catalogue.proceedings(decidedBy: nil) == nil)
    }

    /// Otherwise a body whose program opens a matter never learns what officers have decided.
    @Test func aBodyFetchesTheDecisionOnEachMatterThatItOpens() throws {
        let opened = try edition.proceedings.filter { proceeding in
            let (openings, steps) = (
                proceeding.steps.filter { $0.reference == nil }, proceeding.steps.filter { $0.reference != nil }
            )
            return openings.contains { $0.roles.contains(Proceeding.sender) } && !steps.isEmpty
                && !steps.contains { $0.roles.contains(Proceeding.sender) }
        }
        #expect(Set(opened.map(\.code)) == ["CASEFILE", "EXRIGHT", "EXUSER", "INSPECTION", "SUGGESTION"])
        for proceeding in opened { #expect(proceeding.box != nil && !proceeding.letters.isEmpty, "\(proceeding.code)") }
    }

    @Test func theStateFollowsTheStepsThatTheirAuthorsSaw() throws {
        let (proceeding, opening, kind) = try file()
        let day = Day(year: 2026, month: 12, day: 1)
        let cards = [
            try move(kind, "A/2", after: "A/1", to: "STORED", at: 9),
            try move(kind, "A/1", after: "A/file", to: "ISSUED", at: 5, back: day),
        ]
        let edition = try edition
        let first = try #require(proceeding.state(of: opening, after: [cards[1]], in: edition))
        #expect(first.state.code == "ISSUED" && first.until == day && first.reminder == 3)
        #expect(first.isLate(on: day.adding(days: 1)) && !first.isLate(on: day))
        let both = try #require(proceeding.state(of: opening, after: cards, in: edition))
        #expect(both.state.code == "STORED" && both.steps.map(\.name) == ["A/1", "A/2"] && both.idle.isEmpty)
        #expect(both.until == nil)
    }

    @Test func twoStepsOnTheSameOneAreAForkUntilOneIsCancelled() throws {
        let edition = try edition
        let (proceeding, opening, kind) = try file()
        let cards = [
            try move(kind, "B/1", after: "A/file", to: "HELD", at: 7),
            try move(kind, "A/1", after: "A/file", to: "ISSUED", at: 5),
        ]
        let forked = try #require(proceeding.state(of: opening, after: cards, in: edition))
        #expect(forked.state.code == "ISSUED" && forked.isForked && forked.idle.map(\.card.name) == ["B/1"])
        #expect(forked.nextSteps(in: edition).isEmpty)
        let settled = try #require(proceeding.state(of: opening, after: [cards[0]], in: edition))
        #expect(settled.state.code == "HELD" && !settled.isForked)
    }

    @Test func aStepOutOfOrderIsRefusedWithThePresentStateAndTheNextSteps() throws {
        let edition = try edition
        let (proceeding, opening, kind) = try file()
        let issued = try move(kind, "A/1", after: "A/file", to: "ISSUED", at: 5)
        let state = try #require(proceeding.state(of: opening, after: [issued], in: edition))
        func judge(_ movement: String, role: String? = "registrar", _ node: StepJudgement.Node = .holder) throws
            -> Problem?
        {
            let judgement = StepJudgement(
                state: state, edition: edition, role: role, node: node, today: Day(year: 2026, month: 3, day: 3))
            return judgement.problem(of: try move(kind, "A/2", after: "A/1", to: movement, at: 9).values, kind: kind)
        }
        let problem = try judge("ISSUED")
        let again = try #require(problem)
        #expect(again.code == "P001" && again.message.en.hasSuffix("Present state: " + state.state.labels.en))
        let next = state.nextSteps(in: edition).map(\.state.labels.en)
        #expect(!next.isEmpty && next.allSatisfy { again.remedy.en.contains($0) })
        #expect(!again.message.en.contains("ISSUED") && !again.remedy.en.contains("STORED"))
        #expect(try judge("STORED") == nil)
        #expect(try judge("STORED", role: "analyst")?.code == "P002")
    }

    @Test func whatCannotBeUndoneIsDoneAtTheCentreOnly() throws {
        let edition = try edition
        let (proceeding, opening, kind) = try file()
        let due = try move(kind, "A/1", after: "A/file", to: "DUE", at: 5)
        let state = try #require(proceeding.state(of: opening, after: [due], in: edition))
        let destroyed = try move(kind, "A/2", after: "A/1", to: "DESTROYED", at: 9).values
        func judge(_ node: StepJudgement.Node) throws -> String? {
            StepJudgement(
                state: state, edition: edition, role: "supervisor", node: node,
                today: Day(year: 2026, month: 4, day: 1)
            ).problem(of: destroyed, kind: kind)?.code
        }
        #expect(try judge(.holder) == "P003")
        #expect(try judge(.centre) == nil)
        #expect(
            state.nextSteps(in: edition).contains { $0.state.code == "DESTROYED" && $0.step.needsSecondOfficer })
    }

    @Test func aCaseIsNotDestroyedBeforeItsTermAndTheRefusalNamesTheDay() throws {
        let edition = try edition
        let (proceeding, _, movement) = try file()
        let kind = try kind(proceeding.opening)
        let last = Day(year: 2036, month: 12, day: 21)
        let opening = try Self.card(kind, "A/file", ["retain_until": .day(last)])
        let due = try move(movement, "A/1", after: "A/file", to: "DUE", at: 5)
        let state = try #require(proceeding.state(of: opening, after: [due], in: edition))
        let judgement = StepJudgement(
            state: state, edition: edition, role: "supervisor", node: .centre, today: Day(year: 2026, month: 4, day: 1))
        func needs(_ movement: CardKind, _ state: String) throws -> [Proceeding.Need] {
            judgement.needs(of: try move(movement, "A/2", after: "A/1", to: state, at: 9).values, kind: movement)
        }
        #expect(try needs(movement, "STORED").isEmpty)
        let tests = try needs(movement, "DESTROYED").map(\.test)
        let others: [Proceeding.Need.Test] = [.act(.expired), .rule("P013")]
        #expect(others.allSatisfy { tests.contains($0) }, "no officer and no sender sets the term alone")
        let need = try #require(try needs(movement, "DESTROYED").first)
        guard case .card(let condition, namedBy: nil) = need.test else {
            Issue.record("\(need) is not about the case file")
            return
        }
        func holds(on day: Day) -> Bool {
            condition.holds(over: opening.values, in: ConditionContext(edition: edition, received: day))
        }
        #expect(!holds(on: last) && holds(on: last.adding(days: 1)))
        let problem = judgement.problem(of: need, about: (kind, opening.values))
        #expect(problem.code == "P011")
        #expect(Language.allCases.allSatisfy { problem.message[$0].contains("21.12.2036") }, "\(problem.message)")
    }

    @Test func aCountThatDiffersFromTheOpeningCardIsRefusedWithBothNumbers() throws {
        let edition = try edition
        let (proceeding, _, movement) = try file()
        let opening = try Self.card(
            kind(proceeding.opening), "A/file", ["volumes": .integer(2), "sheets": .integer(418)])
        let state = try #require(proceeding.state(of: opening, after: [], in: edition))
        func problem(sheets: Int64) throws -> Problem? {
            let values = try Self.card(
                movement, "A/1",
                ["movement": .text("ACCEPTED"), "volumes": .integer(2), "sheets": .integer(sheets)]
            ).values
            return StepJudgement(
                state: state, edition: edition, role: "registrar", node: .holder, today: opening.accepted
            ).problem(of: values, kind: movement)
        }
        #expect(try problem(sheets: 418) == nil)
        let found = try problem(sheets: 417)
        let refusal = try #require(found)
        #expect(refusal.code == "P011" && refusal.path == "sheets")
        #expect(Language.allCases.allSatisfy { refusal.message[$0].contains("418") }, "\(refusal.message)")
    }

    /// It can be another body than the one that had handed over the case.
    @Test func theLetterAboutAResumedCaseNamesTheBodyThatHasIt() throws {
        let (proceeding, opening, movement) = try file()
        let step = try Self.card(movement, "A/1", ["movement": .text("RESUMED"), "to_body": .text("POL-KZ-75")])
        let letter = LetterText(
            proceeding: proceeding, edition: try edition, step: (movement, step.values),
            opening: (try kind(proceeding.opening), opening.values), number: "7-P")
        for language in Language.allCases {
            #expect(letter.text(in: language, received: step.accepted)?.contains("POL-KZ-75") == true)
        }
    }

    /// A letter can be weeks older than its receipt.
    @Test(arguments: [("REQUEST", 5), ("CLAIM", 1), ("INSPECTION", 1), ("OUTCOME", 15), ("SUGGESTION", 15)])
    func aTermBeginsWithTheReceiptAndNotWithTheLetter(code: String, days: Int) throws {
        let edition = try edition
        let proceeding = try proceeding(code)
        let kind = try kind(proceeding.opening)
        let registered = Day(year: 2026, month: 3, day: 16)
        func until(received: Day?) throws -> Day? {
            var fields: [String: Value] = ["doc_date": .day(registered.adding(days: -20))]
            if let received { fields["received_on"] = .day(received) }
            if code == "OUTCOME" { fields["matter"] = .text("OBJECTION") }
            let card = try Self.card(kind, "A/1", on: registered, fields)
            return try #require(proceeding.state(of: card, after: [], in: edition)).until
        }
        let usual = edition.terms.adding(workingDays: days, to: registered)
        #expect(try until(received: nil) == usual)
        let friday = registered.adding(days: -3)
        #expect(try until(received: friday) == edition.terms.adding(workingDays: days, to: friday))
        #expect(
            try until(received: registered.adding(days: 9)) == usual, "no letter is received after its registration")
    }

    @Test func aGroundIsPassedOnlyWithAReason() throws {
        // No form of the program's own edition is restricted.
        var source = try #require(EditionSource.embedded().last)
        let forms = String(decoding: source.files["forms.json"] ?? [], as: UTF8.self)
        source.files["forms.json"] = Array(
            forms.replacing(#"{"key":"1-ET","#, with: #"{"key":"1-ET","audience":["PROS","LAW"],"#).utf8)
        let edition = try source.load()
        let proceeding = try proceeding("REQUEST")
        let kinds = try (kind("RQ-1"), kind("RQ-2"))
        let secret = try #require(edition.form("1-ET")?.indicators.first?.code)
        let opening = try Self.card(
            kinds.0, "A/rq",
            [
                "requester": .text("STATE"), "channel": .text("EDMS"), "indicator": .text(secret),
                "unit": .text("OFFENCE"), "asked_period": .text("2026-Q3"),
                "doc_date": .day(Day(year: 2026, month: 3, day: 2)),
            ])
        let state = try #require(proceeding.state(of: opening, after: [], in: edition))
        #expect(state.grounds(in: edition, broken: []).map(\.code) == ["SR-09"])
        #expect(
            state.until == Day(year: 2026, month: 3, day: 10), "five working days; the 9th is a day off")
        func code(_ fields: [String: Value]) throws -> String? {
            StepJudgement(
                state: state, edition: edition, role: "analyst", node: .holder, today: Day(year: 2026, month: 3, day: 3)
            ).problem(of: try Self.card(kinds.1, "A/2", fields).values, kind: kinds.1)?.code
        }
        #expect(try code(["outcome": .text("ANSWERED")]) == "P005")
        #expect(try code(["outcome": .text("ANSWERED"), "overruled": .text("by a court")]) == nil)
        #expect(try code(["outcome": .text("REFUSED"), "reasons": .text("SR-09")]) == nil)
    }

    /// Order 25 places its 26 forms where every Internet user can read them.
    @Test func noFormOfTheOrderIsRefusedToAnybody() throws {
        let edition = try edition
        let scheduled = edition.forms.filter { $0.dueDay != nil }
        #expect(scheduled.count == 26)
        let list = try #require(edition.codeList("indicator"))
        for indicator in scheduled.flatMap(\.indicators) {
            #expect(list.code(indicator.code)?.attribute("audience") == ["PUBLIC"], "\(indicator.code)")
        }
    }

    /// The Administrative Procedural and Process-Related Code gives private persons another term than Order 25.
    @Test(
        arguments: [("STATE", "OFFENCE", 5, []), ("PRIVATE", "PERSON", 15, ["SR-06"])]
            as [(String, String, Int, [String])])
    func aRequestFollowsTheKindOfRequesterAndTheUnitOfTheFigure(
        requester: String, unit: String, days: Int, grounds: [String]
    ) throws {
        let edition = try edition
        let fields: [String: Value] = [
            "requester": .text(requester), "channel": .text("EDMS"), "indicator": .text("1M.01"), "unit": .text(unit),
            "asked_period": .text("2026-Q3"),
        ]
        let opening = try Self.card(kind("RQ-1"), "A/rq", fields)
        let proceeding = try proceeding("REQUEST")
        let state = try #require(proceeding.state(of: opening, after: [], in: edition))
        #expect(state.until == edition.terms.adding(workingDays: days, to: opening.accepted))
        #expect(state.grounds(in: edition, broken: []).map(\.code) == grounds)
    }

    /// Order 25, paragraph 7. A request for copies of cards names no figure.
    @Test(
        arguments: [
            ("STATE", "EDMS", []), ("PROS", "KADAGALAU", []), ("PRIVATE", "PORTAL", []), ("STATE", "PORTAL", ["SR-02"]),
            ("PROS", "EDMS", ["SR-02"]), ("LAW", "ORAL", ["SR-01"]), ("PRIVATE", "OTHER", ["SR-02"]),
        ] as [(String, String, [String])])
    func aRequestComesThroughTheSystemOfItsSenderAndAsksForAFigure(
        requester: String, channel: String, grounds: [String]
    ) throws {
        let edition = try edition
        let proceeding = try proceeding("REQUEST")
        for asksForFigure in [true, false] {
            var fields: [String: Value] = [
                "requester": .text(requester), "channel": .text(channel), "unit": .text("OFFENCE"),
                "asked_period": .text("2026-Q3"),
            ]
            if asksForFigure { fields["indicator"] = .text("1M.01") }
            let opening = try Self.card(kind("RQ-1"), "A/rq", fields)
            let state = try #require(proceeding.state(of: opening, after: [], in: edition))
            let found = state.grounds(in: edition, broken: []).map(\.code)
            #expect(found == grounds + (asksForFigure ? [] : ["SR-08"]))
        }
    }

    @Test func letterTextsNameFieldsAndCodesInTheirLanguage() throws {
        let edition = try edition
        let proceeding = try proceeding("REQUEST")
        let kinds = try (kind("RQ-1"), kind("RQ-2"))
        let opening = try Self.card(
            kinds.0, "A/rq", ["letter_no": .text("4-12/118"), "doc_date": .day(Day(year: 2026, month: 3, day: 2))])
        let step = try Self.card(kinds.1, "A/2", ["outcome": .text("REFUSED"), "reasons": .text("SR-09")])
        let letter = LetterText(
            proceeding: proceeding, edition: edition, step: (kinds.1, step.values), opening: (kinds.0, opening.values),
            number: "KZ-39/2026/RQ-2/000001-P")
        let text = try #require(letter.text(in: .kk, received: Day(year: 2026, month: 3, day: 3)))
        #expect(text.hasPrefix("02.03.2026 күнгі 4-12/118 сұрау салуыңыз бойынша"), "\(text)")
        #expect(text.contains("қолжетімділік шектеулі"))
        #expect(!text.contains("{"))
    }

    /// An officer signs the paper as it is, so no line may be missing and no sentence may be a note.
    @Test(arguments: [
        (Language.en, ["Number: 7-P", "From: Office", "To: Inspection", "ten working days", "Art. 1", "three months"]),
        (.kk, ["Нөмірі: 7-P", "Кімнен: Office", "Кімге: Inspection", "он жұмыс күнінен", "1-бап", "үш ай ішінде"]),
        (.ru, ["Номер: 7-P", "От кого: Office", "Кому: Inspection", "десять рабочих дней", "Art. 1", "трёх месяцев"]),
    ])
    func aRefusalIsALetterThatAnOfficeCanSign(language: Language, parts: [String]) throws {
        let kinds = try (kind("IN-1"), kind("IN-5"))
        let day = Day(year: 2026, month: 10, day: 28)
        let opening = try Self.card(
            kinds.0, "A/1", ["act_no": .text("17"), "act_date": .day(day), "body": .text("Inspection")])
        let step = try Self.card(
            kinds.1, "A/2",
            [
                "decision": .text("REFUSED"), "reasons": .text("IA-03"), "norm_kk": .text("1-бап"),
                "norm_ru": .text("Art. 1"),
            ])
        let letter = LetterText(
            proceeding: try proceeding("INSPECTION"), edition: try edition, step: (kinds.1, step.values),
            opening: (kinds.0, opening.values), number: "7-P")
        let paper = try #require(letter.paper(in: language, on: day, from: "Office", signedBy: "A. Serikova, head"))
        for part in parts + ["28.10.2026", "A. Serikova, head ____"] { #expect(paper.contains(part), "\(paper)") }
        for line in paper.split(separator: "\n") { #expect(line.first?.isLowercase == false, "\(line)") }
        #expect(!paper.contains("{") && !paper.contains(".."), "\(paper)")
        let nameless = try #require(letter.paper(in: language, on: day, from: "", signedBy: "", namesAddressee: false))
        #expect(!nameless.contains("Inspection\n") && nameless.contains(": ____"), "\(nameless)")
    }

    @Test func eachReasonToRefuseAnInspectionActHasItsSentence() throws {
        let edition = try edition
        let codes = try #require(edition.codeList("inspection_refusal")).codes.map(\.code)
        let kinds = try (kind("IN-1"), kind("IN-5"))
        let texts = try codes.map { code -> String in
            let step = try Self.card(kinds.1, "A/2", ["decision": .text("REFUSED"), "reasons": .text(code)])
            let letter = LetterText(
                proceeding: try proceeding("INSPECTION"), edition: edition, step: (kinds.1, step.values),
                opening: (kinds.0, try Self.card(kinds.0, "A/1", [:]).values), number: "7-P")
            return try #require(letter.text(in: .ru, received: Day(year: 2026, month: 10, day: 28)))
        }
        #expect(Set(texts).count == codes.count && codes.count == 8)
    }

    @Test func aReleasedAnswerStandsInTheLetter() throws {
        let kind = try kind("IX-1")
        let card = try Self.card(kind, "A/1", ["case_no": .text("17")])
        let letter = LetterText(
            proceeding: try proceeding("EXCHANGE"), edition: try edition, step: (kind, card.values),
            opening: (kind, card.values), number: "7-P", answer: ["15 wanted"])
        let paper = try #require(letter.paper(in: .en, on: card.accepted, from: "", signedBy: ""))
        let answer = try #require(paper.firstRange(of: "\n15 wanted\n"))
        let signature = try #require(paper.firstRange(of: "Official and signature"))
        #expect(answer.upperBound < signature.lowerBound)
    }

}
