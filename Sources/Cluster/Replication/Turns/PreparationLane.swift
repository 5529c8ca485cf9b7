import CentreState
import Consensus
import Dispatch
import NodeBase
import Synchronization

/// Prepares proposals on a separate thread while earlier ones are applied: decodes, chains, decrypts and merges
/// entries. Proposals are prepared in log order, because the blocks of an author need the salt of the author's last
/// start.
///
/// A prepared batch is kept until it is applied and stored. If a full disk undoes the transaction, the batch is not
/// prepared again.
final class PreparationLane: Sendable {
    private struct State {
        var finished = PreparedBatches()
        /// Positions whose preparation has started and not ended.
        var begun: Set<LogPosition> = []
        /// Position that the applier waits for, with the semaphore that ends the wait. Later positions can remain in
        /// the queue.
        var wanted: (mark: LogPosition, done: DispatchSemaphore)?
    }

    private let queue = DispatchQueue(label: "esep.centre.prepare", qos: BackgroundPriority.priority)
    private let preparer: Mutex<CentrePreparer>
    private let state = Mutex(State())

    init(_ preparer: CentrePreparer) {
        self.preparer = Mutex(preparer)
    }

    func begin(_ mark: LogPosition, _ payload: [UInt8]) {
        state.withLock { _ = $0.begun.insert(mark) }
        queue.async { [self] in _ = prepared(mark, payload) }
    }

    /// Returns the prepared batch of an entry. Waits if the preparation has started; otherwise prepares the entry now,
    /// as after a restart or for another leader's proposal. Only the applier's thread may call this, because only one
    /// caller can wait.
    func batch(_ mark: LogPosition, _ payload: [UInt8]) -> PreparedBatch {
        let (known, done) = state.withLock { state in
            if let known = state.finished.batch(mark, of: payload) {
                return (PreparedBatch?.some(known), DispatchSemaphore?.none)
            }
            guard state.begun.contains(mark) else { return (nil, nil) }
            let done = DispatchSemaphore(value: 0)
            state.wanted = (mark, done)
            return (nil, done)
        }
        if let known { return known }
        if let done {
            done.wait()
            if let known = state.withLock({ $0.finished.batch(mark, of: payload) }) { return known }
        }
        // Everything before this entry is applied. The queue holds only later positions, so this entry need not wait
        // for them.
        if payload.count <= Self.fewBytes, let own = CentrePreparer.own(payload) { return own }
        return prepared(mark, payload)
    }

    /// True if `batch` would not wait.
    func isReady(_ mark: LogPosition) -> Bool { state.withLock { !$0.begun.contains(mark) } }

    private func prepared(_ mark: LogPosition, _ payload: [UInt8]) -> PreparedBatch {
        if let known = state.withLock({ $0.finished.batch(mark, of: payload) }) {
            finish(mark)
            return known
        }
        let batch = preparer.withLock { $0.prepare(payload: payload) }
        state.withLock { $0.finished.keep(batch, of: payload, at: mark) }
        finish(mark)
        return batch
    }

    private func finish(_ mark: LogPosition) {
        state.withLock { state in
            state.begun.remove(mark)
            guard let wanted = state.wanted, wanted.mark == mark else { return }
            state.wanted = nil
            wanted.done.signal()
        }
    }

    /// Removes batches that are applied and stored, and batches for positions that other entries have taken. Many
    /// batches are freed on the lane's thread, because that takes time. For a few, another thread is not worth waking.
    func release(through index: LogIndex) {
        if state.withLock({ $0.finished.bytes }) < Self.fewBytes {
            state.withLock { _ = $0.finished.release(through: index) }
        } else {
            queue.async { [self] in
                let past = state.withLock { $0.finished.release(through: index) }
                _ = consume past
            }
        }
    }

    private static let fewBytes = 16 << 10
}
