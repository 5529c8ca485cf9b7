import Contract
import Foundation
import Records
package import Roles
package import Uplink

extension NodeConfiguration {
    /// Authors of this node's own log and of its former logs.
    package var authors: Set<UInt32> { Set([author] + (formers ?? []).map(\.author)) }

    /// Throws if the other node continued a log that the centre has and this node lacks. This node would store the
    /// entries of that log at new addresses, which the centre does not use. So no correction of them would replace
    /// anything at the centre.
    package func checkLogs(of other: NodeConfiguration, in copy: String) throws(NodeError) {
        let lacking = Set(omittedAuthors ?? []).subtracting(authors)
        guard let author = other.authors.intersection(lacking).min() else { return }
        throw NodeError(
            .refused,
            "The centre has the log of author \(author), which \(copy) continues. This node lacks that log, because it "
                + "joined without --rebuild, beside that node. Nothing was changed.",
            remedy: """
                Join a new node in an empty directory with `esep node join --rebuild`. Then run \
                `esep node adopt` for the new node, before its first start. If the territory's other nodes must stay, \
                join with `esep node join --replace \(other.name)` instead.
                """, field: "copy")
    }

    package var territorySeat: TerritorySeat {
        TerritorySeat(cluster: clusterBytes, territory: place, author: AuthorNumber(author), seat: seat)
    }

    /// Logs of earlier seats of the territory.
    package var logs: [FormerLog] { formers ?? [] }
}
