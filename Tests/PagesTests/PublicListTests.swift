import Contract
import Law
import Pages
import Testing

/// Public list of persons, as a page and as files, and the answer sheet.
struct PublicListTests {
    private static let name = "Ахметов <Ержан>"
    private static let person = PublishedListAnswer.Person(
        name: name, birth: Day(year: 1985, month: 7, day: 7), residence: "Қостанай, Абай даңғылы")

    private static func node(_ entries: [PublishedListAnswer.Entry]) -> PreparedNode {
        PreparedNode([.listPublished: PublishedListAnswer(entries: entries, next: nil).json])
    }

    /// Returns the text of every file of the public list, by path.
    private static func files(_ entries: [PublishedListAnswer.Entry]) async throws -> [String: String] {
        let list = try await OpenPersons(
            node: node(entries), catalogue: Catalogue.embedded(), now: 1_797_750_000_000)
        return Dictionary(uniqueKeysWithValues: list.files.map { ($0.path, String(decoding: $0.bytes, as: UTF8.self)) })
    }

    @Test func aWithdrawnEntryLosesItsNameInEveryFile() async throws {
        let shown = try await Self.files([.init(number: "2026/00000017", person: Self.person)])
        let endings = ["csv", "html", "json", "xlsx"]
        let paths = Language.allCases.flatMap { one in endings.map { "\(one.rawValue)/persons.\($0)" } }
        #expect(shown.keys.sorted() == paths.sorted())
        #expect(
            shown.values.allSatisfy { $0.contains("Ахметов") && $0.contains("1985") && $0.contains("Абай даңғылы") })
        let head = "number,name,birth_year,birth_date,residence,withdrawn\r\n"
        #expect(shown["en/persons.csv"]?.hasPrefix(head) == true)

        let withdrawn = try await Self.files([.init(number: "2026/00000017", person: nil, withdrawn: "2026-12-19")])
        #expect(withdrawn.keys.sorted() == paths.sorted())
        for (path, text) in withdrawn {
            #expect(text.contains("2026/00000017"), "\(path): the number stays")
            for hidden in ["Ахметов", "1985", "Абай"] { #expect(!text.contains(hidden), "\(path): \(hidden)") }
        }
        #expect(withdrawn["en/persons.html"]?.contains("Entry 2026/00000017 withdrawn on 19.12.2026") == true)
        #expect(withdrawn["kk/persons.html"]?.contains("жариялаудан алынды: 19.12.2026") == true)
        #expect(withdrawn["ru/persons.csv"]?.hasSuffix("2026/00000017,,,,,2026-12-19\r\n") == true)
    }

    @Test func anEntryWithdrawnWithoutADayIsStillMarked() async throws {
        let files = try await Self.files([.init(number: "2026/00000017", person: nil)])
        #expect(files["en/persons.html"]?.contains("Entry 2026/00000017 withdrawn<") == true)
        #expect(files["en/persons.csv"]?.hasSuffix("2026/00000017,,,,,yes\r\n") == true)
    }

    @Test func aWaitingEntryIsNotCalledWithdrawn() async throws {
        var entry = PublishedListAnswer.Entry(number: "2026/00000017", person: nil)
        entry.isWaiting = true
        let files = try await Self.files([entry])
        #expect(files["en/persons.csv"]?.hasSuffix("2026/00000017,,,,,waiting\r\n") == true)
        #expect(files["en/persons.xlsx"]?.contains("Not shown at present") == true)
    }

    @Test func aNameFromACentreOfAnEarlierReleaseIsNotWritten() async throws {
        var old = Self.person
        old.birthDate = nil
        old.facts = [.init(path: "articles.code", label: "Article", value: "CC-121")]
        for (path, text) in try await Self.files([.init(number: "2026/00000017", person: old)]) {
            #expect(!text.contains("Ахметов") && !text.contains("CC-121"), "\(path)")
        }
    }

