import Contract
import Law

/// Display names of codes in the user's language. Each comes from the newest edition that defines the code.
struct AuditedReadWords {
    let visit: Visit

    init(_ visit: Visit) { self.visit = visit }

    func kind(_ code: String) -> HTML {
        guard let labels = known({ $0.kind(code)?.labels }) else { return "\(code)" }
        return "\(visit(labels).capitalizedFirst) <span class=\"hint\">\(code)</span>"
    }

    func territory(_ code: String) -> String {
        code == "centre" ? visit(CommonWords.centre) : known { $0.region(code)?.labels }.map { visit($0) } ?? code
    }

    /// Returns name and login of `officer:a.serikova at KZ-75`, with the territory that forwarded the request.
    func officer(_ name: String) -> String {
        let text = name.hasPrefix("officer:") ? String(name.dropFirst(8)) : name
        let parts = text.split(separator: " ").map(String.init)
        let isForwarded = parts.count == 3 && parts[1] == "at"
        let login = isForwarded ? parts[0] : text
        let account = String(login.trimmingPrefix("system:"))
        let known = account == login ? visit.officerName(name) : visit(Self.systemAccount)
        let officer = known.map { $0 + " (" + account + ")" } ?? login
        return isForwarded ? officer + ", " + territory(parts[2]) : officer
    }

    /// Account of the machine of a node, such as `system:root`.
    private static let systemAccount = Labels(
        en: "OS user", kk: "жүйелік тіркелгі", ru: "системная учётная запись")

    /// Returns the account type in force today, or else the newest one with this code.
    func accountType(_ code: String) -> AccountType? {
        visit.catalogue.edition(on: visit.today).accountType(code, on: visit.today)
            ?? known { edition in edition.accountTypes.last { $0.code == code } }
    }

    func account(_ type: String) -> String { accountType(type).map { visit($0.labels).capitalizedFirst } ?? type }

    func state(_ code: String, of type: String) -> String {
        if code == AccountType.cancelledState { return visit(Self.cancelled) }
        return knownState(code, of: type).map { visit($0.labels) } ?? code
    }

    /// Returns true if an entry in this state has ended. An unknown state counts as open.
    func isEnded(_ code: String, of type: String) -> Bool {
        code == AccountType.cancelledState || knownState(code, of: type)?.isEnd == true
    }

    /// True if a card has ended the entry, or if its conviction or penalty no longer counts.
    func isEnded(_ account: SubjectAnswer.Account) -> Bool {
        isEnded(account.state, of: account.type) || account.standing?.isOver == true
    }

    private func knownState(_ code: String, of type: String) -> AccountType.State? {
        known { edition in
            edition.accountTypes.lazy.filter { $0.code == type }.flatMap(\.states).first { $0.code == code }
        }
    }

    /// Returns the message of a rule; empty for an unknown rule.
    func rule(_ code: String) -> String { known { $0.rule(code)?.message }.map { visit($0).capitalizedFirst } ?? "" }

    /// Returns the day on which an account entry ended, or its last day, and what stands against it.
    ///
    /// - Parameter remarks: codes of rules.
    func beside(until: String?, ended: String?, _ remarks: [String], _ grounds: [RemarkAnswer]) -> HTML {
        let text = ended.map(day) ?? until.map { "\(visit(Self.until)) \(day($0))" }
        let last: HTML = text.map { " <span class=\"hint\">\($0)</span>" } ?? ""
        let texts = WantedWords(visit.catalogue, visit.language, on: visit.today).remarks(remarks, grounds)
        return texts.reduce(last) { "\($0)<span class=\"remark warn block\">\($1.capitalizedFirst)</span>" }
    }

    /// Returns the standing of an entry, and each fact that an officer needs to decide it.
    func standing(_ standing: StandingAnswer?, of entry: String) -> HTML {
        guard let standing else { return .empty }
        let text = standing.words(in: visit.language).capitalizedFirst
        let isForOfficer = standing.status == .undecided || standing.decision != nil
        let link = isForOfficer ? StandingPage.link(to: entry, visit) : HTML.empty
        guard standing.status == .undecided else { return "<br>\(text) \(link)" }
        let lines = [text] + standing.missing.map { $0.words(in: visit.language) }
        return lines.reduce(HTML.empty) { "\($0)<span class=\"remark warn block\">\($1)</span>" } + link
    }

    private static let until = Labels(en: "until", kk: "соңғы күні", ru: "до")

    /// Returns what stands in place of a blocked person.
    func blocked(by acts: [RestrictionAnswer]) -> String {
        let numbers = acts.map(\.act).joined(separator: ", ")
        return visit(
            Labels(
                en: "Blocked by order \(numbers)", kk: "№ \(numbers) актімен бұғатталған",
                ru: "Заблокировано актом № \(numbers)"))
    }

