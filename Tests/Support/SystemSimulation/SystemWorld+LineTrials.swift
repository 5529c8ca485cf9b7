import Consensus
import Records
import Roles
import Simulation

/// Check that cards arrive during a fault, in seeds from `withDials` on. After the system has healed, one fault at a
/// time begins and stays. Each territory then stores a card, and the centre must acknowledge it within 15 seconds.
extension SystemWorld {
    enum LineTrial: CaseIterable {
        /// The turns of the leader stand still, and the other voters elect another.
        case stalledLeader
        /// Each territory reaches one follower, and no other node.
        case oneVoter
        /// The way between each territory and the leader works in one direction only.
        case oneDirection
    }

    private static let arrivalLimit = 15_000_000

    /// Returns false if no trial is left.
    func beginLineTrial() throws -> Bool {
        let count = isMixed ? 1 : LineTrial.allCases.count
        guard has(.lineTrials), lineTrials < count, let leader, let role = leader.role else { return false }
        let voters = members.filter { role.replica.committedMembership.voters.contains($0.id) }
        guard voters.count >= 3 else { return false }
        let trial = LineTrial.allCases[(Int(seed % 3) + lineTrials) % LineTrial.allCases.count]
        lineTrials += 1
        reach(.lineTrials)
        isInLineTrial = true
        say("the trial \(trial) begins: centre-\(leader.id) leads")
        var limit = Self.arrivalLimit
        for host in active {
            switch trial {
            case .stalledLeader: leader.pausedUntil = agenda.now + UInt64(limit) + 1_000
            case .oneDirection: _ = block(host, [leader], [chance.next(below: 2) == 0])
            case .oneVoter:
                let reached = chance.pick(voters.filter { $0 !== leader })
                _ = block(host, members.filter { $0 !== reached }, [true, false])
                // The promise is for three nodes. Each further address can cost one time limit.
                limit = Self.arrivalLimit + (members.count - 3) * Self.connectLimit
            }
            submitCard(at: host)
        }
        agenda.add(.lineTrialEnds(trial, active.map { ($0, $0.last + 1) }), after: limit)
        return true
    }

    /// Submits the next card. The access entry stands in for it at a territory that has used all its cards.
    private func submitCard(at host: TerritoryHost) {
        host.extraDocuments += host.submittedCount < papers(of: host).count - Self.cardsOfLastActs ? 1 : 0
        agenda.add(.work(host), after: 0)
        acts += 1
        let access = AccessEntry(officer: "clerk", action: "record.show", subjects: [], position: 0, block: nil)
        agenda.add(.giveTerritory(host, .access(Ticket(1 << 62 | acts), access)), after: 1)
    }

    private static let cardsOfLastActs = 8

    /// - Parameter due: index of the entry that each territory has stored when the fault began.
    func endLineTrial(_ trial: LineTrial, _ due: [(TerritoryHost, EntryIndex)]) throws {
        for (host, index) in due where host.role?.state.frontier ?? 0 < index {
            throw Violation("cards arrive", "\(host.label) has not delivered entry \(index) during the trial \(trial)")
        }
        say("the trial \(trial) ends")
        blocked = []
        isInLineTrial = false
        healingSince = agenda.now
    }
}
