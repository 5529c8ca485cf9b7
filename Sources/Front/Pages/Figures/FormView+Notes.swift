import Contract
import Law
import Reports

/// Sentences above the figures: whether they are official, complete and free of contradictions.
extension FormView {
    var notes: [HTML] {
        errors + [declaration, singlePeriod, placing, changes] + completeness + history + [
            isPublic ? publicRule : questions
        ]
    }

    private static func note(_ kind: String, _ text: HTML) -> HTML {
        "<p\(" class=\"\(kind)\"", if: !kind.isEmpty)>\(text)</p>"
    }

    private var history: [HTML] { figures.historyNotes.map { Self.note("warn", "\(visit($0))") } }

    // MARK: Declaration

    private var declaration: HTML {
        let declared = figures.declaration
        let links = isPublic ? .empty : officialTables()
        let words = isPublic ? declared.siteWords : declared.words
        return Self.note(declared.kind == .formerCount ? "warn" : "", "\(visit(words))\(links)")
    }

    /// Returns a link to the sheet of each official table.
    func officialTables(except shown: String? = nil) -> HTML {
        let codes = figures.declaration.official?.sections ?? []
        let links: [HTML] = figures.form.sections.filter { codes.contains($0.code) && $0.code != shown }.map { table in
            let address = visit.link(FormSheet.path(figures.form.key, figures.period.text, visit, section: table.code))
            let code = table.code
            let name = Labels(
                en: "Official table \(code)", kk: "№ \(code) ресми кесте", ru: "Официальная таблица \(code)")
            return " · <a href=\"\(address)\">\(visit(name))</a>"
        }
        return "\(links)"
    }

    // MARK: Errors

    /// Returns each broken rule once, with the territories that it is about.
    private var errors: [HTML] {
        let errors = figures.report.checks.filter { $0.severity == "E" }
        var codes: [String] = []
        for check in errors where !codes.contains(check.code) { codes.append(check.code) }
        return codes.map { code in
            let own = errors.filter { $0.code == code }
            var places: [String] = []
            for check in own {
                let place = FormTexts.territory(check.territory, visit) + ", " + check.indicator
                if !places.contains(place) { places.append(place) }
            }
            let warning: HTML = "<b>\(visit(Self.doNotUse))</b> \((own.first?.message ?? "").capitalizedFirst): "
            return Self.note("bad", "\(warning)\(short(places)). <code>\(code)</code>")
        }
    }

    /// Returns a list of at most so many texts, and the number of the others.
    private func short(_ texts: [String], most: Int = 4) -> String {
        let shown = texts.prefix(most).joined(separator: "; ")
        let rest = texts.count - most
        guard rest > 0 else { return shown }
        return shown + "; " + visit(Labels(en: "\(rest) more", kk: "тағы \(rest)", ru: "ещё \(rest)"))
    }

    static let doNotUse = Labels(
        en: "Do not use these figures.", kk: "Бұл сандарды пайдаланбаңыз.", ru: "Не используйте эти цифры.")

    /// Says what a single month or quarter counts, with a link to the official period.
    private var singlePeriod: HTML {
        guard let words = figures.periodNote else { return .empty }
        let official = figures.period.cumulative
        let address: HTML = " <a href=\"\(link(official))\">\(visit.period(official))</a>"
        return Self.note("", "\(visit(words))\(address, if: !isPublic)")
    }

    // MARK: Placing

    private var placing: HTML {
        let kind = figures.report.placed.isEmpty ? "warn" : ""
        return "\(Self.note(kind, "\(placed)"), if: !placed.isEmpty)"
    }

    /// Tells officers that they see other figures than the public does.
    private var changes: HTML {
        let changed = Dictionary(grouping: figures.report.checks.filter(\.isChange), by: \.indicator)
        let onlyParts = visit(Labels(en: "only its breakdown", kk: "тек бөлінісі", ru: "только разрез"))
        let indicators = changed.map { indicator, checks in
            checks.contains { $0.cut.isEmpty } ? indicator : "\(indicator) (\(onlyParts))"
        }.sorted()
        guard !isPublic, !indicators.isEmpty else { return .empty }
        return Self.note("warn", "\(visit(Self.differsFromPublished)): \(short(indicators)). <code>V906</code>")
    }

    static let differsFromPublished = Labels(
        en: "These figures differ from the published ones, which stay public until a revision",
        kk: "Осы сандар жарияланған сандардан өзгеше, олар қайта қаралғанша жария болып қалады",
        ru: "Эти цифры отличаются от размещённых, которые остаются в открытом доступе до пересмотра")

    /// Says by which act the form was placed, or that it is not placed; empty if its period is not over.
    var placed: String {
        guard let newest = figures.report.placed.last else { return notPlaced }
        let day = visit.day(newest.date)
        let words = newest.note.isEmpty ? "" : " " + CardRemarks.sentence(newest.note)
        let note = lateness + words
        guard newest.revision > 1 else {
            let placed = Labels(
                en: "Published on \(day) by order No. \(newest.act). No revisions since.",
                kk: "\(day) күні № \(newest.act) актімен орналастырылған. Содан бері түзету жоқ.",
                ru: "Размещено \(day) актом № \(newest.act). С тех пор не пересматривалось.")
            return visit(placed) + note
        }
        let revised = Labels(
            en: "Revision \(newest.revision) of \(day), order No. \(newest.act).",
            kk: "\(day) күнгі \(newest.revision)-редакция, № \(newest.act) акт.",
            ru: "Редакция \(newest.revision) от \(day), акт № \(newest.act).")
        return visit(revised) + note
    }

    private var dueDay: Day? {
        ReportSchedule.dueDay(of: figures.form, period: figures.period, calendar: figures.edition.calendar)
    }

    /// Says that the first act came too late; empty if it came in time.
    private var lateness: String {
        guard !figures.report.isFiledInTime, let due = dueDay, let first = figures.report.placed.first,
            first.date > due.text
        else { return "" }
        let day = visit.day(due)
        let words = Labels(
            en: "The report was first published after its due date, \(day).",
            kk: "Нысан алғаш рет мерзімінен (\(day)) кеш орналастырылған.",
            ru: "Впервые форма размещена позже срока (\(day)).")
        return " " + visit(words)
    }

    private var notPlaced: String {
        // The notes on missing data say that the period is not over.
        guard visit.today > figures.period.lastDay else { return "" }
        let isOwed = figures.period == ReportSchedule.period(of: figures.form, holding: figures.period.lastDay)
        guard isOwed, !figures.report.isFiledInTime, let day = dueDay.map(visit.day) else {
            return visit(Self.isNotPlaced)
        }
        let words = Labels(
            en: "Not published. Due on \(day).", kk: "Әлі орналастырылмаған. Мерзімі: \(day).",
            ru: "Ещё не размещено. Срок: \(day).")
        return visit(words)
    }

    private static let isRunning = Labels(
        en: "The period is not over. These are the figures so far.",
        kk: "Кезең әлі аяқталған жоқ. Бұл — осы уақытқа дейінгі сандар.",
        ru: "Период ещё не закончился. Это цифры на данный момент.")
    private static let isNotPlaced = Labels(
        en: "Not published.", kk: "Әлі орналастырылмаған.", ru: "Ещё не размещено.")

    private var publicRule: HTML {
        "\(Self.note("", "\(visit(PublicRule.words))"), if: figures.rules.values.contains { $0 != .exact })"
    }

    // MARK: Persons

    private var questions: HTML { "\(Self.note("", "\(undecided)"), if: !undecided.isEmpty)" }

    /// Says by how much the number of persons can change; empty if no question about them is open.
    var undecided: String {
        guard let open = figures.report.openQuestions else { return "" }
        let words = Labels(
            en: "Counts of persons may fall by up to \(open). Possible duplicates awaiting review: \(open).",
            kk: "Адамдар: ең көбі \(open) кем болуы мүмкін. Кімнің кім екені әлі шешілмеген (\(open) сұрақ).",
            ru: "Лиц может быть меньше, не более чем на \(open): ещё не решено, кто есть кто (вопросов: \(open)).")
        return visit(words)
    }

    // MARK: Completeness

    private var completeness: [HTML] {
        let gaps = gaps(most: 4)
        guard gaps.isEmpty, !isPublic else { return gaps.map { Self.note("warn", "\($0)") } }
        let count = figures.report.freshness.count
        let words = Labels(
            en: "All territories (\(count)) have also sent data from after the period.",
            kk: "Барлық аумақтан (\(count)) кезең аяқталғаннан кейінгі деректер де түсті.",
            ru: "Все территории (\(count)) прислали данные и за дни после конца периода.")
        return [Self.note("", "\(visit(words))")]
    }

    /// Returns sentences that name what is missing in the figures.
    ///
    /// - Parameter most: number of bodies to name. The others are counted.
    func gaps(most: Int) -> [String] {
        var gaps: [String] = []
        if visit.today <= figures.period.lastDay { gaps.append(visit(Self.isRunning)) }
        let territories = figures.report.missing.filter(\.isTerritory).map { $0.name + state(of: $0.code) }
        if !territories.isEmpty {
            gaps.append(visit(Self.mayGrow) + " " + territories.joined(separator: "; ") + ".")
        }
        let bodies = figures.report.missing.filter { !$0.isTerritory }.map(\.name)
        if !bodies.isEmpty { gaps.append(visit(Self.bodiesOwe) + " " + short(bodies, most: most) + ".") }
        return gaps + figures.report.gapMarks.map { visit($0) + "." }
    }

    /// Returns the reason why data of a territory are missing, in parentheses; nothing if the reason is not known.
    private func state(of territory: String) -> String {
        if figures.report.figures.contains(where: { $0.territory == territory && $0.handedInBy == [] }) {
            return " (" + visit(Self.notSubmitted) + ")"
        }
        let through = figures.report.freshness.first { $0.territory == territory }?.through ?? ""
        guard let day = FieldWords.moment(through).map({ visit.day(Day(milliseconds: $0)) }) else { return "" }
        return " (" + visit(Labels(en: "until \(day)", kk: "\(day) дейін", ru: "до \(day)")) + ")"
    }

    /// Gaps of the figures, such as `period not over, incomplete`. Empty if nothing is missing.
    var coverage: String {
        let isOver = visit.today > figures.period.lastDay
        return [isOver ? "" : visit(Self.notOver), territoriesCovered].filter { !$0.isEmpty }.joined(separator: ", ")
    }

    /// Number of territories whose data of the period are complete, in words. Empty if nothing is missing.
    var territoriesCovered: String {
        let lacking = figures.territoriesLackingData
        guard !lacking.isEmpty else { return "" }
        let regions = figures.edition.regions.filter { $0.from.map { $0 <= figures.period.lastDay } ?? true }
        let (all, known) = (regions.count, regions.count { !lacking.contains($0.code) })
        let isOfOneTerritory = regions.contains { $0.code == figures.whole }
        // If only a central body owes cards, all territories are complete, but the country is not.
        guard !isOfOneTerritory, known < all else { return visit(Self.isIncomplete) }
        return visit(
            Labels(
                en: "complete data from \(known) of \(all) territories",
                kk: "деректері толық аумақтар: \(known) / \(all)",
                ru: "территорий с полными данными: \(known) из \(all)"))
    }

    private static let notOver = Labels(
        en: "period not over", kk: "кезең аяқталмаған", ru: "период не закончен")
    static let isIncomplete = Labels(en: "incomplete", kk: "толық емес", ru: "неполные данные")
    static let mayGrow = Labels(
        en: "The figures may still grow. Data are missing, wholly or in part, from these territories:",
        kk: "Сандар әлі өсуі мүмкін. Мына аумақтардың деректері жоқ немесе толық емес:",
        ru: "Цифры ещё могут вырасти. По этим территориям данных нет или они неполные:")
    private static let bodiesOwe = Labels(
        en: "These agencies have not submitted all their cards or zero reports:",
        kk: "Мына органдар барлық карточкалары мен нөлдік есептерін тапсырмаған:",
        ru: "Эти органы сдали не все карточки и нулевые отчёты:")
    private static let notSubmitted = Labels(
        en: "no figures submitted", kk: "көрсеткіштер тапсырылмаған", ru: "показатели не сданы")
}
