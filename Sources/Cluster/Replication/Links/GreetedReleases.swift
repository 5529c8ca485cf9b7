import Contract
import NodeBase
import Synchronization
import Wire

/// Program with which each territory's node has last greeted this node of the centre. A refused node sends no report,
/// so only its greeting names its program.
final class GreetedReleases: Sendable {
    private struct Node: Hashable {
        var name: String
        var territory: String
    }

    private let greeted = Mutex<[Node: (release: TerritoryRelease, milliseconds: UInt64)]>([:])

    func note(
        _ greeting: Greeting, of name: String, in territory: String, at now: UInt64 = SystemClock.wallMilliseconds
    ) {
        let release = TerritoryRelease(software: greeting.software, level: greeting.level)
        greeted.withLock { $0[Node(name: name, territory: territory)] = (release, now) }
    }

    /// Returns the program of a node by its last greeting or report, whichever is later. Nil if it has sent neither.
    func release(of name: String, in territory: String, report: NodeReportAnswer?) -> TerritoryRelease? {
        let greeting = greeted.withLock { $0[Node(name: name, territory: territory)] }
        guard let report else { return greeting?.release }
        let reported = UInt64(clamping: NodeReportAnswer.milliseconds(report.at) ?? 0)
        if let greeting, greeting.milliseconds >= reported { return greeting.release }
        return TerritoryRelease(software: report.release, level: Level(number: UInt32(clamping: report.highestLevel)))
    }
}
