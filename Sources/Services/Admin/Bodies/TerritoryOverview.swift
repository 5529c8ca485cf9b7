package import CentreState
package import Contract
package import NodeBase
import Records
package import Replication
package import Roles
import Uplink

/// Territories as the centre sees them: newest seat, connection, and what is missing after a restore or a data loss.
package struct TerritoryOverview {
    let store: CentreStore
    let node: CentreNode
    package let reports: KnownReports

    package init(store: CentreStore, node: CentreNode, reports: KnownReports) {
        self.store = store
        self.node = node
        self.reports = reports
    }

    /// Time for which the last error of a node is shown.
    private static let errorMilliseconds: Int64 = 7 * 86_400_000

    func list() throws(NodeError) -> [TerritoryAnswer] {
        let now = SystemClock.wallMilliseconds
        let contacts = node.published.contacts
        var views: [TerritoryAnswer] = []
        for seat in try seats() {
            let contact = contacts[seat.author]
            let awaited = gathering(of: seat)
            let seating = awaited == nil ? try seating(of: seat) : awaited
            var state = contact.map { $0.refusal != nil ? "fenced" : $0.isConnected ? "connected" : "away" }
            if !seat.closed.isEmpty { state = "closed" }
            views.append(
                TerritoryAnswer(
                    territory: seat.territory, node: seat.name, state: state ?? "never-seen", frontier: seat.frontier,
                    backlog: contact?.backlog(at: seat.frontier),
                    lastContactSeconds: contact.map { (now - min(now, $0.heardMilliseconds)) / 1_000 },
                    seating: seating, cap: LineCapAnswer(seat.cap, wallMilliseconds: now),
                    report: report(of: seat, now: now)))
        }
        return views
    }

    func report(of seat: CentreSeat, now: UInt64) -> NodeReportAnswer? {
        guard var report = reports.report(of: seat.name, in: seat.territory) else { return nil }
        let error = NodeReportAnswer.milliseconds(report.lastError?.at) ?? 0
        if error + Self.errorMilliseconds < Int64(clamping: now) { report.lastError = nil }
        return report
    }

    package func freshness() throws(NodeError) -> [FreshnessAnswer] {
        let now = SystemClock.wallMilliseconds
        let contacts = node.published.contacts
        var lines: [FreshnessAnswer] = []
        for seat in try seats() {
            let heard = contacts[seat.author]?.heardMilliseconds
            lines.append(
                FreshnessAnswer(
                    territory: seat.territory, frontier: seat.frontier,
                    ageSeconds: heard.map { (now - min(now, $0)) / 1_000 }))
        }
        return lines
    }

    /// Returns the newest seat of each territory, sorted by code.
    package func seats() throws(NodeError) -> [CentreSeat] {
        let all = try NodeError.translated(store.seats())
        var newest: [String: CentreSeat] = [:]
        for seat in all where newest[seat.territory].map({ $0.seat < seat.seat }) ?? true {
            newest[seat.territory] = seat
        }
        return newest.values.sorted { $0.territory < $1.territory }
    }

    /// Returns the names of a territory's nodes that no other node has replaced, the oldest first.
    package func nodes(of territory: String) throws(NodeError) -> (all: [String], connected: [String]) {
        let all = try NodeError.translated(store.seats())
        let seats = all.filter { $0.territory == territory && $0.successor == nil }
        let contacts = node.published.contacts
        return (seats.map(\.name), seats.filter { contacts[$0.author]?.isConnected ?? false }.map(\.name))
    }

    /// Returns the status of a territory that the centre waits for; nil for any other.
    func gathering(of seat: CentreSeat) -> SeatingAnswer? {
        guard seat.isAwaited, let gathering = seat.gathering else { return nil }
        let state =
            gathering.told.map {
                "it received numbers up to entry \($0), and has sent entries up to \(seat.frontier)"
            } ?? "it has not reported yet which numbers it received"
        var view = SeatingAnswer(
            state: "awaited",
            sentence: """
                The centre was recovered after data loss (generation \(gathering.generation)). It assigns no confirmed \
                number and sends no downlink until \(seat.name) has sent again what the centre lost: \(state).
                """)
        view.next = "Check that \(seat.name) runs and has a line. To continue without it: `esep centre recover go-on`."
        return view
    }

    func seating(of seat: CentreSeat) throws(NodeError) -> SeatingAnswer? {
        let stored = try NodeError.translated(store.seating.report(of: seat, limit: SeatingAnswer.movedLimit))
        guard let stored else { return nil }
        let why =
            switch stored.cause {
            case .behind: "which was restored from an older copy"
            case .diverged: "which was restored from an older copy and then wrote other entries"
            case .rebuilt: "whose disk was lost"
            }
        let place = stored.former.number > 0 ? "author \(stored.former.number), \(why)" : "all earlier seats, \(why)"
        var view = SeatingAnswer(
            state: "restored",
            sentence: "Seat \(seat.seat) (author \(seat.author.number)) replaces \(place).")
        view.missing = stored.missing
        view.movedCount = stored.movedCount
        view.moved = stored.moved.map { .init(from: $0.from.text, to: $0.to.text, number: nil) }
        view.discrepancies = stored.discrepancies.map { ConfirmedNumber($0).text }
        view.addLosses()
        if stored.reservedNumbers > 0 {
            view.sentence += """
                 \(stored.reservedNumbers) confirmed numbers are reserved for documents that only the former node has.
                """
            let adopt = "If the disk of the former node still exists, run `esep node adopt DIR` at the new one."
            view.next = view.next.isEmpty ? adopt : adopt + " " + view.next
        }
        let fenced = node.published.contacts.filter {
            stored.formers.contains($0.key) && $0.value.refusal?.code == .cloned
        }
        if let clone = fenced.max(by: { $0.value.heardMilliseconds < $1.value.heardMilliseconds }) {
            let now = SystemClock.wallMilliseconds
            let seconds = (now - min(now, clone.value.heardMilliseconds)) / 1_000
            view.state = "cloned"
            view.sentence += " A second copy (author \(clone.key.number)) connected \(seconds) s ago and is fenced."
            view.next = """
                Stop the second copy, bring its directory to the node in use, and run `esep node adopt DIR` there.
                """
        }
        return view
    }
}
