import Law
import Records
import Storage

/// Findings on proposed pairs that no official has reviewed in time (V412). Both records get one. It ends when an
/// official reviews the pair, or when the records are no longer alike.
extension LikenessReview {
    /// Schedules the test of a proposed pair. It runs when the days that the rule allows for a review have passed.
    func scheduleReview(of anchor: Int64, proposed day: Day) throws {
        guard let review = law.edition(decidingOn: today).likeness.review else { return }
        let insert = try statements[.insertDue]
        try insert.run(Int64(day.adding(days: review.days).number), anchor, review.rule, review.path)
    }

    /// Notes that the pairs of these records have changed, so their findings must be judged again.
    func noteReview(of anchors: [Int64]) {
        guard let review = law.edition(decidingOn: today).likeness.review else { return }
        for anchor in anchors {
            apply.judging.again.insert(PendingRuleChecks.Key(anchor: anchor, code: review.rule, path: review.path))
        }
    }

    /// Raises findings on overdue pairs of a record and withdraws the others. Returns false if the key belongs to
    /// another rule.
    func judgeReview(_ key: PendingRuleChecks.Key) throws -> Bool {
        if try apply.inPlaceDerivation.beginComparing(key) { return true }
        guard let review = law.edition(decidingOn: today).likeness.review, key.code == review.rule else { return false }
        let view = NationalRecordView(apply: apply)
        guard let standing = try apply.standing(key.anchor), standing.isAccounted,
            let record = try view.whole(key.anchor)
        else { return true }
        let overdue = try overduePairs(of: key.anchor, review).compactMap { try view.whole($0)?.name }
        let open = try apply.judge.openFindings(of: key.anchor).filter { $0.finding.code == review.rule }
        for one in open where !overdue.contains(one.finding.other) {
            try apply.judge.withdraw(one, of: key.anchor, isTold: true)
        }
        for other in overdue where !open.contains(where: { $0.finding.other == other }) {
            let finding = Law.Finding(code: review.rule, severity: review.severity, path: review.path, other: other)
            try apply.judge.raise(finding, of: key.anchor, body: record.sender, at: key.anchor, waits: [])
            apply.judging.reports.append(
                FindingReport(at: LogAddress(packed: key.anchor), finding: finding, isWithdrawn: false))
        }
        return true
    }

    private func overduePairs(of anchor: Int64, _ review: LikenessRules.Review) throws -> [Int64] {
        return try connection.rows(
            """
            SELECT CASE first WHEN ?1 THEN second ELSE first END FROM candidate
            WHERE (first = ?1 OR second = ?1) AND verdict IS NULL AND day + ?2 < ?3 ORDER BY first, second
            """,
            anchor, Int64(review.days), Int64(today.number)
        ) { $0.integer(0) }
    }
}
