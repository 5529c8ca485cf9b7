import ArgumentParser
import Contract
import Law
import Terminal
import Testing

@testable import ClientCommands

/// The first line of an answer about a person, and the order and width of the lines behind it.
struct WantedLineTests {
    private static let catalogue = Result { try Catalogue.embedded() }

    private static func search(_ serial: Int = 52) -> SubjectAnswer.Account {
        var search = SearchAnswer(since: "2025-10-20")
        (search.measure, search.articles, search.caseNumber) = ("DETAIN", ["CC-192"], "253900031000017")
        (search.initiator, search.name, search.birth) = ("Kostanay police", "Ким Олег\u{1B}[2K", "1971-09-04")
        var entry = SubjectAnswer.Account(type: "3", number: "3/2026/000000\(serial)", state: "WANTED")
        entry.search = search
        entry.tie = CardTie(statesNumber: true, statesPaper: false, facts: ComparedFacts(same: ["number"]))
        return entry
    }

    private static func person(_ accounts: [SubjectAnswer.Account]) -> SubjectAnswer {
        var person = SubjectAnswer(
            subject: "17", iin: "850707100017", bin: nil, names: ["Ким Олег"], birth: "1985-07-07",
            records: [.init(number: "2026/00000001", kind: "AD-1", territory: "KZ-39")], accounts: accounts,
            foundBy: ComparedFacts(same: ["number"]))
        person.isCertain = true
        return person
    }

    /// Returns the answer of a centre whose watch list has hit all persons with an open search.
    private static func answer(_ subjects: [SubjectAnswer]) -> PersonFindAnswer {
        let searches = subjects.flatMap { person in
            person.accounts.filter(\.isOpenSearch).map {
                WantedAnswer.Search($0, of: person.subject, isMeant: person.isCertain)
            }
                + person.perhaps.flatMap { other in
                    other.accounts.map { WantedAnswer.Search($0, of: other.subject, isMeant: false) }
                }
        }
        return PersonFindAnswer(freshness: [], subjects: subjects).answering(WantedAnswer(searches: searches))
    }

    private static func lines(
        _ answer: PersonFindAnswer, _ language: Language = .en, mayDecide: Bool = false
    ) throws -> [String] {
        PersonFind.text(answer, Names(try Self.catalogue.get(), language), mayDecide: mayDecide)
            .split(separator: "\n").map(String.init)
    }

    @Test(arguments: Language.allCases)
    func searchesStandBeforeOpenEntriesEndedEntriesAndCards(language: Language) throws {
        var ended = SubjectAnswer.Account(type: "1", number: "1/2020/00000003", state: "SPENT")
        ended.ended = "2024-01-01"
        let debt = SubjectAnswer.Account(type: "14", number: "14/2026/00000004", state: "OWES")
        let answer = Self.answer([Self.person([ended, debt, Self.search()])])
        let lines = try Table.$screenWidth.withValue(80) { try Self.lines(answer, language) }
        let head = Labels(en: "WANTED: DETAIN", kk: "ІЗДЕУДЕ: ҰСТАУ", ru: "В РОЗЫСКЕ: ЗАДЕРЖАТЬ")[language]
        #expect(lines[0].hasPrefix(head) && lines[0].contains("20.10.2025"), "\(lines)")
        let places = ["  3/2026/00000052 ·", "  14/2026/00000004", "  1/2020/00000003", "2026/00000001"].map { start in
            lines.lastIndex { $0.hasPrefix(start) } ?? -1
        }
        #expect(places == places.sorted() && places[0] > 0, "\(lines)")
        #expect(lines.allSatisfy { DisplayText.width($0) <= 80 && !$0.contains("\u{1B}") }, "\(lines)")
    }

    @Test(arguments: Language.allCases) func theFirstLineWarnsOfArmsInAnySearch(language: Language) throws {
        var armed = Self.search(53)
        armed.search?.isArmed = true
        armed.search?.measure = "LOCATE"
        var (doubted, namesake) = (armed, Self.person([armed]))
        doubted.search?.isConflict = true
        (namesake.subject, namesake.isCertain) = ("18", false)
        var ended = armed
        (ended.state, ended.ended) = ("DETAINED", "2026-01-01")
        let cases: [([SubjectAnswer], String)] = [
            ([Self.person([armed])], "WANTED: ESTABLISH THE WHEREABOUTS · ARMED · since"),
            ([Self.person([Self.search(), armed])], "WANTED: DETAIN · ARMED, by notice 3/2026/00000053 · "),
            ([Self.person([doubted])], "WANTED, BUT ASK FIRST · ARMED · "),
            ([namesake], "PERHAPS WANTED · ARMED, if this is the same person · "),
            (
                [Self.person([Self.search()]), namesake],
                "WANTED: DETAIN · ARMED, if the possible match 3/2026/00000053"
            ),
            ([Self.person([Self.search(), ended])], "WANTED: DETAIN · since"),
        ]
        for (subjects, start) in cases {
            let answer = Self.answer(subjects)
            let (line, isArmed) = (try Self.lines(answer, language)[0], start.contains("ARMED"))
            #expect(line.contains(WantedWords.armed[language]) == isArmed && answer.wanted?.isArmed == isArmed)
            #expect(language != .en || line.hasPrefix(start), "\(line)")
        }
    }

