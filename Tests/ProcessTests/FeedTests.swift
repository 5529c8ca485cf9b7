import Foundation
import Storage
import TestSupport
import Testing

extension ProcessTests {
    /// Databases that follow the centre by `esep feed`.
    @Suite struct Feeding {
        private static let act = ["--act", "12-p", "--basis", "claim 12"]

        @Test func aDatabaseFollowsAnyNodeOfTheCentreAfterAnInterruption() throws {
            let group = try CentreGroup.Group()
            var files: [String] = []
            for (territory, seed) in [("KZ-10", 31), ("KZ-75", 32)] {
                let file = try group.cluster.generate(territory, count: 150, seed: seed)
                let seat = try group.cluster.join(territory)
                _ = try seat.register(file)
                try seat.waitForEmptyBacklog()
                files.append(file)
            }
            try group.settle()
            let leader = try group.leader()
            let follower = try #require(group.nodes.first { $0.name != leader.name })

            let feed = try follower.done(["feed", "statistics"])
            try Self.expectNobody(in: feed, from: files)
            let whole = try Analysis(feed.output)
            let (content, cards) = (try whole.content(), try whole.cards())
            #expect(cards.count > 100 && whole.isComplete && content["offence_state"] != nil)
            let research = try follower.done(["feed", "research", "--basis", "order 12", "--purpose", "study"])
            #expect(feed.errors.contains("--basis and --purpose") && !research.errors.contains("--basis"))
            let looks = try leader.json(["journal", "show", "--action", "feed.read"]).list
            #expect(looks.map(\.["basis"].text) == ["none given", "order 12"])
            #expect(looks.map(\.["purpose"].text) == ["database statistics", "database research: study"])
            let others = try Analysis(research.output).cards()
            #expect(others.count == cards.count && others.isDisjoint(with: cards))

            // The database has a page that the centre no longer has.
            try whole.moveRows()
            #expect(try whole.content() != content)
            try whole.fill(from: follower)
            #expect(try whole.content() == content && whole.isComplete, "a feed without a list leaves nothing behind")

            // The last page ends in the middle of a row.
            let end = try #require(feed.output.range(of: "INSERT INTO esep.page", options: .backwards)).lowerBound
            let database = try Analysis(String(feed.output[..<end].dropLast(50)))
            let half = try database.cards()
            #expect(!half.isEmpty && half.isStrictSubset(of: cards) && !database.isComplete)
            #expect(try !database.follow(leader).contains("COPY esep.code"), "the database has this page")
            #expect(try database.content() == content && database.isComplete)
            #expect(try !database.follow(follower).contains("COPY esep."), "nothing is new")

            let person = try #require(try Self.person(in: files[1]))
            _ = try leader.done(["personal", "block", "--iin", person, "--ground", "94-V/24/1/4"] + Self.act)
            try untilTrue("the cards of the person leave the database") {
                _ = try database.follow(follower)
                return try database.cards().isStrictSubset(of: cards)
            }
            _ = try leader.done(["personal", "unblock", "1"] + Self.act)
            try untilTrue("the cards of the person return") {
                let changes = try database.follow(follower)
                #expect(!changes.contains(/fact_\w+ WHERE page = \d+;/), "no page is sent as a whole")
                return try database.content() == content
            }

            #expect(try database.refusesToGoBack(to: follower))
            #expect(try database.content() == content, "a node that is behind changes nothing")
        }

        @Test func aWrongListOfPagesIsRefusedBeforeANodeIsAsked() throws {
            let folder = try TemporaryFolder()
            try TestFile.write(Array("page|digest\n268435456|0f1e\n".utf8), to: folder.path("pages"))
            let refused = try Program.run(
                ["feed", "statistics", "--known", folder.path("pages"), "--data", folder.path("none")])
            #expect(refused.status == 64 && refused.output.isEmpty && refused.errors.contains("no list of pages"))
        }

        /// Expects no name, IIN or number of a case.
        private static func expectNobody(in feed: Program.Result, from files: [String]) throws {
            let catalogue = try Secrecy.catalogueText()
            var values: Set<String> = []
            for file in files {
                values.formUnion(try People.personalValues(file).filter { !Secrecy.isWord($0, of: catalogue) })
                values.formUnion(try TestFile.lines(file).compactMap { try Reading($0)["case_no"].text })
            }
            #expect(values.count > 100)
            let folder = try TemporaryFolder()
            try TestFile.write(feed.bytes, to: folder.path("feed.sql"))
            try Secrecy.expectNothing(ByteScanner(values), [folder.path("feed.sql")])
        }

        /// Returns the IIN with the most cards in a file of documents.
        private static func person(in file: String) throws -> String? {
            let numbers = try TestFile.lines(file).compactMap { try Reading($0)["person"]["iin"].text }
            let counts = Dictionary(grouping: numbers.filter { $0 != "unknown" }) { $0 }.mapValues(\.count)
            return counts.max { ($0.value, $0.key) < ($1.value, $1.key) }?.key
        }
    }
}

/// Database in SQLite that reads a feed as `psql` does.
private final class Analysis {
    private let database: Connection
    private let folder: TemporaryFolder

    init(_ feed: String) throws {
        database = try Connection(path: ":memory:")
        folder = try TemporaryFolder()
        try database.execute("CREATE TABLE page (page INTEGER PRIMARY KEY, digest TEXT NOT NULL)")
        try database.execute("CREATE TABLE state (position INTEGER NOT NULL, moment TEXT NOT NULL)")
        _ = try run(feed)
    }

