import Consensus
import Law
import Records
import Roles
import Simulation
import Uplink

/// Cases with several persons, and destructions while some nodes are late, in seeds from `withCases` on.
extension SystemWorld {
    /// The first seed with these events. Earlier seeds keep the events that they had.
    package static let withCases: UInt64 = 5_000_000_000

    var hasCases: Bool { has(.cases) }

    /// True while a new member of the centre joins and nothing else may enter the log.
    var isQuiet: Bool { hasCases && !isHealing && agenda.now < quietUntil }

    /// Returns the documents that the clerks of a node submit, in order. Partners begin at opposite ends.
    func papers(of host: TerritoryHost) -> [CheckedDocument] {
        let all = hasCases ? Papers.withCases[host.place] : Papers.checked[host.place]
        return host.site.side == 0 ? all : all.reversed()
    }

    /// Gives a copied node key numbers of its own, because a real start skips far more numbers than a run uses. In
    /// earlier seeds, two copies use the same numbers.
    func separateKeys(of copy: TerritoryHost) {
        if hasCases || hasPartners || isMixed { copy.leaves.mark = UInt64(copy.number) << 24 }
    }

    // MARK: - Officers

    /// Returns a record whose destruction is difficult; nil half of the time. Facts can follow from a correction, and
    /// a moved entry leaves its old bytes behind. A log that was copied can have a successor, and moved entries later.
    func difficultRecord() -> RecordID? {
        guard hasCases, personalDice.next(below: 2) == 0 else { return nil }
        let wantsCorrection = personalDice.next(below: 2) == 0
        let copied = Set(
            territories.filter(\.isSuspect).map(\.identity.seat.author.number)
                + territories.flatMap { $0.identity.formers.map(\.author) })
        let records = archive.order.map(\.appended).compactMap { line -> RecordID? in
            guard case .document(let document) = line.entry.body else { return nil }
            let isWanted =
                wantsCorrection
                ? document.act == .correct : line.entry.origin != nil || copied.contains(line.at.author.number)
            return isWanted ? document.record : nil
        }
        return records.isEmpty ? nil : personalDice.pick(records)
    }

    /// Sometimes isolates the leader just before it gets an act. Another leader then overwrites the entry, but the
    /// caller must get an answer.
    func isolateSometimes(_ leader: CentreHost) {
        guard hasCases, personalDice.next(below: 12) == 0, let territory = active.first else { return }
        var dice = SplitMix(seed: personalDice.next())
        say("centre-\(leader.id) is isolated before an act")
        cut(.isolateVoter, leader, territory, &dice)
    }

    // MARK: - Late nodes

    /// Lets some nodes learn of a destruction after the others: a member of the centre, or territories that have a new
    /// seat and the data.
    func delaySome(_ matter: PersonalRegister.Matter, at leader: CentreHost) {
        guard hasCases else { return }
        let others = members.filter { $0 !== leader && $0.isUp && $0.pausedUntil < agenda.now }
        if leader.cut == 0 || personalDice.next(below: 2) == 0, !others.isEmpty {
            let late = personalDice.pick(others)
            late.pausedUntil = agenda.now + 4_000_000
            return agenda.add(.keysAgain(late, run: late.run), after: 2_000_000)
        }
        let openers = Set(matter.parts.flatMap { archive.openers[$0.record] ?? [] })
        for host in active where host.identity.seat.seat > 1 && openers.contains(host.name) {
            for centre in centres { cutOff(host, from: centre, for: 12_000_000) }
        }
    }

    /// Sends the leader's keys to a late member, which then loses its power and must apply the destruction with its own
    /// keys. While the leader has its whole log, a new member joins, too. It must not apply the entries from before the
    /// destruction.
    func getKeysAgain(_ host: CentreHost) throws {
        guard !isHealing, let leader, leader !== host, let keys = leader.keys else { return }
        say("centre-\(host.id) gets the keys of centre-\(leader.id) again")
        try host.keys?.mergeAgain(from: keys)
        if leader.cut == 0, mix.logBytes > SystemMix.shortLog, centres.count < mix.voters + 2 {
            try change(.addLearner, leader)
        }
        try crash(host, restartAfter: 100_000, losesPower: true)
    }
}
