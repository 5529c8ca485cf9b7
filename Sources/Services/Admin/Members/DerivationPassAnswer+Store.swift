package import CentreState
package import Contract
package import NodeBase
import Storage

extension DerivationPassAnswer {
    /// Returns the passes that have not ended, for the status of a node and of the cluster.
    package static func all(in store: CentreStore) throws(NodeError) -> [DerivationPassAnswer] {
        try NodeError.translated(store.derivationPasses()).map {
            DerivationPassAnswer(
                pass: $0.pass == .search ? .search : .other, percent: $0.percent, remainingSeconds: $0.remainingSeconds)
        }
    }
}
