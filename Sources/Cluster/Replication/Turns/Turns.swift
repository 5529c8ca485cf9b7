/// Actor that runs an event loop. Each iteration (a *turn*) processes all waiting inputs. Between two turns the actor
/// serves its callers, even if inputs never stop.
package protocol EventLoopActor: Actor {
    associatedtype Input: Sendable

    nonisolated var mailbox: Mailbox<Input> { get }
    /// Executor of this actor.
    nonisolated var executor: TurnExecutor { get }

    /// Runs one turn. False if no input waits, or if the node may run no turn now.
    func takeTurn() -> Bool
}

extension EventLoopActor {
    /// Submits an input to the next turn.
    package nonisolated func give(_ input: Input) {
        if mailbox.put(input) { schedule() }
    }

    /// Submits an input that its source repeats, such as a tick or a heartbeat. A stalled node drops it.
    package nonisolated func give(periodic input: Input) {
        if mailbox.put(input, isPeriodic: true) { schedule() }
    }

    /// Runs one turn and schedules the next as a separate job. Calls to the actor that came meanwhile run between the
    /// two.
    package func runTurns() {
        if takeTurn() { schedule() }
    }

    /// Schedules a turn directly on the actor's thread. A task would first have to pass through the shared pool.
    private nonisolated func schedule() {
        executor.run { self.assumeIsolated { $0.runTurns() } }
    }

    /// Runs all waiting turns without a break. For a node that closes.
    package func drainTurns() {
        while takeTurn() {}
    }
}

/// Time since the last turn that stored something. A node replaces the value after each such turn.
///
/// A checkpoint costs two syncs, and the next commit a third. A caller who submits one document at a time must not pay
/// that in every pause. Nor should a voter of the centre delay the others by it.
struct Idleness {
    private static let long = Duration.seconds(1)

    private let since = ContinuousClock.now

    var isLong: Bool { length >= Self.long }

    var length: Duration { .now - since }
}
