import Consensus
import Records
import Roles
import Simulation
import Wire

/// Store whose result for an entry depends on the rule of the release that applies it, and on all earlier results.
struct RuledStore: Equatable {
    var log = AppliedState()
    var results: [LogIndex: UInt64] = [:]
    var release: UInt64 = 7
    var upgrade = UpgradeState.current
    private var last: UInt64 = 0

    mutating func migrate() {
        guard release == 7 else { return }
        (release, upgrade) = (8, .pending(after: log.index))
    }

    mutating func apply(_ entry: RaftEntry) -> CentreApplied.One {
        log.apply(entry)
        last = (last ^ release) &* 0x0000_0100_0000_01b3 &+ entry.index.number
        results[entry.index] = last
        guard case .proposal(let bytes) = entry.payload, let own = Proposal.ownEntries(in: bytes) else {
            return CentreApplied.One(mark: entry.mark, result: .nothing)
        }
        for case .control(.levelRaised(let raise))? in own.map({ try? EntryCodec.decode($0).body }) {
            guard case .pending(let index) = upgrade else { continue }
            upgrade = raise.upgradedAfter == index.number ? .current : .behind
        }
        let outcome = OwnOutcome.recorded(at: LogAddress(author: .centre, index: 1), index: entry.index)
        return CentreApplied.One(mark: entry.mark, result: .own(own.map { _ in outcome }))
    }
}

/// Voter of `UpgradeWorld`. Its Raft log is synced at once, and its store only now and then.
final class UpgradeMember {
    let id: ReplicaID
    var role: Centre?
    var log: SimulatedStore.Image
    var store = RuledStore()
    var durable = RuledStore()
    var inbox: [CentreInput] = []
    /// Last entry that the role has handed to the applier.
    var released: LogIndex = 0
    /// Snapshot that this member has fetched and not installed yet.
    var staged: RuledStore?

    init(_ id: ReplicaID, voters: [ReplicaID]) {
        self.id = id
        log = SimulatedStore.Image(founding: voters)
    }

    func start() throws {
        log.state = store.log
        var start = CentreStart(
            cluster: CentreHost.cluster, replica: id, limits: ReplicaLimits(), stored: log.stored, seats: [],
            counters: [], stamp: Stamp(bits: 0), opening: .started(nonceSalt: id.number, software: "simulated"))
        start.upgrade = store.upgrade
        role = try Centre(start)
        (inbox, released) = ([], store.log.index)
    }

    /// Applies at most `count` of the committed entries.
    func apply(_ count: Int) {
        let entries = log.rows(from: store.log.index.next, through: released, costLimit: .max).prefix(count)
        guard store.log.index < released, !entries.isEmpty else { return }
        var applied = CentreApplied(
            entries: entries.map { store.apply($0) }, seats: [], counters: [], stamp: Stamp(bits: 0))
        applied.upgrade = store.upgrade
        inbox.append(.applied(applied))
    }
}
