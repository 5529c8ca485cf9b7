import Law
import Synchronization

/// Imports of the last hours, in the memory of this node. Each belongs to the officer who loaded the file.
///
/// They end by the rule of `Shelf`, and with a restart. The officer then loads the same file again: the node recognises
/// registered rows.
package final class Imports: Sendable {
    private struct Item: ShelfItem {
        let run: ImportRun
        var keeping: Keeping
        var size: Int { run.byteCount }
    }

    private let shelf = Mutex(Shelf<Item>())

    private static let milliseconds: UInt64 = 24 * 3600 * 1000
    private static let runsOfOfficerMost = 10
    private static let rowsMost = 1_000_000
    /// Limit for the bytes of all rows in memory.
    private let bytesMost: Int

    package init(bytesMost: Int = 512 * 1024 * 1024) { self.bytesMost = bytesMost }

    /// Starts the import of a file.
    func start(_ file: ImportFile, kind: String?, isCheck: Bool, for visit: Visit) -> ImportRun {
        let run = ImportRun(file, key: Shelf<Item>.newKey(), kind: kind, isCheck: isCheck, for: visit)
        let keeping = Keeping(for: visit, milliseconds: Self.milliseconds, acts: visit.unsent.acts)
        use(for: visit) { shelf in
            shelf.add(Item(run: run, keeping: keeping), ofOfficerMost: Self.runsOfOfficerMost, bytesMost: bytesMost) {
                $0.reduce(0) { $0 + $1.run.rowCount } > Self.rowsMost
            }
        }
        // Refused rows have data of persons, which must not stay until somebody loads another file.
        Task.detached { [weak self, key = run.key] in
            try? await Task.sleep(for: .milliseconds(Self.milliseconds))
            self?.remove(key)
        }
        resume(run, for: visit)
        return run
    }

    private func remove(_ key: String) { shelf.withLock { $0.items.removeAll { $0.run.key == key } } }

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
        use(for: visit) { $0.items(of: visit).map(\.run) }
    }

    private func use<Result: Sendable>(for visit: Visit, _ body: (inout Shelf<Item>) -> Result) -> Result {
        shelf.withLock { shelf in
            shelf.tend(for: visit, acts: visit.unsent.acts) { $0.run.takeRows() }
            return body(&shelf)
        }
    }
}
