package import Law

/// Content of the page that offers to send a form of an earlier session of the same officer.
package enum KeptFormPage {
    package static let title = Labels(
        en: "Send the form now?", kk: "Нысанды қазір жіберу керек пе?", ru: "Отправить форму сейчас?")

    /// - Parameters:
    ///   - kept: the form, sealed by the node.
    ///   - token: proof of the present session.
    package static func content(_ kept: String, token: String, in language: Language) -> HTML {
        """
        <div class="head wide"><h1>\(title[language])</h1></div>
        <div class="wide"><form class="panel" method="post" action="/\(language.rawValue)/send">
        <input type="hidden" name="form-token" value="\(token)"><input type="hidden" name="kept" value="\(kept)">
        <p>\(why[language])</p><p class="after"><button class="button first">\(send[language])</button></p>
        </form></div>
        """
    }

    private static let why = Labels(
        en: "You opened this form before you signed in again. What you typed is kept. Nothing was done yet.",
        kk: "Бұл нысанды қайта кіргенге дейін ашқансыз. Терген деректеріңіз сақталды. Әзірге ештеңе жасалған жоқ.",
        ru: "Вы открыли эту форму до повторного входа. Введённое сохранено. Пока ничего не сделано.")
    private static let send = Labels(en: "Send the form", kk: "Нысанды жіберу", ru: "Отправить форму")
}
