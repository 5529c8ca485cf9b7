package import Law

/// A counted form with its figures in a fixed order.
package struct FinishedReport: Sendable {
    package let form: Form
    package let edition: Edition
    package let period: ReportPeriod
    package let heads: [IndicatorHead]
    /// The figures in a fixed order:
    ///
    /// 1. by indicator, as the form lists them;
    /// 2. figures without a cut, then cut by cut;
    /// 3. the nation, then territories by code;
    /// 4. values in the order of their code list, the missing value last.
    package let figures: [Figure]

    /// Name of the part with the records that lack the value of a breakdown.
    package static let notStated = Labels(en: "not stated", kk: "көрсетілмеген", ru: "не указано")

    /// Returns the bodies whose ready-made figures make up each figure without a cut, by indicator and territory (nil
    /// for the nation). Figures that are missing here were counted from records.
    package func bodies() -> [String: [String?: [String]]] {
        var bodies: [String: [String?: [String]]] = [:]
        let cuts = Dictionary(heads.map { ($0.code, $0.handedInBy) }, uniquingKeysWith: { first, _ in first })
        for figure in figures {
            guard let name = cuts[figure.indicator] ?? nil else { continue }
            if figure.cut == nil { bodies[figure.indicator, default: [:]][figure.territory, default: []] += [] }
            guard let cut = figure.cut, cut.name == name, !cut.code.isEmpty else { continue }
            bodies[figure.indicator, default: [:]][figure.territory, default: []].append(cut.code)
        }
        return bodies
    }

    /// Returns the territories from which no body has submitted a figure. Returns none if the form is counted from
    /// records only.
    package func territoriesWithoutFigures() -> [String] {
        let submitted = bodies().values
        let territories = Set(submitted.flatMap(\.keys).compactMap(\.self))
        return territories.filter { territory in submitted.allSatisfy { ($0[territory] ?? []).isEmpty } }.sorted()
    }

    /// Returns the name of an indicator's unit in three languages, or the unit's code if no list names it.
    package func unitLabels(_ unit: String) -> Labels { edition.unitLabels(unit) }
}

extension Edition {
    /// Returns the name of an indicator's unit in three languages, or the unit's code if no list names it.
    package func unitLabels(_ unit: String) -> Labels {
        if unit == "PERCENT" { return Labels(en: "percent", kk: "пайыз", ru: "процент") }
        if unit == "DAYS" { return Labels(en: "working days", kk: "жұмыс күндері", ru: "рабочие дни") }
        return codeList("unit")?.code(unit)?.labels ?? Labels(en: unit, kk: unit, ru: unit)
    }
}

/// A number in a report.
package struct Figure: Hashable, Sendable {
    package struct CutValue: Hashable, Sendable {
        package var name: String
        /// The code, or the number of the settlement; empty if the records have no value.
        package var code: String
        package var labels: Labels
    }

    package var indicator: String
    package var unit: String
    /// The territory; nil for the nation.
    package var territory: String?
    package var cut: CutValue?
    /// The value without its decimal point, with `scale` decimal digits; nil for a share without a whole.
    package var unscaled: Int64?
    package var scale: UInt8

    /// The value as `1200.00`; empty for a share without a whole.
    package var text: String {
        guard let unscaled else { return "" }
        guard scale > 0 else { return String(unscaled) }
        let digits = String(unscaled.magnitude)
        let width = Int(scale) + 1
        let padded = String(repeating: "0", count: max(0, width - digits.utf8.count)) + digits
        return (unscaled < 0 ? "-" : "") + padded.dropLast(Int(scale)) + "." + padded.suffix(Int(scale))
    }
}

/// Sums the answers of plans to figures.
struct Tally {
    private struct Key: Hashable {
        var indicator: Int
        var cut: Int?
        /// The territory; nil for the nation.
        var territory: String?
        var code: FactValue?
    }

    private struct Amount {
        var whole: Int64 = 0
        var part: Int64 = 0
    }

    private let heads: [IndicatorHead]
    private var amounts: [Key: Amount] = [:]

    /// Starts every figure without a cut at zero, for the nation and these territories, so that all appear in the
    /// report.
    init(territories: [String], heads: [IndicatorHead]) {
        self.heads = heads
        for indicator in heads.indices {
            amounts[Key(indicator: indicator)] = Amount()
            for territory in territories { amounts[Key(indicator: indicator, territory: territory)] = Amount() }
        }
    }

