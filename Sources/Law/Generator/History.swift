import Law

/// The registration of an offence, and the decisions in its case.
struct History: Sendable {
    /// The first step is the registration.
    let life: Life
    /// Frequency among the histories of an ordinary run.
    let weight: Int
    /// Number of such histories in the real year of the whole country.
    let inYear: Int
    /// True if the real year's counts by article leave the offence out.
    let isExtra: Bool
    /// True if later cases can join this one, or be split from it.
    let isMain: Bool

    /// Returns false if the edition lacks a card, field or code of the history.
    func fits(_ edition: Edition) -> Bool {
        life.steps.allSatisfy { step in
            guard let kind = edition.kind(step.kind) else { return false }
            return step.fields.allSatisfy { path in
                let list = kind.field(path: path)?.codeList.flatMap(edition.codeList)
                return list?.code(step.fixed[path] ?? "") != nil
            }
        }
    }
}

/// The histories that a run of the real year has yet to write.
struct YearHistories: Sendable {
    private let histories: [History]
    private var left: [Int]
    /// Articles of the extra offences.
    private var extraDeck: ArticleDeck?
    /// Number of lines of all histories.
    let lines: Int

    /// - Parameter offences: number of offences that the counts by article demand. Those without a history stay open.
    init(
        _ all: [History], offences: Int, percent: Int, stories: Stories, edition: Edition, settings: GeneratorSettings
    ) {
        let (stock, year) = (stories.recipes.stock, stories.year)
        var open = offences
        var quotas: [Int] = []
        for history in all {
            let quota = (year.share(of: history.inYear, in: settings.territory) * percent + 50) / 100
            quotas.append(history.isExtra ? quota : min(quota, open))
            if !history.isExtra { open -= min(quota, open) }
        }
        let rest = History(life: .single(stock.yearKind), weight: 0, inYear: 0, isExtra: false, isMain: false)
        histories = all + [rest]
        left = quotas + [open]
        lines = zip(all + [rest], quotas + [open]).reduce(0) { $0 + $1.0.life.steps.count * $1.1 }
        guard let list = edition.codeList(stock.yearList) else { return }
        var weights: [String: Int] = [:]
        for (article, count) in zip(year.articles, year.country) {
            guard let code = list.code(list.numberPrefix + article), code.attribute("beside_total").isEmpty else {
                continue
            }
            // An article that a history names has its own real number of extra offences.
            weights[code.code] = all.contains { $0.life.articles.contains(code.code) } ? 0 : count
        }
        extraDeck = ArticleDeck(list: list, weights: weights, stock: stock, on: settings.to)
    }

    /// Returns the next history, with its article if the offence is extra; nil after the last one.
    mutating func next(_ random: inout SeededRandom) -> (history: History, charge: Charge?)? {
        guard left.contains(where: { $0 > 0 }) else { return nil }
        let place = WeightedChoice(left).index(&random)
        left[place] -= 1
        let history = histories[place]
        guard history.isExtra else { return (history, nil) }
        return (history, extraDeck?.deal(ChargeWish(articles: history.life.articles), insists: true, &random))
    }
}

/// Adds the decisions of histories to registrations. Its own random numbers and card numbers leave all other cards of a
/// run as they are without histories.
struct HistoryPlanner: Sendable {
    private var random: SeededRandom
    private var cards = 0
    /// The newest cases that others can name.
    private var mainCases: [(number: String, opened: Day)] = []

    private static let mainCasesMost = 64
    /// Lies above the card numbers of any run.
    private static let firstCardNumber = 1_000_000_000

    init(world: World) {
        random = SeededRandom(seed: world.settings.seed ^ 0x4157, stream: world.stream)
    }

    /// Returns a history by its weight; nil if the run has none.
    mutating func draw(in world: World) -> History? {
        let weights = world.histories.map(\.weight)
        return weights.contains { $0 > 0 } ? world.histories[WeightedChoice(weights).index(&random)] : nil
    }

    /// Returns the registration with the values of the history, followed by the history's other cards. A card that
    /// would come after the last day gets that day, so that no history is cut short.
    mutating func cards(
        of history: History, after registration: PlannedCard, _ state: inout LifeState, in world: World
    ) -> [PlannedCard] {
        var first = registration
        first.fixed = history.life.steps[0].fixed
        let opened = state.opened
        state.earlierCase = (mainCases.last { $0.opened <= opened } ?? mainCases.last)?.number
        if history.isMain { mainCases = mainCases.suffix(Self.mainCasesMost - 1) + [(state.caseNumber, opened)] }
        var result = [first]
        var position = world.position(of: first.day)
        for step in history.life.steps.dropFirst() {
            guard let shape = world.shape(of: step.kind) else { continue }
            if case .workingDays(let range) = step.delay { position += range.lowerBound + random.below(range.count) }
            let day = world.workingDays[min(position, world.workingDays.count - 1)]
            cards += 1
            let card = PlannedCard(
                shape: shape, number: Self.firstCardNumber + cards, day: day,
                written: world.written(day, life: state.number),
                sender: world.sender(of: world.shapes[shape], life: state.number),
                document: world.documentPrefix + "h" + String(cards), person: state.suspects[0], victim: nil,
                fixed: step.fixed)
            state.remember(card, of: step.kind)
            result.append(card)
        }
        return result
    }

    /// Forgets a case whose cards the run does not write.
    mutating func discard(_ state: LifeState) {
        mainCases.removeAll { $0.number == state.caseNumber }
    }
}
