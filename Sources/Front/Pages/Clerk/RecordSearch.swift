import Contract
import Law

/// Search for records by a number, the card, the territory and the day.
struct RecordSearch {
    let visit: Visit
    /// Submitted values by the names of their fields.
    private let values: [String: String]

    init(_ visit: Visit, _ values: [String: String]) {
        self.visit = visit
        self.values = values
    }

    var text: String { value(Self.textField) }

    /// Number of a case, or of a sender's document, as a part of the list's address.
    ///
    /// - Returns: nil if the number is also that of a person.
    static func address(finding text: String, _ visit: Visit) -> String? {
        let search = RecordSearch(visit, [textField: text])
        return search.isForPerson ? nil : search.address()
    }

    private static let textField = "find"
    private static let filterFields = ["kind", "territory"]

    // MARK: Meaning

    /// True if the text is the IIN of a person. No address may contain it.
    var isForPerson: Bool { Identification.number(reading: text, isOfEntity: false) != nil }

    /// True if the node and the visitor's role allow a search by personal data.
    var findsPersons: Bool { visit.visitor.place != nil && visit.may(.searchRecords) }

    /// Search for everything that the text can mean. The node refuses twelve digits with a typing error.
    var request: RecordSearchRequest {
        var request = RecordSearchRequest()
        request.bin = Identification.number(reading: text, isOfEntity: true)
        if text.count(where: \.isNumber) == 12, !text.contains(where: \.isLetter) {
            if isForPerson || request.bin == nil { request.iin = text }
            return request
        }
        request.surname = text
        if text.contains(where: \.isNumber) {
            (request.plate, request.document, request.caseNumber) = (text, text, text)
        }
        return request
    }

    /// The number of a record that the text means, also with blanks, `№` or letters of another keyboard.
    var recordNumber: String? { [text, WrittenNumbers.printed(text)].first(where: Self.isRecordNumber) }

    /// True for a text such as `2026/00000123` or `KZ-39/2026/CR-1/000417-P`.
    private static func isRecordNumber(_ text: String) -> Bool {
        let parts = text.split(separator: "/", omittingEmptySubsequences: false)
        guard parts.count == 2 || parts.count == 4 else { return false }
        let (year, serial) = (parts[parts.count / 2 - 1], parts[parts.count - 1].prefix { $0 != "-" })
        return year.utf8.count == 4 && Int(year) != nil && Int(serial) != nil
            && text.utf8.allSatisfy { $0 > 0x20 && $0 < 0x7F } && parts.allSatisfy { $0.utf8.count < 12 }
    }

    private var day: Day? { Day(written: value("day")) }

    var isDayWrong: Bool { day == nil && !value("day").isEmpty }

    /// Query of the operation, without the text.
    var filter: [String: String] {
        var filter = values.filter { (Self.filterFields + ["after"]).contains($0.key) && !$0.value.isEmpty }
        if let day { filter["day"] = day.text }
        return filter
    }

    /// Returns the address of the list with this search.
    ///
    /// - Parameter after: end of the previous page; nil for the first page.
    func address(withText: Bool = true, after: String? = nil) -> String {
        var query = values.filter { Self.filterFields.contains($0.key) }
        query["day"] = day.map(visit.day)
        query["after"] = after
        if withText { query[Self.textField] = text }
        return visit.link(ClerkWords.path("records", query))
    }

    // MARK: Form

