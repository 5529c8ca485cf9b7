import Law
import Reports

/// Public page that says where the figures come from and what is hidden.
enum AboutOpenFigures {
    static let title = Labels(
        en: "About these figures", kk: "Бұл сандар туралы", ru: "Об этих цифрах")

    static func content(_ visit: Visit, _ counts: OpenCounts) -> HTML {
        let parts: [HTML] = [source, hidden, extent(visit, counts), files, revisions].map { head, text in
            "<section class=\"panel after-table\"><h2>\(visit(head))</h2><p>\(visit(text))</p></section>"
        }
        return "<div class=\"wide\"><div class=\"head\"><h1>\(visit(title))</h1></div>\(parts)</div>"
    }

    private static let source = (
        Labels(en: "Where they come from", kk: "Сандар қайдан алынған", ru: "Откуда они"),
        Labels(
            en: """
                State bodies register each case with a card. A form counts the cards of its period. It becomes \
                official by an act: the number and date are above the figures.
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
    static let hidden = (
        Labels(en: "What is hidden", kk: "Не жасырылған", ru: "Что скрыто"),
        Labels(
            en: """
                Numbers from 1 to 4 are hidden to protect people. Further numbers are hidden if a small one could be \
                worked out from them. A dot (·) stands in their place. In the files, the value is empty.
                """,
            kk: """
                Адамдарды қорғау үшін 1-ден 4-ке дейінгі сандар және оларды есептеп шығаруға болатын басқа сандар \
                жасырылған. Олардың орнында нүкте (·) тұр. Файлдарда мұндай мән бос қалдырылған.
                """,
            ru: """
                Чтобы защитить людей, скрыты числа от 1 до 4 и другие числа, по которым их можно вычислить. Вместо них \
                стоит точка (·). В файлах такое значение пустое.
                """)
    )

    private static func extent(_ visit: Visit, _ counts: OpenCounts) -> (Labels, Labels) {
        let (all, hidden, _) = counts.extent
        let tenths = all > 0 ? (hidden * 2_000 + all) / (2 * all) : 0
        let share = visit.amount(Amount(Int64(tenths), scale: 1)) + "\u{A0}%"
        let (some, whole) = (visit.number(hidden), visit.number(all))
        return (
            Labels(en: "How much is hidden", kk: "Қанша сан жасырылған", ru: "Сколько скрыто"),
            Labels(
                en: "Hidden: \(some) of \(whole) numbers (\(share)).",
                kk: "Жасырылғаны: \(whole) санның ішінде \(some) (\(share)).",
                ru: "Скрыто чисел: \(some) из \(whole) (\(share)).")
        )
    }

    private static let files = (
        Labels(en: "Files", kk: "Файлдар", ru: "Файлы"),
        Labels(
            en: """
                Each page has its figures as files for spreadsheets, statistical programs and maps. Their addresses \
                stay the same.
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
                Figures change only by a new act. The page then shows the old and the new numbers, the date and the \
                reason. If the total changes by fewer than 5, the page has no breakdowns: beside the earlier page, \
                they would tell what these cases are.
                """,
            kk: """
                Сандар тек жаңа акт бойынша өзгереді. Ондайда бетте бұрынғы және жаңа сандар, күні мен себебі \
                көрсетіледі. Егер жалпы сан 5-тен аз өзгерсе, бетте бөліністер болмайды: бұрынғы бетпен \
                салыстырғанда олар осы істердің қандай екенін айтып қояр еді.
                """,
            ru: """
                Цифры меняются только по новому акту. Тогда на странице указаны прежние и новые числа, дата и причина. \
                Если общее число изменилось менее чем на 5, разрезов на странице нет: вместе с прежней страницей они \
                показали бы, какие это случаи.
                """)
    )
}
