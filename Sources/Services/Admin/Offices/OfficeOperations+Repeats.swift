import CentreState
import Contract
import Law
import NodeBase
import Records
import Roles
import Storage
import Uplink

extension OfficeOperations {
    /// Returns the answer to an act that is in effect already; nil if the act would change something.
    func repeated(_ request: BodyChangeRequest) throws(NodeError) -> BodyAnswer? {
        try ActRequest(request.act).requireJournalable()
        guard !request.givesUpEntries else { return nil }
        let (all, bodies) = try NodeError.translated((try store.seats(), try store.bodies()))
        let change = try spelled(request, bodies)
        let seats = all.filter { $0.territory == change.territory }
        let office = bodies.first { $0.code == change.territory }
        let newNodes = try nodes(joinedAfter: change, seats).joined(separator: ", ")
        guard !newNodes.isEmpty || change.isInEffect(office: office, seats: seats) else { return nil }
        var answer = BodyAnswer(
            territory: change.territory, isDone: !change.isDryRun, closes: [], records: 0, warning: "", token: nil)
        if change.verb == .retire { answer.awaited = seats.filter(\.isClosing).map(\.name) }
        if !newNodes.isEmpty {
            answer.warning = "These nodes have joined since this act: \(newNodes). To replace them, give another act."
        } else if change.verb == .reseat, !seats.contains(where: { $0.officeClosure != nil }) {
            answer.warning = "No token was made. If you need one: esep cluster token --territory \(change.territory)"
        }
        return answer
    }

    /// Days within which an order's number names the same order. The date of a request defaults to today, and numbers
    /// start again each year.
    private static let sameOrderDays = 31

    /// Returns the nodes in use if the same order has replaced all nodes of the territory before.
    private func nodes(joinedAfter change: BodyChangeRequest, _ seats: [CentreSeat]) throws(NodeError) -> [String] {
        let present = seats.filter(\.isInUse).map(\.name)
        guard change.verb == .reseat, change.node == nil, !present.isEmpty, present.count < seats.count else {
            return []
        }
        let order = try ActRequest(change.act)
        let days = order.date.adding(days: -Self.sameOrderDays)...order.date.adding(days: Self.sameOrderDays)
        func isSameOrder(_ row: CentreAuditLog.Row) -> Bool {
            guard case .territory(let act)? = row.control, act.territory == change.territory else { return false }
            return act.name.isEmpty && act.act.number == order.number && days.contains(act.act.date)
        }
        let action = TerritoryAct.Verb.reseated.action
        let earlier = try NodeError.translated(store.journal.rows(action: action, limit: 1, isSameOrder))
        return earlier.isEmpty ? [] : present
    }
}

extension BodyChangeRequest {
    /// - Parameter seats: all seats that the territory has ever had.
    fileprivate func isInEffect(office: TerritoryOffice?, seats: [CentreSeat]) -> Bool {
        switch verb {
        case .add:
            guard office != nil || !seats.isEmpty else { return false }
            return ["", office?.name ?? ""].contains(name ?? "")
        case .retire:
            guard let office, office.closedBy != nil, office.successor == successor ?? "" else { return false }
            return !seats.contains { $0.isCutOff || $0.isInUse && !force.isEmpty }
        case .reseat:
            // Without a node, the repeated act issues the token that the interruption has lost.
            guard let node else { return false }
            let named = seats.filter { $0.isCalled(node) }
            return !named.isEmpty && named.allSatisfy { !$0.closed.isEmpty && !$0.isResumable }
        case .cap:
            let cap = BandwidthCap(
                bytesPerSecond: UInt32(clamping: rate ?? 0), from: UInt16(clamping: from ?? 0),
                to: UInt16(clamping: to ?? 0))
            return node == nil && seats.last?.cap == cap
        }
    }
}
