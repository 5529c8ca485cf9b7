package import Accounts
package import Law
package import Records
package import Storage
import StoreBase

/// Finds what can be in the outbox of the centre, and what has left it. Only the journal keeps the latter.
package struct CentreOutbox {
    let store: CentreStore

    /// Condition on the journal's entries about messages. The index has the same words, so that SQLite uses it.
    static let isMessage = "substr(action, 1, 7) = 'outbox.'"

    /// Beginning of the actions about electronic collections.
    package static let collection = "outbox.collection."

    /// Returns the centre's journal entries about electronic collections, the oldest first.
    package func collections() throws(StorageError) -> [CentreAuditLog.Row] {
        let indexed = try store.file.read { connection -> [LogAddress]? in
            var cursor = try AuditCursor([[.collection]], store.blind, connection)
            return try cursor?.next(.max).map { LogAddress(packed: $0.at) }.filter { $0.author == .centre }.sorted()
        }
        guard let indexed else { return try entries(where: "\(Self.isMessage) AND action LIKE '\(Self.collection)%'") }
        return try indexed.map { at throws(StorageError) in try store.journal.row(at: at) }
            .filter { $0.action.hasPrefix(Self.collection) }
    }

    /// Returns the centre's next audit entries about messages, the oldest first. Those of territories prove nothing.
    package func entries(after index: EntryIndex, limit: Int) throws(StorageError) -> [CentreAuditLog.Row] {
        try entries(where: Self.isMessage, after: index, limit: limit)
    }

    private func entries(
        where condition: String, after index: EntryIndex = 0, limit: Int = .max
    ) throws(StorageError) -> [CentreAuditLog.Row] {
        let addresses: [LogAddress] = try store.file.read { connection in
            try connection.rows(
                "SELECT at FROM journal WHERE \(condition) AND at > ? AND at <= ? ORDER BY at LIMIT ?",
                LogAddress(author: .centre, index: index).packed,
                LogAddress(author: .centre, index: (1 << 40) - 1).packed, limit
            ) { LogAddress(packed: $0.integer(0)) }
        }
        return try addresses.map { at throws(StorageError) in try store.journal.row(at: at) }
    }

    /// Returns the looks at persons in the centre's log after an entry, the oldest first.
    package func looks(after index: EntryIndex, limit: Int = .max) throws(StorageError) -> [EntryIndex] {
        let actions = AuditedReadCounts.actions.sorted().map { "'\($0)'" }.joined(separator: ",")
        return try store.file.read { connection in
            let select = try connection.statement(
                "SELECT at FROM journal WHERE at > ? AND at <= ? AND action IN (\(actions)) ORDER BY at LIMIT ?")
            select.bind(
                LogAddress(author: .centre, index: index).packed,
                LogAddress(author: .centre, index: (1 << 40) - 1).packed, Int64(limit))
            defer { select.reset() }
            var looks: [EntryIndex] = []
            while try select.next() { looks.append(LogAddress(packed: select.integer(0)).index) }
            return looks
        }
    }

    /// Correction of a card, and the persons whose data it has changed.
    package struct Correction: Sendable {
        package var anchor: Int64
        package var number: Serial
        package var day: Day
        package var subjects: [SubjectNumber]
    }

    /// Returns the last confirmed number as `year << 32 | serial`; 0 if there is none.
    package func lastNumber() throws(StorageError) -> UInt64 {
        try store.file.read { connection in
            return try connection.row("SELECT IFNULL(MAX(number), 0) FROM confirmed") { UInt64($0.integer(0)) } ?? 0
        }
    }

    /// Returns the numbers of the corrections and cancellations after a number, ascending. Those in a range that a
    /// recovery has skipped always count, because an absent territory brings them back after greater ones.
    package func amendments(after number: UInt64) throws(StorageError) -> [UInt64] {
        try store.file.read { connection in
            let prefix = CentreCounters.skippedAfter
            let skipped: [(after: Int64, last: Int64)] = try connection.rows(
                "SELECT name, value FROM counter WHERE name GLOB ?", prefix + "*"
            ) { (Int64($0.text(0).dropFirst(prefix.count)) ?? 0, $0.integer(1)) }
            var numbers: Set<UInt64> = []
            for range in skipped + [(Int64(clamping: number), Int64.max)] {
                // In the other order, SQLite would read the amendments of all years.
                let found: [UInt64] = try connection.rows(
                    """
                    SELECT confirmed.number FROM confirmed CROSS JOIN amendment ON amendment.record = confirmed.record
                        AND (amendment.year << 32 | amendment.serial) = confirmed.number
                    WHERE confirmed.number > ? AND confirmed.number <= ?
                    """, range.after, range.last
                ) { UInt64($0.integer(0)) }
                numbers.formUnion(found)
            }
            return numbers.sorted()
        }
    }

    /// Returns the correction with this number; nil for any other document.
    package func correction(_ number: UInt64) throws(StorageError) -> Correction? {
        let number = Serial(packed: Int64(clamping: number))
        guard let record = try store.records.find(ConfirmedNumber(number).text),
            let document = record.documents.first(where: { $0.confirmed == number }), document.entry.act == .correct,
            document.entry.changesValues || !(document.entry.asksForCancellation || document.entry.undoesCancellation)
        else { return nil }
        return Correction(
            anchor: record.anchor, number: number, day: Day(milliseconds: document.stamp.milliseconds),
            subjects: try subjects(changedBy: document, in: record.anchor))
    }

    /// Returns the only person of a card, or those of several persons whose own data the correction has written.
    private func subjects(
        changedBy document: CentreDocument, in anchor: Int64
    ) throws(StorageError) -> [SubjectNumber] {
        let all = try store.records.subjects(of: anchor)
        guard all.count > 1 else { return all }
        // In a list of persons, the slot belongs to the person in this document alone.
        let scopes: [PersonalAct.Scope] = [.record, .entry(document.at)]
        let parts = document.entry.blocks.filter { $0.slot > 0 }.flatMap { block in
            scopes.map { PersonalAct.Part(record: document.entry.record, slot: block.slot, scope: $0) }
        }
        return Set(try store.personalData.lines(of: parts).flatMap(\.subjects)).sorted()
    }

    /// Returns the day on which the outbox began. The messages of earlier days left on paper.
    package func firstDay() throws(StorageError) -> Day {
        try store.file.read { connection in
            var counters = CentreCounters(connection: connection)
            return Day(milliseconds: UInt64(try counters.value(CentreCounters.personsSince)))
        }
    }

    /// Returns senders and numbers of the records of these kinds, by kind and number.
    ///
    /// - Parameters:
    ///   - day: only records from this day on.
    ///   - numbers: only records with these numbers, as `year << 32 | serial`.
    ///   - limit: greatest number of records of each kind.
    package func senders(
        of kinds: [String], since day: Day, in numbers: ClosedRange<UInt64>, limit: Int = .max
    ) throws(StorageError) -> [(sender: String, number: Serial)] {
        try store.file.read { connection in
            var senders: [(sender: String, number: Serial)] = []
            for kind in kinds {
                guard let table = store.tables[kind] else { continue }
                let select = try connection.statement(
                    """
                    SELECT fact.sender, record.year, record.serial FROM record
                    CROSS JOIN \(table.name) AS fact ON fact.record = record.at
                    WHERE record.kind = ? AND +record.day >= ? AND (record.year << 32 | record.serial) BETWEEN ? AND ?
                    ORDER BY record.year << 32 | record.serial LIMIT ?
                    """)
                select.bind(
                    kind, Int64(day.number), Int64(clamping: numbers.lowerBound), Int64(clamping: numbers.upperBound),
                    limit)
                defer { select.reset() }
                while try select.next() {
                    let number = Serial(year: UInt16(select.integer(1)), serial: UInt32(select.integer(2)))
                    senders.append((select.text(0), number))
                }
            }
            return senders
        }
    }

    /// Returns the anchors of a kind's records that follow the given anchor of each log, ascending within a log.
    package func anchors(of kind: String, after last: [AuthorNumber: Int64]) throws(StorageError) -> [Int64] {
        try store.file.read { connection in
            try Set(CentreAuthor.all(connection).keys).union([.centre]).flatMap { author -> [Int64] in
                try connection.rows(
                    "SELECT at FROM record WHERE kind = ? AND at > ? AND at <= ? ORDER BY at", kind,
                    last[author] ?? LogAddress(author: author, index: 0).packed,
                    LogAddress(author: author, index: (1 << 40) - 1).packed
                ) { $0.integer(0) }
            }
        }
    }

    /// Returns the numbers of the given records that count from a day on.
    package func records(
        _ anchors: [Int64], of kind: String, since day: Day
    ) throws(StorageError) -> [(anchor: Int64, number: Serial)] {
        try store.file.read { connection -> [(anchor: Int64, number: Serial)] in
            guard let table = store.tables[kind] else { return [] }
            let select = """
                SELECT record.year << 32 | record.serial FROM record
                CROSS JOIN \(table.name) AS fact ON fact.record = record.at WHERE record.at = ? AND record.day >= ?
                """
            return try anchors.compactMap { anchor in
                try connection.row(select, anchor, Int64(day.number)) {
                    (anchor: anchor, number: Serial(packed: $0.integer(0)))
                }
            }
        }
    }
}
