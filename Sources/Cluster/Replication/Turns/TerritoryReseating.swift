import Contract
import Foundation
package import Logging
package import NodeBase
package import Storage
import StoreBase
package import Synchronization
package import TerritoryShard
import Transport
package import Uplink
package import Vault
package import Wire

/// Change of a territory's node to a new seat. The node stores the key tree of the new author, then the new identity,
/// and restarts with the same files. If the change is interrupted, the next hello starts it again.
package final class TerritoryReseating: Sendable {
    private let files: OpenedFiles
    private let author: UInt32
    private let logger: Logger
    private let stopping: StopSignal
    /// State of a restart: whether it is due, and the number of callers for which it waits.
    private let restart = Mutex((isDue: false, holds: 0))
    /// True if the node must restart after the present receipt: for new keys, or after a jump of the clock.
    package let awaitsRestart = Mutex(false)

    package init(files: OpenedFiles, stopping: StopSignal, logger: Logger) {
        self.files = files
        author = files.configuration.author
        self.stopping = stopping
        self.logger = logger
    }

    package var wantsRestart: Bool { restart.withLock { $0.isDue } }

    /// Returns the seed for the next author after this one. The seed is drawn once, so that a repeated request is the
    /// same request. A copy of the directory draws another seed: with the same seed, both copies would get the same
    /// seat.
    package func seed(for store: TerritoryStore) throws(StorageError) -> Secret {
        let copy = try DirectoryMark(directory: files.directory).nameOfCopy(of: store)
        return try files.keyring.lastingSecret(Self.seedMark + "\(author)" + (copy.map { " at \($0)" } ?? ""))
    }

    private static let seedMark = "seat after "

    /// Deletes the seeds of earlier seats. All keys of the present author are derived from the last of them, also those
    /// that were deleted since. The seed for the next seat stays.
    package static func dropUsedSeeds(_ files: OpenedFiles) throws(StorageError) {
        let next = seedMark + "\(files.configuration.author)"
        for name in try files.keyring.names(withPrefix: seedMark) where name != next && !name.hasPrefix(next + " ") {
            try files.keyring.remove(name)
        }
    }

    package func reseat(_ answer: Reseated, _ store: TerritoryStore) throws(StorageError) {
        guard !wantsRestart else { return }
        if try !files.keyring.authors().contains(answer.author) {
            try files.keyring.plant(author: answer.author, seed: try seed(for: store))
        }
        try files.keyring.complete(with: answer.keys.map { ($0.author, $0.node) })
        do {
            try NodeConfiguration.change(files.directory) { configuration in
                configuration.author = answer.author
                configuration.seat = answer.seat
                configuration.formers = answer.formers
            }
        } catch {
            throw .failed(file: files.directory.configuration, code: 0, message: "\(error)")
        }
        // This comes last: copied files must stay marked as copied while the node has the old author number.
        try DirectoryMark(directory: files.directory).make(in: store)
        logger.notice("this node has a new seat as author \(answer.author), seat \(answer.seat): restarting")
        reopen()
    }

    /// Installs a renewed certificate, or the certificates of a new CA and the keys of later blocks.
    ///
    /// - Parameter copy: answer of `NextCertificates.successor(of:)` or `CertificateRenewal.carried(to:)`.
    /// - Returns: true if the node must restart to use the keys.
    package func follow(_ copy: KeyringCopy, _ certificate: OwnCertificate) throws -> Bool {
        let text = copy.secrets.first { $0.name == CertificateRenewal.chainName }?.bytes ?? []
        let chain = NodeCertificates.certificates(String(decoding: text, as: UTF8.self))
        let held = certificate.identity
        if chain.count > 1, held.certificates.count > 1, chain[1] == held.certificates[1] {
            // A receipt can come twice, or after a later one.
            if try held.following(chain).life.end > held.life.end { try certificate.follow(chain) }
            return false
        }
        // Keys of an earlier CA rotation would displace the present ones.
        _ = try held.following(chain)
        let nodes = copy.nodes.map { node in
            (author: node.author, node: KeyNode(depth: node.depth, place: node.place, key: node.key))
        }
        // The keys first: a node that stops in between gets both again.
        try LeafCounter.replaceKeys(by: nodes, in: files.keyring)
        try certificate.follow(chain)
        return !nodes.isEmpty
    }

    package func reopen() {
        changeRestart { $0.isDue = true }
    }

    /// Delays a restart until `body` has ended. Throws if one is due already.
    package func delayingRestart<Value>(_ body: () async throws(NodeError) -> Value) async throws(NodeError) -> Value {
        changeRestart { $0.holds += 1 }
        defer { changeRestart { $0.holds -= 1 } }
        guard !wantsRestart else {
            throw NodeError(.stopping, "The node restarts, so nothing was done.", remedy: "Repeat the command.")
        }
        return try await body()
    }

    private func changeRestart(_ change: (inout (isDue: Bool, holds: Int)) -> Void) {
        let isNow = restart.withLock { restart in
            change(&restart)
            return restart.isDue && restart.holds == 0
        }
        if isNow { stopping.stopToRestart() }
    }
}
