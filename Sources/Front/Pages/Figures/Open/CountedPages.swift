import Contract
import Law
import Reports

/// Counts of one public page, the same in all languages.
struct CountedPage: Sendable {
    struct Figure: Sendable {
        var indicator: Indicator
        /// The whole country, then territories.
        var places: [String]
        var values: [Int64]
    }

    /// Parts of a figure for the whole country, by the value of one field.
    struct Breakdown: Sendable {
        var indicator: Indicator
        var cut: String
        var field: FieldNumber
        /// Values of the field; empty for records that lack it.
        var codes: [String]
        var values: [Int64]
    }

    /// Page as one filing has made it. Readers can keep it after a revision.
    struct Version: Hashable, Sendable {
        var form: String
        var period: String
        var revision: UInt64
        /// Number of figures and breakdowns. A later edition can add some.
        var size: Int
    }

    /// Day of the filing.
    let placed: String
    let revision: UInt64
    /// True for the last filing.
    let isPresent: Bool
    let form: Form
    let period: ReportPeriod
    let edition: Edition
    let whole: String
    let figures: [Figure]
    let breakdowns: [Breakdown]

    var version: Version {
        Version(
            form: form.key, period: period.text, revision: revision,
            size: figures.reduce(breakdowns.count) { $0 + $1.values.count })
    }

    /// Counts of figures and of their parts.
    var counts: [FormFigures.Place: Int64] {
        var counts: [FormFigures.Place: Int64] = [:]
        for figure in figures {
            for (territory, value) in zip(figure.places, figure.values) {
                counts[FormFigures.Place(indicator: figure.indicator.code, territory: territory)] = value
            }
        }
        for breakdown in breakdowns {
            for (code, value) in zip(breakdown.codes, breakdown.values) {
                let place = FormFigures.Place(
                    indicator: breakdown.indicator.code, territory: whole, cut: breakdown.cut, code: code)
                counts[place] = value
            }
        }
        return counts
    }

    /// Places of the small counts.
    var small: Set<FormFigures.Place> { Set(counts.filter { PublishedCounts.isSmall($0.value) }.keys) }

    init(_ page: FormFigures, placed: String, revision: UInt64, isPresent: Bool) {
        self.placed = placed
        self.revision = revision
        self.isPresent = isPresent
        form = page.form
        period = page.period
        edition = page.edition
        whole = page.whole
        let territories = page.territories
        figures = page.heads.compactMap { head -> Figure? in
            guard head.scale == 0, let indicator = page.form.indicators.first(where: { $0.code == head.code }) else {
                return nil
            }
            let places = [page.whole] + (page.isCountedByTerritory(head) ? territories : [])
            let values = places.map { page.value(head.code, $0)?.unscaled ?? 0 }
            return Figure(indicator: indicator, places: places, values: values)
        }
        breakdowns = page.openCuts.map { cut in
            let parts = page.parts(cut.head.name)
            return Breakdown(
                indicator: cut.indicator, cut: cut.head.name, field: cut.field, codes: parts.map(\.code),
                values: parts.map { Amount($0.value)?.unscaled ?? 0 })
        }
    }
}

/// Counts of several public pages with all sums that readers can calculate from them.
struct CountedPages: Sendable {
    /// Figure of a page, with the positions of its counts by territory.
    private struct Row: Sendable {
        var form: String
        var period: ReportPeriod
        var revision: UInt64
        var indicator: String
        /// Breakdown and value of a part; empty for a whole figure.
        var cut = ""
        var code = ""
        var cards: CountedCards
        var places: [String]
        var positions: [String: Int]
        /// True if a later version of the page has taken the place of this one in sums with other pages.
        var isFormer = false

        var isRevised: Bool { revision > 1 }
    }

    /// Breakdown of a page.
    private struct Breakdown: Sendable {
        var form: String
        var period: ReportPeriod
        /// Records of the whole figure.
        var cards: CountedCards
        var field: FieldNumber
        var parts: [Row]
    }

    private(set) var versions: Set<CountedPage.Version> = []
    private(set) var counts = PublishedCounts()
    private var rows: [Row] = []
    /// Positions in `rows` by period. A page is compared with few others, however many there are.
    private var rowsOfPeriod: [ReportPeriod: [Int]] = [:]
    /// Positions in `rows` of the figures of the same records.
    private var equalRows: [CountedCards: [Int]] = [:]
    private var breakdowns: [Breakdown] = []

