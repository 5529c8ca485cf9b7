import Law
import Records

/// Applies the events of one entry in order and records the result.
struct AccountWalk {
    /// The status of the entry between two events.
    struct Status {
        var state: String
        var rank: Int
        var end: AccountEvent?
        var until: Day?
        /// The first day of the state that a court act gave. Later acts that give the same state do not change it.
        var began: Day?
        /// Course of the sentence after the conviction.
        var sentence = ServedSentence()
    }

    private let type: AccountType
    private let hasAct: Bool
    /// States that only a court act can give. Empty if the entry has no court act.
    private let verdicts: Set<String>
    /// The day of the last court act that set a conviction aside, or ended the case without a verdict.
    private let lastAnnulment: Day?
    /// The present status; nil until an event changes the entry.
    private(set) var latest: Status?
    private(set) var isConflict = false
    private(set) var history: [AccountEntry.Step] = []
    /// The status before the end of the entry.
    private var before: Status?
    /// True if the ground of the end comes from a card that is older than the court act. A later card replaces it.
    private var isGroundAssumed = false
    /// Resumptions without an end to undo, all of the same day. They wait for an end of that day, because a case can be
    /// terminated and resumed on one day.
    private var waiting: [AccountEvent] = []
    /// Releases from before the first court act. A court can free a person at once, and an appeal can put the sentence
    /// in force months later.
    private var early: [AccountEvent] = []
    /// Number of months that such an appeal can take. An earlier release can be from another case of the person.
    static let appealMonths = 3

    /// Applies the events. Call `finish` before reading the result.
    ///
    /// - Parameter events: in the order of `AccountEvent.isBefore`.
    init(through events: [AccountEvent], type: AccountType) {
        self.type = type
        let hasAct = events.contains(where: \.isCourtAct)
        let verdicts = hasAct ? type.verdicts : []
        self.hasAct = hasAct
        self.verdicts = verdicts
        lastAnnulment = events.compactMap { $0.annulment(type, verdicts: verdicts) }.max()
        for event in events { step(event) }
    }

    /// Applies an event that follows all others. Returns false without a change if it alters the effect of earlier
    /// events, so that the walk must start again.
    mutating func append(_ event: AccountEvent) -> Bool {
        if event.isCourtAct, !hasAct { return false }
        if let day = event.annulment(type, verdicts: verdicts), lastAnnulment.map({ $0 < day }) ?? true { return false }
        step(event)
        return true
    }

    /// Applies the events that still wait for a later one.
    mutating func finish() {
        resumeWaiting()
        if early.contains(where: { !$0.isCancelled }), latest?.began != nil, isConvicted { isConflict = true }
        for event in early {
            history.append(AccountEntry.Step(day: event.day, state: event.state, basis: event.basis, moved: false))
        }
    }

    private mutating func step(_ event: AccountEvent) {
        if let first = waiting.first, event.act != nil || event.day != first.day { resumeWaiting() }
        if event.effect == .resume, event.act == nil, latest?.end == nil {
            waiting.append(event)
        } else {
            apply(event)
        }
    }

    private mutating func resumeWaiting() {
        for event in waiting { apply(event) }
        waiting = []
    }

    private mutating func apply(_ event: AccountEvent) {
        if event.effect == .amend || event.effect == .reschedule { return amend(event) }
        if event.isOfSentence { return serve(event) }
        var event = event
        if event.effect == .strike {
            if isConvicted { return }
            event.effect = .leave
        }
        if continuesHere(event) { latest = before }
        var isGroundAssumed = false
        if event.act != nil, type.unstated.contains(event.state), let end = latest?.end, end.act == nil {
            // The card with the ground came before the court act that it follows.
            event.state = end.state
            isGroundAssumed = end.day < event.day
        }
        let moved = !event.isCancelled && changesEntry(event)
        if !moved, returnsBan(event) { return }
        let shown = moved && event.effect == .resume ? before?.state : nil
        history.append(AccountEntry.Step(day: event.day, state: shown ?? event.state, basis: event.basis, moved: moved))
        guard moved else { return }
        self.isGroundAssumed = isGroundAssumed
        if event.effect == .resume {
            latest = before ?? Status(state: event.state, rank: type.rank(of: event.state))
            isConflict = false
        } else if event.act != nil {
            decide(event)
        } else if let end = latest?.end {
            explain(end, by: event)
        } else {
            follow(event)
        }
    }

    /// True if the matter went on elsewhere, and this card shows that it goes on or ends here again. Also true if the
    /// card tells how it goes on elsewhere, and the entry stays open before or after that.
    private func continuesHere(_ event: AccountEvent) -> Bool {
        guard let latest, latest.end?.effect == .leave, !event.isCancelled else { return false }
        if event.effect == .leave { return type.isOpen(latest.state) || type.isOpen(event.state) }
        return event.effect == .open || event.act != nil || event.ends(type)
    }

