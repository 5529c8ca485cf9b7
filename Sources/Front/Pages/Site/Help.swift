import Contract
import Law

/// Keys, words, and what to do in unusual cases.
struct Help: Page {
    let path = "help"
    let operations: [Contract.Operation] = []
    let menu: MenuEntry? = MenuEntry(title, place: 900)

    private static let title = Labels(en: "Help", kk: "Көмек", ru: "Помощь")

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let content: HTML = """
            <div class="head wide"><h1>\(visit(Self.title))</h1></div>
            <div class="wide"><div class="sheet">
            \(section(Self.casesTitle, Self.cases, visit))\(section(Self.wordsTitle, Self.words, visit))\
            \(section(Self.keysTitle, Self.keys, visit))
            <section><h2>\(visit(HelpOnRules.title))</h2><p><a href="\(visit.link("help/rules"))">\
            \(visit(Self.rules))</a></p></section>
            <section><h2>\(visit.name(of: .member, "password"))</h2><p><a href="\(visit.link("password"))">\
            \(visit(PasswordPage.title))</a></p></section></div></div>
            """
        return .page(title: visit(Self.title), content)
    }

    private func section(_ title: Labels, _ entries: [(name: Labels, text: Labels)], _ visit: Visit) -> HTML {
        let rows: [HTML] = entries.map { entry in
            """
            <div class="row"><dt class="name">\(visit(entry.name))</dt>\
            <dd class="answer">\(visit(entry.text))</dd></div>
            """
        }
        return "<section><h2>\(visit(title))</h2><dl class=\"read\">\(rows)</dl></section>"
    }

    private static let rules = Labels(
        en: "All rules with their codes", kk: "Барлық қағидалар және олардың кодтары", ru: "Все правила с кодами")

    private static let casesTitle = Labels(
        en: "What to do when…", kk: "Мынадай жағдайда не істеу керек", ru: "Что делать, если…")
    private static let cases: [(name: Labels, text: Labels)] = [
        (
            Labels(en: "The node is offline", kk: "Байланыс жоқ болса", ru: "Нет связи"),
            Labels(
                en: """
                    Keep registering. A document is safe as soon as you see its number. It is sent automatically \
                    later.
                    """,
                kk: "Тіркей беріңіз. Нөмірі көрінген құжат сенімді сақталған. Ол кейін өзі жіберіледі.",
                ru: "Продолжайте регистрировать. Документ сохранён, как только виден его номер. Позже он уйдёт сам.")
        ),
        (
            Labels(en: "The session has ended", kk: "Сеанс аяқталса", ru: "Сеанс завершился"),
            Labels(
                en: "Send the form as usual, then sign in. What you typed is kept, and the form is sent then.",
                kk:
                    "Нысанды әдеттегідей жіберіп, кіріңіз. Терген деректеріңіз сақталады, нысан сонда жіберіледі.",
                ru: "Отправьте форму как обычно, затем войдите. Введённое сохранится, и форма уйдёт после входа.")
        ),
        (
            Labels(en: "You sent a card twice", kk: "Карточка екі рет жіберілсе", ru: "Карточка отправлена дважды"),
            Labels(
                en: "No duplicate is created: the second time you see the same number.",
                kk: "Қауіп жоқ: екінші рет сол нөмірдің өзі көрсетіледі.",
                ru: "Ничего страшного: во второй раз вы увидите тот же номер.")
        ),
        (
            Labels(
                en: "A person has no IIN, or a date is unknown", kk: "Адамның ЖСН-і жоқ не күні белгісіз болса",
                ru: "У лица нет ИИН или дата неизвестна"),
            Labels(
                en: """
                    Choose the reason next to the IIN (individual identification number), or tick “not known” next to \
                    the date.
                    """,
                kk: "ЖСН жанынан себебін таңдаңыз немесе күннің жанындағы «белгісіз» белгісін қойыңыз.",
                ru: "Выберите причину рядом с ИИН или отметьте «неизвестно» рядом с датой.")
        ),
        (
            Labels(
                en: "A rule is wrong for your case", kk: "Қағида сіздің жағдайыңызға сай келмесе",
                ru: "Правило не подходит"
            ),
            Labels(
                en: """
                    Each validation message has a code. Open its rule in the list below, and report the code to the \
                    centre.
                    """,
                kk: "Әр ескертпенің коды бар. Қағиданы коды бойынша ашып, сол кодты орталыққа жазыңыз.",
                ru: "У каждого замечания есть код. Откройте правило по коду и сообщите код в центр.")
        ),
    ]

    private static let wordsTitle = Labels(en: "Glossary", kk: "Терминдер", ru: "Слова")
    private static let words: [(name: Labels, text: Labels)] = [
        (
            Labels(en: "Number with -P", kk: "-P белгісі бар нөмір", ru: "Номер с -P"),
            Labels(
                en: """
                    A provisional number, assigned immediately. The centre adds a confirmed one later. Both find the \
                    record.
                    """,
                kk: "Осы жерде бірден беріледі. Орталық кейін өз нөмірін қосады. Жазбаны екеуімен де табуға болады.",
                ru: "Выдаётся здесь сразу. Центр позже добавит свой номер. Запись находится по обоим.")
        ),
        (
            Labels(en: "Discrepancy", kk: "Сәйкессіздік", ru: "Расхождение"),
            Labels(
                en: "Two offices entered conflicting values in one field. An officer must choose one of them.",
                kk: "Екі орган бір өріске әртүрлі мән жазған. Біреуін таңдау керек.",
                ru: "Два органа записали в одно поле разные значения. Нужно выбрать одно.")
        ),
        (
            Labels(en: "Basis and purpose", kk: "Негіз және мақсат", ru: "Основание и цель"),
            Labels(
                en: "Your reasons for viewing personal data. The audit log records both with your name.",
                kk: "Дербес деректерді не үшін қарайтыныңыз. Журнал екеуін де атыңызбен бірге сақтайды.",
                ru: "Зачем вы смотрите персональные данные. Журнал хранит их вместе с вашим именем.")
        ),
    ]

    private static let keysTitle = Labels(en: "Keyboard shortcuts", kk: "Пернелер", ru: "Клавиши")
    private static let keys: [(name: Labels, text: Labels)] = [
        (
            Labels(en: "Tab, Shift + Tab", kk: "Tab, Shift + Tab", ru: "Tab, Shift + Tab"),
            Labels(
                en: "next field, previous field", kk: "келесі өріс, алдыңғы өріс", ru: "следующее поле, предыдущее поле"
            )
        ),
        (
            Labels(en: "Ctrl + Enter", kk: "Ctrl + Enter", ru: "Ctrl + Enter"),
            Labels(
                en: "registers the card from any field", kk: "карточканы кез келген өрістен тіркейді",
                ru: "регистрирует карточку из любого поля")
        ),
        (
            Labels(en: "Ctrl + P", kk: "Ctrl + P", ru: "Ctrl + P"),
            Labels(en: "prints the page", kk: "бетті басып шығарады", ru: "печатает страницу")
        ),
    ]
}
