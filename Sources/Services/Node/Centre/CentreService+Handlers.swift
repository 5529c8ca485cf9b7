import Admin
import CentreState
import Consensus
import Contract
import Law
import LegalServices
import NodeBase
import Records
import Replication
import Roles
import Storage
import StoreBase
import TerritoryShard
import Wire

/// Operations of a node of the centre. It has a handler for each operation.
extension CentreService {
    var handlers: Handlers {
        var handlers = localHandlers
        handlers[.searchRecords] = { _ throws(NodeError) in throw .territorySearchOnly }
        handlers[.listUnsent] = { _ throws(NodeError) in throw .territoryListOnly }
        KnownDecisions(law: law) { [store] () throws(StorageError) in
            try store.decisions().map(\.decision)
        }.add(to: &handlers)
        backups.add(to: &handlers)
        imports.add(to: &handlers)
        persons.add(to: &handlers)
        findings.add(to: &handlers)
        reports.add(to: &handlers)
        QueryOperations(records: recordQueries, cards: cards).add(to: &handlers)
        FactFeed(store: store, journal: CentreSignInAuditLog(acts: acts, peers: peers)).add(to: &handlers)
        ExportOperations(
            records: recordQueries, reports: reports, journal: CentreSignInAuditLog(acts: acts, peers: peers)
        )
        .add(to: &handlers)
        decisions.add(to: &handlers)
        bodies.add(to: &handlers)
        members.add(to: &handlers)
        DrainOperations(store: store, node: node, acts: acts, peers: peers).add(to: &handlers)
        tokens.add(to: &handlers)
        officerOperations.add(to: &handlers)
        approvals.add(to: &handlers)
        setupEnding.extend(&handlers)
        personalData.add(to: &handlers)
        Outbox(
            cards: cards, queries: recordQueries, access: outboxAccess,
            history: outboxHistory
        ).add(to: &handlers)
        collections.add(to: &handlers)
        heads.add(to: &handlers)
        resources.add(to: &handlers)
        handlers[.issueCertificate] = issueCertificate
        handlers[.answerProceeding] = { call throws(NodeError) in .value(try await self.releaseGate.open(call)) }
        handlers[.checkProceeding] = { call throws(NodeError) in .value(try self.proceedingQueries.check(call)) }
        handlers[.disclosePerson] = { call throws(NodeError) in
            try await DerivationGuard.read(self.store) { () async throws(NodeError) -> Answer in
                .value(try await self.disclosure.answer(call))
            }
        }
        handlers[.certifyPerson] = { call throws(NodeError) in
            .value(try await ConvictionCertificate(disclosure: self.disclosure).answer(call))
        }
        handlers[.showDesk] = { call throws(NodeError) in .value(try await self.waitingWork.answer(call.caller)) }
        handlers[.listApplicants] = { call throws(NodeError) in
            .value(try await WantedApplicants(queries: self.recordQueries).list(call))
        }
        handlers[.listLimitations] = { call throws(NodeError) in
            .value(try PassedLimitations(self.recordQueries, on: SystemClock.today).list(call))
        }
        handlers[.listPublished] = { call throws(NodeError) in .value(try await self.publishedList.answer(call)) }
        handlers[.listWithheld] = { call throws(NodeError) in .value(try await self.publishedList.withheld(call)) }
        handlers.repeats.confirmState = { () async throws(NodeError) in
            _ = try await self.acts.confirmedReadIndex(.cards)
        }
        handlers.spellTerritoryFilters { code, operation throws(NodeError) in
            if TerritoryCodes.reserved.contains(code) { return code }
            let codes = try TerritoryCodes(self.store, self.law, includesFormerRegions: true)
            // Reports count by the region in a card, however the region's node spells its code.
            if operation == .runReport, codes.regions.contains(code) { return code }
            return try codes.spelling(ofOpenOrClosed: code)
        }
        return handlers
    }

    func requireSecondOfficer(for call: ServiceCall, role: OfficerRole) async throws(NodeError) {
        try await approvals.requireSecondOfficer(for: call, role: role)
    }

