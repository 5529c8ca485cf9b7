import Foundation
import Records
import StoreFixtures
import Synchronization
import Testing
import Vault
import Wire

@testable import Storage

/// Damage in the keyring, the search index and the file of forms.
struct FileRepairTests {
    private let scratch: Scratch
    private var keyringPath: String { scratch.file("keyring.sqlite") }

    init() throws { scratch = try Scratch() }

    private static func draw(_ count: Int) -> [UInt8] { (0..<count).map { _ in UInt8.random(in: 0...255) } }

    private func keyring() throws -> Keyring {
        try Keyring(
            path: keyringPath, slot: scratch.file("epoch.slot"), owner: Fixture.owner, secret: [1],
            cost: KeyringTests.cost, draw: { Self.draw($0) })
    }

    private func repair() throws -> KeyringRepair {
        try KeyringRepair(
            path: keyringPath, slot: scratch.file("epoch.slot"), owner: Fixture.owner, secret: [1],
            draw: { Self.draw($0) })
    }

    private func content(_ path: String) throws -> Data { try Data(contentsOf: URL(fileURLWithPath: path)) }

    private func flip(_ offset: Int, in path: String) throws {
        var bytes = try content(path)
        bytes[offset] ^= 2
        try bytes.write(to: URL(fileURLWithPath: path))
    }

    /// Closes a keyring with a tree, a deleted key and two secrets, and returns its rows.
    private func fill() throws -> KeyringCopy {
        let ring = try keyring()
        defer { try? ring.close() }
        try ring.keepSpare(of: ["own"])
        try ring.plant(author: 4, seed: ring.drawSecret())
        try ring.puncture(author: 4, leaves: [9])
        try ring.store([7], name: "own")
        try ring.store([8], name: "shared")
        return try ring.copy { _ in true }
    }

    // MARK: Keyring

    @Test func noDamagedPageLosesAnOwnSecretOrHidesALoss() throws {
        let rows = try fill()
        #expect(try repair().salvage().damage == nil)
        var outcomes: Set<Bool> = []
        for start in stride(from: 0, to: try content(keyringPath).count, by: 4096) {
            try flip(start + 4_000, in: keyringPath)
            let found = try repair().salvage()
            #expect(found.damage != nil && found.secret("own") == [7], "offset \(start)")
            #expect(!found.isComplete || found.rows == rows, "offset \(start)")
            outcomes.insert(found.isComplete)
            try flip(start + 4_000, in: keyringPath)
        }
        #expect(outcomes == [false, true])
    }

