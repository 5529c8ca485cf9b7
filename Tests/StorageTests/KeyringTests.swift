import Foundation
import Records
import Roles
import Storage
import StoreBase
import StoreFixtures
import TerritoryShard
import Testing
import Uplink
import Vault

@Suite struct KeyringTests {
    static let cost = EpochSlot.Cost(logRounds: 10, blockSize: 8, parallelism: 1)

    @Test func allKeysSurviveAReopening() throws {
        let scratch = try Scratch()
        let ring = try open(scratch)
        let seed = try secret(1)
        try ring.plant(author: 4, seed: seed)
        try ring.grant([(author: 9, leaf: 70, key: try secret(2))])
        let index = try ring.lastingSecret("index")
        #expect(try ring.lastingSecret("index") == index)
        try ring.close()
        let again = try open(scratch)
        var whole = KeyTree(seed: seed)
        #expect(try again.leafKey(author: 4, leaf: 12_345) == whole.leafKey(12_345))
        #expect(try again.leafKey(author: 9, leaf: 70) == secret(2))
        #expect(try again.leafKey(author: 9, leaf: 71) == nil)
        #expect(try again.lastingSecret("index") == index)
        #expect(try again.trees().map(\.author) == [4, 9])
        #expect(try again.authors() == [4, 9])
    }

    @Test func copiedKeysAreEqualAndLackDeletedLeaves() throws {
        let (scratch, other) = (try Scratch(), try Scratch())
        let ring = try open(scratch)
        try ring.plant(author: 4, seed: try secret(1))
        try ring.plant(author: 6, seed: try secret(2))
        try ring.puncture(author: 4, leaves: [1_000])
        try ring.store([1, 2], name: "authority")
        try ring.store([3], name: "index")
        let copy = try ring.copy { $0 == "authority" }
        let far = try open(other)
        try far.plant(author: 6, seed: try secret(9))
        #expect(try far.merge(copy) == [4])
        #expect(try far.merge(copy) == [])
        #expect(try far.leafKey(author: 4, leaf: 1_000) == nil)
        #expect(try far.leafKey(author: 4, leaf: 1_001) == ring.leafKey(author: 4, leaf: 1_001))
        // An existing tree is not replaced.
        #expect(try far.leafKey(author: 6, leaf: 5) != ring.leafKey(author: 6, leaf: 5))
        #expect(try far.secret("authority") == [1, 2])
        #expect(try far.secret("index") == nil)
    }

    @Test func aDeletedLeafKeyNeverReturns() throws {
        let scratch = try Scratch()
        let ring = try open(scratch)
        try ring.plant(author: 4, seed: try secret(1))
        let lost = try #require(try ring.leafKey(author: 4, leaf: 1_000))
        let kept = try ring.leafKey(author: 4, leaf: 1_001)
        try ring.puncture(author: 4, leaves: [1_000, 5])
        #expect(try ring.leafKey(author: 4, leaf: 1_000) == nil)
        #expect(try ring.leafKey(author: 4, leaf: 5) == nil)
        #expect(try ring.leafKey(author: 4, leaf: 1_001) == kept)
        try ring.grant([(author: 4, leaf: 1_000, key: lost)])
        #expect(try ring.leafKey(author: 4, leaf: 1_000) == nil)
        #expect(throws: StorageError.self) { try ring.plant(author: 4, seed: try secret(1)) }
    }

