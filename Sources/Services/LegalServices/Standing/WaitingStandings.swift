import Accounts
package import CentreState
import Contract
import Law
package import NodeBase
import Records
import Replication
import Storage

/// Undecided entries for which a certificate waits. The audit log is the only record of the waiting certificates.
package struct WaitingStandings {
    let queries: RecordQueries

    package init(queries: RecordQueries) { self.queries = queries }

    struct Waiting {
        var person: StoredSubject
        var entry: EntryStanding
        var asked: Day
    }

    /// Days for which a request for a certificate keeps an entry on the list.
    private static let days = 90
    /// Number of requests that one call examines. Each opens the cards of a person.
    private static let examinedMost = 100

    private var store: CentreStore { queries.store }

    /// Records that a certificate waits for decisions about these persons.
    func note(
        _ persons: [SubjectNumber], for audience: Audience, at position: UInt64, _ caller: Caller
    ) async throws(NodeError) {
        guard !persons.isEmpty else { return }
        let reads = Set(persons).sorted().map { AuditedRead(subjects: [$0], terms: audience.rawValue) }
        try await queries.acts.journal(AccessEntry.standingAwaited, reads, at: position, caller)
    }

    package func count() throws(NodeError) -> PendingDecisionCounts.Count {
        let found = try page(after: nil, limit: DeskAnswer.Line.most)
        var count = PendingDecisionCounts.Count(number: found.entries.count, since: found.entries.map(\.asked).min())
        count.isPartial = found.next != nil
        return count
    }

    /// Returns a page, the latest request first. A page that is not the last can be short.
    ///
    /// - Parameter cursor: stamp and address of a request, and the last entry that was listed for it.
    func page(after cursor: ListCursor?, limit: Int) throws(NodeError) -> (entries: [Waiting], next: ListCursor?) {
        let today = SystemClock.today
        let requests = try requests(through: cursor?.numbers, since: today.adding(days: -Self.days))
        var (found, last): ([Waiting], ListCursor?) = ([], nil)
        for request in requests.prefix(Self.examinedMost) {
            let key = Self.key(request)
            let listed = key == cursor?.numbers ? cursor?.texts[0] ?? "" : ""
            let entries = try SkippedRecords.skipping(String(request.at.index)) { () throws(NodeError) in
                try waiting(for: request, on: today)
            }
            for one in entries ?? [] where one.entry.account.number.text > listed {
                guard found.count < limit else { return (found, last) }
                found.append(one)
                last = ListCursor(key, texts: [one.entry.account.number.text])
            }
        }
        return (found, requests.dropFirst(Self.examinedMost).first.map { ListCursor(Self.key($0), texts: [""]) })
    }

    private static func key(_ row: CentreAuditLog.Row) -> [Int64] { [Int64(clamping: row.stamp.bits), row.at.packed] }

    private func requests(through last: [Int64]?, since first: Day) throws(NodeError) -> [CentreAuditLog.Row] {
        // A timestamp has 16 bits below its milliseconds.
        let part = CentreAuditLog.Part(
            from: first.firstMillisecond, to: last.map { UInt64(clamping: $0[0] >> 16) + 1 } ?? .max)
        return try NodeError.translating { () throws(StorageError) in
            try store.journal.rows(action: AccessEntry.standingAwaited, in: part, limit: Self.examinedMost + 1) {
                $0.at.author == .centre && last?.lexicographicallyPrecedes(Self.key($0)) != true
            }
        }.reversed()
    }

    /// Returns nothing if the person is blocked, or if a later request lists the same entries.
    private func waiting(for request: CentreAuditLog.Row, on day: Day) throws(NodeError) -> [Waiting] {
        guard let subject = request.subjects.first else { return [] }
        let person = try NodeError.translated(store.subjects.subject(SubjectNumber(subject)))
        let latest = try NodeError.translated(
            store.journal.standingRows(AccessEntry.standingAwaited, about: person.members, limit: Self.examinedMost))
        guard latest.first?.at == request.at, try queries.blocks(of: person.members).isEmpty else { return [] }
        let recent = latest.filter { Day(milliseconds: $0.stamp.milliseconds) >= day.adding(days: -Self.days) }
        let audiences = recent.compactMap { Audience(rawValue: AccessNote.text(AccessNote.terms, in: $0.opened)) }
        let standings = Standings(queries: queries, includesUnmatched: true, completedFor: Set(audiences))
        return try standings.of(person.number, on: day).entries
            .filter { !$0.gapsOfAnyOffence.isEmpty && $0.source == $0.account.number && $0.kind != .penalty }
            .sorted { $0.account.number.text < $1.account.number.text }
            .map { Waiting(person: person, entry: $0, asked: Day(milliseconds: request.stamp.milliseconds)) }
    }
}
