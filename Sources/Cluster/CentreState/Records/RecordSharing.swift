import Consensus
package import Records
import Roles
package import Storage
import StoreBase
import Wire

/// Sends records to the territories that hold them, and changes who holds a record. A holder receives all entries of
/// the record and nothing else.
struct RecordSharing: ApplyComponent {
    let apply: CentreApply

    /// Records of a closed body that one entry passes on. The limit keeps turns short.
    static let handedAtOnce = 200

    /// Returns the holders of a record.
    ///
    /// - Parameter entries: all entries of the record.
    private func holders(_ anchor: Int64, _ entries: [RecordEntry]) throws -> RecordHolders {
        var holders = try CentreStore.transferred(anchor, connection)
        for entry in entries where entry.opens {
            if let territory = apply.authors[entry.at.author]?.territory { holders.add(territory, dot: entry.at) }
        }
        return holders
    }

    /// Sends a new entry of a record to every holder except its writer. If the entry makes its territory a holder, that
    /// territory also gets what others wrote before, and the cards that name the record.
    func sendToHolders(
        _ document: CentreDocument, opens: Bool, author: CentreAuthor, to record: CentreReading.Record
    ) throws {
        var known = try CentreStore.transferred(record.anchor, connection)
        for one in record.documents where one.entry.act.opens {
            if let territory = apply.authors[one.at.author]?.territory { known.add(territory, dot: one.at) }
        }
        let holders = Set(known.territories)
        for holder in holders.sorted() where holder != author.territory && apply.hasDownlink(holder) {
            try apply.downlinks.send(entry: document.at, to: holder)
        }
        if opens, try handOverLate(record.anchor, openedBy: author) { return }
        guard opens, !holders.contains(author.territory) else { return }
        known.add(author.territory, dot: document.at)
        // A join can bring an opening whose territory was released.
        guard known.territories.contains(author.territory) else { return }
        for one in record.documents where apply.authors[one.at.author]?.territory != author.territory {
            try apply.downlinks.send(entry: one.at, to: author.territory)
        }
        try shareCardsNaming(record.anchor)
    }

    /// Returns the territories that would hold only a part of two joined records. Call it before the join.
    /// `sendToHolders` serves the others: the holders of the kept record, and those that hold the other by an opening.
    func holdersLacking(_ kept: Int64, afterJoining joined: Int64) throws -> [String] {
        let served = try holders(kept, entries(of: kept)).territories
        return try CentreStore.transferred(joined, connection).territories.filter { !served.contains($0) }
    }

    /// Sends the entries that a record had before a join, and the cards that name it. Without a number of their own,
    /// a node adds them to the record that it has (`separated`).
    func sendKept(_ kept: CentreReading.Record, to territories: [String]) throws {
        guard !territories.isEmpty else { return }
        for territory in territories where apply.hasDownlink(territory) {
            for one in kept.documents where apply.authors[one.at.author]?.territory != territory {
                try apply.downlinks.send(entry: one.at, to: territory)
            }
        }
        try shareCardsNaming(kept.anchor)
    }

    // MARK: One record

    func transfer(_ transfer: RecordTransfer, at: LogAddress, index: LogIndex) throws -> OwnOutcome {
        guard let known = try apply.known(transfer.record) else {
            return .refused(code: "record-unknown", reason: "no such record is known at the centre")
        }
        let anchor = known.opening.packed
        if !transfer.to.isEmpty, let reason = try apply.registry().obstacle(toHolder: transfer.to) {
            return .refused(code: "holder", reason: reason)
        }
        if !transfer.to.isEmpty, try !apply.placing.canReceive(anchor, in: transfer.to) {
            return .refused(
                code: "holder",
                reason:
                    "\(transfer.to) has another record with the same sender and document id, and its node would mix "
                    + "the two. Join them first, or let an office register its card under a new id")
        }
        let entries = try entries(of: anchor)
        let before = try holders(anchor, entries)
        for dot in transfer.releases { try release(dot, of: anchor) }
        if !transfer.to.isEmpty, !before.territories.contains(transfer.to) {
            try add(transfer.to, to: anchor, dot: at)
            try sendHistory(of: anchor, entries, to: transfer.to)
            try shareCardsNaming(anchor)
        }
        let after = try holders(anchor, entries).territories
        for former in before.territories.sorted() where !after.contains(former) {
            try send(.released, anchor, to: former)
        }
        return .recorded(at: at, index: index)
    }

