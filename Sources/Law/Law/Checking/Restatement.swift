/// A fact of a referenced record that a later card repeats, such as its case number.
package struct Restatement: Hashable, Sendable {
    /// Way in which the own value contradicts that of the referenced record.
    enum Disagreement: String {
        case differs, before, after
        /// The numbers differ, and no card connects them.
        case otherCase = "case"
    }

    package var fields: NationalTest.Pair
    var disagreement: Disagreement

    /// Returns nil unless both records state the fact.
    func disagrees(_ own: Values, with other: Values, isOneCase: (String, String) -> Bool) -> Bool? {
        if let first = own.dayOrTime(fields.own), let second = other.dayOrTime(fields.other) {
            return disagreement == .before ? first < second : disagreement == .after ? first > second : first != second
        }
        guard let first = own.text(fields.own), let second = other.text(fields.other) else { return nil }
        guard first != second, fields.otherPath.hasSuffix("_no") else { return first != second }
        guard WrittenNumbers.isNumber(first), WrittenNumbers.isNumber(second) else { return nil }
        let (one, another) = (WrittenNumbers.compared(first), WrittenNumbers.compared(second))
        return one != another && !(disagreement == .otherCase && isOneCase(one, another))
    }
}
