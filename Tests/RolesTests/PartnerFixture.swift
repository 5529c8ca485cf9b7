import Records
import Roles
import Testing
import Uplink
import Vault
import Wire

/// Nodes of a territory with their logs in memory, and the connections between them. Node 1 dials node 0.
struct PartnerBench {
    struct Node {
        var role: Territory
        var index: [RecordID: KnownDocument] = [:]
        var log: [AppendedEntry] = []
        var copied: [AppendedEntry] = []
        var inbox: [TerritoryInput] = []
        var answers: [UInt64: [SubmitOutcome]] = [:]
        var recorded: Set<UInt64> = []
        var remarks: [String] = []
        /// False for a node that is stalled. Its connections stay open.
        var runs = true
        var clockLead: UInt64 = 0

        var journal: [String] {
            log.compactMap { if case .control(.member(let action, _, _, _, _)) = $0.entry.body { action } else { nil } }
        }
    }

    var nodes: [Node] = []
    var now: UInt64 = 1_000
    var isCut = false
    /// Nodes that the dials of each node reach.
    var addresses = [1: 0]
    private(set) var calls = 0
    private var ends: [Session: (Int, Int)] = [:]
    private var counter: UInt64 = 0

    /// Starts two nodes. They are paired after `pass(1_000)`.
    init(requiresCopy: Bool = false) {
        for place in 0...1 { start(place, Self.state(of: place), requiresCopy: requiresCopy) }
    }

    static func paired(requiresCopy: Bool = false) -> PartnerBench {
        var bench = PartnerBench(requiresCopy: requiresCopy)
        bench.pass(1_000)
        #expect(bench.phases == [.paired, .paired])
        return bench
    }

    static func seat(_ place: Int) -> TerritorySeat {
        var seat = TerritoryBench.seat
        (seat.author, seat.seat) = (AuthorNumber(4 + UInt32(place)), 1 + UInt32(place))
        return seat
    }

    static func key(of author: AuthorNumber) -> Digest { Digest.of([UInt8(author.number)]) }

    /// Returns the state of a new node that knows the other seats.
    static func state(of place: Int, seats: Int = 2) -> TerritoryState {
        var state = Territory.genesis(of: seat(place))
        state.formers = (0..<seats).filter { $0 != place }.map(seat).map { other in
            var log = LogCopyProgress(
                author: other.author, seat: other.seat, held: 0, digest: Territory.genesis(of: other).digest, local: 0,
                goal: 0, told: 0)
            (log.kind, log.name, log.key) = (.partner, "kz-75-\(other.seat)", key(of: other.author))
            return log
        }
        return state
    }

    var phases: [Pairing.Phase?] { nodes.map(\.role.pairing?.phase) }

    func reason(_ place: Int) -> String { nodes[place].role.pairing?.reason ?? "" }

    /// Starts a new process, on the files of `files` if they are given.
    mutating func start(
        _ place: Int, _ state: TerritoryState, seat: TerritorySeat? = nil, files: Node? = nil,
        requiresCopy: Bool = false
    ) {
        let settings = PartnerSettings(dials: addresses[place] != nil, requiresCopy: requiresCopy)
        var node = Node(role: Territory(seat: seat ?? Self.seat(place), state: state, partner: settings))
        if let files { (node.index, node.log, node.copied) = (files.index, files.log, files.copied) }
        counter += 1
        node.inbox = [.started(nonceSalt: counter, software: "test")]
        for (session, (one, other)) in ends where one == place || other == place { close(session) }
        if place < nodes.count { nodes[place] = node } else { nodes.append(node) }
        turn(place)
    }

    mutating func restart(_ place: Int, from files: Node? = nil, requiresCopy: Bool = false) {
        let files = files ?? nodes[place]
        start(place, files.role.state, seat: files.role.seat, files: files, requiresCopy: requiresCopy)
    }

    /// Runs one turn with these drafts, and returns the number of their ticket.
    @discardableResult
    mutating func submit(_ drafts: Draft..., at place: Int) -> UInt64 {
        give(at: place) { .submit($0, drafts) }
    }

    @discardableResult
    mutating func give(at place: Int, _ input: (Ticket) -> TerritoryInput) -> UInt64 {
        counter += 1
        let ticket = counter
        nodes[place].inbox.append(input(Ticket(ticket)))
        turn(place)
        return ticket
    }

    /// Submits a draft, and delivers all messages. Returns nil if the answer still waits.
    mutating func outcome(of draft: Draft, at place: Int) -> SubmitOutcome? {
        let ticket = submit(draft, at: place)
        settle()
        return nodes[place].answers[ticket]?.first
    }

