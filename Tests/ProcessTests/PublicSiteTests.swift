import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Asks the public site and the letters what readers ask, so that no protection can remove the answers unnoticed.
    @Suite(.serialized) struct PublicQuestions {
        /// Offences of a day in a territory. Each article is written with its part.
        private typealias Offences = (territory: String, day: String, articles: [String], count: Int)

        private static let offences: [Offences] = [
            ("KZ-75", "2024-02-05", ["188 1"], 8), ("KZ-75", "2024-11-05", ["188 1"], 4),
            ("KZ-75", "2024-03-05", ["190 1"], 4), ("KZ-75", "2024-12-05", ["99 1"], 1),
            ("KZ-75", "2025-02-05", ["188 1"], 7), ("KZ-75", "2025-08-05", ["188 2"], 3),
            ("KZ-75", "2025-08-06", ["190 1"], 2), ("KZ-75", "2025-05-06", ["188 1", "99 1"], 1),
            ("KZ-75", "2025-05-07", ["188 1", "293 2"], 1), ("KZ-75", "2025-03-06", ["296 1"], 1),
            // No act covers October.
            ("KZ-75", "2025-10-06", ["188 1"], 2),
            // The load of this territory begins here, so its earlier periods are unknown.
            ("KZ-62", "2025-07-01", ["188 1"], 1),
        ]

        private static let fined = [
            "850707100017", "850707100027", "850707100037", "850707100047", "850707100057", "850707100067",
        ]

        /// Question, page, beginning of the row, and its numbers. Rows of regions and offences have January to
        /// September of 2025 and of 2024, the change, the rate, and the year 2024.
        private static let questions: [(String, String, String, String)] = [
            ("thefts in Almaty beside last year", "en/1-M/regions/KZ-75", "Theft", "10 8 +25.0 0.46 12"),
            ("the same in Russian", "ru/1-M/regions/KZ-75", "Кража", "10 8 +25,0 0,46 12"),
            ("the same in Kazakh", "kk/1-M/regions/KZ-75", "Ұрлық", "10 8 +25,0 0,46 12"),
            ("has fraud fallen", "en/1-M/regions/KZ-75", "Fraud", "2 4 −50.0 0.09 4"),
            ("a murder with a theft is a murder", "en/1-M/regions/KZ-75", "Murder", "1 0 – 0.05 1"),
            ("grave hooliganism with a theft", "en/1-M/regions/KZ-75", "Hooliganism", "1 0 – 0.05 0"),
            ("all offences in Almaty", "en/1-M/regions/KZ-75", "All offences", "15 12 +25.0 0.69 17"),
            ("a region with one case", "en/1-M/regions/KZ-62", "Theft", "1 – – – –"),
            ("its total", "ru/1-M/regions/KZ-62", "Всего", "1 – – – –"),
            ("thefts in the country, on the first page", "en/index", "Theft", "11 8 +37.5 – 12"),
            ("all offences in the country", "ru/index", "Всего", "16 12 +33,3 – 17"),
            ("where thefts happen", "en/1-M/offences/CC-188", "Ulytau Region", "1 – – – –"),
            ("murders in a region without any", "en/1-M/offences/CC-99", "Ulytau Region", "0 – – – –"),
            ("a region without data has no zero", "en/1-M/offences/CC-99", "Astana", "– – – – –"),
            ("2024 in Almaty", "en/1-M/2024", "Almaty", "17"),
            ("nine months of 2024", "en/1-M/2024-9M", "The whole country", "12"),
            ("half a year", "en/1-M/2025-H1", "The whole country", "10"),
            ("thefts in a quarter", "ru/1-M/2025-Q3", "Кража", "4 66,7 %"),
            ("administrative cases are exact", "en/1-AD/2025-Q3", "Cases considered", "case 7"),
            ("their 6 persons are rounded", "en/1-AD/2025-Q3", "Persons brought to liability", "person 5"),
        ]

        @Test func theSiteAnswersTwentyQuestionsOfReadersAndALetterGivesTheSameFigures() throws {
            let cluster = try TestCluster()
            let centre = cluster.centre
            let desk = try Self.registerCards(in: cluster)
            let periods = [
                ("1-M", "2024"), ("1-M", "2024-9M"), ("1-M", "2025-H1"), ("1-M", "2025-Q3"), ("1-AD", "2025-Q3"),
            ]
            for (form, period) in periods {
                _ = try centre.done(["report", "place", form, "--period", period] + Acts.grounds)
            }
            let folder = cluster.folder.path("site")
            _ = try centre.done(["product", "build", "--form", "1-M", "--form", "1-AD", "--to", folder])
            let thefts = try Self.row("Theft", on: folder + "/en/1-M/regions/KZ-75.html")
            #expect(thefts?.hasPrefix("7 ") == true, "a half-year and a quarter of offences do not add up")
            let table = String(decoding: try TestFile.bytes(folder + "/en/1-AD/2025-Q3.csv"), as: UTF8.self)
            #expect(table.contains(",MONEY,KZ-75,,,260000.00\r\n") && table.contains(",MONEY,KZ-62,,,\r\n"))

            // The site has no page of these nine months, so the letter has the figures, and no address.
            let asked = [
                "requester": "PRIVATE", "indicator": "Зарегистрировано уголовных правонарушений",
                "asked_period": "9 месяцев 2025", "cut": "по статьям", "region": "KZ-75",
            ]
            let request = try desk.open("RQ-1", asked, without: ["settlement"])
            try desk.done(request, "outcome=ANSWERED")
            try untilTrue("the answer is released") { try desk.answer(request).status == 0 }
            let letter = try desk.answer(request).output
            #expect(letter.contains("Ulytau Region: 1\n– theft: 1") && letter.contains("theft: 10\n"), "\(letter)")
            #expect(!letter.contains("http"), "\(letter)")
            let placed = try desk.open(
                "RQ-1", ["indicator": "1M.01", "asked_period": "2024 год", "region": "KZ-75"],
                without: ["cut", "settlement"])
            try untilTrue("the territory knows the act") { try desk.show(placed)["grounds"].list.count == 1 }
            try desk.done(placed, "outcome=REFERRED", "reasons=SR-03")
            #expect(try desk.letter(placed, "en").contains("(form 1-M, 01.01.2024–31.12.2024)"))

            _ = try centre.done(["report", "place", "1-М", "--period", "2025-9M"] + Acts.grounds)
            _ = try centre.done(["product", "build", "--form", "1-M", "--form", "1-AD", "--to", folder])
            for (question, page, name, numbers) in Self.questions {
                let found = try Self.row(name, on: "\(folder)/\(page).html")
                #expect(found == numbers, "\(question)")
            }

            // The address keeps its figure after a late card, and a form that is not named has its counts, too.
            _ = try centre.done(["sender", "register", "FORGOTTEN", "--before", "2026-01-01"] + Acts.grounds)
            let cards = try Self.cards(of: "KZ-75", fines: 0, from: "FORGOTTEN", desk)
            var late = try #require(
                JSONSerialization.jsonObject(with: Data(cards.prefix { $0 != 10 })) as? [String: Any])
            late.merge(["doc_id": "late", "case_no": "257500031199999"]) { $1 }
            if late["registration_no"] != nil { late["registration_no"] = "257500031199999-1" }
            _ = try desk.register(Array(try JSONSerialization.data(withJSONObject: late)) + [10], kind: "CR-1")
            try desk.seat.waitForEmptyBacklog()
            let published = try TestFile.bytes(folder + "/en/1-M/2024.csv")
            let rebuilt = try centre.done(["product", "build", "--form", "1-M", "--to", folder])
            #expect(!rebuilt.errors.contains("1-M 2024"), "\(rebuilt)")
            let filed = String(decoding: try TestFile.bytes(folder + "/en/1-M/2024.html"), as: UTF8.self)
            #expect(filed.contains("These are the figures as published."))
            #expect(try TestFile.bytes(folder + "/en/1-M/2024.csv") == published)
            #expect(try Self.row("The whole country", on: folder + "/en/1-AD/2025-Q3.html") == "7")
        }

        /// Registers the cards as those of an earlier register, which count on their own days.
        ///
        /// - Returns: the desk of Almaty.
        private static func registerCards(in cluster: TestCluster) throws -> Desk {
            let desks = try [("KZ-75", 6), ("KZ-62", 1)].map { territory, fines -> Desk in
                let sender = territory + "-KUI"
                _ = try cluster.centre.done(["sender", "register", sender, "--before", "2026-01-01"] + Acts.grounds)
                let desk = try Desk(cluster.join(territory))
                try untilTrue("the territory knows the register") {
                    try desk.seat.done(["sender", "list"]).output.contains(sender)
                }
                let result = try desk.seat.run(
                    [
                        "register", "--kind", "auto", "--file", "-", "--rejects",
                        cluster.folder.path(territory + ".rejects"),
                    ],
                    input: cards(of: territory, fines: fines, from: sender, desk))
                #expect(result.status == 0, "\(result)")
                try desk.seat.waitForEmptyBacklog()
                let count = offences.filter { $0.territory == territory }.reduce(fines + 2) { $0 + $1.3 }
                let first = territory == "KZ-75" ? "2024-01-01" : "2025-07-01"
                let coverage = ["--territory", territory, "--cards", "\(count)", "--complete-from", first]
                _ = try cluster.centre.done(["sender", "close", sender] + coverage + Acts.grounds)
                return desk
            }
            return desks[0]
        }

        private static func cards(of territory: String, fines: Int, from sender: String, _ desk: Desk) throws -> [UInt8]
        {
            var count = 0
            func copies(_ number: Int, of example: [UInt8], on day: String, _ changes: [String: Any]) throws -> [UInt8]
            {
                var card = try #require(JSONSerialization.jsonObject(with: Data(example)) as? [String: Any])
                card.merge(changes) { $1 }
                card.merge(["sender_subject": sender, "region": territory, "event_date": day, "doc_date": day]) { $1 }
                return try (0..<number).flatMap { _ -> [UInt8] in
                    count += 1
                    let number = "25\(territory.suffix(2))00031\(100_000 + count)"
                    card.merge(["doc_id": "d\(count)", "case_no": number]) { $1 }
                    if card["registration_no"] != nil { card["registration_no"] = number + "-1" }
                    return Array(try JSONSerialization.data(withJSONObject: card)) + [10]
                }
            }
            let offence = try desk.card(
                "CR-1", ["settlement": territory == "KZ-75" ? 1_526_384 : 1_516_589], without: ["severity"])
            let own = try offences.filter { $0.territory == territory }.flatMap { _, day, articles, number in
                let cited = articles.map { $0.split(separator: " ") }.map {
                    ["code": "CC-\($0[0])", "part": "\($0[1])"]
                }
                let time = day + "T09:15:00+05:00"
                return try copies(
                    number, of: offence, on: day,
                    ["articles": cited, "act_from": day, "act_to": day, "reported_at": time, "registered_at": time])
            }
            // Each load also has a theft that its decision removes, and that no page counts.
            let (begun, time) = ("2025-07-02", "2025-07-02T09:15:00+05:00")
            let theft = try copies(
                1, of: offence, on: begun,
                [
                    "articles": [["code": "CC-188", "part": "1"]], "act_from": begun, "act_to": begun,
                    "reported_at": time, "registered_at": time,
                ])
            let decision = try desk.card(
                "CR-3",
                [
                    "decision": "TERM-R", "ground_article": "35", "decision_date": "2025-07-10", "registered_on": begun,
                    "event_date": "2025-07-10", "doc_date": "2025-07-10", "sender_subject": sender, "region": territory,
                    "case_no": "25\(territory.suffix(2))00031\(100_000 + count)",
                ], without: ["settlement", "per_person", "decision_code", "extended_until"])
            let day = "2025-08-11"
            let days = [
                "offence_at": day, "protocol_at": day, "decision_at": day, "in_force": "2025-08-22",
                "paid_voluntarily_until": "2025-09-22",
            ]
            let fine = try desk.card("AD-1", without: ["settlement"])
            let example = try #require(JSONSerialization.jsonObject(with: Data(fine)) as? [String: Any])
            return try own + theft + decision
                + fined.prefix(fines).flatMap { iin in
                    let person = try #require(example["person"] as? [String: Any]).merging(["iin": iin]) { $1 }
                    return try copies(1, of: fine, on: day, (days as [String: Any]).merging(["person": person]) { $1 })
                }
        }

        /// Returns the cells of the first row of a page whose name begins with a text, without markup.
        private static func row(_ name: String, on path: String) throws -> String? {
            func plain(_ markup: Substring) -> String {
                markup.replacing(/<[^>]*>/, with: " ").split(whereSeparator: \.isWhitespace).joined(separator: " ")
            }
            let rows = String(decoding: try TestFile.bytes(path), as: UTF8.self).split(separator: "<tr").dropFirst()
            let cells = rows.map { ("<tr" + $0.split(separator: "</tr>")[0]).split(separator: "</th>") }
            return cells.first { $0.count == 2 && (plain($0[0]) + " ").hasPrefix(name + " ") }.map { plain($0[1]) }
        }
    }
}
