import Contract
package import Foundation
import Glibc
package import Storage
package import Uplink
import Vault

/// Paths of the files in a node's directory.
package struct NodeDirectory: Sendable {
    package let root: URL

    package init(_ path: String) {
        root = URL(fileURLWithPath: path)
    }

    package var configuration: String { path("node.json") }
    package var store: String { path("store.sqlite") }
    /// Folder of the Raft log, with this node's term and vote. Only at the centre.
    package var raftLog: String { path("raft") }
    package var keyring: String { path("keyring.sqlite") }
    package var index: String { path("index.sqlite") }
    /// Forms that officers have begun and not sent (see `FormFile`).
    package var forms: String { path("forms.sqlite") }
    /// Times of recent restarts because of damage (see `RepairHistory`).
    var repairs: String { path("repairs") }
    package var epochSlot: String { path("epoch.slot") }
    /// Default file of the operator's secret. This file and `epochSlot` together open the keyring.
    package var secret: String { path("secret") }
    /// Private key of the node in clear, which a stored directory can have: see `NodeCertificates.sealKey`.
    package var clearKey: String { path("tls/key.pem") }
    /// Mark that the store was created. If the store is missing later, the directory is damaged and not new.
    package var storeMark: String { path("store.made") }
    /// Mark that a copy has replaced the store because its rows differed from those of the other voters.
    package var storeRenewed: String { path("store.renewed") }
    /// Order to replace a damaged store by a copy (see `StoreRepairOrder`).
    package var storeDamage: String { path("store.damage") }
    /// Note of the decisions whose signatures were verified (see `VerifiedDecisions`).
    var verifiedDecisions: String { path("decisions.verified") }
    /// File that reveals a copied directory (see `DirectoryMark`).
    package var place: String { path("place") }
    /// Copy of the store that the leader makes for followers (see `SnapshotSender`).
    package var storeCopy: String { path("store.copy") }
    /// Order for a recovery of the centre from this node, from its preparation to its end.
    package var recoveryOrder: String { path("recovery.json") }
    /// Last recovery that this node has completed, for a command that is repeated.
    package var completedRecovery: String { path("recovered.json") }
    /// Mark that the centre continues without this node. The node must never start again.
    package var givenUp: String { EndMark.path(root.path) }
    /// Last proof that a territory's node has checked and countersigned (see `HeadWitness`).
    package var headProof: String { path("head.proof") }
    /// Head that contradicts the node's log, with the reason.
    package var refusedHead: String { path("head.refused") }
    /// Time of a territory's last contact with the centre (see `LastContact`).
    package var lastContact: String { path("last-contact") }
    /// Progress of the background scan (see `PageScan`).
    var pageScan: String { path("page-scan.json") }
    /// Number of cards that a territory's node refused (see `RefusedCards`).
    var refusedCards: String { path("refused-cards") }
    /// List of a territory's open proceedings (see `SavedProceedings`).
    package var proceedings: String { path("proceedings") }
    /// Last reports of the territories' nodes, at a node of the centre (see `KnownReports`).
    package var nodeReports: String { path("reports.json") }
    package var refusedLogs: String { path("refused-logs.json") }
    /// Public key with which a territory's node countersigns.
    package var cosigner: String { path("cosigner.pub") }
    package var certificate: String { path("tls/cert.pem") }
    package var authority: String { path("tls/authority.pem") }
    /// Certificates of the network API: signed by a node of the centre (`APICertificate`), or renewed for a territory.
    package var apiCertificate: String { path("tls/api.pem") }
    /// Certificate of the limited authority, for the machines of offices (see `WebAuthority`).
    package var webAuthority: String { path("tls/web-authority.pem") }

    private func path(_ name: String) -> String {
        root.appendingPathComponent(name).path
    }

    package var isInitialised: Bool {
        FileManager.default.fileExists(atPath: configuration)
    }

    /// Creates the folders, accessible only to their owner.
    package func create() throws {
        for folder in [root, root.appendingPathComponent("tls")] {
            try FileManager.default.createDirectory(
                at: folder, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
        }
        _ = closeToOthers()
    }

    /// Removes the rights of other users on the node's folders. A folder that existed before the node can be open to
    /// them, and the files of the store in it are readable.
    ///
    /// - Returns: the folders that were open to other users, and whether each is closed now.
    package func closeToOthers() -> [(folder: String, isClosed: Bool)] {
        // Follow symbolic links, because the mode of a link means nothing.
        let root = root.resolvingSymlinksInPath()
        return [root.path, root.appendingPathComponent("tls").path].compactMap { folder in
            let mode = (try? FileManager.default.attributesOfItem(atPath: folder))?[.posixPermissions] as? Int
            guard let mode, mode & 0o077 != 0 else { return nil }
            return (folder, chmod(folder, 0o700) == 0)
        }
    }

    /// Writes a small file atomically and durably, with mode 0600.
    package func write(_ bytes: [UInt8], to path: String) throws(StorageError) {
        try SmallFile.replace(path, with: bytes)
    }

    package func read(_ path: String) throws -> [UInt8] {
        [UInt8](try Data(contentsOf: URL(fileURLWithPath: path)))
    }
}

/// Content of `node.json`: the identity and the addresses of a node. `esep node init` or `esep node join` creates the
/// file. Operators and the running node can change the addresses later.
package struct NodeConfiguration: Codable, Sendable, Equatable {
    package enum Role: String, Codable, Sendable {
        case centre
        case territory
    }

    package var name: String
    package var role: Role
    /// Code of the territory, or `centre`.
    package var place: String
    /// Random identifier of the cluster: 128 bits in hexadecimal.
    package var cluster: String
    /// Number of the author under which this node writes its log. At the centre also the node's number in the Raft
    /// group.
    package var author: UInt32
    /// Number of this seat among the seats of the territory. From 2 on, provisional numbers contain it.
    package var seat: UInt32
    /// Address (`HOST:PORT`) at which the node accepts other nodes. A territory's node accepts only its partner.
    package var listen: String?
    /// Address at which a territory's node dials its partner.
    package var partner: String?
    /// Address at which the node serves `/v1`, in addition to its socket.
    package var http: String?
    /// Routes that the network API serves, as in `NodeIdentity.Routes`. Absent means all.
    package var httpRoutes: String?
    /// Names for the certificate of the network API, as the operator gave them. Only at the centre.
    package var httpNames: [String]?
    /// Names of the CAs that this member has used or inherited, the oldest first (`CertificateNames`).
    package var httpAuthorityNames: [[String]]?
    /// Authority that signs for the network API, as the operator chose it. Absent means the limited one, except in
    /// clusters whose own authority does not allow one. Only at the centre.
    package var httpAuthority: SigningAuthority?
    /// File of the operator's secret. Nil means `secret` in the node's directory.
    package var secretFile: String?
    /// Addresses of the centre's nodes, as this node knows them.
    package var centre: [String]
    /// Earlier addresses of the centre, newest first. A territory dials them if none of `centre` answers.
    package var formerCentre: [String]?
    /// True if the operator gave the centre's addresses when the node joined (`--peer`). A territory dials them first,
    /// whatever the centre announces.
    package var centreIsPinned: Bool?
    /// Further addresses that the centre has announced, if `centreIsPinned`. A territory dials them if it finds no
    /// leader at those of `centre`.
    package var otherCentre: [String]?
    /// Number of recoveries of the centre after a lost quorum, as a territory knows it. The territory ignores nodes of
    /// the centre with a lower number.
    package var centreGeneration: UInt32?
    /// Last program that has opened the directory, such as `esep 8.0.0`. A stored file can lack it.
    package var program: String?
    /// Members of stored files that this program never reads. They are written back unchanged: if an upgrade fails
    /// before the store is migrated, the release that wrote them can start again.
    private var centreLevel, joinedLevel, decidedLevel, catalogueLevel: UInt32?
    /// True at a node of the centre that has joined, but does not have the group's keys yet.
    package var awaitsKeys: Bool?
    /// Bytes of applied proposals after which a node of the centre cuts its Raft log. Absent means 2 MiB.
    package var logStepBytes: Int?
    /// Logs of earlier seats of the territory, as the centre listed them when this node replaced another.
    package var formers: [FormerLog]?
    /// Authors of the territory's earlier seats, if this node joined without `--rebuild`. It does not have their logs.
    package var omittedAuthors: [UInt32]?

    package init(
        name: String, role: Role, place: String, cluster: String, author: UInt32, seat: UInt32, listen: String?,
        http: String?, centre: [String], centreIsPinned: Bool? = nil, secretFile: String? = nil
    ) {
        self.secretFile = secretFile
        self.centreIsPinned = centreIsPinned
        self.name = name
        self.role = role
        self.place = place
        self.cluster = cluster
        self.author = author
        self.seat = seat
        self.listen = listen
        self.http = http
        httpRoutes = NodeIdentity.Routes.open.rawValue
        self.centre = centre
    }

    package static func load(_ directory: NodeDirectory) throws -> NodeConfiguration {
        try JSONDecoder().decode(NodeConfiguration.self, from: Data(try directory.read(directory.configuration)))
    }

    package func save(_ directory: NodeDirectory) throws {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        try directory.write([UInt8](try encoder.encode(self)), to: directory.configuration)
        // A command of root replaces the file, while a service reads it under an account of its own.
        var folder = stat()
        if geteuid() == 0, stat(directory.root.path, &folder) == 0 {
            _ = lchown(directory.configuration, folder.st_uid, folder.st_gid)
        }
    }

    package var clusterBytes: [UInt8] { Hex.decode(cluster) ?? [] }

    /// Routes that the network API serves.
    package var routes: NodeIdentity.Routes { httpRoutes.flatMap { .init(rawValue: $0) } ?? .all }
}

extension NodeDirectory {
    package var lastBackup: String { root.appendingPathComponent("backup.json").path }
}

extension NodeError {
    package static func noNode(_ directory: String) -> NodeError {
        NodeError(
            .notFound, "\(directory) contains no node.",
            remedy: "Create one with `esep node init` (new centre) or `esep node join`.", field: "data")
    }
}
