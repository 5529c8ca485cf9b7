/// Share of the feed's pages that one ClickHouse server stores, written as `1/2`.
package struct FeedShard: Sendable {
    private let number: UInt64
    private let count: UInt64

    package init?(_ text: String) {
        let parts = text.split(separator: "/", omittingEmptySubsequences: false)
        guard parts.count == 2, let number = UInt64(parts[0]), let count = UInt64(parts[1]),
            number >= 1, number <= count
        else { return nil }
        self.number = number
        self.count = count
    }

    package var text: String { "\(number)/\(count)" }

    /// Assigns the pages of each log in rotation. The high bits of a page name its log, so logs start at different
    /// shards. Existing databases depend on this formula.
    package func contains(_ page: UInt64) -> Bool { (page &+ (page >> 28)) % count == number - 1 }
}
