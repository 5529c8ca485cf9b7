/// A defect of a document, in words for the person who submitted it.
package struct Problem: Hashable, Sendable {
    /// The code of the rule (`V009`), or of the JSON scanner (`J004`).
    package var code: String
    package var severity: RuleSeverity
    /// The dotted path of the field; empty if the problem concerns the whole document.
    package var path: String
    package var message: Labels
    package var remedy: Labels
    /// The offset in bytes at which the JSON scanner stopped.
    package var offset: Int?

    package init(
        code: String, severity: RuleSeverity = .error, path: String, message: Labels, remedy: Labels, offset: Int? = nil
    ) {
        self.code = code
        self.severity = severity
        self.path = path
        self.message = message
        self.remedy = remedy
        self.offset = offset
    }
}

/// The result of a national rule that a record breaks. The centre sends findings with the receipt. Message and remedy
/// are in the catalogue's rule.
package struct Finding: Hashable, Sendable {
    package var code: String
    package var severity: RuleSeverity
    package var path: String
    /// The other record concerned, by its number or as `SENDER/DOCUMENT`; empty if there is none.
    package var other: String

    package init(code: String, severity: RuleSeverity, path: String, other: String = "") {
        self.code = code
        self.severity = severity
        self.path = path
        self.other = other
    }
}
