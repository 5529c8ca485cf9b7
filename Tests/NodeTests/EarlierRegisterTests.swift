import Contract
import Law
import Records
import StoreBase
import TerritoryShard
import Testing

@testable import Admin
@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Cards of an earlier register, at real nodes in this process.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct EarlierRegisterTests {
    private static let sender = "POL-KZ-39"

    @Test func aCardOfAnEarlierRegisterIsFoundByItsOldNumberWithoutASearchOfAllCards() async throws {
        let centre = try await BadPeerTests.Centre()
        let territory = try await CertificateTests.Territory(at: centre, name: "kz-39-1", territory: "KZ-39")
        try await territory.start()
        let service = try #require(centre.node as? CentreService)
        let node = try #require(territory.node as? TerritoryService)
        let today = SystemClock.today
        try await service.decisions.decide(
            [.earlierRegister(sender: Self.sender, until: today)],
            ActRequest(number: "17-o", date: today, basis: "Order 17"), Caller(officer: "operator"))
        try await centre.until("the territory knows the decision") {
            node.law.current.senders.sendersOfEarlierRegisters == [Self.sender]
        }
        let example = try #require(node.catalogue.newest.kind("WN-1")).example
        var numbers: [String] = []
        for count in 1...4 {
            let document = example.replacing("wn1-000004", with: "2010-\(count)")
            let outcome = try await node.submit(Array(document.utf8), kind: nil, caller: Caller(officer: "clerk"))
            guard case .registered(let number, let warnings) = outcome else {
                Issue.record("refused: \(outcome)")
                return
            }
            #expect(!warnings.contains { $0.code == "V006" })
            numbers.append(number)
        }
        try await centre.until("the centre knows all of them") {
            try await service.records(RecordFilter(limit: 9)).records.count == 4
        }
        for sender in [nil, Self.sender] {
            var filter = RecordFilter(limit: 9)
            // A search would find the first card only on a later page.
            filter.scanned = 1
            filter.isNewestFirst = true
            filter.first = FirstDocument(sender: sender, document: "2010-1")
            for page in [try await node.records(filter), try await service.records(filter)] {
                #expect(page.records.map(\.provisional) == [numbers[0]])
                #expect(page.next == nil, "the index has the documents of every sender")
            }
        }
        try await territory.stop()
        try await centre.close()
    }
}