    @Test func aNoticeWithoutAMeasureFollowsItsGroundAndRestraint() {
        let cases: [(stated: String?, ground: String, restraint: String?, hasEscaped: Bool, code: String?)] = [
            (nil, "INQ", "CUSTODY", false, "DETAIN"), (nil, "SENT", nil, true, "DETAIN"),
            (nil, "COURT", "PLEDGE", false, "LOCATE"), (nil, "ALIM", nil, false, "LOCATE"),
            (nil, "INQ", nil, false, nil), (nil, "INQ", "HOUSE", false, nil), (nil, "INQ", "BAIL", true, nil),
            (nil, "SENT", "PLEDGE", false, nil), (nil, "DEBT", "CUSTODY", false, nil),
            ("DETAIN", "INQ", nil, false, "DETAIN"), ("LOCATE", "INQ", nil, false, "LOCATE"),
            ("LOCATE", "INQ", "CUSTODY", false, nil), ("LOCATE", "SENT", nil, true, nil),
            ("DETAIN", "CHILD", nil, false, nil), (nil, "INQ", "NONE", true, nil), (nil, "PROB", nil, true, nil),
        ]
        for one in cases {
            let measure = WantedMeasure(
                stated: one.stated, ground: one.ground, restraint: one.restraint, hasEscaped: one.hasEscaped)
            #expect(measure.code == one.code, "\(one)")
        }
    }

    @Test func aNoticeWithoutAMeasureStandsBeforeOneThatOnlyLocates() throws {
        var (located, unstated) = (Self.search(), Self.search(53))
        located.search?.measure = "LOCATE"
        unstated.search?.measure = nil
        let lines = try Self.lines(Self.answer([Self.person([located, unstated])]))
        #expect(lines[0].hasPrefix("WANTED: ASK FOR THE MEASURE"), "\(lines)")
    }

    @Test func noOpenSearchIsNotSaidOfAnAnswerWithAGap() throws {
        let conflict = ConflictMark(record: "2026/00000007", kind: "WN-2", fields: ["outcome"], affectsWanted: true)
        let refused = FreshnessAnswer(territory: "KZ-62", frontier: 4, ageSeconds: nil, refused: true)
        let verdicts =
            WantedAnswer.Gap.allCases.map { WantedAnswer(searches: [], gaps: [$0]) } + [
                WantedAnswer(searches: [], leftOut: 2), WantedAnswer(searches: [], conflicts: [conflict]),
                WantedAnswer(searches: [], freshness: [refused]), WantedAnswer(searches: [], needsName: true),
            ]
        var answer = Self.answer([Self.person([])])
        #expect(try Self.lines(answer)[0] == "Not wanted" && Self.lines(Self.answer([]))[0] == "Not wanted")
        for verdict in verdicts.map(Optional.some) + [nil] {
            answer.wanted = verdict
            let first = try Self.lines(answer)[0]
            #expect(verdict?.state != .noOpenSearch && !first.contains("Not wanted"), "\(first)")
        }
        let late = FreshnessAnswer(territory: "KZ-62", frontier: 4, ageSeconds: 86_400)
        answer.wanted = WantedAnswer(searches: [], freshness: [late])
        #expect(try Self.lines(answer)[0] == "Not wanted · territories not heard from in the last hour: 1")
    }

    @Test func aChosenPersonIsNotClearedWhileTheAnswerHasAGap() {
        var (cut, crowded) = (Self.person([]), Self.person([]))
        (cut.searchesLeftOut, crowded.isPartlyCompared) = (2, true)
        var answer = Self.answer([Self.person([])])
        #expect(WantedAnswer(answer, about: answer.subjects[0]).state == .noOpenSearch)
        #expect([cut, crowded].map { WantedAnswer(answer, about: $0).state } == [.perhaps, .unknown])
        answer.wanted = WantedAnswer(searches: [], gaps: [.deriving])
        #expect(WantedAnswer(answer, about: answer.subjects[0]).gaps == [.deriving])
    }

    @Test func aHitByARemovedValueAsksFirstAndSaysWhy() throws {
        let person = Self.person([Self.search()])
        let search = WantedAnswer.Search(Self.search(), of: person.subject, isMeant: true, isByRemovedValue: true)
        let answer = PersonFindAnswer(freshness: [], subjects: [person]).answering(WantedAnswer(searches: [search]))
        #expect(try Self.lines(answer)[0].hasPrefix("WANTED, BUT ASK FIRST · a correction has removed these details"))
        #expect(WantedAnswer(answer, about: person).state == .askFirst)
    }

