/// Builds one edition from its files.
struct EditionLoader {
    let from: Day
    let files: [String: SourceFile]
    /// The defect in `rules_2`, `nation_2` or `intake`. If there is one, the loader ignores these members.
    private var laterDefect: CatalogueDefect?

    init(from: Day, files: [String: SourceFile]) {
        self.from = from
        self.files = files
    }

    /// Loads the edition.
    ///
    /// Each start loads the stored editions, so loading must never become stricter. A new check belongs in
    /// `EditionValidator`. A stored edition can have a defect in `rules_2`, `nation_2` or `intake`. Such a defect does
    /// not refuse the edition, but is kept in `laterDefect`.
    func load() throws(CatalogueDefect) -> Edition {
        do throws(CatalogueDefect) {
            return try read()
        } catch {
            var other = self
            other.laterDefect = error
            guard let edition = try? other.read() else { throw error }
            return edition
        }
    }

    private func read() throws(CatalogueDefect) -> Edition {
        let readsLater = laterDefect == nil
        let accounts = try root("account_types.json").elements("types")
        var lists: [CodeList] = []
        for cell in try root("code_lists.json").elements("lists") { lists.append(try codeList(cell)) }
        let regions = try regions()
        lists.append(
            CodeList(
                name: "region", labels: Labels(en: "Region", kk: "Өңір", ru: "Регион"),
                codes: regions.map { Code(code: $0.code, labels: $0.labels, from: $0.from.map { min($0, from) }) }))
        lists.append(try accountCodes(accounts))
        for file in proceedingFiles { lists += try ProceedingLoader.codeLists(of: file) }
        if !proceedingFiles.isEmpty { lists.append(try indicatorCodes()) }

        let codes = Dictionary(lists.map { ($0.name, $0.codes.map(\.code)) }) { first, _ in first }
        let loaded = try kinds(codes: codes)
        let ruleLoader = RuleLoader(rules: try ruleCells(), usesIntakeChanges: readsLater)
        let resolvers = Dictionary(uniqueKeysWithValues: loaded.map { ($0.code, $0.resolver) })
        let examples = try examples(codes: codes)
        let words = try dictionaryWords()
        var kinds: [CardKind] = []
        let grounds = try ProceedingLoader.groundRules(of: proceedingFiles)
        for part in loaded {
            let example = examples[part.code] ?? ""
            var rules = try ruleLoader.bound(to: part.code, part.resolver)
            if let codes = grounds[part.code] { rules = Self.easing(rules, codes, of: part.fields) }
            kinds.append(
                CardKind(
                    code: part.code, labels: part.labels, fields: part.fields, term: part.term,
                    dictionary: words, rules: rules, example: example,
                    limitRules: try ruleLoader.limits(of: part.code, part.resolver), isOwed: part.isOwed,
                    periodFields: part.periodFields, termStarts: try termStarts(of: part.code, among: part.fields),
                    onlyMentions: part.onlyMentions))
        }
        var types: [AccountType] = []
        let accountLoader = AccountLoader(resolvers: resolvers, readsLater: readsLater)
        for cell in accounts { types.append(try accountLoader.type(cell)) }
        if let penalties = try root("account_types.json").member("penalty_terms") {
            types = types.map(try accountLoader.penaltyTerms(penalties, kinds: kinds).applied)
        }
        var forms: [Form] = []
        var ofForms = resolvers
        let derived = try OffenceLoader.load(root("forms.json"), kinds: kinds, lists: lists, into: &ofForms)
        var formLoader = FormLoader(resolvers: ofForms, root: try root("forms.json"))
        for cell in try root("forms.json").elements("forms") { forms.append(try formLoader.form(cell)) }
        let rules = try ruleLoader.rules()
        let severities = Dictionary(rules.map { ($0.code, $0.severity) }) { first, _ in first }
        var proceedings: [Proceeding] = []
        let proceedingLoader = ProceedingLoader(resolvers: resolvers, envelope: try root("envelope.json"))
        for file in proceedingFiles { proceedings.append(try proceedingLoader.proceeding(file)) }
        let edition = Edition(
            from: from, kinds: kinds, codeLists: lists, accountTypes: types, forms: forms,
            rules: rules, regions: regions, settlements: try settlements(), calendar: try calendar(),
            nationalTests: try nationalTests(resolvers, readsLater ? ["nation", "nation_2"] : ["nation"]),
            likeness: try LikenessLoader(resolvers: resolvers, severities: severities).rules(
                try root("likeness.json")), laterDefect: laterDefect, proceedings: proceedings,
            storage: StorageTermLoader(kinds: kinds, resolvers: resolvers).terms(files[StorageTermLoader.file]),
            collections: CollectionLoader(forms: forms).collections(files[CollectionLoader.file]),
            level: try EditionSyntax(files).level,
            endedKinds: Dictionary(uniqueKeysWithValues: loaded.compactMap { kind in kind.to.map { (kind.code, $0) } }),
            presentation: PresentationLoader.presentation(files[PresentationLoader.file]),
            audiences: AudienceLoader.audiences(files[AudienceLoader.file]),
            bases: try bases(of: proceedings),
            convictionTerms: try? ConvictionTermLoader(
                root: root(ConvictionTermLoader.file), types: types, kinds: kinds, lists: lists
            ).terms(), derived: derived)
        try prove(edition)
        try ProceedingValidator(edition: edition, files: proceedingFiles).require()
        try proveNation(edition)
        return edition
    }

