package import Law
package import Records

extension SenderRegister {
    /// Returns the months between the reports that a sender owes of a kind; nil if it owes none.
    package func dutyMonths(of code: String, kind: String, monthEnding last: Day) -> Int? {
        let owed = duty(of: code, monthEnding: last)?.kinds.map { OwedKind($0) }.first { $0.kind == kind }
        return owed.map { $0.isQuarterly ? 3 : 1 }
    }
}
