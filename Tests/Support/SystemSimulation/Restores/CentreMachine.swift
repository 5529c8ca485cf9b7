import CentreState
import Consensus
import Contract
import Law
import Logging
import Node
import NodeBase
import Records
import Replication
import Roles
import Simulation
import Storage
import StoreBase
import TerritoryShard
import Transport
import Uplink
import Vault
import Wire

/// Only voter of the centre: the parts that a real node makes from its directory, run turn by turn.
final class CentreMachine: Machine {
    /// State of a running node.
    struct Process {
        let files: OpenedFiles
        let own: OwnCertificate
        let authority: Authority
        let parts: CentreParts
        var preparer: CentrePreparer
        var role: Centre
    }

    let label = "the centre"
    private(set) var path: String
    var shelf: BackupShelf
    private(set) var process: Process?
    var inbox: [CentreInput] = []
    /// Number of the decisions that territories have brought back, and for which this process has nothing left to do.
    var settledReturns = 0

    /// Creates a cluster. The node has no address, so no command can dial it.
    init(in folder: String) throws {
        path = folder + "/centre"
        shelf = BackupShelf(data: folder + "/centre-data")
        let cluster = CentreHost.cluster
        let configuration = NodeConfiguration(
            name: "centre-1", role: .centre, place: "centre", cluster: Hex.encode(cluster),
            author: AuthorNumber.centre.number, seat: 1, listen: nil, http: nil, centre: [])
        let directory = NodeDirectory(path)
        try directory.create(configuration, seed: SystemRandom.secret()) { keyring in
            let authority = try Authority(cluster: cluster, nowSeconds: SystemClock.wallSeconds)
            try keyring.store(Array(try authority.keyPEM().utf8), name: CentreNode.authorityKeyName)
            let (key, request) = try NodeKey.make(name: configuration.name)
            let name = PeerName(cluster: cluster, replica: ReplicaID(1), name: configuration.name)
            let certificate = try authority.sign(request: request, as: name, nowSeconds: SystemClock.wallSeconds)
            try NodeCertificates.save(
                directory, keyring, keyPEM: key, certificates: [certificate, authority.certificate],
                authority: authority.certificate)
        }
    }

    var running: Process {
        get throws {
            guard let process else { throw Violation("restart", "the centre does not run") }
            return process
        }
    }

    var store: CentreStore { get throws { try running.parts.store } }
    var law: NationLaw { get throws { try store.lawInForce.current } }

    /// Opens the directory, as `CentreService` does.
    func start() throws {
        let files = try OpenedFiles.open(OpenOptions(directory: path))
        let own = try OwnCertificate(files, logger: .silent)
        try CentreDirectoryTrust(directory: files.directory, configuration: files.configuration).check()
        let (replica, salt) = (ReplicaID(UInt64(files.configuration.author)), SystemRandom.number())
        let parts = try CentreParts(
            files, Papers.catalogue, authorities: try NodeCertificates.firstAuthorityKeys(of: own.identity),
            replica: replica, salt: salt, .silent)
        try parts.keys.plantAll()
        _ = try parts.keys.eraseMissed()
        try parts.store.completeIndex { _ in }
        let start = try parts.store.load(
            parts.log, replica: replica, limits: ReplicaLimits(),
            opening: .started(nonceSalt: salt, software: "simulated"))
        process = Process(
            files: files, own: own, authority: try Authority.held(by: files, own.identity), parts: parts,
            preparer: try parts.store.preparer(), role: try Centre(start))
        (inbox, settledReturns) = ([.electionTicks(10), .tick], 0)
    }

    func stop() throws {
        guard let process else { return }
        (self.process, inbox) = (nil, [])
        try process.parts.log.close()
        try process.parts.store.index.close()
        try process.parts.store.close()
        try process.files.keyring.close()
        process.files.lock.closeInOrder()
    }

    /// Continues under a new number and generation, as `esep node moved` does.
    func move(to path: String, at moment: Moment) throws {
        self.path = path
        try CallingThread.run {
            let (factory, options) = (LocalNodeFactory(logger: .silent), OpenOptions(directory: path))
            _ = try await factory.declareMoved(
                options, sentence: try await factory.declareMoved(options, sentence: nil), at: moment.wallMilliseconds)
        }
    }

    func backUp(_ request: BackupRequest) throws {
        let process = try running
        let index = try process.parts.store.index.hold()
        let (file, applied) = try process.parts.store.hold()
        let held = BackupRun.Held(
            file: file, index: index, position: applied.number, log: process.role.replica.snapshotHead(at: applied))
        defer { held.close() }
        _ = try BackupRun(process.files, request).make(held)
    }

    // MARK: Turns

    /// Runs a turn, and applies what it has committed. Returns the turn for its effects.
    func turn(at moment: Moment) throws -> CentreTurn? {
        let inputs = inbox
        inbox = []
        guard !inputs.isEmpty, let turn = process?.role.step(inputs, moment: moment), let log = process?.parts.log
        else { return nil }
        if !turn.storesNothing { try log.commit(turn.persist, seats: turn.seats, synced: turn.isDurable) }
        inbox += turn.persist.map { .stored($0.token) }
        for range in turn.apply {
            let entries =
                range.entries.isEmpty
                ? try log.entries(from: range.first, through: range.last, costLimit: 1 << 30) : range.entries
            for entry in entries { try apply(entry) }
        }
        return turn
    }

    private func apply(_ entry: RaftEntry) throws {
        let parts = try running.parts
        var application = CentreStore.Application.nothing(entry.mark)
        if case .proposal(let payload) = entry.payload, let batch = process?.preparer.prepare(payload: payload) {
            application = .proposal(entry.mark, batch)
        }
        let applied: CentreApplied
        do {
            applied = try parts.store.apply([application])
        } catch {
            throw Violation("applied", "the centre ends at the committed entry \(entry.index): \(error)")
        }
        for case .own(let outcomes) in applied.entries.map(\.result) {
            for case .seated(_, let author, _) in outcomes { try parts.keys.plant(author) }
        }
        _ = try parts.keys.eraseMissed()
        inbox.append(.applied(applied))
    }
}
