/// Decides which address of the centre a territory dials next, and when to back off to save bandwidth.
///
/// 1. A *round* dials each current address once, until the leader answers. Former addresses follow only if no node of
///    the centre has answered. Addresses that timed out come last, because the next dial can, too.
/// 2. If a follower names the leader, two routes lead there: the leader's address, and a relay through the follower.
///    The direct route comes first, unless a session on it has delivered nothing. After a timeout, it gets a shorter
///    time limit.
/// 3. While nodes answer but none leads, a few rounds follow quickly, because an election takes about a second.
/// 4. Dials and sessions that deliver nothing cost bytes. The longer that lasts, the longer the pauses, until the link
///    costs about as much as an idle one. Dials also respect the bandwidth cap.
package struct DialPlan: Sendable {
    /// Addresses of the centre, each list in its preferred order.
    package struct Addresses: Hashable, Sendable {
        package var current: [String]
        package var former: [String]

        package init(current: [String], former: [String] = []) {
            self.current = current
            self.former = former
        }
    }

    package enum Route: Hashable, Sendable {
        case direct(String)
        /// The follower at this address passes the connection on to the leader.
        case through(String)

        /// Address that is dialled.
        package var address: String {
            switch self {
            case .direct(let address), .through(let address): address
            }
        }
    }

    package struct Call: Hashable, Sendable {
        package var route: Route
        /// True if the dial gets only `UplinkLimits.hurriedMilliseconds`, because another route is ready.
        package var hasShortTimeout = false
    }

    /// Result of a dial that opened no session.
    package enum Outcome: Hashable, Sendable {
        /// A node of the centre has answered, but does not lead. It can name the leader, and offer a relay.
        case follows(leader: String?, relays: Bool)
        /// This node has received a new certificate, and can dial again at once.
        case renewed
        /// The dial has failed at once.
        case failed
        /// The dial timed out.
        case timedOut
    }

    package enum Step: Hashable, Sendable {
        case call(Call)
        /// Wait for a random time in this range of milliseconds, then call `begin`.
        case pause(ClosedRange<UInt64>)
        /// The centre cannot be reached now. `UplinkSender.disconnected` gives the pause.
        case giveUp
    }

    private struct Round {
        var waiting: [Call]
        var former: [Call]
        var tried: [Route] = []
        var hasAnswer = false
        var hasRenewed = false
    }

    /// Maximum number of dials in a round, and of routes in each list. Other nodes name addresses, so their number
    /// needs a limit.
    private static let routesMax = 64

    private var addresses = Addresses(current: [])
    private var round: Round?
    /// Route of the dial in progress, or of the open session.
    private var route: Route?
    /// Route of the last session, until the next round.
    private var lastSessionRoute: Route?
    private var connectedAt: UInt64 = 0
    /// Routes whose last dial or session timed out, the oldest first.
    private var slow: [Route] = []
    /// Routes on which a session stayed open and delivered nothing, the oldest first.
    private var mute: [Route] = []
    /// Number of quick rounds since the last session that delivered.
    private var quickRounds = 0
    private var backoff = DialBackoff()

    package init() {}

    /// Notes the bytes of all connections to the centre since the start.
    package mutating func count(sent: Int, received: Int) { backoff.total = (sent, received) }

    /// Begins a round after a pause. New addresses are dialled at once, because an operator waits for the result.
    package mutating func begin(_ known: Addresses, now: UInt64, cap: BandwidthCap) -> Step {
        if Set(known.current) != Set(addresses.current) { backoff.forget() }
        addresses = known
        guard now >= backoff.notBefore else {
            let pause = min(backoff.notBefore - now, UplinkLimits.dialPauses.upperBound)
            return .pause(pause...pause + pause / 4)
        }
        round = Round(waiting: ordered(known.current), former: ordered(known.former))
        // A session can end because its link has begun to lose all bytes in one direction.
        if let first = round?.waiting.first, first.route == lastSessionRoute, known.current.count > 1 {
            round?.waiting[0].hasShortTimeout = true
        }
        lastSessionRoute = nil
        return next(now: now, cap: cap)
    }

    /// Continues the round after a dial that opened no session.
    package mutating func called(_ outcome: Outcome, now: UInt64, cap: BandwidthCap) -> Step {
        guard let route else { return next(now: now, cap: cap) }
        Self.set(route, in: &slow, isListed: outcome == .timedOut)
        switch (outcome, route) {
        case (.follows(let leader, let relays), .direct(let follower)):
            round?.hasAnswer = true
            // The next round comes soon and may find the leader, so routes that timed out are skipped in this round.
            if quickRounds < UplinkLimits.quickRounds { round?.waiting.removeAll { [slow] in slow.contains($0.route) } }
            let calls = leader.map { routes(to: $0, through: relays ? follower : nil) } ?? []
            round?.waiting.insert(contentsOf: calls, at: 0)
        case (.renewed, _) where round?.hasRenewed == false:
            round?.hasRenewed = true
            round?.tried = []
            round?.waiting.insert(Call(route: .direct(route.address)), at: 0)
        default: break
        }
        return next(now: now, cap: cap)
    }

    /// Ends the round, because the last dial has opened a session.
    package mutating func connected(now: UInt64) {
        round = nil
        connectedAt = now
    }

    /// Notes the end of a session.
    package mutating func sessionEnded(hasDelivered: Bool, wasSilent: Bool, now: UInt64, cap: BandwidthCap) {
        if let route {
            let isMute = !hasDelivered && now >= connectedAt + UplinkLimits.deadMilliseconds
            Self.set(route, in: &slow, isListed: wasSilent || isMute)
            if isMute { Self.set(route, in: &mute, isListed: true) }
        }
        (lastSessionRoute, route) = (route, nil)
        guard hasDelivered else { return backoff.wasted(now: now, cap: cap) }
        (mute, quickRounds) = ([], 0)
        backoff.delivered(connectedAt: connectedAt, cap: cap)
    }

    private func ordered(_ addresses: [String]) -> [Call] {
        let routes = addresses.map(Route.direct)
        return (routes.filter { !slow.contains($0) } + slow.filter(routes.contains)).map { Call(route: $0) }
    }

    private func routes(to leader: String, through follower: String?) -> [Call] {
        guard let follower else { return [Call(route: .direct(leader))] }
        let direct = Call(route: .direct(leader), hasShortTimeout: slow.contains(.direct(leader)))
        let relay = Call(route: .through(follower))
        let prefersRelay = mute.firstIndex(of: relay.route) ?? -1 < mute.firstIndex(of: direct.route) ?? -1
        return prefersRelay ? [relay, direct] : [direct, relay]
    }

    private mutating func next(now: UInt64, cap: BandwidthCap) -> Step {
        var ending = round ?? Round(waiting: [], former: [])
        let tried = ending.tried
        ending.waiting.removeAll { tried.contains($0.route) }
        if ending.waiting.isEmpty, !ending.hasAnswer {
            (ending.waiting, ending.former) = (ending.former.filter { !tried.contains($0.route) }, [])
        }
        if !ending.waiting.isEmpty, tried.count < Self.routesMax {
            let call = ending.waiting.removeFirst()
            ending.tried.append(call.route)
            (round, route) = (ending, call.route)
            return .call(call)
        }
        (round, route) = (nil, nil)
        backoff.wasted(now: now, cap: cap)
        guard ending.hasAnswer, quickRounds < UplinkLimits.quickRounds else { return .giveUp }
        quickRounds += 1
        return .pause(UplinkLimits.quickPause)
    }

    /// Moves a route to the end of a list, or removes it.
    private static func set(_ route: Route, in list: inout [Route], isListed: Bool) {
        list = list.filter { $0 != route }.suffix(routesMax - 1) + (isListed ? [route] : [])
    }
}

