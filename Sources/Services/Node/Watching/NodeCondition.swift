import Consensus
package import Contract
import Foundation
import Roles
import Storage
import Synchronization

/// Condition of a node for probes. A node knows it without waiting for a turn, so a probe gets an answer while the disk
/// hangs.
package struct NodeCondition: Hashable, Sendable {
    /// Reason why a territory's node cannot register documents, or a node of the centre cannot answer. Nil if it can.
    package var hindrance: String?
    /// False if the node's turns stand still, so that only a restart can help.
    package var isAlive: Bool = true
}

extension LocalAnswers {
    package func quickStatus() async throws(NodeError) -> NodeStatusAnswer { try await nodeStatus() }
    package var condition: NodeCondition { NodeCondition() }
}

extension TerritoryService {
    var condition: NodeCondition {
        let stop = node.registrationStop.withLock { $0 }?.sentence
        return NodeCondition(hindrance: node.watch.hindrance ?? node.index.lack ?? stop, isAlive: !node.watch.isDead)
    }

    func health(_ standing: TerritoryNode.Standing) -> HealthAnswer {
        let line = node.lines.line
        let contact = line.since ?? lastContact.time
        var health = HealthAnswer(condition, files.directory)
        health.clockAheadMilliseconds = standing.clockOffset.map { -$0 }
        health.lastContactSeconds = line.isOpen ? 0 : contact.map { (now() - min(now(), $0)) / 1_000 }
        return health
    }
}

extension Unavailability {
    /// Reason as a sentence of the node's status.
    var sentence: String {
        switch self {
        case .diskFull: "The disk is full."
        case .readOnly(let reason), .exhausted(let reason), .indefinite(let reason): reason
        case .starting: "The node waits for the first answer of the centre, a few seconds at most."
        case .indexing: "The node is making its search index. Until then it registers nothing."
        }
    }
}

extension HealthAnswer {
    init(_ condition: NodeCondition, _ directory: NodeDirectory) {
        let descriptors = try? FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd").count
        let logs = [directory.store, directory.index, directory.keyring].map { path in
            let size = (try? FileManager.default.attributesOfItem(atPath: path + "-wal"))?[.size]
            return (size as? NSNumber)?.uint64Value ?? 0
        }
        self.init(
            hindrance: condition.hindrance, clockAheadMilliseconds: nil, openFiles: UInt64(descriptors ?? 0),
            openFilesMost: UInt64(OpenFileLimit.current.total), logBytes: logs.reduce(0, +))
    }
}
