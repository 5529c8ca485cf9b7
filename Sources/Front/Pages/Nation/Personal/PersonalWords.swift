import Contract
import Law

/// Names for blocks, destructions and holds of personal data.
enum PersonalWords {
    /// Returns the state as people say it. Destroyed data are gone only when every node has deleted their keys.
    static func state(of matter: PersonalMatterAnswer, _ visit: Visit) -> String {
        guard matter.state == "destroyed" else {
            let name = states[matter.state].map { visit($0) } ?? matter.state
            let follows = matter.follows.map { ". \(visit(later)) № \($0)" } ?? ""
            let last = matter.state == "released" ? nil : matter.until
            return name + (last.map { " " + visit(until) + " " + AuditedReadWords(visit).day($0) } ?? "") + follows
        }
        let unknown = matter.areNewCardsUnknown ? ". " + visit(newCardsUnknown) : ""
        let remarks = unknown + (matter.areLooksLeft ? ". " + visit(looksLeft) : "")
        let nodes = matter.oldKeyBackups.map(\.node).joined(separator: ", ")
        let backups = nodes.isEmpty ? "" : ". \(visit(oldKeyBackups)): \(nodes)"
        if matter.isDestroyedEverywhere { return visit(everywhere) + backups + remarks }
        return visit(matter.isDestroyedAtCentre ? atCentre : beingDestroyed) + remarks
    }

    /// True if somebody should have decided about the blocked data.
    static func isLate(_ matter: PersonalMatterAnswer, _ visit: Visit) -> Bool {
        matter.due.flatMap { Day(text: $0) }.map { $0 < visit.today } ?? false
    }

    /// Returns the last day to decide about blocked data, marked if it has passed. Empty in other states.
    static func due(of matter: PersonalMatterAnswer, _ visit: Visit) -> HTML {
        guard let due = matter.due, let day = Day(text: due) else { return "" }
        let style = isLate(matter, visit) ? "remark warn" : "hint"
        return "<br><span class=\"\(style)\">\(visit(decideUntil)) \(visit.day(day))</span>"
    }

    /// Returns what an act has done with data of a record.
    static func restriction(_ state: String, _ visit: Visit) -> String { states[state].map { visit($0) } ?? state }

    /// Returns the meaning of a ground's code, and the code.
    static func ground(_ code: String, _ visit: Visit) -> String {
        (blockGrounds + holdGrounds + [destroyedByTerm]).first { $0.code == code }.map { visit($0.name) + " (\(code))" }
            ?? code
    }

    static let oldKeyBackups = Labels(
        en: "Earlier key backups can still decrypt the data",
        kk: "Кілттердің бұрынғы сақтық көшірмелері деректерді әлі ашады",
        ru: "Прежние резервные копии ключей ещё открывают данные")
    static let destroyedRecords = Labels(
        en: "Records with destroyed data", kk: "Деректері жойылған жазбалар", ru: "Записи с уничтоженными данными")
    static let awaitedNodes = Labels(
        en: "Fingerprints are kept for earlier cards of",
        kk: "Іздер мына тораптардың бұрынғы карточкалары үшін сақталады",
        ru: "Отпечатки хранятся для прежних карточек узлов")

    /// Grounds to block or destroy data: articles of the Law 94-V.
    static let blockGrounds: [(code: String, name: Labels)] = [
        (
            "94-V/24/1/3",
            Labels(
                en: "the person says that the rules on collection or use were broken",
                kk: "адам деректерді жинау немесе өңдеу шарттары бұзылды дейді",
                ru: "лицо сообщает о нарушении условий сбора или обработки")
        ),
        (
            "94-V/24/1/4",
            Labels(
                en: "the person demands the destruction of unlawfully collected data",
                kk: "адам заң бұзып жиналған деректерді жоюды талап етеді",
                ru: "лицо требует уничтожить данные, собранные с нарушением закона")
        ),
        (
            "94-V/25/2/8",
            Labels(
                en: "a check found wrong or unlawful data", kk: "тексеру қате немесе заңсыз деректерді анықтады",
                ru: "проверка выявила неверные или незаконные данные")
        ),
        ("94-V/18/1", termEnded),
        ("94-V/18/3", court),
    ]

    static let holdGrounds: [(code: String, name: Labels)] = [
        (
            "510/9/3",
            Labels(
                en: "primary information must be kept safe", kk: "бастапқы ақпараттың сақталуы қамтамасыз етіледі",
                ru: "должна быть обеспечена сохранность первичной информации")
        ),
        ("COURT", court),
    ]

