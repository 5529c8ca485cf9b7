import Consensus
import Wire

/// Rule for the peers whose keys can replace a member's damaged keyring.
///
/// A secret is stored on a quorum before an entry names it, and this member may have been part of that quorum. So the
/// keys of an arbitrary peer can lack a secret that the member's own log needs.
struct KeySuppliers {
    let membership: Membership
    /// Last entry of the member's Raft log, and its current term.
    let last: LogIndex
    let term: Term

    /// Returns true if these peers together hold every secret that the member's log can need.
    func areEnough(_ peers: [PeerState]) -> Bool {
        // A leader of this term or a later one replaces the entries that it lacks.
        if peers.contains(where: { $0.applied >= last || $0.leader == $0.replica && $0.term >= term }) { return true }
        // Each quorum then includes a peer that has answered.
        return !peers.isEmpty && !membership.isQuorum(Set(membership.members).subtracting(peers.map(\.replica)))
    }
}
