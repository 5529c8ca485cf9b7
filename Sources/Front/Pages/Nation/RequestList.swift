import Contract
import Law

/// Lines of the desk for requests that need two officers: those that wait, and how earlier ones have ended.
struct RequestList {
    private let visit: Visit
    private let requests: [ApprovalAnswer]

    /// Returns nil if this node cannot list the requests for the visitor. `WaitingList` then has their number.
    init?(_ visit: Visit) async {
        guard visit.may(.listApprovals),
            let all: [ApprovalAnswer] = try? await visit.node.list(.listApprovals)
        else { return nil }
        self.visit = visit
        // An auditor decides nothing, and sees the requests of all roles.
        requests = all.filter { $0.role == visit.visitor.role.rawValue || !visit.may(.decideApproval) }
    }

    var needsVisitor: Bool { requests.contains { $0.waits(for: visit) } }

    var waiting: HTML {
        let waiting = requests.filter(\.isWaiting)
        guard !waiting.isEmpty else { return .empty }
        let sorted = waiting.filter { $0.waits(for: visit) } + waiting.filter { !$0.waits(for: visit) }
        return "<div class=\"panel part\" id=\"requests\">\(table(Self.title, sorted))</div>"
    }

    var earlier: HTML {
        let ended = requests.filter { !$0.isWaiting }.sorted { $0.number > $1.number }
        guard !ended.isEmpty else { return .empty }
        let summary: HTML = "<summary>\(visit(Self.ended)) (\(ended.count))</summary>"
        return "<details class=\"panel part\">\(summary)\(table(Self.ended, ended, hidesCaption: true))</details>"
    }

    private func table(_ title: Labels, _ requests: [ApprovalAnswer], hidesCaption: Bool = false) -> HTML {
        let rows: [HTML] = requests.map { one in
            let name = "№ \(one.number). " + visit.name(of: .request, one.operation)
            let state: HTML = "\(ApprovalWords.state(of: one, visit))"
            return """
                <tr><th scope="row"><a href="\(ApprovalsPage.address(one.number, visit))">\(name)</a></th>\
                <td>\(AuditedReadWords(visit).officer(one.officer))</td>\
                <td>\(one.waits(for: visit) ? "<b>\(state)</b>" : state)</td></tr>
                """
        }
        let columns = [Self.request, Self.author, ProceedingWords.state]
        return ClerkWords(visit).table(visit(title), columns, rows, hidesCaption: hidesCaption)
    }

    private static let title = Labels(
        en: "Requests for two-person approval", kk: "Екі қызметкер шешетін өтінімдер",
        ru: "Запросы, для которых нужны два сотрудника")
    private static let ended = Labels(en: "Earlier requests", kk: "Бұрынғы өтінімдер", ru: "Прежние запросы")
    private static let request = Labels(en: "Request", kk: "Өтінім", ru: "Запрос")
    private static let author = Labels(en: "Requested by", kk: "Кім берді", ru: "Автор")
}
