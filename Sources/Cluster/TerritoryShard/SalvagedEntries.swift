import Records
import Storage
import StoreBase
import Wire

/// Entries on the intact pages of a damaged shard, found without its schema and without the roots of its tables.
final class SalvagedEntries {
    private let pages: IntactPages
    /// Number of the page that holds each entry, by the entry's packed address.
    private var places: [Int64: UInt32] = [:]
    private var lastIndexes: [AuthorNumber: EntryIndex] = [:]
    private var cached: (page: UInt32, rows: [(key: Int64, blob: [UInt8])]) = (0, [])

    /// Returns nil if no page is damaged, or if the file has no checksums.
    init?(path: String) throws(StorageError) {
        let pages = try IntactPages(path: path)
        guard pages.hasDamage else { return nil }
        self.pages = pages
        for page in pages.numbers {
            // The table `chain` has rows of the same shape, whose digests do not decode.
            for (key, blob) in pages.rows(onPage: page) where key > 0 && (try? EntryCodec.decode(blob)) != nil {
                let at = LogAddress(packed: key)
                places[key] = page
                lastIndexes[at.author] = max(last(of: at.author), at.index)
            }
        }
    }

    /// Returns the greatest index that was found in a log; 0 if there is none.
    func last(of author: AuthorNumber) -> EntryIndex { lastIndexes[author] ?? 0 }

    func entry(_ at: LogAddress) -> [UInt8]? {
        guard let page = places[at.packed] else { return nil }
        if cached.page != page { cached = (page, pages.rows(onPage: page)) }
        return cached.rows.first { $0.key == at.packed }?.blob
    }
}
