/// The act of a document, from the envelope field `kind`.
package enum DocumentKind: String, Hashable, Sendable, CaseIterable {
    case new = "NEW"
    case correction = "COR"
    case cancellation = "CAN"
    case zero = "ZERO"
}

/// A change that a correction makes to one field.
package enum FieldChange: Hashable, Sendable {
    /// Replaces the value of a field that is no set.
    case set(FieldNumber, Value)
    /// Removes the value of a field, or all elements of a set (`null`). A whole list is this change, followed by `add`
    /// for each element.
    case clear(FieldNumber)
    case add(FieldNumber, Value)
    case remove(FieldNumber, Value)

    package var field: FieldNumber {
        switch self {
        case .set(let field, _), .clear(let field), .add(let field, _), .remove(let field, _): field
        }
    }
}

/// A document that passed every rule that a node can decide alone.
package struct CheckedDocument: Sendable {
    package var edition: Edition
    package var kind: CardKind
    package var act: DocumentKind
    package var document: String
    package var sender: String
    /// The id of the document that a correction or cancellation supersedes, or a number of its record. That document
    /// has the same sender. Only a number contains a slash.
    package var supersedes: String?
    package var documentDay: Day
    /// The day of the event; nil if the sender writes `unknown`.
    package var eventDay: Day?
    /// The region of the event, such as `KZ-75`.
    package var region: String
    /// The values of the document, with computed ones. A correction has only envelope fields here; its content is in
    /// `changes`.
    package var valuesByField: Values
    package var changes: [FieldChange]
    /// Articles that were written without the prefix of a Code.
    var bareArticles: [Value] = []
    /// Paths of the groups for which a correction states `null`, which removes nothing.
    package var nullGroups: [String] = []
    package var warnings: [Problem]
    /// The document as canonical JSON without its `signature`: members sorted by bytes, no white space, no escape that
    /// JSON does not require. Its hash identifies repeated documents, and the sender signs these bytes.
    package var canonical: [UInt8]
    /// The latest day that was not in the future when the document arrived.
    package var received: Day

    package init(
        edition: Edition, kind: CardKind, act: DocumentKind, document: String, sender: String, supersedes: String?,
        documentDay: Day, eventDay: Day?, region: String, values: Values, changes: [FieldChange],
        warnings: [Problem], canonical: [UInt8], received: Day
    ) {
        self.edition = edition
        self.kind = kind
        self.act = act
        self.document = document
        self.sender = sender
        self.supersedes = supersedes
        self.documentDay = documentDay
        self.eventDay = eventDay
        self.region = region
        valuesByField = values
        self.changes = changes
        self.warnings = warnings
        self.canonical = canonical
        self.received = received
    }

    /// The values in ascending order of field numbers.
    package var values: [FieldValue] {
        get { valuesByField.all }
        set { valuesByField = Values(newValue) }
    }
}

package enum CheckOutcome: Sendable {
    case accepted(CheckedDocument)
    /// The errors and warnings, in the order in which the checker found them.
    case refused([Problem])
}

/// The data about node and sender that a check needs.
package struct CheckContext: Sendable {
    /// The status of a sender in this cluster.
    package enum Standing: Hashable, Sendable {
        /// Accepted without a signature, because the sender has no certificate.
        case named
        /// Registered with a certificate: a valid signature is required (V002, V003).
        case certified
        case unknown
    }

    /// A signature of a certified sender, with everything needed to verify it.
    package struct Signed: Hashable, Sendable {
        package var sender: String
        /// The id of a certificate (`cert_id`); empty if the document names none.
        package var certificate: String
        package var signature: String
        /// The document without its signature, as `CheckedDocument.canonical`.
        package var canonical: [UInt8]
        /// The day of the document.
        package var day: Day
        package var received: Day
    }

    package enum Verdict: Hashable, Sendable {
        case good
        /// The certificate has ended on this day. The document is accepted only if its own day is not later and the
        /// signature is correct.
        case certificateEnded(Day, isRefused: Bool)
        /// The certificate is unknown, revoked, or was not valid yet on the day of signing.
        case certificateNotValid
        case wrong
    }

    /// The territory of the node; nil at the centre, which accepts documents of every region.
    package var territory: String?
    /// Regions of closed bodies whose late documents this territory accepts.
    package var succeeded: Set<String>
    /// The region of the record that a correction changes; nil for other documents, and if it is not known.
    package var region: String?
    /// The time of receipt in milliseconds since 1970 UTC.
    package var receivedMilliseconds: UInt64
    package var standing: @Sendable (_ sender: String) -> Standing
    /// Verifies the signature over the canonical bytes, and the certificate.
    package var verify: @Sendable (Signed) -> Verdict
    package var rules: RuleUse
    /// Senders of earlier registers. Any card can name their cards by old numbers.
    package var legacySenders: Set<String> = []
    /// `ZeroPeriod.Duty` of a sender for a kind.
    package var dutyMonths: @Sendable (_ sender: String, _ kind: String, _ last: Day) -> Int? = { _, _, _ in nil }
    /// Returns true if the sender has a certificate and owes cards of a kind in the month of a day.
    package var owes: @Sendable (_ sender: String, _ kind: String, _ day: Day) -> Bool
    /// Returns true if the sender's documents of a day come from an earlier register, so that none is late.
    package var isOfEarlierRegister: @Sendable (_ sender: String, _ day: Day) -> Bool

    package init(
        territory: String?, succeeded: Set<String> = [], region: String? = nil, receivedMilliseconds: UInt64,
        standing: @escaping @Sendable (_ sender: String) -> Standing = { _ in .named },
        verify: @escaping @Sendable (Signed) -> Verdict = { _ in .wrong },
        owes: @escaping @Sendable (_ sender: String, _ kind: String, _ day: Day) -> Bool = { _, _, _ in true },
        isOfEarlierRegister: @escaping @Sendable (_ sender: String, _ day: Day) -> Bool = { _, _ in false },
        rules: RuleUse = .ofIntake
    ) {
        self.rules = rules
        self.owes = owes
        self.isOfEarlierRegister = isOfEarlierRegister
        self.territory = territory
        self.succeeded = succeeded
        self.region = region
        self.receivedMilliseconds = receivedMilliseconds
        self.standing = standing
        self.verify = verify
    }

    /// The day of receipt in UTC+5.
    package var today: Day { Day(milliseconds: receivedMilliseconds) }
    /// The latest day that is not in the future, given that clocks differ.
    var latest: Day { Day(milliseconds: receivedMilliseconds + Checker.toleranceMilliseconds) }
}
