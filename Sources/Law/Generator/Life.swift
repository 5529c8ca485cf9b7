import Law

/// The subject of a life. It determines which articles fit.
enum LifeTheme: String, CaseIterable, Sendable {
    case crime
    case roadCrime = "road_crime"
    case misdemeanour
    case accident
    /// A person is missing, or is found without a name. Now and then it is a child.
    case search
    /// A state body inspects an organisation.
    case control
    /// A person owes money under an enforcement document.
    case debt
    /// A civil servant is punished.
    case service
}

/// The time between a card and the card before it.
enum StepDelay: Sendable {
    /// This number of working days.
    case workingDays(ClosedRange<Int>)
    /// On the first working day after the term of voluntary payment.
    case afterVoluntaryTerm
}

/// The number of cards of a step: one, or one for each person of the life.
enum StepCast: String, CaseIterable, Sendable {
    case once
    case eachSuspect = "each_suspect"
    case eachVictim = "each_victim"
}

/// A card in a life.
struct LifeStep: Sendable {
    let kind: String
    let delay: StepDelay
    /// Number of lives in a thousand that have the card. Without the card the life ends, unless `isOptional` is true.
    let chance: Int
    let cast: StepCast
    /// Values that the life gives the card, by path. A name that is no field of the card is a *way* of the life.
    /// Recipes read both.
    let fixed: [String: String]
    /// True if the life continues without the card.
    let isOptional: Bool
    /// The names in `fixed` that are fields.
    var fields: [String] = []
}

/// A story that links cards: its frequency, its subject and its cards in order.
struct Life: Sendable {
    let weight: Int
    let theme: LifeTheme
    /// Articles from which the cards take one. If a card's list has none of them, the theme decides.
    let articles: [String]
    /// Age of the only suspect; nil for any age.
    let ages: ClosedRange<Int>?
    var steps: [LifeStep]
    /// True if a history can continue the life, which then consists of a registration alone.
    var takesHistory = false

    /// Returns a life of a single card.
    static func single(_ kind: String) -> Life {
        let step = LifeStep(
            kind: kind, delay: .workingDays(0...0), chance: 1000, cast: .once, fixed: [:], isOptional: false)
        return Life(weight: 1, theme: .crime, articles: [], ages: nil, steps: [step])
    }
}

/// Reads `lives.json`.
struct LifeLoader {
    let proof: StoryValidator?

    /// Returns the common lives, and the rare lives, which have no weight.
    func lives(_ root: Cell) throws(CatalogueDefect) -> (common: [Life], rare: [Life]) {
        try root.allow("about", "lives", "openings", "rare", "histories")
        var openings: [String: [LifeStep]] = [:]
        for (name, steps) in try root.member("openings")?.members() ?? [] {
            for step in try steps.elements() { openings[name, default: []].append(try self.step(step)) }
        }
        var common: [Life] = []
        for cell in try root.elements("lives") {
            common.append(try life(cell, weight: try cell.required("weight").integer(1...1000), openings))
        }
        guard !common.isEmpty else { throw root.defect("there is no life") }
        var rare: [Life] = []
        for cell in try root.elements("rare") { rare.append(try life(cell, weight: 1, openings)) }
        return (common, rare)
    }

    func histories(_ root: Cell) throws(CatalogueDefect) -> [History] {
        var histories: [History] = []
        for cell in try root.elements("histories") {
            try cell.allow("about", "weight", "in_year", "extra", "main", "articles", "steps")
            func number(_ cell: Cell?) throws(CatalogueDefect) -> Int { try cell?.integer(1...1_000_000) ?? 0 }
            let history = History(
                life: try life(cell, weight: 1, theme: .crime, steps: []), weight: try number(cell.member("weight")),
                inYear: try number(cell.member("in_year")), isExtra: cell.member("extra")?.flag ?? false,
                isMain: cell.member("main")?.flag ?? false)
            guard history.life.articles.isEmpty || history.isExtra && history.weight == 0 else {
                throw cell.defect("a history with articles must be extra, and have no weight")
            }
            guard history.life.steps.allSatisfy({ $0.chance == 1000 && $0.cast == .once }) else {
                throw cell.defect("a step of a history has no chance and no cast")
            }
            histories.append(history)
        }
        return histories
    }

    /// - Parameter openings: steps with which several lives begin, by name.
    private func life(
        _ cell: Cell, weight: Int, _ openings: [String: [LifeStep]]
    ) throws(CatalogueDefect) -> Life {
        try cell.allow("weight", "theme", "opening", "articles", "ages", "steps", "history")
        var steps: [LifeStep] = []
        if let opening = cell.member("opening") {
            guard let shared = openings[try opening.text()] else { throw opening.defect("no such opening") }
            steps = shared
        }
        var life = try self.life(
            cell, weight: weight, theme: try cell.required("theme").word(of: LifeTheme.self), steps: steps)
        life.takesHistory = cell.member("history")?.flag ?? false
        guard !life.takesHistory || life.steps.count == 1 else {
            throw cell.defect("a history can follow only a life of one card")
        }
        return life
    }

    private func life(
        _ cell: Cell, weight: Int, theme: LifeTheme, steps opening: [LifeStep]
    ) throws(CatalogueDefect) -> Life {
        var steps = opening
        for step in try cell.elements("steps") { steps.append(try self.step(step)) }
        guard !steps.isEmpty else { throw cell.defect("the life has no step") }
        let articles = try cell.member("articles").map { cell throws(CatalogueDefect) in try cell.texts() } ?? []
        for article in articles { proof?.listed(article, cell) }
        return Life(
            weight: weight, theme: theme, articles: articles,
            ages: try cell.member("ages").map { cell throws(CatalogueDefect) in try cell.range(0...120) }, steps: steps)
    }

    private func step(_ cell: Cell) throws(CatalogueDefect) -> LifeStep {
        try cell.allow("kind", "days", "after", "chance", "cast", "with", "way", "beside")
        let kind = try cell.text("kind")
        proof?.kind(kind, cell)
        var delay = StepDelay.workingDays(0...0)
        if let days = cell.member("days") { delay = .workingDays(try days.range(0...365)) }
        if let after = cell.member("after") {
            guard try after.text() == "voluntary_term" else {
                throw after.defect("`after` accepts only voluntary_term")
            }
            guard cell.member("days") == nil else { throw after.defect("a step has days or a term, not both") }
            delay = .afterVoluntaryTerm
        }
        var fixed: [String: String] = [:]
        for (path, value) in try cell.member("with")?.members() ?? [] {
            fixed[path] = try value.text()
            proof?.code(try value.text(), at: path, of: kind, value)
        }
        let fields = fixed.keys.sorted()
        for (way, value) in try cell.member("way")?.members() ?? [] {
            guard fixed[way] == nil else { throw value.defect("\(way) occurs twice") }
            fixed[way] = try value.text()
            proof?.way(way, try value.text(), of: kind, value)
        }
        return LifeStep(
            kind: kind, delay: delay,
            chance: try cell.chance(),
            cast: try cell.member("cast").map { cell throws(CatalogueDefect) in
                try cell.word(of: StepCast.self)
            } ?? .once, fixed: fixed, isOptional: cell.member("beside")?.flag ?? false, fields: fields)
    }
}
