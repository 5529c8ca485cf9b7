import Contract
import Law

/// List of the wanted persons who have asked for a certificate, each with a link to the notice.
struct ApplicantPage: Page {
    let path = "applicants"
    let operations: [Contract.Operation] = [.listApplicants]

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let found: ApplicantListAnswer = try await visit.node.ask(
            .listApplicants, query: visit.query.filter { $0.key == "after" })
        let (words, title) = (ClerkWords(visit), visit(ApplicantWords.title))
        let columns = [
            ApplicantWords.search, CommonWords.record, ApplicantWords.time, ApplicantWords.applicant,
            ApplicantWords.office,
        ]
        let rows = found.applicants.map { line -> HTML in
            """
            <tr><th scope="row">\(line.search)</th><td>\(words.link(toRecord: line.number))</td>\
            <td>\(words.time(line.at))</td><td>\(visit(line.match))</td>\
            <td>\(line.place(visit.catalogue, on: visit.today, in: visit.language))</td></tr>
            """
        }
        let table = words.table(title, columns, rows, hidesCaption: true)
        let meaning = visit(rows.isEmpty && visit.query["after"] == nil ? ApplicantWords.none : ApplicantWords.meaning)
        let panel: HTML = """
            <div class="panel"><p>\(meaning)</p>\(table, if: !rows.isEmpty)\(Paging.link(found.next, visit))</div>
            """
        return .page(title: title, "\(words.head(title))<div class=\"wide\">\(panel)</div>")
    }
}
