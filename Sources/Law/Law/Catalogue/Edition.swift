/// The law in force from one day on: cards, lists, accounts, forms, rules, places. Immutable.
package final class Edition: Sendable {
    /// The first day in force. It identifies the edition.
    package let from: Day
    /// Level of the release from whose text the edition was made; 3 for all earlier ones. No rule depends on it.
    package let level: Int
    package let kinds: [CardKind]
    /// Last days of the card kinds that have an end, by their codes.
    package let endedKinds: [String: Day]
    package let codeLists: [CodeList]
    package let accountTypes: [AccountType]
    package let forms: [Form]
    /// Rules of every scope, in ascending order of codes.
    package let rules: [Rule]
    package let regions: [Region]
    package let settlements: [Settlement]
    package let calendar: Calendar
    /// Calendar for the terms of proceedings, which can end under a later edition: it has the days of each edition of
    /// the catalogue from the first day of that edition on. Without proceedings, the same as `calendar`.
    package let terms: Calendar
    /// Tests of the rules of nation scope, in ascending order of codes.
    package let nationalTests: [NationalTest]
    /// Codes of the rules whose findings can hold something.
    package let holdingCodes: Set<String>
    /// Rules that propose pairs of records which may describe one unnamed person.
    package let likeness: LikenessRules
    /// Defect in `rules_2`, `nation_2` or `intake`, which does not refuse a stored edition. None of these members has
    /// an effect then.
    package let laterDefect: CatalogueDefect?
    package let proceedings: [Proceeding]
    /// Positions of proceedings by the kind of their opening card, and by the kinds of their later steps.
    let proceedingsByOpening: [String: Int]
    let proceedingsByStep: [String: Int]
    package let storage: StorageTerms
    package let collections: ElectronicCollections
    package let presentation: Presentation
    /// The table as the file states it. Readers use `Catalogue.audiences(on:)`.
    let audiences: Audiences
    package let bases: EditionBases
    /// Nil if the edition has no valid terms. Readers use `Catalogue.convictionTerms(on:)`.
    let convictionTerms: ConvictionTerms?
    let derived: DerivedFields
    let kindTable: ByteTable
    let listTable: ByteTable
    let ruleTable: ByteTable
    let settlementOrder: [Int64]
    /// Field with the region whose clocks tell the day of a moment.
    let clockRegion: FieldNumber?
    /// Tables of the checker, one for each kind, in the order of `kinds`.
    let plans: [KindPlan]
    private let nationPlans: [String: NationPlan]

    package init(
        from: Day, kinds: [CardKind], codeLists: [CodeList], accountTypes: [AccountType], forms: [Form],
        rules: [Rule], regions: [Region], settlements: [Settlement], calendar: Calendar,
        nationalTests: [NationalTest] = [], likeness: LikenessRules = .none,
        laterDefect: CatalogueDefect? = nil, proceedings: [Proceeding] = [], storage: StorageTerms = .none,
        collections: ElectronicCollections = .none, terms: Calendar? = nil, level: Int = ReleasedLaw.presentLevel,
        endedKinds: [String: Day] = [:], presentation: Presentation = Presentation(),
        audiences: Audiences = Audiences(),
        bases: EditionBases = EditionBases(), convictionTerms: ConvictionTerms? = nil,
        derived: DerivedFields = DerivedFields()
    ) {
        self.derived = derived
        self.presentation = presentation
        self.audiences = audiences
        self.bases = bases
        self.convictionTerms = convictionTerms
        self.endedKinds = endedKinds
        self.terms = terms ?? calendar
        self.storage = storage
        self.collections = collections
        self.proceedings = proceedings
        proceedingsByOpening = Dictionary(
            proceedings.enumerated().map { position, proceeding in (proceeding.opening, position) },
            uniquingKeysWith: { first, _ in first })
        proceedingsByStep = Dictionary(
            proceedings.enumerated().flatMap { position, proceeding in proceeding.stepKinds.map { ($0, position) } },
            uniquingKeysWith: { first, _ in first })
        self.from = from
        self.kinds = kinds
        self.codeLists = codeLists
        self.accountTypes = accountTypes
        self.forms = forms
        self.rules = rules
        self.regions = regions
        self.settlements = settlements.sorted { $0.id < $1.id }
        self.calendar = calendar
        self.nationalTests = nationalTests
        holdingCodes = Set(
            rules.filter(\.holdsAnything).map(\.code) + nationalTests.filter { $0.holds != .nothing }.map(\.code)
                + kinds.flatMap { $0.rules.filter { $0.holds != .nothing }.map(\.code) })
        self.likeness = likeness
        self.laterDefect = laterDefect
        kindTable = ByteTable(keys: kinds.map(\.code))
        listTable = ByteTable(keys: codeLists.map(\.name))
        ruleTable = ByteTable(keys: rules.map(\.code))
        settlementOrder = self.settlements.map(\.id)
        self.level = level
        clockRegion = kinds.first?.field(role: .region)?.number
        let listTable = self.listTable
        nationPlans = NationPlan.all(nationalTests, kinds)
        plans = kinds.map { KindPlan($0, listPosition: { listTable.position(of: $0) }) }
    }

    /// Returns the same edition with other rules, or with another calendar for terms.
    func with(
        accountTypes: [AccountType]? = nil, rules: [Rule]? = nil, nationalTests: [NationalTest]? = nil,
        terms: Calendar? = nil, derived: DerivedFields? = nil
    ) -> Edition {
        Edition(
            from: from, kinds: kinds, codeLists: codeLists, accountTypes: accountTypes ?? self.accountTypes,
            forms: forms, rules: rules ?? self.rules, regions: regions, settlements: settlements, calendar: calendar,
            nationalTests: nationalTests ?? self.nationalTests, likeness: likeness, laterDefect: laterDefect,
            proceedings: proceedings, storage: storage, collections: collections, terms: terms ?? self.terms,
            level: level, endedKinds: endedKinds, presentation: presentation, audiences: audiences, bases: bases,
            convictionTerms: convictionTerms, derived: derived ?? self.derived)
    }

    package func kind(_ code: String) -> CardKind? {
        kindTable.position(of: code).map { kinds[$0] }
    }

    /// True if no new card of a kind can have this day. Stored cards of the kind can still be corrected and cancelled.
    package func hasEnded(_ kind: String, on day: Day) -> Bool {
        !endedKinds.isEmpty && endedKinds[kind].map { $0 < day } ?? false
    }

    /// Returns the kinds of which new cards can have this day.
    package func kinds(on day: Day) -> [CardKind] { kinds.filter { !hasEnded($0.code, on: day) } }

    package func nationPlan(of kind: String) -> NationPlan {
        nationPlans[kind] ?? .none
    }

    package func codeList(_ name: String) -> CodeList? {
        listTable.position(of: name).map { codeLists[$0] } ?? derived.lists.first { $0.name == name }
    }

    package func rule(_ code: String) -> Rule? {
        ruleTable.position(of: code).map { rules[$0] }
    }

    package func form(_ key: String) -> Form? {
        forms.first { $0.key == key }
    }

    /// Returns the account type of this code in force on a day; nil if it is excluded or not yet in force.
    package func accountType(_ code: String, on day: Day) -> AccountType? {
        accountTypes.first {
            $0.code == code && $0.status != .excluded && ($0.from.map { $0 <= day } ?? true)
                && ($0.to.map { day <= $0 } ?? true)
        }
    }

    package func region(_ code: String) -> Region? {
        regions.first { $0.code == code }
    }

    package func settlement(_ id: Int64) -> Settlement? { settlementPosition(id).map { settlements[$0] } }

    func hasSettlement(_ id: Int64) -> Bool { settlementPosition(id) != nil }

    private func settlementPosition(_ id: Int64) -> Int? {
        var low = 0
        var high = settlementOrder.count
        while low < high {
            let middle = (low + high) / 2
            if settlementOrder[middle] < id { low = middle + 1 } else { high = middle }
        }
        return low < settlementOrder.count && settlementOrder[low] == id ? low : nil
    }

    /// Returns the names that only one settlement has, by its id.
    package func settlementNames(in language: Language) -> [Int64: String] {
        func folded(_ name: String) -> [UInt32] { name.unicodeScalars.map(LookAlikes.plain) }
        var bearers: [[UInt32]: Int] = [:]
        for settlement in settlements {
            for name in Set(Language.allCases.map { folded(settlement.labels[$0]) }) { bearers[name, default: 0] += 1 }
        }
        var names: [Int64: String] = [:]
        for settlement in settlements where bearers[folded(settlement.labels[language])] == 1 {
            names[settlement.id] = settlement.labels[language]
        }
        return names
    }

    /// Returns the settlements with a name in one of the three languages, also beside a word such as `г.` or `қаласы`.
    /// Several settlements can have one name.
    package func settlements(named name: String) -> [Settlement] {
        func bearers(of name: String) -> [Settlement] {
            settlements.filter { settlement in
                Language.allCases.contains { LookAlikes.readSame(settlement.labels[$0], name) }
            }
        }
        let found = bearers(of: name)
        return found.isEmpty ? bearers(of: Self.withoutKind(name)) : found
    }

    /// Returns `Алматы` for `г. Алматы` and `Алматы қаласы`.
    private static func withoutKind(_ name: String) -> String {
        var words = name.split { $0 == "." || $0.isWhitespace }.map(String.init)
        if words.count > 1, kindsBefore.contains(words[0].lowercased()) { words.removeFirst() }
        if words.count > 1, kindsBehind.contains(words[words.count - 1].lowercased()) { words.removeLast() }
        return words.joined(separator: " ")
    }

    private static let kindsBefore: Set = ["г", "гор", "город", "с", "село", "п", "пос", "поселок", "посёлок", "аул"]
    private static let kindsBehind: Set = ["қ", "қаласы", "а", "ауылы", "к", "кенті"]
}

