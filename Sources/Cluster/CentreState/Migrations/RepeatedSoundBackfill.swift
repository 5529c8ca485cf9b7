import Accounts
import Records
import Storage
import StoreBase
import Vault

/// Adds `repeatedSoundKeys` for the subjects that a release before 6 has indexed.
///
/// Only queries use these keys, so each node adds them to its own index when it opens the store.
struct RepeatedSoundBackfill {
    let store: CentreStore

    private static let batchSubjects: EntryIndex = 20_000

    func run() throws(StorageError) {
        let end = store.index.indexedUpTo(.subjects)
        var done = store.index.indexedUpTo(.repeatedSounds)
        while done < end {
            let batch = done + 1...min(end, done + Self.batchSubjects)
            let terms = try store.file.read { try self.terms(of: batch, $0) }
            done = batch.upperBound
            let mark = LogAddress(author: .repeatedSounds, index: done)
            try store.index.insert([], terms: terms, upTo: [mark], endsLot: done == end)
        }
    }

    /// Skips destroyed data, which no search may find.
    private func terms(of subjects: ClosedRange<EntryIndex>, _ connection: Connection) throws -> [NodeIndex.Term] {
        let select = try connection.statement(
            """
            SELECT number, facts FROM subject CROSS JOIN said ON said.subject = number
            WHERE number BETWEEN ? AND ? AND matter IS NULL
            """)
        select.bind(Int64(subjects.lowerBound), Int64(subjects.upperBound))
        var terms: [NodeIndex.Term] = []
        while try select.next() {
            for key in try StatedIdentity(bytes: select.bytes(1), hash: store.blind.short).repeatedSoundKeys {
                terms.append(NodeIndex.Term(token: store.blind.token(key), value: UInt64(select.integer(0))))
            }
        }
        return terms
    }
}
