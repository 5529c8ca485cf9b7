import Contract
import Law
import Sheets

/// Search for a person or an organisation in the whole nation.
struct PersonPage: AuditedReadPage {
    let path = "persons"
    let look = Contract.Operation.findPersons
    let operations: [Contract.Operation] = [.findPersons, .checkWanted]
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
        let scopes = [("", visit(Self.everything)), (Self.onlyWanted, visit(Self.wantedStatus))]
        return """
            <h2>\(visit(Self.who))</h2>\(form.row("iin", Self.iin, hint: Self.together, more: digits + "\"iin\""))\
            \(form.row("surname", Self.surname, hint: Self.anySpelling))\
            \(form.row("name", Self.name, hint: Self.orInitial))\
            \(form.row("patronymic", Self.patronymic, isOptional: true))\
            \(form.row("birth", Self.birth, width: "w-day", hint: Self.orYear, isOptional: true))\
            \(form.row("document", Self.document, hint: Self.aloneToo, isOptional: true))\
            <h3>\(visit(Self.orEntity))</h3>\(form.row("bin", Self.bin, more: digits + "\"bin\""))\
            \(form.row("organisation", Self.organisation, hint: Self.anyForm))\
            <h2>\(visit(Self.whatToShow))</h2>\(form.choice(Self.scope, Self.result, scopes, isOptional: false))
            """
    }

    func problems(_ visit: Visit) -> [AuditedReadProblem] {
        let (iin, bin) = (visit.field("iin"), visit.field("bin"))
        let given = Self.facts { visit.field($0) }.keys
        let isEntity = given.map { [.bin, .organisation].contains($0) }
        switch Set(isEntity).count {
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
        let birth = visit.field("birth")
        guard birth.isEmpty || Day(written: birth) != nil || Day.birthYear(birth) != nil else {
            return [AuditedReadProblem("birth", visit(AuditedReadWords.wrongDay))]
        }
        return []
    }

    /// Field that chooses between the full response and the wanted check, and its value for the wanted check.
    static let (scope, onlyWanted) = ("scope", "wanted")

    /// Returns the filled fields of the form.
    static func facts(_ field: (String) -> String) -> [PersonRow.Fact: String] {
        Dictionary(uniqueKeysWithValues: PersonRow.Fact.allCases.map { ($0, field($0.rawValue)) }).filter {
            !$1.isEmpty
        }
    }

    /// Returns a button that asks for the full response, with the reasons of an earlier answer.
    static func fullResponse(
        about facts: [PersonRow.Fact: String], _ kept: KeptAnswers.Kept, _ visit: Visit
    ) -> HTML {
        let fields: [HTML] = PersonRow.Fact.allCases.compactMap { fact in
            facts[fact].map { AuditedReadForm.hidden(fact.rawValue, $0) }
        }
        let button: HTML = "<button class=\"button\">\(visit(everything))</button>"
        return visit.form(to: PersonPage().path, "\(fields)\(AuditedReadForm.sameReasons(kept))\(button)")
    }

    func ask(_ visit: Visit) async throws(ProblemAnswer) -> JSONValue {
        var request = PersonFindRequest(
            Self.facts { visit.field($0) }, basis: visit.field("basis"), purpose: visit.field("purpose"))
        request.birth = Day(written: visit.field("birth"))?.text ?? request.birth
        let operation = visit.field(Self.scope) == Self.onlyWanted ? .checkWanted : look
        return try await visit.node.ask(operation, names: [:], query: [:], body: request.json)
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
        en: "Enter an IIN, two details about the person, or the BIN or name of an organisation.",
        kk: "ЖСН-ді, адам туралы екі деректі немесе ұйымның БСН-ін не атауын жазыңыз.",
        ru: "Укажите ИИН, два признака лица либо БИН или наименование организации.")
    private static let several = Labels(
        en: "Search for a person or for an organisation. Clear the fields of one of them.",
        kk: "Не адамды, не ұйымды іздеңіз. Біреуінің өрістерін тазалаңыз.",
        ru: "Ищите либо лицо, либо организацию. Очистите поля одного из них.")
    static let patronymic = Labels(en: "Father's name", kk: "Әкесінің аты", ru: "Отчество")
    private static let document = Labels(
        en: "Passport or identity card", kk: "Паспорт немесе жеке куәлік", ru: "Паспорт или удостоверение личности")
    private static let aloneToo = Labels(
        en: "You can search by this number alone", kk: "Нөмірі аты-жөнісіз де табады",
        ru: "По номеру можно найти и без имени")
    private static let organisation = Labels(
        en: "Name of the organisation", kk: "Ұйымның атауы", ru: "Наименование организации")
    private static let anyForm = Labels(
        en: "With or without the legal form", kk: "Ұйымдық-құқықтық нысанымен немесе онсыз",
        ru: "С организационно-правовой формой или без неё")
    private static let whatToShow = Labels(en: "What to show", kk: "Не көрсету керек", ru: "Что показать")
    static let result = Labels(en: "Result", kk: "Нәтиже", ru: "Результат")
    private static let everything = Labels(en: "All records", kk: "Барлық жазбалар", ru: "Все сведения")
    private static let wantedStatus = Labels(
        en: "Only whether wanted (quick check)", kk: "Тек іздеуде екені (жылдам тексеру)",
        ru: "Только розыск (быстрая проверка)")
    static let fullName = Labels(en: "Name", kk: "Аты-жөні", ru: "Имя")
}
