/// `POST /v1/territories`: adds, closes or reseats a territorial body, or limits its line.
package struct BodyChangeRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("BodyChangeRequest", Self.self)

    package enum Verb: String, MemberValue, CaseIterable {
        case add, retire, reseat, cap
    }

    package var verb: Verb
    package var territory: String
    /// Body that receives the records of a closed body; nil if only the centre keeps them.
    package var successor: String?
    package var name: String?
    /// For `reseat`: the only node to close. Without it, all nodes of the territory are closed.
    @OptionalMember package var node: String?
    /// Limits of a cap: bytes a second (0 for no limit), and the minutes of the day (UTC+5) between which data is sent.
    @OptionalMember package var rate: UInt64?
    @OptionalMember package var from: UInt64?
    @OptionalMember package var to: UInt64?
    /// For `retire` and `reseat`: the sentence that abandons the entries which the nodes have not delivered.
    @OptionalMember package var force: String = ""
    @DefaultedMember package var isDryRun: Bool
    package var act: ActFields

    package init(
        verb: Verb, territory: String, successor: String? = nil, name: String? = nil, rate: UInt64? = nil,
        from: UInt64? = nil, to: UInt64? = nil, isDryRun: Bool, act: ActFields
    ) {
        self.rate = rate
        self.from = from
        self.to = to
        self.verb = verb
        self.territory = territory
        self.successor = successor
        self.name = name
        self.isDryRun = isDryRun
        self.act = act
    }
}

/// Result of the act, or of its dry run.
package struct BodyAnswer: PlainAnswer, DescribedValue, RepeatableAnswer {
    package static let schema = Schema("BodyChange", Self.self)

    package struct Node: PlainAnswer {
        package var name: String
        package var author: UInt64
        package var frontier: UInt64
        /// Entries that the node has not sent yet, by its own report; nil if it is not connected.
        package var backlog: UInt64?

        package init(name: String, author: UInt64, frontier: UInt64, backlog: UInt64?) {
            self.name = name
            self.author = author
            self.frontier = frontier
            self.backlog = backlog
        }
    }

    package var territory: String
    package var isDone: Bool
    /// Nodes that the act closes.
    package var closes: [Node]
    /// Upper limit of the records that go to the successor.
    package var records: UInt64
    /// Possible losses; empty if there are none.
    package var warning: String
    /// Token for the new node of the body.
    package var token: String?
    /// Nodes that must still acknowledge the closure. National results name their office as a gap until then.
    @OptionalMember package var awaited: [String] = []
    @OptionalMember package var isRepeat: Bool = false

    package init(
        territory: String, isDone: Bool, closes: [Node], records: UInt64, warning: String, token: String?
    ) {
        self.territory = territory
        self.isDone = isDone
        self.closes = closes
        self.records = records
        self.warning = warning
        self.token = token
    }
}

/// `POST /v1/transfers`: transfers records to another territory.
package struct RecordTransferRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("RecordTransferRequest", Self.self)

    package var numbers: [String]
    package var to: String
    /// True if the present holders receive no further entries of these records.
    @DefaultedMember package var isReleasing: Bool
    @DefaultedMember package var isDryRun: Bool
    package var act: ActFields

    private enum CodingKeys: String, CodingKey {
        case numbers, to, isReleasing = "release", isDryRun, act
    }

    package init(numbers: [String], to: String, isReleasing: Bool, isDryRun: Bool, act: ActFields) {
        self.numbers = numbers
        self.to = to
        self.isReleasing = isReleasing
        self.isDryRun = isDryRun
        self.act = act
    }
}

/// Element of the answer: the holders of one record.
package struct RecordTransferAnswer: PlainAnswer, DescribedValue, RepeatableAnswer {
    package static let schema = Schema("RecordTransfer", Self.self)

    package var number: String
    /// Territories that held the record before the transfer, and that hold it afterwards.
    package var before: [String]
    package var after: [String]
    @OptionalMember package var isRepeat: Bool = false

    package init(number: String, before: [String], after: [String]) {
        self.number = number
        self.before = before
        self.after = after
    }
}
