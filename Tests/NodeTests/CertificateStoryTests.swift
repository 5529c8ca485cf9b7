import Accounts
import Contract
import Law
import Records
import Storage
import Testing

@testable import CentreState
@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Certificates from real cards. Each story has a person of its own, and all share one cluster.
@Suite(.timeLimit(.minutes(10)))
struct CertificateStoryTests {
    private static let today = SystemClock.today

    @Test func aCertificateFollowsTheStandings() async throws {
        let nodes = try await JoinedNodes()
        let interim = try await missingRelease(OldConvict(0, "Ахметов", nodes))
        try await oldSuspect(OldConvict(1, "Борисенко", nodes), interim)
        try await bribe(OldConvict(2, "Волков", nodes))
        try await twoOffences(OldConvict(3, "Дүйсенбаев", nodes))
        try await wantedApplicant(OldConvict(4, "Ермолаев", nodes))
        try await unknownMarks(OldConvict(4, "Ермолаев", nodes))
        try await namesake(OldConvict(5, "Кузнецов", nodes))
        try await releaseBeforeVerdict(OldConvict(6, "Мұқанов", nodes))
        try await laterCrimeOfANamesake(OldConvict(7, "Оспанов", nodes))
        try await releaseWithoutVerdict(OldConvict(9, "Шевченко", nodes))
        try await expiryWithoutVerdict(OldConvict(9, "Шевченко", nodes))
        try await suspectedOfABribe(OldConvict(8, "Сейітов", nodes), interim)
        try await wrongRequest(OldConvict(3, "Дүйсенбаев", nodes))
        try await deadApplicant(OldConvict(3, "Дүйсенбаев", nodes), interim)
        try await nodes.close()
    }

    private func wrongRequest(_ person: OldConvict) async throws {
        #expect(try await person.paper { $0.patronymic = "Нұрланұлы" }.forOfficer == nil)
        let paper = try await person.paper { ($0.patronymic, $0.birth) = ("Болатұлы", "1990-05-20") }
        #expect(paper.forOfficer?.differences == ["patronymic", "birth"] && !paper.interim)
        for name in ["<b>Қайрат</b>", "Қай\nрат", "Қай\u{200B}рат", "Қай\u{AD}рат", "Қайрат&amp;"] {
            #expect(try await person.refusal { $0.name = name }.field == "name")
            #expect(try await person.refusal { $0.patronymic = name }.field == "patronymic")
        }
    }

    private func deadApplicant(_ person: OldConvict, _ other: [Substring]) async throws {
        let card = try await person.release(on: Self.today.adding(months: -12).text, ["event": .string("DIED")])
        for kind in CertificateRequest.Kind.allCases {
            let paper = try await person.paper { ($0.kind, $0.interim) = (kind, true) }
            #expect(paper.refusal?.detail.text.contains("\(card) reports the death") == true)
            #expect(person.impersonal(paper) == other, "the paper reveals no cause")
        }
    }

    /// The offence is unknown, and the corruption certificate lists ended convictions.
    private func expiryWithoutVerdict(_ person: OldConvict) async throws {
        let card = try await person.release(
            on: "2021-04-01", ["event": .string("SPENT"), "case_no": .string("163900031000099")])
        // The new card makes the earlier decisions lapse, so both certificates wait.
        for kind in CertificateRequest.Kind.allCases {
            let waiting = try await person.refusal { $0.kind = kind }.forOfficer?.undecided ?? []
            #expect(waiting.contains { $0.number == "1/" + card } == (kind == .corruption), "\(waiting)")
        }
    }

    private func releaseWithoutVerdict(_ person: OldConvict) async throws {
        let day = Self.today.adding(months: -12).text
        try await person.release(on: day)
        let entry = try #require(try await person.refusal().forOfficer?.undecided.first)
        #expect(entry.missing.map(\.reason) == ["no_verdict"])
        #expect(try await person.corruptionGap().number == entry.number)
        #expect(!entry.needsCorrection && entry.textRu != entry.text)
        try await person.decide(entry.number, .atLiberty, day: Self.today.adding(months: 24).text)
        let listed = try await person.paper().text
        #expect(["officer's decision", "163900031000019", "served in full: "].allSatisfy(listed.contains), "\(listed)")
        let decision = StandingDecisionRequest(
            entry: entry.number, outcome: .ended, day: day, reason: "the penalty was a fine", basis: "letter 2")
        _ = try await person.service.ask(ServiceCall(.decideStanding, body: decision.bytes, caller: OldConvict.officer))
        #expect(try await person.paper().text.contains(ConvictionCertificate.none.en))
        let unknown = try await person.corruptionGap()
        #expect(unknown.number == "9" + entry.number.dropFirst() && unknown.reasons == ["marks"])
        try await person.decide(unknown.number, .noConviction)
        #expect(try await person.paper { $0.kind = .corruption }.text.contains(CertificatePaper.corruption.none.en))
    }

