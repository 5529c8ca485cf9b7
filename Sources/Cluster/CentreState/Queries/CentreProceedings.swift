package import Law
package import Records
package import Storage

/// Lists proceedings by their last days.
package struct CentreProceedings {
    let store: CentreStore

    /// Line of the list.
    package struct Line: Hashable, Sendable {
        package var anchor: Int64
        package var proceeding: String
        package var state: String
        package var until: Day?
        package var reminder: Int
        package var isForked: Bool
    }

    /// Place in the list after which a page begins.
    package struct Place: Hashable, Sendable {
        package var until: Int64
        package var anchor: Int64

        package init(until: Int64, anchor: Int64) {
            self.until = until
            self.anchor = anchor
        }
    }

    /// Card that is valid until a day, such as a right to ask the centre.
    package struct Ending: Hashable, Sendable {
        package var kind: String
        package var sender: String
        package var number: Serial
        package var last: Day
    }

    /// Returns the first cards whose last day is one of these, the earliest first. Only cards in a state that lasts
    /// count. Those about persons do not: nobody renews a person's consent.
    package func ending(
        in days: ClosedRange<Day>, by edition: Edition, limit: Int = 100
    ) throws(StorageError) -> [Ending] {
        let endings: [Ending] = try store.file.read { connection in
            var endings: [Ending] = []
            for proceeding in edition.proceedings {
                guard let table = store.tables[proceeding.opening], table.slots.isEmpty,
                    let kind = edition.kind(proceeding.opening), let field = kind.field(path: Proceeding.lastDay),
                    let column = kind.factColumns.first(where: { $0.path.field == field.number })
                else { continue }
                let states = proceeding.lastingStates.map(SQLText.string).joined(separator: ", ")
                let select = try connection.statement(
                    """
                    SELECT fact.sender, record.year, record.serial, fact.\(column.quotedName)
                    FROM \(table.name) AS fact JOIN proceeding ON proceeding.record = fact.record
                    JOIN record ON record.at = fact.record
                    WHERE fact.\(column.quotedName) BETWEEN ? AND ? AND proceeding.state IN (\(states))
                    ORDER BY fact.\(column.quotedName), fact.record LIMIT \(limit)
                    """)
                select.bind(Int64(days.lowerBound.number), Int64(days.upperBound.number))
                defer { select.reset() }
                while try select.next() {
                    endings.append(
                        Ending(
                            kind: kind.code, sender: select.text(0),
                            number: Serial(year: UInt16(select.integer(1)), serial: UInt32(select.integer(2))),
                            last: Day(Int32(select.integer(3)))))
                }
            }
            return endings
        }
        return Array(
            endings.sorted { ($0.last, $0.number.packed) < ($1.last, $1.number.packed) }.prefix(limit))
    }

    /// Returns the condition that a proceeding has one of the codes in a parameter. The parameter is `text(of:)`.
    static func isOfCodes(_ parameter: String) -> String {
        "(\(parameter) IS NULL OR instr(\(parameter), ',' || code || ','))"
    }

    static func text(of codes: [String]?) -> String? { codes.map { "," + $0.joined(separator: ",") + "," } }

    /// Number of a proceeding without a last day in the order of the list.
    package static let endless = Int64(Int32.max)
    /// Sort key of the list. SQLite uses an index only for the same expression.
    static let lastDay = "IFNULL(until, \(endless))"

    /// Returns proceedings that are not closed, the most urgent first.
    ///
    /// - Parameters:
    ///   - codes: codes of the proceedings to return; nil for all.
    ///   - day: only proceedings whose last day was before this one; nil for all.
    package func open(
        codes: [String]?, lateOn day: Day?, after place: Place?, limit: Int
    ) throws(StorageError) -> [Line] {
        let wanted: [String?] = codes.map { Array(Set($0)) } ?? [nil]
        let (until, end) = (place?.until ?? .min, day.map { Int64($0.number) } ?? .max)
        // SQLite cannot seek to a pair that contains an expression, so the rest of the cursor's day is read apart.
        let ranges = [
            "\(Self.lastDay) = ?3 AND record > ?4 AND ?3 < ?2 ORDER BY record",
            "\(Self.lastDay) > ?3 AND \(Self.lastDay) < ?2 ORDER BY \(Self.lastDay), record",
        ]
        let lines: [Line] = try store.file.read { connection in
            var lines: [Line] = []
            for code in wanted {
                for range in ranges {
                    lines += try connection.rows(
                        """
                        SELECT record, code, state, until, reminder, forked FROM proceeding
                        WHERE closed = 0 \(code == nil ? "" : "AND code = ?1") AND \(range) LIMIT ?5
                        """, code, end, until, place?.anchor ?? 0, Int64(limit)
                    ) { row in
                        Line(
                            anchor: row.integer(0), proceeding: row.text(1), state: row.text(2),
                            until: row.optionalInteger(3).map { Day(Int32($0)) }, reminder: Int(row.integer(4)),
                            isForked: row.integer(5) != 0)
                    }
                }
            }
            return lines
        }
        func key(_ line: Line) -> (Int32, Int64) { (line.until?.number ?? .max, line.anchor) }
        return Array(lines.sorted { key($0) < key($1) }.prefix(limit))
    }
}
