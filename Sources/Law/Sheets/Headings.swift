package import Law

/// The known headings of one card kind, or of all kinds if each row names its own.
package struct Headings: Sendable {
    let catalogue: Catalogue
    /// Kind of every row; nil if each row names its kind under `form_code`.
    let kind: String?
    /// The names of `kind`. Those of other kinds are collected when a row needs them.
    private let ownNames: FieldNames?
    /// Paths and labels of all fields, normalised.
    private let names: Set<String>
    /// Path and labels of the field that names the kind, normalised.
    private let kindNames: Set<String>

    package init(catalogue: Catalogue, kind: String?) {
        self.catalogue = catalogue
        self.kind = kind
        ownNames = kind.flatMap { code in catalogue.findLast { $0.kind(code) } }.map { FieldNames(of: $0) }
        // Most fields are on many cards, so each name is normalised once.
        var paths: Set<String> = []
        var labels: Set<Labels> = []
        var ofKind: Set<String> = []
        for card in catalogue.allKinds where kind == nil || card.code == kind {
            for field in card.writableFields {
                paths.insert(field.path)
                labels.insert(field.labels)
                for member in field.members {
                    paths.insert(field.path + "." + member.path)
                    labels.formUnion([member.labels, member.labels.prefixed(by: field.labels)])
                }
                if field.role == .form { ofKind.formUnion([field.path] + Language.allCases.map { field.labels[$0] }) }
            }
        }
        let texts: [String] = labels.flatMap { [$0.en, $0.kk, $0.ru] }
        names = Set(paths.union(texts).map(FieldNames.folded))
        kindNames = Set(ofKind.map(FieldNames.folded))
    }

    /// Returns a label if the reader finds the field by it as a heading, else the path of the field.
    package func heading(_ label: String, of path: String, in kind: String) -> String {
        names(of: kind)?.paths(of: label) == [path] ? label : path
    }

    /// Returns nil if there is no such card kind, or if all rows have another.
    func names(of kind: String) -> FieldNames? {
        guard let only = self.kind else { return catalogue.findLast { $0.kind(kind) }.map { FieldNames(of: $0) } }
        return kind == only ? ownNames : nil
    }

    func isField(_ heading: String) -> Bool { names.contains(FieldNames.folded(heading)) }
    func isKind(_ heading: String) -> Bool { kindNames.contains(FieldNames.folded(heading)) }

    /// True for a column of the office's own. A name such as `person.colour` is a wrong path, which the node refuses.
    func isOwn(_ heading: String) -> Bool {
        let isPath = heading.utf8.allSatisfy { (0x61...0x7A).contains($0) || $0 &- 48 <= 9 || "_.".utf8.contains($0) }
        return !heading.isEmpty && !isField(heading) && !(isPath && heading.utf8.contains { "_.".utf8.contains($0) })
    }

    /// Returns for each heading the name of a field that differs from it by one letter. Short names differ too little.
    func nearNames(of headings: [String]) -> [String?] {
        guard !headings.isEmpty else { return [] }
        let byLength = Dictionary(grouping: names.map { Array($0.unicodeScalars) }, by: \.count)
        return headings.map { heading in
            let name = Array(FieldNames.folded(heading).unicodeScalars)
            guard name.count > 4 else { return nil }
            let near = (name.count - 1...name.count + 1).flatMap { byLength[$0] ?? [] }.filter { other in
                // A single wrong letter leaves the first or the last letter as it is.
                guard other.first == name.first || other.last == name.last else { return false }
                let (left, right) = LookAlikes.difference(name, other)
                return max(left.count, right.count) <= 1
            }
            return near.map { String(String.UnicodeScalarView($0)) }.min()
        }
    }
}
