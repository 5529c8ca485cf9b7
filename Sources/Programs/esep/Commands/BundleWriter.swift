import CFiles
import Foundation
import Terminal

/// Writer of frames to one file, or to several files of limited size. Each file is written under a temporary name,
/// synced and renamed. An existing file is never replaced.
struct BundleWriter {
    private let name: String
    private let maxSize: Int?
    /// Remedy if the file system accepts no file of this size. FAT ends at 4 GiB.
    private let remedyForSize: String
    private(set) var files: [String] = []
    private(set) var sizes: [UInt64] = []
    private var handle: FileHandle?

    var bytes: UInt64 { sizes.reduce(0, +) }

    init(name: String, maxSize: Int?, remedyForSize: String) {
        self.name = name
        self.maxSize = maxSize
        self.remedyForSize = remedyForSize
    }

    mutating func add(_ frame: [UInt8]) throws {
        if let maxSize {
            guard frame.count <= maxSize else {
                throw Failure(
                    "One frame has \(frame.count) bytes, more than --max-size.", remedy: "Give a larger --max-size.")
            }
            if let size = sizes.last, Int(size) + frame.count > maxSize { try close() }
        }
        if handle == nil { try open() }
        try append(frame)
        sizes[sizes.count - 1] += UInt64(frame.count)
    }

    private func append(_ frame: [UInt8]) throws {
        guard let handle else { return }
        var rest = frame[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { Foundation.write(handle.fileDescriptor, $0.baseAddress, $0.count) }
            let reason = errno
            if count >= 0 {
                rest = rest.dropFirst(count)
            } else if reason != EINTR {
                throw Failure(
                    "\(files.last ?? name) cannot be written: \(String(cString: strerror(reason))).",
                    remedy: reason == EFBIG ? remedyForSize : "")
            }
        }
    }

    /// Closes the last file and gives all files their final names.
    mutating func finish() throws {
        try close()
        for file in files {
            try Self.name(Self.unfinished(file), as: file)
        }
    }

    /// Deletes unfinished files.
    func discard() {
        for file in files { unlink(Self.unfinished(file)) }
    }

    private mutating func open() throws {
        let number = String(files.count + 1)
        let file = maxSize == nil ? name : name + "." + String(repeating: "0", count: max(0, 3 - number.count)) + number
        guard !FileManager.default.fileExists(atPath: file) else { throw Self.taken(file) }
        let descriptor = Foundation.open(Self.unfinished(file), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else {
            throw Failure(
                "\(file) cannot be written: \(String(cString: strerror(errno))).",
                remedy: "Name a folder in which you can write.")
        }
        handle = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
        files.append(file)
        sizes.append(0)
    }

    private mutating func close() throws {
        guard let handle else { return }
        do {
            try handle.synchronize()
            try handle.close()
        } catch {
            throw Failure("\(files.last ?? name) cannot be written to the disk: \(error.localizedDescription).")
        }
        self.handle = nil
    }

    /// Gives a finished file its final name. Never replaces an existing file.
    private static func name(_ unfinished: String, as file: String) throws {
        guard moves(unfinished, to: file) else {
            guard errno != EEXIST else { throw taken(file) }
            throw Failure(
                "\(file) cannot be given its name: \(String(cString: strerror(errno))).",
                remedy: "Write the bundle to another file system and copy it here.")
        }
        let parent = URL(fileURLWithPath: file).deletingLastPathComponent().path
        let folder = Foundation.open(parent, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard folder >= 0 else { return }
        // The memory stick may be removed soon, so the folder is synced, too. Errors are ignored, because some file
        // systems cannot sync folders.
        fsync(folder)
        Foundation.close(folder)
    }

    /// Renames a file without replacing another one. Tries three ways, because FAT and exFAT have no hard links, and
    /// some of their drivers cannot refuse to replace. The last way reserves the name with an empty file.
    ///
    /// - Returns: false if all ways failed; `errno` then has the reason.
    private static func moves(_ unfinished: String, to file: String) -> Bool {
        if esep_rename_new(unfinished, file) == 0 { return true }
        guard errno != EEXIST else { return false }
        if link(unfinished, file) == 0 {
            unlink(unfinished)
            return true
        }
        guard errno != EEXIST else { return false }
        let empty = Foundation.open(file, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard empty >= 0 else { return false }
        Foundation.close(empty)
        if rename(unfinished, file) == 0 { return true }
        let reason = errno
        unlink(file)
        errno = reason
        return false
    }

    private static func unfinished(_ file: String) -> String { file + ".unfinished" }

    private static func taken(_ file: String) -> Failure {
        Failure("\(file) exists already. It was not changed.", remedy: "Name another file, or move this one.")
    }
}
