import Contract
import Law
import Reports

/// Electronic collections of ended periods, the newest first: who waits, and what has arrived.
struct CollectionList: Page {
    let path = "collections"
    let operations = [Contract.Operation.listCollections]
    let menu: MenuEntry? = MenuEntry(title, place: 315)

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let answer: CollectionsAnswer = try await visit.node.ask(.listCollections)
        let groups = Dictionary(grouping: answer.copies) { [$0.due, $0.collection, $0.period] }
        let rows: [HTML] = groups.sorted { $0.key.lexicographicallyPrecedes($1.key) }.reversed().map { group in
            let (key, period) = (group.key[1], group.key[2])
            let name = Self.name(of: key, in: period, visit)
            let link: HTML = "<a href=\"\(visit.link(CollectionOfPeriod.path(key, period)))\">\(name)</a>"
            let counts: [HTML] = CollectionsAnswer.State.allCases.map { state in
                "<td>\(group.value.count { $0.state == state.rawValue })</td>"
            }
            let late: HTML = "<span class=\"remark bad block\">\(visit(CollectionOfPeriod.late))</span>"
            let day: HTML = "\(visit.day(group.key[0]))\(late, if: group.value.contains(where: \.isLate))"
            return "<tr><th scope=\"row\">\(link)</th><td>\(visit.period(period))</td><td>\(day)</td>\(counts)</tr>"
        }
        let columns = [Self.collection, FormTexts.period, Self.due] + CollectionsAnswer.State.allCases.map(\.labels)
        let title = visit(Self.title)
        let table = FigureTable(columns: columns.map { visit($0) }, rows: rows, hasWords: true).html
        let none: HTML = "<p>\(visit(Self.none))</p>"
        return .page(
            title: title,
            """
            <div class="wide"><div class="head"><h1>\(title)</h1></div><div class="panel">\
            \(rows.isEmpty ? none : table)</div></div>
            """)
    }

    static func name(of key: String, in period: String, _ visit: Visit) -> String {
        let edition = ReportPeriod(period).map { visit.catalogue.edition(on: $0.lastDay) }
        return edition?.collections.list.first { $0.key == key }.map { visit($0.labels).capitalizedFirst } ?? key
    }

    private static let title = Labels(en: "Collections", kk: "Жинақтар", ru: "Сборники")
    private static let collection = Labels(en: "Collection", kk: "Жинақ", ru: "Сборник")
    private static let due = Labels(en: "Due", kk: "Мерзімі", ru: "Срок")
    private static let none = Labels(
        en: "No collection was due.", kk: "Мерзімі келген жинақ жоқ.", ru: "Сборников нет.")
}

extension CollectionsAnswer.State {
    fileprivate var labels: Labels {
        switch self {
        case .due: Labels(en: "Waiting", kk: "Күтеді", ru: "Ждёт")
        case .taken: Labels(en: "Handed over", kk: "Берілді", ru: "Передан")
        case .received: Labels(en: "Received", kk: "Алынды", ru: "Получен")
        case .unclear: Labels(en: "Needs an order", kk: "Акт қажет", ru: "Нужен акт")
        }
    }
}

/// Recipients of one collection. An officer makes the file here, and notes the receipts. Where the edition leaves
/// recipients open, the officer marks those whom an act names.
struct CollectionOfPeriod: Page {
    let path = "collections/{collection}/{period}"
    let operations = [Contract.Operation.listCollections]

