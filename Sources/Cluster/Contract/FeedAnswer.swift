/// Answer of `GET /v1/feed`.
package struct FeedAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Feed", Self.self)

    /// Table for ClickHouse. The first column of a fact table is `page`.
    package struct Table: PlainAnswer {
        package var name: String
        package var columns: [String]
        package var types: [String]
        /// Tuples in the format `Values`.
        package var rows: [String]

        package init(name: String, columns: [String], types: [String], rows: [String] = []) {
            self.name = name
            self.columns = columns
            self.types = types
            self.rows = rows
        }
    }

    /// Statements for `psql` that write the page in one transaction. Empty if the database has the page already.
    package var sql: String
    /// The next page; null after the last one.
    package var next: UInt64?
    /// Position in the centre's log up to which the page is complete, and the time there.
    package var position: UInt64
    package var moment: String
    /// New digest of the page; absent if the database has the page already.
    @OptionalMember package var digest: String? = nil
    /// Value for `since` in a later feed, from page 0, once the database has all pages of this feed.
    @OptionalMember package var stamp: String? = nil
    /// Pages that have changed after `since`, ascending. If absent, the client must request every page.
    @OptionalMember package var changed: [UInt64]? = nil
    /// For ClickHouse, instead of `sql`: all rows of a changed page. Page 0 always defines the fact tables.
    @OptionalMember package var tables: [Table]? = nil
    /// For ClickHouse: digest of the columns. The digest of page 0 begins with it.
    @OptionalMember package var layout: String? = nil

    package init(sql: String, next: UInt64?, position: UInt64, moment: String) {
        self.sql = sql
        self.next = next
        self.position = position
        self.moment = moment
    }
}
