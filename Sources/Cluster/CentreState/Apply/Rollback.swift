import Records
package import Storage
import Vault
import Wire

/// Proven loss of committed entries without a recovery, as after a reset to old machine images. The state is
/// replicated, so it survives restarts and elections. Only a recovery ends it.
package struct Rollback: Sendable {
    /// Time of the last entry of the centre's own log from before the loss, in Unix milliseconds.
    package var milliseconds: UInt64

    static let action = "rollback-detected"
    /// Reason for each refusal, and the warning in the status.
    package static let reason = """
        the centre was reset to an older state and has lost confirmed data. It assigns no number until it is \
        recovered: stop all its nodes, then run `esep centre recover plan`
        """

    /// Returns nil if no rollback is known.
    init?(_ connection: Connection) throws {
        var counters = CentreCounters(connection: connection)
        let firstLost = try counters.value(RollbackRows.firstLost)
        guard firstLost > 0 else { return nil }
        milliseconds = try Checkpoint.ownStamp(upTo: EntryIndex(firstLost - 1), connection).milliseconds
    }
}

/// Records a rollback, and passes its position to the recovery.
struct RollbackRows: ApplyComponent {
    let apply: CentreApply

    /// Name of the counter with the first index at which the centre's own log can differ from the lost one. The value
    /// is 0 without a rollback.
    fileprivate static let firstLost = "rollback"

    /// Name of the counter that keeps this index for the recovery that has ended the rollback.
    static func firstLost(before generation: Int64) -> String { "rollback/\(generation)" }

    var isRolledBack: Bool { get throws { try apply.counters.value(Self.firstLost) > 0 } }

    /// Every voter compares the checkpoint itself, so a leader with a stale store cannot stop the centre.
    func record(_ hex: String, generation: UInt64, at: LogAddress) throws {
        guard try !isRolledBack, try generation == CentreStore.generation(connection),
            let checkpoint = Hex.decode(hex).flatMap({ Checkpoint($0) }), try !checkpoint.isContained(in: connection)
        else { return }
        // The centre has written entries since the reset. Only those have later timestamps than the checkpoint.
        var (low, high): (EntryIndex, EntryIndex) = (1, at.index)
        while low < high {
            let middle = (low + high) / 2
            let isLater = try Checkpoint.ownStamp(upTo: middle, connection) > checkpoint.stamp
            if isLater { high = middle } else { low = middle + 1 }
        }
        apply.counters.set(Self.firstLost, Int64(low))
    }

    /// Makes territories discard the centre's entries from the reset on. Downlink positions have been used twice since
    /// then, so each downlink starts again at its first item.
    func end(by recovery: Recovery) throws {
        let first = try apply.counters.value(Self.firstLost)
        guard first > 0 else { return }
        try connection.statement("UPDATE gathering SET downlink = 0, own = MIN(own, ?) WHERE told IS NULL")
            .run(first - 1)
        apply.counters.set(Self.firstLost(before: Int64(recovery.generation)), first)
        apply.counters.set(Self.firstLost, 0)
    }
}

extension CentreStore {
    package func rollback() throws(StorageError) -> Rollback? { try file.read { try Rollback($0) } }
}

extension StoppedCentreFiles {
    package func rollback() throws(StorageError) -> Rollback? { try file.read { try Rollback($0) } }
}
