package import Contract
import Law
package import NodeBase
import Records
import Replication
package import Reports
package import Roles
import Storage
import Synchronization
package import Uplink
package import Wire

/// Last report and last contact of each territory's node, as this node of the centre knows it.
///
/// Territories report to the leader. The other nodes of the centre copy the leader's reports every few seconds, and
/// each node keeps them in a file. So the last values stay visible after a change of the leader, and while a territory
/// is offline. They are no part of the replicated state, because no rule depends on them.
package final class KnownReports: Sendable {
    /// Report with the node that made it.
    struct Known: PlainAnswer {
        var territory: String
        var node: String
        var report: NodeReportAnswer
        /// Refused cards, in the lines of `RefusedCards`.
        @OptionalMember var refused: [String] = []
        @OptionalMember var line: Line?
        /// Author and last entry of the node's log, if the report came in a bundle.
        @OptionalMember var author: UInt64?
        @OptionalMember var last: UInt64?

        fileprivate var key: String { KnownReports.key(node, territory) }
    }

    /// State of a node's line, as a leader last saw it.
    struct Line: PlainAnswer {
        /// Time of the last contact in Unix milliseconds.
        var heard: UInt64
        var state: String
        /// Seat whose line this is. Two seats can have nodes of one name.
        @OptionalMember var seat: UInt64?
        @OptionalMember var backlog: UInt64?
        @OptionalMember var stalledSeconds: UInt64?
    }

    private static func key(_ node: String, _ territory: String) -> String { territory + " " + node }

    private struct State {
        /// Newest report of each node.
        var known: [String: Known] = [:]
        var isSaved = true
    }

    /// Question of a node of the centre to the leader. A forwarded request begins with `{`.
    package static let question = Array("reports\n".utf8)
    private static let fileLimit = 4 << 20

    private let state: Mutex<State>
    private let directory: NodeDirectory
    let freshness = FreshnessCache()

    /// Reason why the reports of the last run are missing; nil if they were read, or if there were none.
    package let loss: String?

    package init(_ directory: NodeDirectory) {
        self.directory = directory
        var known: [Known] = []
        do throws(StorageError) {
            if let bytes = try SmallFile.read(directory.nodeReports, limit: Self.fileLimit) {
                guard let read = Self.read(bytes) else { throw .damaged(file: directory.nodeReports, what: "no list") }
                known = read
            }
            loss = nil
        } catch {
            let reason = if case .damaged = error { "\(directory.nodeReports) is damaged" } else { "\(error)" }
            loss = "the last reports of the territories are missing until their nodes report again: \(reason)"
        }
        state = Mutex(State(known: Dictionary(known.map { ($0.key, $0) }) { $1 }))
    }

    private static func read(_ bytes: [UInt8]) -> [Known]? {
        guard let json = try? JSONReader.read(bytes) else { return nil }
        return try? Known.list(json)
    }

    /// JSON of all reports, for the file and for the answer to `question`.
    package var bytes: [UInt8] {
        JSONValue.values(state.withLock { Array($0.known.values) }.sorted { $0.key < $1.key }).bytes()
    }

    /// Returns the last report of a territory's node; nil if the node has not reported.
    package func report(of node: String, in territory: String) -> NodeReportAnswer? {
        state.withLock { $0.known[Self.key(node, territory)]?.report }
    }

    /// Returns the last known state of a node's line. Without one, the report is the last contact.
    func line(of node: String, in territory: String) -> Line? {
        guard let known = state.withLock({ $0.known[Self.key(node, territory)] }) else { return nil }
        if let line = known.line { return line }
        let reported = UInt64(clamping: NodeReportAnswer.milliseconds(known.report.at) ?? 0)
        return Line(heard: reported, state: "away")
    }

    /// Forgets the nodes that are no longer watched. The leader also notes the lines of the others.
    func keep(_ nodes: [TerritoryAnswer], isLeader: Bool, now: UInt64) {
        state.withLock { state in
            let watched = Set(nodes.map { Self.key($0.node, $0.territory) })
            state.known = state.known.filter { watched.contains($0.key) }
            for one in nodes.reversed() where isLeader {
                let key = Self.key(one.node, one.territory)
                guard let age = one.lastContactSeconds, let known = state.known[key] else { continue }
                // The age is rounded, so it must not move the time of a silent node.
                let (heard, before) = (
                    now - min(now, age * 1_000), known.line?.seat == one.seat ? known.line?.heard ?? 0 : 0
                )
                let line = Line(
                    heard: heard >= before + 1_000 ? heard : before, state: one.state, seat: one.seat,
                    backlog: one.backlog,
                    stalledSeconds: one.stalledSeconds)
                state.isSaved = state.isSaved && line == known.line
                state.known[key]?.line = line
            }
        }
    }

    /// Notes the report of a territory's node. Returns false if the message is no report.
    package func take(_ message: Message, of peer: CentrePeer, _ greeting: Greeting) -> Bool {
        guard case .nodeReport(let report) = message else { return false }
        let now = SystemClock.wallMilliseconds
        note(
            NodeReportAnswer(report, release: greeting.software, level: greeting.level, now: now), of: peer,
            refused: report.refused.map(\.line))
        return true
    }

    /// Notes the report in a bundle under the time of its export, unless a later report is known.
    package func take(carried report: NodeReport, _ hello: Hello?, of peer: CentrePeer, _ greeting: Greeting) {
        let time = min(greeting.wallMilliseconds, SystemClock.wallMilliseconds)
        let answer = NodeReportAnswer(report, release: greeting.software, level: greeting.level, now: time)
        guard self.report(of: peer.name, in: peer.territory)?.at ?? "" <= answer.at else { return }
        note(answer, of: peer, refused: report.refused.map(\.line))
        state.withLock { state in
            let key = Self.key(peer.name, peer.territory)
            guard var known = state.known[key] else { return }
            (known.author, known.last) = (hello.map { UInt64($0.author) }, hello?.last)
            if let heard = known.line?.heard, heard < time { known.line?.heard = time }
            state.known[key] = known
        }
    }

    /// Returns the entries that a node had at its last export and the centre lacks; nil if it last reported by line.
    func carriedBacklog(of seat: CentreSeat) -> UInt64? {
        let known = state.withLock { $0.known[Self.key(seat.name, seat.territory)] }
        guard let last = known?.last, known?.author == UInt64(seat.author.number) else { return nil }
        return last - min(last, seat.frontier)
    }

    /// Returns the entries that a node has reported, by line or bundle, and that the centre lacks.
    package func reportedBacklog(of seat: CentreSeat) -> UInt64 {
        max(seat.told - min(seat.told, seat.frontier), carriedBacklog(of: seat) ?? 0)
    }

    private func note(_ report: NodeReportAnswer, of peer: CentrePeer, refused: [String]) {
        state.withLock { state in
            var report = report
            // A node forgets its errors when it restarts.
            let key = Self.key(peer.name, peer.territory)
            let last = state.known[key]
            report.lastError = report.lastError ?? last?.report.lastError
            state.known[key] = Known(
                territory: peer.territory, node: peer.name, report: report, refused: refused, line: last?.line)
            state.isSaved = false
        }
    }

    /// Adds the cards that territories refused in a period to the counts of their senders.
    ///
    /// - Parameters:
    ///   - territory: the only territory to count, or nil for all.
    ///   - name: returns the name of a sender.
    package func addRefused(
        to counts: inout [PunctualityAnswer], in period: ReportPeriod, of territory: String?,
        name: (String) -> String
    ) {
        let known = state.withLock { Array($0.known.values) }.sorted { $0.key < $1.key }
        for one in known where territory == nil || territory == one.territory {
            for row in one.refused.compactMap({ NodeReport.Refused(line: $0) }) {
                guard let month = ReportPeriod(row.month), period.firstDay <= month.firstDay,
                    month.lastDay <= period.lastDay
                else { continue }
                if let place = counts.firstIndex(where: { $0.territory == one.territory && $0.sender == row.sender }) {
                    counts[place].refused += row.count
                } else {
                    counts.append(
                        PunctualityAnswer(
                            territory: one.territory, sender: row.sender, name: name(row.sender), cards: 0, late: 0,
                            refused: row.count))
                }
            }
        }
    }

    /// Takes over the reports of the leader that are newer than those known here.
    func learn(_ bytes: [UInt8]) {
        guard let others = Self.read(bytes) else { return }
        state.withLock { state in
            for other in others {
                let own = state.known[other.key] ?? other
                // Times compare as text, because they are in UTC and have the same length.
                var merged = own.report.at < other.report.at ? other : own
                merged.line = own.line?.heard ?? 0 > other.line?.heard ?? 0 ? own.line : other.line
                if state.known.updateValue(merged, forKey: other.key) != merged { state.isSaved = false }
            }
        }
    }

    /// Writes the file if there is something new.
    func save() throws(StorageError) {
        let isSaved = state.withLock { state in
            defer { state.isSaved = true }
            return state.isSaved
        }
        guard !isSaved else { return }
        do throws(StorageError) {
            try directory.write(bytes, to: directory.nodeReports)
        } catch {
            state.withLock { $0.isSaved = false }
            throw error
        }
    }
}
