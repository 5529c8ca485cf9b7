import Contract
import Law
import Records
import Reports
import Vault

/// Figures of an act that places a form, and the digests of their breakdowns.
extension FiledReport.Figure {
    /// Stands before the name of a breakdown, in place of a territory. An act has no other place for a digest that
    /// programs of the first release can read.
    private static let mark = "parts by "

    /// Name of the breakdown, such as `severity`, if the value is a digest; nil for a figure.
    var cut: String? { territory.hasPrefix(Self.mark) ? String(territory.dropFirst(Self.mark.count)) : nil }

    /// Copies a whole figure.
    init(_ figure: ReportRunAnswer.Figure) {
        self.init(indicator: figure.indicator, territory: figure.territory, value: figure.value.unscaled)
    }

    /// Returns a digest of each breakdown. It changes if a case moves from one part to another, which no total shows.
    static func digests(of parts: [ReportRunAnswer.Part]) -> [FiledReport.Figure] {
        var lines: [FiledReport.Figure: [String]] = [:]
        for part in parts {
            // A part without cases can be zero or missing.
            guard let value = part.value.unscaled, value != 0 else { continue }
            let key = FiledReport.Figure(indicator: part.indicator, territory: mark + part.cut, value: nil)
            lines[key, default: []].append("\(part.territory) \(part.code) \(value)\n")
        }
        let digests = lines.map { key, lines in
            FiledReport.Figure(indicator: key.indicator, territory: key.territory, value: digest(lines.sorted()))
        }
        return digests.sorted { ($0.indicator, $0.territory) < ($1.indicator, $1.territory) }
    }

    /// Stands before the code of a section, in place of an indicator.
    private static let sectionMark = "section "

    /// Creates the digest of all figures of a section.
    init(_ table: SectionTable) {
        self.init(
            indicator: Self.sectionMark + table.section.code, territory: Self.mark + "rows",
            value: Self.digest(table.lines))
    }

    /// Stands after `mark` in a row that counts missing or held cards.
    private static let gapMark = "cards "

    init(gap: CardCount, of indicator: String, in territory: String) {
        self.init(
            indicator: indicator, territory: Self.mark + Self.gapMark + territory + " " + gap.kind,
            value: Int64(clamping: gap.cards))
    }

    /// Place and kind of the cards, if the value is a number of missing or held ones.
    var gap: (territory: String, kind: String)? {
        guard let cut, cut.hasPrefix(Self.gapMark) else { return nil }
        let words = cut.split(separator: " ", maxSplits: 2).map(String.init)
        return words.count == 3 ? (words[1], words[2]) : nil
    }

    /// Stands in place of an indicator in the row that has the version of the counting rules.
    private static let methodMark = "counting method"

    init(methodOf form: Form) {
        self.init(indicator: Self.methodMark, territory: Self.mark + "method", value: form.method)
    }

    var isMethod: Bool { indicator == Self.methodMark }

    var isOfSection: Bool { cut != nil && indicator.hasPrefix(Self.sectionMark) }

    private static func digest(_ lines: [String]) -> Int64 {
        Digest.of(Array(lines.joined().utf8)).bytes.prefix(8).reduce(Int64(0)) { $0 << 8 | Int64($1) }
    }
}

extension FiledReport {
    /// Version of the counting rules; nil in an act from before the cumulative schedules.
    var method: Int64? { figures.last(where: \.isMethod)?.value }

    func hasOtherRules(than form: Form) -> Bool { method ?? 1 != form.method }

    /// Codes of the indicators that the act covers.
    var indicators: Set<String> { Set(figures.filter { $0.cut == nil }.map(\.indicator)) }

    /// Returns the digests that differ from those of the present figures. A stored act can have none.
    func changedParts(in present: [ReportRunAnswer.Part]) -> [Figure] {
        let placed = figures.filter { $0.cut != nil && !$0.isOfSection && !$0.isMethod && $0.gap == nil }
        guard !placed.isEmpty else { return [] }
        let now = Set(Figure.digests(of: present))
        return placed.filter { !now.contains($0) }
    }

    /// Returns the digests of the counted sections that differ from the filed ones. A section that the act lacks has
    /// not changed.
    func changedSections(in present: [SectionTable]) -> [Figure] {
        present.map { Figure($0) }.filter { now in
            figures.contains { $0.isOfSection && $0.indicator == now.indicator && $0 != now }
        }
    }
}

extension ReportRunAnswer.Placing {
    /// Returns the placings of a form and period, each with the figures that it changed.
    ///
    /// - Parameters:
    ///   - scales: number of decimal digits of each indicator. Others are left out.
    ///   - territory: the only territory to show; nil for all.
    static func all(
        _ revisions: [FiledReports.Revision], scales: [String: UInt8], territory: String?
    ) -> [ReportRunAnswer.Placing] {
        var earlier: FiledReport?
        return revisions.map { revision in
            let changes = earlier.map { revision.report.changes(since: $0, scales: scales) } ?? []
            earlier = revision.report
            var placing = ReportRunAnswer.Placing(
                revision: UInt64(revision.number), act: revision.act.number, date: revision.act.date.text,
                note: revision.report.note, changes: changes.filter { territory == nil || $0.territory == territory })
            placing.position = revision.report.position
            return placing
        }
    }
}

extension FiledReport {
    func changes(
        since earlier: FiledReport, scales: [String: UInt8]
    ) -> [ReportRunAnswer.Placing.Change] {
        let before = Dictionary(
            earlier.figures.map { ([$0.indicator, $0.territory], $0.value) }, uniquingKeysWith: { $1 })
        return figures.filter { $0.cut == nil }.compactMap { figure in
            let old: Int64? = before[[figure.indicator, figure.territory]] ?? nil
            guard let scale = scales[figure.indicator], old ?? 0 != figure.value ?? 0 else { return nil }
            return ReportRunAnswer.Placing.Change(
                indicator: figure.indicator, territory: figure.territory,
                before: .figure(unscaled: old, scale: scale),
                after: .figure(unscaled: figure.value, scale: scale))
        }
    }
}

extension JSONValue {
    /// Returns a figure with `scale` decimal digits; null if it has no value.
    static func figure(unscaled: Int64?, scale: UInt8) -> JSONValue {
        guard let unscaled else { return .null }
        return scale == 0 ? .integer(unscaled) : .number(Decimals.text(unscaled: unscaled, scale: scale))
    }

    /// Value of a figure without its decimal point; nil for a share without a whole. The text has every digit.
    fileprivate var unscaled: Int64? {
        switch self {
        case .integer(let integer): integer
        case .number(let text): Int64(text.filter { $0 != "." })
        default: nil
        }
    }
}
