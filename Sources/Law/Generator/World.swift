import Law

/// The data that a run takes from the catalogue, prepared once: shapes, settlements, days and articles.
struct World: Sendable {
    let edition: Edition
    let settings: GeneratorSettings
    let shapes: [CardShape]
    let lives: [Life]
    let lifeChoice: WeightedChoice
    let rareLives: [Life]
    /// Histories that can continue a life; empty if the run has none.
    let histories: [History]
    /// Non-nil for a real year of all kinds, which consists of histories.
    let year: YearHistories?
    /// Working days from the first requested day to the last.
    let workingDays: [Day]
    let settlements: [Settlement]
    private let settlementChoice: WeightedChoice
    /// Stream of random numbers. Runs of different kinds and territories differ under the same seed.
    let stream: UInt64
    /// Beginning of each document id, such as `kz-75-h-all-`.
    let documentPrefix: String
    private let casePrefix: String
    /// The articles of each code list that cards use, before the first deal.
    let decks: [ArticleDeck]
    /// Number of lines of the run.
    let count: Int
    private let deadInjuries: [String]
    private let livingInjuries: [String]
    private let victimRoles: [String]
    let stock: Recipes.Stock
    /// Faults that a run can contain, in a fixed order.
    let faults: [Fault]

    init(edition: Edition, stories: Stories, settings: GeneratorSettings) throws(GeneratorRefusal) {
        let stock = stories.recipes.stock
        let places = edition.settlements.filter { $0.region == settings.territory }
        guard !places.isEmpty else { throw .unknownTerritory(settings.territory) }
        if let kind = settings.kind, edition.kind(kind) == nil { throw .unknownKind(kind) }
        var days: [Day] = []
        var day = settings.from
        while day <= settings.to {
            if edition.calendar.isWorking(day) { days.append(day) }
            day = day.adding(days: 1)
        }
        guard !days.isEmpty else { throw .noWorkingDay(from: settings.from, to: settings.to) }
        self.edition = edition
        self.settings = settings
        workingDays = days
        settlements = places
        // A settlement of unknown population counts as small.
        settlementChoice = WeightedChoice(places.map { max($0.population, 400) })
        shapes = edition.kinds.map { CardShape(kind: $0, edition: edition, recipes: stories.recipes) }
        decks = Set(shapes.compactMap(\.articleList)).sorted().compactMap(edition.codeList).compactMap {
            ArticleDeck.make(of: $0, stories: stories, settings: settings)
        }
        let asked = try Self.count(settings, stories: stories, edition: edition, decks: decks)
        let fitting = settings.kind == nil ? stories.histories.filter { $0.fits(edition) } : []
        var year: YearHistories?
        if case .realYear(let percent) = settings.size, settings.kind == nil {
            year = YearHistories(
                fitting, offences: asked, percent: percent, stories: stories, edition: edition, settings: settings)
        }
        self.year = year
        histories = settings.hasHistories ? fitting : []
        count = year?.lines ?? asked
        let held = Self.lives(stories.lives, edition: edition, settings)
        let inTurn = settings.rareLives == 1000 ? stories.rareLives + stories.lives : stories.rareLives
        rareLives = Self.lives(inTurn, edition: edition, settings)
        let known = held.isEmpty ? rareLives : held
        lives = known.isEmpty ? [.single(settings.kind ?? "")] : known
        self.stock = stock
        faults = Fault.all(stories)
        lifeChoice = WeightedChoice(lives.map(\.weight))
        let tag = (settings.kind ?? "all").lowercased()
        stream = Self.hash(settings.territory + "/" + tag)
        let run = settings.territory.lowercased() + "-" + Self.letters(settings.seed) + "-" + tag + "-"
        documentPrefix = run
        casePrefix = run
        let injuries = edition.codeList(stock.injuries)?.codes.map(\.code) ?? []
        deadInjuries = injuries.filter(stock.dead.contains)
        livingInjuries = injuries.filter { !stock.dead.contains($0) }
        victimRoles = edition.codeList(stock.victimRoles)?.codes.map(\.code) ?? []
    }

    /// Returns the lives whose cards all exist in the edition. For one kind, returns the lives that contain this kind.
    /// Without signatures, leaves out lives with cards that only registered senders may submit.
    private static func lives(_ all: [Life], edition: Edition, _ settings: GeneratorSettings) -> [Life] {
        let possible = all.filter { life in life.steps.allSatisfy { edition.kind($0.kind) != nil } }
        guard let kind = settings.kind else {
            return settings.signs
                ? possible : possible.filter { life in !life.steps.contains { edition.kind($0.kind)?.isOwed ?? false } }
        }
        return possible.filter { life in life.steps.contains { $0.kind == kind } }
    }

