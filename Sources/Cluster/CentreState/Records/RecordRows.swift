import Law
import Records
import Storage

/// Rows of records, of their later entries and of their provisional numbers.
struct RecordRows {
    let statements: CentreStatements

    /// - Parameter id: id by which the index finds the record.
    func insert(
        _ document: PreparedDocument, id: RecordID, anchor: Int64, territory: String, number: Serial, day: Day
    ) throws {
        let insert = try statements[.insertRecord]
        try insert.run(
            anchor, Int64(bitPattern: id.high), Int64(bitPattern: id.low), document.entry.kind, territory,
            Int64(number.year), Int64(number.serial), Int64(day.number), RecordStatus(document.alone).rawValue)
    }

    /// - Parameters:
    ///   - day: day from which the record counts.
    ///   - territory: territory for which the record counts.
    func update(_ anchor: Int64, status: RecordStatus, day: Day, territory: String) throws {
        let update = try statements[.updateRecord]
        try update.run(status.rawValue, Int64(day.number), territory, anchor)
    }

    /// - Parameter place: number of the record's entries that were applied before.
    func insertAmendment(_ at: LogAddress, of anchor: Int64, number: Serial, place: Int) throws {
        let insert = try statements[.insertAmendment]
        try insert.run(anchor, at.packed, Int64(number.year), Int64(number.serial), Int64(place))
    }

    /// Makes the provisional number of a document lead to its record.
    func insertProvisional(_ document: DocumentEntry, author: AuthorNumber, anchor: Int64) throws {
        let number = try statements[.insertProvisional]
        try number.run(
            Int64(author.number), document.kind, Int64(document.number.year), Int64(document.number.serial), anchor)
    }
}

/// Value of the column `record.state`.
enum RecordStatus: Int64 {
    case accounted = 0
    case cancelled = 1
    /// Only corrections have arrived. The opening has not.
    case awaited = 2

    init(_ record: DescribedRecord?) {
        self = record.map { $0.isCancelled ? .cancelled : $0.isOpened ? .accounted : .awaited } ?? .awaited
    }
}

extension Statement {
    /// Returns the id whose first half is in this column and whose second half is in the next one.
    func recordID(_ column: Int32) -> RecordID {
        RecordID(high: UInt64(bitPattern: integer(column)), low: UInt64(bitPattern: integer(column + 1)))
    }
}
