package import Records
package import Uplink
import Vault
import Wire

/// Identity of a territory's node. The centre assigns it with the seat.
package struct TerritorySeat: Hashable, Sendable {
    /// 16 random bytes that name the cluster.
    package var cluster: [UInt8]
    /// `KZ-75`, …
    package var territory: String
    package var author: AuthorNumber
    /// Number of this seat among the territory's seats, from 1.
    package var seat: UInt32

    package init(cluster: [UInt8], territory: String, author: AuthorNumber, seat: UInt32) {
        self.cluster = cluster
        self.territory = territory
        self.author = author
        self.seat = seat
    }
}

/// State machine of one territory's node. It assigns indices, timestamps and provisional numbers, chains the log, sends
/// it to the centre, and stores the downlink. It holds no records: each turn looks up the earlier documents that it
/// needs.
///
/// In each turn `reads(for:)` names the documents to look up, and `step` decides. Then the shell commits the turn and
/// releases its effects (`TerritoryTurn`). The decisions depend on the inputs alone, so the simulator runs the same
/// code.
package struct Territory: Sendable {
    package let seat: TerritorySeat
    /// State on the disk once the latest turn is committed.
    package internal(set) var state: TerritoryState

    var uplink: UplinkSender
    var dialling = DialPlan()
    /// Bandwidth cap that the centre sets for this territory.
    package var cap: BandwidthCap { uplink.cap }

    package var stalledSeconds: UInt64? { uplink.stalledSeconds }
    package var logRefusal: String? { uplink.logRefusal }
    var session: Session?
    /// Last session in which the centre has asked for the report after its recovery.
    var askedForReport: Session?
    var restoring = Restoring()
    var partnership: Partnership?
    var others = OtherLogs()
    /// Start entry of this run until it is appended. It cannot be appended while the node must not write.
    var start: ControlEntry?
    var hasSpace = true
    /// False until the search index is complete. Until then, the node registers nothing and stays offline, because
    /// incoming entries must be looked up in the index.
    private(set) var hasIndex: Bool
    private var probedAt: UInt64 = 0
    var clock = ClockWatch()
    var serials: SerialCounterIndex
    /// Difference of the centre's clock from this node's at the last contact, in milliseconds.
    package internal(set) var clockOffset: Int64?

    /// Creates the role from its stored state.
    ///
    /// - Parameters:
    /// - told: the last reported index of this log. A shorter log was restored from a copy.
    /// - trust: whether the files are those that this node last wrote.
    /// - hasIndex: false if the search index lacks rows. `TerritoryInput.indexed` then follows.
    /// - partner: nil for a node that neither has a partner nor listens for one.
    package init(
        seat: TerritorySeat, state: TerritoryState, told: EntryIndex = 0, trust: DirectoryTrust = .confirmed,
        hasIndex: Bool = true, partner: PartnerSettings? = nil
    ) {
        partnership = partner.map { Partnership(settings: $0) }
        self.hasIndex = hasIndex
        self.seat = seat
        self.state = state
        restoring.trust = trust
        if told > state.last {
            restoring.told = told
            restoring.cause = .behind
        }
        uplink = UplinkSender(
            held: Frontier(author: seat.author.number, index: state.last, digest: state.digest),
            acknowledged: Frontier(
                author: seat.author.number, index: state.frontier, digest: state.frontierDigest))
        serials = SerialCounterIndex(of: self.state.counters)
    }

    /// Returns the state of a node without entries.
    package static func genesis(of seat: TerritorySeat) -> TerritoryState {
        TerritoryState(genesis: LogChain.genesis(cluster: seat.cluster, author: seat.author.number).digest)
    }

    /// Returns the documents that a turn with these inputs must look up: submitted documents, documents that they
    /// correct, and records in downlink entries.
    package func reads(for inputs: [TerritoryInput]) -> [RecordID] {
        guard hasIndex else { return [] }
        var identities: [RecordID] = []
        for input in inputs {
            switch input {
            case .submit(_, let drafts):
                // Access the drafts by index, because copying one costs more than this work.
                for place in drafts.indices {
                    identities.append(drafts[place].identity)
                    if drafts[place].record != drafts[place].identity { identities.append(drafts[place].record) }
                }
            case .received(_, .downlink(let downlink)), .carried(_, _, let downlink):
                identities += downlink.records
            case .digestRead:
                for downlink in uplink.unread { identities += downlink.records }
            case .received(_, .former(let batch)), .carriedMessage(_, .former(let batch)):
                let isCopy = copy(of: batch.author) != nil
                identities += isCopy ? batch.documents : batch.entries.compactMap { EntryCodec.record(of: $0) }
            case .partner(.received(_, .entries(let batch))):
                identities += batch.documents
            case .logRead(_, _, let entries), .copyRead(_, _, let entries): identities += records(sentIn: entries)
            case .moved(_, let entries):
                for case .document(let document) in entries.map(\.entry.body) { identities += document.indexReads }
            case .started, .access, .linkUp, .linkDown, .dialDue, .called, .traffic, .received, .partialMessage,
                .capped, .receivedNumbersRead, .carriedMessage,
                .space, .tick, .seed, .clockHeard, .clockTrusted, .indexed, .partner:
                continue
            }
        }
        return identities
    }

    /// Processes the inputs. `rows` holds the results of `reads(for:)`.
    package mutating func step(_ inputs: [TerritoryInput], rows: TerritoryRows, at moment: Moment) -> TerritoryTurn {
        var work = TurnContext(rows: rows, moment: moment, before: state)
        work.localFirst = formerReads(for: inputs)?.first
        if let remark = clock.remark(behind: state.stamp.milliseconds, moment) { work.turn.remarks.append(remark) }
        judgeClock(&work)
        for (position, input) in inputs.enumerated() {
            if isFull(work, before: input) {
                work.turn.deferred = Array(inputs[position...])
                break
            }
            take(input, &work)
        }
        syncOtherLogs(&work)
        settlePartnership(&work)
        perform(uplink.appended(to: held), &work)
        if let taken = work.downlinkToAcknowledge, let session {
            work.turn.effectsAfterCommit.append(.send(session, .downlinkTaken(position: taken)))
        }
        requestSeatIfCopied(&work)
        if state != work.before { work.turn.state = state }
        return work.turn
    }

    private func isFull(_ work: TurnContext, before input: TerritoryInput) -> Bool {
        guard case .submit(_, let drafts) = input else { return false }
        if !work.copied.isEmpty, drafts.contains(where: { work.copied.contains($0.identity) }) { return true }
        guard work.drafts > 0 else { return false }
        return work.drafts + drafts.count > TerritoryLimits.turnDrafts || work.bytes >= TerritoryLimits.turnBytes
    }

    private mutating func take(_ input: TerritoryInput, _ work: inout TurnContext) {
        // The original of copied files can have more entries, so a copy must not complete the closing of its office.
        uplink.isRestoring = state.isRestoring || trust == .copied && (uplink.closure != nil || input.bringsClosure)
        switch input {
        case .started(let nonceSalt, let software):
            start = .started(nonceSalt: nonceSalt, software: software)
            startPartnership(life: nonceSalt, work)
            beginStartCheck(&work)
            if unavailability == nil || isMoving { appendStart(&work) }
            if needsSeed { work.turn.immediateEffects.append(.drawSeed) }
            // Without space, the next start rebuilds the index again.
            if hasSpace { state.mustRebuildIndex = false }
            continueMoving(&work)
            work.turn.immediateEffects.append(.dial(after: 0...UplinkLimits.dialPauses.lowerBound))
        case .submit(let ticket, let drafts):
            work.drafts += drafts.count
            let outcomes = drafts.map { submit($0, &work) }
            work.turn.effectsAfterCommit.append(.answer(ticket, outcomes))
        case .access(let ticket, let entry):
            record(entry, for: ticket, &work)
        case .linkUp, .linkDown, .dialDue, .called, .traffic, .received, .partialMessage, .capped, .logRead,
            .digestRead, .receivedNumbersRead, .copyRead:
            takeLink(input, &work)
        case .carried(let ticket, let frontier, let downlink):
            takeCarried(ticket, frontier, downlink, &work)
        case .carriedMessage(let ticket, let message): takeCarried(ticket, message, &work)
        case .space(let isFree):
            if hasSpace != isFree {
                work.turn.remarks.append(
                    isFree
                        ? "the disk has space again: documents are accepted"
                        : "the disk is full: documents are refused, reads are served")
                if isFree, state.mustRebuildIndex { work.turn.effectsAfterCommit.append(.restartProcess) }
            }
            hasSpace = isFree
        case .seed(let seed):
            restoring.seed = seed
        case .moved(let first, let entries):
            take(moved: entries, first: first, &work)
        case .clockHeard(let wall): noteTime(ofCentre: wall, &work)
        case .clockTrusted:
            clock.trust(work.moment)
            work.turn.remarks.append("an operator has confirmed this machine's clock")
        case .indexed:
            hasIndex = true
            if restoring.trust == .unconfirmed { beginStartCheck(&work) }
            continueMoving(&work)
        case .partner(let input): take(input, &work)
        case .tick:
            tick(&work)
        }
    }

    private mutating func tick(_ work: inout TurnContext) {
        let (now, wall) = (work.moment.steadyMilliseconds, work.moment.wallMilliseconds)
        // A keep-alive can acknowledge a closure, so its backlog must include the entries of this turn.
        perform(uplink.appended(to: held), &work)
        perform(uplink.tick(now: now, wallMilliseconds: wall), &work)
        retryMoving(&work)
        endStartWait(&work)
        if needsSeed { work.turn.immediateEffects.append(.drawSeed) }
        if !hasSpace, now >= probedAt + TerritoryLimits.probeMilliseconds {
            probedAt = now
            work.turn.immediateEffects.append(.probeSpace)
        }
    }

    // MARK: Documents

    package var trust: DirectoryTrust { restoring.trust }

    /// Reason why the node can append nothing now; nil if it can.
    package var unavailability: Unavailability? {
        if let fence = state.fence { return .readOnly(fence) }
        if restoring.told > state.last {
            return .readOnly(
                """
                this node has reported entry \(restoring.told), but its log ends at \(state.last): it was restored \
                from a copy, and waits for a new seat from the centre
                """)
        }
        switch restoring.trust {
        case .confirmed: break
        case .unconfirmed: if hasIndex { return .starting }
        case .copied: return .readOnly(Self.copiedReason)
        }
        if isMoving, hasSpace {
            return .readOnly("\(state.aside) quarantined entries are being moved into this log: try again in a moment")
        }
        return hasSpace ? nil : .diskFull
    }

    /// Reason why no document is registered now. A wrong clock stops only entries whose number contains the year.
    package var registrationStop: Unavailability? {
        unavailability ?? (hasIndex ? clock.fault.map { .readOnly($0) } ?? missingCopy : .indexing)
    }

    // MARK: Clock

    mutating func judgeClock(_ work: inout TurnContext) {
        if let remark = clock.judge(last: state.stamp.milliseconds, work.moment) { work.turn.remarks.append(remark) }
    }

    /// Compares this machine's clock with the centre's.
    mutating func noteTime(ofCentre wall: UInt64, _ work: inout TurnContext) {
        clock.heard(wall, work.moment)
        judgeClock(&work)
        clockOffset = Int64(clamping: wall) - Int64(clamping: work.moment.wallMilliseconds)
    }

    // MARK: Frontier

    var held: Frontier {
        Frontier(author: seat.author.number, index: state.last, digest: state.digest)
    }
}
