import Contract
package import Law

/// Content of the page on which an officer signs in. It takes the place of a page that needs an officer.
package struct SignInPage: Sendable {
    package enum Reason: Hashable, Sendable {
        case first
        /// A form was sent after the session's end.
        case ended
        case signedOut
        /// Login, password or code is wrong.
        case refused
        /// Too many wrong passwords.
        case slowedDown
        /// Too many wrong one-time codes with the right password.
        case wrongCodes
        /// The form was typed by another officer, so it was not carried out.
        case otherOfficer
    }

    package var language: Language
    package var reason: Reason
    /// Path in the site that opens after the sign-in.
    package var next: String
    package var login = ""
    /// Form that is carried out after the sign-in, sealed by the node; empty if there is none.
    package var kept = ""

    package init(
        language: Language, reason: Reason, next: String, login: String = "", kept: String = ""
    ) {
        self.language = language
        self.reason = reason
        self.next = next
        self.login = login
        self.kept = kept
    }

    package static let title = Labels(en: "Sign in", kk: "Кіру", ru: "Вход")

    package var content: HTML {
        """
        <div class="head wide"><h1>\(text(Self.title))</h1></div>
        <div class="wide"><form class="panel narrow" method="post" action="/\(language.rawValue)/sign-in">
        \(remark)<input type="hidden" name="next" value="\(next)">\
        \("<input type=\"hidden\" name=\"kept\" value=\"\(kept)\">", if: !kept.isEmpty)
        \(field("login", Self.login, "autocomplete=\"username\" autocapitalize=\"none\" spellcheck=\"false\" required"))
        \(field("password", Self.password, "type=\"password\" autocomplete=\"current-password\" required"))
        \(field("code", Self.code, "inputmode=\"numeric\" autocomplete=\"one-time-code\" aria-describedby=\"code-h\""))
        <p class="hint" id="code-h">\(text(Self.codeHint))</p>
        <p class="after"><button class="button first">\(text(Self.enter))</button></p>
        <p class="note">\(text(Self.help))</p>\(discard, if: reason == .otherOfficer)
        <p class="note"><a href="/\(language.rawValue)/\(CheckPage.path)">\(text(CheckPage.title))</a></p></form></div>
        """
    }

    /// Content of the page after a sign-in whose password somebody else may have.
    ///
    /// - Parameter next: path in the site that the officer wanted. Nil if another page follows the notice.
    package static func warning(in language: Language, next: String?) -> HTML {
        notice(isItYou[language], guessedCodes, language, next)
    }

    /// Content of the page after a sign-in with a login that ends soon.
    ///
    /// - Parameters:
    ///   - last: the last day.
    ///   - next: as in `warning`.
    package static func ending(_ last: Day, in language: Language, next: String?) -> HTML {
        notice(lastDay[language] + " " + last.words, longer, language, next)
    }

    private static func notice(_ title: String, _ text: Labels, _ language: Language, _ next: String?) -> HTML {
        guard let next else {
            return """
                <div class="wide"><div class="panel"><p class="remark warn" role="alert"><b>\(title)</b> \
                \(text[language])</p></div></div>

                """
        }
        return """
            <div class="head wide"><h1>\(title)</h1></div><div class="wide"><div class="panel"><p>\(text[language])</p>
            <p class="acts"><a class="button first" href="\(next)">\(goOn[language])</a></p></div></div>
            """
    }

    private func text(_ labels: Labels) -> String { labels[language] }

    private func field(_ name: String, _ label: Labels, _ attributes: HTML) -> HTML {
        """
        <p class="ask"><label for="\(name)">\(text(label))</label>\
        <input id="\(name)" name="\(name)" class="w-m"\(" value=\"\(login)\"", if: name == "login") \(attributes)></p>
        """
    }

    private var discard: HTML {
        "<p class=\"note\"><a href=\"/\(language.rawValue)/sign-in\">\(text(Self.withoutForm))</a></p>"
    }

    private var remark: HTML {
        let (labels, isBad): (Labels, Bool)
        switch reason {
        case .first: return .empty
        case .ended: (labels, isBad) = (kept.isEmpty ? Self.endedWithoutForm : Self.endedWithForm, false)
        case .signedOut: (labels, isBad) = (Self.signedOut, false)
        case .refused: (labels, isBad) = (Self.refused, true)
        case .slowedDown: (labels, isBad) = (Self.slowedDown, true)
        case .wrongCodes: (labels, isBad) = (Self.wrongCodes, true)
        case .otherOfficer: (labels, isBad) = (Self.otherOfficer, true)
        }
        return "<p class=\"remark\(" bad", if: isBad)\" role=\"\(isBad ? "alert" : "status")\">\(text(labels))</p>"
    }
}

