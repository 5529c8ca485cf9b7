import CentreState
import Consensus
import Foundation
import Storage
import TestSupport
import Testing
import Vault
import Wire

@testable import Replication

/// Files of a Raft snapshot at a follower, and the space that they need.
struct SnapshotReceiverTests {
    private let folder: TemporaryFolder
    private let staging: StagedStore
    private let copy = StoreSnapshot(
        head: SnapshotHead(mark: LogPosition(index: 7, term: 1), membership: Membership(voters: [1, 2, 3])), bytes: 5,
        indexBytes: 2, digest: Digest.of([1, 2, 3, 4, 5]))

    init() throws {
        folder = try TemporaryFolder()
        staging = StagedStore(store: folder.path("store"), log: folder.path("raft"), index: folder.path("index"))
    }

    /// Regression: the disk became full when the index was split off, and each later offer asked for too little space.
    @Test func theIndexNeedsItsSpaceTwice() {
        #expect(SnapshotReceiver.bytesToWrite(of: copy, held: 0) == 7)
        #expect(SnapshotReceiver.bytesToWrite(of: copy, held: 4) == 3)
        #expect(SnapshotReceiver.bytesToWrite(of: copy, held: 5) == 2, "only the index is still to be split off")
        #expect(SnapshotReceiver.bytesToWrite(of: copy, held: 9) == 2, "the file is too long, and will be deleted")
    }

    @Test func aPartOfTheIndexThatAnInterruptedSplitLeftIsDeleted() throws {
        try TestFile.write([4], to: staging.indexPath)
        #expect(try !SnapshotReceiver.isWhole(copy, in: staging))
        #expect(!SmallFile.exists(staging.indexPath))
    }

    /// Regression: the follower asked for the space of a second snapshot, and fetched the snapshot again.
    @Test func aCompleteSnapshotIsUsedAfterARestart() throws {
        #expect(try !SnapshotReceiver.isWhole(copy, in: staging), "nothing was received")
        try TestFile.write([1, 2, 3], to: staging.path)
        try TestFile.write([4, 5], to: staging.indexPath)
        #expect(try SnapshotReceiver.isWhole(copy, in: staging))
        #expect(try TestFile.bytes(staging.path) == [1, 2, 3])
    }

    @Test func aSnapshotThatAnInterruptedInstallationChangedIsDeleted() throws {
        try TestFile.write([1, 2, 9], to: staging.path)
        try TestFile.write([4, 5], to: staging.indexPath)
        #expect(try !SnapshotReceiver.isWhole(copy, in: staging))
        #expect(!staging.files.contains { SmallFile.exists($0) })
    }

    /// Regression: each offer failed at the unreadable file, so the follower never got a snapshot.
    @Test func anUnreadableSnapshotIsDeleted() throws {
        // Reading a folder as a file fails, as reading a bad sector does. Only the link to the folder can be deleted.
        try FileManager.default.createSymbolicLink(atPath: staging.path, withDestinationPath: folder.url.path)
        try TestFile.write([4, 5], to: staging.indexPath)
        #expect(try !SnapshotReceiver.isWhole(copy, in: staging))
        #expect(!staging.files.contains { SmallFile.exists($0) })
    }
}
