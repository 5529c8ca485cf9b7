import Consensus
import Roles
import TestSupport
import Testing
import Vault
import Wire

/// Snapshots for followers that need one.
struct SnapshotOffersTests {
    private static func copy(_ index: UInt64) -> StoreSnapshot {
        StoreSnapshot(
            head: SnapshotHead(
                mark: LogPosition(index: LogIndex(index), term: 1), membership: Membership(voters: [1, 2, 3])),
            bytes: 10_000_000, digest: Digest.of([UInt8(index)]))
    }

    private let now = ContinuousClock.now
    private let copy = copy(7)
    private let next = copy(9)

    private func tick(
        _ offers: inout SnapshotOffers, after time: Duration, caughtUp: Set<ReplicaID> = [],
        retired: Set<ReplicaID> = []
    ) -> [SnapshotOffers.Duty] {
        offers.tick(now: now + time, isCaughtUp: caughtUp.contains, isRetired: retired.contains)
    }

    @Test func partsStartSmallOnEachConnection() {
        var offers = SnapshotOffers(now: now)
        var sizes = (0..<7).map { _ in offers.nextPartBytes(for: 2) >> 10 }
        _ = offers.offerAgain(to: 2, now: now)
        sizes.append(offers.nextPartBytes(for: 2) >> 10)
        #expect(sizes == [32, 64, 128, 256, 512, 1_024, 1_024, 32])
    }

    @Test func aMemberWithoutAStoreGetsNoSnapshotFromBeforeItsLog() {
        var offers = SnapshotOffers(now: now)
        #expect(!changing(&offers) { $0.needed(by: 2, atLeast: 7) })
        #expect(tick(&offers, after: .zero) == [.provide])
        #expect(changing(&offers) { $0.made(copy, now: now) } == [.offer(copy, to: 2)])
        #expect(!changing(&offers) { $0.needed(by: 2, atLeast: 7) })
        #expect(tick(&offers, after: .seconds(1)) == [], "the transfer continues")
        #expect(changing(&offers) { $0.needed(by: 2, atLeast: 8) })
        #expect(tick(&offers, after: .seconds(2)) == [.provide])
        #expect(changing(&offers) { $0.made(next, now: now) } == [.offer(next, to: 2)])
    }