    private func send(_ change: HoldingNotice, _ anchor: Int64, to territory: String) throws {
        guard apply.hasDownlink(territory) else { return }
        let notice = Notice(code: change.rawValue, text: String(anchor))
        try apply.downlinks.send(DownlinkItem.notice(notice).encoded(), to: territory)
    }

    private func add(_ territory: String, to anchor: Int64, dot: LogAddress) throws {
        let insert = try connection.statement("INSERT OR IGNORE INTO holding(record, at, territory) VALUES(?, ?, ?)")
        try insert.run(anchor, dot.packed, territory)
        try apply.placing.received(anchor, in: territory)
        if try wasReleased(territory, from: anchor) { try send(.regained, anchor, to: territory) }
    }

    private func wasReleased(_ territory: String, from anchor: Int64) throws -> Bool {
        // An entry, or a row of `holding`, tells whose hold was released.
        try connection.holds(
            """
            SELECT 1 FROM released LEFT JOIN holding USING(record, at) LEFT JOIN author ON number = released.at >> 40
            WHERE released.record = ? AND coalesce(holding.territory, author.territory) = ?
            """, anchor, territory)
    }

    private func release(_ dot: LogAddress, of anchor: Int64) throws {
        let insert = try connection.statement("INSERT OR IGNORE INTO released(record, at) VALUES(?, ?)")
        try insert.run(anchor, dot.packed)
    }

    /// Sends the entries of a record to a new holder, openings first, and the numbers of the record.
    private func sendHistory(of anchor: Int64, _ entries: [RecordEntry], to territory: String) throws {
        // Until the numbers arrive, a node would show the entries as part of its other record with this id.
        let hasNamesake = try apply.placing.namesake(of: anchor, in: territory) != nil
        if hasNamesake { try sendNumbers(of: anchor, entries, to: territory) }
        // A node splits a joined record unless the numbered opening is its first one (`separated`). A former holder
        // already has a number, which can belong to another opening.
        let openings = entries.filter(\.opens)
        let numbered = openings.count > 1 ? openings.first?.at : nil
        func rank(_ entry: RecordEntry) -> Int { entry.at == numbered ? 0 : entry.opens ? 1 : 2 }
        for entry in entries.sorted(by: { (rank($0), $0.stamp, $0.at) < (rank($1), $1.stamp, $1.at) })
        where apply.authors[entry.at.author]?.territory != territory {
            try apply.downlinks.send(entry: entry.at, to: territory)
        }
        if numbered != nil, try wasReleased(territory, from: anchor) { return }
        if !hasNamesake { try sendNumbers(of: anchor, entries, to: territory) }
    }

    private func sendNumbers(of anchor: Int64, _ entries: [RecordEntry], to territory: String) throws {
        let select = try connection.statement("SELECT year, serial FROM record WHERE at = ?")
        select.bind(anchor)
        defer { select.reset() }
        guard try select.next(), let opening = entries.first(where: \.opens) ?? entries.first,
            let line = try CentreStore.line(of: opening.at.author, connection)
        else { return }
        let held = TransferredRecord(
            opening: opening.at, territory: line.territory, seat: line.seat, kind: opening.kind,
            provisional: opening.number,
            confirmed: Serial(year: UInt16(select.integer(0)), serial: UInt32(select.integer(1))))
        try apply.downlinks.send(DownlinkItem.held(held).encoded(), to: territory)
    }

    // MARK: All records of a closed body

    /// Queues a record for the successor if its opening has arrived after the closure of the author's body. Returns
    /// false for an open body.
    @discardableResult func handOverLate(_ anchor: Int64, openedBy author: CentreAuthor) throws -> Bool {
        guard apply.retired.contains(author.territory) else { return false }
        try RegistryRows(connection).handAgain(anchor, of: author.territory)
        return true
    }

