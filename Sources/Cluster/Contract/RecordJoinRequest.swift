/// `POST /v1/joins`: decision of an official that two records with one sender and document id are one.
package struct RecordJoinRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("RecordJoinRequest", Self.self)

    /// Confirmed numbers of the two records.
    package var number: String
    package var other: String
    package var basis: String

    package init(number: String, other: String, basis: String) {
        self.number = number
        self.other = other
        self.basis = basis
    }

    package func check() throws(ContractError) {
        guard !basis.allSatisfy(\.isWhitespace) else {
            throw ContractError(field: "basis", "The basis of the decision is expected, for the audit log.")
        }
    }
}
