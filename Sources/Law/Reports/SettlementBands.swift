package import Law

/// Bands in which the public sees the number of cases in a settlement.
package enum SettlementBands {
    /// Lowest numbers of the bands. Fewer cases are not shown.
    private static let limits: [Int64] = [least, 10, 20, 50, 100]
    private static let least: Int64 = 5

    /// Returns the lowest number of the band that contains a count.
    static func lowest(of count: Int64) -> Int64 { limits.last { $0 <= count } ?? 0 }

    /// Returns the highest number of the band that contains a count; nil for the last band.
    package static func highest(of count: Int64) -> Int64? { limits.first { $0 > count }.map { $0 - 1 } }

    /// Returns the band that contains a count, such as `5–9` or `100+`.
    package static func text(of count: Int64) -> String {
        String(lowest(of: count)) + (highest(of: count).map { "–\($0)" } ?? "+")
    }

    package static let words = Labels(
        en: "Settlements have bands, such as 5–9. Those with few cases are left out.",
        kk: "Елді мекендер үшін аралық көрсетілген, мысалы 5–9. Оқиғасы аз елді мекендер көрсетілмейді.",
        ru: "Для населённых пунктов указан интервал, например 5–9. Пункты с малым числом случаев не указаны.")

    /// Returns the positions of the counts of a territory whose bands may be shown. The smallest counts are left out
    /// until the bands give no small one away.
    static func shown(_ counts: [Int64], total: Int64) -> [Int] {
        var shown = counts.indices.filter { counts[$0] >= least }
        shown.sort { (counts[$1], $0) < (counts[$0], $1) }
        while !shown.isEmpty, areTelling(shown.map { counts[$0] }, others: counts.count - shown.count, total: total) {
            shown.removeLast()
        }
        return shown.sorted()
    }

    /// Returns true if the bands of these counts tell too much about the other settlements. Readers know the total of
    /// the territory.
    private static func areTelling(_ counts: [Int64], others: Int, total: Int64) -> Bool {
        let most = total - counts.reduce(0) { $0 + lowest(of: $1) }
        if counts.reduce(0, +) != total, most < least { return true }
        let ends = counts.compactMap { highest(of: $0) }
        guard others > 0, ends.count == counts.count else { return false }
        // Each of the others has a small count or none. If it can have none, its count stays open.
        return total - ends.reduce(0, +) > Int64(others - 1) * (least - 1)
    }
}
