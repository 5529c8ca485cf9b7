import CentreState
import Consensus
import Foundation
import Records
import Roles
import Simulation
import Storage
import StoreBase
import TerritoryShard
import Uplink

/// Executes the effects of the roles, and carries messages between nodes.
extension SystemWorld {
    // MARK: - Centre

    func perform(_ effect: CentreTurn.ImmediateEffect, _ host: CentreHost) throws {
        switch effect {
        case .sendPeer(let message): send(message)
        case .readDownlink, .readDigest, .loadLog, .readFormer:
            agenda.add(.readCentre(host, run: host.run, effect), after: chance.next(in: 0...mix.turn))
        case .snapshotNeeded(let peer): try copyNeeded(of: host, by: peer)
        case .drawElectionTicks(let range): give(.electionTicks(chance.next(in: range)), to: host)
        case .send(let session, let message): try send(message, on: session, isUpward: false)
        case .close(let session, let reason):
            sessions.isClosed(session, because: reason, now: now)
            closeAtCentre(session)
        case .became(let standing):
            if standing.role == .leader { say("centre-\(host.id) leads term \(standing.term)") }
            if standing.role != .leader, host.offers.stepDown(now: instant) { give(.holdLog(false), to: host) }
        case .damaged(let damage):
            throw Violation("no false alarm", "centre-\(host.id) believes its data lost: \(damage)")
        case .prepare(let mark, let payload):
            // A seed prepares all batches here, in order, or all of them when they are applied.
            if mix.preparesEarly { host.prepare(mark, payload) }
        case .reseat(let session, let peer, let question):
            if hasSecondSeats, let line = lines[session] { try sessions.isGiven(question.author, to: line, in: self) }
            reseat(session, peer, question, at: host)
        case .question, .membership, .refusedPeer, .committed, .certify, .logRefused: break
        }
    }

    func read(_ effect: CentreTurn.ImmediateEffect, _ host: CentreHost) throws {
        guard let store = host.store, let log = host.log else { return }
        switch effect {
        case .readDownlink(let session, let territory, let first, let maximumBytes):
            let items = try store.downlink(of: territory, from: first, maximumBytes: min(maximumBytes, mix.batchBytes))
            try downlinks.read(territory, first: first, items)
            give(.downlinkRead(session, first: first, items: items), to: host)
        case .readDigest(let session, let author, let index):
            let digest = try store.digest(of: author, at: index)
            give(.digestRead(session, author: author, index: index, digest: digest), to: host)
        case .loadLog(let load):
            let entries = try log.entries(from: load.first, through: load.last, costLimit: load.costLimit)
            give(.loaded(to: load.to, entries: entries), to: host)
        case .readFormer(let session, let ask): give(.formerRead(session, try store.former(ask)), to: host)
        default: break
        }
    }

    func release(_ effect: CentreTurn.EffectAfterCommit, _ host: CentreHost) throws {
        switch effect {
        case .answer(let ticket, let outcomes):
            callers.isAnswered(ticket.number)
            try answered(ticket, outcomes, by: host)
        case .send(let session, let message): try send(message, on: session, isUpward: false)
        case .carried(let ticket, let outcome):
            callers.isAnswered(ticket.number)
            try answered(ticket, outcome, by: host)
        case .readable(let ticket, _), .changed(let ticket, _): callers.isAnswered(ticket.number)
        case .opened: break
        }
    }

    // MARK: - Copies of the store for followers, in seeds before `withAllEvents`

    private func copyNeeded(of host: CentreHost, by peer: ReplicaID) throws {
        guard let store = host.store else { return }
        guard !hasAllEvents else { return copyIsNeeded(by: peer, from: host) }
        if let held = host.copies[peer] {
            // A copy that has not arrived yet is enough. If the follower asks again after it arrived, it gets another.
            guard held.hasArrived else { return }
            host.copies.removeValue(forKey: peer)?.disk.remove()
        }
        give(.holdLog(true), to: host)
        let disk = try DiskImage.make("copy")
        let applied = try store.copy(to: disk.file(CentreHost.file))
        guard let head = host.role?.replica.snapshotHead(at: applied) else {
            disk.remove()
            return give(.snapshotFailed(to: peer), to: host)
        }
        host.copies[peer] = SentCopy(disk: disk, head: head)
        say("centre-\(host.id) copies its store as of \(applied) for centre-\(peer)")
        agenda.add(.copyArrives(host, run: host.run, to: peer), after: chance.next(in: 50_000...3_000_000))
    }

