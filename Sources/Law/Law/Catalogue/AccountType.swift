/// A special account of Law 510 Art. 12(3), with the rules that derive its entries at the centre.
package struct AccountType: Hashable, Sendable {
    package enum Status: String, Hashable, Sendable, CaseIterable {
        case active
        case excluded
        case future
    }

    package enum Subject: String, Hashable, Sendable, CaseIterable {
        case person
        case partyOrEntity = "party"
        case event
        case thing
    }

    package var code: String
    package var labels: Labels
    package var lawReference: String
    package var status: Status
    package var from: Day?
    package var to: Day?
    package var subject: Subject
    /// The states of an entry, in the order in which an entry passes through them.
    package var states: [State]
    package var rules: [AccountRule]
    /// The rules of an edition that has `rules` in place of `causes`. `rules` follows from them.
    package var former: ReleasedRules?
    /// State of an entry whose opening cards were all cancelled. No type lists it.
    package static let cancelledState = "CANCELLED"
    /// End states whose ground is not known yet. A card that states the ground replaces them.
    package var unstated: Set<String> = []
    /// States that the person may not learn of, because the inquiry, the investigation or the search goes on (Law 510,
    /// Art. 9(2)).
    package var withheld: Set<String> = []
    /// States in which a conviction can be in force. Its standing says whether it is.
    package var convicted: Set<String> = []
    /// The state of an entry after its term. Such an entry ends by itself, without a document.
    package var termState: String?
    /// The day on which the law added the type, if the type has no earlier matters. `from` can be later than the type:
    /// it is the first day of the current wording.
    package var added: Day?
    /// Fields that answers show of the cards on which an entry rests, in their order.
    package var shown: [Shown] = []
    package var sums: [Sum] = []
    package var limitation: Limitation?

    /// Fields of a card that say what an entry is about.
    package struct Shown: Hashable, Sendable {
        package struct Field: Hashable, Sendable {
            package var number: FieldNumber
            package var path: String
        }

        package var kind: String
        package var fields: [Field]
    }

    /// Amount of a card that counts for what is owed.
    package struct Sum: Hashable, Sendable {
        package enum Role: String, Hashable, Sendable, CaseIterable {
            /// Adds to the debt.
            case due
            case paid
            /// States the rest of the debt.
            case left
            /// States that nothing is left. The card needs no amount.
            case none
        }

        package var role: Role
        package var kind: String
        package var amount: FieldNumber
        package var currency: FieldNumber
        package var condition: Condition
    }

    package struct State: Hashable, Sendable {
        package var code: String
        package var labels: Labels
        /// True if the entry has ended in this state.
        package var isEnd: Bool
        /// The position in the normal order of states. An event with a lower rank than the current state does not move
        /// the entry back.
        package var rank: Int

        package init(code: String, labels: Labels, isEnd: Bool, rank: Int) {
            self.code = code
            self.labels = labels
            self.isEnd = isEnd
            self.rank = rank
        }
    }

    package init(
        code: String, labels: Labels, lawReference: String, status: Status, from: Day?, to: Day?, subject: Subject,
        states: [State], rules: [AccountRule], termState: String? = nil
    ) {
        self.code = code
        self.labels = labels
        self.lawReference = lawReference
        self.status = status
        self.from = from
        self.to = to
        self.subject = subject
        self.states = states
        self.rules = rules
        self.termState = termState
    }

    /// True if the rules of the type apply on a day. An excluded type applies until the day of its exclusion, if that
    /// day is known.
    package func isInForce(on day: Day) -> Bool {
        if status == .excluded && to == nil { return false }
        return (from.map { $0 <= day } ?? true) && (to.map { day <= $0 } ?? true)
    }

    /// True if the type has entries of a matter that began on this day and was accounted later. A type in force also
    /// has matters from before its current wording, such as an old search that goes on.
    package func admits(_ day: Day, accounted: Day) -> Bool {
        if isInForce(on: day) { return true }
        guard status == .active, day < accounted, isInForce(on: accounted) else { return false }
        return added.map { $0 <= day } ?? true
    }
}
