import Accounts

/// Finds the watched persons who depend on an input. Inputs are known by their hashes, so a collision costs one read.
struct WatchDependents {
    private typealias Place = Int32

    /// The tables refer to persons by their place, because a key is several times larger.
    private var persons: [(key: WatchedPerson.Key, inputs: [Int])] = []
    private var gaps: [Place] = []
    private var places: [WatchedPerson.Key: Place] = [:]
    /// Nearly every input has one dependent.
    private var first: [Int: Place] = [:]
    private var others: [Int: Set<Place>] = [:]

    func hasDependent(of inputs: [Int]) -> Bool { inputs.contains { first[$0] != nil } }

    func dependents(of inputs: [Int]) -> Set<WatchedPerson.Key> {
        var keys: Set<WatchedPerson.Key> = []
        for input in inputs {
            guard let place = first[input] else { continue }
            keys.insert(persons[Int(place)].key)
            for other in others[input] ?? [] { keys.insert(persons[Int(other)].key) }
        }
        return keys
    }

    /// - Parameter inputs: distinct hashes.
    mutating func set(_ inputs: [Int], of key: WatchedPerson.Key) {
        remove(key)
        let place = gaps.popLast() ?? Place(persons.count)
        if place == persons.count { persons.append((key, inputs)) } else { persons[Int(place)] = (key, inputs) }
        places[key] = place
        for input in inputs {
            if first[input] == nil { first[input] = place } else { others[input, default: []].insert(place) }
        }
    }

    mutating func remove(_ key: WatchedPerson.Key) {
        guard let place = places.removeValue(forKey: key) else { return }
        for input in persons[Int(place)].inputs {
            if first[input] == place {
                first[input] = others[input]?.popFirst()
            } else {
                others[input]?.remove(place)
            }
            if others[input]?.isEmpty == true { others[input] = nil }
        }
        persons[Int(place)].inputs = []
        gaps.append(place)
    }
}