    /// Returns the number of lines that the settings ask for.
    private static func count(
        _ settings: GeneratorSettings, stories: Stories, edition: Edition, decks: [ArticleDeck]
    ) throws(GeneratorRefusal) -> Int {
        guard settings.size != .count else { return settings.count }
        let (stock, year) = (stories.recipes.stock, stories.year)
        guard let own = year.counts(in: settings.territory) else { throw .notInRealYear(settings.territory) }
        guard case .realYear(let percent) = settings.size else {
            let all = Int128(year.country.reduce(0, +))
            return Int((Int128(settings.count) * Int128(own.reduce(0, +)) + all / 2) / all)
        }
        guard (1...100).contains(percent) else { throw .yearPercent(percent) }
        guard [nil, stock.yearKind].contains(settings.kind) else { throw .kindOfRealYear(stock.yearKind) }
        let list = edition.codeList(stock.yearList)
        let lacking = year.articles.count { list?.code((list?.numberPrefix ?? "") + $0) == nil }
        guard lacking == 0 else { throw .articlesOfRealYear(lacking) }
        return decks.first { $0.list == stock.yearList }?.size ?? 0
    }

    /// Returns false if a life reaches no card of this kind, even from the first day and with the shortest delays.
    func hasTime(for kind: String, in life: Life) -> Bool {
        var earliest = 0
        for step in life.steps {
            let next =
                switch step.delay {
                case .workingDays(let range): earliest + range.lowerBound
                case .afterVoluntaryTerm: position(of: workingDays[0].adding(days: Self.voluntaryDays + 1))
                }
            if step.kind == kind, next < workingDays.count { return true }
            earliest = step.isOptional && step.chance < 1000 ? min(earliest, next) : next
            if earliest >= workingDays.count { return false }
        }
        return false
    }

    /// Days in which a fine can be paid voluntarily.
    private static let voluntaryDays = 30

    func shape(of kind: String) -> Int? {
        shapes.firstIndex { $0.kind.code == kind }
    }

    /// Returns the position of the first working day on or after `day`, or the number of working days if there is none.
    func position(of day: Day) -> Int {
        var low = 0
        var high = workingDays.count
        while low < high {
            let middle = (low + high) / 2
            if workingDays[middle] < day { low = middle + 1 } else { high = middle }
        }
        return low
    }

    /// Returns the sender of a card. The bodies of a territory take turns by life. Within a life, all cards from one
    /// kind of body come from the same body.
    func sender(of shape: CardShape, life: Int) -> String {
        bodyCode(shape.body, settings.usesFirstBodiesOnly ? 1 : (life &* 7 &+ 3) % shape.bodies + 1)
    }

    /// True if this sender signs its documents. If the run has signatures, the first body of each kind signs.
    func signs(_ sender: String) -> Bool {
        settings.signs && sender.hasSuffix("-01")
    }

    /// Senders that sign, in ascending order.
    var signers: [String] {
        Set(shapes.filter(\.hasRecipe).map { bodyCode($0.body, 1) }).filter(signs).sorted()
    }

    /// Kinds that a signing sender may submit only if it is registered as owing them, by sender.
    var owed: [String: [String]] {
        Dictionary(grouping: shapes.filter(\.kind.isOwed)) { bodyCode($0.body, 1) }.mapValues { $0.map(\.kind.code) }
    }

    /// Returns the organisation of a life. A few organisations occur in many lives.
    func organisation(of life: Int) -> Organisation {
        var random = SeededRandom(seed: settings.seed ^ 0x0B17, stream: UInt64(life))
        return Organisation(number: random.below(random.happens(300) ? 200 : Organisation.count))
    }

    /// Returns the number of an official. Each body has four officials, who are people like all others.
    func official(of body: String, life: Int) -> Int {
        var random = SeededRandom(seed: Self.hash(body), stream: UInt64(life % 4))
        return random.below(People.adults)
    }

    func letteredNumber(_ number: Int) -> String {
        settings.territory + "/" + String(number)
    }

    func bodyCode(_ body: String, _ number: Int) -> String {
        settings.territory + "-" + body + "-" + (number < 10 ? "0" : "") + String(number)
    }

