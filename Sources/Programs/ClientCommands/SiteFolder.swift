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

    /// Writes each file at once as a whole, so that a web server never sends half of it.
    ///
    /// - Returns: the number of files that had other bytes.
    package func write(_ files: [File]) throws -> Int {
        try files.count { try write($0.bytes, to: $0.path) }
    }

    /// True if the site has a file of this name with any ending, in any language.
    package func has(_ name: String) throws -> Bool {
        try Language.allCases.contains { try names(in: $0.rawValue).contains { $0.hasPrefix(name + ".") } }
    }

    /// Replaces all files of this name, and deletes their other forms, such as compressed copies. It goes on after a
    /// failure, and deletes a file that it cannot write, because the old content must not stay public.
    ///
    /// - Returns: the number of written and deleted files.
    /// - Throws: the first failure.
    package func replace(_ name: String, by files: [File]) throws -> Int {
        var (changed, kept): (Int, Set<String>) = (0, [])
        var failure: (any Error)?
        for file in files {
            do {
                if try write(file.bytes, to: file.path) { changed += 1 }
                kept.insert(file.path)
            } catch {
                failure = failure ?? error
            }
        }
        for folder in Language.allCases.map(\.rawValue) {
            var found: [String] = []
            do { found = try names(in: folder) } catch { failure = failure ?? error }
            for one in found where one.hasPrefix(name + ".") && !kept.contains(folder + "/" + one) {
                do { changed += try delete(in: [folder]) { $1 == one } } catch { failure = failure ?? error }
            }
        }
        if let failure { throw failure }
        return changed
    }

    /// Deletes the pages and data files of a period that may not be published any more, in all languages.
    ///
    /// - Parameter kept: paths of the files that have replaced them.
    /// - Returns: the number of deleted files.
    package func delete(_ period: String, of form: String, except kept: Set<String>) throws -> Int {
        let folders = Language.allCases.map { $0.rawValue + "/" + form }
        return try delete(in: folders) { $1.hasPrefix(period + ".") && !kept.contains($0 + "/" + $1) }
    }

    /// Deletes the files of some folders, except those with these paths.
    ///
    /// - Returns: the number of deleted files.
    package func delete(in folders: [String], except kept: Set<String>) throws -> Int {
        try delete(in: folders) { folder, name in !kept.contains(folder + "/" + name) }
    }

    private func delete(in folders: [String], where isOutdated: (String, String) -> Bool) throws -> Int {
        var deleted = 0
        for folder in folders {
            for name in try names(in: folder) where isOutdated(folder, name) {
                let url = directory.appendingPathComponent(folder).appendingPathComponent(name)
                do {
                    try FileManager.default.removeItem(at: url)
                } catch {
                    throw Failure(
                        "\(url.path) is outdated and cannot be deleted: \(error.localizedDescription)",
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
