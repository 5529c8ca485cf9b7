import Law
import Sheets

/// Columns whose heading looks like the path of a field, such as `my_note`, but names none. The table reader would
/// pass their cells on, and the node would reject only the filled rows. They are left out like other unknown columns.
struct UnknownPaths: Sendable {
    private let headLine: Int
    private let width: Int
    private let firstHeading: String?
    /// Headings with their columns.
    private let columns: [(index: Int, heading: String)]

    /// - Parameter kind: kind of every row; nil if each row names its own.
    init(header: SheetRow, kind: String?, in catalogue: Catalogue) {
        (headLine, width) = (header.line, header.cells.count)
        firstHeading = header.cells.first?.text
        let fields = catalogue.allKinds.filter { kind == nil || $0.code == kind }.flatMap(\.fields)
        let paths = Set(fields.map(\.path))
        let labels = (fields + fields.flatMap(\.members)).map(\.labels.en)
        let names = Set((labels + paths).map(Self.words))
        columns = header.cells.enumerated().compactMap { index, cell -> (index: Int, heading: String)? in
            let heading = cell.text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
            let isPath = heading.allSatisfy { $0.isASCII && ($0.isLowercase || $0.isNumber || "_.".contains($0)) }
            // A group can be one cell with JSON, and the node judges the members of a set.
            guard isPath, !Self.words(heading).isEmpty, heading.contains(where: { "_.".contains($0) }),
                !names.contains(Self.words(heading)),
                !paths.contains(where: { $0.hasPrefix(heading + ".") || heading.hasPrefix($0 + ".") })
            else { return nil }
            return (index, heading)
        }
    }

    private static func words(_ name: String) -> String {
        name.lowercased().split { !$0.isLetter && !$0.isNumber }.joined(separator: " ")
    }

    var headings: [String] { columns.map(\.heading) }

    /// Empties the cells of these columns. Returns true if a visible row had content there.
    ///
    /// - Parameter isOfText: true for a text file, where a row of another width has its cells in other columns.
    func clear(_ row: inout SheetRow, isOfText: Bool) -> Bool {
        guard row.line > headLine, !isOfText || row.cells.count == width else { return false }
        let isHeader = row.cells.first?.text == firstHeading
        var wasFilled = false
        for (index, heading) in columns where index < row.cells.count {
            let text = row.cells[index].text
            // A repeated header must stay recognisable.
            guard !text.allSatisfy(\.isWhitespace), text != heading || !isHeader else { continue }
            row.cells[index] = SheetCell("")
            wasFilled = true
        }
        return wasFilled && !row.isHidden
    }
}
