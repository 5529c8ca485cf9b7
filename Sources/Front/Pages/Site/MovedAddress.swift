import Contract
import Law

/// Address of a page that an earlier release had. Bookmarks and printed papers still lead to its successor.
struct MovedAddress: Page {
    /// Released path and its successor, both after the language. The successor can repeat names of the path, such as
    /// `{form}`, and can have a query. The query of the request is appended.
    static let all: [MovedAddress] = [
        MovedAddress("approvals", to: ""), MovedAddress("candidates", to: "conflicts"),
        MovedAddress("candidates/compare", to: "conflicts/compare"),
        MovedAddress("trends", to: "forms"), MovedAddress("trends/{indicator}", to: "forms/{indicator}?years=3"),
        MovedAddress("missing", to: "due"), MovedAddress("punctuality", to: "due"),
        MovedAddress("discrepancies", to: DiscrepancyList.address),
    ]

    let path: String
    let successor: String
    let operations: [Contract.Operation] = []

    init(_ path: String, to successor: String) {
        self.path = path
        self.successor = successor
    }

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply { .redirect(address(visit)) }

    /// Refuses a form from a tab that was open during the upgrade. A redirect would look as if it had been carried out.
    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let link: HTML = "<a href=\"\(address(visit))\">\(visit(Self.next))</a>"
        return .page(title: visit(Self.title), AuditedReadText.head(visit(Self.title), link), status: 410)
    }

    private func address(_ visit: Visit) -> String {
        let target = visit.names.reduce(successor) { target, name in
            target.replacing("{\(name.key)}", with: PercentCoding.encode(name.value, keepSlashes: true))
        }
        let query = visit.query.sorted { $0.key < $1.key }
            .map { PercentCoding.encode($0.key) + "=" + PercentCoding.encode($0.value) }.joined(separator: "&")
        return visit.link(target) + (query.isEmpty ? "" : (target.contains("?") ? "&" : "?") + query)
    }

    private static let title = Labels(
        en: "This page has moved. Nothing was changed", kk: "Бұл бет көшірілді. Ештеңе өзгертілген жоқ",
        ru: "Эта страница перенесена. Ничего не изменено")
    private static let next = Labels(
        en: "Repeat it on the new page", kk: "Жаңа бетте қайталаңыз", ru: "Повторите на новой странице")
}
