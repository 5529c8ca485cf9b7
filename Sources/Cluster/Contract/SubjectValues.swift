/// `POST /v1/persons/decisions`: decides whether two subjects are one person.
package struct PersonDecisionRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("PersonDecisionRequest", Self.self)

    package var first: UInt64
    package var second: UInt64
    /// `link` for one person, `unlink` for two.
    package var decision: String
    package var basis: String

    package init(first: UInt64, second: UInt64, decision: String, basis: String) {
        self.first = first
        self.second = second
        self.decision = decision
        self.basis = basis
    }

    package func check() throws(ContractError) {
        guard ["link", "unlink"].contains(decision) else {
            throw ContractError(field: "decision", "link or unlink is expected.")
        }
        guard !basis.allSatisfy(\.isWhitespace) else {
            throw ContractError(field: "basis", "The basis of the decision is expected, for the audit log.")
        }
    }
}

/// `POST /v1/persons/sortings`: says for all subjects of a question which of them are one person. All others are
/// different persons.
package struct PersonSortRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("PersonSortRequest", Self.self)

    /// Subjects of each person: `[[12, 15], [18]]`.
    package var persons: [[UInt64]]
    package var basis: String

    package init(persons: [[UInt64]], basis: String) {
        self.persons = persons
        self.basis = basis
    }

    package func check() throws(ContractError) {
        let subjects = persons.joined()
        guard persons.allSatisfy({ !$0.isEmpty }), (2...Limits.sortedSubjects).contains(subjects.count),
            Set(subjects).count == subjects.count
        else {
            throw ContractError(
                field: "persons", "2 to \(Limits.sortedSubjects) subjects are expected, each in one person.")
        }
        guard !basis.allSatisfy(\.isWhitespace) else {
            throw ContractError(field: "basis", "The basis of the decision is expected, for the audit log.")
        }
    }
}

/// `POST /v1/persons/parts`: cards that are about somebody else than they say, such as those of a thief with another
/// man's papers.
package struct CardPartRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("CardPartRequest", Self.self)

    /// Confirmed numbers of the cards.
    package var records: [String]
    /// Person whom the cards name; nil to take an earlier decision back.
    @OptionalMember package var subject: UInt64?
    /// Person whom the cards are about; nil if nobody knows.
    @OptionalMember package var about: UInt64?
    package var basis: String

    package init(records: [String], subject: UInt64?, about: UInt64? = nil, basis: String) {
        self.records = records
        self.subject = subject
        self.about = about
        self.basis = basis
    }

    package func check() throws(ContractError) {
        guard (1...Limits.partedRecords).contains(records.count) else {
            throw ContractError(field: "records", "1 to \(Limits.partedRecords) numbers are expected.")
        }
        guard subject != nil || about == nil else {
            throw ContractError(field: "subject", "The person whom the cards name is expected.")
        }
        guard !basis.allSatisfy(\.isWhitespace) else {
            throw ContractError(field: "basis", "The basis of the decision is expected, for the audit log.")
        }
    }
}

/// Answer to an act of the centre after its commit.
package struct DecisionAnswer: PlainAnswer, DescribedValue, RepeatableAnswer {
    package static let schema = Schema("Decision", Self.self)

    /// Always true.
    private var recorded = true
    /// Links that still join two subjects after the link between them was undone.
    @OptionalMember package var joinedBy: [SubjectPair]
    @OptionalMember package var isRepeat: Bool = false

    package init(joinedBy: [SubjectPair] = []) {
        self.joinedBy = joinedBy
    }
}

/// Two subjects that a decision has linked.
package struct SubjectPair: PlainAnswer, DescribedValue {
    package static let schema = Schema("SubjectPair", Self.self)

    package var first: String
    package var second: String

    package init(_ first: String, _ second: String) {
        self.first = first
        self.second = second
    }
}

