/// An edition as a list of named parts, so that three editions show which of them added, changed or undid a part.
struct EditionParts {
    struct Part: Hashable {
        var file: String
        /// Name in a sentence: `rule V303`.
        var name: String
        /// The part that contains this one.
        var whole: String?
        /// Day of the calendar that the part describes. Editions that begin after it need not have it.
        var day: Day?
    }

    private let from: Day
    private var order: [Part] = []
    private var contents: [Part: AnyHashable] = [:]

    init(_ edition: Edition) {
        from = edition.from
        addKinds(of: edition)
        addRules(of: edition)
        // The other lists are made from account types and forms.
        for list in edition.codeLists where !["account_type", EditionLoader.indicatorList].contains(list.name) {
            for code in list.codes {
                add("code \(code.code) of the list \(list.name)", in: Self.file(ofList: list.name), code)
            }
        }
        for (code, types) in Dictionary(grouping: edition.accountTypes, by: \.code).sorted(by: { $0.key < $1.key }) {
            add("account type \(code)", in: "account_types.json", types)
        }
        for form in edition.forms {
            add("form \(form.key)", in: "forms.json", form)
            for code in form.indicators.map(\.code) {
                add("indicator \(code)", in: "forms.json", of: "form \(form.key)", true)
            }
        }
        if edition.offences != nil { add("the states of offences", in: "forms.json", edition.derived.text) }
        for one in edition.proceedings { add("proceeding \(one.code)", in: one.code + ".json", one) }
        for place in edition.settlements { add("settlement \(place.id)", in: "settlements.json", place) }
        for day in edition.calendar.daysOff { add("the day off \(day.text)", in: "calendar.json", on: day, true) }
        for day in edition.calendar.workingWeekendDays {
            add("the working day \(day.text)", in: "calendar.json", on: day, true)
        }
        add("the comparison", in: "likeness.json", edition.likeness)
        add("the storage terms", in: StorageTermLoader.file, edition.storage)
        add("the collections", in: CollectionLoader.file, edition.collections)
        add("the audiences", in: AudienceLoader.file, edition.audiences)
        add("the terms of convictions", in: ConvictionTermLoader.file, edition.convictionTerms)
        add("the presentation", in: PresentationLoader.file, edition.presentation)
    }

    private mutating func addKinds(of edition: Edition) {
        for kind in edition.kinds {
            let (name, file) = ("card kind \(kind.code)", kind.code + ".json")
            add(
                name, in: file,
                [kind.labels, kind.term, kind.termStarts, edition.endedKinds[kind.code]] as [AnyHashable])
            for field in kind.fields {
                add("field \(field.path) of \(kind.code)", in: file, of: name, field)
                for member in field.members {
                    let set = "field \(field.path) of \(kind.code)"
                    add("field \(field.path).\(member.path) of \(kind.code)", in: file, of: set, true)
                }
            }
        }
    }

    private mutating func addRules(of edition: Edition) {
        // A rule for all kinds has one condition for each kind. A set keeps it equal if an edition adds a kind.
        let conditions = Dictionary(grouping: edition.kinds.flatMap(\.rules), by: \.code).mapValues(Set.init)
        let tests = Dictionary(grouping: edition.nationalTests, by: \.code)
        for rule in edition.rules where !rule.isBorrowed {
            add(
                "rule \(rule.code)", in: "rules.json", [rule, conditions[rule.code], tests[rule.code]] as [AnyHashable])
        }
    }

    private mutating func add(
        _ name: String, in file: String, of whole: String? = nil, on day: Day? = nil, _ content: some Hashable
    ) {
        let part = Part(file: file, name: name, whole: whole, day: day)
        if contents.updateValue(AnyHashable(content), forKey: part) == nil { order.append(part) }
    }

    static func file(ofList list: String) -> String {
        switch list {
        case "region": "regions.json"
        case "account_type": "account_types.json"
        default: "code_lists.json"
        }
    }

    /// Returns the parts that an earlier edition did not have, and that a later one lacks.
    func additions(since former: EditionParts, lackingIn later: EditionParts) -> [Part] {
        outermost(order.filter { former.contents[$0] == nil && later.contents[$0] == nil }, for: later)
    }

    /// Returns the parts that differ from an earlier edition, and that another edition has as they were before.
    func changes(since former: EditionParts, undoneBy other: EditionParts) -> [Part] {
        let all = order + former.order.filter { contents[$0] == nil }
        let undone = all.filter { contents[$0] != former.contents[$0] && other.contents[$0] == former.contents[$0] }
        return outermost(undone, for: other)
    }

    /// Leaves out parts of listed parts, and days on which the other edition is not in force yet.
    private func outermost(_ parts: [Part], for other: EditionParts) -> [Part] {
        let names = Set(parts.map(\.name))
        return parts.filter { part in !(part.whole.map(names.contains) ?? false) && part.day ?? other.from >= other.from
        }
    }
}
