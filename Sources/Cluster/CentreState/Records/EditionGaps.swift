package import Law
package import Storage

/// Editions that lack what the edition before them has added. A lost edition is enacted again without a comparison,
/// because cards need it, and the restored centre can have enacted others meanwhile. Only an act can unite the two. So
/// the centre names the gap, and lets operators replace the later edition even if it has begun.
struct EditionGaps {
    let catalogue: Catalogue

    /// Value of the counter of an edition.
    private enum Mark: Int64 {
        case none, lacking
        /// A field has another meaning than before. A replacement would misread the edition's own cards.
        case contradicting
    }

    private static func counter(_ day: Day) -> String { "edition gap/\(day.text)" }

    private static func mark(of day: Day, _ counters: inout CentreCounters) throws -> Mark {
        Mark(rawValue: try counters.value(counter(day))) ?? .none
    }

    static func isReplaceable(_ day: Day, _ counters: inout CentreCounters) throws -> Bool {
        try mark(of: day, &counters) == .lacking
    }

    static func hasGap(_ day: Day, _ counters: inout CentreCounters) throws -> Bool {
        try mark(of: day, &counters) != .none
    }

    /// Compares an edition with its neighbours, after it has returned or has united two editions.
    func note(enacted day: Day, isReturned: Bool, _ counters: inout CentreCounters) {
        let editions = catalogue.editions
        for (before, edition) in zip(editions, editions.dropFirst()) where before.from == day || edition.from == day {
            var mark = Mark.none
            // A replacement has passed the checks, and can drop a field or a form on purpose.
            if isReturned || edition.from != day {
                if !catalogue.additions(upTo: before, lackingIn: edition).isEmpty { mark = .lacking }
                if catalogue.contradictsEarlierFields(edition) { mark = .contradicting }
            }
            counters.set(Self.counter(edition.from), mark.rawValue)
        }
    }

    /// Number of lacking parts that a warning names.
    private static let namedMost = 5

    fileprivate func warnings(on today: Day, _ counters: inout CentreCounters) throws -> [String] {
        var warnings: [String] = []
        let editions = catalogue.editions
        for (before, edition) in zip(editions, editions.dropFirst()) {
            let mark = try Self.mark(of: edition.from, &counters)
            guard mark != .none else { continue }
            let (day, current) = (edition.from.text, catalogue.edition(on: max(today, edition.from)))
            if mark == .contradicting, current.from == edition.from {
                warnings.append(
                    "Since a lost edition has returned, a field of the edition of \(day) has another meaning in an "
                        + "earlier edition. " + Self.remedy)
            }
            let lacking = catalogue.additions(upTo: before, lackingIn: current)
            guard mark == .lacking, !lacking.isEmpty else { continue }
            let names = lacking.prefix(Self.namedMost) + (lacking.count > Self.namedMost ? ["…"] : [])
            warnings.append(
                "Since a lost edition has returned, the edition of \(day) lacks what the edition of "
                    + "\(before.from.text) has (\(names.joined(separator: ", "))). " + Self.remedy)
        }
        return warnings
    }

    private static let remedy = "Unite the editions: see “Lost editions” in the manual."
}

extension CentreStore {
    /// Returns a warning for each gap between editions that operators have not closed yet.
    package func editionGaps(on today: Day) throws(StorageError) -> [String] {
        try file.read { connection in
            var counters = CentreCounters(connection: connection)
            return try EditionGaps(catalogue: catalogue).warnings(on: today, &counters)
        }
    }
}
