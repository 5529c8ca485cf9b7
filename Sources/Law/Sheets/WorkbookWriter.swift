import CZlib

/// Writes workbooks (.xlsx, ECMA-376). Unlike CSV, spreadsheets read them in the same way in every system language.
///
/// An instance collects a plain table below one row of headings. `bytes(of:)` writes sheets with their own layout.
package struct WorkbookWriter {
    package enum Cell: Hashable, Sendable {
        /// Text, even if it begins like a number or a formula.
        case text(String)
        /// Number: digits with an optional sign and point.
        case number(String)

        package var text: String {
            switch self {
            case .text(let text), .number(let text): text
            }
        }
    }

    /// Columns that people fill in, each with the texts that its list offers. Empty for a table that is only read.
    package var textColumns: [[String]] = []
    /// Number of the first columns whose headings are shaded; nil for all.
    package var shadedColumns: Int?

    private var rows: [[Cell]] = []

    /// Sheet with the texts of the lists. No menu of a spreadsheet shows it.
    static let lists = "lists"

    package init() {}

    package mutating func add(_ row: [Cell]) { rows.append(row) }

    /// Returns the file of the plain table.
    package func bytes(sheet name: String) -> [UInt8] { Self.bytes(of: [sheet(named: name)]) }

    /// Returns the plain table. A column is as wide as its values, and its heading wraps.
    package func sheet(named name: String) -> WrittenSheet {
        var sheet = WrittenSheet(name: name)
        sheet.columns = (0..<(rows.map(\.count).max() ?? 0)).map { column in
            let lengths = rows.map { column < $0.count ? $0[column].text.count : 0 }
            let width = max(min(lengths[0], 24), lengths.dropFirst().max() ?? 0, 8) + 2
            return .init(width: min(width, 60), choices: column < textColumns.count ? textColumns[column] : nil)
        }
        sheet.rows = rows.enumerated().map { row, cells in
            WrittenSheet.Row(
                cells.enumerated().map { column, cell in
                    var format = WrittenSheet.Format()
                    format.keepsText = !textColumns.isEmpty
                    format.hasBorders = row == 0 || textColumns.isEmpty
                    (format.isBold, format.wraps) = (row == 0, row == 0)
                    format.isShaded = row == 0 && column < shadedColumns ?? .max
                    if case .number = cell { (format.alignment, format.keepsText) = (.right, false) }
                    return WrittenSheet.Cell(cell, format)
                })
        }
        (sheet.repeatedRows, sheet.frozenRows, sheet.isLandscape) = (0..<min(1, rows.count), 1, true)
        sheet.fitsWidth = sheet.columns.reduce(0) { $0 + $1.width } < 250
        return sheet
    }

    /// Returns the file of some sheets. Equal sheets give equal bytes.
    package static func bytes(of sheets: [WrittenSheet]) -> [UInt8] {
        var parts = WorkbookParts(sheets)
        var file = StoredZip()
        for (name, markup) in parts.all() { file.add(name, markup) }
        return file.finished()
    }
}

/// A zip file of uncompressed parts (PKWARE's APPNOTE, 4.3). Parts have no time, so equal parts give equal bytes.
private struct StoredZip {
    private var bytes: [UInt8] = []
    private var directory: [UInt8] = []
    private var count = 0

    mutating func add(_ name: String, _ markup: String) {
        let part = Array("<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n\(markup)".utf8)
        let checksum = part.withUnsafeBufferPointer { crc32_z(0, $0.baseAddress, $0.count) }
        let offset = bytes.count
        // Version 2.0, no flags, stored, 1 January 1980.
        var head = Self.little([(20, 2), (0, 2), (0, 2), (0, 2), (0x21, 2)])
        head += Self.little([(Int(checksum), 4), (part.count, 4), (part.count, 4), (name.utf8.count, 2), (0, 2)])
        bytes += [0x50, 0x4B, 3, 4] + head + Array(name.utf8) + part
        directory += [0x50, 0x4B, 1, 2, 20, 0] + head
        directory += Self.little([(0, 2), (0, 2), (0, 2), (0, 4), (offset, 4)]) + Array(name.utf8)
        count += 1
    }

    func finished() -> [UInt8] {
        bytes + directory + [0x50, 0x4B, 5, 6]
            + Self.little([(0, 2), (0, 2), (count, 2), (count, 2), (directory.count, 4), (bytes.count, 4), (0, 2)])
    }

    private static func little(_ numbers: [(value: Int, width: Int)]) -> [UInt8] {
        numbers.flatMap { number in (0..<number.width).map { UInt8(truncatingIfNeeded: number.value >> (8 * $0)) } }
    }
}
