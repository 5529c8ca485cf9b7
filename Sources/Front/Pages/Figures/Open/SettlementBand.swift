import Contract
import Law
import Reports

/// Number of cases in a settlement as the public sees it: a band instead of the count.
struct SettlementBand: Hashable, Sendable {
    var settlement: Settlement
    var lowest: Int64
    /// Highest number of the band; nil for the last band.
    var highest: Int64?

    /// Lowest numbers of the bands. Fewer cases are not shown.
    static let limits: [Int64] = [PublishedCounts.threshold, 10, 20, 50, 100]

    /// - Parameter count: number of cases, at least the lowest limit.
    init(_ settlement: Settlement, count: Int64) {
        self.settlement = settlement
        lowest = Self.limit(of: count)
        highest = Self.highest(of: count)
    }

    /// Returns the lowest number of the band that contains a count.
    private static func limit(of count: Int64) -> Int64 { limits.last { $0 <= count } ?? 0 }

    /// Returns the highest number of the band that contains a count; nil for the last band.
    private static func highest(of count: Int64) -> Int64? { limits.first { $0 > count }.map { $0 - 1 } }

    /// Returns the positions of the counts of a territory whose bands may be shown. The smallest counts are left out
    /// until the bands give no small one away.
    static func shown(_ counts: [Int64], total: Int64) -> [Int] {
        var shown = counts.indices.filter { counts[$0] >= PublishedCounts.threshold }
        shown.sort { (counts[$1], $0) < (counts[$0], $1) }
        while !shown.isEmpty, areTelling(shown.map { counts[$0] }, others: counts.count - shown.count, total: total) {
            shown.removeLast()
        }
        return shown.sorted()
    }

    /// Returns true if the bands of these counts tell too much about the other settlements. Readers know the total of
    /// the territory.
    private static func areTelling(_ counts: [Int64], others: Int, total: Int64) -> Bool {
        let most = total - counts.reduce(0) { $0 + limit(of: $1) }
        if counts.reduce(0, +) != total, most < PublishedCounts.threshold { return true }
        let ends = counts.compactMap { Self.highest(of: $0) }
        guard others > 0, ends.count == counts.count else { return false }
        // Each of the others has a small count or none. If it can have none, its count stays open.
        let least = total - ends.reduce(0, +)
        return least > Int64(others - 1) * (PublishedCounts.threshold - 1)
    }
}

extension FormFigures {
    /// Returns the bands of the chosen figure by settlement. A territory with a hidden figure has none.
    func settlementBands(hidden: Set<Place>) -> [SettlementBand] {
        guard let cut = chosen.cuts.first(where: \.isSettlement), chosen.nature == .additive else { return [] }
        let counts = Dictionary(
            parts(cut.name).map { ($0.code, Amount($0.figure.value)?.unscaled ?? 0) }, uniquingKeysWith: { $0 + $1 })
        return edition.regions.flatMap { region -> [SettlementBand] in
            let isHidden = hidden.contains(Place(indicator: chosen.code, territory: region.code))
            guard let total = value(chosen.code, region.code), !isHidden else { return [] }
            let settlements = edition.settlements.filter { $0.region == region.code }
            let own = settlements.map { counts[String($0.id)] ?? 0 }
            return SettlementBand.shown(own, total: total.unscaled).map { place in
                SettlementBand(settlements[place], count: own[place])
            }
        }
    }
}