    /// True for the resumption of a case on the account of bans. It gives back the ban that the end of the case took
    /// away, and says nothing about any other.
    private func returnsBan(_ event: AccountEvent) -> Bool {
        event.effect == .resume && type.serving.contains(event.state)
    }

    private var isConvicted: Bool { latest.map { $0.end == nil && type.serving.contains($0.state) } ?? false }

    /// Applies a card about the sentence of a convicted person. In any other state the card has no effect.
    private mutating func serve(_ event: AccountEvent) {
        if !isConvicted, event.effect == .release, latest?.began == nil {
            early.append(event)
            return
        }
        let isServing = isConvicted && !event.isCancelled
        let over = latest?.sentence.step.flatMap { $0.ends(type) ? $0 : nil }
        let moved = isServing && over == nil
        if moved { latest?.serve(event) }
        // The term of a ban is part of the court act, whose own event is shown.
        guard event.effect != .term, event.effect != .probation else { return }
        if isServing, let over, over.state != event.state { isConflict = true }
        history.append(AccountEntry.Step(day: event.day, state: event.state, basis: event.basis, moved: moved))
    }

    /// Applies a change of the sentence. The history repeats the present state, so an earlier release stays visible.
    private mutating func amend(_ event: AccountEvent) {
        guard isConvicted, let state = latest?.shownState else { return }
        if !event.isCancelled { latest?.serve(event) }
        guard history.last?.basis != event.basis else { return }
        history.append(AccountEntry.Step(day: event.day, state: state, basis: event.basis, moved: !event.isCancelled))
    }

    /// Gives an end the ground that a later card states. The day of the end stays.
    private mutating func explain(_ end: AccountEvent, by event: AccountEvent) {
        var end = end
        end.state = event.state
        latest?.state = event.state
        latest?.rank = type.rank(of: event.state)
        latest?.end = end
    }

    /// Applies a court act. Events are ordered by day, so this act is the newest so far and replaces the status.
    private mutating func decide(_ event: AccountEvent) {
        let isEnd = event.ends(type)
        // After a second acquittal `before` is still the status that the first one ended.
        if isEnd, let latest, latest.end.map({ $0.effect == .exclude }) ?? true { before = latest }
        let isConfirmed = latest?.end == nil && latest?.state == event.state
        let began = min(isConfirmed ? latest?.began ?? event.day : event.day, event.day)
        // The act states anew whether the term of a ban waits for a release.
        var sentence = isConfirmed ? latest?.sentence ?? ServedSentence() : ServedSentence()
        (sentence.term, sentence.inPrison) = (nil, nil)
        latest = Status(
            state: event.state, rank: type.rank(of: event.state), end: isEnd ? event : nil,
            until: event.lastDay(ofTermFrom: began), began: began, sentence: sentence)
        isConflict = false
        let act = event.act ?? event.day
        // A court can also add a ban long after the release. Such a release leaves the person in the same state.
        let releases = early.filter { $0.state == event.state || $0.day.adding(months: Self.appealMonths) >= act }
        early.removeAll { releases.contains($0) }
        for release in releases { serve(release) }
    }

    /// Applies an event that is no court act.
    private mutating func follow(_ event: AccountEvent) {
        let isEnd = event.ends(type)
        if isEnd, let latest { before = latest }
        let rank = max(latest?.rank ?? .min, type.rank(of: event.state))
        let until = isEnd ? latest?.until : [latest?.until, event.until].compactMap { $0 }.max()
        latest = Status(state: event.state, rank: rank, end: isEnd ? event : nil, until: until)
    }

    /// Returns true if the event changes the entry. If it does not and contradicts the entry, notes a conflict.
    private mutating func changesEntry(_ event: AccountEvent) -> Bool {
        if event.act != nil {
            // A court can also terminate the case of a person who was acquitted or cleared before.
            if event.effect == .annul { return latest.map { $0.end == nil && verdicts.contains($0.state) } ?? false }
            return event.effect != .resume || latest?.end.map { $0.effect != .exclude } ?? false
        }
        guard let latest else { return event.effect != .resume }
        if event.effect == .leave { return latest.end == nil && !verdicts.contains(latest.state) }
        guard let end = latest.end else {
            if event.effect == .resume { return false }
            if isLeftToCourts(event, latest) {
                if event.state != latest.state { isConflict = true }
                return false
            }
            return event.ends(type) || type.rank(of: event.state) >= latest.rank
        }
        if event.effect == .resume, end.act == nil, !staysEnded(end, after: event) { return true }
        // If a court set the sentence aside, the case can go on without the ban.
        if returnsBan(event) { return false }
        if event.ends(type), !verdicts.contains(event.state) {
            if type.unstated.contains(event.state) { return false }
            if type.unstated.contains(end.state) || isGroundAssumed { return true }
            if event.effect == .terminate, end.act == nil, type.otherGrounds.contains(end.state) {
                // The decision that clears a person replaces one that did not.
                if !staysEnded(end, after: event) { return true }
            }
        }
        // One card can report the end of a case abroad and, with its own later day, the last stage before it.
        let contradicts = event.ends(type) ? event.state != end.state : event.day > end.day && event.basis != end.basis
        if contradicts { isConflict = true }
        return false
    }

