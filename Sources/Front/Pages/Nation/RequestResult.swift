import Contract
import Law

/// Answer to a request that was carried out: new secrets, and whatever the officer must do or know next.
struct RequestResult {
    let kept: KeptAnswers.Kept

    /// Members that no node shows again.
    private static let secrets: Set = ["password", "one_time_secret", "token", "key"]
    /// Members that the officer needs. The others repeat the request, or are for programs.
    static let shown = secrets.union([
        "login", "name", "first_half_with", "expires", "connected", "certificate", "authority", "warning", "voters",
    ])

    var isDone: Bool { kept.answer["done"] != .bool(false) }

    func html(_ visit: Visit) -> HTML {
        let shown = Self.needed(kept.answer)
        let until = String(visit.moment(kept.until).suffix(5))
        let note: HTML = "<p class=\"remark warn\">\(visit(Self.onlyNow)) \(until).</p>"
        return "\(ApprovalWords.html(shown, visit))\(note, if: Self.hasSecret(shown))\(next(visit))"
    }

    private func next(_ visit: Visit) -> HTML {
        if kept.answer["ends_setup"] == .bool(true) { return "<p class=\"remark warn\">\(visit(SetupWords.ended))</p>" }
        // The page of a matter says on which nodes the data are gone.
        if case .integer(let matter)? = kept.answer["matter"] {
            let name = visit(PersonalWords.matter) + " № \(matter)"
            return "<p><a href=\"\(visit.link("personal/\(matter)"))\">\(name)</a></p>"
        }
        if case .string(let number)? = kept.answer["number"] {
            return "<p>\(visit(RecordComparison.record)) \(AuditedReadWords(visit).record(number))</p>"
        }
        if let held = try? HeldConfirmAnswer(json: kept.answer) { return HeldDecision.summary(held, visit) }
        guard let decision = try? DecisionAnswer(json: kept.answer), !decision.joinedBy.isEmpty else { return .empty }
        return "<p class=\"remark warn\">\(visit(SubjectDecision.stillJoined))</p>"
    }

    private static func needed(_ json: JSONValue) -> JSONValue {
        guard case .object(let members) = json else { return .null }
        let needed = members.compactMap { member -> JSONValue.Member? in
            switch (member.name, member.value) {
            case ("officer", _), ("after", _): .init(member.name, self.needed(member.value))
            case ("officers", .array(let officers)): .init(member.name, .array(officers.map(self.needed)))
            case (_, .null), (_, .string("")): nil
            default: shown.contains(member.name) ? member : nil
            }
        }
        return .object(needed)
    }

    private static func hasSecret(_ json: JSONValue) -> Bool {
        if case .array(let officers)? = json["officers"] { return officers.contains(where: hasSecret) }
        return secrets.contains { json[$0] != nil }
    }

    private static let onlyNow = Labels(
        en: "Passwords, tokens and keys are never shown again. Write them down. This page keeps them until",
        kk: "Құпиясөздер, токендер мен кілттер қайта көрсетілмейді. Жазып алыңыз. Бұл бетте сақталу мерзімі:",
        ru: "Пароли, токены и ключи больше не показываются. Запишите их. Эта страница хранит их до")
}
