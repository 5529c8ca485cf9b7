import Foundation
import NodeBase
import Records
import Roles
import Storage
import StoreBase
import TerritoryShard
import TestSupport
import Testing

@testable import Replication

/// Restores, and folders, keys and files that a restore or a backup must refuse.
@Suite struct BackupInputTests {
    private let bench: BackupBench
    private let store: String
    private let new: String

    /// Makes two backups of a territory's empty shard.
    init() throws {
        bench = try BackupBench()
        store = bench.scratch.path("store.sqlite")
        new = bench.scratch.path("new")
        try TerritoryStore(path: store, seat: Self.seat).close()
        try bench.backUp(store, position: 10, moment: 1_800_000_000_000)
        try bench.backUp(store, position: 20, moment: 1_800_000_100_000)
        try bench.backUpKeys()
    }

    private static let seat = TerritorySeat(
        cluster: BackupBench.cluster, territory: "KZ-75", author: AuthorNumber(4), seat: 1)

    /// Returns the error of a call that must throw.
    private func refusal(_ body: () throws -> Void) -> String {
        do {
            try body()
            Issue.record("nothing was refused")
            return ""
        } catch {
            return "\(error)"
        }
    }

    @Test func aRestoreWarnsOfKeysOlderThanTheData() throws {
        #expect(try bench.restore(.position(10)).choice.lacks == [])
        let lacks = try bench.restore().choice.lacks
        #expect(lacks.count == 1 && lacks[0].contains("older than the data"), "\(lacks)")
    }

    @Test func aRestoredTerritoryLooksLikeCopiedFiles() throws {
        try bench.backUpKeys(moment: 1_800_000_100_000)
        let restore = try bench.restore()
        #expect(restore.choice.head.position == 20 && restore.choice.newest == nil && restore.choice.lacks == [])
        let next = try restore.run(to: new, secretFile: bench.scratch.path("operator.secret"))
        #expect(next.contains("esep node start --data"))
        let directory = NodeDirectory(new)
        let configuration = try NodeConfiguration.load(directory)
        #expect(configuration.secretFile == bench.scratch.path("operator.secret"))
        #expect(try TestFile.bytes(bench.scratch.path("operator.secret")) == BackupBench.secret)
        #expect(try TestFile.bytes(new + "/tls/cert.pem") == Array("certificate".utf8))
        let shard = try TerritoryStore(path: directory.store, seat: Self.seat)
        #expect(try !DirectoryMark(directory: directory).isInPlace(shard))
        try shard.close()
        #expect(refusal { _ = try restore.run(to: new, secretFile: nil) }.contains("already contains a node"))
    }

    @Test func aRestoreTakesTheNewestBackupThatIsNotLater() throws {
        #expect(try bench.restore(.position(19)).choice.head.position == 10)
        #expect(try bench.restore(.position(20)).choice.head.position == 20)
        let early = try bench.restore(.moment(1_800_000_099_999)).choice
        #expect(early.head.position == 10 && early.newest?.position == 20)
        // The option `--to` is in UTC+5.
        let refused = refusal { _ = try bench.restore(.position(9)) }
        #expect(refused.contains("no backup that early. The first one is from 2027-01-15T13:00:00.000 (UTC+5)"))
    }

    @Test func anotherPrivateKeyOpensNothing() throws {
        try TestFile.write(Array(BackupKey.draw().text.utf8), to: bench.scratch.path("backup.key"))
        #expect(refusal { _ = try bench.restore() }.contains("encrypted to another key"))
        try TestFile.write(Array(bench.key.publicHalf.text.utf8), to: bench.scratch.path("backup.key"))
        #expect(refusal { _ = try bench.restore() }.contains("holds a public key"))
        try TestFile.write(Array("hello".utf8), to: bench.scratch.path("backup.key"))
        #expect(refusal { _ = try bench.restore() }.contains("holds no key"))
    }

