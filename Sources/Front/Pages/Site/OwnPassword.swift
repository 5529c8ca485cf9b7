import Contract
import Law

/// Password and one-time code that an officer types again, because an open session alone changes no access.
enum OwnPassword {
    private static let (password, code) = ("password", "code")

    static func rows(_ form: AuditedReadForm, hint: Labels? = nil) -> HTML {
        """
        \(form.row(password, present, hint: hint, more: " type=\"password\""))\
        \(form.row(code, nextCode, hint: codeHint, isOptional: true, more: " inputmode=\"numeric\""))
        """
    }

    /// Returns the submitted password and code. The password is empty if the officer typed none.
    static func given(_ visit: Visit) -> OwnPasswordRequest {
        let digits = visit.field(code).filter { !$0.isWhitespace }
        return OwnPasswordRequest(password: visit.field(password), code: digits.isEmpty ? nil : digits)
    }

    /// Returns the visit without password and code, so that no page and no kept answer contains them.
    static func removed(from visit: Visit) -> Visit {
        var visit = visit
        visit.form.removeAll { [password, code].contains($0.name) }
        return visit
    }

    private static let present = Labels(
        en: "Your current password", kk: "Сіздің қазіргі құпиясөзіңіз", ru: "Ваш нынешний пароль")
    private static let nextCode = Labels(
        en: "Your next TOTP code", kk: "Сіздің келесі бір реттік кодыңыз", ru: "Ваш следующий одноразовый код")
    private static let codeHint = Labels(
        en: "Six digits that you have not used yet. Registrars leave it empty",
        kk: "Әлі қолданбаған алты цифр. Тіркеушілер бос қалдырады",
        ru: "Шесть цифр, которые вы ещё не вводили. Регистраторы оставляют поле пустым")
}
