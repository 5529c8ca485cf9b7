import Contract
import Law
import Sheets

/// Form for one refused row: the fields that the errors are about, or the whole card.
struct RowRepair {
    let visit: Visit
    private(set) var row: ImportFile.Row
    /// Card of the row; nil if its kind is not known, or if the row is no document.
    private(set) var draft: CardDraft?
    private let values: DocumentValues
    private let fields: [Field]
    private let isWhole: Bool
    /// True if the corrected row was refused again.
    var isRefused = false

    /// Button that also corrects the rows with the same error.
    static let all = "all"
    private static let place = "row~place"
    private static let whole = "row~whole"
    private static let shown = "row~fields"
    private static let omitted = "row~omit"

    /// - Parameters:
    ///   - kind: card kind of all rows of the file; nil if each row names its own.
    ///   - isWhole: true to show all fields of the card.
    init(_ row: ImportFile.Row, kind: String?, isWhole: Bool, visit: Visit) {
        self.visit = visit
        self.row = row
        self.isWhole = isWhole
        let values = DocumentValues((try? JSONReader.read(row.document)) ?? .null)
        self.values = values
        let form = visit.catalogue.newest.kinds.first?.field(role: .form)?.path ?? ""
        var code = kind ?? ""
        if case .string(let named)? = values[form] { code = named }
        guard !values.members.isEmpty, let empty = try? CardDraft(visit, kind: code) else {
            (draft, fields) = (nil, [])
            return
        }
        let typed = Self.typed(values, of: empty)
        draft = try? CardDraft(visit, kind: code, typed: typed)
        fields = isWhole ? empty.kind.fields.filter(Self.isTyped) : Self.blamed(by: row.problems, in: empty)
    }

    // MARK: Fields

    /// Returns the texts of the row as a form shows them, with the codes for words such as "да".
    private static func typed(_ values: DocumentValues, of draft: CardDraft) -> TypedCard {
        let raw = TypedCard(values: .object(values.members), of: draft.kind, in: draft.visit.language)
        let making = CardDocument(kind: draft.kind, edition: draft.edition, day: draft.visit.today)
        let members = making.members(of: raw, fields: draft.kind.fields)
        return TypedCard(values: .object(members), of: draft.kind, in: draft.visit.language)
    }

    private static func isTyped(_ field: Field) -> Bool { CardLayout.isWritable(field) || field.role == .documentID }

    /// Returns the fields that the problems are about, and those that the remedies name.
    private static func blamed(by problems: [DocumentProblemAnswer], in draft: CardDraft) -> [Field] {
        let words = FieldWords(edition: draft.edition, visit: draft.visit)
        let remarks = CardRemarks(problems, kind: draft.kind, words: words)
        var paths = Set(problems.compactMap { remarks.field(of: $0)?.path })
        for problem in problems {
            let names = problem.remedy.split { !$0.isLetter && !$0.isNumber && $0 != "_" && $0 != "." }
            for name in names where name.contains("_") || name.contains(".") { paths.insert(String(name)) }
        }
        return draft.kind.fields.filter { paths.contains($0.path) }
    }

    /// Columns that the card does not have. The row can only be registered without them.
    private var unknown: [JSONValue.Member] {
        guard let draft else { return [] }
        let blamed = Set(row.problems.map(\.field))
        return values.members.filter { blamed.contains($0.name) && draft.kind.field(path: $0.name) == nil }
    }

    // MARK: Submitted form

    static func place(in visit: Visit) -> Int? { Int(visit.field(place)) }
    static func isWhole(in visit: Visit) -> Bool { !visit.field(whole).isEmpty }

    /// Returns the row with the submitted texts. Fields that the clerk did not change stay as they were loaded.
    func corrected() throws(ProblemAnswer) -> ImportFile.Row {
        guard let draft, let submitted else { return row }
        var values = values
        let shown = Set(visit.field(Self.shown).split(separator: " ").map(String.init))
        let fields = draft.kind.fields.filter { shown.contains($0.path) }
        try submitted.requireOneAnswer(of: fields)
        let rewritten = rewritten(fields, from: draft, to: submitted)
        values.remove(Set(rewritten.map(\.path)).union(visit.fields(Self.omitted)))
        let making = CardDocument(kind: draft.kind, edition: draft.edition, day: visit.today)
        values.add(making.members(of: submitted.typed, fields: rewritten))
        if let form = draft.kind.field(role: .form), values[form.path] == nil {
            values.add([.init(form.path, .string(draft.kind.code))])
        }
        var corrected = row
        corrected.document = try values.document().bytes()
        corrected.isDocument = true
        return corrected
    }

