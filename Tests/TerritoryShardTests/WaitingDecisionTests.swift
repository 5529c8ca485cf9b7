import Foundation
import Law
import Records
import Roles
import Storage
import StoreBase
import StoreFixtures
import TerritoryShard
import Testing
import Vault
import Wire

/// Decisions that a territory's previous program has stored without applying them.
struct WaitingDecisionTests {
    private let scratch: Scratch
    private let authority: SenderPrivateKey
    private static let from = Day(year: 2031, month: 3, day: 1)

    init() throws {
        scratch = try Scratch()
        // PKCS #8 of an Ed25519 key.
        let prefix = try #require(Hex.decode("302e020100300506032b657004220420"))
        let text = Data(prefix + [UInt8](repeating: 5, count: 32)).base64EncodedString()
        authority = try SenderPrivateKey(pem: "-----BEGIN PRIVATE KEY-----\n\(text)\n-----END PRIVATE KEY-----\n")
    }

    /// Stores an edition as a program does that cannot load it.
    private func storeRefusedEdition(isSigned: Bool) throws {
        var source = try #require(EditionSource.embedded().last)
        source.from = Self.from
        var decision = Decision(
            act: Decision.Act(number: "1", date: Self.from, basis: "Order 1", officer: "operator"),
            matter: .editionEnacted(source.text))
        let cluster = isSigned ? Fixture.seat.cluster : []
        decision.signature = authority.signature(over: DecisionCodec.signed(decision, cluster: cluster))
        let at = LogAddress(author: .centre, index: 6)
        let bytes = EntryCodec.encode(Entry(stamp: Stamp(bits: 6), seen: 0, body: .control(.decision(decision))))
        let store = try StoreBench(scratch).store
        var turn = TerritoryTurn()
        turn.taken = [.decision(at: at, bytes: bytes, decision)]
        turn.state = store.recovered
        try store.commit(turn)
        try store.mark([(at, "the edition has an unknown member")])
        try store.close()
    }

    private func start() throws -> (hasEdition: Bool, keepsIndex: Bool) {
        let index = scratch.file("index.sqlite")
        try NodeIndex(path: index, owner: Fixture.owner).close()
        let store = try StoreBench(scratch).store
        defer { try? store.close() }
        let law = LawInForce(
            NationLaw(
                catalogue: try Catalogue.embedded(), cluster: Fixture.seat.cluster, authorities: [authority.publicKey]))
        _ = try store.restore(law, index: index)
        return (law.catalogue.newest.from == Self.from, SmallFile.exists(index))
    }

    @Test func anEditionTakesEffectAfterTheUpgradeAndTheIndexIsRebuiltOnce() throws {
        try storeRefusedEdition(isSigned: true)
        #expect(try start() == (true, false))
        #expect(try start() == (true, true))
    }

    @Test func anEditionWithAWrongSignatureNeverTakesEffect() throws {
        try storeRefusedEdition(isSigned: false)
        #expect(try start() == (false, true))
    }
}
