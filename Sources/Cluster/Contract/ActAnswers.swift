/// Element of `GET /v1/senders`.
package struct SenderAnswer: PlainAnswer, DescribedValue, RepeatableAnswer {
    package static let schema = Schema("Sender", Self.self)

    /// Values of `review`.
    package static let automatic = "automatic"
    package static let unregistered = "unregistered"

    package struct Certificate: PlainAnswer {
        package var id: String
        package var from: String
        package var to: String
        /// Number of the act that revoked the certificate; nil while it is in force.
        package var revoked: String?

        package init(id: String, from: String, to: String, revoked: String?) {
            self.id = id
            self.from = from
            self.to = to
            self.revoked = revoked
        }
    }

    package var code: String
    package var name: String
    package var certificates: [Certificate]
    package var owes: [String]
    /// Territory for which the expected cards count; empty if no act names one.
    package var territory: String
    /// Day before which the sender's cards are dated that come from an earlier register; nil if none do.
    @OptionalMember package var before: String?
    /// Absent while the legacy register is open, and for a sender without one.
    @OptionalMember package var closed: ClosedLoadAnswer? = nil
    @OptionalMember package var warning: String? = nil
    /// `automatic` if only the end of setup has registered the sender, or `unregistered`; absent after an order.
    @OptionalMember package var review: String? = nil
    /// Registered code from which an unregistered one differs only by case, punctuation or look-alike letters.
    @OptionalMember package var resembles: String? = nil
    /// Submitted cards of a sender under review, and those that are held because of the sender. Only the centre counts.
    @OptionalMember package var cards: UInt64? = nil
    @OptionalMember package var heldCards: UInt64? = nil
    @OptionalMember package var isRepeat: Bool = false
    /// Number, date and basis of the order; empty for an unregistered sender.
    package var act: String
    package var date: String
    package var basis: String

    package init(
        code: String, name: String, certificates: [Certificate], owes: [String], territory: String, before: String?,
        act: String, date: String, basis: String
    ) {
        self.territory = territory
        self.before = before
        self.code = code
        self.name = name
        self.certificates = certificates
        self.owes = owes
        self.act = act
        self.date = date
        self.basis = basis
    }
}

/// Element of `GET /v1/senders/missing`: a card that a sender should have submitted.
package struct MissingAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("MissingCard", Self.self)

    package var sender: String
    package var name: String
    package var kind: String
    package var period: String
    package var code: String
    package var severity: String
    package var message: String
    package var remedy: String

    package init(
        sender: String, name: String, kind: String, period: String, code: String, severity: String, message: String,
        remedy: String
    ) {
        self.sender = sender
        self.name = name
        self.kind = kind
        self.period = period
        self.code = code
        self.severity = severity
        self.message = message
        self.remedy = remedy
    }
}

/// Element of `GET /v1/editions`.
package struct EditionAnswer: PlainAnswer, DescribedValue, RepeatableAnswer {
    package static let schema = Schema("Edition", Self.self)

    package var from: String
    package var kinds: UInt64
    package var rules: UInt64
    /// Number of the act that enacted the edition; null for editions in the program.
    package var act: String?
    package var date: String?
    /// Texts that the nation changed in those of an earlier release: `rules.json V303`. All others follow the present
    /// release.
    @OptionalMember package var changed: [String]
    @OptionalMember package var isRepeat: Bool = false

    package init(from: String, kinds: UInt64, rules: UInt64, act: String?, date: String?, changed: [String] = []) {
        self.changed = changed
        self.from = from
        self.kinds = kinds
        self.rules = rules
        self.act = act
        self.date = date
    }
}

/// `GET /v1/editions/files`: the files of one edition.
package struct EditionFilesAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("EditionFiles", Self.self)

    package var from: String
    package var files: [EditionFile]

    package init(from: String, files: [EditionFile]) {
        self.from = from
        self.files = files
    }
}
