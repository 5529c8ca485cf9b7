import Consensus
import Contract
import Foundation
import Law
import Logging
import Records
import Roles
import ServiceLifecycle
import Storage
import Synchronization
import Transport
import Vault
import Wire

/// Running node of the centre: receives the logs of territories, answers national queries and assigns seats to nodes.
final class CentreService: SignalledNode, DocumentService {
    let files: OpenedFiles
    let law: LawInForce
    let store: CentreStore
    let node: CentreNode
    let drafters: DrafterPool
    let forms: UnsentFormRows
    let own: OwnCertificate
    let authority: Authority
    let api: APICertificate?
    let logger: Logger
    let started = ContinuousClock.now
    let stopping = StopSignal()
    let answerer: Mutex<(@Sendable ([UInt8], Asker) async -> [UInt8])?>
    let peers: Peers
    let outside = OutsideNodes()
    let keys: CentreKeys
    let leaves: LeafCounter
    let replica: ReplicaID
    let copies: (sender: CopySender, receiver: CopyReceiver)
    private let staging: StagedStore
    /// Set when a copy of the leader's store must replace this node's store. The copy is installed after the store is
    /// closed.
    private let install: Mutex<LogWrite?>
    private let hasNewKeys = Mutex(false)
    /// Applied index and time at which this node noticed the replacement of the authority.
    let replacedAuthority = Mutex<(at: LogIndex, since: ContinuousClock.Instant)?>(nil)
    /// Comparison of the members' derived tables.
    let states = StateWatch()
    /// Set when a copy must replace the store, but not the Raft log, because the store differs from most others.
    private let renewedStore = Mutex<SnapshotHead?>(nil)
    private let listening = Milestone()
    /// True while this node leads and its start entry is applied. Only then can all nodes open what the centre seals.
    let isOpen = Mutex(false)
    /// Copy that a leader offered; nil after the keys that belong to it have arrived.
    let offered = Mutex<(copy: StoreCopy, leader: ReplicaID)?>(nil)
    let accountsCheck = AccountsCheck()
    let addresses: GroupAddresses
    let desk: BundleDesk
    let officerDesk: OfficerDesk
    let steps = SerialAccess(waitingMost: 1_000)
    let outboxAccess = SerialAccess(waitingMost: 64)
    let destroyedAddressees = DestroyedAddressees()
    let lookWatch = LookWatch()
    let publishedLooks = PublishedLooks()
    let delivery = CredentialDelivery()
    let backups: BackupDesk
    let nodeReports: KnownReports

    /// Only voter of a new centre. Further nodes join as learners and are promoted.
    static let firstReplica = ReplicaID(1)

    /// - Parameter httpNames: names for the certificate of the network API, as in `OpenOptions`.
    init(
        _ files: OpenedFiles, catalogue: Catalogue, httpNames: [String]? = nil, logger: Logger
    ) throws(NodeError) {
        self.files = files
        self.logger = logger
        let configuration = files.configuration
        nodeReports = KnownReports(files.directory)
        desk = BundleDesk(folder: files.directory.root.path + "/bundles")
        let own = try OwnCertificate(files, logger: logger)
        self.own = own
        let authority = try Authority.held(by: files, own.identity)
        self.authority = authority
        let answerer = Mutex<(@Sendable ([UInt8], Asker) async -> [UInt8])?>(nil)
        self.answerer = answerer
        let salt = SystemRandom.number()
        let replica = ReplicaID(UInt64(configuration.author))
        self.replica = replica
        let peers = Peers(
            own: .init(replica: replica, name: configuration.name, address: configuration.listen ?? ""),
            certificate: own, firstAddresses: configuration.centre, logger: logger)
        self.peers = peers
        let staging = StagedStore(
            store: files.directory.store, log: files.directory.raftLog, index: files.directory.index)
        self.staging = staging
        try RecoveryBar.check(files.directory)
        let place = CentrePlace(directory: files.directory, configuration: configuration)
        try place.check()
        // Before the first write, because the remains of an earlier run may have filled the disk.
        CopySender.clean(files.directory)
        try Self.checkStore(files, staging)
        let api = try APICertificate.make(
            files, names: httpNames, authority: authority, node: own.identity, logger: logger)
        self.api = api
        let authorities = try NodeCertificates.firstAuthorityKeys(of: own.identity)
        let parts = try place.opening { () throws(StorageError) in
            try CentreParts(files, catalogue, authorities: authorities, replica: replica, salt: salt, logger)
        }
        (store, drafters, leaves, keys) = (parts.store, parts.drafters, parts.leaves, parts.keys)
        if !parts.log.mended.isEmpty {
            logger.error(
                "entries of the Raft log were damaged on the disk; they are applied, and the log was cut behind them",
                metadata: ["entries": "\(parts.log.mended)"])
        }
        law = store.lawInForce
        let install = Mutex<LogWrite?>(nil)
        self.install = install
        let wiring = Wiring()
        node = try parts.node(files, salt: salt, replica, wiring, logger, stopping)
        let node = node
        let addresses = try GroupAddresses(
            files.directory, store: store, acts: CentreActs(node: node, drafters: drafters), peers: peers,
            logger: logger)
        self.addresses = addresses
        copies = (
            CopySender(
                directory: files.directory, store: store, peers: peers, logger: logger, give: { node.give($0) },
                head: { await node.head(at: $0) }),
            CopyReceiver(staging: staging, peers: peers, logger: logger) { [stopping] in stopping.fail($0) }
        )
        forms = UnsentFormRows(files, logger)
        backups = BackupDesk(files, of: node, logger: logger)
        let officerDesk = try OfficerDesk(
            centre: files, authority, law: law, acts: CentreActs(node: node, drafters: drafters), peers: peers, logger)
        self.officerDesk = officerDesk
        try NodeError.translating { () throws(StorageError) in
            try keys.plantAll()
            if try keys.eraseMissed() {
                logger.warning("this store is older than destructions of personal data: territories bring them back")
            }
        }
        wiring.connect(self)
        do {
            try files.directory.write([], to: files.directory.storeMark)
        } catch {
            throw NodeError(.inner, "\(files.directory.storeMark) cannot be written: \(error).")
        }
    }

