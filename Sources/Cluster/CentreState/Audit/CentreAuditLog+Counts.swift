package import Law
package import Records
package import Storage

/// Numbers of audited reads by officer and day.
extension CentreAuditLog {
    /// Returns the officers who read unusually often on a day.
    ///
    /// - Parameter officers: candidates; nil for all officers.
    package func unusualReaders(
        on day: Day, among officers: Set<AuditedOfficer>? = nil
    ) throws(StorageError) -> Set<AuditedOfficer> {
        var candidates = officers ?? []
        // Without the index, the earlier days cost a scan for each candidate.
        let isIndexed = try store.file.read(AuditIndex.isComplete)
        if officers == nil || !isIndexed {
            let busy = try lookCounts(on: day...day).officers(exceedingUsualOn: day)
            candidates = officers?.intersection(busy) ?? Set(busy)
        }
        let first = day.adding(days: -Int(AuditedReadCounts.comparedDays))
        var unusual: Set<AuditedOfficer> = []
        for name in candidates where try lookCounts(on: first...day, by: name.officer).areUnusual(by: name, on: day) {
            unusual.insert(name)
        }
        return unusual
    }

    /// Counts the looks on these days.
    ///
    /// - Parameter officer: name in the journal, without a territory. Officers whose names begin with it can be
    ///   counted, too. Nil for all officers.
    package func lookCounts(
        on days: ClosedRange<Day>, by officer: String? = nil
    ) throws(StorageError) -> AuditedReadCounts {
        let part = Part(from: days.lowerBound.firstMillisecond, to: days.upperBound.adding(days: 1).firstMillisecond)
        let actions = AuditedReadCounts.actions.sorted().map { "'\($0)'" }.joined(separator: ",")
        return try store.file.read { connection in
            if try AuditIndex.isComplete(connection) { return try Self.storedCounts(on: days, by: officer, connection) }
            // The quotient is the day in UTC+5: a stamp has 16 bits below its milliseconds.
            let select = try connection.statement(
                """
                SELECT officer, at >> 40, ((stamp >> 16) / 1000 + 18000) / 86400, COUNT(*) FROM journal
                WHERE stamp >= ?1 AND stamp < ?2 AND action IN (\(actions))
                    AND (?3 IS NULL OR substr(officer, 1, length(?3)) = ?3)
                GROUP BY 1, 2, 3
                """)
            select.bind(part.firstStamp, part.endStamp, officer)
            defer { select.reset() }
            let places = try CentreAuthor.all(connection).mapValues(\.territory)
            var counts = AuditedReadCounts()
            while try select.next() {
                let place = places[AuthorNumber(UInt32(select.integer(1)))] ?? ""
                counts.add(
                    Int(select.integer(3)), by: AuditedOfficer(select.text(0)).person(in: place),
                    on: Day(Int32(clamping: select.integer(2))))
            }
            return counts
        }
    }

    private static func storedCounts(
        on days: ClosedRange<Day>, by officer: String?, _ connection: Connection
    ) throws -> AuditedReadCounts {
        let condition = officer == nil ? "?2 IS NULL" : "officer = ?2"
        let select = try connection.statement(
            "SELECT officer, place, reads FROM audit_count WHERE day = ?1 AND \(condition)")
        defer { select.reset() }
        var counts = AuditedReadCounts()
        for day in days.lowerBound.number...days.upperBound.number {
            select.bind(Int64(day), officer)
            while try select.next() {
                let place = select.text(1)
                let name = AuditedOfficer(officer: select.text(0), territory: place.isEmpty ? nil : place)
                counts.add(Int(select.integer(2)), by: name, on: Day(day))
            }
        }
        return counts
    }
}
