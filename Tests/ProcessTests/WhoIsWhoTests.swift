import TestSupport
import Testing

extension ProcessTests {
    /// Persons at real nodes: who is found, who is perhaps the same, and what an official decides.
    @Suite struct WhoIsWho {
        private static let reasons = ["--basis", "case 75-1", "--purpose", "check"]
        private static let (first, second) = ("850707100017", "850707100027")

        private let cluster: TestCluster
        private let centre: Seat
        private let desk: Desk

        init() throws {
            cluster = try TestCluster()
            centre = cluster.centre
            desk = try Desk(cluster.join("KZ-39"))
        }

        private static func find(_ words: [String], at centre: Seat) throws -> [Reading] {
            try centre.json(["person", "find"] + words + reasons)["subjects"].list
        }

        private func find(_ words: String...) throws -> [Reading] { try Self.find(words, at: centre) }

        /// Registers cards about a man with two numbers. Returns the numbers of both subjects.
        static func twoNumbersOfOneMan(_ desk: Desk, _ centre: Seat, kind: String = "WN-1") throws -> [String] {
            for iin in [first, second] {
                let person: [String: Any] = [
                    "iin": iin, "surname": "Дәуренов", "name": "Алан", "patronymic": "Бекзатұлы",
                    "birth_date": "1985-07-07", "identity_kind": "EST", "birth_place": ["country": "KZ"], "sex": "M",
                    "citizenship": "KZ",
                ]
                _ = try desk.open(kind, ["person": person])
            }
            try desk.seat.waitForEmptyBacklog()
            try untilTrue("the centre has both cards") { try find(["--iin", second], at: centre).count == 1 }
            let found = try find(["--surname", "Дәуренов", "--birth", "1985-07-07"], at: centre)
            return found.compactMap { $0["subject"].text }
        }

        @Test func twoNumbersOfOneManAreShownAndDecided() throws {
            let subjects = try Self.twoNumbersOfOneMan(desk, centre)
            #expect(subjects.count == 2)
            // Any two facts find, in another spelling, too.
            let found = try find("--surname", "Daurenov", "--birth", "1985-07-07")
            for (one, other) in zip(found, subjects.reversed()) {
                #expect(one["found_by"]["same"].list.compactMap(\.text) == ["surname", "birth"], "\(one)")
                #expect(one["perhaps"].list.compactMap { $0["subject"].text } == [other], "\(one)")
                #expect(one["perhaps"][0]["differs"].list.compactMap(\.text) == ["number"], "\(one)")
                #expect(one["perhaps"][0]["accounts"][0]["substance"]["cards"].list.count == 1, "\(one)")
            }
            let alone = try centre.run(["person", "find", "--surname", "Дәуренов"] + Self.reasons)
            #expect(alone.status == 64 && alone.errors.contains("Add the birth date"), "\(alone)")

            let questions = try centre.json(["person", "conflicts"]).list
            #expect(questions.map { $0["code"].text } == ["V110"])
            #expect(questions.first?["sides"].list.map { $0["cards"].list.count } == [1, 1], "\(questions)")

            _ = try centre.done(["person", "link"] + subjects + ["--basis", "letter 1"])
            #expect(try find("--iin", Self.first).first?["accounts"].list.count == 2)
            _ = try centre.done(["person", "unlink"] + subjects + ["--basis", "letter 2"])
            let parted = try find("--iin", Self.first)
            #expect(parted.first?["accounts"].list.count == 1 && parted.first?["perhaps"].list.isEmpty == true)
            #expect(try centre.json(["person", "conflicts"]).list.isEmpty)
        }
    }
}
