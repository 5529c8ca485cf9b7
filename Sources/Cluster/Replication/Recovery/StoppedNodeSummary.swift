import CentreState
import Consensus
import Contract
import Foundation
package import NodeBase
import Records
import Roles
import Storage
import StoreBase
import TerritoryShard
import Vault
import Wire

/// Summary of one stopped node for the recovery of a centre that has lost its quorum. Read from the node's directory,
/// or carried as JSON from another machine. Contains no personal data and no keys.
package struct StoppedNodeSummary: Codable, Sendable, Equatable {
    package var cluster: String
    package var name: String
    /// Author number for a territory, replica number for a node of the centre.
    package var number: UInt32
    /// `centre`, or the code of the territory.
    package var place: String
    package var directory: String
    /// Address at which the node listens; empty for a territory.
    package var address: String
    package var centre: Centre?
    package var territory: Territory?

    /// Raft log, group and archive of a centre's node.
    package struct Centre: Codable, Sendable, Equatable {
        package var generation: UInt32
        package var term: UInt64
        package var base: UInt64
        package var last: UInt64
        package var lastTerm: UInt64
        package var applied: UInt64
        package var voters: [UInt64]
        /// Voters of the outgoing group during a joint change; empty otherwise. A majority of them must agree as well.
        package var outgoing: [UInt64]
        package var learners: [UInt64]
        package var highest: UInt64
        /// First entry of each term after the base. The first element is the base with its own term.
        package var terms: [Run]
        package var authors: [Author]
        /// Last entries of the Raft log, in order.
        package var tail: [Line]
        /// True if the files were copied or restored from a backup, so that the node cannot vote.
        package var isCopied: Bool?
        /// Part of the Raft log that the disk has lost, so that the node cannot vote. `last` is the entry before it.
        /// Nil if the log is whole.
        package var damage: String?
        /// Nodes of the centre that this node knows, removed ones included.
        package var members: [Member]?
        /// True if a territory has proved that the centre was reset to an older state; nil otherwise.
        package var isRolledBack: Bool?
        /// True if the node is behind after an upgrade, so that it cannot lead; nil otherwise.
        package var isBehind: Bool?
    }

    /// Node of the centre with its last known address.
    package struct Member: Codable, Sendable, Equatable {
        package var number: UInt64
        package var name: String
        package var address: String
    }

    /// First entry of a term.
    package struct Run: Codable, Sendable, Equatable {
        package var index: UInt64
        package var term: UInt64
    }

    /// Archived log of one author.
    package struct Author: Codable, Sendable, Equatable {
        package var number: UInt32
        package var role: String
        package var place: String
        package var name: String
        /// Last entry in the archive, and the digest there.
        package var frontier: UInt64
        package var digest: String
        /// Last entry of the author here, including entries in the Raft log that are not applied yet.
        package var logged: UInt64
    }

    /// Entry of the Raft log, described without personal data.
    package struct Line: Codable, Sendable, Equatable {
        package var index: UInt64
        package var term: UInt64
        package var what: String
        /// Author of the entries, for a batch of a territory; nil for other content.
        package var author: UInt32?
        package var first: UInt64?
        package var last: UInt64?
    }

    /// Log of a territory's node.
    package struct Territory: Codable, Sendable, Equatable {
        package var last: UInt64
        package var digest: String
        /// Last entry that the centre has acknowledged, as the territory knows.
        package var told: UInt64
        package var toldDigest: String
        package var generation: UInt32
        /// Last entries of the log, in order.
        package var entries: [Entry]
    }

    /// Entry of a territory's log, described without personal data.
    package struct Entry: Codable, Sendable, Equatable {
        package var index: UInt64
        package var what: String
        /// Confirmed number that the territory has received, `2026/00000123`; nil if none.
        package var confirmed: String?
    }

    /// Number of last entries in a summary, unless all are requested.
    package static let tailLines = 1_000
}

extension StoppedNodeSummary {
    /// Reads the summary of a node from its directory. A node of the centre must be stopped; a territory's node may
    /// run.
    ///
    /// - Parameter whole: True to include all entries instead of the last `tailLines`.
    package static func read(_ path: String, whole: Bool) throws(NodeError) -> StoppedNodeSummary {
        let directory = NodeDirectory(path)
        guard directory.isInitialised else {
            throw NodeError(.notFound, "\(path) holds no node.", remedy: "Give a node's directory.", field: "data")
        }
        let configuration: NodeConfiguration
        do {
            configuration = try NodeConfiguration.load(directory)
        } catch {
            throw NodeError(.damaged, "\(directory.configuration) cannot be read: \(error).")
        }
        var remains = StoppedNodeSummary(
            cluster: configuration.cluster, name: configuration.name, number: configuration.author,
            place: configuration.place, directory: directory.root.path, address: configuration.listen ?? "")
        let limit = whole ? Int(Int32.max) : tailLines
        switch configuration.role {
        case .centre:
            let place = CentreDirectoryTrust(directory: directory, configuration: configuration)
            remains.centre = try NodeError.translating { () throws(StorageError) in
                let lock = try DirectoryLock(directory: directory.root.path, isReadOnly: true)
                defer { withExtendedLifetime(lock) {} }
                let store = try StoppedCentreFiles(
                    path: directory.store, log: directory.raftLog, owner: configuration.owner,
                    isReadOnly: true)
                let centre = try Centre(store, limit: limit)
                try store.close()
                return centre
            }
            remains.centre?.isCopied = try place.isCopied()
        case .territory:
            remains.territory = try NodeError.translated(Territory(directory, configuration, limit: limit))
        }
        return remains
    }
}

