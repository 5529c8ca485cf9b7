import Accounts
package import CentreState
import Consensus
import Contract
import Law
package import Logging
package import NodeBase
import Records
package import Replication
import Roles
import Storage
package import StoreBase
import TerritoryShard
package import Uplink
import Wire

/// Operations on territorial offices: opening, closing, assigning a new node, capping bandwidth and transferring
/// records.
package struct OfficeOperations {
    let store: CentreStore
    let law: LawInForce
    let node: CentreNode
    let acts: CentreActs
    let decisions: DecisionOperations
    let tokens: TokenOperations
    let overview: TerritoryOverview
    /// Name of this node. The journal names the node as officer of acts that it does on its own.
    package let name: String
    let logger: Logger

    package init(
        store: CentreStore, law: LawInForce, node: CentreNode, acts: CentreActs, decisions: DecisionOperations,
        tokens: TokenOperations, overview: TerritoryOverview, name: String, logger: Logger
    ) {
        self.store = store
        self.law = law
        self.node = node
        self.acts = acts
        self.decisions = decisions
        self.tokens = tokens
        self.overview = overview
        self.name = name
        self.logger = logger
    }

    package func add(to handlers: inout Handlers) {
        handlers[.listTerritories] = { call throws(NodeError) in
            let code = (call.query["territory"] ?? "").lowercased()
            let all = try overview.list()
            return .list(all.filter { code.isEmpty || $0.territory.lowercased() == code })
        }
        handlers[.changeBody] = { call throws(NodeError) in
            let request: BodyChangeRequest = try call.request()
            return .value(try await changeBody(request, caller: call.caller))
        }
        handlers.repeats[.changeBody] = { call throws(NodeError) in try repeated(call.request()) }
        handlers[.transferRecords] = { call throws(NodeError) in
            let request: RecordTransferRequest = try call.request()
            return .list(try await transfer(request, caller: call.caller))
        }
    }

    func changeBody(_ request: BodyChangeRequest, caller: Caller) async throws(NodeError) -> BodyAnswer {
        let words = try checked(ActRequest(request.act), caller)
        if request.givesUpEntries { return try await giveUpEntries(request, words) }
        let (all, bodies) = try NodeError.translated((try store.seats(), try store.bodies()))
        let change = try spelled(request, bodies)
        let isClosed = bodies.contains { $0.code == change.territory && $0.closedBy != nil }
        let seats = try seatsClosed(by: change, among: all)
        let verb: TerritoryAct.Verb =
            switch change.verb {
            case .add: .added
            case .retire: change.force.isEmpty || seats.isEmpty ? .closing : .abandoned
            case .reseat: .reseated
            case .cap: .capped
            }
        let entry = TerritoryAct(
            verb: verb, territory: change.territory, successor: change.successor ?? "",
            name: (verb == .reseated ? change.node : verb == .added ? change.name : nil) ?? "",
            rate: UInt32(clamping: change.rate ?? 0), from: UInt16(clamping: change.from ?? 0),
            to: UInt16(clamping: change.to ?? 0), act: words)
        let continuesClosing = verb == .closing && isClosed && !seats.isEmpty
        if !continuesClosing { try await requireApplicable([.control(.territory(entry))]) }
        var outcome = try consequences(of: change, for: seats, isClosed: isClosed)
        try requireDelivered(outcome.closes, by: change)
        if change.isDryRun { return outcome }
        if continuesClosing {
            for seat in seats where seat.isCutOff { try await acts.commit(.resumed, of: seat, officer: caller.officer) }
        } else {
            let check: Preconditions.Check = { () throws(NodeError) in
                try requireUnchanged(seats, by: change, isClosed: isClosed)
            }
            try await Preconditions.holding(check) { () async throws(NodeError) in
                try await commit([.control(.territory(entry))])
            }
        }
        outcome.isDone = true
        // The act is committed. After a failure, `ReportCopying` repeats the update within seconds and logs the error.
        try? overview.updateUndeliveredLogs()
        if verb == .closing {
            let awaited = try await awaitedNodes(
                of: change.territory, waits: outcome.closes.allSatisfy { $0.backlog == 0 })
            outcome.awaited = awaited
        }
        if change.verb == .reseat, !isClosed {
            let wanted = TokenIssueRequest(
                role: "territory", territory: change.territory, ttlSeconds: Self.tokenSeconds)
            do throws(NodeError) {
                outcome.token = try await tokens.issue(wanted, caller: caller).token
            } catch {
                // An error would invite the operator to repeat the act, which is committed.
                let command = "esep cluster token --territory \(change.territory)"
                outcome.warning = [outcome.warning, "No token was made: \(error.sentence) Make one with \(command)."]
                    .filter { !$0.isEmpty }.joined(separator: " ")
            }
        }
        return outcome
    }

    /// Validity of the token for a body's new node: seven days, because setting up the node can take that long.
    private static let tokenSeconds: UInt64 = 7 * 24 * 3600

    /// Age at which a node's report of its backlog no longer counts: the node may have registered more since.
    private static let reportMilliseconds: UInt64 = 10_000

    /// Returns the nodes that have not acknowledged the closure of their office.
    ///
    /// - Parameter waits: true if all nodes are online and idle. They need a second or two.
    private func awaitedNodes(of territory: String, waits: Bool) async throws(NodeError) -> [String] {
        let deadline = ContinuousClock.now + .seconds(waits ? 5 : 0)
        while true {
            let seats = try NodeError.translated(store.seats()).filter { $0.territory == territory && $0.isClosing }
            guard !seats.isEmpty, ContinuousClock.now < deadline, !Task.isCancelled else { return seats.map(\.name) }
            try? await Task.sleep(for: .milliseconds(100))
        }
    }

    /// Throws if the change would now close other nodes than planned, or cut off their newer entries.
    private func requireUnchanged(_ planned: [CentreSeat], by change: BodyChangeRequest, isClosed: Bool)
        throws(NodeError)
    {
        guard change.verb == .retire || change.verb == .reseat else { return }
        let seats = try seatsClosed(by: change, among: NodeError.translated(store.seats()))
        guard seats.map(\.author) == planned.map(\.author) else { throw .outdatedPlan }
        guard change.verb == .reseat else { return }
        try requireDelivered(consequences(of: change, for: seats, isClosed: isClosed).closes, by: change)
    }

    private func seatsClosed(by change: BodyChangeRequest, among all: [CentreSeat]) throws(NodeError) -> [CentreSeat] {
        let seats = all.filter { seat in
            let mayReturn = change.verb == .reseat ? seat.isResumable : seat.isCutOff
            return seat.territory == change.territory && (seat.isInUse || mayReturn)
        }
        guard let node = change.node else { return seats }
        let named = seats.filter { $0.isCalled(node) }
        guard change.verb == .reseat, named.count == 1 else {
            throw NodeError(
                .invalid,
                "\(change.territory) has no single node \(node) that this act could close. Nothing was changed.",
                remedy: "`esep territory list` shows the nodes. If two have one name, give the number of the seat.",
                field: "node")
        }
        return named
    }

    /// Returns what the change would do: which nodes it closes, how many entries they still have to send, and how many
    /// records move.
    private func consequences(
        of change: BodyChangeRequest, for seats: [CentreSeat], isClosed: Bool
    ) throws(NodeError) -> BodyAnswer {
        var outcome = BodyAnswer(
            territory: change.territory, isDone: false, closes: [], records: 0, warning: "", token: nil)
        guard change.verb == .retire || change.verb == .reseat else { return outcome }
        let (contacts, deliveries) = (node.published.contacts, node.published.deliveries)
        let now = SystemClock.wallMilliseconds
        outcome.closes = seats.map { seat in
            let contact = contacts[seat.author].flatMap {
                $0.heardMilliseconds + Self.reportMilliseconds < now ? nil : $0
            }
            let reported = max(deliveries[seat.author]?.waiting ?? 0, overview.reports.carriedBacklog(of: seat) ?? 0)
            let isDrained = SeatClosure(seat.closed)?.ending == .drained
            return .init(
                name: seat.name, author: UInt64(seat.author.number), frontier: seat.frontier,
                backlog: isDrained ? 0 : contact?.backlog(at: seat.frontier) ?? (reported > 0 ? reported : nil))
        }
        if change.verb == .retire, !isClosed, change.successor?.isEmpty == false {
            outcome.records = try NodeError.translated(store.recordsEverHeld(by: change.territory))
        }
        let drains = change.verb == .retire && change.force.isEmpty
        if drains { outcome.awaited = seats.map(\.name) }
        let lacking = undelivered(outcome.closes, trustsPartners: false).map(\.text)
        if !lacking.isEmpty {
            let loss =
                change.verb == .reseat
                ? Self.onlyByAdoption.text : "After the act the centre accepts none of these entries."
            let effect = drains ? "The centre still accepts these entries." : loss
            outcome.warning = (lacking + [effect]).joined(separator: " ")
        }
        let officers = law.current.officers.list.count { $0.territory == change.territory && !$0.isDisabled }
        if change.verb == .retire, officers > 0 {
            let words = """
                The act disables the officers of \(change.territory): \(officers). Operators stay until others are \
                active elsewhere. Add those who continue for another territory with new logins: `esep officer add`.
                """
            outcome.warning = [outcome.warning, words].filter { !$0.isEmpty }.joined(separator: " ")
        }
        return outcome
    }

    /// Returns the cap of a territory's line, or nil if the store cannot be read. A line without cap has a value, too,
    /// because the territory's node may still apply an earlier cap.
    package func lineCap(of territory: String) -> BandwidthCap? {
        do throws(StorageError) {
            return try store.seats().last { $0.territory == territory }?.cap
        } catch {
            logger.error("the bandwidth limits cannot be read: \(error)")
            return nil
        }
    }

    // MARK: Records

    func transfer(
        _ request: RecordTransferRequest, caller: Caller
    ) async throws(NodeError) -> [RecordTransferAnswer] {
        let words = try checked(ActRequest(request.act), caller)
        guard !request.numbers.isEmpty, request.numbers.count <= Self.transfersMost else {
            throw NodeError(
                .invalid, "The request names \(request.numbers.count) records. Nothing was transferred.",
                remedy: "Name 1 to \(Self.transfersMost) records.", field: "numbers")
        }
        var request = request
        if !request.to.isEmpty { request.to = try TerritoryCodes(store, law).spelling(of: request.to, field: "to") }
        var outcomes: [RecordTransferAnswer] = []
        var acts: [OwnAct] = []
        var subjects: Set<SubjectNumber> = []
        let moved = Set(try request.numbers.map { number throws(NodeError) in try held(number).0.anchor })
        for number in request.numbers {
            let (stored, holders) = try held(number)
            subjects.formUnion(try NodeError.translated(store.records.subjects(of: stored.anchor)))
            let kept = request.isReleasing ? try holdersOfProceeding(of: stored, except: moved) : holders.territories
            let releases = holders.holders.filter { !(kept + [request.to]).contains($0.territory) }.map(\.dot)
            var after = holders.territories.filter(kept.contains)
            if !after.contains(request.to) { after.append(request.to) }
            var outcome = RecordTransferAnswer(number: number, before: holders.territories, after: after.sorted())
            outcome.isRepeat = releases.isEmpty && holders.territories.contains(request.to)
            outcomes.append(outcome)
            guard !outcome.isRepeat else { continue }
            acts.append(
                .control(
                    .transferred(RecordTransfer(record: stored.id, to: request.to, releases: releases, act: words))))
        }
        let persons = try NodeError.translated(store.subjects.identities(of: subjects))
        try AuditLogWords.requireNameless([words.number, words.basis], about: persons)
        guard !acts.isEmpty else {
            // A leader that was cut off can know holders that its successor has changed.
            _ = try await self.acts.confirmedReadIndex()
            return outcomes
        }
        // Each transfer is applied by itself, so one refusal would leave the others done.
        try await requireApplicable(acts)
        if !request.isDryRun { try await commit(acts) }
        return outcomes
    }

    private static let transfersMost = 1_000

    /// Returns the holders of the proceeding whose state depends on a card. They must keep receiving its corrections.
    private func holdersOfProceeding(of card: StoredRecord, except moved: Set<Int64>) throws(NodeError) -> [String] {
        let edition = law.catalogue.edition(on: card.accounted)
        let step = edition.proceeding(withStep: card.kind)?.steps.first { $0.kind == card.kind }
        guard let field = step?.reference ?? edition.validityReference(of: card.kind) else { return [] }
        var territories: [String] = []
        for case .text(let name)? in card.documents.flatMap(\.entry.writes).filter({ $0.field == field }).map(\.value) {
            let opening = try NodeError.translating { () throws(StorageError) -> Int64? in
                if PrintedNumbers.isNumber(name) { return try store.records.find(name)?.anchor }
                return try store.index.known([RecordID(name: name)]).values.first?.opening.packed
            }
            guard let opening, !moved.contains(opening) else { continue }
            territories += try NodeError.translated(store.holders(of: opening)).territories
        }
        return territories
    }

    private func held(_ number: String) throws(NodeError) -> (StoredRecord, RecordHolders) {
        let stored = try NodeError.translated(store.records.find(number))
        guard let stored else {
            throw NodeError(
                .notFound, "The centre has no record \(number). Nothing was transferred.",
                remedy: "Check the confirmed or provisional number. A new record may not have arrived yet.",
                field: "numbers")
        }
        return (stored, try NodeError.translated(store.holders(of: stored.anchor)))
    }

    // MARK: Committing

    private func checked(_ act: ActRequest, _ caller: Caller) throws(NodeError) -> Decision.Act {
        try decisions.check(act)
        return Decision.Act(number: act.number, date: act.date, basis: act.basis, officer: caller.officer)
    }

    /// Throws if the centre would refuse one of the acts when it applies them.
    private func requireApplicable(_ acts: [OwnAct]) async throws(NodeError) {
        for case .refused(_, let reason) in try await self.acts.dryRun(acts) {
            throw NodeError(.refused, "Refused: \(reason). Nothing was changed.")
        }
    }

    private func commit(_ acts: [OwnAct]) async throws(NodeError) {
        for outcome in try await self.acts.commit(acts) {
            switch outcome {
            case .recorded: continue
            case .refused(_, let reason): throw NodeError(.refused, "Refused: \(reason).")
            case .indefinite(let reason):
                throw NodeError(
                    .noLeader, Sentence(reason),
                    remedy: "Check with `esep journal show` whether the act was done before you repeat it.",
                    isDefinite: false)
            case .document, .seated: throw NodeError(.inner, "An act was answered as one of another kind.")
            }
        }
    }

    /// Decides which body registers the late documents of each closed body, so that all territories know the successor.
    /// A stored closing can lack this decision.
    private func decideSuccessors() async throws {
        let officer = Caller(officer: name)
        for body in try store.bodies() where !body.successor.isEmpty {
            guard let closing = body.closingAct,
                law.current.successions.successor(of: body.code) != body.successor
            else { continue }
            // A stored act can be dated ahead; a decision cannot.
            let date = min(closing.date, SystemClock.today)
            let act = ActRequest(number: closing.number, date: date, basis: "succession of \(body.code)")
            try await decisions.decide([.succession(closed: body.code, successor: body.successor)], act, officer)
        }
    }

    /// Signs a copy of each closure, so that territories can return it after a restore of the centre.
    private func signClosures() async throws {
        guard node.published.openTerm != nil else { return }
        // The law is read last, so that a closure that returns at this moment is not signed twice.
        let (bodies, seats) = (try store.bodies(), try store.seats())
        let (signed, officer) = (law.current.closures, Caller(officer: name))
        for body in bodies where !signed.offices.contains(body.code) {
            guard let closing = body.closingAct else { continue }
            let date = min(closing.date, SystemClock.today)
            let act = ActRequest(number: closing.number, date: date, basis: "closing of \(body.code)")
            try await decisions.decide([.officeClosed(territory: body.code, successor: body.successor)], act, officer)
        }
        for seat in seats.closures where signed.seats[seat.territory]?.contains(seat.author) != true {
            let act = ActRequest(
                number: "author \(seat.author)", date: SystemClock.today, basis: "closed seat of \(seat.territory)")
            try await decisions.decide([.seatClosed(seat)], act, officer)
        }
    }

    /// Disables the officers of closed bodies. A stored closing can lack this step.
    private func disableOfficers() async throws {
        let closed = try store.bodies().filter { $0.closedBy != nil }
        guard !closed.isEmpty else { return }
        let law = law.current
        let disabled = OfficerRules(
            officers: law.officers, senders: law.senders, closed: Set(closed.map(\.code)), today: SystemClock.today
        ).disabledByClosing()
        for body in closed {
            let officers = disabled.filter { $0.territory == body.code }
            guard let closing = body.closingAct, !officers.isEmpty else { continue }
            // A stored act can be dated ahead; a decision cannot.
            let date = min(closing.date, SystemClock.today)
            let act = ActRequest(number: closing.number, date: date, basis: "closing of \(body.code)")
            try await decisions.decide(
                officers.map { .officer(OfficerChange(.disabled, $0)) }, act, Caller(officer: name))
            logger.notice("disabled \(officers.count) officers of \(body.code), because the territory was closed")
        }
    }

    /// Ends the log of each node that has acknowledged the closure of its office, unless the node still delivers the
    /// log of its partner.
    private func endDrainedLogs() async throws {
        let (contacts, deliveries) = (node.published.contacts, node.published.deliveries)
        for seat in try store.seats() where contacts[seat.author]?.acknowledgesClosure(of: seat) == true {
            guard !deliveries.values.contains(where: { $0.node == seat.name && $0.waiting > 0 }) else { continue }
            try await acts.commit(.drained, of: seat, officer: name)
            logger.notice("\(seat.name) has delivered its last entry, and its seat is closed")
        }
    }

    /// Disables the officers of closed bodies, and transfers the records to the successors, some with each entry, until
    /// none is left. Continues where an earlier leader stopped.
    package func handOverClosed() async throws {
        guard node.published.standing?.role == .leader else { return }
        try await disableOfficers()
        // The successor must know of the succession first. Before that it registers nothing of the closed region.
        try await decideSuccessors()
        try await endDrainedLogs()
        try await signClosures()
        for body in try store.bodies() where body.handed != nil {
            guard let closing = body.closingAct else { continue }
            let words = Decision.Act(
                number: closing.number, date: closing.date, basis: "succession of \(body.code)",
                officer: name)
            let entry = TerritoryAct(verb: .handed, territory: body.code, successor: body.successor, act: words)
            var isDone = false
            while !isDone, !Task.isCancelled {
                try await commit([.control(.territory(entry))])
                isDone = try store.bodies().first { $0.code == body.code }?.handed == nil
            }
            logger.notice("all records of \(body.code) are transferred", metadata: ["to": "\(body.successor)"])
        }
    }
}
