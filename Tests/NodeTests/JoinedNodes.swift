import CentreState
import Contract
import Storage
import Testing

@testable import Node
@testable import NodeBase

/// Centre and territory as real nodes in this process.
struct JoinedNodes {
    let centre: BadPeerTests.Centre
    let territory: CertificateTests.Territory
    let service: CentreService
    let node: TerritoryService

    /// - Parameter doesOwnWork: false for a centre at which a derivation never ends.
    init(doesOwnWork: Bool = true) async throws {
        centre = try await BadPeerTests.Centre(doesOwnWork: doesOwnWork)
        territory = try await CertificateTests.Territory(at: centre, name: "kz-39-1", territory: "KZ-39")
        try await territory.start()
        service = try #require(centre.node as? CentreService)
        node = try #require(territory.node as? TerritoryService)
        try await centre.untilConnected(node)
    }

    /// Registers cards at the territory, and waits until the centre has them.
    func register(cards: [String]) async throws {
        let count = try await service.records(RecordFilter(limit: 9)).records.count
        for card in cards {
            let outcome = try await node.submit(Array(card.utf8), kind: nil, caller: Caller(officer: "clerk"))
            guard case .registered = outcome else {
                Issue.record("refused: \(outcome)")
                throw BadPeerTests.Centre.Wrong()
            }
        }
        try await centre.until("the centre has the cards") {
            try await service.records(RecordFilter(limit: 9)).records.count == count + cards.count
        }
    }

    /// Waits until the centre has derived all accounts by its newest rules.
    func untilAccountsAreDerived() async throws {
        try await centre.until("no accounts are derived again") { try service.store.derivedPercent() == nil }
    }

    func close() async throws {
        try await territory.stop()
        try await centre.close()
    }
}
