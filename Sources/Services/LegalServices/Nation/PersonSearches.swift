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

    /// Returns true if the caller has searched for one of these subjects in the last 30 days.
    func include(_ subjects: [SubjectNumber], of caller: Caller) async throws(NodeError) -> Bool {
        // A search is answered at the commit of its access entry. Wait until the entry is applied, too.
        _ = try await acts.vouched()
        let since = SystemClock.wallMilliseconds - Caller.searchDays * 86_400_000
        return try NodeError.translating { () throws(StorageError) in
            try store.journal.hasFound(subjects, by: caller.officer, since: since)
        }
    }
}
