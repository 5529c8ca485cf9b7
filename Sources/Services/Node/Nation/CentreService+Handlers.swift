import Contract
import Law
import Storage

/// Operations of a node of the centre. It has a handler for each operation.
extension CentreService {
    var handlers: Handlers {
        var handlers = localHandlers
        KnownDecisions(law: law, configuration: files.configuration) { [store] () throws(StorageError) in
            try store.decisions().map(\.decision)
        }.add(to: &handlers)
        backups.add(to: &handlers)
        imports.add(to: &handlers)
        persons.add(to: &handlers)
        findings.add(to: &handlers)
        reports.add(to: &handlers)
        FactFeed(store: store, law: law).add(to: &handlers)
        decisions.add(to: &handlers)
        bodies.add(to: &handlers)
        members.add(to: &handlers)
        tokens.add(to: &handlers)
        officerOperations.add(to: &handlers)
        approvals.add(to: &handlers)
        personalData.add(to: &handlers)
        Outbox(
            cards: self, queries: recordQueries, access: outboxAccess, destroyed: destroyedAddressees
        ).add(to: &handlers)
        collections.add(to: &handlers)
        heads.add(to: &handlers)
        handlers[.issueCertificate] = issueCertificate
        handlers[.answerProceeding] = { call throws(NodeError) in .value(try await self.releaseGate.open(call)) }
        handlers[.checkProceeding] = { call throws(NodeError) in .value(try self.check(call)) }
        handlers[.disclosePerson] = { call throws(NodeError) in .value(try await self.disclosure.answer(call)) }
        handlers[.certifyPerson] = { call throws(NodeError) in
            .value(try await ConvictionCertificate(disclosure: self.disclosure).answer(call))
        }
        handlers[.showDesk] = { call throws(NodeError) in .value(try await self.waitingWork.answer(call.caller)) }
        handlers[.listPublished] = { call throws(NodeError) in .value(try await self.publishedList.answer(call)) }
        return handlers
    }

    func requireSecondOfficer(for call: ServiceCall, role: OfficerRole) async throws(NodeError) {
        try await approvals.requireSecondOfficer(for: call, role: role)
    }

    /// Signs a certificate for the network API of another node.
    private func issueCertificate(_ call: ServiceCall) async throws(NodeError) -> Answer {
        let request: CertificateIssueRequest = try call.request()
        let hosts = try ServerCertificates.hosts(request.names)
        // A server with this certificate can pose as these hosts, so the journal must show who asked for it.
        let names = hosts.map { "\($0)" }.joined(separator: ", ")
        try await writeJournal("certificate.issued", terms: names, call.caller)
        return .value(try ServerCertificates(authority, files.configuration).issue(to: hosts))
    }

    private var waitingWork: WaitingWork {
        WaitingWork(
            store: store, law: law, members: members, reports: reports, personal: personalData,
            collections: collections)
    }

    var collections: CollectionDesk {
        CollectionDesk(store: store, law: law, acts: acts, access: outboxAccess)
    }

    private var officerOperations: OfficerOperations {
        OfficerOperations(
            law: law, decisions: decisions, secrets: secrets, desk: officerDesk, tokens: tokens, lines: node.lines)
    }

    var approvals: ApprovalOperations {
        ApprovalOperations(
            law: law, decisions: decisions, officers: officerOperations, secrets: secrets,
            concerned: { request throws(NodeError) in try self.personalData.concerned(by: request) }
        ) { call throws(NodeError) in
            // The handler of a step would ask for a second officer again.
            if call.operation == .takeStep { return try await self.takeApprovedStep(call) }
            return try await self.handlers.answer(call)
        }
    }
}

/// Duties of the node, each with the few things that it needs.
extension CentreService {
    var acts: CentreActs { CentreActs(node: node, drafters: drafters) }

    var persons: PersonOperations {
        PersonOperations(store: store, law: law, acts: acts, overview: overview, check: accountsCheck)
    }

    var decisions: DecisionOperations {
        DecisionOperations(store: store, law: law, acts: acts, authority: authority)
    }

    var reports: ReportOperations {
        ReportOperations(store: store, law: law, node: node, acts: acts, decisions: decisions)
    }

    var tokens: TokenOperations {
        TokenOperations(
            store: store, law: law, node: node, acts: acts, addresses: addresses, authority: authority,
            overview: overview)
    }

    var members: MemberOperations {
        MemberOperations(
            store: store, node: node, acts: acts, peers: peers, copies: copies.sender, overview: overview,
            decisions: decisions, secrets: secrets,
            warnings: { self.expiryWarnings.map(\.sentence) + self.approvals.warnings },
            difference: { self.difference(of: $0) })
    }

    var seats: SeatAssignment {
        SeatAssignment(store: store, node: node, acts: acts, keys: keys, peers: peers, logger: logger)
    }

    var officers: any OfficerService { officerDesk }

    var secrets: OfficerSecrets { OfficerSecrets(keys: keys, law: law, node: node, peers: peers) }

    var epochs: BundleEpochs {
        BundleEpochs(store: store, node: node, acts: acts, keys: keys, peers: peers)
    }

    var imports: BundleImports {
        BundleImports(
            store: store, node: node, acts: acts, keys: keys, epochs: epochs, desk: desk, own: own,
            authority: authority, renewal: renewal, law: law, noteRenewal: { self.noteRenewal(of: $0) })
    }

    var recordQueries: RecordQueries { RecordQueries(store: store, law: law, acts: acts) }

    var renewal: CertificateRenewal {
        CertificateRenewal(
            own: own, api: api, authority: authority, keys: keys, store: store, node: node, peers: peers,
            awaitsKeys: files.awaitsKeys, logger: logger)
    }
}
