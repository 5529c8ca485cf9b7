import Basics
package import Records
package import Vault
import Wire

/// Batches the centre's own operations into proposals, and assigns their timestamps and serial numbers.
struct OwnActBatcher: Sendable {
    /// Last timestamp that this node has assigned or applied.
    private(set) var stamp: Stamp
    /// Last serials assigned to proposals, and last serials of applied entries. Serials whose proposal never entered
    /// the log are reused.
    private var drawn: [String: UInt32] = [:]
    private var applied: [String: UInt32] = [:]
    /// Operations that wait for this leader's start entry, or for operations that are not committed yet.
    private var held: [(ticket: Ticket, acts: [OwnAct])] = []
    /// Operations of this turn. They share one entry of the log, up to its maximum size.
    private var turnActs = TurnActs()

    init(stamp: Stamp, counters: [SerialCounter]) {
        self.stamp = stamp
        learn(stamp, counters)
    }

    private static func series(_ kind: String, _ year: UInt16) -> String { "\(kind)/\(year)" }

    // MARK: Timestamps and serials

    /// Continues after the timestamp and the serials of applied entries.
    mutating func learn(_ stamp: Stamp, _ counters: [SerialCounter]) {
        self.stamp = max(self.stamp, stamp)
        for counter in counters {
            let series = Self.series(counter.kind, counter.year)
            drawn[series] = max(drawn[series] ?? 0, counter.last)
            applied[series] = max(applied[series] ?? 0, counter.last)
        }
    }

    /// Resets the serials at the start of a term or after a refused proposal. Each series continues after what is
    /// applied or under way.
    mutating func rewind(underWay: [Proposed] = []) {
        drawn = applied
        for proposed in underWay { drawn.merge(proposed.numbers, uniquingKeysWith: max) }
    }

    /// Encodes an entry that contains no input of a user, such as the start of a leader.
    mutating func encode(_ control: ControlEntry, by clock: ClockWatch, _ moment: Moment) -> [UInt8] {
        do throws(WireError) {
            return try EntryCodec.encodeVerified(entry(of: .control(control), by: clock, moment))
        } catch {
            preconditionFailure("an entry of the program itself does not decode: \(error)")
        }
    }

    private mutating func entry(of act: OwnAct, by clock: ClockWatch, _ moment: Moment) -> Entry {
        stamp = stamp.next(now: moment.wallMilliseconds)
        let body: Entry.Body
        switch act {
        case .access(let access), .look(let access): body = .access(access)
        case .control(let control): body = .control(control)
        case .document(let draft):
            let year = numberYear(of: stamp, at: moment, by: clock)
            let series = Self.series(draft.kind, year)
            let serial = max(drawn[series] ?? 0, drawn[Self.series(SerialCounter.everyKind, year)] ?? 0) + 1
            drawn[series] = serial
            body = .document(
                DocumentEntry(
                    act: draft.act, record: draft.record, kind: draft.kind, edition: draft.edition,
                    number: Serial(year: year, serial: serial), sender: draft.sender, document: draft.document,
                    writes: draft.writes, blocks: draft.blocks))
        }
        return Entry(stamp: stamp, seen: 0, body: body)
    }

    // MARK: Waiting operations

    mutating func hold(_ ticket: Ticket, _ acts: [OwnAct]) { held.append((ticket, acts)) }

    /// Returns the waiting operations once their number reaches the number of uncommitted ones. With many callers, many
    /// operations share one entry and its write on every voter. A single caller never waits. No caller waits longer
    /// than the commit of earlier operations takes.
    mutating func release(uncommitted: Int) -> [(ticket: Ticket, acts: [OwnAct])] {
        guard held.count >= min(uncommitted, CentreTurnLimits.ticketsHeld) else { return [] }
        defer { held = [] }
        return held
    }

    // MARK: Operations of one turn

    /// Bytes of this turn's operations that are not proposed yet.
    var bytes: Int { turnActs.bytes }

