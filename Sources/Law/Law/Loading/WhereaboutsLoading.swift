/// Reads the sources of whereabouts, and the tests that use them.
extension NationLoader {
    /// Reads an element of `whereabouts`. Without `kind` and `ends`, it stands for all cards that have its day field.
    private func sources(_ cell: Cell) throws(CatalogueDefect) -> [WhereaboutsSource] {
        let fact = try Self.fact(cell.required("fact"))
        if let ends = cell.member("ends") { return [WhereaboutsSource(fact: fact, entries: try Self.entries(ends))] }
        let days = try cell.required("day").elements()
        guard let first = days.first else { throw cell.defect("a fact needs a day") }
        let kinds =
            try cell.member("kind").map { cell throws(CatalogueDefect) in [try cell.text()] }
            ?? resolvers.filter { (try? $0.value.field(first)) != nil }.keys.sorted()
        var sources: [WhereaboutsSource] = []
        for kind in kinds {
            let card = try resolver(kind, cell)
            func field(_ name: StaticString) throws(CatalogueDefect) -> FieldNumber? {
                try cell.member(name).map { cell throws(CatalogueDefect) in try card.field(cell) }
            }
            var source = WhereaboutsSource(fact: fact, kind: kind)
            if let condition = cell.member("if") { source.condition = try card.condition(condition) }
            for day in days { source.days.append(try card.field(day)) }
            (source.until, source.months, source.key) = (try field("until"), try field("months"), try field("by"))
            if let entries = cell.member("while") { source.entries = try Self.entries(entries) }
            sources.append(source)
        }
        return sources
    }

    func sighting(_ cell: Cell, _ own: PathResolver) throws(CatalogueDefect) -> NationalTest.Sighting {
        var sighting = NationalTest.Sighting(sources: [])
        for source in try cell.file.root.elements("whereabouts") { sighting.sources += try sources(source) }
        guard !sighting.sources.isEmpty else { throw cell.defect("the file has no list `whereabouts`") }
        for fact in try cell.required("facts").elements() { sighting.facts.append(try Self.fact(fact)) }
        for day in try cell.required("since").elements() { sighting.since.append(try own.field(day)) }
        if let key = cell.member("by") { sighting.key = try own.field(key) }
        return sighting
    }

    private static func fact(_ cell: Cell) throws(CatalogueDefect) -> WhereaboutsSource.Fact {
        guard let fact = WhereaboutsSource.Fact(rawValue: try cell.text()) else {
            let known = WhereaboutsSource.Fact.allCases.map(\.rawValue).joined(separator: ", ")
            throw cell.defect("a fact is one of: \(known)")
        }
        return fact
    }

    private static func entries(_ cell: Cell) throws(CatalogueDefect) -> WhereaboutsSource.Entries {
        WhereaboutsSource.Entries(types: try texts(cell.required("types")), states: try texts(cell.required("states")))
    }
}
