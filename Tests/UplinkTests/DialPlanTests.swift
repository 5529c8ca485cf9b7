import Testing
import Uplink

/// Order and pauses of a territory's dials. The centre has the addresses `a`, `b` and `c`.
struct DialPlanTests {
    /// Runs a plan as the role does, in virtual time.
    private struct Dialler {
        var plan = DialPlan()
        var addresses = DialPlan.Addresses(current: ["a", "b", "c"])
        var cap = BandwidthCap.none
        var now: UInt64 = 0
        /// Bytes in each direction.
        var bytes = 0
        var calls: [DialPlan.Call] = []

        /// Runs one round. An answer of nil opens a session, and the result is then nil, too.
        @discardableResult
        mutating func round(_ answer: (DialPlan.Route) -> DialPlan.Outcome?) -> DialPlan.Step? {
            calls = []
            var step = plan.begin(addresses, now: now, cap: cap)
            while case .call(let call) = step, calls.count < 1_000 {
                calls.append(call)
                let outcome = answer(call.route)
                if outcome != .failed, outcome != .timedOut { bytes += 2_000 }
                plan.count(sent: bytes, received: bytes)
                guard let outcome else {
                    plan.connected(now: now)
                    return nil
                }
                step = plan.called(outcome, now: now, cap: cap)
            }
            return step
        }

        mutating func endSession(after milliseconds: UInt64, hasDelivered: Bool, wasSilent: Bool) {
            now += milliseconds
            plan.sessionEnded(hasDelivered: hasDelivered, wasSilent: wasSilent, now: now, cap: cap)
        }

        /// Dials without success for a time. Returns the time of the last round that has dialled.
        @discardableResult
        mutating func fail(for milliseconds: UInt64, _ outcome: DialPlan.Outcome?) -> UInt64 {
            let end = now + milliseconds
            var last = now
            while now < end {
                let step = round { _ in outcome }
                if !calls.isEmpty { last = now }
                if step == nil { endSession(after: 10, hasDelivered: false, wasSilent: false) }
                if case .pause(let range) = step { now += range.lowerBound } else { now += 2_500 }
            }
            return last
        }

        var routes: [DialPlan.Route] { calls.map(\.route) }
    }

    private static let leaderless = DialPlan.Outcome.follows(leader: nil, relays: false)
    private static let hour: UInt64 = 3_600_000

    @Test func theLeaderThatAFollowerNamesIsDialledNext() {
        var dialler = Dialler()
        dialler.round { $0 == .direct("c") ? nil : .follows(leader: "c", relays: true) }
        #expect(dialler.routes == [.direct("a"), .direct("c")])
    }

    @Test func anAddressWhoseSessionFellSilentIsDialledLast() {
        var dialler = Dialler()
        dialler.round { _ in nil }
        dialler.endSession(after: 60_000, hasDelivered: true, wasSilent: true)
        #expect(dialler.round { _ in .failed } == .giveUp)
        #expect(dialler.routes == [.direct("b"), .direct("c"), .direct("a")])
    }

    @Test(arguments: [true, false]) func aBlockedLeaderIsReachedThroughAFollowerThatOffersIt(relays: Bool) {
        var dialler = Dialler()
        dialler.round { route in
            route == .direct("a") ? .timedOut : route == .through("b") ? nil : .follows(leader: "a", relays: relays)
        }
        #expect(dialler.routes == [.direct("a"), .direct("b"), relays ? .through("b") : .direct("c")])
    }

    @Test func aLeaderThatFellSilentGetsAShortChanceBeforeTheRelay() {
        var dialler = Dialler()
        dialler.round { _ in nil }
        dialler.endSession(after: 60_000, hasDelivered: true, wasSilent: true)
        dialler.round {
            $0 == .direct("a") ? .timedOut : $0 == .through("b") ? nil : .follows(leader: "a", relays: true)
        }
        #expect(dialler.routes == [.direct("b"), .direct("a"), .through("b")])
        #expect(dialler.calls.map(\.hasShortTimeout) == [false, true, false])
    }

    @Test(arguments: [["a"], ["a", "b"]]) func aLinkThatWasClosedIsTriedFirstButBrieflyIfThereIsAnother(_ all: [String])
    {
        var dialler = Dialler(addresses: .init(current: all))
        dialler.round { _ in nil }
        dialler.endSession(after: 60_000, hasDelivered: true, wasSilent: false)
        dialler.round { _ in nil }
        #expect(dialler.routes == [.direct("a")])
        #expect(dialler.calls.map(\.hasShortTimeout) == [all.count > 1])
    }

