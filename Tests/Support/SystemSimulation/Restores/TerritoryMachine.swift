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

/// Node of a territory: the parts that a real node makes from its directory, run turn by turn.
final class TerritoryMachine: Machine {
    /// State of a running node.
    struct Process {
        let files: OpenedFiles
        let own: OwnCertificate
        let reseating: TerritoryReseating
        let parts: TerritoryParts
        var role: Territory
    }

    let label: String
    let territory: String
    private(set) var path: String
    var shelf: BackupShelf
    private(set) var process: Process?
    var inbox: [TerritoryInput] = []
    var session: Session?
    /// Virtual time of the next dial; nil if the role has requested none.
    var dialAt: UInt64?
    var isCutOff = false
    /// Reason why the node got no line or no welcome; nil after a welcome.
    var refusal: String?
    /// Virtual time since which the centre refuses the node.
    var refusedSince: UInt64?
    /// Cards that this directory has.
    var cards: Set<Int> = []
    /// Nil in a territory with one node.
    var partnerSettings: PartnerSettings?
    var partnerSession: Session?

    init(_ name: String, of territory: String, in folder: String) {
        (label, self.territory, path) = (name, territory, "\(folder)/\(name)")
        shelf = BackupShelf(data: path + "-data")
    }

    var running: Process {
        get throws {
            guard let process else { throw Violation("restart", "\(label) does not run") }
            return process
        }
    }

    /// Opens the directory, as `TerritoryService` does.
    func start() throws {
        let files = try OpenedFiles.open(OpenOptions(directory: path))
        let own = try OwnCertificate(files, logger: .silent)
        let law = LawInForce(
            NationLaw(
                catalogue: Papers.catalogue, cluster: files.configuration.clusterBytes,
                authorities: try NodeCertificates.firstAuthorityKeys(of: own.identity)))
        let salt = SystemRandom.number()
        let parts = try TerritoryParts(
            files, law: law, salt: salt, partner: partnerSettings, .silent)
        try parts.indexing.complete()
        process = Process(
            files: files, own: own,
            reseating: TerritoryReseating(files: files, stopping: StopSignal(), logger: .silent),
            parts: parts, role: parts.role)
        inbox = [.started(nonceSalt: salt, software: "simulated"), .indexed]
    }

    func stop() throws {
        guard let process else { return }
        (self.process, inbox, dialAt) = (nil, [], nil)
        try process.parts.index.close()
        try process.parts.store.close()
        try process.files.keyring.close()
        process.files.lock.closeInOrder()
    }

    func move(to path: String, at _: Moment) {
        (self.path, refusal, refusedSince) = (path, nil, nil)
    }

    func backUp(_ request: BackupRequest) throws {
        let process = try running
        let index = try process.parts.index.hold()
        let (file, last) = try process.parts.store.hold()
        let held = BackupRun.Held(file: file, index: index, position: last, log: nil)
        defer { held.close() }
        _ = try BackupRun(process.files, request).make(held)
    }

    // MARK: Turns

    /// Runs a turn and commits it. Returns the turn for its effects.
    func turn(at moment: Moment) throws -> TerritoryTurn? {
        let inputs = inbox
        guard !inputs.isEmpty, let before = process else { return nil }
        let storing = before.parts.storing
        let rows = try storing.rows(for: inputs, before.role)
        guard let turn = process?.role.step(inputs, rows: rows, at: moment) else { return nil }
        if let commit = try storing.commit(turn, downlink: try running.role.state.downlink) {
            try before.parts.store.mark(commit.marks)
        }
        inbox = turn.deferred
        return turn
    }

    /// Deletes the keys of destroyed data, as `TerritoryErasure` does.
    func eraseKeys() throws {
        guard let process, case let parts = process.parts, case let destroyed = parts.law.current.personal.destructions,
            !destroyed.isEmpty,
            let keys = try DestroyedBlocks(in: parts.store, parts.index).keys(of: destroyed.flatMap(\.parts))
        else { return }
        for (author, own) in keys {
            let held = own.sorted().filter { parts.opener.leafKey(author: AuthorNumber(author), leaf: $0) != nil }
            guard !held.isEmpty else { continue }
            try process.files.keyring.puncture(author: author, leaves: held)
            parts.opener.puncture(author: author, held)
        }
    }
}