/// The editions that a node knows, in ascending order of their first days.
package struct Catalogue: Sendable {
    package let editions: [Edition]
    /// The editions without what they take from others.
    private let given: [Edition]

    /// - Precondition: at least one edition.
    package init(editions: [Edition]) {
        precondition(!editions.isEmpty, "a catalogue has at least one edition")
        given = editions.sorted { $0.from < $1.from }
        var known: [Edition] = []
        var later: (terms: Calendar, from: Day)?
        for edition in Self.completed(given).reversed() {
            let terms = later.map { edition.calendar.followed(by: $0.terms, from: $0.from) } ?? edition.calendar
            later = (terms, edition.from)
            let isComplete = edition.proceedings.isEmpty || edition.terms == terms
            known.append(isComplete ? edition : edition.with(terms: terms))
        }
        self.editions = known.reversed()
    }

    /// Returns the catalogue with another edition. It replaces an edition with the same first day.
    package func adding(_ edition: Edition) -> Catalogue {
        Catalogue(editions: given.filter { $0.from != edition.from } + [edition])
    }

    /// Returns the edition in force on a day. For days before the first edition, returns the first.
    package func edition(on day: Day) -> Edition {
        editions.last { $0.from <= day } ?? editions[0]
    }

    /// The edition with the last first day, which can lie in the future. It decides nothing about a stored card or
    /// about today: use `kind(_:writtenUnder:)`, `edition(on:)` or `find(on:_:)` for those.
    package var newest: Edition { editions[editions.count - 1] }
}

/// A reason why an edition cannot be loaded: file, place in the file, error and remedy.
package struct CatalogueDefect: Error, Hashable, Sendable {
    package var file: String
    package var place: String
    package var reason: String
    package var remedy: String

    package init(file: String, place: String, reason: String, remedy: String = "correct the file at this place") {
        self.file = file
        self.place = place
        self.reason = reason
        self.remedy = remedy
    }

    /// The remedy for a name that the edition does not define.
    static let naming = "name one that the edition has (esep catalogue show lists them), or add it to the edition"

    /// `rules.json, line 12: …`
    package var sentence: String {
        [file, place].filter { !$0.isEmpty }.joined(separator: ", ") + (file.isEmpty ? "" : ": ") + reason
    }
}
