import Contract
import Law
import Testing

@testable import Pages

/// Reads journal lines in the language of the page. The node and other officers wrote them in other languages.
struct JournalTests {
    private func words(_ language: Language) throws -> AuditedReadWords {
        AuditedReadWords(try .ofOperator(language, "journal"))
    }

    @Test(arguments: [
        (Language.en, ["Read a record", "none given", "act 17-o of 21.12.2026", "from 127.0.0.1"]),
        (.kk, ["Жазбаны қарау", "көрсетілмеген", "№ 17-o акт, 21.12.2026", "мекенжайы 127.0.0.1"]),
        (.ru, ["Просмотр записи", "не указано", "акт № 17-o от 21.12.2026", "адрес 127.0.0.1"]),
    ])
    func automaticReasonsFollowTheLanguageOfThePage(language: Language, shown: [String]) throws {
        let words = try words(language)
        for stored in ["Read a record", "Жазбаны қарау", "Просмотр записи"] {
            #expect(AuditLogTexts.text(stored, of: "record.show", words) == shown[0])
        }
        let others = [
            RecordPaperPage.purpose, CancelRecord.title, JoinRecords.title, PersonalWords.check,
            Labels(en: "notices", kk: "хабарламалар", ru: "уведомления"),
        ]
        for purpose in others {
            #expect(AuditLogTexts.text(purpose.en, of: "record.show", words) == purpose[language])
        }
        let consent = AuditLogTexts.text("Второй сотрудник, № 7", of: "record.show", words)
        #expect(consent == ApprovalsPage.name[language] + ", № 7")
        #expect(AuditLogTexts.text("none given", of: "record.show", words) == shown[1])
        #expect(AuditLogTexts.text("act 17-o of 2026-12-21", of: "officer.added", words) == shown[2])
        #expect(AuditLogTexts.text("from 127.0.0.1", of: "officer.signed-in", words) == shown[3])
    }

    @Test func theJournalShowsNoDigestsAndCodesOfSignedLogs() throws {
        let words = try words(.ru)
        #expect(AuditLogTexts.text("письмо 7 [sha256:0a1b]", of: "person.disclose", words) == "письмо 7")
        #expect(AuditLogTexts.text("8454 entries", of: "head.cosigned", words) == "записей: 8454")
    }

    @Test func aTypedReasonStaysAsItIs() throws {
        let words = try words(.kk)
        for text in ["from 127.0.0.1", "75-1/2026", "Iskakov at KZ-39", "{}"] {
            #expect(AuditLogTexts.text(text, of: "person.find", words) == text)
        }
    }

    @Test func sentencesInSentencesAreReadToo() throws {
        let text = "wrong login, password or code, from 10.0.0.7; 3 others before it"
        #expect(
            AuditLogTexts.text(text, of: "officer.refused", try words(.ru))
                == "неверный логин, пароль или код, адрес 10.0.0.7; до этого ещё 3")
    }

    @Test(arguments: [
        "node.started", "node.seated", "node.reseated.rebuilt", "member.certified", "member.listens", "level.raised",
        "bundle.rekeyed", "centre.recovered", "territory.added", "access.refused", "inspection.released",
        "member.drain", "member.transfer-failed", "head.signed", "head.cosigned", "head.refused",
    ])
    func actionsOfNodesHaveNames(action: String) throws {
        let names = try Language.allCases.map { AuditLogActions.name(action, try words($0).visit) }
        #expect(Set(names).count == 3 && !names.contains(action))
    }

    @Test func aRefusedOperationIsNamedWithTheAttempt() throws {
        let name = AuditLogActions.name("act.refused territory.added", try words(.en).visit)
        #expect(name == "Not carried out: Office opened")
    }

    @Test func aLineNamesTheOfficerAndTheLogin() throws {
        var visit = try Visit.ofOperator(.kk, "journal")
        visit.officerName = { $0.hasPrefix("officer:a.serikova") ? "Серікова А." : nil }
        let words = AuditedReadWords(visit)
        #expect(words.officer("officer:a.serikova") == "Серікова А. (a.serikova)")
        #expect(words.officer("officer:a.serikova at KZ-39") == "Серікова А. (a.serikova), " + words.territory("KZ-39"))
    }

    @Test func theCentreAndTerritoriesHaveNames() throws {
        let words = try words(.kk)
        #expect(words.territory("centre") == "Орталық")
        #expect(words.officer("officer:a.serikova at KZ-39") == "a.serikova, " + words.territory("KZ-39"))
        #expect(words.officer("system:root") == "жүйелік тіркелгі (root)")
        #expect(words.territory("KZ-39") != "KZ-39")
    }
}
