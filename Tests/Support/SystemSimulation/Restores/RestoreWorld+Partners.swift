import CentreState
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
import Wire

/// Two nodes of one territory, in seeds of `restoresWithPartners`: new keys, and the loss of a node and of the centre.
extension RestoreWorld {
    func partner(of machine: TerritoryMachine) -> TerritoryMachine? {
        territories.first { $0 !== machine && $0.territory == machine.territory }
    }

    func joinPartners() throws {
        for _ in 0..<2 { try joinPartner(replacing: nil) }
    }

    private func joinPartner(replacing former: AuthorNumber?) throws {
        let machine = try join(Papers.territories[0], replacing: former)
        machine.partnerSettings = PartnerSettings(dials: true)
        territories.append(machine)
        try machine.start()
    }

    /// Returns what a node with a partner still lacks, or nil.
    func missingToPairing(_ machine: TerritoryMachine) throws -> String? {
        guard hasPartners else { return nil }
        let (role, seats) = (try machine.running.role, try centre.store.seats())
        for seat in seats where seat.author != role.seat.author {
            let held = role.state.formers.first { $0.author == seat.author }?.held
            if held != seat.frontier { return "\(machine.label) has \(held ?? 0) entries of \(seat.name)" }
        }
        guard partner(of: machine) != nil, role.pairing?.phase != .paired else { return nil }
        return "\(machine.label) is not paired: \(role.pairing?.reason ?? "no reason")"
    }

    // MARK: The link

    func release(_ effect: PartnerEffect, _ machine: TerritoryMachine) throws {
        switch effect {
        case .call:
            guard let other = partner(of: machine), machine.partnerSession == nil, !arePartnersCutOff else {
                return machine.inbox.append(.partner(.callFailed("no answer")))
            }
            let session = Session(nextNumber())
            for (one, peer) in [(machine, other), (other, machine)] {
                let key = try peer.running.own.identity.certificate.keyDigest
                one.partnerSession = session
                one.inbox.append(.partner(.up(session, key: key, isDialled: one === machine)))
            }
        case .send(let session, let message):
            guard machine.partnerSession == session else { return }
            partner(of: machine)?.inbox.append(.partner(.received(session, message)))
        case .close(let session, _): if machine.partnerSession == session { closePartnerLink(of: machine) }
        case .read(let session, let index, let maximumBytes):
            let store = try machine.running.parts.store
            machine.inbox.append(.partner(try store.partnerRead(session, after: index, maximumBytes: maximumBytes)))
        }
    }

    func closePartnerLink(of machine: TerritoryMachine) {
        guard let session = machine.partnerSession else { return }
        for one in territories where one.partnerSession == session {
            one.partnerSession = nil
            one.inbox.append(.partner(.down(session)))
        }
    }

    // MARK: Steps

    /// Registers without a line, and loses the node at any moment of that. The survivor must deliver its cards.
    func losePartner(_ lost: TerritoryMachine, _ dice: inout SplitMix) throws {
        try rest()
        for machine in territories { cutLine(of: machine) }
        for machine in territories { try register(at: machine, &dice) }
        for _ in 0..<dice.next(below: 4) { try passTick() }
        try replace(try lose(lost))
    }

    /// Replaces the authority while one node has no line. That node stores the other's cards without their keys, and
    /// can be the only one that is left with them.
    func giveNewKeys(to renewed: TerritoryMachine, _ dice: inout SplitMix) throws {
        try rest()
        guard let late = partner(of: renewed), try centre.law.authority.next <= 4 else { return }
        cutLine(of: late)
        let before = try renewed.running.own.identity.replacements
        try replaceAuthority()
        try pass(until: "\(renewed.label) is paired with new keys") {
            try renewed.running.own.identity.replacements > before
                && territories.allSatisfy { try $0.running.role.pairing?.phase == .paired }
                && renewed.running.role.registrationStop == nil
        }
        cutLine(of: renewed)
        for machine in territories { try register(at: machine, &dice) }
        for _ in 0..<4 { try passTick() }
        try requireUnread(at: renewed, isExpected: false)
        try requireUnread(at: late, isExpected: true)
        if dice.next(below: 2) == 0 { try replace(try lose(renewed)) }
    }

    /// A node without the new keys must say that they are missing, and report no damage.
    private func requireUnread(at machine: TerritoryMachine, isExpected: Bool) throws {
        let process = try machine.running
        let parts = process.parts
        let unread = try ShardBlocks(
            in: parts.store, opener: parts.opener, keyring: process.files.keyring, law: parts.law.current
        ).census().unread
        guard (unread.count > 0) == isExpected, unread.examples.allSatisfy({ $0.hasSuffix("its key is missing") })
        else { throw Violation("keys", "\(machine.label) cannot read \(unread.count) entries: \(unread.list)") }
        if isExpected { say("\(machine.label) has cards without their new keys") }
    }

    /// Restores the centre from before the last cards of both nodes. Only one node is left to report their numbers.
    func losePartnerAndCentre(_ lost: TerritoryMachine, _ dice: inout SplitMix) throws {
        try rest()
        centre.shelf = BackupShelf(data: "\(folder)/centre-data-\(nextNumber())")
        try backUp(centre, withKeys: true, keep: nil)
        for machine in territories { try register(at: machine, &dice) }
        try rest()
        let numbers = try persons.numbers(at: centre.store)
        let author = try lose(lost)
        try restore(centre, &dice)
        try rest()
        guard try persons.numbers(at: centre.store) == numbers else {
            throw Violation("numbers", "the recovered centre has other confirmed numbers than people were given")
        }
        say("the survivor has brought back the numbers of both logs")
        try replace(author)
    }

    func cutLine(of machine: TerritoryMachine) {
        machine.isCutOff = true
        close(machine)
    }

    /// Returns the author of the lost node.
    private func lose(_ machine: TerritoryMachine) throws -> AuthorNumber {
        say("\(machine.label) is lost for good")
        let author = try machine.running.role.seat.author
        try stop(machine)
        territories.removeAll { $0 === machine }
        try persons.noteLoss(centre, territories)
        return author
    }

    /// Joins a new partner after the survivor has delivered the lost one's log.
    private func replace(_ author: AuthorNumber) throws {
        try rest()
        try joinPartner(replacing: author)
        try rest()
    }

    private func pass(until goal: String, _ isReached: () throws -> Bool) throws {
        for _ in 0..<600 {
            try passTick()
            if try isReached() { return }
        }
        throw Violation("liveness", "not reached: \(goal)")
    }
}
