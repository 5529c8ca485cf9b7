package import Accounts
import Consensus
package import Law
import Records
package import Storage
import StoreBase
package import Vault

/// Facts of all cards in pages, for a database outside the centre.
///
/// A page is a fixed range of log addresses, so it changes only with its own cards, their persons and the cases of its
/// offences. It lacks cards about persons whose data are blocked or destroyed, also new ones that no act hides yet
/// (`RestrictionPropagation`).
package struct CentreFacts {
    let store: CentreStore

    /// Low bits of a log address that differ within a page, which has up to 4,096 entries of one author.
    static let pageBits = 12
    static let lastLine = 1 << pageBits - 1

    package struct Card: Equatable, Sendable {
        /// Sender and document id, by which other cards refer to this one.
        package var name: String
        /// Day from which the card counts.
        package var day: Day
        package var territory: String
        package var sender: String
        package var isLate: Bool
        /// Person or organisation in each slot of the table.
        package var persons: [SubjectNumber?]
        /// Value in each column of the table.
        package var facts: [FactValue]
        /// Offset of the record in its page, which never changes.
        package var line = 0
        /// States of an offence, the earliest first; empty for other kinds.
        package var spans: [Span] = []
    }

    /// Days on which an offence has equal `spanFacts`, by the cards that are entered up to each of them.
    package struct Span: Equatable, Sendable {
        package var from: Day
        /// Last day; nil for the present state.
        package var until: Day?
        package var facts: [FactValue]
    }

    package static let spanFacts: [OffenceFact] = [.state, .removal, .office, .firstOffice, .point, .article]

    /// Fact tables, ascending by card kind.
    package var tables: [FactTable] { store.tables.values.sorted { $0.kind < $1.kind } }

    /// Catalogue and tables of one moment, and a number that changes whenever they do.
    package var editions: (number: Int, catalogue: Catalogue, tables: [FactTable]) {
        let law = store.law
        return (law.editions, law.catalogue, law.tables.values.sorted { $0.kind < $1.kind })
    }

    /// Returns the hash that numbers persons and cards for a database. It differs for each name of a database, and only
    /// the centre can compute it.
    package func numbering(for database: String) -> ShortHash { ShortHash(store.blind.token("feed", database)) }

    /// Returns the position in the Raft log, and the leader's time there in Unix milliseconds.
    package func position() throws(StorageError) -> (index: UInt64, milliseconds: UInt64) {
        try store.file.read { connection in
            (try CentreStore.applied(connection).number, try CentreStore.leaderMilliseconds(connection))
        }
    }

    /// Returns the first page with records after this one; nil if there is none.
    package func page(after page: Int64) throws(StorageError) -> Int64? {
        guard let addresses = Self.addresses(of: page) else { return nil }
        return try store.file.read { connection in
            try connection.row("SELECT at FROM record WHERE at > ? ORDER BY at LIMIT 1", addresses.upperBound) {
                $0.integer(0) >> Self.pageBits
            }
        }
    }

    /// Returns the cards of a page by kind, in the order of the log. A kind without cards is left out.
    package func cards(on page: Int64) throws(StorageError) -> [String: [Card]] {
        guard let addresses = Self.addresses(of: page) else { return [:] }
        return try read([addresses]) { spans, connection in
            let persons = try store.persons(connection)
            let closed = try RestrictedCards(store: store, connection)
            var cards: [String: [Card]] = [:]
            for table in tables {
                let found = try self.cards(in: table, at: addresses, spans, persons, closed)
                if !found.isEmpty { cards[table.kind] = found }
            }
            return cards
        }
    }

    /// Returns the cards on these ascending lines of a page, by kind.
    package func cards(on page: Int64, lines: [ClosedRange<Int>]) throws(StorageError) -> [String: [Card]] {
        guard let first = Self.addresses(of: page)?.lowerBound else { return [:] }
        let ranges = lines.map { (first + Int64($0.lowerBound))...(first + Int64($0.upperBound)) }
        return try read(ranges) { spans, connection in
            let persons = try store.persons(connection)
            let closed = try RestrictedCards(store: store, connection)
            let tables = store.tables
            var cards: [String: [Card]] = [:]
            for range in ranges {
                let (low, high) = (range.lowerBound, range.upperBound)
                let kinds = "SELECT DISTINCT kind FROM record WHERE at BETWEEN ? AND ?"
                let used: [FactTable] = try connection.rows(kinds, low, high) { tables[$0.text(0)] }
                for table in used {
                    let found = try self.cards(in: table, at: range, spans, persons, closed)
                    if !found.isEmpty { cards[table.kind, default: []] += found }
                }
            }
            return cards
        }
    }

    /// Returns nil for a page that no log can reach.
    static func addresses(of page: Int64) -> ClosedRange<Int64>? {
        guard page >= 0, page < Int64.max >> pageBits else { return nil }
        let first = page << pageBits
        return first...(first + (1 << pageBits) - 1)
    }

    private func read(
        _ ranges: [ClosedRange<Int64>], _ body: ([Int64: [Span]], Connection) throws -> [String: [Card]]
    ) throws(StorageError) -> [String: [Card]] {
        if let offences = OffenceFeed(store) { return try offences.read(ranges, body) }
        return try store.file.read { try body([:], $0) }
    }

    private func cards(
        in table: FactTable, at addresses: ClosedRange<Int64>, _ spans: [Int64: [Span]],
        _ persons: PersonNumbers, _ closed: RestrictedCards
    ) throws -> [Card] {
        let columns = table.slots.map { "subject_\($0)" } + table.columns.map(\.quotedName)
        let rows = try persons.connection.statement(
            """
            SELECT record.high, record.low, fact.name, fact.day, fact.territory, fact.sender, fact.is_late, record.at
                \(columns.map { ", fact." + $0 }.joined())
            FROM \(table.name) AS fact JOIN record ON record.at = fact.record
            WHERE fact.record BETWEEN ? AND ?
                AND NOT EXISTS(SELECT 1 FROM late_card WHERE late_card.record = fact.record AND block IS NULL)
            ORDER BY fact.record
            """)
        rows.bind(addresses.lowerBound, addresses.upperBound)
        defer { rows.reset() }
        var cards: [Card] = []
        while try rows.next() {
            let id = rows.recordID(0)
            if closed.contains(id, of: table.kind) { continue }
            var card = Card(
                name: rows.text(2), day: Day(Int32(clamping: rows.integer(3))), territory: rows.text(4),
                sender: rows.text(5), isLate: rows.integer(6) != 0, persons: [], facts: [])
            card.line = Int(rows.integer(7)) & Self.lastLine
            card.spans = spans[rows.integer(7)] ?? []
            var column: Int32 = 8
            for _ in table.slots {
                let subject = rows.optionalInteger(column).map { SubjectNumber(UInt64($0)) }
                card.persons.append(try subject.map(persons.person(of:)))
                column += 1
            }
            for fact in table.columns {
                card.facts.append(
                    rows.isNull(column)
                        ? .absent : fact.isNumber ? .integer(rows.integer(column)) : .text(rows.text(column)))
                column += 1
            }
            cards.append(card)
        }
        return cards
    }
}
