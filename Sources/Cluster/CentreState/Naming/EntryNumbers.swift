import Records
import Storage

/// Confirmed numbers of entries, read from the records to which they belong.
extension CentreReading {
    /// Returns the numbers of consecutive entries of one log; nil for an entry that has none.
    func numbers(from first: LogAddress, count: Int) throws -> [Serial?] {
        var numbers = [Serial?](repeating: nil, count: count)
        let openings = try connection.statement(
            "SELECT at, IFNULL(first_number, year << 32 | serial) FROM record WHERE at >= ? AND at < ?")
        openings.bind(first.packed, first.packed + Int64(count))
        while try openings.next() {
            numbers[Int(openings.integer(0) - first.packed)] = Serial(packed: openings.integer(1))
        }
        for place in numbers.indices where numbers[place] == nil {
            numbers[place] = try laterNumber(of: LogAddress(packed: first.packed + Int64(place)))
        }
        return numbers
    }

    /// Returns the number of an entry that is not the first one of its record.
    private func laterNumber(of at: LogAddress) throws -> Serial? {
        let entry = try entry(at)
        guard case .document(let document) = entry.body else { return nil }
        let provisional = try connection.statement(
            "SELECT record FROM provisional WHERE author = ? AND kind = ? AND year = ? AND serial = ?")
        provisional.bind(
            Int64(at.author.number), document.kind, Int64(document.number.year), Int64(document.number.serial))
        defer { provisional.reset() }
        guard try provisional.next() else { return nil }
        let anchor = provisional.integer(0)
        let amendment = try connection.statement(
            "SELECT year << 32 | serial FROM amendment WHERE record = ? AND at = ?")
        amendment.bind(anchor, at.packed)
        defer { amendment.reset() }
        if try amendment.next() { return Serial(packed: amendment.integer(0)) }
        // Packed receipts depend on this result, so it must not change. Receipts that differ from it stay unpacked.
        return try record(anchor)?.number(ofEntryWith: entry.stamp, at: nil)
    }
}

extension CentreReading.Record {
    /// Returns the number that a moved entry got at its first address. A moved entry keeps its stamp, and a correction
    /// has a number of its own.
    ///
    /// - Parameter applied: address that selects among entries with equal stamps.
    func number(ofEntryWith stamp: Stamp, at applied: LogAddress?) -> Serial {
        let candidates = documents.filter { $0.stamp == stamp }
        return (candidates.first { $0.at == applied } ?? candidates.first)?.confirmed ?? number
    }
}
