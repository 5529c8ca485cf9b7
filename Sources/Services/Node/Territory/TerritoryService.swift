import Admin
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
import Vault
import Wire

/// Running node of a territory: registers documents, shows records and forwards national queries.
final class TerritoryService: SignalledNode, DocumentService {
    let files: OpenedFiles
    let law: LawInForce
    let node: TerritoryNode
    let openProceedings = OpenProceedings()
    let drafters: DrafterPool
    let forms: UnsentFormRows
    let link: CentreLink
    /// Nil for a node that has no address of a partner, and none for a partner.
    let partnerLink: PartnerLink?
    let own: OwnCertificate
    let logger: Logger
    let signIns: SignIns
    let steps = SerialAccess(waitingMost: 1_000)
    let started = ContinuousClock.now
    /// Time at which the last part of a receipt arrived.
    let lastReceipt = Mutex<ContinuousClock.Instant?>(nil)
    /// Addresses of some entries that a read could not open in full. The status tries them again.
    let seenUnread = Mutex<Set<LogAddress>>([])
    let lastContact: LastContact
    let refusedCards: RefusedCards
    private let salt: UInt64
    /// Made before the salt is drawn, so that no jump between the two is missed.
    private let jumps = ClockJumps()
    let stopping = StopSignal()
    private let reseating: TerritoryReseating
    private let indexing: TerritoryIndexing
    private let fileRepair: FileRepair
    let backups: Backups
    let scan: PageScan

    init(_ files: OpenedFiles, catalogue: Catalogue, peer: String?, copies: Int, logger: Logger) throws(NodeError) {
        self.files = files
        self.logger = logger
        fileRepair = FileRepair(files, logger: logger)
        let configuration = files.configuration
        let own = try OwnCertificate(files, logger: logger)
        self.own = own
        lastContact = LastContact(files.directory, logger: logger)
        refusedCards = RefusedCards(files.directory, logger: logger)
        let salt = SystemRandom.number()
        self.salt = salt
        let (stopping, openProceedings) = (stopping, openProceedings)
        let reseating = TerritoryReseating(files: files, stopping: stopping, logger: logger)
        self.reseating = reseating
        let law = LawInForce(
            NationLaw(
                catalogue: catalogue, cluster: configuration.clusterBytes,
                authorities: try NodeCertificates.firstAuthorityKeys(of: own.identity)))
        self.law = law
        let partner = PartnerSettings(configuration, copies: copies)
        try StartRewrite.run(files, logger: logger)
        let parts = try NodeError.translated(
            TerritoryParts(files, law: law, salt: salt, partner: partner, logger))
        let node = TerritoryNode(
            role: parts.role, storing: parts.storing, moving: parts.moving, reseating: reseating,
            directory: files.directory.root.path, logger: logger,
            onCommit: { logs, state in
                for entries in logs { openProceedings.note(entries, law.catalogue) }
                openProceedings.reach(.init(last: state.last, downlink: state.downlink))
            },
            onFatal: { stopping.fail($0) })
        self.node = node
        drafters = parts.drafters
        indexing = parts.indexing
        let forms = UnsentFormRows(files, logger)
        self.forms = forms
        scan = PageScan(files, store: parts.store.pages, index: parts.index.pages, forms: forms, logger: logger)
        backups = Backups(files, of: node, logger: logger)
        signIns = try SignIns(territory: node, drafters: drafters, logger)
        partnerLink = partner.map { _ in
            PartnerLink(node: node, configuration, certificate: own, logger: logger)
        }
        link = CentreLink(
            node: node, certificate: own, credentials: ReceivedCredentials(keyring: files.keyring, logger: logger),
            addresses: CentreAddresses(
                given: peer.map { $0.split(separator: ",").map(String.init) }, files.configuration,
                in: files.directory, logger: logger),
            faults: LinkFaults(logger: logger),
            reporting: NodeReporting(
                files: files, certificate: own, backups: backups, refused: refusedCards, node: node, scan: scan),
            reseating: reseating,
            logger: logger)
    }

