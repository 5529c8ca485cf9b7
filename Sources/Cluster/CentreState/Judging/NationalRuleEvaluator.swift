import Accounts
import Law
import Records
import Storage
import StoreBase
import Synchronization
import Vault
import Wire

/// Rule checks and findings that are deferred until all entries of a proposal are applied.
struct PendingRuleChecks {
    /// Test of one record, named by its rule and by the field that its finding names.
    struct Key: Hashable, Comparable {
        var anchor: Int64
        var code: String
        var path: String

        static func < (one: Key, other: Key) -> Bool {
            (one.anchor, one.code, one.path) < (other.anchor, other.code, other.path)
        }
    }

    /// New or changed record, with the address of the entry that changed it. A class, because it is sorted with others.
    final class Came {
        var record: NationRecord
        let edition: Edition
        let at: LogAddress
        var asking: PreparedLookups

        init(record: NationRecord, edition: Edition, at: LogAddress, asking: PreparedLookups = PreparedLookups()) {
            self.record = record
            self.edition = edition
            self.at = at
            self.asking = asking
        }
    }

    enum Cause { case came, again, due }

    var came: [Int64: Came] = [:]
    var again: Set<Key> = []
    /// Cards whose holds can have changed.
    var holding: Set<Int64> = []
    /// True while no test may withdraw a finding that holds something.
    var keepsHolds = false
    /// Case numbers that cards have connected or separated.
    var changedCases: Set<String> = []
    /// Days of the newest entries of authors that have sent a batch in this transaction.
    var lastDays: [AuthorNumber: Day] = [:]
    /// New and withdrawn findings that are not sent yet.
    var reports: [FindingReport] = []
    /// Greatest number of ended graces that one proposal judges. The next proposal judges the rest.
    static let dueLimit = 2_000

    /// Returns the first day on which a grace ends.
    static func nextDue(_ connection: Connection) throws -> Day? {
        return try connection.row("SELECT day FROM due ORDER BY day LIMIT 1") { Day(Int32($0.integer(0))) }
    }
}

/// Evaluates the national rules on records, and stores or withdraws the resulting findings.
struct NationalRuleEvaluator: ApplyComponent {
    let apply: CentreApply

    // MARK: When a record has changed

    /// Judges a new or changed record by the tests that need no other record to arrive. Withdraws findings that no
    /// longer hold, and notes the tests for the end of the proposal. The returned findings belong in the receipt of the
    /// entry.
    func judge(
        _ record: DescribedRecord, anchor: Int64, at: LogAddress, number: Serial, subjects: [UInt16: SubjectNumber],
        previous: DescribedRecord?
    ) throws -> [Law.Finding] {
        try noteTests(affectedBy: record, anchor: anchor, subjects: subjects, previous: previous)
        let open = previous == nil ? [] : try openFindings(of: anchor)
        guard record.isCounted && record.isOpened && !record.isCancelled else {
            store.recent.withLock { $0.drop(anchor) }
            apply.judging.came[anchor] = nil
            guard record.isCancelled else { return [] }
            for one in open { try withdraw(one, of: anchor, isTold: isTold(one.finding, of: record)) }
            return []
        }
        let own = NationRecord(record)
        if let asked = law.askedOfOthers[record.kind.code] {
            let seen = SeenRecord(
                record, evidence: apply.preparer.evidence(of: record), asked: asked, number: number,
                isAmended: at.packed != anchor)
            store.recent.withLock { $0.keep(seen, at: anchor) }
        }
        try noteTestsOfLaterRecords(affectedBy: record, asNew: previous == nil ? (anchor, subjects) : nil)
        let plan = record.judgingEdition.nationPlan(of: record.kind.code)
        if !plan.absence.isEmpty {
            apply.judging.came[anchor] = PendingRuleChecks.Came(
                record: own, edition: record.judgingEdition, at: at, asking: record.asking)
        }
        let isTested = law.persons == .present
        var found = plan.presence.isEmpty || !isTested ? [] : try presence(of: own, record, anchor, subjects)
        if let previous { found += brokenByMerging(record, previous) }
        found += brokenByUnknownEdition(record)
        found += brokenByLaterRates(record).filter { late in !found.contains { $0.isSame(as: late) } }
        found += registerGaps(of: record) + unknownOrder(in: record) + heldCancellation(of: record)
        // `HoldWork` raises and withdraws the findings of the document rules that hold something.
        let held = record.holdRows.filter { $0.isOfDocument && $0.state == .open }.map(\.finding)
        found.removeAll { held.contains(where: $0.isSame) }
        for one in open where !held.contains(where: one.finding.isSame) && isJudgedAtOnce(one.finding, of: record) {
            let waits = !isTested && test(of: one.finding, record.kind.code, record.judgingEdition) != nil
            let stands = waits || found.contains { $0.isSame(as: one.finding) }
            if !stands { try withdraw(one, of: anchor, isTold: true) }
        }
        var raised: [Law.Finding] = []
        for finding in found {
            let tests = plan.presence.filter { $0.code == finding.code && $0.path == finding.path }
            if open.contains(where: { $0.finding.isSame(as: finding) }) {
                try replaceWaits(of: finding, by: tests, about: own, anchor: anchor)
                continue
            }
            let waits = try tests.flatMap { try self.waits(of: $0, about: own, other: finding.other, anchor: anchor) }
            if try raise(finding, of: anchor, body: record.sender, at: at.packed, waits: waits) {
                raised.append(finding)
            }
        }
        return raised
    }

