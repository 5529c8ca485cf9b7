import Accounts
package import CentreState
package import Contract
package import Law
package import NodeBase
import Records
package import Replication
import Storage
package import StoreBase
import Synchronization
import TerritoryShard

/// Public list of persons (Law 510, Art. 6(12-2)). It is computed at each request, so a person leaves it as soon as a
/// card or the day no longer allows the publication.
package struct PublishedList {
    let cards: any ProceedingStore
    let store: CentreStore
    let queries: RecordQueries
    let acts: CentreActs
    let law: LawInForce
    let journaled: PublicListReads
    let today: Day

    package init(
        cards: any ProceedingStore, store: CentreStore, queries: RecordQueries, acts: CentreActs, law: LawInForce,
        journaled: PublicListReads, today: Day
    ) {
        self.cards = cards
        self.store = store
        self.queries = queries
        self.acts = acts
        self.law = law
        self.journaled = journaled
        self.today = today
    }

    package func answer(_ call: ServiceCall) async throws(NodeError) -> PublishedListAnswer {
        _ = try call.language()
        let (approved, next, position) = try await page(call)
        let listed = approved.filter(\.found.wasListed)
        try await journal(
            Set(listed.filter(\.found.check.isPublished).flatMap(\.found.subjects)), at: position, call.caller)
        let entries = listed.map { number, found in
            var entry = PublishedListAnswer.Entry(
                number: number, person: found.person, withdrawn: found.check.withdrawn?.text)
            entry.isWaiting = found.check.isWaiting
            return entry
        }
        var answer = PublishedListAnswer(entries: entries, next: next, position: position)
        answer.isDeriving = listed.contains { $0.found.check.bars.contains { $0.reason == .deriving } }
        return answer
    }

    /// Returns the reasons why approved persons are not named.
    package func withheld(_ call: ServiceCall) async throws(NodeError) -> WithheldListAnswer {
        let language = try call.language()
        let (approved, next, position) = try await page(call)
        let withheld = approved.filter { !$0.found.check.isPublished }
        try await journal(Set(withheld.flatMap(\.found.subjects)), at: position, call.caller)
        let entries = withheld.map { number, found in
            let reasons = found.check.reasons.map { bar in
                WithheldListAnswer.Reason(
                    reason: bar.reason.rawValue, text: bar.words[language] + "; " + bar.remedy[language])
            }
            return WithheldListAnswer.Entry(number: number, reasons: reasons)
        }
        return WithheldListAnswer(entries: entries, next: next)
    }

    private typealias Approved = (number: String, found: PublicationReading.Found)

    private func page(_ call: ServiceCall) async throws(NodeError) -> ([Approved], next: String?, position: UInt64) {
        let limit = min(try call.limit(), Self.mostEntries)
        let after = try call.after()
        let position = try await acts.confirmedReadIndex()
        var anchors: [Int64] = []
        for proceeding in law.catalogue.edition(on: today).proceedings where proceeding.publication != nil {
            anchors += try NodeError.translating { () throws(StorageError) in
                try store.proceedings.openings(code: proceeding.code, after: after, limit: limit)
            }
        }
        let page = anchors.sorted().prefix(limit)
        let reading = try PublicationReading(cards: cards, queries: queries, today: today)
        var approved: [Approved] = []
        for anchor in page {
            if let one = try entry(openedAt: anchor, reading) { approved.append(one) }
        }
        return (approved, page.count < limit ? nil : page.last.map { String($0) }, position)
    }

    /// Number of entries on one page. Each needs several records.
    private static let mostEntries = 500

    /// Writes to the journal whom the answer names. The list is often requested every minute, so the same officer needs
    /// one entry a day for each person.
    private func journal(
        _ subjects: Set<SubjectNumber>, at position: UInt64, _ caller: Caller
    ) async throws(NodeError) {
        let new = journaled.missing(subjects, by: caller.officer, on: today)
        guard !new.isEmpty else { return }
        var caller = caller
        caller.basis = law.catalogue.edition(on: today).proceedings.first { $0.publication != nil }?.law ?? ""
        caller.purpose = "publication by law"
        try await acts.journal("published.list", new.sorted(), at: position, terms: "", caller)
        journaled.add(new, by: caller.officer, on: today)
    }

    /// Returns nil for a proposal that officers never approved.
    private func entry(openedAt anchor: Int64, _ reading: PublicationReading) throws(NodeError) -> Approved? {
        guard let opening = try NodeError.translated(store.records.record(at: anchor)).flatMap(queries.read),
            let number = opening.confirmed, let proceeding = opening.edition.proceeding(openedBy: opening.kind.code),
            let publication = proceeding.publication,
            let decision = try PublicationDecision(opening, proceeding, publication, cards)
        else { return nil }
        var found = reading.person(proposedBy: opening, publication)
        found.check.approvedOn = decision.approvedOn
        if let ended = decision.ended { found.check.bar(.withdrawn, on: ended) }
        return (ConfirmedNumber(number).text, found)
    }
}

/// Persons in the public list for whom today's audit log already records a read by a given officer.
package final class PublicListReads: Sendable {
    private let known = Mutex<(day: Day, looks: [String: Set<SubjectNumber>])>((Day(0), [:]))

    package init() {}

    func missing(_ subjects: Set<SubjectNumber>, by officer: String, on day: Day) -> Set<SubjectNumber> {
        known.withLock { $0.day == day ? subjects.subtracting($0.looks[officer] ?? []) : subjects }
    }

    /// Call this after the access entry is committed.
    func add(_ subjects: Set<SubjectNumber>, by officer: String, on day: Day) {
        known.withLock { known in
            if known.day != day { known = (day, [:]) }
            known.looks[officer, default: []].formUnion(subjects)
        }
    }
}
