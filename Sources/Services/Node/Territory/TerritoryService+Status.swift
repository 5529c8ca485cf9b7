import Admin
import Contract
import Foundation
import Law
import NodeBase
import Records
import Replication
import Roles
import Storage
import StoreBase
import Synchronization
import TerritoryShard
import Transport
import Uplink
import Wire

/// Status and journal of a territory's node, and the queries that it forwards to the centre.
extension TerritoryService {
    func clusterStatus() async throws(NodeError) -> ClusterStatusAnswer {
        let state = await node.standing.state
        var status = TerritoryStatusAnswer(
            territory: node.seat.territory, last: state.last, frontier: state.frontier,
            backlog: state.last - min(state.last, state.frontier), isConnected: node.lines.count > 0,
            centreAddress: link.addresses.all.joined(separator: ", "), seating: try await seating(),
            level: UInt64(Release.level))
        status.lineFaults = lineFaults
        status.isInSetup = law.current.isInSetup
        return .territory(status)
    }

    /// Reasons why there is no line to the centre; empty if there is one.
    private var lineFaults: [LineFaultAnswer] {
        node.lines.line.isOpen ? [] : link.faults.answers(for: link.addresses.dialled + link.addresses.former)
    }

    func nodeStatus() async throws(NodeError) -> NodeStatusAnswer {
        let standing = await node.standing
        let records = standing.state.counters.reduce(0) { $0 + UInt64($1.last) }
        var status = NodeStatusAnswer(identity, files, own, traffic: node.lines.traffic, since: started)
        status.records = records
        status.entries = standing.state.last
        status.level = UInt64(Release.level)
        status.seating = try await unlessPageIsDamaged { () async throws(NodeError) -> SeatingAnswer? in
            try await seating()
        }
        status.warnings += [HeadWitness.refusal(files.directory)].compactMap(\.self) + signIns.warnings
        let unopened = try await unlessPageIsDamaged { () async throws(NodeError) -> UnreadableData? in
            try unread(last: standing.state.last)
        }
        status.add(inShard: unopened ?? UnreadableData(), aside: node.moving.unread)
        let renumbered = try await unlessPageIsDamaged { () async throws(NodeError) -> [String]? in
            try renumberingWarnings()
        }
        status.warnings = (renumbered ?? []) + status.warnings
        if let reason = standing.logRefusal {
            let warning: Sentence = """
                The centre refuses the log of this node: \(reason). Cards are still registered, but do not reach the \
                centre. See “A refused log” in the manual.
                """
            status.warnings.insert(warning.text, at: 0)
        }
        status.health = health(standing)
        status.isInSetup = law.current.isInSetup
        status.cap = LineCapAnswer(standing.cap, wallMilliseconds: now())
        status.lineFaults = lineFaults
        if let partner = node.partner {
            (status.copies, status.partner) = (UInt64(partner.copies), partner.answer)
            status.warnings += partner.warnings
        }
        status.warnings += [partnerLink?.warning].compactMap(\.self)
        status.refusedMessages = partnerLink?.refusedCount ?? 0
        status.report(.worst(of: [condition.outage, standing.registrationStop?.outage]))
        return status.adding(scan)
    }

    /// Returns the entries that do not open, among those that reads have met and the last ones of the log. A wrong key
    /// or a lost edition concerns the last entries first.
    private func unread(last: EntryIndex) throws(NodeError) -> UnreadableData {
        let newest = (0..<min(last, 16)).map { LogAddress(author: node.seat.author, index: last - $0) }
        let addresses = seenUnread.withLock { $0 }.union(newest + node.store.unindexed).sorted()
        return try NodeError.translated(node.blocks.census(of: addresses)).unread
    }

    /// Returns the state of the line. Only the centre knows which cards are owed.
    func ownTerritory() async throws(NodeError) -> OwnTerritoryAnswer {
        let standing = await node.standing
        let state = standing.state
        let line = node.lines.line
        var answer = OwnTerritoryAnswer(
            territory: node.seat.territory, isConnected: line.isOpen,
            since: (line.since ?? lastContact.time).map { Moments.text(milliseconds: $0) } ?? "",
            waiting: state.last - min(state.last, state.frontier), owed: nil)
        answer.waitingDocuments = try NodeError.translated(UnsentRows(node.store, state).count())
        answer.lineFaults = lineFaults
        answer.cap = LineCapAnswer(standing.cap, wallMilliseconds: now())
        answer.report =
            NodeReportAnswer(link.reporting.report, release: Release.software, level: .newest, now: now())
            .withoutError
        return answer
    }

