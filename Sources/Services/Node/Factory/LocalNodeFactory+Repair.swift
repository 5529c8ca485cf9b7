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
        try RecoveryBar.check(files.directory)
        let damage = StoreDamageWatch(files, logger: logger)
        if let order = try damage.dueRepair() {
            return try RepairingCentre(files, order: order, catalogue: catalogue, logger: logger)
        }
        do throws(NodeError) {
            return try CentreService(files, catalogue: catalogue, httpNames: httpNames, damage: damage, logger: logger)
        } catch {
            let isDamage = error.code == .damaged
            if try NodeError.translated(damage.orderRepairAfterFailedStart(isDamage: isDamage)),
                let order = try damage.dueRepair()
            {
                return try RepairingCentre(files, order: order, catalogue: catalogue, logger: logger)
            }
            var error = error
            if error.remedy.isEmpty, damage.finding != nil { error.remedy = Sentence(StoreDamageWatch.remedy) }
            throw error
        }
    }
}
