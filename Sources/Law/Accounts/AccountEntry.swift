package import Law
package import Records

/// An entry of a special account (Law 510, Art. 12.3). Only the centre derives entries.
package struct AccountEntry: Hashable, Sendable {
    package var scope: AccountScope
    /// The subject; nil in accounts of events or things.
    package var subject: SubjectNumber?
    package var number: AccountNumber
    package var state: String
    package var isEnded: Bool
    package var opened: Day
    package var ended: Day?
    /// The last day of an entry that ends by itself. From the next day on it counts as ended.
    package var until: Day?
    /// True if documents contradict each other: they name different ends, or one would undo the end.
    package var isConflict: Bool
    /// The statements of the documents, in the order in which they were applied.
    package var history: [Step]

    package struct Step: Hashable, Sendable {
        package var day: Day
        package var state: String
        package var basis: Serial
        /// True if the statement changed the entry. Statements without effect are shown, too.
        package var moved: Bool

        package init(day: Day, state: String, basis: Serial, moved: Bool) {
            self.day = day
            self.state = state
            self.basis = basis
            self.moved = moved
        }
    }

    /// The state of an entry whose opening documents were all cancelled.
    package static let cancelledState = AccountType.cancelledState

    /// Confirmed numbers of the documents behind the entry, ascending, without duplicates.
    package var basis: [Serial] {
        Set(history.map(\.basis)).sorted { ($0.year, $0.serial) < ($1.year, $1.serial) }
    }

    package func isEnded(on day: Day) -> Bool {
        isEnded || until.map { $0 < day } ?? false
    }
}

extension AccountType {
    /// Returns the state to show on a day. After its term an entry shows the type's `termState`. The day comes from the
    /// log, so that every voter shows the same state.
    package func state(_ state: String, isEnded: Bool, until: Day?, on day: Day) -> String {
        guard !isEnded, let until, until < day else { return state }
        return termState ?? state
    }
}

/// The number of an account entry: account type, confirmed number of the first document that opened the entry, and
/// position among the entries of that document. It stays the same when accounts are derived again.
package struct AccountNumber: Hashable, Sendable {
    package var type: String
    package var serial: Serial
    package var part: UInt16

    package init(type: String, serial: Serial, part: UInt16) {
        self.type = type
        self.serial = serial
        self.part = part
    }

    /// The number as `3/2026/00000123`. The second entry of a document is `3/2026/00000123-2`.
    package var text: String {
        let digits = String(serial.serial)
        let padded = String(repeating: "0", count: max(0, 8 - digits.count)) + digits
        return "\(type)/\(serial.year)/\(padded)" + (part > 1 ? "-\(part)" : "")
    }

    /// Reads the number of an account entry. Returns nil for any other text.
    package init?(_ text: String) {
        let parts = text.split(separator: "/", omittingEmptySubsequences: false)
        guard parts.count == 3, !parts[0].isEmpty, let year = UInt16(parts[1]) else { return nil }
        let tail = parts[2].split(separator: "-", omittingEmptySubsequences: false)
        guard let first = tail.first, tail.count <= 2, let serial = UInt32(first),
            let part = tail.count == 1 ? 1 : UInt16(tail[1])
        else { return nil }
        self.init(type: String(parts[0]), serial: Serial(year: year, serial: serial), part: part)
    }
}

