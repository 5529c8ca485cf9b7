package import Consensus
package import Basics
package import Records
package import Wire

/// Stored state and settings with which the centre's role starts.
package struct CentreStart: Sendable {
    package var cluster: [UInt8]
    package var replica: ReplicaID
    package var limits: ReplicaLimits
    package var stored: StoredState
    /// Seats of the territories, ascending by author.
    package var seats: [CentreSeat]
    package var counters: [SerialCounter]
    package var stamp: Stamp
    /// Start entry that this process appends each time it becomes leader. It carries the salt of its nonces.
    package var opening: ControlEntry
    /// As `CentreApplied.nextDue`.
    package var nextDue: Day?
    package var log: Log
    package var upgrade = UpgradeState.current
    /// False if a pending member may campaign although a voter is absent.
    package var waitsForAbsentVoters = true
    /// False if the search index lacks rows. Then nothing can be applied before `CentreInput.indexed`.
    package var hasIndex = true
    /// False if this node must propose no deferred work, because it cannot be applied.
    package var doesOwnWork = true
    /// Speed of the applier until it reports its progress.
    package var pace = ApplyPace.unlimited
    package var rejections = RejectionLog()

    /// Length of the stored Raft log, in steps of applied bytes.
    package struct Log: Sendable {
        /// Bytes of applied entries after which the log is compacted.
        package var step: Int
        /// Last applied index of each step, oldest first.
        package var steps: [LogIndex]
        /// Maximum number of steps that are kept for members that are offline. Simulations set a small one, so that
        /// members need snapshots.
        package var stepsForAbsent: Int

        /// - Parameter store: size of the store in bytes.
        package init(step: Int = CentreTurnLimits.logBytes, steps: [LogIndex] = [], store: UInt64 = 0) {
            self.step = step
            self.steps = steps
            stepsForAbsent = CentreTurnLimits.logBytesForAbsent(store: store) / CentreTurnLimits.logBytes
        }
    }

    package init(
        cluster: [UInt8], replica: ReplicaID, limits: ReplicaLimits, stored: StoredState, seats: [CentreSeat],
        counters: [SerialCounter], stamp: Stamp, opening: ControlEntry, nextDue: Day? = nil, log: Log = Log()
    ) {
        self.log = log
        self.nextDue = nextDue
        self.opening = opening
        self.cluster = cluster
        self.replica = replica
        self.limits = limits
        self.stored = stored
        self.seats = seats
        self.counters = counters
        self.stamp = stamp
    }
}
