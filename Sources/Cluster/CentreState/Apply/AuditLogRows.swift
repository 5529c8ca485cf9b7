import Records
import Storage

/// Writes access and control entries to the audit log.
struct AuditLogRows: ApplyComponent {
    let apply: CentreApply

    func insert(_ access: AccessEntry, at entry: PreparedEntry) throws {
        try insert(entry, .access(access), officer: access.officer, action: access.action)
        try SignedTreeHeadRows(connection: statements.connection).take(access, at: entry.at)
        try CentreErasures.note(access, by: entry.at.author, statements.connection)
        try AdoptionRows(connection: statements.connection).take(access, by: entry.at.author)
        if access.subjects.isEmpty, access.terms != nil {
            let unfound = try statements.connection.statement("INSERT INTO unfound_look(at) VALUES(?)")
            try unfound.run(entry.at.packed)
        }
        for subject in Set(access.subjects).sorted() {
            let insert = try statements[.insertJournalSubject]
            try insert.run(Int64(bitPattern: subject), entry.at.packed)
        }
    }

    func insert(_ control: ControlEntry, at entry: PreparedEntry) throws {
        func insert(officer: String, action: String) throws {
            try self.insert(entry, .control(control), officer: officer, action: action)
        }
        switch control {
        case .started: try insert(officer: "", action: "node.started")
        case .tokenIssued(_, _, _, _, let officer): try insert(officer: officer, action: "token.issued")
        case .seated(_, let name, _, _, _, _): try insert(officer: name, action: "node.seated")
        case .reseated(_, let name, _, _, let cause, _, _):
            try insert(officer: name, action: "node.reseated.\(cause)")
        case .member(let action, _, _, _, let officer):
            try insert(officer: officer, action: "member." + action)
        case .decision(let decision):
            try insert(officer: decision.act.officer, action: decision.matter.action)
        case .recovered(let recovery): try insert(officer: recovery.officer, action: "centre.recovered")
        case .territory(let act): try insert(officer: act.act.officer, action: act.verb.action)
        case .transferred(let transfer): try insert(officer: transfer.act.officer, action: "record.transferred")
        case .bundleEpoch(let epoch): try insert(officer: epoch.officer, action: "bundle.rekeyed")
        case .levelRaised: try insert(officer: "", action: "level.raised")
        }
    }

    /// Marks the row of an operation that apply has refused. The row is written first, because operations read it.
    func markRefused(at: LogAddress) throws {
        let found = try connection.row("SELECT stamp, officer, action FROM journal WHERE at = ?", at.packed) {
            AuditIndex.Line(at: at, stamp: $0.integer(0), officer: $0.text(1), action: $0.text(2))
        }
        guard let line = found else {
            throw StorageError.damaged(file: connection.file, what: "the audit log lacks the row of a new entry")
        }
        let action = CentreAuditLog.refusedActs + " " + line.action
        try connection.statement("UPDATE journal SET action = ? WHERE at = ?").run(action, at.packed)
        try AuditIndex(apply: apply).changeAction(of: line, to: action)
    }

    private func insert(_ entry: PreparedEntry, _ body: Entry.Body, officer: String, action: String) throws {
        let insert = try statements[.insertJournal]
        let stamp = Int64(bitPattern: entry.stamp.bits)
        try insert.run(entry.at.packed, stamp, officer, action)
        try AuditIndex(apply: apply).add(.init(at: entry.at, stamp: stamp, officer: officer, action: action), body)
    }
}