    /// Such a link carries small packets only, or its leader has an older version and a disk that hangs.
    @Test func routesThatConnectAndDeliverNothingTakeTurns() {
        var dialler = Dialler()
        var used: [DialPlan.Route?] = []
        for _ in 0..<4 {
            dialler.now += 10_000
            dialler.round { [.direct("a"), .through("b")].contains($0) ? nil : .follows(leader: "a", relays: true) }
            used.append(dialler.routes.last)
            dialler.endSession(after: UplinkLimits.deadMilliseconds, hasDelivered: false, wasSilent: false)
        }
        #expect(used == [.direct("a"), .through("b"), .direct("a"), .through("b")])
    }

    @Test func aFollowerWithoutALeaderHidesNoOtherAddressForEver() {
        var dialler = Dialler()
        dialler.round { _ in .timedOut }
        let found = (0..<40).first { _ in
            dialler.now += 150
            return dialler.round { $0 == .direct("a") ? Self.leaderless : nil } == nil
        }
        #expect(found != nil, "after six seconds")
    }

    @Test func formerAddressesAreDialledOnlyIfNoNodeAnswers() {
        var dialler = Dialler(addresses: .init(current: ["a"], former: ["a", "old"]))
        #expect(dialler.round { _ in Self.leaderless } == .pause(UplinkLimits.quickPause))
        #expect(dialler.routes == [.direct("a")])
        dialler.round { _ in .failed }
        #expect(dialler.routes == [.direct("a"), .direct("old")])
    }

    @Test func aRoundEndsWhateverTheNodesRespond() {
        var dialler = Dialler()
        dialler.round { _ in .renewed }
        #expect(dialler.routes == [.direct("a"), .direct("a"), .direct("b"), .direct("c")])
        dialler.round { .follows(leader: $0.address + "+", relays: false) }
        #expect(dialler.calls.count == 64)
    }

    /// The outcomes stand for a centre without a quorum, and for a leader that ends each session at once.
    @Test(arguments: [leaderless, nil]) func aLinkThatCannotWorkCostsAboutAsMuchAsAnIdleOne(
        _ outcome: DialPlan.Outcome?
    ) {
        var dialler = Dialler()
        dialler.fail(for: Self.hour, outcome)
        #expect(2 * dialler.bytes < 1 << 20)
        let before = dialler.bytes
        let last = dialler.fail(for: 24 * Self.hour, outcome)
        #expect(2 * (dialler.bytes - before) < 2 * 25 * 86_400)
        #expect(dialler.now - last <= UplinkLimits.longestPause + 5_000)
    }

    @Test func aLinkThatWasDownIsDialledEveryFewSeconds() {
        var dialler = Dialler()
        dialler.fail(for: Self.hour, Self.leaderless)
        dialler.fail(for: Self.hour, .timedOut)
        dialler.round { _ in Self.leaderless }
        dialler.now += 100
        #expect(dialler.round { _ in nil } == nil)
    }

    @Test func aCorrectedAddressIsDialledAtOnce() {
        var dialler = Dialler()
        dialler.fail(for: Self.hour, Self.leaderless)
        dialler.addresses.current = ["new"]
        #expect(dialler.round { _ in nil } == nil)
    }

    @Test func handshakesKeepToTheCap() {
        var dialler = Dialler(cap: BandwidthCap(bytesPerSecond: 1_024))
        dialler.fail(for: 60_000, Self.leaderless)
        #expect((45 * 1_024...60 * 1_024).contains(2 * dialler.bytes))
    }

    @Test(arguments: [8, 16, 24]) func theBurstOfARoundFitsIntoTheCapOverSeconds(_ seconds: Int) {
        var dialler = Dialler(cap: BandwidthCap(bytesPerSecond: 1_024))
        dialler.fail(for: UInt64(seconds) * 1_000, Self.leaderless)
        #expect(dialler.bytes <= seconds * 1_024)
    }

    @Test(arguments: [100, 60_000] as [UInt64]) func onlyAShortSessionDelaysTheNextCappedHandshake(_ duration: UInt64) {
        var dialler = Dialler(cap: BandwidthCap(bytesPerSecond: 1_024))
        dialler.round { _ in nil }
        dialler.plan.count(sent: 1 << 20, received: 1 << 20)
        dialler.endSession(after: duration, hasDelivered: true, wasSilent: false)
        dialler.round { _ in nil }
        #expect(dialler.calls.isEmpty == (duration == 100))
    }
}
