import Storage
import Vault

/// Names of the tables and indexes that follow from the law.
///
/// SQLite has one namespace for tables and indexes, and ignores letter case. Each name has one of these forms, and no
/// text fits two of them:
///
/// | form | use |
/// |---|---|
/// | `fact_cr_1` | facts of a kind whose code has capitals, one dash and digits |
/// | `facts_64732d31` | facts of any other kind, with the bytes of its code in hexadecimal |
/// | either, then `_day`, `_late` or `_12` | index of that table |
/// | `index_1` | index whose usual name is taken |
///
/// No name begins with the prefix of a `TableSet`. The name of a table depends on its code alone, so an edition never
/// renames the table of another kind.
enum SchemaNames {
    static func table(of kind: String) -> String {
        isUsual(kind) ? readableTable(of: kind) : "facts_" + Hex.encode(Array(kind.utf8))
    }

    /// Returns the name in the feed. Different codes can have the same one.
    static func readableTable(of kind: String) -> String {
        "fact_" + kind.lowercased().map { $0.isLetter || $0.isNumber ? String($0) : "_" }.joined()
    }

    private static func isUsual(_ kind: String) -> Bool {
        let parts = kind.utf8.split(separator: UInt8(ascii: "-"), omittingEmptySubsequences: false)
        return parts.count == 2 && !parts[0].isEmpty && !parts[1].isEmpty
            && parts[0].allSatisfy((UInt8(ascii: "A")...UInt8(ascii: "Z")).contains)
            && parts[1].allSatisfy((UInt8(ascii: "0")...UInt8(ascii: "9")).contains)
    }

    /// Returns `wanted` if no table and no index has this name, and a free name otherwise. Voters can name an index
    /// differently: no query names one, and `RollingStateDigest` reads tables only.
    static func freeIndex(_ wanted: String, in connection: Connection) throws -> String {
        var name = wanted
        var number = 0
        while try connection.holds("SELECT 1 FROM sqlite_schema WHERE name = ? COLLATE NOCASE", name) {
            number += 1
            name = "index_\(number)"
        }
        return name
    }
}
