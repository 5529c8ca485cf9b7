/// HTML text. Interpolated texts are escaped, so the text of users always stays text.
///
///     let row: HTML = "<td>\(record.number)</td>"
package struct HTML: Hashable, Sendable, ExpressibleByStringInterpolation {
    package private(set) var text: String

    package init(stringLiteral text: String) { self.text = text }
    package init(stringInterpolation: StringInterpolation) { text = stringInterpolation.text }

    package static let empty: HTML = ""

    package var isEmpty: Bool { text.isEmpty }

    package static func + (left: HTML, right: HTML) -> HTML { "\(left)\(right)" }
    package static func += (left: inout HTML, right: HTML) { left.text += right.text }

    package struct StringInterpolation: StringInterpolationProtocol {
        fileprivate var text = ""

        package init(literalCapacity: Int, interpolationCount: Int) { text.reserveCapacity(literalCapacity * 2) }

        package mutating func appendLiteral(_ literal: String) { text += literal }

        /// Appends a text, in an element or in an attribute between quotation marks.
        package mutating func appendInterpolation(_ plain: String) { text += HTML.escaped(plain) }
        package mutating func appendInterpolation(_ number: Int) { text += String(number) }
        package mutating func appendInterpolation(_ html: HTML) { text += html.text }
        package mutating func appendInterpolation(_ parts: [HTML]) { for part in parts { text += part.text } }

        /// Appends `html` only if the condition holds.
        package mutating func appendInterpolation(_ html: @autoclosure () -> HTML, if condition: Bool) {
            if condition { text += html().text }
        }
    }

    /// Returns a row of a table whose cells have the names of their columns, because a narrow screen shows the cells
    /// below each other. A cell over several columns has no name.
    func namingCells(_ columns: [String]) -> HTML {
        guard !columns.isEmpty else { return self }
        let parts = text.split(separator: "<t", omittingEmptySubsequences: false)
        var row = String(parts[0])
        var place = 0
        for part in parts.dropFirst() {
            let isValue = part.hasPrefix("d>") || part.hasPrefix("d ")
            row += "<t"
            row += part.prefix(1)
            if isValue, place < columns.count, !columns[place].isEmpty, !part.hasPrefix("d colspan") {
                let name: HTML = " data-name=\"\(columns[place])\""
                row += name.text
            }
            row += part.dropFirst()
            if isValue || part.hasPrefix("h>") || part.hasPrefix("h ") { place += 1 }
        }
        return HTML(stringLiteral: row)
    }

    private static func escaped(_ plain: String) -> String {
        guard plain.utf8.contains(where: isSpecial) else { return plain }
        var escaped = ""
        escaped.reserveCapacity(plain.utf8.count + 16)
        for character in plain.unicodeScalars {
            switch character {
            case "&": escaped += "&amp;"
            case "<": escaped += "&lt;"
            case ">": escaped += "&gt;"
            case "\"": escaped += "&quot;"
            case "'": escaped += "&#39;"
            // Invisible marks of direction can turn the rest of the line around.
            case "\u{202A}"..."\u{202E}", "\u{2066}"..."\u{2069}": break
            default: escaped.unicodeScalars.append(character)
            }
        }
        return escaped
    }

    /// The marks of direction begin with the byte E2.
    private static func isSpecial(_ byte: UInt8) -> Bool {
        byte == 0xE2 || byte == UInt8(ascii: "&") || byte == UInt8(ascii: "<") || byte == UInt8(ascii: ">")
            || byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "'")
    }
}