    /// Number of counts on the present pages, of the hidden ones, and of the small ones among these.
    var extent: (all: Int, hidden: Int, small: Int) {
        counts.extent(of: rows.filter { !$0.isFormer }.flatMap { Array($0.positions.values) })
    }

    /// Adds the new pages of one day, and decides which of their counts are hidden.
    ///
    /// - Parameter hidden: counts that earlier pages hide. A page that is judged again keeps them hidden. Filings tell
    ///   nothing about former breakdowns, so hidden parts stay hidden after a revision, too.
    mutating func add(
        _ day: ArraySlice<CountedPage>, after hidden: [CountedPage.Version: Set<FormFigures.Place>],
        solver: ((String) -> String?)?
    ) {
        counts.beginDay()
        for page in day {
            let former = hidden.filter { $0.key.form == page.form.key && $0.key.period == page.period.text }
            let kept = former.flatMap { version, places in
                places.filter { !$0.cut.isEmpty || version.revision == page.revision }
            }
            add(page, hiding: Set(kept))
        }
        counts.protectDay(solver: solver)
    }

    /// Adds a page that readers have.
    ///
    /// - Parameter hidden: counts that the page hides.
    mutating func add(_ page: CountedPage, hiding hidden: Set<FormFigures.Place>) {
        versions.insert(page.version)
        for place in rowsOfPeriod[page.period, default: []] where rows[place].form == page.form.key {
            rows[place].isFormer = true
        }
        breakdowns.removeAll { $0.form == page.form.key && $0.period == page.period }
        for figure in page.figures {
            var positions: [Int] = []
            for (territory, value) in zip(figure.places, figure.values) {
                let place = FormFigures.Place(indicator: figure.indicator.code, territory: territory)
                positions.append(counts.add(value, isHidden: hidden.contains(place)))
            }
            if let whole = positions.first, positions.count > 1 {
                counts.addSum([whole], Array(positions.dropFirst()))
            }
            add(
                Row(
                    form: page.form.key, period: page.period, revision: page.revision,
                    indicator: figure.indicator.code,
                    cards: CountedCards(figure.indicator), places: figure.places,
                    positions: Dictionary(zip(figure.places, positions), uniquingKeysWith: { first, _ in first })))
        }
        for breakdown in page.breakdowns {
            var parts: [Row] = []
            for (code, value) in zip(breakdown.codes, breakdown.values) {
                let place = FormFigures.Place(
                    indicator: breakdown.indicator.code, territory: page.whole, cut: breakdown.cut, code: code)
                let position = counts.add(value, isHidden: hidden.contains(place))
                parts.append(
                    Row(
                        form: page.form.key, period: page.period, revision: page.revision,
                        indicator: breakdown.indicator.code, cut: breakdown.cut, code: code,
                        cards: CountedCards(breakdown.indicator, cut: breakdown.cut, code: code),
                        places: [page.whole], positions: [page.whole: position]))
            }
            for part in parts { add(part) }
            breakdowns.append(
                Breakdown(
                    form: page.form.key, period: page.period, cards: CountedCards(breakdown.indicator),
                    field: breakdown.field, parts: parts))
        }
        addSums(of: page)
        addPartSums(of: page)
    }

    private mutating func add(_ row: Row) {
        connect(row)
        equalRows[row.cards, default: []].append(rows.count)
        rowsOfPeriod[row.period, default: []].append(rows.count)
        rows.append(row)
    }

    // MARK: Sums

    /// Returns the figures and parts of a period that no revision has replaced.
    ///
    /// - Parameter form: key of the only form; nil for all forms.
    private func present(_ period: ReportPeriod, of form: String? = nil) -> [Row] {
        rowsOfPeriod[period, default: []].map { rows[$0] }.filter { !$0.isFormer && (form ?? $0.form) == $0.form }
    }

    /// Adds a sum of figures for each territory that all of them have. A missing figure is nil.
    private mutating func addSum(
        _ left: [Row?], _ right: [Row?], hasRest: Bool = false, isExact: Bool = false
    ) {
        for place in left.compactMap({ $0 }).first?.places ?? [] {
            let known = [left, right].map { side in side.compactMap { $0?.positions[place] } }
            guard known[0].count == left.count, known[1].count == right.count else { continue }
            counts.addSum(known[0], known[1], hasRest: hasRest, isExact: isExact)
        }
    }

