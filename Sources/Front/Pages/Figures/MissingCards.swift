import Contract
import Law
import Reports

/// Senders that owe cards for a finished month: neither a card nor a zero report has arrived.
struct MissingCards: Page {
    let path = "missing"
    let operations = [Contract.Operation.listMissing, .runReport]
    let menu: MenuEntry? = MenuEntry(
        Labels(en: "Missing cards", kk: "Түспеген карточкалар", ru: "Недостающие карточки"), place: 330)

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let choice = MonthChoice(visit, path: path, newest: 1)
        let period = choice.period
        let missing: [MissingAnswer] = try await visit.node.list(.listMissing, query: ["period": period.text])
        let title = visit(Labels(en: "Missing cards", kk: "Түспеген карточкалар", ru: "Недостающие карточки"))
        let content =
            missing.isEmpty ? try await Self.nothing(in: period, visit) : Self.table(missing, period, visit)
        let head: HTML = "<div class=\"head\"><h1>\(title)</h1><p class=\"note\">\(visit(Self.meaning))</p></div>"
        return .page(
            title: title, "<div class=\"wide\">\(head)\(choice.form)<div class=\"panel\">\(content)</div></div>")
    }

    /// Returns a row for each sender with the names of its missing cards. The sender that owes most is first.
    private static func table(_ missing: [MissingAnswer], _ period: ReportPeriod, _ visit: Visit) -> HTML {
        let edition = visit.catalogue.edition(on: period.lastDay)
        let bySender = Dictionary(grouping: missing, by: \.sender)
        let senders = bySender.sorted { ($1.value.count, $0.key) < ($0.value.count, $1.key) }
        let rows: [HTML] = senders.map { sender, cards in
            let names: [HTML] = cards.map { card in
                let name = edition.kind(card.kind)?.labels[visit.language].capitalizedFirst ?? ""
                return "<li><b>\(card.kind)</b> \(name)</li>"
            }
            let head: HTML =
                "<th scope=\"row\">\(cards.first?.name ?? sender)<br><span class=\"hint\">\(sender)</span></th>"
            return "<tr>\(head)<td><ul class=\"plain\">\(names)</ul></td></tr>"
        }
        let columns = [visit(sender), visit(Self.cards)]
        let caption = visit.period(period) + ": " + visit.number(missing.count)
        return FigureTable(caption: caption, columns: columns, rows: rows, hasWords: true).html
    }

    /// Says why the list is empty: either all expected cards have arrived, or no card was expected.
    private static func nothing(in period: ReportPeriod, _ visit: Visit) async throws(ProblemAnswer) -> HTML {
        guard try await isAnyCardOwed(in: period, visit) else {
            return "<p>\(visit(nothingOwed))</p>"
        }
        let words = Labels(
            en: "Every sender has submitted its cards or a zero report for this period.",
            kk: "Осы кезең бойынша барлық жіберушілер карточкаларын не нөлдік есебін тапсырған.",
            ru: "За этот период все отправители сдали карточки или нулевой отчёт.")
        return "<p>\(visit(words))</p>"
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

    private static let nothingOwed = Labels(
        en: """
            No registered sender owed a card for this period, so nothing was compared. A supervisor registers what a \
            sender owes.
            """,
        kk: """
            Бұл кезеңде тіркелген жіберушілердің ешқайсысы карточка тапсыруға міндетті болмаған, сондықтан ештеңе \
            салыстырылмады. Жіберушінің міндетін бақылаушы тіркейді.
            """,
        ru: """
            За этот период ни один зарегистрированный отправитель не должен был сдавать карточки, поэтому сравнивать \
            нечего. Обязанности отправителя регистрирует контролёр.
            """)
    private static let meaning = Labels(
        en: "Senders that have submitted neither the expected cards nor a zero report.",
        kk: "Күтілетін карточкаларды да, нөлдік есепті де тапсырмаған жіберушілер.",
        ru: "Отправители, которые не сдали ни ожидаемых карточек, ни нулевого отчёта.")
    private static let sender = Labels(en: "Sender", kk: "Жіберуші", ru: "Отправитель")
    private static let cards = Labels(en: "Cards", kk: "Карточкалар", ru: "Карточки")
}