/// Element of `GET /v1/persons/conflicts`: two subjects that may be one person.
package struct ConflictAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Conflict", Self.self)

    package struct Side: PlainAnswer {
        package var subject: String
        package var name: String

        /// Newest cards with different descriptions of the person.
        @OptionalMember package var cards: [Card]
        /// Open account entries.
        @OptionalMember package var accounts: [SubjectAnswer.Account] = []
        /// Acts that block the person. The side then has nothing else but open searches.
        @OptionalMember package var blocks: [RestrictionAnswer] = []

        package init(subject: String, name: String, cards: [Card] = []) {
            self.subject = subject
            self.name = name
            self.cards = cards
        }
    }

    /// Statement of a card about a person, and who sent it.
    package struct Card: PlainAnswer {
        package var number: String
        package var kind: String
        package var territory: String
        package var sender: String
        package var name: String
        package var birth: String?
        package var iin: String?
        package var papers: [String]

        package init(
            number: String, kind: String, territory: String, sender: String, name: String, birth: String?,
            iin: String?, papers: [String]
        ) {
            self.number = number
            self.kind = kind
            self.territory = territory
            self.sender = sender
            self.name = name
            self.birth = birth
            self.iin = iin
            self.papers = papers
        }
    }

    /// Rule of the finding; empty for persons whom a migration divided, and for named subjects.
    package var code: String
    /// Always two subjects.
    package var sides: [Side]
    /// Record that has raised the question; empty for named subjects.
    package var record: String
    package var day: String
    /// Equal for all pairs about which one decision is needed: the smallest subject in them.
    @OptionalMember package var question: String?
    /// Facts that both persons' cards state; nil if none were compared.
    @OptionalMember package var facts: ComparedFacts?
    /// True if the subjects count as one person now. Each side then has its own cards, and the entries of both.
    @OptionalMember package var isJoined: Bool = false

    package init(
        code: String, sides: [Side], record: String, day: String, question: String? = nil, facts: ComparedFacts? = nil
    ) {
        self.question = question
        self.facts = facts
        self.code = code
        self.sides = sides
        self.record = record
        self.day = day
    }

    package func check() throws(ContractError) {
        guard sides.count == 2 else { throw ContractError(field: "sides", "Two are expected.") }
    }
}

/// `GET` and `POST /v1/accounts/check`.
package struct AccountsCheckAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("AccountsCheck", Self.self)

    /// `none`, `running`, `agree`, `differ`, `cut` (stopped after the time limit), `deriving` (not started, because
    /// accounts are being derived again) or `failed`.
    package var state: String
    package var done: UInt64
    package var total: UInt64
    package var compared: UInt64
    package var differences: [String]
    package var seconds: UInt64

    package init(
        state: String, done: UInt64, total: UInt64, compared: UInt64, differences: [String], seconds: UInt64
    ) {
        self.state = state
        self.done = done
        self.total = total
        self.compared = compared
        self.differences = differences
        self.seconds = seconds
    }
}

/// `POST /v1/persons/reviews`: verdict of an official on two similar records.
package struct CandidateReviewRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("CandidateReviewRequest", Self.self)

    package var first: String
    package var second: String
    /// `reviewed` or `rejected`.
    package var verdict: String
    package var basis: String

    package init(first: String, second: String, verdict: String, basis: String) {
        self.first = first
        self.second = second
        self.verdict = verdict
        self.basis = basis
    }

    package func check() throws(ContractError) {
        guard ["reviewed", "rejected"].contains(verdict) else {
            throw ContractError(field: "verdict", "reviewed or rejected is expected.")
        }
        guard !basis.allSatisfy(\.isWhitespace) else {
            throw ContractError(field: "basis", "The basis of the decision is expected, for the audit log.")
        }
    }
}

/// Element of `GET /v1/persons/candidates`: two records that may describe one person.
package struct CandidateAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Candidate", Self.self)

    package struct Side: PlainAnswer {
        package var number: String
        package var kind: String

        package init(number: String, kind: String) {
            self.number = number
            self.kind = kind
        }
    }

    /// Always two records.
    package var sides: [Side]
    /// Similarity in percent.
    package var likeness: UInt64
    package var day: String
    package var isReviewed: Bool

    package init(sides: [Side], likeness: UInt64, day: String, isReviewed: Bool) {
        self.sides = sides
        self.likeness = likeness
        self.day = day
        self.isReviewed = isReviewed
    }

    package func check() throws(ContractError) {
        guard sides.count == 2 else { throw ContractError(field: "sides", "Two are expected.") }
    }
}
