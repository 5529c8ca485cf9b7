import Contract
import Law

/// Page of one record: its values, what is doubtful about them, and its history.
struct RecordPage: Page {
    let path = "records/{number}"
    let operations: [Contract.Operation] = [.showRecord]

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let reasons = ReadingReasons.shared
        guard let query = reasons.query(for: .showRecord, visit, purpose: Self.purpose) else {
            return ReasonsForm(visit: visit).reply()
        }
        let names = ["number": visit.name("number")]
        let record: RecordAnswer = try await visit.node.ask(.showRecord, names: names, query: query)
        var history: [HistoryAnswer] = []
        if visit.may(.showHistory) {
            history = try await visit.node.list(.showHistory, names: names, query: query)
        }
        return RecordSheet(visit: visit, record: record, history: history).reply()
    }

    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply { ReasonsForm(visit: visit).take() }

    static let purpose = Labels(en: "Read a record", kk: "Жазбаны қарау", ru: "Просмотр записи")
}

/// Content of a record's page.
struct RecordSheet {
    let visit: Visit
    let record: RecordAnswer
    let history: [HistoryAnswer]

    private var words: ClerkWords { ClerkWords(visit) }
    private var isCancelled: Bool { record.state == "cancelled" }

    func reply() -> PageReply {
        let number = record.number ?? record.provisional
        let over = record.kind + " · " + words.kind(record.kind)
        let head = words.head(
            answer.map { visit($0) + ": " + number } ?? number, over: over, below: isCancelled ? restoring : acts)
        let warnings = CardWarnings.shown(visit, kind: record.kind, in: words.edition(of: record.kind))
        let changes = RecordHistory(words: words, record: record, lines: history).panel
        let parts: HTML = "\(notice)\(held)\(warnings)\(numbers)\(values)\(changes)"
        return .page(title: number, "\(head)<div class=\"wide\">\(parts)</div>")
    }

    /// Numbers and values of the record, for a page that is about to change it.
    var summary: HTML { "\(numbers)\(values)" }

    // MARK: Top

    /// State that the heading names; nil for a record that counts and needs nothing.
    private var answer: Labels? {
        if isCancelled { return Self.cancelled }
        if !record.discrepancies.isEmpty { return Self.disputed }
        if !record.holds.isEmpty { return Self.isHeld }
        return record.number == nil ? Self.unsent : record.unsent.isEmpty ? nil : Self.changeSaved
    }

    private static let changeSaved = Labels(
        en: "Change saved, waiting to be sent", kk: "Өзгеріс сақталды, жіберуді күтіп тұр",
        ru: "Изменение сохранено и ждёт отправки")

    /// Links to what the officer may do with the record.
    private var acts: HTML {
        var links = [act("paper", RecordPaper.name)]
        // No list has a closed proceeding, which can still have steps: a consent is withdrawn, a user suspended.
        if visit.may(.showProceeding), words.edition(of: record.kind).opensProceeding(record.kind) {
            let address = ProceedingWords(visit).address(record.provisional)
            links.insert("<a class=\"button\" href=\"\(address)\">\(visit(RegisteredCard.proceeding))</a>", at: 0)
        }
        if visit.may(.correctRecord) { links.append(act("correct", Self.correct)) }
        if record.holds.hasCancellation {
            if visit.may(.restoreRecord) { links.append(act("restore", CancelRecord.restoringTitle)) }
        } else if visit.may(.cancelRecord) {
            links.append(act("cancel", Self.cancel))
        }
        if visit.may(.submitDocuments) {
            let next = visit.link(ClerkWords.path("cards/" + record.kind, ["after": record.provisional]))
            links.append("<a class=\"button\" href=\"\(next)\">\(visit(Self.next))</a>")
            for kind in words.edition(of: record.kind).endKinds(of: record.kind) {
                let end = visit.link(ClerkWords.path("cards/" + kind.code, ["after": record.provisional]))
                links.append("<a class=\"button\" href=\"\(end)\">\(words.form(of: kind.code))</a>")
            }
        }
        let moves: [(Contract.Operation, String, Labels)] = [
            (.transferRecords, "records/transfer", TransferRecords.title),
            (.joinRecords, "records/join", JoinRecords.title),
        ]
        for (operation, path, label) in moves where visit.may(operation) {
            let address = visit.link(ClerkWords.path(path, ["number": record.number ?? record.provisional]))
            links.append("<a class=\"button\" href=\"\(address)\">\(visit(label))</a>")
        }
        return "<p class=\"acts\">\(links)</p>"
    }

