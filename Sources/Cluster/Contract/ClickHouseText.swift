import Law

/// Quotes text for ClickHouse. A result has no line break, semicolon or inner quote, so a client cannot end a
/// statement inside it, and a truncated result is a syntax error.
package enum ClickHouseText {
    package static func string(_ text: String) -> String { "'" + escaped(text) + "'" }

    package static func name(_ text: String) -> String { "`" + escaped(text) + "`" }

    package static func tuple(_ values: [String]) -> String { "(" + values.joined(separator: ",") + ")" }

    private static func escaped(_ text: String) -> String {
        text.escaping([
            "\\": "\\x5C", "'": "\\x27", "`": "\\x60", ";": "\\x3B", "\n": "\\x0A", "\r": "\\x0D", "\0": "\\x00",
        ])
    }
}