    /// Returns the day of the document that reports an event of this day. All cards of a life are on time, or
    /// none is moved.
    func written(_ day: Day, life: Int) -> Day {
        var random = SeededRandom(seed: settings.seed ^ stream ^ 0x7E4D, stream: UInt64(life))
        return settings.isWrittenOnLastDay && random.happens(stock.onTime) ? workingDays[workingDays.count - 1] : day
    }

    func openLife(_ life: Life, number: Int, _ random: inout SeededRandom) -> LifeState {
        let opened = workingDays[random.below(workingDays.count)]
        let occurred = max(settings.from, opened.adding(days: -random.below(4)))
        var suspects = [People.drawAdult(in: settings.circle, &random)]
        while suspects.count < 3, random.happens(180) {
            let another = People.drawAdult(in: settings.circle, &random)
            if !suspects.contains(another) { suspects.append(another) }
        }
        if life.theme == .search, random.happens(250) { suspects = [People.drawChild(&random)] }
        if let ages = life.ages { suspects = [People.draw(aged: ages, on: occurred, in: settings.circle, &random)] }
        suspects = suspects.map { People.fitting($0, on: occurred) }
            .reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
        var victims: [LifeState.Victim] = []
        let isRoad = life.theme == .accident || life.theme == .roadCrime
        if isRoad {
            repeat {
                let victim = drawVictim(on: occurred, &random)
                if !victims.contains(where: { $0.person == victim.person }) { victims.append(victim) }
            } while victims.count < 4 && random.happens(400)
        }
        return LifeState(
            number: number, caseNumber: casePrefix + "d" + String(number), occurred: occurred,
            opened: opened, voluntaryEnd: opened.adding(days: Self.voluntaryDays), suspects: suspects, victims: victims,
            isMinor: People.person(suspects[0]).born.wholeYears(to: occurred) < 18,
            victimsCount: isRoad ? victims.count : random.below(3), isEntity: random.happens(170),
            settlement: settlementChoice.index(&random), amount: (random.below(80) + 1) * 1_966,
            story: random.happens(140) ? random.below(1_000) : nil,
            penalty: drawPenalty(&random))
    }

    /// Returns the fine in hundredths of tenge. It lies within the limits of the articles, at the index of the year in
    /// which the case was opened.
    func fine(in life: LifeState) -> Int {
        let articles = life.articles.flatMap(\.charges)
        let limits = articles.compactMap(\.fine)
        let index = edition.codeList(stock.index)?.codes.first { code in
            (code.from.map { $0 <= life.opened } ?? true) && (code.to.map { life.opened <= $0 } ?? true)
        }
        guard let least = limits.map(\.lowerBound).min(), limits.count == articles.count,
            let tenge = index?.attribute("tenge").first.flatMap({ Int($0) })
        else { return life.amount * 100 }
        let most = limits.reduce(0) { $0 + $1.upperBound }
        return (least + life.amount / 1_966 % min(most - least + 1, 40)) * tenge * 100
    }

    private func drawPenalty(_ random: inout SeededRandom) -> String {
        for penalty in stock.penalties.dropLast() where random.happens(penalty.chance) { return penalty.code }
        return stock.penalties.last?.code ?? ""
    }

    private func drawVictim(on day: Day, _ random: inout SeededRandom) -> LifeState.Victim {
        let isChild = random.happens(90)
        let drawn = isChild ? People.drawChild(&random) : People.drawAdult(in: settings.circle, &random)
        let number = People.fitting(drawn, on: day)
        let born = People.person(number).born
        let isDead = !deadInjuries.isEmpty && random.happens(130)
        let injuries = isDead || livingInjuries.isEmpty ? deadInjuries : livingInjuries
        let injury = injuries.isEmpty ? "" : injuries[random.below(injuries.count)]
        let role = victimRoles.isEmpty ? "" : victimRoles[random.below(victimRoles.count)]
        return LifeState.Victim(
            person: number, role: role, injury: injury, isDead: isDead, isMinor: born.wholeYears(to: day) < 18)
    }

    /// Writes a number in letters. A document id must not contain digits that look like a person's number.
    static func letters(_ number: UInt64) -> String {
        var rest = number
        var letters: [UInt8] = []
        repeat {
            letters.append(UInt8(ascii: "a") + UInt8(rest % 26))
            rest /= 26
        } while rest > 0
        return String(decoding: letters.reversed(), as: UTF8.self)
    }

    private static func hash(_ text: String) -> UInt64 {
        text.utf8.reduce(0xcbf2_9ce4_8422_2325) { ($0 ^ UInt64($1)) &* 0x0000_0100_0000_01b3 }
    }
}
