package import Basics

/// The known data of one record: a join-semilattice of three grow-only sets (design, "Merge").
///
/// 1. Written values are triples (dot, field, value).
/// 2. Replaced values are a set of dots.
/// 3. The current values of a field are its triples whose dots have not been replaced. Value and replacement can arrive
/// in any order.
///
/// Two states are merged by the union of each set, so order, grouping and repetition of arrival change nothing. The
/// arrays are ascending without duplicates, so equal states are equal in memory, too.
package struct RecordState: Hashable, Sendable {
    /// The applied entries, ascending by address.
    package private(set) var sources: [Source] = []
    /// The values that the entries wrote, ascending by dot.
    package private(set) var written: [Written] = []
    /// The dots that the entries replaced, ascending. A replacement can arrive before the value.
    package private(set) var replaced: [Dot] = []

    /// A document entry of the record.
    package struct Source: Hashable, Sendable {
        package var at: LogAddress
        package var act: DocumentAct
        package var stamp: Stamp
        /// True if the author's clock was known to be wrong. Such a stamp has lower priority when a value is selected
        /// for display. It never decides which values are kept.
        package var suspect: Bool
        /// True if the entry arrived after a newer amendment, whose values are shown in preference.
        var isLate = false

        /// True if the entry opens the record. A document that arrived through two territories has two such entries.
        package var opens: Bool { act.opens }

        /// Returns true if this entry's content is shown in preference to the other's.
        func precedes(_ other: Source) -> Bool {
            if suspect != other.suspect { return other.suspect }
            if isLate != other.isLate { return other.isLate }
            return (stamp, at) > (other.stamp, other.at)
        }
    }

    package struct Written: Hashable, Sendable {
        package var dot: Dot
        package var field: FieldNumber
        package var value: Value
    }

    package init() {}

    package var isEmpty: Bool { sources.isEmpty }

    /// Applies one document entry with the writes from its decrypted blocks.
    ///
    /// Blocks that cannot be decrypted are left out. If they become readable later, applying the entry again adds their
    /// values.
    package mutating func apply(
        _ entry: DocumentEntry, at address: LogAddress, stamp: Stamp, suspect: Bool = false, opened: [Write] = []
    ) {
        let source = Source(at: address, act: entry.act, stamp: stamp, suspect: suspect)
        apply(source, clear: entry.writes, opened: opened)
    }

    /// Applies an entry that is given in parts.
    package mutating func apply(_ source: Source, clear: [Write], opened: [Write]) {
        insert(source)
        written.reserveCapacity(written.count + clear.count + opened.count)
        for write in clear { insert(write, at: source.at) }
        for write in opened { insert(write, at: source.at) }
        if source.act == .cancel {
            insert(Written(dot: Dot(at: source.at, place: .max), field: RecordField.cancelled, value: .flag(true)))
        }
    }

    /// Adds all data of another state.
    package mutating func merge(_ other: RecordState) {
        for source in other.sources { insert(source) }
        for value in other.written { insert(value) }
        for dot in other.replaced { insert(dot) }
    }

    private mutating func insert(_ write: Write, at address: LogAddress) {
        if let value = write.value {
            insert(Written(dot: Dot(at: address, place: write.place), field: write.field, value: value))
        }
        for dot in write.replaces {
            insert(dot)
        }
    }

    private mutating func insert(_ source: Source) {
        let place = sources.insertionPoint { $0.at < source.at }
        guard place < sources.count, sources[place].at == source.at else {
            sources.insert(source, at: place)
            return
        }
        // The entry was applied before. A suspect mark is never removed, so a later mark is added to the earlier entry.
        sources[place].suspect = sources[place].suspect || source.suspect
    }

    private mutating func insert(_ value: Written) {
        let place = written.insertionPoint { $0.isBefore(value) }
        if place < written.count, written[place] == value { return }
        written.insert(value, at: place)
    }

    private mutating func insert(_ dot: Dot) {
        let place = replaced.insertionPoint { $0 < dot }
        if place < replaced.count, replaced[place] == dot { return }
        replaced.insert(dot, at: place)
    }
}

extension RecordState.Written {
    /// Orders by dot. Dots are unique; field and value only keep the order total if damaged data repeats a dot.
    fileprivate func isBefore(_ other: Self) -> Bool {
        if dot != other.dot { return dot < other.dot }
        if field != other.field { return field < other.field }
        if value == other.value { return false }
        return value.canonicalBytes.lexicographicallyPrecedes(other.value.canonicalBytes)
    }
}

extension Array {
    /// Returns the first position whose element is not before the wanted one, in an ascending array. Appending is the
    /// fastest case.
    func insertionPoint(isBefore: (Element) -> Bool) -> Int {
        guard let last, !isBefore(last) else { return count }
        var low = 0
        var high = count - 1
        while low < high {
            let middle = (low + high) / 2
            if isBefore(self[middle]) { low = middle + 1 } else { high = middle }
        }
        return low
    }
}

/// Field numbers that no catalogue uses.
package enum RecordField {
    /// The field with one value for each cancellation in effect. A correction that restores the record replaces these
    /// dots and writes no value.
    package static let cancelled: FieldNumber = 0
}
