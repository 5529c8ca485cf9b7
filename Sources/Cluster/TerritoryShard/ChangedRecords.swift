package import Records
import Roles
package import Storage
import StoreBase
import Wire

extension TerritoryStore {
    /// Returns records with documents that arrived after an entry of the own log.
    ///
    /// - Parameters:
    ///   - withOthers: true to include all records with entries of other authors. Their order of arrival is not stored.
    ///   - isWanted: decides which documents count.
    package func records(
        changedAfter last: EntryIndex, withOthers: Bool, isWanted: (DocumentEntry) -> Bool
    ) throws(StorageError) -> [LogAddress] {
        var found: Set<LogAddress> = []
        var next = last + 1
        while next <= recovered.last {
            let entries = try readLog(from: next, maximumBytes: Self.changedBytes)
            guard !entries.isEmpty else { break }
            for (offset, bytes) in entries.enumerated() where Self.isWanted(bytes, isWanted) {
                found.insert(try opening(of: LogAddress(author: seat.author, index: next + UInt64(offset))))
            }
            next += UInt64(entries.count)
        }
        var after: LogAddress?
        while withOthers {
            let entries = try foreignEntries(after: after, limit: Self.changedEntries)
            guard let end = entries.last else { break }
            for (at, bytes) in entries where Self.isWanted(bytes, isWanted) { found.insert(try opening(of: at)) }
            after = end.at
        }
        return found.sorted()
    }

    /// Sizes of one read. They bound the memory of a start.
    private static let changedBytes = 4 << 20
    private static let changedEntries = 2_000

    private static func isWanted(_ bytes: [UInt8], _ isWanted: (DocumentEntry) -> Bool) -> Bool {
        guard case .document(let document)? = (try? EntryCodec.decode(bytes))?.body else { return false }
        return isWanted(document)
    }
}