    private var restoring: HTML {
        visit.may(.restoreRecord) ? "<p class=\"acts\">\(act("restore", CancelRecord.restoringTitle))</p>" : .empty
    }

    private func act(_ name: String, _ label: Labels) -> HTML {
        "<a class=\"button\" href=\"\(words.address(ofRecord: record.provisional, act: name))\">\(visit(label))</a>"
    }

    private var notice: HTML {
        guard isCancelled else { return .empty }
        let last = history.last { $0.act == "cancel" }
        let when = last.map { words.time($0.at) + ", " + words.reason($0.reason, of: record.kind) } ?? ""
        return "<div class=\"notice bad\"><h2>\(visit(Self.isGone))</h2><p>\(when)</p></div>"
    }

    /// Notice with each held part, its rule, and the ways to release it.
    private var held: HTML {
        guard !record.holds.isEmpty else { return .empty }
        let lines: [HTML] = record.holds.map { "<li>\(text(of: $0)) <code>\($0.code)</code></li>" }
        var link = HTML.empty
        if let number = record.number, visit.may(.listHeld) {
            let address = visit.link(ClerkWords.path("held", ["number": number]))
            link = " <a href=\"\(address)\">\(visit(CommonWords.decide))</a>"
        }
        return "<div class=\"notice warn\"><ul>\(lines)</ul><p>\(visit(record.holds.release))\(link)</p></div>"
    }

    /// Returns what a rule holds, with the values and the rule's message.
    func text(of hold: HoldMark) -> String {
        let edition = words.edition(of: record.kind)
        let values = hold.fields.compactMap { path in
            hold.values[path].map { words.view(of: record)?.text($0, at: path) ?? $0.line }
        }
        let head = [hold.label(by: edition, in: visit.language).capitalizedFirst] + values
        let message = edition.rule(hold.code).map { visit($0.message).capitalizedFirst } ?? hold.code
        return "\(head.joined(separator: ": ")). \(message)."
    }

    private var numbers: HTML {
        let list: [HTML] = facts.map { "<dt>\(visit($0))</dt><dd>\($1)</dd>" }
        return "<div class=\"panel\"><dl class=\"given\">\(list)</dl></div>"
    }

    /// Numbers and state of the record, and acts that hide data.
    var facts: [(Labels, String)] {
        let unconfirmed = visit(Self.unconfirmed)
        let state = words.state(record.state) + (record.isReleased ? "; " + visit(LocalWords.released) : "")
        var lines: [(Labels, String)] = [
            (Self.confirmed, record.number ?? unconfirmed), (Self.provisional, record.provisional),
            (CommonWords.state, state), (CommonWords.territory, words.territory(record.territory)),
        ]
        if !record.unsent.isEmpty { lines.append((LocalWords.unsent, record.unsent.joined(separator: ", "))) }
        if let day = record.accountedOn { lines.append((Self.accounted, visit.day(day))) }
        if let sender = record.unregisteredSender { lines.append((Self.unregistered, sender)) }
        if !record.formerNumbers.isEmpty {
            lines.append((Self.formerNumbers, record.formerNumbers.joined(separator: ", ")))
        }
        if !record.sameNumber.isEmpty {
            lines.append((Self.sameNumber, record.sameNumber.joined(separator: ", ")))
        }
        if record.personsLeftOut > 0 { lines.append((Self.otherPersons, String(record.personsLeftOut))) }
        if let count = record.unreadDocuments { lines.append((Self.unread, String(count))) }
        let blocks = record.restrictions.filter { $0.state != "destroyed" }
        lines += blocks.map { (Self.blocked, words.restriction(act: $0.act, date: $0.date)) }
        if blocks.count < record.restrictions.count { lines.append((Self.destroyed, Self.byAct[visit.language])) }
        return lines
    }

