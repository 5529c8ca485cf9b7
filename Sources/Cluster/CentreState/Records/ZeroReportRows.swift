import Law
import Records
import Reports
import Storage
import StoreBase

/// Timeliness of zero reports, which have no facts.
struct ZeroReportRows {
    let connection: Connection

    func insert(_ record: DescribedRecord, anchor: Int64, _ senders: SenderRegister) throws {
        guard record.legacyDay == nil,
            let period = ZeroPeriod(in: record.values, of: record.kind).map(ReportPeriod.init(of:)),
            SubmissionCounts.month(of: period.lastDay) <= SubmissionCounts.month(of: record.accounted)
        else { return }
        let duty = { senders.dutyMonths(of: record.sender, kind: record.kind.code, monthEnding: $0) }
        let isLate = record.edition.isLate(record.kind, values: record.values, zeroOf: duty, received: record.accounted)
        try connection.statement("INSERT OR IGNORE INTO zero_report VALUES(?, ?, ?, ?)")
            .run(Int64(period.lastDay.number), anchor, record.sender, isLate)
    }

    /// Returns the uncancelled reports whose periods end on these days. A repeated report counts once.
    func all(in days: ClosedRange<Day>) throws -> [(sender: String, territory: String, isLate: Bool)] {
        try connection.rows(
            """
            SELECT zero.sender, record.territory, min(zero.is_late) FROM zero_report AS zero
            CROSS JOIN record ON record.at = zero.record WHERE zero.day BETWEEN ? AND ? AND record.state <> ?
            GROUP BY zero.day, zero.sender, record.territory, record.kind
            """, Int64(days.lowerBound.number), Int64(days.upperBound.number), RecordStatus.cancelled.rawValue
        ) { ($0.text(0), $0.text(1), $0.integer(2) != 0) }
    }
}
