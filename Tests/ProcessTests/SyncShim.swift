import Foundation
import TestSupport

/// Library `Tests/Support/Shims/sync.c`, compiled for this run, and the counters that it shares with the test.
final class SyncShim {
    private let library: ShimLibrary
    private var folder: TemporaryFolder { library.folder }
    private let words: UnsafeMutablePointer<UInt64>
    private let watched: String

    /// - Parameter watched: end of the path of one file. Its syncs are counted separately and can be made to fail.
    init(watching watched: String = "/store.sqlite-wal") throws {
        self.watched = watched
        library = try ShimLibrary("sync")
        let folder = library.folder
        try TestFile.write([UInt8](repeating: 0, count: 4096), to: folder.path("words"))
        let descriptor = open(folder.path("words"), O_RDWR)
        defer { close(descriptor) }
        guard let map = mmap(nil, 4096, PROT_READ | PROT_WRITE, MAP_SHARED, descriptor, 0), map != MAP_FAILED else {
            throw Child.Failure(description: "the shim's words cannot be mapped: \(errno)")
        }
        words = map.bindMemory(to: UInt64.self, capacity: 512)
    }

    deinit {
        munmap(words, 4096)
    }

    var environment: [String: String] {
        ["LD_PRELOAD": library.path, "ESEP_SHIM": folder.path("words"), "ESEP_SHIM_WATCHES": watched]
    }

    /// Number of syncs of all files.
    var syncs: UInt64 { words[0] }
    /// Number of syncs of the watched file, by default the write-ahead log of the store.
    var storeSyncs: UInt64 { words[1] }
    /// Fails the next sync of the watched file.
    func failNext() { words[2] = words[1] + 1 }
    var hasFailed: Bool { words[4] == 1 }
    /// Number of syncs of the watched file after the failure.
    var syncsAfterFailure: UInt64 { words[3] }
    /// Number of bytes written to the watched file after the failure.
    var bytesAfterFailure: UInt64 { words[5] }
    /// Fails each read of the watched file that reaches this offset. Nil lets all reads succeed again.
    func failReads(from offset: Int?) { words[6] = offset.map { UInt64($0) + 1 } ?? 0 }
}
