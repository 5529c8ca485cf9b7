package import Contract
package import Law

/// Operations that a node answers itself, each with its handler. Each group of operations adds its own.
///
/// A handler is called only after the caller's right was checked, and after a second officer has agreed if one must. It
/// writes the journal entry before it returns an answer that names persons.
package struct Handlers: Sendable {
    package typealias Handler = @Sendable (ServiceCall) async throws(NodeError) -> Answer

    private var all: [Contract.Operation: Handler] = [:]
    package var repeats = RepeatedRequests()

    package init() {}

    /// Operations with a handler. A test compares them with the declared operations, for each role of a node.
    package var operations: Set<Contract.Operation> { Set(all.keys) }

    package subscript(operation: Contract.Operation) -> Handler? {
        get { all[operation] }
        set { all[operation] = newValue }
    }

    /// Answers a call. A node of the centre has a handler for every operation. A territory lacks those of the centre.
    package func answer(_ call: ServiceCall) async throws(NodeError) -> Answer {
        guard let handler = all[call.operation] else { throw .centreOnly }
        if let present = try await repeats.answer(call) { return present }
        return try await handler(call)
    }

    /// Gives all handlers the known spelling of the query parameter `territory`. Call this after they were added.
    package mutating func spellTerritoryFilters(
        by spelling: @escaping @Sendable (String, Contract.Operation) throws(NodeError) -> String
    ) {
        for (operation, handler) in all where operation.row.query.contains(where: { $0.name == "territory" }) {
            let spelled: Handler = { call throws(NodeError) in try await handler(call.spellingTerritory(by: spelling)) }
            self[operation] = spelled
        }
    }
}

extension ServiceCall {
    fileprivate func spellingTerritory(
        by spelling: (String, Contract.Operation) throws(NodeError) -> String
    ) throws(NodeError) -> ServiceCall {
        guard let code = query["territory"], !code.isEmpty else { return self }
        let known = try spelling(code, operation)
        var spelled = self
        spelled.query["territory"] = known
        return spelled
    }
}

/// Answer of a handler, without the details of HTTP.
package enum Answer: Sendable {
    case value(any ContractValue)
    case json(JSONValue)
    /// Outcome of a document that the call made or submitted, and the language for the reasons of a refusal.
    case document(SubmissionOutcome, Language)
    /// Text that is sent as it is, with its media type.
    case text([UInt8], type: String)

    package static func list(_ values: [some ContractValue]) -> Answer { .json(.values(values)) }
}

extension NodeError {
    package static let centreOnly = NodeError(
        .wrongRole, "Only a node of the centre can do this. Nothing was changed.",
        remedy: """
            Give --data or --address of a node of the centre. A territory forwards most such requests of officers who \
            have signed in.
            """)
}
