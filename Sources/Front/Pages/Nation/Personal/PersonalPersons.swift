import Contract
import Law

/// Persons whose data were found. If several persons have one number, the officer chooses one of them.
struct PersonalPersons {
    let persons: [PersonalPlanAnswer.Person]
    /// Answer with the question that has found them; nil if an act has named them already.
    let kept: KeptAnswers.Kept?
    let visit: Visit

    private static let numbers = ["iin", "bin"]

    /// True if an act could mean several persons.
    var mustChoose: Bool {
        guard let kept else { return false }
        return persons.count > 1 && Self.numbers.count { !kept.field($0).isEmpty } == 1 && kept.field("subject").isEmpty
            && kept.field("records").isEmpty
    }

    var html: HTML {
        guard !persons.isEmpty else { return "" }
        let words = AuditedReadWords(visit)
        let rows: [HTML] = persons.map { one in
            let accounts = one.accounts.map { words.entry($0.state, of: $0.type) }
            let perhaps = "\(visit(FactWords.perhaps)): \(one.perhaps.joined(separator: ", "))"
            let others: HTML = "<span class=\"remark warn block\">\(perhaps)</span>"
            let misused: HTML = """
                <span class="remark warn block">\(visit(Self.misused)): \(words.records(one.misused))</span>
                """
            return """
                <tr><th scope="row">\(one.names.joined(separator: "; "))\(others, if: !one.perhaps.isEmpty)\
                \(misused, if: !one.misused.isEmpty)\(choice(of: one), if: mustChoose)</th>\
                <td>\(one.number ?? "")</td><td>\(one.birth.map(words.day) ?? "")</td>\
                <td>\(words.records(one.records))</td><td>\(accounts.joined(separator: "; "))</td></tr>
                """
        }
        let heads = [PersonPage.fullName, Self.number, PersonPage.birth, PersonalWords.records, PersonalWords.accounts]
        let choose: HTML = "<p class=\"remark warn\">\(visit(Self.several))</p>"
        let searches = persons.flatMap(\.searches).joined(separator: ", ")
        let search: HTML = "<p class=\"remark warn\">\(visit(Self.search)) \(searches)</p>"
        let undecided: HTML = "<p class=\"remark warn\">\(visit(Self.notReached))</p>"
        return """
            <section class="panel"><h2>\(visit(Self.name))</h2>\(choose, if: mustChoose)\
            \(search, if: !searches.isEmpty)\(undecided, if: persons.contains { !$0.perhaps.isEmpty })\
            \(AuditedReadText.table(visit(Self.name), heads, rows, visit))</section>
            """
    }

    /// Returns a button that asks again for one person alone, with the same reasons.
    private func choice(of person: PersonalPlanAnswer.Person) -> HTML {
        guard let kept else { return .empty }
        let fields: [HTML] = Self.numbers.map { AuditedReadForm.hidden($0, kept.field($0)) }
        let content: HTML = """
            \(fields)\(AuditedReadForm.hidden("subject", person.subject))\(AuditedReadForm.sameReasons(kept))\
            <button class="button">\(visit(Self.choose))</button>
            """
        return visit.form(to: AuditedReadText.path(visit), content)
    }

    private static let name = Labels(en: "Whose data", kk: "Кімнің деректері", ru: "Чьи данные")
    private static let number = Labels(en: "IIN or BIN", kk: "ЖСН не БСН", ru: "ИИН или БИН")
    private static let several = Labels(
        en: "Cards of several persons have this number. Choose the person.",
        kk: "Бұл нөмір бірнеше адамның карточкасында тұр. Адамды таңдаңыз.",
        ru: "Этот номер стоит в карточках нескольких лиц. Выберите лицо.")
    private static let search = Labels(
        en: "There is an active wanted notice. It stays visible when the data are blocked, and prevents destruction.",
        kk: "Іздеу жүріп жатыр. Ол бұғаттау кезінде де көрінеді және деректерді жоюға жол бермейді.",
        ru: "Есть открытый розыск. Он виден и при блокировании и не позволяет уничтожить данные.")
    private static let notReached = Labels(
        en: "Orders do not apply to possible matches. An officer can resolve them first on the page “Persons”.",
        kk: "Акт бәлкім сол адам болып шығатындарды қамтымайды. Алдымен «Адамдар» бетінде шешім қабылдауға болады.",
        ru: "Акт не затронет тех, кто, возможно, то же лицо. Сначала можно принять решение на странице «Лица».")
    private static let misused = Labels(
        en: "Cards about somebody else with this person's data. Orders do not apply to them: correct these cards",
        kk: "Осы адамның деректері бар, бірақ басқа адам туралы карточкалар. Акт оларды қамтымайды: деректерді сонда "
            + "түзетіңіз",
        ru: "Карточки о другом лице с данными этого. Акт их не затронет: исправьте в них данные лица")
    private static let choose = Labels(en: "This person", kk: "Осы адам", ru: "Это лицо")
}
