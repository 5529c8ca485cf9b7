import Contract
import Law
import Pages
import Terminal

/// Words in tables in three languages: column titles, states and acts. Programs get only the English words.
extension Language {
    /// Returns a table with column titles in this language.
    func table(_ columns: Table.Column...) -> Table {
        Table(
            columns.map { column in
                var column = column
                column.title = word(column.title)
                return column
            })
    }

    /// Returns the translation of an English word, and any other text unchanged. `sentence` translates whole sentences.
    func word(_ english: String) -> String {
        switch self {
        case .en: english
        case .kk: Self.words[english]?.kk ?? english
        case .ru: Self.words[english]?.ru ?? english
        }
    }

    /// Returns the translation of a sentence, or the English text if there is none.
    func sentence(_ sentence: Sentence) -> String { translation(of: sentence) ?? sentence.text }

    private static let words: [String: (kk: String, ru: String)] = [
        // Column titles.
        "about": ("мәні", "о чём"), "register type": ("есеп", "учёт"), "act": ("әрекет", "действие"),
        "accounted on": ("есепке алынған күні", "день учёта"), "basis": ("негіздеме", "основание"),
        "body": ("орган", "орган"), "by": ("кім", "кем"), "case": ("іс", "дело"), "choice": ("таңдау", "выбор"),
        "source": ("дереккөз", "источник"), "code": ("код", "код"), "codes": ("кодтар", "кодов"),
        "list": ("тізім", "список"),
        "day": ("күні", "день"), "days": ("күн", "дней"), "document": ("құжат", "документ"),
        "field": ("өріс", "поле"), "hidden": ("жасырылған", "скрыто"), "law": ("заң", "закон"),
        "node": ("торап", "узел"), "frontier": ("соңғы жазбасы", "последняя запись"),
        "backlog": ("кезекте", "в очереди"), "last contact": ("соңғы байланыс", "последняя связь"),
        "proceeding": ("іс жүргізу", "производство"), "standing": ("есепке алынуы", "учёт"),
        "term": ("мерзімі", "срок"), "until": ("соңғы күні", "последний день"), "finding": ("ескертпе", "замечание"),
        "kind": ("түрі", "вид"),
        "message": ("хабар", "сообщение"), "name": ("атауы", "название"),
        "number": ("нөмірі", "номер"),
        "numbers before": ("бұрынғы нөмірлері", "прежние номера"),
        "INCOMPLETE": ("ТОЛЫҚ ЕМЕС", "НЕПОЛНО"),
        "encrypted data cannot be read: see esep node status": (
            "шифрланған деректер оқылмайды: esep node status қараңыз",
            "зашифрованные данные не читаются: см. esep node status"
        ),
        "other persons, not shown": ("көрсетілмеген басқа адамдар", "другие лица, не показаны"),
        "same number": ("нөмірі бірдей жазбалар", "записи с тем же номером"),
        "provisional": ("уақытша нөмірі", "временный номер"), "raised": ("туындады", "возникло"),
        "reason": ("себебі", "причина"), "record": ("жазба", "запись"), "remedy": ("не істеу керек", "что сделать"),
        "sender": ("жіберуші", "отправитель"), "state": ("күйі", "состояние"),
        "state before": ("бұрынғы күйі", "прежнее состояние"), "state now": ("қазіргі күйі", "новое состояние"),
        "subject": ("субъект", "субъект"),
        "territory": ("аумақ", "территория"), "value": ("мәні", "значение"), "wrote": ("жазды", "записано"),
        LocalTime.at: ("уақыты (UTC+5)", "время (UTC+5)"),
        LocalTime.registered: ("тіркелді (UTC+5)", "зарегистрировано (UTC+5)"),
        // States.
        "accounted": ("есепке алынған", "учтена"), "cancelled": ("күші жойылған", "отменена"),
        "error": ("қате", "ошибка"), "open": ("ашық", "открыто"), "registered": ("тіркелген", "зарегистрирована"),
        "late": ("кешіккен", "просрочено"), "soon": ("жақында", "скоро"),
        "forked": ("екі қадам қатар", "два шага сразу"),
        "counted": ("есепке алынған", "учтён"), "out-of-order": ("есепке алынбаған", "не учтён"),
        "outdated": ("ескірген", "устарел"),
        "shown": ("көрсетілген", "показано"), "warning": ("ескерту", "предупреждение"),
        "withdrawn": ("алынып тасталған", "снято"), "noted": ("белгіленген", "отмечено"),
        "held": ("тоқтатыла тұр", "приостановлено"),
        // Acts.
        "cancel": ("жою", "отмена"), "correct": ("түзету", "исправление"), "register": ("тіркеу", "регистрация"),
        // Amounts of an account entry.
        "due": ("берешек", "причитается"), "paid": ("төленді", "уплачено"), "left": ("қалды", "осталось"),
        // Notes.
        "Reasons to refuse": ("Бас тарту негіздері", "Основания для отказа"),
        "Possible steps": ("Мүмкін қадамдар", "Возможные шаги"), ", at the centre": (", орталықта", ", в центре"),
        ", with a second officer": (", екінші қызметкермен", ", со вторым сотрудником"),
        "a card disagrees: compare the documents": (
            "карточка қайшы келеді: құжаттарды салыстырыңыз", "карточка противоречит: сверьте документы"
        ),
        "More persons have this name than are shown. Search again with the date of birth or the IIN.": (
            "Бұл аты-жөні бар адамдар көрсетілгеннен көп. Туған күнін немесе ЖСН қосып, қайта іздеңіз.",
            "Лиц с таким именем больше, чем показано. Повторите поиск с датой рождения или ИИН."
        ),
        "An officer decides with `esep person link` or `unlink`.": (
            "Қызметкер `esep person link` немесе `unlink` арқылы шешеді.",
            "Решает сотрудник: `esep person link` или `unlink`."
        ),
        "found by another spelling of the name, or without a birth date: compare the papers": (
            "аттың басқа жазылуымен немесе туған күнінсіз табылды: құжаттармен салыстырыңыз",
            "найдено по другому написанию имени или без даты рождения: сверьте с документами"
        ),
    ]
}
