import Contract
import Law

/// Query parameters of an audited read, built from the submitted form.
enum AuditedReadQuery {
    /// Returns the given values and the reasons, without empty ones.
    static func of(_ visit: Visit, _ values: [String: String] = [:]) -> [String: String] {
        var query = values
        for name in ["basis", "purpose", "limit", "after"] { query[name] = visit.field(name) }
        return query.filter { !$0.value.isEmpty }
    }
}

/// Largest number of lines in a list.
enum LineLimit {
    private static let choices = [Limits.listLines, 500, 2_000]

    static func row(_ form: AuditedReadForm) -> HTML {
        form.choice("limit", most, choices.map { (String($0), form.visit.number($0)) })
    }

    /// Returns a note if the list is probably cut.
    static func note(_ count: Int, _ kept: KeptAnswers.Kept, _ visit: Visit) -> HTML {
        guard count >= Int(kept.field("limit")) ?? Limits.listLines else { return "" }
        return "<p class=\"remark warn\">\(visit(cut)) \(visit.number(count)).</p>"
    }

    private static let most = Labels(en: "Maximum rows", kk: "Жолдар саны, ең көбі", ru: "Строк не более")
    private static let cut = Labels(
        en: "There may be more rows. Raise the limit, or narrow the query. Shown:",
        kk: "Жолдар бұдан көп болуы мүмкін. Санын көбейтіңіз немесе сұрауды нақтылаңыз. Көрсетілгені:",
        ru: "Строк может быть больше. Увеличьте число или уточните запрос. Показано:")
}
