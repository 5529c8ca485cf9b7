import Contract
import Law
import Reports

/// Senders of a period on the page of due dates: the cards that each one submitted, those that came late, and those
/// that are missing. Each role sees the columns of its rights. Late cards need no work, so they are no open findings.
struct Punctuality {
    private let visit: Visit
    private let period: ReportPeriod
    /// Nil if the role may not count the cards of senders.
    private var counts: [PunctualityAnswer]?
    /// Nil if the role may not see what is owed, or if the period is not over.
    private var missing: [MissingAnswer]?

    static let anchor = "senders"
    static let address = "due#" + anchor

    /// Returns the section of the page. Officers who see missing cards begin with the last finished month.
    static func section(_ visit: Visit) async throws(ProblemAnswer) -> HTML {
        let seesMissing = visit.may(.listMissing)
        let choice = MonthChoice(visit, path: address, usual: seesMissing ? 1 : 0)
        var senders = Punctuality(visit: visit, period: choice.period)
        let query = ["period": choice.period.text]
        if visit.may(.listPunctuality) { senders.counts = try await visit.node.list(.listPunctuality, query: query) }
        var note = seesMissing ? visit(notOver) : ""
        if seesMissing, choice.period.lastDay < visit.today {
            let missing: [MissingAnswer] = try await visit.node.list(.listMissing, query: query)
            senders.missing = missing
            note = visit(meaning)
            if missing.isEmpty {
                note = visit(try await isAnyCardOwed(in: choice.period, visit) ? allCame : nothingOwed)
            }
        }
        return """
            <section class="panel" id="\(anchor)"><h2>\(visit(heading))</h2>\(choice.form)\
            \("<p>\(note)</p>", if: !note.isEmpty)\(senders.table)</section>
            """
    }

    private var table: HTML {
        let league = SenderRanking(counts ?? [], missing: missing ?? [])
        guard !league.lines.isEmpty else { return "\("<p>\(visit(Self.none))</p>", if: counts != nil)" }
        let names =
            [CommonWords.sender] + (counts == nil ? [] : [Self.cards, Self.late, Self.refused, Self.inTime])
            + (missing == nil ? [] : [Self.missingName])
        let rows = league.lines.map(row)
        let table = FigureTable(caption: visit.period(period), columns: names.map { visit($0) }, rows: rows).html
        guard counts != nil else { return table }
        let late = visit.link(ClerkWords.path("findings", ["code": Edition.lateCode]))
        return """
            \(table)<p class="note">\(visit(Self.order)) \(visit(Self.ofPrograms))</p>\
            <p class="note"><a href="\(late)">\(visit(Self.list))</a></p>
            """
    }

    private func row(_ line: SenderRanking.Line) -> HTML {
        let words = ClerkWords(visit)
        let name = line.name.isEmpty ? words.sender(line.sender) : line.name + " (" + line.sender + ")"
        let findings: HTML = "<a href=\"\(visit.link(ClerkWords.path("findings", ["body": line.sender])))\">\(name)</a>"
        let places = line.territories.map { words.territory($0) }.joined(separator: ", ")
        let sample = visit.link(ClerkWords.path(SampleOfCards.address, ["sender": line.sender, "period": period.text]))
        let draw: HTML = "<br><a href=\"\(sample)\">\(visit(SampleOfCards.title))</a>"
        let sender: HTML = """
            <th scope="row" class="long">\(visit.may(.listFindings) ? findings : "\(name)")\
            \("<br><span class=\"hint\">\(places)</span>", if: !places.isEmpty)\
            \(draw, if: visit.may(.sampleRecords) && line.cards > 0)</th>
            """
        let numbers: [HTML] = [line.cards, line.late, line.refused].map { "<td>\(words.count($0))</td>" }
        let counted: HTML = "\(numbers)<td>\(words.count(line.inTime))\u{A0}%</td>"
        let edition = visit.catalogue.edition(on: period.lastDay)
        let kinds: [HTML] = (missing ?? []).filter { $0.sender == line.sender }.map { card in
            "<li><b>\(card.kind)</b> \(edition.kind(card.kind).map { visit($0.labels).capitalizedFirst } ?? "")</li>"
        }
        let owed: HTML = kinds.isEmpty ? "–" : "<ul class=\"plain\">\(kinds)</ul>"
        return "<tr>\(sender)\(counted, if: counts != nil)\("<td>\(owed)</td>", if: missing != nil)</tr>"
    }