    /// Returns the fields whose values the form replaces.
    ///
    /// A refused value is replaced even if its text is the same, because a form sends texts, and the file can have
    /// another type. But the form shows a time without seconds and offset, and an explicit null as an empty text.
    private func rewritten(_ fields: [Field], from loaded: CardDraft, to submitted: CardDraft) -> [Field] {
        let making = CardDocument(kind: loaded.kind, edition: loaded.edition, day: visit.today)
        let refused = Self.blamed(by: row.problems, in: loaded)
        return fields.filter { field in
            let (old, new) = (loaded.typed, submitted.typed)
            let isChanged = making.members(of: old, fields: [field]) != making.members(of: new, fields: [field])
            let isExact = field.type != .time && values[field.path] != .null
            return isChanged || isExact && refused.contains(field)
        }
    }

    /// Returns other refused rows with the correction of this one: those with the same value and the same error in a
    /// field. Only values that mean the same in every card are taken over. A corrected date such as `07/12/2026` shows
    /// what the others of its column mean.
    func mended(
        _ others: [ImportFile.Row], like corrected: ImportFile.Row, _ remarks: TableRemarks
    ) throws(ProblemAnswer) -> [ImportFile.Row] {
        guard let draft else { return [] }
        let new = DocumentValues((try? JSONReader.read(corrected.document)) ?? .null)
        let form = draft.kind.field(role: .form)?.path ?? ""
        let orders = dayOrders(in: new, of: draft.kind, remarks)
        let common = draft.kind.fields.filter { field in
            let (wrong, right) = (values[field.path], new[field.path])
            return orders[field.path] == nil && wrong != right && Self.isCommon(field, wrong, right, in: draft)
        }
        var mended: [ImportFile.Row] = []
        for var other in others where other.place != row.place && other.isDocument {
            let shared = other.problems(sharedWith: row).map(\.field)
            var theirs = DocumentValues((try? JSONReader.read(other.document)) ?? .null)
            guard !shared.isEmpty, theirs[form] == values[form] else { continue }
            let fields = common.filter { field in
                shared.contains { $0 == field.path || $0.hasPrefix(field.path + ".") }
                    && theirs[field.path] == values[field.path]
            }
            let omitted = visit.fields(Self.omitted).filter(shared.contains)
            let days = orders.sorted { $0.key < $1.key }.compactMap { path, order -> JSONValue.Member? in
                guard shared.contains(path), case .string(let text)? = theirs[path] else { return nil }
                let day = Spelling.settled(text, by: order)
                return day == text ? nil : JSONValue.Member(path, .string(day))
            }
            guard !fields.isEmpty || !omitted.isEmpty || !days.isEmpty else { continue }
            theirs.remove(Set(fields.map(\.path) + omitted + days.map(\.name)))
            theirs.add(fields.compactMap { field in new[field.path].map { JSONValue.Member(field.path, $0) } } + days)
            other.document = try theirs.document().bytes()
            mended.append(other)
        }
        return mended
    }

    /// Returns the orders of day and month that the corrected dates show, by field.
    private func dayOrders(
        in corrected: DocumentValues, of kind: CardKind, _ remarks: TableRemarks
    ) -> [String: Spelling.Order] {
        var orders: [String: Spelling.Order] = [:]
        for field in kind.fields where field.type == .day || field.type == .time {
            guard !remarks.hasMixedDays(at: field.path), case .string(let wrong)? = values[field.path],
                case .string(let right)? = corrected[field.path], let day = Day(written: right)
            else { continue }
            orders[field.path] = Spelling.order(of: wrong, meaning: day)
        }
        return orders
    }