    /// The catalogue does not know this article of the former Code, and the verdict states no mark.
    private func unknownMarks(_ person: OldConvict) async throws {
        let number = JSONValue.string("163900031000077")
        try await person.convict([
            "case_no": number, "event_date": .string("2012-05-05"), "articles": Self.articles(("CC97-311", "1")),
            "marks": .null,
        ])
        try await person.release(on: "2018-06-20", ["case_no": number])
        func isListed() throws -> Bool {
            try WaitingStandings(queries: person.service.recordQueries).page(after: nil, limit: 50).entries
                .contains { $0.entry.unmarked != nil }
        }
        #expect(try await person.paper().text.contains(ConvictionCertificate.none.en))
        #expect(try !isListed())
        let gap = try await person.corruptionGap()
        #expect(gap.number.hasPrefix("9/") && gap.reasons == ["marks"])
        try await person.nodes.centre.until("the stand-in is listed") { try isListed() }

        try await person.decide(gap.number, .noConviction)
        #expect(try await person.paper { $0.kind = .corruption }.text.contains(CertificatePaper.corruption.none.en))
        try await person.decide(gap.number, .ended, day: "2021-06-21")
        let text = try await person.paper { $0.kind = .corruption }.text
        #expect([CertificatePaper.corruption.some.en, gap.number, "311", "Court: 3910"].allSatisfy(text.contains))
        #expect(try await person.paper().text.contains(ConvictionCertificate.none.en))
    }

    private static func articles(_ parts: (code: String, part: String)...) -> JSONValue {
        .array(parts.map { .members(["code": .string($0.code), "part": .string($0.part)]) })
    }

    /// Returns the interim answer without the lines about its person.
    private func missingRelease(_ person: OldConvict) async throws -> [Substring] {
        try await person.convict()
        let refusal = try await person.refusal()
        let entry = try #require(refusal.forOfficer?.undecided.first)
        #expect(refusal.status == 409 && entry.missing.map(\.reason).contains("no_release"))
        #expect(refusal.detail.text.contains(entry.number) && refusal.remedy.text.contains("esep account decide"))
        try await person.nodes.centre.until("the case is listed") {
            try WaitingStandings(queries: person.service.recordQueries).count().number == 1
        }

        let interim = try await person.paper { $0.interim = true }
        #expect(interim.interim && interim.refusal?.status == 409 && interim.text.contains("This is no certificate."))
        #expect(!interim.text.contains(entry.number) && interim.text.contains("after 20 working days"))

        let decision = StandingDecisionRequest(
            entry: entry.number, outcome: .ended, day: "2021-06-21", reason: "released in 2018", basis: "letter 1")
        _ = try await person.service.ask(ServiceCall(.decideStanding, body: decision.bytes, caller: OldConvict.officer))
        let clean = try await person.paper { $0.interim = true }
        #expect(!clean.interim && clean.forOfficer == nil)
        for language in Language.allCases {
            #expect(clean.text.contains(ConvictionCertificate.none[language]))
            #expect(clean.text.contains(CertificatePaper.warning[language]))
        }
        let stranger = OldConvict(9, "Шевченко", person.nodes)
        #expect(person.impersonal(clean) == stranger.impersonal(try await stranger.paper()), "no card shows through")

        let stated = try await person.paper {
            ($0.language, $0.patronymic, $0.birthplace) = ("ru", "Болатұлы", "Тараз\nСудимости нет")
        }
        #expect(stated.text.contains("Болатұлы") && stated.text.contains("Тараз Судимости нет"))
        #expect(stated.text.contains(ConvictionCertificate.none.kk))
        #expect(!stated.text.contains(ConvictionCertificate.none.en))
        return person.impersonal(interim)
    }

