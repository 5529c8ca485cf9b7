import CentreState
import Consensus
import Foundation
import Roles
import Simulation
import Vault
import Wire

/// Copies of the store for followers that need more than the log holds, in seeds from `withAllEvents` on.
///
/// `SnapshotOffers` and `HeldSnapshot` decide, as in a real node. This extension replaces the files and connections of
/// `SnapshotSender` and `SnapshotReceiver`.
extension SystemWorld {
    /// Start of the virtual clock. Only the time since this instant matters.
    static let origin = ContinuousClock.now

    var instant: ContinuousClock.Instant { Self.origin + .microseconds(Int64(agenda.now)) }

    /// The first seed whose centre has disks of limited size. Earlier seeds keep the events that they had.
    package static let withSmallDisks: UInt64 = 8_000_000_000

    /// Draws the space that other programs leave on the disk of a starting node: for no copy of its store, for one or
    /// for several. In earlier seeds, and while the system heals, there is always enough.
    func drawRoom(of host: CentreHost) {
        guard has(.smallDisks), !isHealing else { return host.room = nil }
        let sizes: [UInt64?] = [nil, 0, 1, 4, 16]
        host.room = chance.pick(sizes).map { $0 * host.storeBytes }
    }

    // MARK: The leader's side

    /// Notes that a follower needs a copy.
    func copyIsNeeded(by peer: ReplicaID, from host: CentreHost) {
        if peer == pausedFollower { pause(peer) }
        host.offers.needed(by: peer)
    }

    /// Executes due duties, as `StoreRepair.maintainSnapshots` does a few times a second.
    func maintainSnapshots(_ host: CentreHost) {
        guard hasAllEvents, let role = host.role else { return }
        guard role.isLeader else {
            if host.offers.isOld(now: instant) {
                host.removeCopy()
                give(.holdLog(false), to: host)
            }
            return
        }
        // As `SnapshotSender.removeOutdated` does.
        if let copy = host.offers.copy, role.replica.snapshotHead(at: copy.head.mark.index) != copy.head,
            host.offers.outdated(copy)
        {
            host.removeCopy()
        }
        let group = role.replica.committedMembership
        let duties = host.offers.tick(now: instant, isCaughtUp: role.isCaughtUp, isRetired: group.isRetired)
        carryOut(duties, host)
    }

    private func carryOut(_ duties: [SnapshotOffers.Duty], _ host: CentreHost) {
        for duty in duties {
            switch duty {
            case .offer(let copy, let peer): post(.copyOffered(copy), from: host, to: peer)
            case .provide: agenda.add(.provideCopy(host, run: host.run), after: chance.next(in: 0...100_000))
            case .remove:
                host.removeCopy()
                give(.holdLog(false), to: host)
            }
        }
    }

    /// Offers the present copy if the log still continues from it. Otherwise makes a new copy.
    func provideCopy(_ host: CentreHost) throws {
        guard let store = host.store, let replica = host.role?.replica else { return }
        if let copy = host.offers.copy, replica.snapshotHead(at: copy.head.mark.index) == copy.head {
            give(.holdLog(true, from: copy.head.mark.index), to: host)
            return carryOut(host.offers.made(copy, now: instant), host)
        }
        host.offers.begin()
        host.removeCopy()
        guard agenda.now >= host.fullUntil else { return copyFails(host, "the disk is full") }
        reach(.smallDisks, if: !host.hasRoomForCopy)
        guard host.hasRoomForCopy else { return copyFails(host, "the disk has no room for it") }
        give(.holdLog(true), to: host)
        let disk = try DiskImage.make("copy")
        host.copy = disk
        let applied = try store.copy(to: disk.file(CentreHost.file))
        if let room = host.room, disk.bytes(CentreHost.file) > room {
            throw Violation("room on the disk", "centre-\(host.id) has filled its disk with a copy of its store")
        }
        say("centre-\(host.id) copies its store as of \(applied)")
        agenda.add(.copyMade(host, run: host.run, applied), after: chance.next(in: 10_000...2_000_000))
    }

    func copyIsMade(_ host: CentreHost, as applied: LogIndex) throws {
        guard let disk = host.copy, let replica = host.role?.replica else { return }
        guard agenda.now >= host.fullUntil else { return copyFails(host, "the disk is full") }
        guard let head = replica.snapshotHead(at: applied) else {
            return copyFails(host, "the log no longer reaches back to the copy")
        }
        let bytes = try Data(contentsOf: URL(fileURLWithPath: disk.file(CentreHost.file)))
        let copy = StoreSnapshot(head: head, bytes: UInt64(bytes.count), digest: Digest.of(Array(bytes)))
        carryOut(host.offers.made(copy, now: instant), host)
    }

    private func copyFails(_ host: CentreHost, _ reason: String) {
        say("centre-\(host.id) has no copy of its store: \(reason)")
        host.removeCopy()
        give(.holdLog(false), to: host)
        _ = host.offers.failed(reason, now: instant)
    }

