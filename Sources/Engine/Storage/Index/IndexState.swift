import Records
import Roles
import Vault

extension NodeIndex.State {
    mutating func insert(_ document: NodeIndex.Document) {
        let known = document.known
        let amends = known.opening != known.at
        let (high, low) = (document.identity.high, document.identity.low)
        let facts = DocumentRow.facts(known.number, kind: number(ofKind: known.kind), amends: amends)
        newest += 1
        let content = known.content ?? DocumentRow.unknownContent
        lot[.documents].insert(
            [high, low, ~newest, UInt64(known.at.packed), content.high, content.low, facts])
        if amends {
            lot[.amendments].insert(
                [high, low, ~newest, known.record.high, known.record.low, UInt64(known.opening.packed)])
        }
        for term in document.terms { lot[.terms].insert([term.token.high, term.token.low, term.value]) }
    }

    /// Returns the rows of each key that are still in memory, newest first, converted with `take`.
    func staged<Taken>(
        _ table: IndexTable, _ keys: [IndexKey], limit: Int, _ take: (FoundRow) -> Taken?
    ) -> [[Taken]] {
        var taken = [[Taken]](repeating: [], count: keys.count)
        func gather(_ rows: StagedRows) {
            for (position, key) in keys.enumerated() where taken[position].count < limit {
                rows.visit(key) { row in
                    if let row = take(row) { taken[position].append(row) }
                    return taken[position].count < limit
                }
            }
        }
        gather(lot[table])
        for lot in waiting.reversed() { gather(lot[table]) }
        return taken
    }

    /// Returns the oldest runs that are due for a merge, with their table and level. Nil if there are too few.
    func mergeable(_ limits: IndexLimits) -> (table: IndexTable, level: Int, runs: [IndexRun])? {
        for table in IndexTable.allCases {
            for (level, fanIn) in limits.fanIn.enumerated() {
                let due = runs[table.rawValue].filter { $0.level == level }.prefix(fanIn)
                if due.count == fanIn { return (table, level, Array(due)) }
            }
        }
        return nil
    }

    private mutating func number(ofKind kind: String) -> Int {
        if let number = kindNumbers[kind] { return number }
        let number = kinds.count
        precondition(number < 1 << 15, "more than 32,768 card kinds")
        kinds.append(kind)
        kindNumbers[kind] = number
        return number
    }
}

/// Words of a row in `documents`: identity (2), position, packed address, content token (2), then year (16 bits) ‖
/// serial (32) ‖ number of the card kind (15) ‖ 1 for a correction or cancellation (1).
enum DocumentRow {
    /// Stored in place of a content that the node could not open.
    static let unknownContent = Token(high: 0, low: 0)

    static func facts(_ number: Serial, kind: Int, amends: Bool) -> UInt64 {
        UInt64(number.year) << 48 | UInt64(number.serial) << 16 | UInt64(kind) << 1 | (amends ? 1 : 0)
    }

    static func amends(_ row: [UInt64]) -> Bool {
        row[6] & 1 == 1
    }

    static func document(
        _ row: [UInt64], kinds: [String], record: RecordID, opening: LogAddress
    ) -> KnownDocument {
        let content = Token(high: row[4], low: row[5])
        return KnownDocument(
            at: LogAddress(packed: Int64(row[3])), content: content == unknownContent ? nil : content, record: record,
            opening: opening,
            number: Serial(year: UInt16(row[6] >> 48), serial: UInt32(truncatingIfNeeded: row[6] >> 16)),
            kind: kinds[Int(row[6] >> 1 & 0x7FFF)])
    }
}
