package import Contract

/// Rule for a change that is in effect already: the request succeeds, needs no approval, commits nothing, and gets the
/// present state with `repeat`. An operator can therefore repeat any interrupted command.
package struct RepeatedRequests: Sendable {
    /// Returns the present state if it is exactly what the call asks for, and nil otherwise. Changes nothing.
    package typealias Recognition = @Sendable (ServiceCall) async throws(NodeError) -> (any RepeatableAnswer)?

    private var all: [Contract.Operation: Recognition] = [:]
    /// Returns when this node has applied all acknowledged changes. Throws if it cannot know that.
    package var confirmState: @Sendable () async throws(NodeError) -> Void = {}

    package subscript(operation: Contract.Operation) -> Recognition? {
        get { all[operation] }
        set { all[operation] = newValue }
    }

    /// Returns nil unless the call's change is in effect.
    package func answer(_ call: ServiceCall) async throws(NodeError) -> Answer? {
        guard let recognise = all[call.operation], try await recognise(call) != nil else { return nil }
        // A leader that was cut off can know a state that its successor has changed.
        try await confirmState()
        guard var present = try await recognise(call) else { return nil }
        present.isRepeat = true
        return .value(present)
    }
}
