package import Records
package import Roles
package import Storage
package import Uplink

/// Reports for the operator on seats that replaced other seats.
package struct CentreSeating {
    let file: DatabaseFile

    package struct Report: Sendable {
        package var cause: ReseatCause
        /// Author whose seat was replaced. 0 if all earlier logs were lost with their disk.
        package var former: AuthorNumber
        /// Authors whose logs the seat continues.
        package var formers: Set<AuthorNumber>
        package var movedCount: UInt64 = 0
        package var moved: [(from: LogAddress, to: LogAddress)] = []
        /// Confirmed numbers of records with a moved entry and an unresolved discrepancy.
        package var discrepancies: [Serial] = []
        /// Number of entries that earlier nodes reported and the centre does not hold, minus the moved entries.
        package var missing: UInt64 = 0
        /// Confirmed numbers that are reserved for lost documents of the earlier seats.
        package var reservedNumbers: UInt64 = 0
    }

    /// Returns the report for one seat. Nil for the first seat of a territory, and for a seat that a token added
    /// without replacing another.
    ///
    /// - Parameter reported: all seats with `told`, which the store lacks. Without them, `missing` is 0.
    package func report(
        of seat: CentreSeat, limit: Int, reported: [CentreSeat] = []
    ) throws(StorageError) -> Report? {
        try file.read { connection in
            let select = try connection.statement("SELECT former, cause FROM reseat WHERE author = ?")
            select.bind(Int64(seat.author.number))
            guard try select.next(), let cause = ReseatCause(rawValue: UInt8(clamping: select.integer(1))) else {
                return nil
            }
            let former = AuthorNumber(UInt32(clamping: select.integer(0)))
            select.reset()
            let past = try CentreSeats(connection: connection).all().succeeded(by: seat.author)
            var seating = Report(cause: cause, former: former, formers: Set(past.map(\.author)))
            try addMovedEntries(to: &seating, of: seat.author, limit: limit, connection)
            var gap: UInt64 = 0
            for former in reported where seating.formers.contains(former.author) {
                let adopted = try AdoptionRows(connection: connection).lastAdopted(of: former.author)
                gap += former.told - min(former.told, max(former.frontier, adopted))
            }
            seating.missing = gap - min(gap, seating.movedCount)
            seating.reservedNumbers = try DocumentNumbers(connection: connection).lostDocuments(of: seating.formers)
            return seating
        }
    }

    /// Returns the logs that an author continues. These logs have ended, so their frontiers no longer change.
    package func formers(of territory: String, before author: AuthorNumber) throws(StorageError) -> [FormerLog] {
        let seats = try file.read { try CentreSeats(connection: $0).all() }
        return seats.filter { $0.territory == territory }.succeeded(by: author).map(FormerLog.init)
    }

    /// Returns the logs of an author's territory that it neither writes nor continues.
    package func others(beside author: AuthorNumber) throws(StorageError) -> [FormerLog] {
        try file.read { try CentreSeats(connection: $0).all() }.others(beside: author).map(FormerLog.init)
    }

    private func addMovedEntries(
        to seating: inout Report, of author: AuthorNumber, limit: Int, _ connection: Connection
    ) throws {
        let (first, last) = (
            LogAddress(author: author, index: 0).packed, LogAddress(author: author, index: (1 << 40) - 1).packed
        )
        let count = try connection.statement("SELECT count(*) FROM origin WHERE at BETWEEN ? AND ?")
        count.bind(first, last)
        _ = try count.next()
        seating.movedCount = UInt64(count.integer(0))
        count.reset()
        guard seating.movedCount > 0 else { return }
        let moved = try connection.statement(
            "SELECT author, idx, at FROM origin WHERE at BETWEEN ? AND ? ORDER BY at LIMIT ?")
        moved.bind(first, last, Int64(limit))
        while try moved.next() {
            let from = LogAddress(
                author: AuthorNumber(UInt32(moved.integer(0))), index: EntryIndex(moved.integer(1)))
            seating.moved.append((from, LogAddress(packed: moved.integer(2))))
        }
        // The query starts from the discrepancies, because they are few even if many entries were moved.
        let disputed = try connection.statement(
            """
            SELECT DISTINCT record.year, record.serial FROM discrepancy JOIN record ON record.at = discrepancy.record
            WHERE EXISTS(SELECT 1 FROM origin WHERE origin.at = record.at AND origin.at BETWEEN ?1 AND ?2)
                OR EXISTS(SELECT 1 FROM amendment JOIN origin ON origin.at = amendment.at
                    WHERE amendment.record = record.at AND origin.at BETWEEN ?1 AND ?2)
            ORDER BY 1, 2 LIMIT ?3
            """)
        disputed.bind(first, last, Int64(limit))
        while try disputed.next() {
            seating.discrepancies.append(
                Serial(year: UInt16(disputed.integer(0)), serial: UInt32(disputed.integer(1))))
        }
    }
}

extension CentreStore {
    /// Returns the Unix milliseconds at which a node wrote its last entry that the centre has. Nil without an entry, or
    /// if the node's clock was wrong.
    package func newestEntryTime(of seat: CentreSeat) throws(StorageError) -> UInt64? {
        guard seat.frontier > 0 else { return nil }
        let last = LogAddress(author: seat.author, index: seat.frontier)
        return try file.read { connection in
            let reading = CentreReading(store: self, connection: connection)
            return try reading.isSuspect(last) ? nil : reading.entry(last).stamp.milliseconds
        }
    }
}

extension FormerLog {
    fileprivate init(_ seat: CentreSeat) {
        self.init(author: seat.author.number, seat: seat.seat, last: seat.frontier, told: max(seat.told, seat.frontier))
    }
}
