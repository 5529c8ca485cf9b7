import Consensus
import Roles
import Simulation

/// Faults of single nodes of the centre in seeds from `withAllEvents` on.
extension SystemWorld {
    // MARK: - A restored directory

    /// Restores a voter's directory from its copy. The copy lacks promises that the node made later, so the node must
    /// not vote again. This counts as a lost disk, and happens only if the other voters are a quorum without the node.
    func putBack(_ host: CentreHost) throws {
        guard canLose(host), try host.putBack() else { return }
        host.isRestored = true
        reach(.rareEvents)
        say("centre-\(host.id) is put back")
        breakLines { $0.centre === host }
        agenda.add(.startCentre(host), after: chance.next(in: 1_000...500_000))
    }

    func refuseToStart(_ host: CentreHost, because reason: String) {
        say("centre-\(host.id) finds that \(reason), and does not start")
        host.isRetired = true
    }

    /// The operator removes nodes that do not start from the group.
    func removeCopied() {
        guard hasAllEvents, let leader, let group = leader.role?.replica.committedMembership, !group.isJoint,
            let host = centres.first(where: { $0.isRetired && group.isMember($0.id) })
        else { return }
        nextChange += 1
        give(.change(Ticket(nextChange), [.remove(host.id)]), to: leader)
    }

    // MARK: - A copy of the store between two leads

    /// Lets all work in progress finish. Then a new node joins, which needs a copy of the store.
    func prepareQuietJoin() {
        // With a long log, the new node needs no copy.
        guard !hasCases || mix.logBytes == SystemMix.shortLog else { return }
        let pause = 15_000_000
        quietUntil = agenda.now + UInt64(pause)
        for territory in active {
            for centre in centres { cutOff(territory, from: centre, for: pause) }
        }
        agenda.add(.joinBetweenLeads, after: 3_000_000)
    }

    func joinBetweenLeads() throws {
        guard !isHealing, let leader else { return }
        let count = centres.count
        try change(.addLearner, leader)
        if centres.count > count { pausedFollower = centres.last?.id }
    }

    /// Pauses a node. The node reads all messages of that time in one turn afterwards.
    func pause(_ id: ReplicaID) {
        guard !isHealing, let host = centres.first(where: { $0.id == id }), host.pausedUntil < agenda.now else {
            return
        }
        host.pausedUntil = agenda.now + 8_000_000
    }

    /// Moves the lead to another node after the paused follower has received the whole copy.
    func transferLead(from host: CentreHost) {
        pausedFollower = nil
        reach(.rareEvents)
        if hasCases { quietUntil = min(quietUntil, agenda.now + 3_000_000) }
        nextChange += 1
        let transfer = CentreInput.transfer(Ticket(nextChange), to: nil)
        agenda.add(.giveCentre(host, run: host.run, transfer), after: 500_000)
    }
}
