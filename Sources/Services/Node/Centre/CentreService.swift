import Admin
import CentreState
import Consensus
import Contract
import Foundation
import Law
import LegalServices
import Logging
import NodeBase
import Records
import Replication
import Roles
import ServiceLifecycle
import Storage
import StoreBase
import Synchronization
import TerritoryShard
import Transport
import Vault
import Wire

/// Running node of the centre: receives the logs of territories, answers national queries and assigns seats to nodes.
///
/// This type only holds the parts, gives each job the parts that it needs, and starts the tasks.
final class CentreService: SignalledNode {
    let files: OpenedFiles
    let law: LawInForce
    let store: CentreStore
    let node: CentreNode
    let drafters: DrafterPool
    let forms: UnsentFormRows
    let own: OwnCertificate
    let authority: Authority
    let checkpoints: Checkpoints
    let api: APICertificate?
    let logger: Logger
    let started = ContinuousClock.now
    /// Made before the salt is drawn, so that no jump between the two is missed.
    private let jumps = ClockJumps()
    let stopping = StopSignal()
    private let answerer = Mutex<Callback<@Sendable ([UInt8], ForwardingPeer) async -> [UInt8]>?>(nil)
    let peers: Peers
    let outside = OutsideNodes()
    let keys: CentreKeys
    let copies: (sender: SnapshotSender, receiver: SnapshotReceiver)
    let restart: CentreRestart
    private let damage: StoreDamageWatch
    private let fileRepair: FileRepair
    let lead: GroupLeadership
    /// Comparison of the members' derived tables.
    let states = DivergenceWatch()
    private let listening = OneShotEvent()
    let accountsCheck = AccountsCheck()
    let wantedMemory = WantedMemory()
    private let storedOutage = StoredOutage()
    let addresses: GroupAddresses
    let desk: BundleStore
    let signIns: SignIns
    let steps = SerialAccess(waitingMost: 1_000)
    private let setupAccess = SerialAccess(waitingMost: 64)
    let outboxAccess = SerialAccess(waitingMost: 64)
    let outboxHistory = OutboxHistory()
    let lookWatch = AuditedReadWatch()
    private let resourceClient = ResourceClient()
    let publishedLooks = PublicListReads()
    let publications = ChangedPublications()
    let delivery = CredentialDelivery()
    private let approvalOutcomes = ApprovalOutcomes()
    let backups: Backups
    let scan: PageScan
    private let rewrite: MemberRewrite
    let nodeReports: KnownReports

    /// Only voter of a new centre. Further nodes join as learners and are promoted.
    static let firstReplica = ReplicaID(1)

