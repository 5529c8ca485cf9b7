package import Law

/// A counted section.
package struct SectionTable: Sendable {
    package struct Row: Hashable, Sendable {
        package var code: String
        package var labels: Labels
        /// The number of rows above this one that contain it.
        package var depth: Int
        /// The name of the optional field on which the row rests.
        package var optionalField: Labels?
    }

    /// The meaning of a number in a cell or a whole column.
    enum Role: Hashable, Sendable {
        case figure
        /// Cards that should state an optional field. The figure is unknown if none of them does.
        case candidates
        /// Cards that omit the optional field.
        case unstated
    }

    private struct Place: Hashable, Sendable {
        /// Nil for the whole column.
        var row: Int?
        var column: Int
        var role: Role
    }

    package let section: FormSection
    package let rows: [Row]
    /// The name of the optional field on which each column rests.
    package let optionalFields: [Labels?]
    private var byTerritory: [String: [Place: Int64]] = [:]

    init(section: FormSection, rows: [Row], optionalFields: [Labels?]) {
        self.section = section
        self.rows = rows
        self.optionalFields = optionalFields
    }

    mutating func add(_ value: Int64, as role: Role, row: Int?, _ column: Int, in territory: String) {
        byTerritory[territory, default: [:]][Place(row: row, column: column, role: role), default: 0] += value
    }

    /// Returns the figures by row and column; nil where the cards cannot give one.
    ///
    /// - Parameter territory: nil for the nation.
    package func values(in territory: String?) -> [[Int64?]] {
        let counts = counts(in: territory)
        func isUnknown(row: Int?, _ column: Int) -> Bool {
            let candidates = counts[Place(row: row, column: column, role: .candidates)] ?? 0
            return candidates > 0 && candidates == counts[Place(row: row, column: column, role: .unstated)]
        }
        let isCounted = section.columns.enumerated().map { !$1.sources.isEmpty && !isUnknown(row: nil, $0) }
        return rows.indices.map { row in
            isCounted.indices.map { column -> Int64? in
                guard isCounted[column], !isUnknown(row: row, column) else { return nil }
                return counts[Place(row: row, column: column, role: .figure)] ?? 0
            }
        }
    }

    /// Returns the numbers of cards that omit an optional field: that of each column, and that of each row by column.
    package func unstated(in territory: String?) -> (columns: [Int64], rows: [[Int64]]) {
        let counts = counts(in: territory)
        func line(_ row: Int?) -> [Int64] {
            section.columns.indices.map { counts[Place(row: row, column: $0, role: .unstated)] ?? 0 }
        }
        return (line(nil), rows.indices.map { line($0) })
    }

    private func counts(in territory: String?) -> [Place: Int64] {
        if let territory { return byTerritory[territory] ?? [:] }
        return byTerritory.values.reduce(into: [:]) { $0.merge($1, uniquingKeysWith: +) }
    }

    /// A line for each figure that is not zero, in ascending order. Equal lines mean equal figures in all territories.
    package var lines: [String] {
        byTerritory.flatMap { territory, counts in
            counts.compactMap { place, count -> String? in
                guard let row = place.row, place.role == .figure, count != 0 else { return nil }
                return "\(territory) \(rows[row].code) \(section.columns[place.column].number) \(count)\n"
            }
        }.sorted()
    }
}
