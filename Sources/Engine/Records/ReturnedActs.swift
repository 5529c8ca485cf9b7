/// Acts about personal data that a recovered centre has lost, and that territories bring back
/// (design, "Centre behind").
///
/// The centre decides the acts again in their old order. Officers can have begun other matters since, so a matter can
/// get another number.
package struct ReturnedActs: Sendable {
    /// Result for one act.
    package enum Step: Hashable, Sendable {
        /// The centre has decided so already.
        case inForce
        case decide(PersonalAct)
        case refused(PersonalRegister.Refusal)
    }

    /// Present numbers of the matters that the lost acts began, by their lost numbers. 0 for a matter that could not
    /// begin again.
    private var numbers: [UInt32: UInt32] = [:]
    /// Present numbers in `numbers`.
    private var taken: Set<UInt32> = []

    package init() {}

    /// Returns what to do about the next act. Call this again for the same act after it was decided: the later acts of
    /// its matter need the new number.
    package mutating func step(
        _ act: PersonalAct, by paper: Decision.Act, in register: PersonalRegister
    ) -> Step {
        var act = act
        switch act.verb {
        case .block, .hold:
            // Lost matters can have the same data and the same act, so each present one stands for one of them.
            if let former = numbers[act.number] { taken.remove(former) }
            if let same = register.matter(begunBy: act, paper, except: taken) {
                numbers[act.number] = same.number
                taken.insert(same.number)
                return .inForce
            }
            numbers[act.number] = 0
            act.number = register.next
        case .unblock, .destroy, .release:
            // A matter without a lost beginning has kept its number.
            act.number = numbers[act.number] ?? act.number
            guard act.number > 0 else {
                return .refused(
                    PersonalRegister.Refusal(
                        code: "personal-state", reason: "its matter could not begin again",
                        remedy: "see `esep personal status`"))
            }
            if let matter = register.matters[act.number], !matter.isOpen { return .inForce }
        }
        return register.refusal(of: act).map(Step.refused) ?? .decide(act)
    }
}

extension PersonalRegister {
    /// Returns the matter that an act has begun, or one that an officer has begun since for the same data.
    fileprivate func matter(
        begunBy act: PersonalAct, _ paper: Decision.Act, except others: Set<UInt32>
    ) -> Matter? {
        // A matter with these parts concerns the record of the first one.
        guard let record = act.parts.first?.record else { return nil }
        return matters(of: record).first { matter in
            !others.contains(matter.number) && matter.parts == act.parts && matter.until == act.until
                && (matter.begun == paper || act.verb == .block && matter.isClosed)
        }
    }
}

extension PersonalRegister.Matter {
    /// True until an act ends the block or the hold.
    fileprivate var isOpen: Bool { state == .blocked || state == .held }
}

extension Decision.Matter {
    /// True if stored cards would be unreadable without the decision, counted in another month, shown although they
    /// are blocked, or sent to a closed node. A new authority has signed the decisions after it.
    /// Below level 6, only these return after a loss.
    package var isNeededByCards: Bool {
        switch self {
        case .personal, .editionEnacted, .senderRegistered, .senderRevoked, .senderOwes, .earlierRegister,
            .loadOpened, .loadClosed, .authorityReplaced, .seatClosed, .officeClosed:
            true
        default: false
        }
    }

    /// Returns true if this decision, made after a loss, has settled what a lost one decided. A lost revocation always
    /// comes back, because the key can be stolen.
    package func overrides(_ lost: Decision.Matter) -> Bool {
        switch (self, lost) {
        case (.editionEnacted(let own), .editionEnacted(let other)): own.from == other.from
        case (.senderRegistered(let own), .senderRegistered(let other)):
            own.code == other.code && own.certificate?.id == other.certificate?.id
        case (.senderRevoked(let code, let id), .senderRegistered(let other)):
            code == other.code && other.certificate.map { id.isEmpty || $0.id == id } ?? false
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

    /// Returns true if this decision is a lost one, or its repetition. A repetition has another signature. It can also
    /// leave an officer disabled, and a report without its position in the lost log.
    package func repeats(_ lost: Decision) -> Bool {
        guard act == lost.act else { return false }
        return matter == lost.matter || matter == lost.matter.withoutLostParts
    }
}
