import Records

/// Indices of the series in `TerritoryState.counters`, so that a number is found without a search.
struct SerialCounterIndex: Sendable {
    private var places: [Series: Int] = [:]

    private struct Series: Hashable {
        var kind: String
        var year: UInt16
    }

    init(of counters: [SerialCounter]) {
        for (place, counter) in counters.enumerated() {
            places[Series(kind: counter.kind, year: counter.year)] = place
        }
    }

    /// Assigns the next serial of a series. Returns nil if none is left.
    mutating func next(kind: String, year: UInt16, in counters: inout [SerialCounter]) -> Serial? {
        let place = place(kind, year, &counters)
        guard counters[place].last < UInt32.max else { return nil }
        counters[place].last += 1
        return Serial(year: year, serial: counters[place].last)
    }

    /// Frees the last serial of a series, because its document was not stored.
    mutating func undoNext(kind: String, year: UInt16, in counters: inout [SerialCounter]) {
        let place = place(kind, year, &counters)
        counters[place].last -= 1
    }

    /// Advances a series to `number`, unless it is already further.
    mutating func raise(kind: String, to number: Serial, in counters: inout [SerialCounter]) {
        let place = place(kind, number.year, &counters)
        counters[place].last = max(counters[place].last, number.serial)
    }

    private mutating func place(_ kind: String, _ year: UInt16, _ counters: inout [SerialCounter]) -> Int {
        let series = Series(kind: kind, year: year)
        if let place = places[series] { return place }
        places[series] = counters.count
        counters.append(SerialCounter(kind: kind, year: year, last: 0))
        return counters.count - 1
    }
}
