package import Contract
import Law
import Records

/// Lines of the journal for a role that sees no persons. Only the answer changes, so proofs of the entries still hold.
extension JournalAnswer {
    /// Beginnings of the actions whose purpose a node writes, and whose basis is about no person. The reasons of every
    /// other action count as typed, so that a new action cannot show a name by default.
    private static let impersonal = [
        "officer.", "head.", "bundle.", "node.", "member.", "token.", "certificate.", "level.", "centre.", "territory.",
        "entry.", "box.", "published.", "outbox.collection.", "feed.", "record.transferred",
    ]
    private static let anybody = PersonMarks(inActAbout: [])

    /// The line without typed reasons. No search finds every name, so such a text is hidden as a whole. Purposes from
    /// the list stay, and so does the digest of a paper.
    package var nameless: JournalAnswer {
        var line = self
        let isAct = purpose.wholeMatch(of: /act .+ of [0-9]{4}-[0-9]{2}-[0-9]{2}/) != nil && subjects.isEmpty
        if Self.impersonal.contains(where: action.hasPrefix) || isAct && !AuditedReadCounts.actions.contains(action) {
            // Releases below 4 accepted acts that name a person.
            if Self.anybody.isAnybodyNamed(in: basis) { line.basis = Self.hidden }
            if isAct, Self.anybody.isAnybodyNamed(in: purpose) { line.purpose = Self.hidden }
            return line
        }
        line.basis = Self.nameless(basis)
        // The purpose of a refusal is the name of the operation.
        guard action != "access.refused" else { return line }
        let digest = purpose.firstMatch(of: /\s\[sha256:[0-9a-f]{64}\]$/)?.output ?? ""
        line.purpose = Self.nameless(String(purpose.dropLast(digest.count))) + digest
        return line
    }

    private static func nameless(_ reason: String) -> String {
        let fixed = ["", AccessNote.noBasis, AccessNote.destroyed, AccessNote.unread]
        return fixed.contains(reason) || AuditedReadGround.named(by: reason) != nil ? reason : hidden
    }
}
