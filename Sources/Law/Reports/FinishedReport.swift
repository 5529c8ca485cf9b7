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
///
/// A form has thousands of figures with few different territories and values. These are numbered, so that each text is
/// looked up and sorted once.
struct Tally {
    private struct Amount {
        var whole: Int64 = 0
        var part: Int64 = 0
    }

    /// Figures of one indicator in one cut, or without a cut.
    private struct Block {
        /// Number of each value of the cut.
        var values: [FactValue: Int] = [:]
        /// Amounts by the number of the territory in the upper 32 bits, and that of the value in the lower ones.
        var amounts: [Int: Amount] = [:]

        mutating func add(_ value: Int64, to part: PlanUse.Part, territory: Int, code: Int) {
            switch part {
            case .whole: amounts[territory << 32 | code, default: Amount()].whole += value
            case .part: amounts[territory << 32 | code, default: Amount()].part += value
            }
        }
    }

    private let heads: [IndicatorHead]
    /// Number of each territory, from 1. The nation has 0.
    private var territories: [String: Int] = [:]
    /// Blocks of each indicator: first the one without a cut, then one for each cut.
    private var blocks: [[Block]]

    /// Starts every figure without a cut at zero, for the nation and these territories, so that all appear in the
    /// report.
    init(territories: [String], heads: [IndicatorHead]) {
        self.heads = heads
        for territory in territories { _ = self.territories.number(of: territory, from: 1) }
        var totals = Block(values: [.absent: 0])
        for territory in 0...self.territories.count { totals.add(0, to: .whole, territory: territory, code: 0) }
        blocks = heads.map { [totals] + $0.cuts.map { _ in Block() } }
    }

    mutating func take(_ rows: [CountRow], for use: PlanUse) {
        let place = use.cut.map { $0 + 1 } ?? 0
        var block = Block()
        swap(&block, &blocks[use.indicator][place])
        for row in rows {
            let code = use.cut == nil ? 0 : block.values.number(of: use.code ?? row.groups.last ?? .absent, from: 0)
            let value = row.value * use.sign
            if use.byTerritory, case .text(let territory) = row.groups[0] {
                block.add(value, to: use.part, territory: territories.number(of: territory, from: 1), code: code)
            }
            if use.feedsNation { block.add(value, to: use.part, territory: 0, code: code) }
        }
        blocks[use.indicator][place] = block
    }

    /// Returns the figures in a fixed order, which does not depend on the order of a dictionary.
    func figures(edition: Edition) -> [Figure] {
        let sorted = territories.sorted { $0.key < $1.key }
        let names: [String?] = [nil] + sorted.map(\.key)
        let territoryRanks = Self.ranks(of: [0] + sorted.map(\.value))
        var figures: [Figure] = []
        for (head, blocks) in zip(heads, blocks) {
            for (cut, block) in zip([nil] + head.cuts, blocks) {
                let values = Self.ordered(block.values, of: cut, edition)
                let valueRanks = Self.ranks(of: values.map(\.number))
                let amounts = block.amounts.map { key, amount in
                    (rank: territoryRanks[key >> 32] << 32 | valueRanks[key & 0xFFFF_FFFF], amount: amount)
                }
                for (rank, amount) in amounts.sorted(by: { $0.rank < $1.rank }) {
                    figures.append(
                        Figure(
                            indicator: head.code, unit: head.unit, territory: names[rank >> 32],
                            cut: values[rank & 0xFFFF_FFFF].value, unscaled: Self.value(amount, nature: head.nature),
                            scale: head.scale))
                }
            }
        }
        return figures
    }

    /// Returns the position of each of the numbers 0, 1, 2, … in a list of them.
    private static func ranks(of numbers: [Int]) -> [Int] {
        var ranks = numbers
        for (rank, number) in numbers.enumerated() { ranks[number] = rank }
        return ranks
    }

    private static func value(_ amount: Amount, nature: IndicatorHead.Nature) -> Int64? {
        switch nature {
        case .additive, .distinct, .movement: amount.whole
        case .share: Share.hundredthsOfPercent(amount.part, of: amount.whole)
        case .mean: Share.hundredths(amount.part, of: amount.whole)
        }
    }

    /// Returns the values of a cut in the order of their code list. Values that the list lacks follow, and the missing
    /// value is the last one.
    private static func ordered(
        _ values: [FactValue: Int], of cut: IndicatorHead.Cut?, _ edition: Edition
    ) -> [(number: Int, value: Figure.CutValue?)] {
        guard let cut else { return [(0, nil)] }
        guard !values.isEmpty else { return [] }
        let codes = cut.codeList.flatMap(edition.codeList)?.codes ?? []
        let places = Dictionary(codes.indices.lazy.map { (codes[$0].code, $0) }, uniquingKeysWith: min)
        let placed = values.map { value, number in
            let text =
                switch value {
                case .absent: ""
                case .text(let text): text
                case .integer(let number): String(number)
                }
            let place = places[text] ?? (cut.listedLabels(of: text, in: edition) == nil ? nil : 0)
            return (
                position: place ?? (text.isEmpty ? Int.max : Int.max - 1), number: number,
                value: Figure.CutValue(name: cut.name, code: text, labels: cut.labels(of: text, in: edition))
            )
        }
        return placed.indices
            .sorted { (placed[$0].position, placed[$0].value.code) < (placed[$1].position, placed[$1].value.code) }
            .map { (placed[$0].number, placed[$0].value) }
    }
}

extension Dictionary where Value == Int {
    /// Returns the number of a key. A new key gets the next one.
    fileprivate mutating func number(of key: Key, from first: Int) -> Int {
        if let known = self[key] { return known }
        let number = first + count
        self[key] = number
        return number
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
