package import Accounts
package import Law
package import Records
package import Storage
import StoreBase

/// Account entry as stored in its row.
package struct StoredAccount: Hashable, Sendable {
    package var scope: AccountScope
    package var subject: SubjectNumber?
    package var number: AccountNumber
    package var state: String
    package var isEnded: Bool
    package var opened: Day
    package var ended: Day?
    package var until: Day?
    package var isConflict: Bool

    /// True if the account entry has ended by that day, either by a document or because its term is over.
    package func isEnded(on day: Day) -> Bool {
        isEnded || until.map { $0 < day } ?? false
    }
}

extension StoredAccount {
    package init(_ entry: AccountEntry) {
        self.init(
            scope: entry.scope, subject: entry.subject, number: entry.number, state: entry.state,
            isEnded: entry.isEnded, opened: entry.opened, ended: entry.ended, until: entry.until,
            isConflict: entry.isConflict)
    }
}

/// Reads account entries.
package struct CentreAccounts {
    let store: CentreStore
    let law: CentreLaw

    var file: DatabaseFile { store.file }

    static let columns = "type, scope, subject, year, serial, part, state, is_ended, opened, ended, until, conflict"
    static let select = "SELECT \(columns) FROM account"

    static func all(_ rows: Statement) throws -> [StoredAccount] {
        var accounts: [StoredAccount] = []
        while let account = try next(rows) { accounts.append(account) }
        return accounts
    }

    static func next(_ rows: Statement) throws -> StoredAccount? {
        guard try rows.next() else { return nil }
        let type = rows.text(0)
        let serial = Serial(year: UInt16(rows.integer(3)), serial: UInt32(rows.integer(4)))
        return StoredAccount(
            scope: AccountScope(type: type, key: rows.text(1)),
            subject: rows.integer(2) > 0 ? SubjectNumber(UInt64(rows.integer(2))) : nil,
            number: AccountNumber(type: type, serial: serial, part: UInt16(rows.integer(5))),
            state: rows.text(6), isEnded: rows.integer(7) != 0, opened: Day(Int32(rows.integer(8))),
            ended: rows.optionalInteger(9).map { Day(Int32($0)) },
            until: rows.optionalInteger(10).map { Day(Int32($0)) }, isConflict: rows.integer(11) != 0)
    }

    /// Returns account entries by type and scope; at most `limit`. `state` is compared with the state on the day of the
    /// log.
    package func list(
        type: String? = nil, state: String? = nil, limit: Int
    ) throws(StorageError) -> [StoredAccount] {
        try list(AccountFilter(type: type, state: state), after: nil, limit: limit).map(\.account)
    }

    /// Returns the state of an account entry on a day.
    package func state(of account: StoredAccount, on day: Day) -> String {
        law.rules.type(account.scope.type, on: account.opened)?
            .state(account.state, isEnded: account.isEnded, until: account.until, on: day) ?? account.state
    }

    /// Returns the account type whose rules an entry follows.
    package func type(of entry: AccountEntry) -> AccountType? { law.rules.type(entry.scope.type, on: entry.opened) }

    /// Returns one account entry with its history, derived from the events of its scope.
    ///
    /// - Parameter number: number with the type in front, such as `3/2026/00000123`.
    package func entry(type: String, number: String) throws(StorageError) -> AccountEntry? {
        guard var wanted = AccountNumber(number), wanted.type == type else { return nil }
        return try file.readDerived { connection in
            if let entry = try entry(wanted, connection) { return entry }
            // The number contains that of a record. After a data loss the record can have another one, and an official
            // can have joined it to another record.
            let numbers = DocumentNumbers(connection: connection)
            let text = ConfirmedNumber(wanted.serial).text
            for anchor in try [numbers.anchor(of: text)].compactMap(\.self) + numbers.formerAnchors(of: text) {
                wanted.serial = try numbers.confirmedNumber(of: anchor) ?? wanted.serial
                if let entry = try entry(wanted, connection) { return entry }
            }
            return nil
        }
    }

    func entry(_ wanted: AccountNumber, _ connection: Connection) throws -> AccountEntry? {
        let scopes = try scopes(of: wanted, connection)
        for scope in scopes {
            if let entry = try entries(in: scope, connection).first(where: { $0.number == wanted }) { return entry }
        }
        // A card can have opened an entry that another one shares since both name one case or one person.
        for scope in scopes {
            let entries = try entries(in: scope, connection)
            let events = try AccountRows(connection).events(
                of: scope, connection.statement(CentreSQL.selectEvents.text))
            let opening = events.first { $0.basis == wanted.serial && $0.part == wanted.part }
            let sharing = entries.first { entry in
                opening?.concerns == entry.subject.map { AccountEvent.Concerns.subject($0) } ?? .nobody
            }
            if let entry = sharing ?? entries.first(where: { $0.basis.contains(wanted.serial) }) { return entry }
        }
        return nil
    }

    /// Returns the scopes in which the card with this number has events on the account, ascending.
    private func scopes(of wanted: AccountNumber, _ connection: Connection) throws -> [AccountScope] {
        let found = try connection.row("SELECT record FROM confirmed WHERE number = ?", wanted.serial.packed) {
            $0.integer(0)
        }
        guard let anchor = found else { return [] }
        let stored = try CentreReading(store: store, connection: connection).record(anchor)
        let record = stored.flatMap(store.describe)
        let claimed = Set(record?.claims.map { $0.scope.sealed(by: store.blind) } ?? []).filter { scope in
            scope.type == wanted.type
        }
        let holds = "SELECT 1 FROM account_event WHERE type = ? AND scope = ? AND record = ?"
        let scopes = try claimed.sorted().filter { try connection.holds(holds, $0.type, $0.key, anchor) }
        if !scopes.isEmpty, try InPlaceDerivation.percent(connection) == nil { return scopes }
        if let stored, record != nil, claimed.isEmpty, try statesAllEvents(stored, connection) { return [] }
        // Events have no index by record. The card does not lead to those by former rules, or of an unread block.
        let all = "SELECT DISTINCT scope FROM account_event WHERE type = ? AND record = ? ORDER BY scope"
        return try connection.rows(all, wanted.type, anchor) { AccountScope(type: wanted.type, key: $0.text(0)) }
    }

    /// True if nothing can have changed a record's claims since its events were stored. A mistyped number usually leads
    /// to such a record, and must not cause a scan.
    private func statesAllEvents(_ record: CentreReading.Record, _ connection: Connection) throws -> Bool {
        try record.closure == nil && record.documents.count == 1 && record.documents[0].unread.isEmpty
            && InPlaceDerivation.percent(connection) == nil && TableSet.all(in: connection) == [.present]
            && !connection.holds("SELECT 1 FROM proceeding WHERE record = ?", record.anchor)
    }

    /// Returns the account entries of one scope with their histories.
    package func entries(in scope: AccountScope) throws(StorageError) -> [AccountEntry] {
        try file.readDerived { try entries(in: scope, $0) }
    }

    /// Returns the account entries that one scope would have without these records.
    package func entries(in scope: AccountScope, without records: Set<Serial>) throws(StorageError) -> [AccountEntry] {
        try file.readDerived { connection in
            let matter = store.matters(connection)
            return try matter.entries(of: matter.events(of: scope).filter { !records.contains($0.basis) })
        }
    }

    func entries(in scope: AccountScope, _ connection: Connection) throws -> [AccountEntry] {
        let matter = store.matters(connection)
        return try matter.entries(of: matter.events(of: scope))
    }

    /// Counts the account entries that are open on the day of the log, by type.
    package func openCounts() throws(StorageError) -> [String: UInt64] {
        try file.readDerived { try store.openEntries.read($0) }
    }
}
