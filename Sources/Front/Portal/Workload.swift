import Contract

/// Class of operations that share threads and a queue.
enum Workload {
    /// Wanted checks of persons and vehicles.
    case checks
    /// Writes, and reads of single records.
    case short
    case monitoring
    /// Operations that can open thousands of records.
    case lists
    /// Operations with the trait `isLong`.
    case counts
}

extension Contract.Operation {
    var workload: Workload {
        if has(.isCheck) { return .checks }
        if has(.isLong) { return .counts }
        if has(.isList) { return .lists }
        return has(.isMonitoring) ? .monitoring : .short
    }

    var isHeavy: Bool { [.lists, .counts].contains(workload) }

    /// True if the work ends when the client leaves. Such an operation writes only audit log entries.
    var isInterruptible: Bool { isHeavy && isRead && !has(.recordsDelivery) }
}
