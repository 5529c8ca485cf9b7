import Contract
import Law

/// Work that waits for the officer: one line for each kind, the oldest first, with a link to its page.
struct WaitingList {
    let words: ClerkWords
    /// Answer of the node; nil if it could not count.
    let desk: DeskAnswer?

    private var visit: Visit { words.visit }

    var panel: HTML {
        guard let desk else { return "<div class=\"panel part\"><p>\(visit(Self.unknown))</p></div>" }
        let lines = desk.lines.filter { $0.count > 0 || $0.isMore }.sorted {
            ($0.since ?? Self.noDay, $0.work) < ($1.since ?? Self.noDay, $1.work)
        }
        let rows = lines.compactMap(row)
        let table = words.table(visit(Self.title), [Self.work, Self.number, Self.since], rows)
        // A territory counts only its own proceedings while there is no line.
        let isCounted = desk.lines.contains { $0.work == DeskAnswer.Work.findings.rawValue }
        let obstacle = FormObstacle(forwarding: [.showDesk].filter(visit.may), visit)
        let lacksFindings = DeskAnswer.Work.findings.isWork(of: visit.visitor.role) && !isCounted
        let isCut = visit.visitor.place != nil && (obstacle != nil || lacksFindings)
        let none: HTML = "<p>\(visit(isCut ? Self.nothingHere : Self.nothing))</p>"
        let note = visit(obstacle == .signedInOffline ? Self.withoutPass : Self.withoutCentre)
        let searches: HTML = " <a href=\"\(visit.link(LimitationPage().path))\">\(visit(LimitationWords.title))</a>"
        let cut: HTML = "<p class=\"note\">\(note)\(searches, if: visit.may(.listLimitations))</p>"
        return "<div class=\"panel part\">\(rows.isEmpty ? none : table)\(cut, if: isCut)</div>"
    }

    private func row(_ line: DeskAnswer.Line) -> HTML? {
        // A newer centre can know other work.
        guard let work = DeskAnswer.Work(rawValue: line.work) else { return nil }
        let link: HTML = "<a href=\"\(visit.link(work.path))\">\(visit(work.labels))</a>"
        let name: HTML = visit.visitor.place == nil || work.isShownAtTerritories ? link : "\(visit(work.labels))"
        let count = words.count(line.count) + (line.isMore ? "+" : "")
        let since = line.since.map(words.day) ?? "–"
        let row: HTML = "<tr><th scope=\"row\">\(name)</th><td class=\"num\">\(count)</td><td>\(since)</td></tr>"
        return row
    }

    /// Comes after every day.
    private static let noDay = "9999"
    private static let title = Labels(
        en: "Needs your attention", kk: "Назар аударуыңызды қажет етеді", ru: "Требует вашего внимания")
    private static let work = Labels(en: "Task", kk: "Жұмыс", ru: "Что")
    private static let number = Labels(en: "Count", kk: "Саны", ru: "Количество")
    private static let since = Labels(en: "Oldest", kk: "Ең ескісі", ru: "Самое давнее")
    private static let nothing = Labels(
        en: "Nothing needs your attention now.", kk: "Қазір назар аударуыңызды қажет ететін ештеңе жоқ.",
        ru: "Сейчас ничего не требует вашего внимания.")
    private static let unknown = Labels(
        en: "Your pending tasks cannot be counted now. Try again in a minute.",
        kk: "Назар аударуыңызды қажет ететін істерді қазір санау мүмкін емес. Бір минуттан кейін қайта қараңыз.",
        ru: "Сейчас нельзя подсчитать, что требует вашего внимания. Посмотрите снова через минуту.")
    private static let withoutCentre = Labels(
        en: "Your tasks at the centre are unknown. They are counted when there is a connection to the centre.",
        kk: "Орталықтағы істеріңіз белгісіз. Олар орталықпен байланыс болғанда саналады.",
        ru: "Ваши задачи в центре неизвестны. Они подсчитываются, когда есть связь с центром.")
    private static let withoutPass = Labels(
        en: "Your tasks at the centre are unknown, because you signed in without it. Sign out, and sign in again.",
        kk: "Орталықтағы істеріңіз белгісіз, себебі сіз кірген кезде ол қолжетімсіз еді. Шығып, қайта кіріңіз.",
        ru: "Ваши задачи в центре неизвестны: при вашем входе он был недоступен. Выйдите и войдите снова.")
    private static let nothingHere = Labels(
        en: "This office's node has no tasks for you.", kk: "Осы органның торабында сізге арналған іс жоқ.",
        ru: "На узле этого органа задач для вас нет.")
}

