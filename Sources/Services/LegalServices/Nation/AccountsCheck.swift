import CentreState
import Foundation
import Storage
import Synchronization

/// Check that derives the accounts again, on a separate thread and from a snapshot. The node continues meanwhile. Only
/// one check runs at a time.
package final class AccountsCheck: Sendable {
    /// Largest age of the snapshot. While a snapshot is open, the write-ahead log cannot be emptied.
    static let longestSeconds: Int64 = 300

    private struct State {
        var view = AccountsCheckView(state: .none)
        var begin = ContinuousClock.now
    }

    private let state = Mutex(State())

    package init() {}

    var view: AccountsCheckView {
        state.withLock { state in
            var view = state.view
            if view.state == .running { view.seconds = Self.seconds(since: state.begin) }
            return view
        }
    }

    func begin(_ store: CentreStore) {
        let isFree = state.withLock { state in
            guard state.view.state != .running else { return false }
            state = State(view: AccountsCheckView(state: .running))
            return true
        }
        guard isFree else { return }
        Thread.detachNewThread { self.run(store) }
    }

    private func run(_ store: CentreStore) {
        let found: AccountsCheckView
        do throws(StorageError) {
            let verification = try store.check.accounts { progress in
                self.state.withLock { state in
                    state.view.done = progress.done
                    state.view.total = progress.total
                    return Self.seconds(since: state.begin) < UInt64(Self.longestSeconds)
                }
            }
            let state: AccountsCheckView.State =
                switch verification.obstacle {
                case .cut: .cut
                case .deriving, .notMigrated: .deriving
                case nil: verification.holds ? .agree : .differ
                }
            found = AccountsCheckView(
                state: state,
                compared: UInt64(verification.compared), differences: verification.differences)
        } catch {
            found = AccountsCheckView(state: .failed, differences: ["\(error)"])
        }
        state.withLock { state in
            let (done, total) = (state.view.done, state.view.total)
            state.view = found
            state.view.done = found.state == .cut ? done : total
            state.view.total = total
            state.view.seconds = Self.seconds(since: state.begin)
        }
    }

    private static func seconds(since begin: ContinuousClock.Instant) -> UInt64 {
        UInt64((ContinuousClock.now - begin).components.seconds)
    }
}
