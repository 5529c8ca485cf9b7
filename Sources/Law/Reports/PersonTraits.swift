package import Law

/// Finds the fields by which a plan selects or divides persons. Auditors cannot list such cards, and the public gets
/// their counts rounded.
package struct PersonTraits {
    private let edition: Edition

    private static let victim = FactValue.text("VICT")

    package init(in edition: Edition) { self.edition = edition }

    package func names(in plan: CountPlan) -> [String] {
        let grouped = plan.groups.flatMap { group -> [String] in
            switch group {
            case .column(let column), .elements(let column), .buckets(let column, _): names(column, plan.kind)
            case .territory, .sender, .kind, .pairs: []
            }
        }
        return names(in: plan.test, plan.kind) + names(in: plan.joins) + grouped
    }

    private func names(in joins: [FactJoin]) -> [String] {
        joins.flatMap(\.all).flatMap { names(in: $0.test, $0.kind) + names(in: $0.joins) }
    }

    private func names(in test: FactTest, _ kind: String) -> [String] {
        switch test {
        // Leaving out victims only defines who is prosecuted.
        case .not(.isOneOf(_, let values)) where values.contains(Self.victim): []
        case .all(let parts), .any(let parts): parts.flatMap { names(in: $0, kind) }
        case .not(let part): names(in: part, kind)
        case .isOneOf(let column, let values): names(column, kind, values)
        case .present(let column), .compare(.column(let column), _, _): names(column, kind, [])
        case .always, .isLate, .compare: []
        }
    }

    /// - Parameter values: nil if the plan tells all values apart.
    private func names(_ column: FactColumn, _ kind: String, _ values: [FactValue]? = nil) -> [String] {
        guard let field = edition.kind(kind)?.field(column.path.field) else { return [] }
        let codes = edition.traitCodes(of: field)
        let hasTraitCode = codes.contains { values?.contains(.text($0)) ?? true }
        let isTrait = field.isAge || field.placement != .clear || edition.trait(of: field) != .impersonal
        return isTrait || hasTraitCode ? [field.path] : []
    }
}