    // MARK: Running

    func run() async throws {
        do {
            try await serve()
        } catch let failure as StopSignal.Fatal {
            if stopping.allowsRestart, fileRepair.orderRestart(index: node.index) {
                // The files stay open, as after a crash. Waiting callers get their answers first.
                node.lines.closeAll(reason: "the node restarts")
                await node.finish()
                return node.partnerConnections.closeAll(reason: "the node restarts")
            }
            let remedy = DamageRemedy(files.directory, files.configuration).text(after: failure.description)
            throw StopSignal.Fatal(description: failure.description + (remedy.map { " " + $0 } ?? ""))
        }
    }

    private func serve() async throws {
        node.give(.started(nonceSalt: salt, software: Release.software))
        try await withGracefulShutdownHandler {
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask {
                    await self.completeIndex()
                    // The index is needed for everything that the line brings.
                    await self.link.run()
                }
                group.addTask { await self.tick() }
                group.addTask {
                    await self.jumps.watch(self.logger) { self.reseating.awaitsRestart.withLock { $0 = true } }
                }
                if let partnerLink { group.addTask { await partnerLink.run() } }
                group.addTask { await self.reportWrongCodes() }
                group.addTask { await self.reportAdoptions() }
                group.addTask(executorPreference: BlockingThread.erasures) { await self.runErasures() }
                group.addTask(executorPreference: BlockingThread.erasures) { await self.tendForms() }
                group.addTask { await self.witness.run() }
                group.addTask { await self.keepIndex() }
                group.addTask { await self.scan.run() }
                group.addTask { await self.tendProceedings() }
                group.addTask { try await self.stopping.wait() }
                // The first task to end stops the node: the stop signal in an orderly way, any other by an error.
                try await group.next()
                group.cancelAll()
            }
        } onGracefulShutdown: {
            self.stopping.stop()
        }
        node.lines.closeAll(reason: "the node stops")
        await backups.close()
        saveProceedings()
        refusedCards.save()
        await node.finish()
        node.partnerConnections.closeAll(reason: "the node stops")
        // Throws if a sync has failed since the node was asked to stop. The next start then reads from the disk.
        try await stopping.wait()
        forms.close()
        try await node.close()
        files.lock.closeInOrder()
    }

    /// Completes the search index, if a start found that much of it is missing.
    private func completeIndex() async {
        guard node.index.lacks > 0 else { return }
        await withTaskExecutorPreference(BlockingThread.indexing) {
            while node.index.lacks > 0, !stopping.isStopped {
                do throws(StorageError) {
                    try indexing.complete({ [logger] in logger.note(rowsToIndex: $0) }) { () throws(StorageError) in
                        if stopping.isStopped { throw .nodeStops(files.directory.index) }
                    }
                } catch .full {
                    try? await Task.sleep(for: .seconds(1))
                } catch {
                    if !stopping.isStopped { stopping.fail("\(error)") }
                }
            }
        }
        node.give(.indexed)
    }

    private func keepIndex() async {
        let keeping = IndexMaintenance(index: node.index, stopping: stopping) {
            // The list of proceedings reads a card again that could not be read here, and reports the reason.
            (try? self.openProceedings.work(self)) ?? false
        }
        await keeping.run()
    }

    /// Sends the role one tick per second.
    private func tick() async {
        while !Task.isCancelled {
            for session in node.lines.partialMessage() { node.give(periodic: .partialMessage(session)) }
            node.countTraffic()
            node.give(periodic: .tick)
            if node.lines.line.isOpen { lastContact.note() }
            refusedCards.save()
            own.watch()
            link.credentials.dropReplaced(by: law)
            if reseating.awaitsRestart.withLock({ $0 }), !isTakingReceipt { reseating.reopen() }
            do {
                try await Task.sleep(for: .seconds(1))
            } catch {
                return
            }
        }
    }

    func trustClock() async { node.give(.clockTrusted) }

    func settled() async { await node.settled.reached() }

    /// True if all files must be opened again, after a new seat, a complete restore, or damage of the index.
    var wantsRestart: Bool { (reseating.wantsRestart || fileRepair.wantsRestart) && stopping.allowsRestart }

    var identity: NodeIdentity { NodeIdentity(files.configuration, files.directory, own) }

    // MARK: Storing drafts

    func now() -> UInt64 { SystemClock.wallMilliseconds }

    func submit(_ drafts: [Draft]) -> Reply<[SubmitOutcome]> {
        let (ticket, reply) = node.submissions.open()
        node.give(.submit(Ticket(ticket), drafts))
        return reply
    }

    func noteRefused(_ count: Int, of sender: String) { refusedCards.note(count, of: sender) }

    /// Returns the provisional number that the given author of this territory assigned.
    func provisional(kind: String, number: Serial, by author: AuthorNumber) -> String {
        let former = node.formers.first { $0.author == author }
        return ProvisionalNumber(
            territory: node.seat.territory, kind: kind, number: number, seat: former?.seat ?? node.seat.seat
        ).text
    }

    func numberIfRepeated(_ document: CheckedDocument) throws(NodeError) -> String? {
        let identity = Drafter.identity(sender: document.sender, document: document.document)
        let before = try NodeError.translating { () throws(StorageError) -> (KnownDocument, StoredEntry)? in
            guard let known = try node.index.known([identity])[identity], let entry = try node.store.entry(known.at)
            else { return nil }
            return (known, entry)
        }
        guard let (known, entry) = before else { return nil }
        if known.content != files.blind.token("content", bytes: Digest.of(document.canonical).bytes) {
            guard let read = self.document(entry), try isRepeat(document, of: read) else {
                return try number(ofCopy: document, linkedTo: known.opening)
            }
        }
        return try provisional(of: known)
    }

    /// Returns the number that another node gave to a document, while a different document had its id here.
    private func number(ofCopy document: CheckedDocument, linkedTo opening: LogAddress) throws(NodeError) -> String? {
        let digest = Digest.of(document.canonical)
        return try records(linkedTo: opening).compactMap { record in
            record.unrestricted.documents.first { $0.opened.contains { $0.content == digest } }.map(record.provisional)
        }.first
    }

    /// Returns the number of a document on this node. Another territory can have registered it before the record was
    /// transferred. Returns nil if this node does not know the name of that territory.
    private func provisional(of known: KnownDocument) throws(NodeError) -> String? {
        let author = known.at.author
        if author == node.seat.author || node.formers.contains(where: { $0.author == author }) {
            return provisional(kind: known.kind, number: known.number, by: author)
        }
        let held = try NodeError.translated(node.store.held(opening: known.opening))
        guard let held, held.opening.author == author else { return nil }
        return ProvisionalNumber(
            territory: held.territory, kind: known.kind, number: known.number, seat: held.seat
        ).text
    }

    func shown(_ document: RecordID) async throws(NodeError) -> ShownRecord? {
        let documents = try NodeError.translated(node.index.known([document]))
        guard let known = documents[document] else { return nil }
        try mayBeOpened(known.opening)
        let records = try records(linkedTo: known.opening)
        guard let record = records.containing(known.at) else { return nil }
        var shown = ShownRecord(known.record, record)
        shown.mayLackCorrections = node.partner?.copies == 1 || node.lacksRecords
        shown.isAmbiguous = records.contains { other in
            other.documents[0].at != record.documents[0].at && other.kind.code == record.kind.code
                && other.documents.contains { $0.entry.identity == document } && !other.merged.isCancelled
        }
        return shown
    }
}

extension TerritoryService {
    var officers: any OfficerService { signIns }

    var ownJournal: TerritoryAuditLog { TerritoryAuditLog(node: node, drafters: drafters) }

    var witness: HeadWitness {
        HeadWitness(node: node, journal: ownJournal, files: files, own: own, logger: logger)
    }

    var bundleFiles: TerritoryBundles {
        TerritoryBundles(
            node: node, journal: ownJournal, files: files, own: own, link: link, reseating: reseating)
    }
}
