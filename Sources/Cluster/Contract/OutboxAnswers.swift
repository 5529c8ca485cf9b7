/// `POST /v1/outbox`: takes messages out of the outbox, confirms their delivery, or releases withheld ones.
package struct OutboxRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("OutboxRequest", Self.self)

    /// Purposes of the three verbs that pages and commands write into the journal. Pages translate them.
    package static let (notices, delivered, permitted) = ("notices", "delivered", "disclosure permitted")

    /// `take`, `confirm` or `release`.
    package var verb: String
    /// Ids of messages. Without them, `take` gives those that are due.
    @OptionalMember package var messages: [String]
    /// Legal basis. For `confirm` the proof of delivery, for `release` the decision.
    package var basis: String
    package var purpose: String

    package init(verb: String, messages: [String] = [], basis: String, purpose: String) {
        self.verb = verb
        self.messages = messages
        self.basis = basis
        self.purpose = purpose
    }
}

/// Messages of the centre to persons and bodies outside that nobody has confirmed yet.
package struct OutboxAnswer: PlainAnswer, DescribedValue, RepeatableAnswer {
    package static let schema = Schema("Outbox", Self.self)

    package struct Message: PlainAnswer {
        /// Stays the same if the message is taken again. So a recipient recognises a repetition.
        package var id: String
        /// `blocked`, `unblocked`, `destroyed` or `corrected` for a notice about personal data, and the journal's
        /// action for one about a look. `recall` for bodies that have asked about a person whose data are blocked or
        /// unblocked now, and `asked` for the lists of questions. Otherwise the code of a proceeding.
        package var kind: String
        /// Day of the act or step, and last day for the delivery.
        package var day: String
        package var until: String
        /// `due`, `taken` or `withheld`.
        package var state: String
        /// Why the message is withheld: `investigation`, or `nobody` if no addressee is known.
        package var reason: String?
        /// True if the last day has passed without a confirmation.
        package var isLate: Bool
        /// Content for each addressee. Only the answer to `take` has it.
        package var papers: [Paper]

        package init(
            id: String, kind: String, day: String, until: String, state: String, reason: String? = nil,
            isLate: Bool = false, papers: [Paper] = []
        ) {
            self.id = id
            self.kind = kind
            self.day = day
            self.until = until
            self.state = state
            self.reason = reason
            self.isLate = isLate
            self.papers = papers
        }
    }

    package struct Paper: PlainAnswer {
        package var to: String
        /// Text in Kazakh and Russian.
        package var text: String

        package init(to: String, text: String) {
            self.to = to
            self.text = text
        }
    }

    package var messages: [Message]
    @OptionalMember package var isRepeat: Bool = false

    package init(messages: [Message]) {
        self.messages = messages
    }
}
