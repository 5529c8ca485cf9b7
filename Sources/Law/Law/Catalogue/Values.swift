/// The values of one document or merged record, in ascending order of field numbers.
package struct Values: Hashable, Sendable {
    package let all: [FieldValue]
    /// The place of each field's first value, by field number; `all.count` for a field without values. The rules ask a
    /// card for some hundred fields. Empty if there are few values: binary search finds them as fast.
    private let places: [UInt16]

    /// The least number of values for which a table is made.
    private static let tableLeast = 12
    /// Fields with greater numbers are not in the catalogue. A table for them would take too much memory.
    private static let greatestField: FieldNumber = 1023

    /// - Parameter values: values in any order. Values of the same field keep their order.
    package init(_ values: [FieldValue]) {
        var sorted = true
        for index in values.indices.dropFirst() where values[index - 1].field > values[index].field {
            sorted = false
            break
        }
        // `sort` may change the order of equal elements, so the position decides between them.
        let all =
            sorted
            ? values
            : values.enumerated().sorted { ($0.element.field, $0.offset) < ($1.element.field, $1.offset) }
                .map(\.element)
        self.all = all
        places = Self.places(of: all)
    }

    private static func places(of values: [FieldValue]) -> [UInt16] {
        guard (tableLeast...Int(UInt16.max)).contains(values.count), let last = values.last?.field,
            last <= greatestField
        else { return [] }
        var places = [UInt16](repeating: UInt16(values.count), count: Int(last) + 1)
        // Backwards, so that the first of several values stays.
        for place in values.indices.reversed() { places[Int(values[place].field)] = UInt16(place) }
        return places
    }

    /// Returns these values and others. In a field that has both, the others come last.
    package func adding(_ others: [FieldValue]) -> Values {
        var joined: [FieldValue] = []
        joined.reserveCapacity(all.count + others.count)
        joined += all
        // Two or three values find their places faster than all are sorted.
        for one in others {
            joined.insert(one, at: joined.firstIndex { $0.field > one.field } ?? joined.endIndex)
        }
        return Values(joined)
    }

    /// The values of a field: none, one, or the elements of a set.
    package subscript(field: FieldNumber) -> ArraySlice<FieldValue> {
        let first = position(of: field)
        var end = first
        while end < all.count, all[end].field == field { end += 1 }
        return all[first..<end]
    }

    package func first(_ field: FieldNumber) -> Value? {
        let first = position(of: field)
        return first < all.count && all[first].field == field ? all[first].value : nil
    }

    func has(_ field: FieldNumber) -> Bool {
        let first = position(of: field)
        return first < all.count && all[first].field == field
    }

    /// Returns true if there is such a field, or if none is needed (`Condition.neededField`).
    func has(needed field: FieldNumber?) -> Bool { field.map { has($0) } ?? true }

    package func text(_ field: FieldNumber) -> String? {
        if case .text(let text)? = first(field) { text } else { nil }
    }

    package func day(_ field: FieldNumber) -> Day? {
        if case .day(let day)? = first(field) { day } else { nil }
    }

    package func integer(_ field: FieldNumber) -> Int64? {
        if case .integer(let integer)? = first(field) { integer } else { nil }
    }

    /// Returns the place of the field's first value. For a field without values, this is the place of another field or
    /// the end.
    func position(of field: FieldNumber) -> Int {
        if !places.isEmpty { return Int(field) < places.count ? Int(places[Int(field)]) : all.count }
        var low = 0
        var high = all.count
        while low < high {
            let middle = (low + high) / 2
            if all[middle].field < field { low = middle + 1 } else { high = middle }
        }
        return low
    }
}
