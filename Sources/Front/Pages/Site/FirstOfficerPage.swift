package import Law

/// Content of the page that a node shows while its nation has no officers, because no visitor could sign in.
package enum FirstOfficerPage {
    package static let title = Labels(
        en: "Add the first officer", kk: "Бірінші қызметкерді қосыңыз", ru: "Добавьте первого сотрудника")

    package static func content(in language: Language) -> HTML {
        """
        <div class="head wide"><h1>\(title[language])</h1></div>
        <div class="wide"><div class="panel"><p>\(why[language])</p>
        <pre tabindex="0"><code>\(command)</code></pre>
        <p>\(then[language])</p><p class="note">\(HTML.markingCommands(in: more[language]))</p></div></div>
        """
    }

    private static let command = """
        esep officer add a.serikova --name "Serikova A." --post registrar --body "City office" \\
          --role registrar --territory KZ-75 --act 21-k --basis "order on appointment" --data DIR
        """

    private static let why = Labels(
        en: """
            The web UI requires an officer's account, and this cluster has none yet. Run this command on the machine \
            of a centre node. DIR is the node's directory:
            """,
        kk: """
            Бұл беттер жүйеге кірген қызметкерлерге арналған, ал елде әзірге бірде-бір қызметкер жоқ. Осы команданы \
            орталық торабының машинасында орындаңыз. DIR – тораптың қалтасы:
            """,
        ru: """
            Эти страницы – для сотрудников, выполнивших вход, а в стране пока нет ни одного. Выполните эту команду на \
            машине узла центра. DIR – каталог узла:
            """)
    private static let then = Labels(
        en: "The command prints a password once. Then reload this page and sign in.",
        kk: "Команда құпиясөзді бір рет көрсетеді. Содан кейін осы бетті жаңартып, кіріңіз.",
        ru: "Команда один раз покажет пароль. Затем обновите эту страницу и войдите.")
    private static let more = Labels(
        en: "`esep officer add --help` lists the roles. Officers of the centre need no --territory.",
        kk: "Рөлдер тізімі: `esep officer add --help`. Орталық қызметкерлеріне --territory қажет емес.",
        ru: "Список ролей: `esep officer add --help`. Сотрудникам центра --territory не нужен.")
}
