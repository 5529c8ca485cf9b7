import Law
import Storage

/// Column of a fact table, as a count uses it.
struct FactCell: Hashable {
    enum Source: Hashable {
        case day, isLate, territory, sender, name
        case subject(UInt16)
        case column(FactColumn)
    }

    var source: Source
    /// True if the codes must equal those of other columns, as in a join. Other columns have codes of their own, which
    /// are small.
    var isKey = false

    init(_ source: Source, isKey: Bool = false) {
        self.source = source
        self.isKey = isKey
    }

    var form: ValueCodes.Form {
        switch source {
        case .day, .isLate, .subject: .integer
        case .territory, .sender, .name: .text
        case .column(let column): column.isNumber ? .integer : column.storage == .textSet && !isKey ? .set : .text
        }
    }

    var isSubject: Bool { if case .subject = source { true } else { false } }

    /// Non-nil for a derived column, which is in `OffenceColumns` and in no table or file.
    var offence: OffenceColumn? { if case .column(let column) = source { column.offence } else { nil } }

    /// Returns the SQL for the value. Without the table's alias, SQLite would take an unknown name for a text.
    func expression(in table: FactTable) -> String {
        switch source {
        case .day: "fact.day"
        case .isLate: "fact.is_late"
        case .territory: "fact.territory"
        case .sender: "fact.sender"
        case .name: "fact.name"
        case .subject(let slot): table.slots.contains(slot) ? "fact.subject_\(slot)" : "NULL"
        case .column(let column):
            column.clockRegion == nil ? "fact." + column.quotedName : Self.localDay(of: column, in: table)
        }
    }

    /// Returns the SQL for `RegionTime.day`. The shift by a million days rounds moments before 1970 down, too.
    private static func localDay(of column: FactColumn, in table: FactTable) -> String {
        let moment = "fact." + column.quotedName
        let region = table.columns.first { $0.name == column.clockRegion }.map { "fact." + $0.quotedName } ?? "NULL"
        let west = RegionTime.west.sorted().map(SQLText.string).joined(separator: ", ")
        let isAhead = """
            \(moment) < \(RegionTime.changeOfCountry) AND \(region) NOT IN (\(west))
            AND (\(region) <> \(SQLText.string(RegionTime.kyzylorda)) OR \(moment) < \(RegionTime.changeOfKyzylorda))
            """
        return "(\(moment) + (iif(\(isAhead), 6, 5) + 24000000) * 3600000) / 86400000 - 1000000"
    }
}

/// Loaded columns of one fact table. A record keeps its row. The row of a record that no longer counts is empty in all
/// columns, also in that of the accounting day, which every count tests.
final class TableColumns {
    /// Differs each time that a table is loaded anew, with other rows.
    let number: Int
    /// Anchor of each row.
    private(set) var records: [Int64] = []
    var columns: [FactCell: CodeColumn] = [:]
    /// Records whose rows have changed since they were read.
    var stale: Set<Int64> = []
    /// Number of the first rows, whose anchors ascend. `later` has the rows after them.
    private var sorted = 0
    private var later: [Int64: UInt32] = [:]

    /// Number of times that changed rows were read again.
    private var refreshes = 0

    init(number: Int) { self.number = number }

    /// A value that differs whenever the rows do.
    struct Revision: Equatable {
        var number: Int
        var refreshes: Int
        var rows: Int
    }

    var revision: Revision { Revision(number: number, refreshes: refreshes, rows: records.count) }

    /// Above this number of changed rows, reading a table once takes less time than a search for each of them.
    static func staleLimit(rows: Int) -> Int { max(4_096, rows / 4) }

    /// Bytes without those of the columns' values.
    var bytes: Int {
        8 * records.capacity + 16 * later.capacity + 11 * stale.capacity + columns.values.reduce(0) { $0 + $1.bytes }
    }

    /// Reads further columns for all rows, in one pass over the table.
    func load(_ new: [FactCell: CodeColumn], of table: FactTable, _ source: FactSource, _ connection: Connection) throws
    {
        if let chosen = source.records {
            try read(chosen[table.kind] ?? [], into: new, table, connection)
            return add(new)
        }
        let (list, loaded) = Self.selection(of: new, in: table)
        let rows = try source.statement(
            "SELECT \(list) FROM \(source.rows(table)) AS fact ORDER BY fact.record", connection)
        defer { rows.reset() }
        var row = -1
        while try rows.next() {
            row = self.row(of: rows.integer(0), after: row)
            Self.read(rows, into: loaded, at: row)
        }
        add(new)
    }