    /// Returns true if a wrong value stands for the same right one in every card, as codes do and facts about the
    /// document. A day or a number such as "none" stands for another one in each card. So does a code about a person,
    /// unless the wrong text is short for its name.
    private static func isCommon(
        _ field: Field, _ wrong: JSONValue?, _ right: JSONValue?, in draft: CardDraft
    ) -> Bool {
        // An error of a spreadsheet, and the placeholder of a refused cell, stand for any value.
        if wrong?.line.contains("\"#") == true { return false }
        let isOfPerson = draft.kind.fields.contains { other in
            other.group == field.group && other.placement != .clear && other.placement != .text
        }
        if isOfPerson { return isShort(wrong, for: right, in: field.codeList.flatMap(draft.edition.codeList)) }
        guard wrong != nil else { return field.codeList != nil }
        switch field.type {
        case .code, .flag: return true
        case .settlement: return isOnlyPlace(right, named: wrong, draft.edition)
        case .group: return !draft.kind.writtenNumbers.contains(field.number)
        default: return field.isOfAct && field.role != .documentID
        }
    }

    /// True if no other settlement of the country nearly has this name.
    private static func isOnlyPlace(_ id: JSONValue?, named name: JSONValue?, _ edition: Edition) -> Bool {
        guard case .string(let id)? = id, case .string(let name)? = name else { return false }
        let near = edition.settlements.filter { settlement in
            Language.allCases.contains { LookAlikes.areNear(name, settlement.labels[$0]) }
        }
        return near.map { String($0.id) } == [id]
    }

    /// True if a text is the beginning of a code's name, as "подозр." is.
    private static func isShort(_ text: JSONValue?, for code: JSONValue?, in list: CodeList?) -> Bool {
        guard case .string(let text)? = text, case .string(let code)? = code, let known = list?.code(code) else {
            return false
        }
        let word = text[...].trimmingMarks.lowercased()
        return !word.isEmpty && Language.allCases.contains { known.labels[$0].lowercased().hasPrefix(word) }
    }

    /// Adds or removes an element of a set, as the submitted button says. Nothing is sent to the node.
    mutating func changeElements(_ act: String) {
        let parts = act.split(separator: ":", maxSplits: 1).map(String.init)
        guard parts.count == 2, var draft = submitted else { return }
        if parts[0] == "add", let field = draft.kind.field(path: parts[1]) { draft.typed.add(to: field) }
        if parts[0] == "remove" { draft.typed.remove(parts[1]) }
        self.draft = draft
    }

    /// Shows the submitted texts with problems that this page has found. Nothing is sent to the node.
    mutating func refuse(_ problems: [DocumentProblemAnswer]) {
        draft = submitted
        row.problems += problems
        isRefused = true
    }

    /// Card with the submitted texts. Fields that the form did not show have the texts of the row.
    private var submitted: CardDraft? {
        guard var draft else { return nil }
        let shown = Set(visit.field(Self.shown).split(separator: " ").map(String.init))
        let others = draft.typed.only(draft.kind.fields.filter { !shown.contains($0.path) })
        draft.typed = TypedCard(form: visit.form)
        draft.typed.fill(from: others)
        return draft
    }
}

// MARK: Page

extension RowRepair {
    /// - Parameter hasSimilarRows: true if other rows have the same error.
    func section(hasSimilarRows: Bool) -> HTML {
        let title: HTML = "<h2>\(visit(CommonWords.line)) \(visit(row.source.words))\(known)</h2>"
        guard let draft else { return "<section class=\"panel part\" id=\"repair\">\(title)\(hopeless)</section>" }
        let form = CardForm(
            draft.kind, edition: draft.edition, visit: visit, typed: draft.typed, problems: row.problems)
        let rows = isWhole ? parts(form, draft) : form.rows(of: fields)
        let body: HTML =
            "<section>\(title)\(general(form))\(omissions)\(rows, if: !isWhole)</section>\(rows, if: isWhole)"
        let sheet: HTML = "\(start)<div class=\"sheet part\" id=\"repair\">\(body)\(bar(hasSimilarRows))</div>"
        return "\(visit.form(to: visit.path, sheet))\(form.codeLists(of: fields))"
    }

    private func parts(_ form: CardForm, _ draft: CardDraft) -> HTML {
        let layout = draft.layout
        var document = layout.document
        if let id = draft.kind.field(role: .documentID) { document.insert(id, at: 0) }
        let parts = layout.parts + [CardLayout.Part(title: CardLayout.documentTitle, fields: document)]
        let sections = parts.enumerated().map { form.section($0 + 1, $1) }
        return "\(sections)"
    }