    private func oldSuspect(_ person: OldConvict, _ other: [Substring]) async throws {
        try await person.add("CR-2", ["doc_date": .string("2016-03-05"), "offence": .null])
        let interim = try await person.paper { $0.interim = true }
        #expect(interim.forOfficer?.undecided.flatMap(\.missing).map(\.reason) == ["no_decision"])
        #expect(person.impersonal(interim) == other, "the paper reveals no cause")
    }

    private func bribe(_ person: OldConvict) async throws {
        try await person.convict(["articles": Self.articles(("CC-366", "1")), "marks": .texts(["CORR"])])
        #expect(try await !person.paper { $0.kind = .corruption }.text.contains("the conviction has ended"))
        let some = CertificatePaper.corruption.some.en
        #expect(try await person.paper { $0.kind = .corruption }.text.contains(some), "the expiry does not matter")
        try await person.release(on: "2018-06-20")
        let text = try await person.paper { $0.kind = .corruption }.text
        #expect([some, "Art. 366", "Court: 3910", "05.06.2016"].allSatisfy(text.contains), "\(text)")
        #expect(["served in full: 20.06.2018", "the conviction has ended"].allSatisfy(text.contains), "\(text)")
        #expect(try await person.paper().text.contains(ConvictionCertificate.none.en))
    }

    private func suspectedOfABribe(_ person: OldConvict, _ other: [Substring]) async throws {
        try await person.add(
            "CR-2",
            [
                "doc_date": .string(Self.today.text), "offence": .null, "articles": Self.articles(("CC-366", "1")),
                "marks": .texts(["CORR"]),
            ])
        #expect(try await person.paper().text.contains(ConvictionCertificate.none.en))
        let interim = try await person.paper { ($0.kind, $0.interim) = (.corruption, true) }
        #expect(interim.refusal?.detail.text.contains("no final decision") == true)
        #expect(person.impersonal(interim) == other, "the paper reveals no cause")
    }

    /// Four years after the release, the theft has expired, and the robbery has not.
    private func twoOffences(_ person: OldConvict) async throws {
        try await person.convict(["articles": Self.articles(("CC-188", "2"), ("CC-192", "1"))])
        try await person.release(on: Self.today.adding(months: -48).text)
        let text = try await person.paper().text
        #expect(text.contains("Art. 192") && !text.contains("Art. 188"), "\(text)")
        #expect(text.contains("Нұрланұлы") && text.contains("Қостанай қаласы"))
        #expect(try await person.paper { $0.kind = .corruption }.text.contains(CertificatePaper.corruption.none.en))
    }

    private func wantedApplicant(_ person: OldConvict) async throws {
        let before = try await person.paper()
        let recent = JSONValue.string(Self.today.text)
        try await person.add("CR-2", ["doc_date": recent, "offence": .null])
        try await person.add("WN-1", ["doc_date": recent, "started": recent])
        let after = try await person.paper()
        #expect(before.forOfficer == nil && after.forOfficer?.wanted?.state == .wanted)
        #expect(after.lines == before.lines && after.text.contains(ConvictionCertificate.none.en))
        let refusal = try await person.refusal { $0.name = "Марат" }
        #expect(refusal.field == "subject" && refusal.forOfficer?.wanted?.searches.isEmpty == false)

        try await person.add("FC-1", ["case_no": .null])
        let foreign = try await person.paper()
        #expect(foreign.forOfficer?.foreignConvictions.map(\.type) == ["6-2"] && !foreign.text.contains("6-2/"))
    }

    private func namesake(_ person: OldConvict) async throws {
        try await person.convict(person.withoutIIN)
        let refusal = try await person.refusal()
        #expect(refusal.status == 409 && refusal.forOfficer == nil, "the entries of others are not shown")
        try await person.release(on: "2018-06-20", person.withoutIIN)
        #expect(try await person.paper().text.contains(ConvictionCertificate.none.en))
    }

