import Accounts
import Law
import Testing

/// Checks the stored facts about persons, and the order in which a search shows persons.
@Suite struct StatedIdentityTests {
    private static let ali = "Дәуренов Алан Бекзатұлы 1880-05-07"

    private func said(_ party: PartyIdentity) throws -> StatedIdentity {
        StatedIdentity(try #require(PersonFacts(party)), hash: PersonRegister.hash)
    }

    private func bytes(_ said: StatedIdentity) -> [UInt8] { said.bytes(hash: PersonRegister.hash) }

    private static func read(_ bytes: [UInt8]) throws(StatedIdentity.Damage) -> StatedIdentity {
        try StatedIdentity(bytes: bytes, hash: PersonRegister.hash)
    }

    private func examples() throws -> [StatedIdentity] {
        var woman = PartyIdentity(
            "Сәдуақасова-Ким Жанель Маратқызы 1890-01-01", iin: "900101200013", papers: ["N1234567", "039911225"],
            sex: "F", country: "KZ", death: "1925-03-01")
        woman.previousNames = [.init(surname: "Оразова", name: "", patronymic: "")]
        woman.previousBirthDays = [Day(year: 1890, month: 5, day: 21)]
        var parted = try said(PartyIdentity(Self.ali))
        parted.isOfAnother = true
        return try [said(woman), parted, said(PartyIdentity("")), said(PartyIdentity(Self.ali, isUnproven: true))]
    }

    // MARK: Bytes

    @Test func theBytesGiveTheSameFacts() throws {
        for said in try examples() { #expect(try Self.read(bytes(said)) == said) }
        let usual = try said(
            PartyIdentity(Self.ali, iin: "800507100014", papers: ["039911225"], sex: "M", country: "KZ"))
        #expect(bytes(usual).count < 160)
        var dead = [PartyIdentity(Self.ali, death: "1925-03-01"), PartyIdentity("Ким Олег Иванович 1880-05-07")]
        dead[1].deathDay = dead[0].deathDay
        let months = try dead.map { try bytes(said($0)).suffix(2) }
        #expect(months[0] != months[1], "the month is not in clear")
    }

    @Test func damagedBytesGiveAnError() throws {
        for said in try examples() {
            let bytes = bytes(said)
            for length in bytes.indices {
                #expect(throws: StatedIdentity.Damage.malformed) { try Self.read(Array(bytes[..<length])) }
            }
            #expect(throws: StatedIdentity.Damage.malformed) { try Self.read(bytes + [0]) }
            #expect(throws: StatedIdentity.Damage.otherVersion(3)) { try Self.read([3] + bytes.dropFirst()) }
            // No other damage stops the program.
            for place in bytes.indices.dropFirst() {
                var other = bytes
                other[place] ^= 0xFF
                if let read = try? Self.read(other) { #expect(read != said) }
            }
        }
    }

    /// The field of a surname has room for 33 words with dashes. The store could not read such facts again.
    @Test func longListsOfNamesPapersAndBirthDatesGiveFewKeysAndReadableFacts() throws {
        let words = "бвгджзклмнп".flatMap { one in "ауи".map { "\(one)\($0)" } }
        var party = PartyIdentity(
            words.joined(separator: "-") + " Жанель Маратқызы 1890-05-21", iin: "900521200222",
            papers: words.indices.map { "N\(1_234_500 + $0)" })
        let one = try said(party)
        #expect(try Self.read(bytes(one)) == one)
        party.previousNames = words.map { .init(surname: $0 + "баев", name: $0 + "ль", patronymic: $0 + "тұлы") }
        party.previousBirthDays = words.indices.map { Day(year: 1890, month: 6, day: 1).adding(days: $0) }
        let all = try said(party)
        #expect(try Self.read(bytes(all)) == all)
        #expect(all.ties.count + all.datedKeys.count + all.wordKeys.count <= 141)
    }

    @Test func cardsThatSayTheSameHaveOneCore() throws {
        func core(_ party: PartyIdentity) throws -> [UInt8] {
            try #require(PersonFacts(party)).core() + said(party).narrowKeys
        }
        let own = try core(PartyIdentity(Self.ali, iin: "800507100014"))
        #expect(try own == core(PartyIdentity("Дауренов Алан Бекзатович 1880-05-07", iin: "800507100014")))
        #expect(try own != core(PartyIdentity(Self.ali)))
        #expect(
            try core(PartyIdentity("Касенов Алан - 1880-05-07")) != core(PartyIdentity("Хасенов Алан - 1880-05-07")))
        #expect(try own != core(PartyIdentity(Self.ali, iin: "800507100014", sex: "M")))
        #expect(PersonFacts(PartyIdentity(slot: 1, isEntity: true)) == nil)
    }

    /// Stores keep a hash of these bytes for ever.
    @Test func theBytesOfACoreNeverChange() throws {
        var facts = try #require(PersonFacts(PartyIdentity(Self.ali)))
        facts.writtenPapers = ["A123", "B456"]
        facts.surnames = ["OMARUV"]
        facts.names = ["ALI"]
        facts.nameParts = []
        facts.fathers = ["SAID"]
        facts.births = [Day(year: 1880, month: 5, day: 7)]
        facts.number = "800507100014"
        facts.sex = "M"
        facts.citizenship = nil
        facts.birthCountry = "KAZ"
        facts.death = nil
        facts.isByOwnWords = false
        let text = "A123|B456\nOMARUV\nALI\n\nSAID\n1880-05-07\n800507100014\nM\n\nKAZ\n\n0"
        #expect(facts.core(of: [7]) == Array(text.utf8) + [0, 7])
    }

    @Test(arguments: [
        (ali, true), ("Каримов Али - 1880-05-07", true), ("Каримов Али Саидович 1880-01-01", true),
        ("Каримов Али - 1880-01-01", false), ("Каримов Али Саидович -", false), ("Каримов - - 1880-05-07", false),
        ("", false),
    ])
    func onlyEnoughFactsMakeTwoCardsOneSubject(text: String, areEnough: Bool) throws {
        #expect(try #require(PersonFacts(PartyIdentity(text))).areEnough == areEnough)
        #expect(try #require(PersonFacts(PartyIdentity(text, iin: "800507100014"))).areEnough)
    }

    // MARK: Search

    @Test func thePersonWhoAgreesInMostFactsComesFirst() throws {
        let texts = [
            Self.ali, "Дәуренов Мансұр Бекзатұлы 1880-05-07", "Дауренов Алан - 1880-09-01",
            "Петренко Олег - 1881-05-07",
        ]
        let saids = try texts.map { try said(PartyIdentity($0)) }
        func points(_ text: String) -> [Int] {
            SoughtPerson(PartyIdentity(text), hash: PersonRegister.hash).map { saids.map($0.points) } ?? []
        }
        #expect(points("Daurenov Alan Bekzatovich 1880-05-07") == [20, 12, 11, -5])
        #expect(points("Алан Дәуренов - 1880-05-07")[0] == 13)
        #expect(points("Бекзатұлы Алан - 1880-05-07")[0] == 14)
        #expect(points("Дауренев А. Б. 1880-05-07") == [10, 8, 5, -3])
        let sought = try #require(SoughtPerson(PartyIdentity("Дәуренов Алан - 1880-05-07"), hash: PersonRegister.hash))
        #expect(
            sought.isFound(with: sought.points(for: saids[0])) && !sought.isFound(with: sought.points(for: saids[1])))
    }

    @Test func anAnswerShowsOpenSearchesAndThenTheLikeliestPersons() {
        func found(_ number: UInt64, _ points: Int, _ open: OpenEntry = .none) -> FoundPerson {
            FoundPerson(SubjectNumber(number), open: open, points: points, fit: .loose)
        }
        let some = FoundPersons(asked: [found(1, 10), found(2, 15), found(3, 9), found(4, 2, .search), found(5, 15)])
        #expect(some.choice(of: 10).shown.map(\.number.number) == [4, 2, 5, 1] && !some.choice(of: 10).isCut)
        let many = FoundPersons(asked: (1...30).map { found($0, 15) }).choice(of: 10)
        #expect(many.shown.count == 10 && many.leftOut.count == 20 && many.isCut)
        #expect(FoundPersons(asked: []).choice(of: 10).shown.isEmpty)
    }
}
