import Basics

/// Writer of CSV cells.
package enum CSVText {
    /// Returns the text of a cell, in quotes if CSV requires them. A text that a spreadsheet would run as a formula
    /// gets a leading apostrophe. Numbers stay numbers.
    package static func cell(_ text: String) -> String {
        // A `Character` can be more than the sign that a spreadsheet sees: "\r\n" is one.
        let isFormula = text.unicodeScalars.first.map { "=+-@\t\r".unicodeScalars.contains($0) } ?? false
        let text = isFormula && Double(text) == nil ? "'" + text : text
        guard text.utf8.contains(where: { ",\"\n\r;".utf8.contains($0) }) else { return text }
        return "\"" + text.escaping(["\"": "\"\""]) + "\""
    }
}