    /// Passes on the next records of a closed body. Which records come next follows from the rows alone, so every voter
    /// passes on the same ones.
    func handOver(_ act: TerritoryAct, at: LogAddress, index: LogIndex) throws -> OwnOutcome {
        let bodies = try CentreStore.bodies(connection)
        guard let body = bodies.first(where: { $0.code == act.territory }), let handed = body.handed
        else { return .refused(code: "handed", reason: "all records of \(act.territory) were handed over") }
        let heir = try apply.registry().heir(of: act.territory)
        let anchors: [Int64] = try connection.rows(
            CentreStore.everHeld(after: "?2", limit: Self.handedAtOnce),
            act.territory, handed
        ) { $0.integer(0) }
        for anchor in anchors {
            let entries = try entries(of: anchor)
            guard let change = try holders(anchor, entries).handover(from: act.territory, to: heir) else { continue }
            for dot in change.releases { try release(dot, of: anchor) }
            guard let holder = change.newHolder, try apply.placing.canReceive(anchor, in: holder, from: act.territory)
            else { continue }
            try add(holder, to: anchor, dot: at)
            try sendHistory(of: anchor, entries, to: holder)
            // Cards that arrived after the body was closed went to no holder of this record.
            try shareCardsNaming(anchor)
        }
        let last = anchors.count == Self.handedAtOnce ? anchors.last : nil
        try RegistryRows(connection).setHanded(last, of: act.territory)
        return .recorded(at: at, index: index)
    }

    // MARK: Cards that name a record

    /// Sends a card to every territory that holds a card named in it, whichever of the two arrives first. The body that
    /// began a search then sees who ended it.
    ///
    /// - Parameter previous: the record before this entry, or nil if the entry is its first.
    func shareReferences(_ record: DescribedRecord, anchor: Int64, previous: DescribedRecord?) throws {
        guard record.isOpened else { return }
        let wasOpened = previous?.isOpened ?? false
        let before = wasOpened ? previous?.named ?? [] : []
        for name in record.named where !before.contains(name) {
            guard let known = try apply.known(RecordID(name: name)) else { continue }
            try share(anchor, withHoldersOf: known.opening.packed)
        }
        if !wasOpened { try shareCardsNaming(record, anchor: anchor) }
    }

    /// Sends the cards that name a stored record to all holders of the record, after it got a new holder.
    private func shareCardsNaming(_ anchor: Int64) throws {
        if let record = try apply.describe(anchor) { try shareCardsNaming(record, anchor: anchor) }
    }

    /// Sends the cards that name a record to all holders of the record.
    private func shareCardsNaming(_ record: DescribedRecord, anchor: Int64) throws {
        for token in record.referring {
            let naming = try apply.values(of: token).map { Int64($0) }
            for other in naming.prefix(CentreLimits.awaitingRecords) { try share(other, withHoldersOf: anchor) }
            for other in naming.dropFirst(CentreLimits.awaitingRecords) {
                try apply.deferredTasks.put(off: .holders, on: other, String(anchor))
            }
        }
    }

    /// Sends a record to all holders of another record, who hold both from now on.
    func share(_ anchor: Int64, withHoldersOf other: Int64) throws {
        let openers = [anchor, other].map { apply.authors[LogAddress(packed: $0).author]?.territory }
        guard anchor != other, try openers[0] != openers[1] || hasMoreHolders(other) else { return }
        let entries = try entries(of: anchor)
        // If only corrections have arrived, the card follows when its opening arrives.
        guard entries.contains(where: \.opens) else { return }
        var own = try holders(anchor, entries)
        for holder in own.join(try holders(other, try self.entries(of: other)), where: apply.hasDownlink)
        where try apply.placing.canReceive(anchor, in: holder.territory) {
            try add(holder.territory, to: anchor, dot: holder.dot)
            try sendHistory(of: anchor, entries, to: holder.territory)
        }
    }

    /// Returns true if a record may have holders besides the territory that opened it.
    private func hasMoreHolders(_ anchor: Int64) throws -> Bool {
        let select = try connection.statement(
            """
            SELECT EXISTS(SELECT 1 FROM holding WHERE record = ?1) OR EXISTS(SELECT 1 FROM amendment WHERE record = ?1)
            """)
        select.bind(anchor)
        defer { select.reset() }
        return try select.next() && select.integer(0) != 0
    }