    /// - Parameter httpNames: names for the certificate of the network API, as in `OpenOptions`.
    init(
        _ files: OpenedFiles, catalogue: Catalogue, httpNames: [String]? = nil, damage: StoreDamageWatch,
        logger: Logger
    ) throws(NodeError) {
        self.files = files
        self.damage = damage
        fileRepair = FileRepair(files, logger: logger)
        self.logger = logger
        let configuration = files.configuration
        nodeReports = KnownReports(files.directory)
        if let loss = nodeReports.loss { logger.error("\(loss)") }
        desk = BundleStore(folder: files.directory.root.path + "/bundles")
        let own = try OwnCertificate(files, logger: logger)
        self.own = own
        authority = try Authority.held(by: files, own.identity)
        let salt = SystemRandom.number()
        let replica = ReplicaID(UInt64(configuration.author))
        let peers = Peers(files, certificate: own, logger: logger)
        self.peers = peers
        let staging = StagedStore(files.directory)
        restart = CentreRestart(staging: staging, stopping: stopping)
        let place = CentreDirectoryTrust(directory: files.directory, configuration: configuration)
        try place.check()
        // Before the first write, because the remains of an earlier run may have filled the disk.
        SnapshotSender.clean(files.directory)
        try restart.checkStore(files)
        let api = try APICertificate.make(
            files, names: httpNames, authority: authority, node: own.identity, logger: logger)
        self.api = api
        let authorities = try NodeCertificates.firstAuthorityKeys(of: own.identity)
        // The rewrite would end the order to repair the store, which names the present file.
        if damage.finding == nil { damage.note(failure: try StartRewrite.run(files, logger: logger)) }
        let parts = try place.opening { () throws(StorageError) in
            try damage.opening { () throws(StorageError) in
                try CentreParts(files, catalogue, authorities: authorities, replica: replica, salt: salt, logger)
            }
        }
        try NodeError.translated(damage.attach(parts.store, beside: parts.log))
        (store, drafters, keys) = (parts.store, parts.drafters, parts.keys)
        if case .pending(let index) = parts.store.upgrade {
            logger.notice(
                "the store is migrated to \(Release.software), and the former release cannot open it any more",
                metadata: ["index": "\(index)", "election": files.waitsForAbsentVoters ? "all voters" : "a quorum"])
        }
        if !parts.log.mended.isEmpty {
            logger.error(
                "entries of the Raft log were damaged on the disk; they are applied, and the log was cut behind them",
                metadata: ["entries": "\(parts.log.mendedText)"])
        }
        if parts.log.hasDamagedHead {
            logger.error("a segment header of the Raft log was damaged on the disk; it was written again without loss")
        }
        law = store.lawInForce
        checkpoints = try Checkpoints(store: store, authority)
        let wiring = Wiring()
        node = try parts.node(files, salt: salt, replica, wiring, logger, stopping)
        let node = node
        let addresses = try GroupAddresses(
            files.directory, store: store, acts: CentreActs(node: node, drafters: drafters), peers: peers,
            logger: logger)
        self.addresses = addresses
        copies = (
            SnapshotSender(
                directory: files.directory, store: store, peers: peers, logger: logger, give: { node.give($0) },
                head: { await node.head(at: $0) }),
            SnapshotReceiver(staging: staging, peers: peers, logger: logger) { [stopping] in stopping.fail($0) }
        )
        lead = GroupLeadership(
            store: store, node: node, peers: peers, addresses: addresses, outside: outside, sender: copies.sender,
            leaves: parts.leaves, stopping: stopping, logger: logger)
        let forms = UnsentFormRows(files, logger)
        self.forms = forms
        scan = PageScan(files, store: parts.store.pages, index: parts.store.indexPages, forms: forms, logger: logger)
        backups = Backups(files, of: node, logger: logger)
        rewrite = MemberRewrite(
            old: files.oldFiles, store: store, node: node, peers: peers, backups: backups, restart: restart,
            stopping: stopping, logger: logger)
        let signIns = try SignIns(
            centre: files, authority, law: law, acts: CentreActs(node: node, drafters: drafters), peers: peers, logger)
        self.signIns = signIns
        try finishOpening(wiring)
    }

    /// Does the steps of a start that need all parts of the node.
    private func finishOpening(_ wiring: Wiring) throws(NodeError) {
        try NodeError.translating { () throws(StorageError) in
            try keys.plantAll()
            if try keys.eraseMissed() {
                logger.warning("this database lacks recent destruction orders; territories will resend the orders")
            }
        }
        wiring.connect(self)
        storedOutage.refresh(store)
        do {
            try files.directory.write([], to: files.directory.storeMark)
        } catch {
            throw NodeError(.inner, "\(files.directory.storeMark) cannot be written: \(error).")
        }
    }

    // MARK: Running

    func run() async throws {
        do {
            try await serve()
            try await closeFiles()
        } catch {
            guard restartsAfterFailure() else { throw error }
            // The files stay open, as after a crash. Closing them could sync again after a failed sync.
            await node.finish()
            restart.reopen()
        }
    }

    /// Returns true if the next start can repair the cause of a failure.
    private func restartsAfterFailure() -> Bool {
        let isOrdered = fileRepair.orderRestart(index: store.index) || (try? damage.orderRepairAfterFailure()) == true
        return isOrdered && stopping.allowsRestart && outside.end == nil
    }

    private func serve() async throws {
        let (member, questions) = (makeMember(), questions)
        let listener = try await member.open { await questions.answer($0, from: $1) }
        listening.reach()
        logger.info(
            "listening", metadata: ["port": "\(listener.port)", "number": "\(peers.own.replica)"])
        // Ticks go on until all tasks have ended. One of them can wait for a commit that has no quorum any more. Only
        // ticks end the lead, and with it the wait.
        let ticking = Task { await member.tick() }
        defer { ticking.cancel() }
        try await withGracefulShutdownHandler {
            try await withThrowingTaskGroup(of: Void.self) { group in
                member.start(in: &group, listener)
                startAdministration(in: &group)
                startLegalDuties(in: &group)
                group.addTask { await questions.answerQuestions() }
                group.addTask { await self.scan.run() }
                group.addTask { await self.storedOutage.watch(self.store, self.node) }
                group.addTask { await self.jumps.watch(self.logger) { self.restart.reopen() } }
                group.addTask { try await self.damage.run(self.node, self.peers, self.restart) }
                group.addTask { try await self.fileRepair.watchKeyring() }
                group.addTask { try await self.stopping.wait() }
                // Every end must close the listener, because the task that watches the listener waits for that.
                let end = await group.nextResult()
                group.cancelAll()
                await listener.close()
                self.node.lines.closeAll(reason: "the node stops")
                try end?.get()
            }
        } onGracefulShutdown: {
            self.stopping.stop()
        }
    }

