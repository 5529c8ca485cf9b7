import Basics

/// Texts inside an SQL statement, where no value can be bound: names of columns, and paths of attached files.
package enum SQLText {
    /// Returns a name in quotes.
    package static func name(_ name: String) -> String { "\"" + name.escaping(["\"": "\"\""]) + "\"" }

    /// Returns a string in quotes.
    package static func string(_ text: String) -> String { "'" + text.escaping(["'": "''"]) + "'" }
}
