import CentreState
package import Contract
import Law
package import NodeBase
import Records
import Replication
import Reports
import Roles

/// Territory of a caller as the centre sees it: its line, and the cards that its senders owe.
package struct OwnTerritory {
    let overview: TerritoryOverview

    package init(overview: TerritoryOverview) {
        self.overview = overview
    }

    package func answer(_ caller: Caller) async throws(NodeError) -> OwnTerritoryAnswer {
        guard let code = caller.territory ?? caller.reach.holder, !code.isEmpty else { throw .noOwnTerritory }
        let contacts = overview.node.published.contacts
        let now = SystemClock.wallMilliseconds
        let seats = try overview.seats().filter { $0.territory == code }
        let lines = try overview.lines(now: now).filter { $0.territory == code }
        // A territory is online if either partner is. Of its connected nodes, the one with more trouble is shown.
        let connected = lines.filter { $0.state == "connected" }
        let worst = (connected.isEmpty ? lines : connected).max { $0.flow < $1.flow }
        let seat = seats.first { UInt64($0.seat) == worst?.seat }
        // The last message of a lost line is the best sign of its end.
        let since =
            seat.flatMap { contacts[$0.author]?.connectedMilliseconds }
            ?? worst?.lastContactSeconds.map { now - min(now, $0 * 1_000) }
        let waiting = seats.reduce(0) { $0 + max(contacts[$1.author]?.last ?? 0, $1.frontier) - $1.frontier }
        var answer = OwnTerritoryAnswer(
            territory: code, isConnected: worst?.state == "connected",
            since: since.map { Moments.text(milliseconds: $0) } ?? "", waiting: waiting, owed: try owed(by: code))
        answer.cap = seat.flatMap { LineCapAnswer($0.cap, wallMilliseconds: now) }
        answer.report = seat.flatMap { overview.report(of: $0, now: now) }?.withoutError
        return answer
    }

    /// Returns the cards that are missing for the last month that has ended.
    private func owed(by territory: String) throws(NodeError) -> [OwnTerritoryAnswer.Owed] {
        let today = SystemClock.today
        let month = ReportPeriod(
            holding: ReportPeriod(holding: today, length: .month).firstDay.adding(days: -1), length: .month)
        let missing = try NodeError.translated(overview.store.duties.missing(in: month))
        return missing.filter { $0.territory == territory }.map { card in
            OwnTerritoryAnswer.Owed(
                sender: card.sender, name: card.name, kind: card.kind, period: card.period.text)
        }
    }
}

extension NodeError {
    fileprivate static let noOwnTerritory = NodeError(
        .wrongRole, "You belong to no territory, so there is none to show.",
        remedy: "`esep territory list` shows the territories that have a node.")
}
