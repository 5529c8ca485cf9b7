import Admin
import CentreState
import Contract
import Law
import NodeBase

/// Operations about one node: its state, journal, log messages, clock and end.
struct NodeOperations {
    let node: any LocalAnswers

    func add(to handlers: inout Handlers) {
        handlers[.showNode] = { _ throws(NodeError) in .value(try await node.nodeStatus()) }
        handlers[.showStatus] = { _ throws(NodeError) in .value(try await node.clusterStatus()) }
        handlers[.showJournal] = { call throws(NodeError) in
            try await journal(call, about: call.query["person"] ?? call.query["iin"])
        }
        handlers[.searchJournal] = { call throws(NodeError) in
            let request: JournalSearchRequest = try call.request()
            var call = call
            if !request.basis.isEmpty { call.caller.basis = request.basis }
            if !request.purpose.isEmpty { call.caller.purpose = request.purpose }
            return try await journal(call, about: request.iin)
        }
        handlers[.listLogMessages] = { _ throws(NodeError) in .list(RecentMessages.shared.masked) }
        handlers[.trustClock] = { _ throws(NodeError) in
            await node.trustClock()
            return .json(.members(["trusted": .bool(true)]))
        }
        handlers[.stopNode] = { _ throws(NodeError) in
            await node.stop()
            return .json(.members(["stopping": .bool(true)]))
        }
    }

    /// - Parameter person: IIN or BIN of the subject that the entries must be about; nil for all entries.
    private func journal(_ call: ServiceCall, about person: String?) async throws(NodeError) -> Answer {
        let limit = try call.limit()
        var filter = AuditLogFilter(
            officer: call.query["officer"], action: call.query["action"],
            iin: try person.map { text throws(NodeError) in
                try SubjectQuery.number(text, isOfEntity: false, field: "iin")
            }, basis: call.query["basis_text"], from: try call.day("from"), to: try call.day("to"),
            limit: limit + 1)
        (filter.before, filter.seesPersons) = (try call.cursor(numbers: 2), call.caller.seesPersons)
        let found = try await node.journal(filter, caller: call.caller)
        let lines = found.suffix(limit).map { filter.seesPersons ? $0 : $0.nameless }
        return .value(ListPage(.values(lines), next: found.count > limit ? found.suffix(limit).first?.cursor : nil))
    }
}
