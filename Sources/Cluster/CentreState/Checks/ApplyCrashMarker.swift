package import Consensus
import Glibc
package import Storage
import Synchronization

/// File beside the store that identifies the entry being applied. A trap or an out-of-memory kill throws no error, so
/// only this marker shows the next start where the process died.
///
/// The file is not synced, because it only has to outlive the process. A failed write loses only this diagnostic.
package final class ApplyCrashMarker: Sendable {
    /// Entry of the last run, and the number of runs in a row that ended there. Nil if the run ended between entries.
    fileprivate let former: (mark: LogPosition, ends: UInt64)?
    private let path: String
    /// Negative until `open`, so that commands on a stopped node leave the note unchanged.
    private let descriptor = Atomic<Int32>(-1)

    init(besideStore store: String) {
        path = store + ".applying"
        let bytes = (try? SmallFile.read(path, limit: 100)) ?? []
        let numbers = String(decoding: bytes, as: UTF8.self).split(separator: " ").compactMap { UInt64($0) }
        former =
            numbers.count == 3 ? (LogPosition(index: LogIndex(numbers[0]), term: Term(numbers[1])), numbers[2]) : nil
    }

    deinit {
        let opened = descriptor.load(ordering: .relaxed)
        if opened >= 0 { close(opened) }
    }

    package func open() {
        descriptor.store(Glibc.open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0o600), ordering: .relaxed)
    }

    package func begin(_ mark: LogPosition) {
        let ends = former.flatMap { $0.mark == mark ? min($0.ends, 1_000_000) : nil } ?? 0
        write("\(mark.index.number) \(mark.term.number) \(ends + 1)")
    }

    package func end() { write("") }

    private func write(_ text: String) {
        let opened = descriptor.load(ordering: .relaxed)
        guard opened >= 0 else { return }
        let bytes = Array(text.utf8) + repeatElement(UInt8(ascii: " "), count: 64 - text.utf8.count)
        _ = pwrite(opened, bytes, bytes.count, 0)
    }
}

/// Entry that is not applied, and during which the last runs of the node have ended.
package struct FatalEntry: Sendable {
    package var index: UInt64
    /// Content of the entry, without personal data.
    package var what: String
    /// Number of runs in a row.
    package var ends: UInt64

    /// True if the entry is the likely cause. A single end can be an ordinary kill.
    package var isRepeated: Bool { ends > 1 }
}

extension CentreStore {
    /// Returns nil if the last run ended between entries, or if the log has another entry at that place now.
    package func fatalEntry(in log: RaftStore) throws(StorageError) -> FatalEntry? {
        guard let (mark, ends) = applying.former else { return nil }
        let stored = log.stored(applied: try applied())
        guard stored.applied < mark.index, mark.index <= stored.last,
            let entry = try log.entries(from: mark.index, through: mark.index).first, entry.mark == mark
        else { return nil }
        return FatalEntry(index: mark.index.number, what: StoppedCentreFiles.Line.Content(entry).summary, ends: ends)
    }
}
