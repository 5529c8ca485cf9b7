import Accounts
import Law
import TestSupport
import Testing

/// Tests of the comparison of decrypted names. An underscore in a name stands for a blank.
struct PlainPersonTests {
    /// Surname and first name in a notice, and as a question spells them.
    static let spellings: [(card: String, question: String)] = [
        ("Кузнецова Лариса", "KUZNETCOVA LARISA"), ("Юрьева Юлия", "Jurjeva Julia"), ("Ковалёв Илья", "Kovaljov Ilja"),
        ("Щукин Евгений", "Schtschukin Jewgeni"), ("Шишкин Юрий", "Chichkine Iouri"),
        ("Валенса Лукаш", "Walesa Lukasz"), ("Щепаньский Гжегож", "Szczepański Grzegorz"),
        ("Прохазка Ондржей", "Procházka Ondřej"), ("Чобану Георге", "Ciobanu Gheorghe"),
        ("Сёренсен Бьёрн", "Sørensen Bjørn"), ("Нгуен Зунг", "Nguyễn Dũng"), ("Хименес Хорхе", "Jimenez Jorge"),
        ("Аль-Хусейн Мухаммед", "Al_Hussein Mohamed"), ("محمود خالد", "Mahmoud Khalid"), ("김 민준", "Kim Minjun"),
        ("Чжао Цзюань", "ZHAO JUAN"), ("王 秀英", "Ван Сюин"), ("ბერიძე გიორგი", "Beridze Giorgi"),
        ("Гончаренко Григорий", "Honcharenko Hryhorii"), ("Нойман Хайнц", "Neumann Heinz"),
        ("Дюбуа Франсуа", "Dubois François"), ("Ходжаев Уткир", "Xoʻjayev Oʻtkir"),
        ("Жүсіпова Ләззат", "Yussupova Lyazzat"), ("Чхве Ёнхи", "Choi Younghee"),
        ("Руссо Франсуа", "Rousseau François"),
    ]

    private func fit(_ question: String, year: Int? = nil, _ card: String) -> PersonFit {
        PlainPerson(PartyIdentity(question), year: year).fit(PlainPerson(PartyIdentity(card)))
    }

    @Test func otherSpellingsFitInBothDirections() {
        for (one, other) in Self.spellings + Self.spellings.map({ (card: $0.question, question: $0.card) }) {
            #expect(fit("\(other) - 1985-07-17", "\(one) - 1985-07-17") > .none, "\(other)")
            #expect(fit("\(other) - -", year: 1985, "\(one) - 1985-07-17") > .none, "\(other)")
            #expect(fit("\(other) - 1961-02-23", "\(one) - 1985-07-17") == .none, "\(other)")
        }
    }

    @Test func fewStrangersWithTheSameBirthdayFit() {
        let pairs = Self.spellings.flatMap { own in
            Self.spellings.filter { $0.card != own.card }.map { (own.question, $0.card) }
        }
        let fitting = pairs.filter { fit("\($0.0) - 1985-07-17", "\($0.1) - 1985-07-17") > .none }
        #expect(fitting.count * 100 <= pairs.count, "\(fitting)")
    }

    @Test func halfOfAShortWordMayDifferOnlyBesideAnAgreeingBirth() {
        #expect(fit("Berry Jack - -", "Berry Jake - -") == .none)
        #expect(fit("Berry Jack - -", year: 1985, "Berry Jake - 1985-07-17") == .loose)
        #expect(fit("Berry Jcak - -", "Berry Jack - -") == .loose && fit("Kim Olek - -", "Kim Oleg - -") == .loose)
    }

    @Test func onlyANameThatIsEqualUpToAlphabetFitsClosely() {
        let cases: [(question: String, fit: PersonFit)] = [
            ("Касенов Ерлан - 1985-07-17", .close), ("Kasenov Erlan - 1985-07-17", .close),
            ("Ерлан Касенов - 1985-07-17", .close), ("Касенов_Ерлан - - 1985-07-17", .close),
            ("Ерлан_Болатович_Касенов - - 1985-07-17", .close), ("Касенов Ерлан_Болатович - 1985-07-17", .close),
            ("Хасенов Ерлан - 1985-07-17", .loose), ("Касенов-Ким Ерлан - 1985-07-17", .loose),
            ("Касенов Ер_Лан - 1985-07-18", .loose), ("Касенов Ерлан - 1958-07-17", .loose),
            ("Касенов Ерлан - 1985-01-01", .loose), ("Касенов Ерлан Болат_оглы 1961-02-23", .loose),
            ("Касенов Максим - 1985-07-17", .loose), ("Касенов Е. Б. -", .loose), ("Касенов_Y. - - -", .loose),
            ("Касепов Ерлан - -", .loose), ("- Ерлан Болатович -", .loose), ("Касенов А. - -", .none),
            ("Петров Ерлан - 1985-07-17", .none), ("Касенов Максим - -", .none), ("Касенов - - -", .none),
            ("Касенов Ерлан Серікұлы -", .none),
        ]
        for one in cases {
            #expect(fit(one.question, "Қасенов Ерлан Болатұлы 1985-07-17") == one.fit, "\(one.question)")
        }
        #expect(fit("张伟 - - 1985-07-17", "张 伟 - 1985-07-17") == .close)
        #expect(fit("章 伟 - 1985-07-17", "张 伟 - 1985-07-17") == .loose)
    }

