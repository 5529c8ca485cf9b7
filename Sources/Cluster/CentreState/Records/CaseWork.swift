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
        let isFirst = newEvents != 0 && events.count == newEvents
        let before = isFirst ? [] : try rows.entries(of: sealed, in: set)
        let entries = try apply.matters(in: set).entries(of: events)
        let changed = try replace(before, by: entries)
        if set == .present { apply.watchChanges.note(sealed, events: events, entries: entries) }
        if let changes, !changed.isEmpty { try changes.note(sealed, from: before, to: entries.map(StoredAccount.init)) }
        if !entries.isEmpty {
            try AccountTerritoryIndex(apply: apply).add(sealed, in: set)
        } else if newEvents == 0 {
            try AccountTerritoryIndex(apply: apply).remove(sealed)
        }
        if hasSeveral {
            // The caller knows only the persons of its own card.
            try apply.judge.noteTestsOfAccounts(
                types: [scope.type], of: apply.persons().members(of: changed.compactMap(\.subject)))
        }
        if isJudged, law.meaningTests[scope.type] != nil {
            // If the scope has always had one person, no decision can mean another.
            let matter = apply.matters()
            let strangers = hasSeveral || newEvents == 0 ? matter.strangers(in: events) : []
            let persons = Set(changed.compactMap(\.subject))
            try apply.judge.noteTestsOfMatter(scope, changed: persons, strangers: strangers) {
                try matter.records(about: $0, in: sealed)
            }
        }
        return events
    }

    /// Replaces stored entries of one scope, and writes only the rows that differ.
    ///
    /// - Returns: the former and the present rows of the entries that have changed.
    @discardableResult
    func replace(_ before: [StoredAccount], by entries: [AccountEntry]) throws -> [StoredAccount] {
        let rows = AccountRows(connection)
        var left = Dictionary(before.map { ($0.subject, $0) }) { $1 }
        var (former, present): ([StoredAccount], [StoredAccount]) = ([], [])
        for entry in entries {
            let (stored, row) = (left.removeValue(forKey: entry.subject), StoredAccount(entry))
            guard stored != row else { continue }
            try rows.insert(entry, try statements[.insertAccount, in: set])
            if let stored { former.append(stored) }
            present.append(row)
        }
        for gone in left.values {
            try rows.delete(gone, try statements[.deleteAccount, in: set])
            former.append(gone)
        }
        if set == .present { apply.entryChanges.replace(former, by: present) }
        return former + present
    }
}
