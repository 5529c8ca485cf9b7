extension AccountLoader {
    /// Reads `penalty_terms`.
    func penaltyTerms(_ cell: Cell, kinds: [CardKind]) throws(CatalogueDefect) -> PenaltyTerms {
        let kind = try cell.text("kind")
        let resolver = try resolver(kind, cell)
        let terms = PenaltyTerms(
            kind: kind, state: try cell.text("state"), offence: try resolver.field(cell.required("offence")),
            inForce: try resolver.field(cell.required("in_force")),
            executed: try resolver.field(cell.required("executed")),
            terms: try cell.elements("terms").map { row throws(CatalogueDefect) in try term(row, resolver) },
            parts: try cell.elements("parts").map { row throws(CatalogueDefect) in
                PenaltyTerms.Part(
                    condition: try resolver.condition(row.required("if")),
                    ends: try row.elements("ends").map { path throws(CatalogueDefect) in try resolver.field(path) },
                    isReported: row.flag("reported"))
            },
            reports: try cell.elements("reports").map { row throws(CatalogueDefect) in try report(row, resolver) })
        // The last day of an entry must not change when the data of its person are destroyed.
        let fields = kinds.first { $0.code == kind }?.fields ?? []
        if let sealed = fields.first(where: { terms.fields.contains($0.number) && $0.placement != .clear }) {
            throw cell.defect("the terms read \(sealed.path), which is encrypted")
        }
        return terms
    }

    private func report(_ row: Cell, _ decision: PathResolver) throws(CatalogueDefect) -> PenaltyTerms.Report {
        let isExecution = row.flag("executed")
        guard let through = row.member("through") else {
            return PenaltyTerms.Report(card: try followUp(row, of: decision), isExecution: isExecution)
        }
        let named = try resolver(through.text("kind"), through)
        let link = PenaltyTerms.Link(
            kind: named.kind, reference: try named.field(through.required("ref")),
            condition: try named.condition(through.required("if")), day: try named.field(through.required("day")))
        return PenaltyTerms.Report(card: try followUp(row, of: named), isExecution: isExecution, through: link)
    }

    private func term(_ row: Cell, _ resolver: PathResolver) throws(CatalogueDefect) -> PenaltyTerms.Term {
        _ = try row.text("basis")
        return PenaltyTerms.Term(
            condition: try resolver.condition(row.required("if")), from: try row.day("from"), to: try row.day("to"),
            months: try months(row.required("months")),
            doubt: try row.member("doubt").map { doubt throws(CatalogueDefect) in
                PenaltyExecution.Doubt(
                    field: try resolver.field(doubt.required("field")), months: try months(doubt.required("months")))
            })
    }
}
