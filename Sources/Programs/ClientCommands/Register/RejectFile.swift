package import Contract
import Foundation
package import Sheets
import Terminal

/// File of rejected documents, one a line. A clerk can correct the documents in this file and register it, so an edited
/// file is never overwritten.
package struct RejectFile {
    package let path: String
    private let followsLinks: Bool
    private var file: LineFile
    private var hasRejects = false
    /// True if an earlier run wrote the present file and it was not edited since.
    private var isOld = false
    /// New path of an edited file from an earlier run.
    package private(set) var kept: String?

    /// Size up to which an old file is checked for edits. A larger file is kept.
    private static let comparedBytes = 256 * 1024 * 1024

    /// - Parameter followsLinks: true if the user named the file.
    package init(_ path: String, followsLinks: Bool = false) {
        self.path = path
        self.followsLinks = followsLinks
        file = LineFile(path, followsLinks: followsLinks)
    }

    /// Renames the file of an earlier run if it was edited.
    package mutating func start() throws {
        let attributes = try? FileManager.default.attributesOfItem(atPath: path)
        // Otherwise the run would end at the first reject, with some documents registered.
        guard followsLinks || attributes?[.type] as? FileAttributeType != .typeSymbolicLink else {
            throw Failure(
                "\(path) is a link, so no rejected documents are written there. Nothing was registered.",
                remedy: "Delete the link, or name a file with --rejects.")
        }
        let size = (attributes?[.size] as? NSNumber)?.intValue ?? 0
        // Devices and pipes have no content to keep.
        guard attributes?[.type] as? FileAttributeType == .typeRegular, size > 0 else { return }
        isOld = size <= Self.comparedBytes && isUntouched
        if isOld { return }
        let place = (1...999).lazy.map { [path] in "\(path).edited-\($0)" }
            .first { !FileManager.default.fileExists(atPath: $0) }
        guard let place, rename(path, place) == 0 else {
            throw Failure(
                "The edited file \(path) would be overwritten. Nothing was registered.",
                remedy: "Move the file, or give another one with --rejects.")
        }
        kept = place
    }

    package mutating func append(at source: FilePosition, _ problems: [DocumentProblemAnswer], _ document: [UInt8])
        throws
    {
        hasRejects = true
        try file.append(Self.line(source, problems, document))
    }

    /// Closes the file. After a complete run without rejects, deletes the outdated file of an earlier run.
    package mutating func finish(isComplete: Bool) {
        file.finish()
        if isComplete, !hasRejects, isOld { unlink(path) }
    }

    // MARK: Lines

    /// Returns the line of a reject. The member `check` is a checksum of the rest of the line, by which a later run
    /// detects edits.
    private static func line(_ source: FilePosition, _ problems: [DocumentProblemAnswer], _ document: [UInt8])
        -> [UInt8]
    {
        let main = problems.first
        var members: [JSONValue.Member] = [
            .init("line", .integer(Int64(source.line))), .init("code", .text(main?.code)),
            .init("field", .text(main?.field)),
            .init("message", .text(main?.message)), .init("remedy", .text(main?.remedy)),
        ]
        if let sheet = source.sheet { members.insert(.init("sheet", .string(sheet)), at: 1) }
        if problems.count > 1 { members.append(.init("problems", .values(problems))) }
        var rest = Array("\"document\":".utf8)
        // Valid JSON is stored unchanged, any other document as a string.
        if (try? JSONReader.read(document)) != nil {
            rest += document.filter { $0 != UInt8(ascii: "\r") }
        } else {
            rest += JSONValue.string(String(decoding: document, as: UTF8.self)).bytes()
        }
        rest.append(UInt8(ascii: "}"))
        let head = String(decoding: JSONValue.object(members).bytes().dropLast(), as: UTF8.self)
        return Array("\(head)\(checkName)\(check(rest))\",".utf8) + rest + [UInt8(ascii: "\n")]
    }

    private static let checkName = ",\"check\":\""

    /// FNV-1a in hexadecimal digits.
    private static func check(_ bytes: some Sequence<UInt8>) -> String {
        let hash = bytes.reduce(0xcbf2_9ce4_8422_2325 as UInt64) { ($0 ^ UInt64($1)) &* 0x0000_0100_0000_01b3 }
        let digits = String(hash, radix: 16)
        return String(repeating: "0", count: 16 - digits.count) + digits
    }

    /// True if every line still has the checksum that an earlier run wrote.
    private var isUntouched: Bool {
        guard let data = FileManager.default.contents(atPath: path) else { return false }
        let name = Array(Self.checkName.utf8)
        return [UInt8](data).split(separator: UInt8(ascii: "\n")).allSatisfy { line in
            // Quotes in earlier texts are escaped, so this finds only the member itself.
            guard let at = line.firstRange(of: name)?.upperBound, line.endIndex - at > 18 else { return false }
            return Self.check(line[(at + 18)...]).utf8.elementsEqual(line[at..<(at + 16)])
        }
    }
}
