import Records
import Roles
import Simulation

/// Point in the registration of a document at which a disk is lost for good.
enum LossPoint: CaseIterable {
    case beforeCommit, beforeBatch, afterPartnerSync, beforeAnswer, afterAnswer

    var counted: PartnerCase {
        switch self {
        case .beforeCommit: .lostBeforeCommit
        case .beforeBatch: .lostBeforeBatch
        case .afterPartnerSync: .lostAfterPartnerSync
        case .beforeAnswer: .lostBeforeAnswer
        case .afterAnswer: .lostAfterAnswer
        }
    }
}

/// Faults of territories with partners.
extension SystemWorld {
    func partnerFault(_ kind: SystemFault.Kind, _ host: TerritoryHost, _ dice: inout SplitMix) throws {
        guard isPaired(host.place), let other = partners(of: host).first else { return }
        let time = dice.next(in: 1_000_000...8_000_000)
        // Every combination of lines occurs: none, one or both are cut.
        for one in [host, other] {
            one.extraDocuments += 3
            if dice.next(below: 2) == 0 { cutOff(one, for: dice.next(in: time / 2...time * 2)) }
        }
        switch kind {
        case .diskLostInTurn: host.losesDiskAt = dice.pick(LossPoint.allCases)
        case .bothLosePower:
            if host.isUp, other.isUp { count(.bothLosePower) }
            for one in [host, other] {
                try crash(one, restartAfter: dice.next(in: 10_000...3_000_000), losesPower: true)
            }
        case .cutPartners:
            let sites = dice.next(below: 2) == 0 ? [host.site] : [host.site, other.site]
            for site in sites { mutedUntil[site] = now + UInt64(time) }
            count(sites.count == 1 ? .cutOneWay : .cutBothWays)
        case .partnerDies:
            // The node works without a line first, so that its partner has entries to deliver.
            cutOff(host, for: 2_000_000)
            agenda.add(.territoryDies(host, pause: dice.next(in: 500_000...time)), after: 2_000_000)
        case .partnerCarries:
            for one in [host, other] { cutOff(one, for: time + 6_000_000) }
            if dice.next(below: 2) == 0 { try export(host) }
            try crash(host, restartAfter: time)
            agenda.add(.export(other), after: dice.next(in: 0...time))
        case .partnerSlow:
            host.pausedUntil = now + UInt64(time / 2)
            count(.slowDisk)
        case .partnerFull: host.fullUntil = now + UInt64(time)
        case .partnerClock:
            host.skew = drawClockError(&dice)
            for one in territories { one.mayDoubtClock = true }
        default:
            try crash(host, restartAfter: 100_000, losesPower: false)
            agenda.add(.partner(.programReplaced(host)), after: time)
        }
    }

    private func cutOff(_ host: TerritoryHost, for pause: Int) {
        for centre in centres { cutOff(host, from: centre, for: pause) }
    }

    /// Loses a node's disk if a fault waits for this point of a turn.
    ///
    /// - Returns: true if the turn ends here, because its own node is gone.
    func losesDisk(_ host: TerritoryHost, _ point: LossPoint, in turn: TerritoryTurn) throws -> Bool {
        guard isPaired(host.place), host.role?.pairing?.phase == .paired else { return false }
        let entries: [AppendedEntry] =
            point == .afterPartnerSync
            ? turn.taken.compactMap { if case .former(let entry, _) = $0 { entry } else { nil } } : turn.appended
        let isDue =
            point == .beforeAnswer || point == .afterAnswer
            ? turn.effectsAfterCommit.contains { if case .answer = $0 { true } else { false } }
            : entries.contains { if case .document = $0.entry.body { true } else { false } }
        // Either of the two disks can be the one that is lost.
        guard isDue, let lost = ([host] + partners(of: host)).first(where: { $0.losesDiskAt == point }) else {
            return false
        }
        count(point.counted)
        try loseDisk(lost)
        return lost === host
    }

    /// Returns the author whose seat a new node at this site replaces; 0 for all seats of the territory. Returns nil
    /// while the operator waits until the partner has delivered that log.
    func authorToReplace(at site: Site) -> AuthorNumber? {
        guard isPaired(site.place) else { return AuthorNumber(0) }
        guard let seats = leader?.role?.seats,
            var author = territories.filter({ $0.site == site }).map(\.identity.seat.author).max()
        else { return nil }
        // The answer to an earlier request can have been lost.
        while let next = seats[author]?.successor { author = next }
        guard author.number % 3 > 0 else {
            paired.mayMove(author)
            return author
        }
        let isDelivered = active.filter { $0.site == site.other && !isFencedForGood($0) }.allSatisfy { partner in
            partner.role.map { $0.state.copy(of: author)?.held ?? 0 <= archive.last(of: author.number) } ?? false
        }
        return isDelivered ? author : nil
    }
}

extension TerritoryState {
    /// Returns the progress of the copy of another node's log.
    func copy(of author: AuthorNumber) -> LogCopyProgress? {
        formers.first { $0.author == author && $0.kind != .continued }
    }
}

extension SystemMix {
    /// Makes a small world whose clerks work throughout, with few faults beside those of partners.
    ///
    /// - Parameter hasStorms: true if directories are also copied, restored and lost one after another.
    mutating func preparePartners(_ dice: inout SplitMix, hasStorms: Bool) {
        voters = dice.pick([1, 1, 1, 3])
        territories = dice.pick([2, 2, 2, 4])
        duration = max(duration, min(duration * 2, 16_000_000))
        delay = 200...min(delay.upperBound, 50_000)
        wallRate = 1
        workInterval = dice.next(in: 400_000...1_200_000)
        documents = dice.next(in: 6...14)
        correctionPerCent = dice.pick([20, 60])
        faultInterval = max(faultInterval, 2_000_000)
        storms = hasStorms ? 1 : 0
        closingShare = 0
    }

    /// Draws faults of partners. A restore, or an image that runs twice, follows a copy of the directory.
    func drawPartnerFaults(_ dice: inout SplitMix, after count: Int) -> [SystemFault] {
        var faults: [SystemFault] = []
        let more: [SystemFault.Kind] = [
            .diskLostInTurn, .diskLostInTurn, .cutPartners, .cutPartners, .partnerDies, .putBackMachine, .copiedTwice,
        ]
        for _ in 0..<dice.next(in: 3...6) {
            let place = dice.next(below: territories / 2) * 2
            let time = dice.next(in: min(4_000_000, duration)...duration)
            let kind = dice.pick(SystemFault.Kind.ofPartners + more)
            // Equal dice hit the same machine.
            let own = SplitMix(seed: dice.next())
            let copy: [(SystemFault.Kind, Int)] = kind == .putBackMachine ? [(.copyDirectory, time * 3 / 4)] : []
            for (kind, time) in copy + [(kind, time)] {
                faults.append(
                    SystemFault(number: count + faults.count, time: UInt64(time), kind: kind, place: place, dice: own))
            }
        }
        return faults
    }
}
