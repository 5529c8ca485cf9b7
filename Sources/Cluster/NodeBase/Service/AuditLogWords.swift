import Contract
package import Law
import Wire

/// Length limits for caller-supplied text in the audit log. No node could decode an entry that exceeds them.
package enum AuditLogWords {
    /// Largest size of an officer's name, in bytes of UTF-8. The centre appends the territory that forwarded the query.
    static let officerBytes = 1 << 10
    /// Largest size of a basis, a purpose or an act's number, in bytes of UTF-8.
    static let textBytes = Limits.textBytes

    package static func check(
        _ text: String, _ what: String, field: String, most: Int = textBytes
    ) throws(NodeError) {
        guard text.utf8.count > most else { return }
        throw NodeError(
            .invalid, "\(what) has \(text.utf8.count) bytes. The audit log stores at most \(most). Nothing was done.",
            remedy: "Shorten the text.", field: field, words: .tooLong)
    }

    /// Throws if the words of an act name one of these persons, or anybody by twelve digits, a patronymic or initials.
    ///
    /// Other names are not compared with the persons of the centre. Otherwise everybody who can decide anything could
    /// find out who is registered, without a line in the journal.
    package static func requireNameless(_ texts: [String], about persons: [PartyIdentity] = []) throws(NodeError) {
        let marks = PersonMarks(inActAbout: persons)
        guard texts.contains(where: marks.isAnybodyNamed) else { return }
        throw NodeError(
            .refused, "The act names the person. Acts stay readable for ever. Nothing was changed.",
            remedy: "Name the claim or the court's decision by its number.", field: "basis")
    }
}

extension String {
    /// True if the text can be a reason in the journal. Points and invisible signs say nothing.
    package var isReason: Bool { contains { $0.isLetter || $0.isNumber } }
}

extension Caller {
    /// Throws if a text of the caller is too long for the journal.
    package func requireJournalable() throws(NodeError) {
        try AuditLogWords.check(officer, "The officer's name", field: "officer", most: AuditLogWords.officerBytes)
        try AuditLogWords.check(basis, "The basis", field: "basis")
        try AuditLogWords.check(purpose, "The purpose", field: "purpose")
    }
}

extension ActRequest {
    /// Throws if the act has no number or no basis, or if a text is too long for its entry.
    package func requireJournalable() throws(NodeError) {
        for (name, text) in [("act", number), ("basis", basis)] {
            guard !text.allSatisfy(\.isWhitespace) else {
                throw NodeError(
                    .invalid, "\(name) is empty. Nothing was done.", remedy: "Give --\(name): the audit log needs it.",
                    field: name)
            }
            try AuditLogWords.check(text, name == "act" ? "The act's number" : "The basis", field: name)
        }
    }
}
