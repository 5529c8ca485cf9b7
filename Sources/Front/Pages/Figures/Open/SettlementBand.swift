import Contract
import Law
import Reports

/// Number of cases in a settlement as the public sees it: a band instead of the count.
struct SettlementBand: Hashable, Sendable {
    var settlement: Settlement
    var indicator: String
    var lowest: Int64
    /// Highest number of the band; nil for the last band.
    var highest: Int64? { SettlementBands.highest(of: lowest) }
}
