package import Law

/// Writes linked synthetic documents, one JSON object per line. Memory holds one life at a time.
///
/// Equal settings and an equal catalogue give equal bytes in every process.
package struct DocumentGenerator: Sendable {
    package let settings: GeneratorSettings
    let world: World
    private var random: SeededRandom
    /// Separate random numbers for faults. So the lines between faults are the same with and without faults.
    private var faultRandom: SeededRandom
    private var decks: [ArticleDeck]
    private var year: YearHistories?
    private var histories: HistoryPlanner
    private var state: LifeState?
    /// Cards of the current life that are not yet written, the next one last.
    private var planned: [PlannedCard] = []
    private var lives = 0
    private var rareLives = 0
    /// A card that was written earlier, with its life.
    private struct Remembered {
        let card: PlannedCard
        let state: LifeState
    }
    private var remembered: [RuleFault: Remembered] = [:]
    private var cards = 0
    /// Counts of how often each fault was drawn, in the order of `world.faults`. Faults that break the JSON share the
    /// last place.
    private var drawn: [Int]
    package private(set) var written = 0
    private var line = LineWriter()

    package init(catalogue: Catalogue, settings: GeneratorSettings) throws(GeneratorRefusal) {
        guard settings.count >= 0 else { throw .negativeCount(settings.count) }
        guard (0...1).contains(settings.faults) else { throw .faultShare(settings.faults) }
        self.settings = settings
        let stories: Stories
        do throws(CatalogueDefect) { stories = try .embedded() } catch { throw .stories(error) }
        let world = try World(edition: catalogue.edition(on: settings.to), stories: stories, settings: settings)
        if let kind = settings.kind, world.count > 0,
            !(world.lives + world.rareLives).contains(where: { world.hasTime(for: kind, in: $0) })
        {
            throw .tooFewDays(kind: kind, from: settings.from, to: settings.to)
        }
        self.world = world
        decks = world.decks
        year = world.year
        histories = HistoryPlanner(world: world)
        drawn = [Int](repeating: 0, count: world.faults.count + 1)
        random = SeededRandom(seed: settings.seed, stream: world.stream)
        faultRandom = SeededRandom(seed: settings.seed, stream: ~world.stream)
    }

    /// Number of lines of the whole run.
    package var count: Int { world.count }

    /// Sender code of the first body of each kind, in ascending order.
    package var firstBodies: [String] { Set(world.shapes.map { world.bodyCode($0.body, 1) }).sorted() }

    /// Appends the next line with its line end. Returns nil if all lines are written, or if `searchLimit` lives in a
    /// row have no requested card. `written` is then less than `count`.
    package mutating func next(into buffer: inout [UInt8]) -> GeneratedLine? {
        guard written < count else { return nil }
        let lastLife = lives + Self.searchLimit
        while planned.isEmpty, lives < lastLife {
            if year == nil { plan() } else { planYear() }
        }
        guard let state, let card = planned.popLast() else { return nil }
        let fault = drawFault(for: card, in: state)
        if case .rule(let broken) = fault, let echo = broken.echo, let earlier = remembered[broken] {
            return write(earlier, again: echo, as: card, fault, into: &buffer)
        }
        return write(card, of: state, fault, into: &buffer)
    }

    private mutating func write(
        _ earlier: Remembered, again echo: RuleFault.Echo, as card: PlannedCard, _ fault: Fault?,
        into buffer: inout [UInt8]
    ) -> GeneratedLine {
        var again = earlier.card
        if !echo.isSameDocument { again.document = card.document }
        return write(again, of: earlier.state, fault, into: &buffer)
    }

    private mutating func write(
        _ card: PlannedCard, of state: LifeState, _ fault: Fault?, into buffer: inout [UInt8]
    ) -> GeneratedLine {
        // Each card has its own random numbers, so a field that a fault leaves out changes no other card.
        let numbers = SeededRandom(seed: settings.seed ^ world.stream, stream: UInt64(card.number))
        var writer = CardWriter(
            world: world, shape: world.shapes[card.shape], card: card, life: state, line: line, numbers: numbers,
            fault: fault)
        writer.write()
        line = writer.line
        if fault == nil, settings.faults > 0 { remember(card, of: state, codes: writer.codes) }
        buffer.append(contentsOf: line.bytes)
        line.bytes.removeAll(keepingCapacity: true)
        written += 1
        return GeneratedLine(
            kind: world.shapes[card.shape].kind.code, fault: fault,
            signer: fault?.isText != true && world.signs(card.sender) ? card.sender : nil)
    }

    /// Draws a fault for the card, or nil if the line stays valid. Draws among the fitting faults that were drawn least
    /// often, so that a short run contains all of them.
    private mutating func drawFault(for card: PlannedCard, in state: LifeState) -> Fault? {
        guard faultRandom.below(1_000_000) < Int(settings.faults * 1_000_000) else { return nil }
        let shape = world.shapes[card.shape]
        let hasPerson = shape.personCondition.map { $0.codes.contains(card.fixed[$0.path] ?? "") } ?? shape.hasPerson
        let bearsNumber = hasPerson && !(state.isEntity && shape.hasEntity)
        let signs = world.signs(card.sender)
        var fitting = world.faults.indices.filter { place in
            switch world.faults[place] {
            case .wrongCheckDigit, .shortNumber: bearsNumber
            case .missingRequired: !shape.requiredPaths.isEmpty
            case .unknownCode: !shape.codePaths.isEmpty
            case .rule(let broken):
                broken.kind == shape.kind.code && (bearsNumber || !broken.isOfPerson)
                    && (broken.echo == nil || remembered[broken] != nil)
            case .signature: signs
            case .text: false
            default: true
            }
        }
        // Faults that break the JSON count as one fault together, because one of them makes a very long line.
        let text = world.faults.count
        fitting.append(text)
        let least = fitting.map { drawn[$0] }.min() ?? 0
        fitting.removeAll { drawn[$0] > least }
        let place = fitting[faultRandom.below(fitting.count)]
        drawn[place] += 1
        guard place == text else { return world.faults[place] }
        return .text(TextFault.allCases[(drawn[text] - 1) % TextFault.allCases.count])
    }

    /// Stores the card for each fault that can repeat it later. A newer card replaces an older one.
    private mutating func remember(_ card: PlannedCard, of state: LifeState, codes: [(path: String, code: String)]) {
        let kind = world.shapes[card.shape].kind.code
        for case .rule(let broken) in world.faults where broken.kind == kind {
            guard let echo = broken.echo else { continue }
            let holds = echo.holding.allSatisfy { path, code in
                codes.contains { $0.path == path && $0.code == code }
            }
            let isFollowed = state.references.contains { $0.kind == echo.unlessFollowed && $0.number > card.number }
            if holds && !isFollowed { remembered[broken] = Remembered(card: card, state: state) }
        }
    }

    /// Draws a life that fits into the remaining lines, so that the run does not end within a life. If all lives of the
    /// requested kind are longer, the run has the beginning of one.
    private mutating func plan() {
        let left = count - written
        for attempt in 0..<Self.drawLimit {
            lives += 1
            let life = drawLife()
            var state = world.openLife(life, number: lives, &random)
            let insists = settings.rareLives == 1000 || attempt > Self.drawLimit / 10
            guard let cards = unfold(life, &state, insists: insists) else { continue }
            planned = cards
            if life.takesHistory, let first = cards.first, let history = histories.draw(in: world) {
                planned = histories.cards(of: history, after: first, &state, in: world)
            }
            self.state = state
            if planned.count <= left { break }
            histories.discard(state)
        }
        planned = planned.prefix(left).reversed()
    }

    private mutating func planYear() {
        lives += 1
        guard let (history, charge) = year?.next(&random) else { return }
        var life = history.life
        life.steps = [life.steps[0]]
        var state = world.openLife(life, number: lives, &random)
        if let charge { state.articles.append((world.stock.yearList, [charge])) }
        guard let first = unfold(life, &state, insists: true)?.first else { return }
        planned = histories.cards(of: history, after: first, &state, in: world).reversed()
        self.state = state
    }

    /// Number of lives that are drawn to find one that fits.
    private static let drawLimit = 1_000
    /// Number of lives that are drawn to find one with a requested card.
    private static let searchLimit = 5_000_000

    /// Draws a common life by its weight, or returns the next rare life.
    private mutating func drawLife() -> Life {
        guard !world.rareLives.isEmpty, random.happens(settings.rareLives) else {
            return world.lives[world.lifeChoice.index(&random)]
        }
        rareLives += 1
        return world.rareLives[rareLives % world.rareLives.count]
    }

    /// Deals one article, sometimes two, for the first card of a life that names articles of a list.
    ///
    /// - Returns: false if the life needs an article that is ahead of its share.
    private mutating func charge(
        _ life: Life, at step: LifeStep, _ shape: CardShape, _ state: inout LifeState, insists: Bool
    ) -> Bool {
        guard let list = shape.articleList, state.articles(of: list).isEmpty,
            let deck = decks.firstIndex(where: { $0.list == list })
        else { return true }
        let wish = ChargeWish(
            articles: life.articles, group: life.theme == .roadCrime ? world.stock.roadGroup : nil,
            severity: shape.severityPath.flatMap { step.fixed[$0] }, age: life.ages?.lowerBound)
        guard let first = decks[deck].deal(wish, insists: insists, &random) else { return false }
        var charges = [first]
        // The real year counts each offence under one article.
        let isRealYear = if case .realYear = settings.size { true } else { false }
        if !isRealYear, wish.articles.isEmpty, wish.group == nil, random.happens(150),
            let second = decks[deck].charge(beside: first, wish, &random)
        {
            charges.append(second)
        }
        state.articles.append((list, charges))
        return true
    }

    /// Returns the cards of a life that lie within the requested days and are of the requested kind. Returns nil if the
    /// life needs an article that is ahead of its share, unless `insists` is true.
    private mutating func unfold(_ life: Life, _ state: inout LifeState, insists: Bool) -> [PlannedCard]? {
        var result: [PlannedCard] = []
        var position = world.position(of: state.opened)
        for step in life.steps {
            guard random.happens(step.chance) else {
                if step.isOptional { continue }
                break
            }
            switch step.delay {
            case .workingDays(let range):
                position += range.lowerBound + random.below(range.count)
            case .afterVoluntaryTerm:
                guard state.penalty == world.stock.fine else { return result }
                position = world.position(of: state.voluntaryEnd.adding(days: 1)) + random.below(3)
            }
            guard position < world.workingDays.count, let shape = world.shape(of: step.kind) else { break }
            guard charge(life, at: step, world.shapes[shape], &state, insists: insists) else { return nil }
            let day = world.workingDays[position]
            let cast: [(person: Int, victim: LifeState.Victim?)] =
                switch step.cast {
                case .once: [(state.suspects[0], nil)]
                case .eachSuspect: state.suspects.map { ($0, nil) }
                case .eachVictim: state.victims.map { ($0.person, $0) }
                }
            for member in cast {
                cards += 1
                let sender = world.sender(of: world.shapes[shape], life: state.number)
                let document = world.documentPrefix + String(cards)
                let card = PlannedCard(
                    shape: shape, number: cards, day: day, written: world.written(day, life: state.number),
                    sender: sender, document: document,
                    person: member.person, victim: member.victim, fixed: step.fixed)
                state.remember(card, of: step.kind)
                if settings.kind == nil || settings.kind == step.kind { result.append(card) }
            }
        }
        return result
    }
}
