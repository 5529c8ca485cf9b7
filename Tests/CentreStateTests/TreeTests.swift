import CentreState
import Foundation
import Records
import Roles
import Storage
import Testing
import Vault
import Wire

/// Tree over all logs in the centre's store.
struct TreeTests {
    private let fixture: CentreFixture
    private let almaty: TestTerritory
    private let shymkent: TestTerritory

    init() throws {
        fixture = try CentreFixture(isStarted: false)
        almaty = try fixture.seat("KZ-75")
        shymkent = try fixture.seat("KZ-79")
    }

    /// Opens the store as one of the first release, which had no tree.
    private func beginTree() throws {
        try fixture.upgrade(from: 1)
    }

    /// Lets both territories and the centre write `count` entries each, in batches of several.
    private func write(_ count: Int) throws {
        for round in 0..<count {
            for territory in [almaty, shymkent] {
                territory.append(.control(.started(nonceSalt: UInt64(round), software: "test")))
                if round % 3 == 2 || round == count - 1 { try fixture.send(territory) }
            }
            try look("person.find", position: 1)
        }
    }

    private func look(_ action: String, position: UInt64) throws {
        let access = AccessEntry(officer: "o", action: action, subjects: [], position: position, block: nil)
        try fixture.own(.access(access))
    }

