package import Contract
package import Law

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
    }
}
