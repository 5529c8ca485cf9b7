package import Law
package import Sheets

/// Order of day and month in the columns of a table. A date such as `07/12/2026` has the order of the other dates in
/// its column. Each sheet has its own columns.
package struct ColumnDays: Sendable {
    private struct Name: Hashable {
        var sheet: String?
        var path: String
    }

    private struct Column {
        /// Orders of the dates that can have only one.
        var orders: Set<Spelling.Order> = []
        /// The first date that can have both orders.
        var doubtful: (text: String, place: FilePosition)?
    }

    private var columns: [Name: Column] = [:]

    package mutating func note(_ text: String, of path: String, at place: FilePosition) {
        let name = Name(sheet: place.sheet, path: path)
        if let order = Spelling.order(in: text) {
            columns[name, default: Column()].orders.insert(order)
        } else if columns[name]?.doubtful == nil, Spelling.settled(text, by: .dayFirst) != text {
            columns[name, default: Column()].doubtful = (text, place)
        }
    }

    package mutating func add(_ other: ColumnDays) {
        for (name, column) in other.columns {
            columns[name, default: Column()].orders.formUnion(column.orders)
            if columns[name]?.doubtful == nil { columns[name]?.doubtful = column.doubtful }
        }
    }

    /// The order of each column with doubtful dates whose other dates have one order, by sheet and path.
    package var decided: [String?: [String: Spelling.Order]] {
        var decided: [String?: [String: Spelling.Order]] = [:]
        for (name, column) in columns where column.doubtful != nil && column.orders.count == 1 {
            decided[name.sheet, default: [:]][name.path] = column.orders.first
        }
        return decided
    }

    /// Says how the doubtful dates are read, and which columns decide nothing.
    package var remarks: TableRemarks {
        var remarks = TableRemarks()
        let sorted = columns.sorted { ($0.key.sheet ?? "", $0.key.path) < ($1.key.sheet ?? "", $1.key.path) }
        for (name, column) in sorted {
            guard let (text, place) = column.doubtful, let order = column.orders.first else { continue }
            if column.orders.count > 1 {
                remarks.note(.mixedDays(text, path: name.path), at: place)
            } else if let day = Day(written: Spelling.settled(text, by: order)) {
                remarks.note(.day(text, day), at: place)
            }
        }
        return remarks
    }
}