    func copyArrives(from host: CentreHost, to peer: ReplicaID) throws {
        guard let copy = host.copies[peer] else { return }
        guard let follower = centres.first(where: { $0.id == peer }), follower.isUp,
            !cutPeers.contains(Self.line(Int(host.id.number), Int(peer.number)))
        else {
            give(.snapshotFailed(to: peer), to: host)
            return endCopy(host, to: peer)
        }
        if let keys = host.keys { try follower.keys?.merge(from: keys) }
        try follower.stage(Data(contentsOf: URL(fileURLWithPath: copy.disk.file(CentreHost.file))), copy.head)
        host.copies[peer]?.hasArrived = true
        give(.snapshotReady(to: peer, copy.head), to: host)
        agenda.add(.copyEnds(host, run: host.run, to: peer, tries: 0), after: 1_000_000)
    }

    /// Holds the log until the follower has caught up. Repeats the head of the copy, as `SnapshotSender` does, for a
    /// follower that has restarted with the copy. A follower that does not catch up gets another copy.
    func copyEnds(_ host: CentreHost, to peer: ReplicaID, _ tries: Int) {
        guard let copy = host.copies[peer], copy.hasArrived else { return }
        if host.role?.isCaughtUp(peer) == true { return endCopy(host, to: peer) }
        guard tries < 8 else {
            give(.snapshotFailed(to: peer), to: host)
            return endCopy(host, to: peer)
        }
        give(.snapshotReady(to: peer, copy.head), to: host)
        agenda.add(.copyEnds(host, run: host.run, to: peer, tries: tries + 1), after: 1_000_000)
    }

    private func endCopy(_ host: CentreHost, to peer: ReplicaID) {
        host.copies.removeValue(forKey: peer)?.disk.remove()
        if host.copies.isEmpty { give(.holdLog(false), to: host) }
    }

    // MARK: - Territory

    func perform(_ effect: TerritoryTurn.ImmediateEffect, _ host: TerritoryHost) throws {
        switch effect {
        case .dial(let range):
            let pause = chance.next(in: Int(range.lowerBound)...Int(range.upperBound))
            agenda.add(.dial(host, run: host.run), after: pause * 1000)
        case .call(let call): begin(call, from: host)
        case .probeSpace: give(.space(agenda.now >= host.fullUntil), to: host)
        case .drawSeed: drawSeed(host)
        case .moveQuarantined: try host.moveQuarantined()
        case .answered: break
        }
    }

    func release(_ effect: TerritoryTurn.EffectAfterCommit, _ host: TerritoryHost) throws {
        switch effect {
        case .answer(let ticket, let outcomes):
            callers.isAnswered(ticket.number)
            paired.isAnswered(ticket)
            try oracle.answered(ticket, outcomes, by: host, centres: centres)
            try paired.answered(outcomes, by: host, archive)
            count(.refusedAlone, if: host.partnerSettings?.requiresCopy == true && host.role?.pairing?.phase == .alone)
        case .send(let session, let message): try send(message, on: session, isUpward: true)
        case .readLog, .readDigest, .readCopy:
            agenda.add(.readTerritory(host, run: host.run, effect), after: chance.next(in: 0...mix.turn))
        case .close(let session, _): close(session)
        case .reseated(let answer): try seated(host, answer)
        case .restartProcess: scheduleRestart(host)
        case .recorded(let ticket, _):
            paired.isAnswered(ticket)
            callers.isAnswered(ticket.number)
            try recorded(ticket, at: host)
        case .carried(let ticket, let outcome):
            callers.isAnswered(ticket.number)
            try host.took(ticket, outcome)
        case .startDecided: host.erasure.isSettled = true
        case .partner(let effect): release(effect, host)
        case .readReceivedNumbers: break
        }
    }

    func read(_ effect: TerritoryTurn.EffectAfterCommit, _ host: TerritoryHost) throws {
        guard let store = host.store else { return }
        switch effect {
        case .readLog(let session, let first, let maximumBytes):
            let entries = try store.readLog(from: first, maximumBytes: min(maximumBytes, mix.batchBytes))
            give(.logRead(session, first: first, entries: entries), to: host)
        case .readCopy(let read): give(try store.read(read), to: host)
        case .readDigest(let session, let index):
            if let digest = try store.digest(at: index) { give(.digestRead(session, digest), to: host) }
        default: break
        }
    }

    // MARK: - Lines of territories

    func carries(_ line: Line) -> Bool {
        line.isUp && line.runs.territory == line.territory.run && line.runs.centre == line.centre.run
            && line.territory.isUp && line.centre.isUp
    }

