package import CentreState
package import Contract
package import NodeBase
import Consensus
import Records
package import Replication
package import Roles
import Uplink

/// Territories as the centre sees them: seats in use, progress, and what is missing after a restore or a data loss.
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
        var views: [TerritoryAnswer] = []
        for seat in try NodeError.translated(node.reportedSeats()).watched {
            var view = line(of: seat, now: now)
            let delivery = view.state == "away" ? node.published.deliveries[seat.author] : nil
            let passing = gathering(of: seat) ?? delivery.map { self.delivery($0, of: seat) }
            view.seating = passing == nil ? try seating(of: seat) : passing
            view.cap = LineCapAnswer(seat.cap, wallMilliseconds: now)
            view.report = report(of: seat, now: now)
            if view.state == "away" { view.backlog = reports.carriedBacklog(of: seat) }
            if let delivery, delivery.waiting > 0 { view.backlog = delivery.waiting }
            view.seating = gathering(of: seat) ?? SeatingAnswer(closing: seat, backlog: view.backlog) ?? view.seating
            views.append(view)
        }
        return views
    }

    /// Returns the state of each watched node's line.
    func lines(now: UInt64) throws(NodeError) -> [TerritoryAnswer] {
        try seats().map { line(of: $0, now: now) }
    }

    /// Age up to which a follower shows the state of a line that it has copied from the leader.
    private static let copyMilliseconds: UInt64 = 20_000

    private func line(of seat: CentreSeat, now: UInt64) -> TerritoryAnswer {
        let published = node.published
        let contact = published.contacts[seat.author]
        var saved = reports.line(of: seat.name, in: seat.territory)
        if let other = saved?.seat, other != seat.seat { saved = nil }
        // A refused session brings no data.
        var heard = max(contact.flatMap { $0.refusal == nil ? $0.heardMilliseconds : nil } ?? 0, saved?.heard ?? 0)
        if contact?.isConnected != true {
            // An entry arrives after it was written, by line or bundle. If it is unreadable, the earlier time stays.
            heard = max(heard, (try? store.newestEntryTime(of: seat)) ?? 0)
        }
        var view = TerritoryAnswer(
            territory: seat.territory, node: seat.name, state: heard > 0 || seat.frontier > 0 ? "away" : "never-seen",
            frontier: seat.frontier, backlog: nil, lastContactSeconds: heard > 0 ? (now - min(now, heard)) / 1_000 : nil
        )
        view.seat = UInt64(seat.seat)
        view.isClosing = seat.isClosing
        view.refusal = node.refusedLogs.reason(for: seat, contact)
        if !seat.closed.isEmpty {
            view.state = "closed"
            if SeatClosure(seat.closed)?.ending == .drained { view.backlog = 0 }
        } else if let leader = published.standing, leader.role != .leader, leader.leader != nil {
            guard let saved, saved.heard + Self.copyMilliseconds > now else { return view }
            (view.state, view.backlog, view.stalledSeconds) = (saved.state, saved.backlog, saved.stalledSeconds)
        } else if let contact {
            let isFenced =
                contact.refusal.map { $0.code.isAboutLog && ![.badBatch, .retired].contains($0.code) } ?? false
            view.state = isFenced ? "fenced" : contact.isConnected ? "connected" : "away"
            view.backlog = contact.backlog(at: seat.frontier)
            if now < contact.heardMilliseconds + BacklogWatch.patienceMilliseconds {
                view.stalledSeconds = contact.watch.stalledSeconds(at: seat.frontier)
            }
        }
        return view
    }

    func report(of seat: CentreSeat, now: UInt64) -> NodeReportAnswer? {
        guard var report = reports.report(of: seat.name, in: seat.territory) else { return nil }
        let error = NodeReportAnswer.milliseconds(report.lastError?.at) ?? 0
        if error + Self.errorMilliseconds < Int64(clamping: now) { report.lastError = nil }
        return report
    }

    /// Call this before reading a result. The result then contains at least the entries that the list reports.
    package func freshness() throws(NodeError) -> [FreshnessAnswer] {
        freshness(of: try NodeError.translated(store.seats()))
    }

    /// Returns the same for seats that the caller has read already.
    package func freshness(of seats: [CentreSeat]) -> [FreshnessAnswer] {
        reports.freshness.list(for: seats) {
            let now = SystemClock.wallMilliseconds
            let lines = seats.watched.map { line(of: $0, now: now) }
            let lacking = Set(seats.filter(node.refusedLogs.lacksEntries(of:)).map(\.territory))
            return lines.freshness.map { territory in
                var territory = territory
                if lacking.contains(territory.territory) { (territory.refused, territory.ageSeconds) = (true, nil) }
                return territory
            }
        }
    }

    package func seats() throws(NodeError) -> [CentreSeat] { try NodeError.translated(store.seats()).watched }

    /// Returns a warning for each node of another major version, with what it lacks until its upgrade.
    func releaseWarnings() throws(NodeError) -> [String] {
        let warnings = try seats().filter(\.isInUse).map { seat throws(NodeError) in
            let report = reports.report(of: seat.name, in: seat.territory)
            return try NodeError.translated(node.releaseWarning(of: seat, report: report))
        }
        return warnings.compactMap(\.self)
    }

    /// Opens and ends the gaps of replaced and closed nodes. Only the leader calls this.
    func updateUndeliveredLogs() throws(NodeError) {
        try NodeError.translated(node.updateUndeliveredLogs(backlog: reports.reportedBacklog(of:)))
    }

    /// Returns a warning for each loss, and each replaced or closed node, that national results name as a gap.
    func undeliveredLogWarnings() throws(NodeError) -> [String] {
        let losses = try NodeError.translated(store.territoriesWithLostEntries()).map { territory in
            let command = BodyChangeRequest.givingUpCommand(territory, node: BodyChangeRequest.lostEntries)
            let gap: Sentence = "Damage has destroyed entries of \(territory) that the centre lacks."
            let remedy: Sentence = "Have the senders resubmit their cards, then run `\(command)`."
            return gap.text + " " + remedy.text
        }
        return try losses
            + NodeError.translated(store.seats()).filter(node.refusedLogs.hasUndeliveredEntries).map { seat in
                let gap: Sentence = "The centre lacks entries of the closed node \(seat.name) (\(seat.territory))."
                let resume: Sentence = "Import its bundle, or repeat `esep territory retire` and let it connect."
                let adopt: Sentence =
                    "Stop it, bring its directory to the new node, and run `esep node adopt DIR` there."
                let command = BodyChangeRequest.givingUpCommand(seat.territory, node: String(seat.seat))
                let giveUp: Sentence = "If they are lost, run `\(command)`."
                return [gap, seat.isResumable ? resume : adopt, giveUp].map(\.text).joined(separator: " ")
            }
    }

    /// Returns a warning for each replaced node whose decisions the recovered centre waits for.
    func lostDecisionWarnings() throws(NodeError) -> [String] {
        try NodeError.translated(store.replacedSeatsWithLostDecisions()).map { seat in
            let warning: Sentence = """
                The recovered centre waits for the decisions of the replaced node \(seat.name). Run \
                `esep node adopt DIR` at the new node, or `esep centre recover go-on` if the directory is lost.
                """
            return warning.text
        }
    }

    /// Returns a warning for each node that has called after an operator replaced it, even without new entries.
    func replacedNodeWarnings() throws(NodeError) -> [String] {
        let (contacts, now) = (node.published.contacts, SystemClock.wallMilliseconds)
        let all = try NodeError.translated(store.seats())
        var warnings: [String] = []
        for seat in all {
            guard let contact = contacts[seat.author], contact.refusal != nil,
                now < contact.heardMilliseconds + Self.fencedMilliseconds
            else { continue }
            if let successor = all.first(where: { $0.author == seat.successor }), seat.closed.isEmpty {
                // A restored node gets one refusal, too. It then moves its entries to the new seat by itself.
                let stored = try NodeError.translated(store.seating.report(of: successor, limit: 0))
                guard stored?.cause == .rebuilt else { continue }
            } else {
                guard SeatClosure(seat.closed)?.isOfOffice == false else { continue }
            }
            let warning: Sentence = """
                The replaced node \(seat.name) has called, and can have entries that the centre lacks. Stop it, bring \
                its directory to the new node, and run `esep node adopt DIR` there.
                """
            warnings.append(warning.text)
        }
        return warnings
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
        let loss = "The centre was recovered after data loss (generation \(gathering.generation)). "
        let effect =
            gathering.isSkipped
            ? "It can lack cards and decisions until \(seat.name) has sent again what the centre lost: \(state)."
            : """
            It assigns no confirmed number and sends no downlink until \(seat.name) has sent again what the centre \
            lost: \(state).
            """
        var view = SeatingAnswer(state: "awaited", sentence: loss + effect)
        view.next = """
            Check that \(seat.name) runs and is connected. If it is offline, exchange bundles with it twice. To \
            continue without it: `esep centre recover go-on`.
            """
        return view
    }

    /// Returns the status of an absent node whose log its partner delivers.
    private func delivery(_ delivery: CopyDelivery, of seat: CentreSeat) -> SeatingAnswer {
        let state =
            delivery.waiting > 0
            ? "\(delivery.node) delivers its copy of the log of \(seat.name)."
            : "The centre has all entries of \(seat.name) that \(delivery.node) has."
        var view = SeatingAnswer(
            state: "carried", sentence: state + " Entries that \(seat.name) wrote without its partner are unknown.")
        view.waiting = delivery.waiting
        guard delivery.waiting == 0 else { return view }
        view.next = """
            If \(seat.name) is lost for good, close its seat: \
            `esep territory reseat \(seat.territory) --node \(seat.name)`.
            """
        return view
    }

    func seating(of seat: CentreSeat) throws(NodeError) -> SeatingAnswer? {
        let reported = try NodeError.translated(node.reportedSeats())
        let stored = try NodeError.translated(
            store.seating.report(of: seat, limit: SeatingAnswer.movedLimit, reported: reported))
        guard let stored else { return namingCopy(of: seat, formers: [], in: nil) }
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
        return namingCopy(of: seat, formers: Array(stored.formers), in: view)
    }

    /// Time for which the last call of a fenced copy is shown.
    private static let fencedMilliseconds: UInt64 = 86_400_000

    /// Adds the latest fenced copy of a node: one of a former seat, or one that called beside the connected node.
    private func namingCopy(of seat: CentreSeat, formers: [AuthorNumber], in view: SeatingAnswer?) -> SeatingAnswer? {
        let (contacts, now) = (node.published.contacts, SystemClock.wallMilliseconds)
        let calls = (formers + [seat.author]).compactMap { author -> (author: AuthorNumber, at: UInt64)? in
            guard let contact = contacts[author] else { return nil }
            let isFenced = author != seat.author && contact.refusal?.code == .cloned
            return (isFenced ? contact.heardMilliseconds : contact.copyMilliseconds).map { (author, min($0, now)) }
        }
        guard let copy = calls.max(by: { $0.at < $1.at }), now - copy.at < Self.fencedMilliseconds else { return view }
        var view = view ?? SeatingAnswer(state: "", sentence: "")
        let seconds = (now - copy.at) / 1_000
        view.state = "cloned"
        view.sentence += view.sentence.isEmpty ? "" : " "
        view.sentence += "A second copy (author \(copy.author.number)) connected \(seconds) s ago and is fenced."
        view.next = "Stop the second copy, bring its directory to the node in use, and run `esep node adopt DIR` there."
        return view
    }
}
