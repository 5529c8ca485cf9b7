import Law

/// Finds the fields that a heading names: by path, in any letter case and with blanks or underscores between the words,
/// or by label in one of the three languages. `Articles: Part` names the part of the first article.
struct FieldNames: Sendable {
    /// Paths by their normalised spelling.
    private var paths: [String: String] = [:]
    /// Paths by normalised label; several if more than one field has the label.
    private var labelled: [String: [String]] = [:]

    init(of kind: CardKind) {
        let fields = kind.writableFields
        for field in fields {
            paths[Self.folded(field.path)] = field.path
            for member in field.members {
                paths[Self.folded(field.path + "." + member.path)] = field.path + "." + member.path
            }
        }
        // A label of a field of the card wins over the same label within a set.
        add(fields.map { ($0.path, $0.labels) })
        add(fields.flatMap { field in field.members.map { (field.path + "." + $0.path, $0.labels) } })
        add(
            fields.flatMap { field in
                field.members.map { (field.path + "." + $0.path, $0.labels.prefixed(by: field.labels)) }
            })
    }

    private mutating func add(_ fields: [(path: String, labels: Labels)]) {
        var found: [String: [String]] = [:]
        for (path, labels) in fields {
            for heading in Set(Language.allCases.map({ Self.folded(labels[$0]) })) {
                found[heading, default: []].append(path)
            }
        }
        labelled.merge(found) { known, _ in known }
    }

    /// Returns the fields that a heading can mean: none if no field has this name, several if the heading is ambiguous.
    func paths(of heading: String) -> [String] {
        let name = Self.folded(heading)
        let others = labelled[name] ?? []
        guard let path = paths[name] else { return others }
        // `kind` and `KIND` mean the field. `Kind` can also be the label of another field.
        let isWord = heading != heading.lowercased() && heading != heading.uppercased()
        return isWord && !others.isEmpty && !others.contains(path) ? [path] + others : [path]
    }

    /// Returns the field with this path. Ignores labels.
    func path(_ heading: String) -> String? { paths[Self.folded(heading)] }

    static func folded(_ heading: String) -> String {
        var name = String.UnicodeScalarView()
        var hasGap = false
        for scalar in heading.lowercased().unicodeScalars {
            if scalar == "_" || scalar.properties.isWhitespace {
                hasGap = !name.isEmpty
                continue
            }
            if hasGap { name.append(" ") }
            name.append(scalar == "ё" ? "е" : scalar)
            hasGap = false
        }
        while let last = name.last, last == ":" || last == "*" || last == "." { name.removeLast() }
        return String(name)
    }
}

extension CardKind {
    /// The fields that a table can have as columns.
    var writableFields: [Field] { fields.filter { $0.requirement != .computed && $0.requirement != .assigned } }
}
