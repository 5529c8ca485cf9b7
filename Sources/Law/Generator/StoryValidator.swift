import Law

/// Validates the names in the generator's stories against an edition: kinds, fields, codes and rules.
///
/// A *way* is a named choice in a life cycle that is not a card field, such as `"term": "EXTENDED"`. The validator also
/// checks that recipes and life cycles use the same ways.
final class StoryValidator {
    /// The part of a card in which the paths of a table lie.
    enum Place {
        /// Every card.
        case envelope
        /// A group about a person.
        case person
        /// An element of a set.
        case member
    }

    let edition: Edition
    private(set) var found: [CatalogueDefect] = []
    /// Names of ways and their possible values, by kind. `readWays` holds the ways that a recipe reads.
    private var ways: [String: [String: Set<String>]] = [:]
    private var readWays: Set<String> = []
    private var wayCells: [(name: String, kind: String, cell: Cell)] = []

    init(edition: Edition) {
        self.edition = edition
    }

    func kind(_ code: String, _ cell: Cell) {
        if edition.kind(code) == nil { report("no card kind \(code)", cell) }
    }

    func rule(_ code: String, _ cell: Cell) {
        if edition.rule(code) == nil { report("no rule \(code)", cell) }
    }

    func form(_ key: String, _ cell: Cell) {
        if edition.form(key) == nil { report("no form \(key)", cell) }
    }

    func unused(_ what: String, _ name: String, _ cell: Cell) {
        report("nothing uses the \(what) \(name)", cell)
    }

    /// Checks that the kind has this field, or a group with this path.
    func path(_ path: String, of kind: String, _ cell: Cell) {
        guard let card = edition.kind(kind) else { return }
        if !Self.has(path, card) { report("\(kind) has no field \(path)", cell) }
    }

    func code(_ code: String, at path: String, of kind: String, _ cell: Cell) {
        guard let card = edition.kind(kind) else { return }
        guard let field = card.field(path: path) else { return report("\(kind) has no field \(path)", cell) }
        codes([code], of: field, kind, cell)
    }

    /// Checks that a code list has this code.
    func listed(_ code: String, _ cell: Cell) {
        if !edition.codeLists.contains(where: { $0.code(code) != nil }) { report("no list has the code \(code)", cell) }
    }

    func way(_ name: String, _ value: String, of kind: String, _ cell: Cell) {
        if edition.kind(kind)?.field(path: name) != nil { report("\(kind) has a field \(name): use `with`", cell) }
        ways[kind, default: [:]][name, default: []].insert(value)
        wayCells.append((name, kind, cell))
    }

    func field(_ path: String, _ recipe: FieldRecipe, of kind: String, _ cell: Cell) {
        guard let card = edition.kind(kind) else { return }
        self.path(path, of: kind, cell)
        source(recipe.source, card.field(path: path).map { [$0] } ?? [], kind, cell)
        for other in recipe.otherwise { field(path, other, of: kind, cell) }
        guard let condition = recipe.condition else { return }
        if let field = card.field(path: condition.path) {
            codes(condition.codes, of: field, kind, cell)
        } else if let values = ways[kind]?[condition.path] {
            readWays.insert(kind + " " + condition.path)
            for code in condition.codes where !values.contains(code) {
                report("no life of \(kind) has the way \(condition.path) \(code)", cell)
            }
        } else {
            report("\(kind) has no field \(condition.path), and no life has such a way", cell)
        }
    }

    func field(_ path: String, _ recipe: FieldRecipe, in place: Place, _ cell: Cell) {
        let fields = edition.kinds.flatMap { kind -> [Field] in
            switch place {
            case .envelope:
                return kind.field(path: path).map { [$0] } ?? []
            case .person:
                return kind.fields.filter { $0.role == .surname }.compactMap { surname in
                    let group = surname.path.split(separator: ".").dropLast().joined(separator: ".")
                    return kind.field(path: group + "." + path)
                }
            case .member:
                return kind.fields.flatMap(\.members).filter { $0.path == path }
            }
        }
        let isShort = place == .envelope ? fields.count < edition.kinds.count : fields.isEmpty
        if isShort { report("no such field: \(path)", cell) }
        if recipe.condition != nil || !recipe.otherwise.isEmpty { report("a recipe for all has no condition", cell) }
        source(recipe.source, fields, nil, cell)
    }

