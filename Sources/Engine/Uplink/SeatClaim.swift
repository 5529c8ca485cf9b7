/// Hello or request for a new seat that waits, because another session of the same log is open.
///
/// Every copy of a directory contains the session token, so the token cannot distinguish a reconnecting node from a
/// clone. The open session decides. If it ends, the claim is validated again. If it stays alive, the claim comes from a
/// clone. In neither case does the claim end that session.
package struct SeatClaim: Hashable, Sendable {
    package var author: UInt32
    var sign: MessageTimes

    /// Period after the claim in which an arriving message of the open session may have been sent before the claim.
    private static let overtakingMilliseconds: UInt64 = 1_000

    /// True if a keep-alive of the open session proves that two nodes run. A node sends nothing on a connection that it
    /// has abandoned, so the keep-alive must be later than the claim, by the senders' clocks and by its arrival. A
    /// clone with a fast clock is not detected. It waits until its own connection times out.
    func isRefuted(by keepAlive: MessageTimes) -> Bool {
        keepAlive.sentWall > sign.sentWall && keepAlive.arrived >= sign.arrived + Self.overtakingMilliseconds
    }
}

/// Times of a message in milliseconds: by the sender's wall clock, and by the receiver's steady clock.
struct MessageTimes: Hashable, Sendable {
    var sentWall: UInt64
    var arrived: UInt64
}

extension Refusal {
    /// Refusal for a node whose log has a live session.
    package static let copyOfConnected = Refusal(
        code: .cloned,
        reason: """
            another copy of this data directory is connected to the centre, so this one is read-only. Stop one of \
            the two. Then run `esep node adopt` at the other, to copy the entries that only the stopped one has
            """)
}
