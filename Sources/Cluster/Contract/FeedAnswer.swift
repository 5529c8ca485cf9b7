/// Answer of `GET /v1/feed`.
package struct FeedAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Feed", Self.self)

    /// Statements for `psql` that write the page in one transaction. Empty if the database has the page already.
    package var sql: String
    /// The next page; null after the last one.
    package var next: UInt64?
    /// Position in the centre's log up to which the page is complete, and the time there.
    package var position: UInt64
    package var moment: String
    /// Digest that `sql` stores for the page; absent if `sql` is empty.
    @OptionalMember package var digest: String? = nil
    /// Value for `since` in a later feed, from page 0, once the database has all pages of this feed.
    @OptionalMember package var stamp: String? = nil
    /// Pages that have changed after `since`, ascending. If absent, the client must request every page.
    @OptionalMember package var changed: [UInt64]? = nil

    package init(sql: String, next: UInt64?, position: UInt64, moment: String) {
        self.sql = sql
        self.next = next
        self.position = position
        self.moment = moment
    }
}
