import Consensus
package import Logging
package import NodeBase
package import Replication
import Storage

/// Background task that keeps the last reports of the territories at each node of the centre.
package struct ReportCopying {
    let files: OpenedFiles
    let node: CentreNode
    let peers: Peers
    let nodeReports: KnownReports
    let logger: Logger

    package init(files: OpenedFiles, node: CentreNode, peers: Peers, nodeReports: KnownReports, logger: Logger) {
        self.files = files
        self.node = node
        self.peers = peers
        self.nodeReports = nodeReports
        self.logger = logger
    }

    private var replica: ReplicaID { peers.own.replica }

    private static let reportsPause = Duration.seconds(30)

    /// Copies the leader's reports of territories and saves them, until the task is cancelled.
    package func tendReports() async {
        var hasFailed = false
        while true {
            try? await Task.sleep(for: Self.reportsPause)
            if !Task.isCancelled, let leader = node.published.standing?.leader, leader != replica, !files.awaitsKeys,
                let answer = await peers.ask(leader, KnownReports.question)
            {
                nodeReports.learn(answer)
            }
            do throws(StorageError) {
                try nodeReports.save()
                hasFailed = false
            } catch {
                if !hasFailed { logger.warning("the last reports of the territories cannot be saved: \(error)") }
                hasFailed = true
            }
            // The last reports of a node that stops are saved, too.
            guard !Task.isCancelled else { return }
        }
    }
}
