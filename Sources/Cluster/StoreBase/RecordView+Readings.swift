package import Law
package import Records

extension Records.RecordView {
    /// The displayed values, and then the values as each author of a conflicting value intended them.
    package var readings: [Values] {
        let shown = Values(shownValues)
        let choices = fields.filter(\.isDiscrepancy).flatMap { field in
            field.candidates.map { candidate in
                (
                    author: candidate.at.author,
                    values: candidate.values.map { FieldValue(field: field.field, value: $0) }
                )
            }
        }
        let intended = Set(choices.map(\.author)).sorted().map { author in
            choices.filter { $0.author == author }.flatMap(\.values)
        }
        return [shown] + (intended + choices.map(\.values)).map { shown.replacing(by: $0) }
    }
}
