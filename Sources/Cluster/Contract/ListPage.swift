/// Page of a list. Released responses are arrays, so HTTP carries the cursor and the total in header fields.
package struct ListPage: ContractValue {
    /// Body of the response.
    package var json: JSONValue
    /// Value of `after` for the next page; nil on the last page.
    package var next: String?
    /// Number of rows on all pages; nil if they were not counted.
    package var total: UInt64?
    /// Number of restrictions that keep rows off a list of register entries.
    package var blockCount: UInt64 = 0
    /// Number of wanted persons whose possible matches the list can lack.
    package var uncompared: UInt64 = 0

    package static let (nextField, totalField) = ("Esep-Next", "Esep-Total")
    package static let uncomparedField = "Esep-Uncompared"
    /// Value of `nextField` on the last page.
    package static let end = "end"
    /// Page size for reading a whole list. Such a page fits into a forwarded response.
    package static let bulkRows = 1_000

    package init(json: JSONValue) { self.json = json }

    package init(_ json: JSONValue, next: String?, total: UInt64? = nil) {
        self.json = json
        self.next = next
        self.total = total
    }

    /// Reads a response.
    ///
    /// - Parameter cursor: value of `nextField`; nil if the list has no pages.
    package init(_ json: JSONValue, cursor: String?, total: UInt64?) {
        self.init(json, next: cursor == Self.end ? nil : cursor, total: total)
    }

    /// Rows of the page. A body that is an object has them in its first member.
    package var rows: [JSONValue] {
        if case .object(let members) = json, case .array(let rows)? = members.first?.value { return rows }
        if case .array(let rows) = json { return rows }
        return []
    }
}
