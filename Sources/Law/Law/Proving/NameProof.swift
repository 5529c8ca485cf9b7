/// Finds names that cannot become columns, file names or parts of a URL.
struct NameProof {
    let files: [String: SourceFile]

    func defects() throws(CatalogueDefect) -> [CatalogueDefect] {
        var found = files.keys.sorted().filter { !Self.isPlain($0, beside: "._-") }.map { name in
            CatalogueDefect(
                file: name, place: "",
                reason: "a file's name can only have Latin letters, digits, points, underscores and dashes",
                remedy: "rename it")
        }
        for name in files.keys.sorted() {
            guard let file = files[name] else { continue }
            found += try card(file)
            let fields = try file.root.elements("fields")
            for field in fields { try paths(of: field, &found) }
            if name == "blocks.json" {
                for block in try file.root.elements("blocks") {
                    for field in try block.elements("fields") { try paths(of: field, &found) }
                }
            }
        }
        return found
    }

    private func card(_ file: SourceFile) throws(CatalogueDefect) -> [CatalogueDefect] {
        guard let cell = file.root.member("code") else { return [] }
        let code = try cell.text()
        guard Self.isPlain(code, beside: "-") else {
            return [Self.renaming(cell, "a card's code can only have Latin letters, digits and dashes")]
        }
        guard file.name == code + ".json" else {
            return [
                CatalogueDefect(
                    file: file.name, place: cell.place, reason: "the file of \(code) is not called \(code).json",
                    remedy: "rename the file")
            ]
        }
        return []
    }

    /// Checks the path of a field, and the paths of its members.
    private func paths(of field: Cell, _ found: inout [CatalogueDefect]) throws(CatalogueDefect) {
        for cell in [field.member("path"), field.member("at")].compactMap(\.self) {
            let isPath = try cell.text().utf8.allSatisfy { byte in
                (97...122).contains(byte) || (48...57).contains(byte) || byte == 95 || byte == 46
            }
            if !isPath {
                found.append(
                    Self.renaming(
                        cell, "a field's path can only have small Latin letters, digits, points and underscores"))
            }
        }
        for member in try field.elements("members") { try paths(of: member, &found) }
    }

    private static func renaming(_ cell: Cell, _ reason: String) -> CatalogueDefect {
        CatalogueDefect(
            file: cell.file.name, place: cell.place,
            reason: "\(reason), but this is \(cell.written)", remedy: "rename it")
    }

    private static func isPlain(_ name: String, beside others: String) -> Bool {
        !name.isEmpty
            && name.utf8.allSatisfy { byte in
                (48...57).contains(byte) || (65...90).contains(byte) || (97...122).contains(byte)
                    || others.utf8.contains(byte)
            }
    }
}

extension EditionProof {
    /// The largest number of facts. SQLite allows 2,000 columns in a table, and subjects and common columns need some
    /// of them.
    private static let maxFacts = 1_500

    func columns(of edition: Edition) -> [CatalogueDefect] { edition.kinds.flatMap { columns(of: $0) } }

    /// Finds facts that share a column, including columns of earlier editions. Reports would count them as one.
    private func columns(of kind: CardKind) -> [CatalogueDefect] {
        let file = kind.code + ".json"
        guard kind.factColumns.count <= Self.maxFacts else {
            return [
                CatalogueDefect(
                    file: file, place: "", reason: "\(kind.code) has \(kind.factColumns.count) facts",
                    remedy: "mark at most \(Self.maxFacts) fields as facts")
            ]
        }
        var owners: [String: FieldPath] = [:]
        for column in base.editions.compactMap({ $0.kind(kind.code) }).flatMap(\.factColumns) {
            owners[column.name] = column.path
        }
        return kind.factColumns.compactMap { column in
            guard let other = owners.updateValue(column.path, forKey: column.name), other != column.path else {
                return nil
            }
            return CatalogueDefect(
                file: file, place: "",
                reason: "two facts share the column \(column.name): numbers \(other.field) and \(column.path.field)",
                remedy: "give one of them another path: points and underscores are the same in a column's name")
        }
    }
}