    /// Operations of a territory's node. The centre answers the others.
    var handlers: Handlers {
        var handlers = localHandlers
        KnownDecisions(law: law) { [store = node.store] () throws(StorageError) in
            try store.decisions().filter { $0.refused == nil }.map(\.decision)
        }.add(to: &handlers) { [signIns] in signIns.suspended }
        OfficerSuspension(node: node, desk: signIns).add(to: &handlers)
        backups.add(to: &handlers)
        addBundles(to: &handlers)
        addQueries(to: &handlers)
        handlers[.showTerritory] = { _ throws(NodeError) in .value(try await self.ownTerritory()) }
        handlers[.searchRecords] = { call throws(NodeError) in .value(try await self.search(call)) }
        handlers[.listUnsent] = { call throws(NodeError) in .value(try await self.unsent(call)) }
        handlers[.listFindings] = { call throws(NodeError) in .list(try self.heldFindings(call)) }
        handlers[.listLimitations] = { call throws(NodeError) in .value(try self.passedLimitations(call)) }
        handlers[.showDesk] = { call throws(NodeError) in .value(try await self.waitingWork(for: call.caller)) }
        handlers.spellTerritoryFilters { code, _ throws(NodeError) in try self.spelling(ofFilter: code) }
        return handlers
    }

    /// Returns the known spelling of a code. Only the centre knows all bodies, so this node accepts the regions and the
    /// bodies whose records it holds.
    private func spelling(ofFilter code: String) throws(NodeError) -> String {
        if TerritoryCodes.reserved.contains(code) { return code }
        let regions = law.catalogue.editions.flatMap(\.regions).map(\.code)
        var codes = TerritoryCodes(seated: [node.seat.territory], added: [], closed: [:], regions: regions)
        if let known = codes.known(code) { return known }
        codes.added = Set(try NodeError.translated(node.store.territoriesOfHeldRecords()))
        if let known = codes.known(code) { return known }
        throw NodeError(
            .invalid, "\(code) is not a region, and this node holds no record of a body with this code.",
            remedy: "Correct the code, or ask the centre.", field: "territory")
    }

    /// Does nothing: only the centre stores requests for a second officer.
    func requireSecondOfficer(for call: ServiceCall, role: OfficerRole) async throws(NodeError) {}

    func requireStillPermitted(_ call: ServiceCall, secondOfficer role: OfficerRole?) throws(NodeError) {}

    func requireCurrentOfficers() throws(NodeError) {}

    func asksLeader() async -> Bool { false }

    /// Does nothing: only the centre answers forwarded queries.
    func onForwarded(_ answer: @escaping @Sendable (_ request: [UInt8], _ asker: ForwardingPeer) async -> [UInt8]) {}

    func journal(_ filter: AuditLogFilter, caller: Caller) async throws(NodeError) -> [JournalAnswer] {
        if !caller.reach.includesShard(of: node.seat.territory) { try caller.requireNation() }
        return try ownJournal.lines(filter).map(\.answer)
    }

    // MARK: Forwarding to the centre

    /// Longest wait for the answer to a forwarded query.
    private static let patience = Duration.seconds(30)

    func forward(_ request: [UInt8]) async throws(NodeError) -> [UInt8] {
        try await node.askCentre(request, patience: Self.patience)
    }
}

extension NodeStatusAnswer {
    init(
        _ identity: NodeIdentity, _ files: OpenedFiles, _ own: OwnCertificate, traffic: Traffic,
        since started: ContinuousClock.Instant
    ) {
        let territory: String? = if case .territory(let code) = identity.role { code } else { nil }
        self.init(
            name: identity.name, role: territory == nil ? "centre" : "territory", territory: territory,
            cluster: identity.cluster, version: Release.software,
            uptimeSeconds: UInt64((ContinuousClock.now - started).components.seconds),
            lineBytesRaw: UInt64(traffic.rawIn + traffic.rawOut),
            lineBytesSent: UInt64(traffic.wireIn + traffic.wireOut), residentBytes: ResidentMemory.bytes,
            diskFreeBytes: DiskSpace.free(at: files.directory.root.path) ?? 0,
            certificateDays: Int64(own.identity.life.daysLeft(at: SystemClock.wallSeconds)))
        warnings = own.warnings + [files.oldFiles.warning, files.directory.secretWarning].compactMap(\.self)
        highestLevel = UInt64(Release.level)
        add(LastBackup.load(files.directory), files)
    }
}

/// Memory of this process, as the system counts it.
enum ResidentMemory {
    /// Bytes in physical memory now; 0 if the system does not say.
    static var bytes: UInt64 {
        guard let text = try? String(contentsOfFile: "/proc/self/statm", encoding: .utf8) else { return 0 }
        let fields = text.split(separator: " ")
        guard fields.count > 1, let pages = UInt64(fields[1]) else { return 0 }
        return pages * UInt64(sysconf(Int32(_SC_PAGESIZE)))
    }
}