extension DeskAnswer.Work {
    /// Page with the cases, after the language.
    var path: String {
        switch self {
        case .approvals: ""
        case .lateProceedings: "proceedings?late=true&proceeding=" + Proceeding.own
        case .dueProceedings: "proceedings?proceeding=" + Proceeding.own
        case .heldCards: HeldPage.address
        case .standings: StandingPage.address
        case .discrepancies: DiscrepancyList.address
        case .persons, .searchPairs: "conflicts"
        case .dividedPersons: "conflicts?divided=true"
        case .changedAccounts: "accounts/" + AccountListPage.allChanged
        case .wantedApplicants: ApplicantPage().path
        case .passedLimitations: LimitationPage().path
        case .lateBlocks: "personal"
        case .findings: "findings"
        case .lateForms, .changedForms: "due"
        case .missingHolidays, .endingLists: "help/editions"
        case .senderCertificates: "senders"
        case .collections: "collections"
        case .territories, .members: "cluster"
        case .warnings: "cluster/members"
        }
    }

    /// True if a territory's node shows the cases, too. Its page of nodes has only its own state.
    fileprivate var isShownAtTerritories: Bool { ![.territories, .members].contains(self) }

    fileprivate var labels: Labels {
        switch self {
        case .approvals:
            Labels(
                en: "Requests awaiting your approval", kk: "Келісіміңізді күтіп тұрған өтінімдер",
                ru: "Запросы, которые ждут вашего согласия")
        case .lateProceedings:
            Labels(en: "Overdue proceedings", kk: "Мерзімі өткен іс жүргізулер", ru: "Просроченные производства")
        case .dueProceedings:
            Labels(
                en: "Proceedings to decide by the next working day",
                kk: "Келесі жұмыс күніне дейін шешілетін іс жүргізулер",
                ru: "Производства со сроком до следующего рабочего дня")
        case .heldCards: HeldPage.title
        case .standings: StandingPage.title
        case .discrepancies:
            Labels(
                en: "Discrepancies to resolve", kk: "Шешілмеген сәйкессіздіктер", ru: "Нерешённые расхождения")
        case .persons:
            Labels(
                en: "Possible duplicates to review", kk: "Бір адам не екі адам туралы жазбалар",
                ru: "Записи об одном лице или о двух")
        case .searchPairs:
            Labels(
                en: "Wanted persons with a possible match",
                kk: "Есептегі басқа адаммен бір адам болуы мүмкін іздеудегілер",
                ru: "Разыскиваемые, которые могут совпадать с другим лицом")
        case .dividedPersons:
            Labels(
                en: "Persons split by the upgrade", kk: "Жаңартуға дейін бір адам болып есептелгендер",
                ru: "Лица, которые до обновления считались одним")
        case .changedAccounts: AccountListPage.changedEntries
        case .lateBlocks:
            Labels(
                en: "Blocked data with an overdue decision",
                kk: "Мерзімінде шешім қабылданбаған бұғатталған деректер",
                ru: "Заблокированные данные без решения в срок")
        case .findings: Labels(en: "Findings of the centre", kk: "Орталықтың ескертпелері", ru: "Замечания центра")
        case .wantedApplicants: ApplicantWords.title
        case .passedLimitations: LimitationWords.title
        case .changedForms: DueDates.changed
        case .lateForms:
            Labels(en: "Overdue report forms", kk: "Мерзімі өткен есеп нысандары", ru: "Просроченные формы отчётов")
        case .missingHolidays:
            Labels(
                en: "Years whose public holidays are missing", kk: "Мереке күндері енгізілмеген жылдар",
                ru: "Годы, для которых не внесены праздники")
        case .endingLists:
            Labels(
                en: "Yearly rates to renew, such as the monthly calculation index",
                kk: "Жаңартылуы керек жылдық мөлшерлемелер, мысалы айлық есептік көрсеткіш",
                ru: "Годовые ставки, которые пора обновить, например месячный расчётный показатель")
        case .senderCertificates:
            Labels(
                en: "Sender certificates to replace", kk: "Ауыстырылуы керек жіберуші сертификаттары",
                ru: "Сертификаты отправителей, которые пора заменить")
        case .collections:
            Labels(
                en: "Electronic collections to hand over", kk: "Берілетін электрондық жинақтар",
                ru: "Электронные сборники к передаче")
        case .territories:
            Labels(
                en: "Offline territories", kk: "Орталықпен байланысы жоқ аумақтар",
                ru: "Территории без связи с центром")
        case .members:
            Labels(
                en: "Centre nodes with a fault", kk: "Орталықтың ақаулы тораптары", ru: "Неисправные узлы центра"
            )
        case .warnings:
            Labels(
                en: "Warnings, such as certificates that expire soon",
                kk: "Ескертулер, мысалы, мерзімі жақында бітетін сертификаттар",
                ru: "Предупреждения, например о сертификатах, срок которых скоро закончится")
        }
    }
}
