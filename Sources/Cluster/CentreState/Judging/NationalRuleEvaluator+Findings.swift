import Law
import Records
import Storage
import Vault
import Wire

/// Finding that is not withdrawn, with the address of the entry to which it was reported.
struct OpenFinding {
    var at: Int64
    var finding: Law.Finding
}

/// New or withdrawn finding that is to be sent to the territory of its entry.
struct FindingReport {
    var at: LogAddress
    var finding: Law.Finding
    var isWithdrawn: Bool
}

extension NationalRuleEvaluator {
    /// Returns the findings on a record that are not withdrawn.
    func openFindings(of anchor: Int64) throws -> [OpenFinding] {
        let select = try statements[.selectOpenFindings]
        select.bind(anchor)
        var open: [OpenFinding] = []
        while try select.next() {
            open.append(OpenFinding(at: select.integer(0), finding: select.finding(1)))
        }
        return open
    }

    /// Stores a finding. The caller reports it to the territory.
    ///
    /// - Parameter waits: tokens under which the finding waits. A record with such a token causes a new judgement.
    /// - Returns: false if nothing was stored, because a supervisor has confirmed the card despite this finding.
    @discardableResult
    func raise(_ finding: Law.Finding, of anchor: Int64, body: String, at: Int64, waits: [Token]) throws -> Bool {
        if law.holding.codes.contains(finding.code) {
            if try apply.holds.isConfirmed(finding, of: anchor) { return false }
            noteHold(OpenFinding(at: at, finding: finding), of: anchor, isWithdrawn: false)
        }
        noteRemark(finding, of: anchor)
        let insert = try statements[.raiseFinding]
        try insert.run(
            anchor, at, finding.code, Int64(finding.severity.rawValue), finding.path, finding.other,
            Int64(today.number), body)
        try insertWaits(waits, of: finding, anchor: anchor)
        return true
    }

    /// Notes a finding that can hold something. The territory of the opening card counts the record, so it must know of
    /// the finding, whichever territory's correction has caused it.
    private func noteHold(_ one: OpenFinding, of anchor: Int64, isWithdrawn: Bool) {
        apply.judging.holding.insert(anchor)
        let (opening, at) = (LogAddress(packed: anchor), LogAddress(packed: one.at))
        guard apply.authors[opening.author]?.territory != apply.authors[at.author]?.territory else { return }
        apply.judging.reports.append(FindingReport(at: opening, finding: one.finding, isWithdrawn: isWithdrawn))
    }

    /// Notes a finding that the description of a search can show.
    private func noteRemark(_ finding: Law.Finding, of anchor: Int64) {
        if law.shownBeside.contains(finding.code) { apply.watchChanges.note(.record(anchor)) }
    }

    private func insertWaits(_ waits: [Token], of finding: Law.Finding, anchor: Int64) throws {
        for token in waits {
            let row = try statements[.insertAwaited]
            try row.run(Int64(bitPattern: token.high), Int64(bitPattern: token.low), anchor, finding.code, finding.path)
        }
    }

    /// Replaces the tokens under which a finding waits that stays open. A correction can change the key, record or
    /// person that the finding waits for.
    ///
    /// - Parameter tests: tests that make this finding.
    func replaceWaits(
        of finding: Law.Finding, by tests: [NationalTest], about record: NationRecord, anchor: Int64
    ) throws {
        try forgetWaits(of: anchor, code: finding.code, path: finding.path)
        let waits = try tests.flatMap { try self.waits(of: $0, about: record, other: finding.other, anchor: anchor) }
        try insertWaits(waits, of: finding, anchor: anchor)
    }

    /// Withdraws a finding that no longer holds. Its row stays and gets the day.
    func withdraw(_ open: OpenFinding, of anchor: Int64, isTold: Bool) throws {
        let canHold = law.holding.codes.contains(open.finding.code)
        if canHold { noteHold(open, of: anchor, isWithdrawn: true) }
        noteRemark(open.finding, of: anchor)
        let update = try statements[.withdrawFinding]
        try update.run(Int64(today.number), anchor, open.at, open.finding.code, open.finding.path, open.finding.other)
        try forgetWaits(of: anchor, code: open.finding.code, path: open.finding.path)
        if isTold || canHold {
            apply.judging.reports.append(
                FindingReport(at: LogAddress(packed: open.at), finding: open.finding, isWithdrawn: true))
        }
    }

    func forgetWaits(of anchor: Int64, code: String, path: String) throws {
        let delete = try statements[.deleteAwaited]
        try delete.run(anchor, code, path)
    }

    // MARK: Reports to territories

    /// Adds findings about entries of a batch to the receipts of the batch.
    func report(into receipts: inout ReceiptWriter) {
        apply.judging.reports.removeAll { report in receipts.add(report) }
    }

    /// Sends all other findings to the territories that wrote the entries.
    func reportToOthers() throws {
        var byAuthor: [AuthorNumber: [FindingReport]] = [:]
        for report in apply.judging.reports { byAuthor[report.at.author, default: []].append(report) }
        apply.judging.reports = []
        for (number, reports) in byAuthor.sorted(by: { $0.key < $1.key }) {
            guard let author = apply.authors[number], apply.hasDownlink(author.territory) else { continue }
            for item in ReceiptWriter.findings(reports, of: number) {
                try apply.downlinks.send(item.encoded(), to: author.territory)
            }
        }
    }
}
