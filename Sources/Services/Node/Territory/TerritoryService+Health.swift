import Contract
import Foundation
import NodeBase
import Replication
import Roles
import Synchronization

extension TerritoryService {
    var condition: NodeCondition {
        let outages = [
            node.watch.outage, node.index.lack.map { Outage(.indexing, $0) },
            node.registrationStop.withLock { $0 }?.outage,
        ]
        var condition = NodeCondition(outage: .worst(of: outages), isAlive: !node.watch.isDead)
        condition.copies = node.partner?.copies
        condition.lacksRecords = lacksRecords
        return condition
    }

    var lacksRecords: Bool { node.lacksRecords }

    func health(_ standing: TerritoryNode.Standing) -> HealthAnswer {
        let line = node.lines.line
        let contact = line.since ?? lastContact.time
        var health = HealthAnswer(condition, files.directory)
        health.clockAheadMilliseconds = standing.clockOffset.map { -$0 }
        health.lastContactSeconds = line.isOpen ? 0 : contact.map { (now() - min(now(), $0)) / 1_000 }
        health.stalledSeconds = standing.stalledSeconds
        return health
    }

    var expiryWarnings: [ExpiryWarning] { own.warnings.map { ExpiryWarning(kind: .node, sentence: $0) } }
}