    /// Returns what an account entry is about: values of its cards, then the amounts.
    func about(_ substance: SubstanceAnswer?) -> HTML {
        guard let substance else { return .empty }
        var lines: [HTML] = []
        for card in substance.cards {
            guard let edition = visit.catalogue.editions.last(where: { $0.kind(card.kind) != nil }),
                let kind = edition.kind(card.kind), case .object(let fields) = card.fields
            else { continue }
            let view = CardView(kind, edition: edition, visit: visit, fields: card.fields)
            lines += fields.map { field in
                "<dt>\(view.name(of: field.name))</dt><dd>\(view.text(field.value, at: field.name))</dd>"
            }
        }
        for sum in substance.sums {
            for (name, amount) in [(Self.due, sum.due), (Self.paid, sum.paid), (Self.left, sum.left)] {
                lines.append("<dt>\(visit(name))</dt><dd class=\"num\">\(amount) \(sum.currency)</dd>")
            }
        }
        return lines.isEmpty ? .empty : "<dl class=\"given\">\(lines)</dl>"
    }

    private static let due = Labels(en: "Due", kk: "Берешек", ru: "Причитается")
    private static let paid = Labels(en: "Paid", kk: "Төленді", ru: "Уплачено")
    private static let left = Labels(en: "Outstanding", kk: "Қалды", ru: "Осталось")

    /// Returns `31.03.2026` for `2026-03-31`.
    func day(_ text: String) -> String { visit.day(text) }

    /// Returns `31.03.2026 16:40` for a moment in the form of ISO 8601.
    func moment(_ text: String) -> String { FieldWords.moment(text).map { visit.moment($0) } ?? text }

    /// Returns the number of a record, as a link if the visitor may open records.
    func record(_ number: String) -> HTML {
        guard visit.may(.showRecord) else { return "<span class=\"num\">\(number)</span>" }
        return "<a class=\"num\" href=\"\(visit.link("records/" + number))\">\(number)</a>"
    }

    func records(_ numbers: [String]) -> HTML {
        let links = numbers.map(record)
        return links.dropFirst().reduce(links.first ?? "") { "\($0), \($1)" }
    }

    /// Returns the territories whose newest data the answer may lack.
    func freshness(_ territories: [FreshnessAnswer]) -> HTML {
        let late = territories.filter(\.isSilent)
        let count = "\(territories.count - late.count) / \(territories.count)"
        let fresh: HTML = "<p>\(visit(Self.fresh)): \(count).</p>"
        guard !late.isEmpty else { return "<div class=\"known\">\(fresh)</div>" }
        return "<div class=\"known\">\(fresh)<p class=\"warn\">\(visit(Self.late)) \(lastContacts(late))</p></div>"
    }

    /// Returns what an officer must know before signing a paper about a person.
    func warnings(of paper: DisclosureAnswer) -> [HTML] {
        var lines = paper.warnings.map { rule($0.code) }
        if !paper.silentTerritories.isEmpty {
            lines.append("\(visit(GapWords.silent)): \(lastContacts(paper.silentTerritories))")
        }
        return lines.map { "<p class=\"remark warn\">\($0)</p>" }
    }

    private func lastContacts(_ territories: [FreshnessAnswer]) -> String {
        territories.sorted { ($0.ageSeconds ?? .max) > ($1.ageSeconds ?? .max) }.map { one in
            let since = one.ageSeconds.map { visit.moment(visit.now - min(visit.now, $0 * 1000)) } ?? visit(Self.never)
            return "\(territory(one.territory)) (\(one.refused ? visit(ClusterWords.lacksEntries) : since))"
        }.joined(separator: "; ")
    }

    /// Returns a warning while the centre derives the accounts again by new rules.
    ///
    /// - Parameter percent: part of the work that is done; nil if none is left.
    func derivation(_ percent: UInt64?) -> HTML {
        guard let percent else { return .empty }
        let done = Labels(en: "Done: \(percent) %.", kk: "Орындалғаны: \(percent) %.", ru: "Выполнено: \(percent) %.")
        return "<div class=\"known\"><p class=\"warn\">\(visit(Self.deriving)) \(visit(done))</p></div>"
    }

    private func known<Value>(_ find: (Edition) -> Value?) -> Value? {
        visit.catalogue.find(on: visit.today, find)
    }

    private static let deriving = Labels(
        en: "The centre is rebuilding the registers under new rules. Entries may be missing until it finishes.",
        kk: "Орталық арнайы есепке алуды жаңа қағидалар бойынша қайта құрып жатыр. Аяқталғанша кейбір жазбалар болмауы "
            + "мүмкін.",
        ru: "Центр заново формирует специальные учёты по новым правилам. До окончания некоторых записей может не быть.")

    static let wrongDay = Labels(
        en: "Enter the date in the format 31.05.1985.", kk: "Күнді 31.05.1985 түрінде жазыңыз.",
        ru: "Напишите день так: 31.05.1985.")
    static let cancelled = Labels(en: "cancelled", kk: "күші жойылды", ru: "аннулировано")
    private static let fresh = Labels(
        en: "Territories that sent data in the last hour", kk: "Соңғы сағатта дерек жіберген аумақтар",
        ru: "Территории, приславшие данные за последний час")
    private static let late = Labels(
        en: "Recent cards from these territories may be missing:",
        kk: "Мына аумақтардың кейінгі карточкалары болмауы мүмкін:",
        ru: "Более поздних карточек этих территорий может не быть:")
    private static let never = Labels(en: "no data yet", kk: "әзірге дерек жоқ", ru: "данных ещё нет")
}