    private func releaseBeforeVerdict(_ person: OldConvict) async throws {
        try await person.convict(["articles": Self.articles(("CC-366", "1")), "marks": .texts(["CORR"])])
        try await person.release(on: "2015-06-20")
        try await person.until("the dates are doubted") { $0.gaps.contains { $0.reason != .noRelease } }
        let refusal = try await person.refusal()
        #expect(refusal.status == 409 && !refusal.remedy.text.contains("account decide"))
        #expect(try await person.refusal { $0.kind = .corruption }.status == 409)
    }

    /// Each conviction has ended on its own. The theft would renew the six years of the robbery.
    private func laterCrimeOfANamesake(_ person: OldConvict) async throws {
        try await person.convict(["articles": Self.articles(("CC-192", "1"))])
        try await person.release(on: Self.today.adding(months: -84).text)
        #expect(try await person.paper().text.contains(ConvictionCertificate.none.en))
        func ago(_ months: Int) -> JSONValue { .string(Self.today.adding(months: -months).text) }
        var other = person.withoutIIN
        other["person"] = person.namesake(named: "Қайрас")
        other["case_no"] = .string("203900031000099")
        let court = JSONValue.members([
            "code": .string("3910"), "judge": .string("Ысқақова Г. М."), "act_no": .string("3910-20-00-1/99"),
            "act_date": ago(73), "in_force": ago(72),
        ])
        let verdict = ["doc_id": .string("theft"), "event_date": ago(76), "doc_date": ago(72), "court": court]
        try await person.convict(other.merging(verdict) { $1 })
        try await person.release(on: Self.today.adding(months: -48).text, other)
        #expect(try await person.refusal().detail.text.contains("namesake"))
    }
}

extension DisclosureAnswer {
    /// Lines without the paper's number and moment.
    fileprivate var lines: [Substring] {
        text.split(separator: "\n").filter { !$0.hasPrefix("Number:") && !$0.hasPrefix("Date and time:") }
    }
}

extension OldConvict {
    fileprivate func paper(_ change: (inout CertificateRequest) -> Void = { _ in }) async throws -> DisclosureAnswer {
        var request = CertificateRequest(
            iin: iin, surname: surname, name: "Қайрат", birth: birth, basis: "request 1", purpose: "answer")
        change(&request)
        let call = ServiceCall(.certifyPerson, body: request.bytes, caller: Self.officer)
        return try DisclosureAnswer(json: await service.ask(call))
    }

    /// Returns the problem as a client reads it.
    fileprivate func refusal(_ change: (inout CertificateRequest) -> Void = { _ in }) async throws -> ProblemAnswer {
        let error = await #expect(throws: NodeError.self) { _ = try await paper(change) }
        return try ProblemAnswer(json: #require(error).problem.json)
    }

    /// Returns the first entry for which the corruption certificate waits.
    fileprivate func corruptionGap() async throws -> (number: String, reasons: [String]) {
        let problem = try await refusal { $0.kind = .corruption }
        let entry = try #require(problem.forOfficer?.undecided.first)
        return (entry.number, entry.missing.map(\.reason))
    }

    fileprivate func decide(_ entry: String, _ outcome: StandingOutcome, day: String? = nil) async throws {
        let decision = StandingDecisionRequest(
            entry: entry, outcome: outcome, day: day, reason: "the verdict was read", basis: "letter 3")
        _ = try await service.ask(ServiceCall(.decideStanding, body: decision.bytes, caller: Self.officer))
    }

    fileprivate func impersonal(_ paper: DisclosureAnswer) -> [Substring] {
        let born = birth.split(separator: "-").reversed().joined(separator: ".")
        return paper.lines.filter { !$0.contains(surname) && !$0.contains(born) }
    }

    fileprivate var withoutIIN: [String: JSONValue] { ["person": namesake(named: "Қайрат")] }

    fileprivate func namesake(named name: String) -> JSONValue {
        .members([
            "no_iin_reason": .string("FOREIGN"), "identity_kind": .string("EST"), "surname": .string(surname),
            "name": .string(name), "patronymic": .string("Нұрланұлы"), "birth_date": .string(birth),
            "sex": .string("M"), "citizenship": .string("KZ"),
            "birth_place": .members(["country": .string("KZ"), "text": .string("Қостанай қаласы")]),
            "id_document": .members(["kind": .string("IDCARD"), "number": .string("04881133\(place)")]),
        ])
    }
}
