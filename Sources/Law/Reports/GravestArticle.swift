package import Law

/// Choice of the one article under which the public sees an offence with several articles.
///
/// The article must have the card's severity in one of its cited parts. Among several such articles, the one whose
/// mildest cited part is the gravest wins, then the one with the gravest cited part, then the first one in the Code.
package struct GravestArticle: Sendable {
    private let articles: CodeList
    /// Severities, the mildest first.
    let severities: [String]

    /// Name of the code list, and of the attribute that articles have for it.
    static let severity = "severity"

    package static let words = Labels(
        en: "An offence with several articles counts once, under the gravest one.",
        kk: "Бірнеше бабы бар құқық бұзушылық ең ауыр бабы бойынша бір рет саналады.",
        ru: "Правонарушение с несколькими статьями считается один раз, по самой тяжкой.")

    package init(among articles: CodeList, in edition: Edition) {
        self.init(among: articles, severities: edition.codeList(Self.severity)?.codes.map(\.code) ?? [])
    }

    init(among articles: CodeList, severities: [String]) { (self.articles, self.severities) = (articles, severities) }

    /// Returns one of the codes; nil if there are none.
    package func of(_ codes: [String], severity: String?, parts: (_ article: String) -> [String]) -> String? {
        guard codes.count > 1 else { return codes.first }
        let own = severity.flatMap(severities.firstIndex)
        func rank(_ code: String) -> (Int, Int, Int, Int) {
            guard let position = articles.codes.firstIndex(where: { $0.code == code }) else {
                // An article that the list lacks can have any severity.
                return (1, -1, -1, 0)
            }
            let article = articles.codes[position]
            let all = Citation(article: article, part: nil, point: nil).readings(of: Self.severity)
            // A part that the article lacks reads as all its parts.
            let cited = parts(code).map { Citation(article: article, part: $0, point: nil) }.filter {
                $0.readings(of: Self.severity) != all
            }
            let readings = cited.isEmpty ? all : cited.flatMap { $0.readings(of: Self.severity) }
            var ranks = readings.joined().compactMap(severities.firstIndex)
            // Facts lack the day of the act. A dated severity above that of the card did not apply on that day.
            if article.hasDatedValues, let own, ranks.contains(own) { ranks.removeAll { $0 > own } }
            return (own.map(ranks.contains) ?? !ranks.isEmpty ? 1 : 0, ranks.min() ?? -1, ranks.max() ?? -1, -position)
        }
        return codes.map { (code: $0, rank: rank($0)) }.max { $0.rank < $1.rank }?.code
    }
}

extension IndicatorHead {
    /// Returns the breakdown by the articles of a law; nil if the figure has none.
    package func articleCut(in edition: Edition) -> Cut? {
        cuts.first { cut in
            (cut.overlaps || cut.codeList == DerivedFields.articleList)
                && cut.codeList.flatMap(edition.codeList)?.numberPrefix.isEmpty == false
        }
    }
}

extension Indicator {
    /// Returns true if the public sees each record once, under its gravest article. That needs cards with a severity.
    package func countsGravestArticle(in edition: Edition) -> Bool {
        sources.allSatisfy { source in
            source.kind == edition.offences?.kind && source.readsOffenceState
                || source.measure == .count && source.persons == nil && source.severityField(in: edition) != nil
        }
    }
}

extension Indicator.Source {
    func severityField(in edition: Edition) -> Field? {
        kind.flatMap { edition.kind($0) }?.fields.first {
            $0.isFact && !$0.isSet && $0.codeList == GravestArticle.severity
        }
    }
}
