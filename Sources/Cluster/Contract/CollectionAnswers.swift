import Vault

/// `POST /v1/collections`: notes that the file of a collection was handed over, that recipients have it, or whom an act
/// names as recipients.
package struct CollectionRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("CollectionRequest", Self.self)

    /// `take`, `confirm` or `assign`.
    package var verb: String
    package var collection: String
    package var period: String
    /// Codes of recipients. Without them, `take` is for all who wait for a copy.
    @OptionalMember package var recipients: [String]
    /// For `take` the SHA-256 of the file in hexadecimal digits, for `confirm` the receipt, for `assign` the act.
    package var proof: String

    package init(verb: String, collection: String, period: String, recipients: [String] = [], proof: String) {
        self.verb = verb
        self.collection = collection
        self.period = period
        self.recipients = recipients
        self.proof = proof
    }

    /// Returns the proof for `take`.
    package static func digest(of file: [UInt8]) -> String { Digest.of(file).hex }
}

/// Copies of electronic collections for state bodies, by due day.
package struct CollectionsAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Collections", Self.self)

    /// State of the copies for one recipient, with the name that answers give it.
    package enum State: String, Sendable, CaseIterable {
        case due, taken, received
        /// An act must first name the recipients.
        case unclear
    }

    /// Copies for one recipient.
    package struct Copy: PlainAnswer {
        package var collection: String
        package var period: String
        /// Code of the recipient. Several codes if no act says yet which of them get the copies.
        package var recipients: [String]
        /// Number of copies.
        package var number: UInt64
        package var due: String
        /// Name of a `State`.
        package var state: String
        /// True if the first file left after the due day, or has not left yet.
        package var isLate: Bool
        /// Day on which the last file left, its SHA-256, and the receipt for it; null if there is none.
        package var taken: String?
        package var digest: String?
        package var receipt: String?

        package init(
            collection: String, period: String, recipients: [String], number: UInt64, due: String, state: String,
            isLate: Bool = false, taken: String? = nil, digest: String? = nil, receipt: String? = nil
        ) {
            self.collection = collection
            self.period = period
            self.recipients = recipients
            self.number = number
            self.due = due
            self.state = state
            self.isLate = isLate
            self.taken = taken
            self.digest = digest
            self.receipt = receipt
        }
    }

    package var copies: [Copy]

    package init(copies: [Copy]) {
        self.copies = copies
    }
}
