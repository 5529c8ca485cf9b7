import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Queries by command, compared with SQL over the files that were registered.
    @Suite struct Querying {
        /// Cluster with the cards of two territories, and an SQLite database with the same documents as JSON.
        private struct Country {
            let cluster: TestCluster
            var centre: Seat { cluster.centre }

            init(cards: Int) throws {
                cluster = try TestCluster()
                try sql("CREATE TABLE card(j, kind AS (j ->> 'form_code') STORED, id AS (j ->> 'doc_id') STORED)")
                for (territory, seed) in [("KZ-10", 5), ("KZ-75", 6)] {
                    let seat = try cluster.join(territory)
                    for kind in ["all", "CR-1"] {
                        let file = try cluster.generate(territory, count: cards, seed: seed, kind: kind)
                        _ = try seat.register(file)
                        let lines = "replace(trim(readfile('\(file)'), char(10)), char(10), ',')"
                        try sql("INSERT INTO card SELECT value FROM json_each('[' || \(lines) || ']')")
                    }
                    try seat.waitForEmptyBacklog()
                }
            }

            @discardableResult func sql(_ statement: String) throws -> [String] {
                let run = try Tool(["sqlite3", cluster.folder.path("cards.db"), statement])
                try #require(run.status == 0, "\(statement): \(run)")
                return run.output.split(separator: "\n").map(String.init)
            }

            func query(_ words: String) throws -> Reading { try centre.json(Querying.words("query " + words)) }
        }

        private static func words(_ text: String) -> [String] { text.split(separator: " ").map(String.init) }

        private static let accused = """
            EXISTS(SELECT 1 FROM card o WHERE o.kind = 'CR-2' AND coalesce(
                o.j ->> 'offence' = (c.j ->> 'sender_subject') || '/' || c.id, o.j ->> 'case_no' = c.j ->> 'case_no')
            """
        private static let articles = "EXISTS(SELECT 1 FROM json_each(c.j, '$.articles') WHERE value ->> 'code'"
        private static let conditions = [
            ("--where articles.code=188,CC-190", articles + " IN ('CC-188', 'CC-190'))"),
            ("--where articles.code!=188", "NOT " + articles + " = 'CC-188')"),
            ("--where territory=KZ-75", "j ->> 'region' = 'KZ-75'"), ("--where means=", "j ->> 'means' IS NULL"),
            ("--where severity!=MINOR", "j ->> 'severity' IS NOT 'MINOR'"),
            ("--where victims_count=1..2", "j ->> 'victims_count' BETWEEN 1 AND 2"),
            ("--where victims_count<=1", "j ->> 'victims_count' <= 1"),
            ("--where victim_minor=false", "j ->> 'victim_minor' = 0"),
            ("--where registered_at>DAY", "date(j ->> 'registered_at', '+5 hours') > 'DAY'"),
            ("--period 2020..DAY", "j ->> 'doc_date' <= 'DAY'"), ("--without CR-2", "NOT " + accused + ")"),
            ("--with CR-2 --where CR-2.person.sex=M", accused + " AND o.j ->> '$.person.sex' = 'M')"),
        ]
        private static let groups = [
            ("territory", "j ->> 'region'"), ("sender", "j ->> 'sender_subject'"), ("means", "j ->> 'means'"),
            ("month", "substr(j ->> 'doc_date', 1, 7)"), ("articles.code", "a.value ->> 'code'"),
            ("registered_at", "date(j ->> 'registered_at', '+5 hours')"), ("victims_count", "j ->> 'victims_count'"),
        ]

        /// Runs one random query. Returns the number of its cells that are not zero.
        private func compare(_ country: Country, _ dice: inout Dice) throws -> Int {
            let day = Today.text(daysAgo: dice.below(60))
            let conditions = Self.conditions.shuffled(using: &dice).prefix(dice.below(3))
            let groups = Self.groups.shuffled(using: &dice).prefix(1 + dice.below(3))
            let isSum = dice.below(3) == 0
            let selection =
                "CR-1 --date doc_date " + conditions.map(\.0).joined(separator: " ").replacing("DAY", with: day)
            let query = selection + groups.map { " --by " + $0.0 }.joined() + (isSum ? " --sum victims_count" : "")
            let filter = "WHERE kind = 'CR-1'" + conditions.map { " AND " + $0.1 }.joined().replacing("DAY", with: day)
            let keys = groups.map { "coalesce(\($0.1), '')" }.joined(separator: " || '|' || ")
            let expected = try country.sql(
                """
                SELECT k, sum(n) FROM (SELECT DISTINCT c.id, \(keys) AS k, \(isSum ? "j ->> 'victims_count'" : "1") AS n
                    FROM card c, json_each(c.j, '$.articles') a \(filter)) GROUP BY k HAVING sum(n) > 0
                """)
            let rows = try country.query(query)["rows"].list.filter { $0["value"].integer ?? 0 > 0 }
            let found = rows.map { row in
                (row["codes"].list.compactMap(\.text) + ["\(row["value"].integer ?? 0)"]).joined(separator: "|")
            }
            #expect(found.sorted() == expected.sorted(), "\(query)")
            guard let codes = rows.last?["codes"].list.compactMap(\.text) else { return 0 }
            let cell = zip(groups, codes).map { " --where \($0.0)=\($1)" }.joined()
            let listed = try country.query(selection + cell + " --list")["records"].list.compactMap(\.["document"].text)
            let cards = try country.sql(
                """
                SELECT DISTINCT c.id FROM card c, json_each(c.j, '$.articles') a \(filter)
                    AND '' || \(keys) = '\(codes.joined(separator: "|"))'
                """)
            #expect(listed.sorted() == cards.sorted(), "\(selection + cell)")
            return found.count
        }

        @Test func randomQueriesEqualSQLAlsoAfterCorrectionsAndCancellations() throws {
            let country = try Country(cards: 120)
            var (dice, cells) = (Dice(seed: 82), 0)
            for _ in 0..<Sweep.of(12, long: 100) { cells += try compare(country, &dice) }
            let cards = try country.query("CR-1 --list")["records"].list.shuffled(using: &dice)
            for (place, card) in cards.prefix(12).enumerated() {
                let (number, id) = (try #require(card["number"].text), try #require(card["document"].text))
                let isCancelled = place.isMultiple(of: 2)
                let change = isCancelled ? "cancel \(number)" : "correct \(number) --set victims_count=7"
                _ = try country.centre.done(Self.words("record \(change) --reason ERR"))
                let statement =
                    isCancelled ? "DELETE FROM card" : "UPDATE card SET j = json_set(j, '$.victims_count', 7)"
                try country.sql(statement + " WHERE id = '\(id)'")
            }
            for _ in 0..<Sweep.of(12, long: 100) { cells += try compare(country, &dice) }
            #expect(cells > 100)
        }

        @Test func missingDataAreNoZerosAndEachFigureOfAFormHasItsCards() throws {
            let country = try Country(cards: 40)
            let year = Today.month.prefix(4)
            let result = try country.query("CR-1 --by territory --period \(year) --compare 2001 --rate --top 3")
            let rows = result["rows"].list
            #expect(rows.map(\.["value"].exists) == [true, true, false] && result["omitted"].integer == 17)
            #expect(rows.map(\.["rate"].exists) == [true, true, false] && !rows.contains { $0["compared"].exists })
            #expect(try country.query("CR-1")["missing"].list.count == 18)
            let same = try country.query("CR-1 --by month --period \(Today.month) --compare \(Today.month)")["rows"][0]
            #expect(same["compared"].integer == result["total"]["value"].integer && same["change"].integer == 0)

            let form = try country.centre.json(Self.words("report run 1-M --period \(year) --section 1"))
            let figure = "1-M --period \(year) --list --limit 1 --indicator"
            let parts = form["parts"].list.filter { $0["indicator"].text == "1M.01" && $0["territory"].text == "KZ-75" }
            #expect(parts.count > 4)
            for part in Dictionary(grouping: parts, by: \.["cut"].text).values.map({ $0[0] }) {
                let cut = "\(part["cut"].text ?? "")=\(part["code"].text ?? "")"
                let list = try country.query("\(figure) 1M.01 --cut \(cut) --where territory=KZ-75")
                #expect(list["total"].integer == part["value"].integer, "\(cut)")
            }
            let fields = try country.centre.run(Self.words("query CR-1 --fields"))
            #expect(fields.output.contains("first_office"), "\(fields)")
            let column = try #require(form["section"]["columns"].list.firstIndex { $0["number"].integer == 2 })
            for code in ["ALL", "CC-188"] {
                let row = form["section"]["rows"].list.first { $0["code"].text == code }
                let list = try country.query("\(figure) 1.2 --cut row=\(code)")
                #expect(list["total"].integer == row?["values"][column].integer && list["next"].exists, "\(code)")
            }
        }

        @Test func aQueryIsAuditedAndRevealsNoRestrictedPersonAndNothingBeyondTheRole() throws {
            let country = try Country(cards: 60)
            let centre = country.centre
            let iin = "j ->> '$.person.iin'"
            let person = try #require(country.sql("SELECT \(iin) FROM card WHERE kind = 'AD-1' AND \(iin)").first)
            let others = try country.sql("SELECT id FROM card WHERE kind = 'AD-1' AND \(iin) IS NOT '\(person)'")
            let persons = try #require(country.query("AD-1 --persons")["total"]["value"].integer)
            let officers = try ["first", "second"].map { try SecondOfficer.Person($0, "dpo", at: centre) }
            for officer in officers { #expect(try officer.signIn(at: centre) == 0) }
            _ = try centre.done(Self.words("personal block --iin \(person) --ground 94-V/25/2/8 --act 1 --basis claim"))
            for isDestroyed in [false, true] {
                if isDestroyed {
                    let request = Self.words("personal destroy 1 --act 1 --basis claim")
                    #expect(try officers[0].run(request, at: centre).status == 3)
                    #expect(try officers[1].run(["approve", "1"], at: centre).status == 0)
                }
                #expect(try country.query("AD-1 --persons")["total"]["value"].integer == persons)
                let listed = try country.query("AD-1 --list")["records"].list.compactMap(\.["document"].text)
                #expect(listed.sorted() == others.sorted())
            }
            let entries = try centre.json(Self.words("journal show --action query.count")).list
            #expect(entries.count == 3 && entries.allSatisfy { $0["purpose"].text?.contains("AD-1") == true })

            let analyst = try SecondOfficer.Person("analyst", "analyst", at: centre)
            #expect(try analyst.signIn(at: centre) == 0)
            #expect(
                try analyst.run(Self.words("query AD-1 --where age_on_act>=18 --by age_group"), at: centre).status == 0)
            let refusals = [
                ("AD-1 --where age_on_act=33", "only in groups"), ("AD-1 --by case_user", "can identify"),
                ("AD-1 --list --basis a --purpose b", "may not"), ("AD-1 --by person.iin", "encrypted"),
                ("CR-1 --where case_no=1", "encrypted"), ("CR-1 --by sevrity", "are: severity"),
                ("CR-1 --where severity=GRAV", "GRAVE"), ("CR-1 --where articles.code=1888", "CC-188"),
                ("CR-1 --where sender=';DROP", "not valid"), ("CR-1 --where victims_count=1,000", "numbers like"),
                ("CR-1 --by day --by territory --period 2020..2026", "10000 cells"), ("CR1", "CR-1"),
            ]
            for (query, cause) in refusals {
                let result = try analyst.run(Self.words("query " + query), at: centre)
                #expect(result.status == 1 && result.errors.contains(cause), "\(result)")
            }
        }

        @Test func eachCommandOfTheManualRuns() throws {
            let country = try Country(cards: 60)
            let folder = country.cluster.folder
            try TestFile.write("850707100017\n990321101045\n".utf8, to: folder.path("iins.txt"))
            let manual = try Repository.text(of: "ops/docs/using/queries.md").replacing("\\\n", with: "")
            let commands = manual.split(separator: "\n").filter { $0.hasPrefix("esep ") }
            #expect(commands.count > 15)
            for command in commands {
                let line = "'\(Program.path)'\(command.dropFirst(4)) --data '\(country.centre.directory)'"
                let run = try Tool(["bash", "-c", "cd '\(folder.url.path)' && " + line])
                #expect(run.status == 0, "\(command): \(run)")
            }
            #expect(try TestFile.bytes(folder.path("wanted.xlsx")).starts(with: "PK".utf8))
        }
    }
}
