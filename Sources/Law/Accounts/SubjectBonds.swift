/// The pairs of subjects that officials have declared to be one person, and the groups that follow from these pairs.
///
/// The smallest number in a group identifies the group. Only officials make bonds; linking by keys does not. After a
/// bond is removed, the groups are as if it had never existed.
package struct SubjectBonds: Hashable, Sendable {
    package struct Bond: Hashable, Comparable, Sendable {
        package let first: SubjectNumber
        package let second: SubjectNumber

        /// Makes the same bond for both orders of the subjects.
        package init(_ one: SubjectNumber, _ other: SubjectNumber) {
            first = min(one, other)
            second = max(one, other)
        }

        package static func < (left: Bond, right: Bond) -> Bool {
            left.first == right.first ? left.second < right.second : left.first < right.first
        }
    }

    private var bonds: Set<Bond> = []
    private var neighbours: [SubjectNumber: Set<SubjectNumber>] = [:]
    /// The smallest number of the group, for each subject in a group.
    private var roots: [SubjectNumber: SubjectNumber] = [:]

    package init(_ bonds: [Bond] = []) {
        for bond in bonds { insert(bond) }
    }

    package func contains(_ bond: Bond) -> Bool { bonds.contains(bond) }

    /// Returns the number under which the subject's accounts are stored.
    package func root(of subject: SubjectNumber) -> SubjectNumber { roots[subject] ?? subject }

    /// Returns all subjects of the group, including the given one, ascending.
    package func members(of subject: SubjectNumber) -> [SubjectNumber] {
        var found: Set<SubjectNumber> = [subject]
        var waiting = [subject]
        while let next = waiting.popLast() {
            for neighbour in neighbours[next, default: []] where found.insert(neighbour).inserted {
                waiting.append(neighbour)
            }
        }
        return found.sorted()
    }

    /// Returns the bonds that make the subject's group, ascending.
    package func bonds(of subject: SubjectNumber) -> [Bond] {
        members(of: subject).flatMap { member in
            neighbours[member, default: []].filter { $0 > member }.sorted().map { Bond(member, $0) }
        }
    }

    /// Returns the bonds of the group that has both subjects. Empty if they are in different groups.
    package func bonds(joining pair: Bond) -> [Bond] {
        root(of: pair.first) == root(of: pair.second) ? bonds(of: pair.first) : []
    }

    package mutating func insert(_ bond: Bond) {
        guard bond.first != bond.second, bonds.insert(bond).inserted else { return }
        neighbours[bond.first, default: []].insert(bond.second)
        neighbours[bond.second, default: []].insert(bond.first)
        updateRoots(bond.first)
    }

    package mutating func remove(_ bond: Bond) {
        guard bonds.remove(bond) != nil else { return }
        disconnect(bond.first, from: bond.second)
        disconnect(bond.second, from: bond.first)
        updateRoots(bond.first)
        updateRoots(bond.second)
    }

    private mutating func disconnect(_ subject: SubjectNumber, from other: SubjectNumber) {
        neighbours[subject]?.remove(other)
        if neighbours[subject]?.isEmpty ?? false { neighbours[subject] = nil }
    }

    private mutating func updateRoots(_ subject: SubjectNumber) {
        let members = members(of: subject)
        for member in members { roots[member] = members.count > 1 ? members[0] : nil }
    }
}
