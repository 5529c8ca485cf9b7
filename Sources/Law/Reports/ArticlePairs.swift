/// Selection among the pairs of article and part that a card cites, such as `CC-188/3`.
package struct ArticlePairs: Hashable, Sendable {
    package enum Shown: Hashable, Sendable { case article, part, both }

    /// Nil for all articles, or all parts.
    private let articles: Set<String>?
    private let parts: Set<String>?
    private let shown: Shown

    package init(articles: Set<String>?, parts: Set<String>?, shown: Shown) {
        (self.articles, self.parts, self.shown) = (articles, parts, shown)
    }

    /// The part is empty if the card cites none.
    package static func split(_ pair: String) -> (article: String, part: String) {
        let article = pair.prefix { $0 != "/" }
        return (String(article), String(pair.dropFirst(article.count + 1)))
    }

    /// Returns the group of a pair; nil if the pair is not selected.
    package func value(of pair: String) -> String? {
        let (article, part) = Self.split(pair)
        guard articles?.contains(article) ?? true, parts?.contains(part) ?? true else { return nil }
        return shown == .both ? pair : shown == .article ? article : part
    }
}
