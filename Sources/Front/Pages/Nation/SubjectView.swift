import Contract
import Law

/// Details of a found person or organisation: identity, special accounts and records.
struct SubjectView {
    let subject: SubjectAnswer
    let kept: KeptAnswers.Kept
    let form: AuditedReadForm
    let words: AuditedReadWords
    var visit: Visit { form.visit }

    init(_ subject: SubjectAnswer, _ kept: KeptAnswers.Kept, _ form: AuditedReadForm) {
        self.subject = subject
        self.kept = kept
        self.form = form
        words = AuditedReadWords(form.visit)
    }

    var html: HTML {
        guard subject.blocks.isEmpty else {
            // The banner has all that may be shown of open searches.
            return "<section class=\"panel\"><h2 class=\"subject\">\(words.blocked(by: subject.blocks))</h2></section>"
        }
        let cards = subject.bin == nil && visit.may(.partCards) ? CardDecision.html(subject.subject, kept, form) : ""
        let isPerhapsWanted = subject.perhaps.contains { $0.accounts.contains(where: \.isOpenSearch) }
        return "\(identity)\(isPerhapsWanted ? perhaps + accounts : accounts + perhaps)\(records)\(cards)"
    }

    // MARK: Identity

    private var identity: HTML {
        var facts: [(name: Labels, text: String)] = []
        if let iin = subject.iin { facts.append((Self.iin, iin)) }
        if let bin = subject.bin { facts.append((Self.bin, bin)) }
        if let birth = subject.birth { facts.append((PersonPage.birth, words.day(birth))) }
        let others = subject.names.dropFirst()
        if !others.isEmpty { facts.append((Self.otherNames, others.joined(separator: "; "))) }
        facts.append((Self.number, subject.subject))
        if let found = subject.foundBy {
            facts.append((FactWords.found, FactWords.facts(found, in: visit.language)))
        }
        let lines: [HTML] = facts.map {
            "<dt>\(visit($0.name).capitalizedFirst)</dt><dd class=\"num\">\($0.text)</dd>"
        }
        let note: HTML = "<p class=\"remark warn\">\(visit(PersonPage.otherSpelling))</p>"
        return """
            <section class="panel"><h2 class="subject">\(subject.names.first ?? visit(PersonPage.noName))</h2>\
            \(note, if: subject.isOtherSpelling)<dl class="given">\(lines)</dl>\(linked)\(whoLooked)</section>
            """
    }

    /// Pairs of subjects that decisions have joined, each with the way to separate them again.
    private var linked: HTML {
        let parts: [HTML] = subject.bonds.map { pair in
            let compare = ComparePage.button(subjects: [pair.first, pair.second], kept, visit)
            return "<p>\(visit(Self.joined)) \(pair.first), \(pair.second).</p>\(compare)"
        }
        return "\(parts)"
    }

    /// Other persons who are perhaps the same, each with the way to the decision.
    private var perhaps: HTML {
        let parts: [HTML] = subject.perhaps.map { other in
            let states: [HTML] = other.accounts.map { account in
                let state = words.state(account.state, of: account.type)
                let text: HTML = "\(shortName(of: account)): \(state)"
                let beside = words.beside(until: account.until, ended: account.ended, account.remarks, account.grounds)
                let details = words.about(account.substance) + WantedView(visit).card(account.search, nil)
                return """
                    <div>\(words.isEnded(account) ? text : "<b>\(text)</b>") \
                    <span class="num">\(account.number)</span>\(beside)\
                    \(words.standing(account.standing, of: account.number))\
                    \(details, if: account.isOpenSearch)\(button(account))</div>
                    """
            }
            return """
                <div class="remark warn"><b>\(visit(FactWords.perhaps))</b>: \(visit(Self.subjectWord)) \
                \(other.subject)\(states)\(FactWords.comparison(other.facts, in: visit.language))</div>\
                \(ComparePage.button(subjects: [subject.subject, other.subject], kept, visit))
                """
        }
        let note: HTML = "<p class=\"remark warn\">\(visit(FactWords.tooMany))</p>"
        guard !parts.isEmpty || subject.hasTooManyNamesakes else { return "" }
        return """
            <section class="panel"><h2>\(visit(Self.whoElse))</h2>\(note, if: subject.hasTooManyNamesakes)\(parts)\
            \("<p>\(visit(WantedWords.supervisorDecides))</p>", if: !parts.isEmpty && !visit.may(.decidePersons))\
            </section>
            """
    }

    private var whoLooked: HTML {
        guard visit.may(.searchJournal), let number = subject.iin ?? subject.bin else { return "" }
        let content: HTML = """
            \(AuditedReadForm.hidden("iin", number))\(AuditedReadForm.sameReasons(kept))\
            <button class="button">\(visit(Self.looked))</button>
            """
        return visit.form(to: "journal", content)
    }

