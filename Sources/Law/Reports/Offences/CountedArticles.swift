package import Law

/// Chooses the one article under which each offence counts. It remembers the choice for each combination of codes, so
/// every source that it reads must number the sets of articles alike.
package struct CountedArticles {
    private let rules: OffenceRules
    private let gravest: GravestArticle
    /// The chosen articles, from number 1 on.
    package private(set) var articles: [String] = []
    private var numbers: [String: UInt32] = [:]
    /// Number of the choice for each combination, plus 1; 0 if no row had the combination.
    private var chosen: [UInt32] = []

    package init(by rules: OffenceRules) {
        self.rules = rules
        gravest = GravestArticle(among: rules.articles.list, severities: rules.articles.severities)
    }

    package var bytes: Int { 4 * chosen.capacity + 64 * articles.count }

    /// Returns the number of each row's article; 0 for a row without one.
    package mutating func numbers(in source: any OffenceSource) -> [UInt32] {
        let (table, own, order) = (
            KindColumns(source: source, kind: rules.kind), rules.registrations, rules.articles.severities
        )
        let (sets, parts, unfinished) = (table[own.articles], table[own.articleParts], table[own.unfinished])
        let severities = table[own.severity].byText { $0.flatMap(order.firstIndex) ?? order.count }
        let variants = 2 * (order.count + 1)
        chosen += repeatElement(0, count: max(0, 2 * max(sets.count, parts.count) * variants - chosen.count))
        return table.anchors.indices.map { row in
            // The cited parts imply the articles.
            let (part, severity) = (parts.codes[row], severities[row])
            let citation = part == 0 ? 2 * sets.codes[row] : 2 * part + 1
            let place = citation * variants + 2 * severity + (unfinished[row] ? 1 : 0)
            if chosen[place] == 0 {
                let article = choose(
                    sets.elements(sets.codes[row]), parts: parts.elements(part),
                    severity: severity < order.count ? order[severity] : nil, isUnfinished: unfinished[row])
                let number = article.map { self.number(of: $0) } ?? 0
                chosen[place] = number + 1
            }
            return chosen[place] - 1
        }
    }

    private func choose(_ cited: [String], parts: [String], severity: String?, isUnfinished: Bool) -> String? {
        let own = cited.filter { !rules.articles.attempts.contains($0) }
        let article = gravest.of(own.isEmpty ? cited : own, severity: severity) { article in
            parts.map(ArticlePairs.split).filter { $0.article == article }.map(\.part)
        }
        guard let article, isUnfinished || own.count < cited.count else { return article }
        return rules.articles.unfinished[article] ?? article
    }

    private mutating func number(of article: String) -> UInt32 {
        if let known = numbers[article] { return known }
        articles.append(article)
        numbers[article] = UInt32(articles.count)
        return UInt32(articles.count)
    }
}
