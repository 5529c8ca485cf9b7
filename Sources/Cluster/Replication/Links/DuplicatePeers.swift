/// Check whether two processes run under the number of one other node of the centre, one of them on a copy of the
/// files. A node that has only restarted passes the check. The caller passes the time.
///
/// Each process greets with its own random number, its *life*. A second life while the first is connected proves
/// nothing yet, because the first machine may have lost its power. So the caller closes all connections to this number.
/// Every process that still runs dials again within a second.
///
/// - If one life dials again, it is accepted.
/// - If two lives dial again, each may have promised entries that the other does not know. Neither is accepted while
///   both run. Afterwards only the life that was accepted before can be accepted.
package struct DuplicatePeers: Sendable {
    /// Time after which a silent process counts as ended. A running node dials every few hundred milliseconds.
    package static let patience = Duration.seconds(3)
    /// Time within which the greeting of a process that has already ended can still arrive.
    private static let delay = Duration.seconds(1)
    /// Maximum number of remembered copies. The oldest are forgotten.
    private static let copiesMost = 64

    /// Life that was accepted last.
    private var accepted: UInt64?
    /// Time since which the original process is in doubt, and the time of each process's last greeting.
    private var doubt: (since: ContinuousClock.Instant, greeted: [UInt64: ContinuousClock.Instant])?
    /// Lives that ran at the same time as the accepted life.
    private var copies: [UInt64] = []

    /// Returns true if a greeting process is accepted. Otherwise the caller closes its connection and all others with
    /// this number.
    ///
    /// - Parameter isConnected: true if the accepted process has an open connection.
    package mutating func admits(_ life: UInt64, isConnected: Bool, now: ContinuousClock.Instant) -> Bool {
        guard doubt != nil || copies.contains(life) || isConnected && life != accepted else {
            accepted = life
            return true
        }
        let since = doubt?.since ?? now
        var greeted = (doubt?.greeted ?? [:]).filter { now - $0.value < Self.patience }
        greeted[life] = now
        doubt = (since, greeted)
        if let accepted, let own = greeted[accepted], own - since > Self.delay {
            let others = greeted.filter { $0.key != accepted && $0.value - since > Self.delay }.keys.sorted()
            copies = (copies + others.filter { !copies.contains($0) }).suffix(Self.copiesMost)
        }
        guard greeted.count == 1, now - since >= Self.patience, !copies.contains(life) else { return false }
        accepted = life
        doubt = nil
        return true
    }

    /// Returns true if a process on a copy of this node's files has greeted lately.
    package func hasCopy(now: ContinuousClock.Instant) -> Bool {
        doubt?.greeted.contains { copies.contains($0.key) && now - $0.value < Self.patience } ?? false
    }
}