extension StoppedNodeSummary.Centre {
    init(_ store: StoppedCentreFiles, limit: Int) throws(StorageError) {
        let stored = try store.stored()
        let base = stored.base
        let membership = stored.membership
        let runs = [base.mark] + stored.terms
        self.init(
            generation: try store.generation(), term: stored.hardState.term.number, base: base.mark.index.number,
            last: stored.last.number, lastTerm: (stored.terms.last ?? base.mark).term.number,
            applied: stored.applied.number, voters: membership.voters.map(\.number),
            outgoing: membership.outgoing.map(\.number), learners: membership.learners.map(\.number),
            highest: membership.highest.number,
            terms: runs.map { StoppedNodeSummary.Run(index: $0.index.number, term: $0.term.number) },
            authors: try store.authors().map {
                StoppedNodeSummary.Author(
                    number: $0.number.number, role: $0.role, place: $0.territory, name: $0.name, frontier: $0.frontier,
                    digest: $0.digest.hex, logged: $0.logged)
            },
            tail: try store.lines(after: base.mark.index, limit: limit).map { StoppedNodeSummary.Line($0) },
            damage: store.damage?.description,
            members: try store.members().map {
                StoppedNodeSummary.Member(number: $0.replica.number, name: $0.name, address: $0.address)
            }, isRolledBack: try store.rollback().map { _ in true }, isBehind: try store.isBehind() ? true : nil)
    }
}

extension StoppedNodeSummary.Line {
    init(_ line: StoppedCentreFiles.Line) {
        self.init(index: line.index.number, term: line.term.number, what: "")
        switch line.content {
        case .nothing: what = "the beginning of a term"
        case .membership(let membership, _):
            what = "the group: voters \(membership.voters), learners \(membership.learners)"
        case .batch(let author, let first, let last):
            what = "entries \(first) to \(last) of author \(author.number)"
            (self.author, self.first, self.last) = (author.number, first, last)
        case .own(let words): what = words.isEmpty ? "the time" : words.joined(separator: "; ")
        case .unreadable: what = "an entry that is not what was written"
        }
    }

    /// True for the start of a term and for the leader's time. Nothing is lost with such an entry.
    var isEmpty: Bool { author == nil && (what == "the beginning of a term" || what == "the time") }
}

extension StoppedNodeSummary.Territory {
    init(_ directory: NodeDirectory, _ configuration: NodeConfiguration, limit: Int) throws(StorageError) {
        let seat = TerritorySeat(
            cluster: configuration.clusterBytes, territory: configuration.place,
            author: AuthorNumber(configuration.author), seat: configuration.seat)
        var lock: DirectoryLock?
        do throws(StorageError) {
            lock = try DirectoryLock(directory: directory.root.path, isReadOnly: true)
        } catch .locked {
            // The node runs. A snapshot can be read while it does.
        }
        defer { withExtendedLifetime(lock) {} }
        let store = try TerritoryStore(path: directory.store, seat: seat, isReadOnly: lock != nil)
        let state = store.recovered
        self.init(
            last: state.last, digest: state.digest.hex, told: state.frontier, toldDigest: state.frontierDigest.hex,
            generation: configuration.centreGeneration ?? 0,
            entries: try store.lastEntries(limit: limit).map { StoppedNodeSummary.Entry($0, seat: seat) })
        try store.close()
    }
}

extension StoppedNodeSummary.Entry {
    init(_ told: TerritoryStore.ResendableEntries, seat: TerritorySeat) {
        let words: String
        switch (try? EntryCodec.decode(told.bytes))?.body {
        case .document(let document):
            let number = ProvisionalNumber(
                territory: seat.territory, kind: document.kind, number: document.number, seat: seat.seat)
            words = "\(document.act) \(number.text)"
        case .access(let access): words = "journal: \(access.action) by \(access.officer)"
        case .control: words = "a start of the node"
        case nil: words = "an entry that cannot be read"
        }
        self.init(
            index: told.index, what: words, confirmed: told.confirmed.map { ConfirmedNumber($0).text })
    }
}
