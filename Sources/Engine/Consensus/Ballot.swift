/// Votes of one election. Each voter counts once, even if its answer arrives twice.
struct Ballot: Hashable, Sendable {
    private(set) var granted: [ReplicaID] = []
    private(set) var refused: [ReplicaID] = []

    mutating func count(_ id: ReplicaID, granted isGranted: Bool) {
        guard !granted.contains(id), !refused.contains(id) else { return }
        if isGranted {
            granted.append(id)
        } else {
            refused.append(id)
        }
    }

    func outcome(_ membership: Membership) -> Quorum.Outcome {
        Quorum.outcome(membership, granted: granted.contains, refused: refused.contains)
    }
}
