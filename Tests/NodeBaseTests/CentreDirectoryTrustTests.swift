import Foundation
import Logging
import Storage
import TestSupport
import Testing

@testable import NodeBase

/// Recognition of copied files of a centre's node that marks its directory again while it runs.
struct CentreDirectoryTrustTests {
    private let folder: TemporaryFolder
    private let directory: NodeDirectory
    private let place: CentreDirectoryTrust
    private let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }

    init() throws {
        folder = try TemporaryFolder()
        directory = NodeDirectory(folder.path("centre-1"))
        try FileManager.default.createDirectory(atPath: directory.raftLog, withIntermediateDirectories: true)
        place = CentreDirectoryTrust(
            directory: directory,
            configuration: NodeConfiguration(
                name: "centre-1", role: .centre, place: "centre", cluster: "", author: 1, seat: 1, listen: "h:1",
                http: nil, centre: []))
    }

    /// Writes the bytes of a copy over the files that differ, as `rsync --inplace` does. The inodes stay.
    private func writeBack(_ copy: [String: Data]) throws {
        for (path, bytes) in copy {
            guard try Data(TestFile.bytes(path)) != bytes else { continue }
            let file = try FileHandle(forWritingTo: URL(fileURLWithPath: path))
            try file.truncate(atOffset: 0)
            try file.write(contentsOf: bytes)
            try file.close()
        }
    }

    @Test func aCopyOfARunningNodeIsRecognisedAfterItWasWrittenBackInPlace() throws {
        try place.take()
        var copy: [String: Data] = [:]
        for path in [directory.place, directory.raftLog + "/place"] { copy[path] = Data(try TestFile.bytes(path)) }
        try place.takeAgain(logger)
        #expect(try !place.isCopied())
        try writeBack(copy)
        #expect(try place.isCopied())
    }

    /// An operator puts a copy back while the node still runs.
    @Test func aRunningNodeDoesNotMarkFilesThatReplacedItsOwn() throws {
        try place.take()
        try FileManager.default.copyItem(atPath: directory.place, toPath: directory.place + ".copy")
        try FileManager.default.removeItem(atPath: directory.place)
        try FileManager.default.moveItem(atPath: directory.place + ".copy", toPath: directory.place)
        try place.takeAgain(logger)
        #expect(try place.isCopied())
    }

    /// The mark is written in three steps, and each of them can fail or be the last one before a crash.
    @Test func aMarkThatFailsTwiceMakesNoCopyOfTheOriginal() throws {
        try place.take()
        // The last step failed: the new file was not renamed.
        try FileManager.default.moveItem(atPath: directory.place, toPath: directory.place + ".next")
        #expect(try !place.isCopied())
        // Now the second step fails, because a folder has the name of its temporary file.
        let obstacle = directory.raftLog + "/place.new"
        try FileManager.default.createDirectory(atPath: obstacle, withIntermediateDirectories: false)
        #expect(throws: StorageError.self) { try place.take() }
        #expect(try !place.isCopied())
        try FileManager.default.removeItem(atPath: obstacle)
        try place.takeAgain(logger)
        #expect(try !place.isCopied())
    }
}
