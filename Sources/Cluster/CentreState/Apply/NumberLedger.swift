import Law
import Records
import Roles
import Storage
import StoreBase
import Uplink
import Wire

/// Assigns confirmed numbers, and restores those that a lost centre had sent (design, "Centre behind").
///
/// After data loss, territories report the confirmed numbers that they received. Each reported number is reserved for
/// its entry until the territory sends the entry again, or moves it to another log and sends it from there. New numbers
/// begin above all that can be lost, so they need no report. A stored recovery can have skipped none: it waits for
/// all reports, and assigns the numbers that no territory reports again, lowest first.
struct NumberLedger: ApplyComponent {
    let apply: CentreApply

    // MARK: New numbers

    /// Returns the number that people were given for an entry before a data loss, or else the next number of the year
    /// on the leader's clock.
    func confirm(_ entry: PreparedEntry, anchor: Int64) throws -> Serial {
        let serial = try givenNumber(of: entry, anchor: anchor) ?? nextNumber()
        let insert = try statements[.insertConfirmed]
        try insert.run(serial.packed, anchor)
        apply.confirmedDocuments += 1
        return serial
    }

    private func nextNumber() throws -> Serial {
        let year = UInt16(today.civil.year)
        while true {
            let serial = Serial(year: year, serial: UInt32(try apply.counters.next(CentreCounters.confirmed(year))))
            if try !isTaken(serial) { return serial }
        }
    }

    /// Returns true if a number is reserved, or was assigned after the data loss. No number above the greatest reserved
    /// one can be either.
    private func isTaken(_ number: Serial) throws -> Bool {
        guard Int64(number.serial) <= (try apply.counters.value(CentreCounters.told(number.year))) else { return false }
        if try isConfirmed(number) { return true }
        return try connection.holds(
            """
            SELECT 1 FROM told WHERE number = ?1 UNION ALL SELECT 1 FROM former_number WHERE number = ?2
            """, number.packed, ConfirmedNumber(number).text)
    }

    private func isConfirmed(_ number: Serial) throws -> Bool {
        try connection.holds("SELECT 1 FROM confirmed WHERE number = ?", number.packed)
    }

    // MARK: Reserved numbers

    /// Starts to wait for a report from every territory's node, because each may have received numbers that are lost.
    func beginGathering(_ recovery: Recovery, at: LogAddress) throws {
        let begin = try connection.statement(
            """
            INSERT OR REPLACE INTO gathering(author, generation, downlink, own)
            SELECT author.number, ?, IFNULL(downlink_end.last, 0), ? FROM author
                LEFT JOIN downlink_end ON downlink_end.territory = author.territory
            WHERE author.role = 'territory' AND author.successor IS NULL AND author.closed IS NULL
                AND NOT (? AND author.number IN (SELECT author FROM gathering WHERE told IS NULL))
            """)
        // A node that is away since an earlier recovery still has what that one lost, so its positions stay.
        let hasSkipped = try apply.counters.value(CentreCounters.skippingGeneration)
        try begin.run(Int64(recovery.generation), Int64(at.index) - 1, hasSkipped)
        for (_, author) in apply.authors { apply.changed(author.number) }
    }

    /// Continues this year's numbers above those that the lost centre can have assigned.
    func skip(_ count: Int64) throws {
        let generation = Int64(try CentreStore.generation(connection))
        try connection.statement("UPDATE gathering SET generation = ?, waived = 0 WHERE told IS NULL").run(generation)
        for (_, author) in apply.authors { apply.changed(author.number) }
        let year = UInt16(today.civil.year)
        let names = [CentreCounters.confirmed(year), CentreCounters.told(year)]
        let known = try names.map { try apply.counters.value($0) }.reduce(0, max)
        // Half of the series stays free, whatever is skipped.
        let last = max(known, min(known + count, Int64(Int32.max)))
        apply.counters.set(CentreCounters.confirmed(year), last)
        // Each document of the centre also draws a confirmed number, so its provisional numbers are not greater.
        apply.counters.set(CentreCounters.own(SerialCounter.everyKind, year), last)
        apply.counters.set(CentreCounters.skippingGeneration, generation)
        let before = try connection.row("SELECT IFNULL(MAX(number), 0) FROM confirmed") { $0.integer(0) } ?? 0
        apply.counters.set(CentreCounters.skippedAfter + "\(before)", Serial(year: year, serial: UInt32(last)).packed)
    }

