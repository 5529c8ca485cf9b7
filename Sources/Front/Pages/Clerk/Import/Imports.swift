import Law
import Synchronization

/// Imports of the last hours, in the memory of this node. Each belongs to the officer who loaded the file.
///
/// After a restart they are gone. The officer then loads the same file again: the node recognises registered rows.
final class Imports: Sendable {
    static let shared = Imports()

    private let runs = Mutex<[ImportRun]>([])

    private static let milliseconds: UInt64 = 24 * 3600 * 1000
    private static let runsOfOfficerMost = 10
    private static let rowsMost = 1_000_000
    /// Limit for the bytes of all rows in memory.
    private let bytesMost: Int

    init(bytesMost: Int = 512 * 1024 * 1024) { self.bytesMost = bytesMost }

    /// Starts the import of a file.
    func start(_ file: ImportFile, kind: String?, isCheck: Bool, for visit: Visit) -> ImportRun {
        let run = ImportRun(file, key: Self.newKey(), kind: kind, isCheck: isCheck, for: visit)
        runs.withLock { runs in
            runs.append(run)
            removeBeyondLimits(&runs, login: run.login)
        }
        // Refused rows have data of persons, which must not stay until somebody loads another file.
        Task.detached { [weak self, key = run.key] in
            try? await Task.sleep(for: .milliseconds(Self.milliseconds))
            self?.remove(key)
        }
        resume(run, for: visit)
        return run
    }

    private func remove(_ key: String) { runs.withLock { runs in runs.removeAll { $0.key == key } } }

    /// Sends the rows that have no answer yet, and the refused ones once more.
    func resume(_ run: ImportRun, for visit: Visit) {
        guard run.begin() else { return }
        let sender = ImportSender(visit, kind: run.kind)
        Task.detached { await run.send(by: sender) }
    }

    func run(_ key: String, for visit: Visit) -> ImportRun? {
        all(for: visit).first { $0.key == key }
    }

    /// Returns the imports of the officer, newest first.
    func all(for visit: Visit) -> [ImportRun] {
        runs.withLock { runs in
            runs.filter { $0.login == visit.visitor.login && visit.now < $0.since + Self.milliseconds }.reversed()
        }
    }

    /// Removes the oldest imports, but never the newest, because its officer is about to read it.
    private func removeBeyondLimits(_ runs: inout [ImportRun], login: String) {
        if runs.count(where: { $0.login == login }) > Self.runsOfOfficerMost,
            let oldest = runs.firstIndex(where: { $0.login == login })
        {
            runs.remove(at: oldest)
        }
        while runs.count > 1,
            runs.reduce(0, { $0 + $1.rowCount }) > Self.rowsMost || runs.reduce(0, { $0 + $1.byteCount }) > bytesMost
        {
            runs.removeFirst()
        }
    }

    /// Returns a random key of 20 letters for the address of the import.
    private static func newKey() -> String {
        String((0..<20).map { _ in Character(Unicode.Scalar(UInt8.random(in: 97...122))) })
    }
}
