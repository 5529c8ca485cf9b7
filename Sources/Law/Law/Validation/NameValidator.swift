/// Finds names that cannot become columns, file names or parts of a URL.
struct NameValidator {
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
            for card in try Self.cards(in: file) { found += try code(of: card) }
            for holder in try [file.root] + file.root.elements("cards") {
                for field in try holder.elements("fields") { try paths(of: field, &found) }
            }
            if name == "blocks.json" {
                for block in try file.root.elements("blocks") {
                    for field in try block.elements("fields") { try paths(of: field, &found) }
                }
            }
        }
        return found
    }

    /// Returns the card that a file defines, or the cards of its proceeding.
    private static func cards(in file: SourceFile) throws(CatalogueDefect) -> [Cell] {
        let own = file.root.member("code") == nil ? [] : [file.root]
        return try file.root.member("proceeding") == nil ? own : own + file.root.elements("cards")
    }

    /// Returns the cell with the code of each card.
    func codes() throws(CatalogueDefect) -> [String: Cell] {
        var codes: [String: Cell] = [:]
        for file in files.values {
            for card in try Self.cards(in: file) { codes[try card.text("code")] = try card.required("code") }
        }
        return codes
    }

    private func code(of card: Cell) throws(CatalogueDefect) -> [CatalogueDefect] {
        let (cell, file) = (try card.required("code"), card.file)
        let code = try cell.text()
        guard Self.isPlain(code, beside: "-") else {
            return [Self.renaming(cell, "a card's code can only have Latin letters, digits and dashes")]
        }
        guard file.name == code + ".json" || file.root.member("proceeding") != nil else {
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

extension EditionValidator {
    /// The largest number of facts. SQLite allows 2,000 columns in a table, and subjects and common columns need some
    /// of them.
    private static let maxFacts = 1_500

    /// Finds cards that cannot have a table of their own, and facts that cannot have a column.
    func collisions(in edition: Edition, _ names: NameValidator) throws(CatalogueDefect) -> [CatalogueDefect] {
        let codes = try names.codes()
        var found = edition.kinds.flatMap { columns(of: $0, in: codes[$0.code]?.file.name ?? $0.code + ".json") }
        let enacted = base.editions.flatMap(\.kinds)
        // An edition cannot remove a card, so it is not refused for the names of earlier ones.
        let known = sharedTables(among: enacted)
        for pair in sharedTables(among: enacted + edition.kinds) where !known.contains(pair) {
            let new = pair.last { code in !enacted.contains { $0.code == code } } ?? pair[1]
            found.append(
                CatalogueDefect(
                    file: codes[new]?.file.name ?? new + ".json", place: codes[new]?.place ?? "",
                    reason: "the cards \(pair[0]) and \(pair[1]) need the same name in a database",
                    remedy: "give \(new) another code, best of the form AB-12"))
        }
        return found
    }

    /// Returns the pairs of codes in which the table of the second card has the name of a table or an index of the
    /// first. The feed names tables by the code in small letters.
    private func sharedTables(among kinds: [CardKind]) -> [[String]] {
        // PostgreSQL cuts a name after 63 bytes, and the prefix `fact_` has 5.
        func name(_ code: String) -> String {
            String(code.lowercased().map { $0.isLetter || $0.isNumber ? $0 : "_" }.prefix(58))
        }
        let codes = Dictionary(grouping: Set(kinds.map(\.code)), by: name)
        var pairs: Set<[String]> = []
        for kind in kinds {
            for other in codes[name(kind.code)] ?? [] where other > kind.code { pairs.insert([kind.code, other]) }
            for other in codes[name(kind.code) + "_pkey"] ?? [] { pairs.insert([kind.code, other]) }
        }
        return pairs.sorted { $0.lexicographicallyPrecedes($1) }
    }

    /// Finds facts that share a column, including columns of earlier editions. Reports would count them as one.
    private func columns(of kind: CardKind, in file: String) -> [CatalogueDefect] {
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
