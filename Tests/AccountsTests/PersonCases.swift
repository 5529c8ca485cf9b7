import Law

/// Cards of some persons, with the right answer to who is who. All numbers are of the 1800s, so nobody living has one.
struct PersonCase: CustomStringConvertible {
    var title: String
    var cards: [(party: PartyIdentity, event: Day?)]
    /// `AB C?`: the cards A and B are one person, C is another, and an official is asked.
    var right: String
    var description: String { title }

    init(_ title: String, _ right: String, _ cards: PartyIdentity..., events: [String] = []) {
        self.title = title
        self.right = right
        self.cards = cards.enumerated().map { place, party in
            (party, place < events.count ? Day(text: events[place]) : nil)
        }
    }

    init(_ title: String, _ right: String, list: [PartyIdentity]) {
        self.init(title, right)
        cards = list.map { ($0, nil) }
    }

    private static let ali = "Дәуренов Алан Бекзатұлы 1880-05-07"
    static let numbers = ["800507100014", "800507100025", "800507100036"]
    private static let (one, two) = (numbers[0], numbers[1])

    private static func guest(_ text: String, _ paper: String, _ country: String) -> PartyIdentity {
        PartyIdentity(text, papers: [paper], country: country)
    }

    static let all: [PersonCase] = [
        PersonCase(
            "one number; Kazakh, Russian and Latin spelling", "ABC", PartyIdentity(ali, iin: one),
            PartyIdentity("Дауренов Алан Бекзатович 1880-05-07", iin: one),
            PartyIdentity("Daurenov Alan - 1880-05-07", iin: one)),
        PersonCase(
            "one number, another surname after a marriage", "AB",
            PartyIdentity("Оразова Гүлім Маратқызы 1880-05-07", iin: one),
            PartyIdentity("Ким Гулим Маратовна 1880-05-07", iin: one)),
        PersonCase(
            "one number, one wrong letter in the first name", "AB", PartyIdentity(ali, iin: one),
            PartyIdentity("Дәуренов Ална Бекзатұлы 1880-05-07", iin: one)),
        PersonCase(
            "one number, surname and first name exchanged", "AB", PartyIdentity(ali, iin: one),
            PartyIdentity("Алан Дәуренов Бекзатұлы 1880-05-07", iin: one)),
        PersonCase(
            "one number, first name and patronymic in one field", "AB", PartyIdentity(ali, iin: one),
            PartyIdentity("Дәуренов Алан_Бекзатұлы - 1880-05-07", iin: one)),
        PersonCase(
            "one number, initials", "AB", PartyIdentity(ali, iin: one),
            PartyIdentity("Дәуренов А. Б. 1880-05-07", iin: one)),
        PersonCase(
            "cards that state only the number, or the number and the sex", "ABC", PartyIdentity(ali, iin: one),
            PartyIdentity("", iin: one), PartyIdentity("", iin: one, sex: "M")),
        PersonCase(
            "a question with the number and the surname", "AB", PartyIdentity(ali, iin: one),
            PartyIdentity("Дауренов - - -", iin: one)),
        PersonCase(
            "the same with a stranger's number, and another one with the right surname", "AC B?",
            PartyIdentity(ali, iin: one), PartyIdentity("Петренко - - -", iin: one),
            PartyIdentity("Дауренов - - -", iin: one)),
        PersonCase(
            "a twin's fine with his brother's number", "A B?", PartyIdentity(ali, iin: one),
            PartyIdentity("Дәуренов Мансұр Бекзатұлы 1880-05-07", iin: one)),
        PersonCase(
            "the same, similar first names, both twins known with their own numbers", "A B C?",
            PartyIdentity("Дәуренов Хасан Бекзатұлы 1880-05-07", iin: one),
            PartyIdentity("Дәуренов Хусан Бекзатұлы 1880-05-07", iin: two),
            PartyIdentity("Дәуренов Хусан Бекзатұлы 1880-05-07", iin: one)),
        PersonCase(
            "the number of the row above, and a card that states only this number", "A B C?",
            PartyIdentity(ali, iin: one), PartyIdentity("Петренко Олег Иванович 1880-05-09", iin: one),
            PartyIdentity("", iin: one)),
        PersonCase(
            "two numbers, all else equal", "A B?", PartyIdentity(ali, iin: one), PartyIdentity(ali, iin: two)),
        PersonCase(
            "no number; full name and birthday of a known citizen", "AB",
            PartyIdentity(ali, iin: one, country: "KZ"), PartyIdentity(ali, country: "KZ")),
        PersonCase(
            "the same, and a second citizen has this name and birthday", "A B C?", PartyIdentity(ali, iin: one),
            PartyIdentity(ali), PartyIdentity(ali, iin: two)),
        PersonCase(
            "two cards that fit two citizens, with different facts", "A B C D?", PartyIdentity(ali, iin: one),
            PartyIdentity(ali, iin: two), PartyIdentity(ali), PartyIdentity(ali, sex: "M")),
        PersonCase(
            "three men, 1 January, three papers", "A B C", guest("Каримов Али - 1880-01-01", "A1000001", "UZ"),
            guest("Каримов Али - 1880-01-01", "B2000002", "TJ"),
            PartyIdentity("Каримов Али - 1880-01-01", iin: "800101100017", country: "KZ")),
        PersonCase(
            "a real birthday, another citizenship and passport", "A B",
            guest("Каримов Али - 1880-05-07", "A1000001", "UZ"), guest("Каримов Али - 1880-05-07", "B2000002", "TJ")),
        PersonCase(
            "a foreigner with a new passport", "AB", guest("Каримов Али Саидович 1880-05-07", "A1000001", "UZ"),
            guest("Karimov Ali Saidovich 1880-05-07", "A3000003", "UZ")),
        PersonCase(
            "the same without the father's name", "A B", guest("Каримов Али - 1880-05-07", "A1000001", "UZ"),
            guest("Karimov Ali - 1880-05-07", "A3000003", "UZ")),
        PersonCase(
            "a man without papers who gives a known man's name and birthday", "A B", PartyIdentity(ali, iin: one),
            PartyIdentity(ali, isUnproven: true)),
        PersonCase(
            "a single name, once as surname and once as first name, one passport", "AB",
            PartyIdentity("Suharjono - - 1880-05-07", papers: ["B7391824"]),
            PartyIdentity("- Suharjono - 1880-05-07", papers: ["B7391824"])),
        PersonCase(
            "passports of two states with one number", "A B", guest("Каримов Али - 1880-05-07", "1234567", "UZ"),
            guest("Wang Lei - 1881-06-08", "1234567", "CN")),
        PersonCase(
            "18 people with a number that is none", "A B C D E F G H I J K L M N O P Q R",
            list: crowd(papers: ["1234567"])),
        PersonCase(
            "no number; one name in three alphabets", "ABC", PartyIdentity("Қасенов Марат Болатұлы 1880-05-07"),
            PartyIdentity("Касенов Марат Болатович 1880-05-07"), PartyIdentity("Kasenov Marat Bolatovich 1880-05-07")),
        PersonCase(
            "two surnames with one wide key", "A B?", PartyIdentity("Касенов Марат Болатұлы 1880-05-07", iin: one),
            PartyIdentity("Хасенов Марат Болатұлы 1880-05-07")),
        PersonCase(
            "the same without any number", "A B?", PartyIdentity("Касенов Марат Болатұлы 1880-05-07"),
            PartyIdentity("Хасенов Марат Болатұлы 1880-05-07")),
        PersonCase(
            "two first names with one Latin spelling", "A B?", PartyIdentity("Ким Аида Болатқызы 1880-05-07"),
            PartyIdentity("Ким Айда Болатқызы 1880-05-07")),
        PersonCase(
            "two surnames with one wide key and one number", "AB",
            PartyIdentity("Касенов Марат Болатұлы 1880-05-07", iin: one),
            PartyIdentity("Хасенов Марат Болатұлы 1880-05-07", iin: one)),
        PersonCase(
            "no number; one wrong letter in the father's name", "A B?", PartyIdentity(ali),
            PartyIdentity("Дәуренов Алан Бекзадұлы 1880-05-07")),
        PersonCase(
            "the sons of two fathers, and a card that names no father", "A B C", PartyIdentity(ali),
            PartyIdentity("Дәуренов Алан Серікұлы 1880-05-07"), PartyIdentity("Дәуренов Алан - 1880-05-07")),
        PersonCase(
            "one passport, written in two ways, once without its state", "AB",
            guest("Каримов Али - 1880-05-07", "серия 45 09 № 118822", "RU"),
            PartyIdentity("Каримов Али - 1882-03-04", papers: ["4509118822"])),
        PersonCase(
            "one name, two birth dates, and one number in two states", "A B",
            guest("Каримов Али - 1880-05-07", "AB4417305", "UZ"), guest("Каримов Али - 1882-03-04", "AB4417305", "TJ")),
        PersonCase(
            "the same with a filler", "A B", guest("Каримов Али - 1880-05-07", "123456789", "UZ"),
            guest("Каримов Али - 1882-03-04", "123456789", "UZ")),
        PersonCase(
            "one name and birthday, and a passport with and without its series", "AB",
            guest("Каримов Али - 1880-05-07", "AB4417305", "UZ"), guest("Каримов Али - 1880-05-07", "4417305", "UZ")),
        PersonCase(
            "a brother's passport", "A B?", PartyIdentity("Каримов Али - 1880-05-07", papers: ["A1000001"]),
            PartyIdentity("Каримов Тимур - 1882-03-04", papers: ["A1000001"])),
        PersonCase(
            "a fine in the name of a man who had died", "A B?", PartyIdentity(ali, death: "1925-03-01"),
            PartyIdentity(ali), events: ["1925-03-01", "1925-09-09"]),
        PersonCase(
            "the same with his number", "AB", PartyIdentity(ali, iin: one, death: "1925-03-01"),
            PartyIdentity(ali, iin: one), events: ["1925-03-01", "1925-09-09"]),
        PersonCase(
            "two strangers with a usual name and no birth date", "A B", PartyIdentity("Иванов Иван - -"),
            PartyIdentity("Иванов Иван - -")),
        PersonCase("two cards that say nothing", "A B", PartyIdentity(""), PartyIdentity("")),
        PersonCase(
            "words for missing names and papers", "A B",
            PartyIdentity("Нет Б/н Неизвестно 1880-05-07", iin: "000000000000", papers: ["б/н"]),
            PartyIdentity("нет б/н неизвестно 1880-05-07", iin: "000000000000", papers: ["б/н", "000000"])),
        PersonCase(
            "a joint surname and one of its halves", "A B?",
            PartyIdentity("Сәдуақасова-Ким Жанель Маратқызы 1880-05-07", country: "KZ"),
            PartyIdentity("Ким Жанель Маратовна 1880-05-07")),
        PersonCase(
            "one passport; a first name of two words, and one of them", "AB",
            PartyIdentity("Ахмади Мохаммад_Реза - 1880-05-07", papers: ["P7654321"]),
            PartyIdentity("Ахмади Мохаммад - 1880-05-07", papers: ["P7654321"])),
        PersonCase(
            "one passport; two first names with a common word", "A B?",
            PartyIdentity("Ахмади Мохаммад_Реза - 1880-05-07", papers: ["P7654321"]),
            PartyIdentity("Ахмади Мохаммад_Али - 1880-05-07", papers: ["P7654321"])),
        PersonCase(
            "two surnames with the Arabic article", "A B", PartyIdentity("Аль-Хасан Мохаммад - 1880-05-07"),
            PartyIdentity("Аль-Рашид Мохаммад - 1880-05-07")),
        PersonCase(
            "two surnames with the Kyrgyz word for a son", "A B", PartyIdentity("Бакыт_уулу Азамат - 1880-05-07"),
            PartyIdentity("Нурлан_уулу Азамат - 1880-05-07")),
        PersonCase(
            "the whole name in the field of the surname, and the first name in its own, too", "AC B",
            PartyIdentity("Петренко_Олег Олег - 1880-05-07"), PartyIdentity("Каримов_Олег Олег - 1880-05-07"),
            PartyIdentity("Петренко Олег - 1880-05-07")),
        PersonCase(
            "the same with a first name of two words", "A B",
            PartyIdentity("Ахмади_Мохаммад_Реза Мохаммад_Реза - 1880-05-07"),
            PartyIdentity("Каримов_Мохаммад_Реза Мохаммад_Реза - 1880-05-07")),
        PersonCase(
            "the same with a patronymic that has no field of its own", "AC B",
            PartyIdentity("Петренко_Олег_Иванович Олег - 1880-05-07"),
            PartyIdentity("Каримов_Олег_Иванович Олег - 1880-05-07"),
            PartyIdentity("Петренко Олег Иванович 1880-05-07")),
    ]

    /// 18 persons with different first names and birthdays.
    static func crowd(papers: [String]) -> [PartyIdentity] {
        "Алан Борис Виктор Гани Дамир Ержан Жандос Заур Ильяс Кайрат Лев Марат Назар Олжас Петр Руслан Санжар Тимур"
            .split(separator: " ").enumerated().map { place, name in
                PartyIdentity("Каримов \(name) Саидович 1880-05-\(place + 10)", papers: papers)
            }
    }
}
