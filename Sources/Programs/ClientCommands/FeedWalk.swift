import Contract

/// Chooses the pages that a feed requests.
///
/// A complete feed leaves a cursor in the database's list of pages: the node's stamp, and a checksum of the rest of the
/// list. The next feed requests only pages that have changed since the stamp. After any other change of the list, such
/// as an interrupted feed, the checksum differs and every page is compared.
struct FeedWalk {
    /// Row of the list that holds the cursor. No log has cards on this page.
    static let cursorPage: UInt64 = 1

    /// Next page to request; nil at the end.
    private(set) var page: UInt64? = 0
    /// Digests that the database has after the responses so far.
    private var digests: [UInt64: String]
    private var storedStamp: String?
    /// Pages that must still be requested, descending.
    private var waiting: [UInt64] = []
    private var first: FeedAnswer?
    /// True if a node behind the first response has answered, so that its page can lack changes.
    private var hasOlderPage = false

    init(known: [UInt64: String]) {
        digests = known
        guard let cursor = digests.removeValue(forKey: Self.cursorPage) else { return }
        let checksum = self.checksum
        if cursor.hasSuffix(checksum) { storedStamp = String(cursor.dropLast(checksum.count)) }
    }

    /// Parameters of the next request.
    var query: [(String, String?)] {
        guard let page else { return [] }
        return [("after", String(page)), ("digest", digests[page]), ("since", page == 0 ? storedStamp : nil)]
    }

    mutating func advance(by answer: FeedAnswer) {
        guard let asked = page else { return }
        if let digest = answer.digest { digests[asked] = digest }
        if asked == 0 {
            first = answer
            // The centre has no records any more on a page whose records were joined to others.
            waiting = (answer.changed ?? Array(digests.keys)).sorted(by: >)
        }
        if answer.stamp == nil || answer.position < first?.position ?? 0 { hasOlderPage = true }
        while let last = waiting.last, last <= asked { waiting.removeLast() }
        page = [first?.changed == nil ? answer.next : nil, waiting.last].compactMap(\.self).min()
    }

    /// Digest to store for `cursorPage` after the last page; nil if that row stays as it is.
    var cursor: String? {
        guard page == nil, !hasOlderPage, let first, let stamp = first.stamp else { return nil }
        return first.changed == [] && first.digest == nil ? nil : stamp + checksum
    }

    /// Sum of the FNV-1a hashes of all rows, in 16 hexadecimal digits. It only has to detect accidents.
    private var checksum: String {
        let prime: UInt64 = 0x100_0000_01B3
        let sum = digests.reduce(UInt64(0)) { sum, row in
            sum &+ row.value.utf8.reduce((0xCBF2_9CE4_8422_2325 ^ row.key) &* prime) { ($0 ^ UInt64($1)) &* prime }
        }
        return String(sum | 1 << 63, radix: 16)
    }
}
