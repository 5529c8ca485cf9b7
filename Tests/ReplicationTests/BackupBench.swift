import Foundation
@testable import NodeBase
@testable import Replication
import Storage
import TestSupport
import Vault
import Wire

/// Node with a keyring, whose store is any file. Its backups and keys lie in two folders.
struct BackupBench {
    let scratch: TemporaryFolder
    let sealing: PieceSealing
    let owner: BackupOwner
    let configuration: NodeConfiguration
    /// Private key of the backups. The file `backup.key` holds it.
    let key: BackupKey
    let folder: BackupFolder
    private let keyring: Keyring

    static let cluster = [UInt8](repeating: 5, count: 16)
    static let secret = [UInt8](repeating: 9, count: 32)

    /// - Parameter name: name of the node and of its folders.
    init(_ name: String = "kz-75-1", in scratch: TemporaryFolder? = nil, key: BackupKey = .draw()) throws {
        let scratch = try scratch ?? TemporaryFolder()
        self.scratch = scratch
        self.key = key
        configuration = NodeConfiguration(
            name: name, role: .territory, place: "KZ-75", cluster: Hex.encode(Self.cluster), author: 4, seat: 1,
            listen: nil, http: nil, centre: ["127.0.0.1:1"], secretFile: "/nowhere/secret")
        keyring = try Keyring(
            path: scratch.path(name + ".keyring"), slot: scratch.path(name + ".slot"),
            owner: FileOwner(cluster: Self.cluster, node: "territory KZ-75"), secret: Self.secret,
            cost: EpochSlot.Cost(logRounds: 10, blockSize: 8, parallelism: 1), draw: Self.random)
        if let seed = Secret(Self.random(32)) { try keyring.plant(author: 4, seed: seed) }
        sealing = PieceSealing(try keyring.lastingSecret(PieceSealing.secretName))
        owner = BackupOwner(configuration, sealing)
        folder = BackupFolder(scratch.path(name + "-backups"))
        try TestFile.write(Array(key.text.utf8), to: scratch.path("backup.key"))
    }

    static func random(_ count: Int) -> [UInt8] { (0..<count).map { _ in UInt8.random(in: 0...255) } }

    /// Makes a backup of a file as the node does.
    ///
    /// - Parameter isMarked: false for a backup as releases before the fifth made it.
    @discardableResult
    func backUp(
        _ store: String, index: String? = nil, position: UInt64, moment: UInt64 = 1_800_000_000_000,
        to key: BackupKey? = nil, isMarked: Bool = true, behindSince: UInt64? = nil,
        goesOn: @escaping (String, UInt64, UInt64) throws(NodeError) -> Void = { _, _, _ in }
    ) throws -> BackupHead {
        try folder.claim(for: owner)
        let writer = BackupWriter(
            folder: folder, sealing: sealing, publicKey: (key ?? self.key).publicKey, goesOn: goesOn)
        let mark = try keyring.mark(replacements: 0)
        if isMarked { try keyring.noteMark(mark) }
        return try writer.write(
            store, index: index,
            BackupWriter.Facts(
                owner: owner, configuration: configuration, authors: try keyring.plantedAuthors(), position: position,
                moment: moment, log: nil,
                needs: isMarked ? .init(mark: mark.text, replacements: 0) : nil, behindSince: behindSince)
        ).head
    }

    /// Returns the search index in a backup; empty if it has none.
    func index(in head: BackupHead) throws -> [UInt8] {
        var bytes: [UInt8] = []
        let secret = try BackupKey.readSecret(scratch.path("backup.key"))
        try OpenedBackup(head, in: folder, with: secret, sealing).read(.index) { piece, _ in bytes += piece }
        return bytes
    }

    /// Makes a key backup and returns its file.
    ///
    /// - Parameter others: files that a node would not put there.
    @discardableResult
    func backUpKeys(moment: UInt64 = 1_800_000_000_000, with others: KeysFile.Files = []) throws -> String {
        let slot = try TestFile.bytes(scratch.path(configuration.name + ".slot"))
        let files: KeysFile.Files = [
            ("keyring.sqlite", try keyring.image()), ("epoch.slot", slot), ("secret", Self.secret),
            ("tls/cert.pem", Array("certificate".utf8)),
        ]
        let head = KeysFile.Head(
            owner: owner, moment: moment, authors: try keyring.plantedAuthors(), publicKey: key.publicKey)
        return try KeysFile.write(files + others, head, to: scratch.path("keys"))
    }

    func plant(author: UInt32) throws {
        if let seed = Secret(Self.random(32)) { try keyring.plant(author: author, seed: seed) }
    }

    /// Replaces the keys of later blocks, as a new CA does.
    func rekey() throws {
        guard let seed = Secret(Self.random(32)) else { return }
        _ = try keyring.replace(by: [(4, KeyNode(replacing: 4, number: 1, from: seed))])
    }

    func destroy(leaf: UInt64) throws { try keyring.puncture(author: 4, leaves: [leaf]) }

    /// Opens the newest backup that fits.
    func restore(_ limit: BackupRestore.Limit? = nil) throws -> BackupRestore {
        try BackupRestore(
            from: folder.path, key: scratch.path("backup.key"), keys: scratch.path("keys"), limit: limit)
    }

    /// Faults of all backups, in order; nil for a good one.
    func faults(withKeys: Bool = false) throws -> [String?] {
        let check = try BackupCheck(
            folder.path, key: withKeys ? scratch.path("backup.key") : nil,
            keys: withKeys ? scratch.path("keys") : nil)
        return try check.run().verdicts.map(\.fault)
    }

    /// Names of the folders of all backups and remains.
    func names() throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: folder.path).filter { $0 != "esep-backups.json" }.sorted()
    }
}

/// File of random pieces in place of a store.
struct PieceStore {
    static let pieceBytes = 64 << 10
    let path: String
    private(set) var bytes: [UInt8]

    init(_ path: String, pieces: Int, rest: Int = 0) throws {
        self.path = path
        bytes = BackupBench.random(pieces * Self.pieceBytes + rest)
        try TestFile.write(bytes, to: path)
    }

    mutating func change(piece: Int) throws {
        bytes[piece * Self.pieceBytes + 17] &+= 1
        try TestFile.write(bytes, to: path)
    }

    mutating func grow(by count: Int) throws {
        bytes += BackupBench.random(count)
        try TestFile.write(bytes, to: path)
    }
}
