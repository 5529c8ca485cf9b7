import Contract
import Law

/// Reason why a form was refused, in the language of the page.
struct AuditedReadProblem: Hashable, Sendable {
    /// Name of the wrong field; empty if the problem concerns the whole form.
    var field: String
    var text: String
    /// The node's own sentences about this case, in English. `Translations` has them in the other languages.
    var details: [Sentence] = []
    /// False if the request may have been carried out.
    var isDefinite = true

    init(_ field: String = "", _ text: String) {
        self.field = field
        self.text = text
    }

    init(_ problem: ProblemAnswer, _ visit: Visit) {
        field = problem.field
        isDefinite = problem.isDefinite
        if let words = problem.words {
            // The words can quote a ground of the catalogue, which names fields by their paths.
            text = PlainWords(visit).sentence(words[visit.language])
        } else if let known = Self.known[problem.code] {
            text = visit(known)
        } else {
            text = visit(Self.refused)
            details = ProblemText.sentences(of: problem)
        }
        if !problem.isDefinite { text += " " + visit(Self.unknownResult) }
    }

    private static let known: [String: Labels] = [
        "no-line": Labels(
            en: "This node is offline, and only the centre can run this query. Try again when the connection is back.",
            kk: "Орталықпен байланыс жоқ, ал бұған тек орталық жауап бере алады. Байланыс қалпына келгенде қайталаңыз.",
            ru: "Нет связи с центром, а ответить может только он. Повторите, когда связь восстановится."),
        "no-leader": slow, "timed-out": slow, "busy": slow, "starting": slow, "stopping": slow,
        "not-signed-in": Labels(
            en: "The centre does not recognise your session. Sign out, and sign in again while the node is online.",
            kk: "Орталық сіздің кіргеніңізді білмейді. Шығып, байланыс бар кезде қайта кіріңіз.",
            ru: "Центр не знает о вашем входе. Выйдите и войдите снова, когда есть связь."),
        "forbidden": Labels(
            en: "Your role does not allow this, or the basis or purpose is missing.",
            kk: "Рөліңіз бұған рұқсат бермейді немесе негізі не мақсаты көрсетілмеген.",
            ru: "Ваша роль этого не позволяет, либо не указаны основание или цель."),
        "needs-second-officer": Labels(
            en: "This needs approval by a second officer of your role. The request is stored; nothing else was done.",
            kk:
                "Рөлі сіздікімен бірдей екінші қызметкердің келісімі керек. Өтінім сақталды, басқа ештеңе жасалмады.",
            ru: "Нужно согласие второго сотрудника с вашей ролью. Запрос сохранён, больше ничего не сделано."),
        "read-only": Labels(
            en: "The node is currently read-only. Nothing was changed. Inform the operator.",
            kk: "Торап қазір тек оқу режимінде. Ештеңе өзгертілген жоқ. Операторға хабарлаңыз.",
            ru: "Узел сейчас работает только на чтение. Ничего не изменено. Сообщите оператору."),
    ]

    private static let slow = Labels(
        en: "The centre is temporarily unavailable. Try again in a minute.",
        kk: "Орталық қазір жауап бере алмайды. Бір минуттан кейін қайталаңыз.",
        ru: "Центр сейчас не может ответить. Повторите через минуту.")
    private static let refused = Labels(
        en: "The request was refused.", kk: "Сұрау қабылданбады.", ru: "Запрос отклонён.")
    private static let unknownResult = Labels(
        en: "It is not known whether the request was carried out. Check the audit log before you retry.",
        kk: "Оның орындалғаны белгісіз: қайталамас бұрын журналды қараңыз.",
        ru: "Неизвестно, выполнен ли он: прежде чем повторять, посмотрите журнал.")
}
