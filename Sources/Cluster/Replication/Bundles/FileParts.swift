import Foundation
import Storage
import Vault

/// Operations on files that are too large for memory. They read one part at a time.
enum FileParts {
    /// Size of a part in bytes.
    static let bytes = 1 << 20

    /// Returns the SHA-256 and the length of a file.
    static func digest(of path: String) throws -> (Digest, UInt64) { try digest(of: [path]) }

    /// Returns the SHA-256 and the length of the joined content of several files.
    static func digest(of paths: [String]) throws -> (Digest, UInt64) {
        var running = RunningDigest()
        var length: UInt64 = 0
        for path in paths {
            let file = try FileHandle(forReadingFrom: URL(fileURLWithPath: path))
            defer { try? file.close() }
            try eachPart(of: file) { part in
                running.add(Array(part))
                length += UInt64(part.count)
            }
        }
        return (running.digest, length)
    }

    /// Appends a file to another file, and deletes the first one.
    ///
    /// - Parameter goesOn: called before each part. An error that it throws stops the operation.
    /// - Returns: number of appended bytes.
    static func move(_ path: String, toEndOf other: String, goesOn: () throws -> Void = {}) throws -> UInt64 {
        let source = try FileHandle(forReadingFrom: URL(fileURLWithPath: path))
        defer { try? source.close() }
        let target = try FileHandle(forWritingTo: URL(fileURLWithPath: other))
        defer { try? target.close() }
        let end = try target.seekToEnd()
        try eachPart(of: source) { part in
            try goesOn()
            try target.write(contentsOf: part)
        }
        let length = try target.offset() - end
        try FileManager.default.removeItem(atPath: path)
        return length
    }

    /// Moves the end of a file, from `length` on, to a new file. The new file is durable before the first one is cut,
    /// so that an interrupted call can be repeated. If it cannot be written, for example on a full disk, it is deleted.
    static func split(_ path: String, at length: UInt64, to other: String) throws {
        let source = try FileHandle(forUpdating: URL(fileURLWithPath: path))
        defer { try? source.close() }
        guard FileManager.default.createFile(atPath: other, contents: nil, attributes: [.posixPermissions: 0o600])
        else { throw CocoaError(.fileWriteUnknown) }
        let target = try FileHandle(forWritingTo: URL(fileURLWithPath: other))
        defer { try? target.close() }
        do {
            try source.seek(toOffset: length)
            try eachPart(of: source) { try target.write(contentsOf: $0) }
            try SmallFile.sync(other)
        } catch {
            try? FileManager.default.removeItem(atPath: other)
            throw error
        }
        try source.truncate(atOffset: length)
        try SmallFile.sync(path)
    }

    /// Calls `body` with each part from the file's current offset to the end.
    private static func eachPart(of file: FileHandle, _ body: (Data) throws -> Void) throws {
        while let part = try file.read(upToCount: bytes), !part.isEmpty { try body(part) }
    }
}
