#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#endif

/// File of the Raft log with consecutive frames. Bytes after the last frame have no meaning.
///
/// The file of a segment that is no longer needed is reused for a later one. A sync then writes only data and no
/// metadata of the file system, which is faster.
package final class RaftSegment: Sendable {
    /// Number of its first frame, which is also the file name.
    let number: UInt64
    let path: String
    private let descriptor: Int32

    /// Size from which on a node begins a new segment.
    package static let bytes = 4 << 20

    /// Opens or creates the file.
    ///
    /// - Parameter isReadOnly: true to open an existing file read-only.
    init(number: UInt64, folder: String, isReadOnly: Bool = false) throws(StorageError) {
        self.number = number
        path = Self.path(number, in: folder)
        descriptor = open(path, (isReadOnly ? O_RDONLY : O_RDWR | O_CREAT) | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw SmallFile.failure(path) }
    }

    deinit { close(descriptor) }

    private static let ending = ".log"

    /// Returns the path of a segment. The name has sixteen hexadecimal digits, so names sort like numbers.
    static func path(_ number: UInt64, in folder: String) -> String {
        let digits = String(number, radix: 16)
        return folder + "/" + String(repeating: "0", count: 16 - digits.count) + digits + ending
    }

    /// Returns the numbers of the segments in a folder, ascending.
    package static func numbers(in folder: String) throws(StorageError) -> [UInt64] {
        try SmallFile.names(in: folder).filter { $0.hasSuffix(ending) }
            .compactMap { UInt64($0.dropLast(ending.count), radix: 16) }.sorted()
    }

    func write(_ bytes: [UInt8], at offset: Int) throws(StorageError) {
        var done = 0
        while done < bytes.count {
            let count = bytes.withUnsafeBytes {
                pwrite(descriptor, $0.baseAddress! + done, bytes.count - done, off_t(offset + done))
            }
            guard count > 0 else { throw SmallFile.failure(path) }
            done += count
        }
    }

    /// Returns `count` bytes, or fewer if the file ends earlier.
    func read(at offset: Int, count: Int) throws(StorageError) -> [UInt8] {
        var failure: StorageError?
        let bytes = [UInt8](unsafeUninitializedCapacity: count) { buffer, done in
            while done < count {
                let got = pread(descriptor, buffer.baseAddress! + done, count - done, off_t(offset + done))
                if got < 0 { failure = SmallFile.failure(path) }
                if got <= 0 { return }
                done += got
            }
        }
        if let failure { throw failure }
        return bytes
    }

    func size() throws(StorageError) -> Int {
        let end = lseek(descriptor, 0, SEEK_END)
        guard end >= 0 else { throw SmallFile.failure(path) }
        return Int(end)
    }

    /// Syncs everything written so far.
    func sync() throws(StorageError) {
        guard fdatasync(descriptor) == 0 else { throw .failedSync(file: path) }
    }

    /// Removes all bytes after `offset`.
    func cut(at offset: Int) throws(StorageError) {
        guard ftruncate(descriptor, off_t(offset)) == 0 else { throw SmallFile.failure(path) }
    }
}

/// Files for later segments. Each was written completely before, so the file system has allocated its blocks.
struct SpareSegments: Sendable {
    private let folder: String
    private var paths: [String]
    private var made: UInt64 = 0
    private var isMaking = false

    private static let start = "spare-"
    /// Greatest number of spare files. Compacting the log frees several segments at once; further files are deleted.
    private static let limit = 4

    /// - Parameter isReadOnly: true if the log is opened read-only, so that the files must stay.
    init(folder: String, isReadOnly: Bool) throws(StorageError) {
        self.folder = folder
        paths = []
        guard !isReadOnly else { return }
        let found = try SmallFile.names(in: folder).filter { $0.hasPrefix(Self.start) }
        // Old spare files are removed, because the machine may have stopped while one was being renamed.
        try SmallFile.remove(found.map { folder + "/" + $0 })
    }

    /// Renames a spare file to the next segment. Does nothing if there is no spare file.
    mutating func take(for number: UInt64) throws(StorageError) {
        guard let path = paths.popLast() else { return }
        guard rename(path, RaftSegment.path(number, in: folder)) == 0 else { throw SmallFile.failure(path) }
    }

    /// Keeps the file of a segment that no thread reads, or deletes it if there are enough.
    mutating func keep(_ path: String) throws(StorageError) {
        guard paths.count < Self.limit else { return try SmallFile.remove([path]) }
        let spare = name()
        guard rename(path, spare) == 0 else { throw SmallFile.failure(path) }
        paths.append(spare)
    }

    private mutating func name() -> String {
        made += 1
        return folder + "/" + Self.start + String(made)
    }

    /// Returns the name for a new spare file. Nil if one exists or is being created.
    mutating func beginMaking() -> String? {
        guard paths.isEmpty, !isMaking else { return nil }
        isMaking = true
        return name()
    }

    mutating func endMaking(_ path: String?) {
        isMaking = false
        if let path { paths.append(path) }
    }

    /// Writes a file of zeros and syncs it in small parts, so that a turn's sync never waits long.
    static func make(_ path: String) throws(StorageError) {
        let descriptor = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw SmallFile.failure(path) }
        defer { close(descriptor) }
        let zeros = [UInt8](repeating: 0, count: 256 << 10)
        for offset in stride(from: 0, to: RaftSegment.bytes, by: zeros.count) {
            guard pwrite(descriptor, zeros, zeros.count, off_t(offset)) == zeros.count else {
                throw SmallFile.failure(path)
            }
            guard fdatasync(descriptor) == 0 else { throw .failedSync(file: path) }
        }
    }
}
