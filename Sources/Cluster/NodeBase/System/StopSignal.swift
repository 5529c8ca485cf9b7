package import Storage
import Synchronization

/// Signal that a node must stop, either on request or because of a failure.
package final class StopSignal: Sendable {
    /// Failure after which the node must not acknowledge anything.
    package struct Fatal: Error, CustomStringConvertible {
        package var description: String

        package init(description: String) {
            self.description = description
        }
    }

    private enum State {
        case running([CheckedContinuation<Result<Void, Fatal>, Never>])
        case stopped(Result<Void, Fatal>)
    }

    private let state = Mutex(State.running([]))
    private let isRequested = Atomic(false)
    /// Reached when the node begins to stop, whatever the reason.
    package let begun = OneShotEvent()

    package init() {}

    /// Stops the node on request. The node then does not start again by itself, even if it was about to.
    package func stop() {
        isRequested.store(true, ordering: .sequentiallyConsistent)
        end(.success(()))
    }

    /// Stops the node so that it can open its files again.
    package func stopToRestart() { end(.success(())) }

    package func fail(_ reason: String) { end(.failure(Fatal(description: reason))) }

    package var isStopped: Bool {
        state.withLock { if case .stopped = $0 { true } else { false } }
    }

    /// False after a request to stop.
    package var allowsRestart: Bool { !isRequested.load(ordering: .sequentiallyConsistent) }

    private func end(_ result: Result<Void, Fatal>) {
        let waiting = state.withLock { state -> [CheckedContinuation<Result<Void, Fatal>, Never>] in
            switch state {
            case .running(let waiting):
                state = .stopped(result)
                return waiting
            case .stopped(.success):
                // A sync can fail while the node stops. The node must then not close its files as if all were stored.
                state = .stopped(result)
                return []
            case .stopped(.failure): return []
            }
        }
        for continuation in waiting { continuation.resume(returning: result) }
        begun.reach()
    }

    /// Returns when the node is asked to stop. Throws if the node must stop because of a failure, or has failed since.
    ///
    /// If the waiting task is cancelled, the node stops. Otherwise a cancelled node would wait for ever.
    package func wait() async throws {
        let result = await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                let stopped = state.withLock { state -> Result<Void, Fatal>? in
                    switch state {
                    case .stopped(let result): return result
                    case .running(let waiting):
                        state = .running(waiting + [continuation])
                        return nil
                    }
                }
                if let stopped { continuation.resume(returning: stopped) }
            }
        } onCancel: {
            end(.success(()))
        }
        try result.get()
    }
}

extension StorageError {
    /// Error that ends long work on a file because the node stops.
    package static func nodeStops(_ file: String) -> StorageError {
        .failed(file: file, code: 0, message: "the node stops")
    }
}
