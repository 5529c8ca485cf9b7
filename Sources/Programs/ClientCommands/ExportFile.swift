import Contract
import CoreFoundation
import Foundation
import Terminal

/// File of an export. A checkpoint line follows each durable page, and a repeated command continues after the last one.
final class ExportFile {
    private let path: String
    private let handle: FileHandle
    /// Cursor in the last checkpoint; nil if the export starts from the beginning.
    private(set) var cursor: String?
    private var end: UInt64 = 0
    /// True if this command has created the file.
    private let isNew: Bool

    /// Bytes that are read of each line. A checkpoint is shorter.
    private static let headBytes = 512

    init(_ path: String) throws {
        isNew = !FileManager.default.fileExists(atPath: path)
        let descriptor = open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0o600)
        guard descriptor >= 0 else {
            throw Failure(
                "The file \(path) cannot be written: \(String(cString: strerror(errno))).", remedy: "Name another.")
        }
        self.path = path
        handle = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
        var status = stat()
        guard fstat(descriptor, &status) == 0, status.st_mode & S_IFMT == S_IFREG else {
            throw refusal("is not a regular file")
        }
        guard flock(descriptor, LOCK_EX | LOCK_NB) == 0 else { throw refusal("is in use by another export") }
        let header = ExportLine.export.prefix
        guard header.starts(with: try handle.read(upToCount: header.count) ?? Data()) else {
            throw refusal("exists and is not an export")
        }
        SecretFolder.protect(descriptor)
        try findCheckpoint()
    }

    /// Deletes a new file without a page, so that a refused export leaves nothing behind.
    func deleteIfUnused() {
        if isNew, end == 0 { unlink(path) }
    }

    private func refusal(_ reason: String) -> Failure {
        Failure("\(path) \(reason). Nothing was written.", remedy: "Name another file.")
    }

    private func findCheckpoint() throws {
        try handle.seek(toOffset: 0)
        let (checkpoint, totals) = (ExportLine.checkpoint.prefix, ExportLine.totals.prefix)
        var head: [UInt8] = []
        var offset: UInt64 = 0
        while let chunk = try handle.read(upToCount: 1 << 20), !chunk.isEmpty {
            for byte in [UInt8](chunk) {
                offset += 1
                guard byte == UInt8(ascii: "\n") else {
                    if head.count < Self.headBytes { head.append(byte) }
                    continue
                }
                if head.starts(with: totals) { throw refusal("contains a finished export") }
                if head.starts(with: checkpoint), case .string(let after)? = (try? JSONReader.read(head))?["after"] {
                    (cursor, end) = (after, offset)
                }
                head.removeAll(keepingCapacity: true)
            }
        }
    }

    func append(_ page: ExportPage) throws(Failure) {
        do {
            try handle.truncate(atOffset: end)
            try handle.seek(toOffset: end)
            try handle.write(contentsOf: Data(page.lines.utf8))
            // After a power failure, no checkpoint may follow lines that the disk lacks.
            try handle.synchronize()
            try handle.write(contentsOf: page.checkpoint)
            end = try handle.offset()
        } catch {
            throw Failure(
                "The file \(path) cannot be written: \(error.localizedDescription).",
                remedy: "Check the disk and its free space, then repeat the command.")
        }
    }
}

extension ExportPage {
    /// Line that follows the page; empty after the last page.
    var checkpoint: [UInt8] { next.map { ExportLine.checkpoint.bytes(.members(["after": .string($0)])) } ?? [] }
}
