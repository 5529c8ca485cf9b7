import Contract
import Foundation
import NodeBase
import Replication
import TestSupport
import Testing

/// Writing of backups: pieces, references to earlier backups, and deletion.
@Suite struct BackupTests {
    private let bench: BackupBench
    private var store: PieceStore

    init() throws {
        bench = try BackupBench()
        store = try PieceStore(bench.scratch.path("store"), pieces: 12, rest: 100)
    }

    @Test mutating func aSecondBackupHoldsOnlyTheChangedPieces() throws {
        let first = try bench.backUp(store.path, position: 1)
        #expect(first.bytes == UInt64(store.bytes.count) && first.uses == [])
        #expect(first.newBytes > UInt64(12 * PieceStore.pieceBytes))
        try store.change(piece: 7)
        try store.grow(by: 5_000)
        let second = try bench.backUp(store.path, position: 2)
        #expect(second.uses == [first.number])
        #expect((UInt64(PieceStore.pieceBytes)..<UInt64(2 * PieceStore.pieceBytes)).contains(second.newBytes))
        #expect(try bench.folder.content().backups.map(\.position) == [1, 2])
        try bench.backUpKeys()
        #expect(try bench.faults(withKeys: true) == [nil, nil])
    }

    @Test mutating func theSearchIndexIsBackedUpWithTheStore() throws {
        var index = try PieceStore(bench.scratch.path("index"), pieces: 5, rest: 7)
        #expect(try bench.index(in: bench.backUp(store.path, position: 1)) == [])
        let first = try bench.backUp(store.path, index: index.path, position: 2)
        #expect(try bench.index(in: first) == index.bytes)
        try index.change(piece: 3)
        let second = try bench.backUp(store.path, index: index.path, position: 3)
        #expect(second.uses == [1, 2] && second.newBytes < UInt64(2 * PieceStore.pieceBytes))
        #expect(try bench.index(in: second) == index.bytes)
        try bench.backUpKeys()
        #expect(try bench.faults(withKeys: true) == [nil, nil, nil])
        _ = try bench.folder.prune(keep: 1)
        #expect(try bench.faults(withKeys: true) == [nil])
        try Self.damage(bench.folder.path + "/" + bench.names()[1] + "/pieces", at: PieceStore.pieceBytes)
        #expect(try bench.faults().last??.contains("not what was written") == true)
    }

    @Test mutating func piecesThatARemainingBackupNeedsStay() throws {
        for position in 1...4 {
            try bench.backUp(store.path, position: UInt64(position))
            try store.change(piece: position)
        }
        let deleted = try bench.folder.prune(keep: 1)
        #expect(deleted.count == 3)
        #expect(try bench.folder.content().backups.map(\.position) == [4])
        // Without changes since, backup 4 still reads pieces of the first three.
        #expect(try bench.names().count == 4)
        #expect(try bench.faults() == [nil])
        for piece in 0..<12 { try store.change(piece: piece) }
        try bench.backUp(store.path, position: 5)
        _ = try bench.folder.prune(keep: 1)
        #expect(try bench.faults() == [nil])
        #expect(try bench.folder.content().backups.map(\.position) == [5])
    }

    @Test func pruningKeepsTheNewestBackupThatOldKeysDecrypt() throws {
        for position in 1...5 {
            try bench.backUp(store.path, position: UInt64(position), moment: 1_800_000_000_000 + UInt64(position))
        }
        #expect(try bench.folder.prune(keep: 2, oldKeys: 1_800_000_000_002).count == 2)
        #expect(try bench.folder.content().backups.map(\.position) == [2, 4, 5])
        #expect(try bench.faults() == [nil, nil, nil])
        #expect(try bench.folder.prune(keep: 2).count == 1)
    }

    @Test mutating func anOutdatedBackupIsNotUsedForEver() throws {
        try bench.backUp(store.path, position: 1)
        for piece in 0..<8 { try store.change(piece: piece) }
        #expect(try bench.backUp(store.path, position: 2).uses == [1])
        // Two thirds of the first backup are outdated, so the rest is stored again.
        #expect(try bench.backUp(store.path, position: 3).uses == [2])
        _ = try bench.folder.prune(keep: 1)
        #expect(try bench.names().count == 2)
        #expect(try bench.faults() == [nil])
    }

