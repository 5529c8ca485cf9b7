import Accounts
import Consensus
import Records
import Roles
import Storage
import StoreBase
import Wire

/// Stores the last proposal that changed a record's row in the feed. `FeedHistory` reads the result.
///
/// A new card writes nothing here, because the frontiers of `PastRows` show when it arrived. Rows name proposals, never
/// transactions, so they are equal on all voters.
struct FeedChanges: ApplyComponent {
    let apply: CentreApply

    /// `record` is an anchor, or the negated number of a page that has changed as a whole.
    private static let table = """
        CREATE TABLE IF NOT EXISTS feed_change(record INTEGER PRIMARY KEY, idx INTEGER NOT NULL);
        CREATE INDEX IF NOT EXISTS feed_change_of_index ON feed_change(idx);
        """

    /// Name of the counter with the oldest position whose later changes are all stored.
    static let oldest = "oldest feed position"

    private var index: Int64 { Int64(apply.index.number) }

    /// Invalidates all earlier positions, because any row can have changed.
    func restart() throws {
        try connection.execute(Self.table)
        apply.counters.set(Self.oldest, index)
    }

    /// Notes that the facts or the visibility of a record can have changed.
    func note(_ anchor: Int64) throws {
        let address = LogAddress(packed: anchor)
        guard address.index <= apply.authors[address.author]?.last ?? 0 else { return }
        try connection.statement("INSERT OR REPLACE INTO feed_change(record, idx) VALUES(?, ?)").run(anchor, index)
    }

    /// Notes the records of a subject that has moved to another person.
    func noteRecords(of subject: SubjectNumber) throws {
        // The records of a new subject get new facts in this proposal.
        guard subject <= apply.lastEarlierSubject else { return }
        // Equal indexes would link destroyed cards to the remaining cards of their person.
        let key = apply.factNotes.isDestroying ? "-(record >> \(CentreFacts.pageBits))" : "record"
        try connection.statement(
            "INSERT OR REPLACE INTO feed_change(record, idx) SELECT \(key), ? FROM link WHERE subject = ?"
        ).run(index, Int64(subject.number))
    }

    /// Notes the records that a restriction hides or shows again.
    func noteRecords(of act: PersonalAct) throws {
        guard act.verb == .block || act.verb == .unblock else { return }
        let parts = law.nation.personal.matters[act.number]?.parts ?? []
        for id in Set(parts.map(\.record)).sorted() { try noteRestricted(id) }
    }

    /// Notes all records with this id if a restriction names it. `RestrictedCards` hides such records together.
    func noteRestricted(_ common: RecordID) throws {
        guard !law.nation.personal.matters(of: common).isEmpty else { return }
        apply.watchChanges.renewsVersions = true
        for id in apply.preparer.names.ids(of: common) {
            // A rebuilt index lacks joined records, and voters must store the same rows.
            guard let anchor = try apply.known(id)?.opening.packed,
                try connection.holds("SELECT 1 FROM record WHERE at = ?", anchor)
            else { continue }
            try note(anchor)
        }
    }
}

extension CentreApply {
    var feedChanges: FeedChanges { FeedChanges(apply: self) }
}
