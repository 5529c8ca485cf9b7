/// Integer program for a small count, in the format of GLPK.
extension PublishedCounts {
    /// Weight of the count in question, more than all others together can add to the goal.
    private static let weight = 2_000

    /// Asks the solver for two sets of changes that are as far apart in a count as possible, and then in other small
    /// counts. So one answer can be the proof for many.
    ///
    /// - Parameter room: required distance. The solver is asked only if the sums leave it possible.
    /// - Returns: nil if the answer is missing, wrong or not enough.
    func solved(_ count: Int, reaching room: Int, by solver: (String) -> String?) -> CountProof? {
        let bounds = bounds(around: count)
        let own = bounds[count] ?? 0...0
        guard own.upperBound - own.lowerBound >= room else { return nil }
        // Counts without a choice divide the others into independent parts. Only one part is solved.
        let part = linked(to: count) { (bounds[$0] ?? counts[$0].changes).count > 1 }
        let ranges = part.map { bounds[$0.at] ?? counts[$0.at].changes }
        guard let answer = solver(program(part, ranges)) else { return nil }
        let proof = Self.proof(in: answer, of: part.map(\.at))
        let isRight = isPossible(proof.lowest) && isPossible(proof.highest)
        return isRight && proof.room(of: count) >= room ? proof : nil
    }

    /// Returns the problem. Its first columns are the changes in the highest case, and the others those in the lowest.
    /// A row is a sum, whose changes add up to 0.
    ///
    /// - Parameter part: counts that can change. The first is the one in question.
    private func program(_ part: [Term], _ ranges: [ClosedRange<Int>]) -> String {
        let columns = Dictionary(zip(part.map(\.at), 1...part.count), uniquingKeysWith: { first, _ in first })
        let rows = Set(part.flatMap { sumsOf[$0.at].map(\.at) }).sorted()
        var factors: [String] = []
        for copy in 0...1 {
            for (row, sum) in rows.enumerated() {
                for term in sums[sum] {
                    guard let column = columns[term.at] else { continue }
                    factors.append("a \(copy * rows.count + row + 1) \(copy * part.count + column) \(term.sign)")
                }
            }
        }
        let head = "p mip max \(2 * rows.count) \(2 * part.count) \(factors.count)"
        var goal: [String] = []
        for (place, term) in part.enumerated() where place == 0 || Self.isSmall(counts[term.at].value) {
            let weight = place == 0 ? Self.weight : term.sign
            goal += ["a 0 \(place + 1) \(weight)", "a 0 \(part.count + place + 1) \(-weight)"]
        }
        let limits = (ranges + ranges).enumerated().map { place, range in
            "j \(place + 1) i d \(range.lowerBound) \(range.upperBound)"
        }
        return ([head] + goal + limits + factors + ["e o f", ""]).joined(separator: "\n")
    }

    /// Reads the lines `j COLUMN VALUE` of a solution.
    private static func proof(in answer: String, of part: [Int]) -> CountProof {
        var (highest, lowest): ([Int: Int], [Int: Int]) = ([:], [:])
        for line in answer.split(separator: "\n") {
            let words = line.split(separator: " ")
            guard words.count == 3, words[0] == "j", let column = Int(words[1]), (1...2 * part.count).contains(column),
                let value = Double(words[2]), let change = Int(exactly: value.rounded()), change != 0
            else { continue }
            if column <= part.count {
                highest[part[column - 1]] = change
            } else {
                lowest[part[column - part.count - 1]] = change
            }
        }
        return CountProof(lowest: lowest, highest: highest)
    }
}
