package import Records
package import Roles
package import Storage

/// Queries about seats that an operator has closed or replaced. A restored node that changes its seat is none of them,
/// because it moves its own entries.
extension CentreStore {
    /// Condition for a row of `author`.
    private static let isReplaced = """
        (author.closed IS NOT NULL
            OR author.successor IN (SELECT author FROM reseat WHERE cause = \(ReseatCause.rebuilt.rawValue)))
        """

    /// Returns the last entry of a replaced seat that the centre has, from its log or by adoption.
    ///
    /// - Returns: nil if the seat is not replaced, or if the closure of its office has drained or abandoned its log.
    package func lastDelivered(ofReplaced seat: CentreSeat) throws(StorageError) -> EntryIndex? {
        guard !seat.isInUse, SeatClosure(seat.closed)?.ending == nil else { return nil }
        return try file.read { connection in
            let adopted = try AdoptionRows(connection: connection).lastAdopted(of: seat.author)
            return try connection.row(
                """
                SELECT IFNULL((SELECT MAX(idx) FROM origin WHERE origin.author = ?1), 0) FROM author
                WHERE number = ?1 AND \(Self.isReplaced)
                """, Int64(seat.author.number)
            ) { max(seat.frontier, adopted, EntryIndex($0.integer(0))) }
        }
    }

    /// Returns true from a recovery until a territory has returned the lost decisions, or operators have ended the
    /// wait.
    package func awaitsLostDecisions() throws(StorageError) -> Bool {
        if try seats().awaitsFirstReport { return true }
        return try !replacedSeatsWithLostDecisions().isEmpty
    }

    /// Returns the seats that were replaced before any territory had reported to the recovered centre. Their
    /// directories can have the only copy of a password reset or a dismissal.
    package func replacedSeatsWithLostDecisions() throws(StorageError) -> [CentreSeat] {
        try file.read { try Self.replacedSeatsWithLostDecisions($0) }
    }

    static func replacedSeatsWithLostDecisions(_ connection: Connection) throws -> [CentreSeat] {
        let last = try connection.row("SELECT generation, number FROM recovery ORDER BY generation DESC LIMIT 1") {
            (generation: $0.integer(0), author: $0.integer(1))
        }
        guard let last else { return [] }
        let isReported = try connection.holds(
            """
            SELECT 1 FROM gathering WHERE generation = ?1 AND told IS NOT NULL
            UNION ALL SELECT 1 FROM counter WHERE name = ?2 AND value = ?1
            """, last.generation, CentreCounters.adoptedReportGeneration)
        // A successor sends no report if the adopted directory has no lost decision. Without an adoption, its entries
        // prove nothing.
        let hasSuccessorAdopted = try connection.holds(
            """
            SELECT 1 FROM author WHERE number >= ? AND territory IN (
                SELECT territory FROM gathering JOIN author ON author.number = gathering.author WHERE generation = ?)
                AND role = 'territory' AND (
                    EXISTS(SELECT 1 FROM counter WHERE counter.name = '\(AdoptionRows.adopter)' || author.number)
                    OR EXISTS(SELECT 1 FROM origin
                        WHERE origin.at >= (author.number << 40) AND origin.at < ((author.number + 1) << 40)))
            """, last.author, last.generation)
        guard !isReported, !hasSuccessorAdopted else { return [] }
        let authors = try connection.rows(
            """
            SELECT author.number FROM gathering JOIN author ON author.number = gathering.author
            WHERE generation = ? AND waived = 0 AND \(isReplaced) ORDER BY author.number
            """, last.generation
        ) { AuthorNumber(UInt32(clamping: $0.integer(0))) }
        return try authors.compactMap(CentreSeats(connection: connection).seat(of:))
    }
}

extension CentreCounters {
    /// Name of the counter with the generation whose lost decisions have returned from an adopted directory.
    static let adoptedReportGeneration = "adopted report generation"
}
