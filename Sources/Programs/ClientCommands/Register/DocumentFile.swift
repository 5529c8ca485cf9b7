import Contract
import CoreFoundation
import Foundation
import Law
import Sheets
import Terminal

/// Open input of `register`. The format of a regular file is known in advance, and the file can be read twice. A stream
/// can be read only once.
struct DocumentFile {
    let path: String
    let descriptor: Int32
    /// Number of bytes of a regular file; nil for a stream.
    let size: UInt64?
    private let head: [UInt8]

    init(path: String) throws {
        self.path = path
        descriptor = path == "-" ? STDIN_FILENO : open(path, O_RDONLY)
        guard descriptor >= 0 else {
            let reason = errno == ENOENT ? "it does not exist" : String(cString: strerror(errno))
            throw Failure("The file \(path) cannot be read: \(reason).", remedy: "Name another.")
        }
        var status = stat()
        let isRegular = path != "-" && fstat(descriptor, &status) == 0 && status.st_mode & S_IFMT == S_IFREG
        size = isRegular ? UInt64(max(0, status.st_size)) : nil
        let file = descriptor
        head = [UInt8](unsafeUninitializedCapacity: 4096) { room, count in
            count = isRegular ? max(0, pread(file, room.baseAddress, room.count, 0)) : 0
        }
    }

    func close() {
        if path != "-" { Foundation.close(descriptor) }
    }

    var isStream: Bool { size == nil }
    /// Number of bytes that are read piece by piece; nil for a stream or a workbook.
    var textSize: UInt64? { kind == .zip ? nil : size }
    private var kind: FileKind { isStream ? .text : FileKind(head: head) }

    /// True if the file can be a table. Only tables need the catalogue.
    var mayBeTable: Bool {
        if isStream { return false }
        if kind == .zip { return true }
        let first = head.dropFirst(TextDecoder.markLength(of: head)).first { $0 > 0x20 }
        return first != UInt8(ascii: "{")
    }

    /// Returns the documents of the file, from the present position.
    ///
    /// - Throws: `FileProblem` for a file that cannot contain documents.
    func documents(_ tables: DocumentReader.Tables?, language: Language) throws -> DocumentInput {
        if let problem = kind.problem { throw problem }
        guard kind == .zip, let tables else {
            return .text(descriptor, DocumentReader(tables: tables, language: language))
        }
        guard let size, size <= Workbook.byteLimit else { throw FileProblem.largeWorkbook(.bytes(Workbook.byteLimit)) }
        let bytes = [UInt8](try Data(contentsOf: URL(fileURLWithPath: path)))
        return .workbook(try WorkbookDocuments(bytes, tables, language: language))
    }

    /// Returns the remarks about a regular file that the shell has made the standard input; nil for a pipe. The
    /// position in the file stays.
    func remarksAhead(in input: DocumentInput) throws -> TableRemarks? {
        var status = stat()
        let start = lseek(descriptor, 0, SEEK_CUR)
        guard start >= 0, fstat(descriptor, &status) == 0, status.st_mode & S_IFMT == S_IFREG else { return nil }
        var (rest, remarks) = (input, TableRemarks())
        while let batch = try rest.next({ _ in }) { remarks.add(batch.remarks) }
        try rewind(to: start)
        return remarks
    }

    /// Returns to an earlier position of a regular file.
    func rewind(to offset: Int = 0) throws {
        guard lseek(descriptor, offset, SEEK_SET) == offset else {
            throw Failure("The file \(path) cannot be read twice.", remedy: "Give a regular file, or - for stdin.")
        }
    }
}