    func requireStillPermitted(_ call: ServiceCall, secondOfficer role: OfficerRole?) throws(NodeError) {
        try approvals.requireStillPermitted(call, secondOfficer: role)
    }

    func requireCurrentOfficers() throws(NodeError) { try acts.requireCurrentOfficers() }

    /// Signs a certificate for the network API of another node.
    private func issueCertificate(_ call: ServiceCall) async throws(NodeError) -> Answer {
        let request: CertificateIssueRequest = try call.request()
        let hosts = try ServerCertificates.hosts(request.names)
        // A server with this certificate can pose as these hosts, so the journal must show who asked for it.
        let names = hosts.map { "\($0)" }.joined(separator: ", ")
        try await writeJournal("certificate.issued", terms: names, call.caller)
        return .value(try ServerCertificates(authority, files.configuration).issue(to: hosts))
    }
}

/// Requests that every node answers. Each goes to the job that answers it at the centre.
extension CentreService {
    // MARK: Documents

    func submit(_ document: [UInt8], kind: String?, caller: Caller) async throws(NodeError) -> SubmissionOutcome {
        try await cards.submit(document, kind: kind, caller: caller)
    }

    func openIntake(
        kind: String?, counting: IntakeCounting, caller: Caller
    ) async throws(NodeError) -> any Intake {
        throw CentreCards.onlyTerritoriesRegister
    }

    func correct(_ correction: Correction, caller: Caller) async throws(NodeError) -> SubmissionOutcome {
        try await cards.correct(correction, caller: caller)
    }

    func cancel(number: String, reason: String, caller: Caller) async throws(NodeError) -> SubmissionOutcome {
        try await officerSteps.cancel(number: number, reason: reason, caller: caller)
    }

    func restore(number: String, reason: String, caller: Caller) async throws(NodeError) -> SubmissionOutcome {
        try await cards.restore(number: number, reason: reason, caller: caller)
    }

    func resolve(_ resolution: Resolution, caller: Caller) async throws(NodeError) -> SubmissionOutcome {
        try await cards.resolve(resolution, caller: caller)
    }

    func unsentForms() throws(NodeError) -> [Int64: [UInt8]] { try cards.unsentForms() }

    func keepUnsentForm(_ form: [UInt8]?, number: Int64, acts: Int, until: UInt64) throws(NodeError) {
        try cards.keepUnsentForm(form, number: number, acts: acts, until: until)
    }

    // MARK: Records and discrepancies

    func record(_ number: String, caller: Caller) async throws(NodeError) -> RecordAnswer {
        try await cards.record(number, caller: caller)
    }

    func records(_ filter: RecordFilter) async throws(NodeError) -> RecordListAnswer {
        try recordQueries.records(filter)
    }

    func clearValues(of numbers: [String], for caller: Caller) throws(NodeError) -> [JSONValue] {
        try cards.clearValues(of: numbers, for: caller)
    }

    func descriptions(of numbers: [String], caller: Caller) async throws(NodeError) -> [RecordDescriptionAnswer] {
        try await cards.descriptions(of: numbers, caller: caller)
    }

    func history(_ number: String, caller: Caller) async throws(NodeError) -> [HistoryAnswer] {
        try await recordQueries.history(number, caller: caller)
    }

    func discrepancies(_ filter: DiscrepancyFilter, caller: Caller) async throws(NodeError) -> DiscrepancyListAnswer {
        try await recordQueries.discrepancies(filter, caller: caller)
    }

    func discrepancy(number: String, field: String, caller: Caller) async throws(NodeError) -> DiscrepancyAnswer {
        try await recordQueries.discrepancy(number: number, field: field, caller: caller)
    }

    // MARK: Proceedings

    func proceedings(_ filter: ProceedingFilter) async throws(NodeError) -> ProceedingListAnswer {
        try await proceedingQueries.proceedings(filter)
    }

    func proceeding(_ number: String, language: Language, caller: Caller) async throws(NodeError) -> ProceedingAnswer {
        try await proceedingQueries.proceeding(number, language: language, caller: caller)
    }

