package import Law
import Storage

/// Fact table of a card kind. The catalogue defines its columns.
package struct FactTable: Sendable {
    /// Name in the store (`SchemaNames`).
    let name: String
    /// Name in the databases of analysts.
    package let feedName: String
    package let kind: String
    /// Slots of the kind's persons and entities: `subject_1`, …
    package let slots: [UInt16]
    /// Columns of all editions, without duplicates, in the order of their first appearance.
    package let columns: [FactColumn]
    /// True at the place of each column with numbers of cases, acts or registrations.
    let haveNumbers: [Bool]
    /// Columns and parameters of the statement that inserts a record's row. Parameters: record, day, territory, sender,
    /// name, is_late, subjects, facts.
    let row: String
    /// Query with the parameters of `row`. It returns 1 if the record's row has these values.
    let comparison: String
    /// Quoted columns with a day on which a storage term starts, in any edition.
    let termColumns: [String]

    /// Number of the low address bits that an index of term days omits. The index is sorted by spans of the logs, and
    /// then by day, so a list in record order seeks once in each span.
    static let spanBits = 14

    private init(kind: String, catalogue: Catalogue) {
        let editions = catalogue.editions.compactMap { $0.kind(kind) }
        var starts: Set<String> = []
        for edition in catalogue.editions {
            for term in edition.storage.terms where term.kind == kind {
                let column = edition.kind(kind)?.factColumns.first { $0.path.field == term.start }
                if let column { starts.insert(column.quotedName) }
            }
        }
        termColumns = starts.sorted()
        self.kind = kind
        name = SchemaNames.table(of: kind)
        feedName = SchemaNames.readableTable(of: kind)
        var slots: Set<UInt16> = []
        var columns: [FactColumn] = []
        for edition in editions {
            for field in edition.fields {
                if case .person(let slot) = field.placement { slots.insert(slot) }
            }
            for column in edition.factColumns where !columns.contains(where: { $0.isSame(as: column) }) {
                columns.append(column)
            }
        }
        self.slots = slots.sorted()
        self.columns = columns
        haveNumbers = columns.map(\.hasWrittenNumber)
        // Every transaction needs this text, so it is built once.
        let names =
            ["record"] + Self.common.map(\.name) + self.slots.map { "subject_\($0)" }
            + columns.map(\.quotedName)
        let marks = names.map { _ in "?" }.joined(separator: ", ")
        row = "(\(names.joined(separator: ", "))) VALUES(\(marks))"
        comparison = "SELECT (\(names.joined(separator: ", "))) IS (\(marks)) FROM \(name) WHERE record = ?1"
    }

    static func all(of catalogue: Catalogue) -> [FactTable] {
        var codes: [String] = []
        for edition in catalogue.editions {
            for kind in edition.kinds where !codes.contains(kind.code) { codes.append(kind.code) }
        }
        return codes.map { FactTable(kind: $0, catalogue: catalogue) }
    }

    /// Returns the position of a fact column among those of all editions; nil if the table does not have it.
    ///
    /// - Parameter place: the column's position in its own edition, which is nearly always the same.
    func position(of column: FactColumn, near place: Int) -> Int? {
        if place < columns.count, columns[place].name == column.name { return place }
        return columns.firstIndex { $0.name == column.name }
    }

    /// Columns of all fact tables: the accounting day, the territory, the sender with its name, and whether the
    /// document was late (V006).
    private static let common: [(name: String, type: String)] = [
        ("day", "INTEGER NOT NULL"), ("territory", "TEXT NOT NULL"), ("sender", "TEXT NOT NULL"),
        ("name", "TEXT NOT NULL"), ("is_late", "INTEGER NOT NULL"),
    ]

    /// Columns with their SQL declarations.
    private var wanted: [(name: String, declaration: String)] {
        var wanted = [(name: "record", declaration: "record INTEGER PRIMARY KEY")]
        for (name, type) in Self.common { wanted.append((name, name + " " + type)) }
        for slot in slots { wanted.append(("subject_\(slot)", "subject_\(slot) INTEGER")) }
        for column in columns {
            wanted.append((column.columnName, column.quotedName + (column.isNumber ? " INTEGER" : " TEXT")))
        }
        return wanted
    }

    /// Greatest number of columns that SQLite allows.
    private static let columnsMost = 2_000

    /// True if SQLite can create this table. An edition with more columns is refused when it is applied.
    var isPossible: Bool { wanted.count <= Self.columnsMost }

    /// True if SQLite can also create the table of earlier facts, which has two more columns.
    var hasRoomForPast: Bool { wanted.count + 2 <= Self.columnsMost }

    /// Creates the table, or adds the columns of a newer edition.
    func make(in connection: Connection, set: TableSet = .present) throws {
        if try !addColumns(to: set.name(name), in: connection) {
            try create(as: set.name(name), in: connection)
        } else if set == .present, try hasPast(connection) {
            _ = try addColumns(to: pastName, in: connection)
        }
    }

    /// Adds the columns that a table lacks. Returns false if there is no such table.
    private func addColumns(to table: String, in connection: Connection) throws -> Bool {
        var have: Set<String> = []
        let info = try connection.statement("SELECT name FROM pragma_table_info('\(table)')")
        while try info.next() { have.insert(info.text(0).asciiLowercased) }
        guard !have.isEmpty else { return false }
        for column in wanted where !have.contains(column.name.asciiLowercased) {
            try connection.execute("ALTER TABLE \(table) ADD COLUMN \(column.declaration)")
        }
        return true
    }

    private func create(as table: String, in connection: Connection) throws {
        try connection.execute("CREATE TABLE \(table)(\(wanted.map(\.declaration).joined(separator: ", ")))")
        try makeIndexes(of: table, in: connection)
    }

    /// Indexes: the end of the name, and the text after the name of the table.
    private var indexes: [(suffix: String, text: String)] {
        // A single index serves every filter of late cards, because each index of each kind slows down a start.
        let late = "(sender, territory, record, is_late) WHERE is_late = 1"
        return [("day", "(day)"), ("late", late)] + termColumns.map { ("day", "(record >> \(Self.spanBits), \($0))") }
    }

    /// Creates the indexes that the table lacks. An index keeps its name when its table takes the place of another one,
    /// so names do not tell what a table has.
    func makeIndexes(in connection: Connection, set: TableSet = .present) throws {
        try makeIndexes(of: set.name(name), in: connection)
    }

    private func makeIndexes(of table: String, in connection: Connection) throws {
        var have: Set<String> = []
        let known = try connection.statement(
            "SELECT substr(sql, instr(sql, '(')) FROM sqlite_schema WHERE type = 'index' AND tbl_name = ?")
        known.bind(table)
        while try known.next() { have.insert(known.text(0)) }
        known.reset()
        for index in indexes where !have.contains(index.text) {
            let free = try SchemaNames.freeIndex("\(table)_\(index.suffix)", in: connection)
            try connection.execute("CREATE INDEX \(free) ON \(table)\(index.text)")
        }
    }

    // MARK: Earlier facts

    /// Name of the table with the rows that later proposals have replaced (`PastRows`).
    var pastName: String { "past_" + name }

    /// Columns of both tables, apart from their keys.
    var valueColumns: [String] {
        Self.common.map(\.name) + slots.map { "subject_\($0)" } + columns.map(\.quotedName)
    }

    /// False until a row of this kind is replaced. Most kinds never need the table, and each one slows down a start.
    func hasPast(_ connection: Connection) throws -> Bool {
        try connection.holds("SELECT 1 FROM pragma_table_info(?)", pastName)
    }

    /// Creates the table of earlier facts. `until` is the proposal that has replaced the row, and `number` the record's
    /// confirmed number, which stays if an official joins the record to another one.
    func createPast(in connection: Connection) throws {
        let common = Self.common.map { "\($0.name) \($0.type.replacing(" NOT NULL", with: ""))" }
        let others = wanted.dropFirst(1 + common.count).map(\.declaration)
        try connection.execute(
            """
            CREATE TABLE \(pastName)(record INTEGER NOT NULL, until INTEGER NOT NULL, number INTEGER,
                \((common + others).joined(separator: ", ")), PRIMARY KEY(record, until)) WITHOUT ROWID
            """)
    }
}

extension FactColumn {
    fileprivate var columnName: String { "f_" + name }

    /// Name of the column, quoted for SQL. A field's path may contain any character.
    var quotedName: String { SQLText.name(columnName) }

    /// SQLite ignores letter case in column names.
    fileprivate func isSame(as other: FactColumn) -> Bool {
        name.utf8.count == other.name.utf8.count && name.asciiLowercased == other.name.asciiLowercased
    }

    var isNumber: Bool {
        switch storage {
        case .integer, .decimal, .day: true
        case .text, .textSet: false
        }
    }
}

extension String {
    fileprivate var asciiLowercased: String {
        String(decoding: utf8.map { (65...90).contains($0) ? $0 + 32 : $0 }, as: UTF8.self)
    }
}
