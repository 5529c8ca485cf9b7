import CentreState
import Consensus
import Contract
import NodeBase
import Replication
import Roles

extension MemberOperations {
    /// Names the members and territories that report files without page checksums.
    func checksumWarnings(members: [ReplicaID]) throws(NodeError) -> [String] {
        let own = members.filter { peers.report(of: $0)?.lacksChecksums == true }.compactMap(peers.name)
        let seats = try overview.seats().filter { seat in
            seat.isInUse && overview.reports.report(of: seat.name, in: seat.territory)?.lacksChecksums == true
        }
        let names = (own + seats.map(\.name)).joined(separator: ", ")
        guard !names.isEmpty else { return [] }
        let warning: Sentence = """
            These nodes have files without page checksums: \(names). Run `esep node status` there for the next step.
            """
        return [warning.text]
    }
}
