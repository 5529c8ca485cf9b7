package import Law
package import Logging
import Reports
import Synchronization
package import Wire

/// Number of cards that a territory's node refused to the programs of senders, by month. Refused cards are stored
/// nowhere, so the centre learns of them only from this number (`NodeReporting`).
package final class RefusedCards: Sendable {
    private struct State {
        var rows: [NodeReport.Refused] = []
        /// False while the rows lack those of the file, which must then not be replaced.
        var isRead = false
        var isSaved = true

        mutating func add(_ row: NodeReport.Refused) {
            if let place = rows.firstIndex(where: { $0.sender == row.sender && $0.month == row.month }) {
                rows[place].count += min(row.count, .max - rows[place].count)
            } else {
                rows.append(row)
                rows.removeFirst(max(0, rows.count - NodeReport.Refused.most))
            }
        }
    }

    private let file: NoteFile
    private let state = Mutex(State())

    package init(_ directory: NodeDirectory, logger: Logger) {
        file = NoteFile(
            directory.refusedCards, loss: "the numbers of refused cards can be too low until their file works again",
            logger: logger)
        save()
    }

    /// Numbers of all known months. The oldest ones are forgotten beyond the limit of a report.
    package var rows: [NodeReport.Refused] { state.withLock { $0.rows } }

    package func note(_ count: Int, of sender: String, on day: Day = SystemClock.today) {
        let month = ReportPeriod(holding: day, length: .month).text
        state.withLock { state in
            state.add(NodeReport.Refused(sender: sender, month: month, count: UInt64(count)))
            state.isSaved = false
        }
    }

    /// Writes the file if there is something new. The next call repeats a read or write that has failed.
    package func save() {
        if !state.withLock({ $0.isRead }) {
            guard let text = file.read() else { return }
            state.withLock { state in
                let newer = state.rows
                (state.rows, state.isRead) = ([], true)
                for row in text.split(separator: "\n").compactMap({ NodeReport.Refused(line: String($0)) }) + newer {
                    state.add(row)
                }
            }
        }
        let text = state.withLock { state -> String? in
            guard !state.isSaved else { return nil }
            state.isSaved = true
            return state.rows.map(\.line).joined(separator: "\n")
        }
        if let text, !file.write(text) { state.withLock { $0.isSaved = false } }
    }
}

extension NodeReport.Refused {
    /// Line of a file: `2026-11 12 POLICE-75`.
    package var line: String { "\(month) \(count) \(sender)" }

    package init?(line: String) {
        let parts = line.split(separator: " ", maxSplits: 2)
        guard parts.count == 3, let count = UInt64(parts[1]) else { return nil }
        self.init(sender: String(parts[2]), month: String(parts[0]), count: count)
    }
}
