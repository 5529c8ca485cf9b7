import Records
import Roles
import Testing
import Uplink
import Vault
import Wire

/// The centre and one node of a territory with two seats. The log of the other seat is given as bytes.
struct CarryingBench {
    static let other = CentreBench.territory
    static let seat = TerritorySeat(cluster: CentreBench.cluster, territory: "KZ-75", author: AuthorNumber(3), seat: 2)

    var centre: CentreBench
    var role: Territory
    /// The node's copy of the other log, and the entries that it has quarantined.
    var copy: [[UInt8]]
    var aside: [[UInt8]] = []
    /// The centre's entries of the other log.
    var archive: [[UInt8]] = []
    /// Messages that the node has sent.
    var sent: [UplinkMessage] = []
    var restarts = 0
    let session = Session(1)

    private var own: [[UInt8]] = []
    private var index: [RecordID: KnownDocument] = [:]
    private var inbox: [TerritoryInput] = [.started(nonceSalt: 1, software: "test")]
    private var heard = (early: 0, late: 0)

    /// - Parameter copy: nil for a node that does not know the other seat.
    init(copy: [[UInt8]]?, gathering: NumberRecovery? = nil) throws {
        centre = try CentreBench(gathering: gathering, territories: 2)
        centre.give()
        self.copy = copy ?? []
        var state = Territory.genesis(of: Self.seat)
        if let copy {
            let end = Self.end(of: copy)
            var log = LogCopyProgress(
                author: Self.other, seat: 1, held: end.index, digest: end.digest, local: end.index, goal: 0, told: 0)
            log.kind = .partner
            state.formers = [log]
        }
        role = Territory(seat: Self.seat, state: state)
    }

    /// Returns a log of the other seat with these documents.
    static func log(_ documents: [String]) -> [[UInt8]] {
        var node = TerritoryBench()
        _ = node.run(.started(nonceSalt: 7, software: "test"))
        for document in documents { _ = node.submit(TerritoryBench.draft(document)) }
        return node.log.map(\.bytes)
    }

    static func end(of log: some Sequence<[UInt8]>) -> LogChain {
        log.reduce(into: .genesis(cluster: CentreBench.cluster, author: other.number)) { $0.extend($1) }
    }

    var frontiers: [EntryIndex] { centre.seats.map(\.frontier) }

    var carried: [BundledBatch] { sent.compactMap { if case .carried(let piece) = $0 { piece } else { nil } } }

    /// Lets the centre have these entries of the other log, as from a bundle.
    mutating func archive(_ log: [[UInt8]]) {
        var chain = Self.end(of: [])
        let previous = chain.digest
        archive = log
        centre.give(
            .carried(Ticket(9), CentreBench.batch(after: &chain, entries: log), previous: previous, downlinkTaken: 0))
    }

    /// Ends the other seat.
    mutating func endOther() {
        centre.seats[0].closed = "closed"
        centre.give(.submit(Ticket(8), [.control(.started(nonceSalt: 2, software: "test"))]))
    }

    /// Puts an opening of the copy into the node's index.
    mutating func knowOpening(_ document: String, at place: EntryIndex) {
        let (id, at) = (TerritoryBench.id(document), LogAddress(author: Self.other, index: place))
        index[id] = KnownDocument(
            at: at, content: nil, record: id, opening: at, number: Serial(year: 2026, serial: 1), kind: "CR-1")
    }

    /// - Parameter record: opening that the document corrects; nil for a new record.
    mutating func submit(_ document: String, of record: String? = nil) {
        let draft = TerritoryBench.draft(document, act: record == nil ? .register : .correct, of: record)
        inbox.append(.submit(Ticket(1), [draft]))
        settle()
    }

    /// Opens the node's session. Runs until `stop` is true, or until both sides are idle.
    mutating func connect(until stop: (CarryingBench) -> Bool = { _ in false }) {
        let peer = CentrePeer(name: "kz-75-2", territory: "KZ-75")
        centre.give(.linkUp(session, peer, pass: Array(repeating: 4, count: 16)))
        inbox.append(.linkUp(session))
        settle(until: stop)
    }

