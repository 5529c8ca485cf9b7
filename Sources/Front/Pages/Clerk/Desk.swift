import Contract
import Law

/// First page after the sign-in: the work that waits for the officer, and a registrar's newest records.
struct Desk: Page {
    let path = ""
    let operations: [Contract.Operation] = []
    let menu: MenuEntry? = MenuEntry(
        Labels(en: "Desk", kk: "Жұмыс үстелі", ru: "Рабочий стол"), place: 10)

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let words = ClerkWords(visit)
        let title = greeting(visit)
        // Each part is optional: a question that only the centre can answer must not hide the others.
        var desk: DeskAnswer? = DeskAnswer(lines: [])
        if visit.may(.showDesk) { desk = try? await visit.node.ask(.showDesk) }
        let requests = await RequestList(visit)
        if requests != nil { desk?.lines.removeAll { $0.work == DeskAnswer.Work.approvals.rawValue } }
        let isOnlyWork = requests?.needsVisitor == true && desk?.lines.contains { $0.count > 0 || $0.isMore } == false
        let waiting: HTML = """
            \(requests?.waiting ?? .empty)\(WaitingList(words: words, desk: desk).panel, if: !isOnlyWork)\
            \(UnsentList(words: words).panel)\(requests?.earlier ?? .empty)
            """
        guard visit.may(.submitDocuments) else {
            let link: HTML = "<a class=\"button first\" href=\"\(visit.link("persons"))\">\(visit(Self.findPerson))</a>"
            let card: HTML = "<a class=\"button\" href=\"\(visit.link("cards"))\">\(visit(ChooseKind.name))</a>"
            let acts: HTML = "\(link, if: visit.may(.findPersons))\(card, if: visit.may(.openProceeding))"
            let head = words.head(title, below: acts.isEmpty ? .empty : "<div class=\"acts\">\(acts)</div>")
            return .page(title: title, "\(head)<div class=\"wide\">\(waiting)</div>")
        }
        let own: OwnTerritoryAnswer? = try? await visit.node.ask(.showTerritory)
        let newest: RecordListAnswer? = try? await visit.node.ask(
            .listRecords,
            query: ["newest": "true", "limit": String(DeskPanels.recordsMost)].merging(ListedCards.query) { $1 })
        let panels = DeskPanels(words: words, own: own, records: newest)
        let content: HTML = "\(panels.sums)\(waiting)\(panels.owed)\(panels.newest)"
        return .page(title: title, "\(words.head(title, below: acts(visit)))<div class=\"wide\">\(content)</div>")
    }

    /// Deletes a form that the officer has begun.
    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        if let number = Int64(visit.field(UnsentList.discard)) { visit.unsent.remove(number, of: visit) }
        return .redirect(visit.link(path))
    }

    /// Returns a greeting for the time of the day in UTC+5.
    private func greeting(_ visit: Visit) -> String {
        let hour = (visit.now / 3_600_000 + 5) % 24
        let words = hour >= 5 && hour < 12 ? Self.morning : hour >= 12 && hour < 18 ? Self.day : Self.evening
        return visit(words) + ", " + visit.visitor.name
    }

    private func acts(_ visit: Visit) -> HTML {
        let card: HTML = "<a class=\"button first\" href=\"\(visit.link("cards"))\">\(visit(ChooseKind.name))</a>"
        let file: HTML = "<a class=\"button\" href=\"\(visit.link("import"))\">\(visit(ImportPage.title))</a>"
        let hint = visit(Self.findLabel)
        let input: HTML = "<input class=\"w-n\" id=\"find\" name=\"find\" placeholder=\"\(hint)\">"
        let label: HTML = "<label class=\"hidden\" for=\"find\">\(hint)</label>"
        let button: HTML = "<button class=\"button\">\(visit(CommonWords.find))</button>"
        let search = visit.form(to: "records", "<div class=\"find\">\(label)\(input)\(button)</div>")
        return "<div class=\"acts\">\(card)\(file)\(search)</div>"
    }

    private static let morning = Labels(en: "Good morning", kk: "Қайырлы таң", ru: "Доброе утро")
    private static let day = Labels(en: "Good afternoon", kk: "Қайырлы күн", ru: "Добрый день")
    private static let evening = Labels(en: "Good evening", kk: "Қайырлы кеш", ru: "Добрый вечер")
    private static let findLabel = Labels(
        en: "Record, case or document number", kk: "Жазбаның, істің не құжаттың нөмірі",
        ru: "Номер записи, дела или документа")
    private static let findPerson = Labels(en: "Find a person", kk: "Адамды іздеу", ru: "Найти лицо или организацию")
}

/// Parts of a registrar's desk.
struct DeskPanels {
    let words: ClerkWords
    /// Answers of the node; nil if it could not answer.
    let own: OwnTerritoryAnswer?
    let records: RecordListAnswer?

    /// Number of newest records that the node reads for the count of today.
    static let recordsMost = 100
    private static let newestLines = 5

    private var visit: Visit { words.visit }

    // MARK: Numbers

    var sums: HTML {
        let parts: HTML = "\(registered)\(waiting)"
        return "<div class=\"panel\"><dl class=\"sums\">\(parts)</dl></div>"
    }

    private func sum(_ label: Labels, _ value: String, by note: HTML) -> HTML {
        "<div><dt>\(visit(label))</dt><dd>\(value)</dd><dd class=\"by\">\(note)</dd></div>"
    }

    private var registered: HTML {
        let count = records?.records.count(where: isOfToday)
        let number = count.map { visit.number($0) + ($0 >= Self.recordsMost ? "+" : "") } ?? "–"
        let link: HTML = "<a href=\"\(visit.link("records"))\">\(visit(Self.allRecords))</a>"
        return sum(Self.registeredToday, number, by: link)
    }

