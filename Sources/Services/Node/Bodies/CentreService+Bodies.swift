import Consensus
import Logging
import Storage
import Wire

/// Duties of the centre about the territories and their nodes.
extension CentreService {
    var overview: TerritoryOverview { TerritoryOverview(store: store, node: node, reports: nodeReports) }

    var bodies: BodyOperations {
        BodyOperations(
            store: store, law: law, node: node, acts: acts, decisions: decisions, tokens: tokens,
            overview: overview, name: files.configuration.name, logger: logger)
    }

    var findings: FindingOperations { FindingOperations(store: store, law: law, acts: acts, overview: overview) }

    private static let reportsPause = Duration.seconds(30)

    /// Copies the leader's reports of territories and saves them, until the task is cancelled.
    func tendReports() async {
        var hasFailed = false
        while true {
            try? await Task.sleep(for: Self.reportsPause)
            if !Task.isCancelled, let leader = node.said.standing?.leader, leader != replica, !files.awaitsKeys,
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
