import TestSupport
import Testing
import Vault

@testable import Replication

/// Operations on files that are too large for memory.
struct FilePartsTests {
    private let folder: TemporaryFolder

    init() throws { folder = try TemporaryFolder() }

    @Test func anAppendedFileIsSplitOffAgainEvenAfterAnInterruption() throws {
        let (store, index) = (folder.path("store"), folder.path("index"))
        let (first, second) = ([UInt8](repeating: 1, count: FileParts.bytes + 7), [UInt8](repeating: 2, count: 99))
        try TestFile.write(first, to: store)
        try TestFile.write(second, to: index)
        #expect(try FileParts.move(index, toEndOf: store) == 99)
        let (digest, length) = try FileParts.digest(of: store)
        #expect(digest == Digest.of(first + second) && length == UInt64(first.count + 99))
        // An interrupted split has written a part of the second file.
        try TestFile.write([2, 2], to: index)
        try FileParts.split(store, at: UInt64(first.count), to: index)
        #expect(try TestFile.bytes(store) == first)
        #expect(try TestFile.bytes(index) == second)
    }
}
