import Basics
@testable import Records
import TestSupport

/// A slow and simple model of merging (design, "Merge"). It keeps everything that was ever written or replaced, and
/// derives the current values for each query.
struct PlainModel {
    struct Written: Hashable {
        var dot: Dot
        var field: FieldNumber
        var value: Value
    }

    var written: Set<Written> = []
    var replaced: Set<Dot> = []
    var sources: [LogAddress: RecordState.Source] = [:]

    mutating func apply(_ one: Arrival) {
        sources[one.source.at] = one.source
        for write in one.writes {
            if let value = write.value {
                written.insert(
                    Written(dot: Dot(at: one.source.at, place: write.place), field: write.field, value: value))
            }
            replaced.formUnion(write.replaces)
        }
        if one.source.act == .cancel {
            written.insert(Written(dot: Dot(at: one.source.at, place: .max), field: 0, value: .flag(true)))
        }
    }

    /// Returns the current values of a field by their dots.
    func values(of field: FieldNumber) -> [Dot: Value] {
        var current: [Dot: Value] = [:]
        for one in written where one.field == field && !replaced.contains(one.dot) { current[one.dot] = one.value }
        return current
    }

    /// Returns the shown value of a field that is not a set: that with the latest stamp. Suspect stamps count only if
    /// there are no others.
    func shown(of field: FieldNumber) -> Value? {
        let current = values(of: field)
        let sound = current.filter { !sources[$0.key.at]!.suspect }
        let eligible = sound.isEmpty ? current : sound
        return eligible.max { left, right in
            let (leftStamp, rightStamp) = (sources[left.key.at]!.stamp, sources[right.key.at]!.stamp)
            return leftStamp == rightStamp ? left.key < right.key : leftStamp < rightStamp
        }?.value
    }
}

/// An entry as it arrives at a node.
struct Arrival: Hashable {
    var source: RecordState.Source
    var writes: [Write]
}
