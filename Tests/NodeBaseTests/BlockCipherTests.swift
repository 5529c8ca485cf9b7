import Law
import Records
import Storage
import TestSupport
import Testing
import Vault

@testable import NodeBase

struct BlockCipherTests {
    /// A restored machine can use a nonce twice, which only this cipher tolerates.
    @Test func newBlocksUseSIV() throws {
        let folder = try TemporaryFolder()
        defer { withExtendedLifetime(folder) {} }
        var tree = KeyTree(seed: SystemRandom.secret())
        var sealer = BlockSealer(
            author: AuthorNumber(4), tree: tree, salt: 1,
            leaves: try LeafCounter(keyring: try NodeKeyTests.keyring(in: folder)),
            dictionaries: BlockDictionaries(try Catalogue.embedded()))
        let block = try sealer.seal([Write(field: 101, place: 0, value: .text("text"))])
        let found = tree.leafKey(block.leaf)
        let key = try #require(found)
        let place = SealingContext(recordHigh: RecordID.none.high, recordLow: RecordID.none.low, author: 4, slot: 0)
        let packed = try Sealing.open(block.sealed, key: key, leaf: block.leaf, salt: 1, at: place)
        let again = try Sealing.seal(packed, key: key, leaf: block.leaf, salt: 1, at: place, cipher: .gcmSIV)
        #expect(again == block.sealed)
    }
}
