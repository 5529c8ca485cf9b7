/// Narrow keys of a person's present and previous names (`Names.exact`), or their hashes. Only these keys can identify
/// a person without a number or paper: Касенов and Хасенов have one wide key, and two narrow ones.
///
/// The fingerprints of a destroyed person can lack them, because no card is left to derive them from. The wide keys
/// then decide, so that a late card is still recognised.
struct ExactNames<Key: Hashable & Sendable>: Hashable, Sendable {
    var surnames: [Key] = []
    var names: [Key] = []
    var fathers: [Key] = []
    /// A key for surname and first name together, if both are Cyrillic (`Names.cyrillicMarks`).
    var marks: [Key] = []

    var isEmpty: Bool { surnames.isEmpty && names.isEmpty && fathers.isEmpty }

    mutating func add(_ other: Self) {
        for key in other.surnames where !surnames.contains(key) { surnames.append(key) }
        for key in other.names where !names.contains(key) { names.append(key) }
        for key in other.fathers where !fathers.contains(key) { fathers.append(key) }
        for key in other.marks where !marks.contains(key) { marks.append(key) }
    }

    /// True if both persons state a part of the name, and no key of it is common.
    func differs(from other: Self, in part: (Self) -> [Key]) -> Bool {
        let (own, theirs) = (part(self), part(other))
        return !own.isEmpty && !theirs.isEmpty && !own.contains(where: theirs.contains)
    }

    /// True if surname and first name are equal, also in exchanged places, or if a person has no narrow keys.
    func allowsOneName(with other: Self) -> Bool {
        func agree(_ own: [Key], _ theirs: [Key]) -> Bool {
            own.isEmpty && theirs.isEmpty || own.contains(where: theirs.contains)
        }
        if differs(from: other, in: \.marks) { return false }
        return isEmpty || other.isEmpty || agree(surnames, other.surnames) && agree(names, other.names)
            || agree(surnames, other.names) && agree(names, other.surnames)
    }

    /// True if two of these persons differ in a part of the name that this person lacks.
    func cannotChoose(among others: Set<Self>) -> Bool {
        let parts: [(Self) -> [Key]] = [\.surnames, \.names, \.fathers, \.marks]
        return parts.contains { part in
            part(self).isEmpty && others.contains { one in others.contains { one.differs(from: $0, in: part) } }
        }
    }
}
