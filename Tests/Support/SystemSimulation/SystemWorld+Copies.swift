import Records
import Roles
import Simulation
import Storage
import StoreBase
import TerritoryShard
import Uplink

/// Copies, restores and losses of directories, and what an operator does about them (design, "Lost data").
extension SystemWorld {
    enum PutBack: CaseIterable {
        /// Restores the whole directory from a copy. The machine can detect this.
        case directory
        /// Restores the whole machine from an image. Nothing on the machine shows this.
        case machine
        /// Restores the store alone. Identity and keys keep their present state.
        case store
    }

    /// Machines that are not retired.
    var active: [TerritoryHost] { territories.filter { !$0.isRetired } }

    func backUp(_ host: TerritoryHost) throws {
        host.backup?.disk.remove()
        host.backup = Backup(
            disk: try host.disk.copy(as: "backup-of-\(host.name)"), shard: host.shard, identity: host.identity,
            seeds: host.seeds, placeFile: host.placeFile, answers: oracle.answers)
        say("\(host.label) is copied at entry \(host.last) of author \(host.seat.author.number)")
    }

    func putBack(_ host: TerritoryHost, _ kind: PutBack) throws {
        guard let backup = host.backup else { return }
        say(
            "\(host.label) is put back, \(kind), to entry \(backup.shard.last) of \(backup.shard.seat.author.number)"
        )
        try host.close()
        breakLines { $0.territory === host }
        oracle.wasRestored(host.number, to: backup.answers, archive)
        paired.loses(host.site, archive, now: now)
        for seat in [host.seat, host.identity.seat, backup.shard.seat] { paired.mayMove(seat.author) }
        reach(.storms)
        host.shard = backup.shard
        switch kind {
        case .store: try host.disk.replace(TerritoryHost.file, from: backup.disk)
        case .directory, .machine:
            host.disk.remove()
            host.disk = try backup.disk.copy(as: host.name)
            (host.identity, host.seeds) = (backup.identity, backup.seeds)
            host.receipts = TakenReceipts()
        }
        switch kind {
        case .store: break
        case .directory: host.placeFile = unknownFile()
        case .machine:
            host.placeFile = backup.placeFile
            host.isExcused = true
        }
        host.isSuspect = true
        agenda.add(.startTerritory(host), after: chance.next(in: 1_000...2_000_000))
    }

    /// Starts a second machine with the present files of the first, or with its last copy.
    func clone(_ host: TerritoryHost, isMachine: Bool) throws {
        guard active.count(where: { $0.site == host.site }) < 3 else { return }
        if host.backup == nil || chance.next(below: 2) == 0 { try backUp(host) }
        guard let backup = host.backup else { return }
        let other = try TerritoryHost(
            number: nextMachine, site: host.site, identity: backup.identity, sealing: keys, copyOf: backup)
        if !isMachine, nodeBug != .placeUnknownBeforeStart || host.run > 0 { other.placeFile = unknownFile() }
        other.submittedCount = host.submittedCount
        separateKeys(of: other)
        for seat in [host.identity.seat, backup.identity.seat] { paired.mayMove(seat.author) }
        for one in [host, other] {
            one.isSuspect = true
            one.isExcused = one.isExcused || isMachine
        }
        oracle.copied(host.number, to: other.number, upTo: backup.answers)
        say("the files of \(host.label) also run as \(other.label)")
        add(other)
    }

    /// Copies a machine once the centre has refused its log. Both machines will then request a new seat.
    func copyRefusedMachine(_ host: TerritoryHost) throws {
        guard host.isImagedWhenRefused else { return }
        host.isImagedWhenRefused = false
        try backUp(host)
        let count = territories.count
        // A copy of the directory also holds the secret that the node uses to request a new seat.
        try clone(host, isMachine: !hasAllEvents || chance.next(below: 2) == 0)
        guard territories.count > count, let other = territories.last else { return }
        let (late, pause) = (chance.pick([host, other]), chance.next(in: 500_000...6_000_000))
        agenda.add(.cutLine(late, pause), after: chance.next(in: 0...1_500_000))
        guard chance.next(below: 3) == 0 else { return }
        var dice = SplitMix(seed: chance.next())
        askClosing(of: host.place, dice.pick([.retireBody, .reseatBody]), &dice)
    }

    /// Copies a directory after its node received a new seat, and before the first start under that seat.
    func copySeatedDirectory(_ host: TerritoryHost) throws {
        let isByChance = hasAllEvents && chance.next(below: 3) == 0
        guard host.isCopiedWhenSeated || isByChance else { return }
        host.isCopiedWhenSeated = false
        try backUp(host)
        try clone(host, isMachine: false)
        guard hasAllEvents else { return }
        cutOffOne(of: host)
    }

    /// Copies a directory after its node joined, and before the first start.
    func copyBeforeFirstStart(_ host: TerritoryHost) throws {
        guard hasAllEvents, chance.next(below: 6) == 0 else { return }
        try clone(host, isMachine: false)
        cutOffOne(of: host)
    }