    /// Skips fields that the kind lacks: an enacted edition can replace a card's file and inherit the envelope.
    /// A sealed day is skipped, too, because its destruction would change statistics.
    private func termStarts(of kind: String, among fields: [Field]) throws(CatalogueDefect) -> [FieldNumber] {
        let listed = try root("envelope.json").member("term_starts")?.members().first { $0.name == kind }
        var paths: [String] = []
        for cell in try listed?.value.elements() ?? [] { paths.append(try cell.text()) }
        return paths.compactMap { path in fields.first { $0.path == path && $0.placement == .clear }?.number }
    }

    /// Returns the rules of a card with which a proceeding begins. A rule that is a ground for a refusal only warns,
    /// because an officer decides. It still refuses a card whose sender states the decision.
    private static func easing(_ rules: [BoundRule], _ codes: Set<String>, of fields: [Field]) -> [BoundRule] {
        let decided = fields.filter { if case .step? = $0.computed { $0.requirement != .computed } else { false } }
        let isDecided = Condition.any(decided.map { .present(FieldPath(field: $0.number)) })
        return rules.flatMap { codes.contains($0.code) ? $0.onlyWarning(unless: isDecided) : [$0] }
    }

    private func nationalTests(
        _ resolvers: [String: PathResolver], _ members: [StaticString]
    ) throws(CatalogueDefect) -> [NationalTest] {
        let loader = NationLoader(resolvers: resolvers, syntax: try EditionSyntax(files))
        var tests: [NationalTest] = []
        for rule in try ruleCells() {
            for member in members { tests += try loader.tests(rule, member) }
        }
        return tests.sorted { $0.code < $1.code }
    }

    func root(_ name: String) throws(CatalogueDefect) -> Cell {
        guard let file = files[name] else {
            throw CatalogueDefect(file: name, place: "", reason: "the file is missing")
        }
        return file.root
    }

    /// Roots of the files that describe proceedings, in the order of their names.
    private var proceedingFiles: [Cell] {
        files.keys.sorted().compactMap { files[$0]?.root }.filter { $0.member("proceeding") != nil }
    }

    /// Returns the rules of `rules.json` and of all proceedings.
    private func ruleCells() throws(CatalogueDefect) -> [Cell] {
        var cells = try root("rules.json").elements("rules")
        for file in proceedingFiles { cells += try file.elements("rules") }
        return cells
    }

    /// Name of the code list that is made from the indicators of all forms.
    static let indicatorList = "indicator"

