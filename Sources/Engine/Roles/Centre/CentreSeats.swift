package import Records
import Uplink
import Vault
import Wire

/// Seats of all territories as of the last applied entry, with the session tokens that only this node knows.
package struct CentreSeats: Sendable {
    private var seats: [AuthorNumber: CentreSeat]
    /// True while the centre, after a recovery with loss, waits for reports of the numbers that it had assigned.
    private(set) var isRecoveringNumbers: Bool
    /// Result of `[CentreSeat].others` for each author that has any. Every tick needs it, and it seldom changes.
    private var others: [AuthorNumber: [AuthorNumber]] = [:]

    init(_ seats: [CentreSeat]) {
        self.seats = Dictionary(uniqueKeysWithValues: seats.map { ($0.author, $0) })
        isRecoveringNumbers = seats.contains(where: \.holdsNumbersBack)
        for territory in Set(seats.map(\.territory)) { findOthers(in: territory) }
    }

    /// Returns the seats of an author's territory whose logs it neither writes nor continues.
    func others(beside author: AuthorNumber) -> [CentreSeat] { others[author]?.compactMap { seats[$0] } ?? [] }

    private mutating func findOthers(in territory: String) {
        let own = all.filter { $0.territory == territory }
        for seat in own { others[seat.author] = own.others(beside: seat.author).map(\.author) }
    }

    package subscript(author: AuthorNumber) -> CentreSeat? { seats[author] }

    /// Positions up to which the territories' nodes have acknowledged their downlinks, as far as this replica knows.
    var downlinksTaken: [AuthorNumber: DownlinkPosition] { seats.mapValues(\.downlinkTaken) }

    /// Seats in ascending order of authors.
    package var all: [CentreSeat] { seats.values.sorted { $0.author < $1.author } }

    /// Returns the newest seat that the certificate of a node names.
    func author(namedBy peer: CentrePeer) -> AuthorNumber? {
        seats.values.filter { $0.name == peer.name && $0.territory == peer.territory }.map(\.author).max()
    }

    mutating func save(_ seat: CentreSeat, _ turn: inout CentreTurn) {
        seats[seat.author] = seat
        turn.seats.removeAll { $0.author == seat.author }
        turn.seats.append(seat)
    }

    /// Stores an applied seat but keeps the session tokens, which only this role knows. If the seat was created under
    /// another leader, its session token is unknown here. That is stored as well, so that it survives a restart.
    mutating func take(_ seat: CentreSeat, isFromOtherLead: Bool, _ turn: inout CentreTurn) {
        var seat = seat
        let isNew = seats[seat.author].map { $0.successor != seat.successor } ?? true
        defer { if isNew { findOthers(in: seat.territory) } }
        if seats[seat.author] == nil, seat.pass.isEmpty, isFromOtherLead {
            seat.pass = CentreSeat.unknownPass
            return save(seat, &turn)
        }
        if let held = seats[seat.author] {
            seat.pass = held.pass
            seat.previousPass = held.previousPass
            seat.passUsed = held.passUsed
            seat.downlinkTaken = max(held.downlinkTaken, seat.downlinkTaken)
            seat.told = max(held.told, seat.told)
        }
        seats[seat.author] = seat
    }

    /// Stores the highest index that a node has reported. It shows how many entries are lost if the node's disk fails.
    mutating func keepReported(_ told: EntryIndex, of author: AuthorNumber, _ turn: inout CentreTurn) {
        guard var seat = seats[author], told > seat.told, told < 1 << 40 else { return }
        seat.told = told
        save(seat, &turn)
    }

    mutating func keepTaken(_ position: DownlinkPosition, of author: AuthorNumber, _ turn: inout CentreTurn) {
        guard var seat = seats[author] else { return }
        seat.downlinkTaken = max(seat.downlinkTaken, position)
        save(seat, &turn)
    }

    /// Returns what the uplink receiver needs to accept or refuse a hello.
    func knowledge(of compared: ComparedHello, shown pass: [UInt8]) -> AuthorSessionState? {
        guard let seat = seats[compared.author] else { return nil }
        var knowledge = AuthorSessionState(
            territory: seat.territory,
            frontier: Frontier(author: seat.author.number, index: seat.frontier, digest: seat.digest),
            digestAtLast: compared.digest, pass: seat.passes(shown: pass), downlinkLast: seat.downlinkLast,
            successor: seat.successor?.number, closed: seat.closed.isEmpty ? nil : seat.closed)
        knowledge.isSuccessorInUse = seat.successor.map(wasAdmitted) ?? true
        knowledge.cap = seat.cap
        knowledge.closure = seat.officeClosure
        knowledge.recovered = seat.recoveryNotice
        knowledge.downlinkWaits = mayLackEntries(of: seat)
        return knowledge
    }

    /// Validates a batch from a bundle. It needs no session token and ends no session.
    ///
    /// - Returns: the answer to the caller; nil if the batch must be proposed. The frontier is compared when the batch
    ///   is applied.
    mutating func judge(
        carried batch: Batch, downlinkTaken: DownlinkPosition, _ turn: inout CentreTurn
    ) -> BundledBatchOutcome? {
        guard var seat = seats[AuthorNumber(batch.author)] else {
            return .rejected("the centre never seated author \(batch.author)")
        }
        if downlinkTaken > seat.downlinkTaken, downlinkTaken <= seat.downlinkLast {
            seat.downlinkTaken = downlinkTaken
            save(seat, &turn)
        }
        guard !batch.entries.isEmpty else {
            return .repeated(Frontier(author: batch.author, index: seat.frontier, digest: seat.digest))
        }
        // Only a connection brings the report of received numbers. After an operator has decided not to wait for the
        // report, the entries count without it. Otherwise an offline node could never deliver again.
        let awaitsReport = seat.gathering.map { $0.told == nil && !$0.isWaived } ?? false
        return isRecoveringNumbers || awaitsReport ? .notNow : nil
    }

    // MARK: Session tokens and keys

    mutating func keep(_ record: SessionTokenRecord, of author: AuthorNumber, _ turn: inout CentreTurn) {
        guard var seat = seats[author] else { return }
        seat.pass = record.current
        seat.previousPass = record.previous
        seat.passUsed = record.isCurrentUsed
        save(seat, &turn)
    }

    /// Forgets all session tokens, which only the previous leader knew. A node with a newer session token must not be
    /// fenced for it. A copy of its directory is detected again from the second hello on.
    mutating func forgetPasses(_ turn: inout CentreTurn) {
        for var seat in all where seat.pass != CentreSeat.unknownPass {
            seat.pass = CentreSeat.unknownPass
            seat.previousPass = []
            seat.passUsed = true
            save(seat, &turn)
        }
    }

    /// True if a node has been admitted under this seat, as far as this leader knows. That node has received the answer
    /// to its request. Another request with the same secret comes from a copy of its directory.
    func wasAdmitted(_ author: AuthorNumber) -> Bool {
        guard let seat = seats[author] else { return false }
        return seat.frontier > 0 || seat.told > 0 || !seat.pass.isEmpty && seat.pass != CentreSeat.unknownPass
    }

    /// Returns false only if the log knows the key of the seat and the peer has shown another key. The certificate of a
    /// replaced machine stays valid for up to a year. The key separates that machine from the present node of the seat.
    func isOwnNode(_ peer: CentrePeer?, of author: AuthorNumber) -> Bool {
        guard let known = seats[author]?.key, let shown = peer?.key else { return true }
        return known == shown
    }

    /// Binds a seat without a key to the key of the node that was just admitted.
    func certify(_ author: AuthorNumber, _ peer: CentrePeer?, _ turn: inout CentreTurn) {
        guard let seat = seats[author], seat.key == nil, let key = peer?.key else { return }
        turn.immediateEffects.append(.certify(author, name: seat.name, key: key))
    }

    /// Returns why a node gets no new seat; nil if it may get one. A certificate is valid only in its territory. If
    /// another session of the same log is open, a node without the newest session token runs on a copy of the
    /// directory. A node with that session token must wait (`SeatClaim`).
    func refusal(of reseat: Reseat, by peer: CentrePeer, isConnected: Bool) -> Refusal? {
        let former = AuthorNumber(reseat.author)
        guard let seat = seats[former], seat.territory == peer.territory else {
            return Refusal(
                code: .unknownAuthor,
                reason: """
                    \(peer.territory) has no author \(reseat.author). Stop this node and join a new one. \
                    Before the new one starts, run `esep node adopt` for it, to copy the entries that only this node has
                    """)
        }
        guard isOwnNode(peer, of: former) else { return .replaced }
        let hasNewestPass = !reseat.pass.isEmpty && seat.passes(shown: reseat.pass)?.current == reseat.pass
        return isConnected && !hasNewestPass ? .copyOfConnected : nil
    }
}