extension SignInPage {
    private static let login = Labels(en: "Login", kk: "Логин", ru: "Логин")
    private static let password = Labels(en: "Password", kk: "Құпиясөз", ru: "Пароль")
    private static let code = Labels(en: "TOTP code", kk: "Бір реттік код", ru: "Одноразовый код")
    private static let codeHint = Labels(
        en: "Six digits from the authenticator app on your phone. Registrars leave it empty.",
        kk: "Телефондағы аутентификатор көрсеткен алты цифр. Тіркеушілер бос қалдырады.",
        ru: "Шесть цифр из аутентификатора на телефоне. Регистраторы оставляют поле пустым.")
    private static let enter = Labels(en: "Sign in", kk: "Кіру", ru: "Войти")
    private static let help = Labels(
        en: "Lost the password or the phone? An operator of the centre issues new ones.",
        kk: "Құпиясөзді не телефонды жоғалттыңыз ба? Жаңасын орталықтың операторы береді.",
        ru: "Потеряли пароль или телефон? Новые выдаёт оператор центра.")

    private static let endedWithForm = Labels(
        en: "Your session has ended. What you typed is kept: sign in, and the form will be sent.",
        kk: "Сеансыңыз аяқталды. Терген деректеріңіз сақталды: кіріңіз, сонда нысан жіберіледі.",
        ru: "Сеанс завершился. Введённое сохранено: войдите, и форма будет отправлена.")
    private static let endedWithoutForm = Labels(
        en: """
            Your session has ended, and the form is too large to be kept. Nothing was done. Sign in, open the page \
            again, and choose the file once more.
            """,
        kk: """
            Сеансыңыз аяқталды, ал нысан сақтауға тым үлкен. Ештеңе жасалған жоқ. Кіріп, бетті қайта ашыңыз да, файлды \
            тағы бір рет таңдаңыз.
            """,
        ru: """
            Сеанс завершился, а форма слишком велика, чтобы её сохранить. Ничего не сделано. Войдите, снова откройте \
            страницу и выберите файл ещё раз.
            """)
    private static let signedOut = Labels(
        en: "You have signed out.", kk: "Сіз шықтыңыз.", ru: "Вы вышли.")
    private static let refused = Labels(
        en: "Login, password or code is wrong. Check them, and wait for the next code.",
        kk: "Логин, құпиясөз не код қате. Тексеріп, келесі кодты күтіңіз.",
        ru: "Логин, пароль или код неверны. Проверьте их и дождитесь следующего кода.")
    private static let slowedDown = Labels(
        en: "Too many attempts. This one was not checked. Wait a minute, then try again.",
        kk: "Әрекет тым көп болды. Бұл жолғысы тексерілмеді. Бір минут күтіп, қайталаңыз.",
        ru: "Слишком много попыток. Эта не проверялась. Подождите минуту и повторите.")
    private static let wrongCodes = Labels(
        en: """
            Too many wrong TOTP codes were entered with this password, so the login is locked: for a minute at first, \
            for an hour at most. If they were not yours, ask an operator of the centre for a new password.
            """,
        kk: """
            Бұл құпиясөзбен қате бір реттік код тым көп енгізілді, сондықтан күту керек: алдымен бір минут, ең көбі \
            бір сағат. Оларды сіз енгізбесеңіз, орталықтың операторынан жаңа құпиясөз сұраңыз.
            """,
        ru: """
            С этим паролем введено слишком много неверных одноразовых кодов, поэтому нужно подождать: сначала \
            минуту, не больше часа. Если вводили не вы, попросите у оператора центра новый пароль.
            """)
    private static let isItYou = Labels(
        en: "Was it you?", kk: "Бұл сіз бе едіңіз?", ru: "Это были вы?")
    private static let guessedCodes = Labels(
        en: """
            In the last day, many wrong TOTP codes were entered with your password. If they were not yours, ask an \
            operator of the centre for a new password now.
            """,
        kk: """
            Соңғы тәулікте құпиясөзіңізбен көп қате бір реттік код енгізілді. Оларды сіз енгізбесеңіз, орталықтың \
            операторынан қазір жаңа құпиясөз сұраңыз.
            """,
        ru: """
            За последние сутки с вашим паролем введено много неверных одноразовых кодов. Если вводили не вы, сейчас же \
            попросите у оператора центра новый пароль.
            """)
    private static let lastDay = Labels(
        en: "Your login is valid until:", kk: "Логиніңіздің соңғы күні:", ru: "Последний день вашего логина:")
    private static let longer = Labels(
        en: "If you need it for longer, ask an operator of the centre before that day.",
        kk: "Ол ұзағырақ қажет болса, сол күнге дейін орталықтың операторынан сұраңыз.",
        ru: "Если он нужен дольше, попросите об этом оператора центра до этого дня.")
    private static let goOn = Labels(en: "Continue", kk: "Жалғастыру", ru: "Продолжить")
    private static let otherOfficer = Labels(
        en: "Another officer filled in the form, so it was not submitted. That officer must sign in.",
        kk: "Нысанды басқа қызметкер толтырған, сондықтан ол орындалмады. Сол қызметкер кіруі керек.",
        ru: "Форму заполнил другой сотрудник, поэтому она не выполнена. Должен войти он сам.")
    private static let withoutForm = Labels(
        en: "Sign in without this form", kk: "Бұл нысансыз кіру", ru: "Войти без этой формы")
}