    @Test func onlyAnOfficerLearnsWhyANameIsMissing() async throws {
        var entry = PublishedListAnswer.Entry(number: "2026/00000017", person: nil)
        entry.isWaiting = true
        let why = WithheldListAnswer.Entry(number: entry.number, reasons: [.init(reason: "in_custody", text: "Why")])
        let node = PreparedNode([
            .listPublished: PublishedListAnswer(entries: [entry], next: nil).json,
            .listWithheld: WithheldListAnswer(entries: [why], next: nil).json,
        ])
        for role in [OfficerRole.supervisor, .analyst] {
            let session = NationSession(node: node, language: .en, role: role, login: "withheld-\(role)")
            #expect(try await session.open("published").html.contains("<p>Why</p>") == (role == .supervisor))
        }
        let site = try await OpenPersons(node: node, catalogue: Catalogue.embedded(), now: 1_797_750_000_000)
        #expect(!site.files.contains { String(decoding: $0.bytes, as: UTF8.self).contains("Why") })
    }

    @Test func thePublicPageCitesTheLawAndIsNotIndexed() async throws {
        let files = try await Self.files([.init(number: "2026/00000017", person: Self.person)])
        for language in Language.allCases {
            let page = try #require(files["\(language.rawValue)/persons.html"])
            #expect(page.contains("12-2)") && (page.contains("№ 510") || page.contains("No. 510")))
            #expect(page.contains("noindex") && page.contains("Ахметов &lt;Ержан&gt;"))
            #expect(page.contains("href=\"persons.csv\"") && page.contains("href=\"persons.json\""))
        }
        #expect(files["en/persons.html"]?.contains("CSV for programs") == true)
        #expect(files["en/persons.xlsx"]?.contains("Persons convicted of offences") == true, "a print has the title")
    }

    @Test func anOfficerSeesTheListAndItsFiles() async throws {
        let node = Self.node([.init(number: "2026/00000017", person: Self.person)])
        let session = NationSession(node: node, language: .ru, login: "published")
        #expect(try await session.open("published").html.contains("/ru/published?file=csv"))
        let page = try #require(Site.pages.first { $0.path == "published" })
        let visit = Visit(
            language: .ru, path: "published", query: ["file": "json"],
            visitor: Visitor(login: "a", name: "", role: .supervisor, territory: nil, place: nil), formToken: "",
            node: node, catalogue: try Catalogue.embedded(), now: 1_797_750_000_000)
        guard case .file("persons.json", "application/json", let bytes) = try await page.show(visit) else {
            Issue.record("no file")
            return
        }
        #expect(String(decoding: bytes, as: UTF8.self).contains("2026/00000017"))
    }

    // MARK: Answer sheet

    @Test(arguments: Language.allCases)
    func anAnswerSheetIsWrittenOnceInTheChosenLanguage(language: Language) async throws {
        let text = "Title\nIssued to: <A>\n\n1. Accounts\nEntry 7\n– 01.02.2026: first\n– 02.02.2026: second\n"
        let answer = DisclosureAnswer(text: text, digest: "0a1b", perhaps: ["204"])
        let node = PreparedNode([.disclosePerson: answer.json])
        let session = NationSession(node: node, language: language, role: .dpo, login: "sheet-\(language)")
        let wrong = try await session.send("disclose", PersonPagesTests.asked(["iin": "850707100018"]))
        #expect(wrong.status == 422 && node.questions.isEmpty)
        let mistyped = ["iin": PersonPagesTests.iin, "subject": "17-1"]
        let refused = try await session.send("disclose", PersonPagesTests.asked(mistyped))
        #expect(refused.status == 422 && node.questions.isEmpty, "the sheet could be about another person")
        let fields = PersonPagesTests.asked(["iin": PersonPagesTests.iin, "language": "kk"])
        let sheet = try await session.send("disclose", fields)
        #expect(sheet.html.contains("<article class=\"panel letter\" lang=\"kk\">"))
        #expect(sheet.html.contains("<h2>Title</h2></div><p>Issued to: &lt;A&gt;"))
        #expect(sheet.html.contains("<th scope=\"row\">02.02.2026</th><td class=\"words\">second</td>"))
        #expect(sheet.html.contains("0a1b") && !sheet.address.contains(PersonPagesTests.iin))
        #expect(sheet.html.contains(FactWords.perhaps[language] + ": 204."), "the officer is told, not the person")
        let request = DisclosureRequest(
            iin: PersonPagesTests.iin, basis: "75-1/2026", purpose: "сот алдындағы тексеру", language: "kk")
        #expect(node.questions.map(\.body) == [request.json])
    }

