package import Foundation
import Law
import Terminal

/// Directory of the public site.
package struct SiteFolder {
    package typealias File = (path: String, bytes: [UInt8])

    private let directory: URL

    package init(_ directory: URL) {
        self.directory = directory
    }

    /// Names beside the English pages. Each form that has or had pages has a folder there.
    package func names() throws -> [String] { try names(in: Language.en.rawValue) }

    /// Returns nothing if there is no such folder. One that cannot be read can have pages, so it is an error.
    private func names(in path: String) throws -> [String] {
        let folder = directory.appendingPathComponent(path).path
        var isFolder: ObjCBool = false
        guard FileManager.default.fileExists(atPath: folder, isDirectory: &isFolder), isFolder.boolValue else {
            return []
        }
        do {
            return try FileManager.default.contentsOfDirectory(atPath: folder).sorted()
        } catch {
            throw Failure(
                "\(folder) cannot be read: \(error.localizedDescription)",
                remedy: "Change the rights of the directory, and repeat the command.")
        }
    }

    /// Returns the JSON file of each page, in English.
    package func figures() throws -> [[UInt8]] {
        try names().flatMap { form -> [[UInt8]] in
            let path = Language.en.rawValue + "/" + form
            // Other files of a page have longer endings, such as `2026-11.parts.jsonstat.json`.
            let own = try names(in: path).filter { $0.hasSuffix(".json") && $0.split(separator: ".").count == 2 }
            return try own.compactMap { try read(path + "/" + $0) }
        }
    }

    /// Returns the bytes of a file; nil if there is none.
    package func read(_ path: String) throws -> [UInt8]? {
        let url = directory.appendingPathComponent(path)
        guard FileManager.default.fileExists(atPath: url.path) else { return nil }
        do {
            return Array(try Data(contentsOf: url))
        } catch {
            throw Failure(
                "\(url.path) cannot be read: \(error.localizedDescription)",
                remedy: "Change the rights of the file, and repeat the command.")
        }
    }

    /// Writes each file at once as a whole, so that a web server never sends half of it.
    ///
    /// - Returns: the number of files that had other bytes.
    package func write(_ files: [File]) throws -> Int {
        try files.count { try write($0.bytes, to: $0.path) }
    }

    /// Deletes the pages and data files of a period that may not be published any more, in all languages.
    ///
    /// - Returns: the number of deleted files.
    package func delete(_ period: String, of form: String) throws -> Int {
        var deleted = 0
        for language in Language.allCases {
            let folder = directory.appendingPathComponent(language.rawValue).appendingPathComponent(form)
            for name in try names(in: language.rawValue + "/" + form) where name.hasPrefix(period + ".") {
                let url = folder.appendingPathComponent(name)
                do {
                    try FileManager.default.removeItem(at: url)
                } catch {
                    throw Failure(
                        "\(url.path) has outdated figures and cannot be deleted: \(error.localizedDescription)",
                        remedy: "Delete it, or change the rights of the directory and repeat the command.")
                }
                deleted += 1
            }
        }
        return deleted
    }

    /// - Returns: false if the file already has these bytes.
    private func write(_ bytes: [UInt8], to path: String) throws -> Bool {
        let url = directory.appendingPathComponent(path)
        let bytes = Data(bytes)
        if let present = try? Data(contentsOf: url), present == bytes { return false }
        do {
            try FileManager.default.createDirectory(
                at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
            try bytes.write(to: url, options: .atomic)
        } catch {
            throw Failure(
                "\(url.path) cannot be written: \(error.localizedDescription) Other files may have been written.",
                remedy: "Make room or change the rights of the directory, and repeat the command.")
        }
        return true
    }
}
