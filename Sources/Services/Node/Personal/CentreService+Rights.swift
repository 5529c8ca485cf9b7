import Contract
import Storage

/// Operations about what persons and the public may learn.
extension CentreService {
    var disclosure: Disclosure {
        Disclosure(
            persons: persons, queries: recordQueries, acts: acts, law: law
        ) { person, limit throws(StorageError) in
            try self.journal(about: [person], JournalFilter(limit: limit), CentreJournal.Part())
        }
    }

    var publishedList: PublishedList {
        PublishedList(
            cards: self, store: store, queries: recordQueries, acts: acts, law: law, journaled: publishedLooks,
            today: SystemClock.today)
    }
}
