package import Law

/// Names of the facts by which persons are found and compared, for pages, commands and letters.
package enum FactWords {
    /// Returns a text such as "found by: surname, birth date; written differently: first name".
    package static func foundBy(_ facts: ComparedFacts, in language: Language) -> String {
        text(facts, found, language)
    }

    /// Returns the facts of `foundBy` without the words in front, for a row that has them as its name.
    package static func facts(_ facts: ComparedFacts, in language: Language) -> String { text(facts, nil, language) }

    /// Returns a text such as "the same: surname, birth date; different: identity document".
    package static func comparison(_ facts: ComparedFacts, in language: Language) -> String {
        text(facts, same, language)
    }

    private static func text(_ facts: ComparedFacts, _ same: Labels?, _ language: Language) -> String {
        let parts: [(Labels?, [String])] = [(same, facts.same), (similar, facts.similar), (differs, facts.differs)]
        return parts.filter { !$0.1.isEmpty }.map { label, names in
            let list = names.map { Self.names[$0]?[language] ?? $0 }.joined(separator: ", ")
            return label.map { "\($0[language]): \(list)" } ?? list
        }.joined(separator: "; ")
    }

    /// Returns how many more persons fit, and how to find the right one.
    package static func leftOut(_ count: UInt64, in language: Language) -> String {
        more[language].replacing("{1}", with: String(count))
    }

    package static let perhaps = Labels(
        en: "Perhaps the same person", kk: "Бәлкім, сол адам", ru: "Возможно, то же лицо")
    package static let tooMany = Labels(
        en: "Too many persons have this name and birth date to compare all of them.",
        kk: "Аты-жөні мен туған күні осындай адамдар тым көп, бәрін салыстыру мүмкін емес.",
        ru: "Лиц с таким именем и такой датой рождения слишком много, чтобы сравнить всех.")
    private static let more = Labels(
        en: "{1} more persons fit as well. Add the birth date, the father's name or a paper.",
        kk: "Тағы {1} адам дәл солай сәйкес келеді. Туған күнін, әкесінің атын немесе құжатын қосыңыз.",
        ru: "Подходят ещё {1} чел. Добавьте дату рождения, отчество или документ.")
    package static let found = Labels(en: "found by", kk: "сәйкес келгені", ru: "найдено по признакам")
    private static let same = Labels(en: "the same", kk: "сәйкес", ru: "совпадает")
    private static let similar = Labels(en: "written differently", kk: "басқаша жазылған", ru: "написано иначе")
    private static let differs = Labels(en: "different", kk: "өзгеше", ru: "отличается")
    private static let names: [String: Labels] = [
        "number": Labels(en: "IIN or BIN", kk: "ЖСН не БСН", ru: "ИИН или БИН"),
        "paper": Labels(en: "identity document", kk: "жеке басының құжаты", ru: "документ, удостоверяющий личность"),
        "surname": Labels(en: "surname", kk: "тегі", ru: "фамилия"),
        "name": Labels(en: "first name", kk: "аты", ru: "имя"),
        "patronymic": Labels(en: "father's name", kk: "әкесінің аты", ru: "отчество"),
        "birth": Labels(en: "birth date", kk: "туған күні", ru: "дата рождения"),
        "sex": Labels(en: "sex", kk: "жынысы", ru: "пол"),
        "citizenship": Labels(en: "citizenship", kk: "азаматтығы", ru: "гражданство"),
        "birth_country": Labels(en: "country of birth", kk: "туған елі", ru: "страна рождения"),
        "birth_region": Labels(en: "region of birth", kk: "туған өңірі", ru: "регион рождения"),
        "birth_place": Labels(en: "place of birth", kk: "туған жері", ru: "место рождения"),
        "birth_year": Labels(en: "year of birth", kk: "туған жылы", ru: "год рождения"),
        "initials": Labels(en: "initials", kk: "аты-жөнінің бас әріптері", ru: "инициалы"),
        "fingerprints": Labels(en: "fingerprints", kk: "саусақ іздері", ru: "отпечатки пальцев"),
        "death": Labels(
            en: "an event after the death", kk: "қайтыс болғаннан кейінгі оқиға", ru: "событие после смерти"),
        "own_words": Labels(
            en: "one is known by the person's own words only", kk: "біреуі адамның өз сөзінен ғана белгілі",
            ru: "одно известно только со слов самого лица"),
    ]
}
