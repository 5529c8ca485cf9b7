import Accounts
import Law
import Records
import Storage
import StoreBase

/// Limits the derivation of a large case to the entries that one record can change.
///
/// The choice between a limited and a whole derivation follows from stored rows alone, so all voters make it alike.
struct LargeCaseWork: ApplyComponent {
    let apply: CentreApply

    /// Part of a scope that must be derived.
    struct Part {
        var entries: Set<AccountEvent.Concerns>
        /// Persons whose decisions must be judged again.
        var strangers: [SubjectNumber]
    }

    /// Runs `write`, which replaces the events of a record in these scopes.
    ///
    /// - Returns: the scopes of which only a part must be derived.
    func replacingEvents(
        of anchor: Int64, in scopes: Set<AccountScope>, _ write: () throws -> Void
    ) throws -> [AccountScope: Part] {
        let cases = Dictionary(grouping: scopes.filter { !$0.isOfRecord && law.caseTypes.contains($0.type) }) {
            apply.sealed($0).key
        }
        let large = cases.isEmpty ? [] : try load(Set(cases.keys))
        try write()
        var parts: [AccountScope: Part] = [:]
        for key in large {
            let scopes = cases[key] ?? []
            guard let change = try change(of: anchor, in: scopes.map(\.type), key: key) else { continue }
            for scope in scopes {
                parts[scope] = Part(
                    entries: change.entries[scope.type] ?? [], strangers: change.strangers[scope.type] ?? [])
            }
        }
        return parts
    }

    /// Caches the large ones of these cases and drops the others. Returns the keys of the large ones.
    private func load(_ keys: Set<String>) throws -> Set<String> {
        var large: Set<String> = statements.sets == [.present] ? try keys.filter(isLarge) : []
        // While new rules are applied, the other entries of a case can still follow the former ones.
        if !large.isEmpty, try apply.inPlaceDerivation.isRunning() || apply.changesByRules() != nil { large = [] }
        for key in keys.subtracting(large) { apply.largeCases.matters[key] = nil }
        for key in large where apply.largeCases.matters[key] == nil {
            apply.largeCases.makeRoom(keeping: large)
            var events: [String: [Int64: [AccountEvent]]] = [:]
            for type in law.caseTypes {
                events[type] = try AccountRows(connection).eventsByRecord(of: AccountScope(type: type, key: key))
            }
            apply.largeCases.matters[key] = IndexedMatter(events, typeOn: law.rules.type)
        }
        return large
    }

    private func isLarge(_ key: String) throws -> Bool {
        try connection.holds(
            "SELECT 1 FROM account_event WHERE scope = ? LIMIT 1 OFFSET ?", key, LargeCases.leastEvents - 1)
    }

    /// Adds the stored events of a record to the cache. Returns nil if the whole case must be derived.
    private func change(of anchor: Int64, in types: [String], key: String) throws -> IndexedMatter.Change? {
        var events: [String: [AccountEvent]] = [:]
        for type in types {
            events[type] = try AccountRows(connection).events(of: anchor, in: AccountScope(type: type, key: key))
        }
        let rules = law.rules
        let outcome = apply.largeCases.matters[key]?.replace(anchor, by: events, typeOn: rules.type)
        if case .invalid = outcome { apply.largeCases.matters[key] = nil }
        guard case .limited(let change) = outcome, let matter = apply.largeCases.matters[key] else { return nil }
        // Such events can belong to the case of another territory (`entriesByTerritory`).
        if law.nation.senders.earlierRegisters > 0, types.contains(where: matter.hasEventsForEveryone) { return nil }
        let reading = apply.matters()
        if try reading.hasKeptMeanings(under: key) { return nil }
        return try reading.anyFit(among: change.partners, in: matter, adding: anchor) ? nil : change
    }

    /// Stores a part of a scope, and notes the tests that depend on it.
    func derive(_ part: Part, of scope: AccountScope) throws {
        let (sealed, rows) = (apply.sealed(scope), AccountRows(connection))
        var entries: [AccountEntry] = []
        var before: [StoredAccount] = []
        for concerns in part.entries {
            if let stored = try rows.entry(of: concerns.subject, in: sealed) { before.append(stored) }
            if let entry = apply.largeCases.matters[sealed.key]?.entry(of: concerns, type: scope.type) {
                entries.append(entry)
            }
        }
        try CaseWork(apply: apply, set: .present).replace(before, by: entries)
        guard let matter = apply.largeCases.matters[sealed.key] else {
            preconditionFailure("a large case left the cache before its entries were derived")
        }
        let index = AccountTerritoryIndex(apply: apply)
        for entry in entries { try index.add(entry) }
        if !before.isEmpty, !matter.hasEntries(type: scope.type) { try index.remove(sealed) }
        apply.watchChanges.note(
            sealed, subjects: part.entries.compactMap(\.subject),
            isSearch: law.holding.searchTypes.contains(scope.type), entries: entries)
        let changed = Set(part.entries.compactMap(\.subject))
        try apply.judge.noteTestsOfMatter(scope, changed: changed, strangers: part.strangers) {
            matter.records(about: $0, type: scope.type).sorted()
        }
    }
}