    /// Reads further columns from their files, as far as these are valid.
    ///
    /// - Returns: number of records that have changed since the files were saved.
    func restore(
        _ new: [FactCell: CodeColumn], of table: FactTable, from files: ColumnFiles, _ connection: Connection
    ) throws -> Int {
        guard let (saved, changed) = try files.rows(of: table) else { return 0 }
        var row = -1
        let order = saved.anchors.map {
            row = self.row(of: $0, after: row)
            return row
        }
        let restored = try new.filter { cell, column in
            guard let bytes = try files.column(cell, of: table, saved) else { return false }
            ColumnEncoding.read(bytes, into: column, order, rows: records.count)
            return true
        }
        if !restored.isEmpty { try read(changed, into: restored, table, connection) }
        add(restored)
        return changed.count
    }

    private func row(of anchor: Int64, after last: Int) -> Int {
        last + 1 < records.count && records[last + 1] == anchor ? last + 1 : find(anchor) ?? append(anchor)
    }

    private func add(_ new: [FactCell: CodeColumn]) {
        columns.merge(new) { $1 }
        for column in columns.values { column.reserve(records.count) }
    }

    /// Reads the stale rows again.
    func refresh(_ table: FactTable, _ connection: Connection) throws {
        guard !stale.isEmpty else { return }
        refreshes += 1
        try read(stale.sorted(), into: columns, table, connection)
        stale = []
    }

    private func read(
        _ anchors: [Int64], into columns: [FactCell: CodeColumn], _ table: FactTable, _ connection: Connection
    ) throws {
        let (list, loaded) = Self.selection(of: columns, in: table)
        let select = try connection.statement("SELECT \(list) FROM \(table.name) AS fact WHERE fact.record = ?")
        for anchor in anchors {
            select.bind(anchor)
            defer { select.reset() }
            if try select.next() {
                Self.read(select, into: loaded, at: find(anchor) ?? append(anchor))
            } else if let row = find(anchor) {
                for column in loaded { column.set(0, at: row) }
            }
        }
    }

    /// Returns the list of a `SELECT` with the anchor, and the columns in its order. The order is fixed, because a
    /// connection keeps a statement for each text.
    private static func selection(of columns: [FactCell: CodeColumn], in table: FactTable) -> (String, [CodeColumn]) {
        let sorted = columns.map { (text: $0.key.expression(in: table), column: $0.value) }.sorted { $0.text < $1.text }
        return ((["fact.record"] + sorted.map(\.text)).joined(separator: ", "), sorted.map(\.column))
    }

    private static func read(_ select: Statement, into columns: [CodeColumn], at row: Int) {
        var place: Int32 = 0
        for column in columns {
            place += 1
            let values = column.values
            if select.isNull(place) {
                column.set(0, at: row)
            } else if values.form == .integer {
                column.set(values.insert(select.integer(place)), at: row)
            } else {
                column.set(select.withBytes(place) { values.insert($0) }, at: row)
            }
        }
    }

    func find(_ anchor: Int64) -> Int? {
        guard sorted > 0, anchor <= records[sorted - 1] else { return later[anchor].map { Int($0) } }
        var (low, high) = (0, sorted - 1)
        while low < high {
            let middle = (low + high) / 2
            if records[middle] < anchor { low = middle + 1 } else { high = middle }
        }
        return records[low] == anchor ? low : later[anchor].map { Int($0) }
    }

    private func append(_ anchor: Int64) -> Int {
        if sorted == records.count, anchor > records.last ?? .min {
            sorted += 1
        } else {
            later[anchor] = UInt32(records.count)
        }
        records.append(anchor)
        return records.count - 1
    }
}

/// Subjects in the loaded columns, and the persons that they belong to.
final class PersonCodes {
    let subjects = ValueCodes(.integer)
    /// Code of the person for each code of a subject; 0 for a subject that is a person of its own.
    private let persons: CodeColumn

    init(_ source: FactSource, _ connection: Connection) throws {
        persons = CodeColumn(subjects)
        let rows = try source.statement(
            "SELECT number, person FROM \(source.subjects) WHERE person <> number", connection)
        defer { rows.reset() }
        while try rows.next() { set(rows.integer(1), of: rows.integer(0)) }
    }

    var bytes: Int { persons.bytes }

    /// Reads the person of a subject again.
    func refresh(_ subject: Int64, _ connection: Connection) throws {
        let person = try connection.row("SELECT person FROM subject WHERE number = ?", subject) { $0.integer(0) }
        set(person ?? subject, of: subject)
    }

    private func set(_ person: Int64, of subject: Int64) {
        persons.set(subjects.insert(person), at: subjects.insert(subject))
    }

    /// Returns a column with the person in place of each subject.
    func persons(in column: CodeColumn, rows: Int) -> CodeColumn {
        persons.reserve(subjects.count)
        let (own, joined) = (column.codes, persons.codes)
        return CodeColumn(subjects, rows: rows) { row in
            let person = joined[own[row]]
            return person == 0 ? own[row] : person
        }
    }
}
