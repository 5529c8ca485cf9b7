import Accounts
import Law
import Records
import Storage
import StoreBase

/// Case numbers of earlier registers are not unique in the nation. A decision that names no person must not end the
/// case of a stranger in another territory.
extension CaseReading {
    private typealias Origin = (anchor: Int64, territory: String)

    /// Returns the entries of a scope, each without the decisions of another territory's case.
    func entriesByTerritory(of events: [AccountEvent], type: AccountType) throws -> [AccountEntry] {
        let entries = accountEntries(of: events, type: type)
        guard law.nation.senders.earlierRegisters > 0,
            entries.first?.scope.isOfRecord == false, events.contains(where: { $0.concerns == .everyone })
        else { return entries }
        var origins: [Serial: Origin] = [:]
        for number in Set(events.map(\.basis)) { origins[number] = try origin(of: number) }
        guard Set(origins.values.map(\.territory)).count > 1 else { return entries }
        let legacy = try Set(origins.filter { try isLegacy($0.value.anchor) }.keys)
        let openings = events.filter { $0.effect == .open && !$0.isCancelled }
        return entries.flatMap { entry -> [AccountEntry] in
            guard let subject = entry.subject else { return [entry] }
            let own = openings.filter { $0.concerns == .subject(subject) }
            let reaching = events.filter { event in
                guard event.concerns == .everyone else { return event.concerns == .subject(subject) }
                func isLocal(_ other: AccountEvent) -> Bool {
                    origins[other.basis]?.territory == origins[event.basis]?.territory
                }
                if own.contains(where: isLocal) { return true }
                if legacy.contains(event.basis) { return false }
                // A new decision can end a transferred case, unless the number fits cases of several territories.
                return !own.allSatisfy { legacy.contains($0.basis) }
                    || Set(openings.map { origins[$0.basis]?.territory }).count == 1
            }
            return accountEntries(of: reaching, type: type)
        }
    }

    private func origin(of number: Serial) throws -> Origin? {
        try connection.row(
            "SELECT at, territory FROM record WHERE at = (SELECT record FROM confirmed WHERE number = ?)", number.packed
        ) { ($0.integer(0), $0.text(1)) }
    }

    private func isLegacy(_ anchor: Int64) throws -> Bool {
        try reading.record(anchor).flatMap { preparer().merge($0) }?.legacyDay != nil
    }
}