    func stock(_ stock: Recipes.Stock, _ cell: Cell) {
        let victims = cell.member("victims") ?? cell
        let articles = cell.member("articles") ?? cell
        for (name, place) in [
            (stock.victimRoles, victims), (stock.injuries, victims), (stock.index, cell), (stock.yearList, articles),
        ]
        where edition.codeList(name) == nil {
            report("no code list \(name)", place)
        }
        let injuries = edition.codeList(stock.injuries)?.codes.map(\.code) ?? []
        for code in stock.dead where !injuries.contains(code) {
            report("\(stock.injuries) has no code \(code)", victims)
        }
        let groups = Set(edition.codeLists.flatMap(\.codes).flatMap { $0.attribute("groups") })
        listed(stock.minor, cell)
        for group in [stock.roadGroup] + stock.unmarkedGroups where !groups.contains(group) {
            report("no article is of the group \(group)", articles)
        }
        let all = Set(edition.codeLists.flatMap(\.codes).map(\.code))
        for penalty in stock.penalties where !all.contains(penalty.code) { report("no code \(penalty.code)", cell) }
    }

    /// Makes the checks that need all stories: each kind has a recipe and occurs in a life, and a recipe reads each
    /// way. Cards of a proceeding need neither, because officers decide on them.
    func closing(_ stories: Stories) {
        let kindsInLives = stories.kinds
        let decided = Set(edition.proceedings.flatMap { [$0.opening] + $0.stepKinds })
        for kind in edition.kinds where !decided.contains(kind.code) {
            if !stories.recipes.hasKind(kind.code) {
                found.append(
                    CatalogueDefect(
                        file: "recipes.json", place: "", reason: "\(kind.code) has no recipe",
                        remedy: "add a recipe with the body that submits it"))
            }
            if !kindsInLives.contains(kind.code) {
                found.append(
                    CatalogueDefect(
                        file: "lives.json", place: "", reason: "\(kind.code) occurs in no life",
                        remedy: "add a life that contains it"))
            }
        }
        for way in wayCells where !readWays.contains(way.kind + " " + way.name) {
            unused("way", way.name, way.cell)
        }
    }

    private func source(_ source: CardSource, _ fields: [Field], _ kind: String?, _ cell: Cell) {
        switch source {
        case .oneOf(let words), .markOfPerson(let words), .fitting(_, let words):
            words.forEach { word($0, of: fields, cell) }
        case .urgentUnder(_, let urgent, let other):
            [urgent, other].forEach { word($0, of: fields, cell) }
        case .anyCode:
            if !fields.contains(where: { $0.codeList != nil }) { report("the field accepts no codes", cell) }
        case .dayOf(let kinds), .workingDays(_, let kinds):
            kinds.forEach { self.kind($0, cell) }
        case .reference:
            let isReference = fields.contains { if case .reference = $0.type { true } else { false } }
            if !isReference { report("the field refers to no record", cell) }
        default: break
        }
    }

    /// Checks that the fields accept this word. A text field accepts any word.
    private func word(_ word: String, of fields: [Field], _ cell: Cell) {
        let lists = fields.map { $0.codeList.flatMap(edition.codeList) }
        guard !lists.isEmpty, !lists.contains(where: { $0 == nil }) else { return }
        if !lists.contains(where: { $0?.codes.contains { $0.code == word } ?? false }) {
            report("no code \(word) in \(Set(fields.compactMap(\.codeList)).sorted().joined(separator: ", "))", cell)
        }
    }

    private func codes(_ codes: [String], of field: Field, _ kind: String, _ cell: Cell) {
        guard let list = field.codeList.flatMap(edition.codeList) else {
            return report("\(kind) \(field.path) accepts no codes", cell)
        }
        for code in codes where !list.codes.contains(where: { $0.code == code }) {
            report("\(kind) \(field.path): no code \(code) in \(list.name)", cell)
        }
    }

    private func report(_ reason: String, _ cell: Cell) {
        var defect = cell.defect(reason)
        defect.remedy = "use a name of the edition, or remove it"
        found.append(defect)
    }

    private static func has(_ path: String, _ card: CardKind) -> Bool {
        card.field(path: path) != nil || card.fields.contains { $0.path.hasPrefix(path + ".") }
    }
}