    @Test func replacedKeysSurviveAReopeningAndDeletedOnesStayDeleted() throws {
        let scratch = try Scratch()
        let ring = try open(scratch)
        try ring.plant(author: 4, seed: try secret(1))
        let later: UInt64 = 1 << 39
        let (kept, known) = (try ring.leafKey(author: 4, leaf: 7), try ring.leafKey(author: 4, leaf: later))
        try ring.puncture(author: 4, leaves: [5, later + 1])
        let node = KeyNode(replacing: 4, number: 1, from: try secret(2))
        #expect(try ring.replace(by: [(author: 4, node: node)]))
        #expect(try !ring.replace(by: [(author: 9, node: node)]), "this keyring has no tree of author 9")
        try ring.close()
        let again = try open(scratch)
        #expect(try again.leafKey(author: 4, leaf: 7) == kept)
        let replaced = try again.leafKey(author: 4, leaf: later)
        #expect(replaced != nil && replaced != known)
        for leaf in [5, later + 1] { #expect(try again.leafKey(author: 4, leaf: leaf) == nil) }
    }

    @Test func aRestoredKeyringGetsLaterSeatsAndAuthoritiesButNoDeletedKey() throws {
        let scratches = (try Scratch(), try Scratch())
        let (centre, restored) = (try open(scratches.0), try open(scratches.1))
        for ring in [centre, restored] { try ring.plant(author: 4, seed: try secret(1)) }
        for author in [5, 6] as [UInt32] { try centre.plant(author: author, seed: try secret(UInt8(author))) }
        for number in [1, 2] as [UInt8] {
            _ = try centre.replace(by: [(4, KeyNode(replacing: 4, number: number, from: try secret(10 + number)))])
        }
        let (first, second): (UInt64, UInt64) = (1 << 39, 3 << 38)
        try restored.puncture(author: 4, leaves: [first + 1])
        try restored.puncture(author: 5, leaves: [1])
        try restored.grant([(6, 0, try #require(try centre.leafKey(author: 6, leaf: 0)))])
        try restored.complete(with: try centre.trees().flatMap { author, tree in tree.nodes.map { (author, $0) } })
        for author in [4, 5, 6] as [UInt32] {
            for leaf in [0, first, second] {
                let key = try #require(try centre.leafKey(author: author, leaf: leaf))
                #expect(try restored.leafKey(author: author, leaf: leaf) == key, "\(author), \(leaf)")
            }
        }
        #expect(try restored.leafKey(author: 4, leaf: first + 1) == nil)
        #expect(try restored.leafKey(author: 5, leaf: 1) == nil)
    }

    @Test func aWrongOperatorSecretOpensNothing() throws {
        let scratch = try Scratch()
        try open(scratch).close()
        #expect(throws: StorageError.wrongSecret(file: scratch.file("epoch.slot"))) {
            try open(scratch, secret: [9, 9])
        }
        try FileManager.default.removeItem(atPath: scratch.file("epoch.slot"))
        let error = try #require(throws: StorageError.self) { try open(scratch) }
        #expect(error.isFatal, "a keyring without its slot is not given a new epoch: \(error)")
    }

    @Test func theImageOfAnOpenKeyringHasItsLastKeys() throws {
        let (scratch, other) = (try Scratch(), try Scratch())
        let ring = try open(scratch)
        try ring.plant(author: 4, seed: try secret(1))
        try ring.plant(author: 9, seed: try secret(2))
        try Data(try ring.image()).write(to: URL(fileURLWithPath: other.file("keyring.sqlite")))
        try FileManager.default.copyItem(atPath: scratch.file("epoch.slot"), toPath: other.file("epoch.slot"))
        let copy = try open(other)
        #expect(try copy.plantedAuthors() == [4, 9])
        #expect(try copy.leafKey(author: 9, leaf: 5) == ring.leafKey(author: 9, leaf: 5))
    }

    @Test func noFileContainsAKeyInClear() throws {
        let scratch = try Scratch()
        let ring = try open(scratch)
        let seed = try secret(1)
        try ring.plant(author: 4, seed: seed)
        let leaf = try #require(try ring.leafKey(author: 4, leaf: 3))
        try ring.puncture(author: 4, leaves: [3])
        try ring.store([UInt8](repeating: 0xAB, count: 40), name: "authority")
        let bytes = Data(try scratch.bytes())
        for marker in [seed.bytes, leaf.bytes, [UInt8](repeating: 0xAB, count: 40)] {
            #expect(bytes.range(of: Data(marker)) == nil)
        }
    }

    /// A machine that was restored with its memory had used the number of another person's destroyed block again.
    @Test func anAdoptedEntryGetsItsDeletedKeyFromTheOtherCopy() throws {
        let (scratch, other) = (try Scratch(), try Scratch())
        var copy = try StoreBench(other)
        _ = try copy.submit([Fixture.draft(0), Fixture.draft(1)])
        try copy.store.close()
        copy = try StoreBench(other)
        var seat = Fixture.seat
        (seat.author, seat.seat) = (AuthorNumber(9), 2)
        let heir = try StoreBench(
            scratch, seat: seat, formers: [FormerLog(author: 4, seat: 1, last: 0, told: 0)])
        #expect(try heir.store.adopt(copy.store, isTrial: false).count == 2)

        let (own, others) = (try open(scratch), try open(other))
        for ring in [own, others] { try ring.plant(author: 4, seed: try secret(1)) }
        #expect(try heir.store.aside.blocksWithoutKey(in: own).isEmpty)
        let leaf = try #require(Fixture.draft(1).blocks.first).leaf
        try own.puncture(author: 4, leaves: [leaf, 77])
        let lost = try heir.store.aside.blocksWithoutKey(in: own)
        #expect(lost.map(\.leaf) == [leaf], "no entry needs the other one")
        try own.regain(lost, from: others)
        #expect(try own.leafKey(author: 4, leaf: leaf) == others.leafKey(author: 4, leaf: leaf))
        #expect(try own.leafKey(author: 4, leaf: 77) == nil)
        try own.puncture(author: 4, leaves: [leaf])
        #expect(try own.leafKey(author: 4, leaf: leaf) == nil)
    }

    private func secret(_ byte: UInt8) throws -> Secret {
        try #require(Secret([UInt8](repeating: byte, count: Secret.byteCount)))
    }

    private func open(_ scratch: Scratch, secret: [UInt8] = [1, 2, 3]) throws -> Keyring {
        try Keyring(
            path: scratch.file("keyring.sqlite"), slot: scratch.file("epoch.slot"), owner: Fixture.owner,
            secret: secret, cost: Self.cost,
            draw: { count in (0..<count).map { _ in UInt8.random(in: 0...255) } })
    }
}
