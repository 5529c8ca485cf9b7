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

    package init(sql: String, next: UInt64?, position: UInt64, moment: String) {
        self.sql = sql
        self.next = next
        self.position = position
        self.moment = moment
    }
}
