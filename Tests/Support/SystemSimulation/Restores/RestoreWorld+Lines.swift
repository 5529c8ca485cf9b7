import CentreState
import Consensus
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

/// Executes the effects of the roles. A message arrives for the next turn of the other end.
extension RestoreWorld {
    // MARK: Centre

    func runCentreTurn() throws {
        guard let turn = try centre.turn(at: moment) else { return }
        turns += 1
        for effect in turn.immediateEffects { try perform(effect) }
        for effect in turn.effectsAfterCommit {
            switch effect {
            case .answer(let ticket, let given): outcomes[ticket.number] = given
            case .send(let session, let message): try send(message, on: session)
            case .opened: try centre.running.parts.leaves.advance(to: try centre.store.nextOwnLeaf())
            default: break
            }
        }
    }

    private func perform(_ effect: CentreTurn.ImmediateEffect) throws {
        let store = try centre.store
        switch effect {
        case .readDownlink(let session, let territory, let first, let maximumBytes):
            let items = try store.downlink(of: territory, from: first, maximumBytes: maximumBytes)
            centre.inbox.append(.downlinkRead(session, first: first, items: items))
        case .readDigest(let session, let author, let index):
            let digest = try store.digest(of: author, at: index)
            centre.inbox.append(.digestRead(session, author: author, index: index, digest: digest))
        case .readFormer(let session, let ask): centre.inbox.append(.formerRead(session, try store.former(ask)))
        case .drawElectionTicks(let range): centre.inbox.append(.electionTicks(range.lowerBound))
        case .send(let session, let message): try send(message, on: session)
        case .close(let session, _): if let territory = territory(on: session) { close(territory) }
        case .reseat(let session, let peer, let request): reseats.append((session, peer, request))
        case .certify(let author, let name, let key):
            centre.inbox.append(.submit(Ticket(nextNumber()), [.certified(author, name: name, key: key)]))
        case .damaged(let damage): throw Violation("no false alarm", "the centre believes its data lost: \(damage)")
        default: break
        }
    }

    /// Commits an act of the centre. Territories run no turn meanwhile.
    func commit(_ act: OwnAct) throws -> OwnOutcome {
        let ticket = nextNumber()
        centre.inbox.append(.submit(Ticket(ticket), [act]))
        for _ in 0..<100 {
            try runCentreTurn()
            if let outcome = outcomes.removeValue(forKey: ticket)?.first { return outcome }
            if centre.inbox.isEmpty { centre.inbox.append(.tick) }
        }
        throw Violation("callers", "the centre does not answer an act")
    }

    // MARK: Territory

    func runTurn(of territory: TerritoryMachine) throws {
        guard let turn = try territory.turn(at: moment) else { return }
        turns += 1
        for remark in turn.remarks { say("\(territory.label): \(remark)") }
        for effect in turn.immediateEffects { try perform(effect, territory) }
        for effect in turn.effectsAfterCommit { try release(effect, territory) }
        if try territory.running.reseating.wantsRestart { try restart(territory) }
    }

    private func perform(_ effect: TerritoryTurn.ImmediateEffect, _ territory: TerritoryMachine) throws {
        let process = try territory.running
        switch effect {
        case .dial(let pause): territory.dialAt = now + min(pause.lowerBound, 2_000) * 1000
        case .drawSeed: territory.inbox.append(.seed(try process.reseating.seed(for: process.parts.store)))
        case .moveQuarantined:
            guard let moved = try process.parts.moving.next(after: process.role.state.last) else { return }
            territory.inbox.insert(moved, at: 0)
        case .probeSpace, .answered, .call: break
        }
    }

    private func release(_ effect: TerritoryTurn.EffectAfterCommit, _ territory: TerritoryMachine) throws {
        let process = try territory.running
        let store = process.parts.store
        switch effect {
        case .answer(let ticket, let given):
            let copy = process.role.pairing?.phase == .paired ? partner(of: territory) : nil
            persons.answered(ticket, given, on: [territory, copy].compactMap(\.self))
        case .send(let session, let message):
            if territory.session == session, try admits(message, of: territory) {
                centre.inbox.append(.received(session, message))
            }
        case .readLog(let session, let first, let maximumBytes):
            let entries = try store.readLog(from: first, maximumBytes: maximumBytes)
            territory.inbox.append(.logRead(session, first: first, entries: entries))
        case .readDigest(let session, let index):
            if let digest = try store.digest(at: index) { territory.inbox.append(.digestRead(session, digest)) }
        case .readCopy(let read): territory.inbox.append(try store.read(read))
        case .readReceivedNumbers(let session, let index):
            territory.inbox.append(.receivedNumbersRead(session, try store.told(after: index)))
        case .close(let session, _): if territory.session == session { close(territory) }
        case .reseated(let answer): try process.reseating.reseat(answer, store)
        case .restartProcess: process.reseating.reopen()
        case .partner(let effect): try release(effect, territory)
        case .recorded, .carried, .startDecided: break
        }
    }

    // MARK: Lines

    private func territory(on session: Session) -> TerritoryMachine? { territories.first { $0.session == session } }

    private func send(_ message: UplinkMessage, on session: Session) throws {
        guard let territory = territory(on: session) else { return }
        var message = message
        if hasPartners, case .logs(let logs) = message {
            message = .logs(try centre.running.parts.keys.addingKeys(to: logs))
        }
        if case .downlink(var downlink) = message {
            downlink.checkpoint = try checkpoints.issue()
            message = .downlink(downlink)
        }
        if case .welcome = message { territory.refusal = nil }
        if case .refused(let refusal) = message, refusal.code.isLasting { territory.refusal = refusal.reason }
        territory.inbox.append(.received(session, message))
    }

    func close(_ territory: TerritoryMachine) {
        guard let session = territory.session else { return }
        territory.session = nil
        territory.inbox.append(.linkDown(session))
        centre.inbox.append(.linkDown(session))
    }

    func dial(_ territory: TerritoryMachine) throws {
        territory.dialAt = nil
        guard !territory.isCutOff, let held = try shakeHands(territory) else {
            territory.inbox.append(.called(.failed))
            if try territory.running.reseating.wantsRestart { try restart(territory) }
            return
        }
        let session = Session(nextNumber())
        territory.session = session
        territory.inbox.append(.linkUp(session))
        let peer = CentrePeer(name: held.name.name, territory: held.name.place, key: held.keyDigest)
        centre.inbox.append(.linkUp(session, peer, pass: SystemRandom.bytes(16)))
    }

    /// Compares the certificates of both ends, as TLS does. A node of an earlier authority gets its next certificate.
    ///
    /// - Returns: certificate of the territory's node; nil if it gets no line now.
    private func shakeHands(_ territory: TerritoryMachine) throws -> PeerCertificate? {
        let (there, here) = (try centre.running, try territory.running)
        let held = try here.own.identity.certificate
        let trusted = try here.own.identity.authorityKeys(after: there.own.identity.successions)
        guard trusted.contains(try X509File(der: there.authority.certificate).signer) else {
            territory.refusal = "it does not trust the centre's authority"
            return nil
        }
        if there.authority.hasSigned(held) { return held }
        let copy: KeyringCopy
        do {
            copy = try NextCertificates(
                own: there.own, authority: there.authority, keys: there.parts.keys, awaitsKeys: false
            ).successor(of: held)
        } catch {
            territory.refusal = "\(error)"
            return nil
        }
        say("\(territory.label) follows the new authority")
        if try here.reseating.follow(copy, here.own) { here.reseating.reopen() }
        return nil
    }
}