    /// Returns the indicators of all forms as codes, with their units. `audience` of a form says who may have its
    /// figures; a form without it is public.
    private func indicatorCodes() throws(CatalogueDefect) -> CodeList {
        var codes: [Code] = []
        var known: Set<String> = []
        var leading: Set<Int> = []
        for form in try root("forms.json").elements("forms") {
            leading.insert(codes.count)
            var audience: [String] = []
            for word in try form.elements("audience") { audience.append(try word.text()) }
            for cell in try form.elements("indicators") {
                let code = try cell.text("code")
                guard known.insert(code).inserted else { continue }
                codes.append(
                    Code(
                        code: code, labels: try cell.labels("labels"),
                        attributes: [
                            .init(name: "audience", words: audience.isEmpty ? ["PUBLIC"] : audience),
                            .init(name: "unit", words: [try cell.text("unit")]),
                        ]))
            }
        }
        return CodeList(
            name: Self.indicatorList, labels: Labels(en: "Indicator", kk: "Көрсеткіш", ru: "Показатель"),
            codes: Self.withDistinctNames(codes, leading: leading))
    }

    /// Adds the code to each name that several indicators have, so that a name means one figure. The first of them
    /// keeps the plain name if it is the leading figure of its form.
    private static func withDistinctNames(_ codes: [Code], leading: Set<Int>) -> [Code] {
        func names(_ language: Language) -> [String] {
            let holders = Dictionary(grouping: codes.indices) { codes[$0].labels[language] }
            return codes.enumerated().map { position, code in
                let name = code.labels[language]
                let all = holders[name] ?? []
                return all.count == 1 || (all.first == position && leading.contains(position))
                    ? name : "\(name) (\(code.code))"
            }
        }
        let (en, kk, ru) = (names(.en), names(.kk), names(.ru))
        return codes.enumerated().map { position, code in
            var named = code
            named.labels = Labels(en: en[position], kk: kk[position], ru: ru[position])
            return named
        }
    }

    private func codeList(_ cell: Cell) throws(CatalogueDefect) -> CodeList {
        var codes: [Code] = []
        for item in try cell.elements("codes") {
            var code = Code(code: try item.text("code"), labels: try item.labels("labels"))
            code.from = try item.day("from")
            code.to = try item.day("to")
            code.attributes = try item.attributes()
            code.dated = item.dated
            code.isTrait = item.flag("trait")
            if item.member("parts") != nil { code.parts = try item.provisions() }
            codes.append(code)
        }
        return CodeList(
            name: try cell.text("name"), labels: try cell.labels("labels"), codes: codes, isOpen: cell.flag("open"),
            former: try formerCode(of: cell))
    }

    private func formerCode(of list: Cell) throws(CatalogueDefect) -> FormerCode? {
        guard try EditionSyntax(files).hasFormerCode, let cell = list.member("former") else { return nil }
        let prefix = try cell.text("prefix")
        guard prefix.first?.isLetter == true, prefix.drop(while: { $0 != "-" }) == "-" else {
            throw cell.defect("a prefix begins with a letter and ends with its only dash")
        }
        return FormerCode(prefix: prefix, to: try cell.required("to").day(), labels: try cell.labels("labels"))
    }

    /// Returns the codes of all account types, so that a card can name any. Rule V016 checks whether the type is in
    /// force.
    private func accountCodes(_ cells: [Cell]) throws(CatalogueDefect) -> CodeList {
        var codes: [Code] = []
        for cell in cells {
            let code = Code(code: try cell.text("code"), labels: try cell.labels("labels"))
            if !codes.contains(where: { $0.code == code.code }) { codes.append(code) }
        }
        return CodeList(
            name: "account_type", labels: Labels(en: "Account type", kk: "Есеп түрі", ru: "Вид учёта"), codes: codes)
    }

    private func regions() throws(CatalogueDefect) -> [Region] {
        var regions: [Region] = []
        let file = try root("regions.json")
        // A stored edition can have a defect in its population, so such a defect refuses nothing.
        let day = try? file.day("population_on")
        for cell in try file.elements("regions") {
            regions.append(
                Region(
                    code: try cell.text("code"), labels: try cell.labels("labels"), centre: try cell.text("centre"),
                    from: try cell.day("from")))
            if let count = try? cell.member("population")?.integer(), count > 0, let day {
                regions[regions.count - 1].population = Region.Population(count: count, day: day)
            }
        }
        return regions
    }

