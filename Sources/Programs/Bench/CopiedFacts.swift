import Foundation
import Law
import Storage
import Terminal

/// Facts in the store of a stopped centre. Copies of them stand for millions of cards, which would take an hour to
/// register.
struct CopiedFacts {
    let store: String
    let edition: Edition
    /// Folder for the files that other stores load.
    let folder: String

    /// Years over which the copies are spread, before the year of the real cards.
    static let years = 5
    /// Numbers of subjects that stay free for cards that arrive later.
    private static let freeSubjects = 100_000

    /// Adds copies of all facts. Each copy has its own cases, references and persons, a territory and a year.
    ///
    /// The centre has accounted all cards today. They move to the days of their documents, to fill past months.
    func multiply(by times: Int) throws {
        let territories = edition.regions.map(\.code).sorted().prefix(ManyBench.territories)
        try withStore { connection in
            let subjects = try connection.row("SELECT coalesce(max(number), 0) FROM given.subject") { $0.integer(0) }
            for kind in edition.kinds {
                let table = PlanQueries.table(of: kind.code)
                let names = try connection.texts("SELECT name FROM pragma_table_info('\(table)', 'given')")
                try connection.execute("UPDATE given.\(table) SET day = coalesce(f_doc_date, day)")
                try connection.execute("CREATE TABLE original AS SELECT * FROM given.\(table)")
                for copy in 1..<max(1, times) {
                    let territory = territories[copy / Self.years % territories.count]
                    let firstSubject = Self.freeSubjects + copy * Int(subjects ?? 0)
                    let values = names.map { value(of: $0, kind, copy, territory, firstSubject) }
                    try connection.execute(
                        "INSERT INTO given.\(table) SELECT \(values.joined(separator: ", ")) FROM original")
                }
                try connection.execute("DROP TABLE original")
            }
        }
    }

    private func value(of name: String, _ kind: CardKind, _ copy: Int, _ territory: String, _ subject: Int) -> String {
        let quoted = SQLText.name(name)
        let column = kind.factColumns.first { "f_" + $0.name == name }
        var isName = name == "name" || column?.hasWrittenNumber == true
        if let column, case .reference? = kind.field(column.path.field)?.type { isName = true }
        if isName { return "\(quoted) || '-\(copy)'" }
        if name == "day" || column?.storage == .day { return "\(quoted) - \(365 * (copy % Self.years))" }
        if name.hasPrefix("subject_") { return "\(quoted) + \(subject)" }
        if name == "territory" { return SQLText.string(territory) }
        // The bits from 40 on are the author, so each copy is the log of another one.
        return name == "record" ? "record + \((1000 + copy) << 40)" : quoted
    }

    /// Writes columns of a kind to a file with tabs, in the order of days. Subjects are replaced by their persons.
    ///
    /// - Returns: path of the file.
    func export(_ kind: String, columns: [String]) throws -> String {
        let table = PlanQueries.table(of: kind)
        let path = "\(folder)/\(table).tsv"
        _ = FileManager.default.createFile(atPath: path, contents: nil)
        let file = try FileHandle(forWritingTo: URL(fileURLWithPath: path))
        defer { try? file.close() }
        try withStore { connection in
            let names = try connection.texts("SELECT name FROM pragma_table_info('\(table)', 'given')")
            let cells = columns.map { name in
                if !names.contains(name) { return "''" }
                let person =
                    name.hasPrefix("subject_") ? "(SELECT person FROM given.subject WHERE number = \(name)), " : ""
                return "coalesce(\(person)\(SQLText.name(name)), '')"
            }
            let line = "'' || " + cells.joined(separator: " || char(9) || ") + " || char(10)"
            let rows = try connection.statement("SELECT \(line) FROM given.\(table) ORDER BY day")
            var lines: [UInt8] = []
            while try rows.next() {
                lines += rows.text(0).utf8
                guard lines.count > 1 << 20 else { continue }
                try file.write(contentsOf: lines)
                lines.removeAll(keepingCapacity: true)
            }
            try file.write(contentsOf: lines)
        }
        return path
    }

    /// Works on the store under the name `given`, in one transaction.
    private func withStore(_ work: (Connection) throws -> Void) throws {
        let path = folder + "/copies.sqlite"
        defer { ScratchStore.remove(path) }
        let file = try ScratchStore.open(path)
        try file.transaction { connection in
            try connection.execute("ATTACH \(SQLText.string(store)) AS given")
            try work(connection)
        }
        try file.close()
    }
}
