import Contract
import Foundation
package import Storage
import Synchronization

/// Databases of a running node that have no page checksums, as `StartRewrite` has left them.
package final class OldFiles: Sendable {
    /// Database without checksums.
    struct File: Sendable {
        let path: String
        /// An open database must not be read past SQLite, so only its identity shows that it was replaced since.
        private let identity: InodeMark?

        init(_ path: String) {
            self.path = path
            identity = try? DirectoryMark.place(of: path)
        }

        var name: String { String(path.split(separator: "/").last ?? "") }
        var bytes: UInt64 { [path, path + "-wal"].reduce(0) { $0 + ((try? SmallFile.length($1)) ?? 0) } }
        var spaceNeeded: UInt64 { RewriteHistory.spaceNeeded(forBytes: bytes) }

        var isReplaced: Bool {
            guard let identity, let present = try? DirectoryMark.place(of: path) else { return false }
            return present.inode != identity.inode || present.born != identity.born
        }
    }

    struct State: Sendable {
        var files: [File] = []
        var history = RewriteHistory()
        var takesTurns = false
        /// Reason why the start has left files for which there was space.
        var failure: Sentence?
    }

    private let directory: NodeDirectory
    private let state = Mutex(State())
    private let measureSpace: @Sendable (String) -> UInt64?

    /// - Parameter freeSpace: returns the free bytes at a path.
    init(_ directory: NodeDirectory, freeSpace: @escaping @Sendable (String) -> UInt64? = { DiskSpace.free(at: $0) }) {
        self.directory = directory
        measureSpace = freeSpace
    }

    private var files: [File] { state.withLock { $0.files }.filter { !$0.isReplaced } }
    private var freeBytes: UInt64 { measureSpace(directory.root.path) ?? 0 }

    package var isEmpty: Bool { files.isEmpty }

    /// True if the disk has space for a rewrite, and the pause after the last turn is over.
    package var wantsTurn: Bool {
        files.contains(where: hasSpace) && state.withLock { $0.history }.allowsTurn(at: SystemClock.wallMilliseconds)
    }

    func hasSpace(for file: File) -> Bool { freeBytes >= file.spaceNeeded }

    func replace(with new: State) { state.withLock { $0 = new } }

    /// Follows a change of the centre's members.
    package func setTakesTurns(_ takesTurns: Bool) { state.withLock { $0.takesTurns = takesTurns } }

    /// Orders the next start to rewrite the files. The pause before the next turn begins even if this throws.
    package func takeTurn() throws(StorageError) {
        let history = state.withLock { state in
            state.history.takeTurn(at: SystemClock.wallMilliseconds)
            return state.history
        }
        try save(history)
    }

    /// An unreadable history counts as none, which at worst allows some more attempts.
    func loadHistory() -> RewriteHistory {
        let bytes = try? SmallFile.read(directory.rewriteHistory, limit: 1_000)
        return RewriteHistory(text: String(decoding: bytes ?? [], as: UTF8.self)) ?? RewriteHistory()
    }

    func save(_ history: RewriteHistory) throws(StorageError) {
        try directory.write(Array(history.text.utf8), to: directory.rewriteHistory)
    }

    /// Names the old files, the obstacle to their rewrite and the next step; nil if there are none.
    package var warning: String? {
        let files = files
        guard let needed = files.map(\.spaceNeeded).max() else { return nil }
        let (failure, takesTurns) = state.withLock { ($0.failure, $0.takesTurns) }
        let (names, free) = (files.map(\.name).joined(separator: ", "), freeBytes)
        let fact: Sentence = "These files have no page checksums yet, so their damage can stay unnoticed: \(names)."
        let space: Sentence =
            "Free disk space: their rewrite needs \(needed >> 20) MiB, and \(free >> 20) MiB are free."
        let turn: Sentence = "This member rewrites them in its turn, when all voters are healthy."
        let restart: Sentence = "Restart the node to rewrite them."
        return [fact, failure, free < needed ? space : nil, takesTurns ? turn : restart]
            .compactMap { $0?.text }.joined(separator: " ")
    }
}
