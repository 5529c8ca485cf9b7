/// Search for other values of hidden counts with which all that is shown stays the same. Each step changes one count by
/// 1, and then others until all sums are right again.
struct CountExchange {
    /// Number of counts that one step tries. After that, the step counts as impossible, and more is hidden.
    private static let mostTries = 300

    private let table: PublishedCounts
    private var changes: [Int: Int] = [:]
    /// Errors of the sums that the step has touched.
    private var errors: [Int: Int] = [:]
    /// These sums, in the order in which they were touched.
    private var touched: [Int] = []
    private var tried: Set<Int> = []

    private init(_ table: PublishedCounts) { self.table = table }

    /// Returns the lowest and the highest value of a count that the search finds, at most `PublishedCounts.room` apart.
    static func proof(for count: Int, in table: PublishedCounts) -> CountProof {
        var highest = CountExchange(table)
        for _ in 0..<PublishedCounts.room {
            guard highest.step(count, by: 1) else { break }
        }
        var lowest = CountExchange(table)
        for _ in highest.changes[count, default: 0]..<PublishedCounts.room {
            guard lowest.step(count, by: -1) else { break }
        }
        return CountProof(
            lowest: lowest.changes.filter { $0.value != 0 }, highest: highest.changes.filter { $0.value != 0 })
    }

    /// Changes a count by 1 or -1, and others with it. Returns false, and changes nothing, if that is impossible.
    private mutating func step(_ count: Int, by step: Int) -> Bool {
        guard isPossible(count, by: step) else { return false }
        errors = [:]
        touched = []
        tried = [count]
        apply(step, to: count)
        if correctSums() { return true }
        apply(-step, to: count)
        return false
    }

    private func isPossible(_ count: Int, by step: Int) -> Bool {
        table.counts[count].changes.contains(changes[count, default: 0] + step)
    }

    private mutating func apply(_ step: Int, to count: Int) {
        changes[count, default: 0] += step
        for sum in table.sumsOf[count] {
            if errors[sum.at] == nil { touched.append(sum.at) }
            errors[sum.at, default: 0] += sum.sign * step
        }
    }

    /// Changes further counts until no sum has an error.
    private mutating func correctSums() -> Bool {
        guard let sum = touched.last(where: { errors[$0] != 0 }), let error = errors[sum] else { return true }
        var options: [(errors: Int, count: Int, step: Int)] = []
        for term in table.sums[sum] where !tried.contains(term.at) {
            let step = error > 0 ? -term.sign : term.sign
            if isPossible(term.at, by: step) { options.append((errorsAdded(by: step, to: term.at), term.at, step)) }
        }
        options.sort { ($0.errors, $0.count) < ($1.errors, $1.count) }
        for option in options where tried.count < Self.mostTries && tried.insert(option.count).inserted {
            apply(option.step, to: option.count)
            if correctSums() { return true }
            apply(-option.step, to: option.count)
        }
        return false
    }

    /// Returns by how much a change adds to the errors of all sums. It is negative if the change corrects more.
    private func errorsAdded(by step: Int, to count: Int) -> Int {
        table.sumsOf[count].reduce(0) { total, sum in
            let error = errors[sum.at, default: 0]
            return total + abs(error + sum.sign * step) - abs(error)
        }
    }
}
