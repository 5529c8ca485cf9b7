package import Consensus

/// Highest applied index that the processes of one other node of the centre have reported to this node.
///
/// If a later process of that node has a shorter log, the process runs on older files, for example on the restored
/// image of a whole machine. It lacks entries that the node acknowledged, so its vote could elect a leader without
/// them.
package struct ReportedPosition: Sendable {
    /// Process that reported last, by the random number in its `Greeting`.
    private var life: UInt64 = 0
    private var applied: LogIndex = 0
    private var refusedAt: ContinuousClock.Instant?

    /// Records a report. A node applies only entries that its own disk holds, so every later process must have them.
    package mutating func report(applied: LogIndex, by life: UInt64) {
        self.life = life
        self.applied = max(self.applied, applied)
    }

    /// Returns false for a process that lacks entries of an earlier process.
    ///
    /// - Parameter logEnd: as in `Greeting`; 0 is always admitted.
    package mutating func admits(life: UInt64, logEnd: LogIndex, now: ContinuousClock.Instant) -> Bool {
        // A second greeting of one process can be older than its own reports.
        guard life != self.life, logEnd > 0, logEnd < applied else { return true }
        refusedAt = now
        return false
    }

    /// Returns true if a process was refused lately and probably still runs: a running node dials every few hundred
    /// milliseconds.
    package func hasOlderFiles(now: ContinuousClock.Instant) -> Bool {
        refusedAt.map { now - $0 < DuplicatePeers.patience } ?? false
    }
}