    mutating func take(_ rows: [CountRow], for use: PlanUse) {
        for row in rows {
            let code = use.code ?? (use.cut == nil ? nil : row.groups.last)
            let value = row.value * use.sign
            if use.byTerritory, case .text(let territory) = row.groups[0] {
                add(value, Key(indicator: use.indicator, cut: use.cut, territory: territory, code: code), use.part)
            }
            if use.feedsNation {
                add(value, Key(indicator: use.indicator, cut: use.cut, territory: nil, code: code), use.part)
            }
        }
    }

    private mutating func add(_ value: Int64, _ key: Key, _ part: PlanUse.Part) {
        switch part {
        case .whole: amounts[key, default: Amount()].whole += value
        case .part: amounts[key, default: Amount()].part += value
        }
    }

    /// Returns the figures in a fixed order, which does not depend on the order of a dictionary.
    func figures(edition: Edition) -> [Figure] {
        amounts.map { key, amount in (Rank(key, head: heads[key.indicator], edition: edition), key, amount) }
            .sorted { $0.0 < $1.0 }
            .map { rank, key, amount in
                let head = heads[key.indicator]
                return Figure(
                    indicator: head.code, unit: head.unit, territory: key.territory,
                    cut: key.cut.map {
                        Figure.CutValue(name: head.cuts[$0].name, code: rank.code, labels: rank.labels)
                    },
                    unscaled: Self.value(amount, nature: head.nature), scale: head.scale)
            }
    }

    private static func value(_ amount: Amount, nature: IndicatorHead.Nature) -> Int64? {
        switch nature {
        case .additive, .distinct, .movement: amount.whole
        case .share: Share.hundredthsOfPercent(amount.part, of: amount.whole)
        case .mean: Share.hundredths(amount.part, of: amount.whole)
        }
    }

    /// The position of a figure in the report.
    private struct Rank: Comparable {
        let indicator: Int
        let cut: Int
        let territory: String
        /// The position of the value in its code list. It is higher for values that the list lacks, and highest for the
        /// missing value.
        let position: Int
        let code: String
        let labels: Labels

        init(_ key: Key, head: IndicatorHead, edition: Edition) {
            indicator = key.indicator
            cut = key.cut.map { $0 + 1 } ?? 0
            territory = key.territory ?? ""
            let text =
                switch key.code {
                case nil, .absent: ""
                case .text(let text): text
                case .integer(let number): String(number)
                }
            code = text
            var found: (position: Int, labels: Labels)?
            if let cut = key.cut, let list = head.cuts[cut].codeList.flatMap(edition.codeList),
                let place = list.codes.firstIndex(where: { $0.code == text })
            {
                found = (place, list.codes[place].labels)
            } else if let cut = key.cut, head.cuts[cut].isSettlement, let id = Int64(text),
                let settlement = edition.settlement(id)
            {
                found = (0, settlement.labels)
            } else if let cut = key.cut, head.cuts[cut].isKind, let kind = edition.kind(text) {
                found = (0, kind.labels)
            }
            labels = found?.labels ?? (text.isEmpty ? FinishedReport.notStated : Labels(en: text, kk: text, ru: text))
            position = found?.position ?? (text.isEmpty ? Int.max : Int.max - 1)
        }

        static func < (left: Rank, right: Rank) -> Bool {
            (left.indicator, left.cut, left.territory, left.position, left.code)
                < (right.indicator, right.cut, right.territory, right.position, right.code)
        }
    }
}

package enum Share {
    /// Returns the share, rounded half up; nil if the whole is zero.
    package static func hundredthsOfPercent(_ part: Int64, of whole: Int64) -> Int64? {
        whole > 0 ? (part * 20_000 + whole) / (2 * whole) : nil
    }

    /// Returns the mean, rounded half away from zero; nil if there are no values.
    static func hundredths(_ sum: Int64, of count: Int64) -> Int64? {
        guard count > 0 else { return nil }
        // A sum of money times 200 can exceed 64 bits.
        let rounded = (Int128(sum.magnitude) * 200 + Int128(count)) / (2 * Int128(count))
        return Int64(clamping: sum < 0 ? -rounded : rounded)
    }
}