    /// Adds the sums that the form names, and those of its balances. A number at the end of a period is the one at the
    /// start of the next.
    private mutating func addSums(of page: CountedPage) {
        let own = present(page.period, of: page.form.key)
        let earlier = rowsOfPeriod.keys.first { $0.next == page.period }
        let before = earlier.map { present($0, of: page.form.key) } ?? []
        let after = present(page.period.next, of: page.form.key)
        func row(_ code: String, in rows: [Row]) -> Row? { rows.first { $0.indicator == code && $0.cut.isEmpty } }
        for sum in page.form.sums {
            addSum(sum.left.map { row($0, in: own) }, sum.right.map { row($0, in: own) }, hasRest: sum.hasRest)
        }
        for balance in page.form.balances {
            let (start, end) = (row(balance.start, in: own), row(balance.end, in: own))
            addSum([start, row(balance.taken, in: own)], [row(balance.ended, in: own), end])
            addSum([start], [row(balance.end, in: before)], isExact: page.revision > 1)
            addSum([end], [row(balance.start, in: after)], isExact: page.revision > 1)
        }
    }

    /// Adds the sums of parts that make up a figure of the whole country: the one that is broken down, or one with a
    /// condition on the same field, such as the grave offences. That figure can be on another page.
    private mutating func addPartSums(of page: CountedPage) {
        let context = ConditionContext(edition: page.edition, received: page.period.lastDay)
        let figures = present(page.period).filter { $0.cut.isEmpty }
        for breakdown in breakdowns where breakdown.period == page.period {
            for figure in figures where figure.form == page.form.key || breakdown.form == page.form.key {
                guard
                    figure.cards == breakdown.cards
                        || figure.cards.isPart(of: breakdown.cards, by: breakdown.field)
                else { continue }
                let parts = breakdown.parts.filter {
                    figure.cards.contains($0.code, of: breakdown.field, in: breakdown.cards, context)
                }
                addSum([figure], parts, isExact: page.revision > 1 && figure.form != breakdown.form)
            }
        }
    }

    /// Adds the sums of a figure with others that count the same records, some of them, or those of other months.
    private mutating func connect(_ row: Row) {
        for place in rowsOfPeriod[row.period, default: []] {
            let other = rows[place]
            if other.isFormer {
                // Readers know what a revision has not changed from either page.
                if other.form == row.form, other.cards == row.cards { addSum([row], [other], isExact: true) }
            } else if other.cards == row.cards {
                addSum([row], [other], isExact: row.isRevised)
            } else if row.cards.isPart(of: other.cards) {
                addSum([other], [row], hasRest: true)
            } else if other.cards.isPart(of: row.cards) {
                addSum([row], [other], hasRest: true)
            }
        }
        guard row.cards.addsUp else { return }
        let same = equalRows[row.cards, default: []].map { rows[$0] }.filter { !$0.isFormer } + [row]
        for whole in same where whole.period == row.period || row.period.isWithin(whole.period) {
            var months: [Row] = []
            for part in same where part.period.isWithin(whole.period) {
                if !months.contains(where: { $0.period == part.period }) { months.append(part) }
            }
            guard !months.isEmpty else { continue }
            let days = months.reduce(0) { $0 + $1.period.dayCount }
            addSum([whole], months, hasRest: days < whole.period.dayCount, isExact: row.isRevised)
        }
    }

    // MARK: Answers

    /// Returns the counts that a page hides after a filing.
    func hidden(on form: String, _ period: ReportPeriod, revision: UInt64) -> Set<FormFigures.Place> {
        var hidden: Set<FormFigures.Place> = []
        for row in rowsOfPeriod[period, default: []].map({ rows[$0] })
        where row.form == form && row.revision == revision {
            for (territory, position) in row.positions {
                let place = FormFigures.Place(
                    indicator: row.indicator, territory: territory, cut: row.cut, code: row.code)
                // A page with further figures is judged again, and its last rows count.
                if counts.isHidden(position) { hidden.insert(place) } else { hidden.remove(place) }
            }
        }
        return hidden
    }
}

extension ReportPeriod {
    fileprivate var dayCount: Int32 { lastDay.number - firstDay.number + 1 }

    fileprivate func isWithin(_ other: ReportPeriod) -> Bool {
        self != other && other.firstDay <= firstDay && lastDay <= other.lastDay
    }
}
