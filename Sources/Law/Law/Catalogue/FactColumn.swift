extension FactColumn {
    /// Returns one column for each fact field. A set of groups has one column for each fact member.
    static func columns(of fields: [Field]) -> [FactColumn] {
        var columns: [FactColumn] = []
        for field in fields where field.isFact {
            if field.members.isEmpty {
                columns.append(
                    FactColumn(
                        name: columnName(field.path), path: FieldPath(field: field.number),
                        storage: field.isSet ? .textSet : storage(of: field.type)))
            } else {
                for member in field.members where member.isFact {
                    columns.append(
                        FactColumn(
                            name: columnName(field.path + "." + member.path),
                            path: FieldPath(field: field.number, member: member.number), storage: .textSet))
                }
            }
        }
        return columns
    }

    static func articleParts(among fields: [Field]) -> FactColumn? {
        guard let path = CitationPath(among: fields), let set = fields.first(where: { $0.number == path.set }),
            set.isFact, set.members.contains(where: { $0.number == path.part && $0.isFact })
        else { return nil }
        return FactColumn(
            name: columnName(set.path) + "_code_part", path: FieldPath(field: path.set), storage: .textSet)
    }

    private static func columnName(_ path: String) -> String {
        String(decoding: path.utf8.map { $0 == UInt8(ascii: ".") || $0 == UInt8(ascii: "-") ? 95 : $0 }, as: UTF8.self)
    }

    private static func storage(of type: FieldType) -> Storage {
        switch type {
        case .integer, .flag, .settlement, .time: .integer
        case .decimal(let scale): .decimal(scale: scale)
        case .day: .day
        case .text, .code, .iin, .bin, .reference, .group: .text
        }
    }
}

/// The value of one record in a fact column.
package enum FactValue: Hashable, Sendable {
    case absent
    case text(String)
    case integer(Int64)
}

extension CardKind {
    /// Returns the facts of a record, one for each of `factColumns`, in the same order.
    package func facts(of values: Values) -> [FactValue] { factColumns.map { fact($0, of: values) } }

    package func fact(_ column: FactColumn, of values: Values) -> FactValue {
        guard column.storage == .textSet else { return values.first(column.path.field).map(FactColumn.fact) ?? .absent }
        var words =
            column.path == articleParts?.path
            ? citationPath?.pairs(in: values) ?? [] : column.path.values(in: values).map(FactColumn.word)
        if words.count > 1 {
            words = Set(words).sorted { Array($0.utf8).lexicographicallyPrecedes(Array($1.utf8)) }
        }
        return words.isEmpty ? .absent : .text("," + words.joined(separator: ",") + ",")
    }
}

extension CitationPath {
    /// Returns the elements of `CardKind.articleParts`. A comma separates several parts of one article.
    fileprivate func pairs(in values: Values) -> [String] {
        values[set].flatMap { element -> [String] in
            guard case .group(let members) = element.value, let article = members.first(where: { $0.field == code })
            else { return [] }
            let parts = members.first { $0.field == part }.map { FactColumn.word($0.value) } ?? ""
            return parts.split(separator: ",", omittingEmptySubsequences: false).map {
                FactColumn.word(article.value) + "/" + $0
            }
        }
    }
}

extension FactColumn {
    static func fact(_ value: Value) -> FactValue {
        switch value {
        case .text(let text): .text(text)
        case .integer(let integer), .time(let integer): .integer(integer)
        case .decimal(let unscaled, _): .integer(unscaled)
        case .day(let day): .integer(Int64(day.number))
        case .flag(let flag): .integer(flag ? 1 : 0)
        case .group, .unknown: .absent
        }
    }

    static func word(_ value: Value) -> String {
        switch fact(value) {
        case .text(let text): text
        case .integer(let integer): String(integer)
        case .absent: ""
        }
    }
}
