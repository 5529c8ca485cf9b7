package import Basics

/// A change that a correction makes to the record that its author saw.
package enum Change: Hashable, Sendable {
    /// Sets the value of a field that is not a set; nil removes the value. This also resolves a discrepancy.
    case set(FieldNumber, Value?)
    /// Adds an element to a set.
    case add(FieldNumber, Value)
    /// Removes an element from a set.
    case remove(FieldNumber, Value)
    /// Undoes the cancellation of a record.
    case restore
}

/// The reason why a change does not fit the record that its author saw.
package enum CorrectionProblem: Hashable, Sendable, Error {
    /// The set does not contain the element to remove.
    case noSuchElement(FieldNumber)
    /// The record is not cancelled.
    case notCancelled
    /// The correction has more values than an entry has places.
    case tooManyWrites
}

extension RecordView {
    /// Returns the writes of a correction. Each write names *all* dots that it replaces, as this view shows them. So a
    /// new value replaces a whole discrepancy, but no value that the author did not see.
    ///
    /// An element that the set already contains and a value equal to the present one are written, too, because the
    /// author stated them. Removing an absent value changes nothing.
    ///
    /// - Parameters:
    ///   - previous: the author's own version of the record. Removing an element that only this version has is
    ///     concurrent with the correction that replaced the element.
    ///   - wholeLists: sets that the correction states completely, which resolves their conflicts.
    ///   - renewed: sets in which adding a present element replaces it, so that a concurrent removal is a conflict.
    package func correction(
        _ changes: [Change], previous: [FieldNumber: [FieldVersion]] = [:], wholeLists: [FieldNumber] = [],
        renewed: Set<FieldNumber> = []
    ) throws(CorrectionProblem) -> [Write] {
        guard changes.count + wholeLists.count < Int(Dot.placeOfOverwriting) else { throw .tooManyWrites }
        var writes: [Write] = []
        writes.reserveCapacity(changes.count)
        for change in changes {
            let place = UInt16(writes.count)
            switch change {
            case .set(let field, nil) where self[field] == nil:
                // The author's version must lose the value, too. Otherwise stating it again would count as a retry.
                guard let own = previous[field], !own.isEmpty else { continue }
                writes.append(Write(field: field, place: place, value: nil, replaces: own.map(\.dot).sorted()))
            case .set(let field, let value):
                let shown = self[field].map { ($0.versions.map(\.dot) + $0.hiddenDots).sorted() } ?? []
                writes.append(Write(field: field, place: place, value: value, replaces: shown))
            case .add(let field, let value):
                let present = renewed.contains(field) ? Self.dots(of: value, in: self[field]?.versions) : []
                writes.append(Write(field: field, place: place, value: value, replaces: present))
            case .remove(let field, let value):
                let present = Self.dots(of: value, in: self[field]?.versions)
                let dots = present.isEmpty ? Self.dots(of: value, in: previous[field]) : present
                guard !dots.isEmpty else { throw .noSuchElement(field) }
                writes.append(Write(field: field, place: place, value: nil, replaces: dots))
            case .restore:
                guard isCancelled else { throw .notCancelled }
                let dots = cancellations.map(\.dot).sorted()
                writes.append(Write(field: RecordField.cancelled, place: place, value: nil, replaces: dots))
            }
        }
        for list in wholeLists {
            guard let hidden = self[list]?.hiddenDots, !hidden.isEmpty else { continue }
            writes.append(Write(field: list, place: UInt16(writes.count), value: nil, replaces: hidden))
        }
        return writes
    }

    private static func dots(of value: Value, in versions: [FieldVersion]?) -> [Dot] {
        versions?.filter { $0.value == value }.map(\.dot).sorted() ?? []
    }
}