    private func settlements() throws(CatalogueDefect) -> [Settlement] {
        var settlements: [Settlement] = []
        for cell in try root("settlements.json").elements("settlements") {
            let row = try cell.elements()
            guard row.count == 8 else { throw cell.defect("a settlement has eight columns") }
            settlements.append(
                Settlement(
                    id: try row[0].integer(),
                    labels: Labels(en: try row[1].text(), kk: try row[2].text(), ru: try row[3].text()),
                    region: try row[4].text(), latitude: try row[5].number(), longitude: try row[6].number(),
                    population: Int(try row[7].integer())))
        }
        return settlements
    }

    private func calendar() throws(CatalogueDefect) -> Calendar {
        var off: [Day] = []
        var worked: [Day] = []
        for cell in try root("calendar.json").elements("days") {
            let row = try cell.elements()
            guard row.count == 5 else { throw cell.defect("a day has five columns") }
            if try row[1].text() == "working-weekend" {
                worked.append(try row[0].day())
            } else {
                off.append(try row[0].day())
            }
        }
        return Calendar(daysOff: off, workingWeekendDays: worked)
    }

    /// - Parameter codes: codes of each code list.
    private func examples(codes: [String: [String]]) throws(CatalogueDefect) -> [String: String] {
        var examples: [String: String] = [:]
        let written = try root("examples.json").elements("examples")
        for cell in written { examples[try cell.text("form_code")] = cell.raw }
        var envelope: Set<String> = []
        for field in try root("envelope.json").elements("fields") { envelope.insert(try field.text("path")) }
        for file in proceedingFiles {
            let opening = try file.text("opens")
            var base = written.first
            for cell in written where try cell.text("form_code") == opening { base = cell }
            guard let base else { continue }
            for card in try file.elements("cards") {
                examples[try card.text("code")] = try ProceedingExample(envelope: envelope, codes: codes, from: from)
                    .text(
                        of: card, like: base)
            }
        }
        return examples
    }

    /// Returns words that often occur in blocks, joined to one text. Matches near the end cost the fewest bytes.
    private func dictionaryWords() throws(CatalogueDefect) -> [UInt8] {
        var bytes: [UInt8] = []
        for cell in try root("dictionary.json").elements("words") { bytes.append(contentsOf: try cell.text().utf8) }
        return bytes
    }
}

/// A card kind before its rules are bound.
struct LoadedKind {
    var code: String
    var labels: Labels
    var term: CardTerm
    /// Last day that a new card can have.
    var to: Day?
    var isOwed: Bool
    var onlyMentions: Bool
    var periodFields: (first: FieldNumber, last: FieldNumber)?
    var fields: [Field]
    var resolver: PathResolver
}

extension EditionLoader {
    /// Reads all card files. A card file has a `code` at its root.
    ///
    /// - Parameter codes: codes of each code list.
    private func kinds(codes: [String: [String]]) throws(CatalogueDefect) -> [LoadedKind] {
        var blocks: [String: Cell] = [:]
        for cell in try root("blocks.json").elements("blocks") { blocks[try cell.text("name")] = cell }
        let loader = FieldLoader(blocks: blocks)
        let envelope = try root("envelope.json").elements("fields")
        var kinds: [LoadedKind] = []
        var homes: [String: String] = [:]
        var sizes = BlockSizes(blocks: blocks)
        let texts = try ClearTexts(files[ClearTexts.file], syntax: try EditionSyntax(files))
        for (card, envelope) in try cards(with: envelope) {
            _ = try sizes.count(envelope + card.elements("fields"))
            let kind = try kind(card, envelope: envelope, loader, texts, codes)
            let name = card.file.name
            if let other = homes.updateValue(name, forKey: kind.code) {
                throw CatalogueDefect(
                    file: name, place: try card.required("code").place,
                    reason: "\(kind.code) stands in two files: \(other) and \(name)",
                    remedy: "keep one of them, and remove the other from the edition")
            }
            kinds.append(kind)
        }
        return kinds
    }

