import Contract
import Records
import TestSupport
import Testing

@testable import Law
@testable import LegalServices
@testable import NodeBase

/// Proceedings of the program's own edition from the opening card to the end, as intake and the desk judge their cards.
struct ProceedingStoryTests {
    /// Step that an officer tries to take, in the words of `esep desk take`.
    struct Attempt: Sendable {
        var fields: [String]
        var role: String
        /// Code of the refusal; nil if the step is taken.
        var refusal: String?

        init(_ fields: [String], by role: String = "registrar", refusal: String? = nil) {
            (self.fields, self.role, self.refusal) = (fields, role, refusal)
        }
    }

    struct Story: Sendable, CustomStringConvertible {
        var opening: String
        /// Replaced parts of the example of the opening card.
        var edits: [(String, String)] = []
        var attempts: [Attempt]
        /// State after the opening and after each step that is taken.
        var states: [String]

        var description: String { opening + " " + states.joined(separator: " ") }
    }

    private static let today = Day(year: 2026, month: 9, day: 21)
    private static let catalogue = Result { try Catalogue.embedded() }

    @Test(arguments: all)
    func aProceedingReachesItsEndAndTakesNoWrongStep(story: Story) throws {
        var cards = ProceedingCards(try Self.catalogue.get())
        let name = try cards.addExample(story.opening, on: Self.today, story.edits)
        func state() throws -> String { try #require(try cards.proceeding(named: name)).state.state.code }
        var states = [try state()]
        for attempt in story.attempts {
            let codes = try take(attempt, in: name, &cards)
            guard let refusal = attempt.refusal else {
                #expect(codes == [], "\(attempt.fields)")
                states.append(try state())
                continue
            }
            #expect(codes.contains(refusal), "\(attempt.fields): \(codes)")
        }
        #expect(states == story.states)
        let end = try #require(try cards.proceeding(named: name))
        #expect(end.state.state.isClosed, "otherwise desks list it for ever")
    }

    /// Takes a step. Returns the codes of its refusal.
    private func take(_ attempt: Attempt, in name: String, _ cards: inout ProceedingCards) throws -> [String] {
        let found = try #require(try cards.proceeding(named: name))
        let kinds = found.state.proceeding.stepKinds.compactMap { found.edition.kind($0) }
        let fields = attempt.fields.map { text -> JSONValue.Member in
            let parts = text.split(separator: "=", maxSplits: 1).map(String.init)
            let isSet = kinds.contains { $0.field(path: parts[0])?.isSet == true }
            return JSONValue.Member(parts[0], isSet ? .texts([parts[1]]) : .string(parts[1]))
        }
        let document = try StepDocument(
            found: found, request: StepRequest(fields: .object(fields), kind: nil), body: "KZ-39", officer: "clerk",
            today: Self.today
        ).bytes()
        var checker = Checker(catalogue: cards.catalogue)
        let morning = UInt64(Self.today.number) * 86_400_000 + 25_200_000
        let step: CheckedDocument
        switch checker.check(document, in: CheckContext(territory: nil, receivedMilliseconds: morning)) {
        case .refused(let problems): return problems.map(\.code)
        case .accepted(let checked): step = checked
        }
        let judgement = found.judgement(of: attempt.role, at: .centre, today: Self.today)
        if let problem = judgement.problem(of: Values(step.values), kind: step.kind) { return [problem.code] }
        let seen = FieldValue(
            field: try #require(step.kind.field(role: .seenStep)).number, value: .text(found.state.last.name))
        try cards.add(step.kind, step.document, sender: step.sender, on: Self.today, step.values + [seen])
        let letter = LetterText(
            proceeding: found.state.proceeding, edition: found.edition, step: (step.kind, Values(step.values)),
            opening: (found.opening.kind, found.opening.values), number: "7-P")
        for language in Language.allCases {
            guard let text = letter.text(in: language, received: Self.today) else { continue }
            #expect(!text.contains("{") && !text.contains(": ."), "\(text)")
        }
        return []
    }

    /// A territory judges this, too, because it holds the consent. The clerk registers the transfer three days later.
    @Test(
        arguments: [
            ("NO", "2027-12-31", "P011"), ("YES", "2027-12-31", nil), ("YES", "2026-09-18", nil),
            ("YES", "2026-09-17", "P011"),
        ] as [(String, String, String?)])
    func dataGoToAThirdPersonOnlyIfTheConsentAllowsIt(answer: String, end: String, refusal: String?) throws {
        var cards = ProceedingCards(try Self.catalogue.get())
        let name = try cards.addExample(
            "CN-1", on: Self.today,
            [(#""third_persons":"NO""#, #""third_persons":"\#(answer)""#), ("2027-12-31", end)])
        let found = try #require(try cards.proceeding(named: name))
        let kind = try #require(cards.catalogue.newest.kind("CN-2"))
        func problem(_ outcome: String) throws -> Problem? {
            let fields = try ["outcome", "passed_on"].map { try #require(kind.field(path: $0)).number }
            let values = Values([
                FieldValue(field: fields[0], value: .text(outcome)),
                FieldValue(field: fields[1], value: .day(Day(year: 2026, month: 9, day: 18))),
            ])
            return found.unmetNeed(
                of: values, kind: kind, by: found.judgement(of: "registrar", at: .holder, today: Self.today),
                today: Self.today)
        }
        #expect(try problem("PASSED")?.code == refusal)
        #expect(try problem("REVOKED") == nil)
    }

    private static let enforcement = (#""case_no":"263900031000017""#, #""enforcement_no":"39-210""#)

    @Test(
        arguments: [
            ("SD-1", [], ["10.03.2026", "CR-2", "510-Заң, 8-бап"]),
            ("SC-1", [], ["14-қ", "01.07.2025", "31.12.2025"]),
            ("IX-1", [], ["Сейтқали Б. Е.", "Бұрынғы соттылығын тексеру", "263900031000017"]),
            ("IX-1", [enforcement], ["39-210"]),
        ] as [(String, [(String, String)], [String])])
    func aLetterTellsTheBodyWhatIsDemandedCheckedOrAnswered(
        opening: String, edits: [(String, String)], words: [String]
    ) throws {
        var cards = ProceedingCards(try Self.catalogue.get())
        let name = try cards.addExample(opening, on: Self.today, edits)
        let found = try #require(try cards.proceeding(named: name))
        let card = (found.opening.kind, found.opening.values)
        let letter = LetterText(
            proceeding: found.state.proceeding, edition: found.edition, step: card, opening: card, number: "7-P")
        for language in Language.allCases {
            let text = try #require(letter.text(in: language, received: Self.today))
            #expect(words.allSatisfy { text.contains($0) } && !text.contains("{"), "\(text)")
        }
    }

    /// Otherwise anybody could claim the data of a missing or dead person.
    @Test func aRepresentativeStatesTheAuthority() throws {
        let catalogue = try Self.catalogue.get()
        let example = try #require(catalogue.newest.kind("PD-1")?.example)
        func missing(_ more: String) -> Set<String> {
            let card = example.replacing(#""identity":"DOC""#, with: #""identity":"REP""# + more)
            var checker = Checker(catalogue: catalogue)
            // The day after that of the example, so that the card is not late.
            let morning = UInt64(Day(year: 2026, month: 3, day: 4).number) * 86_400_000 + 25_200_000
            let context = CheckContext(territory: nil, receivedMilliseconds: morning)
            guard case .refused(let problems) = checker.check(Array(card.utf8), in: context) else { return [] }
            return Set(problems.map(\.path))
        }
        #expect(missing("") == ["representative", "authority"])
        #expect(missing(#","representative":"Лим О. В.","authority":"Сот шешімі, 2026-02-03""#) == [])
    }

    // MARK: Stories

    static let all: [Story] = [archive, exchange, registers, transfers, inspections, supervision].flatMap { $0 }

    private static let issue = [
        "movement=ISSUED", "to_body=POL-KZ-75", "return_by=2026-10-01", "request_no=4-12/118",
        "request_date=2026-09-18",
        "signed_by=Оспанов Е. М.", "issue_ground=Сот сұрауы", "volumes=2", "sheets=418",
    ]
    private static let destruction = [
        "movement=DESTROYED", "act_no=3-к", "act_date=2026-09-21", "method=SHRED", "chair=Лим О. В.",
        "member=Ахметов Д. С.", "answers=1", "volumes=2", "sheets=418",
    ]

    static let archive: [Story] = [
        Story(
            opening: "CR-4", edits: [(#""archived_on":"2026-03-25","shelf":"4-12-07","#, "")],
            attempts: [
                Attempt(["movement=ACCEPTED", "volumes=2", "sheets=417", "shelf=4-12"], refusal: "P011"),
                Attempt(["movement=ACCEPTED", "volumes=2", "sheets=418", "shelf=4-12"]),
                Attempt(["movement=ISSUED", "to_body=POL-KZ-75", "return_by=2026-10-01"], refusal: "V009"),
                Attempt(issue), Attempt(["movement=STORED"]), Attempt(["movement=CHECKED"], refusal: "V009"),
                Attempt(["movement=CHECKED", "condition=Ылғал, қайта тігілді"]), Attempt(["movement=DUE"]),
                Attempt(["movement=RESUMED", "to_body=POL-KZ-39", "resumption_ref=POL-KZ-39/cr3-000010"]),
                Attempt(["movement=STORED"], refusal: "P001"),
            ], states: ["HANDED", "ACCEPTED", "ISSUED", "STORED", "CHECKED", "DUE", "RESUMED"]),
        Story(
            opening: "CR-4", edits: [(#""archived_on":"2026-03-25","shelf":"4-12-07","#, "")],
            attempts: [
                Attempt(["movement=REJECTED", "missing=Екінші том"]), Attempt(["movement=DUE"], refusal: "P001"),
            ],
            states: ["HANDED", "REJECTED"]),
        Story(
            opening: "CR-4",
            attempts: [
                Attempt(destruction, by: "supervisor", refusal: "P001"), Attempt(["movement=DUE"]),
                Attempt(["movement=DESTROYED"], by: "supervisor", refusal: "V009"),
                Attempt(destruction, refusal: "P002"), Attempt(destruction, by: "supervisor"),
            ], states: ["STORED", "DUE", "DESTROYED"]),
        Story(
            opening: "CR-6",
            attempts: [
                Attempt(["outcome=READ"], refusal: "V009"), Attempt(["outcome=APPOINTED", "appointed_on=2026-09-21"]),
                Attempt([
                    "outcome=READ", "identity=039911225", "read_at=2026-09-21T09:00:00+05:00",
                    "pages=1-том, 1-40 парақ", "witness=Лим О. В.",
                ]),
            ], states: ["ASKED", "APPOINTED", "READ"]),
        Story(
            opening: "CR-6", edits: [(#""right":"COUNSEL""#, #""right":"OTHER""#)],
            attempts: [
                Attempt(["outcome=APPOINTED", "appointed_on=2026-09-25"], refusal: "P005"),
                Attempt(["outcome=REFUSED", "reasons=RD-01"]),
            ], states: ["ASKED", "REFUSED"]),
        Story(opening: "CR-6", attempts: [Attempt(["outcome=WITHDRAWN"])], states: ["ASKED", "WITHDRAWN"]),
    ]

    static let exchange: [Story] = [
        Story(
            opening: "IX-2",
            attempts: [
                Attempt(["outcome=SUSPENDED", "why=Босатылды"], by: "supervisor", refusal: "P001"),
                Attempt(["outcome=ACTIVE"], refusal: "P002"), Attempt(["outcome=ACTIVE"], by: "supervisor"),
                Attempt(["outcome=SUSPENDED"], by: "supervisor", refusal: "V009"),
                Attempt(["outcome=SUSPENDED", "why=Қызметтен босатылды"], by: "supervisor"),
                Attempt(["outcome=ENDED", "why=Қызметтен босатылды"], by: "supervisor"),
            ], states: ["ASKED", "ACTIVE", "SUSPENDED", "ENDED"]),
        Story(
            opening: "IX-4",
            attempts: [
                Attempt(["outcome=GRANTED"], refusal: "P002"), Attempt(["outcome=GRANTED"], by: "supervisor"),
                Attempt(["outcome=REFUSED", "why=Негізі жоқ"], by: "supervisor", refusal: "P001"),
                Attempt(["outcome=ENDED", "why=Актінің күші жойылды"], by: "supervisor"),
            ], states: ["ASKED", "GRANTED", "ENDED"]),
        Story(
            opening: "RS-1",
            attempts: [
                Attempt(["outcome=LISTED", "act_no=31-қ"], by: "supervisor", refusal: "P001"),
                Attempt(["outcome=REMOVED"], by: "supervisor", refusal: "V009"),
                Attempt(["outcome=REMOVED", "act_no=31-қ"], by: "supervisor"),
            ], states: ["LISTED", "REMOVED"]),
    ]

    static let registers: [Story] = [
        Story(
            opening: "RQ-1",
            attempts: [
                Attempt(["outcome=EXTENDED"], by: "analyst", refusal: "V009"),
                Attempt(["outcome=EXTENDED", "why=Мәлімет төрт аумақтан жиналады"], by: "analyst"),
                Attempt(["outcome=FORWARDED"], by: "analyst", refusal: "V009"),
                Attempt(["outcome=FORWARDED", "forwarded_to=Ұлттық статистика бюросы"], by: "analyst"),
            ], states: ["OPEN", "EXTENDED", "FORWARDED"]),
        Story(
            opening: "CN-1",
            attempts: [
                Attempt(["outcome=KEPT"], by: "dpo", refusal: "V009"),
                Attempt(["outcome=KEPT", "reasons=CN-01"], by: "dpo"), Attempt(["outcome=REVOKED"], by: "dpo"),
                Attempt(["outcome=KEPT", "reasons=CN-02"], by: "dpo", refusal: "P001"),
            ], states: ["GIVEN", "KEPT", "REVOKED"]),
        Story(
            opening: "TR-1",
            attempts: [
                Attempt(["outcome=APPLIED"], refusal: "P002"), Attempt(["outcome=APPLIED"], by: "supervisor"),
                Attempt(["outcome=ENDED"], by: "supervisor", refusal: "V009"),
                Attempt(["outcome=ENDED", "why=Шарттың мерзімі өтті"], by: "supervisor"),
            ], states: ["PROPOSED", "APPLIED", "ENDED"]),
        Story(
            opening: "SO-1",
            attempts: [
                Attempt(["outcome=STARTED"], by: "analyst", refusal: "P001"),
                Attempt(["outcome=AGREED"], by: "analyst", refusal: "V009"),
                Attempt(["outcome=AGREED", "agreement_no=11-3/54", "agreement_date=2026-09-18"], by: "analyst"),
                Attempt(["outcome=STARTED"], by: "analyst"),
                Attempt(["outcome=DONE", "findings=№ 4-12/9 есеп"], by: "analyst"),
            ], states: ["PLANNED", "AGREED", "STARTED", "DONE"]),
        Story(
            opening: "ER-1",
            attempts: [
                Attempt(["outcome=CONFIRMED", "due=2027-03-30"], by: "supervisor", refusal: "P001"),
                Attempt(["outcome=ASKED", "about=Сипаттама"], by: "supervisor", refusal: "V009"),
                Attempt(["outcome=ASKED", "about=Сипаттама", "due=2026-10-05"], by: "supervisor"),
                Attempt(["outcome=SENT", "about=Сипаттама", "due=2026-10-26"], by: "supervisor"),
                Attempt(["outcome=REGISTERED", "entry_no=1842", "due=2027-03-30"], by: "supervisor"),
                Attempt(["outcome=CONFIRMED", "due=2028-03-30"], by: "supervisor"),
                Attempt(["outcome=ENDED", "why=Жаңа жүйе енгізілді"], by: "supervisor"),
            ], states: ["APPLIED", "ASKED", "SENT", "REGISTERED", "CONFIRMED", "ENDED"]),
        Story(
            opening: "SI-1",
            attempts: [
                Attempt(["outcome=CLOSED", "checked_by=Лим О. В."], refusal: "P001"),
                Attempt(["outcome=FIXED", "action=Кабель ауыстырылды"]),
                Attempt(["outcome=REOPENED", "why=Байланыс қайта үзілді"]),
                Attempt(["outcome=FIXED", "action=Құрылғы ауыстырылды"]),
                Attempt(["outcome=CLOSED", "checked_by=Лим О. В."]),
            ], states: ["FOUND", "FIXED", "REOPENED", "FIXED", "CLOSED"]),
        Story(
            opening: "DM-1",
            attempts: [
                Attempt(["outcome=FULFILLED"], by: "dpo", refusal: "V009"),
                Attempt(["outcome=APPEALED", "appeal=Сот, 2026-09-20"], refusal: "P002"),
                Attempt(["outcome=APPEALED", "appeal=Сот, 2026-09-20"], by: "dpo"),
                Attempt(["outcome=FULFILLED", "act_no=12-p", "measures=Деректер бұғатталды."], by: "dpo"),
            ], states: ["DEMANDED", "APPEALED", "FULFILLED"]),
        Story(
            opening: "PO-1",
            attempts: [
                Attempt(["outcome=PUBLISHED"], refusal: "P002"), Attempt(["outcome=PUBLISHED"], by: "dpo"),
                Attempt(["outcome=REPLACED", "act_no=31-н"], by: "dpo"),
                Attempt(["outcome=PUBLISHED"], by: "dpo", refusal: "P001"),
            ], states: ["ADOPTED", "PUBLISHED", "REPLACED"]),
        Story(
            opening: "UN-1",
            attempts: [
                Attempt(["outcome=BROKEN"], by: "dpo", refusal: "V009"),
                Attempt(["outcome=BROKEN", "why=Жауап басқа адамға берілген"], by: "dpo"),
                Attempt(["outcome=ENDED", "why=Қызметтен босатылды"], by: "dpo"),
                Attempt(["outcome=BROKEN", "why=Кеш анықталды"], by: "dpo", refusal: "P001"),
            ], states: ["SIGNED", "BROKEN", "ENDED"]),
    ]

    static let transfers: [Story] = [
        Story(
            opening: "XB-1",
            attempts: [
                Attempt(["outcome=SENT", "sent_on=2026-09-21", "channel=S-1"], by: "dpo", refusal: "P001"),
                Attempt(["outcome=ALLOWED"], by: "supervisor", refusal: "P002"),
                Attempt(["outcome=ALLOWED"], by: "dpo"), Attempt(["outcome=SENT"], by: "dpo", refusal: "V009"),
                Attempt(["outcome=SENT", "sent_on=2026-09-21", "channel=S-1"], by: "dpo"),
            ], states: ["ASKED", "ALLOWED", "SENT"]),
        Story(
            opening: "XB-1", attempts: [Attempt(["outcome=REFUSED", "reasons=PD-05"], by: "dpo")],
            states: ["ASKED", "REFUSED"]),
        Story(
            opening: "XB-1",
            attempts: [Attempt(["outcome=ALLOWED"], by: "dpo"), Attempt(["outcome=DROPPED"], by: "dpo")],
            states: ["ASKED", "ALLOWED", "DROPPED"]),
        Story(
            opening: "XS-1",
            attempts: [
                Attempt(["outcome=ENDED", "why=Шарт тоқтатылды"], by: "dpo", refusal: "P001"),
                Attempt(["outcome=CONFIRMED"], by: "dpo"),
                Attempt(["outcome=ENDED", "why=Шарт тоқтатылды"], by: "dpo"),
            ], states: ["PROPOSED", "CONFIRMED", "ENDED"]),
    ]

    static let inspections: [Story] = [
        Story(
            opening: "IN-1",
            attempts: [
                Attempt(["decision=REG"], refusal: "P005"), Attempt(["decision=REG", "overruled=Сот шешімі"]),
            ], states: ["FILED", "REG"]),
        Story(
            opening: "IN-6",
            attempts: [
                Attempt(["outcome=GRANTED", "decision=Негізсіз"], refusal: "P001"),
                Attempt(["outcome=UNFULFILLED"]), Attempt(["outcome=FULFILLED"], refusal: "V009"),
                Attempt(["outcome=FULFILLED", "proof=№ 14 бұйрық"]),
            ], states: ["DUE", "UNFULFILLED", "FULFILLED"]),
        Story(
            opening: "IN-6", edits: [(#""matter":"REQUIRED""#, #""matter":"OBJECTION""#)],
            attempts: [
                Attempt(["outcome=FULFILLED", "proof=№ 14 бұйрық"], refusal: "P001"),
                Attempt(["outcome=DENIED", "decision=Бұзушылық құжатпен расталған."]),
            ], states: ["DISPUTED", "DENIED"]),
        Story(
            opening: "IN-6", edits: [(#""matter":"REQUIRED""#, #""matter":"BARRED""#)],
            attempts: [Attempt(["outcome=ADMITTED", "proof=№ 3 хаттама"])], states: ["BARRED", "ADMITTED"]),
        Story(
            opening: "IN-6",
            attempts: [
                Attempt(["outcome=ENDED"], refusal: "V009"),
                Attempt(["outcome=ENDED", "decision=Сот талаптың күшін жойды."]),
            ], states: ["DUE", "ENDED"]),
    ]

    private static let renewal = [
        "outcome=RENEWED", "responsible=Лим О. В.", "agreement_no=4-12/9", "valid_to=2028-03-01",
    ]

    static let supervision: [Story] = [
        Story(
            opening: "SG-1",
            attempts: [
                Attempt(["outcome=ACCEPTED", "reply=Енгізіледі"], refusal: "P002"),
                Attempt(["outcome=DECLINED"], by: "supervisor", refusal: "V009"),
                Attempt(["outcome=ACCEPTED", "reply=Енгізіледі"], by: "supervisor"),
            ], states: ["OPEN", "ACCEPTED"]),
        Story(
            opening: "AG-1",
            attempts: [
                Attempt(renewal, refusal: "P002"), Attempt(["outcome=RENEWED"], by: "supervisor", refusal: "V009"),
                Attempt(renewal, by: "supervisor"), Attempt(renewal, by: "supervisor"),
                Attempt(["outcome=ENDED", "why=Таратылды"], by: "supervisor"),
            ], states: ["LISTED", "RENEWED", "RENEWED", "ENDED"]),
        Story(
            opening: "SD-1",
            attempts: [
                Attempt(["outcome=EXTENDED", "why=Байланыс үзілген"], refusal: "V009"),
                Attempt(["outcome=EXTENDED", "why=Байланыс үзілген", "new_due=2026-10-01"]),
                Attempt(["outcome=UNFULFILLED", "measure=Тексеру"]),
                Attempt(["outcome=EXTENDED", "why=Байланыс үзілген", "new_due=2026-10-09"], refusal: "P001"),
                Attempt(["outcome=FULFILLED", "proof=12 карточка түсті"]),
            ], states: ["DEMANDED", "EXTENDED", "UNFULFILLED", "FULFILLED"]),
        Story(
            opening: "SC-1",
            attempts: [
                Attempt(["outcome=ANSWERED", "answer=Жойылды"], refusal: "P001"),
                Attempt(["outcome=FOUND", "findings=12 карточка жоқ", "norm=510-Заң, 8-бап"], refusal: "V009"),
                Attempt(["outcome=FOUND", "findings=12 карточка жоқ", "norm=510-Заң, 8-бап", "violations=12"]),
                Attempt(["outcome=CLEAN"], refusal: "P001"),
                Attempt(["outcome=ACTED", "act_no=7-п", "remedy=Карточкаларды тапсыру", "answer_due=2026-10-09"]),
                Attempt(["outcome=ANSWERED", "answer=Карточкалар тапсырылды"]),
            ], states: ["STARTED", "FOUND", "ACTED", "ANSWERED"]),
    ]
}
