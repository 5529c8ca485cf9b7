import Foundation
import Storage
import Synchronization

/// Folder in memory with the files of one node, and the copies that a kill or a loss of power leaves.
struct DiskImage {
    let path: String

    private static let parent: String = {
        let memory = "/dev/shm"
        return FileManager.default.isWritableFile(atPath: memory) ? memory : NSTemporaryDirectory()
    }()
    private static let made = Atomic<UInt64>(0)

    /// Creates a folder in memory, or in the temporary directory if `/dev/shm` is not writable.
    static func make(_ name: String) throws -> DiskImage {
        let number = made.wrappingAdd(1, ordering: .relaxed).newValue
        let path = "\(parent)/esep-simulate-\(ProcessInfo.processInfo.processIdentifier)-\(number)-\(name)"
        try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
        return DiskImage(path: path)
    }

    /// Copies the files into a new folder.
    func copy(as name: String) throws -> DiskImage {
        let next = try DiskImage.make(name)
        for entry in try names() where !entry.hasSuffix("-shm") {
            try FileManager.default.copyItem(atPath: file(entry), toPath: next.file(entry))
        }
        return next
    }

    func names() throws -> [String] { try FileManager.default.contentsOfDirectory(atPath: path).sorted() }

    func file(_ name: String) -> String { path + "/" + name }

    /// Returns the size of a database with its write-ahead log.
    func bytes(_ database: String) -> UInt64 {
        [database, database + "-wal"].reduce(0) { sum, name in
            sum + ((try? FileManager.default.attributesOfItem(atPath: file(name))[.size] as? UInt64) ?? 0)
        }
    }

    func remove() {
        try? FileManager.default.removeItem(atPath: path)
    }

    /// Restores one database from another folder.
    ///
    /// - Parameter database: name of its file. Its write-ahead log has a longer name.
    func replace(_ database: String, from other: DiskImage) throws {
        for entry in try names() where entry.hasPrefix(database) {
            try FileManager.default.removeItem(atPath: file(entry))
        }
        for entry in try other.names() where entry.hasPrefix(database) && !entry.hasSuffix("-shm") {
            try FileManager.default.copyItem(atPath: other.file(entry), toPath: file(entry))
        }
    }

    /// Returns the size of the committed frames in the write-ahead log, by the log's own index; nil without an index.
    func committedLogBytes(_ name: String) -> Int? {
        guard let handle = FileHandle(forReadingAtPath: file(name + "-shm")) else { return nil }
        defer { try? handle.close() }
        guard let header = try? handle.read(upToCount: 24), header.count == 24 else { return nil }
        return header.withUnsafeBytes { bytes in
            let page = Int(bytes.loadUnaligned(fromByteOffset: 14, as: UInt16.self))
            let frames = Int(bytes.loadUnaligned(fromByteOffset: 16, as: UInt32.self))
            return frames == 0 ? 0 : 32 + frames * (24 + (page == 1 ? 65_536 : page))
        }
    }

    /// Copies the files as the disk holds them after the process has ended.
    ///
    /// - Parameters:
    ///   - cut: synced bytes of each append-only file. A loss of power leaves these bytes, and perhaps some that
    ///     follow. Files that are not named here keep everything that was written.
    ///   - torn: bytes after the synced ones that reached the disk, whole frames or not.
    func afterEnd(as name: String, cut: [String: Int], torn: Int) throws -> DiskImage {
        let next = try copy(as: name)
        for (name, bytes) in cut {
            guard let handle = FileHandle(forWritingAtPath: next.file(name)) else { continue }
            let size = try handle.seekToEnd()
            let kept = min(size, UInt64(bytes + torn))
            if kept < size { try handle.truncate(atOffset: kept) }
            try handle.close()
        }
        return next
    }
}

extension IndexLimits {
    /// Sizes with which the few documents of a run fill many parts of an index, which are merged several times.
    static let small: IndexLimits = {
        var limits = IndexLimits()
        (limits.stagedDocuments, limits.fanIn, limits.blockBytes) = (40, [3, 2], 1_000)
        limits.blocksPerSlice = 64
        return limits
    }()
}

/// New stores as the first opening leaves them, made once per process. Every run begins with copies of them.
enum Templates {
    private static let made = Mutex<[String: DiskImage]>([:])

    /// - Parameter make: creates the files in a new folder and closes them.
    static func disk(_ key: String, as name: String, _ make: (DiskImage) throws -> Void) throws -> DiskImage {
        let template = try made.withLock { made in
            if let held = made[key] { return held }
            if made.isEmpty { atexit { Templates.remove() } }
            let disk = try DiskImage.make("template-\(key)")
            try make(disk)
            made[key] = disk
            return disk
        }
        return try template.copy(as: name)
    }

    /// Deletes the templates when the program ends.
    private static func remove() {
        made.withLock { made in
            for disk in made.values { disk.remove() }
            made = [:]
        }
    }
}
