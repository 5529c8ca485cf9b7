package import Law

extension OffenceRules {
    /// Text that is equal in all processes, and differs whenever equal cards can give other states. Labels do not
    /// affect it.
    package var fingerprint: String {
        let gravities = articles.list.codes.map { article -> String in
            let parts: [String?] = [nil] + (article.parts ?? []).map(\.number)
            let readings = parts.map { part -> String in
                let citation = Citation(article: article, part: part, point: nil)
                return "\(part ?? "") \(citation.readings(of: GravestArticle.severity))"
            }
            return "\(article.code) \(article.hasDatedValues) \(readings)"
        }
        let parts: [Any] = [
            registrations, decisions, courtActs, articles.severities, articles.attempts, articles.unfinished,
        ]
        return (parts.map(Self.text) + gravities).joined(separator: "\n")
    }

    /// Uses reflection, so that a new property of the rules cannot be forgotten here.
    private static func text(of value: Any) -> String {
        if let column = value as? FactColumn { return column.name }
        let mirror = Mirror(reflecting: value)
        guard !mirror.children.isEmpty else { return String(describing: value) }
        let parts = mirror.children.map { text(of: $0.value) }
        // The order of a dictionary differs between processes.
        return "(" + (mirror.displayStyle == .dictionary ? parts.sorted() : parts).joined(separator: ",") + ")"
    }
}
