import Consensus
import Roles
import Testing
import Vault
import Wire

/// Snapshots at a follower during a change of leader. Each leader has a snapshot of the same store.
struct HeldSnapshotTests {
    private static func copy(_ index: UInt64) -> StoreSnapshot {
        StoreSnapshot(
            head: SnapshotHead(
                mark: LogPosition(index: LogIndex(index), term: 1), membership: Membership(voters: [1, 2, 3])),
            bytes: 10_000_000, digest: Digest.of([UInt8(index)]))
    }

    private let first = copy(7)
    private let second = copy(9)
    private let now = ContinuousClock.now

    @Test func aSnapshotIsFetchedToItsEndAfterAChangeOfLeader() {
        var hand = HeldSnapshot()
        #expect(hand.answer(to: first, of: 1, now: now) == .fetch)
        hand.begin(first, from: 1, now: now)
        #expect(hand.answer(to: first, of: 1, now: now) == .wait)
        #expect(hand.answer(to: second, of: 2, now: now + .seconds(2)) == .wait)
        hand.partReceived(now: now + .seconds(4))
        #expect(hand.answer(to: second, of: 2, now: now + .seconds(6)) == .wait)
        #expect(hand.wanted?.copy == first && hand.wanted?.from == 1)
        hand.finish(first)
        #expect(hand.leader == 2, "the new leader must learn of the copy")
    }

    @Test func theNextOfferIsAcceptedIfNoPartsArrive() {
        var hand = HeldSnapshot()
        hand.begin(first, from: 1, now: now)
        #expect(hand.answer(to: second, of: 2, now: now + HeldSnapshot.patience) == .fetch)
    }

    @Test func aFollowerFirstOffersItsOwnSnapshotAndThenFetchesTheLeaders() {
        var hand = HeldSnapshot()
        hand.begin(first, from: 1, now: now)
        hand.finish(first)
        #expect(hand.answer(to: first, of: 1, now: now) == .staged)
        #expect(hand.answer(to: second, of: 2, now: now) == .another(first))
        #expect(hand.answer(to: second, of: 2, now: now) == .fetch)
        hand.begin(second, from: 2, now: now)
        hand.finish(second)
        #expect(hand.answer(to: second, of: 2, now: now) == .staged)
        #expect(hand.staged == second)
    }
}
