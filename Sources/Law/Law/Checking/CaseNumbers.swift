/// Finds the numbers that belong to one case after it was joined, moved or renumbered.
package struct CaseNumbers {
    /// A link that names one field twice connects the values that corrections have given to this field.
    let links: [NationalTest.Moves]
    let edition: Edition

    /// Greatest count of numbers whose cards are read for one case.
    private static let limit = 256

    package init(links: [NationalTest.Moves], edition: Edition) { (self.links, self.edition) = (links, edition) }

    /// - Parameter card: a card that the view can still lack.
    func areOneCase(_ own: String, _ other: String, on card: NationRecord, in view: some NationView) -> Bool {
        let stated = links.filter { $0.kind == card.kind }.flatMap { $0.numbers(in: card.values) }
        let reached = connected(with: [own] + stated, until: [other], in: view)
        // No key leads from a replaced number to its successor, so the search starts at both ends.
        return !reached.isDisjoint(with: connected(with: [other], until: reached, in: view))
    }

    /// Returns the numbers and all that cards connect with them. The search ends early at one of the `goals`.
    package func connected(with numbers: [String], until goals: Set<String> = [], in view: some NationView) -> Set<
        String
    > {
        var found = Set(numbers)
        var queue = found.sorted()[...]
        for _ in 0..<Self.limit {
            guard found.isDisjoint(with: goals), let number = queue.popFirst() else { break }
            queue += links.flatMap { neighbours(of: number, by: $0, in: view) }.filter { found.insert($0).inserted }
        }
        return found
    }

    private func neighbours(of number: String, by link: NationalTest.Moves, in view: some NationView) -> [String] {
        let paths = Set([link.former, link.present]).sorted().compactMap { edition.kind(link.kind)?.field($0)?.path }
        return paths.flatMap { view.records(kind: link.kind, keyPath: $0, text: number) }
            .flatMap { link.former == link.present ? view.formerValues(of: $0) : [$0.values] }.flatMap(link.numbers)
    }
}

extension NationalTest.Moves {
    /// Returns the case numbers that a card states, in the form in which they are compared.
    package func numbers(in values: Values) -> [String] {
        [former, present].compactMap(values.text).filter(WrittenNumbers.isNumber).map(WrittenNumbers.compared)
    }
}
