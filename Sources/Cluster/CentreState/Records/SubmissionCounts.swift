import Consensus
import Law
import Records
import Reports
import Storage
import StoreBase

/// Number of documents that each sender submitted for each month (V015). New documents count in the month in which they
/// were accepted, zero reports in the months of their period. A transaction counts in memory and writes once.
struct SubmissionCounts {
    private struct Key: Hashable {
        var month: Int
        var sender: String
        var kind: String
    }

    private var documents: [Key: Int64] = [:]
    private var zeros: [Key: Int64] = [:]
    /// Proposals with the first document and the first zero report of each key, for `PastRows`.
    private var firstDocuments: [Key: Int64] = [:]
    private var firstZeros: [Key: Int64] = [:]

    /// Senders of the documents that are not saved yet.
    var senders: Set<String> { Set(documents.keys.map(\.sender) + zeros.keys.map(\.sender)) }

    /// A zero report counts for no month after the one in which it was accepted.
    ///
    /// - Parameter index: index of the proposal.
    mutating func add(_ document: PreparedDocument, accepted: Day, by index: Int64) {
        let entry = document.entry
        if entry.act == .register {
            let key = Key(month: Self.month(of: accepted), sender: entry.sender, kind: entry.kind)
            documents[key, default: 0] += 1
            if documents[key] == 1 { firstDocuments[key] = index }
        } else if entry.act == .zero, let record = document.alone, let period = Self.period(of: record) {
            for month in Self.months(of: period) where month <= Self.month(of: accepted) {
                let key = Key(month: month, sender: entry.sender, kind: entry.kind)
                zeros[key, default: 0] += 1
                if zeros[key] == 1 { firstZeros[key] = index }
            }
        }
    }

    private static func period(of record: DescribedRecord) -> ReportPeriod? {
        ZeroPeriod(in: record.values, of: record.kind).map(ReportPeriod.init(of:))
    }

    func save(_ connection: Connection) throws {
        let keys = Set(documents.keys).union(zeros.keys)
        guard !keys.isEmpty else { return }
        for (isZero, firsts) in [(false, firstDocuments), (true, firstZeros)] {
            for (key, index) in firsts {
                try connection.statement(
                    """
                    INSERT INTO past_handed(month, sender, kind, is_zero, since) SELECT ?1, ?2, ?3, ?4, ?5
                    WHERE NOT EXISTS(SELECT 1 FROM handed
                        WHERE month = ?1 AND sender = ?2 AND kind = ?3 AND iif(?4, zeros, documents) > 0)
                    """
                ).run(Int64(key.month), key.sender, key.kind, isZero, index)
            }
        }
        let upsert = try connection.statement(
            """
            INSERT INTO handed(month, sender, kind, documents, zeros) VALUES(?, ?, ?, ?, ?)
            ON CONFLICT(month, sender, kind) DO UPDATE SET
                documents = documents + excluded.documents, zeros = zeros + excluded.zeros
            """)
        // Each key is written once, so the order of the keys has no effect.
        for key in keys {
            try upsert.run(Int64(key.month), key.sender, key.kind, documents[key] ?? 0, zeros[key] ?? 0)
        }
    }

    /// Returns the number of months since year 0.
    static func month(of day: Day) -> Int {
        let civil = day.civil
        return Int(civil.year) * 12 + Int(civil.month) - 1
    }

    static func months(of period: ReportPeriod) -> ClosedRange<Int> {
        month(of: period.firstDay)...month(of: period.lastDay)
    }
}

extension CentreApply {
    func addHanded(_ document: PreparedDocument, accepted: Day, anchor: Int64) throws {
        handed.add(document, accepted: accepted, by: Int64(index.number))
        guard document.entry.act == .zero, let record = document.alone else { return }
        try ZeroReportRows(connection: connection).insert(record, anchor: anchor, law.nation.senders)
    }
}