    /// Gets from a node what the database lacks. Returns the feed.
    func follow(_ seat: Seat) throws -> String {
        let pages = try database.texts("SELECT page || '|' || digest FROM page")
        try TestFile.write(Array(pages.map { $0 + "\n" }.joined().utf8), to: folder.path("pages"))
        return try take(["feed", "statistics", "--known", folder.path("pages")], from: seat)
    }

    /// Gets everything from a node, without a list of pages.
    func fill(from seat: Seat) throws { _ = try take(["feed", "statistics"], from: seat) }

    /// Runs the feed of a node as soon as the node has everything that the database has.
    private func take(_ command: [String], from seat: Seat) throws -> String {
        var feed = ""
        try untilTrue("the node has caught up") {
            feed = try seat.done(command).output
            return try run(feed)
        }
        return feed
    }

    /// Claims a later state than that of the node. Returns true if the database then refuses its feed.
    func refusesToGoBack(to seat: Seat) throws -> Bool {
        try database.execute("UPDATE state SET position = position + 1000000000")
        return try !run(seat.done(["feed", "statistics"]).output)
    }

    private func tablesOfCards() throws -> [String] {
        try database.texts("SELECT name FROM sqlite_master WHERE type = 'table' AND sql LIKE '%\"line\"%'")
    }

    /// Gives the rows of all cards to pages that no centre has.
    func moveRows() throws {
        let tables = try tablesOfCards()
        for table in tables { try database.execute("UPDATE \(table) SET page = -page") }
    }

    /// Runs a feed. A transaction without an end is undone, as by a server whose client has left.
    ///
    /// - Returns: false if the database has more than the node.
    private func run(_ feed: String) throws -> Bool {
        defer { try? database.execute("ROLLBACK") }
        var lines = feed.split(separator: "\n", omittingEmptySubsequences: false)[...]
        while let line = lines.popFirst() {
            if line.contains("PERFORM 1 FROM esep.state") {
                let question = line.replacingOccurrences(of: "PERFORM", with: "SELECT")
                    .replacingOccurrences(of: "esep.", with: "")
                if try !database.texts(question).isEmpty { return false }
            } else if line.hasPrefix("COPY esep.") {
                try Self.copy(line, &lines, database)
            } else if ["BEGIN;", "COMMIT;", "INSERT INTO esep.", "UPDATE esep."].contains(where: { line.hasPrefix($0) })
            {
                try database.execute(line.replacingOccurrences(of: "esep.", with: ""))
            } else if line.hasPrefix("DELETE FROM esep.") {
                let statement = line.replacingOccurrences(of: "esep.", with: "")
                let table = statement.split { " ;".contains($0) }[2]
                let tables = try database.texts("SELECT name FROM sqlite_master")
                if tables.contains(String(table)) { try database.execute(statement) }
            }
        }
        return true
    }

    /// Inserts the lines of a `COPY` statement. The key refuses a row that the table has already.
    private static func copy(
        _ statement: Substring, _ lines: inout ArraySlice<Substring>, _ database: Connection
    ) throws {
        let parts = statement.dropFirst("COPY esep.".count).split { "()".contains($0) }
        guard parts.count == 3 else { return }
        let (table, columns) = (parts[0].filter { $0 != " " }, parts[1])
        let key = table.hasPrefix("fact_") ? ", PRIMARY KEY (page, line)" : ""
        // Without a type, SQLite would keep the number as a text, and no `DELETE` would find it.
        let typed = columns.replacing("\"page\"", with: "\"page\" INTEGER")
            .replacing("\"line\"", with: "\"line\" INTEGER")
        try database.execute("CREATE TABLE IF NOT EXISTS \(table) (\(typed)\(key))")
        let marks = columns.split(separator: ",").map { _ in "?" }
        let insert = try database.statement(
            "INSERT INTO \(table) (\(columns)) VALUES (\(marks.joined(separator: ", ")))")
        while let line = lines.popFirst(), line != "\\." {
            let cells = line.split(separator: "\t", omittingEmptySubsequences: false).map { cell -> String? in
                cell == "\\N" ? nil : String(cell)
            }
            guard cells.count == marks.count else { return }
            for (place, cell) in cells.enumerated() { insert.bind(at: Int32(place + 1), cell) }
            try insert.run()
        }
    }

    /// True if a feed has come to its end.
    var isComplete: Bool {
        (try? database.texts("SELECT COUNT(*) FROM state")) == ["1"]
    }

    /// Returns the rows of all tables with cards.
    func content() throws -> [String: [String]] {
        try rows("*").filter { !$0.value.isEmpty }
    }

    /// Returns the numbers of all cards.
    func cards() throws -> Set<String> { Set(try rows("card").values.joined()) }

    private func rows(_ columns: String) throws -> [String: [String]] {
        let tables = try tablesOfCards()
        var rows: [String: [String]] = [:]
        for table in tables {
            rows[table] = try database.rows("SELECT \(columns) FROM \(table) ORDER BY page, line, rowid") { row in
                row.texts.indices.map { row.isNull(Int32($0)) ? "\\N" : row.text(Int32($0)) }.joined(separator: "\t")
            }
        }
        return rows
    }
}
