import Uplink

extension Territory {
    /// Handles a message of the centre that arrived in a receipt. It is ignored while the node is online.
    mutating func takeCarried(_ ticket: Ticket, _ message: UplinkMessage, _ work: inout TurnContext) {
        if let obstacle { return work.turn.effectsAfterCommit.append(.carried(ticket, obstacle)) }
        let lackedLogs = !state.hasAllFormerLogs
        let fault = isStreaming ? nil : takeCarried(message, &work)
        // The hello of a session that awaits its welcome has declined the downlink, and only a new hello requests it.
        if lackedLogs, state.hasAllFormerLogs, let session { reconnectForDownlink(session, &work) }
        work.turn.effectsAfterCommit.append(.carried(ticket, fault.map { .refused($0) } ?? .stored))
    }

    /// Returns the reason why the message cannot be stored; nil if it is stored or not needed.
    private mutating func takeCarried(_ message: UplinkMessage, _ work: inout TurnContext) -> String? {
        switch message {
        case .refused(let refusal): takeRefusal(refusal, &work)
        case .reseated(let answer): work.turn.effectsAfterCommit.append(.reseated(answer))
        case .recovered(let notice): discardLost(notice, &work)
        case .logs(let logs): take(logs, &work)
        case .former(let batch) where copy(of: batch.author) != nil: take(fetched: batch, &work)
        case .former(let batch): return store(former: batch, &work)
        case .welcome(let welcome):
            if welcome.closure != nil { keepFence(of: welcome.closure, &work) }
            _ = state.formers.quarantineTails(&work)
            awaitDownlink(through: welcome.downlinkLast, &work)
        default: return "it has a message that belongs in no receipt"
        }
        return nil
    }

    /// Reason why nothing of a receipt can be stored now. Without space, the turn would be repeated at once.
    private var obstacle: ReceiptOutcome? { hasSpace ? (hasIndex ? nil : .indexing) : .diskFull }

    /// Stores a receipt that arrived as a file. It contains the same frontier and items as a connection would bring.
    mutating func takeCarried(
        _ ticket: Ticket, _ frontier: Frontier, _ downlink: Downlink, _ work: inout TurnContext
    ) {
        if let obstacle { return work.turn.effectsAfterCommit.append(.carried(ticket, obstacle)) }
        var outcome = ReceiptOutcome.stored
        if state.hasAllFormerLogs {
            if !downlink.items.isEmpty, let refusal = store(downlink, &work) { outcome = .refused(refusal) }
        } else if !downlink.items.isEmpty {
            // Downlink items refer to records of the former logs, as on a connection.
            work.turn.remarks.append(
                "the receipt's downlink items are not stored: the former logs are not whole")
        }
        if uplink.carried(frontier) {
            state.keep(frontier)
            work.turn.isDurable = true
        }
        work.turn.effectsAfterCommit.append(.carried(ticket, outcome))
    }
}

extension TerritoryInput {
    var bringsClosure: Bool { if case .welcome(let welcome)? = message { welcome.closure != nil } else { false } }

    /// Message of the centre, from the connection or from a receipt.
    var message: UplinkMessage? {
        switch self {
        case .received(_, let message), .carriedMessage(_, let message): message
        default: nil
        }
    }
}
