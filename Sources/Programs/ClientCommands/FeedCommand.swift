package import ArgumentParser
import Client
import Contract
import Foundation
import Terminal

package struct FeedCommand: Command {
    package static let configuration = CommandConfiguration(
        commandName: "feed",
        abstract: "Export pseudonymised card data as SQL, to keep a PostgreSQL or ClickHouse database up to date.",
        discussion: """
            The database gets a commented table for each card kind, and the names of all codes. It gets no personal \
            names, case numbers or free text. Each person appears as a number, but the date, place and article in a \
            row can still identify that person. The audit log therefore records you and the database. Any centre node \
            can serve the feed, including a follower.

              esep feed statistics --basis "order 12" --purpose research \\
                --data centre-2 | psql analysis

            After setup, sign in as an analyst or a supervisor first. A scheduled job gives an analyst's token \
            instead, with --token-file: see `esep officer token --help`.

            The feed is divided into pages. For an incremental update, pass the list of pages that the database \
            already has. Only the changes are printed:

              psql analysis -Atc "TABLE esep.page" > pages &&
                esep feed statistics --known pages --basis "order 12" \\
                --purpose research --data centre-2 | psql analysis

            Each page is one transaction. After an interruption, run the same two commands again. A feed without a \
            list first empties the tables.

            For ClickHouse, run these commands for each server. Omit the list in the first feed:

              clickhouse-client -q "SELECT page, digest FROM esep.page" > pages &&
                esep feed statistics --format clickhouse --known pages \\
                --basis "order 12" --purpose research --data centre-2 |
                split -l 10 --filter 'clickhouse-client -n'

            Recent versions of that client also need --allow_replace_partition_from_empty_source=1.
            """)

    enum Format: String, CaseIterable, ExpressibleByArgument {
        case postgresql, clickhouse
    }

    @Argument(help: "A fixed name for the database. A different name produces different pseudonyms.")
    var database: String
    @Option(help: ArgumentHelp("File with the pages that the database has. Default: none.", valueName: "file"))
    var known: String?
    @Option(help: "The target database.")
    var format = Format.postgresql
    @Option(help: ArgumentHelp("For ClickHouse: this server's shard and the number of shards: 1/2.", valueName: "n/m"))
    var shard: String?
    @Option(help: ArgumentHelp("With --shard: the cluster's name in ClickHouse's remote_servers.", valueName: "name"))
    var cluster: String?
    @OptionGroup var reasons: BasisOptions
    @OptionGroup var connection: Connection

    package init() {}

    package func validate() throws {
        guard shard != nil || cluster != nil else { return }
        guard format == .clickhouse else { throw ValidationError("--shard and --cluster need --format clickhouse.") }
        guard let shard, cluster?.isEmpty == false else { throw ValidationError("Give both --shard and --cluster.") }
        guard FeedShard(shard) != nil else {
            throw ValidationError("--shard is the server's shard and the number of shards, such as 1/2 or 2/2.")
        }
    }

    package func execute() async throws {
        let listed = try self.known.map(pages) ?? [:]
        // Without page 0, the node empties the database first. So it must send all pages.
        let known = listed[0] == nil ? [:] : listed
        switch format {
        case .postgresql: try await feedPostgreSQL(known)
        case .clickhouse: try await feedClickHouse(known)
        }
        reasons.warnIfMissing()
    }

    private func feedClickHouse(_ known: [UInt64: String]) async throws {
        let target: [(String, String?)] = [("database", database), ("format", format.rawValue), ("shard", shard)]
        try await connection.withClient { client in
            var script = ClickHouseScript(
                known: known, cluster: cluster, shard: shard.flatMap { FeedShard($0) },
                run: UInt64.random(in: 0...UInt64.max), write: Self.write)
            var layout: String?
            while script.walk.page != nil, Console.hasReader {
                let answer: FeedAnswer = try await client.ask(
                    .feedFacts, query: target + script.walk.query + reasons.given)
                layout = layout ?? answer.layout
                guard answer.layout != nil, answer.layout == layout else {
                    throw Failure(
                        "The node's edition or release does not match the start of the feed. The feed is incomplete.",
                        remedy: "Export the list of pages again, and repeat the feed.", exit: 1)
                }
                script.advance(by: answer)
            }
        }
    }

    private func feedPostgreSQL(_ known: [UInt64: String]) async throws {
        try await connection.withClient { client in
            var walk = FeedWalk(known: known)
            var ending = ""
            while let asked = walk.page, Console.hasReader {
                let answer: FeedAnswer = try await client.ask(
                    .feedFacts, query: [("database", database)] + walk.query + reasons.given)
                if asked == 0 {
                    // Written after the first response, so that a refused feed changes nothing in the database.
                    Self.write(Self.beginning + Self.check(known) + Self.check(answer.position))
                    ending = Self.ending(answer)
                }
                Self.write(answer.sql)
                walk.advance(by: answer)
            }
            if let cursor = walk.cursor { Self.write(Self.storing(cursor: cursor)) }
            if walk.page == nil { Self.write(ending) }
        }
    }

    private static func write(_ sql: String) { Console.write(Array(sql.utf8), to: STDOUT_FILENO) }

    /// Reads the digests of pages, as `psql -At` prints them: `268435456|0f1e…`. ClickHouse prints a tab instead.
    private func pages(_ path: String) throws -> [UInt64: String] {
        let (separator, command): (Character, String) =
            switch format {
            case .postgresql: ("|", #"psql DATABASE -Atc "TABLE esep.page""#)
            case .clickhouse: ("\t", #"clickhouse-client -q "SELECT page, digest FROM esep.page""#)
            }
        var pages: [UInt64: String] = [:]
        for line in String(decoding: try fileBytes(path), as: UTF8.self).split(separator: "\n") {
            let cells = line.split(separator: separator)
            guard cells.count == 2, let page = UInt64(cells[0]), cells[1].allSatisfy(\.isHexDigit) else {
                throw Failure(
                    "\(path) is no list of pages: it has the line \(line.prefix(80)). Nothing was printed.",
                    remedy: "Write it with: \(command) > \(path)", exit: 64)
            }
            pages[page] = String(cells[1])
        }
        return pages
    }

    // MARK: SQL around the pages

    private static let beginning = #"""
        \set ON_ERROR_STOP on
        \set QUIET on
        SET client_encoding = 'UTF8';
        SET client_min_messages = warning;
        CREATE SCHEMA IF NOT EXISTS esep;
        CREATE TABLE IF NOT EXISTS esep.page (page bigint PRIMARY KEY, digest text NOT NULL);
        CREATE TABLE IF NOT EXISTS esep.state (position bigint NOT NULL, moment timestamptz NOT NULL);

        """#

    /// Returns statements that fail if the database does not have these pages. It can be another one, or restored from
    /// a backup, and would then lack what the feed leaves out.
    private static func check(_ known: [UInt64: String]) -> String {
        guard !known.isEmpty else { return "" }
        let rows = known.sorted { $0.key < $1.key }.map { "\($0.key)\t\($0.value)\n" }.joined()
        return #"""
            CREATE TEMP TABLE known (page bigint, digest text);
            COPY known FROM STDIN;
            \#(rows)\.
            DO $$ BEGIN
                PERFORM 1 FROM known LEFT JOIN esep.page AS own USING (page)
                WHERE known.digest IS DISTINCT FROM own.digest;
                IF FOUND THEN
                    RAISE EXCEPTION 'The list of pages is not that of this database. Nothing was written.';
                END IF;
            END $$;

            """#
    }

    /// Returns a statement that fails if the database has more than a node at this position. Such a node would bring
    /// back cards that acts have closed since.
    private static func check(_ position: UInt64) -> String {
        """
        DO $$ BEGIN
            PERFORM 1 FROM esep.state WHERE position > \(position);
            IF FOUND THEN
                RAISE EXCEPTION 'This node is behind the database. Nothing was written.'
                USING HINT = 'Wait, or ask another node. After a recovery of the centre: DELETE FROM esep.state;';
            END IF;
        END $$;

        """
    }

    private static func storing(cursor: String) -> String {
        """
        BEGIN;
        DELETE FROM esep.page WHERE page = \(FeedWalk.cursorPage);
        INSERT INTO esep.page VALUES (\(FeedWalk.cursorPage), '\(cursor)');
        COMMIT;

        """
    }

    /// Returns the statements that note up to which moment the database has everything.
    private static func ending(_ first: FeedAnswer) -> String {
        """
        BEGIN;
        DELETE FROM esep.state;
        INSERT INTO esep.state VALUES (\(first.position), '\(first.moment)');
        COMMIT;

        """
    }
}
