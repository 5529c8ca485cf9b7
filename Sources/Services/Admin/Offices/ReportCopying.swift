import CentreState
import Consensus
package import Logging
package import NodeBase
package import Replication
import Storage
import Wire

/// Background task that keeps the last reports and the refused logs of the territories at each node of the centre.
package struct ReportCopying {
    let files: OpenedFiles
    let overview: TerritoryOverview
    let peers: Peers
    let logger: Logger

    package init(files: OpenedFiles, overview: TerritoryOverview, peers: Peers, logger: Logger) {
        self.files = files
        self.overview = overview
        self.peers = peers
        self.logger = logger
    }

    private var replica: ReplicaID { peers.own.replica }

    private static let pause = Duration.seconds(5)
    /// Number of pauses between two writes of the file.
    private static let pausesPerSave = 6

    /// Copies the leader's reports of territories and saves them, until the task is cancelled.
    package func tendReports() async {
        var hasFailed = false
        for round in 1... {
            try? await Task.sleep(for: Self.pause)
            let leader = overview.node.published.standing?.leader
            if !Task.isCancelled, let leader, leader != replica, !files.awaitsKeys,
                let answer = await peers.ask(leader, KnownReports.question)
            {
                overview.reports.learn(answer)
                if let refused = await peers.ask(leader, RefusedLogs.question) {
                    overview.node.refusedLogs.replace(with: refused)
                }
            }
            do {
                let now = SystemClock.wallMilliseconds
                // This comes first, because `keep` forgets the reports of replaced nodes.
                if overview.node.published.openTerm != nil { try overview.updateUndeliveredLogs() }
                overview.reports.keep(try overview.lines(now: now), isLeader: leader == replica, now: now)
                overview.node.refusedLogs.prune(try overview.store.seats(), overview.node.published.contacts)
                // The last reports of a node that stops are saved, too.
                if round.isMultiple(of: Self.pausesPerSave) || Task.isCancelled {
                    try overview.reports.save()
                    hasFailed = false
                }
            } catch {
                if !hasFailed { logger.warning("the last reports of the territories cannot be saved: \(error)") }
                hasFailed = true
            }
            guard !Task.isCancelled else { return }
        }
    }
}
