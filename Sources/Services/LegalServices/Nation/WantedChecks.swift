import Accounts
import Admin
import CentreState
import Consensus
import Contract
import Law
import NodeBase
import Replication
import Storage

/// Result of one wanted check.
struct WantedVerdict {
    var answer: WantedAnswer
    /// Hits whose notices the answer shows, the likeliest first.
    var hits: [WatchHit]
    /// Records that match the query by a value in conflict.
    var conflicting: [Int64]
    /// True if there are too many records with conflicts to compare all of them.
    var isPartlyCompared: Bool
    /// Subjects that the audit log entry must name.
    var subjects: Set<SubjectNumber>
    /// True if the store has changed a notice during the check.
    var isOutdated: Bool
}

/// Turns the hits of the watch list into verdicts, and audits them. Every wanted verdict comes from here.
struct WantedChecks {
    let persons: PersonOperations

    /// Number of times that a check is evaluated, if its notices change while its audit log entry commits.
    private static let maxRounds = 4
    /// Hits beyond the shown ones that are examined for a warning of arms. With more, the answer has a gap.
    private static let maxExamined = 5_000

    private var store: CentreStore { persons.store }
    private var notices: WatchedNotices { WatchedNotices(persons: persons) }

    /// Returns once the watch list is loaded, and has all that the centre has confirmed. The wait holds no thread.
    func position() async throws(NodeError) -> (position: UInt64, term: Term?) {
        try await waitForList()
        return try await persons.acts.leaderPosition()
    }

    private func waitForList() async throws(NodeError) {
        do throws(StorageError) {
            try await store.watch.waitUntilCurrent()
        } catch {
            throw NodeError(error)
        }
    }

    /// Checks the queries, and commits one audit log entry for each. A query that meets a damaged record fails alone.
    ///
    /// - Parameter alsoShown: reads the further subjects and open notices that the caller shows with a verdict.
    func check(
        _ queries: [SubjectQuery], for caller: Caller,
        alsoShown: (WantedVerdict) throws(NodeError) -> (subjects: [SubjectNumber], notices: Set<AccountNumber>) = {
            _ in ([], [])
        }
    ) async throws(NodeError) -> (results: [Result<WantedVerdict, NodeError>], freshness: [FreshnessAnswer]) {
        // Read before the wait, so that the list has at least this revision.
        let revision = store.revision
        let (position, term) = try await position()
        let freshness = persons.overview.freshness(of: try persons.coverage().seats)
        var results = [Result<WantedVerdict, NodeError>](repeating: .failure(Self.changing), count: queries.count)
        var audited: [Int: Set<SubjectNumber>] = [:]
        // Notices that the caller showed in the last round, and that the verdict lacked.
        var unmatched: [Int: Set<AccountNumber>] = [:]
        var rows = Array(queries.indices)
        for _ in 0..<Self.maxRounds {
            var reads: [AuditedRead] = []
            var (doubted, changed): (Set<Int>, Set<Int>) = ([], [])
            for row in rows {
                do throws(NodeError) {
                    let verdict = try verdict(on: queries[row], freshness: freshness)
                    let further = try alsoShown(verdict)
                    let shown = verdict.subjects.union(further.subjects)
                    results[row] = .success(verdict)
                    if !further.notices.isEmpty {
                        // A notice of the last round is older than this verdict, so it does not fit the question.
                        let lacking = further.notices.subtracting(verdict.hits.flatMap(\.person.notices).map(\.number))
                        if !lacking.isSubset(of: unmatched[row] ?? []) { doubted.insert(row) }
                        unmatched[row] = lacking
                    }
                    guard audited[row]?.isSuperset(of: shown) != true else { continue }
                    audited[row, default: []].formUnion(shown)
                    reads.append(AuditedRead(subjects: shown.sorted(), terms: queries[row].words))
                } catch {
                    guard error.code == .damaged else { throw error }
                    results[row] = .failure(error)
                }
            }
            if !doubted.isEmpty {
                // A notice can have been committed between the verdict and the caller's read.
                try await waitForList()
                if store.revision != revision { changed = doubted }
            }
            if !reads.isEmpty {
                try await persons.acts.journal("person.find", reads, at: position, caller)
                try persons.acts.requireLeadership(in: term)
                // A restriction that was applied during the commit must reach the answer.
                for row in rows {
                    guard case .success(let verdict) = results[row] else { continue }
                    let isCurrent = try notices.areCurrent(verdict.hits.map(\.person))
                    if verdict.isOutdated || !isCurrent { changed.insert(row) }
                }
            }
            rows = changed.sorted()
            if rows.isEmpty { return (results, freshness) }
        }
        throw Self.changing
    }

    private static let changing = NodeError(
        .busy, "The notices changed repeatedly during the check, so there is no answer.", remedy: "Repeat the query.")

