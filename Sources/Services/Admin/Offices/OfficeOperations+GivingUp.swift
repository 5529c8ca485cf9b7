import CentreState
import Contract
import Law
import NodeBase
import Records
import Replication
import Roles
import Storage
import StoreBase

extension BodyChangeRequest {
    /// Differs from the sentence that forces a reseat, so that a repeated reseat gives up nothing.
    static let givingUpSentence: String = "I give up the missing entries"

    /// Value of `node` for the entries that damage has destroyed. With a mistyped sentence, it closes no seat.
    static let lostEntries: String = "lost"

    var givesUpEntries: Bool { verb == .reseat && force == Self.givingUpSentence }

    static func givingUpCommand(_ territory: String, node: String) -> String {
        "esep territory reseat \(territory) --node \(node) --force-unsafe \"\(givingUpSentence)\""
    }
}

extension OfficeOperations {
    /// Ends the gap of a replaced or closed node permanently. The node can be stolen, so its later calls open none.
    func giveUpEntries(_ change: BodyChangeRequest, _ words: Decision.Act) async throws(NodeError) -> BodyAnswer {
        let territory = try TerritoryCodes(store, law).spelling(ofOpenOrClosed: change.territory)
        let all = try NodeError.translated(store.seats()).filter { $0.territory == territory }
        if change.node == BodyChangeRequest.lostEntries, let seat = all.first {
            return try await giveUpLostEntries(at: seat, words, isDryRun: change.isDryRun)
        }
        var seats: [CentreSeat] = []
        for seat in all where seat.isCalled(change.node ?? "") {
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

    /// Ends the gap of the entries that adoptions in the seat's territory have reported as lost so far.
    private func giveUpLostEntries(
        at seat: CentreSeat, _ words: Decision.Act, isDryRun: Bool
    ) async throws(NodeError) -> BodyAnswer {
        let answer = BodyAnswer(
            territory: seat.territory, isDone: !isDryRun, closes: [], records: 0,
            warning: "National results no longer name the missing entries of \(seat.territory).", token: nil)
        let purpose = "\(seat.territory), act \(words.number) of \(words.date.text)"
        let caller = Caller(officer: words.officer, basis: words.basis, purpose: purpose)
        try caller.requireJournalable()
        if isDryRun { return answer }
        let entry = try acts.access(AdoptionNote.givenUpAction, [], at: UInt64(seat.author.number), terms: "", caller)
        guard case .recorded = try await acts.commit([.access(entry)])[0] else { throw .noLeader }
        // After a failure, `ReportCopying` repeats the update within seconds and logs the error.
        try? overview.updateUndeliveredLogs()
        return answer
    }
}
