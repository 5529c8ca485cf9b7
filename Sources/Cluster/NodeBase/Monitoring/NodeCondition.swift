import Contract
import Foundation
import Roles

/// Condition of a node for probes. A node knows it without waiting for a turn, so a probe gets an answer while the disk
/// hangs.
package struct NodeCondition: Hashable, Sendable {
    /// Nil if the node is ready.
    package var outage: Outage?
    /// False if the node's turns stand still, so that only a restart can help.
    package var isAlive: Bool = true
    /// Disks that have every number given so far: 2, or 1 while the partner is away or behind. Nil without a partner.
    /// An answer that reads this after it got its number never claims a copy too many.
    package var copies: Int?
    /// True while a territory's node has not received all records of its territory.
    package var lacksRecords = false

    package init(outage: Outage? = nil, isAlive: Bool = true) {
        self.outage = outage
        self.isAlive = isAlive
    }
}

extension Unavailability {
    package var outage: Outage {
        switch self {
        case .diskFull: Outage(.fullDisk, sentence)
        case .starting: Outage(.starting, sentence)
        case .indexing: Outage(.indexing, sentence)
        case .recoveringNumbers: Outage(.awaitingTerritories, sentence)
        case .readOnly, .exhausted, .indefinite, .busy: Outage(.readOnlyLog, sentence)
        }
    }

    /// Reason as a sentence of the node's status.
    package var sentence: String {
        switch self {
        case .diskFull: "The disk is full."
        case .readOnly(let reason), .exhausted(let reason), .indefinite(let reason): reason
        case .starting: "The node waits for the first answer of the centre, a few seconds at most."
        case .indexing: "The node is making its search index. Until then it registers nothing."
        case .busy: "The centre is busy."
        case .recoveringNumbers: "The centre is recovering its confirmed numbers."
        }
    }
}

extension HealthAnswer {
    package init(_ condition: NodeCondition, _ directory: NodeDirectory) {
        let descriptors = try? FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd").count
        let logs = [directory.store, directory.index, directory.keyring].map { path in
            let size = (try? FileManager.default.attributesOfItem(atPath: path + "-wal"))?[.size]
            return (size as? NSNumber)?.uint64Value ?? 0
        }
        self.init(
            hindrance: condition.outage?.reason, clockAheadMilliseconds: nil, openFiles: UInt64(descriptors ?? 0),
            openFilesMost: UInt64(OpenFileLimit.current.total), logBytes: logs.reduce(0, +))
    }
}