    private func isOfToday(_ record: RecordListAnswer.Line) -> Bool {
        guard let moment = record.at.flatMap(FieldWords.moment) else { return false }
        return Day(milliseconds: moment) == visit.today
    }

    private var waiting: HTML {
        guard let own else { return .empty }
        let since = own.since.isEmpty ? "" : " (" + words.time(own.since) + ")"
        let line = visit(own.isConnected ? Self.connected : Self.cut) + since
        // The centre knows only the number of log entries, which include audited reads.
        guard let count = own.waitingDocuments else {
            return sum(Self.waitingEntries, "–", by: "\(line)<br>\(visit(Self.countedLocally))")
        }
        let list: HTML = "<br><a href=\"\(visit.link(BacklogPage().path))\">\(visit(LocalWords.unsent))</a>"
        return sum(Self.waitingEntries, words.count(count), by: "\(line)\(list, if: count > 0)")
    }

    // MARK: Lists

    /// Cards that the territory's senders still owe for a period.
    var owed: HTML {
        guard let owed = own?.owed, !owed.isEmpty else { return .empty }
        let rows = owed.map { one -> HTML in
            let about: HTML = "<span class=\"hidden\">: \(one.kind), \(one.sender), \(one.period)</span>"
            let query = [CardDraft.sender: one.sender]
            let new = visit.link(ClerkWords.path("cards/" + one.kind, query))
            let ofPeriod = query.merging(["period": one.period]) { $1 }
            let zero = visit.link(ClerkWords.path("cards/" + one.kind + "/zero", ofPeriod))
            let card: HTML = "<a href=\"\(new)\">\(visit(Self.fillIn))\(about)</a>"
            let nothing: HTML = "<a href=\"\(zero)\">\(visit(Self.nothing))\(about)</a>"
            let name: HTML = "<th scope=\"row\"><b>\(one.kind)</b> \(words.kind(one.kind))</th>"
            let sender: HTML = "<td>\(one.name) <span class=\"hint\">\(one.sender)</span></td>"
            let isSigned = visit.catalogue.edition(on: visit.today).kind(one.kind)?.isOwed == true
            let step: HTML = isSigned ? "\(visit(Self.remind))" : "\(card) · \(nothing)"
            return "<tr>\(name)\(sender)<td>\(visit.period(one.period))</td><td>\(step)</td></tr>"
        }
        let table = words.table(
            visit(Self.owedCards), [CommonWords.card, CommonWords.sender, Self.period, CommonWords.nextStep], rows)
        return "<div class=\"panel part\">\(table)</div>"
    }

    var newest: HTML {
        guard let records else { return "<div class=\"panel part\"><p>\(visit(Self.unread))</p></div>" }
        guard !records.records.isEmpty else { return "<div class=\"panel part\"><p>\(visit(Self.start))</p></div>" }
        let rows = records.records.prefix(Self.newestLines).map { RecordList.row($0, words) }
        let title: HTML = "<h2>\(visit(Self.newestRecords))</h2>"
        let table = RecordList.table(rows, caption: visit(Self.newestRecords), words)
        return "<section class=\"panel part\">\(title)\(table)</section>"
    }
}

extension DeskPanels {
    private static let registeredToday = Labels(
        en: "Registered today", kk: "Бүгін тіркелді", ru: "Зарегистрировано сегодня")
    private static let allRecords = Labels(en: "All records", kk: "Барлық жазбалар", ru: "Все записи")
    private static let waitingEntries = Labels(
        en: "Waiting to be sent", kk: "Жіберуді күтіп тұр", ru: "Ожидает отправки")
    private static let countedLocally = Labels(
        en: "Sign in at your office's node to see its unsent documents.",
        kk: "Жіберілмеген құжаттарды көру үшін өз мекемеңіздің торабына кіріңіз.",
        ru: "Чтобы увидеть неотправленные документы, войдите на узел своего органа.")
    private static let connected = Labels(
        en: "connected to the centre", kk: "орталықпен байланыс бар", ru: "связь с центром есть")
    private static let cut = Labels(
        en: "offline: you can still register cards", kk: "байланыс жоқ: тіркеу жалғаса береді",
        ru: "связи нет: регистрация продолжается")
    private static let owedCards = Labels(
        en: "Outstanding cards", kk: "Әлі тапсырылмаған карточкалар", ru: "Ещё не сданные карточки")
    private static let period = Labels(en: "Period", kk: "Кезең", ru: "Период")
    private static let fillIn = Labels(en: "Fill in", kk: "Толтыру", ru: "Заполнить")
    private static let remind = Labels(
        en: "remind the sender, who must sign it", kk: "жіберушіге ескерту: оның қолтаңбасы қажет",
        ru: "напомнить отправителю: нужна его подпись")
    private static let nothing = Labels(
        en: "send a zero report", kk: "нөлдік есеп", ru: "сдать нулевой отчёт")
    private static let newestRecords = Labels(en: "Latest records", kk: "Соңғы тіркелгендер", ru: "Последние записи")
    private static let unread = Labels(
        en: "The latest records cannot be read now. Try again in a minute.",
        kk: "Соңғы жазбалар қазір оқылмайды. Бір минуттан кейін қайта қараңыз.",
        ru: "Последние записи сейчас не читаются. Посмотрите через минуту.")
    private static let start = Labels(
        en: "No cards yet. Start with a new card.", kk: "Әзірге карточка жоқ. Жаңа карточкадан бастаңыз.",
        ru: "Карточек ещё нет. Начните с новой карточки.")
}
