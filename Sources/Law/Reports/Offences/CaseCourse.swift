import Law

/// Derives the statuses that the cards of its cases give an offence, one for each day on which they can change.
///
/// A late card can belong anywhere in the order of decisions, so each day starts again from the registration.
struct CaseCourse {
    /// A case that the offence follows, and the dates of the decisions that apply.
    private struct Link {
        var key: Int
        var dates: Range<Int32>
        /// Positions of the cards that are still to apply.
        var cards: Range<Int>
    }

    /// Everything of an offence on which its course depends.
    private struct Start: Hashable {
        var key: Int
        var main: Int
        var office: UInt16
        var registered: Int32
        var articles: Int
    }

    /// Number of cards from which the offences of a case share their course.
    private static let sharedFrom = 12

    private let cases: OffenceCases
    private(set) var statuses: [OffenceStatus] = []
    private var known: [Start: [OffenceStatus]] = [:]
    // These lists keep their memory from one offence to the next.
    private var chain: [Int] = []
    private var links: [Link] = []
    private var acts: [(act: CourtAct, depth: Int, sharesArticle: Bool)] = []

    init(in cases: OffenceCases) { self.cases = cases }

    /// Replaces `statuses` with those of an offence. The first one holds before any card.
    mutating func derive(_ row: Int) {
        let (key, office) = (cases.offences.keys[row], cases.offences.offices[row])
        let own = cases.cards.range(of: key)
        statuses.removeAll(keepingCapacity: true)
        if own.count < Self.sharedFrom, cases.details.place(of: key) == 0, cases.offences.mainKey(row) == 0 {
            return deriveAlone(own, office)
        }
        cases.details.findChain(of: row, cases.offences, into: &chain)
        var (size, isAcquitted) = (0, false)
        for key in chain {
            let place = cases.details.place(of: key)
            size += cases.cards.range(of: key).count + cases.details.all[place].acts.count
            isAcquitted = isAcquitted || cases.details.all[place].hasAcquittal
        }
        let start = Start(
            key: key, main: chain.count > 1 ? chain[1] : 0, office: office,
            registered: chain.count > 1 && lastJoin(in: own) == nil ? cases.offences.registeredDay(row) : .min,
            articles: isAcquitted ? cases.offences.articles.codes[row] : 0)
        if size >= Self.sharedFrom, let found = known[start] { return statuses.append(contentsOf: found) }
        acts.removeAll(keepingCapacity: true)
        if isAcquitted { findActs(about: start.articles) }
        var day = Int32.min
        while day != .never {
            statuses.append(status(on: day, start))
            day = nextChange(after: day)
        }
        if size >= Self.sharedFrom { known[start] = statuses }
    }

    private mutating func deriveAlone(_ cards: Range<Int>, _ office: UInt16) {
        statuses.append(OffenceStatus(registeredIn: office))
        var day = cases.cards.nextEntry(in: cards, after: .min)
        while day != .never {
            statuses.append(status(after: cards, on: day, office))
            day = cases.cards.nextEntry(in: cards, after: day)
        }
    }

    @inline(__always) private func status(after cards: Range<Int>, on day: Int32, _ office: UInt16) -> OffenceStatus {
        var (status, left) = (OffenceStatus(registeredIn: office), cards)
        status.from = day
        while !left.isEmpty { cases.cards.applyFirstDate(of: &left, on: day, to: &status) }
        return status
    }

    private func nextChange(after day: Int32) -> Int32 {
        var next = Int32.never
        func consider(_ other: Int32) { if other > day { next = min(next, other) } }
        for depth in chain.indices {
            let place = cases.details.place(of: chain[depth])
            consider(cases.cards.nextEntry(in: cases.cards.range(of: chain[depth]), after: day))
            if depth > 0, let first = cases.details.all[place].first { consider(cases.offences.entered[first]) }
            if !acts.isEmpty { consider(cases.details.all[place].entries.second) }
        }
        for (act, _, _) in acts {
            consider(act.entered)
            consider(act.inForce)
        }
        return next
    }

    // MARK: Joins

    private func lastJoin(in cards: Range<Int>) -> Int? {
        cards.last { cases.cards.all[$0].step == .join || cases.cards.all[$0].step == .duplicate }
    }