    // MARK: Tables

    /// Open searches come first and are marked. Other open entries follow and are bold.
    private var accounts: HTML {
        guard !subject.accounts.isEmpty else {
            return "<section class=\"panel\"><h2>\(visit(Self.noAccounts))</h2></section>"
        }
        let ended = subject.accounts.filter { words.isEnded($0) }
        let open = subject.accounts.filter { !words.isEnded($0) }
            .sorted { $0.isOpenSearch && !$1.isOpenSearch }
        let rows: [HTML] = (open + ended).enumerated().map { place, account in
            let name = words.state(account.state, of: account.type)
            let beside = words.beside(until: account.until, ended: account.ended, account.remarks, account.grounds)
            let mark: HTML = " class=\"wanted\""
            let state: HTML = place < open.count ? "<b\(mark, if: account.isOpenSearch)>\(name)</b>" : "\(name)"
            return """
                <tr><th scope="row">\(shortName(of: account))</th>\
                <td>\(state)\(beside)\(words.standing(account.standing, of: account.number))\
                \(words.about(account.substance))\(WantedView(visit).card(account.search, account.tie))</td>\
                <td class="num">\(account.number)</td><td>\(button(account))</td></tr>
                """
        }
        return table(Self.accountsTitle, [Self.account, Self.state, CommonWords.number, nil], rows)
    }

    private func shortName(of account: SubjectAnswer.Account) -> String {
        words.accountType(account.type)?.shortName(in: visit.language).capitalizedFirst ?? account.type
    }

    /// Returns a button that opens the entry with the reasons of this answer.
    private func button(_ account: SubjectAnswer.Account) -> HTML {
        guard visit.may(.showAccount) else { return "" }
        let hidden: HTML = "<span class=\"hidden\"> \(account.number)</span>"
        let button: HTML = "<button class=\"button small\">\(visit(Self.open))\(hidden)</button>"
        return visit.form(to: "accounts/" + account.number, AuditedReadForm.sameReasons(kept) + button)
    }

    /// Newest records first. Their numbers begin with the year.
    private var records: HTML {
        let rows: [HTML] = subject.records.sorted { $0.number > $1.number }.map { record in
            """
            <tr><th scope="row">\(words.record(record.number))</th><td>\(words.kind(record.kind))</td>\
            <td>\(words.territory(record.territory))</td></tr>
            """
        }
        guard !rows.isEmpty else { return "" }
        return table(Self.recordsTitle, [CommonWords.number, CommonWords.card, CommonWords.territory], rows)
    }

    private func table(_ title: Labels, _ heads: [Labels?], _ rows: [HTML]) -> HTML {
        """
        <section class="panel"><h2>\(visit(title)) <span class="count">\(rows.count)</span></h2>\
        \(AuditedReadText.table(visit(title), heads, rows, visit))</section>
        """
    }

    // MARK: Texts

    static let iin = Labels(en: "IIN", kk: "ЖСН", ru: "ИИН")
    private static let bin = Labels(en: "BIN", kk: "БСН", ru: "БИН")
    private static let otherNames = Labels(en: "Other names", kk: "Басқа аты-жөндері", ru: "Другие имена")
    static let number = Labels(en: "Subject number", kk: "Субъект нөмірі", ru: "Номер субъекта")
    private static let subjectWord = Labels(en: "subject", kk: "субъект", ru: "субъект")
    private static let whoElse = Labels(
        en: "Possible matches", kk: "Сол адам болуы мүмкін кісілер",
        ru: "Кто может быть тем же лицом")
    private static let joined = Labels(
        en: "Subjects merged by a decision", kk: "Шешім бойынша біріктірілген субъектілер:",
        ru: "Решением объединены субъекты")
    private static let looked = Labels(
        en: "Audit log for these data", kk: "Бұл деректерді кім қарады", ru: "Кто смотрел эти данные")
    private static let accountsTitle = Labels(en: "Registers", kk: "Арнайы есепке алу", ru: "Специальные учёты")
    private static let noAccounts = Labels(
        en: "No register entries", kk: "Арнайы есепке алуда жазба жоқ",
        ru: "В специальных учётах не состоит")
    private static let account = Labels(en: "Register", kk: "Есепке алу түрі", ru: "Учёт")
    private static let state = Labels(en: "State", kk: "Жай-күйі", ru: "Состояние")
    private static let open = Labels(en: "Open", kk: "Ашу", ru: "Открыть")
    private static let recordsTitle = Labels(en: "Records", kk: "Жазбалар", ru: "Записи")
}