/// Derives the entries of one scope from all its events, which can be in any order. The rules:
///
/// 1. Each subject for which an event opens an entry has one entry. Accounts of events and things have one entry
///    without a subject. A change or an end without an opening has no effect until an opening arrives.
/// 2. An event for everyone in the scope applies to each entry.
/// 3. Events are applied by day, then by rank of state, stamp and basis. The day of a court act is that of the act. A
///    state of lower rank does not move an entry back.
/// 4. The newest court act decides. It can open an ended entry again, and move an entry back. If an entry has a court
///    act, other cards cannot give a verdict. A different verdict in such a card is a conflict. So is a termination
///    that names nobody, if no court set the person's conviction aside.
///    An end without a ground (`AccountType.unstated`), such as the act of a court that terminates a case, gets the
///    ground that another card states.
/// 5. Any other end is final, whenever other documents were written: a person who was found is no longer wanted. Only
///    a resumption undoes the end, if no court act decided it. An end that names the person needs a resumption that
///    names the person, too. If there are several ends, the first by day is shown.
/// 6. A different second end is a conflict. So is a document with a later day that would undo the end. Conflicts are
///    shown and change nothing. A later court act settles them. Only a decision that clears the person replaces one
///    that ended the case on another ground.
/// 7. Cancelled documents have no effect. An entry whose openings were all cancelled is cancelled.
/// 8. Cards about the course of a sentence change the entry of a convicted person only, and no end of it. The state
///    that the court gave returns if the person must serve the sentence again. A later court act that confirms the
///    conviction leaves them in force. A release from before the first court act counts if that act convicts the
///    person within three months. An earlier one ends no sentence and is a conflict.
package func accountEntries(of events: [AccountEvent], type: AccountType) -> [AccountEntry] {
    // Most scopes have one event, and sorting copies the type.
    let walked = events.count > 1 ? events.sorted { $0.isBefore($1, type: type) } : events
    if walked.count == 1 {
        return walked[0].opens ? [entry(of: walked[0].concerns, events: walked, type: type)] : []
    }
    var own: [AccountEvent.Concerns: [AccountEvent]] = [:]
    for event in walked where event.opens { own[event.concerns] = [] }
    let opened = own.keys.sorted { ($0.subject?.number ?? 0) < ($1.subject?.number ?? 0) }
    for event in walked {
        if event.concerns == .everyone {
            for concerns in opened { own[concerns]?.append(event) }
        } else {
            own[event.concerns]?.append(event)
        }
    }
    return opened.map { entry(of: $0, events: own[$0] ?? [], type: type) }
}

/// - Precondition: `events` contain an opening.
private func entry(of concerns: AccountEvent.Concerns, events: [AccountEvent], type: AccountType) -> AccountEntry {
    if events.count == 1, let entry = AccountEntry(of: concerns.subject, restingOn: events[0], type) { return entry }
    return EntryFold(events, type: type).entry(of: concerns.subject)
}

extension AccountEntry {
    /// Entry that rests on its opening alone, as `AccountWalk` gives it. Most entries do, and need no walk. Nil for a
    /// cancelled opening and for a court act.
    fileprivate init?(of subject: SubjectNumber?, restingOn opening: AccountEvent, _ type: AccountType) {
        guard !opening.isCancelled, opening.act == nil else { return nil }
        let isEnded = opening.ends(type)
        self.init(
            scope: opening.scope, subject: subject,
            number: AccountNumber(type: opening.scope.type, serial: opening.basis, part: opening.part),
            state: opening.state, isEnded: isEnded, opened: opening.day, ended: isEnded ? opening.day : nil,
            until: isEnded ? nil : opening.until, isConflict: false,
            history: [Step(day: opening.day, state: opening.state, basis: opening.basis, moved: true)])
    }
}

extension AccountEvent.Concerns {
    package var subject: SubjectNumber? {
        if case .subject(let number) = self { number } else { nil }
    }
}

extension AccountEvent {
    /// True if the event opens an entry. An event for everyone needs entries that exist.
    var opens: Bool { effect == .open && concerns != .everyone }

    func ends(_ type: AccountType) -> Bool {
        switch effect {
        case .end, .terminate, .exclude, .leave, .strike: true
        case .open, .change, .resume, .annul, .release, .imprison, .term, .probation, .amend, .reschedule:
            type.states.contains { $0.code == state && $0.isEnd }
        }
    }

    /// A total order over different events, so that the result does not depend on the order of the input.
    func isBefore(_ other: AccountEvent, type: AccountType) -> Bool {
        let (own, theirs) = (act ?? day, other.act ?? other.day)
        if own != theirs { return own < theirs }
        // A person can be released on the day of the court act.
        let (isServed, isOtherServed) = (isOfSentence && act == nil, other.isOfSentence && other.act == nil)
        if isServed != isOtherServed { return isOtherServed }
        if (act == nil) != (other.act == nil) { return act == nil }
        if (effect == .resume) != (other.effect == .resume) { return effect == .resume }
        let (left, right) = (type.rank(of: state), type.rank(of: other.state))
        if left != right { return left < right }
        if stamp != other.stamp { return stamp < other.stamp }
        if basis != other.basis { return (basis.year, basis.serial) < (other.basis.year, other.basis.serial) }
        if part != other.part { return part < other.part }
        if effect != other.effect { return effect.rawValue < other.effect.rawValue }
        return day < other.day
    }
}

extension AccountType {
    /// Returns the rank of a state. An unknown state ranks below all others, so that any event can replace it.
    func rank(of state: String) -> Int {
        states.first { $0.code == state }?.rank ?? -1
    }
}
