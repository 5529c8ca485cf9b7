import Contract
import Foundation
import Law
package import NodeBase
import Storage

/// Folder with the backups of one node, as this tree of files:
///
///     esep-backups.json               the node (`BackupOwner`)
///     000012-2026-12-21/head.json     the backup (`BackupHead`)
///     000012-2026-12-21/table         a `PieceRow` for each piece of the store
///     000012-2026-12-21/index-table   the same for the search index
///     000012-2026-12-21/pieces        the pieces that no earlier backup holds
///
/// A backup is made under the name `….partial` and renamed once it was read back. A deleted backup whose pieces others
/// still need loses its table, and remains until nobody needs it.
package struct BackupFolder: Sendable {
    package let path: String

    static let ownerFile = "esep-backups.json"
    private static let partialMark = ".partial"
    private static let headLimit = 4 << 20

    package init(_ path: String) { self.path = path }

    /// Returns the canonical form of a path, which is the same however the folder is named.
    static func real(_ path: String) -> String {
        let url = URL(fileURLWithPath: path).standardizedFileURL
        guard !FileManager.default.fileExists(atPath: url.path) else { return url.resolvingSymlinksInPath().path }
        return url.deletingLastPathComponent().resolvingSymlinksInPath().appendingPathComponent(url.lastPathComponent)
            .path
    }

    /// Returns true if `inner` is `outer` or lies in it.
    static func contains(_ outer: String, _ inner: String) -> Bool {
        (real(inner) + "/").hasPrefix(real(outer) + "/")
    }

    // MARK: The owner

    /// Returns the node whose backups these are.
    package func owner() throws(NodeError) -> BackupOwner {
        let file = path + "/" + Self.ownerFile
        if let bytes = try Self.content(file) {
            guard let owner: BackupOwner = BackupJSON.value(bytes) else {
                throw .damagedBackup(file, "it names no node")
            }
            return owner
        }
        let above = URL(fileURLWithPath: path).deletingLastPathComponent().path
        let isInside = SmallFile.exists(above + "/" + Self.ownerFile)
        throw NodeError(
            .notFound, "\(path) holds no backups of a node. Nothing was changed.",
            remedy: isInside ? "Give the folder above: \(above)" : "Give the folder of `esep backup create --to`.",
            field: "to")
    }

    /// Makes this the folder of a node's backups. Throws if it belongs to another node or holds other things.
    package func claim(for owner: BackupOwner) throws(NodeError) {
        if mkdir(path, 0o700) != 0, errno != EEXIST { throw .unwritable(path) }
        let file = path + "/" + Self.ownerFile
        if SmallFile.exists(file) {
            let held = try self.owner()
            guard held.mark != owner.mark else { return }
            throw NodeError(
                .conflict, "\(path) holds the backups of another node, \(held.node). Nothing was changed.",
                remedy: "Give each node a folder of its own.", field: "to")
        }
        // A new file system has `lost+found`, and an interrupted call leaves the other file.
        if let other = try names().first(where: { !["lost+found", Self.ownerFile + ".new"].contains($0) }) {
            throw NodeError(
                .conflict, "\(path) holds something else: \(other). Nothing was changed.",
                remedy: "Give a new or an empty folder.", field: "to")
        }
        try BackupFile.save(try BackupJSON.bytes(owner), to: file)
    }

    // MARK: Backups

    /// Complete backups, ascending, and the names of those whose head cannot be read.
    package struct Content: Sendable {
        package var backups: [BackupHead] = []
        package var damaged: [String] = []
    }

    package func content() throws(NodeError) -> Content {
        var content = Content()
        for (_, name) in try numbered().sorted(by: { $0.key < $1.key }) where hasTable(name) {
            if let head = try head(in: name) { content.backups.append(head) } else { content.damaged.append(name) }
        }
        return content
    }

    /// Returns the name of a backup in this folder, or of its remains.
    func name(of number: UInt32) throws(NodeError) -> String {
        guard let name = try numbered()[number] else {
            throw NodeError(
                .damaged, "\(path) lacks backup \(number), whose pieces a later backup needs. Nothing was changed.",
                remedy: "Bring back the whole folder. `esep backup verify` names the backups that are whole.")
        }
        return name
    }

    func head(of number: UInt32) throws(NodeError) -> BackupHead {
        let name = try name(of: number)
        guard let head = try head(in: name) else {
            throw .damagedBackup("\(path)/\(name)/head.json", "it cannot be read")
        }
        return head
    }

    private func head(in name: String) throws(NodeError) -> BackupHead? {
        let file = "\(path)/\(name)/head.json"
        guard let bytes = try Self.content(file) else { return nil }
        if let form: Form = BackupJSON.value(bytes), form.format > BackupHead.format {
            throw NodeError(
                .refused, "\(file) was written by a newer version. Nothing was changed.",
                remedy: "Use the newer program.")
        }
        return BackupJSON.value(bytes)
    }

    private struct Form: Decodable { var format: Int }

    private func hasTable(_ name: String) -> Bool { SmallFile.exists("\(path)/\(name)/table") }

    private static func content(_ file: String) throws(NodeError) -> [UInt8]? {
        try NodeError.translated(SmallFile.read(file, limit: headLimit))
    }

    private func names() throws(NodeError) -> [String] {
        do {
            return try FileManager.default.contentsOfDirectory(atPath: path).sorted()
        } catch {
            throw NodeError(
                .refused, "The folder \(path) cannot be read.", remedy: "Check the path and its permissions.",
                field: "to")
        }
    }

    private func numbered() throws(NodeError) -> [UInt32: String] {
        var found: [UInt32: String] = [:]
        for name in try names() where !name.hasSuffix(Self.partialMark) {
            if let number = Self.number(name) { found[number] = name }
        }
        return found
    }

    static func number(_ name: String) -> UInt32? {
        let parts = name.split(separator: "-", maxSplits: 1)
        guard parts.count == 2, parts[0].count >= 6, Day(text: String(parts[1].prefix(10))) != nil else { return nil }
        return UInt32(parts[0])
    }

    // MARK: Changes

    /// Creates the folder of the next backup, and deletes what interrupted ones have left.
    ///
    /// - Parameter moment: in milliseconds since 1970.
    func begin(at moment: UInt64) throws(NodeError) -> (number: UInt32, partial: String) {
        let names = try names()
        for name in names where name.hasSuffix(Self.partialMark) && Self.number(name) != nil { remove(name) }
        let number = (names.compactMap(Self.number).max() ?? 0) + 1
        let digits = String(number)
        let name = String(repeating: "0", count: max(0, 6 - digits.count)) + digits
        let partial = "\(path)/\(name)-\(Day(milliseconds: moment).text)\(Self.partialMark)"
        guard mkdir(partial, 0o700) == 0 else { throw .unwritable(partial) }
        return (number, partial)
    }

    /// Gives a verified backup its final name, and returns its path.
    func finish(_ partial: String) throws(NodeError) -> String {
        let final = String(partial.dropLast(Self.partialMark.count))
        try BackupFile.move(partial, to: final)
        return final
    }

    /// Deletes older backups. Pieces that a remaining backup needs stay.
    ///
    /// - Parameter oldKeys: time of the newest data backup that the last key backup decrypts, if newer data exist. That
    ///   data backup is also kept.
    /// - Returns: names of the deleted backups.
    package func prune(keep: Int, oldKeys: UInt64? = nil) throws(NodeError) -> [String] {
        let backups = try content().backups
        let opened = oldKeys.flatMap { moment in backups.last { $0.moment <= moment } }
        let old = backups.dropLast(keep).filter { $0.number != opened?.number }
        let kept = backups.suffix(keep) + [opened].compactMap(\.self)
        let names = try numbered()
        let deleted = old.compactMap { names[$0.number] }
        for name in deleted {
            // Without its table a backup does not count, so an interrupted deletion leaves no damaged one.
            guard unlink("\(path)/\(name)/table") == 0 else { throw .unwritable("\(path)/\(name)") }
            try BackupFile.syncFolder("\(path)/\(name)")
        }
        let needed = Set(kept.flatMap { [$0.number] + $0.uses })
        for (number, name) in names where !needed.contains(number) && !hasTable(name) { remove(name) }
        return deleted
    }

    /// Deletes a folder. An error is harmless: the next backup tries again.
    private func remove(_ name: String) { try? FileManager.default.removeItem(atPath: path + "/" + name) }
}
