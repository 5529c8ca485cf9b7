import Law
import TestSupport
import Testing

/// Files with proceedings that no program knows, and the defects for which such a file is refused.
extension ProceedingTests {
    @Test func aNewKindOfProceedingIsOneFile() throws {
        var source = try #require(EditionSource.embedded().last)
        source.files["KEYS.json"] = Array(Self.unseen.utf8)
        let edition = try source.load()
        #expect(edition.kind("KY-2")?.field(path: "back") != nil)
        #expect(edition.proceeding(openedBy: "KY-1")?.code == "KEYS")
        source.from = Day(year: 2027, month: 1, day: 1)
        let defects = EditionValidator(source: source, base: try Self.catalogue.get()).defects()
        #expect(defects.isEmpty, "\(defects)")
        source.files["KEYS.json"] = Array(Self.unseen.replacing("\"GIVEN\",\"given", with: "\"GAVE\",\"given").utf8)
        #expect(throws: CatalogueDefect.self) { try source.load() }
    }

    /// Only the centre asks a second officer.
    @Test func aStepWithASecondOfficerIsTakenAtTheCentre() throws {
        var source = try #require(EditionSource.embedded().last)
        for (place, isSound) in [("holder", false), ("centre", true)] {
            let text = Self.unseen.replacing(#""at":"holder""#, with: #""at":"\#(place)","second":true"#)
            source.files["KEYS.json"] = Array(text.utf8)
            #expect(((try? source.load()) != nil) == isSound, "\(place)")
        }
    }

    @Test func twoCodeListsWithOneNameHaveTheSameCodes() throws {
        var source = try #require(EditionSource.embedded().last)
        let list = #""lists":{"channel":[["POST","post","пошта","почта"]]},"cards":["#
        source.files["KEYS.json"] = Array(Self.unseen.replacing(#""cards":["#, with: list).utf8)
        let defect = #expect(throws: CatalogueDefect.self) { try source.load() }
        #expect(defect?.reason.contains("another code list channel") == true)
        let renamed = list.replacing("channel", with: "key_channel")
        source.files["KEYS.json"] = Array(Self.unseen.replacing(#""cards":["#, with: renamed).utf8)
        #expect(try source.load().codeList("key_channel")?.codes.count == 1)
    }

    @Test func theProceedingInTheManualIsComplete() throws {
        let manual = try Repository.text(of: "ops/docs/using/editing-the-law.md")
        let example = try #require(manual.firstMatch(of: /```json\n(\{"proceeding"[^`]+)```/))
        var source = try #require(EditionSource.embedded().last)
        source.from = Day(year: 2027, month: 1, day: 1)
        source.files["COMPLAINT.json"] = Array(example.1.utf8)
        let defects = EditionValidator(source: source, base: try Self.catalogue.get()).defects()
        #expect(defects.isEmpty, "\(defects)")

        let edition = try source.load()
        let proceeding = try #require(edition.proceeding(openedBy: "CM-1"))
        let kinds = (try #require(edition.kind("CM-1")), try #require(edition.kind("CM-2")))
        let day = Day(year: 2027, month: 2, day: 1)
        let opening = try Self.card(kinds.0, "A/1", on: day, ["about": .text("OTHER"), "doc_date": .day(day)])
        let open = try #require(proceeding.state(of: opening, after: [], in: edition))
        #expect(open.grounds(in: edition, broken: []).map(\.code) == ["CG-1"])
        #expect(open.nextSteps(in: edition).map(\.state.code) == ["UPHELD", "REJECTED"])
        let step = try Self.card(
            kinds.1, "A/2", seen: "A/1", on: day, ["outcome": .text("REJECTED"), "reasons": .text("CG-1")])
        let closed = try #require(proceeding.state(of: opening, after: [step], in: edition))
        #expect(closed.state.isClosed)
        let letter = LetterText(
            proceeding: proceeding, edition: edition, step: (kinds.1, step.values), opening: (kinds.0, opening.values),
            number: "KZ-39/2027/CM-2/000001-P")
        #expect(
            letter.text(in: .en, received: day)
                == "Your complaint of 01.02.2027: rejected. belongs to another body")
    }

    @Test func aProceedingThatNoNodeCanFollowIsRefused() throws {
        var source = try #require(EditionSource.embedded().last)
        let own = #""req":true,"fact":true}],"#
        for (old, new, reason) in [
            (#""remind":1"#, #""remind":1,"second":true"#, "second officer"),
            (
                #""remind":1"#, #""remind":1,"needs":[{"rule":"V001","text":["a","b","c"]}]"#,
                "must be `at` the centre"
            ),
            (#""remind":1"#, #""remind":1,"same":["door"]"#, "no field door"),
            (#""at":"holder"}]}"#, #""at":"centre","needs":[{"act":"shown","text":["a","b","c"]}]}]}"#, "cannot have"),
            (own, #""fact":true,"by":"computed","compute":["step","colour"]}],"#, "colour"),
            (own, #""fact":true,"by":"computed","compute":["step","back"]}],"#, "types"),
        ] {
            source.files["KEYS.json"] = Array(Self.unseen.replacing(old, with: new).utf8)
            let defect = #expect(throws: CatalogueDefect.self) { try source.load() }
            #expect(defect?.reason.contains(reason) == true, "\(String(describing: defect))")
        }
    }

    /// Loan of keys to an archive: a proceeding that no program knows.
    private static let unseen = """
        {"proceeding":"KEYS","opens":"KY-1","law":"A","labels":["Keys","Кілттер","Ключи"],
        "cards":[
        {"code":"KY-1","term":1,"labels":["Key","Кілт","Ключ"],"fields":[
          {"n":100,"path":"door","type":"text:40","labels":["Door","Есік","Дверь"],"req":true,"fact":true}],
          "example":{"door":"12"}},
        {"code":"KY-2","term":1,"labels":["Loan","Беру","Выдача"],"fields":[
          {"n":100,"path":"key","type":"ref:KY-1","labels":["Key","Кілт","Ключ"],"req":true,"key":true,"fact":true},
          {"n":101,"path":"state","type":"code:KEYS","labels":["State","Күйі","Состояние"],"req":true,"fact":true},
          {"n":102,"path":"back","type":"day","labels":["Back by","Қайтару","Вернуть"],"fact":true}],
          "example":{"key":"KZ-39/ky1-000001","state":"GIVEN","back":"2026-12-30"}}],
        "states":[["IN","in","орнында","на месте",0,["GIVEN"]],["GIVEN","given","берілді","выдан",0,["IN"]]],
        "steps":[{"kind":"KY-1","state":"IN","by":["registrar"],"at":"any"},
          {"kind":"KY-2","of":"key","state":"@state","until":"back","remind":1,"by":["registrar"],"at":"holder"}]}
        """
}
