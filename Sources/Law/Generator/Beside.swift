package import Law

/// Descriptions of wrong input that no line of documents can contain.
package struct BesideStories: Hashable, Sendable {
    /// Forms that are added to an edition, and the rules that they break.
    struct FaultyEdition: Hashable, Sendable {
        let name: String
        let rules: [String]
        /// Forms as JSON, written as in `forms.json`.
        let forms: [String]
    }

    /// Cards that take effect in a period that is over. They change the figures of a form that was filed.
    struct LateCards: Hashable, Sendable {
        let rule: String
        let form: String
        let kind: String
    }

    let editions: [FaultyEdition]
    let late: LateCards

    /// Rules that input beside the documents breaks.
    package var rules: Set<String> {
        Set(editions.flatMap(\.rules) + [late.rule, Beside.totalsRule])
    }
}

/// Reads `beside.json`.
struct BesideLoader {
    let proof: StoryValidator?

    func stories(_ root: Cell) throws(CatalogueDefect) -> BesideStories {
        try root.allow("about", "editions", "late")
        var editions: [BesideStories.FaultyEdition] = []
        for cell in try root.elements("editions") { editions.append(try edition(cell)) }
        let late = try root.required("late")
        try late.allow("rule", "form", "kind")
        let cards = BesideStories.LateCards(
            rule: try late.text("rule"), form: try late.text("form"), kind: try late.text("kind"))
        proof?.rule(cards.rule, late)
        proof?.form(cards.form, late)
        proof?.kind(cards.kind, late)
        return BesideStories(editions: editions, late: cards)
    }

    private func edition(_ cell: Cell) throws(CatalogueDefect) -> BesideStories.FaultyEdition {
        try cell.allow("name", "rules", "forms")
        let rules = try cell.required("rules")
        let forms = try cell.required("forms").elements().map(\.written)
        guard !forms.isEmpty else { throw cell.defect("a wrong edition needs a form") }
        for rule in try rules.texts() { proof?.rule(rule, rules) }
        return BesideStories.FaultyEdition(name: try cell.text("name"), rules: try rules.texts(), forms: forms)
    }
}

/// Wrong input beside the documents of a run: editions with wrong forms, and cards that arrive too late.
package struct Beside: Sendable {
    /// An edition like the current one, with added forms that break rules.
    package struct WrongEdition: Sendable {
        /// Name for the folder of the edition.
        package let name: String
        package let rules: [String]
        package let source: EditionSource
        /// Keys of the wrong forms.
        package let forms: [String]
    }

    /// Cards to submit after a form was filed.
    package struct LateCards: Sendable {
        package let rule: String
        package let form: String
        /// Period that is over, such as `2026-Q1` or `2026-03`.
        package let period: String
        package let settings: GeneratorSettings
    }

    /// Rule on control totals. A wrong total beside the documents breaks it.
    package static let totalsRule = "V014"
    /// Number of late cards. Each one changes the figure.
    private static let lateCount = 12

    package let editions: [WrongEdition]
    package let late: LateCards
    /// Senders that sign, in ascending order.
    package let signers: [String]
    /// Kinds that a sender may submit only if it is registered as owing them, by sender.
    package let owed: [String: [String]]

    /// - Parameters:
    ///   - source: edition in force on the run's last day.
    ///   - settings: settings of the run. The wrong editions begin on its last day.
    package init(
        catalogue: Catalogue, source: EditionSource, settings: GeneratorSettings
    ) throws(GeneratorRefusal) {
        let stories: Stories
        do throws(CatalogueDefect) { stories = try .embedded() } catch { throw .stories(error) }
        let edition = catalogue.edition(on: settings.to)
        let world = try World(edition: edition, stories: stories, settings: settings)
        signers = world.signers
        owed = world.owed
        editions = stories.beside.editions.map { Self.edition($0, files: source.files, from: settings.to) }
        let description = stories.beside.late
        guard let form = edition.form(description.form) else { throw .unknownForm(description.form) }
        let over = Self.periodBefore(settings.to, form.periodicity)
        var late = settings
        late.kind = description.kind
        (late.count, late.size, late.isWrittenOnLastDay) = (Self.lateCount, .count, false)
        late.seed ^= 0x6C61_7465
        (late.from, late.to, late.faults) = (over.first, over.last, 0)
        self.late = LateCards(rule: description.rule, form: description.form, period: over.text, settings: late)
    }

    private static func edition(
        _ wrong: BesideStories.FaultyEdition, files: [String: [UInt8]], from: Day
    ) -> WrongEdition {
        var files = files
        let name = "forms.json"
        let head = "\"forms\":["
        let text = String(decoding: files[name] ?? [], as: UTF8.self)
        if let place = text.firstRange(of: head) {
            let added = wrong.forms.joined(separator: ",\n") + ","
            files[name] = Array((text[..<place.upperBound] + "\n" + added + text[place.upperBound...]).utf8)
        }
        return WrongEdition(
            name: wrong.name, rules: wrong.rules, source: EditionSource(from: from, files: files),
            forms: wrong.forms.compactMap(key))
    }

    /// Returns the key of a form, which is JSON in the style of our own data.
    private static func key(of form: String) -> String? {
        let head = "\"key\":\""
        guard let start = form.firstRange(of: head)?.upperBound else { return nil }
        return String(form[start...].prefix { $0 != "\"" })
    }

    /// Returns the last period that ended before `day`.
    private static func periodBefore(
        _ day: Day, _ length: Form.Periodicity
    ) -> (text: String, first: Day, last: Day) {
        let months = length == .quarterly ? 3 : 1
        let civil = day.civil
        // Month numbers count from the year 0. `own` is the first month of the period that contains the day.
        let own = (civil.year * 12 + civil.month - 1) / months * months
        let before = own - months
        func first(_ month: Int) -> Day { Day(year: month / 12, month: month % 12 + 1, day: 1) }
        let (year, number) = (before / 12, before % 12)
        let text = months == 3 ? "\(year)-Q\(number / 3 + 1)" : "\(year)-\(number < 9 ? "0" : "")\(number + 1)"
        return (text, first(before), first(own).adding(days: -1))
    }
}