    mutating func pass(_ milliseconds: UInt64) {
        for _ in 0..<milliseconds / PartnerLimits.tickMilliseconds {
            now += PartnerLimits.tickMilliseconds
            for place in nodes.indices where nodes[place].runs { nodes[place].inbox.append(.partner(.tick)) }
            settle()
        }
    }

    mutating func settle() {
        for _ in 0..<1_000 {
            let busy = nodes.indices.filter { nodes[$0].runs && !nodes[$0].inbox.isEmpty }
            if busy.isEmpty { return }
            for place in busy { turn(place) }
        }
        Issue.record("the nodes do not come to rest")
    }

    mutating func turn(_ place: Int) {
        var node = nodes[place]
        var rows = TerritoryRows()
        for identity in node.role.reads(for: node.inbox) { rows.documents[identity] = node.index[identity] }
        let moment = Moment(wallMilliseconds: 1_772_348_400_000 + now + node.clockLead, steadyMilliseconds: now)
        let turn = node.role.step(node.inbox, rows: rows, at: moment)
        node.inbox = turn.deferred
        node.log += turn.appended
        node.remarks += turn.remarks
        for indexed in turn.appended.compactMap(\.indexed) { node.index[indexed.identity] = indexed.document }
        for case .former(let entry, _) in turn.taken {
            node.copied.append(entry)
            guard var indexed = entry.indexed else { continue }
            // A real node decrypts the block here. All drafts of these tests that get this far have the content 1.
            if indexed.document.at == entry.at { indexed.document.content = Token(high: 1, low: 0) }
            node.index[indexed.identity] = indexed.document
        }
        nodes[place] = node
        for effect in turn.effectsAfterCommit {
            switch effect {
            case .answer(let ticket, let outcomes): nodes[place].answers[ticket.number] = outcomes
            case .recorded(let ticket, _): nodes[place].recorded.insert(ticket.number)
            case .partner(let effect): perform(effect, at: place)
            default: continue
            }
        }
    }

    private mutating func perform(_ effect: PartnerEffect, at place: Int) {
        switch effect {
        case .call:
            calls += 1
            guard let other = addresses[place], !isCut, nodes[other].runs else {
                return nodes[place].inbox.append(.partner(.callFailed("no route")))
            }
            counter += 1
            ends[Session(counter)] = (place, other)
            for (one, peer) in [(place, other), (other, place)] {
                let key = Self.key(of: nodes[peer].role.seat.author)
                nodes[one].inbox.append(
                    .partner(.up(Session(counter), key: key, isDialled: one == place)))
            }
        case .send(let session, let message):
            guard let (one, other) = ends[session], !isCut else { return }
            #expect((try? Message(decoding: Message.partner(message).encoded())) == .partner(message))
            nodes[one == place ? other : one].inbox.append(.partner(.received(session, message)))
        case .close(let session, _): close(session)
        case .read(let session, let after, let maximumBytes):
            let (seat, log) = (nodes[place].role.seat, nodes[place].log.map(\.bytes))
            let digest = log.prefix(Int(after)).reduce(Territory.genesis(of: seat).digest) {
                LogChain.digest(after: $0, $1)
            }
            let end = Frontier(author: seat.author.number, index: after, digest: digest)
            let entries = log.dropFirst(Int(after)).prefix(maximumBytes == 0 ? 0 : 3)
            nodes[place].inbox.append(.partner(.read(session, after: end, entries: Array(entries))))
        }
    }

    private mutating func close(_ session: Session) {
        guard let (one, other) = ends.removeValue(forKey: session), !isCut else { return }
        for place in [one, other] { nodes[place].inbox.append(.partner(.down(session))) }
    }

    var connections: Int { ends.count }

    /// True if each of the first two nodes has the other's whole log.
    var areCopiesWhole: Bool {
        (0...1).allSatisfy { place in
            nodes[place].copied.filter { $0.at.author == nodes[1 - place].role.seat.author }.map(\.bytes)
                == nodes[1 - place].log.map(\.bytes)
        }
    }
}

extension SubmitOutcome {
    var shownEntry: LogAddress? {
        switch self {
        case .registered(let at, _), .repeated(let at, _): at
        case .otherContent, .refused, .unreadable, .unavailable: nil
        }
    }

    var isIndefinite: Bool { if case .unavailable(.indefinite) = self { true } else { false } }

    var isReadOnly: Bool { if case .unavailable(.readOnly) = self { true } else { false } }
}