    /// Lets the number that an entry was given before a loss lead to its record, although the same document has come
    /// through another territory first, and has got a new number.
    func keepGiven(of entry: PreparedEntry, beside present: Serial, anchor: Int64) throws {
        guard try apply.counters.value(CentreCounters.skippingGeneration) > 0,
            let given = try reservedNumber(of: entry.at)
        else { return }
        try endReservation(of: entry.at, nil)
        if given != present { try keepFormer(given, of: entry.at, anchor) }
    }

    /// Ends the wait by order of an operator. A node that connects later is still asked for its report.
    func waiveGathering() throws {
        try connection.execute("UPDATE gathering SET waived = 1")
        for (_, author) in apply.authors { apply.changed(author.number) }
    }

    /// Reserves the numbers that a territory reports, and stores the lost decisions. Those also come unasked.
    func take(_ told: ReceivedNumbers) throws {
        let number = AuthorNumber(told.author)
        guard let author = apply.authors[number] else { return }
        let waiting = try connection.statement(
            "SELECT generation, own FROM gathering WHERE author = ? AND told IS NULL")
        waiting.bind(Int64(told.author))
        defer { waiting.reset() }
        let loss =
            try waiting.next()
            ? ReturnedActRows.Loss(generation: waiting.integer(0), own: EntryIndex(waiting.integer(1))) : nil
        for bytes in told.items {
            switch try? DownlinkItem(decoding: bytes) {
            case .receipts(let receipts)? where receipts.author == number && loss != nil:
                try reserve(receipts, after: author.last)
            case .entry(let entry)?: try ReturnedActRows(apply: apply).insert(entry, loss)
            default: continue
            }
        }
        if loss == nil, told.isLast, try !CentreStore.replacedSeatsWithLostDecisions(connection).isEmpty {
            apply.counters.set(CentreCounters.adoptedReportGeneration, Int64(try CentreStore.generation(connection)))
        }
        guard loss != nil else { return }
        apply.changed(number)
        apply.hasReservedNumbers = nil
        guard told.isLast else { return }
        // The author's own node can still hold items of the lost downlink, so it is asked when it returns.
        if told.isByPartner {
            return try connection.statement("UPDATE gathering SET waived = 1 WHERE author = ?").run(Int64(told.author))
        }
        let heard = try connection.statement("UPDATE gathering SET told = ? WHERE author = ?")
        try heard.run(Int64(told.through), Int64(told.author))
    }

    /// - Parameter last: the author's last entry at the centre. Entries up to it have their numbers.
    private func reserve(_ receipts: Receipts, after last: EntryIndex) throws {
        let insert = try connection.statement("INSERT OR IGNORE INTO told(at, number) VALUES(?, ?)")
        for (offset, serial) in receipts.confirmed.enumerated() where serial != 0 {
            let index = receipts.first + EntryIndex(offset)
            guard index > last else { continue }
            let number = Serial(year: receipts.year, serial: serial)
            try insert.run(LogAddress(author: receipts.author, index: index).packed, number.packed)
            try raiseGreatest(to: number)
        }
    }

    /// Notes the greatest number of a year that was in use before the data loss.
    private func raiseGreatest(to number: Serial) throws {
        let top = CentreCounters.told(number.year)
        if Int64(number.serial) > (try apply.counters.value(top)) { apply.counters.set(top, Int64(number.serial)) }
    }

    /// Returns the number that people were given for an entry, and ends its reservation. Returns nil if there is none.
    /// If an operator ended the wait, another entry may have the number by now. The territory then gets a notice, and
    /// the entry gets a new number. The old one still leads to it, after the other entry.
    private func givenNumber(of entry: PreparedEntry, anchor: Int64) throws -> Serial? {
        let given = try givenNumbers(of: entry)
        guard let first = given.first else { return nil }
        let free = try given.first { try !isConfirmed($0) }
        try endReservation(of: entry.at, free)
        for number in given where number != free { try keepFormer(number, of: entry.at, anchor) }
        if let free { return free }
        if let territory = apply.authors[entry.at.author]?.territory, apply.hasDownlink(territory) {
            var notice = RenumberingNotice(index: entry.at.index, formerNumber: ConfirmedNumber(first).text)
            (notice.author, notice.milliseconds) = (entry.at.author.number, apply.leaderMilliseconds)
            try apply.downlinks.send(
                DownlinkItem.notice(Notice(code: RenumberingNotice.code, text: notice.text)).encoded(), to: territory)
        }
        return nil
    }

