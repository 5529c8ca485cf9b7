import Contract
import Law
import Reports

/// Leading figure of a form by region and article, for this year and the years before.
///
/// Only placed periods are used, because no act covers other figures. Exact counts of cards add up within a year.
/// Counts by the state of an offence do not: a later decision can remove an offence of an earlier period.
struct OffenceYears: Sendable {
    /// Counts of one placed period.
    struct Piece: Sendable {
        var period: ReportPeriod
        /// Totals by territory. A territory whose total is unknown is missing.
        var totals: [String: Int64] = [:]
        /// Counts by territory and article.
        var counts: [String: [String: Int64]] = [:]
        /// Territories whose data are missing in part.
        var lacking: Set<String>
        var held: [CardCount] = []
        /// True if the period was filed under former counting rules.
        var isFormerCount = false
        /// Note that the present count differs from the published one.
        var changeNote: Labels?
        /// True if the counts of consecutive periods of the same rules give those of their span.
        var addsUp = true
        /// Articles that the rules of the filing did not know.
        var unknownArticles: Set<String> = []

        /// Returns nil if the filing has no such count. Its breakdown is withheld if a recount differs from it.
        func count(_ article: String?, in territory: String) -> Int64? {
            guard let article, let total = totals[territory] else { return totals[territory] }
            guard !unknownArticles.contains(article), total == 0 || counts[territory] != nil else { return nil }
            return counts[territory]?[article] ?? 0
        }

        var first: Int { period.firstDay.civil.month }
        var last: Int { period.lastDay.civil.month }
    }

    /// Consecutive months of one year that placed periods cover without an overlap.
    struct Span: Sendable {
        let year: Int
        let months: ClosedRange<Int>
        let pieces: [Piece]

        /// Returns nil if the territory has no data in any of the months, or a filing lacks the article's count.
        ///
        /// - Parameter article: nil for all offences.
        func count(_ article: String?, in territory: String) -> Int64? {
            let known = pieces.filter { $0.totals[territory] != nil }.map { $0.count(article, in: territory) }
            return known.isEmpty || known.contains(nil) ? nil : known.reduce(0) { $0 + ($1 ?? 0) }
        }

        var isFormerCount: Bool { pieces.contains(where: \.isFormerCount) }

        /// True if every total has its breakdown by article.
        var hasArticles: Bool {
            pieces.allSatisfy { piece in piece.totals.allSatisfy { $0.value == 0 || piece.counts[$0.key] != nil } }
        }

        /// Territories whose data are missing in some month.
        var lacking: Set<String> { pieces.reduce([]) { $0.union($1.lacking) } }

        func isComplete(in territory: String) -> Bool {
            pieces.allSatisfy { piece in
                piece.totals[territory] != nil
                    && (territory == OffenceYears.nation ? piece.lacking.isEmpty : !piece.lacking.contains(territory))
            }
        }

        var name: Labels {
            if let period = ReportPeriod(year: year, months: months.upperBound), months == 1...12 {
                return PeriodWords.name(period)
            }
            return PeriodWords.name(months: months, of: year)
        }
    }

    static let nation = "KZ"
    /// Number of years beside the newest one. More columns would not fit a page.
    private static let earlierYears = 4

    let form: Form
    let edition: Edition
    let figure: IndicatorHead
    let articles: CodeList
    /// True if an offence with several articles counts under the gravest one; false if it counts under each.
    let countsOnce: Bool
    /// Longest span of the newest year that has one.
    let current: Span
    /// Same months of the year before; nil if they are not placed.
    let before: Span?
    /// Longest span of each earlier year, newest first, unless it equals `before`.
    let earlier: [Span]

    /// - Parameter pages: public figures of one form, newest first.
    /// - Returns: nil if the leading figure is no exact count by article.
    init?(_ pages: [FormFigures]) {
        guard let newest = pages.first, let cut = Self.articleCut(of: newest),
            let articles = cut.codeList.flatMap(newest.edition.codeList)
        else { return nil }
        let own = pages.filter { $0.chosen.code == newest.chosen.code && Self.articleCut(of: $0)?.name == cut.name }
        let years = Dictionary(grouping: own.map { Self.piece($0, cut: cut.name) }, by: \.period.year)
        let spans = years.keys.sorted(by: >).compactMap { Self.longestSpan(of: years[$0] ?? []) }
        guard let current = spans.first else { return nil }
        let before = Self.span(current.months, of: years[current.year - 1] ?? [])
        (form, edition, figure) = (newest.form, newest.edition, newest.chosen)
        (self.articles, self.current, self.before) = (articles, current, before)
        countsOnce = !cut.overlaps || newest.form.indicators[0].countsGravestArticle(in: newest.edition)
        earlier = spans.dropFirst().prefix(Self.earlierYears).filter {
            $0.year != before?.year || $0.months != before?.months
        }
    }

