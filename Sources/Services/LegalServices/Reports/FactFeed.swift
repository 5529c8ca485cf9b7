package import Admin
package import CentreState
import Contract
import Law
package import NodeBase
import Storage
package import StoreBase
import Vault

/// Operation by which a PostgreSQL database follows the facts of the centre.
///
/// Page 0 has the tables and the meaning of their codes. Each other page has the cards of a part of a log. The
/// transaction that writes a page also stores its digest. So a feed can be cut off at any place, and the next one sends
/// only pages that are missing or differ.
package struct FactFeed {
    let store: CentreStore
    let law: LawInForce
    let journal: FeedJournal

    package init(store: CentreStore, law: LawInForce, journal: any SignInJournal) {
        self.store = store
        self.law = law
        self.journal = FeedJournal(journal)
    }

    package func add(to handlers: inout Handlers) {
        handlers[.feedFacts] = { call throws(NodeError) in
            try call.caller.requireNation()
            let database = try call.required("database", "a name for the database")
            let page = try call.after()
            try await journal.note(database, isFirstPage: page == 0, call.caller, at: SystemClock.wallMilliseconds)
            return .value(try answer(database, page, call.query["digest"]))
        }
    }

    private func answer(_ database: String, _ page: Int64, _ digest: String?) throws(NodeError) -> FeedAnswer {
        let facts = store.facts
        // Read first, so that the page has everything up to this position.
        let position = try NodeError.translating { () throws(StorageError) in try facts.position() }
        let next = try NodeError.translating { () throws(StorageError) in try facts.page(after: page) }
        let tables = facts.tables.map { FeedTable($0, in: law.catalogue) }
        var sql = ""
        if page == 0 {
            let content = tables.map(\.definition).joined() + Self.codes(of: law.catalogue)
            // A database that names no pages gets all of them. Its former cards can be closed by now.
            let emptied = digest == nil ? tables.map(\.name) + ["esep.page", "esep.state"] : []
            sql = Self.transaction(
                page, content, then: emptied.map { "DELETE FROM \($0);\n" }.joined(), having: digest)
        } else {
            let cards = try NodeError.translating { () throws(StorageError) in try facts.cards(on: page) }
            // A page without cards is nothing new for a database that does not have it.
            if !cards.isEmpty || digest != nil {
                let numbering = facts.numbering(for: database)
                let rows = tables.compactMap { table in
                    cards[table.kind].map { table.copy($0, on: page, numbering) }
                }
                sql = Self.transaction(
                    page, rows.joined(), after: tables.map { $0.deletion(of: page) }.joined(), having: digest)
            }
        }
        return FeedAnswer(
            sql: sql, next: next.map { UInt64($0) }, position: position.index,
            moment: Moments.text(milliseconds: position.milliseconds))
    }

    /// Returns the transaction that writes a page; nothing if the database has the same content.
    ///
    /// - Parameters:
    ///   - deletions: statements that delete the former content.
    ///   - further: statements after the content. They do not count for its digest.
    private static func transaction(
        _ page: Int64, _ content: String, after deletions: String = "", then further: String = "",
        having digest: String?
    ) -> String {
        let own = Hex.encode(Digest.of(Array(content.utf8)).bytes.prefix(16))
        guard own != digest else { return "" }
        return """
            BEGIN;
            DELETE FROM esep.page WHERE page = \(page);
            \(deletions)\(content)\(further)INSERT INTO esep.page VALUES (\(page), '\(own)');
            COMMIT;

            """
    }

    /// Returns the statements that write the codes of all editions, with their names in the newest one, and the
    /// settlements.
    private static func codes(of catalogue: Catalogue) -> String {
        var codes: [[String?]] = []
        var settlements: [[String?]] = []
        var known: Set<[String]> = []
        for edition in catalogue.editions.reversed() {
            for list in edition.codeLists {
                for code in list.codes where known.insert([list.name, code.code]).inserted {
                    codes.append([list.name, code.code, code.labels.en, code.labels.kk, code.labels.ru])
                }
            }
            for place in edition.settlements where known.insert([String(place.id)]).inserted {
                settlements.append([
                    String(place.id), place.labels.en, place.labels.kk, place.labels.ru, place.region,
                    String(place.latitude), String(place.longitude), String(place.population),
                ])
            }
        }
        return """
            CREATE TABLE IF NOT EXISTS esep.code (list text, code text, en text, kk text, ru text, \
            PRIMARY KEY (list, code));
            COMMENT ON TABLE esep.code IS 'Names of codes. The comment of a column names its list.';
            CREATE TABLE IF NOT EXISTS esep.settlement (id bigint PRIMARY KEY, en text, kk text, ru text, region text, \
            latitude double precision, longitude double precision, population bigint);
            COMMENT ON TABLE esep.settlement IS 'Settlements by their GeoNames id.';
            DELETE FROM esep.code;
            DELETE FROM esep.settlement;

            """
                + CopyText.statement("esep.code", ["list", "code", "en", "kk", "ru"], codes)
                + CopyText.statement(
                    "esep.settlement",
                    ["id", "en", "kk", "ru", "region", "latitude", "longitude", "population"], settlements)
    }
}