    private func presence(
        of own: NationRecord, _ record: DescribedRecord, _ anchor: Int64, _ subjects: [UInt16: SubjectNumber]
    ) throws -> [Law.Finding] {
        let view = NationalRecordView(apply: apply, judged: own, subjects: subjects, asking: record.asking)
        func findings(omittingHeld: Bool) -> [Law.Finding] {
            view.omitsHeld = omittingHeld
            let edition = record.judgingEdition
            return view.completing(edition.nationPlan(of: own.kind).presence, about: own, edition: edition) {
                NationalRules.findings(about: own, in: view, edition: edition, today: today, nature: .presence)
            }
        }
        var found = findings(omittingHeld: false)
        if view.heldRecords > 0 {
            found =
                found.filter { record.hold(for: $0) != nil }
                + findings(omittingHeld: true).filter { record.hold(for: $0) == nil }
        }
        if let failure = view.failure { throw failure }
        for finding in found {
            let tests = record.judgingEdition.nationPlan(of: own.kind).presence.filter { $0.code == finding.code }
            try scheduleEnd(of: tests, about: own, anchor: anchor, edition: record.judgingEdition, in: view)
        }
        return found
    }

    /// Returns the rules about several fields that the merged record breaks since this entry. Each document alone may
    /// keep them. A rule that the record broke before is not reported again.
    private func brokenByMerging(_ record: DescribedRecord, _ previous: DescribedRecord) -> [Law.Finding] {
        guard previous.isOpened else { return [] }
        let before = problems(of: record, with: previous.written)
        return problems(of: record, with: record.written)
            .filter { problem in !before.contains { $0.code == problem.code && $0.path == problem.path } }
            .map { Law.Finding(code: $0.code, severity: $0.severity, path: $0.path) }
    }

    /// Returns the rules that the record breaks by the edition of its own day. Its territory had no line and checked
    /// the record by the edition before.
    private func brokenByUnknownEdition(_ record: DescribedRecord) -> [Law.Finding] {
        guard record.judgingEdition !== record.edition else { return [] }
        return record.judgingEdition.problems(
            ofMerged: record.written, kind: record.kind.code, checkedBy: record.edition,
            on: record.kind.documentDay(in: record.written) ?? record.accounted, received: record.accounted
        ).map { Law.Finding(code: $0.code, severity: $0.severity, path: $0.path) }
    }

    /// Returns the rules that intake skipped, because the year's rate was not enacted yet.
    func brokenByLaterRates(_ record: DescribedRecord) -> [Law.Finding] {
        guard record.isCounted, record.isOpened, !record.isCancelled else { return [] }
        return record.edition.problems(
            ofMerged: record.written, kind: record.kind, received: record.accounted, withRatesOf: law.catalogue.editions
        ).map { Law.Finding(code: $0.code, severity: $0.severity, path: $0.path) }
    }

    private func registerGaps(of record: DescribedRecord) -> [Law.Finding] {
        guard record.legacyDay != nil else { return [] }
        return record.edition.registerGaps(in: record.written, kind: record.kind, received: record.accounted)
            .map { Law.Finding(code: Edition.registerGapCode, severity: .warning, path: $0) }
    }