    @Test mutating func aDamagedPieceIsStoredAgain() throws {
        let first = try bench.backUp(store.path, position: 1)
        let pieces = bench.folder.path + "/" + (try bench.names()[0]) + "/pieces"
        try Self.damage(pieces, at: 3 * PieceStore.pieceBytes)
        #expect(try bench.faults().first??.contains("not what was written") == true)
        let second = try bench.backUp(store.path, position: 2)
        #expect(second.uses == [first.number])
        let faults = try bench.faults()
        #expect(faults[0] != nil && faults[1] == nil, "the second backup needs no damaged piece: \(faults)")
        #expect(second.newBytes > 0 && second.newBytes < UInt64(3 * PieceStore.pieceBytes))
        try bench.backUpKeys()
        let restored = bench.scratch.path("restored")
        // The file is no SQLite store, so the restore ends with an error after all pieces were read.
        #expect(throws: NodeError.self) { try bench.restore().run(to: restored, secretFile: nil) }
        #expect(try FileManager.default.contentsOfDirectory(atPath: restored).isEmpty)
    }

    /// The head holds the key of the pieces. Regression: all later backups needed the damaged head.
    @Test(arguments: [("{", "("), ("\"position\" : 1", "\"position\" : 7")])
    mutating func piecesBehindADamagedHeadAreStoredAgain(intact: String, damaged: String) throws {
        try bench.backUp(store.path, position: 1)
        try store.change(piece: 5)
        #expect(try bench.backUp(store.path, position: 2).uses == [1])
        let path = bench.folder.path + "/" + (try bench.names()[0]) + "/head.json"
        let text = String(decoding: try TestFile.bytes(path), as: UTF8.self)
        #expect(text.contains(intact))
        try TestFile.write(Array(text.replacing(intact, with: damaged).utf8), to: path)
        #expect(try bench.backUp(store.path, position: 3).uses == [2])
        try bench.backUpKeys()
        let faults = try bench.faults(withKeys: true)
        #expect(faults.last == .some(nil), "\(faults)")
    }

    @Test func anInterruptedBackupLeavesNothingThatCounts() throws {
        try bench.backUp(store.path, position: 1)
        let before = try bench.names()
        #expect(throws: NodeError.self) {
            try bench.backUp(store.path, position: 2) { _, done, _ throws(NodeError) in
                if done > 0 { throw NodeError(.stopping, "The node stops.") }
            }
        }
        #expect(try bench.names() == before)
        // A killed process cannot delete its files. The next backup does.
        let remains = bench.folder.path + "/000002-2027-01-15.partial"
        try FileManager.default.createDirectory(atPath: remains, withIntermediateDirectories: false)
        #expect(try bench.folder.content().backups.count == 1)
        try bench.backUp(store.path, position: 3)
        #expect(!FileManager.default.fileExists(atPath: remains))
        #expect(try bench.folder.content().backups.map(\.position) == [1, 3])
    }

    @Test func aNewPublicKeyBeginsACompleteBackup() throws {
        try bench.backUp(store.path, position: 1)
        let second = try bench.backUp(store.path, position: 2, to: .draw())
        #expect(second.uses == [] && second.newBytes >= second.bytes)
    }

    @Test func theTextOfAKeyRevealsAMistypedDigit() throws {
        let key = BackupKey.draw()
        #expect(BackupKey(text: key.text + "\n") == key)
        #expect(BackupKey(text: key.publicHalf.text) == key.publicHalf)
        #expect(key.publicHalf.text.contains("public") && !key.publicHalf.text.contains(key.text.suffix(70)))
        var digits = Array(key.publicHalf.text)
        digits[30] = digits[30] == "0" ? "1" : "0"
        #expect(BackupKey(text: String(digits)) == nil)
    }

    static func damage(_ path: String, at place: Int) throws {
        var bytes = try TestFile.bytes(path)
        bytes[place] &+= 1
        try TestFile.write(bytes, to: path)
    }
}
