import CentreState
import Contract
import Law
import NodeBase
import Replication
import Storage

extension LocalNodeFactory {
    /// Opens a node of the centre. A member whose store is damaged opens as a `RepairingCentre`.
    func openCentre(
        _ files: OpenedFiles, catalogue: Catalogue, httpNames: [String]?
    ) throws(NodeError) -> any RunningNode {
        if let repairing = try repairingCentre(files, catalogue) { return repairing }
        let damage = StoreDamageWatch(files, logger: logger)
        do throws(NodeError) {
            return try CentreService(files, catalogue: catalogue, httpNames: httpNames, damage: damage, logger: logger)
        } catch {
            if try NodeError.translated(damage.orderRepairAfterFailedStart()),
                let repairing = try repairingCentre(files, catalogue)
            {
                return repairing
            }
            var error = error
            if error.remedy.isEmpty, damage.finding != nil { error.remedy = Sentence(StoreDamageWatch.remedy) }
            throw error
        }
    }

    /// Returns nil unless a repair is due.
    private func repairingCentre(_ files: OpenedFiles, _ catalogue: Catalogue) throws(NodeError) -> RepairingCentre? {
        guard try StoreRepairOrder.due(in: files.directory) != nil else { return nil }
        try RecoveryBar.check(files.directory)
        // The last run can have ended while it installed the snapshot.
        _ = try NodeError.translated(StagedStore(files.directory).carryOutPlan())
        guard let order = try StoreRepairOrder.due(in: files.directory) else { return nil }
        return try RepairingCentre(files, order: order, catalogue: catalogue, logger: logger)
    }
}