    /// Returns true if an open finding must be withdrawn unless `judge` has just found it again. Findings on linking
    /// and on repeated documents are not judged again. A finding on the merged record stays as long as its rule is
    /// broken.
    private func isJudgedAtOnce(_ finding: Law.Finding, of record: DescribedRecord) -> Bool {
        let plan = record.judgingEdition.nationPlan(of: record.kind.code)
        if plan.presence.contains(where: { $0.code == finding.code && $0.path == finding.path }) { return true }
        if plan.absence.contains(where: { $0.code == finding.code && $0.path == finding.path }) { return false }
        // The edition of the card's day does not have the test.
        if test(of: finding, record.kind.code, record.edition) != nil { return true }
        if ["V011", Self.unknownOrderCode, Self.sendersConflictCode, HeldCancellation.code].contains(finding.code) {
            return true
        }
        let rule = record.edition.rule(finding.code) ?? law.find(on: today) { $0.rule(finding.code) }
        guard rule?.scope == .document else { return false }
        return !problems(of: record, with: record.written)
            .contains { $0.code == finding.code && $0.path == finding.path }
    }

    private func isTold(_ finding: Law.Finding, of record: DescribedRecord) -> Bool {
        test(of: finding, record.kind.code, record.judgingEdition)?.isTold ?? true
    }

    /// Judges a record and the findings that rest on it at the end of the proposal, because a step of its proceeding
    /// has changed its values.
    func judgeAgain(_ record: DescribedRecord, anchor: Int64, subjects: [UInt16: SubjectNumber]) throws {
        apply.holds.noteChange(of: record, anchor: anchor)
        // The record may have arrived in this proposal, without the values of its steps.
        if let came = apply.judging.came[anchor] {
            came.record = NationRecord(record)
            came.asking = record.asking
        }
        let plan = record.judgingEdition.nationPlan(of: record.kind.code)
        for test in plan.presence + plan.absence {
            apply.judging.again.insert(PendingRuleChecks.Key(anchor: anchor, code: test.code, path: test.path))
        }
        try noteTests(affectedBy: record, anchor: anchor, subjects: subjects, previous: record)
        try noteTestsOfLaterRecords(affectedBy: record)
    }

    // MARK: At the end of a proposal

    /// Judges new and changed records, noted tests, and tests whose grace has ended by the leader's clock.
    ///
    /// - Parameter isIdle: true if the proposal holds nothing. Deferred work is then done, too.
    func judgeNoted(isIdle: Bool = false) throws {
        let rows = DueRows(statements: statements)
        let due = try rows.due(
            from: DeferredWork.day.adding(days: 1), to: today.adding(days: -1), limit: PendingRuleChecks.dueLimit)
        // Deferred work comes first, because it derives accounts that the tests below read.
        let deferred = isIdle ? try apply.deferredTasks.run() : []
        // Tests need persons and accounts. All records are judged when these are derived.
        guard law.persons == .present else {
            (apply.judging.came, apply.judging.again) = ([:], [])
            (apply.judging.holding, apply.judging.changedCases) = ([], [])
            return
        }
        for (day, key) in due where key.code == AccountWork.pendingCode {
            try rows.delete(key, on: day)
            try apply.accounts.deriveAgain(key.anchor)
        }
        if !apply.judging.changedCases.isEmpty { try noteComparisonsInChangedCases() }
        try apply.holds.deriveNoted()
        try apply.likenessReview.compareTouched()
        for (anchor, came) in apply.judging.came.sorted(by: { $0.key < $1.key }) {
            for test in came.edition.nationPlan(of: came.record.kind).absence {
                try judge(test, of: came, anchor: anchor, cause: .came)
                apply.judging.again.remove(PendingRuleChecks.Key(anchor: anchor, code: test.code, path: test.path))
            }
        }
        var noted: Noted?
        for key in apply.judging.again.sorted() { try judge(key, cause: .again, &noted) }
        apply.judging.came = [:]
        apply.judging.again = []
        if !deferred.isEmpty { noted = nil }
        for key in deferred { try judge(key, cause: .due, &noted) }
        for (day, key) in due where key.code != AccountWork.pendingCode {
            try judge(key, cause: .due, &noted)
            try rows.delete(key, on: day)
        }
        try judgeAfterHolds()
    }

    /// Derives the records whose holds have changed, and judges those that read them, until nothing changes.
    ///
    /// A test that holds the register entry that it reads would never come to rest. Late rounds therefore only add
    /// holds.
    private func judgeAfterHolds() throws {
        var round = 0
        while !apply.judging.holding.isEmpty {
            round += 1
            apply.judging.keepsHolds = round > 8
            try apply.holds.deriveNoted()
            try apply.likenessReview.compareTouched()
            var noted: Noted?
            for key in apply.judging.again.sorted() { try judge(key, cause: .again, &noted) }
            apply.judging.again = []
        }
        apply.judging.keepsHolds = false
    }

