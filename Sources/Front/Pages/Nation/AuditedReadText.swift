import Contract
import Law

/// Labels and page fragments shared by all pages that show personal data.
enum AuditedReadText {
    static func head(_ title: String, _ intro: HTML) -> HTML {
        "<div class=\"head wide\"><h1>\(title)</h1>\("<p class=\"note\">\(intro)</p>", if: !intro.isEmpty)</div>"
    }

    /// Returns the path of the present page for links. Characters from the browser's address are escaped again.
    static func path(_ visit: Visit) -> String { PercentCoding.encode(visit.path, keepSlashes: true) }

    /// Name of the query's member with the key of the answer before, whose reasons a new question takes over.
    static let before = "before"

    /// Returns the time of an answer, its reasons and a link for a new question.
    static func origin(_ kept: KeptAnswers.Kept, _ visit: Visit) -> HTML {
        let reasons = [kept.field("basis"), kept.field("purpose")].filter { !$0.isEmpty }.joined(separator: " · ")
        let until = String(visit.moment(kept.until).suffix(5))
        let time: HTML = "\(visit(answeredAt)) \(visit.moment(kept.since)). \(visit(keptUntil)) \(until)."
        return """
            <div class="known"><p>\(time) \(visit(noSecondLook)) \
            <a href="\(visit.link(AuditedReadText.path(visit)))?\(before)=\(kept.key)">\(visit(askAgain))</a>\
            \("<br>\(visit(reasonsGiven)): \(reasons)", if: !reasons.isEmpty)</p></div>
            """
    }

    /// Returns a table of texts. If a long word makes it wider than the screen, it scrolls, also by keyboard.
    ///
    /// - Parameter heads: names of the columns; nil for a column of buttons.
    static func table(_ name: String, _ heads: [Labels?], _ rows: [HTML], _ visit: Visit) -> HTML {
        let cells: [HTML] = heads.map { head in head.map { "<th scope=\"col\">\(visit($0))</th>" } ?? "<td></td>" }
        let names = heads.map { head in head.map { visit($0) } ?? "" }
        let lines = rows.map { $0.namingCells(names) }
        return """
            <div class="scroll" tabindex="0" role="group" aria-label="\(name)"><table class="table words">\
            <thead><tr>\(cells)</tr></thead><tbody>\(lines)</tbody></table></div>
            """
    }

    static let show = Labels(en: "Show", kk: "Көрсету", ru: "Показать")
    static let closed = Labels(
        en: "To see the present data, send a new query.", kk: "Қазіргі деректерді көру үшін жаңа сұрау жіберіңіз.",
        ru: "Чтобы увидеть текущие данные, отправьте новый запрос.")
    static let gone = Labels(
        en: """
            This result has expired. No new query was sent. Results about persons are kept for ten minutes, or until \
            any person's data are blocked or destroyed.
            """,
        kk: """
            Бұл жауап енді сақталмайды. Қайта сұрау жіберілген жоқ. Адамдар туралы жауаптар он минут немесе біреудің \
            деректері бұғатталғанға не жойылғанға дейін сақталады.
            """,
        ru: """
            Этот ответ больше не хранится. Повторный запрос не отправлен. Ответы о лицах хранятся десять минут или до \
            тех пор, пока чьи-либо данные не заблокируют или не уничтожат.
            """)
    private static let answeredAt = Labels(en: "Retrieved on", kk: "Жауап уақыты:", ru: "Ответ от")
    private static let keptUntil = Labels(en: "Kept until", kk: "Сақталу мерзімі:", ru: "Хранится до")
    private static let noSecondLook = Labels(
        en: "Reloading this page sends no new query.", kk: "Бетті жаңарту қайта сұрау жібермейді.",
        ru: "Обновление страницы не отправляет новый запрос.")
    private static let askAgain = Labels(en: "New query", kk: "Жаңа сұрау", ru: "Новый запрос")
    static let reasonsGiven = Labels(en: "Basis and purpose", kk: "Негізі мен мақсаты", ru: "Основание и цель")
}
