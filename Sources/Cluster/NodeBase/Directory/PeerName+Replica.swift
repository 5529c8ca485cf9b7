package import Consensus
import Transport

extension PeerName {
    /// Text before the number in the certificate of a centre's node.
    private static let seatMark = "centre."

    /// Names the centre's node with this number.
    package init(cluster: [UInt8], replica: ReplicaID, name: String) {
        self.init(cluster: cluster, role: .centre, place: Self.seatMark + "\(replica)", name: name)
    }

    /// Number of the centre's node that this certificate names; nil for other certificates.
    package var replica: ReplicaID? {
        guard role == .centre, place.hasPrefix(Self.seatMark),
            let number = UInt64(place.dropFirst(Self.seatMark.count)),
            number > 0
        else { return nil }
        return ReplicaID(number)
    }
}
