package import Law
package import Records
package import Storage

/// Finding as lists show it.
package struct FindingLine: Hashable, Sendable {
    package var finding: Law.Finding
    /// Sender of the card, and territory that opened the record.
    package var body: String
    package var territory: String
    package var kind: String
    /// Confirmed number of the record.
    package var number: Serial
    package var raised: Day
    package var withdrawn: Day?
}

/// Lists findings and late cards.
package struct CentreFindingList {
    let file: DatabaseFile
    let law: CentreLaw

    /// Returns findings by record, in the order in which the centre stored the records.
    ///
    /// - Parameter severity: nil for errors and warnings.
    package func list(_ filter: FindingFilter, severity: RuleSeverity? = nil) throws(StorageError) -> [FindingLine] {
        let reconciling = Set(
            law.catalogue.editions.flatMap { $0.nationalTests.filter(\.isOfAbsence).map { "\($0.code) \($0.path)" } })
        return try file.read { connection in
            let select = try connection.statement(
                """
                SELECT finding.code, finding.severity, finding.path, finding.other, finding.body, record.territory,
                    record.kind, record.year, record.serial, finding.raised, finding.withdrawn
                FROM finding JOIN record ON record.at = finding.record
                WHERE (?1 IS NULL OR finding.code = ?1) AND (?2 IS NULL OR record.territory = ?2)
                    AND (?3 IS NULL OR finding.body = ?3) AND (?4 IS NULL OR record.kind = ?4)
                    AND (?5 = 0 OR finding.withdrawn IS NULL) AND (?6 IS NULL OR finding.severity = ?6)
                ORDER BY finding.record, finding.at, finding.code, finding.path, finding.other
                """)
            select.bind(
                filter.code, filter.territory, filter.body, filter.kind, filter.isOpen,
                severity.map { Int64($0.rawValue) })
            defer { select.reset() }
            var lines: [FindingLine] = []
            while lines.count < filter.limit, try select.next() {
                let code = select.text(0)
                let path = select.text(2)
                if filter.isReconciliation, !reconciling.contains("\(code) \(path)") { continue }
                lines.append(
                    FindingLine(
                        finding: Law.Finding(
                            code: code, severity: RuleSeverity(rawValue: UInt8(select.integer(1))) ?? .warning,
                            path: path,
                            other: select.text(3)),
                        body: select.text(4), territory: select.text(5), kind: select.text(6),
                        number: Serial(year: UInt16(select.integer(7)), serial: UInt32(select.integer(8))),
                        raised: Day(Int32(select.integer(9))),
                        withdrawn: select.optionalInteger(10).map { Day(Int32($0)) }))
            }
            return lines
        }
    }

    /// Returns the query for the late cards in a fact table. Parameters: territory, sender, limit.
    package static func query(forLateCardsIn table: String) -> String {
        """
        SELECT fact.sender, fact.territory, record.year, record.serial, fact.day
        FROM \(table) AS fact CROSS JOIN record ON record.at = fact.record
        WHERE fact.is_late = 1 AND (?1 IS NULL OR fact.territory = ?1) AND (?2 IS NULL OR fact.sender = ?2)
        ORDER BY fact.record LIMIT ?3
        """
    }

    /// Returns cards that arrived after their deadline (V006), by card kind and record. Later corrections do not remove
    /// this mark.
    package func lateCards(_ filter: FindingFilter) throws(StorageError) -> [FindingLine] {
        guard (filter.code ?? Edition.lateCode) == Edition.lateCode else { return [] }
        return try file.read { connection in
            var lines: [FindingLine] = []
            for (kind, table) in law.tables.sorted(by: { $0.key < $1.key }) where (filter.kind ?? kind) == kind {
                let select = try connection.statement(Self.query(forLateCardsIn: table.name))
                select.bind(filter.territory, filter.body, Int64(max(0, filter.limit - lines.count)))
                while try select.next() {
                    lines.append(
                        FindingLine(
                            finding: Law.Finding(code: Edition.lateCode, severity: .warning, path: "doc_date"),
                            body: select.text(0), territory: select.text(1), kind: kind,
                            number: Serial(year: UInt16(select.integer(2)), serial: UInt32(select.integer(3))),
                            raised: Day(Int32(select.integer(4))), withdrawn: nil))
                }
            }
            return lines
        }
    }
}
