/// The totals of a batch, which a sender compares with his control totals (V014): the number of documents, the natural
/// persons in the cards, and the sum of all amounts, whatever their currency. Refused documents count as far as they
/// can be read, because the totals describe the batch and not the register.
package struct BatchTotals: Hashable, Sendable {
    package var documents = 0
    package var persons = 0
    /// The sum of all amounts, in hundredths.
    package var amount: Int64 = 0

    package init() {}

    package static func += (left: inout BatchTotals, right: BatchTotals) {
        left.documents += right.documents
        left.persons += right.persons
        left.amount &+= right.amount
    }

    mutating func add(_ values: [FieldValue], of plan: KindPlan) {
        let values = Values(values)
        for person in plan.persons {
            if person.set != 0 {
                persons += values[person.set].count
            } else if person.all.contains(where: { values.first($0) != nil }) {
                persons += 1
            }
        }
        for path in plan.amounts {
            for value in path.values(in: values) {
                guard case .decimal(let unscaled, let scale) = value else { continue }
                amount &+= Self.hundredths(unscaled, scale: scale)
            }
        }
    }

    private static func hundredths(_ unscaled: Int64, scale: UInt8) -> Int64 {
        var amount = unscaled
        for _ in 0..<max(0, 2 - Int(scale)) { amount &*= 10 }
        for _ in 0..<max(0, Int(scale) - 2) { amount /= 10 }
        return amount
    }
}