    /// Adds the operations of one caller to this turn's operations, or refuses them.
    ///
    /// - Returns: earlier operations that must be proposed first, because one entry cannot hold all of them.
    mutating func add(
        _ ticket: Ticket, _ acts: [OwnAct], by clock: ClockWatch, _ turn: inout CentreTurn,
        _ moment: Moment
    ) -> TurnActs? {
        let before = (drawn, stamp)
        let (entries, refusal) = encode(acts, by: clock, moment)
        let size = entries.reduce(0) { $0 + $1.count }
        if let refusal {
            // Nothing was proposed, so the drawn numbers are free again.
            (drawn, stamp) = before
            turn.answer(ticket, refusal, acts: acts.count)
            return nil
        }
        let full = turnActs.bytes + size > CentreTurnLimits.ownBytes ? takeTurnActs() : nil
        let isAuditedRead = acts.allSatisfy { if case .look = $0 { true } else { false } }
        turnActs.shares.append(Proposed.Share(ticket: ticket, acts: acts.count, isAuditedRead: isAuditedRead))
        turnActs.entries += entries
        turnActs.bytes += size
        for (series, serial) in drawn where serial != before.0[series] { turnActs.numbers[series] = serial }
        return full
    }

    mutating func takeTurnActs() -> TurnActs? {
        defer { turnActs = TurnActs() }
        return turnActs.shares.isEmpty ? nil : turnActs
    }

    /// Encodes the operations of one caller. An entry that the voters cannot decode must not enter the log.
    mutating func encode(
        _ acts: [OwnAct], by clock: ClockWatch, _ moment: Moment
    ) -> (entries: [[UInt8]], refusal: OwnOutcome?) {
        var entries: [[UInt8]] = []
        do throws(WireError) {
            for act in acts {
                let entry = entry(of: act, by: clock, moment)
                entries.append(try EntryCodec.encodeVerified(entry))
            }
        } catch {
            let reason = "entry \(entries.count + 1) cannot be read: \(error)"
            return ([], .refused(code: OwnOutcome.unreadable, reason: reason))
        }
        let size = entries.reduce(0) { $0 + $1.count }
        guard size > CentreTurnLimits.ownBytes else { return (entries, nil) }
        let reason = "the request needs \(size) bytes of entries, and at most \(CentreTurnLimits.ownBytes) are allowed"
        return ([], .refused(code: "too-large", reason: reason))
    }
}

extension OwnAct {
    /// Returns the operation that binds a seat to the key of its node. The centre then refuses connections with other
    /// keys.
    package static func certified(_ author: AuthorNumber, name: String, key: Digest) -> OwnAct {
        .control(
            .member(
                action: MemberAction.certified, number: UInt64(author.number), name: name,
                address: Hex.encode(key.bytes), officer: name))
    }

    var drawsNumber: Bool { if case .document = self { true } else { false } }
}

extension OwnOutcome {
    package static let notLeading = refused(code: "not-leader", reason: "this node does not lead the centre now")
    static let busy = refused(code: "not-now", reason: "the centre is busy, and nothing was done: try again")
    /// Refusal of a document while the centre recovers confirmed numbers.
    static let numbersMissing = refused(
        code: "not-now",
        reason: """
            the centre has lost data, and nothing was done. It assigns no new number until all territories have sent \
            the lost entries again: see `esep cluster status`
            """)

    /// Temporary state of the group that caused a refusal; nil for any other outcome.
    package var unavailability: Unavailability? {
        if self == .numbersMissing { return .recoveringNumbers }
        return switch self {
        case .refused("not-now", _), .refused("not-leader", _): .busy
        default: nil
        }
    }
}

extension CentreTurn {
    /// Answers all operations of a caller with the same outcome.
    mutating func answer(_ ticket: Ticket, _ outcome: OwnOutcome, acts: Int) {
        effectsAfterCommit.append(.answer(ticket, Array(repeating: outcome, count: acts)))
    }
}

extension SerialCounter {
    /// Kind of the counter after which all series of the centre continue, because a recovery has skipped numbers.
    package static let everyKind = "*"
}