    /// Cuts off one of two nodes that run on the same files. This node then registers without the centre, if it may.
    /// Both nodes get more documents to number.
    private func cutOffOne(of host: TerritoryHost) {
        guard let other = territories.last, other !== host, other.place == host.place else { return }
        for one in [host, other] { one.extraDocuments += 8 }
        let late = chance.pick([host, other])
        let pause = chance.next(in: 2_000_000...8_000_000)
        for centre in centres { cutOff(late, from: centre, for: pause) }
    }

    /// Breaks the line after each welcome. The last break can also cut the power.
    func breakAfterWelcome(_ host: TerritoryHost) throws {
        guard host.flaps > 0, host.isUp else { return }
        host.flaps -= 1
        guard host.flaps == 0, host.losesPowerAfterFlaps else { return breakLines { $0.territory === host } }
        try crash(host, restartAfter: chance.next(in: 10_000...2_000_000), losesPower: true)
    }

    private func unknownFile() -> InodeMark { InodeMark(inode: chance.next(), born: 1, written: 1) }

    func loseDisk(_ host: TerritoryHost) throws {
        say("\(host.label) loses its disk")
        try host.close()
        breakLines { $0.territory === host }
        oracle.wasRestored(host.number, to: 0, archive)
        count(.survived, if: paired.loses(host.site, archive, now: now) > 0)
        host.isRetired = true
        for other in territories where other.site == host.site { other.isSuspect = true }
        host.removeDisk()
        host.backup = nil
    }

    // MARK: - Operators

    /// Gives a new node to a territory that has no working one. If one of two copies was fenced, the other copy adopts
    /// its entries. The successor of a closed node adopts the entries that the closed node had not sent.
    func mendCopies() throws {
        let closed = try closed()
        for site in sites[..<seatedSites] where closed[Papers.territories[site.place]] == nil {
            guard isHealing || chance.next(below: 2) == 0 else { continue }
            let hosts = active.filter { $0.site == site }
            // The centre cannot detect a copy whose clock is ahead (`SeatClaim`). It waits until the clocks agree.
            if isHealing, agenda.now > healingSince + Self.healingLimit / 2, let fastest = hosts.map(\.skew).max() {
                for host in hosts { host.skew = fastest }
            }
            let fenced = hosts.filter(isFencedForGood)
            if fenced.count == hosts.count {
                // This also replaces a new seat under which its node has not restarted yet.
                for host in hosts { host.isSuspect = true }
                askSeat(at: site, isRebuild: true)
            } else if let last = fenced.last, let adopter = adopter(of: last, among: hosts) {
                try adopt(last, into: adopter)
            }
        }
    }

    /// Returns a connected node for the entries of a fenced one. `esep node adopt` refuses a copy with a newer seat,
    /// so the operator waits for a node that knows its author. If there is none, `adopt` reports a violation.
    private func adopter(of fenced: TerritoryHost, among hosts: [TerritoryHost]) -> TerritoryHost? {
        let knowing = hosts.filter { !isFencedForGood($0) && knows($0, authorOf: fenced) }
        return (knowing.isEmpty ? hosts : knowing).first { $0.isUp && $0.role?.status().isConnected == true }
    }

    private func knows(_ host: TerritoryHost, authorOf other: TerritoryHost) -> Bool {
        let known = [host.identity.seat.author.number] + host.identity.formers.map(\.author)
        return known.contains(other.identity.seat.author.number)
    }

    /// True if the node is fenced for good.
    func isFencedForGood(_ host: TerritoryHost) -> Bool {
        host.isUp && (host.role?.state.isCloned == true || isClosed(host))
    }

    /// Lets a node adopt the entries of a fenced one, as `LocalNodeFactory.adopt` does with both nodes stopped.
    func adopt(_ fenced: TerritoryHost, into host: TerritoryHost) throws {
        guard knows(host, authorOf: fenced) else {
            throw Violation("adoption", "\(host.label) does not know the author of \(fenced.label)")
        }
        for one in [fenced, host] {
            try one.close()
            breakLines { $0.territory === one }
        }
        let store = try TerritoryStore(
            path: host.disk.file(TerritoryHost.file), seat: host.identity.seat, formers: host.identity.formers)
        let other = try TerritoryStore(
            path: fenced.disk.file(TerritoryHost.file), seat: fenced.identity.seat, formers: fenced.identity.formers)
        let adoption = try store.adopt(other, isTrial: false)
        if hasPersonalActs {
            let own = try NodeKeys(host.disk, owner: host.owner)
            let others = try NodeKeys(fenced.disk, owner: fenced.owner)
            try own.keyring.regain(store.aside.blocksWithoutKey(in: own.keyring), from: others.keyring)
            try own.close()
            try others.close()
        }
        try other.close()
        try store.close()
        say("\(host.label) adopts \(adoption.count) entries of \(fenced.label)")
        oracle.adopted(fenced.number, by: host.number)
        // The copies that the fenced machine kept for its partner are not adopted.
        paired.loses(fenced.site, archive, now: now)
        host.submittedCount = max(host.submittedCount, fenced.submittedCount)
        fenced.isRetired = true
        fenced.removeDisk()
        agenda.add(.startTerritory(host), after: chance.next(in: 1_000...500_000))
    }
}
