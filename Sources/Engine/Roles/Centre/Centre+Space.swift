import Consensus
/// Behaviour of the centre with a full disk.
extension Centre {
    /// Processes an input that needs no disk. Returns true if the input must wait for space.
    ///
    /// A disk can stay full for days, so only inputs that would not be repeated wait. Callers ask again, territories
    /// send again, and Raft tolerates the loss of messages.
    package mutating func handleWhileDiskFull(_ input: CentreInput, at moment: Moment) -> Bool {
        switch input {
        case .tick, .received, .partialMessage, .traffic, .peer, .reachable, .submit, .read, .linkUp, .change,
            .transfer, .carried, .carriedReport, .progress, .applierReported, .unreadable, .drain:
            return false
        case .greeted(let peer, let state): upgrades.peers[peer] = state
        case .unreachable(let peer):
            upgrades.peers[peer] = nil
            handover.forget(peer)
        case .reported(let peer, let obstacle, _): handover.note(obstacle, of: peer)
        case .strays(let members): handover.strays = members
        // Record the time now. If it were processed later, the peer's clock would seem to be behind.
        case .clockHeard(let peer, let wall): clock.heard(wall, from: peer.number, moment)
        // This role does not know a session that was refused while the disk was full.
        case .linkDown(let session): return links[session] != nil
        case .electionTicks, .stored, .applied, .loaded, .downlinkRead, .digestRead, .snapshotReady, .snapshotFailed,
            .holdLog, .awaitsCopy, .cutLog, .reseated, .reseatRefused, .formerRead, .clockTrusted, .indexed,
            .applyFailed:
            return true
        }
        return false
    }
}