    private func startAdministration(in group: inout ThrowingTaskGroup<Void, any Error>) {
        let officers = OfficerRounds(
            files: files, law: law, node: node, peers: peers, keys: keys, secrets: secrets, signIns: signIns,
            delivery: delivery, logger: logger)
        let signing = HeadSigning(node: node, lead: lead, heads: heads, logger: logger)
        let copying = ReportCopying(files: files, overview: overview, peers: peers, logger: logger)
        group.addTask { await officers.tendOfficers() }
        group.addTask { await self.setupEnding.tendSetup() }
        group.addTask { await officers.spreadWrongCodes() }
        group.addTask { await officers.replicateSessions() }
        group.addTask { await signing.tendHeads(isAuthorityReplaced: self.own.identity.replacements > 0) }
        group.addTask { await copying.tendReports() }
    }

    private func startLegalDuties(in group: inout ThrowingTaskGroup<Void, any Error>) {
        let returned = ReturnedDecisions(store: store, node: node, keys: keys, decisions: decisions, logger: logger)
        let late = LateCardRestriction(store: store, law: law, node: node, decisions: decisions, logger: logger)
        group.addTask(executorPreference: BlockingThread.erasures) { await self.cards.tendForms() }
        group.addTask { await returned.tendReturnedActs() }
        group.addTask { await late.tendLateCards() }
        group.addTask { await self.reports.comparePublications() }
        group.addTask { await self.reports.maintainCaches(logger: self.logger) }
        group.addTask(executorPreference: BlockingThread.indexing) { await self.recordQueries.tendConflicts() }
        group.addTask(executorPreference: BlockingThread.indexing) { await self.persons.tendNotices() }
    }

    /// Ends the work on the files after all tasks, and carries out what the next start needs.
    private func closeFiles() async throws {
        await backups.close()
        await node.finish()
        // Throws if a sync has failed since the node was asked to stop. The next start then reads from the disk.
        try await stopping.wait()
        forms.close()
        try await node.close()
        try CentreDirectoryTrust(directory: files.directory, configuration: files.configuration).takeAgain(logger)
        try files.keyring.close()
        try restart.installStagedSnapshot(files)
        files.lock.closeInOrder()
        if let end = outside.end { throw StopSignal.Fatal(description: end) }
    }

    /// Returns when other nodes can connect to this one.
    func settled() async { await listening.reached() }

    var wantsRestart: Bool { restart.wantsRestart }

    func onForwarded(_ answer: @escaping @Sendable (_ request: [UInt8], _ asker: ForwardingPeer) async -> [UInt8]) {
        answerer.withLock { $0 = Callback(answer) }
    }
}

/// Jobs of the group, each with the parts that it needs.
extension CentreService {
    var acts: CentreActs { CentreActs(node: node, drafters: drafters) }

    /// Makes the member with its state for one run.
    private func makeMember() -> CentreMember {
        let messages = GroupMessages(
            files: files, own: own, store: store, node: node, peers: peers, keys: keys, addresses: addresses,
            sender: copies.sender, receiver: copies.receiver, states: states, outside: outside,
            repair: repair, rivals: rivals, restart: restart, stopping: stopping, logger: logger)
        let adoption = AuthorityAdoption(
            law: law, own: own, node: node, peers: peers, keys: keys, restart: restart, logger: logger)
        let erasure = KeyErasure(
            store: store, node: node, peers: peers, keys: keys, sender: copies.sender, logger: logger)
        let bundles = BundleMaintenance(
            store: store, node: node, keys: keys, desk: desk, imports: imports, logger: logger
        ) {
            try await self.bodies.handOverClosed()
        }
        return CentreMember(
            files: files, own: own, store: store, node: node, peers: peers, renewal: renewal, messages: messages,
            sessions: sessions, repair: repair, rivals: rivals, adoption: adoption, erasure: erasure, bundles: bundles,
            backups: backups, rewrite: rewrite, damage: damage, stopping: stopping, logger: logger)
    }

    private var sessions: Sessions {
        Sessions(
            law: law, node: node, peers: peers, addresses: addresses, renewal: renewal,
            rivals: rivals, rollbacks: rollbacks, joining: joining, logger: logger,
            noteRenewal: { self.renewed.noteRenewal(of: $0) }, lineCap: { self.bodies.lineCap(of: $0) },
            takeReport: { self.nodeReports.take($0, of: $1, $2) })
    }