    /// True if the end names the person and the later decision does not. It can be about another suspect of the case.
    private func staysEnded(_ end: AccountEvent, after decision: AccountEvent) -> Bool {
        end.concerns != .everyone && decision.concerns == .everyone
    }

    /// True for a card that reports a verdict, or the end of a case after the verdict. Such a card can be about an
    /// older court act.
    private func isLeftToCourts(_ event: AccountEvent, _ latest: Status) -> Bool {
        // The court can have set aside the conviction of another person of the case. A termination of the same day is
        // applied before the court act that it follows.
        let isAnnulled = lastAnnulment.map { event.day <= $0 } ?? false
        let isOfVerdict = verdicts.contains(latest.state)
        if event.effect == .terminate { return event.concerns == .everyone && isOfVerdict && !isAnnulled }
        return verdicts.contains(event.state) || isOfVerdict && !isAnnulled && event.ends(type)
    }
}

extension AccountEvent {
    fileprivate var isCourtAct: Bool { act != nil && !isCancelled }

    /// Returns the day of the court act if it sets a conviction aside, or ends the case without a verdict.
    fileprivate func annulment(_ type: AccountType, verdicts: Set<String>) -> Day? {
        isCourtAct && (effect == .annul || ends(type) && !verdicts.contains(state)) ? act : nil
    }

    /// Returns the last day if the term began on this day. A court that confirms a sentence does not begin its term
    /// again, but its card has a term from the day of the new act.
    func lastDay(ofTermFrom began: Day) -> Day? {
        until.map { Day.end(ofTermFrom: day, to: $0, movedTo: began) }
    }
}

extension Day {
    /// Returns the last day of a term of the same length that begins on another day.
    static func end(ofTermFrom first: Day, to last: Day, movedTo began: Day) -> Day {
        if first == began { return last }
        let (start, end) = (first.civil, last.civil)
        let months = (end.year - start.year) * 12 + end.month - start.month
        return first.adding(months: months) == last
            ? began.adding(months: months) : began.adding(days: Int(last.number) - Int(first.number))
    }
}

extension AccountType {
    func isOpen(_ state: String) -> Bool { states.contains { $0.code == state && !$0.isEnd } }

    /// Open states that only a conviction gives. A person in one of them serves a sentence.
    fileprivate var serving: Set<String> {
        let last = states.filter { !$0.isEnd }.map(\.rank).max()
        return Set(states.filter { !$0.isEnd && $0.rank == last }.map(\.code))
    }

    /// States in which a case ends for a person without clearing the person, by cards that can also clear.
    fileprivate var otherGrounds: Set<String> {
        let kinds = Set(
            rules.compactMap { rule -> String? in
                if case .terminate = rule.effect { rule.kind } else { nil }
            })
        return Set(
            rules.compactMap { rule -> String? in
                if case .end(.constant(let state)) = rule.effect, kinds.contains(rule.kind) { state } else { nil }
            })
    }

    /// States that court acts give and that only an end can follow: convicted and acquitted, but not accused again. An
    /// end that other cards state, too, such as a termination, is no verdict.
    fileprivate var verdicts: Set<String> {
        let last = states.filter { !$0.isEnd }.map(\.rank).max()
        func given(_ isGiving: (AccountRule) -> Bool) -> Set<String> {
            Set(
                rules.filter(isGiving).compactMap { rule -> String? in
                    if case .constant(let state) = rule.effect.state { state } else { nil }
                })
        }
        let byOthers = given { $0.act == nil && !$0.effect.followsCourt }.union(unstated)
        let byCourts = given { $0.act != nil }
        return Set(
            states.filter { state in
                byCourts.contains(state.code) && (state.isEnd ? !byOthers.contains(state.code) : state.rank == last)
            }.map(\.code))
    }
}

extension AccountRule.Effect {
    /// True if the cards tell what a court decided, in this case or in the one to which the matter moved.
    fileprivate var followsCourt: Bool {
        switch self {
        case .leave, .release, .imprison, .strike: true
        case .open, .change, .end, .resume, .terminate, .exclude, .annul, .term, .probation, .amend, .reschedule: false
        }
    }
}
