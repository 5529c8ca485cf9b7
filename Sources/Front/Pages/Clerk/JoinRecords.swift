import Contract
import Law

/// Joins two records about one matter that two offices have registered under the same document id.
///
/// The join cannot be undone. So the officer first sees both records side by side.
struct JoinRecords: Page {
    let path = "records/join"
    let operations: [Contract.Operation] = [.joinRecords, .showRecord]

    /// Name of a hidden field with the numbers of the records that the officer has compared.
    private static let compared = "compared"

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        var filled = visit
        filled.form = [FormField("number", visit.query["number"] ?? "")]
        return .page(title: visit(Self.title), page(AuditedReadForm(visit: filled)))
    }

    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let request = RecordJoinRequest(
            number: visit.field("number"), other: visit.field("other"), basis: visit.field("basis"))
        do throws(ProblemAnswer) {
            guard !request.basis.isEmpty else { throw ActRows.missing("basis", AuditedReadForm.noBasis) }
            guard visit.field(Self.compared) == Self.numbers(of: request) else {
                let records = try await RecordComparison.ask(
                    [("number", request.number), ("other", request.other)],
                    reasons: ["basis": request.basis, "purpose": visit(Self.title)], visit)
                return comparison(of: records, request, visit)
            }
            let _: DecisionAnswer = try await visit.node.ask(.joinRecords, body: request)
            return .redirect(ClerkWords(visit).address(ofRecord: request.number))
        } catch {
            if let waiting = ApprovalsPage.waiting(error, visit) { return waiting }
            let form = AuditedReadForm(visit: visit, problems: [AuditedReadProblem(error, visit)])
            return .page(title: visit(Self.title), page(form), status: error.status)
        }
    }

    private static func numbers(of request: RecordJoinRequest) -> String { request.number + " " + request.other }

    private func comparison(of records: RecordComparison, _ request: RecordJoinRequest, _ visit: Visit) -> PageReply {
        let sent = [
            ("number", request.number), ("other", request.other), ("basis", request.basis),
            (Self.compared, Self.numbers(of: request)),
        ]
        let fields: [HTML] = sent.map { AuditedReadForm.hidden($0.0, $0.1) }
        let bar: HTML = "<div class=\"bar\"><button class=\"button first\">\(visit(Self.join))</button></div>"
        let content: HTML =
            "\(fields)<div class=\"sheet\"><section>\(records.values)</section>\(bar)</div>"
        let head = AuditedReadText.head(visit(Self.title), "\(visit(Self.meaning))")
        return .page(title: visit(Self.title), "\(head)<div class=\"wide\">\(visit.form(to: path, content))</div>")
    }

    private func page(_ form: AuditedReadForm) -> HTML {
        let visit = form.visit
        let content: HTML = """
            <div class="sheet"><section>\(form.row("number", RecordComparison.first, hint: Self.numberHint))\
            \(form.row("other", RecordComparison.second, hint: Self.numberHint))\
            \(form.row("basis", AuditedReadForm.basis, width: "w-n", hint: ActRows.nameless))</section>\
            <div class="bar"><button class="button first">\(visit(ComparePage.compare))</button></div></div>
            """
        return """
            \(AuditedReadText.head(visit(Self.title), "\(visit(Self.meaning))"))<div class="wide">\(form.summary)\
            \(visit.form(to: path, content))</div>
            """
    }

    static let title = Labels(
        en: "Join with another record", kk: "Басқа жазбамен біріктіру", ru: "Объединить с другой записью")
    static let meaning = Labels(
        en: "Use this for two cards about one event with the same sender and document id. This cannot be undone.",
        kk: "Жіберушісі мен құжат нөмірі бірдей, бір іс туралы екі карточка үшін. Мұны кері қайтару мүмкін емес.",
        ru: "Для двух карточек об одном деле с тем же отправителем и номером документа. Отменить это нельзя.")
    private static let join = Labels(
        en: "Join these records", kk: "Осы жазбаларды біріктіру", ru: "Объединить эти записи")
    static let numberHint = Labels(
        en: "The confirmed number: 2026/00000123", kk: "Расталған нөмірі: 2026/00000123",
        ru: "Подтверждённый номер: 2026/00000123")
}
