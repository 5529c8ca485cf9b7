import Contract
import Law

/// Search for a person or an organisation in the whole nation.
struct PersonPage: AuditedReadPage {
    let path = "persons"
    let look = Contract.Operation.findPersons
    let menu: MenuEntry? = MenuEntry(Labels(en: "Persons", kk: "Адамдар", ru: "Лица"), place: 100)
    let button = Labels(en: "Find", kk: "Іздеу", ru: "Найти")

    func title(_ visit: Visit) -> String {
        visit(
            Labels(
                en: "Find a person or organisation", kk: "Адамды немесе ұйымды іздеу",
                ru: "Поиск лица или организации"))
    }

    func intro(_ visit: Visit) -> HTML {
        "<a href=\"\(visit.link(PersonListPage().path))\">\(visit(PersonListPage.name))</a>"
    }

    func fields(_ form: AuditedReadForm) -> HTML {
        let visit = form.visit
        let digits: HTML = " inputmode=\"numeric\" data-kind="
        return """
            <h2>\(visit(Self.who))</h2>\(form.row("iin", Self.iin, hint: Self.together, more: digits + "\"iin\""))\
            \(form.row("surname", Self.surname, hint: Self.anySpelling))\
            \(form.row("name", Self.name, hint: Self.orInitial))\
            \(form.row("patronymic", Self.patronymic, isOptional: true))\
            \(form.row("birth", Self.birth, width: "w-day", hint: Self.orYear, isOptional: true))\
            \(form.row("document", Self.document, hint: Self.aloneToo, isOptional: true))\
            <h3>\(visit(Self.orEntity))</h3>\(form.row("bin", Self.bin, more: digits + "\"bin\""))
            """
    }

    func problems(_ visit: Visit) -> [AuditedReadProblem] {
        let (iin, bin) = (visit.field("iin"), visit.field("bin"))
        let isByFacts = Self.facts.contains { !visit.field($0).isEmpty }
        switch [!iin.isEmpty || isByFacts, !bin.isEmpty].count(where: { $0 }) {
        case 0: return [AuditedReadProblem("iin", visit(Self.nothing))]
        case 1: break
        default: return [AuditedReadProblem("bin", visit(Self.several))]
        }
        if !iin.isEmpty, Identification.number(reading: iin, isOfEntity: false) == nil {
            return [AuditedReadProblem("iin", visit(Self.wrongNumber))]
        }
        if !bin.isEmpty, Identification.number(reading: bin, isOfEntity: true) == nil {
            return [AuditedReadProblem("bin", visit(Self.wrongNumber))]
        }
        guard isByFacts else { return [] }
        var problems: [AuditedReadProblem] = []
        let birth = visit.field("birth")
        if !birth.isEmpty, Day(written: birth) == nil, Day.birthYear(birth) == nil {
            problems.append(AuditedReadProblem("birth", visit(AuditedReadWords.wrongDay)))
        }
        guard visit.field("document").isEmpty, iin.isEmpty else { return problems }
        let names = ["surname", "name", "patronymic"].map { visit.field($0) }.filter { !$0.isEmpty }
        if names.isEmpty {
            problems.append(AuditedReadProblem("surname", visit(Self.noNameGiven)))
        } else if names.count == 1, birth.isEmpty, !names[0].contains(" ") {
            problems.append(AuditedReadProblem("birth", visit(Self.oneFact)))
        }
        return problems
    }

    /// Fields of which any two find a person.
    private static let facts = ["surname", "name", "patronymic", "birth", "document"]

    func ask(_ visit: Visit) async throws(ProblemAnswer) -> JSONValue {
        func given(_ name: String) -> String? { visit.field(name).isEmpty ? nil : visit.field(name) }
        let request = PersonFindRequest(
            iin: given("iin"), bin: given("bin"), surname: given("surname"), name: given("name"),
            patronymic: given("patronymic"), birth: Day(written: visit.field("birth"))?.text ?? given("birth"),
            document: given("document"), basis: visit.field("basis"), purpose: visit.field("purpose"))
        return try await visit.node.ask(look, names: [:], query: [:], body: request.json)
    }

    func decide(_ visit: Visit) async throws(ProblemAnswer) -> Labels { try await CardDecision.decide(visit) }
}

