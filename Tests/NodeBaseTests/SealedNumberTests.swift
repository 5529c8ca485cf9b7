import Law
import Records
import Roles
import Storage
import StoreBase
import TerritoryShard
import TestSupport
import Testing
import Vault
import Wire

@testable import NodeBase

/// Numbers of cases and court acts in new entries. Courts publish their acts under these numbers.
struct SealedNumberTests {
    private static let now: UInt64 = 1_797_724_800_000
    private let folder: TemporaryFolder

    init() throws {
        folder = try TemporaryFolder()
    }

    @Test func onlyKeysOpenTheNumbers() throws {
        let catalogue = try Catalogue.embedded()
        let (author, secret) = (AuthorNumber(4), SystemRandom.secret())
        let dictionaries = BlockDictionaries(catalogue)
        var drafter = Drafter(
            law: NationLaw(catalogue: catalogue, cluster: [UInt8](repeating: 3, count: 16), authorities: []),
            sealer: BlockSealer(
                author: author, tree: KeyTree(seed: secret), salt: 1,
                leaves: try LeafCounter(keyring: try NodeKeyTests.keyring(in: folder)), dictionaries: dictionaries),
            blind: BlindIndexKey(secret), territory: "KZ-39")
        let example = Array(try #require(catalogue.newest.kind("CT-1")).example.utf8)
        let reading = example.withUnsafeBufferPointer {
            drafter.draft($0, kind: nil, receivedMilliseconds: Self.now)
        }
        guard case .drafted(.draft(let draft, _, warnings: _)) = reading else {
            Issue.record("the example was refused: \(reading)")
            return
        }
        let entry = DocumentEntry(
            act: draft.act, record: draft.record, kind: draft.kind, edition: draft.edition,
            number: Serial(year: 2026, serial: 1), sender: draft.sender, document: draft.document,
            writes: draft.writes, blocks: draft.blocks)
        let stamp = Stamp(milliseconds: Self.now)
        let stored = EntryCodec.encode(Entry(stamp: stamp, seen: 0, body: .document(entry)))
        let numbers = ["263900031000017", "3910-26-00-1/204"]
        for number in numbers {
            let place = stored.firstRange(of: Array(number.utf8))
            #expect(place == nil, "\(number)")
        }

        let opener = BlockOpener(
            dictionaries: dictionaries, trees: [(author: author.number, tree: KeyTree(seed: secret))])
        let at = LogAddress(author: author, index: 1)
        let opened = opener.open(entry, at: at, salt: 1).flatMap(\.writes)
        let texts = (entry.writes + opened).compactMap { $0.value?.plainText }
        #expect(numbers.allSatisfy { texts.contains($0) })
        let listed = FirstDocument(entry, opened: opener.numbers(in: entry, at: at) { 1 }, at: stamp, catalogue)
        #expect(listed.caseNumber == numbers[0], "lists show the case")
    }
}
