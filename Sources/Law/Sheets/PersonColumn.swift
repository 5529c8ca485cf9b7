import Law

/// Meaning of a column in a list of persons. People word headings freely, so single words decide.
enum PersonColumn: Hashable, Sendable {
    /// A number under a heading that names both kinds is `iin`.
    case iin, bin
    case surname, name, patronymic, fullName, birth, series, document, organisation
    /// Names that the person had before.
    case formerSurname, formerName, formerPatronymic, formerFullName
    /// A heading such as `Employee`: the full name, unless another column has the name.
    case holder
    /// A heading such as `Supplier`: the name of a person or of an organisation.
    case party
    /// Facts about a place, or about another person such as a spouse or the employer.
    case related
    /// Numbers and dates that identify no person, such as a phone number or a day of issue.
    case unrelated
    case unknown

    /// True if the cells describe the person or organisation of the row.
    var isFact: Bool { ![.related, .unrelated, .unknown].contains(self) }

    init(heading: String) {
        // A row with a long number or a date is data.
        guard heading.count <= 200, heading.count(where: \.isNumber) < 6 else {
            self = .unknown
            return
        }
        self = Self.meaning(of: HeadingWords(heading))
    }

    /// True if a name shows that it belongs to an organisation.
    static func hasLegalForm(_ name: String) -> Bool {
        name.contains { "«\"“".contains($0) } || HeadingWords(name).has(legalForms)
    }

    private static func meaning(of words: HeadingWords) -> PersonColumn {
        if words.has(negations) { return .unknown }
        if words.has(relatives) { return .related }
        if words.has(iins) { return words.has(fathers) ? .related : .iin }
        if words.has(bins) { return .bin }
        if words.has(births) || words.spell(shortBirths) {
            let isDate = words.has(dates) || !words.has(birthDetails)
            return words.has(fathers) ? .related : isDate ? .birth : .unrelated
        }
        if words.has(details), !words.has(fullNames), !words.spell(shortFullNames, isPrefix: true) { return .unrelated }
        if let name = nameColumn(words) { return words.has(formerWords) ? former(name) : name }
        if words.has(maidenWords) { return .formerSurname }
        if words.has(titles) { return .unknown }
        if words.has(places) { return .related }
        if words.has(seriesWords), !words.has(numberWords) { return .series }
        if words.has(documents) || words.has(seriesWords) || words.spell(shortDocuments) { return .document }
        if words.has(organisations) { return .organisation }
        if words.has(parties), words.count <= 2 { return .party }
        return words.count <= 2 && words.has(holders) && !words.has(numberWords) ? .holder : .unknown
    }

    private static func nameColumn(_ words: HeadingWords) -> PersonColumn? {
        let isFull = words.has(fullNames) || words.spell(shortFullNames, isPrefix: true)
        let hasName = words.has(names)
        let hasSurname = words.has(surnames) || hasName && words.has(lastWords)
        let hasPatronymic = words.has(patronymics) || words.has(fathers) && hasName
        guard isFull || hasSurname || hasName || hasPatronymic else { return words.spell(initials) ? .name : nil }
        if words.has(parties) { return .party }
        if words.has(organisations) { return isFull || hasSurname ? .party : .organisation }
        if isFull { return words.has(fathers) && !hasSurname ? .related : .fullName }
        // In `last name` and `middle name`, the word `name` is no first name.
        let hasGiven = words.has(givenNames) || words.has(initialWords) || words.spell(surnameWithInitials)
        if hasSurname { return hasGiven || hasPatronymic || hasName && !words.has(lastWords) ? .fullName : .surname }
        if hasPatronymic { return words.has(givenNames) && !words.has(fathers) ? .name : .patronymic }
        if words.has(givenNames) { return words.has(fullWords) ? .fullName : .name }
        // `Bank name` is no person's name.
        let isPerson = words.count == (words.has(formerWords) ? 2 : 1) || words.has(fullWords) || words.has(holders)
        return isPerson ? .fullName : nil
    }

    private static func former(_ column: PersonColumn) -> PersonColumn {
        switch column {
        case .surname: .formerSurname
        case .name: .formerName
        case .patronymic: .formerPatronymic
        case .fullName: .formerFullName
        default: .related
        }
    }

    private typealias Words = HeadingWords.Vocabulary

