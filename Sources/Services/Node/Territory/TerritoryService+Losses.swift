import Admin
import Contract
import NodeBase
import Records
import Replication
import Roles
import StoreBase
import TerritoryShard
import Wire

extension TerritoryService {
    func seating() async throws(NodeError) -> SeatingAnswer? {
        let standing = await node.standing
        let state = standing.state
        if let closure = state.closure { return SeatingAnswer(closure, unconfirmed: state.unconfirmed) }
        if state.isCloned {
            var view = SeatingAnswer(
                state: "fenced", sentence: state.fence ?? "Another copy of this directory is in use.")
            view.next = """
                Stop this copy, bring its directory to the node in use, and run `esep node adopt DIR` there. This \
                moves the entries that only this copy has into the log in use.
                """
            return view
        }
        if case .readOnly(let reason)? = standing.unavailability,
            state.fence != nil || state.continuedLogs.isEmpty && state.aside == 0 || standing.trust == .copied
        {
            var view = SeatingAnswer(state: "restoring", sentence: reason)
            view.next = """
                Nothing to do: the node requests a new seat as soon as it reaches the centre. Without a connection, \
                run `esep bundle export`: the receipt of that bundle brings the seat.
                """
            if standing.trust == .copied {
                view.next += """
                     If the files were only moved, and no bundle was exported since: stop the node and run \
                    `esep node moved`.
                    """
            }
            return view
        }
        guard !state.continuedLogs.isEmpty else { return nil }
        var view: SeatingAnswer
        if state.awaitsDownlink {
            let (held, goal) = state.continuedLogs.reduce((UInt64(0), UInt64(0))) { ($0.0 + $1.held, $0.1 + $1.goal) }
            view = SeatingAnswer(
                state: "restoring",
                sentence: "Seat \(node.seat.seat) works. \(held) of \(goal) entries of the earlier seats are back.")
            view.next = """
                Nothing to do: new documents are registered. Earlier records open when the node has received \
                everything from the centre.
                """
        } else if state.aside > 0, state.aside <= node.moving.unread.count {
            view = SeatingAnswer(
                state: "moving",
                sentence: "\(state.aside) entries of earlier logs cannot be read, and stay in quarantine.")
            view.next = "New documents are registered. `esep node status` says what the entries need."
        } else if state.aside > 0 {
            view = SeatingAnswer(
                state: "moving", sentence: "\(state.aside) entries of earlier logs are being moved into this log.")
        } else {
            view = SeatingAnswer(
                state: "restored",
                sentence: "Seat \(node.seat.seat) works, and the node has the logs of the earlier seats.")
        }
        try fill(&view, state)
        return view
    }

    private func fill(_ view: inout SeatingAnswer, _ state: TerritoryState) throws(NodeError) {
        let (aside, records) = try NodeError.translated(
            (
                try node.store.aside.moved(limit: SeatingAnswer.movedLimit),
                try node.store.aside.movedRecords(limit: SeatingAnswer.movedLimit)
            ))
        view.waiting = aside.waiting
        view.movedCount = aside.moved
        for entry in aside.entries {
            guard let to = entry.to else { continue }
            view.moved.append(
                SeatingAnswer.Moved(
                    from: entry.from.text, to: to.text, number: try number(of: to), formerNumber: entry.number))
        }
        if !state.awaitsDownlink {
            for opening in records {
                guard let record = try read(opening: opening), !record.merged.discrepancies.isEmpty else { continue }
                view.discrepancies.append(
                    record.confirmed.map { ConfirmedNumber($0).text } ?? record.provisional(of: record.documents[0]))
            }
        }
        // Entries that a former node had reported, and that neither this node nor the centre has. Entries that were set
        // aside may be among them, so these are subtracted.
        let gap = state.continuedLogs.reduce(UInt64(0)) { $0 + ($1.told - min($1.told, max($1.goal, $1.held))) }
        view.missing = gap - min(gap, aside.waiting + aside.moved)
        view.addLosses()
    }

    private func number(of at: LogAddress) throws(NodeError) -> String? {
        let stored = try NodeError.translated(node.store.entry(at))
        guard let stored, case .document(let document)? = (try? EntryCodec.decode(stored.bytes))?.body else {
            return nil
        }
        return provisional(kind: document.kind, number: document.number, by: at.author)
    }
}

extension TerritoryState {
    fileprivate var continuedLogs: [LogCopyProgress] { formers.filter { $0.kind == .continued } }
}