extension PersonPage {
    static let iin = Labels(en: "IIN of a person", kk: "Адамның ЖСН-і", ru: "ИИН лица")
    static let bin = Labels(en: "BIN of an organisation", kk: "Ұйымның БСН-і", ru: "БИН организации")
    static let birth = Labels(en: "Date of birth", kk: "Туған күні", ru: "Дата рождения")
    static let cut = Labels(
        en: "More persons have this name than are shown. Search again with the date of birth or the IIN.",
        kk: "Бұл аты-жөні бар адамдар көрсетілгеннен көп. Туған күнін немесе ЖСН қосып, қайта іздеңіз.",
        ru: "Лиц с таким именем больше, чем показано. Повторите поиск с датой рождения или ИИН.")
    static let noName = Labels(en: "no name", kk: "аты-жөні жоқ", ru: "без имени")
    static let otherSpelling = Labels(
        en: "found by another spelling of the name, or without a birth date: compare the identity documents",
        kk: "аты-жөнінің басқа жазылуы бойынша немесе туған күнінсіз табылды: құжаттарды салыстырыңыз",
        ru: "найдено по другому написанию имени или без даты рождения: сверьте документы")
    static let wrongNumber = Labels(
        en: "The number has a typing error. It must have twelve digits and a valid check digit. Check the document.",
        kk: "Нөмірде қате бар: он екі цифр, соңғысы – бақылау цифры. Құжатпен салыстырыңыз.",
        ru: "В номере опечатка: должно быть двенадцать цифр, последняя – контрольная. Сверьте с документом.")

    private static let who = Labels(en: "Who", kk: "Кімді", ru: "Кого найти")
    private static let together = Labels(
        en: "Enter everything that the document shows. The IIN alone or any two details are enough",
        kk: "Құжаттағы деректердің бәрін жазыңыз. Бір ЖСН немесе кез келген екі дерек жеткілікті",
        ru: "Укажите всё, что есть в документе. Достаточно одного ИИН или любых двух признаков")
    private static let orInitial = Labels(en: "Or its first letter", kk: "Немесе бірінші әрпі", ru: "Или первая буква")
    private static let orYear = Labels(
        en: "For example 31.05.1983, or only the year", kk: "Мысалы, 31.05.1983 немесе тек жылы",
        ru: "Например, 31.05.1983 или только год")
    private static let orEntity = Labels(en: "Or an organisation", kk: "Немесе ұйым", ru: "Или организация")
    static let surname = Labels(en: "Surname", kk: "Тегі", ru: "Фамилия")
    static let name = Labels(en: "First name", kk: "Аты", ru: "Имя")
    private static let anySpelling = Labels(
        en: "Kazakh, Russian or Latin letters, also a former name",
        kk: "Қазақша, орысша немесе латын әріптерімен, бұрынғысы да болады",
        ru: "Казахскими, русскими или латинскими буквами, можно прежнюю")
    private static let nothing = Labels(
        en: "Enter an IIN, a BIN, or two details about the person.",
        kk: "ЖСН-ді, БСН-ді немесе адам туралы екі деректі жазыңыз.",
        ru: "Укажите ИИН, БИН или два признака лица.")
    private static let several = Labels(
        en: "Search for a person or for an organisation. Clear the BIN or the other fields.",
        kk: "Не адамды, не ұйымды іздеңіз. БСН-ді немесе қалған өрістерді тазалаңыз.",
        ru: "Ищите либо лицо, либо организацию. Очистите БИН или остальные поля.")
    private static let patronymic = Labels(en: "Father's name", kk: "Әкесінің аты", ru: "Отчество")
    private static let document = Labels(
        en: "Passport or identity card", kk: "Паспорт немесе жеке куәлік", ru: "Паспорт или удостоверение личности")
    private static let aloneToo = Labels(
        en: "You can search by this number alone", kk: "Нөмірі аты-жөнісіз де табады",
        ru: "По номеру можно найти и без имени")
    private static let noNameGiven = Labels(
        en: "Also enter a surname or a first name.", kk: "Тегін немесе атын да жазыңыз.",
        ru: "Укажите также фамилию или имя.")
    private static let oneFact = Labels(
        en: "Add the birth date, the father's name or an identity document.",
        kk: "Туған күнін, әкесінің атын немесе құжатын қосыңыз.", ru: "Добавьте дату рождения, отчество или документ.")
    static let fullName = Labels(en: "Name", kk: "Аты-жөні", ru: "Имя")
}
