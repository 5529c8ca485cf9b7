import Consensus
import Wire

/// Rule for the members whose Raft snapshot can replace a damaged store.
struct SnapshotSources {
    let membership: Membership
    /// Lowest applied index of a snapshot that is of use.
    let first: LogIndex

    /// Name by which a member that keeps serving reports its damaged store.
    static let storeName = "store.sqlite"

    /// Returns true if the peer knows of no damage in its store, and can make a snapshot.
    func includes(_ peer: PeerState) -> Bool {
        membership.isMember(peer.replica) && !peer.hasDamagedStore && peer.report?.damagedFile != Self.storeName
            && !peer.wantsCopy && peer.upgrade == .current && peer.applied >= first
    }

    func isConnected(to peers: Peers) -> Bool {
        peers.connected().compactMap { peers.lastState(of: $0) }.contains { includes($0) }
    }
}