/// Recovery of confirmed numbers after the centre has lost data (design, "Centre behind").
///
/// 1. Before the welcome, each node is asked for the numbers that it received for lost entries. The centre proposes the
///    answer, so that every voter knows it.
/// 2. Of a node's entries, only those with a received number are proposed. They get their old numbers back. The others
///    wait.
/// 3. The centre sends no downlink and accepts no operation that needs a number, until all nodes have sent those
///    entries again or an operator decides not to wait.
extension CentreSeats {
    /// Nodes that the centre waits for, ascending by author.
    package var awaited: [AuthorNumber] { all.filter(\.isAwaited).map(\.author) }

    /// True while the centre may lack entries for which this node has received numbers. The node then gets no downlink.
    /// Its batches may have to wait for the report that its next hello brings.
    func mayLackEntries(of seat: CentreSeat?) -> Bool {
        isRecoveringNumbers || (seat?.gathering.map { $0.told == nil } ?? false)
    }

    /// Returns how many entries of a batch, from the first on, can be proposed now.
    ///
    /// - Parameter isCarried: true for a batch from a bundle, which `judge` has admitted.
    func proposable(_ batch: Batch, isCarried: Bool) -> Int {
        guard let seat = seats[AuthorNumber(batch.author)], !isCarried || isRecoveringNumbers else {
            return batch.entries.count
        }
        if let gathering = seat.gathering, gathering.told == nil { return 0 }
        guard isRecoveringNumbers else { return batch.entries.count }
        let told = seat.gathering?.told ?? 0
        return told < batch.first ? 0 : min(batch.entries.count, Int(told - batch.first + 1))
    }

