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
    private static let checks: Set<Self> = [.findPersons, .checkWanted, .findPlate]
    private static let monitoring: Set<Self> = [.showStatus, .showNode, .checkCluster, .showDesk]
    private static let lists: Set<Self> = [
        .listRecords, .searchRecords, .listUnsent, .listDiscrepancies, .listProceedings, .listAccounts, .listFindings,
        .listPersonal, .planPersonal, .listLimitations, .listHeld, .checkWantedList,
    ]
    /// Long reads that record their progress or their delivery.
    private static let deliveries: Set<Self> = [.openBox, .exportRecords, .feedFacts]

    var workload: Workload {
        if Self.checks.contains(self) { return .checks }
        if row.traits.contains(.isLong) { return .counts }
        if Self.lists.contains(self) { return .lists }
        return Self.monitoring.contains(self) ? .monitoring : .short
    }

    var isHeavy: Bool { [.lists, .counts].contains(workload) }

    /// True if the work ends when the client leaves. Such an operation writes only audit log entries.
    var isInterruptible: Bool {
        Self.lists.contains(self) || row.traits.contains(.isLong) && isRead && !Self.deliveries.contains(self)
    }
}