    // MARK: Values

    private var values: HTML {
        let edition = words.edition(of: record.kind)
        guard let kind = edition.kind(record.kind), let view = words.view(of: record),
            case .object(let members) = record.fields
        else { return .empty }
        let notes = notes(kind, edition)
        let sections = parts.map { title, members -> HTML in
            "<section><h2>\(title)</h2>\(view.rows(of: .object(members), notes: notes))</section>"
        }
        return "<div class=\"sheet part\">\(general(notes, members))\(sections)</div>"
    }

    /// Values of the record in the parts of its form, each part with its title. The last part has all values that no
    /// other part has.
    var parts: [(String, [JSONValue.Member])] {
        let edition = words.edition(of: record.kind)
        guard let kind = edition.kind(record.kind), case .object(let members) = record.fields else { return [] }
        let layout = CardLayout(kind, edition: edition)
        var parts = layout.parts.map { (visit($0.title), Set($0.fields.map(\.path))) }
        let shown = parts.reduce(into: Set<String>()) { $0.formUnion($1.1) }
        parts.append((visit(CardLayout.documentTitle), Set(members.map(\.name)).subtracting(shown)))
        return parts.map { title, paths in (title.capitalizedFirst, members.filter { paths.contains($0.name) }) }
            .filter { !$0.1.isEmpty }
    }

    /// Remarks for the margin, by path of the field: findings, discrepancies and former values.
    private func notes(_ kind: CardKind, _ edition: Edition) -> [String: HTML] {
        let remarks = CardRemarks(kind: kind, words: FieldWords(edition: edition, visit: visit))
        var notes: [String: HTML] = [:]
        for var finding in record.findings {
            finding.isAccepted = true
            let isError = remarks.isError(finding)
            notes[finding.field, default: .empty] += remark(words.translated(finding), isError: isError)
        }
        for one in record.discrepancies { notes[one.field, default: .empty] += disputed(one) }
        for (path, former) in ReplacedValues(history, of: kind).last {
            let text = words.view(of: record)?.text(former.value, at: path) ?? former.value.line
            let until = visit(Self.until) + " " + words.time(former.until)
            notes[path, default: .empty] += "<p class=\"remark\">\(visit(Self.was)): \(text) (\(until))</p>"
        }
        return notes
    }

    /// Returns what is wrong with a stored value, with a link to its control in the form for corrections.
    private func remark(_ finding: DocumentProblemAnswer, isError: Bool) -> HTML {
        let address = words.address(ofRecord: record.provisional, act: "correct") + "#" + CardForm.id(finding.field)
        let link: HTML = "<a href=\"\(address)\">\(visit(Self.correct))</a>"
        let canCorrect = !isCancelled && visit.may(.correctRecord)
        let text: HTML = "\(PlainWords(visit, about: [record.kind]).sentence(finding.message)) \(link, if: canCorrect)"
        return "<p class=\"remark \(isError ? "bad" : "warn")\">\(text) <code>\(finding.code)</code></p>"
    }

    /// Returns remarks about the record as a whole, and about fields that have no value.
    private func general(_ notes: [String: HTML], _ members: [JSONValue.Member]) -> HTML {
        let paths = Set(members.map(\.name))
        let others = notes.filter { !paths.contains($0.key) }.sorted { $0.key < $1.key }
        let view = words.view(of: record)
        let lines: [HTML] = others.map { path, note in
            let name: HTML = path.isEmpty ? .empty : "<p class=\"name\">\(view?.name(of: path) ?? path)</p>"
            return "\(name)\(note)"
        }
        return lines.isEmpty ? .empty : "<section>\(lines)</section>"
    }

    private func disputed(_ one: DiscrepancyAnswer) -> HTML {
        let path = ClerkWords.path(
            "discrepancies/" + PercentCoding.encode(record.provisional, keepSlashes: true), ["field": one.field])
        let link: HTML = "<a href=\"\(visit.link(path))\">\(visit(CommonWords.decide))</a>"
        let values = one.values.map { candidate -> HTML in
            let text = words.view(of: record)?.text(candidate.value, at: one.field) ?? candidate.value.line
            return "<br>\(text): \(words.writer(candidate.sender, candidate.official)), \(words.time(candidate.at))"
        }
        return "<p class=\"remark warn\"><b>\(visit(Self.differ))</b> \(link)\(values)</p>"
    }
}

