import Law
import Records
import Storage
import TestSupport
import Testing
import Vault
import Wire

@testable import NodeBase

/// The cipher of blocks across an upgrade.
struct BlockCipherTests {
    @Test(arguments: [DocumentAct.register, .correct])
    func blocksUseSIVAfterTheRaiseAndReachOlderTerritoriesWithGCM(act: DocumentAct) throws {
        let (folder, level) = (try TemporaryFolder(), LevelInForce(.fifth))
        defer { withExtendedLifetime(folder) {} }
        let (author, catalogue) = (AuthorNumber(4), try Catalogue.embedded())
        var tree = KeyTree(seed: SystemRandom.secret())
        var sealer = BlockSealer(
            author: author, tree: tree, salt: 1, leaves: try LeafCounter(keyring: try NodeKeyTests.keyring(in: folder)),
            dictionaries: BlockDictionaries(catalogue), level: level)
        var document = DocumentEntry(
            act: act, record: RecordID(high: 1, low: 2), kind: "CT-1", edition: catalogue.newest.from,
            number: Serial(year: 2026, serial: 1), sender: "MVD", document: "D1", writes: [], blocks: [])
        let plain = BlockPlain(writes: [Write(field: 101, place: 0, value: .text("text"))])
        for slot in UInt16(0)...2 {
            document.blocks.append(try sealer.reseal(plain, slot: slot, of: document))
            level.raise(to: .sixth)
        }
        let keys = document.blocks.compactMap { tree.leafKey($0.leaf) }
        func ciphers(of entry: DocumentEntry) throws -> [Sealing.Cipher?] {
            try zip(entry.blocks, keys).map { block, key in
                let place = SealingContext(
                    recordHigh: entry.bound.high, recordLow: entry.bound.low, author: author.number, slot: block.slot)
                let packed = try Sealing.open(block.sealed, key: key, leaf: block.leaf, salt: 1, at: place)
                return try Sealing.Cipher.allCases.first {
                    try Sealing.seal(packed, key: key, leaf: block.leaf, salt: 1, at: place, cipher: $0) == block.sealed
                }
            }
        }
        #expect(try ciphers(of: document) == [.gcm, .gcmSIV, .gcmSIV])

        // The key of the last block is destroyed.
        let foreign = ForeignEntry(
            at: LogAddress(author: author, index: 1),
            bytes: EntryCodec.encode(Entry(stamp: Stamp(milliseconds: 1), seen: 0, body: .document(document))),
            nonceSalt: 1, granted: zip(document.blocks, keys.dropLast()).map { .init(leaf: $0.leaf, key: $1) })
        let notice = DownlinkItem.notice(Notice(code: "code", text: "text")).encoded()
        let items = DownlinkItem.resealedWithGCM([DownlinkItem.entry(foreign).encoded(), notice])
        guard case .entry(let sent) = try DownlinkItem(decoding: items[0]),
            case .document(let received) = try EntryCodec.decode(sent.bytes, at: .first).body
        else {
            Issue.record("the item is no document")
            return
        }
        #expect(try ciphers(of: received) == [.gcm, .gcm, .gcmSIV])
        #expect(items.last == notice)
    }
}