    /// Ground that the node gives to destructions of expired data. Officers cannot choose it.
    private static let destroyedByTerm = (code: "94-V/18/1/TERM", name: termEnded)

    private static let termEnded = Labels(
        en: "the retention period has ended", kk: "сақтау мерзімі өтті", ru: "истёк срок хранения")
    private static let court = Labels(en: "decision of a court", kk: "сот шешімі", ru: "решение суда")

    private static let states: [String: Labels] = [
        "destroyed": Labels(en: "destroyed", kk: "жойылған", ru: "уничтожены"),
        "blocked": Labels(en: "blocked", kk: "деректер бұғатталған", ru: "данные заблокированы"),
        "unblocked": Labels(en: "unblocked", kk: "деректер бұғаттан шығарылған", ru: "данные разблокированы"),
        "held": Labels(en: "under legal hold", kk: "жоюға тыйым салынған", ru: "уничтожение запрещено"),
        "released": Labels(en: "legal hold released", kk: "жоюға тыйым алынған", ru: "запрет снят"),
    ]

    /// Returns what a node of the centre or a territory has done with restricted data.
    static func holder(_ state: String, isBlock: Bool, _ visit: Visit) -> String {
        (isBlock ? blockStates : holderStates)[state].map { visit($0) } ?? state
    }

    /// Returns a button that shows whose data an act concerns. The journal has the query before the answer.
    ///
    /// - Parameter data: field of the query that names the data.
    static func whose(_ data: (name: String, value: String), basis: String, _ visit: Visit) -> HTML {
        guard visit.may(.planPersonal) else { return "" }
        let content: HTML = """
            \(AuditedReadForm.hidden(data.name, data.value))\(AuditedReadForm.hidden("basis", basis))\
            \(AuditedReadForm.hidden("purpose", visit(check)))\
            <p class="take"><button class="button">\(visit(show))</button></p>
            """
        return visit.form(to: RestrictionPage.address, content)
    }

    private static let blockStates: [String: Labels] = [
        "done": Labels(en: "hidden", kk: "жасырылған", ru: "скрыты"),
        "waiting": Labels(en: "still shown", kk: "әлі көрінеді", ru: "ещё видны"),
        "offline": Labels(
            en: "offline: the data are still shown there", kk: "байланыс жоқ: деректер онда әлі көрінеді",
            ru: "нет связи: там данные ещё видны"),
    ]
    static let check = Labels(
        en: "check before a decision", kk: "шешім алдындағы тексеру", ru: "проверка перед решением")
    private static let show = Labels(
        en: "Show whose data these are", kk: "Кімнің деректері екенін көрсету", ru: "Показать, чьи это данные")

    private static let holderStates: [String: Labels] = [
        "done": Labels(en: "keys deleted", kk: "кілттері жойылды", ru: "ключи удалены"),
        "waiting": Labels(en: "not yet", kk: "әлі жойған жоқ", ru: "ещё нет"),
        "offline": Labels(
            en: "offline: the data can still be decrypted there",
            kk: "байланыс жоқ: деректер онда әлі ашылуы мүмкін", ru: "нет связи: там данные ещё можно открыть"),
        "closed": Labels(
            en: "the office is closed: destroy the disk of its node", kk: "орган жабылған: тораптың дискісін жойыңыз",
            ru: "орган закрыт: уничтожьте диск его узла"),
    ]

    static let name = Labels(
        en: "Data restrictions", kk: "Бұғаттау және жою", ru: "Блокирование и уничтожение")
    static let find = Labels(en: "Find a person's data", kk: "Адамның деректерін табу", ru: "Найти данные лица")
    static let matter = Labels(en: "Restriction case", kk: "Іс", ru: "Дело")
    static let stateName = Labels(en: "State", kk: "Күйі", ru: "Состояние")
    static let since = Labels(en: "Since", kk: "Қай күннен", ru: "С какого дня")
    static let act = Labels(en: "Order No.", kk: "Актінің нөмірі", ru: "Акт №")
    static let ground = Labels(en: "Legal ground", kk: "Заңдағы негізі", ru: "Основание в законе")
    static let records = Labels(en: "Records", kk: "Жазбалар", ru: "Записи")
    static let kinds = Labels(en: "Cards", kk: "Карточкалар", ru: "Карточки")
    static let accounts = Labels(
        en: "Open register entries", kk: "Қолданыстағы есептік жазбалар", ru: "Открытые записи учётов")
    static let later = Labels(
        en: "Later cards, restriction case", kk: "Кейінгі карточкалар, іс", ru: "Поздние карточки, дело")
    static let until = Labels(en: "until", kk: "дейін:", ru: "до")

