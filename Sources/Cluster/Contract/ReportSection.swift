package import Law

/// Section of a form: a table of one territory or of the whole country, such as offences by chapter and article.
package struct ReportSection: PlainAnswer {
    package struct Column: PlainAnswer {
        /// Number of the column in the official form.
        package var number: Int64
        package var label: String
        /// Facts that the cards lack to count the column. Absent if the column is counted.
        @OptionalMember package var lacks: String?
        /// Cards that are missing according to other cards. The column's values are then incomplete.
        @OptionalMember package var missingCards: [CardCount] = []
        /// Unit of the column. Absent for that of the section.
        @OptionalMember package var unit: String? = nil
        /// Label of the optional card field on which the column rests.
        @OptionalMember package var unstatedField: String? = nil
        /// Number of cards that do not state this field. If no card states it, the values can be null.
        @OptionalMember package var unstated: Int64 = 0

        package init(number: Int64, label: String, lacks: String?) {
            self.number = number
            self.label = label
            self.lacks = lacks
        }
    }

    package struct Row: PlainAnswer {
        package var code: String
        package var label: String
        /// Number of rows above this one that contain it: 1 for an article under its chapter.
        package var depth: Int64
        /// A figure for each column; null if it is unknown.
        package var values: [Int64?]
        /// Label of the optional card field on which the row rests.
        @OptionalMember package var unstatedField: String? = nil
        /// Number of cards in each column that do not state this field. Absent if all cards state it.
        @OptionalMember package var unstated: [Int64] = []

        package init(code: String, label: String, depth: Int64, values: [Int64?]) {
            self.code = code
            self.label = label
            self.depth = depth
            self.values = values
        }
    }

    package var code: String
    package var name: String
    package var unit: String
    /// Code of the territory, or `KZ` for the whole country.
    package var territory: String
    package var columns: [Column]
    package var rows: [Row]

    package init(code: String, name: String, unit: String, territory: String, columns: [Column], rows: [Row]) {
        self.code = code
        self.name = name
        self.unit = unit
        self.territory = territory
        self.columns = columns
        self.rows = rows
    }
}

extension ReportSection {
    /// Returns the rows for people. Rows that rest on an optional field are followed by a row without a code, which
    /// counts the cards that do not state the field.
    package func printedRows(in language: Language) -> [Row] {
        rows.indices.flatMap { place -> [Row] in
            let row = rows[place]
            guard endsUnstatedRun(at: place) else { return [row] }
            let label = Self.unstatedWords(row.unstatedField)[language]
            return [row, Row(code: "", label: label, depth: max(row.depth, 1), values: row.unstated.map { $0 })]
        }
    }

    /// Returns true for the last of adjacent rows that lack the same cards, so that these cards are stated once.
    func endsUnstatedRun(at place: Int) -> Bool {
        let (row, next) = (rows[place], rows.dropFirst(place + 1).first)
        return !row.unstated.isEmpty && next.map(row.lacksSameCards) != true
    }

    fileprivate static func unstatedWords(_ field: String?) -> Labels {
        let name = field ?? ""
        return Labels(
            en: "Cards that do not state “\(name)”", kk: "«\(name)» көрсетілмеген карточкалар",
            ru: "Карточки без поля «\(name)»")
    }
}

extension ReportSection.Row {
    func lacksSameCards(as other: Self) -> Bool { unstated == other.unstated && unstatedField == other.unstatedField }
}

extension ReportSection.Column {
    /// Returns the number of cards that do not state the column's field, in words; nil if there are none.
    package func unstatedNote(in language: Language) -> String? {
        unstated == 0 ? nil : ReportSection.unstatedWords(unstatedField)[language] + ": \(unstated)"
    }
}
