import Contract
import Law

/// Lists restrictions, destructions and holds of personal data. Restrictions with an overdue decision come first,
/// oldest first. The other cases follow, newest first. The list names no person.
struct RestrictionCasesPage: Page {
    let path = "personal"
    let operations = [Contract.Operation.listPersonal]
    let menu: MenuEntry? = MenuEntry(PersonalWords.name, place: 106)

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        var query = ["limit": String(Self.matters)]
        query["after"] = visit.query["after"]
        let list = try await visit.node.page(.listPersonal, query: query, body: nil)
        let matters: [PersonalMatterAnswer]
        do { matters = try PersonalMatterAnswer.list(list.json) } catch { throw .unreadable(.listPersonal, error) }
        let words = AuditedReadWords(visit)
        let begin: HTML = """
            <p class="acts"><a class="button first" href="\(visit.link(RestrictionPage.address))">\
            \(visit(PersonalWords.find))</a> \
            <a class="button" href="\(visit.link(PersonalExpiredPage.address))">\
            \(visit(PersonalExpiredPage.name))</a></p>
            """
        let none: HTML = "<div class=\"panel\"><h2>\(visit(Self.none))</h2></div>"
        let page: HTML = """
            \(AuditedReadText.head(visit(PersonalWords.name), "\(visit(Self.meaning))"))<div class="wide">\
            \(begin, if: visit.may(.planPersonal))\(none, if: matters.isEmpty)\
            \(table(matters, words), if: !matters.isEmpty)\(Paging.link(list.next, visit))</div>
            """
        return .page(title: visit(PersonalWords.name), page)
    }

    private func table(_ matters: [PersonalMatterAnswer], _ words: AuditedReadWords) -> HTML {
        let visit = words.visit
        let late = matters.filter { PersonalWords.isLate($0, visit) }
        let others = matters.reversed().filter { !PersonalWords.isLate($0, visit) }
        let rows: [HTML] = (late + others).map { matter in
            let number = String(matter.matter)
            return """
                <tr><th scope="row"><a href="\(visit.link("personal/" + number))">№ \(number)</a></th>\
                <td>\(PersonalWords.state(of: matter, visit))\
                \(PersonalWords.due(of: matter, visit))</td><td>\(words.day(matter.date))</td>\
                <td>\(matter.act)</td><td>\(PersonalWords.ground(matter.ground, visit))</td>\
                <td class="num">\
                \(visit.number(matter.records.count + Int(matter.recordsLeftOut + matter.destroyedRecords)))</td></tr>
                """
        }
        let heads = [
            PersonalWords.matter, PersonalWords.stateName, PersonalWords.since, PersonalWords.act, PersonalWords.ground,
            PersonalWords.records,
        ]
        return "<div class=\"panel\">\(AuditedReadText.table(visit(PersonalWords.name), heads, rows, visit))</div>"
    }

    /// Number of matters that the page asks for. The desk leads here also for an old block without a decision.
    private static let matters = 1_000
    private static let meaning = Labels(
        en: "Disputed data are blocked first. After the check they are unblocked, or two officers destroy them.",
        kk:
            "Даулы деректер алдымен бұғатталады. Тексеруден кейін олар қайта көрсетіледі немесе екінші қызметкердің "
            + "келісімімен жойылады.",
        ru:
            "Спорные данные сначала блокируются. После проверки их снова показывают или уничтожают с согласия второго "
            + "сотрудника.")
    private static let none = Labels(
        en: "No data have been blocked, destroyed or put under legal hold",
        kk: "Бұғатталған, жойылған немесе жоюға тыйым салынған дерек жоқ",
        ru: "Данные не блокировались и не уничтожались, запретов на уничтожение нет")
}