    private var joining: Joining {
        Joining(
            files: files, own: own, authority: authority, store: store, node: node, acts: acts, peers: peers,
            keys: keys, addresses: addresses, epochs: epochs, lead: lead, logger: logger,
            webAuthorityNames: api?.authorityNames ?? [],
            requireIssuer: { try self.tokens.requireIssuer(of: $0, hash: $1) },
            nodesOfTerritory: { try self.overview.nodes(of: $0) },
            reportedBacklog: { self.nodeReports.reportedBacklog(of: $0) },
            spreadSeed: { try await self.seats.spread($0, secret: $1) },
            certify: { self.seats.certify($0, name: $1, key: $2) })
    }

    var repair: StoreRepair {
        StoreRepair(
            directory: files.directory, store: store, node: node, peers: peers, sender: copies.sender,
            receiver: copies.receiver, states: states, restart: restart, logger: logger)
    }

    private var rollbacks: RollbackWatch { RollbackWatch(checkpoints: checkpoints, node: node, logger: logger) }

    private var rivals: RivalCentres {
        RivalCentres(
            files: files, own: own, store: store, node: node, peers: peers, addresses: addresses, outside: outside,
            stopping: stopping, logger: logger)
    }

    var renewal: CertificateRenewal {
        CertificateRenewal(
            own: own, api: api, authority: authority, keys: keys, store: store, node: node, peers: peers,
            awaitsKeys: files.awaitsKeys, logger: logger)
    }

    var epochs: BundleEpochs {
        BundleEpochs(store: store, node: node, acts: acts, keys: keys, peers: peers)
    }

    var imports: BundleImports {
        BundleImports(
            store: store, node: node, acts: acts, keys: keys, epochs: epochs, desk: desk, own: own,
            authority: authority, renewal: renewal, law: law, addresses: addresses, rollbacks: rollbacks,
            takeReport: { self.nodeReports.take(carried: $0, $1, of: $2, $3) },
            noteRenewal: { self.renewed.noteRenewal(of: $0) })
    }
}

/// Jobs of the administration.
extension CentreService {
    var decisions: DecisionOperations {
        DecisionOperations(store: store, law: law, acts: acts, authority: authority)
    }

    var tokens: TokenOperations {
        TokenOperations(
            store: store, law: law, node: node, acts: acts, addresses: addresses, authority: authority,
            overview: overview, replacements: own.identity.replacements)
    }

    var members: MemberOperations {
        MemberOperations(
            store: store, node: node, acts: acts, peers: peers, copies: copies.sender, overview: overview,
            decisions: decisions, secrets: secrets,
            warnings: {
                self.status.dataWarnings + self.members.theftWarnings + self.approvals.warnings
                    + self.expiryWarnings.map(\.sentence) + self.rewrite.warnings
            },
            difference: { self.repair.difference(of: $0) }, health: { self.health })
    }

    private var health: MemberHealth {
        MemberHealth(
            own: files.configuration.name, outage: status.currentOutage, authorityNames: api?.authorityNames ?? [])
    }

    var seats: SeatAssignment {
        SeatAssignment(store: store, node: node, acts: acts, keys: keys, peers: peers, logger: logger)
    }

    var secrets: OfficerSecrets { OfficerSecrets(keys: keys, law: law, node: node, peers: peers) }

    var setupEnding: SetupEnding {
        SetupEnding(decisions: decisions, secrets: secrets, access: setupAccess, logger: logger)
    }

    var officerOperations: OfficerOperations {
        OfficerOperations(
            law: law, decisions: decisions, secrets: secrets, desk: signIns, tokens: tokens)
    }

    var approvals: ApprovalOperations {
        ApprovalOperations(
            law: law, decisions: decisions, officers: officerOperations, members: members, secrets: secrets,
            outcomes: approvalOutcomes,
            concerned: { request throws(NodeError) in try self.personalData.answers.concerned(by: request) },
            isInEffect: { call throws(NodeError) in try await self.handlers.repeats.answer(call) != nil }
        ) { call throws(NodeError) in
            // The handler of a step would ask for a second officer again.
            if call.operation == .takeStep { return try await self.officerSteps.takeApprovedStep(call) }
            return try await self.handlers.answer(call)
        }
    }

    var overview: TerritoryOverview { TerritoryOverview(store: store, node: node, reports: nodeReports) }

    var bodies: OfficeOperations {
        OfficeOperations(
            store: store, law: law, node: node, acts: acts, decisions: decisions, tokens: tokens,
            overview: overview, name: files.configuration.name, logger: logger)
    }

