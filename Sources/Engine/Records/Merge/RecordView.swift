package import Basics

/// A merged record for display: the current values of each field, and the value to show if they differ.
package struct RecordView: Hashable, Sendable {
    /// The entry that opened the record (the smallest address if there are several); nil while only amendments have
    /// arrived.
    package var opening: LogAddress?
    /// Fields with at least one value, ascending by number.
    package var fields: [FieldState]
    /// The cancellations in effect. The record is cancelled while there is at least one.
    package var cancellations: [FieldVersion]
    /// A cancellation and a correction that its author did not see, as two values; nil without such a conflict.
    package var disputedCancellation: FieldState?
    /// Fields in which an older correction may have replaced a newer one (`RecordMerge.fieldsOfUnknownOrder`).
    package var fieldsOfUnknownOrder: [FieldNumber] = []
    /// Fields in conflict whose candidates are all of the record's sender, who can therefore resolve them.
    package var sendersConflicts: [FieldNumber] = []

    package var isCancelled: Bool { !cancellations.isEmpty }

    /// Fields with several different values that no correction has resolved.
    package var discrepancies: [FieldState] {
        (disputedCancellation.map { [$0] } ?? []) + fields.filter(\.isDiscrepancy)
    }

    package subscript(field: FieldNumber) -> FieldState? {
        var low = 0
        var high = fields.count
        while low < high {
            let middle = (low + high) / 2
            if fields[middle].field < field { low = middle + 1 } else { high = middle }
        }
        return low < fields.count && fields[low].field == field ? fields[low] : nil
    }

    mutating func set(_ state: FieldState) {
        fields.removeAll { $0.field == state.field }
        fields.insert(state, at: fields.firstIndex { $0.field > state.field } ?? fields.count)
    }

    /// Returns the shown value of a field that is not a set.
    package func value(of field: FieldNumber) -> Value? {
        self[field]?.shown
    }

    /// Returns the elements of a set without duplicates, in the order of their dots.
    package func elements(of field: FieldNumber) -> [Value] {
        self[field]?.distinctValues ?? []
    }
}

/// The current values of one field: written and not replaced.
package struct FieldState: Hashable, Sendable {
    package var field: FieldNumber
    package var isSet: Bool
    /// The current values; never empty. Elements of a set are ascending by dot. For other fields the first value is the
    /// one to show.
    package var versions: [FieldVersion]
    /// The candidates of a conflict that the current values alone do not show; otherwise empty.
    package var conflict: [FieldCandidate] = []
    /// The removals and hidden elements of that conflict. A correction resolves the conflict by replacing them.
    package var hiddenDots: [Dot] = []

    package init(field: FieldNumber, isSet: Bool, versions: [FieldVersion]) {
        self.field = field
        self.isSet = isSet
        self.versions = versions
    }

    /// The choices that resolve a discrepancy, the shown one first.
    package var candidates: [FieldCandidate] {
        guard conflict.isEmpty else { return conflict }
        return versions.map { FieldCandidate(at: $0.dot.at, stamp: $0.stamp, suspect: $0.suspect, values: [$0.value]) }
    }

    /// The value to show while a discrepancy is unresolved: that with the latest stamp. Values of a late correction
    /// come after the others, and those with a suspect stamp last.
    package var shown: Value { versions[0].value }

    /// True if the values differ. Equal values of two authors are not a discrepancy.
    package var isDiscrepancy: Bool {
        !conflict.isEmpty || !isSet && versions.dropFirst().contains { $0.value != versions[0].value }
    }

    /// Makes a conflict of list elements that exclude each other, if different entries have written them. Each
    /// candidate is the list with one entry's element of each group.
    package mutating func markExclusive(_ groups: [[Value]]) {
        let disputed = groups.map { group in versions.filter { group.contains($0.value) } }
            .filter { Set($0.map(\.dot.at)).count > 1 }.map { $0.sorted { $0.precedes($1) } }
        guard conflict.isEmpty, !disputed.isEmpty else { return }
        var lists: [FieldCandidate] = []
        for version in disputed.joined().sorted(by: { $0.precedes($1) }) {
            let dropped = disputed.flatMap { group -> [Value] in
                let kept = group.contains(version) ? version : group.first { $0.dot.at == version.dot.at } ?? group[0]
                return group.map(\.value).filter { $0 != kept.value }
            }
            let values = distinctValues.filter { !dropped.contains($0) }
            guard !lists.contains(where: { $0.values == values }) else { continue }
            lists.append(
                FieldCandidate(at: version.dot.at, stamp: version.stamp, suspect: version.suspect, values: values))
        }
        conflict = lists
    }

    package var distinctValues: [Value] {
        var found: [Value] = []
        guard versions.count > Self.mostCompared else {
            for version in versions where !found.contains(version.value) { found.append(version.value) }
            return found
        }
        var known: Set<Value> = []
        for version in versions where version.value != found.last && known.insert(version.value).inserted {
            found.append(version.value)
        }
        return found
    }

    /// Number of values up to which comparing all pairs is faster than hashing.
    private static let mostCompared = 16
}

/// The content that an entry has given to a field in a discrepancy: a value, a whole list, or nothing.
package struct FieldCandidate: Hashable, Sendable {
    package var at: LogAddress
    package var stamp: Stamp
    package var suspect: Bool
    package var values: [Value]
}

extension FieldCandidate {
    init(_ values: [Value], by source: RecordState.Source) {
        self.init(at: source.at, stamp: source.stamp, suspect: source.suspect, values: values)
    }
}

