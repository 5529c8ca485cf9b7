import Accounts
import CentreState
import NodeBase
import Replication
import Storage

/// Searches for persons in the centre's journal. They decide which records and accounts an officer with the reach
/// `found` may see.
struct PersonSearches {
    let store: CentreStore
    let acts: CentreActs

    /// Returns those of the subjects that the caller has searched for in the last 30 days.
    func found(among subjects: Set<SubjectNumber>, by caller: Caller) async throws(NodeError) -> Set<SubjectNumber> {
        // A search is answered at the commit of its access entry. Wait until the entry is applied, too.
        _ = try await acts.confirmedReadIndex()
        let since = SystemClock.wallMilliseconds - Caller.searchDays * 86_400_000
        var found: Set<SubjectNumber> = []
        for subject in subjects
        where try NodeError.translated(store.journal.hasFound([subject], by: caller.officer, since: since)) {
            found.insert(subject)
        }
        return found
    }
}
