import Law
import Reports

/// Public page that says where the figures come from and what is rounded.
enum AboutOpenFigures {
    static let title = Labels(
        en: "About these figures", kk: "Бұл сандар туралы", ru: "Об этих цифрах")

    static func content(_ visit: Visit) -> HTML {
        let parts: [HTML] = [source, standing, offences, periods, rule, limit, places, files, revisions].map {
            head, text in
            "<section class=\"panel after-table\"><h2>\(visit(head))</h2><p>\(visit(text))</p></section>"
        }
        return "<div class=\"wide\"><div class=\"head\"><h1>\(visit(title))</h1></div>\(parts)</div>"
    }

    private static let source = (
        Labels(en: "Where they come from", kk: "Сандар қайдан алынған", ru: "Откуда они"),
        Labels(
            en: """
                State agencies register each case on a card. A report counts the cards of its period. An order \
                publishes the report: its number and date are shown above the figures.
                """,
            kk: """
                Мемлекеттік органдар әр істі карточкамен тіркейді. Нысан өз кезеңінің карточкаларын санайды және акт \
                негізінде жарияланады. Актінің нөмірі мен күні сандардың үстінде көрсетілген.
                """,
            ru: """
                Государственные органы регистрируют каждый случай карточкой. Форма считает карточки своего периода и \
                размещается по акту, номер и дата которого указаны над цифрами.
                """)
    )
    private static let standing = (
        Labels(en: "What they are", kk: "Бұл қандай сандар", ru: "Что это за цифры"),
        Labels(
            en: """
                Each page says what its form is: official tables of an act, or Esep's own indicators. For an official \
                form, this site shows Esep's summary indicators, counted by the same rules, and not the tables.
                """,
            kk: """
                Әр бетте оның нысаны қандай екені жазылған: актінің ресми кестелері не жүйенің өз көрсеткіштері. Ресми \
                нысан бойынша бұл сайтта кестелердің өзі емес, жүйенің сол ережелермен есептелген жиынтық \
                көрсеткіштері берілген.
                """,
            ru: """
                На каждой странице сказано, чем является её форма: официальными таблицами акта или собственными \
                показателями системы. По официальной форме на этом сайте даны не сами таблицы, а сводные показатели \
                системы, посчитанные по тем же правилам.
                """)
    )
    private static let offences = (
        Labels(en: "Registered offences", kk: "Тіркелген құқық бұзушылықтар", ru: "Зарегистрированные правонарушения"),
        Labels(
            en: """
                An offence is removed from the count if its case ends on rehabilitating grounds, or a court finds that \
                it did not happen. Duplicates do not count. Each offence counts under its gravest article, and \
                attempted murder is not murder. Periods that are marked as filed under former rules count every \
                registration, so their figures are higher.
                """,
            kk: """
                Іс ақтайтын негіздер бойынша тоқтатылса не сот оқиғаның болмағанын анықтаса, құқық бұзушылық есептен \
                шығарылады. Телнұсқалар саналмайды. Әр құқық бұзушылық ең ауыр бабы бойынша саналады, ал кісі өлтіруге \
                оқталу кісі өлтіруге кірмейді. Бұрынғы ережелермен орналастырылған деп белгіленген кезеңдерде әр \
                тіркеу саналған, сондықтан олардың сандары жоғары.
                """,
            ru: """
                Правонарушение снимается с учёта, если дело прекращено по реабилитирующим основаниям или суд \
                установил, что события не было. Дубликаты не считаются. Каждое правонарушение считается по самой \
                тяжкой статье, а покушение на убийство не входит в убийства. В периодах с пометкой о прежних правилах \
                посчитана каждая регистрация, поэтому их цифры выше.
                """)
    )
    private static let periods = (
        Labels(en: "Periods", kk: "Кезеңдер", ru: "Периоды"),
        Labels(
            en: """
                Most periods are cumulative from 1 January. Do not add or subtract periods of offences: a later \
                decision can remove an offence of an earlier month. A sum of money or a mean stays empty if the last \
                month or quarter has fewer than 5 cases.
                """,
            kk: """
                Кезеңдердің көбі 1 қаңтардан бастап өспелі қорытындымен саналады. Құқық бұзушылықтар бойынша \
                кезеңдерді қоспаңыз және азайтпаңыз: кейінгі шешім бұрынғы айдың құқық бұзушылығын есептен шығаруы \
                мүмкін. Соңғы айда не тоқсанда 5-тен аз іс болса, сома мен орташа мән көрсетілмейді.
                """,
            ru: """
                Большинство периодов считается нарастающим итогом с 1 января. Не складывайте и не вычитайте периоды по \
                правонарушениям: позднее решение может снять с учёта правонарушение прежнего месяца. Суммы и средние \
                не указываются, если в последнем месяце или квартале меньше 5 дел.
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
                times to one value. All sums are rounded, so a total gives only a range for an empty one.
                """,
            kk: """
                Бірде-бір сан жасырылмаған, іске қатысы бар адамдар аталмайды. Бірақ өңірдегі сирек құқық бұзушылықты \
                білетін оқырман оны мұнда 1 деген сан ретінде таба алады. Дөңгелектеу адамдар санын құпия етпейді, тек \
                шамамен көрсетеді: көп кестені, түзетулерді не істер санын салыстырып, оны нақтылауға, кейде дәл \
                табуға болады. Барлық сома дөңгелектенген, сондықтан жиыннан көрсетілмеген соманың тек аралығы \
                шығады.
                """,
            ru: """
                Ни одно число не скрыто, участники дел не названы. Но читатель, который знает о редком правонарушении \
                в регионе, найдёт его здесь как 1. Округление делает число лиц неточным, но не тайным: сравнивая \
                много таблиц, пересмотры или число дел, его можно уточнить, иногда до одного значения. Все суммы \
                округлены, поэтому итог даёт для неуказанной суммы лишь диапазон.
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
