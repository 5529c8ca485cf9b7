import Contract
package import Law

/// Conditions of an audit log query.
package struct AuditLogFilter: Hashable, Sendable {
    package var officer: String?
    package var action: String?
    /// IIN or BIN of the subject that the lines must be about.
    package var iin: String?
    /// Text that the basis of the lines must contain.
    package var basis: String?
    /// First and last day of the lines, in UTC+5.
    package var from: Day?
    package var to: Day?
    /// Largest number of lines. The answer has the latest lines, oldest first.
    package var limit: Int
    /// Timestamp and address of the oldest line of the previous page.
    package var before: ListCursor?
    /// False if the caller sees no persons, so that some reasons are hidden.
    package var seesPersons = true

    package init(
        officer: String? = nil, action: String? = nil, iin: String? = nil, basis: String? = nil, from: Day? = nil,
        to: Day? = nil, limit: Int
    ) {
        self.officer = officer
        self.action = action
        self.iin = iin
        self.basis = basis
        self.from = from
        self.to = to
        self.limit = limit
    }

    /// Returns true if the basis matches as the caller sees it. A match in a hidden text would reveal the text.
    package func admits(basisOf line: @autoclosure () -> AuditLogEntry) -> Bool {
        guard basis != nil else { return true }
        let line = line()
        return admits(basis: line.basis) && (seesPersons || admits(basis: line.answer.nameless.basis))
    }

    /// Returns true if a basis contains the wanted text, in capital or small letters.
    package func admits(basis text: String) -> Bool {
        basis.map { text.lowercased().contains($0.lowercased()) } ?? true
    }
}

/// Access or control entry in the audit log.
package struct AuditLogEntry: Hashable, Sendable {
    package var author: String
    /// Seat of the node that wrote the line.
    package var seat: UInt32 = 1
    package var index: UInt64
    package var atMilliseconds: UInt64
    package var officer: String
    /// `person.find`, `record.show`, `token.issued`, `node.started`, …
    package var action: String
    package var subjects: [UInt64]
    /// Numbers of the records that the officer read.
    package var records: [String] = []
    /// True for a look on a day on which the officer looked unusually often.
    package var isUnusual = false
    package var basis: String
    package var purpose: String
    /// Code of the look's ground (`AuditedReadGround`); empty for a look from before the list of grounds.
    package var ground = ""
    /// Raft index at which the answer was read; 0 if the entry belongs to no national query.
    package var position: UInt64
    /// Timestamp and address of the entry.
    package var cursor = ListCursor()

    package init(
        author: String, index: UInt64, atMilliseconds: UInt64, officer: String, action: String, subjects: [UInt64],
        records: [String] = [], isUnusual: Bool = false, basis: String, purpose: String, ground: String = "",
        position: UInt64
    ) {
        self.author = author
        self.index = index
        self.atMilliseconds = atMilliseconds
        self.officer = officer
        self.action = action
        self.subjects = subjects
        self.records = records
        self.isUnusual = isUnusual
        self.basis = basis
        self.purpose = purpose
        self.ground = ground
        self.position = position
    }
}
