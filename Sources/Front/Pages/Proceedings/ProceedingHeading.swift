import Contract
import Law

/// Heading of a proceeding's page: whether it is cancelled, has ended or is late, and for whom it waits.
struct ProceedingHeading {
    let found: ProceedingAnswer
    let visit: Visit
    /// Number of the request for a step that waits for a second officer; nil if the visitor knows of none.
    var request: UInt64?

    /// Returns the number of the waiting request for a step of the proceeding.
    static func request(in found: ProceedingAnswer, _ visit: Visit) async -> UInt64? {
        guard found.next.contains(where: \.needsSecondOfficer), visit.may(.listApprovals),
            let all: [ApprovalAnswer] = try? await visit.node.list(.listApprovals)
        else { return nil }
        let numbers = [found.line.number, found.line.provisional].compactMap { $0.map(JSONValue.string) }
        return all.last { $0.isWaiting && $0.known == .takeStep && numbers.contains($0.request["number"] ?? .null) }?
            .number
    }

    var text: String {
        let line = found.line
        let state = line.stateName.capitalizedFirst
        if let heading = found.heading { return "\(heading.name.capitalizedFirst) (\(visit.day(heading.since)))" }
        if line.isForked { return visit(ProceedingWords.forked).capitalizedFirst }
        if request != nil { return "\(state). \(visit(Self.second))" }
        // A granted right or a given consent is closed and still in force. "Ended" would say the opposite.
        if found.isClosed { return found.next.isEmpty ? "\(state). \(visit(Self.ended))" : state }
        // Without a term, such as a file in the archive, no step is owed.
        guard let until = line.until, !found.next.isEmpty else { return state }
        let roles = ProceedingWords(visit).roles(Set(found.next.flatMap(\.roles)).sorted())
        let first = line.term == "late" ? "\(visit(Self.late)) \(visit.day(until))" : state
        return "\(first). \(visit(Self.waits)) \(roles)"
    }

    var html: HTML {
        let line = found.line
        let over = line.name.capitalizedFirst + " · " + (line.number ?? line.provisional)
        let link: HTML = "<p><a href=\"\(ApprovalsPage.address(request, visit))\">\(visit(ApprovalsPage.show))</a></p>"
        return ClerkWords(visit).head(text, over: over, below: request == nil ? .empty : link)
    }

    private static let second = Labels(
        en: "Awaiting approval by a second officer", kk: "Екінші қызметкерді күтуде", ru: "Ждёт второго сотрудника")
    private static let ended = Labels(
        en: "The proceeding has ended", kk: "Іс жүргізу аяқталды", ru: "Производство окончено")
    private static let late = Labels(
        en: "Overdue: the deadline was", kk: "Мерзімі өтті, соңғы күні:", ru: "Просрочено: последний день был")
    private static let waits = Labels(en: "Waiting for:", kk: "Келесі қадамды жасайтын:", ru: "Следующий шаг делает:")
}
