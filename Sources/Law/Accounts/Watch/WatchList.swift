import Law

/// The open searches with an index of their persons. Every wanted verdict comes from this list.
package struct WatchList: Sendable {
    /// The index refers to persons by their place. A removed person leaves a gap for the next one.
    private var slots: [WatchedPerson?] = []
    private var gaps: [UInt32] = []
    private var places: [WatchedPerson.Key: UInt32] = [:]
    /// Persons by each of `PlainPerson.keys`.
    private var index: [UInt64: [UInt32]] = [:]
    /// Persons without an IIN, by the six digits with which their IIN would begin.
    private var numberless: [Int: [UInt32]] = [:]

    package init() {}

    package var count: Int { places.count }
    /// The persons, in no order.
    package var persons: some Sequence<WatchedPerson> { slots.lazy.compactMap(\.self) }

    package subscript(key: WatchedPerson.Key) -> WatchedPerson? { places[key].flatMap { slots[Int($0)] } }

    /// Adds a person, or replaces the one with the same key.
    package mutating func set(_ person: WatchedPerson) {
        remove(person.key)
        if gaps.isEmpty {
            gaps.append(UInt32(slots.count))
            slots.append(nil)
        }
        let place = gaps.removeLast()
        slots[Int(place)] = person
        places[person.key] = place
        for key in Self.keys(of: person) { index[key, default: []].append(place) }
        for digits in Self.birthDigits(of: person) { numberless[digits, default: []].append(place) }
    }

    package mutating func remove(_ key: WatchedPerson.Key) {
        guard let place = places.removeValue(forKey: key), let person = slots[Int(place)].take() else { return }
        gaps.append(place)
        for key in Self.keys(of: person) { Self.remove(place, at: key, from: &index) }
        for digits in Self.birthDigits(of: person) { Self.remove(place, at: digits, from: &numberless) }
    }

    /// Gives all notices one version.
    package mutating func setVersions(to version: UInt64) {
        for place in slots.indices {
            for notice in 0..<(slots[place]?.notices.count ?? 0) { slots[place]?.notices[notice].version = version }
        }
    }

    /// Returns the persons with a statement that can fit a question, and some others.
    package func candidates(for question: PlainPerson) -> [WatchedPerson] {
        Set(question.probes.lazy.flatMap { index[$0] ?? [] }).compactMap { slots[Int($0)] }
    }

    /// Returns the persons whom a question finds, the likeliest first.
    ///
    /// - Parameter isNumberDoubted: true if a card has the question's IIN with another first name. The number can then
    ///   be borrowed or mistyped, so it excludes nobody. Called only if the number would exclude somebody.
    package func hits<Failure>(
        for question: PlainPerson, isNumberDoubted: () throws(Failure) -> Bool
    ) throws(Failure) -> [WatchHit] {
        try WatchQuestion(question: question).hits(among: candidates(for: question), isNumberDoubted: isNumberDoubted)
    }

    /// Returns the hits of a question whose IIN nobody doubts.
    package func hits(for question: PlainPerson) -> [WatchHit] { hits(for: question) { false } }

    /// Returns the result of `hits` without the index, to verify it.
    package func scan(for question: PlainPerson) -> [WatchHit] {
        WatchQuestion(question: question).hits(among: persons) { false }
    }

    /// Returns the persons without an IIN who have the birth date and the sex that this IIN encodes.
    package func numberless(fitting iin: String) -> [WatchedPerson] {
        let sex = Identification.sex(of: iin)
        return (Int(iin.prefix(6)).flatMap { numberless[$0] } ?? []).compactMap { slots[Int($0)] }.filter { person in
            let cards = person.statements.filter(Self.describes).map(\.identity)
            let sexes = cards.compactMap(\.sex).filter { $0 != "U" }
            return (sexes.isEmpty || sex.map(sexes.contains) ?? true)
                && Self.births(of: person).contains { Identification.agrees(iin, withBirthDay: $0) }
        }
    }

    private static func keys(of person: WatchedPerson) -> Set<UInt64> {
        Set(person.statements.lazy.flatMap(\.plain.keys))
    }

    private static func describes(_ statement: WatchedPerson.Statement) -> Bool {
        statement.source.isPresent || statement.source == .removed
    }

    private static func births(of person: WatchedPerson) -> [Day] {
        person.statements.filter(describes).flatMap { one in
            (one.identity.birthDay.map { [$0] } ?? []) + one.identity.previousBirthDays
        }
    }

    private static func birthDigits(of person: WatchedPerson) -> Set<Int> {
        guard person.numbers.isEmpty else { return [] }
        return Set(births(of: person).map(\.civil).map { $0.year % 100 * 10_000 + $0.month * 100 + $0.day })
    }

    private static func remove<Key>(_ place: UInt32, at key: Key, from index: inout [Key: [UInt32]]) {
        if let at = index[key]?.lastIndex(of: place) { index[key]?.remove(at: at) }
        if index[key]?.isEmpty == true { index[key] = nil }
    }
}