    private static func articleCut(of page: FormFigures) -> IndicatorHead.Cut? {
        guard page.rules[page.chosen.code] == .exact, page.chosen.nature == .additive else { return nil }
        return page.chosen.articleCut(in: page.edition)
    }

    private static func piece(_ page: FormFigures, cut: String) -> Piece {
        var piece = Piece(period: page.period, lacking: Set(page.missing(in: page.chosen.code).map(\.territory)))
        piece.isFormerCount = page.isFormerCount
        piece.changeNote = page.changeNote
        piece.addsUp = page.isFormerCount || !page.form.indicators[0].readsOffenceState
        if page.isFormerCount, let rules = page.edition.offences {
            piece.unknownArticles = Set(rules.articles.unfinished.values)
        }
        piece.held = page.report.heldCards
        for place in piece.held.indices { piece.held[place].period = page.period.text }
        for territory in [page.whole] + page.territories {
            piece.totals[territory] = page.value(page.chosen.code, territory)?.unscaled
        }
        for part in page.report.parts where part.indicator == page.chosen.code && part.cut == cut {
            piece.counts[part.territory, default: [:]][part.code] = Amount(part.value)?.unscaled
        }
        return piece
    }

    /// Returns the longest span of a year; the latest of several.
    private static func longestSpan(of pieces: [Piece]) -> Span? {
        for count in (1...12).reversed() {
            for first in (1...13 - count).reversed() {
                if let span = span(first...first + count - 1, of: pieces) { return span }
            }
        }
        return nil
    }

    /// Covers the months with periods of one year, the longest ones first.
    private static func span(_ months: ClosedRange<Int>, of pieces: [Piece]) -> Span? {
        let fitting = pieces.filter { $0.first == months.lowerBound && $0.last <= months.upperBound }
        for piece in fitting.sorted(by: { $0.last > $1.last }) {
            let alike = pieces.filter { piece.addsUp && $0.addsUp && $0.isFormerCount == piece.isFormerCount }
            let rest =
                piece.last == months.upperBound ? [] : span(piece.last + 1...months.upperBound, of: alike)?.pieces
            if let rest { return Span(year: piece.period.year, months: months, pieces: [piece] + rest) }
        }
        return nil
    }

    // MARK: Answers

    /// Columns of counts, newest first.
    var spans: [Span] { [current] + (before.map { [$0] } ?? []) + earlier }

    /// Regions of the edition, and other territories that have figures.
    var territories: [String] {
        let counted = spans.flatMap(\.pieces).flatMap(\.totals.keys)
        return Set(edition.regions.map(\.code) + counted).subtracting([Self.nation]).sorted()
    }

    /// Returns the articles with a case in any of the spans, the most frequent of this year first. The empty code
    /// stands for cards without an article.
    func articles(in territory: String) -> [String] {
        let codes = Set(spans.flatMap(\.pieces).flatMap { ($0.counts[territory] ?? [:]).keys })
        let ranking = spans.first(where: \.hasArticles) ?? current
        return codes.map { (count: ranking.count($0, in: territory) ?? 0, code: $0) }
            .sorted { ($1.count, $0.code) < ($0.count, $1.code) }.map(\.code)
    }

    /// Returns the change against the same months of the year before, in percent. Missing data would look like a
    /// change, so both years must be complete. The whole country can lack the same territories in both. Other counting
    /// rules would look like a change, too.
    func change(_ article: String?, in territory: String) -> Amount? {
        guard let before, before.isFormerCount == current.isFormerCount,
            let now = current.count(article, in: territory),
            let then = before.count(article, in: territory),
            territory == Self.nation
                ? current.lacking == before.lacking
                : current.isComplete(in: territory) && before.isComplete(in: territory)
        else { return nil }
        return Amount(now).change(since: Amount(then))
    }

    /// Returns the count of this year for 100,000 inhabitants; nil if their number is not known, or data are missing.
    func rate(_ article: String?, in territory: String) -> Amount? {
        let known = edition.regions.filter { territory == Self.nation || $0.code == territory }.map(\.population)
        let people = known.reduce(0) { $0 + Int128($1?.count ?? 0) }
        guard people > 0, !known.contains(nil), current.isComplete(in: territory),
            let count = current.count(article, in: territory)
        else { return nil }
        return Amount(Int64(clamping: (Int128(count) * 20_000_000 + people) / (2 * people)), scale: 2)
    }

    /// Day of the numbers of inhabitants; nil if the edition has none.
    var populationDay: Day? { edition.regions.compactMap(\.population).first?.day }
}
