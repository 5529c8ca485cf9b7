import Contract
import Law
import LegalServices
import Testing

@testable import Node
@testable import NodeBase

/// Cursors and indexed lookups at a centre and a territory in this process.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct ListAndLookupTests {
    private static let officer = Caller(officer: "officer:a", basis: "case 1", purpose: "check")
    private let nodes: JoinedNodes

    /// Registers a road accident and five wanted notices.
    init() async throws {
        nodes = try await JoinedNodes()
        let edition = nodes.node.catalogue.newest
        let notice = try #require(edition.kind("WN-1")).example
        let notices = (1...5).map {
            notice.replacing("wn1-000004", with: "Wn1-\($0)").replacing(
                "263900031000017", with: "26-3900-0310-0010\($0)")
        }
        try await nodes.register(cards: [try #require(edition.kind("RA-1")).example] + notices)
        try await nodes.untilAccountsAreDerived()
    }

    private func page(
        _ operation: Contract.Operation, _ query: [String: String], at node: (any RunningNode)? = nil
    ) async throws -> ListPage {
        let call = ServiceCall(operation, query: query, caller: Self.officer)
        guard case .value(let page as ListPage) = try await (node ?? nodes.service).handlers.answer(call) else {
            throw ContractError("A page is expected.")
        }
        return page
    }

    private func pages(
        _ operation: Contract.Operation, _ query: [String: String], at node: (any RunningNode)? = nil
    ) async throws -> [[JSONValue]] {
        var query = query.merging(["limit": "2"]) { $1 }
        var pages: [[JSONValue]] = []
        repeat {
            let page = try await page(operation, query, at: node)
            pages.append(page.rows)
            query["after"] = page.next
        } while query["after"] != nil && pages.count < 20
        return pages
    }

    @Test func aRegisterIsFilteredCountedAndReadToItsEnd() async throws {
        for query in [["type": "3"], [:]] {
            let whole = try await page(.listAccounts, query).rows
            #expect(try await pages(.listAccounts, query).flatMap(\.self) == whole && whole.count >= 5)
        }
        let totals: [([String: String], UInt64)] = [
            (["territory": "kz-39", "open": "true", "from": "2020-01-01"], 5), (["territory": "KZ-75"], 0),
            (["to": "2020-01-01"], 0),
        ]
        for (filter, total) in totals {
            let query = filter.merging(["type": "3", "details": "true", "limit": "1"]) { $1 }
            #expect(try await page(.listAccounts, query).total == total)
        }
        for wrong in [["after": "1.zz.3"], ["territory": "KZ-00"], ["changed": "true", "open": "true"]] {
            await #expect(throws: NodeError.self) { try await page(.listAccounts, wrong) }
        }
        try await nodes.close()
    }

    @Test func aLookupNeedsNoScan() async throws {
        let searches: [(FirstDocument, [String?])] = [
            (.init(caseNumber: "№ 263900031000102"), ["Wn1-2"]), (.init(document: "WN1-3"), ["Wn1-3"]),
            (.init(caseNumber: "1"), []), (.init(document: "none"), []), (.init(numbers: ["1"]), []),
        ]
        for node in [nodes.service, nodes.node] as [any RunningNode] {
            for (search, expected) in searches {
                try await nodes.centre.until("the index finds \(search)") {
                    let found = try await node.records(RecordFilter(limit: 1, first: search, scanned: 0))
                    return found.records.map(\.document) == expected && found.next == nil
                }
            }
        }
        try await nodes.close()
    }

    @Test func anIDWithTooManySpellingsIsFoundByAScan() async throws {
        let id = "Almaty-Police-Notice-Seven"
        let notice = try #require(nodes.node.catalogue.newest.kind("WN-1")).example
        try await nodes.register(cards: [notice.replacing("wn1-000004", with: id)])
        let found = try await nodes.service.records(RecordFilter(limit: 9, first: .init(document: id.lowercased())))
        #expect(found.records.map(\.document) == [id])
        try await nodes.close()
    }

    @Test func eachSearchForAPlateIsOnOnePageOfTheAuditLog() async throws {
        for node in [nodes.service, nodes.node] as [any RunningNode] {
            for (plate, count) in [("777 авс 10", 1), ("123-KDA-39", 1), ("777ABC", 0)] {
                let call = ServiceCall(.findPlate, query: ["plate": plate], caller: Self.officer)
                #expect(try RecordListAnswer(json: await node.ask(call)).records.count == count)
            }
            let query = ["action": "record.list"]
            let whole = try await page(.showJournal, query, at: node).rows
            #expect(
                try await pages(.showJournal, query, at: node).reversed().flatMap(\.self) == whole && whole.count == 3)
        }
        try await nodes.close()
    }
}