    private static let legalForms = Words("тоо ао ооо пк кх гу кгу ргп кгп гкп оо чу жшс ақ мм llp llc ltd jsc")
    private static let negations = Words("нет не без отсутств* жоқ without missing")
    private static let relatives = Words(
        """
        супруг* жены мужа матери ребенка родител* руководител* директор* представител* работодател* поручител* \
        spouse* wife husband mother* child* parent* employer* director* manager* representative* guarantor* \
        жұбай* анасы* баласы* басшы* беруші* өкіл*
        """)
    private static let iins = Words("iin iins иин жсн")
    private static let bins = Words("bin bins бин бсн")
    private static let births = Words("рожд* birth* born dob туған туылған")
    private static let shortBirths = Words("др гр")
    private static let dates = Words("дата год date year күні жылы")
    private static let birthDetails = Words(
        "место страна город месяц свидетельств* place birthplace country city month certificate жері айы елі куәлі*")
    private static let details = Words(
        """
        тел телефон* моб* сотов* счет* табель* договор* выда* вид тип срок* дата адрес* карта карты должност* \
        phone* telephone mobile tel account* iban contract* issue* expir* valid* type date address* user file \
        position шот* шарт* берілген берген түрі мерзім* күні мекен* лауазым*
        """)
    private static let titles = Words("список перечень реестр list тізім*")
    private static let places = Words(
        """
        место регион область город страна гражданство банк* отдел* подразделени* департамент филиал* \
        region city country citizenship bank department branch workplace облыс* қала* бөлім* орны
        """)
    private static let fullNames = Words("фио таә жөні fio fullname")
    private static let shortFullNames = Words("фио таә")
    private static let fullWords = Words("полное full толық")
    private static let surnames = Words("фамилия фамилии фамилиясы тегі surname* lastname familyname")
    private static let lastWords = Words("last family")
    private static let names = Words("имя аты есімі name names firstname givenname forename*")
    private static let givenNames = Words("имя аты есімі first given firstname givenname forename*")
    private static let patronymics = Words("отчество patronym* middle middlename")
    private static let fathers = Words("отца father* әкесінің")
    private static let initialWords = Words("инициалы initials")
    private static let initials = Words("ио инициалы initials")
    private static let surnameWithInitials = Words("фамилияио")
    private static let formerWords = Words("прежн* предыдущ* девич* бывш* former previous maiden бұрынғы")
    private static let maidenWords = Words("девичья maiden")
    private static let seriesWords = Words("серия сериясы series")
    private static let numberWords = Words("номер* нөмір* код number no id №")
    private static let documents = Words(
        "паспорт* документ* удостоверен* удл passport* document құжат* куәлі* төлқұжат*")
    private static let shortDocuments = Words("улн ул удл удличности idcard idcardno idcardnumber identitycard")
    private static let organisations = Words(
        "организаци* компани* предприяти* юридическ* юрлицо organisation* organization* company entity ұйым* кәсіпорын*"
    )
    private static let parties = Words("наименование название контрагент* поставщик* supplier* vendor* атауы")
    private static let holders = Words(
        """
        сотрудник работник клиент кандидат гражданин лицо физлицо соискатель пассажир \
        employee person client customer candidate applicant passenger қызметкер жұмыскер азамат үміткер
        """)
}

/// The words of a heading, without regard to letter case and to Latin and Cyrillic look-alikes.
private struct HeadingWords {
    /// Words separated by blanks. `*` stands for any ending.
    struct Vocabulary {
        let words: [(letters: [Character], isStem: Bool)]

        init(_ text: String) {
            words = text.split(separator: " ").map { word in
                (Array(LookAlikes.folded(String(word.filter { $0 != "*" }))), word.last == "*")
            }
        }
    }

    private let words: [[Character]]

    init(_ heading: String) {
        let spaced = LookAlikes.folded(heading.replacing("№", with: " № "))
        words = spaced.split { !$0.isLetter && $0 != "?" && $0 != "№" }.map(Array.init)
    }

    var count: Int { words.count }

    func has(_ vocabulary: Vocabulary) -> Bool {
        words.contains { word in
            vocabulary.words.contains { Self.agree($0.isStem ? word.prefix($0.letters.count) : word[...], $0.letters) }
        }
    }

    /// True if the letters of all words together are a word of the vocabulary, as in `Д.Р.`
    ///
    /// - Parameter isPrefix: true if longer words may follow single letters, as in `Ф.И.О. сотрудника`.
    func spell(_ vocabulary: Vocabulary, isPrefix: Bool = false) -> Bool {
        let letters = Array((isPrefix ? Array(words.prefix { $0.count == 1 }) : words).joined().filter { $0 != "№" })
        return vocabulary.words.contains { Self.agree(letters[...], $0.letters) }
    }

    /// Excel writes `?` for the Kazakh letters that Windows-1251 lacks.
    private static func agree(_ typed: ArraySlice<Character>, _ word: [Character]) -> Bool {
        typed.elementsEqual(word) { $0 == $1 || $0 == "?" && lostLetters.contains($1) }
    }

    private static let lostLetters = Set(LookAlikes.folded("әғқңөұү"))
}
