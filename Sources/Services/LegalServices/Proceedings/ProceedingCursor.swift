package import Law
package import NodeBase
package import Records

/// Place in the list of a territory's open proceedings. The most urgent ones come first.
package struct ProceedingCursor: Hashable, Comparable {
    /// Number of the last day. Proceedings without one come last.
    package var until: Int64
    /// Address of the opening card.
    package var opening: Int64

    package init(until: Day?, opening: LogAddress) {
        self.until = until.map { Int64($0.number) } ?? Self.endless
        self.opening = opening.packed
    }

    /// - Parameter text: `next` of the page before.
    package init(text: String) throws(NodeError) {
        let parts = text.split(separator: ".", omittingEmptySubsequences: false).map { Int64($0) }
        guard parts.count == 2, let until = parts[0], let opening = parts[1] else { throw .wrongCursor(text) }
        (self.until, self.opening) = (until, opening)
    }

    private static let endless = Int64(Int32.max)

    package var text: String { "\(until).\(opening)" }

    func isLate(on day: Day) -> Bool { until < Int64(day.number) }

    package static func < (one: ProceedingCursor, other: ProceedingCursor) -> Bool {
        (one.until, one.opening) < (other.until, other.opening)
    }
}
