package import Records
package import Uplink
import Wire

/// State of a session in which a node also delivers the other logs of its territory.
struct LogDeliverySession: Sendable {
    /// Time at which the session opened, by the monotonic clock.
    let openedAt: UInt64
    /// Last list that the node was sent, and the time of that.
    fileprivate var sent: [TerritoryLog] = []
    fileprivate var sentAt: UInt64 = 0
    /// The node's last report. Nil before the first one.
    fileprivate var copies: [LogCopy]?
    /// Authors whose keys were sent in this session.
    fileprivate var keyed: Set<UInt32> = []
    /// Authors whose entries the centre has rejected when this node delivered them. The next session retries.
    fileprivate var declined: Set<UInt32> = []

    init(openedAt: UInt64) { self.openedAt = openedAt }
}

/// Delivery of a log by another node of its territory (design, "Partners").
///
/// 1. Each node is sent the frontiers and states of the other logs of its territory, and reports its copies.
/// 2. While a seat has no session, another node of the territory may send its entries. They need no session token,
///    because the hash chain validates them, as in a bundle.
/// 3. The owner is preferred. Its hello waits for the batch in flight, and no further one is accepted.
extension Centre {
    /// Sends a node the other logs of its territory if they have changed. A frontier that has only grown waits for the
    /// interval of keep-alives, unless the node delivers that log.
    mutating func sendLogs(to session: Session, _ turn: inout CentreTurn, _ moment: Moment) {
        guard let link = links[session], let own = link.author, link.isStreaming else { return }
        let now = moment.steadyMilliseconds
        var carrier = link.carrier
        var logs = seats.others(beside: own).map { $0.log(state(of: $0, for: carrier, own, now: now)) }
        let held = carrier.copies.map { Set($0.map(\.author)) }
        let unkeyed = held.map { Set(logs.map(\.author)).subtracting($0).subtracting(carrier.keyed) } ?? []
        guard logs != carrier.sent || !unkeyed.isEmpty else { return }
        let canWait =
            unkeyed.isEmpty
            && logs.elementsEqual(carrier.sent) {
                $0 == $1 || $0.state == .connected && $1.state == .connected && $0.key == $1.key
            }
        guard !canWait || now >= carrier.sentAt + UplinkLimits.keepAliveMilliseconds else { return }
        (carrier.sent, carrier.sentAt) = (logs, now)
        carrier.keyed.formUnion(unkeyed)
        links.keep(carrier, of: session)
        for place in logs.indices { logs[place].hasKeys = unkeyed.contains(logs[place].author) }
        turn.immediateEffects.append(.send(session, .logs(logs)))
    }

    private func state(
        of seat: CentreSeat, for carrier: LogDeliverySession, _ own: AuthorNumber, now: UInt64
    ) -> TerritoryLog.State {
        guard seat.isInUse else { return .ended }
        guard !links.isClaimed(seat.author), !carrier.declined.contains(seat.author.number), !seats.isRecoveringNumbers
        else { return .connected }
        guard seat.awaitsReport else { return .absent }
        // The seat's own node can have received more numbers than its partner, so it gets time to connect.
        let isLate = now >= carrier.openedAt + UplinkLimits.deadMilliseconds
        return isLate && !seats.mayLackEntries(of: seats[own]) ? .unreported : .connected
    }

    /// Returns another seat of the session's territory, if its log is in the `wanted` state.
    private func other(
        _ author: UInt32, in wanted: TerritoryLog.State, _ session: Session, _ moment: Moment
    ) -> CentreSeat? {
        guard let link = links[session], let own = link.author,
            let seat = seats.others(beside: own).first(where: { $0.author.number == author }),
            state(of: seat, for: link.carrier, own, now: moment.steadyMilliseconds) == wanted
        else { return nil }
        return seat
    }

    /// Records which logs a node has copied. Their lengths show how many entries of a lost node are still to come.
    mutating func take(_ copies: [LogCopy], _ session: Session, _ turn: inout CentreTurn, _ moment: Moment) {
        guard var carrier = links[session]?.carrier else { return }
        carrier.copies = copies
        links.keep(carrier, of: session)
        for copy in copies where other(copy.author, in: .absent, session, moment) != nil {
            seats.keepReported(copy.last, of: AuthorNumber(copy.author), &turn)
        }
        sendLogs(to: session, &turn, moment)
    }

