#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#endif

/// Functions for small files. After a power loss, a replaced file has either its old or its new content.
package enum SmallFile {
    package static func exists(_ path: String) -> Bool {
        access(path, F_OK) == 0
    }

    /// Returns the length of a file. 0 if the file is missing.
    package static func length(_ path: String) throws(StorageError) -> UInt64 {
        var status = stat()
        guard stat(path, &status) != 0 else { return UInt64(max(0, status.st_size)) }
        guard errno == ENOENT else { throw failure(path) }
        return 0
    }

    /// Gives a new file the owner and the mode of another one, because root can work for the account of a service.
    static func takeOwner(of path: String, for new: String) throws(StorageError) {
        var status = stat()
        guard stat(path, &status) == 0, chmod(new, status.st_mode & 0o777) == 0,
            chown(new, status.st_uid, status.st_gid) == 0
        else { throw failure(new) }
    }

    /// Deletes files. Missing files are no error.
    package static func remove(_ paths: [String]) throws(StorageError) {
        for path in paths where unlink(path) != 0 && errno != ENOENT { throw failure(path) }
    }

    /// Deletes a file durably, and overwrites its bytes before if the disk allows it.
    package static func erase(_ path: String) throws(StorageError) {
        let descriptor = open(path, O_WRONLY | O_CLOEXEC)
        if descriptor >= 0 {
            var status = stat()
            if fstat(descriptor, &status) == 0 {
                let (length, step) = (Int(status.st_size), 1 << 20)
                for start in stride(from: 0, to: length, by: step) {
                    let zeros = [UInt8](repeating: 0, count: min(step, length - start))
                    // A full disk can refuse this. The deletion counts.
                    guard (try? writeAll(zeros, to: descriptor, path: path)) != nil else { break }
                }
                fsync(descriptor)
            }
            close(descriptor)
        }
        try remove([path])
        try syncFolder(of: path)
    }

    /// Returns the sorted names in a folder. Empty if the folder is missing.
    package static func names(in folder: String) throws(StorageError) -> [String] {
        guard let handle = opendir(folder) else {
            if errno == ENOENT { return [] }
            throw failure(folder)
        }
        defer { closedir(handle) }
        var names: [String] = []
        // `readdir` returns nil at the end and for an error. Only `errno` distinguishes them.
        errno = 0
        while let entry = readdir(handle) {
            let name = withUnsafeBytes(of: &entry.pointee.d_name) {
                String(decoding: $0.prefix { $0 != 0 }, as: UTF8.self)
            }
            if name != ".", name != ".." { names.append(name) }
            errno = 0
        }
        guard errno == 0 else { throw failure(folder) }
        return names.sorted()
    }

    /// Creates an empty folder with mode 0700 in place of an existing one.
    package static func renewFolder(_ path: String) throws(StorageError) {
        try removeFolder(path)
        guard mkdir(path, 0o700) == 0 else { throw failure(path) }
    }

    /// Deletes a folder that contains only files. A missing folder is no error.
    package static func removeFolder(_ path: String) throws(StorageError) {
        try remove(try names(in: path).map { path + "/" + $0 })
        guard rmdir(path) == 0 || errno == ENOENT else { throw failure(path) }
    }

    /// Returns the content of a file. Nil if the file is missing.
    package static func read(_ path: String, limit: Int) throws(StorageError) -> [UInt8]? {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else {
            if errno == ENOENT { return nil }
            throw failure(path)
        }
        defer { close(descriptor) }
        var bytes = [UInt8](repeating: 0, count: limit + 1)
        var count = 0
        while count <= limit {
            let got = bytes.withUnsafeMutableBytes {
                pread(descriptor, $0.baseAddress! + count, limit + 1 - count, count)
            }
            guard got >= 0 else { throw failure(path) }
            if got == 0 { break }
            count += got
        }
        guard count <= limit else { throw .damaged(file: path, what: "it is longer than \(limit) bytes") }
        guard count == limit else { return Array(bytes[..<count]) }
        bytes.removeLast()
        return bytes
    }

    /// Replaces a file atomically and durably: writes and syncs a new file with mode 0600, renames it, and syncs the
    /// folder.
    package static func replace(_ path: String, with bytes: [UInt8]) throws(StorageError) {
        let temporary = path + ".new"
        unlink(temporary)
        let descriptor = open(temporary, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw failure(temporary) }
        do throws(StorageError) {
            try writeAll(bytes, to: descriptor, path: temporary)
            guard fsync(descriptor) == 0 else { throw StorageError.failedSync(file: temporary) }
        } catch {
            close(descriptor)
            unlink(temporary)
            throw error
        }
        close(descriptor)
        guard rename(temporary, path) == 0 else { throw failure(path) }
        try syncFolder(of: path)
    }

    /// Copies a file of any length, with mode 0600. Does nothing if the file is missing.
    static func copy(_ path: String, to other: String) throws(StorageError) {
        let source = open(path, O_RDONLY | O_CLOEXEC)
        guard source >= 0 else {
            if errno == ENOENT { return }
            throw failure(path)
        }
        defer { close(source) }
        let target = open(other, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
        guard target >= 0 else { throw failure(other) }
        defer { close(target) }
        var part = [UInt8](repeating: 0, count: 1 << 20)
        var done = 0
        while true {
            let count = part.withUnsafeMutableBytes { pread(source, $0.baseAddress, $0.count, off_t(done)) }
            guard count >= 0 else { throw failure(path) }
            if count == 0 { return }
            try writeAll(Array(part[..<count]), to: target, path: other)
            done += count
        }
    }

    /// Renames a file durably. Replaces an existing file of that name.
    package static func move(_ path: String, to other: String) throws(StorageError) {
        guard rename(path, other) == 0 else { throw failure(other) }
        try syncFolder(of: other)
    }

    package static func failure(_ path: String) -> StorageError { failure(path, code: errno) }

    /// - Parameter code: value of `errno`.
    static func failure(_ path: String, code: Int32) -> StorageError {
        if code == ENOSPC || code == EDQUOT { return .full(file: path) }
        return .failed(file: path, code: code, message: String(cString: strerror(code)), cause: .init(errno: code))
    }

    /// Syncs a file.
    package static func sync(_ path: String) throws(StorageError) {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { throw failure(path) }
        defer { close(descriptor) }
        guard fsync(descriptor) == 0 else { throw .failedSync(file: path) }
    }

    private static func writeAll(_ bytes: [UInt8], to descriptor: Int32, path: String) throws(StorageError) {
        var done = 0
        while done < bytes.count {
            let count = bytes.withUnsafeBytes { write(descriptor, $0.baseAddress! + done, bytes.count - done) }
            guard count > 0 else { throw failure(path) }
            done += count
        }
    }

    package static func syncFolder(of path: String) throws(StorageError) {
        let folder = path.lastIndex(of: "/").map { String(path[..<$0]) } ?? "."
        let descriptor = open(folder.isEmpty ? "/" : folder, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { throw failure(folder) }
        defer { close(descriptor) }
        guard fsync(descriptor) == 0 else { throw .failedSync(file: folder) }
    }
}
