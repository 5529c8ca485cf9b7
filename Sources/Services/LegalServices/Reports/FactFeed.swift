package import Admin
package import CentreState
import Contract
import Law
package import NodeBase
import Storage
import Vault

/// Operation by which a PostgreSQL or ClickHouse database follows the facts of the centre.
///
/// Page 0 has the tables and the meaning of their codes. Each other page has the cards of a part of a log. The
/// transaction that writes a page also stores its digest. So a feed can be cut off at any place, and the next one sends
/// only pages that are missing or differ. The digest of a page with cards is a stamp (`FeedHistory`),
/// and only its changed lines are read and sent.
package struct FactFeed {
    let store: CentreStore
    let journal: FeedAuditLog
    private let layouts = FeedLayouts()

    package init(store: CentreStore, journal: any SignInAuditLog) {
        self.store = store
        self.journal = FeedAuditLog(journal)
    }

    package func add(to handlers: inout Handlers) {
        handlers[.feedFacts] = { call throws(NodeError) in
            try call.caller.requireNation()
            let database = try call.required("database", "a name for the database")
            let page = try call.after()
            let target = try Target(format: call.query["format"], shard: call.query["shard"])
            let derivation = try await DerivationGuard(store)
            try await journal.note(database, isFirstPage: page == 0, call.caller, at: SystemClock.wallMilliseconds)
            let found = try NodeError.translating { () throws(StorageError) in
                try answer(database, page, having: call.query["digest"], since: call.query["since"], for: target)
            }
            try derivation.requireUnchanged()
            return .value(found)
        }
    }

    private struct Target {
        let isClickHouse: Bool
        let shard: FeedShard?

        init(format: String?, shard text: String?) throws(NodeError) {
            let shard = text.flatMap { FeedShard($0) }
            guard text == nil || (format == "clickhouse" && shard != nil) else {
                throw NodeError(
                    .invalid, "The shard is invalid.", remedy: "Use format=clickhouse and a shard such as 1/2.",
                    field: "shard")
            }
            isClickHouse = format == "clickhouse"
            self.shard = shard
        }
    }

    /// Statements that write a page, and the digest that they store.
    private typealias Writing = (sql: String, digest: String)

    private func answer(
        _ database: String, _ page: Int64, having digest: String?, since: String?, for target: Target
    ) throws(StorageError) -> FeedAnswer {
        let facts = store.facts
        let (layout, numbering) = (layouts.current(facts), facts.numbering(for: database))
        // Read first, so that the page has everything up to this position.
        let history = try FeedHistory(store, key: numbering, layout: layout.rowDigest)
        let position = if let history { history.position } else { try facts.position() }
        var answer = FeedAnswer(
            sql: "", next: try facts.page(after: page).map { UInt64($0) }, position: position.index,
            moment: Moments.text(milliseconds: position.milliseconds))
        if target.isClickHouse {
            answer.layout = layout.rowDigest
            if page == 0 {
                let own = layout.rowDigest + layout.definitionDigest
                answer.digest = own == digest ? nil : own
                answer.tables = layout.clickHouse.definitions + (own == digest ? [] : layout.clickHouse.dictionaries)
            } else if target.shard?.contains(UInt64(clamping: page)) != false {
                let changed = try rows(on: page, having: digest, layout.clickHouse, numbering, history)
                answer.tables = changed?.tables
                answer.digest = changed?.digest
            }
        } else {
            let writing =
                page == 0
                ? Self.definitions(layout, having: digest)
                : try cards(on: page, having: digest, layout, numbering, history)
            answer.sql = writing?.sql ?? ""
            answer.digest = writing?.digest
        }
        answer.stamp = history?.stamp
        if let since { answer.changed = try history?.pages(changedSince: since)?.map { UInt64($0) } }
        return answer
    }

    /// Returns a whole page for ClickHouse; nil if the database is up to date.
    private func rows(
        on page: Int64, having digest: String?, _ tables: ClickHouseTables, _ numbering: ShortHash,
        _ history: FeedHistory?
    ) throws(StorageError) -> (tables: [FeedAnswer.Table], digest: String)? {
        if try history?.change(of: page, since: digest) == .nothing { return nil }
        let filled = tables.rows(try store.facts.cards(on: page), on: page, numbering)
        if filled.isEmpty, digest == nil { return nil }
        let own = history?.stamp ?? FeedLayout.digest(of: filled.map { $0.name + $0.rows.joined() }.joined())
        return own == digest ? nil : (filled, own)
    }

    /// Returns page 0; nil if the database has it.
    private static func definitions(_ layout: FeedLayout, having digest: String?) -> Writing? {
        guard digest != layout.definitionDigest else { return nil }
        // A database that names no pages gets all of them. Its former cards can be closed by now.
        let emptied = digest == nil ? layout.names + ["esep.page", "esep.state"] : []
        let deletions = emptied.map { "DELETE FROM \($0);\n" }.joined()
        return transaction(0, layout.definitions + deletions, digest: layout.definitionDigest)
    }

    /// Returns a page with cards, or its changed lines; nil if the database is up to date.
    private func cards(
        on page: Int64, having digest: String?, _ layout: FeedLayout, _ numbering: ShortHash, _ history: FeedHistory?
    ) throws(StorageError) -> Writing? {
        func copy(_ cards: [String: [CentreFacts.Card]]) -> String {
            let facts = layout.tables.compactMap { table in
                cards[table.kind].map { table.copy($0, on: page, numbering) }
            }
            return facts.joined() + OffenceTable.copy(cards, on: page, numbering)
        }
        if let history, let digest {
            switch try history.change(of: page, since: digest) {
            case .nothing: return nil
            case .lines(let lines):
                let rows = copy(try store.facts.cards(on: page, lines: lines))
                return Self.patch(page, lines, of: layout.names, rows, from: digest, to: history.stamp)
            case .everything: break
            }
        }
        let cards = try store.facts.cards(on: page)
        // A page without cards is nothing new for a database that does not have it.
        if cards.isEmpty, digest == nil { return nil }
        let rows = copy(cards)
        let own = history?.stamp ?? FeedLayout.digest(of: rows)
        guard own != digest else { return nil }
        let deletions = layout.names.map { "DELETE FROM \($0) WHERE page = \(page);\n" }.joined()
        return Self.transaction(page, deletions + rows, digest: own)
    }

    private static func transaction(_ page: Int64, _ statements: String, digest: String) -> Writing {
        let sql = """
            BEGIN;
            DELETE FROM esep.page WHERE page = \(page);
            \(statements)INSERT INTO esep.page VALUES (\(page), '\(digest)');
            COMMIT;

            """
        return (sql, digest)
    }

    /// Returns the transaction that replaces some lines. If a concurrent feed has written the page, the page gets an
    /// invalid digest, and the next feed replaces all its lines.
    ///
    /// - Parameter former: stamp that `FeedHistory` has accepted, and that therefore has only hexadecimal digits.
    private static func patch(
        _ page: Int64, _ lines: [ClosedRange<Int>], of tables: [String], _ rows: String, from former: String,
        to stamp: String
    ) -> Writing {
        let single = lines.filter { $0.count == 1 }.map { String($0.lowerBound) }.joined(separator: ",")
        let ranges = lines.filter { $0.count > 1 }.map { "line BETWEEN \($0.lowerBound) AND \($0.upperBound)" }
        let test = (ranges + (single.isEmpty ? [] : ["line IN (\(single))"])).joined(separator: " OR ")
        let deletions = tables.map { "DELETE FROM \($0) WHERE page = \(page) AND (\(test));\n" }.joined()
        let sql = """
            BEGIN;
            UPDATE esep.page SET digest = CASE digest WHEN '\(former)' THEN '\(stamp)' ELSE '0' END \
            WHERE page = \(page);
            \(deletions)\(rows)COMMIT;

            """
        return (sql, stamp)
    }

    static let codeColumns = ["list", "code", "en", "kk", "ru"]
    static let settlementColumns = ["id", "en", "kk", "ru", "region", "latitude", "longitude", "population"]

    /// Returns the codes and settlements of all editions, with their names in the newest one.
    static func names(in catalogue: Catalogue) -> (codes: [[String?]], settlements: [[String?]]) {
        var codes: [[String?]] = []
        var settlements: [[String?]] = []
        var known: Set<[String]> = []
        for edition in catalogue.editions.reversed() {
            let derived = (edition.offences?.fields ?? []).compactMap { $0.codeList.flatMap(edition.codeList) }
            for list in edition.codeLists + derived {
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
        return (codes, settlements)
    }

    /// Returns the statements that write the codes and settlements.
    static func codes(of catalogue: Catalogue) -> String {
        let (codes, settlements) = names(in: catalogue)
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
                + CopyText.statement("esep.code", codeColumns, codes)
                + CopyText.statement("esep.settlement", settlementColumns, settlements)
    }
}
