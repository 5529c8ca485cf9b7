import Contract
import Foundation
import JSON
import Records
import TestSupport
import Testing

@testable import Law
@testable import LegalServices
@testable import NodeBase

/// Tests of the document that an officer's step becomes.
struct StepDocumentTests {
    private static let today = Day(year: 2026, month: 9, day: 21)

    private static func document(
        _ cards: ProceedingCards, _ name: String, _ fields: [JSONValue.Member], kind: String? = nil
    ) throws -> [UInt8] {
        let found = try #require(try cards.proceeding(named: name))
        return try StepDocument(
            found: found, request: StepRequest(fields: .object(fields), kind: kind), body: "KZ-39", officer: "clerk",
            today: today
        ).bytes()
    }

    @Test func intakeAcceptsAStepWithTheFieldsOfTheDecisionAlone() throws {
        let catalogue = try Catalogue.embedded()
        var cards = ProceedingCards(catalogue)
        let act = try cards.addExample("IN-1", on: Self.today)
        let document = try Self.document(cards, act, [.init("decision", .string("REG"))])
        let checked = try ProceedingCards.accepted(document, on: Self.today, catalogue)
        let reference = try #require(checked.kind.field(path: "act_ref")).number
        #expect(checked.kind.code == "IN-5" && checked.sender == "KZ-39")
        #expect(Values(checked.values).text(reference) == act)
    }

