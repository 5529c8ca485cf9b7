import Accounts
package import CentreState
package import Contract
import Law
package import NodeBase
import Records
import Replication
import Storage
import StoreBase

/// Reports to the initiator of a search that the wanted person has asked for a certificate (Service Rules, para. 14).
///
/// A report is an audit log entry. Its terms name the search, and a destruction of the person's data deletes their key.
/// The entry is no audited read, so the person's answer sheet and notices omit it.
package struct WantedApplicants {
    let queries: RecordQueries

    /// Days for which a report is listed, unless its search ends earlier.
    private static let days: UInt64 = 30
    /// Greatest number of reports that one request reads, the latest ones.
    private static let maxReports = 5_000

    package init(queries: RecordQueries) { self.queries = queries }

    /// Content of one audit log entry.
    private struct Report: Hashable {
        var search: AccountNumber
        var isCertain: Bool

        private static let (certain, possible) = ("certain", "possible")

        var terms: String { search.text + " " + (isCertain ? Self.certain : Self.possible) }

        init(search: AccountNumber, isCertain: Bool) { (self.search, self.isCertain) = (search, isCertain) }

        /// Returns nil after a destruction, and for an entry of a territory's log.
        init?(_ row: CentreAuditLog.Row) {
            let words = AccessNote.text(AccessNote.terms, in: row.opened).split(separator: " ").map(String.init)
            guard row.at.author == .centre, words.count == 2, let search = AccountNumber(words[0]) else { return nil }
            self.init(search: search, isCertain: words[1] == Self.certain)
        }
    }

    /// Commits a report for each search, unless the same office has made that report today.
    func report(_ searches: [WantedAnswer.Search], by caller: Caller) async throws(NodeError) {
        guard !searches.isEmpty else { return }
        let position = try await queries.acts.confirmedReadIndex()
        let (today, office) = (
            SystemClock.today, office(of: .init(officer: caller.officer, territory: caller.territory))
        )
        var known = Set(
            try rows(ofLastDays: 1).filter { row in
                Day(milliseconds: row.stamp.milliseconds) == today && self.office(of: .init(row.officer)) == office
            }.compactMap { Report($0) })
        var reads: [AuditedRead] = []
        for search in searches {
            guard let number = AccountNumber(search.entry.number) else { continue }
            let report = Report(search: number, isCertain: search.state != .perhaps)
            guard known.insert(report).inserted else { continue }
            // A destruction finds the entry through the subjects of the notice.
            var subjects = Set(UInt64(search.subject).map { [SubjectNumber($0)] } ?? [])
            if let notice = try notice(of: number) {
                subjects.formUnion(try NodeError.translated(queries.store.records.subjects(of: notice.anchor)))
            }
            reads.append(AuditedRead(subjects: subjects.sorted(), terms: report.terms))
        }
        guard !reads.isEmpty else { return }
        try await queries.acts.journal(AccessEntry.wantedApplicant, reads, at: position, caller)
    }

    // MARK: Reading

    package func list(_ call: ServiceCall) async throws(NodeError) -> ApplicantListAnswer {
        let (after, limit) = (try call.after(), try call.limit())
        _ = try await queries.acts.confirmedReadIndex()
        let rest = try lines(of: call.caller.territory(asking: nil)).filter { after <= 0 || $0.id < after }
        return ApplicantListAnswer(
            applicants: Array(rest.prefix(limit)), next: rest.count > limit ? String(rest[limit - 1].id) : nil)
    }

    /// - Parameter territory: holder of the notices; nil for all.
    package func count(of territory: String?) throws(NodeError) -> PendingDecisionCounts.Count {
        let found = try reports { notice throws(NodeError) in try isHeld(notice, by: territory) }
        return PendingDecisionCounts.Count(number: found.count, since: found.last?.day)
    }

    /// Returns the reports about the notices that a sender has sent or amended.
    func lines(for sender: String) throws(NodeError) -> [ApplicantListAnswer.Line] {
        try reports { notice in notice.documents.contains { $0.entry.sender == sender } }.map(\.line)
    }

    private func lines(of territory: String?) throws(NodeError) -> [ApplicantListAnswer.Line] {
        try reports { notice throws(NodeError) in try isHeld(notice, by: territory) }.map(\.line)
    }

    /// Returns the reports about open searches, the latest first.
    private func reports(
        where isWanted: (StoredRecord) throws(NodeError) -> Bool
    ) throws(NodeError) -> [(line: ApplicantListAnswer.Line, day: Day)] {
        var found: [(line: ApplicantListAnswer.Line, day: Day)] = []
        for row in try rows(ofLastDays: Self.days).sorted(by: { $0.at > $1.at }) {
            guard let report = Report(row) else { continue }
            let line = try SkippedRecords.skipping(report.search.text) { () throws(NodeError) in
                try self.line(of: report, in: row, where: isWanted)
            }
            if let line { found.append((line, Day(milliseconds: row.stamp.milliseconds))) }
        }
        return found
    }

    private func line(
        of report: Report, in row: CentreAuditLog.Row, where isWanted: (StoredRecord) throws(NodeError) -> Bool
    ) throws(NodeError) -> ApplicantListAnswer.Line? {
        let search = report.search
        guard let notice = try notice(of: search), let opening = notice.documents.first, try isWanted(notice) else {
            return nil
        }
        // An entry can be missing while the registers are derived again, so only a known end hides the report.
        let entry = try NodeError.translated(queries.store.accounts.entry(type: search.type, number: search.text))
        guard entry.map({ StoredAccount($0).isOpenSearch }) ?? true else { return nil }
        let name = AuditedOfficer(row.officer)
        let officer = queries.law.current.officers.officer(named: row.officer)
        return ApplicantListAnswer.Line(
            id: UInt64(row.at.index), at: Moments.text(milliseconds: row.stamp.milliseconds),
            search: (entry?.number ?? search).text, isCertain: report.isCertain,
            number: ConfirmedNumber(notice.confirmed).text, docId: opening.entry.document,
            territory: office(of: name), office: officer?.body ?? "", officer: officer?.nameWithPost ?? name.officer)
    }

    private func rows(ofLastDays days: UInt64) throws(NodeError) -> [CentreAuditLog.Row] {
        let now = SystemClock.wallMilliseconds
        let part = CentreAuditLog.Part(from: now - min(now, days * 86_400_000))
        return try NodeError.translated(
            queries.store.journal.rows(action: AccessEntry.wantedApplicant, in: part, limit: Self.maxReports))
    }

    private func notice(of search: AccountNumber) throws(NodeError) -> StoredRecord? {
        try NodeError.translated(queries.store.records.find(ConfirmedNumber(search.serial).text))
    }

    private func isHeld(_ notice: StoredRecord, by territory: String?) throws(NodeError) -> Bool {
        guard let territory else { return true }
        return try NodeError.translated(queries.store.holders(of: notice.anchor)).territories.contains(territory)
    }

    /// Returns the code of the territory in which an officer works; nil for the centre.
    private func office(of name: AuditedOfficer) -> String? {
        let own = queries.law.current.officers.officer(named: name.officer)?.territory
        return name.territory ?? (own == "" ? nil : own)
    }
}
