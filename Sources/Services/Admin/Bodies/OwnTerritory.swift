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
        let seat = try overview.seats().first { $0.territory == code }
        let contact = seat.flatMap { overview.node.published.contacts[$0.author] }
        // The last message of a lost line is the best sign of its end.
        let since = contact.map { $0.connectedMilliseconds ?? $0.heardMilliseconds }
        let frontier = seat?.frontier ?? 0
        let last = contact?.last ?? frontier
        var answer = OwnTerritoryAnswer(
            territory: code, isConnected: contact?.isConnected ?? false,
            since: since.map { Moments.text(milliseconds: $0) } ?? "", waiting: last - min(last, frontier),
            owed: try owed(by: code))
        answer.cap = seat.flatMap { LineCapAnswer($0.cap, wallMilliseconds: SystemClock.wallMilliseconds) }
        answer.report = seat.flatMap { overview.report(of: $0, now: SystemClock.wallMilliseconds) }?.withoutError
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
        remedy: "`esep territory list` shows all territories.")
}
