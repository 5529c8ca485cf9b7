import Uplink

extension Territory {
    /// Stores a receipt that arrived as a file. It contains the same frontier and items as a line would bring.
    mutating func takeCarried(
        _ ticket: Ticket, _ frontier: Frontier, _ downlink: Downlink, _ work: inout TurnWork
    ) {
        // The turn could not be stored, and would be repeated at once.
        guard hasSpace else { return work.turn.effectsAfterCommit.append(.carried(ticket, .diskFull)) }
        guard hasIndex else { return work.turn.effectsAfterCommit.append(.carried(ticket, .indexing)) }
        var outcome = ReceiptOutcome.stored
        if state.hasAllFormerLogs {
            if !downlink.items.isEmpty, let refusal = store(downlink, &work) { outcome = .refused(refusal) }
        } else if !downlink.items.isEmpty {
            // Downlink items refer to records of the former logs, as on a line.
            work.turn.remarks.append(
                "the receipt's downlink items are not stored: the former logs are not whole, and need a line")
        }
        if uplink.carried(frontier) {
            state.keep(frontier)
            work.turn.isDurable = true
        }
        work.turn.effectsAfterCommit.append(.carried(ticket, outcome))
    }
}