    // MARK: Entries of a record, unopened

    struct RecordEntry {
        var at: LogAddress
        var stamp: Stamp
        var kind: String
        var number: Serial
        var opens: Bool
    }

    private func entries(of anchor: Int64) throws -> [RecordEntry] {
        try CentreStore.entries(of: anchor, CentreReading(store: store, connection: connection))
    }
}

extension CentreStore {
    /// Returns the holders of a record by transfers, without the territories that opened it.
    static func transferred(_ anchor: Int64, _ connection: Connection) throws -> RecordHolders {
        var holders = RecordHolders()
        let added = try connection.statement("SELECT at, territory FROM holding WHERE record = ?")
        added.bind(anchor)
        while try added.next() { holders.add(added.text(1), dot: LogAddress(packed: added.integer(0))) }
        let released = try connection.statement("SELECT at FROM released WHERE record = ?")
        released.bind(anchor)
        while try released.next() { holders.release(LogAddress(packed: released.integer(0))) }
        return holders
    }

    /// Returns the addresses of all entries of a record, the opening first.
    static func addresses(of anchor: Int64, _ reading: CentreReading) throws -> [LogAddress] {
        let select = try reading.connection.statement("SELECT at FROM amendment WHERE record = ? ORDER BY at")
        select.bind(anchor)
        var addresses = [LogAddress(packed: anchor)]
        while try select.next() { addresses.append(LogAddress(packed: select.integer(0))) }
        return addresses
    }

    static func entries(of anchor: Int64, _ reading: CentreReading) throws -> [RecordSharing.RecordEntry] {
        try addresses(of: anchor, reading).compactMap { at in
            let entry = try reading.entry(at)
            guard case .document(let document) = entry.body else { return nil }
            return RecordSharing.RecordEntry(
                at: at, stamp: entry.stamp, kind: document.kind, number: document.number,
                opens: document.act.opens)
        }
    }

    /// Returns the holders of a record.
    package func holders(of anchor: Int64) throws(StorageError) -> RecordHolders {
        try file.read { try Self.holders(of: anchor, CentreReading(store: self, connection: $0)) }
    }

    static func holders(of anchor: Int64, _ reading: CentreReading) throws -> RecordHolders {
        var holders = try transferred(anchor, reading.connection)
        for entry in try entries(of: anchor, reading) where entry.opens {
            if let line = try line(of: entry.at.author, reading.connection) {
                holders.add(line.territory, dot: entry.at)
            }
        }
        return holders
    }

    /// Returns a query for the anchors of records that the territory of the first parameter may hold. The territory
    /// opened the record, first or after others, or was given the record. The column `territory` does not tell this: it
    /// names the territory for which the record counts.
    ///
    /// - Parameter limit: greatest number of anchors, which ascend; -1 for all.
    static func everHeld(after anchor: String, limit: Int = -1) -> String {
        """
        SELECT at FROM (
            SELECT at FROM author CROSS JOIN record
                ON at > max(\(anchor), (number << 40) - 1) AND at < (number + 1) << 40
            WHERE author.territory = ?1 ORDER BY number, at LIMIT \(limit))
        UNION SELECT record FROM author CROSS JOIN amendment ON record IN (
            SELECT DISTINCT record FROM amendment WHERE at >> 40 = +author.number AND record > \(anchor)
            ORDER BY record LIMIT \(limit))
        WHERE author.territory = ?1
        UNION SELECT record FROM holding WHERE territory = ?1 AND record > \(anchor)
        ORDER BY 1 LIMIT \(limit)
        """
    }

    /// Returns the number of records that a territory opened or was given, released ones included.
    package func recordsEverHeld(by territory: String) throws(StorageError) -> UInt64 {
        try file.read { connection in
            return try connection.row(
                "SELECT COUNT(*) FROM (\(Self.everHeld(after: "0")))",
                territory
            ) { UInt64($0.integer(0)) } ?? 0
        }
    }
}