    func letter(_ number: String, language: Language, caller: Caller) async throws(NodeError) -> LetterAnswer {
        try await proceedingQueries.letter(number, language: language, caller: caller)
    }

    func openProceeding(_ call: ServiceCall) async throws(NodeError) -> SubmissionOutcome {
        if case .territory = call.caller.reach { throw CentreCards.onlyTerritoriesRegister }
        return try await cards.open(
            call.body, of: AuthorName.centre.place, isOnlyChecked: try call.isOnlyChecked(), caller: call.caller)
    }

    func takeStep(_ call: ServiceCall) async throws(NodeError) -> SubmissionOutcome {
        try await officerSteps.takeStep(call)
    }

    // MARK: Law, officers and journal

    var catalogue: Catalogue { law.catalogue }
    var answersLooksWithoutBasis: Bool { cards.answersLooksWithoutBasis }
    var personalActs: Int { cards.personalActs }
    /// A count that fails proves no answer complete.
    var hasUnreadRecords: Bool { (try? store.unread.count()) != 0 }
    var officers: any OfficerService { signIns }
    var unusualLookers: Int? { lookWatch.officers(in: store.journal) }

    func name(ofSender code: String) -> String? { cards.name(ofSender: code) }

    func name(ofOfficer name: String) -> String? { cards.name(ofOfficer: name) }

    func journal(_ filter: AuditLogFilter, caller: Caller) async throws(NodeError) -> [JournalAnswer] {
        try await journalQueries.journal(filter, caller: caller)
    }

    func noteRefusal(of operation: Contract.Operation, _ caller: Caller) async {
        let journal = CentreSignInAuditLog(acts: acts, peers: peers)
        await RefusedRequests(journal: journal, logger: logger).note(operation, caller)
    }

    // MARK: The node and its group

    var identity: NodeIdentity {
        var identity = NodeIdentity(files.configuration, files.directory, own)
        identity.hostCertificateFile = api?.path
        return identity
    }

    var condition: NodeCondition { status.condition }
    var expiryWarnings: [ExpiryWarning] { expiries.warnings }

    func nodeStatus() async throws(NodeError) -> NodeStatusAnswer {
        try await status.nodeStatus(of: identity).adding(scan)
    }

    func quickStatus() async throws(NodeError) -> NodeStatusAnswer {
        try await status.quickStatus(of: identity).adding(scan)
    }

    func clusterStatus() async throws(NodeError) -> ClusterStatusAnswer { try members.status() }

    func trustClock() async { node.give(.clockTrusted) }

    func asksLeader() async -> Bool { await lead.asksLeader() }

    func forward(_ request: [UInt8]) async throws(NodeError) -> [UInt8] {
        if let error = status.upgrade.leaderless { throw error }
        return try await lead.forward(request)
    }
}

extension CentreService: AuditLogWriting {
    package func writeJournal(_ action: String, terms: String, _ caller: Caller) async throws(NodeError) {
        let entry = try acts.access(action, [], at: 0, terms: terms, caller)
        guard case .recorded = try await acts.commit([.access(entry)])[0] else { throw .noLeader }
    }
}

extension CentreService: DestructionAccess {
    package func block(iin: String?, records: [String]) async throws(NodeError) -> UInt64 {
        try await personalData.matters.begin(.block, request("block", iin: iin, records), Self.benchmark).matter
    }

    package func destroy(_ matter: UInt64) async throws(NodeError) {
        var request = request("destroy")
        request.matter = matter
        _ = try await personalData.matters.go(on: .destroy, request, Self.benchmark)
    }

    package func status(of matter: UInt64) throws(NodeError) -> PersonalMatterAnswer {
        try personalData.answers.status(of: matter)
    }

    private static let benchmark = Caller(officer: "bench")

    private func request(_ verb: String, iin: String? = nil, _ records: [String] = []) -> PersonalChangeRequest {
        PersonalChangeRequest(
            verb: verb, iin: iin, records: records, ground: "94-V/25/2/8",
            act: ActFields(number: "bench", date: SystemClock.today.text, basis: "benchmark"))
    }
}