    /// Case and document of the row, so that the clerk finds the paper.
    private var known: String {
        guard let draft else { return "" }
        let roles: [FieldRole] = [.documentID, .caseNumber]
        let texts = roles.compactMap { draft.kind.field(role: $0).map { draft.typed[$0.path] } }.filter { !$0.isEmpty }
        return texts.isEmpty ? "" : " · " + texts.joined(separator: " · ")
    }

    /// Hidden fields, and the button that Enter presses.
    private var start: HTML {
        let hidden = [
            (Self.place, String(row.place)), (Self.whole, isWhole ? "true" : ""),
            (Self.shown, fields.map(\.path).joined(separator: " ")),
        ]
        let inputs: [HTML] = hidden.map { "<input type=\"hidden\" name=\"\($0)\" value=\"\($1)\">" }
        let button: HTML = "<button class=\"hidden\" name=\"do\" value=\"repair\" tabindex=\"-1\" aria-hidden=\"true\">"
        return "\(inputs)\(button)\(visit(Self.register))</button>"
    }

    /// Remarks that belong to no field of the form.
    private func general(_ form: CardForm) -> HTML {
        let others = row.problems.filter { problem in
            !fields.contains { $0.path == problem.field || problem.field.hasPrefix($0.path + ".") }
        }
        return "\(others.map(form.remarks.remark))"
    }

    private var omissions: HTML {
        let boxes = unknown.map { member -> HTML in
            let input: HTML = "<input type=\"checkbox\" name=\"\(Self.omitted)\" value=\"\(member.name)\" checked>"
            let text = visit(Self.leaveOut) + " «" + member.name + "»: " + member.value.line
            return "<label class=\"pick\">\(input)<span>\(text)</span></label>"
        }
        return boxes.isEmpty ? .empty : "<div class=\"row\"><div class=\"answer\">\(boxes)</div></div>"
    }

    private func bar(_ hasSimilarRows: Bool) -> HTML {
        let send: HTML = "<button class=\"button first\" name=\"do\" value=\"repair\">\(visit(Self.register))</button>"
        let query = ["row": String(row.place), "whole": isWhole ? "" : "true"]
        let address = visit.link(ClerkWords.path(visit.path, query)) + "#repair"
        let other: HTML = "<a href=\"\(address)\">\(visit(isWhole ? Self.onlyErrors : Self.wholeCard))</a>"
        let all: HTML =
            "<button class=\"button\" name=\"do\" value=\"\(Self.all)\">\(visit(Self.registerAll))</button> "
        return "<div class=\"bar\">\(send) \(all, if: hasSimilarRows)\(other)</div>"
    }

    /// Reasons for a row that no form can show, with its text.
    private var hopeless: HTML {
        let reasons = row.problems.map { problem -> HTML in
            let text = PlainWords(visit).sentences(of: problem)
            return "<p class=\"remark bad\">\(text) <code>\(problem.code)</code></p>"
        }
        let text = String(decoding: row.document.prefix(2000), as: UTF8.self)
        return "\(reasons)<p>\(visit(Self.inFile))</p><pre>\(text)</pre>"
    }

    private static let register = Labels(en: "Register this row", kk: "Осы жолды тіркеу", ru: "Зарегистрировать строку")
    private static let registerAll = Labels(
        en: "Correct all rows with this error", kk: "Осындай қатесі бар барлық жолды түзету",
        ru: "Исправить все строки с этой ошибкой")
    private static let wholeCard = Labels(
        en: "Show the whole card", kk: "Бүкіл карточканы көрсету", ru: "Показать всю карточку")
    private static let onlyErrors = Labels(
        en: "Show only the errors", kk: "Тек қателерді көрсету", ru: "Показать только ошибки")
    private static let leaveOut = Labels(en: "Skip", kk: "Алып тастау:", ru: "Не учитывать")
    private static let inFile = Labels(
        en: "Correct this row in the file, and upload the file again. Registered rows are not duplicated.",
        kk: "Бұл жолды файлда түзетіп, файлды қайта жүктеңіз. Тіркелген жолдар танылады.",
        ru: "Исправьте эту строку в файле и загрузите его снова. Зарегистрированные строки не повторятся.")
}
