package import Contract
package import Law
import Records

/// Act that justifies a decision.
package struct ActRequest: Hashable, Sendable {
    package var number: String
    package var date: Day
    package var basis: String

    package init(number: String, date: Day, basis: String) {
        self.number = number
        self.date = date
        self.basis = basis
    }

    package init(_ fields: ActFields) throws(NodeError) {
        self.init(number: fields.number, date: try Day(fields.date, of: "date"), basis: fields.basis)
        try AuditLogWords.requireNameless([number, basis])
        guard number == Decision.Act.endOfSetup else { return }
        throw NodeError(
            .invalid, "This order number is reserved for the end of setup. Nothing was done.",
            remedy: "Give the number of the official order.", field: "act")
    }
}
