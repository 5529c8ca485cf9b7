import Contract
import Law
import Reports

/// League of senders for a period: the cards that each one submitted, and those that came late. They need no work, so
/// they are no open findings. Officers of the centre also see how many owed cards are missing.
struct Punctuality: Page {
    let path = Self.address
    let operations = [Contract.Operation.listPunctuality]

    static let address = "punctuality"

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let choice = MonthChoice(visit, path: path, newest: 0, hasLonger: true)
        let period = choice.period
        let lines: [PunctualityAnswer] = try await visit.node.list(.listPunctuality, query: ["period": period.text])
        var missing: [MissingAnswer]?
        if period.lastDay < visit.today, visit.may(.listMissing) {
            let owed: [MissingAnswer] = try await visit.node.list(.listMissing, query: ["period": period.text])
            missing = owed
        }
        let league = SenderLeague(lines, missing: missing ?? [])
        let none: HTML = "<p>\(visit(Self.none))</p>"
        let table = table(league, withMissing: missing != nil, period, visit)
        let panel: HTML = "<div class=\"panel\">\(league.lines.isEmpty ? none : table)</div>"
        let title = visit(Self.title)
        let head = LookText.head(title, "\(visit(Self.meaning))")
        return .page(title: title, "\(head)<div class=\"wide\">\(choice.form)\(panel)</div>")
    }

    private func table(
        _ league: SenderLeague, withMissing: Bool, _ period: ReportPeriod, _ visit: Visit
    ) -> HTML {
        let words = ClerkWords(visit)
        let rows = league.lines.map { line -> HTML in
            let name = line.name.isEmpty ? words.sender(line.sender) : line.name + " (" + line.sender + ")"
            let places = line.territories.map { words.territory($0) }.joined(separator: ", ")
            let place: HTML = "<br><span class=\"hint\">\(places)</span>"
            let counts: [HTML] = [line.cards, line.late, line.refused].map { "<td>\(words.count($0))</td>" }
            let missing: HTML = "<td>\(words.count(line.missing))</td>"
            let share: HTML = "<td>\(words.count(line.inTime)) %</td>"
            let findings = visit.link(ClerkWords.path("findings", ["body": line.sender]))
            let sample = visit.link(
                ClerkWords.path(SampleOfCards.address, ["sender": line.sender, "period": period.text]))
            let draw: HTML = "<br><a href=\"\(sample)\">\(visit(SampleOfCards.title))</a>"
            let sender: HTML = """
                <th scope="row" class="long"><a href="\(findings)">\(name)</a>\(place)\
                \(draw, if: visit.may(.sampleRecords))</th>
                """
            return "<tr>\(sender)\(counts)\(missing, if: withMissing)\(share)</tr>"
        }
        let late = visit.link(ClerkWords.path("findings", ["code": Edition.lateCode]))
        let order: HTML = "<p class=\"note\">\(visit(Self.order)) \(visit(Self.ofPrograms))</p>"
        let all: HTML = "<p class=\"note\"><a href=\"\(late)\">\(visit(Self.list))</a></p>"
        let names =
            [Self.sender, Self.cards, Self.late, Self.refused] + (withMissing ? [Self.missing] : []) + [Self.inTime]
        let table = FigureTable(caption: visit.period(period), columns: names.map { visit($0) }, rows: rows).html
        return "\(table)\(order)\(all)"
    }

    static let title = Labels(en: "Punctuality", kk: "Уақтылы тапсыру", ru: "Своевременность")
    private static let meaning = Labels(
        en: "How many cards came late. You need not do anything about them.",
        kk: "Қанша карточка мерзімінен кеш түскен. Олар бойынша ештеңе қажет емес.",
        ru: "Сколько карточек поступило позже срока. По ним ничего не требуется.")
    private static let none = Labels(
        en: "No cards came in this period.", kk: "Бұл кезеңде карточка түспеген.",
        ru: "За этот период карточек не поступило.")
    private static let sender = Labels(en: "Sender", kk: "Жіберуші", ru: "Отправитель")
    private static let cards = Labels(en: "Cards", kk: "Карточкалар", ru: "Карточек")
    private static let late = Labels(en: "Late", kk: "Кеш түскені", ru: "С опозданием")
    private static let refused = Labels(en: "Refused", kk: "Қабылданбағаны", ru: "Отклонено")
    private static let ofPrograms = Labels(
        en: "Refused cards are those that the sender's own program handed in.",
        kk: "Қабылданбағандар — жіберушінің өз бағдарламасы тапсырған карточкалар.",
        ru: "Отклонённые карточки – те, что сдала программа самого отправителя.")
    private static let missing = Labels(en: "Not handed in", kk: "Тапсырылмағаны", ru: "Не сдано")
    private static let inTime = Labels(en: "On time", kk: "Мерзімінде", ru: "В срок")
    private static let order = Labels(
        en: "The lowest share on time is first. Owed cards that are missing count as not on time.",
        kk: "Мерзімінде түскен үлесі ең төмен орган бірінші тұр. Тапсырылмаған карточкалар кеш түскен саналады.",
        ru: "Первым стоит отправитель с наименьшей долей в срок. Несданные обязательные карточки считаются опоздавшими."
    )
    private static let list = Labels(
        en: "Show all late cards", kk: "Кеш түскен барлық карточканы көрсету", ru: "Показать все опоздавшие карточки")
}
