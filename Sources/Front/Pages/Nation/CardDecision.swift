import Contract
import Law

/// Decision of an official that cards are about somebody else than they name, or are about this person after all.
enum CardDecision {
    static let part = DecisionForm.Choice(
        "part",
        Labels(
            en: "They are about somebody else", kk: "Олар басқа адам туралы", ru: "Они о другом лице"))
    static let restore = DecisionForm.Choice(
        "restore",
        Labels(
            en: "They are about the person whom they name (reverses a decision)",
            kk: "Олар аталған адамның өзі туралы (шешім қайтарып алынады)",
            ru: "Они о том, кого называют (решение отменяется)"))
    private static let mark = "cards"

    /// Returns the form beside a found person.
    static func html(_ subject: String, _ kept: KeptAnswers.Kept, _ form: AuditedReadForm) -> HTML {
        let decision = DecisionForm.html("\(subject)-\(mark)", [part, restore], kept, form, isFolded: true) { form in
            form.row("records", CommonWords.cards, width: "w-n", hint: example)
                + form.row("about", about, hint: unknown, isOptional: true)
        }
        return "<section class=\"panel\"><h2>\(form.visit(title))</h2>\(decision)</section>"
    }

    static func decide(_ visit: Visit) async throws(ProblemAnswer) -> Labels {
        let records = visit.field("records").split { $0 == "," || $0.isWhitespace }.map(String.init)
        let about = visit.field("about")
        guard let subject = visit.field("part").split(separator: "-").first.flatMap({ UInt64($0) }), !records.isEmpty,
            about.isEmpty || UInt64(about) != nil
        else {
            throw .invalid("The form names no cards, or no subject. Nothing was changed.")
        }
        let isTakenBack = visit.field("decision") == restore.value
        let request = CardPartRequest(
            records: records, subject: isTakenBack ? nil : subject, about: isTakenBack ? nil : UInt64(about),
            basis: visit.field("basis"))
        let _: DecisionAnswer = try await visit.node.ask(.partCards, body: request)
        return isTakenBack ? restored : parted
    }

    private static let title = Labels(
        en: "If somebody has misused this identity", kk: "Егер бұл адамның деректерін басқа біреу пайдаланса",
        ru: "Если данными этого лица воспользовался другой человек")
    private static let example = Labels(
        en: "confirmed numbers, such as 2026/00000123", kk: "расталған нөмірлер, мысалы 2026/00000123",
        ru: "подтверждённые номера, например 2026/00000123")
    private static let about = Labels(
        en: "Subject that the cards are about", kk: "Олар шын мәнінде кім туралы: субъект",
        ru: "О ком они на самом деле: субъект")
    private static let unknown = Labels(
        en: "leave empty if unknown", kk: "белгісіз болса, бос қалдырыңыз", ru: "пусто, если неизвестно")
    private static let parted = Labels(
        en: "Decided: the cards are no longer about this person. Correct them, because they still state the data.",
        kk: "Шешім қабылданды: карточкалар енді бұл адам туралы емес. Деректері әлі сонда, сондықтан оларды түзетіңіз.",
        ru: "Решено: карточки больше не относятся к этому лицу. Исправьте их: данные лица в них остались.")
    private static let restored = Labels(
        en: "Decided: the cards are about the person whom they name.",
        kk: "Шешім қабылданды: карточкалар өздері атаған адам туралы.",
        ru: "Решено: карточки о том лице, которое называют.")
}