    /// Installs a staged copy of the leader's store, if there is one. Throws if the store of a node that already ran is
    /// missing.
    private static func checkStore(_ files: OpenedFiles, _ staging: StagedStore) throws(NodeError) {
        let wasReplaced = try NodeError.translating { () throws(StorageError) in try staging.carryOutPlan() }
        let manager = FileManager.default
        if !wasReplaced, manager.fileExists(atPath: files.directory.storeMark),
            !manager.fileExists(atPath: files.directory.store)
        {
            throw NodeError(
                .damaged, "The store of this node is missing, and with it what this node has acknowledged.",
                remedy: "Remove the node from the group and join it again, in an empty directory, with a new token.")
        }
    }

    // MARK: Running

    func run() async throws {
        do {
            try renewal.renewOwn()
        } catch {
            logger.error("the node's certificate cannot be renewed: \(error)")
        }
        try await askFormerVoters()
        peers.begin(peerTakers())
        node.completeIndex()
        let listener = try await listen()
        listening.reach()
        logger.info(
            "listening", metadata: ["port": "\(listener.port)", "number": "\(replica)"])
        // Ticks go on until all tasks have ended. One of them can wait for a commit that has no quorum any more. Only
        // ticks end the lead, and with it the wait.
        let ticking = Task { await tick() }
        defer { ticking.cancel() }
        try await withGracefulShutdownHandler {
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask {
                    await Sessions(service: self).run(listener)
                    try await self.stopping.wait()
                }
                group.addTask { try await self.watch(listener) }
                group.addTask { await self.renewal.keepCertificates(listener) { try self.followAuthority() } }
                group.addTask { await self.peers.run { self.ownState() } }
                group.addTask { await self.watchGroup() }
                group.addTask { await self.tendCopies() }
                group.addTask { await self.tendBundles() }
                group.addTask { await self.tendOfficers() }
                group.addTask { await self.spreadWrongCodes() }
                group.addTask(executorPreference: BlockingThread.erasures) { await self.tendErasures() }
                group.addTask(executorPreference: BlockingThread.erasures) { await self.tendForms() }
                group.addTask { await self.tendReturnedActs() }
                group.addTask { await self.tendLateCards() }
                group.addTask { await self.answerQuestions() }
                group.addTask { await self.tendHeads() }
                group.addTask { await self.tendReports() }
                group.addTask {
                    do { try await self.place.keepTaking(self.logger) } catch { self.stopping.fail("\(error)") }
                }
                group.addTask {
                    let store = self.store
                    await IndexKeeping(index: store.index, stopping: self.stopping) { () throws(StorageError) in
                        try store.refolding.step()
                    }.run()
                }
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
        ticking.cancel()
        try await closeFiles()
    }

    /// Ends the work on the files after all tasks, and carries out what the next start needs.
    private func closeFiles() async throws {
        await backups.close()
        await node.finish()
        // Throws if a sync has failed since the node was asked to stop. The next start then reads from the disk.
        try await stopping.wait()
        forms.close()
        try await node.close()
        try place.takeAgain(logger)
        try files.keyring.close()
        if let write = install.withLock({ $0 }) {
            try staging.prepare(write, owner: files.owner)
            try staging.carryOutPlan()
        } else if let head = renewedStore.withLock({ $0 }) {
            try staging.prepareKeepingLog(head, owner: files.owner)
            try staging.carryOutPlan()
            try files.directory.write([], to: files.directory.storeRenewed)
        }
        files.lock.closeInOrder()
        if let end = outside.end { throw StopSignal.Fatal(description: end) }
    }

    /// Stops the node if the system has closed its port. No other node could connect, and the operator must see that.
    private func watch(_ listener: Listener) async throws {
        if await listener.closesByItself() {
            stopping.fail(
                "The system has closed port \(listener.port), so no other node can connect. Restart this node.")
        }
        try await stopping.wait()
    }

    /// Returns when other nodes can connect to this one.
    func settled() async { await listening.reached() }

    /// True if all files must be opened again, after a copy replaced the store or after the group's keys arrived.
    var wantsRestart: Bool {
        (install.withLock { $0 != nil } || hasNewKeys.withLock { $0 } || renewedStore.withLock { $0 != nil })
            && stopping.allowsRestart
    }

    func reopenWithKeys() {
        hasNewKeys.withLock { $0 = true }
        stopping.stopToRestart()
    }

    /// Restarts this node with a copy of the leader's store, which this node has.
    func renewStore(_ head: SnapshotHead) {
        renewedStore.withLock { $0 = head }
        stopping.stopToRestart()
    }

    func leave(for write: LogWrite) {
        install.withLock { $0 = write }
        stopping.stopToRestart()
    }

    private var place: CentrePlace { CentrePlace(directory: files.directory, configuration: files.configuration) }

    private func listen() async throws(NodeError) -> Listener {
        let address = files.configuration.listen ?? ""
        guard let (host, port) = HostAndPort.parse(address) else {
            throw NodeError(
                .invalid, "\(address) is not an address to listen at.",
                remedy: "Give HOST:PORT: `esep node address HOST:PORT --data \(files.directory.root.path)`.",
                field: "listen")
        }
        let (peers, store, node) = (peers, store, node)
        var configuration = Configuration(level: files.highest) { store.levelInForce.current }
        configuration.logEnd = { node.said.last.number }
        configuration.takesLapsed = true
        configuration.connectionLimit = OpenFileLimit.current.peers
        do throws(TransportError) {
            return try await Listener.bind(
                host: host, port: port, identity: own.identity, configuration: configuration
            ) { address, reason in
                // Refusals are counted by machine, because each connection comes from another port.
                peers.refuse(from: HostAndPort.parse(address)?.host ?? address, "\(reason)")
            }
        } catch {
            throw NodeError(
                .conflict, "The node cannot listen at \(address): \(error)",
                remedy: """
                    Stop the program that uses the port, or give the node another address: `esep node address \
                    HOST:PORT --data \(files.directory.root.path)`.
                    """,
                field: "listen")
        }
    }

    /// Sends the role 20 ticks per second. An election then takes about a second.
    private func tick() async {
        var ticks = 0
        while !Task.isCancelled {
            // Reports of partly received messages are sent once per second.
            ticks = (ticks + 1) % 20
            if ticks % 4 == 0, let leader = node.said.standing?.leader, peers.isReceivingMore(from: leader) {
                node.give(.reachable(leader))
            }
            if ticks == 0 { for session in node.lines.partialMessage() { node.give(.partialMessage(session)) } }
            node.give(.tick)
            do {
                try await Task.sleep(for: .milliseconds(50))
            } catch {
                return
            }
        }
    }

    func trustClock() async { node.give(.clockTrusted) }

    var identity: NodeIdentity {
        var identity = NodeIdentity(files.configuration, files.directory, own)
        identity.hostCertificateFile = api?.path
        return identity
    }

    func onForwarded(_ answer: @escaping @Sendable (_ request: [UInt8], _ asker: Asker) async -> [UInt8]) {
        answerer.withLock { $0 = answer }
    }

    // MARK: Documents of the centre

    func now() -> UInt64 { SystemClock.wallMilliseconds }

    var levelInForce: LevelInForce { store.levelInForce }

    func submit(_ drafts: [Draft]) -> Reply<[SubmitOutcome]> {
        let reply = Reply<[SubmitOutcome]>()
        let outcomes = node.act(drafts.map { OwnAct.document($0) })
        Task {
            reply.give(await outcomes.value().map(SubmitOutcome.init))
        }
        return reply
    }

    func provisional(kind: String, number: Serial, by author: AuthorNumber) -> String {
        ProvisionalNumber(territory: AuthorName.centre.place, kind: kind, number: number, seat: 1).text
    }

    /// Refutes nothing. At the centre, national rules are checked when the entry is applied.
    func refuted(_ documents: [CheckedDocument]) async throws(NodeError) -> [[Problem]] {
        documents.map { _ in [] }
    }

    func shown(_ document: RecordID) async throws(NodeError) -> (record: RecordID, view: Records.RecordView)? {
        let stored = try NodeError.translating { () throws(StorageError) in try store.records.find(document) }
        guard let stored, let read = recordQueries.read(stored) else { return nil }
        return (stored.id, read.unrestricted.merged)
    }
}

extension SubmitOutcome {
    fileprivate init(_ outcome: OwnOutcome) {
        switch outcome {
        case .document(let at, let provisional, _): self = .registered(at: at, number: provisional)
        case .refused(OwnOutcome.diskFull, _): self = .unavailable(.diskFull)
        case .refused(let code, _): self = .refused(code: code, field: "")
        case .indefinite(let reason): self = .unavailable(.indefinite(reason))
        case .recorded, .seated: preconditionFailure("a document was answered as an act of another kind")
        }
    }
}