    var form: HTML {
        let find: HTML = "<input class=\"w-m\" id=\"find\" name=\"find\" value=\"\(value("find"))\">"
        let dayState: HTML = isDayWrong ? " aria-invalid=\"true\" aria-describedby=\"day-r\"" : ""
        let day: HTML =
            "<input class=\"w-day\" id=\"day\" name=\"day\" data-kind=\"day\" value=\"\(value("day"))\"\(dayState)>"
        let label = findsPersons ? Self.findAny : Self.find
        let fields: HTML = "\(field("find", label, find))\(field("kind", CommonWords.card, kinds))\(place)"
        let button: HTML = "<button class=\"button\">\(visit(CommonWords.find))</button>"
        let remark: HTML = "<p class=\"remark bad\" id=\"day-r\">\(visit(Self.wrongDay))</p>"
        let line: HTML = "<div class=\"ask-line\">\(fields)\(field("day", Self.day, day))\(button)</div>"
        return visit.form(to: "records", "\(line)\(remark, if: isDayWrong)")
    }

    /// Returns the note that the search is unfinished, with a button to continue. The text stays out of the address.
    func continuation(after cursor: String) -> HTML {
        let fields = (Self.filterFields + [Self.textField, "day"]).map { AuditedReadForm.hidden($0, value($0)) }
        let button: HTML = "<button class=\"button\">\(visit(Self.searchOlder))</button>"
        let form = visit.form(to: "records", "\(fields)\(AuditedReadForm.hidden("after", cursor))\(button)")
        return "<p class=\"remark warn\">\(visit(Self.unfinished))</p>\(form)"
    }

    private static let unfinished = Labels(
        en: "The search is not finished. Older records may match.",
        kk: "Іздеу аяқталған жоқ. Бұрынғы жазбалар сәйкес келуі мүмкін.",
        ru: "Поиск не завершён. Совпадения могут быть в более ранних записях.")
    private static let searchOlder = Labels(en: "Continue the search", kk: "Іздеуді жалғастыру", ru: "Продолжить поиск")

    private func value(_ name: String) -> String { (values[name] ?? "").trimmed }

    private func field(_ name: String, _ label: Labels, _ control: HTML) -> HTML {
        "<div><label for=\"\(name)\">\(visit(label))</label>\(control)</div>"
    }

    private var kinds: HTML {
        let kinds = visit.catalogue.edition(on: visit.today).kinds
        return select("kind", kinds.map { ($0.code, $0.code + " " + visit($0.labels).capitalizedFirst) })
    }

    /// Choice of a territory. A territory lists its own records first. It can also hold those of another one, after a
    /// transfer or as the successor of a closed body.
    private var place: HTML {
        let regions = visit.catalogue.newest.regions.map { ($0.code, visit($0.labels)) }
        let own = regions.first { $0.0 == visit.visitor.territory }
        let choice = select("territory", regions.filter { $0.0 != own?.0 }, otherwise: own?.1)
        return field("territory", CommonWords.territory, choice)
    }

    /// - Parameter otherwise: meaning of the empty choice, if it is not "All".
    private func select(_ name: String, _ options: [(String, String)], otherwise: String? = nil) -> HTML {
        let chosen = value(name)
        let list = ([("", otherwise ?? visit(Self.any))] + options).map { code, text -> HTML in
            "<option value=\"\(code)\"\(" selected", if: code == chosen)>\(text)</option>"
        }
        return "<select class=\"w-m\" id=\"\(name)\" name=\"\(name)\">\(list)</select>"
    }

    private static let find = Labels(
        en: "Record, case or document number", kk: "Жазбаның, істің не құжаттың нөмірі",
        ru: "Номер записи, дела или документа")
    private static let findAny = Labels(
        en: "Number, name, IIN, BIN or plate", kk: "Нөмір, аты-жөні, ЖСН, БСН не көлік нөмірі",
        ru: "Номер, имя, ИИН, БИН или госномер")
    private static let day = Labels(en: "Registered on", kk: "Тіркелген күні", ru: "День регистрации")
    private static let any = Labels(en: "All", kk: "Барлығы", ru: "Все")
    private static let wrongDay = Labels(
        en: "This date is not valid. Use the format 17.12.2026.",
        kk: "Бұл күн оқылмады. Оны 17.12.2026 түрінде жазыңыз.",
        ru: "Этот день не прочитан. Запишите его как 17.12.2026.")
}
