/// Answer of `GET /v1/box`.
package struct BoxAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Box", Self.self)

    package struct Letter: PlainAnswer {
        /// Confirmed number of the card that caused the letter: a step, or the opening card.
        package var number: String
        /// Code of the proceeding.
        package var proceeding: String
        package var about: Opening
        /// Code of the state to which the card has led.
        package var state: String
        package var day: String
        /// Text in Kazakh and Russian.
        package var text: String

        package init(number: String, proceeding: String, about: Opening, state: String, day: String, text: String) {
            self.number = number
            self.proceeding = proceeding
            self.about = about
            self.state = state
            self.day = day
            self.text = text
        }
    }

    /// Card that opened the proceeding, such as the sender's own request.
    package struct Opening: PlainAnswer {
        package var kind: String
        package var sender: String
        package var docId: String
        /// Provisional number, as the answer to the card had it.
        package var number: String

        package init(kind: String, sender: String, docId: String, number: String) {
            self.kind = kind
            self.sender = sender
            self.docId = docId
            self.number = number
        }
    }

    /// Card kind that the sender owed for a month or a quarter and has not handed in (V015).
    package struct Owed: PlainAnswer {
        package var kind: String
        package var period: String

        package init(kind: String, period: String) {
            self.kind = kind
            self.period = period
        }
    }

    /// Card of the sender of which something does not count until it is corrected or confirmed.
    package struct Held: PlainAnswer {
        /// Confirmed number of the record.
        package var number: String
        package var kind: String
        package var docId: String
        package var problem: DocumentProblemAnswer

        package init(number: String, kind: String, docId: String, problem: DocumentProblemAnswer) {
            self.number = number
            self.kind = kind
            self.docId = docId
            self.problem = problem
        }
    }

    package var letters: [Letter]
    /// Cards that were due with the last month. Only an answer with the last letters has them.
    package var owed: [Owed]
    /// The first 100 holds on the sender's cards, search notices first. Only an answer with the last letters has them.
    @OptionalMember package var held: [Held] = []
    /// Requests for a certificate by persons whom the sender's open notices seek. Every answer has those of 30 days.
    @OptionalMember package var applicants: [ApplicantListAnswer.Line] = []
    /// Value of `after` for the next request.
    package var next: String
    /// True if no later letter waits. Otherwise the next request has more, also if this answer is empty.
    package var isEnd: Bool

    package init(letters: [Letter], owed: [Owed], next: String, isEnd: Bool) {
        self.letters = letters
        self.owed = owed
        self.next = next
        self.isEnd = isEnd
    }
}