    var heads: HeadOperations {
        HeadOperations(store: store, acts: acts, authority: authority, cluster: files.configuration.cluster)
    }

    private var renewed: RenewedCertificates {
        RenewedCertificates(law: law, authority: authority, decisions: decisions, logger: logger)
    }

    private var questions: NodeQuestions {
        NodeQuestions(
            node: node, signIns: signIns, heads: heads, nodeReports: nodeReports, followerReads: followerReads,
            health: { self.health }, answerer: { self.answerer.withLock { $0 }?.call })
    }

    var status: CentreStatus {
        CentreStatus(
            files: files, own: own, store: store, node: node, peers: peers, lead: lead, outside: outside,
            repair: repair, signIns: signIns, stored: storedOutage, damage: damage, started: started)
    }
}

/// Jobs of the law's services.
extension CentreService {
    var recordQueries: RecordQueries { RecordQueries(store: store, law: law, acts: acts) }

    var cards: CentreCards {
        CentreCards(
            store: store, law: law, node: node, drafters: drafters, forms: forms, steps: steps, queries: recordQueries)
    }

    var journalQueries: AuditLogQueries { AuditLogQueries(store: store, node: node, acts: acts) }

    var proceedingQueries: ProceedingQueries {
        ProceedingQueries(store: store, law: law, cards: cards, queries: recordQueries)
    }

    var officerSteps: OfficerSteps {
        OfficerSteps(cards: cards, queries: recordQueries, proceedings: proceedingQueries, approvals: approvals)
    }

    var expiries: CentreExpiries {
        CentreExpiries(
            store: store, law: law, peers: peers, renewal: renewal, nodeReports: nodeReports, collections: collections)
    }

    var persons: PersonOperations {
        PersonOperations(
            store: store, law: law, acts: acts, overview: overview, check: accountsCheck, memory: wantedMemory)
    }

    var reports: ReportOperations {
        ReportOperations(store: store, law: law, acts: acts, decisions: decisions, publications: publications)
    }

    var collections: CollectionDelivery {
        CollectionDelivery(store: store, law: law, acts: acts, access: outboxAccess)
    }

    var waitingWork: WaitingWork {
        WaitingWork(
            store: store, law: law, members: members, reports: reports, matters: personalData.answers,
            collections: collections, records: recordQueries)
    }

    var findings: FindingOperations {
        FindingOperations(store: store, law: law, acts: acts, overview: overview, cards: cards)
    }

    var personalData: PersonalDataOperations {
        let keys = keys
        return PersonalDataOperations(
            store: store, law: law, acts: acts, decisions: decisions, queries: recordQueries, cards: cards,
            holders: PersonalHolders(store: store, node: node, peers: peers, overview: overview) {
                () throws(StorageError) in try keys.erased().number
            })
    }

    var disclosure: Disclosure {
        Disclosure(persons: persons, queries: recordQueries, acts: acts, law: law, journal: journalQueries)
    }

    var publishedList: PublishedList {
        PublishedList(
            cards: cards, store: store, queries: recordQueries, acts: acts, law: law, journaled: publishedLooks,
            today: SystemClock.today)
    }

    var releaseGate: ReleaseGate {
        ReleaseGate(
            cards: cards, queries: recordQueries, reports: reports, persons: persons, acts: acts, law: law,
            today: SystemClock.today,
            gateway: ResourceGateway(resources: resources, client: resourceClient, digestKey: files.blind))
    }

    var resources: ResourceOperations {
        ResourceOperations(cards: cards, queries: recordQueries, decisions: decisions, authority: authority)
    }
}

/// Connection from a centre's turns to its `CentreService`, which is created after them. `connect` sets the service.
final class Wiring: Sendable {
    private struct Ends: Sendable {
        weak var service: CentreService?
    }

    private let ends = Mutex(Ends())
    private var service: CentreService? { ends.withLock { $0.service } }

    func connect(_ service: CentreService) { ends.withLock { $0.service = service } }

    func duties(_ keys: CentreKeys) -> CentreCallbacks {
        CentreCallbacks(
            send: { self.service?.peers.send($0) },
            refused: { self.service?.peers.refuse($0, $1) },
            copyNeeded: { self.service?.copies.sender.needed(by: $0) },
            install: { self.service?.restart.leave(for: $0) },
            plant: { author throws(StorageError) in try keys.plant(author) },
            reseat: { self.service?.seats.reseat($0, $1, $2) },
            addKeys: { keys.addingKeys(to: $0) },
            checkpoint: { () throws(StorageError) in try self.service?.checkpoints.issue() ?? [] },
            became: { self.service?.lead.became($0) },
            opened: { self.service?.lead.opened() })
    }
}
