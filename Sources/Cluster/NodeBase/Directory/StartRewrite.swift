import CentreState
import Contract
import Foundation
package import Logging
package import Storage
import TerritoryShard

/// Step of a start that rewrites databases without page checksums.
///
/// The rule depends only on the files, because a restore or a snapshot can bring an old one at any time. The directory
/// mark, the index and the state digest refer to rows, which stay the same.
package struct StartRewrite {
    private let files: OpenedFiles
    private let old: OldFiles
    private let logger: Logger

    /// Call this after all checks that can refuse the start, and before any database but the keyring is opened. A
    /// failed rewrite leaves the old files, with a warning.
    ///
    /// Throws only if a sync has failed, or if the keyring cannot be opened again.
    ///
    /// - Returns: the first error of the rewrite, which can report damage that no reader has met.
    @discardableResult
    package static func run(_ files: OpenedFiles, logger: Logger) throws(NodeError) -> StorageError? {
        try NodeError.translated(StartRewrite(files, old: files.oldFiles, logger: logger).run())
    }

    init(_ files: OpenedFiles, old: OldFiles, logger: Logger) {
        self.files = files
        self.old = old
        self.logger = logger
    }

    private var directory: NodeDirectory { files.directory }

    @discardableResult
    func run() throws(StorageError) -> StorageError? {
        let found = findOldFiles()
        guard !found.isEmpty else {
            // A history that stays only delays a later turn.
            try? SmallFile.remove([directory.rewriteHistory])
            return nil
        }
        var state = OldFiles.State(history: old.loadHistory(), takesTurns: takesTurns)
        var failure: StorageError?
        let bytes = found.reduce(0) { $0 + $1.bytes }
        switch state.history.start(bytes: bytes, takesTurns: state.takesTurns, now: SystemClock.wallMilliseconds) {
        case .rewrite where found.contains(where: old.hasSpace):
            state.history.beginAttempt()
            failure = try attempt(found, state.history)
            state.failure = failure.map { Self.describe($0) }
            state.history.endAttempt(at: SystemClock.wallMilliseconds)
        case .rewrite, .awaitTurn: break
        case .skip: state.failure = Self.interrupted
        }
        let history = state.history
        if history != old.loadHistory(),
            let error = try Self.failure(of: { () throws(StorageError) in try old.save(history) })
        {
            logger.warning("the last attempt to add page checksums was not recorded: \(error)")
        }
        state.files = findOldFiles()
        old.replace(with: state)
        if let warning = old.warning { logger.warning("\(warning)") }
        return failure
    }

    /// A file whose header cannot be read does not count. Opening it reports the fault.
    private func findOldFiles() -> [OldFiles.File] {
        directory.databases.filter { path in
            path == directory.keyring ? !files.keyring.hasChecksums : (try? PageFormat.hasChecksums(path)) == false
        }
        .map { OldFiles.File($0) }
    }

    /// A member that cannot read its voters waits for a turn, because the others may need it.
    private var takesTurns: Bool {
        guard files.configuration.role == .centre else { return false }
        let voters =
            (try? CentreDirectoryTrust(directory: directory, configuration: files.configuration).voters()) ?? []
        return RewriteHistory.takesTurns(
            isVoter: voters.contains(UInt64(files.configuration.author)), voterCount: voters.count)
    }

    /// Rewrites each file for which the disk has space. Returns the first failure.
    private func attempt(_ found: [OldFiles.File], _ history: RewriteHistory) throws(StorageError) -> StorageError? {
        let refusal = try Self.failure { () throws(StorageError) in
            try updateSchema()
            try old.save(history)
        }
        if let refusal { return refusal }
        var first: StorageError?
        for file in found where old.hasSpace(for: file) {
            logger.notice(
                "rewriting \(file.name) with page checksums; the node serves afterwards",
                metadata: ["MiB": "\(file.bytes >> 20)"])
            let begun = ContinuousClock.now
            if let error = try rewrite(file.path) {
                first = first ?? error
            } else {
                let seconds = (ContinuousClock.now - begun).components.seconds
                logger.notice("\(file.name) has page checksums now", metadata: ["seconds": "\(seconds)"])
            }
        }
        return first
    }

    /// Makes earlier releases refuse the directory, as opening the store would. They write pages without checksums, so
    /// they must never open a rewritten file. A store that this program must not use stays as it is.
    private func updateSchema() throws(StorageError) {
        switch files.configuration.role {
        case .centre: try CentreStore.updateSchema(path: directory.store, owner: files.owner)
        case .territory:
            try DatabaseFile(
                path: directory.store, schema: TerritorySchema.schema, owner: files.owner, durability: .durable
            ).closeWhole()
        }
    }

    private func rewrite(_ path: String) throws(StorageError) -> StorageError? {
        let isSecret = path == directory.keyring || path == directory.forms
        func outcome() -> Result<Void, StorageError> {
            Result { () throws(StorageError) in try DatabaseRewrite.run(path, isSecret: isSecret) }
        }
        let result = try path == directory.keyring ? files.keyring.whileClosed(outcome) : outcome()
        return try Self.failure { () throws(StorageError) in try result.get() }
    }

    /// Returns the error of `body`. Throws a failed sync, which always ends the process.
    private static func failure(of body: () throws(StorageError) -> Void) throws(StorageError) -> StorageError? {
        do throws(StorageError) {
            try body()
            return nil
        } catch {
            if case .failedSync = error { throw error }
            return error
        }
    }

    private static let interrupted: Sentence = "Their rewrite was interrupted repeatedly, so this start has skipped it."

    private static func describe(_ error: StorageError) -> Sentence { "Their last rewrite failed: \(error)." }
}

extension NodeDirectory {
    /// Paths of all databases. The store is first, because its rewrite needs the most space.
    package var databases: [String] { [store, index, keyring, forms] }

    /// Attempts to rewrite files without page checksums (see `RewriteHistory`).
    var rewriteHistory: String { root.path + "/rewrites" }

    /// Deletes the copies of a killed rewrite. A copy that stays only takes space, until the next start.
    func removeRewriteRemains() {
        for path in databases { try? DatabaseRewrite.removeRemains(path) }
    }
}