    /// Returns true if a sender owed a card. The share of owed cards that have arrived has no value otherwise.
    private static func isAnyCardOwed(
        in period: ReportPeriod, _ visit: Visit
    ) async throws(ProblemAnswer) -> Bool {
        for form in visit.catalogue.edition(on: period.lastDay).forms {
            for indicator in form.indicators where indicator.sources.contains(where: { $0.measure == .shareHandedIn }) {
                let query = ["period": period.text, "indicator": indicator.code, "language": visit.language.rawValue]
                let share: ReportRunAnswer = try await visit.node.ask(
                    .runReport, names: ["form": form.key], query: query)
                return share.figures.contains { $0.value != .null }
            }
        }
        return true
    }

    static let title = Labels(en: "Timeliness", kk: "Уақтылы тапсыру", ru: "Своевременность")
    static let heading = Labels(
        en: "Late and missing cards", kk: "Кеш түскен және түспеген карточкалар",
        ru: "Опоздавшие и недостающие карточки")
    private static let meaning = Labels(
        en: "Some senders have submitted neither the expected cards nor a zero report.",
        kk: "Кейбір жіберушілер күтілетін карточкаларды да, нөлдік есепті де тапсырмаған.",
        ru: "Некоторые отправители не сдали ни ожидаемых карточек, ни нулевого отчёта.")
    private static let allCame = Labels(
        en: "Every sender has submitted its cards or a zero report for this period.",
        kk: "Осы кезең бойынша барлық жіберушілер карточкаларын не нөлдік есебін тапсырған.",
        ru: "За этот период все отправители сдали карточки или нулевой отчёт.")
    private static let notOver = Labels(
        en: "The period is not over, so no card is missing yet.",
        kk: "Кезең аяқталған жоқ, сондықтан түспеген карточкалар әлі саналмайды.",
        ru: "Период не закончился, поэтому недостающих карточек пока нет.")
    private static let nothingOwed = Labels(
        en: """
            No cards were due from any registered sender in this period, so nothing was compared. A supervisor sets \
            which cards each sender must submit.
            """,
        kk: """
            Бұл кезеңде тіркелген жіберушілердің ешқайсысы карточка тапсыруға міндетті болмаған, сондықтан ештеңе \
            салыстырылмады. Жіберушінің міндетін бақылаушы тіркейді.
            """,
        ru: """
            За этот период ни один зарегистрированный отправитель не должен был сдавать карточки, поэтому сравнивать \
            нечего. Обязанности отправителя регистрирует контролёр.
            """)
    private static let none = Labels(
        en: "No cards were received in this period.", kk: "Бұл кезеңде карточка түспеген.",
        ru: "За этот период карточек не поступило.")
    private static let cards = Labels(en: "Cards", kk: "Карточкалар", ru: "Карточек")
    private static let late = Labels(en: "Late", kk: "Кеш түскені", ru: "С опозданием")
    private static let refused = Labels(en: "Rejected", kk: "Қабылданбағаны", ru: "Отклонено")
    private static let ofPrograms = Labels(
        en: "Rejected cards are counted only if the sender's own API client submitted them.",
        kk: "Қабылданбағандар — жіберушінің өз бағдарламасы тапсырған карточкалар.",
        ru: "Отклонённые карточки – те, что сдала программа самого отправителя.")
    private static let missingName = Labels(en: "Not submitted", kk: "Тапсырылмағаны", ru: "Не сдано")
    private static let inTime = Labels(en: "On time", kk: "Мерзімінде", ru: "В срок")
    private static let order = Labels(
        en: "Senders with the lowest on-time share come first. Missing cards count as not on time.",
        kk: "Мерзімінде түскен үлесі ең төмен орган бірінші тұр. Тапсырылмаған карточкалар кеш түскен саналады.",
        ru: "Первым стоит отправитель с наименьшей долей в срок. Несданные обязательные карточки считаются опоздавшими."
    )
    private static let list = Labels(
        en: "Show all late cards", kk: "Кеш түскен барлық карточканы көрсету", ru: "Показать все опоздавшие карточки")
}
