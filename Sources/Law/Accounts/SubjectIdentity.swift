package import Law

/// The number of a subject at the centre. It is a counter, so it reveals nothing about the person and cannot confirm a
/// guess.
package struct SubjectNumber: Hashable, Comparable, Sendable {
    package var number: UInt64

    package init(_ number: UInt64) {
        self.number = number
    }

    package static func < (left: SubjectNumber, right: SubjectNumber) -> Bool {
        left.number < right.number
    }
}

/// The identity of a person or an organisation as one card states it. It exists only in memory, while blocks are open.
package struct SubjectIdentity: Hashable, Sendable {
    /// IIN or BIN.
    package var number: String?
    /// Folded names as `surname name patronymic`: the present name, then previous names.
    package var names: [String]
    package var birth: Day?
    package var isEntity: Bool

    package init(number: String?, names: [String], birth: Day?, isEntity: Bool) {
        self.number = number
        self.names = names
        self.birth = birth
        self.isEntity = isEntity
    }

    /// True if a correction of `other` that led to this identity has probably kept the person or the organisation.
    ///
    /// Another number alone is a typing error of the person's number. A namesake has another birth date, too.
    package func isCorrection(of other: SubjectIdentity) -> Bool {
        guard isEntity == other.isEntity else { return false }
        let hasSameName = names.contains(where: other.names.contains)
        if let number, let former = other.number {
            guard number != former else { return true }
            return !isEntity && hasSameName && (birth == nil || other.birth == nil || birth == other.birth)
        }
        return hasSameName || (birth != nil && birth == other.birth)
    }
}
