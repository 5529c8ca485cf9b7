import Accounts
import Law
import Records
import Storage

/// Stores the register entries derived from the events of a scope, in one set of tables.
struct CaseWork: ApplyComponent {
    let apply: CentreApply
    let set: TableSet

    /// Derives a scope, and the other accounts of its matter on which its persons decide whom a decision means.
    ///
    /// - Parameter newEvents: as in `AccountWork.derive`.
    func derive(_ scope: AccountScope, newEvents: Int) throws {
        let events = try store(scope, newEvents: newEvents)
        guard !scope.isOfRecord, law.caseTypes.contains(scope.type),
            newEvents == 0 || events.contains(where: { $0.effect == .open })
        else { return }
        for type in try apply.matters(in: set).crowdedTypes(beside: apply.sealed(scope)) {
            _ = try store(AccountScope(type: type, key: scope.key), newEvents: 0)
        }
    }

    /// Returns the events of the scope.
    private func store(_ scope: AccountScope, newEvents: Int) throws -> [AccountEvent] {
        let sealed = apply.sealed(scope)
        let rows = AccountRows(connection)
        let events = try rows.events(of: sealed, try statements[.selectEvents, in: set])
        let isJudged = set == .present
        let first = events.first { $0.concerns != .everyone }?.concerns
        let hasSeveral = isJudged && events.contains { $0.concerns != .everyone && $0.concerns != first }
        let changes = set == .present ? try apply.changesByRules() : nil
        let before = hasSeveral || changes != nil ? try stored(in: sealed) : []
        if set == .present { try apply.entryChanges.add(sealed, times: -1, connection) }
        if newEvents == 0 || events.count != newEvents {
            let delete = try statements[.deleteAccounts, in: set]
            try delete.run(sealed.type, sealed.key)
        }
        let entries = try apply.matters(in: set).entries(of: events)
        for entry in entries { try rows.insert(entry, try statements[.insertAccount, in: set]) }
        if set == .present { try apply.entryChanges.add(sealed, times: 1, connection) }
        if set == .present { apply.watchChanges.note(sealed, events: events, entries: entries) }
        if let changes, before != Set(entries.map(StoredAccount.init)) {
            try changes.note(sealed, from: Array(before), to: entries.map(StoredAccount.init))
        }
        if !entries.isEmpty {
            try AccountTerritoryIndex(apply: apply).add(sealed, in: set)
        } else if newEvents == 0 {
            try AccountTerritoryIndex(apply: apply).remove(sealed)
        }
        if hasSeveral {
            // The caller knows only the persons of its own card.
            let changed = before.symmetricDifference(entries.map(StoredAccount.init)).compactMap(\.subject)
            try apply.judge.noteTestsOfAccounts(types: [scope.type], of: apply.persons().members(of: changed))
        }
        if isJudged {
            try apply.judge.noteTestsOfMatter(scope, events: events, hasOthers: hasSeveral || newEvents == 0)
        }
        return events
    }

    private func stored(in scope: AccountScope) throws -> Set<StoredAccount> {
        let select = try connection.statement(CentreAccounts.select + " WHERE type = ? AND scope = ?")
        select.bind(scope.type, scope.key)
        return Set(try CentreAccounts.all(select))
    }
}
