import Law
import Records

/// Folds the events of one register entry. It can continue with an event that follows all earlier ones.
struct EntryFold {
    private let type: AccountType
    private var walk: AccountWalk
    private var last: AccountEvent?
    /// The opening with the least number, which gives the entry its number.
    private var first: AccountEvent?
    /// First day of the openings that are not cancelled.
    private var opened: Day?
    /// First day and last stamp of all openings. They describe an entry whose openings are all cancelled.
    private var stated: (day: Day, stamp: Stamp)?

    /// - Parameter events: in the order of `AccountEvent.isBefore`.
    init(_ events: [AccountEvent], type: AccountType) {
        self.type = type
        walk = AccountWalk(through: events, type: type)
        last = events.last
        for event in events { noteOpening(event) }
    }

    /// Returns false without a change if the events must be folded again with this one.
    mutating func append(_ event: AccountEvent) -> Bool {
        guard last?.isBefore(event, type: type) ?? true, walk.append(event) else { return false }
        last = event
        noteOpening(event)
        return true
    }

    private mutating func noteOpening(_ event: AccountEvent) {
        guard event.effect == .open else { return }
        func number(_ event: AccountEvent) -> (UInt16, UInt32, UInt16) {
            (event.basis.year, event.basis.serial, event.part)
        }
        if first.map({ number(event) < number($0) }) ?? true { first = event }
        if !event.isCancelled { opened = min(opened ?? event.day, event.day) }
        stated = (min(stated?.day ?? event.day, event.day), max(stated?.stamp ?? event.stamp, event.stamp))
    }

    /// - Precondition: the events contain an opening.
    func entry(of subject: SubjectNumber?) -> AccountEntry {
        guard let first, let stated else { preconditionFailure("a register entry without an opening") }
        var walk = walk
        walk.finish()
        let end = walk.latest?.shownEnd(type)
        var entry = AccountEntry(
            scope: first.scope, subject: subject,
            number: AccountNumber(type: first.scope.type, serial: first.basis, part: first.part),
            state: walk.latest?.shownState ?? AccountEntry.cancelledState, isEnded: end != nil,
            opened: opened ?? stated.day, ended: end?.day, until: walk.latest?.shownUntil,
            isConflict: walk.isConflict, history: walk.history)
        if opened == nil {
            entry.state = AccountEntry.cancelledState
            entry.isEnded = true
            entry.isConflict = false
            entry.ended = Day(milliseconds: stated.stamp.milliseconds)
        }
        return entry
    }
}
