import TestSupport
import Testing

@testable import Law
@testable import LegalServices
@testable import NodeBase

/// Tests of what a person reads in the answer sheet.
struct AnswerSheetTests {
    private static let catalogue = Result { try Catalogue.embedded() }
    private static let day = Day(year: 2026, month: 9, day: 21)

    private static func record(_ kind: String, _ edits: [(String, String)] = []) throws -> ReadRecord {
        var cards = ProceedingCards(try catalogue.get())
        _ = try cards.addExample(kind, on: day, edits)
        return try #require(cards.cards.first)
    }

    @Test(arguments: Language.allCases) func ofAListOfPersonsOnlyTheOwnLineIsShown(language: Language) throws {
        let other = #"{"iin":"900101300017","surname":"Смағұлов","name":"Ерлан","birth_date":"1990-01-01","#
        let record = try Self.record(
            "CR-3", [(#""per_person":["#, #""per_person":["# + other + #""decision":"SUSP-WANT"},"#)])
        let own = OwnRecord(record: record, slots: [2], accounted: Self.day)
        #expect(own.others.map(\.iin) == ["900101300017"])
        let text = Self.sheet([own], in: language)
        #expect(text.contains("850707100017") && text.contains("Әбдірахманов"))
        for hidden in ["900101300017", "Смағұлов", "Ерлан"] { #expect(!text.contains(hidden)) }
    }

    private static func sheet(_ records: [OwnRecord], in language: Language) -> String {
        var sheet = AnswerSheet(language: language, person: "A", now: 1_797_750_000_000)
        for record in records {
            sheet.records.append(record.shown(in: language))
            sheet.add(identity: record.identity(in: language))
        }
        return sheet.text
    }

    /// A person can only dispute what the sheet says.
    @Test(arguments: Language.allCases) func aVerdictIsThereWithArticleSentenceAndCourt(language: Language) throws {
        let record = OwnRecord(record: try Self.record("CT-1"), slots: [1], accounted: Self.day)
        let edition = try Self.catalogue.get().newest
        func label(_ list: String, _ code: String) throws -> String {
            try #require(edition.codeList(list)?.code(code)).labels[language]
        }
        let text = Self.sheet([record], in: language)
        let article = try #require(AnswerSheet.Words.article("CC-188", part: "2", point: nil))[language]
        for wanted in [
            try article + ": " + label("article", "CC-188"), try label("sentence_kind", "PRISON"), ": 24\n",
            "3910-26-00-1/204", "20.06.2026", ": \(Labels.word(for: true)[language])\n",
        ] { #expect(text.contains(wanted), "\(wanted) in \(text)") }
        #expect(!text.contains("Ысқақова"), "the judge")
    }

    @Test func severalDocumentsOfOnePersonStateTheIdentityOnce() throws {
        let records = try ["CR-2", "CT-1", "WN-1"].map {
            OwnRecord(record: try Self.record($0), slots: [1], accounted: Self.day)
        }
        let text = Self.sheet(records, in: .ru)
        #expect(text.ranges(of: "850707100017").count == 1 && text.ranges(of: "039911225").count == 1, "\(text)")
    }

    @Test func onlyCardsOfInvestigationsAndQuestionsOfOthersAreWithheld() throws {
        func own(_ kind: String, _ edits: [(String, String)] = []) throws -> OwnRecord {
            OwnRecord(record: try Self.record(kind, edits), slots: [1], accounted: Self.day)
        }
        for kind in ["CR-2", "CR-3", "WN-1", "IX-1"] { #expect(try own(kind).isOfInvestigation, "\(kind)") }
        for kind in ["AD-1", "ED-1", "PD-1", "IN-1"] { #expect(try !own(kind).isOfInvestigation, "\(kind)") }
        let permission = #""disclosure_permission":{"by":"PROS","ref":"letter 5"},"confidentiality""#
        #expect(try !own("WN-1").isPermitted)
        #expect(try own("WN-1", [(#""confidentiality""#, permission)]).isPermitted)
    }

    @Test func theSheetHasTheLastDayOfEachStorageTerm() throws {
        let record = OwnRecord(record: try Self.record("CR-2"), slots: [1], accounted: Self.day).shown(in: .en)
        var expiring = record
        expiring.kept = Self.day.adding(days: 1)
        var sheet = AnswerSheet(language: .en, person: "A", now: 1_797_750_000_000)
        sheet.records = [expiring]
        let term = "№ \(record.number): \(Self.day.adding(days: 1).words)"
        let others = AnswerSheet.Words.noOtherTerm.en
        #expect(sheet.text.contains(term) && !sheet.text.contains(others))
        #expect(!sheet.text.contains(AnswerSheet.Words.noTerm.en))
        sheet.records.append(record)
        #expect(sheet.text.contains(term) && sheet.text.contains(others))
        (sheet.records, sheet.hasTerms) = ([record], true)
        #expect(sheet.text.contains(AnswerSheet.Words.noTermYet.en))
        #expect(!sheet.text.contains(AnswerSheet.Words.noTerm.en))
    }

    /// The person's own block has the name of the legal representative, and some cards have texts about the event.
    @Test func textsThatCanNameOthersAreNotShown() throws {
        let edition = try Self.catalogue.get().newest
        func hidden(_ kind: String, _ path: String) throws -> Bool {
            OwnRecord.canNameOthers(try #require(edition.kind(kind)?.field(path: path), "\(kind) \(path)"))
        }
        for (kind, path) in [
            ("MS-1", "declared_by"), ("MS-1", "circumstances"), ("CV-1", "guardian"),
            ("CT-1", "person.legal_representative"),
        ] { #expect(try hidden(kind, path), "\(kind) \(path)") }
        for path in ["surname", "residence.text", "birth_place.text", "id_document.number"] {
            #expect(try !hidden("CT-1", "person." + path), "\(path)")
        }
    }

    @Test(arguments: Language.allCases) func anEmptySheetStillHasTermRightsAndTheNoteAboutInvestigations(
        language: Language
    ) {
        let text = AnswerSheet(language: language, person: "A", now: 1_797_750_000_000).text
        let words = [
            AnswerSheet.Words.noAccounts, AnswerSheet.Words.noTerm, AnswerSheet.Words.withheld,
            AnswerSheet.Words.appeal(until: Day(year: 2027, month: 3, day: 20)), AnswerSheet.Words.purpose,
        ]
        for labels in words { #expect(text.contains(labels[language])) }
        #expect(text.hasSuffix("\n") && !text.contains("\n\n\n"))
    }
}
