import Contract
import Foundation
import Law
import Testing

@testable import Pages

struct QueryPageTests {
    @Test func aCountLinksToItsCardsAndAnUnknownOneIsADash() async throws {
        var answer = QueryAnswer()
        (answer.groups, answer.figures) = ([.init(name: "body", label: "Body")], [.init(name: "value", label: "Cards")])
        answer.rows = [("=A, <b>", JSONValue.integer(7)), ("B", .null)].map { code, value in
            var row = QueryAnswer.Row()
            (row.codes, row.labels, row.value) = ([code], [code], value)
            return row
        }
        var desk = try ClerkDesk(answers: [.runQuery: answer.json])
        desk.role = .supervisor
        let reply = try await QueryPage().show(desk.visit("query", query: ["kind": "IN-1", "by1": "body"]))
        guard case .page(_, let page, 200) = reply else { throw ContractError("no page") }
        #expect(page.text.contains("=A, &lt;b&gt;") && page.text.contains("B</th><td>–</td>"))
        let link = try #require(page.text.firstMatch(of: /href="([^"]+)">7</)).1.replacing("&amp;", with: "&")
        let items = try #require(URLComponents(string: String(link))?.queryItems)
        let request = try QueryRequest(address: Dictionary(items.map { ($0.name, $0.value ?? "") }) { $1 })
        #expect(request.kind == "IN-1" && request.where.map { QueryCondition($0)?.values } == [["=A, <b>"]])
        #expect(answer.csv.hasSuffix("\"'=A, <b>\",7,,\r\nB,B,,,\r\n"))
    }

    @Test func theFiguresOfAFormLinkToCardsOnlyForRolesThatMayListThem() async throws {
        let node = try CountedNode(edition: FormPageTests.edition.get(), counts: [200])
        for role in [OfficerRole.supervisor, .analyst] {
            var visit = node.visit(.en, names: ["form": "1-M", "period": "2026-11"])
            visit.visitor.role = role
            guard case .page(_, let page, _) = try await FormOfPeriod().show(visit) else {
                throw ContractError("no page")
            }
            let link = "query/cards?indicator=1M.01&amp;kind=1-M&amp;period=2026-11\">23,000</a>"
            #expect(page.text.contains(link) == (role == .supervisor))
        }
    }
}