    @Test func onlyARoleThatDecidesIsSentToTheCommandForIt() throws {
        var person = Self.person([])
        person.perhaps = [.init(subject: "18", facts: ComparedFacts(same: ["name"]), accounts: [Self.search()])]
        let answer = Self.answer([person])
        let lines = try Self.lines(answer)
        #expect(lines[0].hasPrefix("PERHAPS WANTED · Ким Олег") && lines[0].contains("call: Kostanay police"))
        #expect(!lines.contains { $0.contains("esep") })
        #expect(try Self.lines(answer, mayDecide: true).contains { $0.contains("esep person link") })
    }

    @Test func aSearchThatOnlyResemblesALooseMatchIsCountedUntilTheReaderPicksThatPerson() throws {
        var person = Self.person([])
        (person.isCertain, person.isApproximate) = (false, true)
        person.perhaps = [.init(subject: "18", facts: ComparedFacts(same: ["name"]), accounts: [Self.search()])]
        let answer = PersonFindAnswer(freshness: [], subjects: [person]).answering(WantedAnswer(searches: []))
        #expect(answer.wanted?.searches == [] && answer.wanted?.wantedNamesakes == 1)
        #expect(WantedAnswer(answer, about: person).state == .perhaps)
    }

    @Test(arguments: [Language.kk, .ru]) func theNumberOfOtherCardsIsMarkedInTheReadersLanguage(language: Language) {
        let subject = WantedWords.subject("Ким Олег", numberOfOtherCards: "850707100017")
        let entry = AccountAnswer(type: "3", number: "3/2026/00000052", state: "WANTED", subject: subject, basis: [])
        let text = WantedWords.subject(of: entry, in: language)
        #expect(text.hasSuffix(": 850707100017)") && !text.contains("other cards"), "\(text)")
    }

    @Test func aWantedPersonMovesToTheTopOfAListAndIsMarked() throws {
        var (clean, wanted) = (Self.person([]), Self.person([Self.search()]))
        (clean.isCertain, wanted.isCertain, wanted.subject) = (false, false, "18")
        let answer = Self.answer([clean, wanted])
        #expect(answer.subjects.map(\.subject) == ["18", "17"] && answer.wanted?.state == .perhaps)
        #expect(try Self.lines(answer).count { $0.hasPrefix("[PERHAPS WANTED] Ким Олег") } == 1)
        #expect(try PersonFindAnswer(json: answer.json) == answer)
    }

    @Test func noRowIsMoreCertainThanTheVerdictAndTheHolderOfTheNumberComesFirst() throws {
        var other = Self.person([Self.search()])
        (other.subject, other.foundBy) = ("18", ComparedFacts(same: ["surname", "birth"]))
        let listed = PersonFindAnswer(freshness: [], subjects: [other, Self.person([])])
        let cases: [(state: WantedAnswer.State?, mark: String)] = [
            (.wanted, "[WANTED: DETAIN]"), (.askFirst, "[WANTED, BUT ASK FIRST]"), (.perhaps, "[PERHAPS WANTED]"),
            (nil, "[PERHAPS WANTED]"),
        ]
        for (state, mark) in cases {
            var search = WantedAnswer.Search(Self.search(), of: other.subject, isMeant: true)
            search.state = state ?? .wanted
            let answer = listed.answering(WantedAnswer(searches: state == nil ? [] : [search]))
            let marked = try Self.lines(answer).filter { $0.hasPrefix("[") }
            #expect(marked.map { $0.hasPrefix(mark) } == [true], "\(marked)")
            #expect(answer.subjects.map(\.subject) == ["17", "18"])
            #expect(WantedAnswer(answer, about: other).state == .wanted)
        }
    }

    @Test(arguments: Language.allCases) func aHitByAFormerValueSaysWhy(language: Language) throws {
        let search = WantedAnswer.Search(Self.search(), of: "17", isMeant: false, isByFormerValue: true)
        let answer = PersonFindAnswer(freshness: [], subjects: []).answering(WantedAnswer(searches: [search]))
        let reason = Labels(en: "before a correction", kk: "түзетуге дейінгі", ru: "до исправления")[language]
        #expect(try Self.lines(PersonFindAnswer(json: answer.json), language)[0].contains(reason))
    }

    @Test func anEntryOfASearchShowsBirthDateCaseAndOffence() throws {
        var entry = AccountAnswer(type: "3", number: "3/2026/00000052", state: "WANTED", subject: "Ким Олег", basis: [])
        entry.search = Self.search().search
        let text = AccountShow.text(entry, Names(try Self.catalogue.get(), .en))
        #expect(text.hasPrefix("WANTED: DETAIN · since 20.10.2025"), "\(text)")
        for fact in ["card: 04.09.1971", "IIN on the card: not stated", "Case: 253900031000017", "Offence: armed"] {
            #expect(text.contains(fact), "\(text)")
        }
        #expect(try AccountShow.parse(["3/2026/00000052", "--data", "d"]).type == nil)
        #expect(throws: (any Error).self) { try AccountShow.parse(["2026/00000052", "--data", "d"]) }
    }
}