    /// Returns the verdict without an audit log entry. Call `position` first, and show nothing before the audit.
    func verdict(on query: SubjectQuery, freshness: [FreshnessAnswer]) throws(NodeError) -> WantedVerdict {
        let (party, today) = (query.party, SystemClock.today)
        let question = PlainPerson(party, year: query.year)
        try NodeError.translated(store.subjects.completeMatches(for: party))
        // A derivation can end, or begin, while the list is read.
        let (before, unreadCards) = (try persons.coverage(), store.watch.unreadCards)
        let (hits, hasNumberless) = try hits(for: question, party)
        let after = try persons.coverage()

        var shown = Array(hits.prefix(FoundPerson.maxShown))
        var described = try shown.map { hit throws(NodeError) in try notices.notices(of: hit.person, on: today) }
        let cut = hits.dropFirst(shown.count)
        var isPartlyExamined = false
        if !described.contains(where: \.isArmed) {
            isPartlyExamined = cut.count > Self.maxExamined
            for hit in cut.prefix(Self.maxExamined) where try notices.isArmed(hit.person, on: today) {
                // The warning names its notice, so that notice replaces the least likely one.
                shown[shown.count - 1] = hit
                described[shown.count - 1] = try notices.notices(of: hit.person, on: today)
                break
            }
        }
        let searches = zip(shown, described).flatMap { Self.searches(of: $0, $1, party, question) }

        var subjects = Set(shown.flatMap { $0.person.members + $0.through })
        let (conflicting, isPartlyCompared) = try persons.valueConflicts.anchors(matching: query)
        var conflicts = Set(searches.flatMap(\.entry.conflicts))
        if !conflicting.isEmpty { conflicts.formUnion(try persons.valueConflicts.marks(anchors: conflicting)) }
        for anchor in conflicting { subjects.formUnion(try NodeError.translated(store.records.subjects(of: anchor))) }
        var needsName = false
        if let iin = party.iin, hasNumberless {
            needsName = try !NodeError.translated(store.subjects.isKnownByName(iin: iin))
        }
        // A destruction finds the terms of an entry with subjects only through these subjects.
        let showsOnlyOthers = !subjects.isEmpty && !shown.contains(where: \.isMeant)
        subjects.formUnion(
            try NodeError.translated(store.subjects.persons(askedBy: query, includesSimilar: showsOnlyOthers)))

        let isOutdated = described.contains(where: \.isOutdated)
        var isUnread = unreadCards > 0 || before.hasUnreadRecords || after.hasUnreadRecords
        if !isUnread, store.unread.isAnySeen { isUnread = try persons.unreadRecords() != nil }
        let gaps: [(WantedAnswer.Gap, Bool)] = [
            (.unreadable, isUnread), (.deriving, before.isDeriving || after.isDeriving || isOutdated),
            (.notCompared, isPartlyCompared || isPartlyExamined),
        ]
        let answer = WantedAnswer(
            searches: searches, leftOut: UInt64(cut.count), gaps: gaps.filter(\.1).map(\.0),
            conflicts: conflicts.sorted { $0.record < $1.record }, openLoads: before.openLoads, freshness: freshness,
            needsName: needsName)
        return WantedVerdict(
            answer: answer, hits: shown, conflicting: conflicting, isPartlyCompared: isPartlyCompared,
            subjects: subjects, isOutdated: isOutdated)
    }

    /// Returns the hits, and whether a further notice without an IIN can be about the holder of a bare IIN.
    private func hits(
        for question: PlainPerson, _ party: PartyIdentity
    ) throws(NodeError) -> (hits: [WatchHit], hasNumberless: Bool) {
        // A single word of a name finds a notice only beside a birth date.
        let isNumberAlone = question.wordCount < (party.birthDay == nil ? 2 : 1)
        var isDoubtAsked = false
        func read(isNumberDoubted: Bool) throws(NodeError) -> (hits: [WatchHit], hasNumberless: Bool) {
            try NodeError.translated(
                store.watch.read { list in
                    let hits = list.hits(for: question) {
                        isDoubtAsked = true
                        return isNumberDoubted
                    }
                    guard let iin = party.iin, isNumberAlone else { return (hits, false) }
                    let found = Set(hits.map(\.person.key))
                    return (hits, list.numberless(fitting: iin).contains { !found.contains($0.key) })
                })
        }
        // The doubt needs a query, which must not run under the lock of the list.
        let result = try read(isNumberDoubted: false)
        guard isDoubtAsked, try NodeError.translated(store.subjects.isNumberDoubted(in: party)) else { return result }
        return try read(isNumberDoubted: true)
    }

    private static func searches(
        of hit: WatchHit, _ described: DescribedNotices, _ party: PartyIdentity, _ question: PlainPerson
    ) -> [WantedAnswer.Search] {
        let statements = hit.person.statements
        let known = statements.filter { statement in
            guard case .possible(let other) = statement.source else { return statement.source.isPresent }
            return hit.through.contains(other)
        }
        let asked = AskedIdentity(question: .init(party, question), known: known.map(AskedIdentity.Card.init))
        return described.entries.map { place, entry in
            var entry = entry
            if !hit.isByRemovedValue {
                entry.tie = asked.tie(
                    of: statements.filter { $0.source == .notice(place) }.map(AskedIdentity.Card.init))
            }
            return WantedAnswer.Search(
                entry, of: hit.person.number.map { String($0.number) } ?? "", isMeant: hit.isMeant,
                isLinkedByAct: described.isLinkedByAct, isByRemovedValue: hit.isByRemovedValue,
                isByFormerValue: hit.isByFormerValue)
        }
    }
}
