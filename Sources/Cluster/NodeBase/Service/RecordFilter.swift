import Law
package import Records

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
    /// Cards that the index has found already, so that the list leaves them out.
    package var found: SoughtCards?

    package init(
        territory: String? = nil, kind: String? = nil, after: String? = nil, limit: Int,
        first: FirstDocument = FirstDocument(), isNewestFirst: Bool = false, reach: Caller.Reach = Caller.Reach.nation,
        scanned: Int = 20_000, found: SoughtCards? = nil
    ) {
        self.territory = territory
        self.kind = kind
        self.after = after
        self.limit = limit
        self.first = first
        self.isNewestFirst = isNewestFirst
        self.reach = reach
        self.scanned = scanned
        self.found = found
    }

    /// Number of entries to read in one step. A search reads more entries than it shows.
    package var entriesAtOnce: Int {
        let isSearch = territory != nil || kind != nil || !first.isAny || reach != .nation
        return min(scanned, isSearch ? 1_000 : max(limit, 100))
    }

    /// True if a record with these documents belongs on the list.
    package func admits(_ documents: [FirstDocument]) -> Bool {
        first.admits(documents) && !(found?.include(documents) ?? false)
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

/// Cards of earlier registers with the document id of a search. The index finds them, because an earlier register can
/// have tens of millions of cards, too many for a search.
package struct SoughtCards: Hashable, Sendable {
    package let document: String
    /// Senders with an earlier register.
    package let senders: [String]
    /// True if the search is for one of these senders, so that no other card matches.
    package let areAll: Bool

    /// Returns nil if the search names no document, or if no sender has an earlier register.
    package init?(_ filter: RecordFilter, _ register: SenderRegister) {
        let senders = register.sendersOfEarlierRegisters
        guard let document = filter.first.document, !senders.isEmpty else { return nil }
        self.document = document
        self.senders = senders
        areAll = filter.first.sender.map { senders.contains($0) } ?? false
    }

    /// True if the index finds the record with these documents.
    func include(_ documents: [FirstDocument]) -> Bool {
        documents.contains { one in one.document == document && senders.contains { $0 == one.sender } }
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