    @Test func aKeyringIsOverwrittenOnlyAfterItsReplacementIsComplete() throws {
        let rows = try fill()
        let (before, link) = (try content(keyringPath), scratch.file("link"))
        try FileManager.default.linkItem(atPath: keyringPath, toPath: link)
        try KeyringRepair.mark(keyringPath)
        let repair = try repair()
        #expect(throws: StorageError.self) {
            try repair.replace { _ throws(StorageError) in throw .full(file: "draft") }
        }
        #expect(try content(keyringPath) == before)
        #expect(KeyringRepair.isMarked(keyringPath) && !SmallFile.exists(scratch.file("keyring.draft")))
        try repair.replace { new throws(StorageError) in _ = try new.merge(rows) }
        #expect(try content(link) == Data(count: before.count))
        #expect(!KeyringRepair.isMarked(keyringPath))
        let new = try keyring()
        let copy = try new.copy { _ in true }
        #expect(copy == rows)
        #expect(try new.leafKey(author: 4, leaf: 9) == nil)
    }

    @Test(arguments: [false, true]) func anInterruptedReplacementIsFinished(isOldFileDeleted: Bool) throws {
        let rows = try fill()
        try FileManager.default.moveItem(atPath: keyringPath, toPath: scratch.file("keyring.repaired"))
        if !isOldFileDeleted { try SmallFile.replace(keyringPath, with: [0, 0, 0]) }
        let copy = try keyring().copy { _ in true }
        #expect(copy == rows)
    }

    @Test func readingAKeyringKeepsItsDamagedLog() throws {
        let log = keyringPath + "-wal"
        _ = try fill()
        let ring = try keyring()
        for number: UInt32 in 5...7 { try ring.plant(author: number, seed: ring.drawSecret()) }
        let (file, frames) = (try content(keyringPath), try content(log))
        try ring.close()
        try file.write(to: URL(fileURLWithPath: keyringPath))
        try frames.write(to: URL(fileURLWithPath: log))
        try flip(200, in: log)
        let before = try content(log)
        // The keyring is released without `close`.
        _ = try Keyring(
            path: keyringPath, slot: scratch.file("epoch.slot"), owner: Fixture.owner, secret: [1], isReadOnly: true,
            draw: { Self.draw($0) })
        #expect(try repair().salvage().damage != nil)
        #expect(throws: StorageError.self) { try keyring() }
        #expect(try content(log) == before)
    }

    // MARK: Index

    /// Closes an index in which token 1 finds the number 5.
    private func fillIndex() throws -> String {
        let path = scratch.file("index.sqlite")
        let index = try NodeIndex(path: path, owner: Fixture.owner)
        try index.insert(
            [], terms: [NodeIndex.Term(token: Fixture.token(1), value: 5)],
            upTo: [LogAddress(author: AuthorNumber(4), index: 1)])
        try index.close()
        return path
    }

    /// Byte 4 of a page counts its rows. An index without runs once claimed to cover all entries.
    @Test func aDamagedPageOfTheIndexIsNeverAnEmptyLookup() throws {
        let path = try fillIndex()
        let intact = try content(path)
        for start in stride(from: 0, to: intact.count, by: IndexLimits.pageBytes) {
            try NodeIndex.remove(path: path)
            try intact.write(to: URL(fileURLWithPath: path))
            try flip(start + (start == 0 ? 104 : 4), in: path)
            let index = try NodeIndex(path: path, owner: Fixture.owner)
            if index.deletion == nil {
                let values = try? index.values(of: [Fixture.token(1)])
                #expect(values == [[5]] || index.isDeleted, "offset \(start)")
            } else {
                #expect(index.indexedUpTo(AuthorNumber(4)) == 0)
            }
            try index.close()
        }
    }

    @Test func aFindingOfTheScanDeletesTheIndex() throws {
        let path = try fillIndex()
        let index = try NodeIndex(path: path, owner: Fixture.owner)
        try flip(2 * IndexLimits.pageBytes + 4, in: path)
        #expect(throws: StorageError.self) { try index.file.checkAllPages() }
        #expect(throws: StorageError.self) { try index.work() }
        #expect(index.isDeleted && !SmallFile.exists(path))
        #expect(throws: StorageError.self) { try index.values(of: [Fixture.token(2)]) }
        try index.close()
    }

    @Test func aListedRunWithoutItsBlockIsDamage() throws {
        let index = try NodeIndex(path: try fillIndex(), owner: Fixture.owner)
        try index.file.transaction { try $0.execute("DELETE FROM blocks") }
        #expect(throws: StorageError.self) { try index.values(of: [Fixture.token(1)]) }
        #expect(index.isDeleted)
    }

    @Test func damageOfTheStoreLeavesTheIndex() throws {
        let index = try NodeIndex(path: try fillIndex(), owner: Fixture.owner)
        let damage = StorageError.damaged(file: "store.sqlite", what: "a page")
        index.makeStoreDurable = { () throws(StorageError) in throw damage }
        try index.insert([], upTo: [LogAddress(author: AuthorNumber(4), index: 2)], endsLot: true)
        #expect(throws: damage) { try index.work() }
        #expect(!index.isDeleted)
    }

    // MARK: Forms

    private final class Findings: Sendable {
        let count = Mutex(0)
    }

    @Test(arguments: [false, true]) func damagedFormsAreReportedAndReplaced(isRunning: Bool) throws {
        let (path, ring, findings) = (scratch.file("forms.sqlite"), try keyring(), Findings())
        func open() throws -> FormFile {
            try FormFile(path: path, owner: Fixture.owner, keyring: ring) { _ in findings.count.withLock { $0 += 1 } }
        }
        let first = try open()
        try first.keep([1], number: 1, acts: 0, until: 900)
        try first.close()
        let running = try isRunning ? open() : nil
        try flip(2 * 4096 + 4, in: path)
        let file = try running ?? open()
        _ = try file.checkPages(from: 1, count: 10)
        try file.keep([2], number: 2, acts: 0, until: 900)
        #expect(try file.all(acts: 0, now: 0) == [2: [2]])
        let count = findings.count.withLock { $0 }
        #expect(count == 1)
    }
}
