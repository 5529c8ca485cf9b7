import Contract
package import NodeBase

/// Call of an operation, with what its connection proves about the caller.
package struct Question: Sendable {
    package var call: ServiceCall
    /// True if the request came over the node's own socket. Only operators can open this socket.
    package var isOperator: Bool
    /// True if a territory's node has forwarded the request of the system account on its socket.
    var isOperatorOfTerritory = false
    /// Officer who makes the request; nil if the caller has not signed in. Such an officer has the rights of the role,
    /// also on the socket.
    package var officer: KnownOfficer? {
        didSet { if let officer { call.caller.officer = officer.journalName } }
    }

    package init(_ call: ServiceCall, isOperator: Bool = false, officer: KnownOfficer? = nil) {
        self.call = call
        self.isOperator = isOperator
        self.officer = officer
        if let officer { self.call.caller.officer = officer.journalName }
    }

    var row: OperationRow { call.operation.row }

    /// Copy of the request in which `caller` has the basis and the purpose from the query, for the journal.
    var withBasisOfQuery: Question {
        var question = self
        question.call.caller.basis = call.query["basis"] ?? call.caller.basis
        question.call.caller.purpose = call.query["purpose"] ?? call.caller.purpose
        return question
    }
}
