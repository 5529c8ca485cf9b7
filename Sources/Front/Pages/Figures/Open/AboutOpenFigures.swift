import Law
import Reports

/// Public page that says where the figures come from and what is rounded.
enum AboutOpenFigures {
    static let title = Labels(
        en: "About these figures", kk: "Бұл сандар туралы", ru: "Об этих цифрах")

    static func content(_ visit: Visit) -> HTML {
        let parts: [HTML] = [source, rule, limit, places, files, revisions].map { head, text in
            "<section class=\"panel after-table\"><h2>\(visit(head))</h2><p>\(visit(text))</p></section>"
        }
        return "<div class=\"wide\"><div class=\"head\"><h1>\(visit(title))</h1></div>\(parts)</div>"
    }

    private static let source = (
        Labels(en: "Where they come from", kk: "Сандар қайдан алынған", ru: "Откуда они"),
        Labels(
            en: """
                State agencies register each case on a card. A report counts the cards of its period. An order makes \
                the report official: its number and date are shown above the figures.
                """,
            kk: """
                Мемлекеттік органдар әр істі карточкамен тіркейді. Нысан өз кезеңінің карточкаларын санайды және акт \
                негізінде ресми болады. Актінің нөмірі мен күні сандардың үстінде көрсетілген.
                """,
            ru: """
                Государственные органы регистрируют каждый случай карточкой. Форма считает карточки своего периода и \
                становится официальной по акту, номер и дата которого указаны над цифрами.
                """)
    )
    private static let rule = (
        Labels(
            en: "What is exact, and what is rounded", kk: "Не дәл, не дөңгелектенген", ru: "Что точно и что округлено"),
        PublicRule.words
    )
    private static let limit = (
        Labels(en: "The limit of this rule", kk: "Бұл ереженің шегі", ru: "Предел этого правила"),
        Labels(
            en: """
                No count is hidden, and no page names anybody in a case. But a reader who knows of a rare offence in a \
                region can find it here as a 1. Rounding makes a count of persons uncertain, but does not make it \
                secret: a reader who compares many tables, revisions or the counts of cases can narrow it down, at \
                times to one value. An empty sum can follow from a total and its other parts.
                """,
            kk: """
                Бірде-бір сан жасырылмаған, іске қатысы бар адамдар аталмайды. Бірақ өңірдегі сирек құқық бұзушылықты \
                білетін оқырман оны мұнда 1 деген сан ретінде таба алады. Дөңгелектеу адамдар санын құпия етпейді, тек \
                шамамен көрсетеді: көп кестені, түзетулерді не істер санын салыстырып, оны нақтылауға, кейде дәл \
                табуға болады. Көрсетілмеген сома жиын мен қалған бөліктерден шығуы мүмкін.
                """,
            ru: """
                Ни одно число не скрыто, участники дел не названы. Но читатель, который знает о редком правонарушении \
                в регионе, найдёт его здесь как 1. Округление делает число лиц неточным, но не тайным: сравнивая \
                много таблиц, пересмотры или число дел, его можно уточнить, иногда до одного значения. Неуказанную \
                сумму бывает можно вычислить по итогу и остальным частям.
                """)
    )
    private static let places = (Labels(en: "Maps", kk: "Карталар", ru: "Карты"), SettlementBands.words)

    private static let files = (
        Labels(en: "Files", kk: "Файлдар", ru: "Файлы"),
        Labels(
            en: """
                Each page offers its data as files for spreadsheets, statistical software and maps. Their URLs are \
                permanent.
                """,
            kk: """
                Әр беттің сандары электрондық кестелерге, статистикалық бағдарламаларға және карталарға арналған \
                файлдарда бар. Олардың мекенжайлары өзгермейді.
                """,
            ru: """
                Цифры каждой страницы есть в файлах для электронных таблиц, статистических программ и карт. Их адреса \
                не меняются.
                """)
    )
    private static let revisions = (
        Labels(en: "Revisions", kk: "Түзетулер", ru: "Пересмотры"),
        Labels(
            en: """
                Figures change only by a new order. The page then shows the old and new values, the date and the \
                reason.
                """,
            kk: """
                Сандар тек жаңа акт бойынша өзгереді. Ондайда бетте бұрынғы және жаңа сандар, күні мен себебі \
                көрсетіледі.
                """,
            ru: """
                Цифры меняются только по новому акту. Тогда на странице указаны прежние и новые числа, дата и причина.
                """)
    )
}