    /// Returns all cards with the fields that they share with others. Steps of proceedings have more of them.
    private func cards(with envelope: [Cell]) throws(CatalogueDefect) -> [(card: Cell, envelope: [Cell])] {
        var cards: [(card: Cell, envelope: [Cell])] = []
        for name in files.keys.sorted() {
            guard let root = files[name]?.root else { continue }
            if root.member("code") != nil { cards.append((root, envelope)) }
            guard root.member("proceeding") != nil else { continue }
            var steps: Set<String> = []
            for step in try root.elements("steps") where step.member("of") != nil {
                steps.insert(try step.text("kind"))
            }
            let ofSteps = try self.root("envelope.json").elements("steps")
            for card in try root.elements("cards") {
                cards.append((card, try steps.contains(card.text("code")) ? envelope + ofSteps : envelope))
            }
        }
        return cards
    }

    private func kind(
        _ card: Cell, envelope: [Cell], _ loader: FieldLoader, _ texts: ClearTexts, _ codes: [String: [String]]
    ) throws(CatalogueDefect) -> LoadedKind {
        var drafts: [FieldLoader.Draft] = []
        for cell in try envelope + card.elements("fields") { drafts += try loader.drafts(cell, in: FieldScope()) }
        for override in try card.elements("override") {
            let path = try override.text("path")
            guard let position = drafts.firstIndex(where: { $0.field.path == path }) else {
                throw override.unresolved("no such field: \(path)")
            }
            drafts[position].field.requirement = override.flag("req") ? .required : .optional
            if override.member("req") != nil, !override.flag("req") { drafts[position].optionalBlock = nil }
            drafts[position].when = override.member("when")
            drafts[position].field.isAbsentFromForm = override.flag("absent")
        }
        drafts.sort { $0.field.number < $1.field.number }
        let code = try card.text("code")
        for place in drafts.indices where !drafts[place].isPlaced && drafts[place].compute == nil {
            try texts.seal(&drafts[place].field, of: code, in: card)
        }
        try refuseDuplicates(drafts.map(\.field), card)
        let resolver = PathResolver(kind: code, fields: drafts.map(\.field), codes: codes)
        var fields: [Field] = []
        for draft in drafts {
            var field = draft.field
            if let when = draft.when {
                field.requirement = .requiredWhen(try resolver.condition(when, draft.prefix))
            } else if let block = draft.optionalBlock {
                let others = drafts.filter { $0.field.path.hasPrefix(block) && $0.compute == nil }
                field.requirement = .requiredWhen(
                    .any(others.map { .present(FieldPath(field: $0.field.number)) }))
            }
            if let compute = draft.compute { field.computed = try resolver.computation(compute, draft.prefix) }
            if let fill = draft.fill { field.filling = try resolver.citedFact(fill, draft.prefix) }
            if let text = draft.textOfPlace { field.textOfPlace = try resolver.field(text, draft.prefix) }
            fields.append(field)
        }
        return LoadedKind(
            code: code, labels: try card.labels("labels"), term: try card.required("term").term(),
            to: laterDefect == nil ? try card.day("to") : nil, isOwed: card.flag("owed"),
            onlyMentions: card.flag("mentions"),
            periodFields: try periodFields(card, resolver), fields: fields,
            resolver: resolver)
    }

    private func periodFields(
        _ card: Cell, _ resolver: PathResolver
    ) throws(CatalogueDefect) -> (first: FieldNumber, last: FieldNumber)? {
        guard laterDefect == nil, let period = card.member("period") else { return nil }
        let paths = try period.elements()
        guard paths.count == 2 else { throw period.defect("the fields of the first and the last day are expected") }
        return (try resolver.field(paths[0]), try resolver.field(paths[1]))
    }

    private func refuseDuplicates(_ fields: [Field], _ card: Cell) throws(CatalogueDefect) {
        var numbers: Set<FieldNumber> = []
        var paths: Set<String> = []
        for field in fields {
            guard paths.insert(field.path).inserted else { throw card.defect("\(field.path) occurs twice") }
            for number in [field.number] + field.members.map(\.number) {
                guard numbers.insert(number).inserted else { throw card.defect("number \(number) is used twice") }
            }
        }
    }
}