    @Test func truncatedAndChangedFilesAreNamed() throws {
        let first = bench.folder.path + "/" + (try bench.names()[0])
        for name in ["pieces", "table"] {
            let path = first + "/" + name
            let whole = try TestFile.bytes(path)
            for changed in [Array(whole.dropLast(100)), [whole[0] &+ 1] + whole.dropFirst()] {
                try TestFile.write(changed, to: path)
                let faults = try bench.faults()
                #expect(faults[0]?.contains(name) == true, "\(faults)")
                let said = refusal { _ = try bench.restore(.position(10)).run(to: new, secretFile: nil) }
                #expect(said.contains("not what was written"), "\(said)")
                #expect(!NodeDirectory(new).isInitialised)
            }
            try TestFile.write(whole, to: path)
        }
        #expect(try bench.faults(withKeys: true) == [nil, nil])
    }

    @Test func aHeadThatTheNodeHasNotWrittenIsRefused() throws {
        let path = bench.folder.path + "/" + (try bench.names()[1]) + "/head.json"
        let text = String(decoding: try TestFile.bytes(path), as: UTF8.self)
        try TestFile.write(Array(text.replacing("\"position\" : 20", with: "\"position\" : 21").utf8), to: path)
        #expect(try bench.folder.content().backups.last?.position == 21)
        #expect(refusal { _ = try bench.restore() }.contains("has not written it"))
    }

    @Test func foldersOfOtherNodesAndOfOtherThingsAreRefused() throws {
        let other = try BackupBench("kz-75-2", in: bench.scratch, key: bench.key)
        #expect(refusal { try bench.folder.claim(for: other.owner) }.contains("another node, kz-75-1"))
        let photos = bench.scratch.path("photos")
        try FileManager.default.createDirectory(atPath: photos, withIntermediateDirectories: false)
        try TestFile.write([1], to: photos + "/cat.jpg")
        #expect(refusal { try BackupFolder(photos).claim(for: other.owner) }.contains("something else: cat.jpg"))
        #expect(refusal { _ = try BackupFolder(photos).owner() }.contains("holds no backups"))
        let inner = bench.folder.path + "/" + (try bench.names()[0])
        #expect(refusal { _ = try BackupFolder(inner).owner() }.contains("Give the folder above"))
        // Keys of two nodes in one folder: the operator must choose.
        try other.backUpKeys()
        #expect(refusal { _ = try bench.restore() }.contains("keys of several nodes"))
        let keys = try KeysFile.oldest(in: bench.scratch.path("keys"), of: other.owner.mark, or: nil)
        let said = refusal {
            _ = try BackupCheck(bench.folder.path, key: bench.scratch.path("backup.key"), keys: keys?.path)
        }
        #expect(said.contains("holds the keys of kz-75-2"))
    }

    @Test func aFolderWhoseOnlyKeysAreDamagedNamesTheFile() throws {
        let path = try KeysFile.newest(bench.scratch.path("keys")).path
        try TestFile.write([0], to: path)
        #expect(refusal { _ = try bench.restore() }.contains("\(path) is no backup of keys"))
    }

