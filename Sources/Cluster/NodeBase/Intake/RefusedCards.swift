import Foundation
package import Law
import Reports
import Synchronization
package import Wire

/// Number of cards that a territory's node refused to the programs of senders, by month. Refused cards are stored
/// nowhere, so the centre learns of them only from this number (`NodeReporting`).
package final class RefusedCards: Sendable {
    private struct State {
        var rows: [NodeReport.Refused]
        var isSaved = true
    }

    private let path: String
    private let state: Mutex<State>

    package init(_ directory: NodeDirectory) {
        path = directory.refusedCards
        let text = (try? String(contentsOfFile: path, encoding: .utf8)) ?? ""
        state = Mutex(State(rows: text.split(separator: "\n").compactMap { NodeReport.Refused(line: String($0)) }))
    }

    /// Numbers of all known months. The oldest ones are forgotten beyond the limit of a report.
    package var rows: [NodeReport.Refused] { state.withLock { $0.rows } }

    package func note(_ count: Int, of sender: String, on day: Day = SystemClock.today) {
        let month = ReportPeriod(holding: day, length: .month).text
        state.withLock { state in
            if let place = state.rows.firstIndex(where: { $0.sender == sender && $0.month == month }) {
                state.rows[place].count += UInt64(count)
            } else {
                state.rows.append(NodeReport.Refused(sender: sender, month: month, count: UInt64(count)))
                state.rows.removeFirst(max(0, state.rows.count - NodeReport.Refused.most))
            }
            state.isSaved = false
        }
    }

    /// Writes the file if there is something new.
    package func save() {
        let text = state.withLock { state -> String? in
            guard !state.isSaved else { return nil }
            state.isSaved = true
            return state.rows.map(\.line).joined(separator: "\n")
        }
        // An error is ignored: the next start then lacks the last refusals.
        if let text { try? Data(text.utf8).write(to: URL(fileURLWithPath: path), options: .atomic) }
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
