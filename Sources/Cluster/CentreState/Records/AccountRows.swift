import Accounts
import Law
import Records
import Storage

/// Reads and writes the rows of account events and account entries.
struct AccountRows {
    let connection: Connection

    init(_ connection: Connection) {
        self.connection = connection
    }

    /// Value of the column `subject` if the entry has no subject.
    private static let nobody: Int64 = 0
    /// Value of the column `subject` if the event concerns every subject of the scope.
    private static let everyone: Int64 = -1

    func insert(_ event: AccountEvent, record: Int64, _ row: Statement) throws {
        let subject =
            switch event.concerns {
            case .subject(let subject): Int64(subject.number)
            case .nobody: Self.nobody
            case .everyone: Self.everyone
            }
        try row.run(
            event.scope.type, event.scope.key, record, Int64(event.part), Int64(event.effect.rawValue), event.state,
            subject, Int64(event.day.number), event.until.map { Int64($0.number) }, Int64(event.basis.year),
            Int64(event.basis.serial), Int64(bitPattern: event.stamp.bits), event.isCancelled,
            event.act.map { Int64($0.number) })
    }

    /// Returns who is in the slots of a record, and who was there before corrections and before the
    /// act of an official (`MisattributedCards`).
    ///
    /// - Parameters:
    ///   - subjects: the present subjects of the record.
    ///   - number: confirmed number of another card. Persons who left before this card arrived are left out.
    ///   - isNew: true for a record that has just arrived. Nobody was replaced there.
    func slots(
        of record: Int64, _ subjects: [UInt16: SubjectNumber], _ persons: PersonNumbers, since number: Serial? = nil,
        isNew: Bool = false
    ) throws -> [UInt16: SlotHistory] {
        var slots = try subjects.mapValues { SlotHistory(subject: try persons.person(of: $0)) }
        guard !isNew else { return slots }
        let select = try connection.statement(
            """
            SELECT slot, stamp, person, (
                SELECT max(year << 32 | serial) FROM amendment
                WHERE amendment.record = own.record AND amendment.place = own.place AND own.place > 0)
            FROM replaced_person AS own WHERE record = ? ORDER BY slot, place
            """)
        select.bind(record)
        while try select.next() {
            let slot = UInt16(select.integer(0))
            var history = slots[slot] ?? SlotHistory(subject: nil)
            if let number, let change = select.optionalInteger(3), change < number.packed { history.changes = [] }
            let since = Stamp(bits: UInt64(bitPattern: select.integer(1)))
            history.changes.append(SlotHistory.Change(since: since, person: Int(select.integer(2))))
            slots[slot] = history
        }
        try addActs(to: &slots, of: record, since: number)
        return slots
    }

    private func addActs(to slots: inout [UInt16: SlotHistory], of record: Int64, since number: Serial?) throws {
        let acts = try connection.statement(
            """
            SELECT parted.slot, journal.stamp, parted.number FROM parted
            CROSS JOIN journal ON journal.at = parted.at WHERE parted.record = ?
            """)
        acts.bind(record)
        while try acts.next() {
            let slot = UInt16(acts.integer(0))
            var history = slots[slot] ?? SlotHistory(subject: nil)
            if history.changes.isEmpty { history.changes = [SlotHistory.Change(since: Stamp(bits: 0), person: 1)] }
            let since = Stamp(bits: UInt64(bitPattern: acts.integer(1)))
            let person = (history.changes.map(\.person).max() ?? 0) + 1
            let place = history.changes.firstIndex { $0.since > since } ?? history.changes.endIndex
            history.changes.insert(SlotHistory.Change(since: since, person: person), at: place)
            // The other card arrived after the act.
            if let number, acts.integer(2) < number.packed { history.changes.removeFirst(place) }
            slots[slot] = history
        }
    }

    func events(of scope: AccountScope, _ select: Statement) throws -> [AccountEvent] {
        select.bind(scope.type, scope.key)
        var events: [AccountEvent] = []
        while try select.next() { events.append(try event(select, in: scope)) }
        return events
    }

    private static let eventColumns = "part, effect, state, subject, day, until, year, serial, stamp, cancelled, act"

    func events(of record: Int64, in scope: AccountScope) throws -> [AccountEvent] {
        try connection.rows(
            "SELECT \(Self.eventColumns) FROM account_event WHERE type = ? AND scope = ? AND record = ? ORDER BY part",
            scope.type, scope.key, record
        ) { try event($0, in: scope) }
    }

    func eventsByRecord(of scope: AccountScope) throws -> [Int64: [AccountEvent]] {
        let select = try connection.statement(
            "SELECT \(Self.eventColumns), record FROM account_event WHERE type = ? AND scope = ? ORDER BY record, part")
        select.bind(scope.type, scope.key)
        var events: [Int64: [AccountEvent]] = [:]
        while try select.next() { events[select.integer(11), default: []].append(try event(select, in: scope)) }
        return events
    }

    /// Returns the event in the current row of a statement. The first columns must be those of `selectEvents`.
    func event(_ row: Statement, in scope: AccountScope) throws -> AccountEvent {
        guard let effect = AccountEvent.Effect(rawValue: UInt8(truncatingIfNeeded: row.integer(1))) else {
            throw StorageError.damaged(file: connection.file, what: "an event of register \(scope.type)")
        }
        let concerns: AccountEvent.Concerns =
            switch row.integer(3) {
            case Self.nobody: .nobody
            case Self.everyone: .everyone
            case let number: .subject(SubjectNumber(UInt64(number)))
            }
        return AccountEvent(
            scope: scope, effect: effect, state: row.text(2), concerns: concerns,
            day: Day(Int32(row.integer(4))), until: row.optionalInteger(5).map { Day(Int32($0)) },
            basis: Serial(year: UInt16(row.integer(6)), serial: UInt32(row.integer(7))),
            part: UInt16(row.integer(0)), stamp: Stamp(bits: UInt64(bitPattern: row.integer(8))),
            isCancelled: row.integer(9) != 0, act: row.optionalInteger(10).map { Day(Int32($0)) })
    }

    func entries(of scope: AccountScope, in set: TableSet) throws -> [StoredAccount] {
        let select = try connection.statement(
            "SELECT \(CentreAccounts.columns) FROM \(set.name("account")) WHERE type = ? AND scope = ?")
        select.bind(scope.type, scope.key)
        return try CentreAccounts.all(select)
    }

    func entry(of subject: SubjectNumber?, in scope: AccountScope) throws -> StoredAccount? {
        let select = try connection.statement(CentreAccounts.select + " WHERE type = ? AND scope = ? AND subject = ?")
        select.bind(scope.type, scope.key, Self.column(subject))
        return try CentreAccounts.all(select).first
    }

    /// Returns the value of the column `account.subject`.
    static func column(_ subject: SubjectNumber?) -> Int64 { subject.map { Int64($0.number) } ?? nobody }

    func delete(_ entry: StoredAccount, _ row: Statement) throws {
        try row.run(entry.scope.type, entry.scope.key, Self.column(entry.subject))
    }

    func insert(_ entry: AccountEntry, _ row: Statement) throws {
        try row.run(
            entry.scope.type, entry.scope.key, Self.column(entry.subject),
            Int64(entry.number.serial.year), Int64(entry.number.serial.serial), Int64(entry.number.part), entry.state,
            entry.isEnded, Int64(entry.opened.number), entry.ended.map { Int64($0.number) },
            entry.until.map { Int64($0.number) }, entry.isConflict)
    }
}