    /// Judges a stored record at once by the tests that hold something. The caller updates its holds.
    func judgeHoldingTests(of record: DescribedRecord, anchor: Int64) throws {
        guard record.isCounted, record.isOpened, !record.isCancelled else { return }
        let plan = record.judgingEdition.nationPlan(of: record.kind.code)
        let keys = (plan.presence + plan.absence).filter(\.holdsAnything)
            .map { PendingRuleChecks.Key(anchor: anchor, code: $0.code, path: $0.path) }
        guard !keys.isEmpty else { return }
        let came = PendingRuleChecks.Came(
            record: NationRecord(record), edition: record.judgingEdition, at: LogAddress(packed: anchor))
        var noted: Noted? = Noted(
            anchor: anchor, view: NationalRecordView(apply: apply, judged: came.record), came: came)
        for key in Set(keys).sorted() { try judge(key, cause: .due, &noted) }
    }

    /// Record with noted tests, which is read once for all of them.
    private struct Noted {
        var anchor: Int64
        var view: NationalRecordView
        /// Nil if the record does not count.
        var came: PendingRuleChecks.Came?
    }

    private func read(_ anchor: Int64) throws -> Noted {
        var noted = Noted(anchor: anchor, view: NationalRecordView(apply: apply))
        guard let standing = try apply.standing(anchor), standing.isAccounted,
            let record = try noted.view.whole(anchor)
        else { return noted }
        noted.came = PendingRuleChecks.Came(
            record: NationRecord(record), edition: record.judgingEdition, at: LogAddress(packed: anchor))
        noted.view.judged = noted.came?.record
        return noted
    }

    /// - Parameter last: record of the last test.
    private func judge(_ key: PendingRuleChecks.Key, cause: PendingRuleChecks.Cause, _ last: inout Noted?) throws {
        if try apply.likenessReview.judgeReview(key) || apply.proceedings.judgeTerm(key) {
            // The end of a term can change other records.
            if last?.anchor != key.anchor { last?.view.memory = NationalRecordView.Memory() }
            return
        }
        let noted = try last.flatMap { $0.anchor == key.anchor ? $0 : nil } ?? read(key.anchor)
        let isFirst = last?.anchor != key.anchor
        if let last, !last.view.memory.isFull,
            [last, noted].allSatisfy({ law.searchKinds.contains($0.came?.record.kind ?? "") })
        {
            noted.view.memory = last.view.memory
        }
        last = noted
        guard let came = noted.came else { return }
        if isFirst, cause == .due { try withdrawFindingsWithoutTest(of: came, anchor: key.anchor) }
        let tests = came.edition.nationPlan(of: came.record.kind)
        if let test = tests.absence.first(where: { $0.code == key.code && $0.path == key.path }) {
            try judge(test, of: came, anchor: key.anchor, cause: cause)
            // The named record may have arrived, so the tests that compare the two records can be judged now.
            guard case .missing(let search) = test.probe, let reference = search.reference else { return }
            for test in tests.presence {
                guard case .found(let search) = test.probe, search.reference == reference else { continue }
                let named = tests.presence.filter { $0.code == test.code && $0.path == test.path }
                try judgePresence(test.holdsAnything ? named : [test], of: came, anchor: key.anchor, in: noted.view)
            }
        } else {
            let named = tests.presence.filter { $0.code == key.code && $0.path == key.path }
            try judgePresence(named, of: came, anchor: key.anchor, in: noted.view)
        }
    }

    /// Judges tests that belong to one rule and name one field. They make one finding at most.
    private func judgePresence(
        _ tests: [NationalTest], of came: PendingRuleChecks.Came, anchor: Int64, in view: NationalRecordView
    ) throws {
        guard let first = tests.first, try !isSettled(tests, about: came, anchor: anchor) else { return }
        let found = tests.lazy.compactMap { test in
            view.omitsHeld = !test.holdsAnything
            return view.finding(of: test, about: came.record, edition: came.edition).map { (test, $0) }
        }.first
        if let failure = view.failure { throw failure }
        let open = try openFindings(of: anchor).filter {
            $0.finding.code == first.code && $0.finding.path == first.path
        }
        for one in open where one.finding.other != found?.1.other {
            try withdraw(one, of: anchor, isTold: first.isTold)
        }
        guard let (test, finding) = found else { return }
        try scheduleEnd(of: [test], about: came.record, anchor: anchor, edition: came.edition, in: view)
        if open.contains(where: { $0.finding.other == finding.other }) {
            try replaceWaits(of: finding, by: tests, about: came.record, anchor: anchor)
        } else {
            try raise(finding, by: test, of: came, anchor: anchor)
        }
    }