    /// Finds the cases that the offence follows by the cards that are entered on a day.
    private mutating func findLinks(on day: Int32, _ start: Start) {
        var (from, until) = (start.registered, Int32.never)
        links.removeAll(keepingCapacity: true)
        links.append(Link(key: start.key, dates: .min ..< .never, cards: cases.cards.range(of: start.key)))
        for depth in 1..<chain.count {
            let joined = cases.cards.range(of: chain[depth - 1])
            if let place = lastJoin(in: joined) {
                let join = cases.cards.all[place]
                guard join.entered <= day, join.step == .join else { return }
                from = max(from, join.date)
                for card in cases.cards.all[(place + 1)..<joined.upperBound]
                where card.entered <= day && card.separates(after: join) {
                    until = min(until, card.date)
                }
            }
            guard from < until else { return }
            let main = cases.cards.range(of: chain[depth])
            let cards = first(in: main, from: from)..<first(in: main, from: until)
            links.append(Link(key: chain[depth], dates: from..<until, cards: cards))
        }
    }

    private func first(in cards: Range<Int>, from date: Int32) -> Int {
        cards.first { cases.cards.all[$0].date >= date } ?? cards.upperBound
    }

    private mutating func status(on day: Int32, _ start: Start) -> OffenceStatus {
        findLinks(on: day, start)
        var (status, date) = (OffenceStatus(registeredIn: start.office), Int32.min)
        status.from = day
        while date != .never {
            var next = Int32.never
            // On the date of a join, the joined case comes before the main one.
            for depth in links.indices {
                var link = links[depth]
                if link.dates.lowerBound > date { next = min(next, link.dates.lowerBound) }
                if depth > 0, link.dates.lowerBound == date, let holder = holder(of: link, on: day) {
                    status.office = holder
                }
                if let first = link.cards.first, cases.cards.all[first].date == date {
                    cases.cards.applyFirstDate(of: &link.cards, on: day, to: &status)
                }
                if let first = link.cards.first { next = min(next, cases.cards.all[first].date) }
                links[depth] = link
            }
            date = next
        }
        for link in links.dropFirst() where link.dates.upperBound == .never { addTerm(of: link.key, to: &status) }
        if !acts.isEmpty { addAcquittal(to: &status) }
        return status
    }

    /// Returns the row of the first offence of a case, if it is entered on a day.
    private func firstOffence(of key: Int, on day: Int32) -> Int? {
        cases.details.all[cases.details.place(of: key)].first.flatMap { cases.offences.entered[$0] <= day ? $0 : nil }
    }

    /// Returns the office that holds a main case before the cards of its link; nil if it has no card yet.
    private func holder(of link: Link, on day: Int32) -> UInt16? {
        let office = firstOffence(of: link.key, on: day).map { cases.offences.offices[$0] } ?? 0
        let earlier = cases.cards.range(of: link.key).lowerBound..<link.cards.lowerBound
        let holder = status(after: earlier, on: day, office).office
        return holder == 0 ? nil : holder
    }

    private func addTerm(of key: Int, to own: inout OffenceStatus) {
        let first = firstOffence(of: key, on: own.from)
        var main = status(
            after: cases.cards.range(of: key), on: own.from, first.map { cases.offences.offices[$0] } ?? 0)
        if let first {
            if main.procedure == 0 { main.procedure = cases.offences.procedures[first] }
            main.termEnd = max(main.termEnd, cases.offences.termEnd(first, procedure: main.procedure))
        }
        own.termEnd = max(own.termEnd, main.termEnd)
        own.isTermStated = own.isTermStated || main.isTermStated || main.procedure != 0
    }

    // MARK: Acquittals

    private mutating func findActs(about articles: Int) {
        let own = Set(cases.offences.articles.elements(articles)).subtracting(cases.attempts)
        var shares: [Int: Bool] = [:]
        for depth in chain.indices {
            for act in cases.details.all[cases.details.place(of: chain[depth])].acts {
                let isShared = shares[act.articles] ?? !own.isDisjoint(with: cases.acts.articles.elements(act.articles))
                shares[act.articles] = isShared
                acts.append((act, depth, isShared))
            }
        }
        acts.sort { $0.act.precedes($1.act) }
    }

    private func addAcquittal(to status: inout OffenceStatus) {
        var acquittal = Acquittal()
        for (act, depth, sharesArticle) in acts where act.entered <= status.from && depth < links.count {
            let second = cases.details.all[cases.details.place(of: chain[depth])].entries.second
            if links[depth].dates.contains(act.date), sharesArticle || second > status.from { acquittal.apply(act) }
        }
        guard acquittal.inForce <= status.from else { return }
        status.acquittal = acquittal.ground == 0 ? cases.unstatedGround : acquittal.ground
        if acquittal.isNoEvent { status.remove(.acquittal) }
    }
}
