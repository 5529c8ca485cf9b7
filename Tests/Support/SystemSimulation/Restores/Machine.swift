import Contract
import Foundation
import Logging
import NodeBase
import Replication
import Roles
import Storage
import Transport
import Vault

/// Machine with the directory of a node, as `esep node init`, `join` or `backup restore` writes it.
protocol Machine: AnyObject {
    var label: String { get }
    var path: String { get }
    /// Backups of this node. They outlive its directory.
    var shelf: BackupShelf { get set }

    func start() throws
    func stop() throws
    /// Continues with the directory that a restore has written.
    func move(to path: String, at moment: Moment) throws
    /// Makes a backup of the running node, as `esep backup create` does.
    func backUp(_ request: BackupRequest) throws
}

/// Backups of one node: a folder with the data of many days, and a medium for each backup of the keys.
struct BackupShelf {
    let data: String
    var keys: [String] = []
    /// Cards that the node had at each backup, by the backup's number.
    var cards: [UInt32: Set<Int>] = [:]
}

extension Logger {
    static let silent = Logger(label: "simulated") { _ in SwiftLogNoOpLogHandler() }
}

extension NodeDirectory {
    /// Creates the files of a new node. Its keyring has the cheapest cost that the product accepts, because a run opens
    /// it dozens of times.
    ///
    /// - Parameter fill: stores further secrets and the certificates.
    func create(_ configuration: NodeConfiguration, seed: Secret, _ fill: (Keyring) throws -> Void) throws {
        try create()
        let operators = SystemRandom.bytes(32)
        try write(operators, to: secret)
        try Keyring(
            path: keyring, slot: epochSlot, owner: configuration.owner, secret: operators,
            cost: EpochSlot.Cost(logRounds: 10, blockSize: 1, parallelism: 1), draw: SystemRandom.bytes
        ).close()
        let keyring = try OpenedFiles.makeKeyring(self, configuration: configuration, seed: seed)
        try fill(keyring)
        try keyring.close()
        try configuration.save(self)
    }
}