    /// Queues entries of an absent seat. The next list of logs serves as the response: it has the new frontier or a new
    /// state.
    mutating func take(carried piece: BundledBatch, _ session: Session, _ turn: inout CentreTurn, _ moment: Moment) {
        defer { sendLogs(to: session, &turn, moment) }
        guard let seat = other(piece.author, in: .absent, session, moment), lastQueued(of: seat.author) == nil else {
            return
        }
        let rest = piece.rest(after: Frontier(author: piece.author, index: seat.frontier, digest: seat.digest))
        guard rest != .passed else { return }
        guard piece.first <= seat.frontier + 1, piece.isWhole, case .continues(let batch, let previous) = rest else {
            return decline(seat.author, "they do not continue its log", session, &turn)
        }
        queue.add(batch, previous: previous, carriedOn: session)
    }

    /// Accepts no more entries of this author in this session. The node then continues with its own.
    mutating func decline(_ author: AuthorNumber, _ reason: String, _ session: Session, _ turn: inout CentreTurn) {
        guard let link = links[session] else { return }
        var carrier = link.carrier
        carrier.declined.insert(author.number)
        links.keep(carrier, of: session)
        turn.remarks.append("entries of author \(author.number) from \(link.peer.name) are refused: \(reason)")
    }

    /// Proposes a report of received numbers: the node's own, or one for a seat that the centre has asked it for.
    mutating func take(_ report: ReceivedNumbers, _ session: Session, _ moment: Moment) {
        var report = report
        report.isByPartner = report.author != links[session]?.author?.number
        guard !report.isByPartner || other(report.author, in: .unreported, session, moment) != nil else { return }
        numberReports.append((session, report))
    }

    /// True if the log of a node that asks for a new seat must not end yet, because another node of the territory can
    /// have more of it than the centre. Entries that arrive after the log has ended are moved to another log, under
    /// other numbers.
    func awaitsCopy(before reseat: Reseat, on session: Session, now: UInt64) -> Bool {
        guard let seat = seats[AuthorNumber(reseat.author)], seat.isInUse, !seat.awaitsReport,
            let openedAt = links[session]?.carrier.openedAt
        else { return false }
        // After a disconnection, the partner redials within its longest normal backoff.
        let isExpected = now <= openedAt + UplinkLimits.dialPauses.upperBound + 1_000
        return seats.others(beside: seat.author).filter(\.isInUse).contains { partner in
            guard let carrier = links.sessions(of: partner.author).first.flatMap({ links[$0]?.carrier }),
                let copies = carrier.copies
            else { return isExpected }
            return !carrier.declined.contains(reseat.author)
                && copies.contains { $0.author == reseat.author && !$0.isDelivered }
        }
    }

    /// For each active seat without a session, the longest copy of its log on a connected node.
    package var deliveries: [AuthorNumber: CopyDelivery] {
        var found: [AuthorNumber: CopyDelivery] = [:]
        for link in links.sessions.compactMap({ links[$0] }) {
            for copy in link.carrier.copies ?? [] where !link.carrier.declined.contains(copy.author) {
                guard let seat = seats[AuthorNumber(copy.author)], seat.isInUse, seat.territory == link.peer.territory,
                    !links.isClaimed(seat.author)
                else { continue }
                let waiting = copy.last - min(copy.last, seat.frontier)
                guard waiting >= found[seat.author]?.waiting ?? 0 else { continue }
                found[seat.author] = CopyDelivery(node: link.peer.name, waiting: waiting)
            }
        }
        return found
    }
}

/// Delivery of an absent seat's log by another node of its territory.
package struct CopyDelivery: Hashable, Sendable {
    package var node: String
    /// Entries of that node's copy that the centre lacks.
    package var waiting: UInt64
}

extension [CentreSeat] {
    /// Returns the seats of an author's territory whose logs it neither writes nor continues, in their order.
    package func others(beside author: AuthorNumber) -> [CentreSeat] {
        guard let territory = first(where: { $0.author == author })?.territory else { return [] }
        let own = Set(succeeded(by: author).map(\.author) + [author])
        return filter { $0.territory == territory && !own.contains($0.author) }
    }
}

extension CentreSeat {
    /// Describes this seat's log for another node of the territory.
    package func log(_ state: TerritoryLog.State) -> TerritoryLog {
        TerritoryLog(
            frontier: Frontier(author: author.number, index: frontier, digest: digest), seat: seat, name: name,
            key: key, state: state)
    }

    /// True if the centre has lost data, and accepts no entries of this log before the report of their numbers.
    package var awaitsReport: Bool { gathering.map { $0.told == nil && !$0.isWaived } ?? false }
}
