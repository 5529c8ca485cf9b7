import Consensus
import Basics
import Records
import Roles
import Uplink
import Vault
import Wire

/// The centre's role with a store in memory, which stores writes in order and applies each entry once.
struct CentreBench {
    static let cluster = [UInt8](repeating: 5, count: 16)
    static let territory = AuthorNumber(2)

    var centre: Centre
    var now: UInt64 = 1_000
    /// Milliseconds by which the node's wall clock runs ahead.
    var ahead: UInt64 = 0
    var seats: [CentreSeat]
    /// Effects of all turns, in order.
    var effectsAfterCommit: [CentreTurn.EffectAfterCommit] = []
    var immediateEffects: [CentreTurn.ImmediateEffect] = []
    var persisted: [LogWrite] = []
    /// Entries to apply. They wait here if `appliesAtOnce` is false.
    var toApply: [RaftEntry] = []
    var appliesAtOnce = true
    /// State of the store after the applied entries.
    var upgrade: UpgradeState
    private var ownLast: EntryIndex = 0

    /// Creates a centre.
    ///
    /// - Parameter territories: number of seats. Their authors start with `territory`.
    init(
        limits: ReplicaLimits = ReplicaLimits(), gathering: NumberRecovery? = nil, territories: Int = 1,
        replica: ReplicaID = 1, voters: [ReplicaID] = [1], logStep: Int = CentreTurnLimits.logBytes,
        stepsForAbsent: Int = 8,
        upgrade: UpgradeState = .current, waitsForAbsentVoters: Bool = true, hasIndex: Bool = true,
        doesOwnWork: Bool = true,
        pace: ApplyPace = .unlimited, change: (inout [CentreSeat]) -> Void = { _ in }
    ) throws {
        self.upgrade = upgrade
        seats = (0..<territories).map { place in
            let author = AuthorNumber(Self.territory.number + UInt32(place))
            return CentreSeat(
                author: author, name: "kz-75-\(place + 1)", territory: "KZ-75", seat: 1, frontier: 0,
                digest: LogChain.genesis(cluster: Self.cluster, author: author.number).digest)
        }
        seats[0].gathering = gathering
        change(&seats)
        var start = CentreStart(
            cluster: Self.cluster, replica: replica, limits: limits, stored: .founding(voters: voters), seats: seats,
            counters: [], stamp: Stamp(bits: 0), opening: .started(nonceSalt: 77, software: "test"),
            log: CentreStart.Log(step: logStep))
        start.upgrade = upgrade
        start.waitsForAbsentVoters = waitsForAbsentVoters
        start.hasIndex = hasIndex
        start.pace = pace
        start.doesOwnWork = doesOwnWork
        start.log.stepsForAbsent = stepsForAbsent
        centre = try Centre(start)
    }

    /// Earliest pending deadline, as the store reports it.
    var nextDue: Day?

    var moment: Moment { Moment(wallMilliseconds: 1_772_521_200_000 + now + ahead, steadyMilliseconds: now) }

    /// Runs turns until no inputs follow from them.
    mutating func give(_ inputs: CentreInput...) {
        give(inputs)
    }

    mutating func give(_ inputs: [CentreInput]) {
        var inputs = inputs
        repeat {
            let turn = centre.step(inputs, moment: moment)
            inputs = carryOut(turn)
        } while !inputs.isEmpty
    }

    private mutating func carryOut(_ turn: CentreTurn) -> [CentreInput] {
        var following: [CentreInput] = []
        immediateEffects += turn.immediateEffects
        for seat in turn.seats {
            if let held = seats.firstIndex(where: { $0.author == seat.author }) { seats[held] = seat }
        }
        persisted += turn.persist
        if let last = turn.persist.last { following.append(.stored(last.token)) }
        toApply += turn.apply.flatMap(\.entries)
        effectsAfterCommit += turn.effectsAfterCommit
        for effect in turn.immediateEffects {
            if case .drawElectionTicks(let range) = effect { following.append(.electionTicks(range.lowerBound)) }
        }
        if appliesAtOnce, !toApply.isEmpty { following.append(.applied(applyHeld())) }
        return following
    }

    /// Applies the waiting entries as the store would.
    mutating func applyHeld() -> CentreApplied {
        defer { toApply = [] }
        let entries = toApply.map { CentreApplied.One(mark: $0.mark, result: apply($0)) }
        var applied = CentreApplied(
            entries: entries, seats: seats, counters: [], stamp: Stamp(bits: 0), nextDue: nextDue)
        applied.durable = entries.last?.mark.index ?? 0
        applied.upgrade = upgrade
        return applied
    }