    mutating func pass(_ milliseconds: UInt64) {
        for _ in 0..<milliseconds / 500 {
            centre.now += 500
            centre.give(.tick)
            inbox.append(.tick)
            settle()
        }
    }

    mutating func settle(until stop: (CarryingBench) -> Bool = { _ in false }) {
        for _ in 0..<200 {
            hear()
            if inbox.isEmpty || stop(self) { return }
            turn()
        }
        Issue.record("the node and the centre do not come to rest")
    }

    private mutating func hear() {
        while heard.early < centre.immediateEffects.count {
            switch centre.immediateEffects[heard.early] {
            case .send(session, let message): receive(message)
            case .readFormer(let session, let ask): centre.give(.formerRead(session, former(ask)))
            default: break
            }
            heard.early += 1
        }
        for case .send(session, let message) in centre.effectsAfterCommit[heard.late...] { receive(message) }
        heard.late = centre.effectsAfterCommit.count
    }

    private mutating func receive(_ message: UplinkMessage) {
        #expect((try? Message(decoding: Message.uplink(message).encoded())) == .uplink(message))
        inbox.append(.received(session, message))
    }

    /// Answers as the centre's store does, with two entries at most.
    private func former(_ ask: FormerLogRequest) -> Batch {
        let after = Self.end(of: archive.prefix(Int(ask.after))).digest == ask.digest ? Int(ask.after) : 0
        var chain = Self.end(of: archive.prefix(after))
        return CentreBench.batch(after: &chain, entries: Array(archive.dropFirst(after).prefix(2)))
    }

    private mutating func turn() {
        var rows = TerritoryRows()
        for identity in role.reads(for: inbox) { rows.documents[identity] = index[identity] }
        for at in role.copyReads(for: inbox) { rows.digests[at] = Self.end(of: copy.prefix(Int(at.index))).digest }
        if let (first, count) = role.formerReads(for: inbox) {
            rows.local = Array(copy.dropFirst(Int(first.index) - 1).prefix(count))
        }
        let turn = role.step(inbox, rows: rows, at: centre.moment)
        inbox = turn.deferred
        own += turn.appended.map(\.bytes)
        for indexed in turn.appended.compactMap(\.indexed) { index[indexed.identity] = indexed.document }
        for change in turn.taken {
            if case .former(let entry, _) = change { copy.append(entry.bytes) }
            guard case .setAside(let common, _) = change else { continue }
            aside += copy.dropFirst(Int(common.index))
            copy = Array(copy.prefix(Int(common.index)))
        }
        for effect in turn.effectsAfterCommit { release(effect) }
    }

    private mutating func release(_ effect: TerritoryTurn.EffectAfterCommit) {
        switch effect {
        case .send(_, let message):
            #expect((try? Message(decoding: Message.uplink(message).encoded())) == .uplink(message))
            sent.append(message)
            centre.give(.received(session, message))
        case .readLog(_, let first, _):
            inbox.append(.logRead(session, first: first, entries: Array(own.dropFirst(Int(first) - 1))))
        case .readDigest(_, let index):
            let digest = own.prefix(Int(index)).reduce(Territory.genesis(of: Self.seat).digest) {
                LogChain.digest(after: $0, $1)
            }
            inbox.append(.digestRead(session, Frontier(author: Self.seat.author.number, index: index, digest: digest)))
        case .readCopy(.entries(_, let first, let count, _)):
            let entries = copy.dropFirst(Int(first.index) - 1).prefix(min(count, 2))
            inbox.append(.copyRead(session, first: first, entries: Array(entries)))
        case .readCopy(.numbers(_, let last)):
            let report = ReceivedNumbers(author: last.author.number, through: last.index, items: [], isLast: true)
            inbox.append(.receivedNumbersRead(session, [report]))
        case .restartProcess: restarts += 1
        default: break
        }
    }
}