    /// A request for published figures is answered with their address.
    @Test func aStepNamesThePlaceOfFiguresThatAreFiled() throws {
        let catalogue = try Catalogue.embedded()
        let open = [(#""indicator":"ET.01.TERR""#, #""indicator":"1M.01""#), (#""cut":"articles.code","#, "")]
        let fields = [JSONValue.Member("outcome", .string("REFERRED")), .init("reasons", .texts(["SR-03"]))]
        for isFiled in [false, true] {
            var cards = ProceedingCards(catalogue)
            if isFiled {
                let report = FiledReport(
                    form: "1-M", period: "2026-Q3", note: "", position: 1,
                    figures: [.init(indicator: "1M.01", territory: "KZ", value: 7)])
                let act = Decision.Act(number: "41", date: Self.today, basis: "Order 25", officer: "a")
                cards.placedReports.apply(Decision(act: act, matter: .reportPlaced(report)))
            }
            let request = try cards.addExample("RQ-1", on: Self.today, open)
            let found = try #require(try cards.proceeding(named: request))
            let grounds = found.state.grounds(in: found.edition, broken: [], isPublished: found.published != nil)
            #expect(grounds.map(\.code) == (isFiled ? ["SR-03"] : []), "only filed figures are published")
            let document = String(decoding: try Self.document(cards, request, fields), as: UTF8.self)
            #expect(document.contains("qamqor.gov.kz/ (1-M, 2026-Q3)") == isFiled, "\(document)")
        }
    }

    @Test func fieldsOfNoStepAreRefusedWithTheKnownOnes() throws {
        var cards = ProceedingCards(try Catalogue.embedded())
        let act = try cards.addExample("IN-1", on: Self.today)
        let error = #expect(throws: NodeError.self) {
            try Self.document(cards, act, [.init("colour", .string("RED"))])
        }
        #expect(error?.code == .invalid && error?.remedy.contains("decision") == true)
    }

    /// The example is of May, so its term was over when it came in.
    @Test func anActOfAnEarlierRegisterIsNoWorkForTheDesk() throws {
        var cards = ProceedingCards(try Catalogue.embedded())
        let name = try cards.addExample("IN-1", on: Self.today)
        let later = Self.today.adding(days: 9)
        #expect(try #require(try cards.proceeding(named: name)).state.isLate(on: later))
        let act = Decision.Act(number: "41", date: Self.today, basis: "Order 25", officer: "a")
        cards.senderRegister.apply(
            Decision(act: act, matter: .earlierRegister(sender: "INSP-KZ-39", until: Self.today)))
        let state = try #require(try cards.proceeding(named: name)).state
        #expect(state.isClosed && !state.isLate(on: later))
        #expect(state.opening.accepted < Self.today, "the act counts from its own day")
    }

    @Test func aStepCannotNameACorrectionOfItsOpeningCard() throws {
        var cards = ProceedingCards(try Catalogue.embedded())
        let act = try cards.addExample("IN-1", on: Self.today)
        let correction = try cards.correctFirst("in1-correction")
        #expect(try cards.proceeding(named: act) != nil)
        #expect(try cards.proceeding(named: correction) == nil)
    }

    @Test func aRoleThatTakesStepsSeesTheFactsOfTheOpeningCardAndNoName() throws {
        let catalogue = try Catalogue.embedded()
        var cards = ProceedingCards(catalogue)
        let number = (#""cut":"articles.code""#, #""cut":"articles.code","case_no":"263900031000017""#)
        let request = try cards.addExample("RQ-1", on: Self.today, [number])
        let found = try #require(try cards.proceeding(named: request))
        func facts(_ role: OfficerRole) -> JSONValue {
            found.facts(for: Caller(officer: "officer:a", role: role), Rendering(catalogue: catalogue))
        }
        let asked = facts(.analyst)
        #expect(asked["cut"] == .string("articles.code") && asked["asked_period"] == .string("2026-Q3"))
        #expect(asked["requester"] != nil && asked["name"] == nil && asked["contact"] == nil)
        #expect(asked["case_no"] == nil)
        #expect(facts(.auditor) == .null)
    }

    @Test func theOpeningCardShowsTheValuesOfItsLastStep() throws {
        var cards = ProceedingCards(try Catalogue.embedded())
        let request = try cards.addExample("RQ-1", on: Self.today)
        let opening = cards.cards[0]
        let result = try #require(opening.kind.field(path: "result")).number
        func shown() throws -> [Value]? {
            opening.fields(after: try cards.lastStep(of: opening)).first { $0.field == result }?.values
        }
        #expect(try shown() == nil)
        let decision = try #require(cards.catalogue.newest.kind("RQ-2"))
        for (step, outcome) in [("1", "EXTENDED"), ("2", "ANSWERED")] {
            var values = [("request_ref", request), ("outcome", outcome)]
            if step == "2" { values.append(("seen", "KZ-39/1")) }
            let fields = try values.map { path, text in
                FieldValue(field: try #require(decision.field(path: path)).number, value: .text(text))
            }
            try cards.add(decision, step, sender: "KZ-39", on: Self.today, fields)
            #expect(try shown() == [.text(outcome)])
        }
    }

    /// Role, place and second officer are judged only for new steps.
    @Test(
        arguments: [
            ("IN-5", #"{"act_ref":"INSP-KZ-39/in1-000015"}"#, "act_ref"), ("IN-5", #"{"decision":"REG"}"#, "decision"),
            ("PB-2", #"{"outcome":"REFUSED"}"#, "outcome"),
            ("PB-1", #"{"verdict_ref":"COURT-KZ-39/1"}"#, "verdict_ref"),
            ("CR-5", #"{"movement":"DESTROYED"}"#, "movement"), ("CR-5", #"{"return_by":"2026-12-05"}"#, nil),
            ("IN-5", #"{"norm_ru":"Закон 94-V, ст. 27-3"}"#, nil),
        ] as [(String, String, String?)])
    func aCorrectionCannotChangeWhatAStepWithoutADigestDecided(kind: String, changes: String, field: String?) throws {
        let catalogue = try Catalogue.embedded()
        var cards = ProceedingCards(catalogue)
        _ = try cards.addExample(kind, on: Self.today)
        let amendment = Amendment(record: cards.cards[0], body: "KZ-39", officer: "clerk", today: Self.today)
        let document = try amendment.correction(reason: "ERR", changes: Array(changes.utf8))
        let checked = try ProceedingCards.accepted(document, on: Self.today, catalogue)
        #expect(checked.fixedField(changedFrom: [])?.path == field)
        let stated = checked.changes.compactMap(\.written)
        #expect(checked.fixedField(changedFrom: stated) == nil, "a card that is sent again repeats its decision")
    }

    /// Opening card and step have a field of the same name. The officer must fill in the one of the step.
    @Test func aForgottenFieldOfTheDecisionIsNotCopiedFromTheOpeningCard() throws {
        var source = try #require(EditionSource.embedded().last)
        source.files["KEYS.json"] = Array(Self.keys.utf8)
        var cards = ProceedingCards(Catalogue(editions: [try source.load()]))
        let key = try cards.addExample("KY-1", on: Self.today)
        let text = String(
            decoding: try Self.document(cards, key, [.init("state", .string("GIVEN"))]), as: UTF8.self)
        #expect(text.contains(#""key":"#) && text.contains(#""branch":"#))
        #expect(!text.contains(#""holder":"#), "\(text)")
    }

    private static let keys = """
        {"proceeding":"KEYS","opens":"KY-1","law":"A","labels":["Keys","Кілттер","Ключи"],
        "cards":[
        {"code":"KY-1","term":1,"labels":["Key","Кілт","Ключ"],"fields":[
          {"n":100,"path":"holder","type":"text:40","labels":["Holder","Ұстаушы","Держатель"],"req":true}],
          "example":{"holder":"12"}},
        {"code":"KY-2","term":1,"labels":["Loan","Беру","Выдача"],"fields":[
          {"n":100,"path":"key","type":"ref:KY-1","labels":["Key","Кілт","Ключ"],"req":true,"key":true,"fact":true},
          {"n":101,"path":"state","type":"code:KEYS","labels":["State","Күйі","Состояние"],"req":true,"fact":true},
          {"n":102,"path":"holder","type":"text:40","labels":["Holder","Ұстаушы","Держатель"],"req":true}],
          "example":{"key":"KZ-39/ky1-000001","state":"GIVEN","holder":"7"}}],
        "states":[["IN","in","орнында","на месте",0,["GIVEN"]],["GIVEN","given","берілді","выдан",0,["IN"]]],
        "steps":[{"kind":"KY-1","state":"IN","by":["registrar"],"at":"any"},
          {"kind":"KY-2","of":"key","state":"@state","by":["registrar"],"at":"holder"}]}
        """
}
