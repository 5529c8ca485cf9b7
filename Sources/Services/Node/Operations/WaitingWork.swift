import Accounts
import Admin
import CentreState
import Contract
import Law
import LegalServices
import NodeBase
import Records
import StoreBase
import TerritoryShard

/// Counts the work that waits at the centre, for the first page of an officer.
struct WaitingWork {
    let store: CentreStore
    let law: LawInForce
    let members: MemberOperations
    let reports: ReportOperations
    let matters: RestrictionViews
    let collections: CollectionDelivery
    let records: RecordQueries

    func answer(_ caller: Caller) async throws(NodeError) -> DeskAnswer {
        let territory = try caller.territory(asking: nil)
        let blocked = try NodeError.translated(store.personalData.blockedSubjects())
        // The comparison runs in the background while the other lines are counted.
        let isCompared = territory == nil && DeskAnswer.Work.changedForms.isWork(of: caller.role)
        let comparison = isCompared ? reports.requestComparison() : nil
        var lines: [DeskAnswer.Line] = []
        for work in DeskAnswer.Work.allCases where work.isWork(of: caller.role) {
            guard let found = try await waiting(work, caller, territory, except: blocked, comparison) else { continue }
            lines.append(
                DeskAnswer.Line(work, count: found.number, since: found.since?.text, isPartial: found.isPartial))
        }
        return DeskAnswer(lines: lines)
    }

    /// Returns nil if the work is none of a territory.
    ///
    /// - Parameter blocked: subjects of blocked persons, whom no list names.
    private func waiting(
        _ work: DeskAnswer.Work, _ caller: Caller, _ territory: String?, except blocked: Set<SubjectNumber>,
        _ comparison: ChangedPublications.Request?
    ) async throws(NodeError) -> PendingDecisionCounts.Count? {
        let stored = store.waiting(upTo: DeskAnswer.Line.most + 1, except: blocked)
        let today = SystemClock.today
        let codes = law.catalogue.proceedings(decidedBy: caller.stepRole)
        switch work {
        case .lateProceedings:
            return try NodeError.translated(stored.lateProceedings(on: today, codes: codes, of: territory))
        case .dueProceedings:
            let end = Self.endOfDue(from: today, law.catalogue)
            let due = try NodeError.translated(
                stored.lateProceedings(on: end, from: today, codes: codes, of: territory))
            return PendingDecisionCounts.Count(number: due.number)
        case .heldCards:
            let holds = try NodeError.translated(
                store.holds.queue(HoldFilter(territory: territory), after: nil, limit: DeskAnswer.Line.most + 1))
            var count = PendingDecisionCounts.Count(
                number: Set(holds.map(\.anchor)).count, since: holds.map(\.day).min())
            count.isPartial = holds.count > DeskAnswer.Line.most
            return count
        case .discrepancies: return try NodeError.translated(stored.discrepancies(of: territory))
        case .findings: return try NodeError.translated(stored.findings(of: territory))
        case .wantedApplicants: return try WantedApplicants(queries: records).count(of: territory)
        case .passedLimitations: return try PassedLimitations(records, on: today).count(of: territory)
        case _ where territory != nil: return nil
        case .standings: return try WaitingStandings(queries: records).count()
        case .persons: return try NodeError.translated(stored.persons())
        case .searchPairs: return try NodeError.translated(stored.searchPairs())
        case .dividedPersons:
            let pairs = try NodeError.translated(
                store.subjects.divided(except: blocked, limit: DeskAnswer.Line.most + 1))
            return Self.count(pairs.map { $0.day })
        case .changedAccounts:
            let first = today.adding(days: -Self.changedDays)
            return try NodeError.translated(stored.changedAccounts(since: first))
        case .approvals: return Self.count(approvals(for: caller, today))
        case .lateBlocks: return Self.count(law.current.personal.blocked.compactMap(matters.due).filter { $0 < today })
        case .lateForms:
            let late = try await reports.reportsDue(from: nil, to: nil).filter { $0.isLate && $0.lacks == nil }
            return Self.count(late.map { Day(text: $0.due) })
        case .changedForms:
            let changed = await reports.changedPublications(comparison)
            var count = PendingDecisionCounts.Count(number: changed.periods.count)
            count.isPartial = !changed.isComplete
            return count
        case .missingHolidays:
            let due = ExpiryWarning.dueDayOfHolidays(in: law.current.catalogue.newest, on: today)
            return Self.count(due == nil ? [] : [due])
        case .endingLists:
            let lists = ExpiryWarning.endingLists(in: law.current.catalogue.newest, on: today)
            return Self.count(lists.map { $0.last.adding(days: -ExpiryWarning.days) })
        case .senderCertificates:
            let ends = law.current.senders.list.compactMap { ExpiryWarning.certificateEnd(of: $0, on: today) }
            return Self.count(ends.map { $0.adding(days: -ExpiryWarning.days) })
        case .collections: return Self.count(try collections.waiting().map { Day(text: $0.due) })
        case .territories: return Self.count(try silentTerritories())
        case .members: return Self.count(try failedMembers())
        case .warnings: return PendingDecisionCounts.Count(number: members.warnings().count)
        }
    }

    /// Returns the day after the next working day. Officers should decide before it on the proceedings that are due.
    static func endOfDue(from today: Day, _ catalogue: Catalogue) -> Day {
        catalogue.edition(on: today).terms.adding(workingDays: 1, to: today).adding(days: 1)
    }

    /// Days for which the desk shows entries that new rules have changed. Nobody can take them off the list.
    private static let changedDays = 30

    /// - Parameter days: day of each case; nil if it is not known.
    private static func count(_ days: [Day?]) -> PendingDecisionCounts.Count {
        PendingDecisionCounts.Count(number: days.count, since: days.compactMap(\.self).min())
    }

    /// Returns the days of the requests to which this officer can agree.
    private func approvals(for caller: Caller, _ today: Day) -> [Day] {
        let law = law.current
        let rules = ApprovalRules(approvals: law.approvals, officers: law.officers, today: today)
        let role = (caller.role ?? .operator).rawValue
        return rules.waiting.filter { $0.role == role && $0.officer != caller.officer }
            .map { $0.until.adding(days: -ApprovalRules.days) }
    }

    /// Returns the day of the last message of each node whose cards do not arrive; nil if there was none.
    private func silentTerritories() throws(NodeError) -> [Day?] {
        guard case .centre(let status) = try members.status() else { return [] }
        let now = SystemClock.wallMilliseconds
        return status.territories.filter { $0.flow > .arriving }.map { territory in
            territory.lastContactSeconds.map { Day(milliseconds: now - min(now, $0 * 1_000)) }
        }
    }

    /// Returns nil for each member of the group with a fault, because the day of the fault is not known.
    private func failedMembers() throws(NodeError) -> [Day?] {
        guard case .centre(let status) = try members.status() else { return [] }
        return status.members.filter { $0.state == "unreachable" || $0.trouble != nil }.map { _ in nil }
    }
}