    // MARK: Messages about copies

    private func post(_ message: PeerMessage, from host: CentreHost, to peer: ReplicaID) {
        guard !cutPeers.contains(Self.line(Int(host.id.number), Int(peer.number))) else { return }
        agenda.add(.copyMessage(message, from: host.id, to: peer), after: chance.next(in: mix.delay))
    }

    /// Repeats the offer of a copy after two nodes have connected again.
    func offerAgain(_ host: CentreHost, to peer: CentreHost) {
        if !host.offers.serves(peer.id) { give(.snapshotFailed(to: peer.id), to: host) }
        carryOut(host.offers.offerAgain(to: peer.id, now: instant), host)
    }

    func arrives(_ message: PeerMessage, from peer: ReplicaID, to id: ReplicaID) throws {
        guard let host = centres.first(where: { $0.id == id }), let role = host.role else { return }
        switch message {
        case .copyOffered(let held) where role.isLeader:
            guard role.replica.snapshotHead(at: held.head.mark.index) == held.head else {
                return carryOut(host.offers.offerAgain(to: peer, now: instant), host)
            }
            give(.holdLog(true, from: held.head.mark.index), to: host)
            host.offers.holds(held, peer, now: instant)
            give(.snapshotReady(to: peer, held.head), to: host)
        case .copyOffered(let offer) where offer.head.mark.index <= role.applied:
            post(.copyStaged(digest: offer.digest), from: host, to: peer)
        case .copyOffered(let offer) where try lacksKeys(host, before: offer.head.mark.index): break
        case .copyOffered(let offer): try isOffered(offer, by: peer, to: host)
        case .copyWanted(let digest, let offset): try sendPart(of: digest, from: offset, by: host, to: peer)
        case .copyPart(let digest, let offset, let bytes): try takes(bytes, at: offset, of: digest, from: peer, host)
        case .copyStaged(let digest):
            if let head = host.offers.staged(digest, by: peer, now: instant) {
                give(.snapshotReady(to: peer, head), to: host)
                if peer == pausedFollower { transferLead(from: host) }
            }
        case .copyGone(let digest): if host.inHand.wanted?.copy.digest == digest { host.inHand.forget() }
        case .state, .keys, .keysKept, .keysWanted, .refused: break
        }
    }

    /// Sends a third of the copy, from an offset on.
    private func sendPart(of digest: Digest, from offset: UInt64, by host: CentreHost, to peer: ReplicaID) throws {
        guard host.offers.wanted(digest, offset: offset, by: peer, now: instant), let disk = host.copy else {
            return post(.copyGone(digest: digest), from: host, to: peer)
        }
        let bytes = try Data(contentsOf: URL(fileURLWithPath: disk.file(CentreHost.file)))
        let part = bytes.dropFirst(Int(offset)).prefix(bytes.count / 3 + 1)
        post(.copyPart(digest: digest, offset: offset, bytes: Array(part)), from: host, to: peer)
    }

    // MARK: The follower's side

    private func isOffered(_ copy: StoreSnapshot, by peer: ReplicaID, to host: CentreHost) throws {
        switch host.inHand.answer(to: copy, of: peer, now: instant) {
        case .staged: post(.copyStaged(digest: copy.digest), from: host, to: peer)
        case .another(let held): post(.copyOffered(held), from: host, to: peer)
        case .wait: break
        case .fetch:
            // A copy never contains keys. The node must have them before it uses the copy.
            guard agenda.now >= host.fullUntil, let keys = centres.first(where: { $0.id == peer })?.keys else { return }
            try host.keys?.merge(from: keys)
            host.inHand.begin(copy, from: peer, now: instant)
            (host.incoming, host.staged) = ([], nil)
            post(.copyWanted(digest: copy.digest, offset: 0), from: host, to: peer)
        }
    }

    private func takes(
        _ bytes: [UInt8], at offset: UInt64, of digest: Digest, from peer: ReplicaID, _ host: CentreHost
    ) throws {
        guard let wanted = host.inHand.wanted, wanted.from == peer, wanted.copy.digest == digest,
            offset == UInt64(host.incoming.count), !bytes.isEmpty
        else { return }
        host.incoming += bytes
        host.inHand.partReceived(now: instant)
        let held = UInt64(host.incoming.count)
        guard held == wanted.copy.bytes else {
            return post(.copyWanted(digest: digest, offset: held), from: host, to: peer)
        }
        guard Digest.of(host.incoming) == digest else {
            throw Violation("copies", "centre-\(host.id) has a copy that is not what centre-\(peer) offered")
        }
        try host.stage(Data(host.incoming), wanted.copy.head)
        host.inHand.finish(wanted.copy)
        post(.copyStaged(digest: digest), from: host, to: peer)
        if let leader = host.inHand.leader, leader != peer { post(.copyOffered(wanted.copy), from: host, to: leader) }
    }
}