    @Test func aComparisonCallsOnlyEqualWordsTheSame() {
        let cards = ["Қасенов Ерлан Болатұлы 1985-07-17", "Омаров Ерлан - -"].map { PlainPerson(PartyIdentity($0)) }
        func compare(_ question: String, year: Int? = nil) -> PersonComparison {
            PlainPerson(PartyIdentity(question), year: year).comparison(with: cards)
        }
        #expect(
            compare("Хасенов Ерлан Серікұлы 1985-07-18")
                == PersonComparison(same: [.name], similar: [.surname, .birth], different: [.patronymic]))
        #expect(compare("Омаров Е. - -", year: 1985) == PersonComparison(same: [.surname, .birthYear, .initials]))
        #expect(compare("Ерлан Касенов - -") == PersonComparison(similar: [.surname, .name]))
    }

    @Test func previousNamesDocumentNamesAndBirthRangesFit() {
        var party = PartyIdentity("Омарова Айгуль - -")
        party.previousNames = [PartyIdentity.Name(surname: "Петрова", name: "", patronymic: "")]
        party.details = [
            .documentSurname: .text("MUELLER"), .birthFrom: .day(Day(year: 1984, month: 1, day: 1)),
            .birthTo: .day(Day(year: 1986, month: 12, day: 31)),
        ]
        let card = PlainPerson(party)
        for question in ["Petrova Aigul - -", "Müller Aigul - 1961-02-23", "Омарова - - 1985-07-17"] {
            #expect(PlainPerson(PartyIdentity(question)).fit(card) == .loose, "\(question)")
        }
        #expect(PlainPerson(PartyIdentity("Омарова - - 1961-02-23")).fit(card) == .none)
    }

    @Test func theDateInAnIINFindsAndNeverContradicts() {
        let question = PlainPerson(PartyIdentity("Ким Олег - -", iin: "850717300014"))
        let cards = ["Ким - - 1985-07-17", "Ким Олег - 1985-07-17", "Ким Олег - 1961-02-23", "Ким - - 1961-02-23"]
            .map { PlainPerson(PartyIdentity($0)) }
        #expect(cards.map(question.fit) == [.loose, .loose, .loose, .none])
        #expect(question.comparison(with: [cards[1]]) == PersonComparison(same: [.surname, .name]))
        #expect(PlainPerson(PartyIdentity("", iin: "850717300014")).fit(cards[1]) == .none)
    }

    @Test func aFillerOrAnotherStatesDocumentTiesNoStranger() {
        let card = PlainPerson(
            PartyIdentity("Ким Олег - 1985-07-17", papers: ["N12345870", "123456789"], country: "UZ"))
        func fit(_ name: String, _ paper: String, _ country: String? = nil) -> PersonFit {
            PlainPerson(PartyIdentity(name, papers: [paper], country: country)).fit(card)
        }
        let stranger = "Попеску Василе - 1961-02-23"
        #expect(fit("", "N 12345870") == .close && fit("", "12345870") == .loose && fit("", "123456789") == .loose)
        #expect(fit(stranger, "12345870") == .loose && fit("Ким Олег - 1961-02-23", "123456789") == .loose)
        #expect(fit(stranger, "123456789") == .none && fit(stranger, "N12345870", "RO") == .none)
    }

    @Test func aPersonWithOneNameIsFoundByIt() {
        var party = PartyIdentity("Suharjono - - -")
        #expect(!PlainPerson(party).isSearchable)
        party.name?.name = "-"
        let cards = ["Сухарджоно - - -", "Suharjono Budi - -"].map { PlainPerson(PartyIdentity($0)) }
        #expect(PlainPerson(party).isSearchable && cards.map(PlainPerson(party).fit) == [.loose, .none])
    }

    @Test func anOrganisationFitsWithAnyLegalFormAndAlphabet() {
        func entity(_ name: String) -> PlainPerson {
            var party = PartyIdentity(slot: 1, isEntity: true)
            party.entityNames = [name]
            return PlainPerson(party)
        }
        let card = entity("ТОО «Ак Бидай»")
        for name in ["Ақ Бидай", "Ак Бидай ТОО", "\"Ақ-Бидай\" жауапкершілігі шектеулі серіктестігі", "Ak Bidai LLP"] {
            #expect(
                entity(name).fit(card) == .loose && entity(name).probes.contains(where: card.keys.contains), "\(name)")
        }
        #expect(entity("ТОО «Бидай»").fit(card) == .none && entity("Ак Бидай 2").fit(card) == .none)
        #expect(fit("Ақ_Бидай - - -", "Петров Олег - -") == .none)
        #expect(PlainPerson(PartyIdentity("Ақ_Бидай - - -")).fit(card) == .loose)
    }

    @Test func spanishFrenchAndKoreanSpellingsFitWithoutABirthDate() {
        let cases = [
            ("Jimenez Jorge", "Хименес Хорхе"), ("Rousseau François", "Руссо Франсуа"), ("Choi Younghee", "Чхве Ёнхи"),
            ("Rousseau Francois", "Руссо Франсуа"), ("Park Seoyeon", "Пак Соён"),
        ]
        for (question, card) in cases {
            #expect(fit("\(question) - -", "\(card) - 1985-07-17") == .loose, "\(question)")
        }
    }

    @Test func aSoleTraderIsAPerson() {
        let person = PlainPerson(PartyIdentity("Шевченко Григорий Николаевич 1981-06-18"))
        let cases = [
            ("ИП Шевченко Григорий Николаевич", PersonFit.loose), ("ИП «Шевченко Г.Н.»", .loose),
            ("Шевченко Григорий ЖК", .loose), ("ИП Шевченко Олег", .none), ("ТОО Шевченко Григорий", .none),
        ]
        for (name, fit) in cases {
            var party = PartyIdentity(slot: 1, isEntity: true)
            party.entityNames = [name]
            let trader = PlainPerson(party)
            for (question, card) in [(trader, person), (person, trader)] {
                #expect(question.fit(card) == fit, "\(name)")
                #expect(fit == .none || question.probes.contains(where: card.keys.contains), "\(name)")
            }
        }
    }

    @Test func initialsFitOnlyWordsThatBeginWithThem() {
        let card = "Цой Вячеслав Олегович 1981-06-18"
        for question in ["Ц. В. -", "Ц. В. О.", "Ц.В.О. - -", "Ц Вячеслав -", "Цой В._Олегович -"] {
            #expect(fit("\(question) 1981-06-18", card) == .loose && fit(card, "\(question) 1981-06-18") == .loose)
        }
        for question in ["Ц. А. -", "К. В. -", "Ц. - -", "К. Вячеслав -"] {
            #expect(fit("\(question) 1981-06-18", card) == .none, "\(question)")
        }
        #expect(fit("Ю Олег - 1981-06-18", "Ю Олег - 1981-06-18") == .close)
        #expect(fit("Ю Олег - -", "Юдин Олег - -") == .loose && fit("Ю Олег - -", "Ким Олег - -") == .none)
    }

    // MARK: Properties

    @Test func aFurtherWordInAWholeNameNeverRemovesAHit() {
        var dice = Dice(seed: 138)
        for round in 0..<60 {
            let name = Self.spellings[dice.below(Self.spellings.count)].card
            guard name.unicodeScalars.allSatisfy({ $0.value < 0x530 }) else { continue }
            let fields = "\(name) Николаевич 1985-07-17"
            var words = name.split(separator: " ").map(String.init)
            for extra in ["гр.", "ИП", "(Ким)", "Мария", "Николаевич"].shuffled(using: &dice) {
                words.insert(extra, at: extra == "Николаевич" ? words.count : dice.below(words.count + 1))
                let whole = words.joined(separator: "_") + " - - " + (round % 2 == 0 ? "-" : "1985-01-01")
                for (asked, stated) in [(whole, fields), (fields, whole)] {
                    let (question, card) = (PlainPerson(PartyIdentity(asked)), PlainPerson(PartyIdentity(stated)))
                    #expect(question.fit(card) > .none, "\(asked) misses \(stated)")
                    #expect(question.probes.contains(where: card.keys.contains), "\(asked) misses \(stated)")
                }
                #expect(fit(whole, "Жетписбаев Даулет Николаевич 1985-07-17") == .none, "\(whole)")
            }
        }
    }

    @Test func aFurtherInitialNeverRemovesAHit() {
        let parts = [["-", "Ш.", "Шевченко"], ["-", "Г.", "Григорий"], ["-", "Н.", "Николаевич"]]
        // Each digit of a number to the base 3 selects nothing, the initial or the word.
        let steps = [1, 3, 9]
        func person(_ number: Int, _ birth: String) -> PlainPerson {
            let words = zip(parts, steps).map { $0[number / $1 % 3] }
            return PlainPerson(PartyIdentity((words + [birth]).joined(separator: " ")))
        }
        let cards = (0..<27).map { person($0, "1981-06-18") }
        for birth in ["1981-06-18", "1981-01-01", "-"] {
            let questions = (0..<27).map { person($0, birth) }
            for asked in 0..<27 {
                for stated in 0..<27 where questions[asked].fit(cards[stated]) > .none {
                    #expect(questions[asked].probes.contains(where: cards[stated].keys.contains))
                    for step in steps where asked / step % 3 < 2 {
                        #expect(questions[asked + step].fit(cards[stated]) > .none, "\(asked) \(step) \(stated)")
                    }
                    for step in steps where stated / step % 3 < 2 {
                        #expect(questions[asked].fit(cards[stated + step]) > .none, "\(asked) \(stated) \(step)")
                    }
                }
            }
        }
    }

    private enum Fact: CaseIterable { case surname, name, patronymic, year, date, paper, iin }

    @Test func aFurtherTrueFactNeverRemovesAHit() {
        var dice = Dice(seed: 138)
        var hits = 0
        for _ in 0..<400 {
            func pick<Value>(_ values: [Value]) -> Value { values[dice.below(values.count)] }
            let (surnames, names) = (pick(Self.spellings), pick(Self.spellings))
            let surname = [surnames.card, surnames.question].map { $0.split(separator: " ")[0] }
            let name = [names.card, names.question].map { $0.split(separator: " ")[1] }
            let father = ["Болатұлы", "Bolatovich", "Болат_оглы", "Boulatovitch"]
            let stated =
                [pick(surname + ["-"]), pick(name + ["-"])].map(String.init)
                + [pick(father + ["-", "-"]), pick(["1985-07-17", "1985-07-17", "1985-01-01", "-"])]
            let card = PlainPerson(
                PartyIdentity(
                    stated.joined(separator: " "), iin: pick([nil, nil, "850717300014"]),
                    papers: pick([[], [], ["N12345870"], ["AB7712093"]])))
            let words = [String(pick(surname)), String(pick(name)), pick(father)]
            var (known, wasHit) = (Set<Fact>(), false)
            for fact in Fact.allCases.shuffled(using: &dice) {
                known.insert(fact)
                let parts = zip([Fact.surname, .name, .patronymic, .date], words + ["1985-07-17"])
                let text = parts.map { known.contains($0) ? $1 : "-" }.joined(separator: " ")
                let party = PartyIdentity(
                    text, iin: known.contains(.iin) ? "850717300014" : nil,
                    papers: known.contains(.paper) ? ["12345870"] : [])
                let isHit = PlainPerson(party, year: known.contains(.year) ? 1985 : nil).fit(card) > .none
                #expect(isHit || !wasHit, "\(fact) in \(text) removes \(stated)")
                wasHit = isHit
            }
            if wasHit { hits += 1 }
        }
        #expect(hits > 300)
    }

    @Test func aCardThatFitsHasAKeyThatTheQuestionProbes() {
        var dice = Dice(seed: 138)
        func pick<Value>(_ values: [Value]) -> Value { values[dice.below(values.count)] }
        func party() -> PartyIdentity {
            let words = [
                pick([
                    "Ахметов", "Akhmetoff", "Ахнетов", "Ахметов-Ким", "Ахметов_Ерлан", "Ким", "Кин", "Ерлан", "А.", "-",
                ]),
                pick(["Ерлан", "Yerlan", "Ержан", "Ахмет", "Ахметов", "Е.", "Ерлан_Али", "нет", "-"]),
                pick(["Болатұлы", "Bulatovich", "Серікұлы", "Б.", "-", "-"]),
                pick(["1985-07-17", "1985-07-11", "1958-07-17", "1985-01-01", "1986-01-01", "1961-02-23", "-", "-"]),
            ]
            var party = PartyIdentity(
                words.joined(separator: " "), iin: pick([nil, nil, nil, "850717300014", "610223100017"]),
                papers: pick([[], [], [], [], ["N12345870"], ["12345870"]]))
            if party.birthDay == nil, dice.below(3) == 0 {
                party.details = [
                    .birthFrom: .day(Day(year: 1984, month: 3, day: 1)),
                    .birthTo: .day(Day(year: 1986, month: 3, day: 1)),
                ]
            }
            return party
        }
        let cards = (0..<150).map { _ in party() }.map {
            (party: $0, plain: PlainPerson($0), keys: PlainPerson($0).keys)
        }
        var hits = 0
        for _ in 0..<150 {
            let asked = party()
            let question = PlainPerson(asked, year: pick([nil, 1985, 1961]))
            let probes = Set(question.probes)
            for card in cards where question.fit(card.plain) > .none {
                hits += 1
                #expect(!probes.isDisjoint(with: card.keys), "\(asked) misses \(card.party)")
            }
        }
        #expect(hits > 2_000)
    }
}