    private func judge(
        _ test: NationalTest, of came: PendingRuleChecks.Came, anchor: Int64, cause: PendingRuleChecks.Cause
    ) throws {
        if cause != .came, try isSettled([test], about: came, anchor: anchor) { return }
        let values = came.record.values
        let context = ConditionContext(edition: came.edition, received: today)
        let isNew = cause == .came && came.at.packed == anchor
        // The terms of a card from an earlier register ended long ago, and nobody will send what is missing.
        let concerns =
            test.condition.holds(over: values, in: context) && !(test.grace != nil && isOfEarlierRegister(came))
        if isNew && !concerns { return }
        let open =
            isNew
            ? nil
            : try openFindings(of: anchor).first { $0.finding.code == test.code && $0.finding.path == test.path }
        let end = concerns ? test.graceEnd(of: values, calendar: came.edition.calendar) : nil
        let isInTerm = end.map { today <= $0 } ?? false
        // The centre waits at least until the end of the day, because cards that belong together often arrive together.
        let isInGrace = isInTerm || (end != nil && open == nil && cause != .due)
        if let end, isInGrace, open == nil || cause == .came { try schedule(test, anchor: anchor, on: max(end, today)) }
        var severity = isInGrace ? test.grace?.early : test.severity
        if let open, cause != .due, !isInTerm { severity = open.finding.severity }
        let finding = severity == nil || !concerns ? nil : try finding(of: test, about: came)
        guard var finding, let severity else {
            if let open { try withdraw(open, of: anchor, isTold: test.isTold) }
            return
        }
        finding.severity = severity
        if let open {
            finding.other = open.finding.other
            if cause != .due { try replaceWaits(of: finding, by: [test], about: came.record, anchor: anchor) }
            guard open.finding.severity != severity else { return }
            try raise(finding, by: test, of: came, anchor: anchor, at: LogAddress(packed: open.at))
        } else {
            try raise(finding, by: test, of: came, anchor: anchor)
        }
    }

    private func isOfEarlierRegister(_ came: PendingRuleChecks.Came) -> Bool {
        let day = came.edition.kind(came.record.kind)?.documentDay(in: came.record.values)
        let accepted = Day(milliseconds: came.record.acceptedMilliseconds)
        return law.nation.senders.earlierDay(day, of: came.record.sender, accepted: accepted) != nil
    }

    private func finding(of test: NationalTest, about came: PendingRuleChecks.Came) throws -> Law.Finding? {
        let view = NationalRecordView(apply: apply, judged: came.record, asking: came.asking)
        let found = view.finding(of: test, about: came.record, edition: came.edition)
        if let failure = view.failure { throw failure }
        return found
    }

    private func raise(
        _ finding: Law.Finding, by test: NationalTest, of came: PendingRuleChecks.Came, anchor: Int64,
        at: LogAddress? = nil
    ) throws {
        let at = at ?? came.at
        let isRaised = try raise(
            finding, of: anchor, body: came.record.sender, at: at.packed,
            waits: try waits(of: test, about: came.record, other: finding.other, anchor: anchor))
        guard isRaised, test.isTold || test.holdsAnything else { return }
        apply.judging.reports.append(FindingReport(at: at, finding: finding, isWithdrawn: false))
    }

    /// Schedules a test for the day after its grace.
    private func schedule(_ test: NationalTest, anchor: Int64, on day: Day) throws {
        try DueRows(statements: statements).insert(
            PendingRuleChecks.Key(anchor: anchor, code: test.code, path: test.path), on: day)
    }

    // MARK: Tokens and tests

    /// Returns the tokens under which a finding waits.
    func waits(of test: NationalTest, about record: NationRecord, other: String, anchor: Int64) throws -> [Token] {
        try test.waits(about: record, other: other).flatMap { wait -> [Token] in
            switch wait {
            case .key(let domain, let text): return [store.blind.token(domain, text)]
            case .record(let name): return [store.blind.token(AwaitedDomain.record, name)]
            case .account(let type, let slot):
                return try apply.parties(of: anchor).filter { $0.slot == slot }.map {
                    store.blind.token(AwaitedDomain.account, "\(type)|\($0.subject.number)")
                }
            }
        }
    }

    private func test(of finding: Law.Finding, _ kind: String, _ edition: Edition) -> NationalTest? {
        let plan = edition.nationPlan(of: kind)
        return (plan.absence + plan.presence).first { $0.code == finding.code && $0.path == finding.path }
    }
}

/// Domains of the tokens under which findings wait. The index of records does not contain such tokens.
enum AwaitedDomain {
    static let record = "record"
    static let account = "account"
}