/// Backs off in proportion to the bytes that earlier dials wasted. A dial that reaches no process sends no TCP payload,
/// so a link that was down is used within seconds of its recovery.
private struct DialBackoff: Sendable {
    /// Limit for the bytes of a session that count as its handshake. `CapMeter` has paced the rest.
    private static let handshakeBytesMax = 8_192

    var total = (sent: 0, received: 0)
    /// Earliest time of the next round.
    private(set) var notBefore: UInt64 = 0
    /// Value of `total` after the last round or session.
    private var judged = (sent: 0, received: 0)
    /// Time since which each round and session has wasted bytes.
    private var since: UInt64?

    mutating func forget() { (judged, since, notBefore) = (total, nil, 0) }

    /// Ends the backoff. The handshake still counts against the cap, which delays the dial after a short session.
    mutating func delivered(connectedAt: UInt64, cap: BandwidthCap) {
        let bytes = max(0, total.sent - judged.sent) + max(0, total.received - judged.received)
        forget()
        notBefore = connectedAt + Self.milliseconds(for: UInt64(min(bytes, Self.handshakeBytesMax)), cap)
    }

    /// Notes that the bytes since the last round or session have delivered nothing.
    mutating func wasted(now: UInt64, cap: BandwidthCap) {
        let sent = UInt64(max(0, total.sent - judged.sent))
        let received = UInt64(max(0, total.received - judged.received))
        guard sent + received > 0 else { return forget() }
        let begun = since ?? now
        // The centre's recovery is detected within an eighth of the outage's duration.
        let idle = min((now - begun) / 8, (sent + received) * 1_000 / UplinkLimits.idleBytesPerSecond)
        (judged, since) = (total, begun)
        notBefore = now + max(min(idle, UplinkLimits.longestPause), Self.milliseconds(for: sent + received, cap))
    }

    /// Returns the time that the cap requires for the bytes of both directions, plus a quarter. A handshake is a burst
    /// that cannot be slowed, so without this margin short periods would exceed the cap.
    private static func milliseconds(for bytes: UInt64, _ cap: BandwidthCap) -> UInt64 {
        cap.bytesPerSecond == 0 ? 0 : bytes * 1_250 / UInt64(cap.bytesPerSecond)
    }
}
