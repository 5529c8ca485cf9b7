/// Replays personal-data orders that a recovered centre has lost, and that territories resend
/// (design, "Centre behind").
///
/// The centre reissues them in their original sequence. Officers may have opened other restriction cases since, so a
/// case can get another number.
package struct ReturnedActs: Sendable {
    /// Result for one order.
    package enum Step: Hashable, Sendable {
        /// The order is already in force at the centre.
        case inForce
        case decide(PersonalAct)
        case refused(PersonalRegister.Refusal)
    }

    /// Maps the case numbers in lost orders to current case numbers; 0 for a case that could not be reopened.
    private var numbers: [UInt32: UInt32] = [:]
    /// The current case numbers that occur in `numbers`.
    private var taken: Set<UInt32> = []

    package init() {}

    /// Returns what to do about the next order. Call this again for the same order after it was decided: the later
    /// orders of its restriction case need the new number.
    package mutating func step(
        _ act: PersonalAct, by paper: Decision.Act, in register: PersonalRegister
    ) -> Step {
        var act = act
        switch act.verb {
        case .block, .hold:
            // Lost cases can have the same data and the same order, so each current case matches only one of them.
            if let former = numbers[act.number] { taken.remove(former) }
            if let same = register.matter(begunBy: act, paper, except: taken) {
                numbers[act.number] = same.number
                taken.insert(same.number)
                return .inForce
            }
            numbers[act.number] = 0
            act.number = register.next
        case .unblock, .destroy, .release:
            // A case keeps its number if the order that opened it was not lost.
            act.number = numbers[act.number] ?? act.number
            guard act.number > 0 else {
                return .refused(
                    PersonalRegister.Refusal(
                        code: "personal-state", reason: "its restriction case could not be reopened",
                        remedy: "see `esep personal status`"))
            }
            if let matter = register.matters[act.number], !matter.isOpen { return .inForce }
        }
        return register.refusal(of: act).map(Step.refused) ?? .decide(act)
    }
}

extension PersonalRegister {
    /// Returns the restriction case that an order opened, or one that an officer has since opened for the same data.
    fileprivate func matter(
        begunBy act: PersonalAct, _ paper: Decision.Act, except others: Set<UInt32>
    ) -> Matter? {
        // A restriction case with these parts concerns the record of the first one.
        guard let record = act.parts.first?.record else { return nil }
        return matters(of: record).first { matter in
            !others.contains(matter.number) && matter.parts == act.parts && matter.until == act.until
                && (matter.begun == paper || act.verb == .block && matter.isClosed)
        }
    }
}

extension PersonalRegister.Matter {
    /// True until an order ends the restriction or the hold.
    fileprivate var isOpen: Bool { state == .blocked || state == .held }
}

extension Decision.Matter {
    /// True if stored cards would be unreadable without the decision, counted in another month, shown although they are
    /// restricted, or sent to a closed node. Also true for a CA replacement, because the new CA signed all later
    /// decisions.
    package var isNeededByCards: Bool {
        switch self {
        case .personal, .editionEnacted, .senderRegistered, .senderRevoked, .senderOwes, .earlierRegister,
            .loadOpened, .loadClosed, .authorityReplaced, .seatClosed, .officeClosed:
            true
        default: false
        }
    }

    /// Returns true if this decision, made after a loss, supersedes a lost one. A lost revocation is always restored,
    /// because the key may have been stolen.
    package func overrides(_ lost: Decision.Matter) -> Bool {
        switch (self, lost) {
        case (.editionEnacted(let own), .editionEnacted(let other)): own.from == other.from
        case (.senderRegistered(let own), .senderRegistered(let other)):
            own.code == other.code && own.certificate?.id == other.certificate?.id
        case (.senderRevoked(let code, let id), .senderRegistered(let other)):
            code == other.code && (id.isEmpty || other.certificate?.id == id)
        case (.senderOwes(let own), .senderOwes(let other)): own.code == other.code
        case (.earlierRegister(let own, _), .earlierRegister(let other, _)): own == other
        case (.loadClosed(let own), .loadClosed(let other)): own.sender == other.sender
        case (.officer(let own), .officer(let other)): own.officer.login == other.officer.login && own.verb == .disabled
        case (.authorityReplaced, .certificateRenewed): true
        default: subject != nil && subject == lost.subject
        }
    }
}

extension Decision {
    package var editionText: EditionText? { if case .editionEnacted(let text) = matter { text } else { nil } }

    package var authorityChange: AuthorityChange? {
        if case .authorityReplaced(let change) = matter { change } else { nil }
    }

    /// Returns true if this decision is the lost one or its replay. A replay has a different signature. It can also
    /// leave an officer disabled, or omit a report's position in the lost log.
    package func repeats(_ lost: Decision) -> Bool {
        guard act == lost.act else { return false }
        return matter == lost.matter || matter == lost.matter.withoutLostParts
    }
}
