import Accounts
import CentreState
import Contract
import Law
import Records
import Storage
import Testing

@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Certificates of convictions. A wrong one costs somebody a job, or gives it to somebody who must not have it.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct ConvictionCertificateTests {
    private static let nobody = PersonFindAnswer(freshness: [], subjects: [])

    private static let audiences = Result { try Catalogue.embedded().audiences(on: Day(year: 2027, month: 1, day: 1)) }

    @Test(
        arguments: [
            ("SUSP", false, true), ("DEF", false, true), ("TERM", false, false), ("ACQ", false, false),
            ("SPENT", false, true), ("REMOVED", false, true), ("CANCELLED", false, false), ("CONV", true, true),
            ("SERVED", true, true), ("AMNESTY", true, true),
        ] as [(String, Bool, Bool)])
    func onlyAConvictionInForceStandsInTheCertificate(state: String, isListed: Bool, countsAsCorruption: Bool) throws {
        let plain = CertificateDecision(audience: .certificate, audiences: try Self.audiences.get())
        let corruption = CertificateDecision(audience: .corruptionCertificate, audiences: plain.audiences)
        #expect(plain.canDepend(onType: "1", state: state) == isListed && !plain.canDepend(onType: "6-2", state: state))
        #expect(corruption.canDepend(onType: "9", state: state) == countsAsCorruption)
        #expect(!corruption.canDepend(onType: "1", state: state))
    }

    @Test func noCleanCertificateRestsOnAnIncompleteSearch() throws {
        var (running, loading, crowd) = (Self.nobody, Self.nobody, Self.nobody)
        (running.derivedPercent, loading.openLoads, crowd.isCut) = (40, ["OLD"], true)
        let edition = try Catalogue.embedded().newest
        #expect(throws: NodeError.self) { try CertificateCheck.requireReadable(running, Self.nobody, in: edition) }
        #expect(CertificateCheck.reasonAgainstClean(loading, Self.nobody)?.code == .refused)
        #expect(CertificateCheck.reasonAgainstClean(Self.nobody, crowd)?.code == .conflict)
        #expect(CertificateCheck.reasonAgainstClean(Self.nobody, Self.nobody) == nil)
    }

    @Test(arguments: [
        ("Suharjono", "", true), ("", "Suharjono", true), ("-", "Suharjono", true), ("Ахметов", "Ержан", false),
        ("", "Ержан", false),
    ])
    func theOnlyNameOfAPersonCanStandInEitherField(surname: String, name: String, isPossible: Bool) throws {
        var known = PartyIdentity(slot: 1, isEntity: false)
        known.name = .init(surname: surname, name: name, patronymic: "")
        for (surname, name) in [("Suharjono", "-"), ("-", "Suharjono")] {
            let names = try CertificateApplicant.names(of: Self.request(surname, name))
            #expect(names == ["Suharjono"])
            #expect(CertificateApplicant.isNamed(names, in: [known]) == isPossible)
        }
    }

    /// Otherwise a forgotten first name would hide namesakes, and their convictions.
    @Test(arguments: [("Ахметов", ""), ("Ахметов", " "), ("", "Ержан"), ("-", "-")])
    func anEmptyNameIsNoMissingOne(surname: String, name: String) {
        #expect(throws: NodeError.self) { try CertificateApplicant.names(of: Self.request(surname, name)) }
    }

    @Test(arguments: [
        ("Ц.", "В.", false), ("Цой", "В", false), ("Ц", "Вячеслав", false), ("Цой", "Вяч.", false),
        ("Цой В.И.", "-", false), ("О", "И", false), ("Ю", "Олег", true), ("Rahman", "Md. Karim", true),
    ])
    func aCertificateNeedsNamesInFull(surname: String, name: String, isAccepted: Bool) {
        let names = try? CertificateApplicant.names(of: Self.request(surname, name))
        #expect(names == (isAccepted ? [surname, name] : nil))
    }

    @Test func anotherIINWithAnotherPatronymicExcludesANamesake() async throws {
        let nodes = try await JoinedNodes()
        let catalogue = nodes.node.catalogue.newest
        let edits = [("850707100017", "850707100027"), ("039911225", "039911226"), ("Нұрланұлы", "Болатұлы")]
        let fine = edits.reduce(try #require(catalogue.kind("AD-1")).example) { $0.replacing($1.0, with: $1.1) }
        try await nodes.register(cards: [try #require(catalogue.kind("CT-1")).recentExample, fine])
        try await nodes.untilAccountsAreDerived()
        let text = try await nodes.certificate("850707100027", "Әбдірахманов", "Қайрат", "1985-07-07")
        #expect(text.contains(ConvictionCertificate.none.kk))
        try await nodes.close()
    }

    private static func request(_ surname: String, _ name: String) -> CertificateRequest {
        CertificateRequest(
            iin: "850707100017", surname: surname, name: name, birth: "1985-07-07", basis: "request 1",
            purpose: "answer")
    }

    @Test func aCertificateNamesTheConvictionOfThisPersonAlone() async throws {
        let nodes = try await JoinedNodes()
        try await nodes.register(cards: [try #require(nodes.node.catalogue.newest.kind("CT-1")).recentExample])
        try await nodes.untilAccountsAreDerived()
        let convicted = try await nodes.certificate("850707100017", "Әбдірахманов", "Қайрат", "1985-07-07")
        #expect(convicted.contains(ConvictionCertificate.some.kk) && convicted.contains("07.07.1985"))
        for text in ["188-бап, 2-бөлік", "бас бостандығынан айыру"] {
            #expect(convicted.contains(text), "the certificate lacks the article or the sentence: \(convicted)")
        }
        let other = try await nodes.certificate("900101300017", "Смағұлов", "Ерлан", "1990-01-01")
        #expect(other.contains(ConvictionCertificate.none.kk) && !other.contains(ConvictionCertificate.some.kk))
        for (iin, surname) in [("850707100017", "Смағұлов"), ("850707100027", "Әбдірахманов")] {
            await #expect(throws: NodeError.self, "\(iin) \(surname)") {
                _ = try await nodes.certificate(iin, surname, "Қайрат", "1985-07-07")
            }
        }
        try await nodes.close()
    }

    @Test func aForeignConvictionIsLeftOutAndAnImpossibleBirthDateIsRefused() async throws {
        let nodes = try await JoinedNodes()
        let card = try #require(nodes.node.catalogue.newest.kind("FC-1")).example
        try await nodes.register(cards: [card])
        try await nodes.untilAccountsAreDerived()
        let person = try JSONFields(#require(JSONReader.read(Array(card.utf8))["person"]))
        let (iin, surname, name) = try (person.text("iin"), person.text("surname"), person.text("name"))
        let text = try await nodes.certificate(iin, surname, name, person.text("birth_date"))
        #expect(!text.contains("6-2/") && text.contains(ConvictionCertificate.none.kk))
        let refusal = await #expect(throws: NodeError.self) {
            _ = try await nodes.certificate(iin, surname, name, "2085-07-07")
        }
        #expect(refusal?.field == "birth")
        try await nodes.close()
    }

    @Test func aFineGivesNoCleanCertificateToAConvictWithAWrongLetter() async throws {
        let nodes = try await JoinedNodes()
        let catalogue = nodes.node.catalogue.newest
        let edits = [
            (#""iin":"850707100017""#, #""no_iin_reason":"FOREIGN""#), ("Қайрат", "Қайрас"), ("Кайрат", "Кайрас"),
            ("039911225", "039911226"),
        ]
        let verdict = edits.reduce(try #require(catalogue.kind("CT-1")).recentExample) {
            $0.replacing($1.0, with: $1.1)
        }
        for card in [verdict, try #require(catalogue.kind("AD-1")).example] {
            try await nodes.register(cards: [card])
            try await nodes.untilAccountsAreDerived()
            let refusal = await #expect(throws: NodeError.self) {
                _ = try await nodes.certificate("850707100017", "Әбдірахманов", "Қайрат", "1985-07-07")
            }
            #expect(refusal?.code == .conflict)
        }
        #expect(try nodes.service.persons.store.subjects.find(.iin("850707100017")).map(\.records.count) == [1])
        try await nodes.close()
    }

    @Test(arguments: [("Зайцев", "Илья", "Zaitcev", "Ilia"), ("Хасенов", "Марат", "Касенов", "Марат")])
    func aSimilarNameWaitsForARuling(surname: String, name: String, ownSurname: String, ownName: String) async throws {
        let nodes = try await JoinedNodes()
        let (catalogue, iin) = (nodes.node.catalogue.newest, "850707100017")
        func card(_ kind: String, _ surname: String, _ name: String) throws -> String {
            let edits = [("Әбдірахманов", surname), ("Абдрахманов", surname), ("Қайрат", name), ("Кайрат", name)]
            return edits.reduce(try #require(catalogue.kind(kind)).recentExample) { $0.replacing($1.0, with: $1.1) }
        }
        let verdict = try card("CT-1", surname, name).replacing("039911225", with: "039911226")
            .replacing(#""iin":"\#(iin)""#, with: #""no_iin_reason":"FOREIGN""#)
        for card in [verdict, try card("AD-1", ownSurname, ownName)] {
            try await nodes.register(cards: [card])
            try await nodes.untilAccountsAreDerived()
            let refusal = await #expect(throws: NodeError.self) {
                _ = try await nodes.certificate(iin, ownSurname, ownName, "1985-07-07")
            }
            #expect(refusal?.code == .conflict)
        }
        let query = SubjectQuery.name(surname: ownSurname, name: ownName, birth: Day(text: "1985-07-07"), iin: iin)
        let pair = try nodes.service.persons.store.subjects.find(query).map(\.number.number)
        try #require(pair.count == 2, "the officer sees for whom the certificate waits")
        let decision = PersonDecisionRequest(first: pair[0], second: pair[1], decision: "unlink", basis: "letter 1")
        _ = try await nodes.service.ask(
            ServiceCall(.decidePersons, body: decision.bytes, caller: Caller(officer: "officer:a")))
        let text = try await nodes.certificate(iin, ownSurname, ownName, "1985-07-07")
        #expect(text.contains(ConvictionCertificate.none.kk))
        try await nodes.close()
    }

    /// A clerk has written the number of the person who asks on the card of a convicted twin.
    @Test func theConvictionOfATwinIsNotCertified() async throws {
        let nodes = try await JoinedNodes()
        try await nodes.register(cards: [try #require(nodes.node.catalogue.newest.kind("CT-1")).recentExample])
        try await nodes.untilAccountsAreDerived()
        let iin = "850707100017"
        func certificate(_ subject: UInt64?) async throws -> String {
            try await nodes.certificate(iin, "Әбдірахманов", "Ерлан", "1985-07-07", subject: subject)
        }
        let refusal = await #expect(throws: NodeError.self) { _ = try await certificate(nil) }
        #expect(refusal?.field == "subject")
        let known = try #require(try nodes.service.persons.store.subjects.find(.iin(iin)).first).number.number
        let text = try await certificate(known)
        #expect(text.contains(ConvictionCertificate.some.kk), "an officer has compared the names")
        try await nodes.close()
    }

    /// A clerk has written the number of the convicted person on the card of somebody else.
    @Test func aPaperIsForTheChosenOneOfTwoPersonsWithOneNumber() async throws {
        let nodes = try await JoinedNodes()
        let service = nodes.service
        let catalogue = nodes.node.catalogue.newest
        let edits = [
            ("Әбдірахманов", "Омаров"), ("Абдрахманов", "Умаров"), ("Қайрат", "Ерлан"), ("Кайрат", "Ермек"),
            ("039911225", "039911226"), ("1985-07-07", "1990-01-01"), ("Нұрланұлы", "Болатұлы"),
        ]
        let example = try #require(catalogue.kind("WN-1")).example
        let stranger = edits.reduce(example) { $0.replacing($1.0, with: $1.1) }
        try await nodes.register(cards: [try #require(catalogue.kind("CT-1")).recentExample, stranger])
        try await nodes.untilAccountsAreDerived()
        let iin = "850707100017"
        let known = try service.persons.store.subjects.find(.iin(iin))
        let own = try #require(known.first { $0.accounts.contains { $0.scope.type == "1" } }).number.number
        let other = try #require(known.first { $0.number.number != own }).number.number
        func certificate(_ subject: UInt64?) async throws -> String {
            try await nodes.certificate(iin, "Әбдірахманов", "Қайрат", "1985-07-07", subject: subject)
        }
        await #expect(throws: NodeError.self, "nobody has decided who is who") { _ = try await certificate(own) }
        let decision = PersonDecisionRequest(first: own, second: other, decision: "unlink", basis: "letter 1")
        _ = try await service.ask(
            ServiceCall(.decidePersons, body: decision.bytes, caller: Caller(officer: "officer:a")))
        let refusal = await #expect(throws: NodeError.self) { _ = try await certificate(nil) }
        #expect(refusal?.field == "subject")
        #expect(try await certificate(own).contains(ConvictionCertificate.some.kk))
        await #expect(throws: NodeError.self, "the name is that of the other one") { _ = try await certificate(other) }
        try await nodes.close()
    }

    /// A clerk has written the number of the person who asks on the only card of a relative.
    @Test func noPaperGivesACardWithAMistypedNumberToTheOwnerOfTheNumber() async throws {
        let nodes = try await JoinedNodes()
        let (service, iin) = (nodes.service, "900101300017")
        let verdict = try #require(nodes.node.catalogue.newest.kind("CT-1")).recentExample
        try await nodes.register(cards: [verdict.replacing("850707100017", with: iin)])
        try await nodes.untilAccountsAreDerived()
        func sheet(_ subject: UInt64?) async throws -> String {
            let request = DisclosureRequest(iin: iin, subject: subject, basis: "request 1", purpose: "answer")
            let call = ServiceCall(.disclosePerson, body: request.bytes, caller: Caller(officer: "officer:a"))
            return try DisclosureAnswer(json: await service.ask(call)).text
        }
        let refusal = await #expect(throws: NodeError.self) { _ = try await sheet(nil) }
        #expect(refusal?.field == "subject")
        let certificate = await #expect(throws: NodeError.self, "the conviction is that of the relative") {
            _ = try await nodes.certificate(iin, "Әбдірахманов", "Ерлан", "1990-01-01")
        }
        #expect(certificate?.field == "subject")
        let known = try #require(try service.persons.store.subjects.find(.iin(iin)).first)
        #expect(try await sheet(known.number.number).contains("Әбдірахманов"), "an officer has compared the names")
        try await nodes.close()
    }

    /// The letter on a claim says that the answer sheet is enclosed.
    @Test func aCertificateIsNoAnswerSheetForAClaim() async throws {
        let nodes = try await JoinedNodes()
        let (service, officer) = (nodes.service, Caller(officer: "officer:a"))
        try await nodes.register(cards: [try #require(nodes.node.catalogue.newest.kind("PD-1")).example])
        try await nodes.untilAccountsAreDerived()
        let number = try #require(try await service.records(RecordFilter(limit: 9)).records.first?.number)
        let claim = ClaimActs(
            queries: service.recordQueries, claim: try await service.proceedingQueries.openProceeding(number, officer))
        _ = try await nodes.certificate("850707100017", "Әбдірахманов", "Қайрат", "1985-07-07")
        try await nodes.centre.until("the journal has the certificate") {
            try !service.persons.store.journal.rows(action: AccessEntry.disclosure, limit: 1).isEmpty
        }
        #expect(try claim.find(.shown, .init()) == nil)
        let request = DisclosureRequest(iin: "850707100017", basis: "request 1", purpose: "answer")
        _ = try await service.ask(ServiceCall(.disclosePerson, body: request.bytes, caller: officer))
        try await nodes.centre.until("the claim has an answer sheet") { try claim.find(.shown, .init()) != nil }
        try await nodes.close()
    }

    /// A search shows nothing of a blocked person, and so does not show that somebody else may have the conviction.
    @Test func nothingIsCertifiedWhileSomebodyWhoMayBeThePersonIsBlocked() async throws {
        let nodes = try await JoinedNodes()
        let service = nodes.service
        let catalogue = nodes.node.catalogue.newest
        let namesake = try #require(catalogue.kind("WN-1")).example
            .replacing("850707100017", with: "850707100027").replacing("039911225", with: "039911226")
        try await nodes.register(cards: [try #require(catalogue.kind("CT-1")).recentExample, namesake])
        try await nodes.untilAccountsAreDerived()
        // The answer sheet has only the person's own data, and the officer learns that there can be more.
        let request = DisclosureRequest(iin: "850707100027", basis: "request 1", purpose: "answer")
        let sheet = try DisclosureAnswer(
            json: await service.ask(
                ServiceCall(.disclosePerson, body: request.bytes, caller: Caller(officer: "officer:a"))))
        #expect(sheet.perhaps.count == 1 && !sheet.text.contains("850707100017"))
        func refusal() async -> NodeError? {
            let error = await #expect(throws: NodeError.self) {
                _ = try await nodes.certificate("850707100027", "Әбдірахманов", "Қайрат", "1985-07-07")
            }
            return error
        }
        #expect(await refusal()?.code == .conflict)
        _ = try await service.personalData.matters.begin(
            .block,
            PersonalChangeRequest(
                verb: "block", iin: "850707100017", ground: "94-V/24/1/4",
                act: ActFields(number: "1-p", date: SystemClock.today.text, basis: "claim 1")),
            Caller(officer: "officer:a"))
        #expect(await refusal()?.sentence.text.contains("Act 1-p blocks") == true)
        try await nodes.close()
    }
}

extension CardKind {
    /// The example with a verdict of last month, so that its sentence is still running on any day of the test.
    var recentExample: String {
        guard field(path: "sentence_kind") != nil else { return example }
        let today = SystemClock.today
        return example.replacing("2026-06-05", with: today.adding(days: -30).text)
            .replacing("2026-06-20", with: today.adding(days: -15).text)
    }
}

extension JoinedNodes {
    fileprivate func certificate(
        _ iin: String, _ surname: String, _ name: String, _ birth: String, subject: UInt64? = nil
    ) async throws -> String {
        let request = CertificateRequest(
            iin: iin, subject: subject, surname: surname, name: name, birth: birth, basis: "request 1",
            purpose: "answer", language: "kk")
        let call = ServiceCall(.certifyPerson, body: request.bytes, caller: Caller(officer: "officer:a"))
        return try DisclosureAnswer(json: await service.ask(call)).text
    }
}
