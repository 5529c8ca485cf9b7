import Accounts
import Law
import Synchronization

/// The possible matches of all watched persons. They depend on ICU, so each member computes its own.
///
/// The applier only queues changed subjects here. `MatchUpkeep` compares them.
final class PossibleMatches: Sendable {
    struct State {
        var ledger = MatchLedger()
        /// Log position of the last noted transaction.
        var applied: UInt64 = 0
        /// True while work that was taken from the ledger is not finished.
        var isWorking = false
        /// Person who is being compared; nil after a check has stored a newer result.
        var running: SubjectNumber?
        /// Persons whose new matches are not in the watch list yet.
        var unpublished: Set<SubjectNumber> = []
        /// True if the file lacks a transaction or a result.
        var isUnsaved = false
        /// Time of the last save; nil if there is no valid file.
        var saved: ContinuousClock.Instant?
        /// True after a transaction, because a destruction outdates the file.
        var isFileUnchecked = false
        /// Comparisons of a watched person with the stored persons since the start.
        var comparisons = 0

        var isSettled: Bool { ledger.isSettled && !isWorking && unpublished.isEmpty }
    }

    let state = Mutex(State())
    /// Held while queued work is done, so that an arrival is compared with the keys of all earlier results.
    let work = Mutex(())
    /// Held from storing a result until the watch list has it. The applier takes only `state`.
    let publishing = Mutex(())
    /// Version of the program. Another one can compare names differently.
    let program: String

    init(program: String = "") {
        self.program = program
    }

    /// Called when the store and the index have a transaction. Returns the watched persons whose matches depend on the
    /// changed subjects.
    func note(subjects: Set<SubjectNumber>, applied: UInt64) -> Set<SubjectNumber> {
        state.withLock { state in
            (state.applied, state.isUnsaved, state.isFileUnchecked) = (applied, true, true)
            return state.ledger.note(subjects)
        }
    }

    /// Called after a transaction that can have changed any subject.
    func noteEverything(applied: UInt64) {
        state.withLock { $0.ledger.noteEverything() }
        _ = note(subjects: [], applied: applied)
    }
}