    static func path(_ collection: String, _ period: String) -> String {
        "collections/\(PercentCoding.encode(collection))/\(PercentCoding.encode(period))"
    }

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply { try await page(visit, nil) }

    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let (collection, period) = (visit.name("collection"), visit.name("period"))
        let verb = visit.field("verb")
        var request = CollectionRequest(
            verb: verb, collection: collection, period: period,
            recipients: visit.fields(verb == Self.assign ? Self.named : Self.marked),
            proof: visit.field(verb == Self.assign ? "act" : "proof"))
        do throws(ProblemAnswer) {
            guard request.verb == Self.take else {
                let _: CollectionsAnswer = try await visit.node.ask(.changeCollections, body: request)
                return .redirect(visit.link(Self.path(collection, period)))
            }
            let book = try await CollectionBook(
                collection, period: period, in: visit.language, node: visit.node, catalogue: visit.catalogue,
                now: visit.now)
            request.proof = CollectionRequest.digest(of: book.bytes)
            let _: CollectionsAnswer = try await visit.node.ask(.changeCollections, body: request)
            return .workbook(name: book.name, book.bytes)
        } catch {
            return try await page(visit, error)
        }
    }

    /// - Parameter problem: reason why the last attempt was refused.
    private func page(_ visit: Visit, _ problem: ProblemAnswer?) async throws(ProblemAnswer) -> PageReply {
        let (key, period) = (visit.name("collection"), visit.name("period"))
        guard let last = ReportPeriod(period)?.lastDay else { throw .noSuchPage(visit) }
        let answer: CollectionsAnswer = try await visit.node.ask(.listCollections, query: ["from": last.text])
        let copies = answer.copies.filter { $0.collection == key && $0.period == period }
        guard !copies.isEmpty else { throw .noSuchPage(visit) }
        let mayChange = visit.may(.changeCollections)
        let recipients = visit.catalogue.edition(on: last).collections.recipients
        let rows: [HTML] = copies.map { Self.row($0, recipients, visit, hasBoxes: mayChange) }
        let isOpen = copies.contains { $0.state == CollectionsAnswer.State.unclear.rawValue }
        let columns = [Self.recipient, Self.copies, CommonWords.state, Self.receipt].map { visit($0) }
        let table = FigureTable(columns: columns, rows: rows, hasWords: true).html
        let reasons = problem.map { ProblemText.sentences(of: $0) } ?? []
        let sentences: [HTML] = reasons.map { "\(visit.language.sentence($0)) " }
        let refused: HTML = "<p class=\"remark bad\" role=\"alert\">\(sentences)</p>"
        let controls = Self.controls(visit, isOpen: isOpen)
        let form = visit.form(to: Self.path(key, period), "<div class=\"panel\">\(table)</div>\(controls)")
        let late = copies.contains(where: \.isLate) ? visit(Self.late).capitalizedFirst + ": " : ""
        let title = late + CollectionList.name(of: key, in: period, visit)
        let head: HTML = "<div class=\"head\"><p class=\"over\">\(visit.period(period))</p><h1>\(title)</h1></div>"
        let content: HTML = mayChange ? form : "<div class=\"panel\">\(table)</div>"
        return .page(
            title: title, "<div class=\"wide\">\(head)\(refused, if: problem != nil)\(content)</div>",
            status: problem?.status ?? 200)
    }

    private static func row(
        _ copy: CollectionsAnswer.Copy, _ recipients: [Code], _ visit: Visit, hasBoxes: Bool
    ) -> HTML {
        let state = CollectionsAnswer.State(rawValue: copy.state)
        let field = state == .unclear ? named : marked
        let marks = visit.fields(field)
        let names: [HTML] = copy.recipients.map { code in
            let name = recipients.first { $0.code == code }.map { visit($0.labels) } ?? code
            let box: HTML = """
                <input type="checkbox" name="\(field)" value="\(code)"\(" checked", if: marks.contains(code))>
                """
            return hasBoxes ? "<li><label>\(box) \(name)</label></li>" : "<li>\(name)</li>"
        }
        let day = copy.taken.map { ", " + visit.day($0) } ?? ""
        let late = copy.isLate ? ", " + visit(Self.late) : ""
        let words = (state.map { visit($0.labels) } ?? copy.state) + day + late
        let number = visit.number(Int(clamping: copy.number))
        return """
            <tr><th scope="row"><ul class="plain">\(names)</ul></th><td>\(number)</td><td>\(words)</td>\
            <td>\(copy.receipt ?? "–")</td></tr>
            """
    }

    /// - Parameter isOpen: true if an act must name recipients.
    private static func controls(_ visit: Visit, isOpen: Bool) -> HTML {
        let acts: HTML = """
            <div class="sheet"><section><p class="note">\(visit(naming))</p><div class="row">\
            <label class="name" for="act">\(visit(PersonalWords.act))</label><div class="answer">\
            <input id="act" name="act" class="w-n" value="\(visit.field("act"))"></div></div></section>\
            <div class="bar"><button class="button" name="verb" value="\(assign)">\(visit(assignMarked))</button>\
            </div></div>
            """
        return """
            <div class="sheet"><section><p class="note">\(visit(meaning))</p></section><div class="bar">\
            <button class="button first" name="verb" value="\(take)">\(visit(make))</button></div></div>\
            <div class="sheet"><section><div class="row"><label class="name" for="proof">\(visit(proof))</label>\
            <div class="answer"><input id="proof" name="proof" class="w-n" value="\(visit.field("proof"))"></div></div>\
            </section><div class="bar"><button class="button" name="verb" value="confirm">\(visit(confirm))</button>\
            </div></div>\(acts, if: isOpen)
            """
    }

    private static let (take, assign) = ("take", "assign")
    /// Fields of the boxes: recipients who get or have the file, and those whom an act names.
    private static let (marked, named) = ("recipient", "named")
    private static let recipient = Labels(en: "Recipient", kk: "Алушы", ru: "Получатель")
    private static let copies = Labels(en: "Copies", kk: "Дана саны", ru: "Экземпляров")
    private static let receipt = Labels(en: "Receipt", kk: "Алынғаны туралы белгі", ru: "Отметка о получении")
    fileprivate static let late = Labels(en: "late", kk: "мерзімі өткен", ru: "просрочено")
    private static let make = Labels(
        en: "Create the file (.xlsx)", kk: "Файлды жасау (.xlsx)", ru: "Составить файл (.xlsx)")
    private static let meaning = Labels(
        en: """
            The file is for all waiting recipients, or for those that you select. It is in the language of this page. \
            The handover is recorded in the audit log.
            """,
        kk: """
            Файл күтіп отырғандардың бәріне не белгіленген алушыларға арналған. Ол осы беттің тілінде жасалады. Оның \
            берілгені журналға жазылады.
            """,
        ru: """
            Файл – для отмеченных получателей, а без отметок для всех, кто ждёт. Он составляется на языке этой \
            страницы. Передача записывается в журнал.
            """)
    private static let proof = Labels(
        en: "Proof of receipt", kk: "Алынғанын растайтын құжат", ru: "Подтверждение получения")
    private static let naming = Labels(
        en: """
            No order that names all recipients is recorded yet. For each copy in a row, select the recipient that the \
            order names. These recipients get the collection from this period on.
            """,
        kk: """
            Барлық алушыны атайтын акт әлі белгісіз. Актіде аталғандай, жолдағы әр данаға бір алушыны белгілеңіз. Олар \
            жинақты осы кезеңнен бастап алады.
            """,
        ru: """
            Акт, который называет всех получателей, ещё не известен. Отметьте по одному получателю на каждый экземпляр \
            строки, как они названы в акте. Они получают сборник начиная с этого периода.
            """)
    private static let assignMarked = Labels(
        en: "Assign the selected recipients", kk: "Акт белгіленген алушыларды атайды",
        ru: "Акт называет отмеченных получателей")
    private static let confirm = Labels(
        en: "Confirm receipt", kk: "Белгіленген алушылар алды", ru: "Отмеченные получили")
}
