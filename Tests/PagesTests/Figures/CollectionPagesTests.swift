import Contract
import Law
import Synchronization
import Testing

@testable import Pages

/// Pages on which analysts hand over electronic collections.
struct CollectionPagesTests {
    /// Node that notes the requests.
    private final class Desk: Asking {
        let figures: CountedNode
        let requests = Mutex<[CollectionRequest]>([])

        init(_ figures: CountedNode) { self.figures = figures }

        func ask(
            _ operation: Contract.Operation, names: [String: String], query: [String: String], body: JSONValue?
        ) async throws(ProblemAnswer) -> JSONValue {
            guard operation == .listCollections || operation == .changeCollections else {
                return try await figures.ask(operation, names: names, query: query, body: body)
            }
            if let body, let request = try? CollectionRequest(json: body) { requests.withLock { $0.append(request) } }
            func copy(_ recipients: [String], _ state: String) -> CollectionsAnswer.Copy {
                .init(
                    collection: "CRIME", period: "2026-Q3", recipients: recipients, number: 1, due: "2026-10-14",
                    state: state, isLate: state == "due")
            }
            return CollectionsAnswer(copies: [
                copy(["AP"], "due"), copy(["SC"], "taken"), copy(["MOJ", "NAB"], "unclear"),
            ]).json
        }
    }

    private let desk: Desk

    init() throws { desk = Desk(CountedNode(edition: try FormPageTests.edition.get(), counts: [200])) }

    private func visit(
        _ language: Language = .ru, as role: OfficerRole = .analyst, sending form: [FormField] = []
    ) -> Visit {
        var visit = desk.figures.visit(language, names: ["collection": "CRIME", "period": "2026-Q3"])
        visit.node = desk
        visit.form = form
        visit.visitor.role = role
        return visit
    }

    @Test(arguments: Language.allCases) func theListLeadsToTheRecipients(language: Language) async throws {
        guard case .page(_, let list, 200) = try await CollectionList().show(visit(language)),
            case .page(_, let page, 200) = try await CollectionOfPeriod().show(visit(language))
        else {
            Issue.record("the collections are no pages")
            return
        }
        #expect(list.text.contains("/\(language.rawValue)/collections/CRIME/2026-Q3\""))
        let head = Labels(en: "Collection", kk: "Жинақ", ru: "Сборник")[language]
        #expect(list.text.contains("<th scope=\"col\">\(head)</th>"))
        let late = Labels(en: "late", kk: "мерзімі өткен", ru: "просрочено")[language]
        #expect(list.text.contains(">\(late)</span>") && page.text.contains("<h1>\(late.capitalizedFirst): "))
        let recipients = desk.figures.edition.collections.recipients
        for code in ["AP", "SC", "MOJ", "NAB"] {
            let name = try #require(recipients.first { $0.code == code }).labels[language]
            #expect(page.text.contains(name), "\(name) is missing")
        }
        #expect(page.text.contains("name=\"recipient\" value=\"AP\""))
        #expect(!page.text.contains("name=\"recipient\" value=\"MOJ\""), "nobody gets one by a guess")
    }

    @Test func anOfficerMarksTheRecipientsWhomAnActNames() async throws {
        guard case .page(_, let page, 200) = try await CollectionOfPeriod().show(visit()) else {
            Issue.record("the collection is no page")
            return
        }
        #expect(page.text.contains("name=\"named\" value=\"MOJ\">") && page.text.contains("name=\"act\""))
        let fields = [("verb", "assign"), ("recipient", "AP"), ("named", "MOJ"), ("act", "order 45")]
        let sent = visit(sending: fields.map { FormField($0, $1) })
        #expect(try await CollectionOfPeriod().act(sent) == .redirect("/ru/collections/CRIME/2026-Q3"))
        let request = CollectionRequest(
            verb: "assign", collection: "CRIME", period: "2026-Q3", recipients: ["MOJ"], proof: "order 45")
        let requests = desk.requests.withLock { $0 }
        #expect(requests == [request])
    }

    @Test func theFileIsNotedWithItsDigest() async throws {
        let taken = visit(sending: [FormField("verb", "take")])
        guard case .file("CRIME_2026-Q3.xlsx", _, let bytes) = try await CollectionOfPeriod().act(taken) else {
            Issue.record("there is no file")
            return
        }
        let fields = [("verb", "confirm"), ("recipient", "SC"), ("proof", "letter 4-77")].map { FormField($0, $1) }
        #expect(
            try await CollectionOfPeriod().act(visit(sending: fields)) == .redirect("/ru/collections/CRIME/2026-Q3"))
        let requests = desk.requests.withLock { $0 }
        #expect(requests.map(\.proof) == [CollectionRequest.digest(of: bytes), "letter 4-77"])
        #expect(requests.map(\.recipients) == [[], ["SC"]])
    }

    @Test func aRefusalGivesTheReasonWithoutCommandsAndKeepsTheMarks() async throws {
        var figures = desk.figures
        figures.isPlaced = false
        var sent = visit(sending: [FormField("verb", "take"), FormField("recipient", "SC")])
        sent.node = Desk(figures)
        guard case .page(_, let page, 422) = try await CollectionOfPeriod().act(sent) else {
            Issue.record("the file was made")
            return
        }
        #expect(page.text.contains("не размещена") && !page.text.contains("`esep"))
        #expect(page.text.contains("value=\"SC\" checked>") && page.text.contains("value=\"AP\">"))
    }

    @Test func anAuditorOnlyReads() async throws {
        guard case .page(_, let page, 200) = try await CollectionOfPeriod().show(visit(as: .auditor)) else {
            Issue.record("the collection is no page")
            return
        }
        #expect(!page.text.contains("<form") && !page.text.contains("checkbox"))
    }
}
