import CentreState
import Contract
import Dispatch
import NodeBase
import Roles
import Storage
import Synchronization

/// Dry-runs administrative operations before they are proposed (`CentreStore.trial(of:wallMilliseconds:)`).
///
/// Callers are serialised from the dry run until the outcome, because two operations that succeed separately can fail
/// together.
final class ProposalDryRuns: Sendable {
    private let store: CentreStore
    /// Reply that the last caller gives when its operations have their outcomes.
    private let last = Mutex<Reply<Bool>?>(nil)
    /// A dry run waits for the applier's transaction, so it needs a thread that may block.
    private let queue = DispatchQueue(label: "esep.centre.trials", qos: .userInitiated)

    init(store: CentreStore) {
        self.store = store
    }

    /// Runs `body` after the operations of all earlier callers have their outcomes. Later callers wait for its end.
    func runAlone<Value>(_ body: () async throws(NodeError) -> Value) async throws(NodeError) -> Value {
        let own = Reply<Bool>()
        defer { own.give(true) }
        let earlier = last.withLock { last in
            defer { last = own }
            return last
        }
        _ = await earlier?.value()
        return try await body()
    }

    /// Returns the outcomes that the operations would have now. Throws if they cannot be applied.
    func outcomes(of acts: [OwnAct]) async throws(NodeError) -> [OwnOutcome] {
        switch await trial(of: acts) {
        case .success(.applied(let outcomes)): return outcomes
        case .success(.failed(let reason)):
            throw NodeError(
                .refused, "The centre has tried this act and cannot apply it: \(reason). Nothing was changed.",
                remedy: "Correct what the reason names, or send the file of `esep node report` to the maintainers.")
        case .failure(.full): throw .diskFull
        case .failure(let error): throw NodeError(error)
        }
    }

    private func trial(of acts: [OwnAct]) async -> Result<CentreStore.Trial, StorageError> {
        let reply = Reply<Result<CentreStore.Trial, StorageError>>()
        queue.async { [store] in
            do throws(StorageError) {
                reply.give(.success(try store.trial(of: acts, wallMilliseconds: SystemClock.wallMilliseconds)))
            } catch {
                reply.give(.failure(error))
            }
        }
        return await reply.value()
    }
}