    /// Notes applied reports and entries. Returns true if the recovery has just ended.
    mutating func endRecovery() -> Bool {
        let before = isRecoveringNumbers
        isRecoveringNumbers = seats.values.contains(where: \.holdsNumbersBack)
        return before && !isRecoveringNumbers
    }
}

extension CentreSeat {
    /// Placeholder for a session token that this node does not know, because another leader has issued session tokens
    /// since. The next hello is admitted with any session token.
    package static let unknownPass: [UInt8] = [0]

    /// Returns the session tokens that are valid when a hello shows the session token `shown`; nil if none was issued.
    func passes(shown: [UInt8]) -> SessionTokenRecord? {
        if pass.isEmpty { return nil }
        if pass == Self.unknownPass { return SessionTokenRecord(current: shown, previous: [], isCurrentUsed: true) }
        return SessionTokenRecord(current: pass, previous: previousPass, isCurrentUsed: passUsed)
    }

    /// Notice that the node must answer before its welcome; nil if none is necessary.
    fileprivate var recoveryNotice: RecoveryNotice? {
        guard let gathering, gathering.told == nil else { return nil }
        return RecoveryNotice(
            generation: gathering.generation, author: author.number, frontier: frontier,
            downlink: gathering.downlink, own: gathering.own)
    }
}

extension Refusal {
    /// Refusal for a node that was replaced. It continues to register as if it were offline. So a replacement by
    /// mistake stops no registration.
    static let replaced = Refusal(
        code: .wrongName,
        reason: """
            another node has replaced this one in its seat. To use this node again, create a token with `esep cluster \
            token` and join it as a new node. Keep this directory: `esep node adopt` copies the cards that only it has
            """)
}