    func send(_ message: UplinkMessage, on session: Session, isUpward: Bool) throws {
        try seatedByStick(session, message)
        guard let line = lines[session], line.isUp, let message = try completed(message, on: line) else { return }
        if case .carried(let piece) = message { countDelivery(piece, by: line.territory) }
        if case .downlink(let downlink) = message { try downlinks.sent(line.territory.name, downlink) }
        if isUpward {
            if case .hello(let hello) = message { line.hello = hello }
            if case .reseat(let reseat) = message { try passes.asks(reseat, line.territory) }
            try passes.speaks(message, on: line)
        } else {
            try passes.leaves(message, on: line)
            try FrontiersOwn.leaves(message, on: line)
        }
        if hasSecondSeats { try sessions.isSent(message, on: line, in: self) }
        if case .reseated(let answer) = message, archive.last(of: answer.author) > 0 {
            throw Violation(
                "seats", "\(line.territory.label) is assigned author \(answer.author), whose log has entries")
        }
        // A cut line either holds its messages and delivers them in order once it is mended, or becomes half open and
        // drops them. Only missing keep-alives reveal a half-open line.
        if line.isStuck || loses(line, isUpward: isUpward) { return }
        if cutLines.contains(Self.line(line.territory.number, Int(line.door.id.number))) {
            if line.held.isEmpty, chance.next(below: 2) == 0 { line.isStuck = true }
            return line.held.append((message, isUpward))
        }
        deliver(message, on: line, isUpward: isUpward)
    }

    /// Adds the keys to the centre's list of a territory's other logs. Older ranges without partners send no such list,
    /// so that they keep the events that they had.
    private func completed(_ message: UplinkMessage, on line: Line) throws -> UplinkMessage? {
        guard case .logs(let logs) = message else { return message }
        return hasPartners || isMixed ? try line.centre.keys.map { .logs(try $0.addingKeys(to: logs)) } : nil
    }

    /// Delivers the messages that mended lines have held.
    func mend(_ isMeant: (Line) -> Bool) {
        for line in lines.values.sorted(by: { $0.session.number < $1.session.number }) where isMeant(line) {
            let held = line.isStuck ? [] : line.held
            line.held = []
            for (message, isUpward) in held { deliver(message, on: line, isUpward: isUpward) }
        }
    }

    private func deliver(_ message: UplinkMessage, on line: Line, isUpward: Bool) {
        let arrival = agenda.now + UInt64(chance.next(in: mix.delay))
        if isUpward {
            line.arrival.up = max(line.arrival.up, arrival)
            agenda.add(.toCentre(line, message), after: Int(line.arrival.up - agenda.now))
        } else {
            line.arrival.down = max(line.arrival.down, arrival)
            agenda.add(.toTerritory(line, message), after: Int(line.arrival.down - agenda.now))
        }
    }

    func close(_ session: Session) {
        guard let line = lines[session] else { return }
        // Messages that were sent earlier still arrive. Then the other end sees the close.
        let last = max(line.arrival.up, line.arrival.down, agenda.now)
        agenda.add(.lineDown(line), after: Int(last - agenda.now) + 1_000)
    }

    func lineDown(_ line: Line) {
        guard line.isUp else { return }
        line.isUp = false
        lines[line.session] = nil
        if line.runs.territory == line.territory.run { give(.linkDown(line.session), to: line.territory) }
        if line.runs.centre == line.centre.run { give(.linkDown(line.session), to: line.centre) }
    }

    /// Breaks the lines that match, each after a random delay.
    func breakLines(where isMeant: (Line) -> Bool) {
        for line in lines.values.sorted(by: { $0.session.number < $1.session.number }) where isMeant(line) {
            agenda.add(.lineDown(line), after: chance.next(in: 1_000...500_000))
        }
    }

    // MARK: - Lines between the nodes of the centre

    func send(_ message: RaftMessage) {
        guard !cutPeers.contains(Self.line(Int(message.from.number), Int(message.to.number))) else { return }
        if !isHealing {
            if chance.chance(perMille: mix.lossPerMille) { return }
            if chance.chance(perMille: mix.duplicatePerMille) {
                agenda.add(.peer(message), after: chance.next(in: mix.delay) * 3)
            }
        }
        agenda.add(.peer(message), after: chance.next(in: mix.delay))
    }

    func arrives(_ message: RaftMessage) throws {
        guard let host = centres.first(where: { $0.id == message.to }) else { return }
        if case .append(let append) = message.body, try lacksKeys(host, before: append.previous.index) { return }
        // The message refers to a copy of the store that this node does not have.
        if case .snapshot(let head) = message.body, head.mark.index > host.role?.applied ?? 0, host.staged != head {
            return
        }
        give(.peer(message), to: host)
    }
}
