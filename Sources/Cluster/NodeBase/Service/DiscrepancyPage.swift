package import Contract

/// Search for discrepancies. The result is sorted by the addresses of the records.
package struct DiscrepancyFilter: Hashable, Sendable {
    package var territory: String?
    package var kind: String?
    /// Largest number of discrepancies in the result.
    package var limit: Int
    /// Start of the page. Nil for a single list from the first record, with no limit on the searched records.
    package var after: DiscrepancyCursor?
    /// Largest number of records that one page searches.
    package var scanned = 2_000

    package init(
        territory: String? = nil, kind: String? = nil, limit: Int, after: DiscrepancyCursor? = nil, scanned: Int = 2_000
    ) {
        self.territory = territory
        self.kind = kind
        self.limit = limit
        self.after = after
        self.scanned = scanned
    }

    /// Packed address after which records are read. A record that was shown in part is read again.
    package var start: Int64 { after.map { $0.shown == 0 ? $0.record : $0.record - 1 } ?? 0 }
}

/// Position between two discrepancies: `RECORD`, or `RECORD.SHOWN` inside a record.
package struct DiscrepancyCursor: Hashable, Sendable {
    /// Packed address of the last record that was shown.
    package var record: Int64
    /// Number of its discrepancies that were shown; 0 for all.
    package var shown = 0

    package init(record: Int64, shown: Int = 0) {
        self.record = record
        self.shown = shown
    }

    package init?(text: String) {
        let parts = text.split(separator: ".", omittingEmptySubsequences: false).map { Int64($0) }
        guard (1...2).contains(parts.count), let record = parts[0], record >= 0 else { return nil }
        guard parts.count == 1 || (1...Int64(Int32.max)).contains(parts[1] ?? 0) else { return nil }
        self.init(record: record, shown: parts.count == 1 ? 0 : Int(parts[1] ?? 0))
    }

    package var text: String { shown == 0 ? "\(record)" : "\(record).\(shown)" }
}

extension DiscrepancyListAnswer {
    /// Shows the discrepancies of these records up to the limit.
    ///
    /// - Parameter end: Start of the next page if all discrepancies fit.
    package init(
        _ records: [(record: Int64, shown: [DiscrepancyAnswer])], _ filter: DiscrepancyFilter, end: DiscrepancyCursor?
    ) {
        self.init(discrepancies: [], next: end?.text)
        var place = filter.after
        for (record, all) in records {
            let shown = record == filter.after?.record ? filter.after?.shown ?? 0 : 0
            for (position, one) in all.enumerated().dropFirst(shown) {
                guard discrepancies.count < filter.limit else {
                    next = place?.text
                    return
                }
                discrepancies.append(one)
                place = DiscrepancyCursor(record: record, shown: position + 1 == all.count ? 0 : position + 1)
            }
        }
    }
}
