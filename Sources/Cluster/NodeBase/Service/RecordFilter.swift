package import Law
package import Records
package import StoreBase

/// Search for records.
package struct RecordFilter: Hashable, Sendable {
    package var territory: String?
    package var kind: String?
    /// `next` of the previous page; nil for the first page.
    package var after: String?
    package var limit: Int
    /// Values that the record's documents must match.
    package var first = FirstDocument()
    package var isNewestFirst = false
    /// Records that the caller may see.
    package var reach = Caller.Reach.nation
    /// Largest number of entries that one page searches. This takes less than a second.
    package var scanned = 20_000
    /// Number plate that the record must name.
    package var plate: String?

    package init(
        territory: String? = nil, kind: String? = nil, after: String? = nil, limit: Int,
        first: FirstDocument = FirstDocument(), isNewestFirst: Bool = false, reach: Caller.Reach = Caller.Reach.nation,
        scanned: Int = 20_000
    ) {
        self.territory = territory
        self.kind = kind
        self.after = after
        self.limit = limit
        self.first = first
        self.isNewestFirst = isNewestFirst
        self.reach = reach
        self.scanned = scanned
    }

    /// Number of entries to read in one step. A search reads more entries than it shows.
    package var entriesAtOnce: Int {
        let isSearch = territory != nil || kind != nil || !first.isAny || reach != .nation
        return min(scanned, isSearch ? 1_000 : max(limit, 100))
    }

    /// True if a record that passes `mayMatch` can still fail the search.
    package var needsDecryption: Bool { plate != nil || first != FirstDocument(day: first.day, sender: first.sender) }

    /// Tests the day of a record's first document and the senders of all its documents, which are not encrypted.
    package func mayMatch(registered stamp: Stamp, senders: [String]) -> Bool {
        if let day = first.day, day != Day(milliseconds: stamp.milliseconds) { return false }
        return first.sender.map { wanted in senders.contains { LookAlikes.readSame(wanted, $0) } } ?? true
    }

    /// Terms that every record has if it passes `mayMatch`.
    package var plaintextTerms: [RecordTerm] {
        [first.day.map(RecordTerm.day), first.sender.map(RecordTerm.sender)].compactMap(\.self)
    }

    /// Returns index terms of which every matching record has one; nil if the search names no number or plate.
    package func terms(in catalogue: Catalogue) -> [SearchTerm]? {
        if let plate { return [.plate(plate)] }
        // An empty case number matches the records without one, which have no term.
        guard let number = first.caseNumber ?? first.numbers.first, !number.isEmpty else { return nil }
        let kinds = catalogue.editions.flatMap(\.kinds).filter { kind == nil || $0.code == kind }
        return Array(Set(kinds.flatMap { $0.searchTerms(number: number, isOfCase: first.caseNumber != nil) }))
    }

    /// True unless the search names a plate that the record does not show. The index also has the plates of corrected,
    /// restricted and destroyed data.
    package func admitsPlate(of record: () throws(NodeError) -> ReadRecord?) throws(NodeError) -> Bool {
        guard let plate else { return true }
        return try record().map { $0.kind.searchTerms(of: $0.values).contains(.plate(plate)) } ?? false
    }

    /// True if neither this confirmed number nor any lower one can match.
    ///
    /// The year of a confirmed number is never earlier than the year of its card. Within a year the order says nothing:
    /// cards of an offline territory arrive late, so a higher number can belong to an older card.
    package func endsBefore(_ number: Serial) -> Bool {
        guard isNewestFirst, let day = first.day else { return false }
        return Int(number.year) < day.civil.year
    }
}

/// Request to resolve a discrepancy. The node writes an ordinary correction that replaces all present values.
package struct Resolution: Hashable, Sendable {
    package enum Choice: Hashable, Sendable {
        /// Present value, counted from 1 in the order of `discrepancy`.
        case candidate(Int)
        /// New value as JSON, written as in a document.
        case value([UInt8])
    }

    package var number: String
    /// Dotted path of the field.
    package var field: String
    package var choice: Choice
    package var reason: String

    package init(number: String, field: String, choice: Choice, reason: String) {
        self.number = number
        self.field = field
        self.choice = choice
        self.reason = reason
    }
}
