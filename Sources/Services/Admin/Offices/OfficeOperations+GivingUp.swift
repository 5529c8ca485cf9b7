import CentreState
import Contract
import Law
import NodeBase
import Records
import Replication
import Roles
import Storage

extension BodyChangeRequest {
    /// Differs from the sentence that forces a reseat, so that a repeated reseat gives up nothing.
    static let givingUpSentence: String = "I give up the missing entries"

    var givesUpEntries: Bool { verb == .reseat && force == Self.givingUpSentence }
}

extension OfficeOperations {
    /// Ends the gap of a replaced or closed node permanently. The node can be stolen, so its later calls open none.
    func giveUpEntries(_ change: BodyChangeRequest, _ words: Decision.Act) async throws(NodeError) -> BodyAnswer {
        let territory = try TerritoryCodes(store, law).spelling(ofOpenOrClosed: change.territory)
        var seats: [CentreSeat] = []
        for seat in try NodeError.translated(store.seats())
        where seat.territory == territory && seat.isCalled(change.node ?? "") {
            if try NodeError.translated(store.lastDelivered(ofReplaced: seat)) != nil { seats.append(seat) }
        }
        guard seats.count == 1, let seat = seats.first else {
            throw NodeError(
                .invalid, "The request names no single replaced node of \(territory). Nothing was changed.",
                remedy: "`esep cluster check` prints the command for each node with missing entries.", field: "node")
        }
        let answer = BodyAnswer(
            territory: territory, isDone: !change.isDryRun, closes: [], records: 0,
            warning: "National results no longer name the missing entries of \(seat.name).", token: nil)
        let basis = "missing entries given up: " + words.basis
        try ActRequest(number: words.number, date: words.date, basis: basis).requireJournalable()
        if change.isDryRun { return answer }
        let act = TerritoryAct(
            verb: .reseated, territory: territory, name: String(seat.seat),
            act: Decision.Act(number: words.number, date: words.date, basis: basis, officer: words.officer))
        guard case .recorded = try await acts.commit([.control(.territory(act))])[0] else { throw .noLeader }
        node.refusedLogs.giveUp(seat.author)
        return answer
    }
}
