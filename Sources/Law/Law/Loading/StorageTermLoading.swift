/// Reads the file of storage terms. An edition can lack it.
struct StorageTermLoader {
    static let file = "storage_terms.json"
    private static let years: ClosedRange<Int64> = 0...200

    let kinds: [CardKind]
    let resolvers: [String: PathResolver]

    /// Reads the terms. A stored edition can have a defect in this file. So a defect refuses no edition, but no term
    /// is in force then.
    func terms(_ file: SourceFile?) -> StorageTerms {
        guard let file else { return .none }
        do throws(CatalogueDefect) {
            var terms: [StorageTerm] = []
            for cell in try file.root.required("terms").elements() { terms.append(try term(cell)) }
            return StorageTerms(terms: terms, defect: nil)
        } catch {
            return StorageTerms(terms: [], defect: error)
        }
    }

    private func term(_ cell: Cell) throws(CatalogueDefect) -> StorageTerm {
        let code = try cell.required("kind")
        let name = try code.text()
        guard let kind = kinds.first(where: { $0.code == name }), let resolver = resolvers[name] else {
            throw code.unresolved("no card kind \(name)")
        }
        let after = try cell.required("after")
        let start = try resolver.field(after)
        guard let field = kind.field(start), field.type == .day, !field.isSet, field.isFact, field.placement == .clear
        else {
            throw after.defect("a term begins on an unencrypted day that is a fact, and \(try after.text()) is none")
        }
        let years = try cell.required("years")
        guard Self.years.contains(try years.integer()) else {
            throw years.defect("a number from \(Self.years.lowerBound) to \(Self.years.upperBound) is expected")
        }
        let law = try cell.required("law")
        guard try law.text().contains(where: { !$0.isWhitespace }) else {
            throw law.defect("the act that sets the term is missing")
        }
        return StorageTerm(
            kind: name, condition: try condition(cell, kind, resolver), start: start, years: Int(try years.integer()),
            law: try law.text())
    }

    private func condition(
        _ cell: Cell, _ kind: CardKind, _ resolver: PathResolver
    ) throws(CatalogueDefect) -> Condition {
        guard let written = cell.member("if") else { return .always }
        let condition = try resolver.condition(written)
        // A sealed value cannot be read after a part of the record was destroyed.
        if let sealed = condition.fields.lazy.compactMap({ kind.field($0) }).first(where: { $0.placement != .clear }) {
            throw written.defect("the condition reads \(sealed.path), which is encrypted")
        }
        return condition
    }
}