extension RecordSheet {
    private static let correct = Labels(en: "Correct", kk: "Түзету", ru: "Исправить")
    private static let cancel = Labels(en: "Cancel the record", kk: "Жазбаның күшін жою", ru: "Аннулировать запись")
    private static let next = Labels(
        en: "Next card of the same case", kk: "Сол істің келесі карточкасы", ru: "Следующая карточка того же дела")
    private static let cancelled = Labels(en: "Cancelled", kk: "Күші жойылған", ru: "Аннулирована")
    private static let disputed = Labels(
        en: "Conflicting values", kk: "Мәні бойынша шешім күтуде", ru: "Ждёт решения о значении")
    private static let isHeld = Labels(en: "Held", kk: "Тоқтатыла тұр", ru: "Приостановлена")
    private static let unsent = Labels(
        en: "Awaiting confirmation", kk: "Орталықтың растауын күтуде", ru: "Ждёт подтверждения центра")
    private static let isGone = Labels(
        en: "This record is cancelled. Reports do not count it.",
        kk: "Бұл жазбаның күші жойылған. Ол есептерге кірмейді.",
        ru: "Эта запись аннулирована. Отчёты её не учитывают.")
    private static let confirmed = Labels(en: "Confirmed number", kk: "Расталған нөмірі", ru: "Подтверждённый номер")
    private static let unconfirmed = Labels(
        en: "pending: the centre assigns it when it receives the card",
        kk: "әзірге жоқ: карточка орталыққа жеткенде беріледі",
        ru: "пока нет: центр выдаст его, когда получит карточку")
    private static let provisional = Labels(en: "Provisional number", kk: "Уақытша нөмірі", ru: "Временный номер")
    private static let accounted = Labels(
        en: "Confirmed by the centre on", kk: "Орталықта есепке алынған күні", ru: "Учтена в центре")
    private static let unregistered = Labels(
        en: "Sender not registered at the centre", kk: "Орталықта тіркелмеген жіберуші",
        ru: "Отправитель, не зарегистрированный в центре")
    private static let formerNumbers = Labels(
        en: "Numbers on earlier printouts", kk: "Бұрынғы қағаздардағы нөмірлер", ru: "Номера на прежних бумагах")
    private static let otherPersons = Labels(
        en: "Other persons, not shown", kk: "Көрсетілмеген басқа адамдар", ru: "Другие лица, не показаны")
    private static let unread = Labels(
        en: "INCOMPLETE. Documents whose personal data or texts cannot be read. Tell the operator.",
        kk: "ТОЛЫҚ ЕМЕС. Дербес деректері не мәтіндері оқылмайтын құжаттар. Операторға хабарлаңыз.",
        ru: "НЕПОЛНО. Документы, персональные данные или тексты которых не читаются. Сообщите оператору.")
    private static let sameNumber = Labels(
        en: "Other records that were given this number. Compare the card with the printout.",
        kk: "Осы нөмір берілген басқа жазбалар. Карточканы қағазбен салыстырыңыз.",
        ru: "Другие записи, которым выдавали этот номер. Сверьте карточку с бумагой.")
    private static let blocked = Labels(
        en: "Personal data are blocked", kk: "Дербес деректер бұғатталған",
        ru: "Персональные данные заблокированы")
    private static let destroyed = Labels(
        en: "Personal data are destroyed", kk: "Дербес деректер жойылған", ru: "Персональные данные уничтожены")
    private static let byAct = Labels(en: "by order of the centre", kk: "орталықтың актісімен", ru: "актом центра")
    private static let was = Labels(en: "Before", kk: "Бұрын", ru: "Прежде")
    private static let until = Labels(en: "changed", kk: "өзгертілген уақыты:", ru: "изменено")
    static let differ = Labels(
        en: "Two different values were entered.", kk: "Екі түрлі мән енгізілген.", ru: "Введены два разных значения.")
}
