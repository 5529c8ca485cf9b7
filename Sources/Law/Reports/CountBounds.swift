/// Limits that follow from one sum after the other.
extension PublishedCounts {
    /// Number of counts that are considered together, nearest first.
    private static let mostLinked = 200

    /// Returns the largest distance between two values of a count that the sums around it leave possible.
    func width(of count: Int) -> Int {
        let own = bounds(around: count)[count] ?? 0...0
        return own.upperBound - own.lowerBound
    }

    /// Returns limits for the changes of a count and of those near it. The true limits can be narrower, never wider.
    func bounds(around count: Int) -> [Int: ClosedRange<Int>] {
        let near = linked(to: count) { _ in true }.map(\.at)
        var bounds = Dictionary(near.map { ($0, counts[$0].changes) }, uniquingKeysWith: { first, _ in first })
        let sums = Set(near.flatMap { sumsOf[$0].map(\.at) }).sorted()
        var isChanged = true
        while isChanged {
            isChanged = false
            for sum in sums {
                let terms = self.sums[sum]
                let ranges = terms.map { Self.signed(bounds[$0.at] ?? counts[$0.at].changes, $0.sign) }
                let lowest = ranges.reduce(0) { $0 + $1.lowerBound }
                let highest = ranges.reduce(0) { $0 + $1.upperBound }
                for (term, range) in zip(terms, ranges) where bounds[term.at] != nil {
                    // The terms together change by 0, so the others limit each of them.
                    let lower = max(range.lowerBound, range.upperBound - highest)
                    let upper = min(range.upperBound, range.lowerBound - lowest)
                    guard lower > range.lowerBound || upper < range.upperBound else { continue }
                    bounds[term.at] = Self.signed(lower...upper, term.sign)
                    isChanged = true
                }
            }
        }
        return bounds
    }

    private static func signed(_ range: ClosedRange<Int>, _ sign: Int) -> ClosedRange<Int> {
        sign > 0 ? range : (-range.upperBound)...(-range.lowerBound)
    }

    /// Returns a count and the free ones that sums connect with it, directly or through others. The sign is 1 for those
    /// that are likely to grow with the count, and -1 for those that shrink instead.
    func linked(to count: Int, isFree: (Int) -> Bool) -> [Term] {
        var found = [Term(at: count, sign: 1)]
        var known: Set = [count]
        var next = 0
        while next < found.count, found.count < Self.mostLinked {
            let from = found[next]
            for sum in sumsOf[from.at] {
                for term in sums[sum.at] where counts[term.at].isHidden && isFree(term.at) {
                    guard known.insert(term.at).inserted else { continue }
                    found.append(Term(at: term.at, sign: -from.sign * sum.sign * term.sign))
                }
            }
            next += 1
        }
        return Array(found.prefix(Self.mostLinked))
    }
}
