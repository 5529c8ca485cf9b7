import Contract
import Law
import Testing

@testable import ClientCommands

/// Standings in JSON and in the texts of commands.
struct StandingTextTests {
    private static var undecided: StandingAnswer {
        var standing = StandingAnswer(.conviction, .undecided)
        let words = Labels(en: "Ask the prison.", kk: "Мекемеден сұраңыз.", ru: "Запросите учреждение.")
        standing.missing = [.init(reason: "held", card: "2026/00000005", field: "date", words: words)]
        return standing
    }

    private static var ended: StandingAnswer {
        var standing = StandingAnswer(.conviction, .ended)
        (standing.since, standing.ground) = ("2019-03-02", "term")
        return standing
    }

    @Test func aStandingHasOnlyTheMembersOfItsStatus() throws {
        #expect(Self.ended.json.line == #"{"kind":"conviction","status":"ended","since":"2019-03-02","ground":"term"}"#)
        #expect(try StandingAnswer(json: Self.undecided.json) == Self.undecided)
        #expect(Self.undecided.json.line.contains(#""text_kk":"#))
    }

    @Test(arguments: Language.allCases)
    func anEntryIsPrintedWithEachMissingFact(language: Language) throws {
        var entry = AccountAnswer(type: "1", number: "1/2026/00000001", state: "CONV", subject: "", basis: [])
        entry.standing = Self.undecided
        let text = AccountShow.text(entry, Names(try Catalogue.embedded(), language))
        let line = Self.undecided.missing[0].words(in: language)
        #expect(line.hasPrefix("№ 2026/00000005, date: ") && text.contains(line), "\(text)")
    }

    @Test func aConvictionThatIsOverIsAnEndedEntry() throws {
        var entry = SubjectAnswer.Account(type: "1", number: "1/2026/00000001", state: "SERVED")
        entry.standing = Self.ended
        let subject = SubjectAnswer(
            subject: "17", iin: nil, bin: nil, names: ["Ким Олег"], birth: nil, records: [], accounts: [entry])
        let names = Names(try Catalogue.embedded(), .en)
        let text = PersonFind.text(PersonFindAnswer(freshness: [], subjects: [subject]), names)
        #expect(text.contains("Ended entries") && !text.contains("Open entries"), "\(text)")
        #expect(names.state(of: entry) == "sentence served (SERVED); no conviction since 02.03.2019 (the term is over)")
    }
}
