import Contract
import Foundation
import Law
package import NodeBase
import Storage
import Vault

/// Backup of a node's keys: one file, encrypted to the same public key as the backups of the data. It holds the
/// keyring, the epoch slot, the operator's secret and the node's certificates.
///
/// The first line is the length of the head in bytes. The head (JSON) and the envelope follow.
package struct KeysFile: Sendable {
    package struct Head: Codable, Hashable, Sendable {
        var format = 1
        var owner: BackupOwner
        package var moment: UInt64
        /// Authors whose key trees the file holds. Only backups of data without a `KeyringFingerprint` are compared
        /// with them.
        var authors: [UInt32]
        var publicKey: String
        var envelopeKey = ""

        /// - Parameter publicKey: public key to which the file is encrypted.
        package init(owner: BackupOwner, moment: UInt64, authors: [UInt32], publicKey: [UInt8]) {
            self.owner = owner
            self.moment = moment
            self.authors = authors
            self.publicKey = Hex.encode(publicKey)
        }
    }

    /// Content of the file. Paths are relative to the node's directory.
    package typealias Files = [(name: String, bytes: [UInt8])]

    static let suffix = ".keys"
    static let secretName = "secret"

    package let path: String
    package let head: Head
    /// Offset of the envelope in the file. It is read only when it is decrypted, because a folder can hold many files.
    private let envelopeStart: UInt64
    private static let headLimit: UInt64 = 1 << 20

    static let certificateName = "tls/cert.pem"

    /// Returns the number of earlier CAs in a node's chain of certificates (`Identity.replacements`).
    static func replacements(in chain: [UInt8]) -> UInt32 {
        UInt32(max(0, NodeCertificates.certificates(String(decoding: chain, as: UTF8.self)).count / 2 - 1))
    }

    // MARK: Writing

    /// Returns the files that decrypt a node's data. Throws if the operator's secret was changed since the node's
    /// start: nobody could decrypt the keys with it.
    static func files(_ opened: OpenedFiles) throws(NodeError) -> Files {
        let directory = opened.directory
        let image = try NodeError.translated(opened.keyring.image())
        do {
            let configuration = try NodeConfiguration.load(directory)
            let secretFile = opened.givenSecretFile ?? directory.secretFile(configured: configuration.secretFile)
            let (slot, secret) = (try directory.read(directory.epochSlot), try directory.read(secretFile))
            do throws(EpochSlot.Failure) {
                _ = try EpochSlot.open(slot, secret: secret)
            } catch {
                throw NodeError(
                    .refused, "\(secretFile) no longer holds the operator's secret that opens the node's keys.",
                    remedy: "Put the earlier content back before the node stops. `esep backup restore` can write it, "
                        + "too, to a new directory.")
            }
            var files: Files = [("keyring.sqlite", image), ("epoch.slot", slot), (secretName, secret)]
            for name in try FileManager.default.contentsOfDirectory(atPath: directory.root.path + "/tls").sorted()
            where name.hasSuffix(".pem") {
                files.append(("tls/" + name, try directory.read(directory.root.path + "/tls/" + name)))
            }
            return files
        } catch let error as NodeError {
            throw error
        } catch {
            throw NodeError(
                .refused, "The keys of the node cannot be read: \(error).",
                remedy: "Check that the operator's secret is still at its place: `esep node secret --help`.")
        }
    }

    /// Writes the file, reads it back, and returns its path.
    package static func write(_ files: Files, _ head: Head, to folder: String) throws(NodeError) -> String {
        if mkdir(folder, 0o700) != 0, errno != EEXIST { throw .unwritable(folder) }
        let time = Moments.text(milliseconds: head.moment).prefix(19).filter { $0 != ":" }
        let path = "\(folder)/\(head.owner.node)-\(time)\(suffix)"
        var head = head
        let plain = try packed(files)
        let sealed: [UInt8]
        do throws(SealingError) {
            sealed = try seal(plain, &head)
        } catch {
            throw .badBackupKey
        }
        let text = try BackupJSON.bytes(head)
        let bytes = Array("\(text.count)\n".utf8) + text + sealed
        let file = path + ".partial"
        unlink(file)
        do throws(NodeError) {
            let written = try BackupFile(new: file)
            try written.append(bytes)
            try written.sync()
            guard try written.read(at: 0, count: bytes.count) == bytes else { throw .notReadBack(file) }
            try BackupFile.move(file, to: path)
        } catch {
            unlink(file)
            throw error
        }
        return path
    }

    private static func seal(_ plain: [UInt8], _ head: inout Head) throws(SealingError) -> [UInt8] {
        let envelope = try Envelope.seal(
            plain, to: Hex.decode(head.publicKey) ?? [], drawn: SystemRandom.secret(), head: bound(head))
        head.envelopeKey = Hex.encode(envelope.key)
        return envelope.sealed
    }

    /// Bytes to which the envelope is bound.
    private static func bound(_ head: Head) -> [UInt8] {
        Array("esep keys of \(head.owner.mark) at \(head.moment) \(head.authors)".utf8)
    }

    private struct Entry: Codable {
        var name: String
        var bytes: Int

        /// True if a restore may write the file. Everybody who has the public key can make an envelope, so a name must
        /// not lead out of the node's directory.
        var isSound: Bool { bytes >= 0 && !name.split(separator: "/").contains("..") }
    }

    private static func packed(_ files: Files) throws(NodeError) -> [UInt8] {
        let list = try BackupJSON.bytes(files.map { Entry(name: $0.name, bytes: $0.bytes.count) })
        return Array("\(list.count)\n".utf8) + list + files.flatMap(\.bytes)
    }

    /// Deletes older backups of the same node's keys.
    package static func prune(_ folder: String, of mark: String, keep: Int) throws(NodeError) {
        let own = try all(in: folder).filter { $0.head.owner.mark == mark }
        for old in own.dropLast(keep) { unlink(old.path) }
    }

    // MARK: Reading

    /// Reads the newest file of a folder, or a single file.
    package static func newest(_ path: String) throws(NodeError) -> KeysFile {
        var isFolder: ObjCBool = false
        guard FileManager.default.fileExists(atPath: path, isDirectory: &isFolder), isFolder.boolValue else {
            return try KeysFile(path)
        }
        let files = try all(in: path)
        guard let newest = files.last else {
            // A file that cannot be read is named with its own reason.
            for unread in try paths(in: path) { _ = try KeysFile(unread) }
            throw NodeError(
                .notFound, "\(path) holds no backup of keys. Nothing was changed.",
                remedy: "Give the file or the folder of `esep backup create --keys-to`.", field: "keys")
        }
        if let other = files.first(where: { $0.head.owner.mark != newest.head.owner.mark }) {
            throw NodeError(
                .invalid, "\(path) holds keys of several nodes. Nothing was changed.",
                remedy: "Give one file, such as \(newest.path) or \(other.path).", field: "keys")
        }
        return newest
    }

    /// Returns the oldest keys of a node in a folder, or in the folder of an earlier file if that can still be read.
    static func oldest(in folder: String, of mark: String, or earlier: String?) throws(NodeError) -> KeysFile? {
        let others = earlier.flatMap { try? all(in: URL(fileURLWithPath: $0).deletingLastPathComponent().path) }
        return try (all(in: folder) + (others ?? [])).filter { $0.head.owner.mark == mark }
            .min { $0.head.moment < $1.head.moment }
    }

    /// Returns true if a folder holds keys of the node with this mark.
    static func isAny(in folder: String, of mark: String) throws(NodeError) -> Bool {
        try all(in: folder).contains { $0.head.owner.mark == mark }
    }

    /// Returns the readable files of a folder, the newest last.
    private static func all(in folder: String) throws(NodeError) -> [KeysFile] {
        try paths(in: folder).compactMap { try? KeysFile($0) }
            .sorted { ($0.head.moment, $0.path) < ($1.head.moment, $1.path) }
    }

    private static func paths(in folder: String) throws(NodeError) -> [String] {
        guard FileManager.default.fileExists(atPath: folder) else { return [] }
        do {
            let names = try FileManager.default.contentsOfDirectory(atPath: folder)
            return names.filter { $0.hasSuffix(suffix) }.sorted().map { folder + "/" + $0 }
        } catch {
            throw NodeError(
                .invalid, "\(folder) cannot be read: \(error.localizedDescription)",
                remedy: "Check the medium and the rights of the folder.", field: "keys")
        }
    }

    init(_ path: String) throws(NodeError) {
        self.path = path
        let file = try BackupFile(reading: path, field: "keys")
        let bytes = try file.read(at: 0, count: Int(min(file.length, Self.headLimit)))
        guard let (text, rest) = Self.parted(bytes), let head: Head = BackupJSON.value(Array(text)) else {
            throw NodeError(
                .invalid, "\(path) is no backup of keys. Nothing was changed.",
                remedy: "Give the file of `esep backup create --keys-to`.", field: "keys")
        }
        self.head = head
        envelopeStart = UInt64(rest.startIndex)
    }

    /// Splits bytes that begin with the length of their first part.
    private static func parted(_ bytes: [UInt8]) -> (first: ArraySlice<UInt8>, rest: ArraySlice<UInt8>)? {
        guard let end = bytes.prefix(20).firstIndex(of: UInt8(ascii: "\n")),
            let count = Int(String(decoding: bytes[..<end], as: UTF8.self)), count >= 0, end + 1 + count <= bytes.count
        else { return nil }
        return (bytes[(end + 1)...].prefix(count), bytes[(end + 1 + count)...])
    }

    /// Throws if the keys belong to another node than the backups. Its data would seem damaged.
    func requireOwner(_ owner: BackupOwner) throws(NodeError) {
        guard head.owner.mark != owner.mark else { return }
        throw NodeError(
            .refused,
            "\(path) holds the keys of \(head.owner.node), and these are the backups of \(owner.node). "
                + "Nothing was changed.",
            remedy: "Give the keys of \(owner.node).", field: "keys")
    }

    func open(with secret: Secret) throws(NodeError) -> Files {
        guard head.publicKey == Hex.encode(Envelope.publicKey(of: secret)) else {
            throw .otherBackupKey(path, needed: head.publicKey)
        }
        let file = try BackupFile(reading: path, field: "keys")
        let start = min(envelopeStart, file.length)
        let sealed = try file.read(at: start, count: Int(file.length - start))
        guard
            let plain = try? Envelope.open(
                sealed, key: Hex.decode(head.envelopeKey) ?? [], with: secret, head: Self.bound(head)),
            let (list, content) = Self.parted(plain), let entries: [Entry] = BackupJSON.value(Array(list)),
            entries.allSatisfy(\.isSound), entries.reduce(0, { $0 + $1.bytes }) == content.count
        else {
            throw NodeError(
                .damaged, "\(path) is not what was written. Nothing was changed.",
                remedy: "Copy the file again, or give another backup of the keys.", field: "keys")
        }
        var rest = content
        return entries.map { entry in
            defer { rest = rest.dropFirst(entry.bytes) }
            return (entry.name, Array(rest.prefix(entry.bytes)))
        }
    }
}