    @Test func aCertificateOfConvictionsNeedsThePersonAsTheIdentityDocumentStatesIt() async throws {
        let node = PreparedNode([.certifyPerson: DisclosureAnswer(text: "Title\n\nNone\n", digest: "0a1b").json])
        let session = NationSession(node: node, language: .kk, role: .dpo, login: "certificate")
        let number = ["iin": PersonPagesTests.iin]
        let wrong = try await session.send("certificate", PersonPagesTests.asked(number))
        #expect(wrong.status == 422 && node.questions.isEmpty)
        let stated = ["surname": "Ахметов", "name": "Ержан", "birth": "7.7.1985", "language": "ru"]
        let mistyped = number.merging(stated) { $1 }.merging(["subject": "17-1"]) { $1 }
        let refused = try await session.send("certificate", PersonPagesTests.asked(mistyped))
        #expect(refused.status == 422 && node.questions.isEmpty, "the certificate could be about another person")
        let paper = try await session.send("certificate", PersonPagesTests.asked(number.merging(stated) { $1 }))
        #expect(paper.html.contains("<p>None</p>") && paper.html.contains("0a1b"))
        var request = CertificateRequest(
            iin: PersonPagesTests.iin, surname: "Ахметов", name: "Ержан", birth: "1985-07-07", basis: "75-1/2026",
            purpose: "сот алдындағы тексеру", language: "ru")
        request.interim = true
        #expect(node.questions.map(\.body) == [request.json])
    }

    @Test func theOfficerSeesWhyACertificateWaitsAndWhoIsWanted() async throws {
        var (paper, remarks) = (DisclosureAnswer(text: "Interim\n\nLater\n", digest: "0a1b"), ApplicantRemarks())
        let gap = StandingAnswer.Gap(reason: "no_release", words: Labels(en: "Ask the prison.", kk: "", ru: ""))
        remarks.undecided = [.init(type: "1", number: "1/2016/00000007", text: "convicted", missing: [gap])]
        let search = SubjectAnswer.Account(type: "3", number: "3/2026/00000009", state: "WANTED")
        remarks.wanted = WantedAnswer(searches: [.init(search, of: "7", isMeant: true)])
        (paper.interim, paper.refusal, paper.forOfficer) = (true, .invalid("No certificate was issued."), remarks)
        let node = PreparedNode([.certifyPerson: paper.json])
        let session = NationSession(node: node, language: .en, role: .supervisor, login: "interim")
        let stated = [
            "iin": PersonPagesTests.iin, "surname": "Ахметов", "name": "Ержан", "birth": "7.7.1985",
            "kind": "corruption", "birthplace": "Тараз",
        ]
        let page = try await session.send("certificate", PersonPagesTests.asked(stated)).html
        let above = page[..<(try #require(page.firstRange(of: "class=\"letter"))).lowerBound]
        #expect(["Ask the prison.", "1/2016/00000007", "3/2026/00000009", "must wait"].allSatisfy(above.contains))
        let request = try CertificateRequest(json: #require(node.questions.first?.body))
        #expect(request.kind == .corruption && request.birthplace == "Тараз" && request.patronymic == nil)
    }

    @Test func aPersonWithOneNameGetsACertificateIfTheOfficerSaysSo() async throws {
        let node = PreparedNode([.certifyPerson: DisclosureAnswer(text: "Title\n\nNone\n", digest: "0a1b").json])
        let session = NationSession(node: node, language: .ru, role: .dpo, login: "only-name")
        func send(_ surname: String, _ name: String) async throws -> Int {
            let stated = ["iin": PersonPagesTests.iin, "surname": surname, "name": name, "birth": "14.09.1981"]
            return try await session.send("certificate", PersonPagesTests.asked(stated)).status
        }
        for (surname, name) in [("Suharjono", ""), ("", "Suharjono"), ("-", "-")] {
            #expect(try await send(surname, name) == 422 && node.questions.isEmpty, "\(surname) \(name)")
        }
        _ = try await send("Suharjono", "-")
        #expect(node.questions.count == 1)
    }
}
