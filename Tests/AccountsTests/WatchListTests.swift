import Accounts
import Law
import Records
import Testing

/// Checks whom a question finds in the watch list, and whom it identifies.
@Suite struct WatchListTests {
    private static let (own, other) = ("800507100011", "800507100022")

    /// - Parameter name: surname, first name and patronymic. Nil gives a bare number.
    private static func party(_ name: String?, day: Int? = 7, iin: String? = nil, sex: String? = nil) -> PartyIdentity {
        var party = PartyIdentity(slot: 0, isEntity: false)
        (party.iin, party.sex) = (iin, sex)
        guard let name else { return party }
        let words = name.split(separator: " ").map(String.init) + ["", ""]
        party.name = .init(surname: words[0], name: words[1], patronymic: words[2])
        party.birthDay = day.flatMap { Day(year: 1880, month: 5, day: $0) }
        return party
    }

    private static func person(_ number: UInt32, _ cards: (PartyIdentity, WatchedPerson.Source)...) -> WatchedPerson {
        let subject = SubjectNumber(UInt64(number))
        let notice = WatchedPerson.Notice(
            scope: AccountScope(type: "3", key: "\(number)"),
            number: AccountNumber(type: "3", serial: Serial(year: 2026, serial: number), part: 0), version: 0)
        return WatchedPerson(
            key: .person(subject), members: [subject], notices: [notice],
            statements: cards.map { .init($0.0, from: $0.1) })
    }

    private static func list(_ persons: WatchedPerson...) -> WatchList {
        persons.reduce(into: WatchList()) { $0.set($1) }
    }

    private static func words(_ hits: [WatchHit]) -> [String] {
        hits.map { "\($0.person.number?.number ?? 0) \($0.isMeant ? "meant" : "perhaps")" }
    }

    private func found(_ question: PartyIdentity, in list: WatchList, isDoubted: Bool = false) -> [String] {
        Self.words(list.hits(for: PlainPerson(question)) { isDoubted })
    }

    @Test func onlyAnEqualNameOrNumberIdentifies() {
        let list = Self.list(
            Self.person(1, (Self.party("Хасенов Марат"), .notice(0)), (Self.party(nil, iin: Self.own), .linked)))
        #expect(found(Self.party("Хасенов Марат"), in: list) == ["1 meant"])
        #expect(found(Self.party(nil, iin: Self.own), in: list) == ["1 meant"])
        #expect(found(Self.party("Касенов Марат"), in: list) == ["1 perhaps"])
        #expect(found(Self.party("Орлова Дарья"), in: list) == [])
    }

    @Test func aNumberTellsNamesakesApart() {
        let list = Self.list(
            Self.person(1, (Self.party("Ким Олег", iin: Self.own), .notice(0))),
            Self.person(2, (Self.party("Ким Олег"), .notice(0))))
        #expect(found(Self.party("Ким Олег"), in: list).sorted() == ["1 perhaps", "2 perhaps"])
        #expect(found(Self.party("Ким Олег", iin: Self.own), in: list) == ["1 meant", "2 perhaps"])
    }

    @Test func anotherNumberExcludesOnlyASimilarNoticeThatStatesOne() {
        let question = Self.party("Касенов Марад", iin: Self.other)
        let numbered = Self.party("Хасенов Марат", iin: Self.own)
        let stating = Self.list(Self.person(1, (numbered, .notice(0))))
        #expect(found(question, in: stating) == [])
        #expect(found(question, in: stating, isDoubted: true) == ["1 perhaps"])
        let joined = Self.list(Self.person(1, (Self.party("Хасенов Марат"), .notice(0)), (numbered, .linked)))
        #expect(found(question, in: joined) == ["1 perhaps"])
    }

    @Test func aPossibleMatchLeadsToTheNoticeUntilARulingPartsThem() {
        let (notice, driver) = (Self.party("Хасенов Марат"), Self.party("Касенов Марат", iin: Self.other))
        let open = Self.list(Self.person(1, (notice, .notice(0)), (driver, .possible(SubjectNumber(2)))))
        #expect(found(Self.party(nil, iin: Self.other), in: open) == ["1 perhaps"])
        #expect(open.hits(for: PlainPerson(driver)).map(\.through) == [[SubjectNumber(2)]])
        let parted = Self.list(Self.person(1, (notice, .notice(0)), (driver, .parted(SubjectNumber(2)))))
        #expect(found(Self.party(nil, iin: Self.other), in: parted) == [])
        #expect(found(driver, in: parted) == [])
        #expect(found(notice, in: parted) == ["1 meant"])
        let brother = Self.party("Хасенов Ерлан", iin: Self.other)
        let shared = Self.list(
            Self.person(
                1, (notice, .notice(0)), (driver, .parted(SubjectNumber(2))), (brother, .possible(SubjectNumber(3)))))
        #expect(found(Self.party(nil, iin: Self.other), in: shared) == ["1 perhaps"])
    }

    @Test func aRemovedNameStillFinds() {
        let former = Self.party("Ким Олег")
        let list = Self.list(Self.person(1, (Self.party(nil), .notice(0)), (former, .removed)))
        #expect(list.hits(for: PlainPerson(former)).map { [$0.isMeant, $0.isByRemovedValue] } == [[true, true]])
    }

    @Test func aHitSaysThatOnlyAValueBeforeACorrectionMatches() {
        let (present, former) = (Self.party("Петросян Ашот"), Self.party("Оганесян Арутюн"))
        let list = Self.list(Self.person(1, (present, .notice(0)), (former, .former)))
        #expect(list.hits(for: PlainPerson(former)).map { [$0.isMeant, $0.isByFormerValue] } == [[false, true]])
        #expect(list.hits(for: PlainPerson(present)).map { [$0.isMeant, $0.isByFormerValue] } == [[true, false]])
    }

    @Test func aBareNumberFitsNoticesWithoutOneByBirthDateAndSex() {
        var list = Self.list(
            Self.person(1, (Self.party("Ким Олег", sex: "M"), .notice(0))),
            Self.person(2, (Self.party("Ким Анна", sex: "F"), .notice(0))),
            Self.person(3, (Self.party("Пак Иван", day: 8), .notice(0))),
            Self.person(4, (Self.party("Цой Пётр", iin: Self.own), .notice(0))))
        #expect(list.numberless(fitting: Self.other).map(\.number) == [SubjectNumber(1)])
        list.remove(.person(SubjectNumber(1)))
        #expect(list.numberless(fitting: Self.other).isEmpty)
    }

    @Test func theIndexFollowsReplacementsAndRemovals() {
        let names = ["Ким Олег", "Kim Oleg", "Хасенов Марат", "Касенов Марат Болатович", "Юрьева Юлия", "Jureva Julia"]
        var list = WatchList()
        for step in 0..<60 {
            let number = UInt32(step * 7 % 9 + 1)
            if step % 4 == 3 {
                list.remove(.person(SubjectNumber(UInt64(number))))
            } else {
                list.set(Self.person(number, (Self.party(names[step % 6], day: 7 + step % 5), .notice(0))))
            }
            for name in names {
                let question = PlainPerson(Self.party(name, day: step % 3 == 0 ? nil : 7 + step % 5))
                #expect(Self.words(list.hits(for: question)) == Self.words(list.scan(for: question)))
            }
        }
        #expect(list.count == Array(list.persons).count && list.count > 0)
    }
}
