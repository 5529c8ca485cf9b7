/// Hello or request for a new seat that waits, because another session of the same log is open.
///
/// Every copy of a directory contains the pass, so the pass cannot tell a node that has lost its line from a copy. The
/// open session decides. If it ends, the claim is judged again. If it lives on, the claim comes from a copy. In neither
/// case does the claim end that session.
package struct SeatClaim: Hashable, Sendable {
    package var author: UInt32
    var sign: LifeSign

    /// Time after the claim in which a message of the open session may have been under way already.
    private static let overtakingMilliseconds: UInt64 = 1_000

    /// True if a keep-alive of the open session proves that two nodes run. A node sends nothing on a line that it has
    /// left, so the keep-alive must be later than the claim, by the senders' clocks and by its arrival. A copy with a
    /// fast clock is not detected. It waits until its own line times out.
    func isRefuted(by keepAlive: LifeSign) -> Bool {
        keepAlive.sentWall > sign.sentWall && keepAlive.arrived >= sign.arrived + Self.overtakingMilliseconds
    }
}

/// Times of a message in milliseconds: by the sender's wall clock, and by the receiver's steady clock.
struct LifeSign: Hashable, Sendable {
    var sentWall: UInt64
    var arrived: UInt64
}

extension Refusal {
    /// Refusal for a node whose log has a living session.
    package static let copyOfConnected = Refusal(
        code: .cloned,
        reason: """
            another copy of this data directory is connected to the centre, so this one is read-only. Stop one of \
            the two. Then run `esep node adopt` at the other, to copy the entries that only the stopped one has
            """)
}