    private func present() throws -> (size: UInt64, root: Digest) { try #require(try fixture.store.tree.present()) }

    @Test func everyEntryIsProvenInEveryLaterTree() throws {
        try write(2)
        try beginTree()
        try write(4)
        let first = try present()
        try write(100)
        let second = try present()
        #expect(second.size > 300, "the store has computed tiles")
        for (author, from) in [(almaty.author, 5), (shymkent.author, 5), (.centre, 9)] as [(AuthorNumber, UInt64)] {
            let last = try #require(try fixture.store.tree.lastEntry(of: author, in: second.size))
            for index in from...last.index {
                let proof = try #require(
                    try fixture.store.tree.proof(
                        of: LogAddress(author: author, index: index), in: second.size, since: first.size))
                #expect(proof.leaf.index == index && proof.leaf.author == author.number)
                #expect(
                    MerkleTree.root(ofLeaf: proof.leaf.hash, at: proof.place, in: second.size, path: proof.path)
                        == second.root)
                #expect(MerkleTree.isGrowth(from: first, to: second, proof: proof.growth))
            }
        }
        #expect(try fixture.store.tree.root(of: first.size) == first.root)
    }

    @Test func everyEntryOfANewStoreHasALeafOfItsOwn() throws {
        try write(5)
        let size = try present().size
        for author in [AuthorNumber.centre, almaty.author] {
            for index in 1...6 as ClosedRange<UInt64> {
                let proof = try fixture.store.tree.proof(of: LogAddress(author: author, index: index), in: size)
                #expect(proof?.leaf.index == index)
            }
        }
    }

    @Test func entriesFromBeforeTheTreeAreCoveredAsAWhole() throws {
        try write(5)
        try beginTree()
        try write(1)
        let tree = fixture.store.tree
        // The log began with one entry, and five followed.
        let last = LogAddress(author: almaty.author, index: 6)
        for index in 1...5 as ClosedRange<UInt64> {
            #expect(try tree.place(of: LogAddress(author: almaty.author, index: index)) == .coveredBy(last))
        }
        let places = try (6...7 as ClosedRange<UInt64>).map {
            try tree.place(of: LogAddress(author: almaty.author, index: $0))
        }
        #expect(places.allSatisfy { if case .leaf? = $0 { true } else { false } }, "\(places)")
        #expect(try tree.place(of: LogAddress(author: almaty.author, index: 8)) == nil)
        #expect(try tree.place(of: LogAddress(author: AuthorNumber(99), index: 1)) == nil)
    }

    @Test func votersWithOtherTransactionsHaveTheSameTree() throws {
        try write(93)
        let wanted = try fixture.store.check.stateDigests().tables.filter {
            ["leaf", "tile", "chain"].contains($0.name)
        }
        #expect(wanted.count == 3)
        for (group, restarts) in [(1, false), (7, true), (1_000, false)] {
            let other = try CentreFixture(isStarted: false)
            try other.replay(fixture.history, inGroupsOf: group, reopening: restarts)
            let found = try other.store.check.stateDigests().tables
            for (name, digest) in wanted {
                #expect(found.first { $0.name == name }?.digest == digest, "\(name), groups of \(group)")
            }
        }
    }

    /// Rewrites an entry in a copy of the store, with all digests and hashes that depend on it.
    @Test func aRewrittenLogDoesNotContinueAnEarlierHead() throws {
        try write(10)
        let kept = try present()
        try write(10)
        let honest = try present()
        let tree = fixture.store.tree
        let entries = try fixture.store.entries(of: almaty.author, from: 1, maximumBytes: 1 << 20)
        var chain = LogChain.genesis(cluster: CentreFixture.cluster, author: almaty.author.number)
        var changes: [String] = []
        for (offset, entry) in entries.enumerated() {
            let at = LogAddress(author: almaty.author, index: UInt64(offset + 1))
            // The text "test" of the fourth entry becomes "tesu". The entry stays readable.
            var bytes = entry
            if offset == 3, let last = bytes.indices.last { bytes[last] += 1 }
            chain.extend(bytes)
            let leaf = LogLeaf(author: almaty.author.number, index: at.index, digest: chain.digest)
            guard case .leaf(let place)? = try tree.place(of: at) else { continue }
            changes += [
                "UPDATE archive SET bytes = x'\(Hex.encode(bytes))' WHERE at = \(at.packed)",
                "UPDATE chain SET digest = x'\(chain.digest.hex)' WHERE at = \(at.packed)",
                "UPDATE leaf SET hash = x'\(leaf.hash.hex)' WHERE n = \(place)",
            ]
        }
        let author = almaty.author.number
        changes.append("UPDATE author SET digest = x'\(chain.digest.hex)' WHERE number = \(author)")
        try fixture.reopen { try fixture.damage(changes.joined(separator: ";")) }

        #expect(try fixture.store.check.archive().holds, "the store agrees with itself")
        let forged = try present()
        #expect(forged.size == honest.size && forged.root != honest.root)
        let proof = try #require(
            try fixture.store.tree.proof(
                of: LogAddress(author: almaty.author, index: 5), in: forged.size, since: kept.size))
        #expect(!MerkleTree.isGrowth(from: kept, to: forged, proof: proof.growth))
    }

    @Test func aChangedEntryHasNoProof() throws {
        try write(10)
        let size = try present().size
        let at = LogAddress(author: almaty.author, index: 5)
        #expect(try fixture.store.tree.proof(of: at, in: size) != nil)
        // The text "test" of the entry becomes "tesu". The entry stays readable.
        let changed = "CAST(substr(bytes, 1, length(bytes) - 1) || x'75' AS BLOB)"
        try fixture.reopen { try fixture.damage("UPDATE archive SET bytes = \(changed) WHERE at = \(at.packed)") }
        #expect(throws: StorageError.self) { try fixture.store.tree.proof(of: at, in: size) }
    }

    @Test func onlyAnswersToASignedHeadAreListed() throws {
        try write(2)
        let size = try present().size
        func answer(_ action: String, _ position: UInt64) {
            almaty.append(
                .access(AccessEntry(officer: "", action: action, subjects: [], position: position, block: nil)))
        }
        answer(TreeHeadAction.cosigned, size)
        answer(TreeHeadAction.signed, size + 1_000)
        try fixture.send(almaty)
        #expect(try fixture.store.tree.heads(limit: 9).isEmpty, "a territory cannot sign for the centre")
        try look(TreeHeadAction.signed, position: size)
        answer(TreeHeadAction.cosigned, size)
        answer(TreeHeadAction.cosigned, size + 1)
        try fixture.send(almaty)
        try look(TreeHeadAction.signed, position: size + 5)
        let heads = try fixture.store.tree.heads(limit: 9)
        #expect(heads.map(\.size) == [size + 5, size])
        #expect(heads.map(\.answers.count) == [0, 1])
    }

    @Test func aHeadThatTheCentreSignedTwiceHasNoAnswerOfTheCentre() throws {
        try write(2)
        let size = try present().size
        for _ in 0..<2 { try look(TreeHeadAction.signed, position: size) }
        almaty.append(
            .access(
                AccessEntry(officer: "", action: TreeHeadAction.cosigned, subjects: [], position: size, block: nil)))
        try fixture.send(almaty)
        let heads = try fixture.store.tree.heads(limit: 9)
        #expect(heads.map(\.size) == [size] && heads.first?.answers.map(\.author) == [almaty.author])
    }
}