    /// Returns the confirmed numbers that people were given for an entry, the latest first: those that its territory
    /// reported, and those that a moved entry names. The number of a moved entry is also found by the
    /// addresses that the entry had when its territory reported the number.
    private func givenNumbers(of entry: PreparedEntry) throws -> [Serial] {
        guard try entry.origin != nil || hasReservedNumbers() else { return [] }
        var numbers = [try reservedNumber(of: entry.at)]
        if let origin = entry.origin {
            for place in entry.formerPlaces.reversed() {
                numbers += [place.confirmed, try reservedNumber(ofMoved: place.at)]
            }
            // A stored entry can name the first address only.
            if entry.formerPlaces.isEmpty { numbers.append(try reservedNumber(ofMoved: origin.at)) }
        }
        return numbers.compactMap(\.self).reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
    }

    /// - Parameter at: former address of a moved entry. While a node still writes that log, the number belongs to the
    ///   entry that this node has there. The moved one then comes from a copy of its directory.
    private func reservedNumber(ofMoved at: LogAddress) throws -> Serial? {
        if let author = apply.authors[at.author], author.successor == nil, author.closed == nil { return nil }
        return try reservedNumber(of: at)
    }

    private func reservedNumber(of at: LogAddress) throws -> Serial? {
        guard try hasReservedNumbers() else { return nil }
        return try connection.row("SELECT number FROM told WHERE at = ?", at.packed) { Serial(packed: $0.integer(0)) }
    }

    /// - Parameter number: the number that the entry gets; nil if it gets a new one.
    private func endReservation(of at: LogAddress, _ number: Serial?) throws {
        if let number { try raiseGreatest(to: number) }
        guard try hasReservedNumbers() else { return }
        let delete = try connection.statement("DELETE FROM told WHERE at = ?")
        try delete.run(at.packed)
    }

    // MARK: Numbers of moved entries

    /// Makes the numbers that a document had at earlier places lead to its record.
    ///
    /// - Parameters:
    ///   - territory: territory of the document's author.
    ///   - confirmed: the number that the document has now.
    func keepFormer(
        of entry: PreparedEntry, _ document: DocumentEntry, in territory: String, confirmed: Serial, _ anchor: Int64
    ) throws {
        for place in entry.formerPlaces {
            if place.isOfCentre { try continueSeries(of: document.kind, after: place.provisional) }
            if let number = place.provisionalText(territory: territory, kind: document.kind) {
                try insertFormer(number, entry.at, anchor)
            }
            if let number = place.confirmed, number != confirmed { try keepFormer(number, of: entry.at, anchor) }
        }
    }

    /// Lets the centre give no document a number that it had given to one that it lost.
    private func continueSeries(of kind: String, after number: Serial) throws {
        let series = CentreCounters.own(kind, number.year)
        if Int64(number.serial) > (try apply.counters.value(series)) {
            apply.counters.set(series, Int64(number.serial))
        }
    }

    /// Makes a confirmed number that a document no longer has lead to its record. No other document gets it from now
    /// on.
    private func keepFormer(_ number: Serial, of at: LogAddress, _ anchor: Int64) throws {
        try raiseGreatest(to: number)
        try insertFormer(ConfirmedNumber(number).text, at, anchor)
    }

    private func insertFormer(_ number: String, _ at: LogAddress, _ anchor: Int64) throws {
        let insert = try connection.statement("INSERT OR IGNORE INTO former_number(number, record, at) VALUES(?, ?, ?)")
        try insert.run(number, anchor, at.packed)
    }

    /// Reads the table once in a transaction, because most centres never lost data.
    private func hasReservedNumbers() throws -> Bool {
        if let known = apply.hasReservedNumbers { return known }
        let select = try connection.statement("SELECT EXISTS(SELECT 1 FROM told)")
        _ = try select.next()
        defer { select.reset() }
        let isAny = select.integer(0) != 0
        apply.hasReservedNumbers = isAny
        return isAny
    }
}

extension CentreApply {
    func beginGathering(_ recovery: Recovery, at: LogAddress) throws {
        try numbers.beginGathering(recovery, at: at)
        try RollbackRows(apply: self).end(by: recovery)
    }
}