    @Test func anInterruptedClaimLeavesTheFolderUsable() throws {
        let path = bench.scratch.path("claimed")
        try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: false)
        try TestFile.write([1], to: path + "/esep-backups.json.new")
        try BackupFolder(path).claim(for: bench.owner)
        #expect(try BackupFolder(path).owner() == bench.owner)
    }

    @Test func aRefusedSecretFileLeavesTheNewDirectoryUsable() throws {
        let secret = bench.scratch.path("operator.secret")
        try TestFile.write([1], to: secret)
        let restore = try bench.restore()
        #expect(refusal { _ = try restore.run(to: new, secretFile: secret) }.contains("operator.secret exists"))
        #expect(try TestFile.bytes(secret) == [1])
        _ = try restore.run(to: new, secretFile: nil)
        #expect(NodeDirectory(new).isInitialised)
    }

    @Test func aDryRunOfARestoreIsRefusedExactlyIfTheRestoreIs() throws {
        let (restore, manager) = (try bench.restore(), FileManager.default)
        let (file, occupied) = (bench.scratch.path("file"), bench.scratch.path("occupied"))
        try TestFile.write([1], to: file)
        try manager.createDirectory(atPath: occupied, withIntermediateDirectories: false)
        try TestFile.write([1], to: occupied + "/other")
        func verdict(_ body: () throws -> Void) -> String? {
            do { try body() } catch { return "\(error)" }
            return nil
        }
        var accepted = 0
        // The second pass finds the node that the first one has restored.
        for data in [file, file + "/below", occupied, new + "/deep", new + "/deep"] {
            for secret in [file, bench.scratch.path("missing/secret"), new + "/secret"] {
                let before = try manager.subpathsOfDirectory(atPath: bench.scratch.url.path).sorted()
                let dry = verdict { try restore.check(to: data, secretFile: secret, acceptsDamage: false) { _, _ in } }
                #expect(try manager.subpathsOfDirectory(atPath: bench.scratch.url.path).sorted() == before)
                #expect(verdict { _ = try restore.run(to: data, secretFile: secret) } == dry, "\(data) \(secret)")
                if dry == nil { accepted += 1 }
            }
        }
        #expect(accepted == 1)
    }

    @Test func keysCannotLeaveTheNewDirectory() throws {
        try bench.backUpKeys(moment: 1_800_000_200_000, with: [("../outside", [1])])
        #expect(refusal { _ = try bench.restore() }.contains("not what was written"))
    }

    @Test(arguments: [true, false])
    func dataAreRefusedWithKeysFromBeforeANewKey(isReplaced: Bool) throws {
        try bench.destroy(leaf: 7)
        try bench.backUp(store, position: 25)
        #expect(try bench.restore().choice.lacks == [], "a destruction makes no new key")
        if isReplaced { try bench.rekey() } else { try bench.plant(author: 8) }
        try bench.backUp(store, position: 30)
        let refused = refusal { _ = try bench.restore() }
        #expect(refused.contains("lacks keys that these data need") && refused.contains("--to "), "\(refused)")
        let lacking = try bench.faults(withKeys: true).map { $0?.contains("lacks keys") == true }
        #expect(lacking.suffix(2) == [false, true])
        try bench.backUpKeys(moment: 1_800_000_200_000)
        #expect(try bench.restore().choice.lacks == [])
        #expect(try bench.restore(.position(25)).choice.lacks == [], "later keys open earlier data")
    }

    @Test func aRestoreSaysThatTheNodeWasBehindItsGroup() throws {
        try bench.backUp(store, position: 30, behindSince: 1_790_000_000_000)
        #expect(try bench.restore().choice.lacks.first?.contains("its data are those of 2026-09-21") == true)
        #expect(try bench.restore().choice.isIncomplete)
    }

    @Test func aRestoreNamesALaterBackupThatItCannotRead() throws {
        #expect(try !bench.restore().choice.isIncomplete)
        let newest = try #require(try bench.names().last)
        try TestFile.write([1], to: "\(bench.folder.path)/\(newest)/head.json")
        let choice = try bench.restore().choice
        #expect(choice.head.position == 10 && choice.isIncomplete)
    }

    @Test func aBackupOfAnEarlierReleaseIsComparedByItsAuthors() throws {
        try bench.plant(author: 8)
        try bench.backUp(store, position: 30, isMarked: false)
        let lacks = try bench.restore().choice.lacks
        #expect(lacks.count == 1 && lacks[0].contains("authors 8"))
        try bench.backUpKeys(moment: 1_800_000_200_000)
        #expect(try bench.restore().choice.lacks == [])
    }

    @Test func onlyTheNewestBackupsOfKeysStay() throws {
        for second in 1...4 { try bench.backUpKeys(moment: 1_800_000_000_000 + UInt64(second) * 1_000) }
        try KeysFile.prune(bench.scratch.path("keys"), of: bench.owner.mark, keep: 2)
        let left = try FileManager.default.contentsOfDirectory(atPath: bench.scratch.path("keys"))
        #expect(left.count == 2)
        #expect(try KeysFile.newest(bench.scratch.path("keys")).head.moment == 1_800_000_004_000)
    }
}
