import Contract
package import Law

/// Everything around the content of a page: top bar, languages, menu, and the strip that a cut line shows.
package struct Frame: Sendable {
    package var language: Language
    /// Path after the language, with its query, for links to the same page in other languages.
    package var address: String
    /// Name of the territory, or of the centre.
    package var place: Labels
    /// Officer who has signed in; nil before the sign-in.
    package var visitor: Visitor?
    package var formToken: String
    package var menu: [MenuItem]
    /// State of a territory's line to the centre; nil while it is connected, and at the centre.
    package var cut: LineCut?
    /// True if the content rests on records, and the centre cannot read some of them.
    package var isIncomplete = false
    /// Damaged records that the lists on the page omit.
    package var unreadable: [String] = []
    /// True while this node lacks records of its territory.
    package var isRebuilding = false
    /// True until the cluster's setup has ended.
    package var isInSetup = false

    /// Line to the centre that is down.
    package struct LineCut: Hashable, Sendable {
        /// Time since which there is no connection, as people write it; empty if unknown.
        package var since: String
        /// Documents that the centre has not received yet, as people write the number.
        package var waiting: String
        /// Address of their list; nil if the visitor may not see it.
        var list: String?

        package init(since: String, waiting: String) {
            self.since = since
            self.waiting = waiting
        }
    }

    package init(
        language: Language, address: String, place: Labels, visitor: Visitor? = nil, formToken: String = "",
        menu: [MenuItem] = [], cut: LineCut? = nil
    ) {
        self.language = language
        self.address = address
        self.place = place
        self.visitor = visitor
        self.formToken = formToken
        self.menu = menu
        self.cut = cut
    }

    /// Returns the whole document.
    ///
    /// - Parameters:
    ///   - content: content of `<main>`.
    ///   - status: status of the answer. A refused form can also come with 200, after a redirect.
    package func document(title: String, _ content: HTML, status: Int = 200) -> HTML {
        // A screen reader says the title first. Typed texts cannot have these marks, because their quotes are escaped.
        // The status 401 only asks for the sign-in.
        let isMarked = [#"role="alert""#, #"aria-invalid="true""#].contains { content.text.contains($0) }
        let hasErrors = isMarked || (status >= 400 && status != 401)
        let title = hasErrors ? text(CommonWords.error) + ": " + title : title
        return """
            <!doctype html>
            <html lang="\(language.rawValue)"><head>\(head(title))</head><body>
            <a class="skip" href="#content">\(text(Self.skip))</a>
            \(topBar)\(navigation)\(setupBanner, if: isInSetup)\(strip)
            <main id="content" tabindex="-1">
            \(incompleteNotice, if: isIncomplete)\(rebuildingNotice, if: isRebuilding)\(unreadableNotices)\(content)
            </main>\(idleNotice)</body></html>

            """
    }

    private func text(_ labels: Labels) -> String { labels[language] }

    private func head(_ title: String) -> HTML {
        """
        <meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
        <title>\(title) · \(text(Self.product))</title>
        <link rel="icon" href="\(PageFile.address(of: "icon.svg"))" type="image/svg+xml">
        <link rel="stylesheet" href="\(PageFile.address(of: "esep.css"))">
        <script src="\(PageFile.address(of: "esep.js"))" defer></script>\
        <script src="\(PageFile.address(of: "session.js"))" defer></script>
        """
    }

    private var topBar: HTML {
        """
        <header class="top"><div class="wide">
        <a class="brand" href="/\(language.rawValue)/">\(Self.logo)<span>\(text(Self.product))</span></a>
        <span class="place">\(text(place))</span>
        <ul class="langs" aria-label="\(text(Self.languages))">\(Self.order.map(link))</ul>
        \(officer)</div></header>

        """
    }

    /// Languages of the top bar, Kazakh first.
    private static let order: [Language] = [.kk, .ru, .en]

    private func link(to other: Language) -> HTML {
        let (short, full) =
            switch other {
            case .kk: ("Қаз", "Қазақша")
            case .ru: ("Рус", "Русский")
            case .en: ("Eng", "English")
            }
        guard other != language else {
            return "<li><b lang=\"\(other.rawValue)\" aria-current=\"true\">\(short)</b></li>"
        }
        let code = other.rawValue
        return """
            <li><a href="/\(code)/\(address)" lang="\(code)" hreflang="\(code)" aria-label="\(full)">\(short)</a></li>
            """
    }

    private var officer: HTML {
        guard let visitor else { return .empty }
        return """
            <form class="me" method="post" action="/\(language.rawValue)/sign-out">
            <input type="hidden" name="form-token" value="\(formToken)">\(visitor.name), \
            \(text(visitor.role.labels)) <button>\(text(Self.signOut))</button></form>
            """
    }

    private var navigation: HTML {
        guard !menu.isEmpty else { return .empty }
        let items = MenuPart.parts(of: menu).map { $0.html(in: language) }
        return """
            <nav class="nav" aria-label="\(text(Self.mainMenu))"><div class="wide"><ul>\(items)</ul></div></nav>

            """
    }

    /// Notice that a script shows two minutes before the session ends. At the end, the second sentence replaces the
    /// first one.
    private var idleNotice: HTML {
        guard visitor != nil else { return .empty }
        let path = "/" + language.rawValue
        return """
            <div class="idle" id="idle" role="alert" data-seconds="\(Self.idleSeconds)" data-page="\(path)/help" hidden>
            <p>\(text(Self.endsSoon)) <button class="button small">\(text(Self.stay))</button></p>
            <p hidden>\(text(Self.hasEnded)) <a href="\(path)/sign-in" target="_blank">\(text(SignInPage.title))</a></p>
            </div>
            """
    }

    private var setupBanner: HTML {
        "<aside class=\"setup\"><div class=\"wide\"><p>\(text(SetupWords.running))</p></div></aside>"
    }

    private var incompleteNotice: HTML { "<p class=\"remark warn\">\(text(Self.incomplete))</p>" }

    private var unreadableNotices: [HTML] {
        unreadable.map { "<p class=\"remark warn\">\(text(GapWords.unreadableRecords($0)))</p>" }
    }

    private var rebuildingNotice: HTML { "<p class=\"remark warn\">\(text(LocalWords.rebuilding))</p>" }

    private var strip: HTML {
        guard let cut else { return .empty }
        let since = cut.since.isEmpty ? "" : " " + text(Self.lastContact) + " " + cut.since + "."
        let count: HTML = "\(text(Self.waiting)) \(cut.waiting)"
        let waiting: HTML = cut.list.map { "<a href=\"\($0)\">\(count)</a>" } ?? count
        return """
            <div class="line" role="status"><div class="wide">\(Self.away)<p><b>\(text(Self.noLine))\(since)</b> \
            \(waiting). \(text(Self.goOn))</p></div></div>
            """
    }
}

extension Frame {
    private static let product = Labels(en: "Esep", kk: "Есеп", ru: "Есеп")
    private static let skip = Labels(
        en: "Skip to main content", kk: "Беттің мазмұнына өту", ru: "К содержанию страницы")
    private static let languages = Labels(en: "Language", kk: "Тіл", ru: "Язык")
    private static let mainMenu = Labels(en: "Main menu", kk: "Негізгі мәзір", ru: "Главное меню")
    private static let signOut = Labels(en: "Sign out", kk: "Шығу", ru: "Выйти")
    /// Time without a request after which the node ends a session.
    private static let idleSeconds = 1800
    private static let endsSoon = Labels(
        en: "You will be signed out in two minutes.", kk: "Екі минуттан кейін сеансыңыз аяқталады.",
        ru: "Через две минуты сеанс завершится.")
    private static let stay = Labels(en: "Stay signed in", kk: "Жұмысты жалғастыру", ru: "Продолжить работу")
    private static let hasEnded = Labels(
        en: "The session has ended, and the page is hidden. What you typed is still here. Sign in to continue:",
        kk: "Сеанс аяқталып, бет жабылды. Терген деректеріңіз осында тұр. Жалғастыру үшін кіріңіз:",
        ru: "Сеанс завершился, страница закрыта. Введённое осталось здесь. Чтобы продолжить, войдите:")
    private static let incomplete = Labels(
        en: "INCOMPLETE. The centre cannot read some records, so entries may be missing or out of date.",
        kk: "ТОЛЫҚ ЕМЕС. Орталық кейбір жазбаларды оқи алмайды, сондықтан мәлімет жетіспеуі не ескіруі мүмкін.",
        ru: "НЕПОЛНО. Центр не может прочитать часть записей, поэтому сведения могут отсутствовать или устареть.")
    private static let noLine = Labels(
        en: "No connection to the centre.", kk: "Орталықпен байланыс жоқ.", ru: "Нет связи с центром.")
    private static let lastContact = Labels(en: "Since", kk: "Үзілген уақыты:", ru: "Связь прервалась")
    private static let waiting = Labels(
        en: "Documents saved here and waiting to be sent:",
        kk: "Осы торапта сақталған, жіберуді күтіп тұрған құжаттар:",
        ru: "Документы, которые сохранены на этом узле и ждут отправки:")
    private static let goOn = Labels(
        en: "They will be sent automatically. You can keep registering: numbers are issued as usual.",
        kk: "Олар автоматты түрде жіберіледі. Тіркеуді жалғастыра беріңіз: нөмірлер әдеттегідей беріледі.",
        ru: "Они отправятся автоматически. Продолжайте регистрацию: номера выдаются как обычно.")

    private static let logo: HTML = """
        <svg viewBox="0 0 34 34" aria-hidden="true"><rect x="2" y="2" width="30" height="30" rx="4" fill="none" \
        stroke="#ffc72c" stroke-width="2.5"/><path d="M2 11h30M2 23h30" stroke="#fff" stroke-width="1.6"/><g \
        fill="#fff"><circle cx="9" cy="11" r="3.4"/><circle cx="16.5" cy="11" r="3.4"/><circle cx="25" cy="23" \
        r="3.4"/></g><circle cx="17.5" cy="23" r="3.4" fill="#ffc72c"/></svg>
        """
    private static let away: HTML = """
        <svg viewBox="0 0 24 24" fill="none" stroke="#7a4f00" stroke-width="2" stroke-linecap="round" \
        aria-hidden="true"><path d="M3 12h5M16 12h5M10 8l4 8M14 8l-4 8"/></svg>
        """
}