    private mutating func apply(_ entry: RaftEntry) -> CentreApplied.Result {
        guard let bytes = entry.payload.proposedBytes, let proposal = try? Proposal(decoding: bytes) else {
            return .nothing
        }
        switch proposal.payload {
        case .own(let entries):
            return .own(
                entries.map { bytes in
                    if case .control(.levelRaised(let raise))? = (try? EntryCodec.decode(bytes))?.body,
                        case .pending(let index) = upgrade
                    {
                        upgrade = raise.upgradedAfter == index.number ? .current : .behind
                    }
                    ownLast += 1
                    return .recorded(at: LogAddress(author: .centre, index: ownLast), index: entry.index)
                })
        case .rejection: return .nothing
        case .told(let told):
            if told.isByPartner { seats[0].gathering?.isWaived = true } else { seats[0].gathering?.told = told.through }
            return .nothing
        case .batch(let batch):
            if case .skip(let logged) = centre.rejections.verdict(on: entry.index) {
                let frontier = Frontier(author: batch.author.number, index: batch.first - 1, digest: batch.previous)
                return .rejected(frontier, reason: logged.rejection.refusal)
            }
            guard let place = seats.firstIndex(where: { $0.author == batch.author }) else { return .nothing }
            let frontier = seats[place].frontier
            guard batch.first == frontier + 1, batch.previous == seats[place].digest else {
                return .repeated(
                    Frontier(author: batch.author.number, index: frontier, digest: seats[place].digest))
            }
            seats[place].frontier += UInt64(batch.entries.count)
            seats[place].digest = batch.digest
            seats[place].downlinkLast += 1
            return .advanced(
                Frontier(
                    author: batch.author.number, index: seats[place].frontier, digest: seats[place].digest))
        }
    }

    /// Delivers the waiting messages among voters, of which voter 1 comes first. Returns false if there were none.
    static func exchange(_ benches: inout [CentreBench]) -> Bool {
        var messages: [RaftMessage] = []
        for place in benches.indices {
            for case .sendPeer(let message) in benches[place].immediateEffects { messages.append(message) }
            benches[place].immediateEffects = []
        }
        for message in messages { benches[Int(message.to.number) - 1].give(.peer(message)) }
        return !messages.isEmpty
    }

    // MARK: Effects

    /// Returns all messages of a session.
    func sent(_ session: Session) -> [UplinkMessage] {
        let early = immediateEffects.compactMap { effect -> UplinkMessage? in
            if case .send(session, let message) = effect { message } else { nil }
        }
        let late = effectsAfterCommit.compactMap { effect -> UplinkMessage? in
            if case .send(session, let message) = effect { message } else { nil }
        }
        return late + early
    }

    func frontiers(_ session: Session) -> [UInt64] {
        sent(session).compactMap { if case .frontier(let frontier) = $0 { frontier.index } else { nil } }
    }

    func isClosed(_ session: Session) -> Bool {
        immediateEffects.contains { if case .close(session, _) = $0 { true } else { false } }
    }

    func answers(_ ticket: Ticket) -> [OwnOutcome] {
        effectsAfterCommit.flatMap { effect -> [OwnOutcome] in
            if case .answer(ticket, let outcomes) = effect { outcomes } else { [] }
        }
    }

    func readable(_ ticket: Ticket) -> [LogIndex?] {
        effectsAfterCommit.compactMap { effect -> LogIndex?? in
            if case .readable(ticket, let index) = effect { .some(index) } else { nil }
        }
    }

    var prepared: Int {
        immediateEffects.count { if case .prepare = $0 { true } else { false } }
    }

    // MARK: A territory

    /// Connects the territory's node with a hello that presents `pass`. The new session token repeats the byte `drawn`.
    mutating func link(
        _ session: Session, pass: [UInt8] = [], drawn: UInt8 = 1, last: UInt64? = nil, digest: Digest? = nil,
        place: Int = 0, key: Digest? = nil
    ) {
        give(
            .linkUp(
                session, CentrePeer(name: seats[place].name, territory: "KZ-75", key: key),
                pass: Array(repeating: drawn, count: 16)))
        let hello = Hello(
            cluster: Self.cluster, version: UplinkLimits.version, author: seats[place].author.number,
            last: last ?? seats[place].frontier, digest: digest ?? seats[place].digest, pass: pass, downlink: 0,
            wallMilliseconds: moment.wallMilliseconds)
        give(.received(session, .hello(hello)))
    }

    static func batch(
        after chain: inout LogChain, entries: [[UInt8]], by author: AuthorNumber = territory
    ) -> Batch {
        let first = chain.index + 1
        for entry in entries { chain.extend(entry) }
        return Batch(author: author.number, first: first, entries: entries, digest: chain.digest)
    }
}