    @Test func oneSnapshotServesAllAndIsRemovedOnceAllHaveCaughtUp() {
        var offers = SnapshotOffers(now: now)
        offers.needed(by: 2)
        offers.needed(by: 3)
        #expect(tick(&offers, after: .zero) == [.provide])
        #expect(tick(&offers, after: .seconds(1)) == [], "a copy is being made")
        #expect(
            changing(&offers) { $0.made(copy, now: now + .seconds(2)) } == [.offer(copy, to: 2), .offer(copy, to: 3)])
        #expect(changing(&offers) { $0.wanted(copy.digest, offset: 0, by: 2, now: now + .seconds(3)) })
        #expect(!changing(&offers) { $0.wanted(copy.digest, offset: copy.bytes, by: 2, now: now + .seconds(3)) })
        for replica in [2, 3] as [ReplicaID] {
            #expect(changing(&offers) { $0.staged(copy.digest, by: replica, now: now + .seconds(4)) } == copy.head)
        }
        #expect(tick(&offers, after: .seconds(5), caughtUp: [2]) == [])
        #expect(tick(&offers, after: .seconds(6), caughtUp: [2, 3]) == [.remove])
        #expect(tick(&offers, after: .seconds(7), caughtUp: [2, 3]) == [])
    }

    /// Regression: such a follower got no snapshot during the whole term.
    @Test func aFollowerThatNeedsACopyLaterGetsTheNextOne() {
        var offers = SnapshotOffers(now: now)
        offers.needed(by: 2)
        #expect(tick(&offers, after: .zero) == [.provide])
        #expect(changing(&offers) { $0.made(copy, now: now) } == [.offer(copy, to: 2)])
        offers.needed(by: 3)
        #expect(tick(&offers, after: .seconds(1)) == [.provide])
        #expect(changing(&offers) { $0.made(copy, now: now + .seconds(1)) } == [.offer(copy, to: 3)])
    }

    /// Regression: the leader offered the deleted snapshot until the end of its term.
    @Test func aFollowerWhoseSnapshotIsReplacedGetsTheNewOne() {
        var offers = SnapshotOffers(now: now)
        offers.needed(by: 2)
        offers.needed(by: 3)
        #expect(tick(&offers, after: .zero) == [.provide])
        #expect(changing(&offers) { $0.made(copy, now: now) } == [.offer(copy, to: 2), .offer(copy, to: 3)])
        offers.needed(by: 2)
        #expect(tick(&offers, after: .seconds(1)) == [.provide])
        offers.begin()
        #expect(
            changing(&offers) { $0.made(next, now: now + .seconds(2)) } == [.offer(next, to: 2), .offer(next, to: 3)])
    }

    @Test func aFollowerThatLostADeletedCopyGetsTheNextOne() {
        var offers = SnapshotOffers(now: now)
        offers.needed(by: 2)
        offers.needed(by: 3)
        #expect(tick(&offers, after: .zero) == [.provide])
        #expect(changing(&offers) { $0.made(copy, now: now) } == [.offer(copy, to: 2), .offer(copy, to: 3)])
        #expect(changing(&offers) { $0.staged(copy.digest, by: 2, now: now) } == copy.head)
        offers.needed(by: 3)
        #expect(tick(&offers, after: .seconds(1)) == [.provide])
        offers.begin()
        #expect(changing(&offers) { $0.made(next, now: now + .seconds(1)) } == [.offer(next, to: 3)])
        #expect(tick(&offers, after: .seconds(20)) == [.offer(copy, to: 2), .offer(next, to: 3)])
        #expect(!changing(&offers) { $0.wanted(copy.digest, offset: 0, by: 2, now: now + .seconds(20)) })
        #expect(tick(&offers, after: .seconds(21)) == [.provide])
        #expect(changing(&offers) { $0.made(next, now: now + .seconds(21)) } == [.offer(next, to: 2)])
    }

    /// A follower can refuse such a snapshot without an answer.
    @Test func aSnapshotThatTheLogNoLongerContinuesIsReplaced() {
        var offers = SnapshotOffers(now: now)
        offers.needed(by: 2)
        #expect(tick(&offers, after: .zero) == [.provide])
        #expect(changing(&offers) { $0.made(copy, now: now) } == [.offer(copy, to: 2)])
        #expect(!changing(&offers) { $0.outdated(next) }, "another copy is present")
        #expect(changing(&offers) { $0.outdated(copy) })
        #expect(tick(&offers, after: .seconds(1)) == [.provide])
        #expect(!changing(&offers) { $0.outdated(copy) }, "it is being replaced")
        #expect(changing(&offers) { $0.made(next, now: now + .seconds(2)) } == [.offer(next, to: 2)])
    }

    /// Regression: a destruction of personal data compacted the log, and a transfer of hours began again.
    @Test func theLogBehindASnapshotIsNeededUntilItsFollowersHaveCaughtUp() {
        var offers = SnapshotOffers(now: now)
        let (head, later) = (copy.head.mark.index, copy.head.mark.index.next)
        #expect(!offers.needsLog(before: later, now: now))
        offers.needed(by: 2)
        #expect(tick(&offers, after: .zero) == [.provide])
        #expect(offers.needsLog(before: later, now: now), "the copy is being made")
        #expect(changing(&offers) { $0.made(copy, now: now) } == [.offer(copy, to: 2)])
        #expect(offers.needsLog(before: later, now: now))
        #expect(!offers.needsLog(before: head, now: now), "the log after this entry is enough")
        #expect(changing(&offers) { $0.wanted(copy.digest, offset: 5, by: 2, now: now + .seconds(3_000)) })
        #expect(changing(&offers) { $0.staged(copy.digest, by: 2, now: now + .seconds(3_100)) } == copy.head)
        #expect(offers.needsLog(before: later, now: now + .seconds(3_500)), "the follower installs the copy")
        #expect(!offers.needsLog(before: later, now: now + .seconds(3_600)), "the follower does not return")
        #expect(tick(&offers, after: .seconds(3_200), caughtUp: [2]) == [.remove])
        #expect(!offers.needsLog(before: later, now: now + .seconds(3_200)))
    }

    /// Regression: the new leader compacted the log while the follower installed the snapshot of the former leader.
    @Test func theLogBehindASnapshotOfAFormerLeaderIsNeededWhileItIsInstalled() {
        var offers = SnapshotOffers(now: now)
        let later = copy.head.mark.index.next
        offers.needed(by: 2)
        offers.holds(copy, 2, now: now + .seconds(3_000))
        #expect(offers.needsLog(before: later, now: now + .seconds(3_500)), "the follower installs the copy")
        #expect(!offers.needsLog(before: later, now: now + .seconds(3_600)), "the follower does not return")
    }

    @Test func aFailedSnapshotIsTriedAgainAfterAPause() {
        var offers = SnapshotOffers(now: now)
        offers.needed(by: 2)
        #expect(tick(&offers, after: .zero) == [.provide])
        #expect(changing(&offers) { $0.failed("no space", now: now) }, "the first failure is logged")
        #expect(changing(&offers) { $0.trouble(with: 2) } == "no space" && offers.trouble(with: 3) == nil)
        #expect(tick(&offers, after: SnapshotOffers.pause / 2) == [])
        #expect(tick(&offers, after: SnapshotOffers.pause) == [.provide])
        #expect(
            !changing(&offers) { $0.failed("no space", now: now + SnapshotOffers.pause) },
            "a repeated failure is not logged")
        #expect(tick(&offers, after: SnapshotOffers.pause * 2) == [.provide])
        #expect(changing(&offers) { $0.made(copy, now: now + SnapshotOffers.pause * 2) } == [.offer(copy, to: 2)])
        #expect(changing(&offers) { $0.trouble(with: 2) } == nil)
    }

    @Test func noSnapshotIsKeptForARemovedMember() {
        var offers = SnapshotOffers(now: now)
        offers.needed(by: 2)
        #expect(tick(&offers, after: .zero) == [.provide])
        #expect(tick(&offers, after: .seconds(1), retired: [2]) == [], "the copy is still being made")
        #expect(changing(&offers) { $0.made(copy, now: now + .seconds(2)) } == [])
        #expect(tick(&offers, after: .seconds(3)) == [.remove])
    }

    @Test func aSnapshotNeedsSpaceForItselfAndForTheLogThatIsKept() {
        #expect(SnapshotOffers.bytesNeeded(store: 5, index: 2) == 2 * 9)
        let large: UInt64 = 8 << 30
        #expect(
            SnapshotOffers.bytesNeeded(store: large, index: 0) == large + UInt64(CentreTurnLimits.logBytesForSnapshots))
    }

    @Test func aFormerLeaderKeepsItsSnapshotWhileFollowersFetchIt() {
        var offers = SnapshotOffers(now: now)
        offers.needed(by: 2)
        #expect(tick(&offers, after: .zero) == [.provide])
        #expect(changing(&offers) { $0.made(copy, now: now) } == [.offer(copy, to: 2)])
        offers.stepDown(now: now + .seconds(1))
        #expect(changing(&offers) { $0.wanted(copy.digest, offset: 5, by: 2, now: now + .seconds(50)) })
        #expect(!changing(&offers) { $0.isOld(now: now + .seconds(100)) })
        #expect(changing(&offers) { $0.isOld(now: now + .seconds(111)) })
        #expect(!changing(&offers) { $0.wanted(copy.digest, offset: 5, by: 2, now: now + .seconds(112)) })
    }

    /// Regression: the snapshot was deleted before the leader knew that the follower needs it, and a transfer of hours
    /// began again.
    @Test func aLeaderThatLeadsAgainKeepsItsSnapshotWhileFollowersFetchIt() {
        var offers = SnapshotOffers(now: now)
        offers.needed(by: 2)
        #expect(tick(&offers, after: .zero) == [.provide])
        #expect(changing(&offers) { $0.made(copy, now: now) } == [.offer(copy, to: 2)])
        offers.stepDown(now: now + .seconds(1))
        #expect(changing(&offers) { $0.wanted(copy.digest, offset: 5, by: 2, now: now + .seconds(2)) })
        #expect(tick(&offers, after: .seconds(3)) == [], "the follower has asked a second ago")
        #expect(changing(&offers) { $0.wanted(copy.digest, offset: 6, by: 2, now: now + .seconds(4)) })
        offers.needed(by: 2)
        #expect(tick(&offers, after: .seconds(5)) == [.provide])
        #expect(changing(&offers) { $0.made(copy, now: now + .seconds(5)) } == [.offer(copy, to: 2)])
        #expect(changing(&offers) { $0.staged(copy.digest, by: 2, now: now + .seconds(6)) } == copy.head)
        #expect(tick(&offers, after: .seconds(7), caughtUp: [2]) == [.remove], "the present lead has offered it")
    }

    @Test func theLogIsReleasedWithTheLeadOnlyIfThereIsNoCopy() {
        var offers = SnapshotOffers(now: now)
        offers.needed(by: 2)
        #expect(changing(&offers) { $0.stepDown(now: now) })
        offers.needed(by: 2)
        #expect(tick(&offers, after: .zero) == [.provide])
        #expect(!changing(&offers) { $0.stepDown(now: now) }, "the copy is being made")
        #expect(changing(&offers) { $0.made(copy, now: now) } == [])
        #expect(!changing(&offers) { $0.stepDown(now: now) })
    }

    @Test func aSnapshotOfAnEarlierTermIsRemovedOnceNoFollowerAsksForIt() {
        var offers = SnapshotOffers(now: now)
        offers.needed(by: 2)
        #expect(tick(&offers, after: .zero) == [.provide])
        #expect(changing(&offers) { $0.made(copy, now: now) } == [.offer(copy, to: 2)])
        offers.stepDown(now: now + .seconds(1))
        #expect(tick(&offers, after: .seconds(61)) == [])
        #expect(tick(&offers, after: .seconds(62)) == [.remove])
        #expect(tick(&offers, after: .seconds(63)) == [])
    }
}
