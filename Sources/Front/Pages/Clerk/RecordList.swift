import Contract
import Law

/// List of records, newest first, with a search by number, case, kind and day.
struct RecordList: Page {
    let path = "records"
    let operations: [Contract.Operation] = [.listRecords]
    let menu: MenuEntry? = MenuEntry(title, place: 40)

    private static let lines = 50

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let search = RecordSearch(visit, visit.query)
        if let number = search.recordNumber { return .redirect(ClerkWords(visit).address(ofRecord: number)) }
        // The address may come from an old bookmark. It must not stay in the browser's history.
        if search.isForPerson { return .redirect(search.address(withText: false)) }
        return await page(try await records(search), search)
    }

    /// Searches for the submitted text. It comes into an address only if a record has it as a number, because people
    /// also type names and the numbers of persons.
    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        if ReasonsForm(visit: visit).isSubmitted { return ReasonsForm(visit: visit).take() }
        let search = RecordSearch(visit, Dictionary(visit.form.map { ($0.name, $0.text) }) { first, _ in first })
        if let number = search.recordNumber { return .redirect(ClerkWords(visit).address(ofRecord: number)) }
        let found = try await records(search)
        if search.findsPersons, !search.text.isEmpty, !search.isDayWrong, found.records.isEmpty, found.next == nil {
            return await cards(search)
        }
        let isKnown = search.text.isEmpty || (!found.records.isEmpty && !search.isForPerson)
        return isKnown && !search.isDayWrong
            ? .redirect(search.address(after: search.filter["after"])) : await page(found, search)
    }

    /// Searches the territory's cards for a text that is no record's number.
    private func cards(_ search: RecordSearch) async -> PageReply {
        let visit = search.visit
        var content = ReasonsForm(visit: visit).folded(Self.needsReasons, given: nil)
        if let reasons = ReadingReasons.shared.query(for: .searchRecords, visit, purpose: LocalCards.title) {
            do throws(ProblemAnswer) {
                let found: RecordListAnswer = try await visit.node.ask(
                    .searchRecords, query: search.filter.merging(reasons) { $1 }, body: search.request)
                let more = found.next.map(search.continuation) ?? .empty
                content = "<div class=\"panel\">\(LocalCards(found: found, visit: visit).list)\(more)</div>"
            } catch {
                content = "<div class=\"panel\" role=\"alert\">\(Refusal(error, visit).reason)</div>"
            }
        }
        let title = visit(Self.title)
        return .page(title: title, "\(ClerkWords(visit).head(title))<div class=\"wide\">\(search.form)\(content)</div>")
    }

    private func page(_ found: RecordListAnswer, _ search: RecordSearch) async -> PageReply {
        let visit = search.visit
        let words = ClerkWords(visit)
        let cards = await ListedCards(visit, lookingAt: found.records.map { ListedCards.Line($0) })
        let rows = found.records.map { Self.row($0, words, cards) }
        let empty: HTML = "<p>\(visit(search.text.isEmpty ? Self.none : Self.notFound))</p>"
        let table = Self.table(rows, caption: visit(Self.title), words)
        let list = rows.isEmpty ? (found.next == nil ? empty : .empty) : table
        var older = HTML.empty
        if let next = found.next {
            let link: HTML = "<p class=\"note\"><a href=\"\(search.address(after: next))\">\(visit(Self.older))</a></p>"
            older = rows.isEmpty || search.isForPerson ? search.continuation(after: next) : link
        }
        let plates: HTML = "<p><a href=\"\(visit.link(PlatePage().path))\">\(visit(PlatePage.name))</a></p>"
        let content: HTML =
            "\(plates, if: visit.may(.findPlate))\(cards.note)<div class=\"panel\">\(list)\(older)</div>"
        let title = visit(Self.title)
        return .page(
            title: title, "\(words.head(title))<div class=\"wide\">\(search.form)\(words.closedRecords)\(content)</div>"
        )
    }

    private func records(_ search: RecordSearch) async throws(ProblemAnswer) -> RecordListAnswer {
        let none = RecordListAnswer(records: [], next: nil)
        guard !search.isDayWrong else { return none }
        var query = search.filter.merging(ListedCards.query) { $1 }
        query["newest"] = "true"
        query["limit"] = String(Self.lines)
        let node = search.visit.node
        guard !search.text.isEmpty else { return try await node.ask(.listRecords, query: query) }
        // The text can be a case number, a registration number or a document id. Their cursors are interchangeable.
        var missed = none
        for name in search.visit.may(.showRecord) ? ["case", "number", "document"] : ["document"] {
            let found: RecordListAnswer = try await node.ask(
                .listRecords, query: query.merging([name: search.text]) { $1 })
            if !found.records.isEmpty { return found }
            missed.next = missed.next ?? found.next
        }
        return missed
    }

    // MARK: Table

    static func table(_ rows: [HTML], caption: String, _ words: ClerkWords) -> HTML {
        words.table(
            caption,
            [CommonWords.number, CommonWords.card, ListedCards.column, registered, caseNumber, CommonWords.state], rows,
            hidesCaption: true)
    }

    static func row(_ line: RecordListAnswer.Line, _ words: ClerkWords, _ cards: ListedCards? = nil) -> HTML {
        var about = (cards ?? ListedCards(words.visit)).words(about: .init(line), without: .caseNumber)
        let marks = LocalWords.match(of: line, in: words.visit.language)
        if !marks.isEmpty { about = "<b>\(marks)</b> \(about)" }
        let confirmed: HTML = line.number.map { "<br><span class=\"hint\">\($0)</span>" } ?? .empty
        let name: HTML = "<th scope=\"row\">\(words.link(toRecord: line.provisional))\(confirmed)</th>"
        let kind: HTML =
            "<td>\(words.kind(line.kind)) <span class=\"hint num\">\(line.kind)</span></td><td>\(about)</td>"
        let time: HTML = "<td class=\"num\">\(line.at.map(words.time) ?? "–")</td>"
        let found: HTML = "<td>\(line.caseNumber ?? "–")</td><td>\(words.state(line.state))</td>"
        return "<tr>\(name)\(kind)\(time)\(found)</tr>"
    }

    private static let title = Labels(en: "Records", kk: "Жазбалар", ru: "Записи")
    static let registered = Labels(en: "Registered", kk: "Тіркелген уақыты", ru: "Зарегистрирована")
    private static let caseNumber = Labels(en: "Case", kk: "Іс", ru: "Дело")
    private static let older = Labels(en: "Older records", kk: "Бұрынғы жазбалар", ru: "Более ранние записи")
    static let none = Labels(
        en: "There are no records here yet.", kk: "Мұнда әзірге жазба жоқ.", ru: "Здесь пока нет записей.")
    private static let needsReasons = Labels(
        en: "No record has this number. To search by person or plate, give your reasons and search again",
        kk: "Мұндай нөмірлі жазба жоқ. Адам не көлік бойынша іздеу үшін негізін көрсетіп, қайта іздеңіз",
        ru: "Записи с таким номером нет. Для поиска по лицу или госномеру укажите основание и повторите поиск")
    private static let notFound = Labels(
        en: "Nothing was found. Type the whole number: parts of it, names and IINs are not searched.",
        kk: "Ештеңе табылмады. Нөмірді толық жазыңыз: оның бөлігі, аты-жөні не ЖСН бойынша іздеу жүрмейді.",
        ru: "Ничего не найдено. Введите номер целиком: по части номера, имени и ИИН поиск не ведётся.")
}
