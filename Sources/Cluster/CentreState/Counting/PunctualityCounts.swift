import Law
package import Reports
package import Storage

/// Counts the cards of each sender, and those that came after their term (V006). Also lists them for a check.
package struct PunctualityCounts {
    let file: DatabaseFile
    let law: CentreLaw

    package struct Line: Hashable, Sendable {
        package var sender: String
        package var territory: String
        package var cards = 0
        package var late = 0
    }

    /// Tables of the cards that senders hand in.
    private var tables: [FactTable] {
        let others = Set(law.catalogue.editions.flatMap(\.kindsOfOfficers))
        return law.tables.values.filter { !others.contains($0.kind) }
    }

    /// Returns the senders with accounted cards in a period, the one with most late cards first.
    ///
    /// - Parameter territory: territory that opened the records; nil for all.
    package func list(in period: ReportPeriod, of territory: String?) throws(StorageError) -> [Line] {
        try file.readDerived { connection in
            var lines: [[String]: Line] = [:]
            for table in tables {
                let rows = try connection.statement(
                    """
                    SELECT sender, territory, COUNT(*), SUM(is_late) FROM \(table.name)
                    WHERE day BETWEEN ?1 AND ?2 AND (?3 IS NULL OR territory = ?3) GROUP BY sender, territory
                    """)
                rows.bind(Int64(period.firstDay.number), Int64(period.lastDay.number), territory)
                while try rows.next() {
                    let (sender, territory) = (rows.text(0), rows.text(1))
                    var line = lines[[sender, territory]] ?? Line(sender: sender, territory: territory)
                    line.cards += Int(rows.integer(2))
                    line.late += Int(rows.integer(3))
                    lines[[sender, territory]] = line
                }
            }
            return lines.values.sorted { one, other in
                (other.late, one.territory, one.sender) < (one.late, other.territory, other.sender)
            }
        }
    }

    /// Returns the anchors of a sender's accounted cards in a period, ascending.
    package func records(of sender: String, in period: ReportPeriod) throws(StorageError) -> [Int64] {
        try file.readDerived { connection in
            var anchors: [Int64] = []
            for table in tables {
                let rows = try connection.statement(
                    "SELECT record FROM \(table.name) WHERE day BETWEEN ?1 AND ?2 AND sender = ?3")
                rows.bind(Int64(period.firstDay.number), Int64(period.lastDay.number), sender)
                while try rows.next() { anchors.append(rows.integer(0)) }
            }
            return anchors.sorted()
        }
    }
}
