package import Simulation
import Consensus
import Records
import Roles
import Wire

/// Stops three or five voters at random indexes, changes a rule, and restarts them in random order with crashes.
///
/// A member that is not current must answer nobody, all stores must become equal, and no result that was sent may
/// change.
package final class UpgradeWorld {
    private var dice: SplitMix
    private let members: [UpgradeMember]
    private var now: UInt64 = 0
    private var tickets: UInt64 = 0
    private var sent: [LogIndex: UInt64] = [:]
    /// Members that have found themselves behind.
    package private(set) var behindCount = 0
    /// Number of different indexes at which the stores were migrated.
    package private(set) var indexCount = 0

    package init(seed: UInt64) {
        dice = SplitMix(seed: seed)
        let voters = (1...dice.pick([3, 5] as [UInt64])).map { ReplicaID($0) }
        members = voters.map { UpgradeMember($0, voters: voters) }
    }

    /// - Parameter drains: true to drain the centre before it is stopped.
    package func run(drains: Bool) -> Violation? {
        do {
            for member in members { try start(member) }
            try run(until: "the first leader") { leader != nil }
            for _ in 0..<dice.next(in: 5...60) { try tick(hasLoad: true) }
            if drains { try drain() }
            try stopAll()
            try restartWithCrashes()
            try settle()
            return nil
        } catch {
            return error as? Violation ?? Violation("upgrade", "\(error)")
        }
    }

    private var running: [UpgradeMember] { members.filter { $0.role != nil } }
    private var leader: UpgradeMember? { running.first { $0.role?.openTerm != nil && $0.store.upgrade == .current } }

    // MARK: Phases

    private func drain() throws {
        leader?.inbox.append(.drain)
        try run(until: "the drain", hasLoad: true) {
            members.allSatisfy { $0.store.log.index == leader?.role?.drainedIndex }
        }
    }

    /// Stops the followers, and then the leader, which first applies what it has committed.
    private func stopAll() throws {
        guard let leader else { throw Violation("upgrade", "the centre has lost its leader without a fault") }
        for member in members.shuffled(using: &dice) where member !== leader {
            stop(member, isClean: dice.chance(perMille: 800) || leader.role?.isDraining == true)
            if dice.chance(perMille: 500) { try tick(hasLoad: true) }
        }
        for _ in 0..<3 {
            leader.apply(.max)
            try turn(leader)
        }
        stop(leader, isClean: true)
        indexCount = Set(members.map(\.store.log.index)).count
        for member in members {
            member.store.migrate()
            member.durable = member.store
        }
    }

    private func restartWithCrashes() throws {
        let (starts, crashes) = (dice.next(in: 10...100), dice.next(in: 0...25))
        for _ in 0..<400 {
            let member = dice.pick(members)
            if member.role == nil {
                if dice.chance(perMille: starts * 3) { try start(member) }
            } else if dice.chance(perMille: crashes) {
                stop(member, isClean: false)
            }
            try tick(hasLoad: true)
        }
    }

    private func settle() throws {
        for member in members where member.role == nil { try start(member) }
        try run(until: "equal stores") {
            guard let leader, leader.store.log.index == leader.log.last else { return false }
            return members.allSatisfy { $0.store == leader.store }
        }
        for (index, result) in sent.sorted(by: { $0.key < $1.key }) where members[0].store.results[index] != result {
            throw Violation("upgrade", "the result of entry \(index) has changed after it was sent")
        }
    }

    private func run(until what: String, hasLoad: Bool = false, _ isReached: () -> Bool) throws {
        for _ in 0..<2_000 {
            if isReached() { return }
            try tick(hasLoad: hasLoad)
        }
        throw Violation("upgrade", "\(what) did not come: \(members.map(\.store.upgrade))")
    }

    // MARK: Members

    private func start(_ member: UpgradeMember) throws {
        try member.start()
        for other in running where other !== member { other.inbox.append(.snapshotFailed(to: member.id)) }
    }

    private func stop(_ member: UpgradeMember, isClean: Bool) {
        if isClean { member.durable = member.store }
        (member.role, member.store, member.staged) = (nil, member.durable, nil)
        for other in running { other.inbox.append(.unreachable(member.id)) }
    }

    private func tick(hasLoad: Bool) throws {
        now += 50
        for member in running.shuffled(using: &dice) {
            member.inbox.append(.tick)
            for other in running where other !== member && member.role?.peerUpgrades[other.id] != other.store.upgrade {
                if dice.chance(perMille: 400) { member.inbox.append(.greeted(other.id, other.store.upgrade)) }
            }
            if hasLoad, member.role?.isLeader == true { submit(to: member) }
            let wasBehind = member.store.upgrade == .behind
            member.apply(member.role?.isLeader == true ? 4 : dice.next(in: 0...2))
            if !wasBehind, member.store.upgrade == .behind { behindCount += 1 }
            if dice.chance(perMille: 100) { member.durable = member.store }
            try turn(member)
            try repair(member)
        }
    }

    private func submit(to member: UpgradeMember) {
        tickets += 2
        let access = AccessEntry(officer: "officer", action: "person.link", subjects: [], position: 1, block: nil)
        member.inbox += [.submit(Ticket(tickets), [.access(access)]), .read(Ticket(tickets + 1), .cards)]
    }

    /// Replaces the store of a member that is behind, as `StoreRepair` does. The member keeps its log.
    private func repair(_ member: UpgradeMember) throws {
        guard member.store.upgrade == .behind, member.role?.isLeader == false else { return }
        if member.staged == nil, dice.chance(perMille: 30) { member.staged = leader?.store }
        guard let staged = member.staged, staged.log.index <= member.store.log.index else { return }
        member.staged = nil
        if staged.log.index >= member.log.base.mark.index { try install(staged, at: member) }
    }

    private func install(_ store: RuledStore, at member: UpgradeMember) throws {
        member.store = store
        stop(member, isClean: true)
        try start(member)
    }

    private func turn(_ member: UpgradeMember) throws {
        let inputs = member.inbox
        member.inbox = []
        let moment = Moment(wallMilliseconds: 1_772_521_200_000 + now, steadyMilliseconds: now)
        guard let turn = member.role?.step(inputs, moment: moment) else { return }
        for write in turn.persist {
            try member.log.perform(.write(write, installed: member.staged?.log))
            if write.install != nil, let staged = member.staged { return try install(staged, at: member) }
            member.inbox.append(.stored(write.token))
        }
        member.released = turn.apply.last?.last ?? member.released
        for effect in turn.immediateEffects { perform(effect, of: member) }
        for effect in turn.effectsAfterCommit { try check(effect, of: member) }
        if member.role?.upgrade == .behind, member.role?.openTerm != nil {
            throw Violation("upgrade", "centre-\(member.id) leads although it is behind")
        }
    }

    private func perform(_ effect: CentreTurn.ImmediateEffect, of member: UpgradeMember) {
        switch effect {
        case .sendPeer(let message):
            guard let peer = running.first(where: { $0.id == message.to }) else { return }
            if case .snapshot(let head) = message.body, peer.staged?.log.index != head.mark.index {
                return member.inbox.append(.snapshotFailed(to: peer.id))
            }
            peer.inbox.append(.peer(message))
        case .drawElectionTicks(let range): member.inbox.append(.electionTicks(dice.next(in: range)))
        case .loadLog(let load):
            let entries = member.log.rows(from: load.first, through: load.last, costLimit: load.costLimit)
            member.inbox.append(.loaded(to: load.to, entries: Array(entries)))
        case .snapshotNeeded(let id):
            guard let peer = running.first(where: { $0.id == id }),
                let head = member.role?.replica.snapshotHead(at: member.store.log.index)
            else { return member.inbox.append(.snapshotFailed(to: id)) }
            peer.staged = member.store
            member.inbox.append(.snapshotReady(to: id, head))
        default: break
        }
    }

    private func check(_ effect: CentreTurn.EffectAfterCommit, of member: UpgradeMember) throws {
        switch effect {
        case .answer(_, let outcomes):
            guard case .recorded(_, let index)? = outcomes.first else { return }
            sent[index] = member.store.results[index]
        case .readable(_, .some): break
        default: return
        }
        guard member.store.upgrade == .current else {
            throw Violation("upgrade", "centre-\(member.id) answers although it is \(member.store.upgrade)")
        }
    }
}
