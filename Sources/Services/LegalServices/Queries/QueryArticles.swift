import Contract
import Law
import NodeBase
import Reports

/// Conditions and groups that use an article together with its part. Both then refer to one element of the list.
struct QueryArticles {
    static let article = "articles.code"
    static let part = "articles.part"
    static let unpaired = NodeError(
        .refused, "The centre has not yet stored each article with its part. Nothing was counted.",
        remedy: "Repeat the query when the centre has recomputed its statistics.", field: part)

    private let column: FactColumn
    private let articles: [QueryFilter.Choice]
    private let parts: [QueryFilter.Choice]
    private let groups: [String]
    /// Test for cards that were stored without their pairs.
    let unpairedCards: FactTest

    /// Returns nil unless both fields are used. Refuses two members of any other list, whose facts have no pairs.
    init?(_ filter: QueryFilter, groups: [String]) throws(NodeError) {
        let names = filter.choices.map(\.field) + groups
        let used = filter.fields.all.filter { $0.isSet && names.contains($0.name) }
        for field in used where ![Self.article, Self.part].contains(field.name) {
            let other = used.first { $0 != field && $0.column.path.field == field.column.path.field }
            if let other { throw .excludes(field.name, other.name) }
        }
        guard let cited = used.first(where: { $0.name == Self.article }), names.contains(Self.part) else { return nil }
        guard let column = filter.fields.kind.articleParts else { throw Self.unpaired }
        (self.column, self.groups) = (column, groups)
        articles = filter.choices.filter { $0.field == Self.article && !$0.isExcluded && !$0.codes.isEmpty }
        parts = filter.choices.filter { $0.field == Self.part }
        unpairedCards = .all([.present(cited.column), .not(.present(column))])
    }

    /// Binds each condition on a part to the condition on the article before it, or else to the first one.
    func paired(_ tests: [FactTest]) -> [FactTest] {
        var tests = tests
        for part in parts {
            guard let nearest = articles.last(where: { $0.test < part.test }) ?? articles.first else { continue }
            let pairs = narrowed(nearest).sorted().flatMap { code in part.values.map { FactValue.text(code + "/" + $0) }
            }
            tests[part.test] = part.isExcluded ? .not(.isOneOf(column, pairs)) : .isOneOf(column, pairs)
        }
        return tests
    }

    /// The list behind a row repeats the conditions, and adds the row's article.
    private func narrowed(_ choice: QueryFilter.Choice) -> Set<String> {
        articles.map { Set($0.codes) }.filter { $0.isSubset(of: choice.codes) }.min { $0.count < $1.count } ?? []
    }

    /// Returns the groups for the column engine. Article and part together are one group there.
    func paired(_ plain: [CountPlan.Group]) throws(NodeError) -> [CountPlan.Group] {
        let (byArticle, byPart) = (groups.firstIndex(of: Self.article), groups.firstIndex(of: Self.part))
        guard let place = byArticle ?? byPart else { return plain }
        let chosen = Set(articles.map(narrowed))
        guard chosen.count <= 1, parts.count <= 1, parts.allSatisfy({ !$0.isExcluded }) else {
            throw NodeError(
                .invalid, "These conditions leave open which article a row is about. Nothing was counted.",
                remedy: "List the wanted articles in one condition, and the wanted parts in another.", field: "by")
        }
        var bound = plain
        let shown: ArticlePairs.Shown = byPart == nil ? .article : byArticle == nil ? .part : .both
        bound[place] = .pairs(
            of: column, .init(articles: chosen.first, parts: parts.first.map { Set($0.values) }, shown: shown))
        if shown == .both, let byPart { bound.remove(at: byPart) }
        return bound
    }

    /// Returns a key of the column engine with one value for each group of the query.
    func split(_ key: [FactValue]) -> [FactValue] {
        guard let byArticle = groups.firstIndex(of: Self.article), let byPart = groups.firstIndex(of: Self.part) else {
            return key
        }
        var key = key
        key.insert(.absent, at: byPart)
        guard case .text(let text) = key[byArticle] else { return key }
        let pair = ArticlePairs.split(text)
        (key[byArticle], key[byPart]) = (.text(pair.article), pair.part.isEmpty ? .absent : .text(pair.part))
        return key
    }
}

extension QueryFilter.Choice {
    /// An empty condition selects articles without a part.
    fileprivate var values: [String] { codes.isEmpty ? [""] : codes }
}