/// A current value with its author (in the dot) and time.
package struct FieldVersion: Hashable, Sendable {
    package var dot: Dot
    package var value: Value
    package var stamp: Stamp
    package var suspect: Bool
    var isLate = false

    /// True if this value is shown in preference to the other. Dots break ties, so every node shows the same value.
    fileprivate func precedes(_ other: FieldVersion) -> Bool {
        if suspect != other.suspect { return !suspect }
        if isLate != other.isLate { return !isLate }
        if stamp != other.stamp { return stamp > other.stamp }
        return dot > other.dot
    }
}

extension RecordView {
    /// - Parameter current: the current values in ascending order of fields, then dots.
    init(opening: LogAddress?, current: [(FieldNumber, [FieldVersion])], _ isSet: (FieldNumber) -> Bool) {
        self.init(opening: opening, fields: [], cancellations: [])
        for (field, versions) in current {
            if field == RecordField.cancelled {
                cancellations = versions
            } else if isSet(field) {
                fields.append(FieldState(field: field, isSet: true, versions: versions))
            } else {
                let ranked = versions.count == 1 ? versions : versions.sorted { $0.precedes($1) }
                fields.append(FieldState(field: field, isSet: false, versions: ranked))
            }
        }
    }
}

extension RecordState {
    /// Returns the record for display. `isSet` says which fields are sets in the catalogue.
    package func view(isSet: (FieldNumber) -> Bool) -> RecordView {
        RecordView(opening: sources.first(where: \.opens)?.at, current: currentByField(), isSet)
    }

    /// Returns the current values in ascending order of fields, then dots.
    func currentByField() -> [(FieldNumber, [FieldVersion])] {
        var result: [(FieldNumber, [FieldVersion])] = []
        let current = current()
        var ordered = current.indices.sorted {
            current[$0].field == current[$1].field ? $0 < $1 : current[$0].field < current[$1].field
        }[...]
        while let first = ordered.first {
            let field = current[first].field
            var versions: [FieldVersion] = []
            while let next = ordered.first, current[next].field == field {
                ordered.removeFirst()
                let one = current[next]
                guard let source = source(of: one.dot) else { continue }
                versions.append(
                    FieldVersion(
                        dot: one.dot, value: one.value, stamp: source.stamp, suspect: source.suspect,
                        isLate: source.isLate))
            }
            if !versions.isEmpty { result.append((field, versions)) }
        }
        return result
    }

    private func source(of dot: Dot) -> Source? {
        if sources.count == 1 { return sources[0] }
        return sources.first { $0.at == dot.at }
    }

    /// Returns the written values that have not been replaced, ascending by dot.
    private func current() -> [Written] {
        let aliases = aliases
        if replaced.isEmpty, aliases.isEmpty { return written }
        let replacedDots = Set(replaced.map { aliases[$0] ?? $0 })
        return written.filter { aliases[$0.dot] == nil && !replacedDots.contains($0.dot) }
    }

    /// The dot that counts for each value that several openings repeat. A document that arrived through several
    /// territories has several openings. Equal values of a field in these openings count as one value. It has the
    /// smallest of their dots, and replacing one of the dots replaces the value.
    var aliases: [Dot: Dot] {
        guard sources.count(where: \.opens) > 1 else { return [:] }
        struct Statement: Hashable {
            var field: FieldNumber
            var value: Value
            var repetition: Int
        }
        let openings = Set(sources.lazy.filter(\.opens).map(\.at))
        var first: [Statement: Dot] = [:]
        var alias: [Dot: Dot] = [:]
        var repetitions: [Statement: Int] = [:]
        var current: LogAddress?
        for one in written where openings.contains(one.dot.at) {
            if one.dot.at != current {
                repetitions.removeAll()
                current = one.dot.at
            }
            let plain = Statement(field: one.field, value: one.value, repetition: 0)
            let repetition = repetitions[plain, default: 0]
            repetitions[plain] = repetition + 1
            let statement = Statement(field: one.field, value: one.value, repetition: repetition)
            if let earlier = first[statement] { alias[one.dot] = earlier } else { first[statement] = one.dot }
        }
        return alias
    }
}

extension RecordView {
    /// The values that one document with this content would have: the shown value of each field, and every element of a
    /// set.
    package var shownValues: [FieldValue] {
        fields.flatMap { field in
            (field.isSet ? field.distinctValues : [field.shown]).map { FieldValue(field: field.field, value: $0) }
        }
    }
}

extension DocumentEntry {
    /// Returns the same values as `shownValues` without a merge, for a document that is the only entry of its record.
    /// Most records have only one. Returns nil if the entry needs a merge.
    ///
    /// - Parameter opened: the writes from each decrypted block.
    package func plainValues(opened: [[Write]], isSet: (FieldNumber) -> Bool) -> [FieldValue]? {
        guard act.opens else { return nil }
        let parts = [writes] + opened
        // Places are unique in an entry, so field and place define the order of its writes. Part and position locate
        // each write.
        var order: [(rank: UInt32, part: Int32, position: Int32)] = []
        order.reserveCapacity(parts.reduce(0) { $0 + $1.count })
        for (number, part) in parts.enumerated() {
            for position in part.indices {
                let rank = UInt32(part[position].field) << 16 | UInt32(part[position].place)
                order.append((rank, Int32(number), Int32(position)))
            }
        }
        order.sort { $0.rank < $1.rank }
        var values: [FieldValue] = []
        values.reserveCapacity(order.count)
        for one in order {
            let write = parts[Int(one.part)][Int(one.position)]
            guard write.replaces.isEmpty, write.field != RecordField.cancelled, let value = write.value else {
                return nil
            }
            if values.last?.field == write.field {
                // Several values of a field that is not a set need a ranking. A repeated element of a set counts once.
                guard isSet(write.field), !values.contains(where: { $0.field == write.field && $0.value == value })
                else { return nil }
            }
            values.append(FieldValue(field: write.field, value: value))
        }
        return values
    }
}
