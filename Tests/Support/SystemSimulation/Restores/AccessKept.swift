import Node
import Records
import Simulation
import StoreBase

/// Checks that no loss widens access beyond the decisions that the territories had received.
struct AccessKept {
    /// Last decided state of each officer.
    var officers: [String: Officer] = [:]
    var areRequired = false
    /// Nodes that have received all these decisions. They must enforce them during a recovery, too.
    var informed: Set<String> = []

    func check(_ territory: TerritoryMachine) throws {
        try check(try territory.running.parts.law.current, at: territory.label)
    }

    func check(_ law: NationLaw, at node: String) throws {
        if areRequired, !law.officers.areRequired { throw Violation("access", "\(node) no longer requires officers") }
        for (login, decided) in officers.sorted(by: { $0.key < $1.key }) {
            guard let known = law.officers.officer(login) else {
                throw Violation("access", "\(node) has lost \(login)")
            }
            guard known.isDisabled || !decided.isDisabled && known.credential == decided.credential else {
                throw Violation("access", "\(node) admits \(login) with a revoked password")
            }
        }
    }
}
