import Records
import Storage

/// Writes access and control entries to the journal.
struct JournalRows {
    let statements: CentreStatements

    func insert(_ access: AccessEntry, at entry: PreparedEntry) throws {
        try insert(entry, officer: access.officer, action: access.action)
        try HeadRows(connection: statements.connection).take(access, at: entry.at)
        try CentreErasures.note(access, by: entry.at.author, statements.connection)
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
        switch control {
        case .started: try insert(entry, officer: "", action: "node.started")
        case .tokenIssued(_, _, _, _, let officer): try insert(entry, officer: officer, action: "token.issued")
        case .seated(_, let name, _, _, _, _): try insert(entry, officer: name, action: "node.seated")
        case .reseated(_, let name, _, _, let cause, _, _):
            try insert(entry, officer: name, action: "node.reseated.\(cause)")
        case .member(let action, _, _, _, let officer):
            try insert(entry, officer: officer, action: "member." + action)
        case .decision(let decision):
            try insert(entry, officer: decision.act.officer, action: decision.matter.action)
        case .recovered(let recovery): try insert(entry, officer: recovery.officer, action: "centre.recovered")
        case .territory(let act): try insert(entry, officer: act.act.officer, action: act.verb.action)
        case .transferred(let transfer): try insert(entry, officer: transfer.act.officer, action: "record.transferred")
        case .bundleEpoch(let epoch): try insert(entry, officer: epoch.officer, action: "bundle.rekeyed")
        case .levelRaised: try insert(entry, officer: "", action: "level.raised")
        }
    }

    private func insert(_ entry: PreparedEntry, officer: String, action: String) throws {
        let insert = try statements[.insertJournal]
        try insert.run(entry.at.packed, Int64(bitPattern: entry.stamp.bits), officer, action)
    }
}
