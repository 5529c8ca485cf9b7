import Contract
import Foundation
import Law
import TestSupport
import Testing

@testable import Pages

/// Checks that sentences of the nodes reach Kazakh and Russian readers in their languages.
struct TranslationTests {
    private let translations = Translations.shared

    /// If this fails, add three lines to `Sources/Front/PageData/sentences.txt`: English, Kazakh, Russian.
    @Test func eachSentenceOfTheCodeHasATranslation() throws {
        let all = try SourceSentences.all().filter(\.needsTranslation)
        #expect(all.count > 500, "the sources are read")
        let missing = all.flatMap { found in
            Translations.parts(of: found.sentence).filter { part in
                // A code or a single value is the same in all languages.
                part.words.joined().contains(" ") && part.words.joined().contains(where: \.isLetter)
                    && !translations.has(part)
            }.map { "\(found.file): \($0.template)" }
        }
        #expect(Set(missing).sorted() == [])
    }

    @Test func anAssignedSentenceNeedsATranslationLikeAThrownOne() {
        let code = #"error.remedy = "Wait. \(error.remedy)"; view.next += " Stop."; message.reason = "nobody""#
        #expect(SourceSentences.sentences(in: Array(code.utf8)).map(\.isForPeople) == [true, true, false])
    }

    /// A reworded sentence must not lose its translations in silence.
    @Test func eachTranslationBelongsToASentenceOfTheCode() throws {
        let file = SentenceFile(translations, code: try SourceSentences.all().map(\.sentence))
        if ProcessInfo.processInfo.environment["ESEP_GOLDEN"] == "write" {
            try Data(file.mended().utf8).write(to: Repository.root.appending(path: SentenceFile.path))
        }
        let lost = file.reworded().map { entry, new in
            "\(entry.english) → \(new ?? "no sentence of the code is like it: delete the lines, or write the new one")"
        }
        #expect(lost == [], "ESEP_GOLDEN=write takes the new sentences over into \(SentenceFile.path)")
    }

    @Test func aRewordedSentenceKeepsItsTranslations() throws {
        let text = "Record {1} is gone from {2}.\nkk {2} {1}.\nru {1} {2}.\n\nTry again.\nkk\nru\n"
        let code: [Sentence] = ["The record \("7") is gone from \("KZ-75"). Try again.", "Give a number."]
        let file = SentenceFile(Translations(text: text), code: code)
        #expect(file.reworded().map(\.new) == ["The record {1} is gone from {2}."])
        let mended = Translations(text: file.mended())
        #expect(SentenceFile(mended, code: code).reworded().isEmpty)
        #expect(mended.text(code[0], in: .kk) == "kk KZ-75 7. kk.")
        let removed = SentenceFile(Translations(text: text), code: ["Try again.", "Give a number."])
        #expect(removed.reworded().map(\.new) == [nil])
    }

