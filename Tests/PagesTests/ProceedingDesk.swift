import Contract
import Law
import Testing

@testable import Pages

/// Officer at the pages of proceedings, with a node that gives fixed answers.
struct ProceedingDesk {
    /// Catalogue with proceedings, which the first release does not have.
    static let catalogue = Result { try Catalogue.embedded() }
    static let number = "KZ-39/2026/IN-1/000014-P"
    static let step = "KZ-39/2026/IN-5/000003-P"
    static let card = RecordAnswer(
        number: nil, provisional: number, kind: "IN-1", territory: "KZ-39", state: "registered",
        fields: .members(["act_no": .string("17-<b>")]), discrepancies: [], findings: [])

    let node: PreparedNode
    var language = Language.kk
    var role = OfficerRole.registrar
    /// Answers are limited for each officer, so each test has its own.
    var login: String
    let unsent = UnsentForms()
    let kept = KeptAnswers()

    func visit(_ path: String = "", query: [String: String] = [:], form: [FormField] = []) throws -> Visit {
        let isRegistrar = role == .registrar
        let visitor = Visitor(
            login: login, name: "Б. Сейтқали", role: role, territory: isRegistrar ? "KZ-39" : nil,
            place: isRegistrar ? "KZ-39" : nil)
        var visit = Visit(
            language: language, path: "proceedings/" + Self.number + path, names: ["number": Self.number],
            query: query, form: form, visitor: visitor, formToken: "token", node: node,
            catalogue: try Self.catalogue.get(), now: 1_797_854_400_000)
        (visit.unsent, visit.answers) = (unsent, kept)
        return visit
    }

    func page(query: [String: String] = [:]) async throws -> HTML {
        try CardDesk.content(try await ProceedingPage().show(visit(query: query)))
    }

    /// Sends the form of a page with personal data, and opens the answer to which it redirects.
    func look(_ page: any Page, _ path: String, _ fields: [String: String]) async throws -> HTML {
        let form = fields.map { FormField($0.key, $0.value) }
        let reply = try await page.act(visit(path, form: form))
        guard case .redirect(let address) = reply else { return try CardDesk.content(reply) }
        let key = try #require(address.split(separator: "=").last.map { String($0.prefix { $0 != "#" }) })
        let shown = try visit(path, query: ["answer": key])
        return try CardDesk.content(try await page.show(shown))
    }

    // MARK: Answers

    static func line(
        _ language: Language, state: String = "FILED", term: String = "late", isForked: Bool = false
    ) throws -> ProceedingListAnswer.Line {
        let proceeding = try proceeding
        return ProceedingListAnswer.Line(
            number: nil, provisional: number, kind: "IN-1", proceeding: proceeding.code,
            name: proceeding.labels[language], state: state,
            stateName: try #require(proceeding.state(state)).labels[language], until: "2026-12-15", term: term,
            isForked: isForked)
    }

    static var proceeding: Proceeding {
        get throws { try #require(try catalogue.get().newest.proceeding(openedBy: "IN-1")) }
    }

    /// Returns an act without a decision.
    static func filed(_ language: Language) throws -> ProceedingAnswer {
        let next = try ["REG", "REFUSED"].map { code in
            ProceedingAnswer.Next(
                state: code, stateName: try #require(try proceeding.state(code)).labels[language], kind: "IN-5",
                field: "decision", roles: ["registrar", "supervisor"], place: "holder", needsSecondOfficer: false)
        }
        return ProceedingAnswer(
            line: try line(language), law: "510", isClosed: false, steps: [],
            grounds: [.init(code: "IA-03", name: "<term>")], next: next)
    }

    /// Returns an act that one officer has registered and another one has refused.
    static func forked(_ language: Language) throws -> ProceedingAnswer {
        let steps = try [("REG", "counted", step), ("REFUSED", "forked", "2026/00000044")].map {
            code, standing, number in
            ProceedingAnswer.Taken(
                number: number, state: code, stateName: try #require(try proceeding.state(code)).labels[language],
                day: "2026-12-16", standing: standing)
        }
        return ProceedingAnswer(
            line: try line(language, state: "REG", term: "open", isForked: true), law: "510", isClosed: false,
            steps: steps, grounds: [], next: [])
    }
}