    private static let decideUntil = Labels(en: "decide by", kk: "шешім қабылдау мерзімі:", ru: "решить до")
    private static let everywhere = Labels(
        en: "destroyed on all nodes", kk: "деректер барлық торапта жойылды", ru: "данные уничтожены на всех узлах")
    private static let atCentre = Labels(
        en: "destroyed at the centre, not yet in all territories",
        kk: "деректер орталықта жойылды, кейбір аумақта әлі жоқ",
        ru: "данные уничтожены в центре, ещё не во всех территориях")
    private static let beingDestroyed = Labels(
        en: "being destroyed", kk: "деректер жойылып жатыр", ru: "данные уничтожаются")
    private static let newCardsUnknown = Labels(
        en: "New cards of the person are not recognised", kk: "Бұл адамның жаңа карточкалары танылмайды",
        ru: "Новые карточки этого лица не распознаются")
    private static let looksLeft = Labels(
        en: "Earlier audit log entries may still name the person",
        kk: "Журналдағы бұрынғы қараулар бұл адамды әлі де атауы мүмкін",
        ru: "Более ранние просмотры в журнале ещё могут называть это лицо")
}

/// Act of an officer in a form: its number and its basis. Acts stay readable for ever, so they name nobody.
enum ActRows {
    static func html(_ form: AuditedReadForm) -> HTML {
        """
        \(form.row("act", PersonalWords.act, width: "w-m", hint: nameless))\
        \(form.row("basis", basis, width: "w-n", hint: nameless))
        """
    }

    /// Returns the act of a form, of today.
    static func act(_ visit: Visit) throws(ProblemAnswer) -> ActFields {
        let number = visit.field("act")
        guard !number.isEmpty else { throw missing("act", noAct) }
        guard !visit.field("basis").isEmpty else { throw missing("basis", AuditedReadForm.noBasis) }
        return ActFields(number: number, date: visit.today.text, basis: visit.field("basis"))
    }

    /// Returns the day in a field as it is written in requests; nil if the field is empty.
    static func day(_ name: String, _ visit: Visit) throws(ProblemAnswer) -> String? {
        guard !visit.field(name).isEmpty else { return nil }
        guard let day = Day(written: visit.field(name)) else { throw missing(name, AuditedReadWords.wrongDay) }
        return day.text
    }

    /// Returns the buttons of an act whose result the officer can see before it is done.
    static func trialBar(_ act: Labels, _ visit: Visit) -> HTML {
        """
        <div class="bar"><button class="button first" name="verb" value="\(trial)">\(visit(tryFirst))</button> \
        <button class="button">\(visit(act))</button></div>
        """
    }

    static func missing(_ field: String, _ what: Labels, remedy: Labels? = nil) -> ProblemAnswer {
        ProblemAnswer(
            code: "invalid", status: 422, title: ProblemAnswer.wrongRequest, detail: Sentence(what.en), field: field,
            words: ProblemWords(what, remedy: remedy ?? nothingDone))
    }

    /// Value of the field `verb` if the officer wants to see the result first.
    static let trial = "trial"
    static let tried = Labels(
        en: "Preview: nothing has been changed yet",
        kk: "Әзірге ештеңе өзгерген жоқ. Нәтижесі мынадай болады",
        ru: "Пока ничего не изменено. Итог будет таким")
    private static let tryFirst = Labels(
        en: "Preview the result", kk: "Алдымен нәтижесін көру", ru: "Сначала показать итог")
    private static let basis = Labels(en: "Letter or case", kk: "Хат немесе іс", ru: "Письмо или дело")
    private static let nothingDone = Labels(
        en: "Nothing was changed.", kk: "Ештеңе өзгертілген жоқ.", ru: "Ничего не изменено.")
    private static let noAct = Labels(
        en: "Enter the order number.", kk: "Актіңіздің нөмірін жазыңыз.", ru: "Укажите номер вашего акта.")
    static let nameless = Labels(
        en: "Do not name any person: orders stay readable permanently",
        kk: "Адамның аты-жөнін жазбаңыз: акт мәтіні өшірілмейді",
        ru: "Не называйте лицо: этот текст нельзя ни скрыть, ни удалить")
}