    @Test func eachTranslationIsCompleteAndThereOnce() {
        var known: Set<String> = []
        for entry in translations.entries {
            func gaps(_ line: String) -> Set<String> { Set(SentenceFile.sentence(line).values.map(\.text)) }
            #expect(known.insert(SentenceFile.key(entry.english)).inserted, "\(entry.english) is there twice")
            for text in [entry.kk, entry.ru] {
                #expect(gaps(text).isSubset(of: gaps(entry.english)), "\(text)")
                #expect(
                    text.contains { ("а"..."я").contains($0) } || !entry.english.contains(where: \.isLetter), "\(text)")
            }
        }
    }

    private static let filled: [(english: Sentence, russian: String)] = [
        ("There is no form \("9-X").", "Формы 9-X нет."),
        ("There is no form \("9-X"). See `esep report list`.", "Формы 9-X нет. Посмотрите `esep report list`."),
        ("\("The basis") has \("A. B") bytes.", "Основание: размер A. B байт."),
        ("Another officer has changed this meanwhile", "Тем временем это изменил другой сотрудник"),
        (
            "Refused: \("another officer has changed this meanwhile").",
            "Отказано: тем временем это изменил другой сотрудник."
        ),
        ("The officer belongs to \("the centre").", "Место службы сотрудника: центр."),
    ]

    @Test(arguments: filled)
    func aSentenceKeepsItsValues(english: Sentence, russian: String) throws {
        #expect(translations.text(english, in: .ru) == russian)
        #expect(translations.text(english, in: .en) == english.text)
        // A territory's page shows what the centre has refused.
        let problem = ProblemAnswer.invalid(english, remedy: english)
        let received = try ProblemAnswer(bytes: problem.bytes)
        #expect(received == problem && translations.text(received.detail, in: .ru) == russian)
        #expect(translations.text(received.remedy, in: .ru) == russian)
        #expect(try JSONReader.read(problem.bytes)["detail"] == .string(english.text), "clients read this")
    }

    /// States of nodes come as plain text.
    private static let plain: [(english: String, russian: String)] = [
        (
            """
            A copy of /srv/kz-75 opens everything that this node can open, because it contains the operator's secret. \
            Move the secret out: `esep node secret --to FILE --data /srv/kz-75`.
            """,
            """
            Копия /srv/kz-75 открывает всё, что может открыть этот узел, потому что содержит секрет оператора. \
            Перенесите секрет в другое место: `esep node secret --to FILE --data /srv/kz-75`.
            """
        ),
        ("There is no form 9-X. See `esep report list`.", "Формы 9-X нет. Посмотрите `esep report list`."),
        (
            "The certificate of kz-75 ends in 5 days, and automatic renewal has failed: see `esep cert renew --help`.",
            """
            Сертификат kz-75 закончится через 5 дн., и автоматически он не продлён: смотрите `esep cert renew \
            --help`.
            """
        ),
    ]

    @Test(arguments: plain)
    func aPlainTextIsTranslatedToo(english: String, russian: String) {
        #expect(translations.text(Sentence(english), in: .ru) == russian)
    }

    @Test(arguments: Language.allCases) func eachRequestForTwoOfficersHasAName(language: Language) throws {
        let visit = try Visit.ofOperator(language, "approvals")
        for operation in Contract.Operation.all {
            let needs = OfficerRole.allCases.compactMap { AccessTable.grant(of: operation, for: $0)?.needs }
            guard needs.contains(where: { $0.contains(.secondOfficer) || $0.contains(.secondOfficerForSome) }) else {
                continue
            }
            #expect(visit.name(of: .request, operation.id) != operation.id)
        }
    }

    @Test func eachCodeHasOneNameInEachLanguage() throws {
        let file = try Repository.text(of: "Sources/Front/PageData/names.txt")
        var codes: Set<String> = []
        for group in file.split(separator: "\n\n") {
            let lines = group.split(separator: "\n")
            let kind = try #require(CodeNames.Kind(rawValue: String(lines[0])))
            for line in lines.dropFirst() {
                let parts = line.split(separator: " | ").map(String.init)
                #expect(parts.count == 4, "\(line)")
                for code in parts[0].split(separator: " ").map(String.init) {
                    #expect(codes.insert("\(kind) \(code)").inserted, "\(code) is there twice")
                    #expect(CodeNames.known(kind, code)?.ru == parts.last)
                }
            }
        }
        #expect(codes.count > 200)
    }

    @Test func anUnknownSentenceStaysEnglishAndIsMarkedAsSuch() {
        let text = "The moon is missing."
        #expect(translations.text(Sentence(text), in: .kk) == nil)
        #expect(Language.kk.sentence(Sentence(text)).text == "<span lang=\"en\">\(text)</span>")
        #expect(Language.en.sentence(Sentence(text)).text == text)
        #expect(translations.text(Sentence(String(repeating: "a", count: 5_000)), in: .ru) == nil)
    }
}
